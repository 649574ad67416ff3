//! Makes a failing run shorter. The result has few commands and a simple setup, but fails in the same way.
//!
//! Most of a random run has nothing to do with its failure. First, this module deletes long parts of the
//! commands, then shorter parts, and finally single commands (Zeller and Hildebrandt's delta debugging). Then
//! it simplifies the setup, one change at a time: fewer nodes, a network without losses, fewer clients, no
//! extensions. It keeps a change if the run still fails in the same way. This means that the same property is
//! violated, the run does not settle, or data is lost. It stops when no change is possible any more, or after
//! the maximum number of replays.
//!
//! A deleted command changes all later random decisions. Messages take other times, and timers run out at
//! other times. So if a run no longer fails, it is tried with a few other seeds too.
//!
//! Lost data, or a run that does not settle, is visible only at the end. In these cases, only the stormy
//! phase is made shorter, and a new quiet phase follows it. A violation is visible in the stormy phase, so
//! everything after it is deleted at once.

mod delta;
mod pins;
mod plainer;

use recraft_sim::command::TimedCommand;
use recraft_sim::run::Run;

use super::failure::{Failure, FailureKind};
use super::hunt::Goal;
use super::{ExploredRun, Explorer, LastPhase};
use crate::search_job::Report;
use delta::Delta;
pub use pins::{Shortened, Shortening};

/// How much work is allowed to make a run shorter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// How many runs may be played.
    pub replays_max: u32,
    /// How many seeds are tried for each change, including the seed of the run.
    pub seeds: u64,
}

impl Default for Limits {
    /// 2,000 replays, which take a few seconds, and four seeds.
    fn default() -> Self {
        Self { replays_max: 2_000, seeds: 4 }
    }
}

/// A run that was made shorter.
#[derive(Clone, Debug)]
pub struct Shrunk {
    /// The run. It fails in the same way if you play it to `ended_us`.
    pub run: Run,
    pub failure: Failure,
    /// When the failure is visible, in simulated microseconds.
    pub ended_us: u64,
    /// How many runs were played for this.
    pub replays: u32,
}

/// What must still happen in a run after it was made shorter.
#[derive(Clone, Copy, Debug)]
pub(super) struct Aim {
    pub(super) goal: Goal,
    /// How the run fails. `None` if the goal is a situation.
    pub(super) kind: Option<FailureKind>,
    /// The phase that follows the quiet phase on request.
    pub(super) last_phase: Option<LastPhase>,
}

impl Aim {
    /// Whether the aim is visible during the run, and not only after the run has settled.
    const fn shows_at_once(self) -> bool {
        !matches!(
            self.kind,
            Some(FailureKind::Lost | FailureKind::Stuck | FailureKind::Late | FailureKind::Flood)
        )
    }
}

/// A run that was played and reached the aim.
#[derive(Clone, Debug)]
pub(super) struct Reproduction {
    pub(super) run: Run,
    /// The commands of the quiet phase, if the failure is visible only after them.
    quiet: Vec<TimedCommand>,
    /// How the run fails, if that is the aim.
    pub(super) failure: Option<Failure>,
    /// When the aim is reached, in simulated microseconds.
    pub(super) ended_us: u64,
}

/// Makes a failed run shorter. Returns `None` if the run did not fail, or if a replay does not fail in the
/// same way.
#[must_use]
pub fn shrink(outcome: &ExploredRun, limits: Limits) -> Option<Shrunk> {
    let kind = Some(outcome.failure.as_ref()?.kind());
    let aim = Aim { goal: Goal::AnythingWrong, kind, last_phase: outcome.last_phase };
    let part = outcome.failing_part();
    let mut ignore = |_| {};
    let small = shrink_to(&part, aim, outcome.world.now_us(), limits, &mut ignore)?;
    let Reproduction { run, failure, ended_us, .. } = small.best;
    Some(Shrunk { run, failure: failure?, ended_us, replays: small.replays })
}

impl ExploredRun {
    /// The part of a failed run that can be made shorter. It ends with a violation, or before the quiet
    /// phase.
    pub(super) fn failing_part(&self) -> Run {
        let mut part = self.run.clone();
        if !matches!(self.failure, Some(Failure::Unsafe(_))) {
            part.commands.retain(|timed| timed.at_us < self.storm_ended_us);
        }
        part
    }
}

