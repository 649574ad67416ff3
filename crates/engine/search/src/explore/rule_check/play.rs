//! Plays a sketch, and judges its run.
//!
//! The safety checks look at every step. After the last step, the network heals, but a minority of the nodes stays down
//! if it has crashed. Raft promises progress then. So a client writes, and the nodes that are up must agree.

use recraft_history::settled;
use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::t;
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::quorum::majority;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::client::PATIENCE_US;
use recraft_sim::command::{Command, Part};
use recraft_sim::flight::{Cargo, Endpoint, Flight};
use recraft_sim::run::Run;
use recraft_sim::server::Server;

use super::sketch::{FIRST_LEADER, HOP_US, Sketch, Step};
use crate::explore::Explorer;
use crate::explore::hunt::{Find, Found, Goal};

/// How long a majority has for its progress, in seconds. A correct cluster needs less than one. The rest is for rules that
/// are only slow, and for a long row of split votes.
const PROGRESS_WITHIN_S: u64 = 30;
/// How long a leader must stay in a run without any fault, in microseconds. These are several election timeouts.
const STAYS_FOR_US: u64 = 1_000_000;
/// After so many hops, all nodes know that the entry of the first leader is committed.
const FIRST_TERM_HOPS: u64 = 9;
/// After the last step, a violation can still need an election, or a client that asks again.
const VIOLATION_WITHIN_HOPS: u64 = 60;
/// After so many hops, an old leader has got the answer to its next heartbeat.
const STEPS_DOWN_WITHIN_HOPS: u64 = 7;
/// A candidate can be some terms behind, so its first election may fail only because of its term.
const ELECTIONS_MAX: u32 = 3;
/// A delayed message is overtaken by a heartbeat, or by a new entry.
const DELAY_HOPS: u64 = 8;
const LOOK_EVERY_HOPS: u64 = 5;
const CLUSTER: ClusterId = ClusterId(1);
const KEY: &str = "x";

/// A short run that fails.
#[derive(Clone, Debug)]
pub(super) struct Example {
    pub(super) run: Run,
    /// The moment that shows the failure, in simulated microseconds.
    pub(super) at_us: u64,
    pub(super) what: Found,
}

impl Example {
    pub(super) fn find(&self, nth: u64) -> Find {
        Find { nth: Some(nth), run: self.run.clone(), at_us: self.at_us, what: self.what.clone() }
    }
}

/// A cluster that does not make progress.
struct Stall {
    /// The moment that shows it. A later one would only add more terms, and more copies of the same request.
    at_us: u64,
    what: String,
}

/// Plays a sketch with these rules. Returns its run if it fails in any way.
pub(super) fn any_failure(sketch: &Sketch, rules: &str) -> Option<Example> {
    let mut player = Player::after_steps(sketch, rules);
    let mut stall = player.demand_progress();
    if stall.is_none() && sketch.steps.is_empty() {
        stall = player.demand_a_lasting_leader();
    }
    if !player.explorer.goes_on() {
        return Some(player.stopped());
    }
    let Stall { at_us, what } = stall?;
    Some(Example { run: player.explorer.run, at_us, what: Found::Stuck(what) })
}

/// The same, but only a violation counts. This is fast even if the rules prevent all progress.
pub(super) fn violation(sketch: &Sketch, rules: &str) -> Option<Example> {
    let mut player = Player::after_steps(sketch, rules);
    player.wait(VIOLATION_WITHIN_HOPS);
    player.explorer.violation()?;
    Some(player.stopped())
}

struct Player {
    explorer: Explorer,
    /// How many writes there were. Each has another value.
    writes: u32,
}

