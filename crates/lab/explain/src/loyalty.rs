//! Which nodes stay with a leader that cannot commit.
//!
//! A node that gets heartbeats starts no election, even if its answers never arrive. So a leader that can send but not
//! receive can stop its cluster for ever. A node leaves such a leader only when it learns of a later term.

use recraft_protocol::settings::Reads;
use recraft_protocol::types::NodeSet;

use crate::facts::{ClusterFacts, Facts, NodeFacts, Standing};
use crate::reach::{has_data, is_active};

/// The nodes that go on following a leader if no election is won and the network stays as it is, with these leaders. They
/// neither ask for votes nor give any. Call this only if no leader of the cluster can commit.
pub(crate) fn loyal_followers(facts: &Facts, cluster: &ClusterFacts) -> NodeSet {
    let mut nodes: Vec<&NodeFacts> = cluster.nodes.iter().filter_map(|node| facts.node(node)).collect();
    nodes.retain(|node| is_active(node));
    let mut leaders = nodes.clone();
    leaders.retain(|node| node.standing == Standing::Leader && !checks_quorum(node));
    let first_leaders = leaders.clone();
    // The nodes whose term rises without end, because a candidate asks them again and again.
    let mut asked = NodeSet::new();

    // Each round takes a leader or a follower away, or is the last one.
    loop {
        let follows = |node: &NodeFacts, leader: &NodeFacts| {
            let is_later = |other: &&NodeFacts| other.at > leader.at && facts.reaches(other.id, node.id);
            facts.reaches(leader.id, node.id)
                && node.at <= leader.at
                && !asked.contains(node.id)
                && !first_leaders.iter().any(is_later)
        };
        let (followers, others): (Vec<&NodeFacts>, Vec<&NodeFacts>) =
            nodes.iter().partition(|node| leaders.iter().any(|leader| follows(node, leader)));
        // A node that refuses a heartbeat tells the leader of its later term.
        let stays = |leader: &&NodeFacts| {
            nodes.iter().all(|node| follows(node, leader) || !facts.are_connected(leader.id, node.id))
        };
        let staying: Vec<&NodeFacts> = leaders.iter().copied().filter(stays).collect();
        let is_asked = |node: &&NodeFacts| {
            !sticks_to_leader(node)
                && others.iter().any(|other| asks_for_votes(other) && facts.reaches(other.id, node.id))
        };
        let newly_asked = ids(followers.iter().copied().filter(is_asked));
        if staying.len() == leaders.len() && newly_asked.is_empty() {
            return ids(followers);
        }
        leaders = staying;
        asked = asked.union(&newly_asked);
    }
}

fn ids<'a>(nodes: impl IntoIterator<Item = &'a NodeFacts<'a>>) -> NodeSet {
    nodes.into_iter().map(|node| node.id).collect()
}

/// With Check Quorum, a leader without a quorum steps down by itself.
fn checks_quorum(node: &NodeFacts) -> bool {
    node.node.is_some_and(|node| node.settings().extensions.check_quorum)
}

/// With Pre-Vote or leases, a node that hears from a leader ignores the term of a candidate.
fn sticks_to_leader(node: &NodeFacts) -> bool {
    let extensions = node.node.map(|node| node.settings().extensions);
    extensions.is_some_and(|extensions| extensions.pre_vote || extensions.reads == Reads::Lease)
}

/// Whether the node starts an election when its timer runs out.
fn asks_for_votes(node: &NodeFacts) -> bool {
    has_data(node) && node.node.is_some_and(|own| own.configuration().members.contains(node.id))
}
