//! A way through a small world. You can read it, or play it in the simulated world.

use std::fmt;

use recraft_protocol::io::{AdminRequest, Timer};
use recraft_protocol::machine;
use recraft_protocol::message::{Body, Message};
use recraft_protocol::types::NodeId;
use recraft_sim::command::{Command, Part, TimedCommand};
use recraft_sim::flight::{Cargo, Endpoint, FlightId};
use recraft_sim::run::Run;
use recraft_sim::world::World;

use crate::exhaustive::model::{Breach, Step};
use crate::exhaustive::search::{Search, Way};

use super::{Act, Recraft};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Deliver(Message),
    Lose(Message),
    /// From now on, there are two copies of the message.
    Duplicate(Message),
    Timeout(NodeId, Timer),
    Crash(NodeId),
    Restart(NodeId),
    /// A client sends a command to a node.
    Command(NodeId, machine::Command),
    /// An administrator sends a request to a node.
    Request(NodeId, AdminRequest),
}

/// A way through a small world.
#[derive(Clone, Debug)]
pub struct Trace {
    /// The steps of the opening. They are the same for all ways.
    pub opening: Vec<Action>,
    pub actions: Vec<Action>,
    /// The violation at the end of the way.
    pub breach: Breach,
}

impl Search<Recraft> {
    /// A shortest way to the violation that was found, or `None`.
    #[must_use]
    pub fn found(&mut self) -> Option<Trace> {
        let (steps, breach) = self.breach()?;
        Some(self.model().trace(steps, breach))
    }
}

impl Recraft {
    /// Translates a way of the search into steps of the protocol.
    pub(in crate::exhaustive) fn trace(&self, way: Way<Self>, breach: Breach) -> Trace {
        let mut opening = Vec::new();
        self.open(|action| opening.push(action));
        let actions = ask_early(way.into_iter().map(|step| self.action(step)).collect());
        Trace { opening, actions, breach }
    }

    fn action(&self, step: Step<Message, Act>) -> Action {
        match step {
            Step::Deliver(message) => Action::Deliver(message),
            Step::Lose(message) => Action::Lose(message),
            Step::Duplicate(message) => Action::Duplicate(message),
            Step::Act(place, act) => {
                let node = self.nodes[place];
                match act {
                    Act::Timeout(timer) => Action::Timeout(node, timer),
                    Act::Crash => Action::Crash(node),
                    Act::Restart => Action::Restart(node),
                    Act::Command(nth) => Action::Command(node, self.scope.commands[nth].clone()),
                    Act::Request(nth) => Action::Request(node, self.scope.requests[nth].request.clone()),
                }
            }
        }
    }
}

impl Action {
    /// The node to which it happens, or `None` if it happens to a message on its way.
    const fn node(&self) -> Option<NodeId> {
        match self {
            Self::Deliver(message) => Some(message.to),
            Self::Lose(_) | Self::Duplicate(_) => None,
            Self::Timeout(node, _)
            | Self::Crash(node)
            | Self::Restart(node)
            | Self::Command(node, _)
            | Self::Request(node, _) => Some(*node),
        }
    }
}

/// Moves the requests of administrators as early as possible: right after the previous step of the same node.
/// The requests keep their order. This does not change the result, because the order of steps of different
/// nodes does not matter. It is necessary because in the simulated world, administrators only ask the present
/// leader. So they must ask an old leader before there is a new one.
fn ask_early(mut actions: Vec<Action>) -> Vec<Action> {
    let mut asked = 0;
    for nth in 0..actions.len() {
        let Action::Request(node, _) = actions[nth] else { continue };
        let before = actions[..nth].iter().rposition(|action| action.node() == Some(node));
        let place = before.map_or(0, |before| before + 1).max(asked);
        let request = actions.remove(nth);
        actions.insert(place, request);
        asked = place + 1;
    }
    actions
}

