//! Whether a world has come to rest: which keys can be written, and which ones never will be.

use recraft_protocol::config::Stage;
use recraft_protocol::node::Node;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::NodeSet;
use recraft_sim::flight::Fate;
use recraft_sim::hash::stable_hash;
use recraft_sim::server::Server;
use recraft_sim::world::World;

/// One key of each range that any cluster has had.
pub(super) fn sample_keys(world: &World) -> SmallSet<&str> {
    world
        .lineage()
        .iter()
        .flat_map(|record| record.ranges.ranges())
        .map(|range| range.start.as_str())
        .collect()
}

/// The leader that can commit a write to this key now.
pub(super) fn writer<'a>(world: &'a World, key: &str) -> Option<&'a Node> {
    world.active_nodes().find(|node| {
        let configuration = node.configuration();
        node.is_leader()
            && configuration.ranges.contains(key)
            && node.has_committed_in_term()
            && !matches!(configuration.stage, Stage::SplitLeaving(_) | Stage::MergeLeaving(_))
            && world.can_commit(node.id())
    })
}

/// Whether a leader has nothing left to do.
pub(super) fn is_idle(leader: &Node) -> bool {
    leader.configuration().stage == Stage::Stable && leader.commit() == leader.log().last().index
}

/// Whether no node with this key reaches both its quorums. A node that lacks the data of a merge does not count.
pub(super) fn lacks_quorum(world: &World, key: &str) -> bool {
    if world.changes_election_quorum() || world.changes_commit_quorum() {
        return false;
    }
    let has_data = |node: &&Node| node.exchange().is_none();
    let has_key = |node: &&Node| node.cluster().is_some() && node.configuration().ranges.contains(key);
    let reaches_quorums = |node: &Node| {
        let followers: NodeSet = world.contacts(node.id()).filter(has_data).map(Node::id).collect();
        let is_electable = node.cluster().is_some_and(|cluster| world.is_electable(node, cluster));
        is_electable && node.commit_quorum().is_met_by(&followers)
    };
    !world.active_nodes().filter(has_data).filter(has_key).any(reaches_quorums)
}

/// Measures for how long no node has got another commit index, epoch, configuration or last term in its log.
#[derive(Clone)]
pub(super) struct Silence {
    digest: u64,
    since_us: u64,
}

impl Silence {
    pub(super) fn new(world: &World) -> Self {
        Self { digest: digest(world), since_us: world.now_us() }
    }

    /// Whether it has lasted for two of the longest election timeouts.
    pub(super) fn has_lasted(&mut self, world: &World) -> bool {
        let longest_us = longest_timeout_us(world);
        if digest(world) != self.digest || awaits_something_slow(world, longest_us) {
            *self = Self::new(world);
        }
        world.now_us() - self.since_us >= 2 * longest_us
    }
}

fn longest_timeout_us(world: &World) -> u64 {
    let timeout_us = |node: &Node| {
        let timing = node.settings().timing;
        world.by_clock(node.id(), timing.election.max_us.max(timing.retry_us))
    };
    world.active_nodes().map(timeout_us).max().unwrap_or(0)
}

/// How long a copy plays before it counts as undecided: five seconds, or up to a minute with long election timeouts.
pub(super) fn patience_us(world: &World) -> u64 {
    (16 * longest_timeout_us(world)).clamp(5_000_000, 60_000_000)
}

/// The length of a log does not count, because a leader without a quorum appends each retry of a client.
fn digest(world: &World) -> u64 {
    let add = |digest: u64, node: &Node| {
        stable_hash(&(digest, node.log().last().at, node.configuration(), node.commit(), node.at().epoch))
    };
    world.servers().map(Server::node_or_disk).fold(0, add)
}

/// Whether a message, a disk or the manager can still end the silence.
fn awaits_something_slow(world: &World, timeout_us: u64) -> bool {
    let soon_us = world.now_us() + timeout_us;
    world.is_held()
        || world.manager().unfinished().is_some()
        || world.flights().any(|flight| flight.fate == Fate::Arrives && flight.due_us > soon_us)
        || world.active_nodes().any(|node| world.write_ends_us(node.id()) > Some(soon_us))
}
