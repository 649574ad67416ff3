//! Divides the time of a client's request by what it waits for.
//!
//! The wait is read from the state after each step. Only a failure renames a part afterwards: the way of a request that is lost or
//! turned away belongs to that failure.

use recraft_protocol::io::ClientResult;
use recraft_protocol::log::Payload;
use recraft_protocol::machine::Command;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::event::What;
use recraft_sim::flight::{Cargo, Endpoint, Fate, Flight, FlightId, Loss};
use recraft_sim::steps::phase::followers;
use recraft_sim::world::World;

use super::cause::{self, Cause, Causes, suspects};
use super::{Finding, Observer, TimedFinding, Verdict, Wait, lacks_quorum, lacks_quorum_for};

pub(super) struct Attempts {
    client: ClientId,
    seq: u64,
    key: String,
    attempt: Option<Attempt>,
    parts: Vec<Part>,
}

/// The latest time that the client has sent its request.
struct Attempt {
    node: NodeId,
    at_us: u64,
    /// Its message and the copies of it, as long as none has arrived.
    flights: Vec<FlightId>,
    /// A lost message stays in the world for a while.
    lost: Vec<FlightId>,
    has_arrived: bool,
    is_appended: bool,
    has_responded: bool,
    /// What the client waits for until its next attempt.
    failure: Option<Wait>,
}

impl Attempt {
    /// Whether it has failed, and the client will learn that only when its patience ends.
    const fn awaits_timeout(&self) -> bool {
        matches!(self.failure, Some(Wait::Down | Wait::Crash | Wait::CutOff | Wait::Lost | Wait::Silence))
    }
}

#[derive(Clone, Copy)]
struct Part {
    at_us: u64,
    node: NodeId,
    wait: Wait,
    /// When the client has got a refusal, and begun to pause.
    pause_from_us: Option<u64>,
}

impl Attempts {
    pub(super) fn new(client: ClientId, seq: u64, key: &str) -> Self {
        Self { client, seq, key: key.into(), attempt: None, parts: Vec::new() }
    }

    fn is_own(&self, command: &Command) -> bool {
        command.client == self.client && command.seq == self.seq
    }

    fn note(&mut self, what: &What, causes: &mut Causes, world: &World) {
        let Some(mut attempt) = self.attempt.take() else { return };
        let ends = [Endpoint::Client(self.client), Endpoint::Node(attempt.node)];
        match *what {
            What::MessageLost { flight, from, to, why } if ends.contains(&from) && ends.contains(&to) => {
                let was_last_copy = attempt.flights == [flight];
                attempt.flights.retain(|own| *own != flight);
                attempt.lost.push(flight);
                if was_last_copy || (attempt.has_responded && to == ends[0]) {
                    let (wait, cause) = loss(why, attempt.node, world);
                    attempt.failure = Some(wait);
                    if let Some(cause) = cause {
                        causes.add(world.now_us(), cause);
                    }
                }
            }
            What::Crashed { node }
                if node == attempt.node && attempt.has_arrived && !attempt.has_responded =>
            {
                attempt.failure.get_or_insert(Wait::Crash);
            }
            What::Observed { node, observation: Observation::Proposed { ref entry } }
                if node == attempt.node
                    && matches!(&entry.payload, Payload::Command(command) if self.is_own(command)) =>
            {
                attempt.is_appended = true;
            }
            What::Observed { node, observation: Observation::ClientAnswered(ref reply) }
                if node == attempt.node && (reply.client, reply.seq) == (self.client, self.seq) =>
            {
                attempt.has_responded = true;
                attempt.failure = match reply.result {
                    ClientResult::Applied { .. } => None,
                    ClientResult::NotLeader { leader: None } => Some(Wait::NoLeaderKnown),
                    ClientResult::NotLeader { .. } | ClientResult::WrongShard { .. } => {
                        Some(Wait::Redirected)
                    }
                    ClientResult::Merging => Some(Wait::Merging),
                };
            }
            _ => {}
        }
        self.attempt = Some(attempt);
    }

