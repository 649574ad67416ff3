//! Checks whether a run has settled after all faults have ended, and whether its data matches the responses
//! to clients.
//!
//! This needs only a world. But it is mostly sentences, and the page compiles the simulator for speed, which would make
//! them much larger.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::config::Stage;
use recraft_protocol::io::ClientResult;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::quorum::majority;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_protocol::value::Value;
use recraft_sim::baseline::{JobId, Phase};
use recraft_sim::client::{ClientView, Outstanding};
use recraft_sim::edition::LabCorrection;
use recraft_sim::event::What;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

/// The first reason why the run has not settled, or `None` if it has.
///
/// A settled run has these properties:
/// - Every node is spare, or it belongs to a cluster that has not ended.
/// - Every cluster has a leader, which has committed its whole log, up to an entry of its present term.
/// - No reconfiguration is in progress.
/// - The members of a cluster have equal logs and equal data.
/// - Every key belongs to exactly one cluster.
/// - Every client has its response.
///
/// Nodes that are down are ignored.
#[must_use]
pub fn why_unsettled(world: &World) -> Option<String> {
    let mut views = world.clusters();
    views.retain(|view| !view.ended || !counted(world, &view.nodes).is_empty());
    let paused = world.servers().find(|server| world.is_paused(server.id()));
    let ended = || views.iter().find(|view| view.ended);
    let left = |view: &ClusterView| {
        tn!(
            view.nodes.len(),
            "{nodes} has not left {cluster}, which has ended",
            "{nodes} have not left {cluster}, which has ended",
            nodes = world.names().list(&view.nodes),
            cluster = view.cluster
        )
    };
    paused
        .map(|server| t!("{node} is paused", node = world.names().of(server.id())))
        .or_else(|| ended().map(left))
        .or_else(|| views.iter().find_map(|view| unsettled_cluster(world, view)))
        .or_else(|| world.servers().find_map(|server| unsettled_node(world, server.node_or_disk())))
        .or_else(|| unsettled_ranges(world, &views))
        .or_else(|| world.manager().unfinished().map(unfinished))
        .or_else(|| world.clients().find_map(|client| unanswered(client, world.names())))
}

/// Whether the run waits for this node.
fn counts(world: &World, node: NodeId) -> bool {
    !world.has(LabCorrection::SettlingIgnoresDownNodes) || world.server(node).is_some_and(Server::is_up)
}

fn counted(world: &World, nodes: &NodeSet) -> NodeSet {
    nodes.iter().filter(|&node| counts(world, node)).collect()
}

fn unfinished((job, phase): (JobId, Phase)) -> String {
    match phase {
        Phase::Stopping => t!("the manager is stopping nodes ({job})", job),
        Phase::Collecting => t!("the manager is collecting data ({job})", job),
        Phase::Starting { .. } => t!("the manager is starting nodes ({job})", job),
        Phase::Resuming => t!("the manager is letting nodes continue ({job})", job),
    }
}

fn unanswered(client: &ClientView, names: &NodeNames) -> Option<String> {
    let Outstanding { operation, node, .. } = client.outstanding.as_ref()?;
    let client = client.client;
    Some(t!(
        "{client} is waiting for {node}'s response to “{operation}”",
        client,
        node = names.of(node),
        operation
    ))
}

fn unsettled_cluster(world: &World, view: &ClusterView) -> Option<String> {
    let cluster = view.cluster;
    let Some(leader) = view.leader else { return Some(t!("{cluster} has no leader", cluster)) };
    let config = &view.configuration;
    if config.stage != Stage::Stable || config.quorum != majority(config.members.len()) {
        return Some(t!("a reconfiguration of {cluster} is in progress", cluster));
    }
    if counted(world, &config.everyone()) != counted(world, &view.nodes) {
        return Some(t!(
            "the members and learners of {cluster} are {nodes}, but {others} are in it",
            cluster,
            nodes = world.names().list(&config.everyone()),
            others = world.names().list(&view.nodes)
        ));
    }
    let leader = world.server(leader)?.node()?;
    let last = leader.log().last();
    if leader.commit() != last.index {
        return Some(t!(
            "the leader of {cluster} has committed {commit} of its {last} entries",
            cluster,
            commit = leader.commit(),
            last = last.index
        ));
    }
    if last.at != leader.at() {
        return Some(t!("the leader of {cluster} has not committed an entry of its term yet", cluster));
    }
    for node in view.nodes.iter().filter_map(|node| world.server(node)?.node()) {
        let id = node.id();
        let committed = node.commit().min(node.applied());
        if committed != last.index {
            return Some(t!(
                "{id} has committed {committed} of the {last} entries of {cluster}",
                id = world.names().of(id),
                committed,
                last = last.index,
                cluster
            ));
        }
        if node.log().last().index < last.index {
            return Some(t!("{id} lacks entries that it has committed", id = world.names().of(id)));
        }
        if node.log().last() != last {
            return Some(t!(
                "{id} has entries that the leader of {cluster} does not have",
                id = world.names().of(id),
                cluster
            ));
        }
        if node.machine() != leader.machine() {
            return Some(t!(
                "{one} and {other} of {cluster} differ in their state",
                one = world.names().of(node.id()),
                other = world.names().of(leader.id()),
                cluster
            ));
        }
        if node.configuration() != leader.configuration() {
            return Some(t!(
                "{one} and {other} of {cluster} differ in their configuration",
                one = world.names().of(node.id()),
                other = world.names().of(leader.id()),
                cluster
            ));
        }
    }
    None
}

