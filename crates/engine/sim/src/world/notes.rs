//! What the world counts about the nodes, and how it updates the lineage.

use recraft_protocol::config::ConfigEntry;
use recraft_protocol::message::{Body, Message};
use recraft_protocol::observation::{Crossing, Leadership, Observation};
use recraft_protocol::quorum::majority;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::{ClusterId, LogId, NodeId, TxId};

use crate::world::World;

/// What has already been counted. Several nodes report the same change.
#[derive(Clone, Debug, Default)]
pub(super) struct Counted {
    aborted: SmallSet<TxId>,
    merged: SmallSet<TxId>,
    /// Each cluster that has committed the plan of a split or a merge, with each new cluster of this plan.
    planned: SmallSet<(ClusterId, ClusterId)>,
    changed: SmallSet<(ClusterId, LogId)>,
    /// The nodes that have deleted entries.
    truncated: SmallSet<NodeId>,
    /// The nodes whose disks have lost their last entries.
    shortened: SmallSet<NodeId>,
    /// The nodes that have lost their whole disks or logs.
    wiped: SmallSet<NodeId>,
    /// How many snapshots have arrived at each node, each with its last chunk.
    snapshots: Table<NodeId, u64>,
    /// How many snapshots the leaders have begun to send.
    snapshots_sent: u64,
}

impl Counted {
    pub(super) fn note_lost_entries(&mut self, node: NodeId) {
        self.shortened.insert(node);
    }

    pub(super) fn note_lost_disk(&mut self, node: NodeId) {
        self.wiped.insert(node);
    }

    pub(super) fn note_departure(&mut self, message: &Message) {
        if let Body::InstallSnapshot { offset: 0, .. } = message.body {
            self.snapshots_sent += 1;
        }
    }

    pub(super) fn note_arrival(&mut self, node: NodeId, message: &Message) {
        if let Body::InstallSnapshot { done: true, .. } = message.body {
            *self.snapshots.or_insert_with(node, || 0) += 1;
        }
    }
}

impl World {
    /// Whether a node has deleted entries that conflicted with the log of a leader.
    #[must_use]
    pub fn has_deleted_entries(&self, node: NodeId) -> bool {
        self.counted.truncated.contains(&node)
    }

    /// Whether a cluster has committed the abort of this merge.
    #[must_use]
    pub fn is_aborted(&self, txid: TxId) -> bool {
        self.counted.aborted.contains(&txid)
    }

    /// Whether a cluster has committed the `C_joint` or the `C_TX` that plans this new cluster.
    pub(super) fn has_committed_plan(&self, cluster: ClusterId, new: ClusterId) -> bool {
        self.counted.planned.contains(&(cluster, new))
    }

    /// Whether the disk of a node has ever lost its last entries. Then the node may lack entries that it has acknowledged.
    #[must_use]
    pub fn has_lost_entries(&self, node: NodeId) -> bool {
        self.counted.shortened.contains(&node)
    }

    /// Whether a node has ever lost entries, or its whole disk.
    #[must_use]
    pub fn has_lost_data(&self, node: NodeId) -> bool {
        self.has_lost_entries(node) || self.counted.wiped.contains(&node)
    }

    /// How many snapshots of a leader have arrived at a node, whether it needed them or not.
    #[must_use]
    pub fn snapshots_received(&self, node: NodeId) -> u64 {
        self.counted.snapshots.get(&node).copied().unwrap_or(0)
    }

    /// How many snapshots all leaders have sent, with the copies. Of the chunks of a snapshot, only the first one counts.
    #[must_use]
    pub const fn snapshots_sent(&self) -> u64 {
        self.counted.snapshots_sent
    }

    /// Counts what a node did, and updates the lineage. `cluster` is the cluster in which the node was when
    /// it did this.
    pub(super) fn note(&mut self, node: NodeId, cluster: &mut Option<ClusterId>, observation: &Observation) {
        let statistics = &mut self.statistics;
        match observation {
            Observation::Proposed { entry } => self.note_proposal(node, entry),
            Observation::StoodForElection { .. } => statistics.candidacies += 1,
            Observation::BecameLeader { how: Leadership::Elected { .. }, .. } => statistics.elections += 1,
            Observation::ConfigurationCommitted { id, entry } => {
                self.note_configuration(*cluster, *id, entry);
            }
            Observation::ConfigurationAppended { .. } => self.admit_members_of(node),
            Observation::RequestAccepted { .. } => statistics.requests_accepted += 1,
            Observation::RequestRefused { .. } => statistics.requests_refused += 1,
            Observation::Restarted { .. } => statistics.restarts += 1,
            Observation::RuleFailed { reason } => {
                self.failed_rule = Some(reason.clone());
                self.rules = None;
            }
            Observation::Truncated { .. } => _ = self.counted.truncated.insert(node),
            Observation::BecameSpare { .. } => *cluster = None,
            Observation::Joined { cluster: joined, .. } => {
                statistics.joins += 1;
                *cluster = Some(*joined);
            }
            Observation::EpochEntered { left, entered, how, .. } => {
                *cluster = *entered;
                statistics.boundaries_crossed += 1;
                if matches!(how, Crossing::Pulled(_)) {
                    statistics.laggards_caught_up += 1;
                }
                self.note_end(node, *left);
            }
            _ => {}
        }
    }

    fn note_configuration(&mut self, cluster: Option<ClusterId>, id: LogId, entry: &ConfigEntry) {
        match entry {
            ConfigEntry::Membership { members, quorum, target, .. }
                if members == target
                    && *quorum == majority(members.len())
                    && cluster.is_some_and(|cluster| self.counted.changed.insert((cluster, id))) =>
            {
                self.statistics.membership_changes_completed += 1;
            }
            ConfigEntry::SplitJoint(plan) => {
                self.counted.planned.extend(plan.subs.iter().map(|sub| (plan.parent, sub.cluster)));
            }
            ConfigEntry::MergePrepare(plan) => {
                self.counted.planned.extend(cluster.map(|own| (own, plan.into)));
            }
            ConfigEntry::MergeAbort { txid, .. } if self.counted.aborted.insert(*txid) => {
                self.statistics.merges_aborted += 1;
            }
            _ => {}
        }
    }

    /// A node has left a cluster at its epoch boundary. The cluster ends when the first node does this.
    fn note_end(&mut self, node: NodeId, left: ClusterId) {
        let passed = self.servers.get(node).and_then(|server| server.durable().passed.get(&left));
        let Some(boundary) = passed.and_then(|passed| passed.log.get(passed.snapshot.last.index)).cloned()
        else {
            return;
        };
        let known = self.lineage.has_ended(left);
        self.lineage.end(left, &boundary, self.now_us);
        match boundary.config() {
            Some(ConfigEntry::SplitNew(_)) if !known => self.statistics.splits_completed += 1,
            Some(ConfigEntry::MergeNew(decision)) if self.counted.merged.insert(decision.txid) => {
                self.statistics.merges_completed += 1;
            }
            _ => {}
        }
    }
}