    /// Notes whether the request has arrived: one of its messages is gone, and was not lost.
    fn look_at_flights(&mut self, world: &World) {
        let Some(attempt) = &self.attempt else { return };
        if attempt.has_arrived || attempt.failure.is_some() {
            return;
        }
        let has_arrived = attempt.flights.iter().any(|&id| world.flight(id).is_none());
        let is_its_message = |flight: &&Flight| {
            !attempt.lost.contains(&flight.id)
                && flight.to == Endpoint::Node(attempt.node)
                && flight.sent_us >= attempt.at_us
                && matches!(&flight.cargo, Cargo::Request(command) if self.is_own(command))
        };
        let flights = world.flights().filter(is_its_message).map(|flight| flight.id).collect();
        if let Some(attempt) = &mut self.attempt {
            attempt.has_arrived = has_arrived;
            attempt.flights = if has_arrived { Vec::new() } else { flights };
        }
    }

    /// Notes the refusal of a stopped machine. No node runs there, so no event reports it.
    fn look_at_refusal(&mut self, world: &World) {
        let Some(attempt) = &mut self.attempt else { return };
        let is_refusal = |flight: &Flight| {
            flight.from == Endpoint::Node(attempt.node)
                && flight.sent_us == world.now_us()
                && matches!(&flight.cargo, Cargo::Reply(reply) if (reply.client, reply.seq) == (self.client, self.seq))
        };
        if !attempt.has_responded
            && world.manager().has_stopped(attempt.node)
            && world.flights().any(is_refusal)
        {
            attempt.has_responded = true;
            attempt.failure = Some(Wait::Stopped);
        }
    }

