//! Range ownership: for each key, at most one cluster at a time can commit a write, and no key is lost.
//!
//! The exact rules are:
//! - A cluster commits its first entry only after all its parents have ended. A parent has ended when its
//!   boundary is known to be committed. Boundary agreement checks that it commits nothing after that. So an
//!   old and a new owner of a key can never both commit.
//! - Clusters that have not ended own different keys. The only exception is a merged cluster, which may
//!   overlap with parents that have not ended yet.
//! - Together, the clusters that have not ended own all keys that the first clusters owned.
//! - The data of a node covers exactly the keys of its cluster.

use recraft_protocol::keys::KeyRanges;
use recraft_protocol::log::Entry;
use recraft_protocol::types::ClusterId;

use super::findings::{Findings, Witness};
use super::lineage::{ClusterRecord, Lineage};
use super::{Contradiction, NodeView, Property, Seen};

const OWNERSHIP: Property = Property::RangeOwnership;

/// How many clusters there were at the last check, and how many of them had ended.
#[derive(Clone, Debug, Default)]
pub(super) struct Ownership {
    clusters: usize,
    ended: usize,
}

impl Ownership {
    /// Checks an entry that `cluster` has committed.
    pub(super) fn check_commit(
        &self,
        witness: Witness,
        cluster: ClusterId,
        entry: &Entry,
        lineage: &Lineage,
        findings: &mut Findings,
    ) {
        let Some(record) = lineage.get(cluster) else { return };
        let alive = record.parents.iter().find(|&&parent| !lineage.has_ended(parent));
        findings.expect(OWNERSHIP, alive.is_none(), &[witness], || {
            let node = witness.node();
            let entry = entry.id;
            let parent = *alive.unwrap_or(&cluster);
            Contradiction::CommittedBeforeParentEnded { node, cluster, entry, parent }
        });
    }

    /// Checks which cluster owns which keys, after a node has crossed a boundary.
    pub(super) fn check_lineage(&mut self, witness: Witness, lineage: &Lineage, findings: &mut Findings) {
        let clusters = lineage.iter().count();
        let ended = clusters - lineage.live().count();
        if (clusters, ended) == (self.clusters, self.ended) {
            return;
        }
        self.clusters = clusters;
        self.ended = ended;
        let live: Vec<&ClusterRecord> = lineage.live().collect();
        for (place, one) in live.iter().enumerate() {
            for other in &live[..place] {
                let related = one.parents.contains(&other.cluster) || other.parents.contains(&one.cluster);
                findings.expect(
                    OWNERSHIP,
                    related || !one.ranges.overlaps(&other.ranges),
                    &[witness],
                    || Contradiction::RangesOverlap {
                        clusters: [one.cluster, other.cluster],
                        ranges: [one.ranges.clone(), other.ranges.clone()],
                    },
                );
            }
        }
        let unite = |all: KeyRanges, record: &ClusterRecord| all.union(&record.ranges);
        let first =
            lineage.iter().filter(|record| record.parents.is_empty()).fold(KeyRanges::default(), unite);
        let now = lineage.live().fold(KeyRanges::default(), unite);
        findings.expect(OWNERSHIP, first == now, &[witness], || Contradiction::KeysLost {
            ranges: [first.clone(), now.clone()],
        });
    }

    /// Checks the keys of a node that has entered a cluster or committed an entry.
    pub(super) fn check_state(
        &self,
        view: &NodeView<'_>,
        cluster: ClusterId,
        before: &Seen,
        lineage: &Lineage,
        findings: &mut Findings,
    ) {
        if before.cluster == Some(cluster) && before.commit == view.commit {
            return;
        }
        let Some(record) = lineage.get(cluster) else { return };
        findings.expect(OWNERSHIP, *view.ranges == record.ranges, &[view.witness()], || {
            let ranges = [view.ranges.clone(), record.ranges.clone()];
            Contradiction::WrongRanges { node: view.node, cluster, ranges }
        });
    }
}
