//! A copy of the world that runs ahead, and the limits of its patience.

use recraft_protocol::config::Stage;
use recraft_protocol::machine::Operation;
use recraft_protocol::message::Body;
use recraft_protocol::types::{ClientId, ClusterId};
use recraft_sim::command::Command;
use recraft_sim::flight::{Cargo, Fate, Flight};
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
    /// The longest election timeout of the nodes, or their time for a retry if that is longer.
    timeout_us: u64,
    /// When the messages from the start of the trial have arrived.
    arrived_us: u64,
    /// The wait counts from this time. It moves on while snapshots travel, which can take much longer than an election.
    busy_until_us: u64,
    effort_max: u64,
}

impl Trial {
    /// Starts a trial in which these faults are repaired.
    pub(super) fn new(start: &World, repaired: &[Fault]) -> Self {
        let mut world = start.clone().without_checks().without_record();
        for fault in repaired {
            for command in fault.repair(&world) {
                // It fails only if the fault has gone by itself.
                let _ = world.command(command);
            }
        }
        let timeout_of = |node| {
            let timing = world.settings_of(node).timing;
            world.by_clock(node, timing.election.max_us.max(timing.retry_us))
        };
        let timeout_us = world.everyone().iter().map(timeout_of).fold(LOOKS_PER_TIMEOUT, u64::max);
        let arrived_us = world
            .flights()
            .filter(|flight| arrives(flight))
            .map(|flight| flight.due_us)
            .fold(world.now_us(), u64::max);
        let effort_max = world.effort() + EFFORT_MAX;
        Self { world, timeout_us, arrived_us, busy_until_us: arrived_us, effort_max }
    }

    /// Runs on for a moment. Returns `false` if the trial has ended.
    pub(super) fn advance(&mut self) -> bool {
        for flight in self.world.flights().filter(|flight| brings_snapshot(&self.world, flight)) {
            self.busy_until_us = self.busy_until_us.max(flight.due_us);
        }
        if self.has_waited_enough() {
            return false;
        }
        let until_us = self.world.now_us() + self.timeout_us / LOOKS_PER_TIMEOUT;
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
        self.busy_until_us = self.busy_until_us.max(self.world.now_us());
        while self.advance() {
            if self.world.client(WRITER).is_some_and(|client| client.outstanding.is_none()) {
                return true;
            }
        }
        false
    }

    /// `false` at the end of a trial means that it was too much work, and has proved nothing.
    pub(super) const fn has_waited_enough(&self) -> bool {
        self.world.now_us() >= self.busy_until_us + TIMEOUTS_WAITED * self.timeout_us
    }

    /// Whether the usual wait since `start_us` is over, and a slow snapshot is still on its way. That is a delay, not a standstill.
    pub(super) fn is_waiting_for_data(&self, start_us: u64) -> bool {
        let is_slow =
            |flight: &Flight| flight.way_us() > self.timeout_us && brings_snapshot(&self.world, flight);
        self.world.now_us() >= start_us + TIMEOUTS_WAITED * self.timeout_us
            && self.world.flights().any(is_slow)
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

fn arrives(flight: &Flight) -> bool {
    flight.fate == Fate::Arrives && !flight.is_held()
}

/// A snapshot for a node that cannot answer is sent again and again, so it is not worth waiting for.
fn brings_snapshot(world: &World, flight: &Flight) -> bool {
    let Cargo::Message(message) = &flight.cargo else { return false };
    matches!(
        message.body,
        Body::InstallSnapshot { .. } | Body::PulledSnapshot { .. } | Body::PartSnapshot { .. }
    ) && arrives(flight)
        && world.contacts(message.from).any(|node| node.id() == message.to)
}

/// Whether the leader has committed an entry of its own since the start, or has none left to commit.
pub(super) fn commits(start: &World, world: &World, cluster: ClusterId) -> bool {
    let Some(leader) = latest_leader(world, cluster) else { return false };
    let last = leader.log().last();
    if last.index == leader.commit() || last.at < leader.at() {
        return true;
    }
    leader.has_committed_in_term() && leader.commit() > start.committed_up_to(cluster)
}
