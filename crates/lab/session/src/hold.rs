//! Messages and timers that are on hold: they do not move until they are released.
//!
//! A scenario can hold everything to show each message, and can end in this state. Its cluster must not look
//! broken when time continues. So once nothing moves any more, everything is released. This release is a
//! normal command of the run, so links and files include it.

use recraft_history::{MarkKinds, StopReason};
use recraft_sim::command::Command;

use super::{ReaderState, Session};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hold {
    /// All messages between nodes, and all timers.
    Everything,
    /// This number of messages. Everything else moves.
    Messages(usize),
}

impl Session {
    pub fn hold(&self) -> Option<Hold> {
        let world = self.world();
        if world.is_held() {
            return Some(Hold::Everything);
        }
        let messages = world.flights().filter(|flight| flight.is_held()).count();
        (messages > 0).then_some(Hold::Messages(messages))
    }

    /// The same, unless a lesson or the harm of an answer holds it: their card goes on, so nothing looks broken.
    pub fn hold_to_explain(&self) -> Option<Hold> {
        let hold = self.hold()?;
        if self.has_more_beats()
            || self.is_in_attempt()
            || matches!(self.reader_state(), ReaderState::Decided { .. })
        {
            return None;
        }
        Some(hold)
    }

    /// Whether some commands of the run are still to come.
    pub(crate) fn has_commands_to_come(&self) -> bool {
        self.history.branch().commands().nth(self.history.moment().given).is_some()
    }

    /// Lets the run go on by itself from this moment: without the later commands of its story, and with nothing on hold.
    pub fn leave_script(&mut self) {
        if self.has_commands_to_come() {
            let done = self.history.branch_off(&[]);
            self.explain(done);
        }
        if self.hold().is_some() {
            self.give(Command::Release);
        }
    }

    /// Lets time pass up to `us`, as [`History::play`](recraft_history::History::play) does. After a
    /// scenario has ended on hold, also releases everything.
    pub(crate) fn pass(&mut self, us: u64, happenings_max: u64, stop: MarkKinds) -> StopReason {
        loop {
            self.release_after_the_end();
            let now_us = self.world().now_us();
            let next_us = self.next_change_us().map_or(us, |next_us| next_us.max(now_us).min(us));
            let played = self.play_until_turn(next_us, happenings_max, stop);
            if played != StopReason::TimeReached || next_us == us {
                return played;
            }
        }
    }

    /// Releases everything that a scenario holds, if the scenario has ended and nothing moves any more.
    pub(crate) fn release_after_the_end(&mut self) {
        let has_ended =
            self.history.is_at_head() && self.history.next_us().is_none() && !self.has_more_beats();
        if has_ended && self.is_held_by_story() {
            self.give(Command::Release);
            // The release belongs to the scenario: the user has not changed anything.
            self.origin.commands += 1;
        }
    }

    /// The next moment after which a scenario may have ended on hold.
    fn next_change_us(&self) -> Option<u64> {
        if self.is_held_by_story() && !self.has_more_beats() {
            let head_us = self.history.branch().head().at_us;
            return self.history.next_us().or_else(|| (!self.history.is_at_head()).then_some(head_us));
        }
        let mut to_come = self.history.branch().commands().skip(self.history.moment().given);
        to_come.find(|timed| timed.command == Command::Hold).map(|timed| timed.at_us)
    }

    /// Whether a command of the scenario holds everything. What the user or the embedding page holds stays on
    /// hold.
    pub fn is_held_by_story(&self) -> bool {
        let given = self.history.moment().given;
        let commands = || self.history.branch().commands().take(given).enumerate();
        let last_hold = || commands().filter(|(_, timed)| timed.command == Command::Hold).last();
        self.world().is_held() && last_hold().is_some_and(|(place, _)| place < self.origin.commands)
    }
}
