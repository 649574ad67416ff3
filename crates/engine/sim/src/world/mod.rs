//! The world: everything that a run consists of. It moves from one step to the next.
//!
//! The world has its own clock, in microseconds. The clock moves only when something happens, or when the
//! caller moves it. All random decisions come from the [seed](crate::chance), and every collection has a fixed
//! order. So the same setup and the same timed commands always give the same run, bit for bit, on any
//! machine.
//!
//! A node handles each input in one step. It stores what it must keep before its messages leave. Messages,
//! timers and responses go into the queue, and observations become [events](crate::event). Then the
//! [checks](crate::checker) look at the node.

mod admin;
mod clients;
mod clock;
mod clone;
mod commands;
mod commit;
mod disk;
mod disk_faults;
mod earlier;
mod environment;
mod follow;
mod hashes;
mod hold;
mod manager;
mod notes;
mod pause;
mod placement;
mod preconditions;
mod reach;
mod recovery;
mod recovery_plans;
mod right_step;
mod traffic;
mod turns;

use std::sync::Arc;

use recraft_checks::Checker;
use recraft_checks::lineage::Lineage;
use recraft_checks::shared_vec::SharedVec;
use recraft_i18n::NodeNames;
use recraft_protocol::config::Configuration;
use recraft_protocol::io::{Input, Output};
use recraft_protocol::mistakes::AnyMistake;
use recraft_protocol::node::Node;
use recraft_protocol::rules::NoAnswer;
use recraft_protocol::settings::Settings;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_rules::ChangedRules;
use recraft_rules::book::Protocol;

use crate::ballot::Ballots;
use crate::baseline::Manager;
use crate::chance::Dice;
use crate::client::{Client, ClientView, Directories, Proposed};
use crate::command::Command;
use crate::environment::Environment;
use crate::event::{Event, RunRules, What};
use crate::flight::{Endpoint, Fate, Flight, FlightId};
use crate::network::{Flights, Network};
use crate::order::Order;
use crate::queue::{Happening, Queue};
use crate::requests::Requests;
use crate::server::Server;
use crate::servers::Servers;
use crate::setup::{NetworkSetup, Setup};
use crate::stage;
use crate::statistics::Statistics;
use crate::steps::Steps;
use crate::traffic::Traffic;

/// The world keeps at least this many events. It may forget older ones.
pub const EVENTS_KEPT: usize = 20_000;
/// About how many entries a node applies in the time of one step.
const APPLIED_LIKE_A_HAPPENING: u64 = 8;
pub const MAX_NODES: u32 = 100;
pub use clock::USUAL_PPM;
pub use disk_faults::losable_entries;
pub use reach::TOTAL_LOSS_PPM;

/// How many clients send requests all the time, and how often.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Load {
    pub clients: u32,
    /// How long each client waits between a response and its next request, in microseconds.
    pub pause_us: u64,
}

#[derive(Debug)]
pub struct World {
    setup: Arc<Setup>,
    settings: Settings,
    now_us: u64,
    dice: Dice,
    queue: Queue,
    servers: Servers,
    network: Network,
    flights: Flights,
    clients: Table<ClientId, Client>,
    directories: Directories,
    manager: Manager,
    load: Load,
    /// The timers that wait while the world is held.
    held: Option<hold::Held>,
    /// The inputs that wait for each paused process.
    paused: Table<NodeId, Vec<Input>>,
    /// The clocks that a command has changed.
    clocks: Table<NodeId, clock::Clock>,
    environment: Arc<Environment>,
    disks: disk::Disks,
    /// See [`World::changes`].
    changes: u64,
    first_disturbed_us: Option<u64>,
    lineage: Lineage,
    /// For each cluster with a forced recovery: its survivors, and the nodes that they have added since.
    recovered: Table<ClusterId, NodeSet>,
    clusters_named: u32,
    transactions_named: u32,
    events: SharedVec<Event>,
    traffic: Traffic,
    last_seq: u64,
    statistics: Statistics,
    /// How many entries all nodes have applied.
    applied: u64,
    counted: notes::Counted,
    proposed: Table<ClientId, Proposed>,
    requests: Requests,
    ballots: Ballots,
    steps: Steps,
    checker: Checker,
    /// Whether the checks look at every step.
    checking: bool,
    recording: bool,
    /// Reused for every step, to save time.
    out: Option<Box<Output>>,
    /// Rules that replace those of the papers.
    rules: Option<Arc<ChangedRules>>,
    /// The rule that has failed. Since then, the nodes decide by the rules of the papers.
    failed_rule: Option<NoAnswer>,
    decided: Vec<turns::Decided>,
    decided_at_timers: Vec<turns::DecidedAtTimer>,
    /// They only keep a question from coming again, so no hash has them.
    answered_waits: Vec<turns::Wait>,
    /// Whether the present step follows the answers of a person.
    is_deciding: bool,
    /// It only watches, so no hash has it.
    followed: Option<Box<follow::Followed>>,
}

