//! A challenge: a task inside a story, after which time runs back.
//!
//! An attempt is only the list of the reader's actions. Each time that it changes, it is played again from the caption, on a
//! copy. The result is a list of ordinary commands, so the page needs no special way to play it.

use std::cell::OnceCell;
use std::rc::Rc;

use recraft_history::Moment;
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_protocol::mistakes::Mistakes;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use super::Outlook;
use crate::grammar::PATIENCE_US;
use crate::model::{ChallengeLines, Instruction, Scenario, Step};
use crate::parse;
use crate::player::{Player, Start};
use crate::task::{Goal, Judge, Task};

/// An attempt can have so many actions, because each one plays all of them again.
pub const ACTIONS_MAX: usize = 50;

#[derive(Debug)]
pub struct Challenge {
    scenario: Rc<Scenario>,
    /// Its texts have the numbers of the nodes in the place of names in braces.
    lines: ChallengeLines,
    /// The moment of its caption in the story.
    caption: Moment,
    /// Where its run leaves that of the story. Only a flashback does so before the caption.
    fork: Moment,
    start: Start,
    judge: Judge,
    solution: OnceCell<Result<Vec<TimedCommand>, String>>,
}

/// An attempt that has been played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AttemptRun {
    /// The commands from the caption to the end: the actions, and the lab's own steps.
    pub commands: Vec<TimedCommand>,
    pub outlook: Outlook,
}

