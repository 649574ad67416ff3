//! The commands of the run as pins, which the user can move, switch off and add. [`recraft_history::edit`] does the replays.
//!
//! [`Pins`] is the state. [`RunLanes`] reads it together with the history, and `OverviewUpdate` brings it up to date. Only an edit
//! needs the whole session, because it also concerns Undo and the replays.

pub(super) mod companions;
mod drag;
pub(super) mod editing;
mod lanes;
mod overview;
mod pairs;
mod reading;
pub mod words;

use std::ops::Range;

use recraft_history::edit::PinId;
use recraft_history::{Branch, BranchId};
use recraft_scene::lanes::Source;
use recraft_sim::world::World;

use super::{ReaderState, Session};
use drag::HeldPin;
use overview::{Overview, OverviewUpdate};
use reading::Reading;
use words::edit_error;

pub use lanes::RunLanes;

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

impl Pins {
    pub const fn allow(&mut self, are_allowed: bool) {
        self.are_allowed = are_allowed;
    }
}

impl Session {
    pub const fn pins(&self) -> &Pins {
        &self.record.pins
    }

    pub const fn pins_mut(&mut self) -> &mut Pins {
        &mut self.record.pins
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

    /// The run as its lanes show it.
    pub fn lanes(&self) -> RunLanes<'_> {
        RunLanes {
            pins: &self.record.pins,
            history: &self.history,
            hidden_from_us: self.hidden_from_us(),
            wanted_pins: self.replays.wanted_pins(),
        }
    }

    /// The branch that the lanes call Before.
    pub fn before_branch(&self) -> Option<&Branch> {
        self.pins().before_in(&self.history, self.has_pins())
    }

    pub fn lanes_before(&self) -> Option<Source<'_>> {
        let overview = self.pins().overview.as_ref()?.before.as_ref()?;
        let source = self.lanes().source(self.before_branch()?, Some(overview));
        Some(Source { played_us: u64::MAX, ..source })
    }

    pub(crate) fn overview_update(&mut self) -> OverviewUpdate<'_> {
        OverviewUpdate {
            has_pins: self.has_pins(),
            is_moving: self.playback.is_moving(),
            pins: &mut self.record.pins,
            history: &self.history,
        }
    }

    /// Pauses, and picks a pin up. It can be moved within this time.
    pub fn pick_up(&mut self, id: PinId, time: &Range<u64>) {
        self.pause();
        self.complaint = None;
        match HeldPin::new(id, time, self.lanes()) {
            Ok(held) => self.record.pins.held = Some(held),
            Err(error) => self.complaint = Some(edit_error(error)),
        }
    }

    /// The world on the stage. During a drag, it is the one right after the held pin.
    pub fn shown_world(&self) -> &World {
        self.pins().trial().map_or_else(|| self.world(), |trial| &trial.world)
    }
}
