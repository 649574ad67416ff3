//! Practice questions. A template and a seed make a question, and the state of the run answers it.
//!
//! A template is a scenario with one question, and leaves something to its seed: how many nodes there are, what is in
//! their logs, which of them crash. With some seeds, no choice is right, or several are, or the run does not go as the
//! template expects. Such seeds make no question.

pub mod quiz;

use std::hash::Hasher;

use recraft_protocol::edition::Edition;
use recraft_protocol::table::SmallSet;
use recraft_sim::codec::write_run;
use recraft_sim::command::Command;
use recraft_sim::hash::StableHasher;
use recraft_sim::order::Order as _;
use recraft_sim::rng::{Rng, split_mix};
use recraft_sim::run::Run;
use recraft_sim::setup::UNRECORDED_EDITION;

use crate::model::{Choice, Instruction, Scenario, Step};
use crate::player::Telling;
use crate::{Report, parse, play, with_edition};

/// Of so many questions, one has the answer that chance has chosen, or the template has no such answer.
const CANDIDATES: usize = 24;
/// After this many seeds without a question, the template is not usable.
const TRIES_MAX: usize = 400;
/// 2^64 divided by the golden ratio. Its multiples are spread evenly, and have no pattern that a reader could learn.
const GOLDEN: u64 = 0x9e37_79b9_7f4a_7c15;

#[derive(Clone, Debug)]
pub struct Question {
    /// The whole scenario with its seed. So a link with this text and its edition shows the same question in later versions.
    pub text: String,
    pub asks: String,
    pub choices: Vec<String>,
    /// For each choice: the number of the choice in the template that made it. All nodes of one choice have the same number.
    pub kinds: Vec<usize>,
    /// The place of the right choice.
    pub right: usize,
    pub scenario: Scenario,
    pub report: Report,
}

impl Question {
    /// The edition of the protocol in which its run was played.
    #[must_use]
    pub const fn edition(&self) -> Edition {
        self.scenario.setup.edition
    }

    /// The seed of its run. With it and the edition, [`again`] makes this question again.
    #[must_use]
    pub const fn seed(&self) -> u64 {
        self.scenario.setup.seed
    }

    /// The same in each language. It changes if another version of the lab makes another question from the seed.
    #[must_use]
    pub fn fingerprint(&self) -> u32 {
        hash(&self.report.run, &[self.right, self.choices.len()].map(|number| number as u8)) as u32
    }

    /// The same for two questions that a reader would call the same: they have the same words, logs and faults.
    #[must_use]
    pub fn looks(&self) -> u64 {
        let mut run = self.report.run.clone();
        run.setup.seed = 0;
        run.commands.retain_mut(|timed| {
            timed.at_us = 0;
            matches!(timed.command, Command::Crash { .. } | Command::Partition { .. })
        });
        hash(&run, format!("{}{}", self.asks, self.choices[self.right]).as_bytes())
    }
}

fn hash(run: &Run, more: &[u8]) -> u64 {
    // The same question must keep its points in a later edition of the protocol.
    let mut run = run.without_names();
    run.setup.edition = UNRECORDED_EDITION;
    let mut hasher = StableHasher::default();
    hasher.write(&write_run(&run));
    hasher.write(more);
    hasher.finish()
}

/// The question that a template makes with this seed.
///
/// In most random states, the same choice is right. So chance first decides which choice should be right, and then
/// looks for a state in which it is.
#[must_use]
pub fn question(template: &str, seed: u64) -> Option<Question> {
    let mut sketch = Sketch::of(template)?;
    // A fraction from 0 to 1, in units of 2⁻⁶⁴.
    let mut fraction = seed.wrapping_mul(GOLDEN);
    let mut one_of = |answers: &[usize]| {
        let scaled = u128::from(fraction) * answers.len() as u128;
        // What is left over is spread as evenly as the whole was.
        fraction = scaled as u64;
        answers.get((scaled >> 64) as usize).copied()
    };
    let mut sequence = Rng::new(seed).next_u64();
    // The other answers, with the seeds of their states.
    let mut others = Vec::new();
    let mut wanted = None;
    for _ in 0..TRIES_MAX {
        let state = split_mix(&mut sequence) >> 32;
        let Some((answer, mut kinds)) = sketch.answer(state) else { continue };
        kinds.order_by(Ord::cmp);
        wanted = wanted.or_else(|| one_of(&kinds));
        if Some(answer) != wanted {
            others.push((answer, state));
        } else if let Some(question) = with_seed(template, state) {
            return Some(question);
        }
        if others.len() == CANDIDATES {
            break;
        }
    }
    let answers: SmallSet<usize> = others.iter().map(|&(answer, _)| answer).collect();
    let wanted = one_of(&answers.into_vec());
    others.order_by_key(|&(answer, _)| Some(answer) != wanted);
    others.into_iter().find_map(|(_, state)| with_seed(template, state))
}

