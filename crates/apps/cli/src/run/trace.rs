//! Writes a run as a trace in the common format, like the log of any other Raft cluster. See
//! [`recraft_trace::format`].

use std::sync::Arc;

use recraft_protocol::config::{Configuration, Stage};
use recraft_protocol::io::ClientResult;
use recraft_protocol::log::{self, Log, Payload};
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::message::{Body, Candidacy, Message};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::Observation;
use recraft_protocol::quorum::majority;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, EpochTerm, LogId, NodeId, NodeSet};
use recraft_sim::event::{Event, What};
use recraft_sim::flight::{Cargo, Endpoint, FlightId};
use recraft_sim::run::Run;
use recraft_sim::traffic::{End, Sent};
use recraft_sim::world::World;
use recraft_trace::event::{self, Entry, Position, Term};
use recraft_trace::format::{Config, EventKind, EventRecord, Header, VERSION};

/// Plays a run up to `until_us`, and writes everything that happens.
pub(super) fn trace(run: &Run, until_us: u64) -> String {
    let mut world = World::new(run.setup.clone());
    let mut writer = Writer::new(&world);
    writer.look(&world);
    for timed in run.commands.iter().filter(|timed| timed.at_us <= until_us) {
        writer.record_until(&mut world, timed.at_us);
        let _ = world.command(timed.command.clone());
        writer.look(&world);
    }
    writer.record_until(&mut world, until_us);
    writer.out
}

/// The state of a node in the last line about it.
#[derive(Clone, Debug, PartialEq)]
struct WrittenState {
    up: bool,
    cluster: String,
    role: event::Role,
    at: EpochTerm,
    vote: Option<NodeId>,
    commit: u64,
    config: Option<Config>,
}

struct Writer {
    out: String,
    now_us: u64,
    written: Table<NodeId, (WrittenState, Log)>,
    /// The numbers of the last event and the last message that were written.
    seen: (u64, u64),
    /// The messages that have neither arrived nor been dropped.
    flying: Vec<FlightId>,
    /// The node to which each client sent its last request.
    asked: Table<ClientId, NodeId>,
}

impl Writer {
    fn new(world: &World) -> Self {
        let nodes = world.everyone().iter().map(name).collect();
        let header = Header { version: VERSION, nodes, unit: "us", complete: true, ..Header::default() };
        let out = serde_json::to_string(&header).unwrap_or_default() + "\n";
        Self { out, now_us: 0, written: Table::new(), seen: (0, 0), flying: Vec::new(), asked: Table::new() }
    }

    fn record_until(&mut self, world: &mut World, until_us: u64) {
        while world.next_event_us().is_some_and(|due_us| due_us <= until_us) {
            world.step();
            self.look(world);
        }
        world.run_until(until_us);
    }

    fn write(&mut self, mut line: EventRecord) {
        line.t = Some(self.now_us);
        self.out.push_str(&serde_json::to_string(&line).unwrap_or_default());
        self.out.push('\n');
    }

    /// Writes what has happened since the last call. The order is: received messages, changes of nodes, sent
    /// messages.
    fn look(&mut self, world: &World) {
        self.now_us = world.now_us();
        let events: Vec<&Event> = world.events_since(self.seen.0).collect();
        self.seen.0 = world.last_seq();
        events.iter().for_each(|event| self.before(event));
        let ended = |id: &FlightId| world.traffic().get(*id).is_none_or(|sent| sent.end.is_some());
        let (ended, flying): (Vec<_>, Vec<_>) = std::mem::take(&mut self.flying).into_iter().partition(ended);
        self.flying = flying;
        ended.iter().filter_map(|id| world.traffic().get(*id)).for_each(|sent| self.end(sent));
        for server in world.servers() {
            self.compare(server.node_or_disk(), server.is_up());
        }
        for number in self.seen.1 + 1..=world.messages_sent() {
            if let Some(sent) = world.traffic().get(FlightId(number)) {
                self.send(sent);
            }
        }
        self.seen.1 = world.messages_sent();
        events.iter().for_each(|event| self.client(event));
    }

    fn before(&mut self, event: &Event) {
        match event.what {
            What::Crashed { node } => self.write(EventRecord::new(name(node), EventKind::Crash)),
            What::Observed { node, observation: Observation::Restarted { .. } } => {
                self.write(EventRecord::new(name(node), EventKind::Restart));
            }
            _ => {}
        }
    }

