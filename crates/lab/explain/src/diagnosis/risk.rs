//! Which repairs put committed entries at risk. After a lost disk or a broken rule, Raft itself no longer protects them.

use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_sim::order::Order;
use recraft_sim::world::World;

use super::Fault;
use super::trial::after_repair;

pub(super) fn has_lost_data(world: &World) -> bool {
    world.everyone().iter().any(|node| world.has_lost_data(node))
}

/// Whether a node that lacks committed entries is electable after these repairs for `cluster`. Another cluster counts if the
/// repairs are what puts it at risk, as they do by releasing a held world or by speeding up its messages.
pub(super) fn is_risky(world: &World, cluster: ClusterId, repaired: &[Fault]) -> bool {
    // A rule that stays broken is watched by the checks of the trials.
    if !has_lost_data(world) && !repaired.contains(&Fault::Rules) {
        return false;
    }
    let after = after_repair(world, repaired);
    let speeds_up = |fault: &Fault| matches!(fault, Fault::Latency(_) | Fault::Environment);
    let frees_all = world.is_held() || repaired.iter().any(speeds_up);
    let mut live = world.lineage().live().map(|record| record.cluster);
    live.any(|other| {
        is_at_risk(world, &after, other)
            && (other == cluster || frees_all || !is_at_risk(world, world, other))
    })
}

fn is_at_risk(before: &World, after: &World, cluster: ClusterId) -> bool {
    // A member that has not entered the cluster yet gets the entries before its start by a pull.
    if before.checks().committed_entry(cluster, before.committed_up_to(cluster)).is_none() {
        return false;
    }
    let complete: NodeSet = before.complete_nodes(cluster).map(Node::id).collect();
    after.active_nodes().any(|node| !complete.contains(node.id()) && after.is_electable(node, cluster))
}

/// Those of these faults that can be repaired in turn without risk. Nodes with all entries return first, and those that have lost data last.
pub(super) fn safe_to_repair(world: &World, cluster: ClusterId, mut faults: Vec<Fault>) -> Vec<Fault> {
    if !is_risky(world, cluster, &faults) {
        return faults;
    }
    let complete: NodeSet = world
        .lineage()
        .live()
        .flat_map(|record| world.complete_nodes(record.cluster))
        .map(Node::id)
        .collect();
    let mut by_risk = faults.clone();
    by_risk.order_by_key(|fault| match *fault {
        Fault::Down(node) | Fault::Paused(node) if world.has_lost_data(node) => 3,
        Fault::Down(node) | Fault::Paused(node) if !complete.contains(node) => 2,
        Fault::Cut { .. } => 1,
        _ => 0,
    });
    let mut safe = Vec::new();
    for fault in by_risk {
        safe.push(fault);
        if is_risky(world, cluster, &safe) {
            safe.pop();
        }
    }
    faults.retain(|fault| safe.contains(fault));
    faults
}
