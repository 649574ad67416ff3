//! A hunt plays random runs of a protocol until it finds the goal. Then it makes that run shorter.
//!
//! The goal can be any failure, the violation of one property, or a [situation](super::goals::Situation) that is
//! not a failure. The same hunt finds the same run everywhere. It reports its progress after each run, so
//! that the caller can show it. To end a hunt early, the caller ends the worker in which the hunt runs.

use recraft_checks::Property;
use recraft_protocol::mistakes::{AnyMistake, Mistakes};
use recraft_protocol::settings::Extensions;
use recraft_sim::run::Run;

use crate::search_job::Report;

use super::campaign::Shard;
use super::failure::Failure;
use super::goals::Situation;
use super::knobs::Knobs;
use super::mistakes::{knobs_for, knobs_for_rules};
use super::random_action::RandomAction;
use super::shrink::{Aim, Limits, Reproduction, shrink_to};
use super::{Explorer, explore_with, seed_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// Any failure: a violated property, lost data, or a run that does not settle.
    AnythingWrong,
    /// A violation of this property, even if others are violated before it.
    Violation(Property),
    /// A situation that is not a failure.
    Situation(Situation),
}

/// Which faults can happen. Elections, and actions that undo faults, are always possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Faults {
    /// Nodes crash, or their processes are paused.
    pub crashes: bool,
    /// Links fail, or a partition divides the network.
    pub partitions: bool,
    /// Messages are lost, duplicated and delayed.
    pub messages: bool,
    /// Members change, clusters split and merge, and leaders transfer their leadership.
    pub changes: bool,
}

impl Faults {
    pub const ALL: Self = Self { crashes: true, partitions: true, messages: true, changes: true };

    const fn allow(self, action: RandomAction) -> bool {
        match action {
            RandomAction::Crash | RandomAction::Bounce | RandomAction::Strand => self.crashes,
            RandomAction::Partition
            | RandomAction::CutLink
            | RandomAction::Depose
            | RandomAction::Sever
            | RandomAction::Ambush => self.partitions,
            RandomAction::Drop
            | RandomAction::Delay
            | RandomAction::Duplicate
            | RandomAction::DelayMoving => self.messages,
            RandomAction::ChangeMembers
            | RandomAction::Split
            | RandomAction::Merge
            | RandomAction::CancelMerge
            | RandomAction::Transfer
            | RandomAction::ChangeLearners
            | RandomAction::Hurry
            | RandomAction::ManagedSplit
            | RandomAction::ManagedMerge
            | RandomAction::Move
            | RandomAction::HitManager => self.changes,
            // The leader in a reconfiguration crashes or is cut off.
            RandomAction::Strike => self.crashes && self.partitions && self.changes,
            // A paused leader is often cut off, too.
            RandomAction::Pause | RandomAction::ReadFromOldLeader => self.crashes && self.partitions,
            RandomAction::Restart
            | RandomAction::Heal
            | RandomAction::MendLink
            | RandomAction::Timeout
            | RandomAction::ComeBack => true,
        }
    }
}

/// What to search for, and in which runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hunt {
    pub goal: Goal,
    /// The seed of the series of runs.
    pub seed: u64,
    /// How many runs are played at most.
    pub runs: u64,
    /// The part of these runs that this hunt plays. So several workers can share them.
    pub shard: Shard,
    pub faults: Faults,
    /// The deliberate mistakes of the nodes.
    pub mistakes: Mistakes,
    /// Rules that replace those of the papers, or an empty text: see
    /// [`Command::SetRules`](recraft_sim::command::Command::SetRules).
    pub rules: String,
    /// The extensions in every run. If `None`, the hunt chooses extensions that make the goal likely.
    pub extensions: Option<Extensions>,
    /// How many replays are allowed to make the found run shorter.
    pub replays_max: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Find {
    /// The number of the run in its series. `None` if it was not found in a series of random runs.
    pub nth: Option<u64>,
    pub run: Run,
    /// The simulated time at which the goal is reached, in microseconds.
    pub at_us: u64,
    pub what: Found,
}

/// What happens in the run that was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    /// This property is violated. The checks of the run give the details.
    Violated(Property),
    /// Something is lost or duplicated. The string says what.
    Lost(String),
    /// The run does not settle, or a client waits too long. The string says why.
    Stuck(String),
    Shown(Situation),
}

