//! Which nodes the network separates from a majority of their cluster.

use recraft_protocol::quorum::majority;
use recraft_protocol::types::NodeSet;

use crate::world::World;

/// Each node goes by the members that it knows. One that is not among them counts only if it is alone.
pub(super) fn cut_off_nodes(world: &World) -> NodeSet {
    let mut cut_off = NodeSet::new();
    if world.partition().is_none() && world.cut_links().next().is_none() {
        return cut_off;
    }
    for side in sides(world) {
        for server in side.iter().filter_map(|node| world.server(node)) {
            let members = &server.node_or_disk().configuration().members;
            let is_cut_off = if members.contains(server.id()) {
                side.intersection(members).len() < majority(members.len())
            } else {
                side.len() == 1
            };
            if is_cut_off {
                cut_off.insert(server.id());
            }
        }
    }
    cut_off
}

/// The groups of nodes between which no message passes. A single link joins two groups, even in one direction, because a
/// follower needs no more than that to hear from its leader.
fn sides(world: &World) -> Vec<NodeSet> {
    let mut sides = Vec::new();
    let mut rest = world.everyone();
    while let Some(first) = rest.first() {
        let mut side = NodeSet::from_iter([first]);
        let mut unvisited = vec![first];
        while let Some(node) = unvisited.pop() {
            for other in rest.without(&side).iter() {
                if world.can_reach(node, other) || world.can_reach(other, node) {
                    side.insert(other);
                    unvisited.push(other);
                }
            }
        }
        rest = rest.without(&side);
        sides.push(side);
    }
    sides
}
