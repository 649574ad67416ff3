//! Which entries are committed. This is true of a cluster, whichever of its nodes knows it, and no crash changes it.

use std::ops::RangeInclusive;

use recraft_protocol::types::{ClusterId, Index, LogId};

use crate::facts::Facts;

impl Facts<'_> {
    /// The last index in the logs of a cluster that some node has ever committed.
    #[must_use]
    pub fn committed_up_to(&self, cluster: ClusterId) -> Index {
        self.world.committed_up_to(cluster)
    }

    /// Whether another entry is committed in the place of this one.
    #[must_use]
    pub fn is_outvoted(&self, cluster: ClusterId, entry: LogId) -> bool {
        let committed = self.checks.committed_entry(self.owner(cluster, entry.at.epoch), entry.index);
        committed.is_some_and(|committed| committed != entry)
    }

    /// The committed entries of a cluster that are on no disk any more.
    #[must_use]
    pub fn lost_entries(&self) -> Option<(ClusterId, RangeInclusive<Index>)> {
        self.world.lost_entries()
    }
}