    /// The confirmation that is on its way to the client. It can come from the node of an earlier attempt.
    fn response<'a>(&self, world: &'a World) -> Option<&'a Flight> {
        let is_response = |flight: &&Flight| {
            let Cargo::Reply(reply) = &flight.cargo else { return false };
            (reply.client, reply.seq) == (self.client, self.seq)
                && matches!(reply.result, ClientResult::Applied { .. })
                && flight.fate == Fate::Arrives
        };
        world.flights().filter(is_response).min_by_key(|flight| flight.is_held())
    }

    fn present_wait(&self, attempt: &Attempt, world: &World) -> Wait {
        if let Some(failure) = attempt.failure {
            return failure;
        }
        if attempt.has_responded {
            return Wait::Silence;
        }
        if !attempt.has_arrived {
            let mut flights = attempt.flights.iter().filter_map(|&id| world.flight(id));
            return if attempt.flights.is_empty() {
                Wait::Silence
            } else if flights.all(Flight::is_held) {
                Wait::Held
            } else {
                Wait::Arrival
            };
        }
        if world.is_paused(attempt.node) {
            return Wait::Paused;
        }
        if !attempt.is_appended && world.write_ends_us(attempt.node).is_some() {
            return Wait::Disk;
        }
        let Some(node) = running(attempt.node, world) else { return Wait::Silence };
        let Role::Leader(leading) = node.role() else {
            return if attempt.is_appended { Wait::Deposed } else { Wait::Silence };
        };
        let entry = leading.waiting.iter().find(|(_, own)| **own == (self.client, self.seq));
        if let Some((&index, _)) = entry
            && attempt.is_appended
        {
            if lacks_quorum_for(index, node, world) { Wait::NoQuorum } else { Wait::Commit }
        } else if let Some(read) = leading.reads.pending.iter().find(|read| self.is_own(&read.command)) {
            let is_confirmed = world.confirms_read_with(node, read.round, &followers(node, world));
            if lacks_quorum(node, world) && !is_confirmed { Wait::NoQuorum } else { Wait::Confirmation }
        } else if lacks_quorum(node, world) {
            Wait::NoQuorum
        } else if leading.held.iter().any(|command| self.is_own(command)) {
            if leading.transfer.is_some() { Wait::Transfer } else { Wait::Split }
        } else {
            Wait::Silence
        }
    }

    fn look(&mut self, world: &World) {
        let Some(attempt) = &self.attempt else { return };
        let mut part =
            Part { at_us: world.now_us(), node: attempt.node, wait: Wait::Response, pause_from_us: None };
        match self.response(world) {
            Some(response) => {
                if let Endpoint::Node(node) = response.from {
                    part.node = node;
                }
                if response.is_held() {
                    part.wait = Wait::Held;
                }
            }
            None => part.wait = self.present_wait(attempt, world),
        }
        let is_replaced = |last: &mut Part| {
            let is_absorbed = match last.wait {
                Wait::Arrival => part.wait.includes_the_way(),
                Wait::Response | Wait::Silence => {
                    attempt.has_responded && matches!(part.wait, Wait::Lost | Wait::CutOff)
                }
                _ => false,
            };
            last.at_us == part.at_us || (is_absorbed && last.at_us >= attempt.at_us && last.node == part.node)
        };
        if let Some(last) = self.parts.pop_if(is_replaced) {
            part.at_us = last.at_us;
        }
        let continues =
            |last: &Part| (last.node, last.wait) == (part.node, part.wait) && last.at_us >= attempt.at_us;
        if !self.parts.last().is_some_and(continues) {
            self.parts.push(part);
        }
    }

    /// Notes when a refusal has arrived. If the client does not ask again at once, the rest of the attempt is its own pause.
    fn look_at_pause(&mut self, world: &World) {
        let (Some(attempt), Some(last)) = (&self.attempt, self.parts.last_mut()) else { return };
        let is_reply = |flight: &Flight| {
            flight.from == Endpoint::Node(attempt.node)
                && matches!(&flight.cargo, Cargo::Reply(reply) if (reply.client, reply.seq) == (self.client, self.seq))
        };
        if attempt.failure == Some(last.wait) && last.wait.is_refusal() && !world.flights().any(is_reply) {
            last.pause_from_us.get_or_insert(world.now_us());
        }
    }

    fn owner(&self, world: &World) -> Option<ClusterId> {
        world.lineage().live().find(|record| record.ranges.contains(&self.key)).map(|record| record.cluster)
    }

    /// What holds up the node that has the request, and the cluster that has its key.
    fn causes(&self, world: &World) -> Vec<Cause> {
        let Some(Part { node, wait, .. }) = self.parts.last().copied() else { return Vec::new() };
        let client = self.client;
        let mut causes = Vec::new();
        if matches!(wait, Wait::Arrival | Wait::Response) {
            return causes;
        }
        let leader = running(node, world).filter(|node| node.is_leader());
        let of_leader = leader.map_or_default(|leader| cause::of_leader(leader, world));
        if matches!(wait, Wait::Commit | Wait::Confirmation) {
            // A leader that has accepted the request goes on with it, even if it accepts no further ones.
            // If it has lost its quorum meanwhile, the acknowledgements came in time.
            if leader.is_some_and(|leader| !lacks_quorum(leader, world)) {
                causes = of_leader;
            }
            if world.is_held() {
                causes.push(Cause::Held);
            }
            return causes;
        }
        if let Some(owner) = self.owner(world) {
            causes = cause::of_cluster(owner, world);
        }
        if wait == Wait::Paused || self.attempt.as_ref().is_some_and(Attempt::awaits_timeout) {
            // The client notices nothing of what happens in the cluster meanwhile.
            causes.retain(|cause| explains_silence(cause, node, wait));
        }
        match wait {
            Wait::Held => causes.push(Cause::Held),
            // With a broken rule, this need not be the latest leader.
            Wait::Transfer => causes.extend(leader.and_then(transfer_of)),
            Wait::Paused => causes.push(Cause::Paused(NodeSet::from_iter([node]))),
            Wait::NoQuorum | Wait::Merging => causes.extend(of_leader),
            Wait::Stopped => causes.extend(cause::faults_among(&NodeSet::from_iter([node]), world)),
            Wait::CutOff if !world.client_reaches(client, node) => {
                causes.push(Cause::ClientCutOff { client, node });
            }
            _ => {}
        }
        causes.extend(world.leader_out_of_reach(client).map(|node| Cause::ClientCutOff { client, node }));
        causes
    }
}

/// What a lost message between a client and a node means.
fn loss(why: Loss, node: NodeId, world: &World) -> (Wait, Option<Cause>) {
    match why {
        // A paused node also loses messages, when too many wait for it.
        Loss::ReceiverDown if cause::is_down(node, world) => {
            (Wait::Down, Some(Cause::Down(NodeSet::from_iter([node]))))
        }
        Loss::Cut => (Wait::CutOff, None),
        Loss::Chance | Loss::Dropped | Loss::ReceiverDown => (Wait::Lost, None),
    }
}

