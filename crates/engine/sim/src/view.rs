//! The state of a cluster, as its nodes show it.

use recraft_protocol::config::{Configuration, Stage};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::node::Node;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, Epoch, Index, NodeId, NodeSet, Term};
use serde::Serialize;

use crate::server::Server;
use crate::world::World;

/// The present state of a cluster, as its nodes show it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ClusterView {
    pub cluster: ClusterId,
    pub epoch: Epoch,
    /// The nodes that are in the cluster now, up or down. These can differ from its members. An added node
    /// may not have joined yet, and a removed node may not know yet that it was removed.
    pub nodes: NodeSet,
    /// The configuration of [`speaker`](Self::speaker).
    pub configuration: Configuration,
    /// The leader. Without a leader, it is the node with the most up-to-date log.
    pub speaker: NodeId,
    /// The leader. If there are several, it is the one in the latest term.
    pub leader: Option<NodeId>,
    /// The term of the leader. Without a leader, it is the highest term of the nodes.
    pub term: Term,
    /// The highest index that any of the nodes knows to be committed.
    pub commit: Index,
    /// Whether the epoch of the cluster has ended. Its remaining nodes are lagging nodes that have not
    /// crossed the boundary yet.
    pub ended: bool,
}

impl ClusterView {
    #[must_use]
    pub const fn ranges(&self) -> &KeyRanges {
        &self.configuration.ranges
    }

    /// The reconfiguration that is in progress, if there is one.
    #[must_use]
    pub const fn stage(&self) -> &Stage {
        &self.configuration.stage
    }
}

impl World {
    /// Every cluster with at least one node, up or down, by id. A cluster that has ended is included while a
    /// lagging node is left in it.
    #[must_use]
    pub fn clusters(&self) -> Vec<ClusterView> {
        let mut servers: Table<ClusterId, Vec<&Server>> = Table::new();
        for server in self.servers() {
            if let Some(cluster) = server.node.cluster() {
                servers.or_default(cluster).push(server);
            }
        }
        servers.into_iter().filter_map(|(cluster, servers)| self.view(cluster, &servers)).collect()
    }

    /// The view of a cluster, or `None` if no node is in it.
    #[must_use]
    pub fn cluster(&self, cluster: ClusterId) -> Option<ClusterView> {
        let within = |server: &&Server| server.node.cluster() == Some(cluster);
        let servers: Vec<&Server> = self.servers().filter(within).collect();
        self.view(cluster, &servers)
    }

    fn view(&self, cluster: ClusterId, servers: &[&Server]) -> Option<ClusterView> {
        let all = || servers.iter().map(|server| &server.node);
        // After a forced recovery, the survivors speak for the cluster, as long as there are any.
        let has_survivor = all().any(|node| !self.is_excluded(node));
        let nodes = || all().filter(|node| !has_survivor || !self.is_excluded(node));
        let leader = nodes().filter(|node| node.is_leader()).max_by_key(|node| node.at());
        let leader = leader.or_else(|| self.excluded_leader(cluster));
        let up_to_date = |node: &&Node| (node.log().last(), node.commit());
        let speaker = leader.or_else(|| nodes().max_by_key(up_to_date))?;
        let at = leader.map(Node::at).or_else(|| nodes().map(Node::at).max()).unwrap_or_default();
        Some(ClusterView {
            cluster,
            epoch: at.epoch,
            nodes: all().map(Node::id).collect(),
            configuration: speaker.configuration().clone(),
            speaker: speaker.id(),
            leader: leader.map(Node::id),
            term: at.term,
            commit: nodes().map(Node::commit).max().unwrap_or(0),
            ended: self.lineage().has_ended(cluster),
        })
    }

    /// Whether the latest split or merge has created its clusters, and each cluster that came from another one has a leader
    /// that has committed an entry of its own term.
    #[must_use]
    pub fn new_clusters_serve(&self) -> bool {
        let serves = |cluster| {
            let mut nodes = self.servers().filter_map(Server::node);
            nodes.any(|node| {
                node.is_leader() && node.cluster() == Some(cluster) && node.has_committed_in_term()
            })
        };
        let latest = self.lineage().get(ClusterId(self.next_cluster().0 - 1));
        latest.is_some_and(|record| !record.parents.is_empty())
            && self.lineage().live().all(|record| record.parents.is_empty() || serves(record.cluster))
    }

    /// The running node that shows the data of a cluster: its leader, or else the node that has applied the
    /// most entries. `None` if all its nodes are down.
    #[must_use]
    pub fn running_speaker(&self, view: &ClusterView) -> Option<&Node> {
        let running = || view.nodes.iter().filter_map(|node| self.server(node)?.node());
        let leader = running().find(|node| Some(node.id()) == view.leader);
        leader.or_else(|| running().max_by_key(|node| node.applied()))
    }
}