fn unsettled_node(world: &World, node: &Node) -> Option<String> {
    let names = world.names();
    if !counts(world, node.id()) {
        return None;
    }
    if let Some(exchange) = node.exchange() {
        return Some(t!(
            "{node} has {held} of {of} merge snapshots",
            node = names.of(node.id()),
            held = exchange.held,
            of = exchange.of
        ));
    }
    if !counted(world, &node.keeps_snapshot_for()).is_empty() {
        return Some(t!("{node} still keeps its snapshot for a merge", node = names.of(node.id())));
    }
    node.pulling().map(|pulling| {
        t!(
            "{node} is still waiting for its pull from {from}",
            node = names.of(node.id()),
            from = names.of(pulling.from)
        )
    })
}

fn unsettled_ranges(world: &World, views: &[ClusterView]) -> Option<String> {
    let live: Vec<_> = world.lineage().live().map(|record| record.cluster).collect();
    let shown: Vec<_> = views.iter().map(|view| view.cluster).collect();
    if live != shown {
        return Some(t!(
            "the running clusters are {live}, but the nodes are in {shown}",
            live = list(&live),
            shown = list(&shown)
        ));
    }
    let mut owned = KeyRanges::default();
    for view in views {
        if owned.overlaps(view.ranges()) {
            return Some(t!(
                "{cluster} owns keys of another cluster: {ranges}",
                cluster = view.cluster,
                ranges = view.ranges()
            ));
        }
        owned = owned.union(view.ranges());
    }
    let first =
        world.setup().clusters.iter().fold(KeyRanges::default(), |all, cluster| all.union(&cluster.ranges));
    (owned != first).then(|| t!("the clusters own {owned}, but should own {all}", owned, all = first))
}

fn list(clusters: &[ClusterId]) -> String {
    clusters.iter().map(ClusterId::to_string).collect::<Vec<_>>().join(signs().list)
}

/// Whether the data is wrong in a run that has settled. It is wrong if an append that a client knows to be
/// done is missing or was done twice. It is also wrong if it does not match the committed entries.
///
/// The load adds unique tokens to some keys, and these keys have no other writes. If a client got no response
/// to an append, its token may be there or not, but not twice.
#[must_use]
pub fn lost_or_doubled(world: &World) -> Option<String> {
    differs_from_what_committed(world).or_else(|| tokens_lost_or_doubled(world))
}

/// Whether the data of all clusters differs from the data that the committed entries give.
fn differs_from_what_committed(world: &World) -> Option<String> {
    let mut held: Table<&str, &Value> = Table::new();
    for view in world.clusters() {
        let leader = world.server(view.leader?)?.node()?;
        let data = leader.machine().data.iter();
        held.extend(data.map(|(key, value)| (key.as_str(), value)));
    }
    let must: Table<&str, &Value> = world.checks().must_hold().collect();
    let wrong = must.keys().chain(held.keys()).find(|key| must.get(*key) != held.get(*key))?;
    let show = |value: Option<&&Value>| value.map_or(t!("absent").into(), |value| format!("{value:?}"));
    Some(t!(
        "{key} is {value}, but the committed entries give {value_2}",
        key = wrong,
        value = show(held.get(wrong)),
        value_2 = show(must.get(wrong))
    ))
}

fn tokens_lost_or_doubled(world: &World) -> Option<String> {
    let mut values: Table<&str, (Text, NodeId)> = Table::new();
    for view in world.clusters() {
        let leader = world.server(view.leader?)?.node()?;
        let data = leader.machine().data.iter();
        values.extend(data.map(|(key, value)| (key.as_str(), (value.text(), leader.id()))));
    }
    for event in world.events() {
        let What::ClientAnswered { operation: Operation::Append { key, value }, result, .. } = &event.what
        else {
            continue;
        };
        let ClientResult::Applied { .. } = result else { continue };
        let (held, node) = values.get(key.as_str()).cloned().unwrap_or((Text::default(), NodeId(0)));
        let times = held.split_inclusive(';').filter(|token| *token == value.as_str()).count();
        if times != 1 {
            return Some(t!(
                "the append of {value} to {key} was acknowledged, but it appears {times} times on {node}",
                value,
                key,
                times,
                node = world.names().of(node)
            ));
        }
    }
    values.iter().find_map(|(key, (value, node))| {
        let tokens = || value.split_inclusive(';');
        (key.ends_with('+') && tokens().collect::<SmallSet<_>>().len() != tokens().count()).then(|| {
            t!("{key} has a value twice on {node}: {value}", key, node = world.names().of(node), value)
        })
    })
}
