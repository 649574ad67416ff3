//! Boundary agreement. All nodes leave a cluster at the same entry, the epoch boundary, and go to the cluster
//! that this entry names. After its boundary, a cluster cannot commit anything.

use std::sync::Arc;

use recraft_protocol::config::ConfigEntry;
use recraft_protocol::log::Entry;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, LogId};

use super::findings::{Findings, Witness};
use super::{Contradiction, Property, Seen};

const AGREEMENT: Property = Property::BoundaryAgreement;

/// A node's step from one epoch to the next.
pub(super) struct Crossing {
    /// The node, and the event that reported the step.
    pub(super) by: Witness,
    pub(super) left: ClusterId,
    pub(super) entered: Option<ClusterId>,
    pub(super) at: EpochTerm,
    pub(super) boundary: LogId,
}

/// The boundary at which the first node left a cluster.
#[derive(Clone, Debug)]
struct Boundary {
    id: LogId,
    by: Witness,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Boundaries {
    of: Table<ClusterId, Boundary>,
}

impl Boundaries {
    pub(super) fn check_crossing(
        &mut self,
        crossing: &Crossing,
        entry: Option<&Arc<Entry>>,
        before: &Seen,
        findings: &mut Findings,
    ) {
        let Crossing { by, left, entered, at, boundary } = *crossing;
        let node = by.node();
        let first = self.of.or_insert_with(left, || Boundary { id: boundary, by }).clone();
        findings.expect(AGREEMENT, first.id == boundary, &[first.by, by], || {
            let nodes = [first.by.node(), node];
            let boundaries = [first.id, boundary];
            Contradiction::DifferentBoundaries { left, nodes, boundaries }
        });
        findings.expect(Property::TimeNeverGoesBack, at > before.at, &[before.by, by], || {
            Contradiction::WentBackAtBoundary { node, times: [before.at, at], left }
        });
        let to = match entry.and_then(|entry| entry.config()) {
            Some(ConfigEntry::SplitNew(plan)) => plan.sub_of(node).map(|sub| sub.cluster),
            Some(ConfigEntry::MergeNew(merge)) => merge.members.contains(node).then_some(merge.into),
            _ => return,
        };
        findings.expect(AGREEMENT, entered == to, &[by], || Contradiction::WrongSuccessor {
            node,
            left,
            boundary,
            clusters: [to, entered],
        });
    }

    /// The manager has ended `cluster` with the entry `id`. The cluster cannot commit anything after it.
    pub(super) fn close(&mut self, cluster: ClusterId, id: LogId, by: Witness, findings: &mut Findings) {
        let first = self.of.or_insert_with(cluster, || Boundary { id, by });
        findings.expect(AGREEMENT, first.id == id, &[first.by, by], || Contradiction::ManagerMovedBoundary {
            cluster,
            boundaries: [first.id, id],
        });
    }

    /// Checks an entry that `cluster` has committed. It must not be after the boundary.
    pub(super) fn check_commit(
        &self,
        witness: Witness,
        cluster: ClusterId,
        entry: &Entry,
        findings: &mut Findings,
    ) {
        let Some(boundary) = self.of.get(&cluster) else { return };
        findings.expect(AGREEMENT, entry.id.index <= boundary.id.index, &[boundary.by, witness], || {
            let node = witness.node();
            let entry = entry.id;
            let boundary = boundary.id;
            Contradiction::CommittedAfterBoundary { node, cluster, entry, boundary }
        });
    }
}