impl From<Failure> for Found {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Unsafe(violation) => Self::Violated(violation.property),
            Failure::Lost(what) => Self::Lost(what),
            Failure::Stuck(what) | Failure::Late(what) | Failure::Flood(what) => Self::Stuck(what),
        }
    }
}

impl Hunt {
    /// The knobs for the runs of this hunt.
    #[must_use]
    pub fn knobs(&self) -> Knobs {
        let mut knobs = match (self.goal, the_only(self.mistakes)) {
            (Goal::Situation(situation), _) => situation.knobs(),
            _ if !self.rules.is_empty() => knobs_for_rules(&self.rules),
            (_, Some(mistake)) => knobs_for(mistake),
            (_, None) => Knobs::default(),
        };
        knobs.mistakes = self.mistakes;
        // Regions and links fail in several of these ways at once.
        if self.faults != Faults::ALL || matches!(self.goal, Goal::Situation(_)) {
            knobs.environment_percent = 0;
        }
        knobs.rules.clone_from(&self.rules);
        knobs.extensions = self.extensions.or(knobs.extensions);
        if !self.faults.messages {
            knobs.lossy_percent = 0;
            knobs.doubling_percent = 0;
        }
        if !self.faults.changes {
            knobs.several_clusters_percent = 0;
        }
        knobs.weights.retain(|&action, _| self.faults.allow(action));
        knobs
    }

    /// Plays runs until one reaches the goal, and makes this run shorter. Returns `None` if no run reaches
    /// it.
    pub fn play(&self, tell: &mut dyn FnMut(Report)) -> Option<Find> {
        let knobs = self.knobs();
        for (done, nth) in self.shard.numbers(self.runs).enumerate() {
            if let Some(find) = self.try_run(&knobs, seed_of(self.seed, nth), nth, tell) {
                return Some(find);
            }
            tell(Report::Looked(done as u64 + 1));
        }
        None
    }

    /// Plays the run of a seed, which has the number `nth`. If it reaches the goal, this makes it shorter.
    pub(super) fn try_run(
        &self,
        knobs: &Knobs,
        seed: u64,
        nth: u64,
        tell: &mut dyn FnMut(Report),
    ) -> Option<Find> {
        let (find, part, aim) = self.look(knobs, seed, nth)?;
        tell(Report::Found { find: find.clone(), last: false });
        let limits = Limits { replays_max: self.replays_max, seeds: 3 };
        let Some(small) = shrink_to(&part, aim, find.at_us, limits, tell) else { return Some(find) };
        let Reproduction { run, failure, ended_us, .. } = small.best;
        let what = failure.map_or(find.what, Found::from);
        Some(Find { nth: Some(nth), run, at_us: ended_us, what })
    }

    /// Plays the run of a seed. If it reaches the goal, this returns the run, the part of it that can be made
    /// shorter, and what must still happen in this part.
    fn look(&self, knobs: &Knobs, seed: u64, nth: u64) -> Option<(Find, Run, Aim)> {
        let goal = self.goal;
        let nth = Some(nth);
        if let Goal::Situation(situation) = goal {
            let explorer = Explorer::after_storm(knobs, seed, goal);
            if !explorer.has_shown() {
                return None;
            }
            let run = explorer.run;
            let at_us = explorer.world.now_us();
            let find = Find { nth, run: run.clone(), at_us, what: Found::Shown(situation) };
            return Some((find, run, Aim { goal, kind: None, last_phase: None }));
        }
        let outcome = explore_with(knobs, seed, goal);
        let failure = outcome.failure.clone()?;
        if matches!(goal, Goal::Violation(_)) && !matches!(failure, Failure::Unsafe(_)) {
            return None;
        }
        let part = outcome.failing_part();
        let aim = Aim { goal, kind: Some(failure.kind()), last_phase: None };
        let find = Find { nth, run: outcome.run, at_us: outcome.world.now_us(), what: failure.into() };
        Some((find, part, aim))
    }
}

fn the_only(mistakes: Mistakes) -> Option<AnyMistake> {
    mistakes.iter_all().next().filter(|&mistake| mistakes == Mistakes::of([mistake]))
}
