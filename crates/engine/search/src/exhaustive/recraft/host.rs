//! A server of a small world, and what happens to it.

use std::sync::Arc;

use recraft_checks::Property;
use recraft_protocol::io::{ClientReply, ClientResult, Input, Output, Timer};
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::machine::Response;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClusterId, Index};
use serde::Serialize;

use crate::exhaustive::model::{Breach, Effect};

use super::Recraft;
use super::memory::{Fact, Vote};

/// A node, whether it is up, and which of its timers are set. It has no times, because any of these timers
/// can run out at any moment.
#[derive(Clone, Debug, Serialize)]
pub struct Host {
    /// The node. If it is down, this is the node as it would restart.
    pub node: Node,
    pub up: bool,
    /// The timers that are set.
    pub(super) timers: SmallSet<Timer>,
}

impl Host {
    /// Starts a node for the first time.
    pub(super) fn start(mut node: Node) -> Self {
        let mut out = Output::default();
        node.start(false, &mut out);
        let mut host = Self { node, up: true, timers: SmallSet::new() };
        host.set_timers(&out);
        host
    }

    fn set_timers(&mut self, out: &Output) {
        for &(timer, delay) in &out.timers {
            match delay {
                Some(_) => self.timers.insert(timer),
                None => self.timers.remove(&timer),
            };
        }
    }

    /// The node handles an input.
    pub(super) fn handle(&self, input: Input) -> Effect<Recraft> {
        let mut after = self.clone();
        if let Input::Timer(timer) = input {
            after.timers.remove(&timer);
        }
        let mut out = Output::default();
        after.node.handle(input, &mut out);
        self.turn_into(after, out)
    }

    /// The node crashes and keeps only its disk.
    pub(super) fn crash(&self) -> Effect<Recraft> {
        let id = self.node.id();
        let settings = *self.node.settings();
        let disk = self.node.clone().into_durable();
        let after = Self { node: Node::from_disk(id, disk, settings), up: false, timers: SmallSet::new() };
        self.turn_into(after, Output::default())
    }

    /// The node restarts from its disk.
    pub(super) fn restart(&self) -> Effect<Recraft> {
        let mut after = Self { up: true, ..self.clone() };
        let mut out = Output::default();
        after.node.start(true, &mut out);
        self.turn_into(after, out)
    }

    fn turn_into(&self, mut after: Self, out: Output) -> Effect<Recraft> {
        after.set_timers(&out);
        let mut facts = Vec::new();
        self.tell(&after, &out.observations, &mut facts);
        facts.extend(out.replies.iter().filter_map(|reply| after.answer(reply)));
        let breach = self.breach(&after, &facts);
        Effect { host: after, messages: out.messages, facts, breach }
    }

    /// Adds the facts about the step from `self` to `after`.
    fn tell(&self, after: &Self, observations: &[Observation], facts: &mut Vec<Fact>) {
        let node = self.node.id();
        let mut cluster = self.node.cluster();
        let mut crossed = false;
        let mut known = self.node.commit();
        for observation in observations {
            match observation {
                Observation::VoteGranted { to, at } => {
                    facts
                        .extend(cluster.map(|cluster| Fact::Voted(Vote { node, cluster, at: *at, to: *to })));
                }
                Observation::StoodForElection { at, .. } => {
                    facts.extend(
                        cluster.map(|cluster| Fact::Voted(Vote { node, cluster, at: *at, to: node })),
                    );
                }
                Observation::BecameLeader { at, .. } => {
                    facts.extend(cluster.map(|cluster| Fact::Led { node, cluster, at: *at }));
                }
                Observation::ConfigurationCommitted { entry, .. } => facts.extend(Fact::ending(entry)),
                Observation::EpochEntered { left, entered, boundary, .. } => {
                    let log = after.node.durable().passed.get(left).map(|passed| &passed.log);
                    if let Some(log) = log {
                        let entries = log.slice(known + 1, boundary.index).cloned().collect();
                        facts.push(Fact::Committed { cluster: *left, at: self.node.at(), entries });
                    }
                    let entry = log.and_then(|log| log.get(boundary.index)).cloned();
                    facts.push(Fact::Crossed {
                        node,
                        left: *left,
                        entered: *entered,
                        boundary: *boundary,
                        entry,
                    });
                    cluster = *entered;
                    crossed = true;
                    known = 0;
                }
                Observation::Joined { cluster: joined, .. } if cluster != Some(*joined) => {
                    cluster = Some(*joined);
                    known = 0;
                }
                Observation::BecameSpare { .. } => cluster = None,
                _ => {}
            }
        }
        self.tell_commits(after, if crossed { 0 } else { known }, facts);
        self.tell_forgotten_vote(after, crossed, facts);
    }

    fn tell_commits(&self, after: &Self, known: Index, facts: &mut Vec<Fact>) {
        let Some(cluster) = after.node.cluster() else { return };
        let known = if self.node.cluster() == Some(cluster) { known } else { 0 };
        let entries = after.node.log().slice(known.max(after.node.epoch_start()) + 1, after.node.commit());
        if entries.len() > 0 {
            let entries = entries.cloned().collect();
            facts.push(Fact::Committed { cluster, at: after.node.at(), entries });
        }
    }

