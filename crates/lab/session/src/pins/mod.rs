//! The commands of the run as pins, which the user can move, switch off and add. [`recraft_history::edit`] does the replays.

pub(super) mod companions;
mod drag;
pub(super) mod editing;
mod overview;
mod pairs;
mod reading;
pub mod words;

use recraft_history::BranchId;
use recraft_history::edit::{Edit, EditError, PinId};
use recraft_i18n::t;
use recraft_scene::lanes::NamedPin;
use recraft_sim::command::Command;

use super::{PinAction, ReaderState, Session};
use drag::{HeldPin, snap_targets};
use editing::EditRequest;
use overview::Overview;
use reading::Reading;
use words::edit_error;

/// Earlier and Later move a pin this far if no step begins on the way.
const NUDGE_US: u64 = 100_000;

#[derive(Default)]
pub struct Pins {
    /// Whether the page has lanes in which the user could edit.
    are_allowed: bool,
    overview: Option<Overview>,
    reading: Option<Box<Reading>>,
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

    pub(super) fn allows_pins(&self) -> bool {
        let has_captions = self.player.as_ref().is_some_and(|player| !player.lesson.script.beats.is_empty());
        self.record.pins.are_allowed && !has_captions
    }

    /// Whether the lanes have pins and a future. In a lesson or a task, they would give the answers away.
    pub fn has_pins(&self) -> bool {
        self.allows_pins()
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
        let has_later = branch.last_pin_us().is_some_and(|last_us| last_us > self.world().now_us());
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
        if self.has_pins() && self.awaits_pins() {
            self.complaint = Some(t!("The last command is far ahead. Play on until the pins appear.").into());
            return;
        }
        let done = match *action {
            _ if !self.has_pins() => Err(EditError::InTask),
            PinAction::Remove(pin) => self.history.editor().and_then(|editor| {
                self.edit_run(&Edit::Remove(companions::with_repairs(pin, editor.pins())), None)
            }),
            PinAction::TryFault(node) => self.try_fault(node),
            PinAction::RandomFaults => self.add_random_faults(),
            PinAction::Shorten => self.toggle_shortening(),
            PinAction::Resume(ref request) => self.begin_edit(EditRequest::clone(request)),
            PinAction::Edit(ref edit) => self.edit_run(edit, None),
            PinAction::Adjust { pin, at_us, node } => {
                self.edit_run(&Edit::Move { pin, at_us, node }, Some(pin))
            }
            PinAction::Nudge { pin, later } => self
                .next_stop(pin, later)
                .and_then(|at_us| self.edit_run(&Edit::Move { pin, at_us, node: None }, Some(pin))),
        };
        self.explain_edit(done);
        self.catch_up_with_cursor();
    }

    /// Says why an edit could not begin.
    pub(super) fn explain_edit(&mut self, begun: Result<(), EditError>) {
        if let Err(error) = begun {
            self.complaint = Some(edit_error(error));
        }
    }

    /// The beginning of the next or previous step, if it is near.
    fn next_stop(&self, id: PinId, later: bool) -> Result<u64, EditError> {
        let at_us = self.pin(id).ok_or(EditError::UnknownPin(id))?.pin.at_us;
        let time = at_us.saturating_sub(NUDGE_US)..at_us + NUDGE_US;
        // Beyond the lanes, finding the steps would take a long replay.
        let targets = if at_us <= self.lanes_of_run().end_us {
            snap_targets(&self.history.editor()?, id, &time, self.names())?
        } else {
            Vec::new()
        };
        let times = targets.iter().map(|target| target.at_us);
        Ok(if later {
            times.filter(|&us| us > at_us).fold(time.end, u64::min)
        } else {
            times.filter(|&us| us < at_us).fold(time.start, u64::max)
        })
    }
}