impl Trace {
    /// The same way as a run of the simulated world. The world is held, and each step is a command, so you
    /// can watch, save and share the run. After the last step, the world is released. The checks of the
    /// simulated world may find the violation a little later than the search. `None` if the simulated world cannot follow this way, because its
    /// administrators would ask another leader.
    #[must_use]
    pub fn run(&self, scope: &super::Scope) -> Option<Run> {
        let mut world = World::new(scope.setup.clone());
        let mut run = Run::new(scope.setup.clone());
        // Longer than the latency of any message, so that each delivered message and each request has arrived.
        let pause_us = 2 * scope.setup.network.latency.max_us;
        give(&mut world, &mut run, Command::Hold)?;
        for (nth, action) in self.opening.iter().chain(&self.actions).enumerate() {
            if let Action::Command(node, asked) = action {
                let later = self.opening.iter().chain(&self.actions).skip(nth + 1);
                ask(&mut world, &mut run, *node, asked, later.filter(|other| *other == action).count())?;
            } else {
                let command = command(&world, action)?;
                give(&mut world, &mut run, command)?;
            }
            world.run_until(world.now_us() + pause_us);
        }
        run.commands.push(TimedCommand { at_us: world.now_us(), command: Command::Release });
        Some(run)
    }
}

fn give(world: &mut World, run: &mut Run, command: Command) -> Option<()> {
    run.commands.push(TimedCommand { at_us: world.now_us(), command: command.clone() });
    world.command(command).ok()
}

/// Sends a client's request to a node. If the way repeats this request later, this function duplicates it now
/// and holds the copies. A client of the simulated world repeats a request only after a fixed time, and the
/// way may need the copy earlier.
fn ask(
    world: &mut World,
    run: &mut Run,
    node: NodeId,
    command: &machine::Command,
    again: usize,
) -> Option<()> {
    let on_its_way = |world: &World, held| {
        let (from, to) = (Endpoint::Client(command.client), Endpoint::Node(node));
        let same = |cargo: &Cargo| matches!(cargo, Cargo::Request(other) if other == command);
        let mut flights = world.flights().rev().filter(|flight| (flight.from, flight.to) == (from, to));
        flights.find(|flight| flight.is_held() == held && same(&flight.cargo)).map(|flight| flight.id)
    };
    if let Some(copy) = on_its_way(world, true) {
        return give(world, run, Command::Deliver { flight: copy, up_to: None });
    }
    let client = command.client;
    let operation = command.operation.clone();
    give(world, run, Command::RequestAt { client, node, operation })?;
    let flight = on_its_way(world, false)?; // The request has the same number as the command.
    for _ in 0..again {
        give(world, run, Command::Duplicate { flight })?;
        give(world, run, Command::Catch { flight: on_its_way(world, false)? })?;
    }
    Some(())
}

fn command(world: &World, action: &Action) -> Option<Command> {
    Some(match action {
        Action::Deliver(message) => Command::Deliver { flight: flight(world, message)?, up_to: None },
        Action::Lose(message) => Command::Drop { flight: flight(world, message)? },
        Action::Duplicate(message) => Command::Duplicate { flight: flight(world, message)? },
        Action::Timeout(node, timer) => Command::FireTimer { node: *node, timer: *timer },
        Action::Crash(node) => Command::Crash { node: *node },
        Action::Restart(node) => Command::Restart { node: *node },
        Action::Command(..) => return None, // This needs several commands.
        Action::Request(node, request) => administrators(world, *node, request)?,
    })
}

fn administrators(world: &World, node: NodeId, request: &AdminRequest) -> Option<Command> {
    let cluster = world.server(node)?.node()?.cluster()?;
    world.cluster(cluster).filter(|view| view.leader == Some(node))?;
    Some(match request {
        AdminRequest::ChangeMembers { add, remove } => {
            Command::ChangeMembers { cluster, add: add.clone(), remove: remove.clone() }
        }
        AdminRequest::Split { subs } => {
            let part = |sub: &recraft_protocol::config::SubCluster| Part {
                members: sub.members.clone(),
                ranges: sub.ranges.clone(),
            };
            Command::Split { cluster, into: subs.iter().map(part).collect() }
        }
        AdminRequest::Merge { others, members, .. } => Command::Merge {
            coordinator: cluster,
            others: others.iter().map(|contact| contact.cluster).collect(),
            members: members.clone(),
        },
        AdminRequest::CancelMerge { txid } => Command::CancelMerge { cluster, txid: *txid },
        AdminRequest::TransferLeadership { to } => Command::TransferLeadership { cluster, to: *to },
        AdminRequest::ChangeLearners { add, remove } => {
            Command::ChangeLearners { cluster, add: add.clone(), remove: remove.clone() }
        }
    })
}