/// Whether this is why a client hears nothing from the node that it has asked.
fn explains_silence(cause: &Cause, node: NodeId, wait: Wait) -> bool {
    match cause {
        Cause::LeaderDown { leader } | Cause::LeaderPaused { leader } | Cause::LeaderRestarted { leader } => {
            *leader == node
        }
        Cause::Down(nodes) => nodes.contains(node),
        Cause::Partition(_) | Cause::CutLinks(_) => wait == Wait::CutOff,
        Cause::Stopped | Cause::ManagerDown => !matches!(wait, Wait::CutOff | Wait::Paused),
        _ => false,
    }
}

fn transfer_of(leader: &Node) -> Option<Cause> {
    let Role::Leader(leading) = leader.role() else { return None };
    Some(Cause::Transfer { leader: leader.id(), to: leading.transfer?.to })
}

fn running(node: NodeId, world: &World) -> Option<&Node> {
    world.server(node)?.node()
}

impl Wait {
    const fn is_refusal(self) -> bool {
        matches!(self, Self::NoLeaderKnown | Self::Redirected | Self::Merging | Self::Stopped)
    }

    /// Whether its sentence tells a whole attempt, from the moment at which the client sends the request.
    const fn includes_the_way(self) -> bool {
        matches!(
            self,
            Self::Down
                | Self::Lost
                | Self::CutOff
                | Self::Paused
                | Self::NoQuorum
                | Self::NoLeaderKnown
                | Self::Redirected
                | Self::Merging
                | Self::Stopped
        )
    }
}

impl Observer for Attempts {
    fn observe(&mut self, events: &[&What], world: &World, causes: &mut Causes) -> Option<Verdict> {
        for what in events {
            match **what {
                What::ClientAsked { client, node, .. } if client == self.client => {
                    self.attempt = Some(Attempt {
                        node,
                        at_us: world.now_us(),
                        flights: Vec::new(),
                        lost: Vec::new(),
                        has_arrived: false,
                        is_appended: false,
                        has_responded: false,
                        failure: None,
                    });
                }
                What::ClientAnswered { client, took_us, .. } if client == self.client => {
                    return Some(Verdict::Took { us: took_us });
                }
                _ => self.note(what, causes, world),
            }
        }
        if let Some(owner) = self.owner(world).filter(|&owner| !world.takes_writes(owner)) {
            causes.note_recovery(owner, events, world);
        }
        if let Some(attempt) = &mut self.attempt
            && attempt.failure == Some(Wait::Down)
            && running(attempt.node, world).is_some()
        {
            // The client does not notice that the node is back.
            attempt.failure = Some(Wait::Silence);
        }
        self.look_at_flights(world);
        self.look_at_refusal(world);
        let was_on_its_way = self.parts.last().is_some_and(|last| last.wait == Wait::Arrival);
        self.look(world);
        self.look_at_pause(world);
        let present = self.causes(world);
        // The client can give up at the very moment of the arrival. The line of the attempt still needs its causes.
        if was_on_its_way && self.parts.last().is_some_and(|last| last.wait.includes_the_way()) {
            for cause in &present {
                causes.add(world.now_us(), cause.clone());
            }
        }
        causes.note(world.now_us(), present);
        causes.suspect(world.now_us(), suspects::of_clusters(self.owner(world).as_slice(), events, world));
        if let Some(attempt) = &self.attempt {
            causes.suspect(world.now_us(), suspects::of_client(self.client, attempt.node, events, world));
        }
        None
    }

    fn lines(&self, end_us: u64) -> Vec<TimedFinding> {
        let ends_us = self.parts.iter().skip(1).map(|next| next.at_us).chain([end_us]);
        let parts: Vec<(&Part, u64)> = self.parts.iter().zip(ends_us).collect();
        let line = |alike: &[(&Part, u64)]| {
            let Part { at_us, wait, .. } = *alike[0].0;
            let nodes = alike.iter().map(|(part, _)| part.node).collect();
            let paused_us =
                alike.iter().filter_map(|(part, end_us)| Some(end_us - part.pause_from_us?)).sum();
            TimedFinding { at_us, finding: Finding::Attempts { client: self.client, nodes, wait, paused_us } }
        };
        let is_alike = |(one, _): &(&Part, u64), (next, _): &(&Part, u64)| {
            one.wait == next.wait && (one.node == next.node || one.wait.includes_the_way())
        };
        parts.chunk_by(is_alike).map(line).collect()
    }
}