impl Challenge {
    /// The challenge whose caption the player has just told. `None` if it cannot go back as its lines say.
    fn new<'a>(scenario: &Rc<Scenario>, lines: &'a ChallengeLines, player: &Player<'a>) -> Option<Self> {
        let caption = Moment { at_us: player.world().now_us(), given: player.commands().len() };
        let (fork, start) = match &lines.flashback {
            Some(flashback) => {
                let (flashback, start) = player.go_back(flashback).ok()?;
                (flashback.fork, start)
            }
            None => (caption, player.start()),
        };
        let lines = with_names(lines.clone(), player);
        let judge = Judge::of_challenge(lines.task.clone(), &start);
        Some(Self {
            scenario: scenario.clone(),
            lines,
            caption,
            fork,
            start,
            judge,
            solution: OnceCell::new(),
        })
    }

    /// The same challenge from another state.
    fn with_start(&self, start: Start) -> Self {
        Self {
            scenario: self.scenario.clone(),
            lines: self.lines.clone(),
            caption: self.caption,
            fork: self.fork,
            judge: Judge::of_challenge(self.lines.task.clone(), &start),
            start,
            solution: OnceCell::new(),
        }
    }

    /// Plays a scenario up to each of its challenges.
    #[must_use]
    pub fn all(scenario: Scenario) -> Vec<Self> {
        let scenario = Rc::new(scenario);
        let count = scenario.steps.iter().filter(|step| step.challenge().is_some()).count();
        let mut player = Player::new(&scenario);
        let mut all = Vec::new();
        while all.len() < count
            && let Some(step) = player.next_step()
        {
            player.step();
            if let Some(lines) = step.challenge() {
                all.extend(Self::new(&scenario, lines, &player));
            }
        }
        all
    }

    /// The same for a text, in this edition of the protocol.
    #[must_use]
    pub fn all_of_text(text: &str, edition: Edition) -> Vec<Self> {
        parse(text).map_or_default(|scenario| Self::all(scenario.in_edition(edition)))
    }

    /// The first challenge of the same scenario, with another setup. A saved run can have the setup of an earlier version.
    #[must_use]
    pub fn with_setup(&self, setup: Setup) -> Option<Self> {
        let mut scenario = Scenario::clone(&self.scenario);
        scenario.setup = setup;
        Self::all(scenario).into_iter().next()
    }

    /// What the reader may do, the goals and the hints.
    #[must_use]
    pub const fn task(&self) -> &Task {
        &self.lines.task
    }

    /// The lab's own steps in each attempt.
    pub(super) fn meanwhile(&self) -> &[Step] {
        &self.lines.meanwhile
    }

    /// A toy has no goal, so nobody wins or loses it.
    #[must_use]
    pub const fn is_toy(&self) -> bool {
        self.task().goals.is_empty()
    }

    /// What a win shows.
    #[must_use]
    pub fn learned(&self) -> Option<&str> {
        self.lines.learned.as_deref()
    }

    /// Whether it starts from an earlier state than that of its caption.
    #[must_use]
    pub const fn is_flashback(&self) -> bool {
        self.lines.flashback.is_some()
    }

    /// Whether it is the challenge of a caption at this moment of this run.
    #[must_use]
    pub fn belongs_to(&self, story: &Run, caption: Moment) -> bool {
        self.caption == caption && story.commands.starts_with(&self.run().commands[..self.fork.given])
    }

    /// Where its run leaves that of the story.
    #[must_use]
    pub const fn fork(&self) -> Moment {
        self.fork
    }

    /// The moment of its own run at which each attempt starts.
    #[must_use]
    pub fn begins(&self) -> Moment {
        self.judge.begins()
    }

    /// The state at its start.
    #[must_use]
    pub const fn world(&self) -> &World {
        &self.start.world
    }

    /// The run up to its start.
    #[must_use]
    pub const fn run(&self) -> &Run {
        &self.start.run
    }

    /// How many actions an attempt can have.
    #[must_use]
    pub fn actions_max(&self) -> usize {
        self.task().actions_max.map_or(ACTIONS_MAX, |limit| ACTIONS_MAX.min(limit as usize))
    }

    /// Plays an attempt with these actions, which are in order of time.
    #[must_use]
    pub fn play(&self, actions: &[TimedCommand]) -> AttemptRun {
        self.play_commands(self.with_own_steps(actions))
    }

    fn play_commands(&self, mut commands: Vec<TimedCommand>) -> AttemptRun {
        let mut run = self.start.run.without_names();
        run.commands.extend(commands.iter().cloned());
        let mut history = self.judge.watch(run);
        history.play_to(self.begins().at_us);
        let outlook = Outlook::of(history, &self.judge);
        commands.retain(|timed| timed.at_us <= outlook.end_us);
        AttemptRun { commands, outlook }
    }

    /// The deliberate mistakes of an attempt with these actions.
    pub fn mistakes(&self, actions: &[TimedCommand]) -> Mistakes {
        for timed in actions.iter().rev() {
            if let Command::SetSettings { settings } = &timed.command {
                return settings.mistakes;
            }
        }
        self.world().settings().mistakes
    }

    /// The first command after the caption in [`Self::play_with_rules_on`].
    pub fn rules_on(&self) -> TimedCommand {
        let command = Command::SetSettings { settings: *self.world().settings() };
        let mut timed = TimedCommand { at_us: self.begins().at_us, command };
        remove_mistakes(&mut timed);
        timed
    }

    /// Where a run without the present mistakes leaves the story. A mistake can act before the caption, so this is the command
    /// that has switched it on. One from the setup has no command, and stays until the caption.
    pub fn fork_without_mistakes(&self) -> Moment {
        let mut fork = self.begins();
        for (given, timed) in self.run().commands.iter().enumerate().rev() {
            let Command::SetSettings { settings } = &timed.command else { continue };
            if settings.mistakes.is_empty() {
                break;
            }
            fork = Moment { at_us: timed.at_us, given };
        }
        fork
    }

    /// Plays the same actions without the mistakes. The lab's own steps react to this run, as in each attempt. The commands of
    /// the result begin at [`Self::fork_without_mistakes`].
    pub fn play_with_rules_on(&self, actions: &[TimedCommand]) -> AttemptRun {
        let fork = self.fork_without_mistakes();
        let mut start = self.start.clone();
        start.run.commands[fork.given..].iter_mut().for_each(remove_mistakes);
        start.world = start.run.world_at(self.begins());
        let fixed = self.with_start(start);

        let mut actions = [&[self.rules_on()], actions].concat();
        actions.iter_mut().for_each(remove_mistakes);
        let mut commands = fixed.with_own_steps(&actions);
        commands.iter_mut().for_each(remove_mistakes);
        // The lab's own steps can come before the first action.
        if commands.first() != actions.first() {
            commands.insert(0, self.rules_on());
        }
        let AttemptRun { commands, outlook } = fixed.play_commands(commands);
        AttemptRun { commands: [&fixed.run().commands[fork.given..], &commands].concat(), outlook }
    }

    /// The actions, and the commands that the lines `meanwhile` give between them.
    fn with_own_steps(&self, actions: &[TimedCommand]) -> Vec<TimedCommand> {
        let begins = self.begins();
        let last_us = actions.last().map_or(begins.at_us, |last| last.at_us);
        let until_us = match self.task().lasts_us_max {
            Some(limit_us) => (begins.at_us + limit_us).min(last_us + PATIENCE_US),
            None => last_us + PATIENCE_US,
        };
        let mut player = Player::from_start(&self.scenario, &self.start);
        player.play_meanwhile(&self.lines.meanwhile, actions, until_us);
        player.commands()[begins.given..].to_vec()
    }

    /// The actions of the author's solution. Empty if there is none.
    ///
    /// # Errors
    /// Says which of its lines fails, and why.
    pub fn solution(&self) -> Result<&[TimedCommand], &str> {
        self.solution.get_or_init(|| self.solve()).as_deref().map_err(String::as_str)
    }

    /// The solution waits for what the lab's own steps cause, and these react to it. So each of its steps is taken in a new
    /// attempt, which has the actions up to there.
    fn solve(&self) -> Result<Vec<TimedCommand>, String> {
        let mut actions = Vec::new();
        let mut start = self.start.clone();
        let mut now_us = self.begins().at_us;
        for step @ Step { line, instruction } in &self.task().solution {
            let mut player = Player::from_start(&self.scenario, &start);
            player.catch_up(self.with_own_steps(&actions), now_us);
            let given = player.commands().len();
            player.take_alone(step).map_err(|why| t!("line {line}: {why}", line, why))?;
            if matches!(instruction, Instruction::Do { .. }) {
                actions.extend_from_slice(&player.commands()[given..]);
            }
            now_us = player.world().now_us();
            start.names = player.names().clone();
        }
        Ok(actions)
    }
}

/// Takes the deliberate mistakes out of a command that changes the settings.
fn remove_mistakes(timed: &mut TimedCommand) {
    if let Command::SetSettings { settings } = &mut timed.command {
        settings.mistakes = Mistakes::default();
    }
}

fn with_names(mut lines: ChallengeLines, player: &Player<'_>) -> ChallengeLines {
    let Task { goals, never, hints, .. } = &mut lines.task;
    let mut texts: Vec<&mut String> = hints.iter_mut().chain(&mut lines.learned).collect();
    for Goal { text, otherwise, .. } in goals.iter_mut().chain(never) {
        texts.push(text);
        texts.extend(otherwise);
    }
    for text in texts {
        *text = player.with_names(text);
    }
    lines
}
