//! The outline: the content of the stage in words, for screen readers. Browser tests read it, too.

use recraft_protocol::log::Entry;
use recraft_protocol::settings::Reads;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, Index, NodeId};
use recraft_sim::flight::{Cargo, Flight, FlightId};
use recraft_sim::hash::stable_hash;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;
use recraft_telling::data::Says;
use recraft_telling::facts::{Facts, NodeFacts, Standing};
use recraft_telling::node_log::NodeLog;
use recraft_telling::words::environment::span;
use recraft_telling::words::lists::{all_of, duration, missing};
use recraft_telling::words::reconfiguration::{config_short, stage};
use recraft_telling::words::turn::knowledge;
use recraft_telling::words::{messages, roles};
use recraft_words::t;

use crate::session::Session;
use crate::ui::words::keys;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outline {
    /// The clusters that have not ended, and ended clusters with lagging nodes.
    pub clusters: Vec<ClusterItem>,
    pub spares: Vec<NodeItem>,
    /// The user's clients, each with what it asked and got.
    pub clients: Vec<(ClientId, String)>,
    pub flights: usize,
    /// Each message in flight, with its text. Empty while time passes, because the list would change too fast
    /// to read.
    pub messages: Vec<(FlightId, String)>,
    /// The node that the user is, and what it knows. While they must decide, the outline has nothing else.
    pub alone: Option<(NodeId, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterItem {
    pub view: ClusterView,
    pub nodes: Vec<NodeItem>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeItem {
    pub id: NodeId,
    pub up: bool,
    pub role: &'static str,
    pub cluster: Option<ClusterId>,
    /// Its epoch and term.
    pub at: EpochTerm,
    /// What else the stage shows about it: its data, its connections, its timer and its log.
    pub details: Vec<String>,
    /// The highest index that it knows to be committed.
    pub commit: Index,
    /// A fingerprint of its log: equal for equal logs.
    pub log: String,
}

impl Outline {
    pub fn of(session: &Session) -> Self {
        let world = session.world();
        if let Some(server) = session.you().filter(|_| session.is_alone()).and_then(|you| world.server(you)) {
            let turn = world.next_turn(server.id());
            let known =
                knowledge(turn.as_ref().map_or(server.node_or_disk(), |turn| &turn.me), turn.as_ref());
            return Self { alone: Some((server.id(), known.join(" "))), ..Self::default() };
        }
        let facts = Facts::of(world);
        let asked = facts.asked_keys();
        let is_moving = session.playback().is_moving();
        // Under load, logs change too fast to read.
        let logs_race = is_moving && world.load().clients > 0;
        let item = |id: NodeId| {
            let node = facts.node(id)?;
            let held = facts.held(node, &asked);
            let mut details: Vec<String> = held.iter().map(|(key, held)| held.words(key)).collect();
            let more = facts.held_besides(node, &asked, &held);
            details.extend(
                (more > 0).then(|| recraft_words::tn!(more, "{count} more value", "{count} more values")),
            );
            let seat = facts.seat(node).filter(|_| node.cluster.is_none());
            details
                .extend(seat.map(|cluster| t!("counts as a member of {cluster}, but has no data", cluster)));
            let lost = facts.lost_writes(node).into_iter().map(|(operation, _)| operation);
            details.extend(lost.map(|operation| t!("its log no longer has “{operation}”", operation)));
            details.extend(connections(&facts, node));
            details.extend(
                world
                    .environment()
                    .region_of(id)
                    .map(|region| t!("in the region {name}", name = region.name)),
            );
            details.extend(
                world.environment().disks.get(&id).map(|write| t!("disk: {time}", time = span(*write))),
            );
            details.extend(waits(&facts, node, is_moving));
            if !logs_race {
                details.extend(log(&facts, node));
                let ever = node
                    .cluster
                    .map(|cluster| facts.committed_up_to(cluster))
                    .filter(|ever| *ever > node.commit);
                details.extend(ever.map(|index| t!("the committed entries end at {index}", index)));
                details.push(match node.standing {
                    Standing::Down => t!("commit index unknown while it is down").into(),
                    _ => t!("committed up to {commit}", commit = node.commit),
                });
            }
            Some(node_item(world.server(id)?, world, details))
        };
        // A counter would change too fast to read.
        let client = |says: Says| {
            let waited_us = says.waited_us.filter(|_| !is_moving);
            (says.client, Says { waited_us, ..says }.words())
        };
        let cluster = |view: ClusterView| {
            let nodes = view.nodes.iter().filter_map(item).collect();
            ClusterItem { view, nodes }
        };
        let messages = world.flights().map(|flight| (flight.id, message(flight)));
        Self {
            clusters: world.clusters().into_iter().map(cluster).collect(),
            spares: session.spares().iter().filter_map(item).collect(),
            clients: facts.says().into_iter().map(client).collect(),
            flights: world.flights().count(),
            messages: if is_moving { Vec::new() } else { messages.collect() },
            alone: None,
        }
    }
}

/// More entries would take too long to read out. The stage shows fewer.
const ENTRIES_MAX: Index = 12;

fn message(flight: &Flight) -> String {
    let Flight { id, from, to, cargo, .. } = flight;
    let content = messages::content(cargo, *from, *to);
    let text = match cargo {
        Cargo::Message(_) => {
            t!("{from} to {to}: {content}", from = messages::end(*from), to = messages::end(*to), content)
        }
        _ => content,
    };
    let text = if flight.is_copy { t!("{text} (a copy)", text) } else { text };
    if flight.is_held() { t!("{id}, held: {text}", id, text) } else { format!("{id}: {text}") }
}

/// The leader that a node follows or the votes that it has, and the nodes that its messages do not reach.
fn connections(facts: &Facts, node: &NodeFacts) -> impl Iterator<Item = String> {
    let role = match &node.standing {
        Standing::Follower { leader: Some(leader) } => Some(t!("follows {leader}", leader)),
        Standing::Candidate { votes, quorum } if quorum.0.len() > 1 => Some(t!(
            "has votes from {votes}, and needs {quorum}",
            votes = all_of(votes.iter()),
            quorum = recraft_telling::words::lists::quorum(quorum)
        )),
        Standing::Candidate { votes, quorum } => Some(t!(
            "has votes from {votes}, and needs {more} more",
            votes = all_of(votes.iter()),
            more = missing(quorum, votes)
        )),
        _ => None,
    };
    let others = facts.nodes.iter().map(|other| other.id);
    let (both, one): (Vec<NodeId>, Vec<NodeId>) = others
        .filter(|&other| !facts.reaches(node.id, other))
        .partition(|&other| !facts.reaches(other, node.id));
    let both = (!both.is_empty()).then(|| t!("cut off from {nodes}", nodes = all_of(both)));
    let one = (!one.is_empty()).then(|| t!("its messages do not reach {nodes}", nodes = all_of(one)));
    [role, both, one].into_iter().flatten()
}

fn waits(facts: &Facts, node: &NodeFacts, is_moving: bool) -> impl Iterator<Item = String> {
    let alarm = facts.alarmed.contains(node.id).then(|| t!("involved in a violation").to_owned());
    let pull = node.pulling.then(|| t!("pulls the entries that it missed").to_owned());
    let parts = node.parts.map(|(held, of)| t!("has {held} of {of} merge snapshots", held, of));
    let left = || duration(node.due_us.saturating_sub(facts.now_us));
    let timer = (node.timer.is_some() && !is_moving)
        .then(|| t!("its election timer runs out in {time}", time = left()));
    let has_lease =
        node.node.is_some_and(|node| node.settings().extensions.reads == Reads::Lease && node.has_lease());
    [alarm, pull, parts, has_lease.then(|| t!("has a lease").to_owned()), timer].into_iter().flatten()
}

/// The end of a log: the term of each entry, and the name of each configuration.
fn log(facts: &Facts, node: &NodeFacts) -> impl Iterator<Item = String> {
    let last = node.log.last().index;
    let indexes = last.saturating_sub(ENTRIES_MAX) + 1..=last;
    let entries: Vec<&Entry> = indexes.filter_map(|index| facts.entry(node, index)).collect();
    let first = entries.first().map_or(last + 1, |entry| entry.id.index);
    let is_compacted = first > 1 && facts.entry(node, first - 1).is_none();
    let snapshot = is_compacted.then(|| t!("snapshot up to entry {index}", index = first - 1));
    let term = |entry: &&Entry| match entry.config() {
        Some(config) => format!("{} ({})", entry.id.at.term, config_short(config)),
        None => entry.id.at.term.to_string(),
    };
    let terms = entries.iter().map(term).collect::<Vec<_>>().join(" ");
    let terms = match entries.len() {
        0 => (!is_compacted).then(|| t!("empty log").to_owned()),
        1 => Some(t!("term of entry {index}: {terms}", index = last, terms)),
        _ => Some(t!("terms of entries {first} to {last}: {terms}", first, last, terms)),
    };
    [snapshot, terms].into_iter().flatten()
}

fn node_item(server: &Server, world: &World, details: Vec<String>) -> NodeItem {
    let node = server.node_or_disk();
    NodeItem {
        id: server.id(),
        up: server.is_up(),
        role: roles::title_of(server, world),
        cluster: node.cluster(),
        at: node.at(),
        details,
        commit: node.commit(),
        log: fingerprint(&NodeLog::of(node.durable())),
    }
}

/// Equal for equal logs, and almost certainly different for different ones. It covers only the last entries. The Log
/// Matching Property makes this enough, unless a deliberate mistake breaks it.
fn fingerprint(log: &NodeLog<'_>) -> String {
    const COVERED: Index = 32;
    let indexes = log.first().max((log.last() + 1).saturating_sub(COVERED))..=log.last();
    let entries: Vec<_> = indexes.filter_map(|index| Some(log.at(index)?.entry)).collect();
    format!("{}:{:016x}", log.last(), stable_hash(&entries))
}

impl ClusterItem {
    /// The cluster in one line, for example "c2: epoch 1, members n1, n2, n3, leader n1".
    pub fn line(&self) -> String {
        let view = &self.view;
        let leader = match view.leader {
            Some(leader) => t!("leader {leader}", leader),
            None => t!("no leader").to_owned(),
        };
        let mut line = t!(
            "{cluster}: epoch {epoch}, members {members}, {leader}",
            cluster = view.cluster,
            epoch = view.epoch,
            members = view.configuration.members,
            leader
        );
        let ended = view.ended.then(|| t!("ended").to_owned());
        let keys = (view.epoch > 0).then(|| keys(view.ranges()));
        for more in ended.into_iter().chain(keys).chain(stage(view.stage())) {
            line.push_str(", ");
            line.push_str(&more);
        }
        line
    }
}

impl NodeItem {
    /// The node in one line, for example "n1, leader, epoch 0, term 2, terms of entries 1 to 3: 1 2 2; committed up to 3".
    pub fn line(&self) -> String {
        let (EpochTerm { epoch, term }, node, role) = (self.at, self.id, self.role);
        if self.cluster.is_none() {
            return format!("{node}, {role}");
        }
        let known = self.details.join("; ");
        let line = t!("{node}, {role}, epoch {epoch}, term {term}, {known}", node, role, epoch, term, known);
        line.trim_end_matches(", ").into()
    }
}
