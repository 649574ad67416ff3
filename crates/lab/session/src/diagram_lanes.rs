//! Which nodes have their own lanes in the diagram of the timeline. It has room for only a few, so a large run shows one
//! cluster.

use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_scene::lanes::NODES_MAX;
use recraft_scene::spacetime::involves;
use recraft_sim::flight::Endpoint;
use recraft_sim::view::ClusterView;

use super::{Selection, Session};

/// The choice of the user.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DiagramLanes {
    #[default]
    FirstCluster,
    Cluster(ClusterId),
    AllNodes,
}

impl Session {
    /// The clusters among which the user can choose. Empty if all nodes have room.
    pub fn clusters_for_diagram(&self) -> Vec<ClusterView> {
        if !self.past.is_in_timeline || self.world().servers().count() <= NODES_MAX {
            return Vec::new();
        }
        self.world().clusters()
    }

    /// `None` if the diagram shows all nodes. If the chosen cluster is gone, it shows the first one.
    pub fn cluster_of_diagram(&self) -> Option<ClusterView> {
        let mut clusters = self.clusters_for_diagram();
        let chosen = match self.past.lanes {
            DiagramLanes::AllNodes => return None,
            DiagramLanes::FirstCluster => None,
            DiagramLanes::Cluster(cluster) => clusters.iter().position(|view| view.cluster == cluster),
        };
        if clusters.is_empty() { None } else { Some(clusters.swap_remove(chosen.unwrap_or(0))) }
    }

    /// The nodes of that cluster, and the members that have not entered it yet.
    pub fn nodes_of_diagram(&self) -> Option<NodeSet> {
        self.cluster_of_diagram().map(|view| view.nodes.union(&view.configuration.members))
    }

    pub const fn choose_diagram_lanes(&mut self, lanes: DiagramLanes) {
        self.past.lanes = lanes;
    }

    /// Turns the diagram to the cluster of the selected item, unless it already shows that item.
    pub(crate) fn show_cluster_of_selection(&mut self) {
        if self.past.lanes == DiagramLanes::AllNodes {
            return;
        }
        let world = self.world();
        let shown = self.nodes_of_diagram().unwrap_or_default();
        let cluster_of = |end| match end {
            Endpoint::Node(node) => world.server(node)?.node_or_disk().cluster(),
            Endpoint::Client(_) | Endpoint::Manager => None,
        };
        let cluster = match self.selection() {
            Some(Selection::Cluster(cluster)) => Some(cluster),
            Some(Selection::Node(node)) if !shown.contains(node) => cluster_of(Endpoint::Node(node)),
            Some(Selection::Flight(id)) => {
                let sent = world.traffic().get(id).filter(|sent| !involves(sent, &shown));
                sent.and_then(|sent| cluster_of(sent.from).or_else(|| cluster_of(sent.to)))
            }
            _ => None,
        };
        if let Some(cluster) = cluster {
            self.past.lanes = DiagramLanes::Cluster(cluster);
        }
    }
}
