//! Finds the part of a gap that the patience of the clients makes, and not the protocol.
//!
//! In this time, each cluster has a leader that can commit. But all clients wait for nodes that are down, paused or cut
//! off. So nothing happens until a client loses its patience.

use recraft_protocol::types::NodeId;
use recraft_sim::server::Server;
use recraft_sim::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct Silence {
    /// The counters of the world at the last look. While they stay the same, nothing has changed.
    seen: Option<Counters>,
    /// Since when all clients wait for silent nodes.
    since_us: Option<u64>,
    /// The sum of such times since the last response, and the largest such sum.
    sum_us: u64,
    longest_us: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Counters {
    changes: u64,
    attempts: u64,
    responses: u64,
}

impl Silence {
    /// Call this after each step and each command. `has_leaders` says whether each cluster has a leader that can commit.
    pub(super) fn look(&mut self, world: &World, has_leaders: bool) {
        let statistics = world.statistics();
        let counters = Counters {
            changes: world.changes(),
            attempts: statistics.client_requests + statistics.client_retries,
            responses: statistics.client_answers,
        };
        let before = self.seen.replace(counters);
        if before == Some(counters) {
            return;
        }
        if let Some(since_us) = self.since_us.take() {
            self.sum_us += world.now_us() - since_us;
            self.longest_us = self.longest_us.max(self.sum_us);
        }
        if before.is_some_and(|before| before.responses != counters.responses) {
            self.sum_us = 0;
        }
        if has_leaders && all_wait_for_silent_nodes(world) {
            self.since_us = Some(world.now_us());
        }
    }

    /// The most of this time between two responses. A wait that has not ended does not count.
    pub(super) const fn longest_us(&self) -> u64 {
        self.longest_us
    }
}

fn all_wait_for_silent_nodes(world: &World) -> bool {
    let mut has_clients = false;
    for client in world.clients() {
        match &client.outstanding {
            Some(request) if is_silent(world, request.node) => has_clients = true,
            None if !client.under_load => {}
            _ => return false,
        }
    }
    has_clients
}

/// Whether a node is down or paused, or keeps requests although a later leader has replaced it.
fn is_silent(world: &World, id: NodeId) -> bool {
    let Some(node) = world.server(id).and_then(Server::node) else { return true };
    if world.is_paused(id) {
        return true;
    }
    let mut others = world.servers().filter_map(Server::node);
    node.is_leader()
        && others
            .any(|other| other.is_leader() && other.cluster() == node.cluster() && other.at() > node.at())
}