impl Player {
    fn after_steps(sketch: &Sketch, rules: &str) -> Self {
        let explorer = Explorer::replaying(sketch.setup.clone(), Goal::AnythingWrong);
        let mut player = Self { explorer, writes: 0 };
        player.command(Command::SetRules { text: rules.to_owned() });
        player.command(Command::Timeout { node: FIRST_LEADER });
        player.wait(FIRST_TERM_HOPS);
        for step in &sketch.steps {
            player.step(step);
        }
        if sketch.ends_with_write {
            player.leave_a_minority_down();
            let up = player.explorer.world.everyone().without(&player.down());
            if let Some(node) = player.leader().map(Node::id).or(up.iter().next()) {
                player.write(node);
            }
        }
        player
    }

    /// The example of a run that cannot go on.
    fn stopped(self) -> Example {
        let what = self.explorer.why_it_stopped().into();
        Example { at_us: self.now_us(), what, run: self.explorer.run }
    }

    /// Returns whether the command was carried out. After a failure, the run gets no more commands.
    fn command(&mut self, command: Command) -> bool {
        self.explorer.goes_on() && self.explorer.command(command)
    }

    fn wait(&mut self, hops: u64) {
        self.explorer.go_on_to(self.now_us() + hops * HOP_US);
    }

    const fn now_us(&self) -> u64 {
        self.explorer.world.now_us()
    }

    fn step(&mut self, step: &Step) {
        match *step {
            Step::Elect(node) => self.elect(node),
            Step::Timeout(node) => {
                self.command(Command::Timeout { node });
                self.explorer.go_on_to(self.now_us() + HOP_US / 2);
            }
            Step::Write(node) => self.write(node),
            Step::Read(node) => self.request(node, Operation::Get { key: KEY.into() }),
            Step::Crash(node) => _ = self.command(Command::Crash { node }),
            Step::Restart(node) => _ = self.command(Command::Restart { node }),
            Step::CutOff(ref nodes) => _ = self.command(Command::Partition { groups: vec![nodes.clone()] }),
            Step::Heal => self.heal(),
            Step::Delay(node) => self.delay_next_message(node),
            Step::Wait(hops) => self.wait(hops),
            Step::Split => self.split(),
            Step::AddSpares => {
                let add = self.explorer.run.setup.spares.clone();
                self.command(Command::ChangeMembers { cluster: CLUSTER, add, remove: NodeSet::new() });
            }
        }
    }

    fn elect(&mut self, node: NodeId) {
        // A leader starts no election. So the leader of an earlier term must first learn of the present one.
        for _ in 0..STEPS_DOWN_WITHIN_HOPS {
            if self.is_leader(node) {
                self.wait(1);
            }
        }
        for _ in 0..ELECTIONS_MAX {
            if self.is_leader(node) || !self.command(Command::Timeout { node }) {
                return;
            }
            self.wait(2);
        }
    }

    fn is_leader(&self, node: NodeId) -> bool {
        self.explorer.world.server(node).and_then(Server::node).is_some_and(Node::is_leader)
    }

    fn write(&mut self, node: NodeId) {
        self.writes += 1;
        self.request(
            node,
            Operation::Put { key: KEY.into(), value: self.writes.to_string().as_str().into() },
        );
    }

    /// The first client that does not wait for a response sends the request.
    fn request(&mut self, node: NodeId, operation: Operation) {
        let mut client = ClientId(1);
        while self.explorer.world.client(client).is_some_and(|client| client.outstanding.is_some()) {
            client.0 += 1;
        }
        self.command(Command::RequestAt { client, node, operation });
    }

    fn heal(&mut self) {
        if self.explorer.world.partition().is_some() {
            self.command(Command::Heal);
        }
    }

    fn delay_next_message(&mut self, node: NodeId) {
        for _ in 0..DELAY_HOPS {
            let now_us = self.now_us();
            let is_next = |flight: &&Flight| {
                flight.to == Endpoint::Node(node)
                    && flight.due_us > now_us
                    && matches!(flight.cargo, Cargo::Message(_))
            };
            let next = self.explorer.world.flights().find(is_next).map(|flight| flight.id);
            if let Some(flight) = next {
                self.command(Command::Delay { flight, by_us: DELAY_HOPS * HOP_US });
                return;
            }
            self.wait(1);
        }
    }