    fn send(&mut self, sent: &Sent) {
        let (Endpoint::Node(from), Endpoint::Node(to), Cargo::Message(message)) =
            (sent.from, sent.to, &sent.cargo)
        else {
            return;
        };
        let mut line = EventRecord::new(name(from), EventKind::Send);
        line.id = Some(text(sent.id));
        line.to = Some(name(to));
        describe(message, &mut line);
        self.write(line);
        if sent.end.is_some() {
            self.end(sent);
        } else {
            self.flying.push(sent.id);
        }
    }

    fn end(&mut self, sent: &Sent) {
        let (Endpoint::Node(from), Endpoint::Node(to)) = (sent.from, sent.to) else { return };
        let mut line = match sent.end {
            Some(End::Arrived(_)) => EventRecord::new(name(to), EventKind::Receive),
            Some(End::Lost { .. }) => EventRecord::new(name(from), EventKind::Lose),
            None => return,
        };
        line.id = Some(text(sent.id));
        self.write(line);
    }

    /// Writes what has changed in a node.
    fn compare(&mut self, node: &Node, up: bool) {
        let now = WrittenState {
            up,
            cluster: node.cluster().map_or_else(|| "none".to_owned(), |cluster| cluster.to_string()),
            role: role(node),
            at: node.at(),
            vote: node.voted_for(),
            commit: node.commit(),
            config: config(node.configuration()),
        };
        let (before, log) = match self.written.get(&node.id()) {
            Some((written, log)) => (Some(written.clone()), log.clone()),
            None => (None, Log::default()),
        };
        let mut line = EventRecord::new(name(node.id()), EventKind::State);
        let logged = write_log(&log, node.log(), before.is_none(), &mut line);
        if before.as_ref() == Some(&now) && !logged || !up {
            return; // The data on the node's disk is written when the node restarts.
        }
        // After a restart, or in a new cluster or term, readers forget the other fields. So write all of
        // them.
        let old = before.filter(|old| (old.up, &old.cluster, old.at) == (up, &now.cluster, now.at));
        if old.is_none() {
            line.cluster = Some(text(&now.cluster));
            line.term = Some(term(now.at));
        }
        line.role = old.as_ref().is_none_or(|old| old.role != now.role).then_some(now.role);
        line.vote = old.as_ref().is_none_or(|old| old.vote != now.vote).then(|| now.vote.map(name));
        line.commit = old.as_ref().is_none_or(|old| old.commit != now.commit).then_some(now.commit);
        line.config = old.as_ref().is_none_or(|old| old.config != now.config).then(|| now.config.clone());
        self.write(line);
        self.written.insert(node.id(), (now, node.log().clone()));
    }

    fn client(&mut self, event: &Event) {
        match &event.what {
            What::ClientAsked { client, seq, operation, node, .. } => {
                self.asked.insert(*client, *node);
                let mut line = EventRecord::new(name(*node), EventKind::Request);
                line.client = Some(text(client));
                line.request = Some(text(seq));
                line.key = Some(text(operation.key()));
                let (op, value) = match operation {
                    Operation::Get { .. } => ("read", None),
                    Operation::Put { value, .. } => ("write", Some(value)),
                    Operation::Append { value, .. } => ("append", Some(value)),
                    Operation::Delete { .. } => ("delete", None),
                    Operation::CompareAndSet { value, .. } => ("compare-and-set", Some(value)),
                };
                line.op = Some(text(op));
                line.value = value.map(|value| Some(text(value)));
                self.write(line);
            }
            What::ClientAnswered { client, seq, result, .. } => {
                let Some(&node) = self.asked.get(client) else { return };
                let mut line = EventRecord::new(name(node), EventKind::Response);
                line.client = Some(text(client));
                line.request = Some(text(seq));
                line.ok = Some(false);
                if let ClientResult::Applied { response, .. } = result {
                    line.ok = Some(matches!(response, Response::Done | Response::Value(_)));
                    if let Response::Value(value) = response {
                        line.value = Some(value.as_ref().map(text));
                    }
                }
                self.write(line);
            }
            _ => {}
        }
    }
}