    /// Adds a vote that the node no longer shows, although its term has not ended.
    fn tell_forgotten_vote(&self, after: &Self, crossed: bool, facts: &mut Vec<Fact>) {
        let node = self.node.id();
        let at = self.node.at();
        let (Some(cluster), Some(to)) = (self.node.cluster(), self.node.voted_for()) else { return };
        let same = after.node.cluster() == Some(cluster);
        let gone = same && after.node.at() == at && after.node.voted_for() != Some(to);
        if gone || (!same && !crossed) {
            facts.push(Fact::Forgotten(Vote { node, cluster, at, to }));
        }
    }

    /// The fact about a response to a client, if the response depends on the data.
    fn answer(&self, reply: &ClientReply) -> Option<Fact> {
        let cluster = self.node.cluster()?;
        let ClientResult::Applied { response, entry } = &reply.result else { return None };
        let client = reply.client;
        let seq = reply.seq;
        let index = entry.index;
        Some(match response {
            Response::Value(_) => Fact::Read { client, seq, cluster, index },
            _ => Fact::Acknowledged { cluster, index },
        })
    }

    /// A violation in this step that the node alone shows.
    fn breach(&self, after: &Self, facts: &[Fact]) -> Option<Breach> {
        let (before, now) = (&self.node, &after.node);
        let id = now.id();
        let breach = |property, detail| Some(Breach { property, detail });
        if before.cluster() == now.cluster() && now.at() < before.at() {
            return breach(
                Property::TimeNeverGoesBack,
                format!("{id} went back from {} to {}", before.at(), now.at()),
            );
        }
        let goes_on = before.is_leader() && now.is_leader() && before.at() == now.at();
        if goes_on && before.cluster() == now.cluster() && !now.log().holds(before.log().last()) {
            let detail = format!("{id}, leader at {}, has lost its entry {}", now.at(), before.log().last());
            return breach(Property::LeaderAppendOnly, detail);
        }
        self.misapplied(after).or_else(|| facts.iter().find_map(|fact| self.second_vote(fact)))
    }

    /// *Exactly once*: with sessions, the data must match the log, even if the log contains a client's
    /// command several times.
    fn misapplied(&self, after: &Self) -> Option<Breach> {
        let (before, now) = (&self.node, &after.node);
        let command = |entry: &Arc<Entry>| match &entry.payload {
            Payload::Command(command) => Some((entry.id, command.clone())),
            _ => None,
        };
        let known = if before.cluster() == now.cluster() { before.applied() } else { now.log().base().index };
        let (entry, newest) = now.log().slice(known + 1, now.applied()).filter_map(command).next_back()?;
        if !now.settings().extensions.sessions || now.exchange().is_some() {
            return None;
        }
        let mut machine = (*now.durable().base.as_ref()?.machine).clone();
        let mut copies = 0;
        for (_, command) in now.log().slice(now.log().base().index + 1, now.applied()).filter_map(command) {
            machine.apply(&command);
            copies += u32::from(command == newest);
        }
        if machine.data == now.machine().data {
            return None;
        }
        let id = now.id();
        let client = newest.client;
        Some(if copies > 1 {
            let detail = format!(
                "{id} carried out {entry}, though what {client} asked had taken effect by an earlier entry"
            );
            Breach { property: Property::ExactlyOnce, detail }
        } else {
            let detail = format!("what {id} holds is not what comes of its log up to {entry}");
            Breach { property: Property::NothingLost, detail }
        })
    }

    fn second_vote(&self, fact: &Fact) -> Option<Breach> {
        let Fact::Voted(Vote { node, cluster, at, to }) = fact else { return None };
        let first = self.node.voted_for().filter(|first| first != to)?;
        (self.node.cluster() == Some(*cluster) && self.node.at() == *at).then(|| Breach {
            property: Property::NoDoubleVote,
            detail: format!("{node} voted for {first} and for {to} in {cluster} at {at}"),
        })
    }

    /// The committed entries that a node knows if it starts with entries in its log.
    pub(super) fn knows_committed(&self) -> Option<Fact> {
        let node = &self.node;
        let cluster = self.node.cluster()?;
        let entries: Vec<_> = node.log().slice(node.epoch_start() + 1, node.commit()).cloned().collect();
        let at = entries.last()?.id.at;
        Some(Fact::Committed { cluster, at, entries })
    }

    /// Whether the node's data contains the latest request of each client.
    pub(super) fn remembers_requests(&self) -> bool {
        let settings = self.node.settings();
        settings.extensions.sessions && !settings.makes(Mistake::RetryWithoutSessions)
    }

    /// The cluster of which the node is leader, if it is up.
    pub(super) fn leads(&self) -> Option<ClusterId> {
        if self.up && self.node.is_leader() { self.node.cluster() } else { None }
    }
}