impl World {
    /// Creates the world of a setup, at time 0, with every node started.
    ///
    /// This also works for a setup that [`Setup::check`] rejects. If two clusters contain the same node, it
    /// belongs to the first of them. Nodes beyond [`MAX_NODES`] do not exist.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        let mut lineage = Lineage::default();
        for cluster in &setup.clusters {
            lineage.add_first(cluster.cluster, cluster.members.clone(), cluster.ranges.clone());
        }
        let mut world = Self {
            settings: setup.settings,
            now_us: 0,
            dice: Dice::new(setup.chance, setup.seed),
            queue: Queue::default(),
            servers: Servers::default(),
            network: Network::new(setup.network),
            flights: Flights::default(),
            clients: Table::new(),
            directories: Directories::new(&lineage),
            manager: Manager::default(),
            load: Load::default(),
            held: None,
            paused: Table::new(),
            clocks: Table::new(),
            environment: Arc::default(),
            disks: disk::Disks::default(),
            changes: 0,
            first_disturbed_us: None,
            recovered: Table::new(),
            clusters_named: setup.clusters.iter().map(|cluster| cluster.cluster.0).max().unwrap_or(0),
            transactions_named: 0,
            events: SharedVec::default(),
            traffic: Traffic::default(),
            last_seq: 0,
            statistics: Statistics::default(),
            applied: 0,
            counted: notes::Counted::default(),
            proposed: Table::new(),
            requests: Requests::default(),
            ballots: Ballots::default(),
            steps: Steps::default(),
            checker: stage::checker(&setup),
            checking: true,
            recording: true,
            out: None,
            rules: None,
            failed_rule: None,
            decided: Vec::new(),
            decided_at_timers: Vec::new(),
            answered_waits: Vec::new(),
            is_deciding: false,
            followed: None,
            lineage,
            setup: Arc::new(setup),
        };
        world.populate();
        world.note_broken_assumptions();
        world.update_steps(Steps::review_all);
        world
    }

    fn populate(&mut self) {
        let setup = self.setup.clone();
        for cluster in &setup.clusters {
            let config = Configuration::stable(cluster.members.clone(), cluster.ranges.clone());
            for id in cluster.members.iter() {
                let config = config.clone();
                self.add_server(match setup.stage.get(&id) {
                    Some(stage) => stage::node(id, cluster.cluster, config, stage, setup.settings),
                    None => Node::member(id, cluster.cluster, config, setup.settings),
                });
            }
        }
        for id in setup.spares.iter() {
            self.add_server(Node::spare(id, setup.settings));
        }
        // The checks must have seen the followers when they look for the quorum of a leader's committed entries.
        let mut everyone: Vec<NodeId> = self.servers.ids().collect();
        everyone.order_by_key(|id| setup.stage.get(id).is_some_and(|stage| stage.leads));
        for id in everyone {
            self.start(id, false);
        }
    }

    fn add_server(&mut self, node: Node) {
        if self.servers.len() < MAX_NODES as usize {
            self.servers.add(Server::new(node.in_edition(self.setup.edition)));
        }
    }

    /// Switches the checks off, to measure a run or to replay a run that was already checked.
    #[must_use]
    pub fn without_checks(mut self) -> Self {
        self.checking = false;
        self
    }

    /// Keeps no events, steps or messages. Use this to measure, or if you need only the states and the verdict of the
    /// checks. Nodes do not even report frequent events, so the others get other numbers than with a record.
    #[must_use]
    pub fn without_record(mut self) -> Self {
        self.recording = false;
        self.steps = Steps::default();
        self
    }

    /// Continues with other random numbers, to see what else could happen. The result is no longer the run of its setup.
    #[must_use]
    pub fn reseeded(mut self, seed: u64) -> Self {
        self.dice = Dice::new(self.setup.chance, seed);
        self
    }

    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// What pictures and sentences call the nodes.
    #[must_use]
    pub fn names(&self) -> &NodeNames {
        &self.setup.names
    }

    /// The rules that replace those of the papers.
    #[must_use]
    pub const fn changed_rules(&self) -> Option<&Arc<ChangedRules>> {
        self.rules.as_ref()
    }

    /// The settings and the code that the nodes follow.
    #[must_use]
    pub fn protocol(&self) -> Protocol {
        let code = self.changed_rules().map_or("", |code| code.text());
        Protocol { settings: self.settings, code: code.to_owned() }
    }

    /// The changed rule that had no answer. Since then, the nodes decide by the rules of the papers.
    #[must_use]
    pub const fn failed_rule(&self) -> Option<&NoAnswer> {
        self.failed_rule.as_ref()
    }

    /// The present settings of all nodes.
    #[must_use]
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The present simulated time, in microseconds.
    #[must_use]
    pub const fn now_us(&self) -> u64 {
        self.now_us
    }

    /// When the next step in the queue is due, or `None` if the queue is empty.
    #[must_use]
    pub fn next_event_us(&self) -> Option<u64> {
        self.queue.next_us()
    }

    /// The node at which a message arrives in the next step, if the node is up.
    #[must_use]
    pub fn next_arrival(&self) -> Option<NodeId> {
        let Some(Happening::Flight(id)) = self.queue.peek() else { return None };
        let flight = self.flights.get(id).filter(|flight| flight.fate == Fate::Arrives)?;
        match flight.to {
            Endpoint::Node(node) => self.servers.get(node).filter(|server| server.is_up()).map(|_| node),
            Endpoint::Client(_) | Endpoint::Manager => None,
        }
    }

    /// The node whose message, timer or disk write is due in the next step.
    #[must_use]
    pub fn next_node(&self) -> Option<NodeId> {
        match self.queue.peek()? {
            Happening::Flight(_) => self.next_arrival(),
            Happening::Timer(node, _) | Happening::Written(node) | Happening::Beat(node) => Some(node),
            Happening::Client(_) | Happening::Manager => None,
        }
    }

    /// Forgets the old events, but keeps their count. The last `keep` events stay, and a few more. It also
    /// forgets the messages that were sent before all messages that are still on their way.
    pub fn forget_record(&mut self, keep: usize) {
        while self.events.drop_front(keep) > 0 {}
        let oldest = self.flights.iter().next().map_or(FlightId(self.flights.sent() + 1), |flight| flight.id);
        self.traffic.forget_before(oldest);
    }

    /// How much work it was to reach this state, counted in steps. A restarted node applies its whole log
    /// again, which is as much work as many steps.
    pub const fn effort(&self) -> u64 {
        self.statistics.events + self.applied / APPLIED_LIKE_A_HAPPENING
    }

    /// Handles the next step in the queue and moves the clock to it. Returns `false` if the queue is empty.
    pub fn step(&mut self) -> bool {
        let Some((due_us, happening)) = self.queue.pop() else { return false };
        self.now_us = self.now_us.max(due_us);
        self.flights.sweep(self.now_us);
        self.statistics.events += 1;
        match happening {
            Happening::Flight(id) => self.settle(id),
            Happening::Timer(node, timer) => {
                if let Some(server) = self.servers.get_mut(node) {
                    server.set_timer(timer, None);
                }
                self.feed(node, Input::Timer(timer));
            }
            Happening::Client(client) => self.client_turn(client),
            Happening::Written(node) => self.finish_write(node),
            Happening::Beat(node) => self.beat_while_writing(node),
            Happening::Manager => {
                self.manager.ticket = None;
                self.manager_turn();
                self.update_steps(Steps::review_all);
            }
        }
        true
    }

    /// Handles everything that is due up to and including `us`, and moves the clock there. Does nothing if
    /// that time has passed.
    pub fn run_until(&mut self, us: u64) {
        while self.next_event_us().is_some_and(|due_us| due_us <= us) {
            self.step();
        }
        self.now_us = self.now_us.max(us);
        self.flights.sweep(self.now_us);
    }

    pub fn servers(&self) -> impl DoubleEndedIterator<Item = &Server> {
        self.servers.iter()
    }

    #[must_use]
    pub fn server(&self, node: NodeId) -> Option<&Server> {
        self.servers.get(node)
    }

    /// All nodes, up or down.
    #[must_use]
    pub fn everyone(&self) -> NodeSet {
        self.servers.ids().collect()
    }

    /// The messages on their way, by id. Lost messages stay until the time at which they would have arrived.
    pub fn flights(&self) -> impl DoubleEndedIterator<Item = &Flight> {
        self.flights.iter()
    }

    #[must_use]
    pub fn flight(&self, flight: FlightId) -> Option<&Flight> {
        self.flights.get(flight)
    }

    /// How many messages have been sent. This is also the number of the last message.
    #[must_use]
    pub const fn messages_sent(&self) -> u64 {
        self.flights.sent()
    }

    /// The clients that have sent a request, are placed or are under load, by id.
    pub fn clients(&self) -> impl DoubleEndedIterator<Item = &ClientView> {
        self.clients.values().map(|client| &client.view)
    }

    #[must_use]
    pub fn client(&self, client: ClientId) -> Option<&ClientView> {
        self.clients.get(&client).map(|client| &client.view)
    }

    /// What the user's clients asked last, and what they were told.
    #[must_use]
    pub const fn requests(&self) -> &Requests {
        &self.requests
    }

    /// The events, oldest first. At least the last [`EVENTS_KEPT`] are there.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.events.iter()
    }

    /// The events after the event with the number `seq`, if they are still kept.
    pub fn events_since(&self, seq: u64) -> impl DoubleEndedIterator<Item = &Event> {
        let first = self.last_seq - self.events.len() as u64;
        self.events.iter_from(seq.saturating_sub(first) as usize)
    }

    /// The messages that were sent, and what happened to them. At least the last
    /// [`MESSAGES_KEPT`](crate::traffic::MESSAGES_KEPT) are there.
    #[must_use]
    pub const fn traffic(&self) -> &Traffic {
        &self.traffic
    }

    /// The number of the last event, or 0 before the first event.
    #[must_use]
    pub const fn last_seq(&self) -> u64 {
        self.last_seq
    }

    /// A number that goes up whenever roles, terms, configurations, links or running nodes may have changed. What depends
    /// only on them need not be computed again after each step.
    #[must_use]
    pub const fn changes(&self) -> u64 {
        self.changes
    }

    /// The time of the first command that [disturbs](Command::disturbs) the run.
    #[must_use]
    pub const fn first_disturbed_us(&self) -> Option<u64> {
        self.first_disturbed_us
    }

    /// Every cluster of the run so far.
    #[must_use]
    pub const fn lineage(&self) -> &Lineage {
        &self.lineage
    }

    /// Whether a message from one node can reach the other, if that node is up.
    #[must_use]
    pub fn can_reach(&self, from: NodeId, to: NodeId) -> bool {
        self.network.can_reach(from, to)
    }

    /// The groups of a partition, or `None` without a partition. The nodes that you did not name form one
    /// more group.
    #[must_use]
    pub fn partition(&self) -> Option<&[NodeSet]> {
        self.network.groups()
    }

    /// Whether a partition separates a node from all others.
    #[must_use]
    pub fn is_isolated(&self, node: NodeId) -> bool {
        self.partition().unwrap_or_default().iter().any(|group| group.len() == 1 && group.contains(node))
    }

    /// The command that cuts a node off. If it is cut off, the command lets it return to the largest group.
    #[must_use]
    pub fn isolation(&self, node: NodeId) -> Command {
        let mut groups: Vec<NodeSet> = self.partition().unwrap_or_default().to_vec();
        for group in &mut groups {
            group.remove(node);
        }
        if !self.is_isolated(node) {
            groups.push(NodeSet::from_iter([node]));
        } else if let Some(largest) = groups.iter_mut().max_by_key(|group| group.len()) {
            largest.insert(node);
        }
        groups.retain(|group| !group.is_empty());
        Command::Partition { groups }
    }

    /// The links that were cut one by one, as (from, to).
    pub fn cut_links(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.network.cuts()
    }

    /// How links behave at present.
    #[must_use]
    pub const fn network(&self) -> NetworkSetup {
        self.network.behaviour
    }

    #[must_use]
    pub const fn load(&self) -> Load {
        self.load
    }

    /// Whether the world is held: see [`Command::Hold`](crate::command::Command::Hold).
    #[must_use]
    pub const fn is_held(&self) -> bool {
        self.held.is_some()
    }

    #[must_use]
    pub const fn statistics(&self) -> &Statistics {
        &self.statistics
    }

    #[must_use]
    pub const fn checks(&self) -> &Checker {
        &self.checker
    }

    /// The named steps of the run so far.
    #[must_use]
    pub const fn steps(&self) -> &Steps {
        &self.steps
    }

    fn update_steps(&mut self, update: impl FnOnce(&mut Steps, &Self)) {
        if self.recording {
            let mut steps = std::mem::take(&mut self.steps);
            update(&mut steps, self);
            self.steps = steps;
        }
    }

    fn record(&mut self, what: impl FnOnce() -> What) {
        self.record_decision((false, None), what);
    }

    fn record_decision(
        &mut self,
        (is_overruled, mistake): (bool, Option<AnyMistake>),
        what: impl FnOnce() -> What,
    ) {
        self.last_seq += 1;
        if !self.recording {
            return;
        }
        let rules = RunRules {
            off: self.settings.mistakes,
            are_changed: self.rules.is_some(),
            acted: mistake,
            is_decided: self.is_deciding,
            has_transfer: self.settings.extensions.transfer,
        };
        self.events.push(Event { seq: self.last_seq, at_us: self.now_us, what: what(), is_overruled, rules });
        self.events.drop_front(EVENTS_KEPT);
    }
}
