//! The run as its lanes show it: the played part, the forecast, the pins, and the branch that it is compared with.

use recraft_history::edit::{EditError, PinId};
use recraft_history::{Branch, BranchId, History};
use recraft_i18n::NodeNames;
use recraft_scene::lanes::{NamedPin, Source};

use super::Pins;
use super::drag::snap_targets;
use super::overview::BranchOverview;

/// Earlier and Later move a pin this far if no step begins on the way.
pub(super) const NUDGE_US: u64 = 100_000;

/// The parts of a session that the lanes and the aids read. It only borrows them, so it is cheap to make.
#[derive(Clone, Copy)]
pub struct RunLanes<'a> {
    pub(crate) pins: &'a Pins,
    pub(crate) history: &'a History,
    /// From this time on, the lanes would give the answer to a question away.
    pub(crate) hidden_from_us: Option<u64>,
    /// The pins as an unfinished edit wants them.
    pub(crate) wanted_pins: Option<&'a [NamedPin]>,
}

impl<'a> RunLanes<'a> {
    pub(crate) fn names(self) -> &'a NodeNames {
        self.history.world().names()
    }

    pub fn pin(self, id: PinId) -> Option<&'a NamedPin> {
        self.now().pins.iter().find(|named| named.pin.id == id)
    }

    /// What the lanes show of the present branch. During a drag, this is the run with the pin where it is held.
    pub fn now(self) -> Source<'a> {
        if let Some(trial) = self.pins.trial() {
            let tracks = &trial.tracks;
            return Source {
                tracks,
                pins: &trial.pins,
                names: self.names(),
                played_us: u64::MAX,
                end_us: tracks.end_us(),
            };
        }
        let source = self.of_run();
        Source { pins: self.wanted_pins.unwrap_or(source.pins), ..source }
    }

    /// The same without the effect of a held pin or of an unfinished edit.
    pub fn of_run(self) -> Source<'a> {
        self.source(self.history.branch(), self.pins.overview.as_ref().map(|overview| &overview.now))
    }

    pub(super) fn source(self, branch: &'a Branch, overview: Option<&'a BranchOverview>) -> Source<'a> {
        let played_us = branch.head().at_us;
        let tracks = match overview {
            Some(overview) if overview.forecast.end_us() > played_us => &overview.forecast,
            _ => branch.tracks(),
        };
        let pins = overview.and_then(|overview| overview.pins.as_deref()).unwrap_or_default();
        let end_us = tracks.end_us().min(self.hidden_from_us.unwrap_or(u64::MAX));
        Source { tracks, pins, names: self.names(), played_us, end_us }
    }

    /// The branch whose lanes the user has unfolded above those of the present one.
    pub fn compared_branch(self) -> Option<BranchId> {
        let other = self.history.get(self.pins.compared?)?.id();
        if other == self.history.branch().id() { None } else { Some(other) }
    }

    /// When a check fails first, as far as the lanes reach.
    pub fn first_violation_us(self) -> Option<u64> {
        let lanes = self.of_run();
        lanes.tracks.violations(&(0..lanes.end_us + 1)).first().copied()
    }

    /// The beginning of the next or previous step, if it is near.
    pub(super) fn next_stop(self, id: PinId, later: bool) -> Result<u64, EditError> {
        let at_us = self.pin(id).ok_or(EditError::UnknownPin(id))?.pin.at_us;
        let time = at_us.saturating_sub(NUDGE_US)..at_us + NUDGE_US;
        // Beyond the lanes, finding the steps would take a long replay.
        let targets = if at_us <= self.of_run().end_us {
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
