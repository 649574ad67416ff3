//! Says which nodes are learners. The picture, the outline, the inspector and the embedding API all ask here.
//!
//! The configuration of the cluster decides, as it does for the members and the quorum. The node itself can lag behind: a new
//! learner has no configuration at all, and a promoted one counts for the quorum before it learns of this.

use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::NodeSet;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

/// The learners of all clusters, also those that are down.
#[must_use]
pub fn learners(world: &World) -> NodeSet {
    let nodes = || world.servers().map(Server::node_or_disk);
    // Most runs have no learners, and this is asked in each frame.
    if nodes().all(|node| node.configuration().learners.is_empty()) {
        return NodeSet::new();
    }
    let clusters = world.clusters();
    nodes().filter(|node| is_learner(node, &clusters)).map(Node::id).collect()
}

fn is_learner(node: &Node, clusters: &[ClusterView]) -> bool {
    // A former member that has not learned of its removal can still lead, or ask for votes.
    if !matches!(node.role(), Role::Follower { .. } | Role::Spare) {
        return false;
    }
    let has_seat_in = |view: &&ClusterView| {
        let is_elsewhere = node.cluster().is_some_and(|own| own != view.cluster);
        !view.ended && !is_elsewhere && view.configuration.includes(node.id())
    };
    match clusters.iter().find(has_seat_in) {
        Some(view) => view.configuration.learners.contains(node.id()),
        // A removed learner must not look like a voter until it learns of its removal.
        None => node.cluster().is_some() && node.configuration().learners.contains(node.id()),
    }
}
