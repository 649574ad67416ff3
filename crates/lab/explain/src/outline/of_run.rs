//! Fills the outline with the state of a run.

use crate::facts::{Facts, NodeFacts, Standing};
use crate::harm::HarmedEntry;
use crate::managing::Managing;
use crate::membership::Membership;
use crate::node_log::NodeLog;
use crate::promise::Forbidden;
use crate::words::environment::span;
use crate::words::lists::{all_of, duration};
use crate::words::papers::message_name;
use crate::words::reconfiguration::{config_letter, config_short};
use crate::words::{messages, placement, quorum, roles};
use recraft_i18n::punctuation::{paragraph, signs, with_brackets, with_colon, with_full_stop};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::keys::Key;
use recraft_protocol::log::Entry;
use recraft_protocol::settings::Reads;
use recraft_protocol::table::Table;
use recraft_protocol::types::{Index, NodeId};
use recraft_sim::flight::{Cargo, Flight};
use recraft_sim::hash::stable_hash;
use recraft_sim::placement::Clients;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

use super::{ClientItem, ClusterItem, Disk, NodeItem, Outline, Progress};

/// More entries would take too long to read out. The stage shows fewer.
const ENTRIES_MAX: Index = 12;

/// What the stage does. The outline follows it.
#[derive(Clone, Copy, Debug)]
pub struct OnStage {
    /// While time passes, the outline leaves out what changes too fast to read.
    pub is_moving: bool,
    pub shows_quorum: bool,
}

impl Outline {
    /// `asked` are the keys whose values the stage shows.
    #[must_use]
    pub fn of_run<'a>(world: &World, facts: &Facts<'a>, asked: &[&'a Key], stage: OnStage) -> Self {
        let OnStage { is_moving, shows_quorum } = stage;
        let harm = facts.harmed_entries();
        let membership = facts.membership();
        let item = |id: NodeId| {
            let own = facts.node(id)?;
            let mut item = node(world, facts, asked, &harm, own, is_moving)?;
            item.details.extend(island(facts, own, &membership));
            // Its island already says it of a node that does not know.
            if own.standing == Standing::Spare && membership.get(&id).is_none() && facts.was_removed(id) {
                item.role = t!("removed");
            }
            Some(item)
        };
        let cluster = |view: ClusterView| {
            let nodes = view.nodes.iter().filter_map(item).collect();
            let quorum = if shows_quorum { quorum::with_names(world, view.cluster) } else { Vec::new() };
            ClusterItem { view, nodes, quorum }
        };
        let messages = world.flights().map(|flight| (flight.id, message(flight, None, world.names())));
        let spares = world.servers().filter(|server| server.node_or_disk().cluster().is_none());
        let managing = Managing::of(world);
        Self {
            manager: (managing != Managing::Idle).then(|| managing.headline()),
            clusters: world.clusters().into_iter().map(cluster).collect(),
            spares: spares.map(Server::id).filter_map(item).collect(),
            others: Vec::new(),
            clients: clients(facts, is_moving),
            flights: Some(world.flights().count()),
            messages: if is_moving { Vec::new() } else { messages.collect() },
            alone: None,
            has_inspector: true,
        }
    }

    /// Gives the listed messages their names from the papers, as the stage of the Sandbox does.
    pub fn name_messages(&mut self, world: &World) {
        for ((_, text), flight) in self.messages.iter_mut().zip(world.flights()) {
            if let Cargo::Message(sent) = &flight.cargo {
                *text = message(flight, Some(message_name(&sent.body)), world.names());
            }
        }
    }
}

fn node<'a>(
    world: &World,
    facts: &Facts<'a>,
    asked: &[&'a Key],
    harm: &[HarmedEntry],
    node: &NodeFacts<'a>,
    is_moving: bool,
) -> Option<NodeItem> {
    let mut details = data(facts, asked, node);
    details.extend(harm.iter().filter_map(|harmed| harmed.words(node.id)));
    if node.stopped {
        details.push(t!("stopped by the manager").into());
    }
    if let Some(forbidden) = Forbidden::of(world).filter(|forbidden| forbidden.leader == node.id) {
        details.push(forbidden.words.into());
    }
    details.extend(connections(facts, node));
    if let Some(region) = world.environment().region_of(node.id) {
        details.push(t!("in the region {name}", name = region.name));
    }
    if let Some(write) = world.environment().disks.get(&node.id) {
        details.push(t!("disk: {time}", time = span(*write)));
    }
    details.extend(waits(facts, node, is_moving));
    let mut progress = None;
    // Under load, logs change too fast to read.
    if !is_moving || world.load().clients == 0 {
        progress = Some(Progress { commit: node.commit, log: fingerprint(&NodeLog::of(node.disk)) });
        details.extend(log(facts, node));
        details.extend(commits(facts, node));
    }
    Some(NodeItem {
        id: node.id,
        name: facts.names.of(node.id),
        role: roles::title_of(world.server(node.id)?, world),
        term: Some(node.at.term.to_string()),
        details,
        disk: Some(Disk { cluster: node.cluster, epoch: node.at.epoch, progress }),
    })
}

/// What the island of a node says: it belongs somewhere else than it believes.
fn island(facts: &Facts, node: &NodeFacts, membership: &Membership) -> Option<String> {
    let own = node.cluster?;
    match membership.get(&node.id) {
        None => Some(t!("does not know that it is no longer a member").into()),
        Some(&cluster) if cluster == own => None,
        Some(&cluster) if facts.is_end_disputed(cluster) => {
            Some(t!("believes that {cluster} has ended, but other nodes disagree", cluster))
        }
        Some(&cluster) => Some(t!("does not know yet that it belongs to {cluster}", cluster)),
    }
}

