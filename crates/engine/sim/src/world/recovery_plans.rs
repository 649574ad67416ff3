//! The plans of splits and merges that a forced recovery meets. It drops a plan unless another cluster can depend on it.
//!
//! This reads only the nodes and what they have reported, so it gives the same answers in a world without checks.

use std::sync::Arc;

use recraft_protocol::config::{MergePlan, Stage};
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeSet};

use crate::command::Obstacle;
use crate::edition::LabCorrection;
use crate::server::Server;
use crate::world::World;

impl World {
    /// Whether this edition lets a recovery drop plans. Saved runs keep their refused commands, so earlier ones must not.
    pub(super) fn drops_plans(&self) -> bool {
        self.has(LabCorrection::RecoveryDropsPlans)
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
        let dependence = self
            .live_nodes()
            .filter(|node| self.has_open_plan(node))
            .find_map(|node| self.dependence_on_plan_of(node, cluster));
        if self.drops_plans() {
            return dependence;
        }
        if is_planned() { dependence.or(Some(Obstacle::Edition)) } else { None }
    }

    /// How another cluster can depend on `cluster` because of the open plan in the log of `holder`.
    fn dependence_on_plan_of(&self, holder: &Node, cluster: ClusterId) -> Option<Obstacle> {
        match &holder.configuration().stage {
            Stage::SplitEntering(plan) if plan.parent == cluster && self.has_committed_plan_of(holder) => {
                Some(Obstacle::CommittedSplit)
            }
            Stage::SplitLeaving(plan) if plan.parent == cluster => Some(Obstacle::CommittedSplit),
            Stage::MergePrepared(plan) if plan.participant(cluster).is_some() => {
                self.dependence_on_merge(plan, holder, cluster)
            }
            Stage::MergeLeaving(decision) if decision.participant(cluster).is_some() => {
                Some(Obstacle::DecidedMerge { unfinished: holder.cluster()? })
            }
            _ => None,
        }
    }

    /// The same for a holder that is prepared for a merge.
    fn dependence_on_merge(&self, plan: &MergePlan, holder: &Node, cluster: ClusterId) -> Option<Obstacle> {
        // The coordinator has committed its decision, and the merged cluster needs the data of this one.
        if self.lineage.get(plan.into).is_some() {
            return Some(Obstacle::DecidedMerge { unfinished: cluster });
        }
        // The coordinator has appended its decision, so nobody can cancel the merge.
        let has_decision = |node: &Node| matches!(&node.configuration().stage, Stage::MergeLeaving(decision) if decision.txid == plan.txid);
        if self.nodes_in(plan.coordinator).any(|node| has_decision(node) && self.has_open_plan(node)) {
            return Some(Obstacle::DecidedMerge { unfinished: plan.coordinator });
        }
        let other = holder.cluster()?;
        if other == cluster {
            return None; // The recovery drops the cluster's own copy of the plan.
        }
        if plan.coordinator == cluster {
            return Some(Obstacle::WaitingParticipant(other));
        }
        // A coordinator asks the others only after it has committed the plan. Until then, a dead holder does nothing.
        if other == plan.coordinator && (self.has_committed_plan_of(holder) || self.is_running(holder)) {
            return Some(Obstacle::OpenMerge { coordinator: other });
        }
        None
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

    /// Whether a node is in a split or a merge that is not aborted, and that its cluster has not left behind.
    fn has_open_plan(&self, node: &Node) -> bool {
        match &node.configuration().stage {
            Stage::SplitEntering(_) => !self.is_plan_left_behind(node),
            Stage::MergePrepared(plan) => !self.is_aborted(plan.txid) && !self.is_plan_left_behind(node),
            Stage::SplitLeaving(_) => true,
            Stage::MergeLeaving(decision) => !self.is_aborted(decision.txid),
            Stage::Stable | Stage::Changing { .. } | Stage::Joint { .. } => false,
        }
    }

    /// Whether later leaders have continued without the plan of this node, and it cannot bring the plan back. A later entry on
    /// a few nodes is not enough for that, as Figure 8 of the Raft paper shows.
    fn is_plan_left_behind(&self, node: &Node) -> bool {
        !self.has_committed_plan_of(node) && !self.is_in_latest_log(node) && !self.log_can_win(node)
    }

    /// Whether the log of a node is up to date enough for the votes that it needs.
    fn log_can_win(&self, node: &Node) -> bool {
        let Some(cluster) = node.cluster() else { return false };
        let is_ahead = |other: &&Node| other.log().last() > node.log().last();
        let ahead: NodeSet = self.nodes_in(cluster).filter(is_ahead).map(Node::id).collect();
        let quorum = node.election_quorum();
        quorum.is_met_by(&quorum.voters().without(&ahead))
    }

    /// Whether the cluster of a node has committed the `C_joint` or the `C_TX` that this node has.
    fn has_committed_plan_of(&self, node: &Node) -> bool {
        let new = match &node.configuration().stage {
            Stage::SplitEntering(plan) => plan.subs.first().map(|sub| sub.cluster),
            Stage::MergePrepared(plan) => Some(plan.into),
            _ => None,
        };
        node.cluster().zip(new).is_some_and(|(cluster, new)| self.has_committed_plan(cluster, new))
    }

    /// Whether the most up-to-date log of a node's cluster has the last configuration of this node.
    fn is_in_latest_log(&self, node: &Node) -> bool {
        let Some(cluster) = node.cluster() else { return false };
        let Some(entry) = node.configurations().last().and_then(|(index, _)| node.log().id(*index)) else {
            return false;
        };
        self.nodes_in(cluster).map(Node::log).max_by_key(|log| log.last()).is_some_and(|log| log.holds(entry))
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
