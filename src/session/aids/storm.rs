//! Random faults add pins, and Shorten removes those that a failed check does not need. Each is one edit.

use recraft_history::edit::{Edit, EditError};
use recraft_search::explore::shrink::{Shortened, Shortening};
use recraft_search::explore::{random_faults, seed_of};
use recraft_telling::words::lists::all_of;
use recraft_words::punctuation::two_sentences;
use recraft_words::{t, tn};

use crate::session::Session;
use crate::session::acts::client::key_in;
use crate::session::pins::words::edit_error;

impl Session {
    pub(in crate::session) fn add_random_faults(&mut self) -> Result<(), EditError> {
        let world = self.world();
        let keys: Vec<String> = world.lineage().live().map(|record| key_in(&record.ranges)).collect();
        // Each edit has a new branch. So after Undo, the next press gives other faults.
        let newest = self.history.branches().map(|branch| branch.id().0).max().unwrap_or(0);
        let commands = random_faults(world, &keys, seed_of(self.seed(), newest.into()));
        self.edit_run(&Edit::AddAll(commands), None)
    }

    /// When a check fails first, as far as the lanes reach.
    pub fn first_violation_us(&self) -> Option<u64> {
        let lanes = self.lanes_of_run();
        lanes.tracks.violations(&(0..lanes.end_us + 1)).first().copied()
    }

    pub const fn is_shortening(&self) -> bool {
        self.record.aids.shortening.is_some()
    }

    /// Starts to shorten the run, or gives that up.
    pub(in crate::session) fn toggle_shortening(&mut self) -> Result<(), EditError> {
        self.drop_outdated_aids();
        if self.record.aids.shortening.take().is_none()
            && let Some(at_us) = self.first_violation_us()
        {
            self.record.aids.shortening = Some(Shortening::new(self.history.editor()?, at_us));
        }
        Ok(())
    }

    /// Removes the pins, and goes to the failure. Returns a sentence about the result.
    pub(super) fn finish_shortening(&mut self, Shortened { removed, violation_us }: Shortened) -> String {
        self.record.aids.shortening = None;
        if removed.is_empty() {
            return t!("No single pin can be removed. The failure needs each of them.").into();
        }
        let count = removed.len();
        self.let_go();
        self.pause();
        if let Err(error) = self.edit_run(&Edit::Remove(removed), None) {
            return edit_error(error);
        }
        self.reach(violation_us);
        self.refresh_overview();
        let needed = self.lanes_of_run().pins.iter().map(|named| &named.label);
        let removal = tn!(
            count,
            "{count} pin is removed. The same check still fails.",
            "{count} pins are removed. The same check still fails."
        );
        if needed.len() == 0 {
            return removal;
        }
        two_sentences(removal, t!("What remains: {pins}.", pins = all_of(needed)))
    }
}
