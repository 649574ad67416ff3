//! What the page shows of the open move.

use recraft_i18n::t;
use recraft_lesson::{MoveCue, Press, Verb};
use recraft_protocol::mistakes::Mistakes;
use recraft_scenario::moves::{Challenge, Ending};

use super::{Open, Rewind, Tool};
use crate::{Session, TaskGoal};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveKind {
    Guided,
    Challenge,
    /// A challenge without a goal.
    Toy,
    Task,
}

/// How an attempt has ended. Its texts have the numbers of nodes, and can have links.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Won,
    NotWon(String),
}

#[derive(Clone, Debug, PartialEq)]
pub struct MoveCard {
    pub kind: MoveKind,
    pub presses: Vec<Press>,
    /// All tools, and the one that a press uses.
    pub tools: Vec<Tool>,
    pub tool: Option<Tool>,
    pub runs: bool,
    /// Whether the reader has just acted, but time will not start by itself. That happens with the keyboard or reduced motion.
    pub awaits_run: bool,
    /// Whether time has stopped because nothing changes any more.
    pub rests: bool,
    pub shows_solution: bool,
    /// Each miss lets the targets pulse again.
    pub misses: u32,
    pub rewind: Option<Rewind>,
    /// `None` unless it is a challenge with a goal. A task has a card of its own.
    pub challenge: Option<ChallengeCard>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ChallengeCard {
    /// The next goal. After a win, it is the last one.
    pub goal: TaskGoal,
    pub hint: Option<String>,
    pub has_hints: bool,
    pub actions: usize,
    pub actions_max: Option<u32>,
    pub outcome: Option<Outcome>,
    /// The text of the line `never` that has ended the attempt.
    pub reason: Option<String>,
    /// Whether the next press begins a new attempt.
    pub starts_again: bool,
    /// Whether the attempt has won, also while it plays again.
    pub is_solved: bool,
    /// Whether the stage replays a winning attack with the rule on.
    pub has_rule_on: bool,
    /// What a win shows.
    pub learned: Option<String>,
}

impl Session {
    pub fn move_card(&self) -> Option<MoveCard> {
        let open = self.open_move()?;
        let (kind, challenge) = match &open {
            Open::Guided(_) => (MoveKind::Guided, None),
            Open::Challenge(toy) if toy.is_toy() => (MoveKind::Toy, None),
            Open::Challenge(own) => (MoveKind::Challenge, self.challenge_card(own)),
            Open::Task => (MoveKind::Task, None),
        };
        Some(MoveCard {
            kind,
            presses: self.presses(),
            tools: self.tools(),
            tool: self.tool(),
            runs: self.playback.is_moving(),
            awaits_run: self.awaits_run(&open),
            rests: self.ending() == Some(&Ending::Rests),
            shows_solution: self.shows_solution(),
            misses: self.moves.misses,
            rewind: self.moves.rewind,
            challenge,
        })
    }

    fn awaits_run(&self, open: &Open) -> bool {
        let latest_action = match open {
            Open::Guided(_) => None,
            Open::Challenge(challenge) if self.has_won(challenge) => None,
            Open::Challenge(_) => self.actions().last(),
            Open::Task if !self.can_run_task() => None,
            Open::Task => self.latest_action_in_task(),
        };
        let has_just_acted = latest_action.is_some_and(|action| action.at_us == self.world().now_us());
        has_just_acted && !self.playback.is_moving() && !self.starts_soon() && self.ending().is_none()
    }

    fn challenge_card(&self, challenge: &Challenge) -> Option<ChallengeCard> {
        let task = challenge.task();
        let times_us = self.outlook().map_or(&[][..], |outlook| &outlook.reached_us);
        let reached = times_us.iter().filter(|at_us| **at_us <= self.world().now_us()).count();
        let goal = task.goals.get(reached).or(task.goals.last())?;
        let outcome = self.ending().map(|ending| match ending {
            Ending::Won => Outcome::Won,
            Ending::Never(text) => Outcome::NotWon(text.clone()),
            Ending::TimeIsUp | Ending::Rests => Outcome::NotWon(
                goal.otherwise.clone().unwrap_or_else(|| t!("The goal is not reached yet.").into()),
            ),
        });
        let reason = if let Some(Ending::Never(text)) = self.ending() { Some(text.clone()) } else { None };
        Some(ChallengeCard {
            goal: TaskGoal { text: goal.text.clone(), reached: matches!(outcome, Some(Outcome::Won)) },
            hint: self.moves.attempt.hint.checked_sub(1).and_then(|place| task.hints.get(place)).cloned(),
            has_hints: !task.hints.is_empty(),
            actions: self.actions().len(),
            actions_max: task.actions_max,
            outcome,
            reason,
            starts_again: self.starts_again(challenge),
            is_solved: self.has_won(challenge),
            has_rule_on: self.has_rule_on(challenge),
            learned: challenge.learned().map(str::to_owned),
        })
    }

    /// What the open move asks of the picture.
    pub fn move_cue(&self) -> Option<MoveCue> {
        let open = self.open_move()?;
        let presses = self.presses();
        let waits = !presses.is_empty() && !self.playback.is_moving() && self.ending().is_none();
        let awaits_run = self.awaits_run(&open);
        Some(match open {
            Open::Guided(_) => MoveCue::guided(presses),
            Open::Challenge(challenge) => {
                let solution = challenge.solution().unwrap_or_default();
                let mut all = solution
                    .iter()
                    .flat_map(|timed| recraft_scenario::moves::presses(&timed.command, challenge.world()));
                let switches_rule = all.any(|press| press.verb == Verb::SwitchRule);
                let fixed_mistakes = if self.has_rule_on(&challenge) {
                    self.mistakes_of_attempt(&challenge)
                } else {
                    Mistakes::default()
                };
                let time_waits = waits && !challenge.is_toy();
                let requests = MoveCue::requests_among(&presses);
                MoveCue {
                    guided: Vec::new(),
                    requests,
                    time_waits,
                    awaits_run,
                    switches_rule,
                    fixed_mistakes,
                }
            }
            Open::Task => MoveCue { time_waits: waits, awaits_run, ..MoveCue::default() },
        })
    }
}