/// What the user's clients say, and where clients are placed.
fn clients(facts: &Facts, is_moving: bool) -> Vec<ClientItem> {
    let world = facts.world;
    let mut sentences: Table<Clients, Vec<String>> = Table::new();
    for mut says in facts.says() {
        if is_moving {
            // A counter would change too fast to read.
            says.waited_us = None;
        }
        sentences.or_default(Clients::One(says.client)).push(says.words());
    }
    let members = |clients: Clients| {
        world
            .clients()
            .map(|view| view.client)
            .filter(move |&client| world.placements().group_of(client) == clients)
    };
    for (clients, node) in world.placements().iter().filter(|(clients, _)| members(*clients).next().is_some())
    {
        let own = sentences.or_default(clients);
        own.push(placement::beside(clients, node, facts.names));
        if let Some(leader) = members(clients).find_map(|client| world.leader_out_of_reach(client)) {
            own.push(with_full_stop(&placement::cut_off(clients, leader, facts.names)));
        }
    }
    let item = |(clients, sentences): (Clients, Vec<String>)| {
        let id = match clients {
            Clients::One(client) => Some(client),
            Clients::Load => members(clients).next(),
        };
        ClientItem { id, text: paragraph(&sentences) }
    };
    sentences.into_iter().map(item).collect()
}

/// What a node has, lacks and has lost of the keys that clients asked for.
#[must_use]
pub fn data<'a>(facts: &Facts<'a>, asked: &[&'a Key], node: &NodeFacts<'a>) -> Vec<String> {
    let held = facts.held(node, asked);
    let mut details: Vec<String> = held.iter().map(|(key, held)| held.words(key)).collect();
    let more = facts.held_besides(node, asked, &held);
    if more > 0 {
        details.push(tn!(more, "{count} more value", "{count} more values"));
    }
    if node.cluster.is_none()
        && !node.is_learner
        && let Some(cluster) = facts.seat(node)
    {
        details.push(t!("counts as a member of {cluster}, but has no data", cluster));
    }
    details
}

/// What is committed, and how much of this a node knows.
fn commits(facts: &Facts, node: &NodeFacts) -> Vec<String> {
    let mut details = Vec::new();
    let index = node.cluster.map_or(0, |cluster| facts.committed_up_to(cluster));
    if index > node.commit {
        details.push(t!("the committed entries end at {index}", index));
    }
    details.push(match node.standing {
        Standing::Down => t!("commit index unknown while it is down").into(),
        _ => t!("committed up to {commit}", commit = node.commit),
    });
    details
}

fn message(flight: &Flight, name: Option<String>, names: &NodeNames) -> String {
    let Flight { id, from, to, cargo, .. } = flight;
    let content = messages::content(cargo, *from, *to, names);
    let text = match cargo {
        Cargo::Message(_) => {
            t!(
                "{from} to {to}: {content}",
                from = messages::end(*from, names),
                to = messages::end(*to, names),
                content
            )
        }
        _ => content,
    };
    let text = match name {
        Some(name) => [name, text].join(signs().list),
        None => text,
    };
    let text = if flight.is_copy { t!("{text} (a copy)", text) } else { text };
    if flight.is_held() { t!("{id}, held: {text}", id, text) } else { with_colon(id, text) }
}

/// The leader that a node follows or the votes that it has, and the nodes that its messages do not reach.
fn connections(facts: &Facts, node: &NodeFacts) -> impl Iterator<Item = String> {
    let names = facts.names;
    let role = match &node.standing {
        Standing::Follower { leader: Some(leader) } => {
            Some(t!("follows {leader}", leader = names.of(leader)))
        }
        Standing::Candidate { votes, quorum } if quorum.0.len() > 1 => Some(t!(
            "has votes from {votes}, and needs {quorum}",
            votes = all_of(names.each(votes.iter())),
            quorum = crate::words::lists::quorum(quorum, names)
        )),
        Standing::Candidate { votes, quorum } => Some(t!(
            "has votes from {votes}, and needs {more} more",
            votes = all_of(names.each(votes.iter())),
            more = quorum.missing(votes)
        )),
        _ => None,
    };
    let others = facts.nodes.iter().map(|other| other.id);
    let (both, one): (Vec<NodeId>, Vec<NodeId>) = others
        .filter(|&other| !facts.reaches(node.id, other))
        .partition(|&other| !facts.reaches(other, node.id));
    let both = (!both.is_empty()).then(|| t!("cut off from {nodes}", nodes = all_of(names.each(both))));
    let one =
        (!one.is_empty()).then(|| t!("its messages do not reach {nodes}", nodes = all_of(names.each(one))));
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
        Some(config) => match config_letter(config) {
            // Captions use the letter, and events the name.
            Some(letter) => {
                with_brackets(entry.id.at.term, format!("{letter}{}{}", signs().comma, config_short(config)))
            }
            None => with_brackets(entry.id.at.term, config_short(config)),
        },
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

/// Equal for equal logs, and almost certainly different for different ones. It covers only the last entries. The Log
/// Matching Property makes this enough, unless a deliberate mistake breaks it.
fn fingerprint(log: &NodeLog<'_>) -> String {
    const COVERED: Index = 32;
    let indexes = log.first().max((log.last() + 1).saturating_sub(COVERED))..=log.last();
    let entries: Vec<_> = indexes.filter_map(|index| Some(log.at(index)?.entry)).collect();
    format!("{}:{:016x}", log.last(), stable_hash(&entries))
}
