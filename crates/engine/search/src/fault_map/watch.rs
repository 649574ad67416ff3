//! Follows one request through a run, and names its outcome.

use recraft_protocol::io::ClientResult;
use recraft_protocol::log::Payload;
use recraft_protocol::node::Node;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, Index, NodeId};
use recraft_sim::flight::{Cargo, Endpoint, Fate, Flight};
use recraft_sim::progress::{Pending, Progress};
use recraft_sim::world::World;

use super::cost::Stopwatch;
use super::rest::{Silence, is_idle, lacks_quorum, patience_us, sample_keys, writer};

/// What becomes of a request. None of these means that the run is safe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    Completed,
    /// It completes, and apart from that a leader is replaced.
    Election,
    /// A new leader takes its entry over, and completes it.
    NewLeader,
    /// The write succeeds only because the client sends it again.
    Retried,
    /// The cluster continues without the reconfiguration.
    Dropped,
    Aborted,
    /// The key can be written, but the client is on another side than the leader, and has no response.
    ClientCutOff,
    SomeKeysStop,
    /// The key of the write is stuck, and the client has no response.
    Unanswered,
    AllKeysStop,
    /// The client has its confirmation, but the leader does not have the write.
    Lost,
    /// A safety check has failed.
    Unsafe,
    /// The run has not come to rest in time.
    Undecided,
}

#[derive(Clone)]
pub(super) struct Watch {
    pending: Pending,
    pub(super) progress: Progress,
    /// For a write: the cluster of its key at the request, and how far that cluster had committed.
    origin: Option<(ClusterId, Index)>,
    /// The latest term in which each cluster has had a leader.
    terms: Table<ClusterId, EpochTerm>,
    /// How many terms with a leader it has seen.
    leaders: u32,
    /// The number of changes of the world when it last looked for leaders.
    changes: Option<u64>,
    /// What the request has needed beyond its usual way.
    detour: Option<Outcome>,
    /// Whether a leader has been replaced since the fault.
    has_election: bool,
    /// For a write: the node that could still get it at the client's first timeout, and the term of its latest entry.
    awaited: Option<NodeId>,
    appended_in: Option<EpochTerm>,
    /// How many violations the checks had found before the request.
    old_violations: usize,
    silence: Silence,
    pub(super) stopwatch: Stopwatch,
    deadline_us: u64,
}

impl Watch {
    pub(super) fn new(pending: Pending, world: &World) -> Self {
        let mut origin = None;
        if let Pending::Client(_, request) = &pending {
            let owner = world.lineage().live().find(|record| record.ranges.contains(request.operation.key()));
            origin = owner.map(|record| (record.cluster, world.committed_up_to(record.cluster)));
        }
        let last_term = |cluster| Some((cluster, world.steps().tenure(cluster)?.at));
        Self {
            pending,
            progress: Progress::Open,
            origin,
            terms: world.lineage().live().filter_map(|record| last_term(record.cluster)).collect(),
            leaders: 0,
            awaited: None,
            appended_in: None,
            old_violations: world.checks().violations().count(),
            changes: None,
            detour: None,
            has_election: false,
            silence: Silence::new(world),
            stopwatch: Stopwatch::new(world.now_us()),
            deadline_us: u64::MAX,
        }
    }

    /// The watch for a copy of the world that has just got its fault, or gets none.
    pub(super) fn after_fault(&self, world: &World) -> Self {
        let detour = if self.progress == Progress::Open { self.detour } else { None };
        let mut stopwatch = self.stopwatch.clone();
        stopwatch.look_at_keys(world);
        Self {
            detour,
            stopwatch,
            has_election: false,
            silence: Silence::new(world),
            deadline_us: world.now_us() + patience_us(world),
            ..self.clone()
        }
    }

    /// If this changes, the same run can get another outcome, because the fault then comes after an election or after the request.
    pub(super) const fn standing(&self) -> (u32, Progress) {
        (self.leaders, self.progress)
    }

    /// Call this after each step.
    pub(super) fn follow(&mut self, world: &World) {
        if self.changes.replace(world.changes()) != Some(world.changes()) {
            for leader in world.active_nodes().filter(|node| node.is_leader()) {
                self.note_leader(leader);
            }
            self.stopwatch.look_at_keys(world);
        }
        if self.progress == Progress::Open {
            self.progress = self.pending.progress(world);
            self.follow_write(world);
        }
        self.stopwatch.look_at_request(&self.pending, self.progress, world);
    }

    /// A slow response also makes the client send its write again. So a retry counts only if it leads to an entry that is needed.
    fn follow_write(&mut self, world: &World) {
        let Pending::Client(client, request) = &self.pending else { return };
        let has_timed_out = world.now_us() - request.since_us >= world.environment().patience_us;
        if !has_timed_out && let Some(open) = world.client(*client).and_then(|view| view.outstanding.as_ref())
        {
            let is_on_its_way = world.flights().any(|flight| {
                flight.from == Endpoint::Client(*client)
                    && flight.fate == Fate::Arrives
                    && flight.due_us > world.now_us()
            });
            let may_be_queued = world.is_paused(open.node) || world.write_ends_us(open.node).is_some();
            self.awaited = if is_on_its_way || may_be_queued { Some(open.node) } else { None };
        }
        for leader in world.active_nodes().filter(|node| node.is_leader()) {
            let Some(at) = self.term_of_write(leader) else { continue };
            if Some(at) > self.appended_in {
                if self.appended_in.is_some() || (has_timed_out && self.awaited != Some(leader.id())) {
                    self.detour = Some(Outcome::Retried);
                }
                self.appended_in = Some(at);
            }
            if at < leader.at() && self.origin.map(|(cluster, _)| cluster) == leader.cluster() {
                self.detour = Some(Outcome::NewLeader);
            }
        }
    }

