//! The Raft groups of one server. A line about the whole server, such as its start, counts for each of them.

use std::collections::BTreeSet;

use crate::read::meaning::Meaning;

#[derive(Clone, Debug, Default)]
pub(super) struct Groups {
    all: BTreeSet<String>,
    /// For each kind of line about the server: the groups that have had a line since the last one.
    changed: Vec<(Meaning, BTreeSet<String>)>,
}

impl Groups {
    pub(super) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// A line names this group.
    pub(super) fn add(&mut self, group: &str) {
        for groups in self.changed.iter_mut().map(|(_, groups)| groups).chain([&mut self.all]) {
            if !groups.contains(group) {
                groups.insert(group.to_owned());
            }
        }
    }

    /// The groups for which such a line about the server is news. If each line counted for each group, a log with
    /// thousands of groups would have far more events than lines.
    pub(super) fn news_for(&mut self, meaning: Meaning) -> BTreeSet<String> {
        if let Some((_, groups)) = self.changed.iter_mut().find(|(known, _)| *known == meaning) {
            return std::mem::take(groups);
        }
        self.changed.push((meaning, BTreeSet::new()));
        self.all.clone()
    }
}
