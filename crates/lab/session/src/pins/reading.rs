//! After a reload, a branch must be replayed up to its last pin before the lanes can show its pins. This is done in slices.

use recraft_history::edit::PinReader;
use recraft_history::{Branch, BranchId};

use crate::Session;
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

impl Session {
    pub(super) fn try_reading_pins(&self, branch: &Branch) -> Attempt {
        let Some(mut reader) = self.history.pin_reader(branch) else { return Attempt::Known };
        match reader.go_on(branch, STEPS_AT_ONCE) {
            Ok(true) => Attempt::Known,
            Ok(false) => Attempt::Unfinished(Box::new(Reading { branch: branch.id(), reader })),
            Err(_) => Attempt::TooLong,
        }
    }

    pub const fn is_reading_pins(&self) -> bool {
        self.record.pins.reading.is_some()
    }

    pub fn percent_of_pins(&self) -> Option<u64> {
        Some(self.record.pins.reading.as_ref()?.reader.percent())
    }

    pub(crate) fn read_pins(&mut self, steps: u64) {
        // The reader belongs to the commands that the overview was made for.
        if !self.has_current_overview() {
            return self.refresh_overview();
        }
        let Some(mut reading) = self.record.pins.reading.take() else { return };
        let Some(branch) = self.history.get(reading.branch) else { return };
        match reading.reader.go_on(branch, steps) {
            Ok(false) => self.record.pins.reading = Some(reading),
            Ok(true) => self.add_pins_to_overview(),
            // The lanes stay without pins.
            Err(_) => {}
        }
    }
}
