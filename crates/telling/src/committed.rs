//! Which entries are committed. This is true of a cluster, whichever of its nodes knows it, and no crash changes it.

use std::ops::RangeInclusive;

use recraft_protocol::types::{ClusterId, Index, LogId};

use crate::facts::{Facts, NodeFacts};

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
        self.lineage.live().find_map(|record| {
            let cluster = record.cluster;
            let last = self.checks.ever_committed(record.cluster);
            let kept = |node: &NodeFacts| {
                let log = node.log;
                let base = node.log.base().index;
                let is_kept = |&index: &Index| log.id(index) == self.checks.committed_entry(cluster, index);
                (base + 1..=last.min(log.last().index)).rev().find(is_kept).unwrap_or(base)
            };
            // A node that was removed still has its log.
            let has_log =
                |node: &&NodeFacts| node.disk.base.as_ref().is_some_and(|base| base.cluster == cluster);
            let most = self.nodes.iter().filter(has_log).map(kept).max().unwrap_or(0);
            // After a split, the log begins with entries of the old cluster, which other nodes may still have.
            let first =
                (most + 1..=last).find(|&index| self.checks.committed_entry(cluster, index).is_some())?;
            Some((cluster, first..=last))
        })
    }
}
