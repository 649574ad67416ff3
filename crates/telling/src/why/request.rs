//! Divides the time of a client's request into its attempts.

use recraft_protocol::io::ClientResult;
use recraft_protocol::log::Payload;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::event::What;
use recraft_sim::flight::{Endpoint, Flight, FlightId, Loss};
use recraft_sim::world::World;

use super::{Finding, Line, Observer, Verdict, Wait, lacks_quorum};

pub(super) struct Attempts {
    client: ClientId,
    seq: u64,
    list: Vec<Attempt>,
}

#[derive(Clone, Copy)]
struct Attempt {
    at_us: u64,
    node: NodeId,
    /// Older messages belong to an earlier attempt.
    messages_before: FlightId,
    /// When the node has appended the request, and when it has sent a response.
    appended_us: Option<u64>,
    responded_us: Option<u64>,
    wait: Wait,
}

impl Attempts {
    pub(super) const fn new(client: ClientId, seq: u64) -> Self {
        Self { client, seq, list: Vec::new() }
    }

    fn note(&mut self, what: &What, at_us: u64) {
        let Some(attempt) = self.list.last_mut() else { return };
        let is_request = |payload: &Payload| match payload {
            Payload::Command(command) => command.client == self.client && command.seq == self.seq,
            _ => false,
        };
        let request = (Endpoint::Client(self.client), Endpoint::Node(attempt.node));
        match *what {
            What::MessageLost { flight, from, to, why } if flight > attempt.messages_before => {
                let lost = if why == Loss::Cut { Wait::CutOff } else { Wait::Lost };
                if (from, to) == request && attempt.wait == Wait::Silence {
                    attempt.wait = if why == Loss::ReceiverDown { Wait::Down } else { lost };
                } else if (to, from) == request {
                    attempt.wait = lost;
                }
            }
            What::Crashed { node } if node == attempt.node && attempt.responded_us.is_none() => {
                if attempt.wait == Wait::NoQuorum {
                    self.divide(at_us, Wait::Crash);
                } else {
                    attempt.wait = Wait::Crash;
                }
            }
            What::Observed { node, observation: Observation::Proposed { ref entry } }
                if node == attempt.node && attempt.responded_us.is_none() && is_request(&entry.payload) =>
            {
                attempt.wait = Wait::Uncommitted;
                attempt.appended_us.get_or_insert(at_us);
            }
            What::Observed { node, observation: Observation::ClientAnswered(ref reply) }
                if node == attempt.node && (reply.client, reply.seq) == (self.client, self.seq) =>
            {
                attempt.responded_us.get_or_insert(at_us);
                attempt.wait = match reply.result {
                    // If the response arrives in time, the attempt ends as served.
                    ClientResult::Applied { .. } => Wait::Silence,
                    // A leader that steps down refuses the request only after the client has waited for its commit.
                    _ if matches!(attempt.wait, Wait::Uncommitted | Wait::NoQuorum) => attempt.wait,
                    ClientResult::NotLeader { leader: None } => Wait::NoLeaderKnown,
                    ClientResult::NotLeader { .. } | ClientResult::WrongShard { .. } => Wait::Redirected,
                    ClientResult::Merging => Wait::Merging,
                };
            }
            _ => {}
        }
    }

    fn look_at_quorum(&mut self, world: &World) {
        let Some(attempt) = self.list.last_mut() else { return };
        let Some(node) = world.active_nodes().find(|node| node.id() == attempt.node) else { return };
        if attempt.responded_us.is_some() || !node.is_leader() {
            return;
        }
        match attempt.wait {
            Wait::Uncommitted if lacks_quorum(node, world) => {
                if attempt.appended_us == Some(world.now_us()) {
                    attempt.wait = Wait::NoQuorum;
                } else {
                    self.divide(world.now_us(), Wait::NoQuorum);
                }
            }
            Wait::NoQuorum if !lacks_quorum(node, world) => self.divide(world.now_us(), Wait::Silence),
            _ => {}
        }
    }

    /// From this time on, the latest attempt waits for another reason.
    fn divide(&mut self, at_us: u64, wait: Wait) {
        if let Some(&attempt) = self.list.last() {
            self.list.pop_if(|last| last.at_us == at_us);
            self.list.push(Attempt { at_us, wait, ..attempt });
        }
    }

    fn begin(&mut self, node: NodeId, world: &World) {
        let is_new = |flight: &&Flight| {
            flight.from == Endpoint::Client(self.client) && flight.sent_us == world.now_us()
        };
        let first = world.flights().find(is_new).map_or(world.messages_sent(), |flight| flight.id.0);
        self.list.push(Attempt {
            at_us: world.now_us(),
            node,
            messages_before: FlightId(first - 1),
            appended_us: None,
            responded_us: None,
            wait: Wait::Silence,
        });
    }

    fn finish(&mut self, world: &World) {
        let Some(reply) = world.requests().of(self.client).and_then(|request| request.answer.as_ref()) else {
            return;
        };
        if let Some((last, earlier)) = self.list.split_last_mut()
            && last.node == reply.from
            && earlier.iter().all(|attempt| attempt.wait == Wait::Redirected)
            && let Some((appended_us, responded_us)) = last.appended_us.zip(last.responded_us)
        {
            last.wait = Wait::Arrival;
            self.divide(appended_us, Wait::Commit);
            return self.divide(responded_us, Wait::Response);
        }
        // The response to an earlier attempt can overtake the latest one.
        if self.list.last().is_some_and(|last| last.node != reply.from) {
            self.begin(reply.from, world);
        } else {
            let earlier = self.list.iter_mut().rev().skip(1);
            earlier
                .take_while(|attempt| attempt.wait == Wait::Redirected)
                .for_each(|attempt| attempt.wait = Wait::Served);
        }
        if let Some(last) = self.list.last_mut() {
            last.wait = Wait::Served;
        }
    }
}

impl Observer for Attempts {
    fn observe(&mut self, events: &[&What], world: &World) -> Option<Verdict> {
        for what in events {
            match **what {
                What::ClientAsked { client, node, .. } if client == self.client => self.begin(node, world),
                What::ClientAnswered { client, took_us, .. } if client == self.client => {
                    self.finish(world);
                    return Some(Verdict::Took { us: took_us });
                }
                _ => self.note(what, world.now_us()),
            }
        }
        self.look_at_quorum(world);
        None
    }

    fn lines(&self) -> Vec<Line> {
        let line = |alike: &[Attempt]| {
            let nodes = alike.iter().map(|attempt| attempt.node).collect();
            Line {
                at_us: alike[0].at_us,
                finding: Finding::Attempts { client: self.client, nodes, wait: alike[0].wait },
            }
        };
        self.list.chunk_by(|one, next| one.wait == next.wait).map(line).collect()
    }
}