/// Makes a run shorter that reaches `aim` by `until_us`. Returns `None` if the run does not reach it. It tells
/// its progress after each replay.
pub(super) fn shrink_to<'a>(
    run: &Run,
    aim: Aim,
    until_us: u64,
    limits: Limits,
    tell: &'a mut dyn FnMut(Report),
) -> Option<Shrinker<'a>> {
    let best = judge(run, aim, until_us)?;
    let mut shrinker = Shrinker { aim, limits, best, replays: 1, tell };
    shrinker.shrink();
    if let Some(Failure::Unsafe(_)) = shrinker.best.failure {
        // A replay without a record leaves out events, so the violation names them by other numbers.
        let run = &shrinker.best.run;
        let end_us = shrinker.best.ended_us;
        let again = Explorer::recording(run, aim.goal, end_us);
        shrinker.best.failure = again.violation().cloned().map(Failure::Unsafe);
    }
    Some(shrinker)
}

pub(super) struct Shrinker<'a> {
    aim: Aim,
    limits: Limits,
    pub(super) best: Reproduction,
    replays: u32,
    tell: &'a mut dyn FnMut(Report),
}

/// How much later than in the last good run the failure may happen, in microseconds.
const SLACK_US: u64 = 1_500_000;

impl Shrinker<'_> {
    fn shrink(&mut self) {
        loop {
            self.cut_off_the_end();
            let before = (self.best.run.commands.len(), self.best.run.setup.clone());
            self.leave_out_commands();
            self.make_plainer();
            let after = (self.best.run.commands.len(), &self.best.run.setup);
            if (before.0, &before.1) == after || self.is_used_up() {
                break;
            }
        }
        self.best.run.commands.append(&mut self.best.quiet);
    }

    const fn is_used_up(&self) -> bool {
        self.replays >= self.limits.replays_max
    }

    /// Plays a candidate with its own seed, and then with a few others. Keeps the first run that reaches the
    /// aim.
    fn try_out(&mut self, candidate: &Run) -> bool {
        for nth in 0..self.limits.seeds {
            if self.is_used_up() {
                return false;
            }
            self.replays += 1;
            let mut run = candidate.clone();
            run.setup.seed = candidate.setup.seed.wrapping_add(nth);
            let showing = judge(&run, self.aim, self.storm_us() + SLACK_US);
            let commands = self.best.run.commands.len() as u64;
            (self.tell)(Report::Shrinking { replays: self.replays, commands });
            if let Some(showing) = showing {
                self.best = showing;
                return true;
            }
        }
        false
    }

    /// How long the stormy phase of the best run takes.
    fn storm_us(&self) -> u64 {
        if self.aim.shows_at_once() { self.best.ended_us } else { self.best.run.last_command_us() }
    }

    /// Deletes the commands after the failure.
    fn cut_off_the_end(&mut self) {
        let end_us = self.best.ended_us;
        self.best.run.commands.retain(|timed| timed.at_us <= end_us);
    }

    fn leave_out_commands(&mut self) {
        let mut delta = Delta::new(self.best.run.commands.len());
        while !self.is_used_up()
            && let Some(part) = delta.next_part(self.best.run.commands.len())
        {
            let mut candidate = self.best.run.clone();
            candidate.commands.drain(part);
            delta.note(self.try_out(&candidate));
        }
    }

    /// Tries all ways to simplify the setup, until none works any more.
    fn make_plainer(&mut self) {
        let mut nth = 0;
        loop {
            let candidates = plainer::candidates(&self.best.run);
            let Some(candidate) = candidates.get(nth) else { return };
            if self.is_used_up() {
                return;
            }
            if !self.try_out(candidate) {
                nth += 1;
            }
        }
    }
}

/// Plays a run. Returns it if it reaches the aim.
fn judge(run: &Run, aim: Aim, until_us: u64) -> Option<Reproduction> {
    run.setup.check().ok()?;
    let mut explorer = Explorer::replaying(run.setup.clone(), aim.goal);
    explorer.keeps_going = matches!(aim.kind, Some(FailureKind::Late | FailureKind::Flood));
    explorer.last_phase = aim.last_phase;
    explorer.replay(&run.commands);
    let stormy = explorer.run.commands.len();
    let failure = if aim.shows_at_once() {
        explorer.go_on_to(until_us);
        explorer.violation().cloned().map(Failure::Unsafe)
    } else {
        explorer.quiet()
    };
    let happened = failure.is_some() || explorer.has_shown();
    if !happened || failure.as_ref().map(Failure::kind) != aim.kind {
        return None;
    }
    let quiet = explorer.run.commands.split_off(stormy);
    Some(Reproduction { run: explorer.run, quiet, failure, ended_us: explorer.world.now_us() })
}