#[expect(clippy::needless_pass_by_value, reason = "callers have values and references")]
fn text(value: impl ToString) -> Arc<str> {
    value.to_string().into()
}

fn name(node: NodeId) -> Arc<str> {
    text(node)
}

fn term(at: EpochTerm) -> Term {
    Term { epoch: at.epoch, term: at.term.into() }
}

fn position(id: LogId) -> Position {
    Position { index: id.index, term: Some(term(id.at)) }
}

fn entry(entry: &log::Entry) -> Entry {
    let value = match &entry.payload {
        Payload::Noop => text("no-op"),
        Payload::Command(command) => text(&command.operation),
        Payload::Config(_) => text("configuration"),
    };
    Entry { index: entry.id.index, term: Some(term(entry.id.at)), value: Some(value) }
}

fn role(node: &Node) -> event::Role {
    match node.role() {
        Role::Spare => event::Role::NotMember,
        Role::Follower { .. } if node.configuration().learners.contains(node.id()) => event::Role::Learner,
        Role::Follower { .. } => event::Role::Follower,
        Role::PreCandidate { .. } => event::Role::PreCandidate,
        Role::Candidate { .. } => event::Role::Candidate,
        Role::Leader(_) => event::Role::Leader,
    }
}

/// The voters and learners. The format has no way to describe a cluster during a split.
fn config(config: &Configuration) -> Option<Config> {
    let names = |nodes: &NodeSet| nodes.iter().map(name).collect::<Vec<_>>();
    let (voters, outgoing) = match &config.stage {
        Stage::SplitEntering(_) | Stage::SplitLeaving(_) => return None,
        Stage::Joint { old, new } => (names(new), names(old)),
        _ => (names(&config.members), Vec::new()),
    };
    let quorum =
        Some(config.quorum).filter(|&quorum| outgoing.is_empty() && quorum != majority(voters.len()));
    Some(Config { voters, outgoing, learners: names(&config.learners), quorum })
}

/// Writes how a log has changed. Returns whether it has changed.
fn write_log(old: &Log, new: &Log, all: bool, line: &mut EventRecord) -> bool {
    if !all && old.base() == new.base() && old.last() == new.last() {
        return false;
    }
    let first = old.base().index.max(new.base().index);
    let end = old.last().index.min(new.last().index);
    let same = (first..=end).rev().find(|&index| old.id(index) == new.id(index)).unwrap_or(new.base().index);
    line.log = new.slice(same + 1, new.last().index).map(|one| entry(one)).collect();
    line.last = Some(position(new.last()));
    line.snapshot = Some(new.base()).filter(|base| *base != old.base()).map(position);
    true
}

fn describe(message: &Message, line: &mut EventRecord) {
    line.term = Some(term(message.at));
    let kind = match &message.body {
        Body::RequestVote { last, how } => {
            line.last = Some(position(*last));
            if *how == Candidacy::PreVote { "pre-vote" } else { "vote" }
        }
        Body::VoteGranted | Body::VoteRefused { .. } => {
            line.ok = Some(message.body == Body::VoteGranted);
            "vote-response"
        }
        Body::PreVoteGranted => {
            line.ok = Some(true);
            "pre-vote-response"
        }
        Body::Append { previous, entries, commit, .. } => {
            line.prev = Some(position(*previous));
            line.commit = Some(*commit);
            line.entries = Some(entries.iter().map(|one| entry(one)).collect());
            "append"
        }
        Body::AppendAccepted { matched, .. } => {
            line.ok = Some(true);
            line.matched = Some(*matched);
            "append-response"
        }
        Body::AppendRefused { .. } => {
            line.ok = Some(false);
            "append-response"
        }
        Body::InstallSnapshot { snapshot, .. } => {
            line.last = Some(position(snapshot.last));
            "snapshot"
        }
        Body::TimeoutNow => "timeout-now",
        Body::PullLog { .. }
        | Body::PulledLog { .. }
        | Body::PulledSnapshot { .. }
        | Body::PullUnknown { .. } => "pull",
        Body::Prepare2PC { .. }
        | Body::MergeVote { .. }
        | Body::Commit2PC { .. }
        | Body::Commit2PCAck { .. } => "merge",
        _ => "notice",
    };
    line.kind = Some(text(kind));
}
