//! The plans of splits and merges that a forced recovery meets. It drops a plan unless another cluster can depend on it.
//!
//! This reads only the nodes and what they have reported, so it gives the same answers in a world without checks.

use std::sync::Arc;

use recraft_protocol::config::{MergePlan, Stage};
use recraft_protocol::edition::Edition;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeSet};

use crate::command::Obstacle;
use crate::server::Server;
use crate::world::World;

impl World {
    /// Whether this edition lets a recovery drop plans. Saved runs keep their refused commands, so earlier ones must not.
    pub(super) fn drops_plans(&self) -> bool {
        self.setup.edition >= Edition::FLOW_CONTROL
    }

    /// What is in the way of a recovery, whichever its survivors are.
    pub(super) fn obstacle_to_recovery(&self, cluster: ClusterId) -> Option<Obstacle> {
        let is_planned =
            || self.clusters().iter().any(|view| !view.ended && splits_or_merges(view.stage(), cluster));
        let Some(record) = self.lineage.get(cluster) else {
            return if is_planned() { Some(Obstacle::NotStarted) } else { None };
        };
        if let Some(&unfinished) = record.parents.iter().find(|&&parent| !self.lineage.has_ended(parent)) {
            return Some(Obstacle::DecidedMerge { unfinished });
        }
        if self.cluster(cluster).is_some_and(|view| self.is_managed(&view.configuration)) {
            return Some(Obstacle::Manager);
        }
        let dependence = self.live_nodes().find_map(|node| self.dependence_on_plan_of(node, cluster));
        if self.drops_plans() {
            return dependence;
        }
        if is_planned() { dependence.or(Some(Obstacle::Edition)) } else { None }
    }

    /// How another cluster can depend on `cluster` because of the plan in the log of this node.
    fn dependence_on_plan_of(&self, node: &Node, cluster: ClusterId) -> Option<Obstacle> {
        match &node.configuration().stage {
            Stage::SplitEntering(plan) if plan.parent == cluster => {
                let is_committed = plan.subs.iter().any(|sub| self.has_committed_plan_for(sub.cluster));
                if is_committed { Some(Obstacle::CommittedSplit) } else { None }
            }
            Stage::SplitLeaving(plan) if plan.parent == cluster => Some(Obstacle::CommittedSplit),
            Stage::MergePrepared(plan) if plan.participant(cluster).is_some() => {
                self.dependence_on_merge(plan, node, cluster)
            }
            Stage::MergeLeaving(decision) if decision.participant(cluster).is_some() => {
                Some(Obstacle::DecidedMerge { unfinished: node.cluster()? })
            }
            _ => None,
        }
    }

    fn dependence_on_merge(&self, plan: &MergePlan, holder: &Node, cluster: ClusterId) -> Option<Obstacle> {
        if self.is_aborted(plan.txid) {
            return None;
        }
        let is_decided = |node: &Node| matches!(&node.configuration().stage, Stage::MergeLeaving(decision) if decision.txid == plan.txid);
        if self.lineage.get(plan.into).is_some() {
            return Some(Obstacle::DecidedMerge { unfinished: cluster });
        }
        if self.nodes_in(plan.coordinator).any(is_decided) {
            return Some(Obstacle::DecidedMerge { unfinished: plan.coordinator });
        }
        let other = holder.cluster().filter(|&own| own != cluster)?;
        if plan.coordinator == cluster {
            return Some(Obstacle::WaitingParticipant(other));
        }
        let can_continue = self.has_committed_plan_for(plan.into) || self.is_running(holder);
        if other == plan.coordinator && can_continue {
            Some(Obstacle::OpenMerge { coordinator: other })
        } else {
            None
        }
    }

    /// A node of the cluster that would keep its plan after the recovery, and is not stopped.
    pub(super) fn running_node_with_plan(&self, cluster: ClusterId, survivors: &NodeSet) -> Option<Obstacle> {
        let mut excluded = self.nodes_in(cluster).filter(|node| !survivors.contains(node.id()));
        let node = excluded.find(|node| self.is_running(node) && self.has_open_plan(node))?;
        Some(Obstacle::RunningNode(node.id()))
    }

    /// Whether a recovery of this cluster would drop a split or a merge that nobody has aborted.
    #[must_use]
    pub fn recovery_drops_plan(&self, cluster: ClusterId) -> bool {
        self.drops_plans() && self.nodes_in(cluster).any(|node| self.has_open_plan(node))
    }

    /// The merges that a recovery of this cluster must record as aborted. Otherwise, a cluster that asks for their outcome would
    /// wait for ever, and a late request could prepare the survivors again.
    pub(super) fn merges_to_abort(&self, cluster: ClusterId) -> Vec<Arc<MergePlan>> {
        if !self.drops_plans() {
            return Vec::new();
        }
        let plan_of = |node: &Node| match &node.configuration().stage {
            Stage::MergePrepared(plan) if node.cluster() == Some(cluster) || plan.coordinator == cluster => {
                Some(plan.clone())
            }
            _ => None,
        };
        self.live_nodes().filter_map(plan_of).collect()
    }

    fn has_open_plan(&self, node: &Node) -> bool {
        match &node.configuration().stage {
            Stage::SplitEntering(_) => true,
            Stage::MergePrepared(plan) => !self.is_aborted(plan.txid),
            _ => false,
        }
    }

    /// The nodes of all clusters that have not ended, up or down.
    fn live_nodes(&self) -> impl Iterator<Item = &Node> {
        self.lineage.live().flat_map(|record| self.nodes_in(record.cluster))
    }

    fn is_running(&self, node: &Node) -> bool {
        self.server(node.id()).is_some_and(Server::is_up)
    }
}

/// Whether this stage belongs to a split or a merge that ends or creates `cluster`.
pub(super) fn splits_or_merges(stage: &Stage, cluster: ClusterId) -> bool {
    match stage {
        Stage::Stable | Stage::Changing { .. } | Stage::Joint { .. } => false,
        Stage::SplitEntering(plan) | Stage::SplitLeaving(plan) => {
            plan.parent == cluster || plan.subs.iter().any(|sub| sub.cluster == cluster)
        }
        Stage::MergePrepared(plan) => plan.into == cluster || plan.participant(cluster).is_some(),
        Stage::MergeLeaving(decision) => decision.into == cluster || decision.participant(cluster).is_some(),
    }
}
