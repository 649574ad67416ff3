//! Deletes data of earlier epochs that no node needs any more.
//!
//! When a node crosses an epoch boundary, it keeps the old cluster's log and data to help lagging nodes. It
//! can delete them when every member of the old cluster has crossed too. After a merge, every member of the
//! new cluster must also have all snapshots.
//!
//! If compaction is on, the leaders of the new clusters ask these nodes. When all have answered, the leader
//! tells them to delete the data. Only the epoch boundary and the outcomes of merges remain.
//!
//! Each answer is a promise, which the node stores on disk. A node that was added to the old cluster may
//! never have joined it. It must not join later, because of a delayed snapshot: no other node could help it
//! to catch up any more.

use alloc::vec::Vec;

use crate::config::Stage;
use crate::io::Output;
use crate::message::Body;
use crate::node::{Node, Role};
use crate::observation::Observation;
use crate::snapshot::Passed;
use crate::types::{ClusterId, Epoch, NodeId, NodeSet};

/// The leader asks once in this number of heartbeats.
const BEATS_BETWEEN_ASKING: u32 = 4;

impl Node {
    /// Asks the nodes that may still need the data of earlier epochs.
    pub(super) fn ask_who_has_passed(&mut self, out: &mut Output) {
        let Role::Leader(leading) = &self.volatile.role else { return };
        let due = leading.beats.is_multiple_of(BEATS_BETWEEN_ASKING);
        if !due || self.settings.extensions.compact_after.is_none() {
            return;
        }
        let none = NodeSet::new();
        let mut ask: Vec<(NodeId, ClusterId, Epoch)> = Vec::new();
        for (&cluster, passed) in self.durable.passed.iter().filter(|(_, passed)| !passed.released) {
            let known = leading.passed_by.get(&cluster).unwrap_or(&none);
            let until = entered(passed);
            ask.extend(concerned(passed).without(known).iter().map(|node| (node, cluster, until)));
        }
        for (node, cluster, until) in ask {
            if node == self.id {
                self.on_have_passed(node, cluster, out);
            } else {
                self.send(node, Body::AskPassed { cluster, until }, out);
            }
        }
    }

    /// Promises that this node will never need the data of `cluster`. A lagging node may still need the data,
    /// so it does not answer. The leader will ask again.
    pub(super) fn on_ask_passed(&mut self, from: NodeId, cluster: ClusterId, until: Epoch, out: &mut Output) {
        let behind = !self.durable.spare && self.durable.at.epoch < until;
        let gathers =
            self.durable.exchange.as_ref().is_some_and(|merge| merge.participant(cluster).is_some());
        let passed = self.durable.passed.contains_key(&cluster);
        if gathers || (behind && !passed) {
            return;
        }
        if !passed {
            self.durable.ended.insert(cluster);
        }
        self.send(from, Body::HavePassed { cluster }, out);
    }

    pub(super) fn on_have_passed(&mut self, from: NodeId, cluster: ClusterId, out: &mut Output) {
        let Some(passed) = self.durable.passed.get(&cluster).filter(|passed| !passed.released) else {
            return;
        };
        let concerned = concerned(passed);
        let Some(leading) = self.leading() else { return };
        let by = leading.passed_by.or_default(cluster);
        by.insert(from);
        if !concerned.is_subset(by) {
            return;
        }
        leading.passed_by.remove(&cluster);
        self.send_to_all(&concerned, &Body::ReleaseBoundary { cluster }, out);
        self.on_release_boundary(cluster, out);
    }

    pub(super) fn on_release_boundary(&mut self, cluster: ClusterId, out: &mut Output) {
        let held = self.durable.passed.get(&cluster).is_some_and(|passed| !passed.released);
        if held || self.durable.parts.remove(&cluster).is_some() {
            self.release_boundary(cluster);
            out.observations.push(Observation::BoundaryReleased { cluster });
        }
    }
}

/// The epoch that begins after the boundary.
fn entered(passed: &Passed) -> Epoch {
    match &passed.snapshot.config.stage {
        Stage::MergeLeaving(decision) => decision.epoch,
        _ => passed.snapshot.epoch + 1,
    }
}

/// The nodes that may need the data of the old cluster: its members and, after a merge, the members of the
/// new cluster.
fn concerned(passed: &Passed) -> NodeSet {
    let members = passed.snapshot.config.everyone();
    match &passed.snapshot.config.stage {
        Stage::MergeLeaving(decision) => members.union(&decision.members),
        _ => members,
    }
}