    fn split(&mut self) {
        let nodes = self.explorer.world.everyone();
        let left: NodeSet = nodes.iter().take(nodes.len() / 2).collect();
        let right = nodes.without(&left);
        let part = |members, start, end| Part { members, ranges: KeyRanges::of([KeyRange::new(start, end)]) };
        let into = vec![part(left, "", "m"), part(right, "m", "")];
        self.command(Command::Split { cluster: CLUSTER, into });
    }

    fn down(&self) -> NodeSet {
        self.explorer.world.servers().filter(|server| !server.is_up()).map(Server::id).collect()
    }

    /// The leader of the latest term that has one.
    fn leader(&self) -> Option<&Node> {
        let running = self.explorer.world.servers().filter_map(Server::node);
        running.filter(|node| node.is_leader()).max_by_key(|node| node.at())
    }

    fn leave_a_minority_down(&mut self) {
        self.heal();
        let nodes = self.explorer.world.everyone().len();
        for node in self.down().iter().skip(nodes - majority(nodes)) {
            self.command(Command::Restart { node });
        }
    }

    /// All clients must get their responses, and the run must settle.
    fn demand_progress(&mut self) -> Option<Stall> {
        let began_us = self.now_us();
        let elected_before = self.explorer.world.statistics().elections;
        // By then, each timer has run out once. But the client has not sent its request to a leader again.
        let shown_after_us = PATIENCE_US - HOP_US;
        let mut stall = Stall { at_us: began_us, what: String::new() };
        while self.now_us() - began_us < PROGRESS_WITHIN_S * 1_000_000 && self.explorer.goes_on() {
            self.wait(LOOK_EVERY_HOPS);
            let what = settled::why_unsettled(&self.explorer.world)?;
            if what != stall.what {
                stall = Stall { at_us: self.now_us(), what };
            }
        }
        let world = &self.explorer.world;
        let seconds = PROGRESS_WITHIN_S;
        if self.leader().is_none() && world.statistics().elections == elected_before {
            let what = t!("But no node becomes leader in {seconds} seconds", seconds);
            return Some(self.stall(began_us + shown_after_us, &what));
        }
        if let Some(request) = world.clients().find_map(|client| client.outstanding.as_ref()) {
            let operation = &request.operation;
            let what =
                t!("But a client gets no response to “{operation}” in {seconds} seconds", operation, seconds);
            return Some(self.stall(began_us + shown_after_us, &what));
        }
        let what = t!("But after {seconds} seconds, {what}", seconds, what = stall.what);
        Some(self.stall(self.now_us().min(stall.at_us + shown_after_us), &what))
    }

    /// Without any fault, the heartbeats of a leader must prevent all elections.
    fn demand_a_lasting_leader(&mut self) -> Option<Stall> {
        let leader = self.leader()?;
        let node = leader.id();
        let at = leader.at();
        let until_us = self.now_us() + STAYS_FOR_US;
        while self.now_us() < until_us && self.explorer.goes_on() {
            self.wait(1);
            if self.leader().is_none_or(|leader| leader.at() != at) {
                let what = t!("But {node} does not stay leader", node = self.explorer.world.names().of(node));
                return Some(self.stall(self.now_us(), &what));
            }
        }
        None
    }

    /// Says why Raft promises progress here, and then `what` happens instead.
    fn stall(&self, at_us: u64, what: &str) -> Stall {
        let world = &self.explorer.world;
        let all = world.everyone().len();
        let down = self.down();
        let promise = if down.is_empty() {
            t!("All {all} nodes are up and connected.", all)
        } else {
            t!(
                "{up} of {all} nodes are up and connected, and that is a majority.",
                up = all - down.len(),
                all
            )
        };
        Stall { at_us, what: two_sentences(promise, what) }
    }
}
