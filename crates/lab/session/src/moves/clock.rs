//! In a challenge or a task, time waits for the reader. It starts at Run or soon after a press, and stops at the end that the
//! [`Outlook`] has found.

use recraft_explain::pace::pace;
use recraft_history::BranchId;
use recraft_scenario::moves::{Ending, Outlook};

use super::{MoveStep, Open};
use crate::Session;

/// Time starts this long after the latest press, so quick presses share a moment. All these times are real milliseconds.
const STARTS_AFTER_MS: f64 = 1_000.0;
/// How long the reader watches at most while something changes.
const WATCH_MS: f64 = 7_000.0;
/// A toy has nothing to wait for, so its elections can be as slow as in the Sandbox.
const WATCH_TOY_MS: f64 = 15_000.0;
/// How long they watch the time after the last change.
const REST_MS: f64 = 1_500.0;
/// How much more a toy plays at Play, in simulated microseconds.
const MORE_US: u64 = 300_000;

#[derive(Default)]
pub(super) struct Clock {
    starts_in_ms: Option<f64>,
    expected: Option<Expected>,
    /// The simulated time at which the run has started towards its end.
    started_us: u64,
}

/// An outlook, and the run for which it holds.
struct Expected {
    outlook: Outlook,
    branch: BranchId,
    commands: usize,
}

impl Clock {
    pub(super) const fn start_soon(&mut self) {
        self.starts_in_ms = Some(STARTS_AFTER_MS);
    }

    pub(super) const fn wait(&mut self) {
        self.starts_in_ms = None;
    }

    pub(super) const fn extend_rest(&mut self, now_us: u64) {
        if let Some(Expected { outlook, .. }) = &mut self.expected {
            outlook.busy_until_us = now_us;
            outlook.end_us = now_us + MORE_US;
        }
    }
}

impl Session {
    pub(super) fn expect(&mut self, outlook: Outlook) {
        let branch = self.history.branch();
        let expected = Expected { outlook, branch: branch.id(), commands: branch.commands().count() };
        self.moves.clock = Clock { expected: Some(expected), ..Clock::default() };
    }

    /// `None` if the run has changed since the lab has looked ahead.
    pub(super) fn outlook(&self) -> Option<&Outlook> {
        let expected = self.moves.clock.expected.as_ref()?;
        let branch = self.history.branch();
        let holds = expected.branch == branch.id() && expected.commands == branch.commands().count();
        if holds { Some(&expected.outlook) } else { None }
    }

    /// How the attempt has ended. `None` before its end.
    pub(super) fn ending(&self) -> Option<&Ending> {
        let outlook = self.outlook()?;
        let has_ended = !self.playback.is_moving() && self.world().now_us() >= outlook.end_us;
        if has_ended { Some(&outlook.ending) } else { None }
    }

    pub(super) fn run_to_end(&mut self) {
        let now_us = self.world().now_us();
        self.moves.clock.wait();
        self.moves.clock.started_us = now_us;
        // The commands of this moment come at once, and not a frame later.
        self.play_to(now_us);
        if let Some(end_us) = self.outlook().map(|outlook| outlook.end_us).filter(|end_us| *end_us > now_us) {
            self.playback.glide_within(now_us, end_us, WATCH_MS);
        }
    }

    pub(super) fn skip_to_end(&mut self) {
        if let Some(end_us) = self.outlook().map(|outlook| outlook.end_us) {
            self.playback.pause();
            self.play_to(end_us);
        }
    }

    /// For readers who want no motion: time does not start by itself, and a toy shows only where it rests.
    pub fn avoid_motion_in_move(&mut self) {
        self.moves.clock.wait();
        if self.moves.toy.is_some() && self.playback.is_moving() {
            self.skip_to_end();
        }
    }

    /// Whether time will start by itself. The page needs frames until then.
    pub const fn starts_soon(&self) -> bool {
        self.moves.clock.starts_in_ms.is_some()
    }

    /// Anything else that the reader does to the run or to time stops the countdown.
    pub(crate) const fn stop_countdown(&mut self) {
        self.moves.clock.wait();
    }

    pub(crate) fn count_down(&mut self, real_ms: f64) {
        let Some(starts_in_ms) = &mut self.moves.clock.starts_in_ms else { return };
        *starts_in_ms -= real_ms;
        if *starts_in_ms <= 0.0 {
            self.moves.clock.wait();
            if self.has_task() && !self.is_task_by_hand() {
                self.run_task();
            } else if self.ending().is_none() {
                self.step_move(MoveStep::Run);
            }
        }
    }

    /// How many simulated microseconds pass in a real millisecond of an attempt. It is slow enough to follow each vote, unless
    /// that would take long.
    pub(crate) fn move_pace(&self) -> Option<f64> {
        let outlook = self.outlook()?;
        if self.playback.glides_to()? != outlook.end_us || self.shows_replay() {
            return None;
        }
        let is_toy = matches!(self.open_move(), Some(Open::Challenge(challenge)) if challenge.is_toy());
        let least = if self.world().now_us() < outlook.busy_until_us {
            let busy_us = outlook.busy_until_us.saturating_sub(self.moves.clock.started_us);
            busy_us as f64 / if is_toy { WATCH_TOY_MS } else { WATCH_MS }
        } else {
            (outlook.end_us - outlook.busy_until_us) as f64 / REST_MS
        };
        Some(least.max(1_000.0 * pace(self.world())))
    }
}
