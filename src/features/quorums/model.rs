//! The quorums: which nodes count for the current election or commit, and which have responded. Also shows
//! whether quorums before and after a change overlap.

use recraft_explain::facts::Facts;
use recraft_explain::waiting::{Tally, Waiting, waiting_for};
use recraft_explain::words::reconfiguration::stage;
use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::{NodeNames, t};
use recraft_protocol::config::{Configuration, Stage};
use recraft_protocol::node::Node;
use recraft_protocol::quorum::{Count, Quorum};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_session::{Selection, Session};
use recraft_sim::server::Server;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Quorums {
    /// `None` if no cluster has any nodes left.
    pub cluster: Option<ClusterId>,
    pub hue: u16,
    pub says: String,
    /// The votes or acknowledgements that the cluster is waiting for.
    pub counting: Vec<Tally>,
    /// What an election needs, and which nodes are running.
    pub election: Vec<Tally>,
    /// What a commit needs, and which nodes are running.
    pub commit: Vec<Tally>,
    /// The nodes that are running.
    pub up: NodeSet,
    /// What a commit needs before the current reconfiguration, and what an election needs after it.
    pub change: Option<(Quorum, Quorum)>,
    /// The number of members, for the quorum calculator.
    pub members: usize,
}

impl Quorums {
    /// The quorums of the selected cluster, or else of the busiest one.
    pub fn of(session: &Session) -> Self {
        match chosen(session).or_else(|| busiest(&Facts::of(session.world()))) {
            Some(cluster) => Self::of_cluster(cluster, session),
            None => Self::without_cluster(),
        }
    }

    fn without_cluster() -> Self {
        Self { says: t!("No cluster has any nodes left.").to_owned(), members: 3, ..Self::default() }
    }

    pub fn of_cluster(cluster: ClusterId, session: &Session) -> Self {
        let world = session.world();
        let Some(view) = world.cluster(cluster) else { return Self::without_cluster() };
        let waiting = waiting_for(world, view.cluster);
        let speaks = view.leader.or_else(|| view.nodes.first());
        let node = speaks.and_then(|id| world.server(id)).map(Server::node_or_disk);
        let up: NodeSet = world.servers().filter(|server| server.is_up()).map(Server::id).collect();
        let running = |quorum: &Quorum| {
            let tally = |count: &Count| Tally { of: count.of.clone(), have: up.clone(), need: count.need };
            quorum.0.iter().map(tally).collect()
        };
        let config = &view.configuration;
        let leader = speaks.unwrap_or(NodeId(0));
        Self {
            cluster: Some(view.cluster),
            hue: session.hue_of(view.cluster),
            says: says(view.cluster, config, waiting.as_ref(), session.names()),
            counting: waiting.map_or_else(Vec::new, |waiting| waiting.tallies),
            election: running(&config.election_quorum()),
            commit: running(&config.commit_quorum(leader)),
            change: node.and_then(change),
            members: config.members.len(),
            up,
        }
    }
}

/// The cluster of the selected item.
fn chosen(session: &Session) -> Option<ClusterId> {
    let world = session.world();
    match session.selected_on_stage()? {
        Selection::Cluster(cluster) => Some(cluster),
        Selection::Node(node) => world.server(node)?.node_or_disk().cluster(),
        _ => None,
    }
    .filter(|&cluster| world.cluster(cluster).is_some())
}

/// The first cluster that is waiting for responses, or else the first that is waiting for anything, or else
/// the first.
fn busiest(facts: &Facts) -> Option<ClusterId> {
    let rank = |id: ClusterId| match waiting_for(facts.world, id) {
        Some(waiting) if !waiting.tallies.is_empty() => 0,
        Some(_) => 1,
        None => 2,
    };
    facts.clusters.iter().map(|cluster| cluster.id).min_by_key(|&id| rank(id))
}

fn says(cluster: ClusterId, config: &Configuration, waiting: Option<&Waiting>, names: &NodeNames) -> String {
    let stage = stage(&config.stage, names).map(|stage| t!("{cluster} is {stage}", cluster, stage));
    let waiting = waiting.map(|waiting| waiting.text.clone());
    match (stage, waiting) {
        (None, None) => t!("{cluster} is idle: no votes are pending", cluster),
        (Some(stage), None) => stage,
        (None, Some(waiting)) => with_colon(cluster, waiting),
        (Some(stage), Some(waiting)) => format!("{stage}{}{waiting}", signs().semicolon),
    }
}

/// The reconfiguration in a node's log: from its committed configuration to the latest one.
fn change(node: &Node) -> Option<(Quorum, Quorum)> {
    let (old, new) = (node.committed_configuration(), node.configuration());
    if old == new && matches!(new.stage, Stage::Stable | Stage::MergePrepared(_) | Stage::MergeLeaving(_)) {
        return None;
    }
    Some((old.commit_quorum(node.id()), new.election_quorum()))
}
