//! Finds what is wrong in a scenario while its author types.

use std::cell::Cell;
use std::collections::BTreeSet;

use recraft_explain::words::violations;
use recraft_i18n::punctuation::without_full_stop;
use recraft_i18n::{NUMBERS, t};
use recraft_lesson::Shown;
use recraft_protocol::edition::Edition;
use recraft_scenario::model::{Instruction, Scenario, Who};
use recraft_scenario::moves::review;
use recraft_scenario::player::{Player, Telling, Told};
use recraft_scenario::task::{earlier_edition_of_solution, needs_no_action, solve};
use recraft_scenario::{Report, Warning, edition_advice, parse, play_in_its_edition, typed, variants};
use recraft_sim::order::Order as _;

use crate::ask::{Answer, Flaw};
use crate::serve::flaws;

pub(crate) fn check(text: &str) -> Answer {
    let (scenario, variants) = match parse(text).and_then(|scenario| Ok((scenario, variants(text)?))) {
        Ok(read) => read,
        Err(errors) => return Answer::Checked(flaws(errors)),
    };
    let mut warnings = scenario.warnings.clone();
    // Failures do not stop the author from playing the scenario, because the run shows best why a line fails.
    let Trial { failures: mut found, stopped_at } = Trial::of(&scenario, &variants);
    if let Some(line) = stopped_at {
        let what = t!("the run is long, so it was checked only up to this line. Play it to check the rest");
        warnings.push(Warning::new(line, what.into()));
    } else {
        let report = play_in_its_edition(&scenario);
        let Failings { flaws: own, .. } = Failings::of(&scenario, &report);
        found.retain(|flaw| own.iter().all(|own| own.line != flaw.line));
        found.extend(own);
        found.extend(
            report.unforeseen().next().map(|violation| flaw_at(1, violations::with_name(violation, NUMBERS))),
        );
        warnings.extend(unknown_nodes(&scenario, &report));
        let review = review(&scenario);
        let is_new = |failure: &Warning| found.iter().all(|flaw| flaw.what != failure.what);
        let failures = review.failures.into_iter().filter(is_new);
        warnings.extend(review.warnings.into_iter().chain(failures).chain(needs_no_action(&scenario)));
    }
    let lines = typed::lines(text);
    found.extend(warnings.into_iter().map(|warning| flaw_of_warning(warning, &lines)));
    if found.is_empty() { Answer::Checked(found) } else { Answer::Warned(found) }
}

/// The nodes that a caption shows, or that the goals of a task without a solution name, but that the run never has. No line
/// fails because of them.
fn unknown_nodes(scenario: &Scenario, report: &Report) -> Vec<Warning> {
    let mut named = Vec::new();
    for told in &report.told {
        let Telling::Said { showing, .. } = &told.what else { continue };
        for shown in showing {
            if let Shown::Node(id) = shown {
                named.push((told.line, *id));
            }
        }
    }
    for task in scenario.task.iter().filter(|task| task.solution_line.is_none()) {
        for goal in task.goals.iter().chain(&task.never) {
            for who in goal.condition.nodes() {
                if let Who::Node(id) = who {
                    named.push((goal.line, *id));
                }
            }
        }
    }
    named.retain(|(_, id)| report.world.server(*id).is_none());
    named.dedup();
    named
        .into_iter()
        .map(|(line, id)| Warning::new(line, t!("there is no {id}", id = NUMBERS.of(id))))
        .collect()
}

/// A warning at its wrong words, or else at the beginning of its line.
fn flaw_of_warning(Warning { line, what, words }: Warning, lines: &[&str]) -> Flaw {
    let mut flaw = flaw_at(line, t!("warning: {what}", what));
    if let Some(words) = words
        && let Some((before, _)) = lines.get(line - 1).and_then(|text| text.split_once(&words))
    {
        flaw.column += before.chars().count() as u32;
        flaw.width = words.chars().count() as u32;
    }
    flaw
}

const fn flaw_at(line: usize, what: String) -> Flaw {
    Flaw { line: line as u32, column: 1, width: 1, what }
}

