//! Addresses, embedded labs and printed QR codes count captions, questions and answers (`step=4`). So their words can
//! change, but each number keeps its moment.
//!
//! `step_numbers.txt` has what [`steps`] gave for the scenario texts of commit ecf027c4, played in edition 3, which that
//! commit had. Four scenarios needed another text for edition 4. Their rows for this edition come from the texts of commit
//! 43841d98. Add rows for a new scenario, but never make the present ones again.
//!
//! A caption can move if its picture did not show what it says, or if the reader now gives the command that it reported.
//! Its run must stay the same. `corrected_moments.txt` lists each such step. Two captions can become a question and its answer, at
//! the same moments.

use recraft_lesson::{BeatText, Part, Script};
use recraft_protocol::edition::Edition;
use recraft_scenario::library::{Entry, SCENARIOS};
use recraft_sim::codec;
use recraft_sim::hash::stable_hash;

/// The captions that have become a question: the path, the step, and the kinds of this step and the next one.
const NEW_QUESTIONS: [(&str, usize, [&str; 2]); 5] = [
    ("scenarios/chapter-2.scenario", 10, ["ask2", "answer1"]),
    ("scenarios/chapter-2.scenario", 19, ["ask2", "answer1"]),
    ("scenarios/chapter-3.scenario", 6, ["ask2", "answer2"]),
    ("scenarios/chapter-3.scenario", 13, ["ask2", "answer2"]),
    ("scenarios/chapter-3.scenario", 16, ["ask2", "answer2"]),
];

/// A run of a scenario, as it was recorded.
struct Row {
    path: &'static str,
    edition: Edition,
    /// Only a level has games with different seeds.
    seed: Option<u64>,
    steps: Vec<&'static str>,
}

fn rows() -> impl Iterator<Item = Row> {
    include_str!("step_numbers.txt").lines().skip(1).map(|line| {
        let words: Vec<&str> = line.split(' ').collect();
        let edition = Edition::try_from(words[1].parse::<u32>().expect("a number")).expect("an edition");
        Row { path: words[0], edition, seed: words[2].parse().ok(), steps: words[3..].to_vec() }
    })
}

fn corrections() -> impl Iterator<Item = Vec<&'static str>> {
    include_str!("corrected_moments.txt").lines().skip(1).map(|line| line.split(' ').collect())
}

impl Row {
    /// The recorded steps, with the corrected moments and the new questions.
    fn corrected_steps(&self) -> Vec<String> {
        let mut steps: Vec<String> = self.steps.iter().map(|step| (*step).to_owned()).collect();
        let edition = self.edition.to_string();
        for words in corrections().filter(|words| words[0] == self.path && words[1] == edition) {
            let place = words[2].parse::<usize>().expect("a number") - 1;
            let kind = kind(self.steps[place]);
            assert_eq!(steps[place], format!("{kind}@{}", words[3]), "{words:?}");
            steps[place] = format!("{kind}@{}", words[4]);
        }
        for (_, step, kinds) in NEW_QUESTIONS.into_iter().filter(|(path, ..)| *path == self.path) {
            for (place, kind) in (step - 1..).zip(kinds) {
                let moment = steps[place].strip_prefix("say@").expect("a caption");
                steps[place] = format!("{kind}@{moment}");
            }
        }
        steps
    }

    /// The steps that the present text has in this edition.
    fn steps_now(&self, edition: Edition) -> Vec<String> {
        let place = SCENARIOS.iter().position(|(path, _)| *path == self.path).expect(self.path);
        let mut entry = Entry::all()[place].in_edition(edition);
        if let Some(seed) = self.seed {
            entry = entry.game(seed).expect("a level");
        }
        steps(&entry.lesson().script)
    }
}

/// A word for each step: `say`, `ask3` with three choices, or `answer2` if the second choice is right. After `@` comes its
/// moment: the time in microseconds, and the number of commands before it.
fn steps(script: &Script) -> Vec<String> {
    let mut steps = Vec::new();
    let mut offered: &[String] = &[];
    for beat in &script.beats {
        let kind = match &beat.says {
            BeatText::Caption { .. } => "say".to_owned(),
            BeatText::Question { choices, .. } => {
                offered = choices;
                format!("ask{}", choices.len())
            }
            BeatText::Answer { text, .. } => match offered.iter().position(|choice| choice == text) {
                Some(right) => format!("answer{}", right + 1),
                None => "answer".to_owned(),
            },
        };
        steps.push(format!("{kind}@{}+{}", beat.at.at_us, beat.at.given));
    }
    steps
}

fn kind(step: &str) -> &str {
    step.split_once('@').expect("a moment").0
}

#[test]
fn each_step_number_keeps_its_moment() {
    for row in rows() {
        let now = row.steps_now(row.edition);
        for (number, (now, then)) in (1..).zip(now.iter().zip(&row.corrected_steps())) {
            assert_eq!(now, then, "step {number} of {}, seed {:?}", row.path, row.seed);
        }
        assert_eq!(now.len(), row.steps.len(), "the steps of {}, seed {:?}", row.path, row.seed);
    }
}

/// An address that names no edition opens the latest one. There, the times can differ.
#[test]
fn each_step_number_keeps_its_kind_and_its_answer_in_the_latest_edition() {
    for row in rows() {
        let now = row.steps_now(Edition::LATEST);
        let now: Vec<&str> = now.iter().map(|step| kind(step)).collect();
        let then = row.corrected_steps();
        let then: Vec<&str> = then.iter().map(|step| kind(step)).collect();
        assert_eq!(now, then, "{}, seed {:?}", row.path, row.seed);
    }
}

#[test]
fn every_scenario_with_steps_is_recorded() {
    let mut missing = Vec::new();
    for ((path, _), entry) in SCENARIOS.iter().zip(Entry::all()) {
        if entry.beats() > 0 && !rows().any(|row| row.path == *path) {
            missing.push(format!("{path} {} - {}", Edition::LATEST, steps(&entry.lesson().script).join(" ")));
        }
    }
    assert!(missing.is_empty(), "add these rows to step_numbers.txt:\n{}", missing.join("\n"));
}

/// Hand-ins store only the seed of a game, its edition, and the numbers of the choices. The hashes come from the levels of
/// commit 9019529f. Never make them again.
#[test]
#[ignore = "slow"]
fn each_game_of_a_level_keeps_its_questions_their_answers_and_their_moments() {
    let hash_of_games = |level: &Entry| {
        let mut games = Vec::new();
        for edition in std::iter::once(Edition::FOLLOWER_STATES).chain(Edition::FOLLOWER_STATES.earlier()) {
            for seed in (1..=30).chain(999_990..1_000_000) {
                let game = level.in_edition(edition).game(seed).expect("a level");
                let script = &game.lesson().script;
                // The commands have each question as its message, and its right answer.
                games.push(format!("{:?} {:?}", steps(script), codec::write(&script.run.commands)));
            }
        }
        format!("{:016x}", stable_hash(&games))
    };
    let levels = Entry::all().into_iter().filter(|entry| entry.part() == Some(Part::Levels));
    let hashes: Vec<String> = levels.map(|level| hash_of_games(&level)).collect();
    assert_eq!(
        hashes,
        [
            "d40b4b596d21a8f1",
            "8ee08074b34c5216",
            "339147a4c0c5d739",
            "dac9280e46884756",
            "ef6268cf79bd241b",
            "91644a4b9a1df092"
        ]
    );
}
