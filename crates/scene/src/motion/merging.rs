//! Lets a merge happen in two steps: first each node gets the new colour in its place, and then the outlines join.
//!
//! Nodes enter the merged cluster one by one. One outline around the first of them would wind through both old clusters, only
//! to be replaced a moment later.

use recraft_protocol::types::{ClusterId, NodeSet};

use crate::layout::{Apart, Plan};
use crate::subject::Subject;

/// After the last node has entered, the outlines rest for so many seconds before they grow towards each other.
const REST_S: f32 = 0.3;
/// So many seconds after the last node has entered, they have met.
const MET_S: f32 = 1.0;
/// If no node enters for so many seconds, the outlines join without the missing ones.
const PATIENCE_S: f32 = 3.0;

#[derive(Clone, Debug)]
pub(super) struct Merging {
    cluster: ClusterId,
    /// The nodes of each cluster, as they stood before the merge.
    parts: Vec<NodeSet>,
    /// The time since the latest node has entered, in seconds.
    quiet_s: f32,
}

impl Merging {
    /// The merge whose first node has entered its cluster since the plan `before`.
    pub(super) fn beginning(subject: &Subject, before: &Plan, plan: &Plan) -> Option<Self> {
        let is_new =
            |cluster: ClusterId| before.nodes_in(cluster).is_empty() && !plan.nodes_in(cluster).is_empty();
        let merged = subject.clusters.iter().find(|it| !it.merged_from.is_empty() && is_new(it.id))?;
        // The parts must have been on the stage. After a jump in time, they may not.
        if merged.merged_from.iter().any(|part| before.nodes_in(*part).is_empty()) {
            return None;
        }
        Some(Self { cluster: merged.id, parts: before.shells(), quiet_s: 0.0 })
    }

    /// Lets `dt` seconds pass. Returns what keeps the outlines apart now, or `None` as soon as they have joined.
    pub(super) fn advance(
        &mut self,
        subject: &Subject,
        before: &Plan,
        plan: &Plan,
        dt: f32,
    ) -> Option<Apart> {
        let entered = plan.nodes_in(self.cluster);
        if entered.is_empty() {
            return None;
        }
        if entered != before.nodes_in(self.cluster) {
            self.quiet_s = 0.0;
        } else if self.waits(plan) {
            self.quiet_s += dt;
        }
        let has_all =
            subject.cluster(self.cluster)?.merged_from.iter().all(|it| plan.nodes_in(*it).is_empty());
        let have_met = has_all && (self.quiet_s >= MET_S || !self.waits(plan));
        if have_met || self.quiet_s >= PATIENCE_S {
            return None;
        }
        let closing = if has_all && self.quiet_s >= REST_S { Some(self.cluster) } else { None };
        Some(Apart { parts: self.parts.clone(), closing })
    }

    /// Whether the merged cluster has several outlines, which will join even if the run stands still.
    pub(super) fn waits(&self, plan: &Plan) -> bool {
        let entered = plan.nodes_in(self.cluster);
        self.parts.iter().filter(|part| !part.intersection(&entered).is_empty()).count() > 1
    }
}

/// Whether a node has entered a merged cluster since the plan `before`. If time runs backwards, it has left one.
pub(super) fn has_recoloured(subject: &Subject, before: &Plan, plan: &Plan) -> bool {
    let mut merged = subject.clusters.iter().filter(|cluster| !cluster.merged_from.is_empty());
    merged.any(|cluster| {
        let has_changed = |id: ClusterId| before.nodes_in(id) != plan.nodes_in(id);
        has_changed(cluster.id) && cluster.merged_from.iter().any(|part| has_changed(*part))
    })
}
