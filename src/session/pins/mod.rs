//! The commands of the run as pins, which the user can move, switch off and add. [`recraft_history::edit`] does the replays.

mod drag;
mod overview;
pub(super) mod twins;
pub mod words;

use recraft_history::BranchId;
use recraft_history::edit::{Edit, EditError, PinId};
use recraft_scene::lanes::NamedPin;
use recraft_sim::command::Command;

use super::{PinAction, ReaderState, Session};
use drag::{HeldPin, snap_targets};
use overview::Overview;
use words::edit_error;

/// Earlier and Later move a pin this far if no step begins on the way.
const NUDGE_US: u64 = 100_000;

#[derive(Default)]
pub struct Pins {
    /// Whether the page has lanes in which the user could edit.
    are_allowed: bool,
    overview: Option<Overview>,
    held: Option<HeldPin>,
    /// The branch that the user has unfolded. It may have been deleted or opened since.
    pub(super) compared: Option<BranchId>,
    /// The pin that keys or buttons have just moved, and the branch that this has made.
    nudged: Option<(PinId, BranchId)>,
}

impl Session {
    pub const fn allow_pins(&mut self, are_allowed: bool) {
        self.record.pins.are_allowed = are_allowed;
    }

    /// Whether the lanes have pins and a future. In a lesson or a task, they would give the answers away.
    pub fn has_pins(&self) -> bool {
        let has_captions = self.player.as_ref().is_some_and(|player| !player.lesson.script.beats.is_empty());
        self.record.pins.are_allowed
            && !has_captions
            && matches!(
                self.reader_state(),
                ReaderState::Free | ReaderState::OffScript | ReaderState::End { .. }
            )
    }

    pub fn pin(&self, id: PinId) -> Option<&NamedPin> {
        self.lanes_now().pins.iter().find(|named| named.pin.id == id)
    }

    /// Whether a new command becomes an edit, so that the commands after it stay.
    pub(super) fn inserts(&self, command: &Command) -> bool {
        let branch = self.history.branch();
        let has_later = branch.commands().next_back().is_some_and(|last| last.at_us > self.world().now_us());
        if !has_later || (self.history.is_at_head() && !branch.is_edited()) || self.awaits_pins() {
            return false;
        }
        // A fault ends the script of a lesson. But with other settings, readers expect the same story.
        let is_setting = matches!(
            command,
            Command::SetSettings { .. } | Command::SetNetwork { .. } | Command::SetRules { .. }
        );
        self.has_pins() || (is_setting && self.record.pins.are_allowed && !self.has_task())
    }

    pub(super) fn act_on_pin(&mut self, action: &PinAction) {
        self.playback.pause();
        let done = match *action {
            _ if !self.has_pins() => Err(EditError::InTask),
            _ if self.awaits_pins() => Err(EditError::TooLong),
            PinAction::Remove(pin) => self.history.editor().and_then(|editor| {
                self.edit_run(&Edit::Remove(twins::with_repairs(pin, editor.pins())), None)
            }),
            PinAction::TryFault(node) => self.try_fault(node),
            PinAction::RandomFaults => self.add_random_faults(),
            PinAction::Shorten => self.toggle_shortening(),
            PinAction::Edit(ref edit) => self.edit_run(edit, None),
            PinAction::Adjust { pin, at_us, node } => {
                self.edit_run(&Edit::Move { pin, at_us, node }, Some(pin))
            }
            PinAction::Nudge { pin, later } => self
                .next_stop(pin, later)
                .and_then(|at_us| self.edit_run(&Edit::Move { pin, at_us, node: None }, Some(pin))),
        };
        self.complaint = done.err().map(edit_error);
        self.catch_up_with_cursor();
    }

    /// Several edits in a row with the same `nudged` pin become one.
    pub(super) fn edit_run(&mut self, edit: &Edit, nudged: Option<PinId>) -> Result<(), EditError> {
        let branch = self.history.branch().id();
        let whole = twins::with_companions(edit, self.history.editor()?.pins());
        if nudged.is_some_and(|pin| self.record.pins.nudged == Some((pin, branch))) {
            self.history.amend(&whole)?;
        } else {
            self.history.edit(&whole)?;
        }
        if self.history.branch().id() != branch {
            self.record.pins.nudged = nudged.map(|pin| (pin, self.history.branch().id()));
        }
        // The stage stays at the moment that it has shown during the drag.
        if let Edit::Move { at_us, .. } = *edit {
            self.history.seek_us(at_us);
            self.history.play_to(at_us);
        }
        Ok(())
    }

    /// The beginning of the next or previous step, if it is near.
    fn next_stop(&self, id: PinId, later: bool) -> Result<u64, EditError> {
        let at_us = self.pin(id).ok_or(EditError::UnknownPin(id))?.pin.at_us;
        let time = at_us.saturating_sub(NUDGE_US)..at_us + NUDGE_US;
        let targets = snap_targets(&self.history.editor()?, id, &time, self.names())?;
        let times = targets.iter().map(|target| target.at_us);
        Ok(if later {
            times.filter(|&us| us > at_us).fold(time.end, u64::min)
        } else {
            times.filter(|&us| us < at_us).fold(time.start, u64::max)
        })
    }
}