/// What a limited number of events shows of a text.
struct Trial {
    /// The first failure of each line.
    failures: Vec<Flaw>,
    /// The line that was being played when the limit was reached.
    stopped_at: Option<usize>,
}

impl Trial {
    /// Plays a scenario with the solution of its task, and then its other variants.
    fn of(scenario: &Scenario, variants: &[Scenario]) -> Self {
        /// The player looks up after 4,096 events.
        const LOOKS_MAX: u32 = 100;
        thread_local!(static LOOKS: Cell<u32> = const { Cell::new(0) });
        LOOKS.set(0);
        let mut trial = Self { failures: Vec::new(), stopped_at: None };
        let others = variants
            .iter()
            .filter(|variant| variant.steps != scenario.steps || variant.setup != scenario.setup);
        for (index, variant) in std::iter::once(scenario).chain(others).enumerate() {
            let mut whole = variant.clone();
            whole.steps.extend(variant.task.iter().flat_map(|task| task.solution.iter().cloned()));
            let mut player = Player::new(&whole).stopped_by(|| LOOKS.replace(LOOKS.get() + 1) > LOOKS_MAX);
            let mut line = 1;
            // The step that is stopped fails only for that reason, so it does not count.
            let mut told_in_time = 0;
            while let Some(step) = player.next_step() {
                line = step.line;
                player.step();
                if LOOKS.get() > LOOKS_MAX {
                    break;
                }
                told_in_time = player.told().len();
            }
            let failures = failures(&player.told()[..told_in_time]);
            trial.failures.extend(if index == 0 { failures } else { of_other_variant(failures, &whole) });
            // An experiment goes on for the time that it measures.
            let _ = player.finish();
            if LOOKS.get() > LOOKS_MAX {
                trial.stopped_at = Some(line);
                break;
            }
        }
        trial.failures.order_by_key(|flaw| flaw.line);
        trial.failures.dedup_by_key(|flaw| flaw.line);
        trial
    }
}

/// The failures that concern the author in another variant. It may wait in vain, or end in another way, but its commands must work.
fn of_other_variant(mut failures: Vec<Flaw>, variant: &Scenario) -> Vec<Flaw> {
    let commands = variant.steps.iter().filter(|step| matches!(step.instruction, Instruction::Do { .. }));
    let lines: BTreeSet<u32> = commands.map(|step| step.line as u32).collect();
    failures.retain(|flaw| lines.contains(&flaw.line));
    for flaw in &mut failures {
        flaw.what = t!("in another case, or with another seed: {what}", what = flaw.what);
    }
    failures
}

fn failures(told: &[Told]) -> Vec<Flaw> {
    told.iter().filter_map(|told| Some(flaw_at(told.line, told.failure()?.to_owned()))).collect()
}

/// What goes wrong when a scenario and the solution of its task are played.
pub(crate) struct Failings {
    pub(crate) flaws: Vec<Flaw>,
    pub(crate) passes_in: Option<Edition>,
}

impl Failings {
    pub(crate) fn of(scenario: &Scenario, report: &Report) -> Self {
        let mut flaws = failures(&report.told);
        let mut passes_in = report.passes_in;
        if let Some(wrong) = wrong_solution(scenario) {
            flaws.push(wrong);
            passes_in = earlier_edition_of_solution(scenario);
        }
        flaws.extend(passes_in.map(|edition| flaw_at(1, edition_advice(edition))));
        Self { flaws, passes_in }
    }
}

/// What is wrong with the author's solution of a task, at the beginning of its line.
fn wrong_solution(scenario: &Scenario) -> Option<Flaw> {
    let line = scenario.task.as_ref()?.solution_line?;
    let what = match solve(scenario) {
        Err(why) => why,
        Ok(Some((_, verdict))) if !verdict.is_solved() => {
            let verdict = verdict.to_string();
            t!("the solution does not solve the task. {verdict}", verdict = without_full_stop(&verdict))
        }
        Ok(_) => return None,
    };
    Some(flaw_at(line, what))
}
