//! After a reload, a branch must be replayed up to its last pin before the lanes can show its pins. This is done in slices.

use recraft_history::edit::PinReader;
use recraft_history::{Branch, BranchId, History};

use super::Pins;
use super::overview::OverviewUpdate;
use crate::replays::STEPS_AT_ONCE;

pub(super) struct Reading {
    branch: BranchId,
    reader: PinReader,
}

/// What a short replay has found out about the pins of a branch.
pub(super) enum Attempt {
    Known,
    Unfinished(Box<Reading>),
    TooLong,
}

impl Attempt {
    pub(super) fn of(branch: &Branch, history: &History) -> Self {
        let Some(mut reader) = history.pin_reader(branch) else { return Self::Known };
        match reader.go_on(branch, STEPS_AT_ONCE) {
            Ok(true) => Self::Known,
            Ok(false) => Self::Unfinished(Box::new(Reading { branch: branch.id(), reader })),
            Err(_) => Self::TooLong,
        }
    }
}

impl Pins {
    pub const fn are_being_read(&self) -> bool {
        self.reading.is_some()
    }

    pub(crate) fn percent_read(&self) -> Option<u64> {
        Some(self.reading.as_ref()?.reader.percent())
    }
}

impl OverviewUpdate<'_> {
    pub(crate) fn read_pins(&mut self, steps: u64) {
        // The reader belongs to the commands that the overview was made for.
        if !self.is_current() {
            return self.refresh();
        }
        let Some(mut reading) = self.pins.reading.take() else { return };
        let Some(branch) = self.history.get(reading.branch) else { return };
        match reading.reader.go_on(branch, steps) {
            Ok(false) => self.pins.reading = Some(reading),
            Ok(true) => self.add_pins(),
            // The lanes stay without pins.
            Err(_) => {}
        }
    }
}
