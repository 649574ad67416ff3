//! Decides to which cluster each node belongs, according to the committed entries. The node itself may not know this yet.
//!
//! - A split moves all members at once, when N is committed. In a merge, each old cluster keeps its members until its own N is.
//! - A removed node leaves when its removal is committed. An added node belongs to its cluster as soon as it counts for the quorum.
//! - A forced recovery removes all other nodes at once.
//! - If a broken rule commits two entries at one index, the first one counts. But if it lets a later log overrule a removal, the
//!   node returns to its cluster: that was the last state on which all agreed.

use recraft_checks::lineage::ClusterRecord;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use crate::facts::{ClusterFacts, Facts, NodeFacts};

/// The cluster of each node that belongs to one.
pub type Membership = Table<NodeId, ClusterId>;

impl Facts<'_> {
    #[must_use]
    pub fn membership(&self) -> Membership {
        let current = self.current_clusters();
        let mut membership = Membership::new();
        for node in &self.nodes {
            if let Some(cluster) =
                self.committed_cluster(node, &current).or_else(|| self.cluster_adding(node))
            {
                membership.insert(node.id, cluster);
            }
        }
        membership
    }

    /// Whether a committed entry or a forced recovery has ever removed this node from a cluster. It may have been added again.
    #[must_use]
    pub fn was_removed(&self, node: NodeId) -> bool {
        self.lineage.iter().any(|record| self.checks.members().removal(record.cluster, node).is_some())
    }

    /// Whether some nodes have left a cluster at an N whose index already had another committed entry, and others have stayed.
    #[must_use]
    pub fn is_end_disputed(&self, cluster: ClusterId) -> bool {
        if self.checks.first_violation().is_none() || self.cluster(cluster).is_none() {
            return false;
        }
        let mut ends = self.nodes.iter().filter_map(|node| node.disk.passed.get(&cluster)).peekable();
        ends.peek().is_some() && ends.all(|passed| self.is_outvoted(cluster, passed.snapshot.last))
    }

    fn is_current(&self, cluster: ClusterId) -> bool {
        !self.lineage.has_ended(cluster) || self.is_end_disputed(cluster)
    }

    /// The clusters that have not ended, with their committed members. A cluster that has lost all its disks is gone, too.
    fn current_clusters(&self) -> Vec<(&ClusterRecord, NodeSet)> {
        let mut current = Vec::new();
        for record in self.lineage.iter().filter(|record| self.is_current(record.cluster)) {
            let members = self.checks.members().of(record);
            let has_data = members.iter().filter_map(|id| self.node(id)).any(|node| node.cluster.is_some());
            if has_data || self.cluster(record.cluster).is_some() {
                current.push((record, members));
            }
        }
        current
    }

    /// The cluster whose committed members include a node. If several do, the one that fits the node's disk counts.
    fn committed_cluster(
        &self,
        node: &NodeFacts,
        current: &[(&ClusterRecord, NodeSet)],
    ) -> Option<ClusterId> {
        let listing =
            || current.iter().filter(|(_, members)| members.contains(node.id)).map(|(record, _)| *record);
        // A merged cluster also lists the members of old clusters that have not ended. They stay where they are.
        let has_taken_over =
            |record: &&ClusterRecord| listing().all(|other| !record.parents.contains(&other.cluster));
        let best = listing()
            .filter(has_taken_over)
            .min_by_key(|record| (!self.is_related(node, record.cluster), record.epoch))?;
        Some(best.cluster)
    }

    /// Whether a node has entered this cluster, one of its ancestors, or one of its descendants.
    fn is_related(&self, node: &NodeFacts, cluster: ClusterId) -> bool {
        let Some(own) = node.cluster else { return false };
        own == cluster
            || self.lineage.descendants(own).contains(&cluster)
            || self.lineage.descendants(cluster).contains(&own)
    }

    /// The cluster to which a node is being added, although this is not committed.
    fn cluster_adding(&self, node: &NodeFacts) -> Option<ClusterId> {
        if let Some(own) = node.cluster
            && self.is_current(own)
            && !self.is_excluded(node.id)
        {
            let was_removed = self.checks.members().removal(own, node.id).is_some();
            if !was_removed || self.is_listed_by(node.id, own, node.id) {
                return Some(own);
            }
        }
        let adds_it = |cluster: &&ClusterFacts| {
            let is_outdated = self
                .node(cluster.speaker)
                .is_some_and(|speaker| self.is_outvoted(cluster.id, speaker.log.last()));
            self.is_current(cluster.id)
                && !is_outdated
                && self.is_listed_by(cluster.speaker, cluster.id, node.id)
        };
        self.clusters.iter().find(adds_it).map(|cluster| cluster.id)
    }

    fn is_excluded(&self, node: NodeId) -> bool {
        self.world.server(node).is_some_and(|server| self.world.is_excluded(server.node_or_disk()))
    }

    /// Whether the configuration of `witness` includes a node. A log that has missed the node's removal proves nothing.
    fn is_listed_by(&self, witness: NodeId, cluster: ClusterId, node: NodeId) -> bool {
        let Some(server) = self.world.server(witness) else { return false };
        let witness = server.node_or_disk();
        let removal = self.checks.members().removal(cluster, node);
        witness.configuration().includes(node) && removal.is_none_or(|removal| witness.log().last() > removal)
    }
}