/// The held message of the simulated world that is equal to `message`.
fn flight(world: &World, message: &Message) -> Option<FlightId> {
    let same = |cargo: &Cargo| matches!(cargo, Cargo::Message(other) if other == message);
    let (from, to) = (Endpoint::Node(message.from), Endpoint::Node(message.to));
    let mut held =
        world.flights().filter(|flight| flight.is_held() && (flight.from, flight.to) == (from, to));
    held.find(|flight| same(&flight.cargo)).map(|flight| flight.id)
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Deliver(message) => write!(f, "{} takes in {}", message.to, ShortMessage(message)),
            Self::Lose(message) => write!(f, "lost: {} to {}", ShortMessage(message), message.to),
            Self::Duplicate(message) => write!(f, "doubled: {} to {}", ShortMessage(message), message.to),
            Self::Timeout(node, timer) => write!(f, "{node}'s {timer} timer runs out"),
            Self::Crash(node) => write!(f, "{node} crashes"),
            Self::Restart(node) => write!(f, "{node} comes back"),
            Self::Command(node, command) => {
                write!(f, "{} asks {node}: {}", command.client, command.operation)
            }
            Self::Request(node, request) => write!(f, "{node} is asked: {}", requested(request)),
        }
    }
}

fn requested(request: &AdminRequest) -> String {
    let named = |verb: &str, nodes: &recraft_protocol::types::NodeSet| {
        if nodes.is_empty() { String::new() } else { format!("{verb} {nodes}") }
    };
    match request {
        AdminRequest::ChangeMembers { add, remove } => {
            [named("add", add), named("remove", remove)].join(" ").trim().to_owned()
        }
        AdminRequest::Split { subs } => {
            let parts: Vec<String> =
                subs.iter().map(|sub| format!("{} ({})", sub.cluster, sub.members)).collect();
            format!("split into {}", parts.join(" and "))
        }
        AdminRequest::Merge { into, others, .. } => {
            let others: Vec<String> = others.iter().map(|contact| contact.cluster.to_string()).collect();
            format!("merge with {} into {into}", others.join(", "))
        }
        AdminRequest::CancelMerge { txid } => format!("cancel {txid}"),
        AdminRequest::TransferLeadership { to } => format!("hand over to {to}"),
        AdminRequest::ChangeLearners { add, remove } => {
            [named("add learners", add), named("remove learners", remove)].join(" ").trim().to_owned()
        }
    }
}

/// Displays a message in a few words.
struct ShortMessage<'a>(&'a Message);

impl fmt::Display for ShortMessage<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Message { from, cluster, at, body, .. } = self.0;
        match body {
            Body::RequestVote { last, .. } => write!(f, "RequestVote (log up to {last})")?,
            Body::Append { previous, entries, commit, .. } => {
                let entries: Vec<String> = entries.iter().map(|entry| entry.id.to_string()).collect();
                let entries = if entries.is_empty() { "nothing".into() } else { entries.join(", ") };
                write!(f, "Append ({entries} after {previous}, commit {commit})")?;
            }
            Body::AppendAccepted { matched, .. } => write!(f, "AppendAccepted (up to {matched})")?,
            Body::NotifyCommit { cluster, boundary } => {
                write!(f, "NotifyCommit ({cluster} ended at {boundary})")?;
            }
            Body::PullLog { cluster, from, .. } => write!(f, "PullLog (of {cluster} from {from})")?,
            Body::MergeVote { txid, cluster, .. } => write!(f, "MergeVote ({txid}, {cluster})")?,
            other => f.write_str(other.name())?,
        }
        write!(f, " from {from}")?;
        if let Some(cluster) = cluster {
            write!(f, " of {cluster}")?;
        }
        write!(f, " at {at}")
    }
}

impl fmt::Display for Trace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.opening.is_empty() {
            writeln!(f, "  (an opening of {} steps)", self.opening.len())?;
        }
        for (nth, action) in self.actions.iter().enumerate() {
            writeln!(f, "{:>3}. {action}", nth + 1)?;
        }
        let Breach { property, detail } = &self.breach;
        writeln!(f, "     {property:?}: {detail}")
    }
}
