//! Random faults add pins, and Shorten removes those that a failed check does not need. Each is one edit.

use recraft_explain::words::lists::all_of;
use recraft_history::History;
use recraft_history::edit::{Edit, EditError};
use recraft_history::undo::RunChange;
use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::{t, tn};
use recraft_search::explore::shrink::Shortening;
use recraft_search::explore::{random_faults, seed_of};

use super::Aids;
use crate::acts::client::key_in;
use crate::pins::RunLanes;
use crate::pins::editing::EditRequest;

pub(crate) fn edit_for_random_faults(history: &History) -> EditRequest {
    let world = history.world();
    let keys: Vec<String> = world.lineage().live().map(|record| key_in(&record.ranges)).collect();
    // Each edit has a new branch. So after Undo, the next press gives other faults.
    let newest = history.branches().map(|branch| branch.id().0).max().unwrap_or(0);
    let commands = random_faults(world, &keys, seed_of(world.setup().seed, newest.into()));
    EditRequest::new(Edit::AddAll(commands), RunChange::RandomFaults)
}

impl Aids {
    pub const fn is_shortening(&self) -> bool {
        self.shortening.is_some()
    }

    /// Starts to shorten the run, or gives that up.
    pub(crate) fn toggle_shortening(&mut self, lanes: RunLanes<'_>) -> Result<(), EditError> {
        if self.shortening.take().is_none()
            && let Some(at_us) = lanes.first_violation_us()
        {
            self.shortening = Some(Shortening::new(lanes.history.editor()?, at_us));
        }
        Ok(())
    }
}

pub(crate) fn words_for_shortening(count: usize, lanes: RunLanes<'_>) -> String {
    let needed = lanes.of_run().pins.iter().map(|named| &named.label);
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
