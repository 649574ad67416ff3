//! Computes [`Facts`] from the state of the world.

use recraft_checks::lineage::ClusterRecord;
use recraft_protocol::config::{MergeDecision, Stage};
use recraft_protocol::io::Timer;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_sim::event::{Event, What};
use recraft_sim::order::Order;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

use crate::facts::{ClusterFacts, Facts, NodeFacts, standing};
use crate::learners::learners;

impl<'a> Facts<'a> {
    /// The facts about the present state of the world.
    #[must_use]
    pub fn of(world: &'a World) -> Self {
        let lineage = world.lineage();
        let learners = learners(world);
        let nodes: Vec<NodeFacts<'a>> =
            world.servers().map(|server| node_facts(server, world, &learners)).collect();
        let clusters = cluster_facts(world);
        let newest = world.checks().violations().max_by_key(|violation| violation.at_us);
        let mut facts = Self {
            world,
            now_us: world.now_us(),
            nodes,
            names: world.names(),
            clusters,
            lineage,
            joining: joining(world),
            flights: world.flights().collect(),
            clients: world.clients().collect(),
            requests: world.requests(),
            checks: world.checks(),
            partition: world.partition(),
            cut_links: world.cut_links().collect(),
            refused: refused(world),
            alarmed: newest.iter().flat_map(|violation| violation.nodes.iter().copied()).collect(),
        };
        // The checks name the nodes at which they have noticed it. But it is a conflict of the two leaders.
        if newest.is_some()
            && let Some((_, leaders)) = facts.torn(&facts.asked_keys())
        {
            facts.alarmed = leaders.iter().map(|(leader, _)| *leader).collect();
        }
        facts
    }
}

/// Whether the run is still plain Raft: there is one cluster, and it has not started a split. Then epochs,
/// key ranges and names of clusters have no use, and are not shown.
#[must_use]
pub fn plain_raft(world: &World) -> bool {
    let splits = |server: &Server| {
        matches!(
            server.node_or_disk().configuration().stage,
            Stage::SplitEntering(_) | Stage::SplitLeaving(_)
        )
    };
    world.lineage().iter().nth(1).is_none() && !world.servers().any(splits)
}

/// The merges that are not complete. At least one running node has not entered the merged cluster yet, and
/// that cluster has not started an election.
fn joining(world: &World) -> Table<ClusterId, Vec<ClusterId>> {
    let running = || world.servers().filter_map(Server::node);
    let is_open = |record: &&ClusterRecord| {
        let comes = |node: &Node| {
            node.cluster().is_some_and(|cluster| record.parents.contains(&cluster))
                && record.members.contains(node.id())
        };
        let has_begun = |node: &Node| node.cluster() == Some(record.cluster) && node.at().term > 0;
        record.parents.len() > 1 && running().any(comes) && !running().any(has_begun)
    };
    world.lineage().iter().filter(is_open).map(|record| (record.cluster, record.parents.clone())).collect()
}

/// How long a vote against a merge is shown, in microseconds of simulated time.
const NO_SHOWN_US: u64 = 800_000;

/// The clusters that have just voted against a merge. Only the events show this, not the state of the nodes.
fn refused(world: &World) -> Vec<ClusterId> {
    // Without any requests, there are no votes. Then do not spend time on searching the events.
    if world.lineage().iter().nth(1).is_none() || world.statistics().requests_accepted == 0 {
        return Vec::new();
    }
    let recent = world.events().rev().take_while(|event| event.at_us + NO_SHOWN_US >= world.now_us());
    let cluster = |event: &Event| match &event.what {
        What::Observed { node, observation: Observation::MergeVoteRefused { .. } } => {
            world.server(*node)?.node_or_disk().cluster()
        }
        _ => None,
    };
    recent.filter_map(cluster).collect()
}

fn node_facts<'a>(server: &'a Server, world: &World, learners: &NodeSet) -> NodeFacts<'a> {
    let now_us = world.now_us();
    let node = server.node_or_disk();
    let timer = server.timer(Timer::Election);
    let exchange = node.exchange();
    NodeFacts {
        id: node.id(),
        standing: standing(server.node()),
        is_learner: learners.contains(node.id()),
        cluster: node.cluster(),
        at: node.at(),
        log: node.log(),
        disk: node.durable(),
        commit: node.commit(),
        timer: timer.map(|timer| {
            let whole = timer.due_us.saturating_sub(timer.set_us).max(1) as f32;
            (timer.due_us.saturating_sub(now_us) as f32 / whole).clamp(0.0, 1.0)
        }),
        due_us: timer.map_or(u64::MAX, |timer| timer.due_us),
        parts: exchange.map(|exchange| (exchange.held, exchange.of)),
        pulling: server.is_up() && node.pulling().is_some(),
        paused: world.is_paused(server.id()),
        stopped: world.manager().has_stopped(server.id()),
        can_commit: world.can_commit(server.id()),
        node: server.node(),
    }
}

fn cluster_facts(world: &World) -> Vec<ClusterFacts<'_>> {
    let facts = |view: ClusterView| {
        Some(ClusterFacts {
            id: view.cluster,
            configuration: world.server(view.speaker)?.node_or_disk().configuration(),
            speaker: view.speaker,
            leader: view.leader,
            gathering: gathering(world, &view.nodes),
            nodes: view.nodes,
        })
    };
    let mut clusters: Vec<ClusterFacts> = world.clusters().into_iter().filter_map(facts).collect();
    clusters.order_by(|a, b| a.configuration.ranges.cmp(&b.configuration.ranges).then(a.id.cmp(&b.id)));
    clusters
}

/// The merge for which some of these nodes still need merge snapshots.
fn gathering<'a>(world: &'a World, nodes: &NodeSet) -> Option<&'a MergeDecision> {
    nodes.iter().find_map(|node| {
        let exchange = world.server(node)?.node_or_disk().exchange()?;
        (exchange.held < exchange.of).then(|| exchange.decision.as_ref())
    })
}