    fn note_leader(&mut self, leader: &Node) {
        let Some(cluster) = leader.cluster() else { return };
        let before = self.terms.get(&cluster).copied();
        if before >= Some(leader.at()) {
            return;
        }
        self.terms.insert(cluster, leader.at());
        self.leaders += 1;
        // The first election of a new cluster is a part of the split or merge.
        if before.is_none() {
            return;
        }
        self.has_election = true;
        if self.progress == Progress::Open
            && matches!(&self.pending, Pending::Change(change) if change.clusters.contains(&cluster))
        {
            self.detour = Some(Outcome::NewLeader);
        }
    }

    /// The term of the first entry with the write in the log of a node.
    fn term_of_write(&self, node: &Node) -> Option<EpochTerm> {
        let Pending::Client(client, request) = &self.pending else { return None };
        let (cluster, committed) = self.origin?;
        if !node.configuration().ranges.contains(request.operation.key()) {
            return None;
        }
        let first = if node.cluster() == Some(cluster) { committed + 1 } else { 1 };
        let entry = node.log().slice(first, node.log().last().index).find(|entry| {
            matches!(&entry.payload, Payload::Command(command) if command.client == *client && command.seq == request.seq)
        })?;
        Some(entry.id.at)
    }

    /// Whether the write is confirmed, although the leader's log proves that the leader does not have it.
    fn is_lost(&self, world: &World) -> bool {
        let Pending::Client(_, request) = &self.pending else { return false };
        let Some((cluster, committed)) = self.origin else { return false };
        let Some(leader) = writer(world, request.operation.key()) else { return false };
        let has_whole_log = leader.cluster() == Some(cluster) && leader.log().base().index <= committed;
        self.progress == Progress::Finished && has_whole_log && self.term_of_write(leader).is_none()
    }

    /// `None` while the run must continue.
    pub(super) fn outcome(&mut self, world: &World) -> Option<Outcome> {
        let outcome = match self.outcome_at_rest(world) {
            Some(outcome) => outcome,
            None if world.now_us() >= self.deadline_us => Outcome::Undecided,
            None => return None,
        };
        if world.checks().violations().count() == self.old_violations {
            return Some(outcome);
        }
        Some(if self.is_lost(world) { Outcome::Lost } else { Outcome::Unsafe })
    }

    fn outcome_at_rest(&mut self, world: &World) -> Option<Outcome> {
        let is_silent = self.silence.has_lasted(world);
        let keys = sample_keys(world);
        let stopped: Vec<&str> = keys.iter().copied().filter(|key| writer(world, key).is_none()).collect();
        if self.is_client_cut_off(world) {
            return if is_silent { Some(Outcome::ClientCutOff) } else { None };
        }
        if stopped.is_empty() {
            // The harm of a broken rule can come late, and so can the election behind a cut link.
            let must_wait = !world.follows_the_papers() || world.cut_links().next().is_some();
            let are_idle = keys.iter().all(|key| writer(world, key).is_some_and(is_idle));
            return if are_idle && (is_silent || !must_wait) { self.outcome_of_request() } else { None };
        }
        if !is_silent || !stopped.iter().all(|key| lacks_quorum(world, key)) {
            return None;
        }
        if let Pending::Client(_, request) = &self.pending
            && self.progress == Progress::Open
        {
            return if writer(world, request.operation.key()).is_none() {
                Some(Outcome::Unanswered)
            } else {
                None
            };
        }
        Some(if stopped.len() == keys.len() { Outcome::AllKeysStop } else { Outcome::SomeKeysStop })
    }

    /// Whether the client waits for a leader that it does not reach. A response that has passed the cut can still arrive.
    fn is_client_cut_off(&self, world: &World) -> bool {
        let Pending::Client(client, _) = self.pending else { return false };
        let is_response = |flight: &Flight| {
            let is_applied = matches!(&flight.cargo, Cargo::Reply(reply) if matches!(reply.result, ClientResult::Applied { .. }));
            is_applied && flight.to == Endpoint::Client(client) && flight.fate == Fate::Arrives
        };
        self.progress == Progress::Open
            && world.leader_out_of_reach(client).is_some()
            && !world.flights().any(is_response)
    }

    const fn outcome_of_request(&self) -> Option<Outcome> {
        match self.progress {
            Progress::Open => None,
            Progress::Aborted => Some(Outcome::Aborted),
            Progress::Dropped => Some(Outcome::Dropped),
            Progress::Finished if self.detour.is_some() => self.detour,
            Progress::Finished if self.has_election => Some(Outcome::Election),
            Progress::Finished => Some(Outcome::Completed),
        }
    }
}
