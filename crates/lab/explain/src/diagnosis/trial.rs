//! A copy of the world that runs ahead, and the limits of its patience.

use recraft_protocol::config::Stage;
use recraft_protocol::io::Timer;
use recraft_protocol::machine::Operation;
use recraft_protocol::message::Body;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClientId, ClusterId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::flight::{Cargo, Endpoint, Fate, Flight, FlightId};
use recraft_sim::order::Order as _;
use recraft_sim::steps::Phase;
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::world::World;

use super::Fault;

/// After how many election timeouts without progress a cluster counts as stuck.
const TIMEOUTS_WAITED: u64 = 20;
/// After how many election timeouts each node has reacted to the start of a trial.
const TIMEOUTS_TO_SETTLE: u64 = 2;
/// How often a trial is looked at in each election timeout.
const LOOKS_PER_TIMEOUT: u64 = 10;
/// How many messages and timers a trial handles at most, so that the page does not freeze.
const EFFORT_MAX: u64 = 60_000;
/// The client of a trial.
const WRITER: ClientId = ClientId(u32::MAX);

pub(super) struct Trial {
    pub(super) world: World,
    start_us: u64,
    /// The nodes on which the cluster depends. What is slow elsewhere does not prolong the trial.
    nodes: NodeSet,
    /// The median of their longest election timeouts, or of their times for a retry if those are longer.
    timeout_us: u64,
    /// When the messages and the disk writes from the start of the trial have ended.
    arrived_us: u64,
    /// The wait counts from this time. It moves on while snapshots travel, which can take much longer than an election.
    busy_until_us: u64,
    /// How many messages had been sent at the last look.
    messages_seen: u64,
    effort_max: u64,
    /// It goes on at least until this time, even if it has waited enough.
    pub(super) earliest_end_us: u64,
}

impl Trial {
    /// Starts a trial for a cluster, in which these faults are repaired.
    pub(super) fn new(start: &World, cluster: ClusterId, repaired: &[Fault]) -> Self {
        let world = after_repair(start, repaired);
        let nodes = involved(&world, cluster);
        let timeout_of = |node| {
            let timing = world.settings_of(node).timing;
            world.by_clock(node, timing.election.max_us.max(timing.retry_us))
        };
        let mut timeouts: Vec<u64> = nodes.iter().map(timeout_of).collect();
        timeouts.order_by(Ord::cmp);
        let timeout_us = timeouts.get(timeouts.len() / 2).copied().unwrap_or(0).max(LOOKS_PER_TIMEOUT);
        let start_us = world.now_us();
        let arrivals =
            world.flights().filter(|flight| arrives_at(flight, &nodes)).map(|flight| flight.due_us);
        let writes = nodes.iter().filter_map(|node| world.write_ends_us(node));
        let arrived_us = arrivals.chain(writes).fold(start_us, u64::max);
        // A timer that is running keeps its time, even if the settings have changed since.
        let timers = nodes.iter().filter_map(|node| world.server(node)?.timer(Timer::Election));
        let busy_until_us = timers.map(|timer| timer.due_us).fold(arrived_us, u64::max);
        let messages_seen = world.flights().next().map_or(world.messages_sent(), |oldest| oldest.id.0 - 1);
        let effort_max = world.effort() + EFFORT_MAX;
        Self {
            world,
            start_us,
            nodes,
            timeout_us,
            arrived_us,
            busy_until_us,
            messages_seen,
            effort_max,
            earliest_end_us: 0,
        }
    }

    /// Runs on for a moment. Returns `false` if the trial has ended.
    pub(super) fn advance(&mut self) -> bool {
        for flight in (self.messages_seen + 1..=self.world.messages_sent())
            .filter_map(|id| self.world.flight(FlightId(id)))
        {
            if arrives_at(flight, &self.nodes) && brings_snapshot(&self.world, flight) {
                self.busy_until_us = self.busy_until_us.max(flight.due_us);
            }
        }
        self.messages_seen = self.world.messages_sent();
        if self.has_waited_enough() && self.world.now_us() >= self.earliest_end_us {
            return false;
        }
        let look_us = self.world.now_us() + self.timeout_us / LOOKS_PER_TIMEOUT;
        // In a long silence, there is nothing to look at.
        let until_us = look_us.max(self.world.next_event_us().unwrap_or(u64::MAX).min(self.busy_until_us));
        while self.world.next_event_us().is_some_and(|due_us| due_us <= until_us) {
            if self.world.effort() >= self.effort_max {
                return false;
            }
            self.world.step();
        }
        self.world.run_until(until_us);
        true
    }

    /// Sends a write to the leader of a cluster, and returns whether it gets a response in time.
    pub(super) fn answers_write(&mut self, cluster: ClusterId) -> bool {
        let Some(view) = self.world.cluster(cluster) else { return false };
        let Some(range) = view.ranges().ranges().first() else { return true };
        let operation = Operation::Delete { key: range.start.as_str().into() };
        if self.world.command(Command::RequestAt { client: WRITER, node: view.speaker, operation }).is_err() {
            // There is no room for another client, so a leader with a quorum must be proof enough.
            return true;
        }
        self.answers(WRITER)
    }

