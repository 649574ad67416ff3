//! Which members answer at the end of a log.

use std::collections::{BTreeMap, BTreeSet};

use recraft_words::punctuation::signs;
use recraft_words::{t, tn};

use crate::event::{Cause, Connection, Event, Kind, Node, What};
use crate::read::Notice;
use crate::timeline::Status;
use crate::trace::Trace;

/// A node that works responds within this time.
const PATIENCE_US: u64 = 1_000_000;

/// The members at the end of a log, as far as it shows them.
#[derive(Default)]
pub(super) struct Members {
    count: usize,
    /// Other members miss them, and they have logged nothing since.
    silent: Vec<Node>,
    /// They run, but they and most other members miss each other.
    cut_off: Vec<Node>,
    /// The connection to them is lost in the last moment, so the log cannot show more.
    lost_at_end: Vec<Node>,
    pub(super) all_answer: bool,
}

/// One node's view of another one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Link {
    node: Node,
    peer: Node,
}

/// What the events show, from the last change of the leader on.
#[derive(Default)]
struct Evidence {
    /// The last event that shows that a node runs.
    heard: BTreeMap<Node, usize>,
    crashed: BTreeSet<Node>,
    /// The last complaint about a peer that has not been reached since.
    missed: BTreeMap<Link, usize>,
    /// The requests for votes since the last message of the peer.
    asked: BTreeSet<Link>,
    /// A periodic check can still complain for some seconds after the connection is back.
    connected: BTreeSet<Link>,
    lost_at_end: BTreeSet<Node>,
}

impl Evidence {
    fn since(trace: &Trace, from: usize) -> Self {
        let mut evidence = Self::default();
        let end_us = trace.events().last().and_then(|last| last.time_us);
        for (at, event) in trace.events().iter().enumerate() {
            let left_us = end_us.zip(event.time_us).map(|(end_us, now_us)| end_us.saturating_sub(now_us));
            let has_time_left = left_us.is_some_and(|us| us >= PATIENCE_US);
            evidence.observe_node(at, event);
            evidence.observe_complaint(at, event, at >= from, has_time_left);
            match event.what {
                What::Received(id) => {
                    if let Some(peer) = trace.message(id).from {
                        evidence.reach(at, Link { node: event.node, peer });
                    }
                }
                What::Sent(id) if at >= from && has_time_left => {
                    let message = trace.message(id);
                    if let (Kind::Vote | Kind::PreVote, Some(peer)) = (&message.kind, message.to) {
                        evidence.asked.insert(Link { node: event.node, peer });
                    }
                }
                _ => {}
            }
        }
        evidence
    }

    fn observe_node(&mut self, at: usize, event: &Event) {
        let node = event.node;
        if event.what == What::Crashed {
            self.crashed.insert(node);
            return;
        }
        if !event.is_sign_of_life() {
            return;
        }
        self.crashed.remove(&node);
        self.heard.insert(node, at);
        if event.what == What::Restarted {
            self.connected.retain(|link| link.node != node);
            self.missed.retain(|link, _| link.node != node && link.peer != node);
        }
        // Many programs do not log that a connection is back.
        if let Some(peer) = event.facts.leader
            && !event.facts.is_guessed
        {
            self.missed.remove(&Link { node, peer });
            self.missed.remove(&Link { node: peer, peer: node });
        }
    }

    /// `is_recent` means that the event is after the last change of the leader.
    fn observe_complaint(&mut self, at: usize, event: &Event, is_recent: bool, has_time_left: bool) {
        let link = |peer| Link { node: event.node, peer };
        if let Some(miss) = event.facts.miss
            && !miss.is_late
        {
            self.connected.remove(&link(miss.peer));
        }
        match (event.facts.connection, event.facts.cause) {
            (Some(Connection::Opened(peer)), _) => {
                self.connected.insert(link(peer));
                self.reach(at, link(peer));
            }
            (Some(Connection::Lost(peer) | Connection::Closed(peer)), _) => {
                self.connected.remove(&link(peer));
                if has_time_left {
                    self.missed.insert(link(peer), at);
                } else {
                    self.lost_at_end.insert(peer);
                }
            }
            (_, Some((Cause::NoConnection, Some(peer))))
                if is_recent && !self.connected.contains(&link(peer)) =>
            {
                self.missed.insert(link(peer), at);
            }
            _ => {}
        }
    }

    fn reach(&mut self, at: usize, link: Link) {
        self.heard.insert(link.peer, at);
        self.missed.remove(&link);
        self.asked.remove(&link);
        self.lost_at_end.remove(&link.peer);
    }