/// A question that does not [look](Question::looks) like one of `seen`, if one of the next few seeds makes such a question.
/// Also returns its seed for [`question`].
#[must_use]
pub fn new_question(template: &str, seed: u64, seen: &[u64]) -> Option<(u64, Question)> {
    const TRIES: u64 = 20;
    let mut found = None;
    for seed in (0..TRIES).map(|nth| seed.wrapping_add(nth)) {
        found = question(template, seed).map(|question| (seed, question)).or(found);
        if found.as_ref().is_some_and(|(_, question)| !seen.contains(&question.looks())) {
            break;
        }
    }
    found
}

/// A question that was asked before. Another edition can make another question from the same seed.
#[must_use]
pub fn again(template: &str, seed: u64, edition: Edition) -> Option<Question> {
    if edition == Edition::LATEST {
        return with_seed(template, seed);
    }
    with_seed(&with_edition(template, edition), seed)
}

/// The question whose run has this seed, if the seed makes one.
#[must_use]
pub fn with_seed(template: &str, seed: u64) -> Option<Question> {
    let text = seeded(template, seed)?;
    let scenario = parse(&text).ok()?;
    let report = play(&scenario);
    let QuestionParts { asks, choices, kinds, right } = asked(&scenario, &report)?;
    Some(Question { text, asks, choices, kinds, right, scenario, report })
}

fn seeded(template: &str, seed: u64) -> Option<String> {
    let (header, rest) = template.split_once('\n')?;
    Some(format!("{header}\nseed {seed}\n{rest}"))
}

/// As much of a template as decides the answer. Most states are rejected, and for them it would take too long to read all lines
/// again, and to play the run that shows the answer.
struct Sketch {
    /// The lines before the first step. Only they are read differently with another seed.
    setup: String,
    scenario: Scenario,
}

impl Sketch {
    fn of(template: &str) -> Option<Self> {
        // Without its lesson, the player does not spend time on explaining the choices.
        let mut scenario = Scenario { after: None, ..parse(template).ok()? };
        let setup = template.split_inclusive('\n').take(scenario.steps.first()?.line - 1).collect();
        let knows = |step: &Step| matches!(&step.instruction, Instruction::Ask(asks) if asks.is_answered_now);
        if let Some(place) = scenario.steps.iter().position(knows) {
            scenario.steps.truncate(place + 1);
            scenario.steps.push(Step { line: 0, instruction: Instruction::Reveal { because: Vec::new() } });
        }
        Some(Self { setup, scenario })
    }

    /// The kind of the right choice with this seed, and the kinds of all choices.
    fn answer(&mut self, seed: u64) -> Option<(usize, Vec<usize>)> {
        self.scenario.setup = parse(&seeded(&self.setup, seed)?).ok()?.setup;
        let QuestionParts { kinds, right, .. } = asked(&self.scenario, &play(&self.scenario))?;
        Some((kinds[right], kinds))
    }
}

/// The parts of a [`Question`] that the run decides.
struct QuestionParts {
    asks: String,
    choices: Vec<String>,
    kinds: Vec<usize>,
    right: usize,
}

/// `None` if the run does not go as the template expects, or if the choices are not clear.
fn asked(scenario: &Scenario, report: &Report) -> Option<QuestionParts> {
    let told = || report.told.iter().map(|told| &told.what);
    let asked =
        told().find_map(|what| if let Telling::Asked(question) = what { Some(question) } else { None })?;
    let written = scenario.steps.iter().find_map(|step| match &step.instruction {
        Instruction::Ask(question) => Some(question),
        _ => None,
    })?;
    let kind = |choice: &Choice| written.choices.iter().position(|one| one.when == choice.when).unwrap_or(0);
    let kinds = asked.choices.iter().map(kind).collect();
    let asks = asked.text.clone();
    let choices = asked.choices.iter().map(|choice| choice.text.clone());
    let choices: Vec<String> = choices.collect();
    let answer = told().find_map(|what| match what {
        Telling::Revealed { answer, .. } => Some(answer.clone()),
        _ => None,
    })?;
    let right = choices.iter().position(|choice| *choice == answer)?;
    let is_clear = choices.iter().enumerate().all(|(place, choice)| !choices[..place].contains(choice));
    (report.passed() && is_clear && choices.len() > 1).then_some(QuestionParts {
        asks,
        choices,
        kinds,
        right,
    })
}
