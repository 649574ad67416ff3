//! Random faults add pins, and Shorten removes those that a failed check does not need. Each is one edit.

use recraft_explain::words::lists::all_of;
use recraft_history::edit::{Edit, EditError};
use recraft_history::undo::RunChange;
use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::{t, tn};
use recraft_search::explore::shrink::{Shortened, Shortening};
use recraft_search::explore::{random_faults, seed_of};

use crate::Session;
use crate::acts::client::key_in;
use crate::pins::editing::{EditRequest, Sequel};
use crate::pins::words::edit_error;

impl Session {
    pub(crate) fn add_random_faults(&mut self) -> Result<(), EditError> {
        let world = self.world();
        let keys: Vec<String> = world.lineage().live().map(|record| key_in(&record.ranges)).collect();
        // Each edit has a new branch. So after Undo, the next press gives other faults.
        let newest = self.history.branches().map(|branch| branch.id().0).max().unwrap_or(0);
        let commands = random_faults(world, &keys, seed_of(self.seed(), newest.into()));
        self.begin_edit(EditRequest::new(Edit::AddAll(commands), RunChange::RandomFaults))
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
    pub(crate) fn toggle_shortening(&mut self) -> Result<(), EditError> {
        self.drop_outdated_aids();
        if self.record.aids.shortening.take().is_none()
            && let Some(at_us) = self.first_violation_us()
        {
            self.record.aids.shortening = Some(Shortening::new(self.history.editor()?, at_us));
        }
        Ok(())
    }

    /// Removes the pins, and goes to the failure.
    pub(super) fn finish_shortening(&mut self, Shortened { removed, violation_us }: Shortened) {
        self.record.aids.shortening = None;
        if removed.is_empty() {
            self.shortened = Some(t!("No single pin can be removed. The failure needs each of them.").into());
            return;
        }
        self.let_go();
        self.pause();
        let sequel = Some(Sequel::Shortened(removed.len()));
        let request = EditRequest::new(Edit::Remove(removed), RunChange::Shortening);
        if let Err(error) = self.begin_edit(EditRequest { cursor_us: Some(violation_us), sequel, ..request })
        {
            self.shortened = Some(edit_error(error));
        }
    }

    pub(crate) fn tell_of_shortening(&mut self, count: usize) {
        self.shortened = Some(self.words_for_shortening(count));
    }

    /// The sentence about the result of Shorten, once.
    pub const fn take_shortened(&mut self) -> Option<String> {
        self.shortened.take()
    }

    fn words_for_shortening(&self, count: usize) -> String {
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