    /// A node that is cut off complains about healthy members. But then they miss it, too.
    fn cut_off(&self, members: &BTreeSet<Node>) -> BTreeSet<Node> {
        let mut apart: BTreeMap<Node, BTreeSet<Node>> = BTreeMap::new();
        let mut missed = BTreeSet::new();
        for link in self.missed.keys().chain(&self.asked) {
            missed.insert(link.peer);
            apart.entry(link.node).or_default().insert(link.peer);
        }
        apart.retain(|node, peers| {
            peers.len() * 2 >= members.len() && missed.contains(node) && !self.crashed.contains(node)
        });
        apart.into_keys().collect()
    }
}

impl Members {
    /// `from` is the event of the last change of the leader.
    pub(super) fn of(trace: &Trace, from: usize) -> Self {
        let evidence = Evidence::since(trace, from);
        let is_heard = |node: &Node| evidence.heard.get(node).is_some_and(|event| *event >= from);
        let config = voters(trace, from);
        let has_config = config.is_some();
        let mut all = config.unwrap_or_else(|| {
            let mut all = BTreeSet::new();
            all.extend(evidence.heard.keys().copied().filter(is_heard));
            all.extend(evidence.missed.keys().chain(&evidence.asked).map(|link| link.peer));
            all.extend(&evidence.crashed);
            all
        });
        // A member that was removed need not answer.
        let changes = trace.presence.member_lists.iter().filter(|list| list.is_change);
        if let Some(last) = changes.max_by_key(|list| list.time_us) {
            all.retain(|node| last.voters.contains(node) || last.learners.contains(node));
        }
        if all.len() < 2 || trace.notices.contains(&Notice::PerhapsTwice) {
            return Self::default();
        }
        // A test cuts off and stops its nodes on purpose.
        let cut_off = if trace.is_test() { BTreeSet::new() } else { evidence.cut_off(&all) };
        let mut silent = if trace.is_test() { BTreeSet::new() } else { evidence.crashed.clone() };
        for (link, event) in &evidence.missed {
            if !cut_off.contains(&link.node) && Some(event) > evidence.heard.get(&link.peer) {
                silent.insert(link.peer);
            }
        }
        for link in &evidence.asked {
            if !cut_off.contains(&link.node) && !is_heard(&link.peer) {
                silent.insert(link.peer);
            }
        }
        // A complaint that is no longer repeated is over.
        for bar in trace.timelines.iter().flat_map(|timeline| &timeline.bars) {
            if bar.stretches.last().is_some_and(|last| matches!(last.status, Status::Leads | Status::Follows))
            {
                silent.remove(&bar.node);
            }
        }
        let among = |nodes: &BTreeSet<Node>| Vec::from_iter(all.intersection(nodes).copied());
        let mut members = Self {
            count: all.len(),
            silent: among(&(&silent - &cut_off)),
            cut_off: among(&cut_off),
            lost_at_end: among(&(&(&evidence.lost_at_end - &silent) - &cut_off)),
            all_answer: false,
        };
        let is_any_missed = !members.missing().is_empty() || !members.lost_at_end.is_empty();
        members.all_answer = !trace.is_test() && has_config && !is_any_missed && all.iter().all(is_heard);
        members
    }

    /// The members that the others cannot reach.
    pub(super) fn missing(&self) -> Vec<Node> {
        [&self.silent[..], &self.cut_off].concat()
    }

    pub(super) fn sentences(&self, trace: &Trace) -> Vec<String> {
        let mut said = Vec::new();
        if !self.silent.is_empty() {
            said.push(tn!(
                self.silent.len(),
                "{count} of {members} known members does not answer: {nodes}.",
                "{count} of {members} known members do not answer: {nodes}.",
                members = self.count,
                nodes = names(trace, &self.silent)
            ));
        }
        if !self.cut_off.is_empty() {
            said.push(t!("Cut off from most other members: {nodes}.", nodes = names(trace, &self.cut_off)));
        }
        if !self.lost_at_end.is_empty() {
            let nodes = names(trace, &self.lost_at_end);
            said.push(t!("In the last second of the log, the connection to {nodes} is lost.", nodes));
        }
        if self.all_answer {
            said.push(t!("All {members} members answer.", members = self.count));
        }
        said
    }
}

pub(super) fn names(trace: &Trace, nodes: &[Node]) -> String {
    nodes.iter().map(|node| trace.full_name(*node)).collect::<Vec<_>>().join(signs().list)
}

/// A node that has just started knows only some of the members. So of the nodes that have logged something since this
/// event, the one with the most members counts.
fn voters(trace: &Trace, from: usize) -> Option<BTreeSet<Node>> {
    let configs =
        trace.last_state().nodes.iter().filter_map(|node| Some((node.event, node.config.as_ref()?)));
    let (_, config) = configs.max_by_key(|(event, config)| (*event >= Some(from), config.voters.len()))?;
    let mut voters = BTreeSet::new();
    voters.extend(&config.voters);
    Some(voters)
}