    /// Whether a client gets the response to its open request in time.
    pub(super) fn answers(&mut self, client: ClientId) -> bool {
        let answered = |world: &World| world.client(client).map(|view| view.answered);
        let before = answered(&self.world);
        self.busy_until_us = self.busy_until_us.max(self.world.now_us());
        while self.advance() {
            if answered(&self.world) > before {
                return true;
            }
        }
        false
    }

    /// `false` at the end of a trial means that it was too much work, and has proved nothing.
    pub(super) const fn has_waited_enough(&self) -> bool {
        self.world.now_us() >= self.busy_until_us + TIMEOUTS_WAITED * self.timeout_us
    }

    /// Whether the usual wait is over.
    pub(super) const fn is_late(&self) -> bool {
        self.world.now_us() >= self.start_us + TIMEOUTS_WAITED * self.timeout_us
    }

    /// Whether the nodes have had time to react to what happened at this time.
    pub(super) const fn has_settled_since(&self, at_us: u64) -> bool {
        self.world.now_us() >= at_us + TIMEOUTS_TO_SETTLE * self.timeout_us
    }

    /// Whether a cluster still lacks a quorum after all that was on its way has arrived. Then it is no use to wait.
    pub(super) fn is_hopeless(&self, cluster: ClusterId) -> bool {
        // Earlier confirmations can still help to commit a configuration, after which the quorum may be smaller.
        let is_reconfiguring = latest_leader(&self.world, cluster)
            .is_some_and(|leader| leader.configuration().stage != Stage::Stable);
        !is_reconfiguring && self.has_settled_since(self.arrived_us) && self.lacks_quorum(cluster)
    }

    /// Nodes that the manager has stopped can return without the user's help, so they are not counted as lacking.
    pub(super) fn lacks_quorum(&self, cluster: ClusterId) -> bool {
        self.world.manager().unfinished().is_none() && Phase::of(&self.world, cluster) == Phase::Stuck
    }
}

/// A copy of the world without these faults. It keeps its checks only if a rule is broken, because they take time.
pub(super) fn after_repair(start: &World, repaired: &[Fault]) -> World {
    let mut world = start.clone().without_record();
    if world.follows_the_papers() || repaired.contains(&Fault::Rules) {
        world = world.without_checks();
    }
    for fault in repaired {
        for command in fault.repair(&world) {
            // It fails only if the fault has gone by itself.
            let _ = world.command(command);
        }
    }
    world
}

/// A cluster, and those with which a node plans to merge it. A merge that lacks one of them ends only if another happens to vote no.
pub(crate) fn with_partners(world: &World, cluster: ClusterId) -> SmallSet<ClusterId> {
    let mut clusters = SmallSet::from_iter([cluster]);
    for server in world.servers() {
        if let Stage::MergePrepared(plan) = &server.node_or_disk().configuration().stage
            && plan.participant(cluster).is_some()
            && !world.is_aborted(plan.txid)
        {
            clusters.extend(plan.participants.iter().map(|part| part.cluster));
        }
    }
    clusters
}

/// The nodes and members of a cluster, of its partners in a merge, and of the clusters from which they came.
fn involved(world: &World, cluster: ClusterId) -> NodeSet {
    let mut nodes = NodeSet::new();
    for record in with_partners(world, cluster).iter().filter_map(|&partner| world.lineage().get(partner)) {
        nodes = nodes.union(&record.members);
        for view in record.parents.iter().chain([&record.cluster]).filter_map(|&id| world.cluster(id)) {
            nodes = nodes.union(&view.nodes).union(&view.configuration.members);
        }
    }
    nodes
}

fn arrives_at(flight: &Flight, nodes: &NodeSet) -> bool {
    matches!(flight.to, Endpoint::Node(node) if nodes.contains(node))
        && flight.fate == Fate::Arrives
        && !flight.is_held()
}

/// A snapshot for a node that cannot answer is sent again and again, so it is not worth waiting for.
fn brings_snapshot(world: &World, flight: &Flight) -> bool {
    let Cargo::Message(message) = &flight.cargo else { return false };
    matches!(
        message.body,
        Body::InstallSnapshot { .. } | Body::PulledSnapshot { .. } | Body::PartSnapshot { .. }
    ) && world.contacts(message.from).any(|node| node.id() == message.to)
}

/// Whether the leader has committed an entry of its own since the start, or has none to commit and gets answers.
pub(super) fn commits(start: &World, world: &World, cluster: ClusterId) -> bool {
    let Some(leader) = latest_leader(world, cluster) else { return false };
    let last = leader.log().last();
    if last.index == leader.commit() || last.at < leader.at() {
        // With a stalled disk, a leader can go on sending heartbeats, while requests never reach its log.
        let soon_us = world.now_us() + leader.settings().timing.election.max_us;
        return is_answered(leader)
            && world.write_ends_us(leader.id()).is_none_or(|end_us| end_us <= soon_us);
    }
    leader.has_committed_in_term() && leader.commit() > start.committed_up_to(cluster)
}

/// Whether a quorum has answered the leader within the last election timeout.
fn is_answered(leader: &Node) -> bool {
    let Role::Leader(leading) = leader.role() else { return false };
    let timing = leader.settings().timing;
    let answering = leading.progress.iter().filter(|(_, progress)| {
        u64::from(progress.silent_beats) * timing.heartbeat_us <= timing.election.max_us
    });
    leader.commit_quorum().is_met_by(&answering.map(|(&node, _)| node).chain([leader.id()]).collect())
}
