//! Which members answer at the end of a log.

use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};

use crate::event::{Cause, Connection, Event, MessageKind, Node, What};
use crate::read::Notice;
use crate::timeline::{Bar, REPEAT_US, Status};
use crate::trace::Trace;

/// A node that works responds within this time.
const PATIENCE_US: u64 = 1_000_000;

/// The answer names the complaints of at most so many members. The timeline has all of them.
const WITNESSES_MAX: usize = 5;

/// The members at the end of a log, as far as it shows them.
#[derive(Default)]
pub(super) struct Members {
    count: usize,
    /// They have stopped, or their bars prove that they are missing.
    silent: Vec<Node>,
    /// The other complaints, by their witnesses. They do not show which side has the fault.
    unanswered: BTreeMap<Node, Vec<Node>>,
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
                    if let (MessageKind::Vote | MessageKind::PreVote, Some(peer)) =
                        (&message.kind, message.to)
                    {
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
            if peer != node {
                self.asked.retain(|link| link.node != node);
            }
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

    /// The status of a member at the end of the log.
    fn last_status(&self, trace: &Trace, bar: &Bar) -> Status {
        let Some((last, earlier)) = bar.stretches.split_last() else { return Status::Unknown };
        let heard_us = self.heard.get(&bar.node).and_then(|event| trace.time_us(*event));
        let is_missed = self.missed.keys().any(|link| link.peer == bar.node);
        // The very last line can show that it is back.
        if last.status.is_missing() && heard_us >= Some(last.span.until_us) && !is_missed {
            return Status::Unknown;
        }
        // The log can end between two complaints.
        if let Some(before) = earlier.last()
            && before.status.is_missing()
            && last.status == Status::Unknown
            && last.span.length_us() <= REPEAT_US
            && heard_us < Some(last.span.from_us)
            && is_missed
        {
            return before.status;
        }
        last.status
    }

    /// The complaints that still hold at the end of the log. The bars show that the nodes in `running` run.
    fn open_complaints(&self, trace: &Trace, from: usize, running: &BTreeSet<Node>) -> BTreeSet<Link> {
        let mut open = BTreeSet::new();
        for (link, event) in &self.missed {
            if Some(event) > self.heard.get(&link.peer) {
                open.insert(*link);
            }
        }
        open.extend(self.asked.iter().filter(|link| self.heard.get(&link.peer) < Some(&from)));
        // A complaint about a member that runs is over, unless its witness still repeats it.
        open.retain(|link| !running.contains(&link.peer));
        for timeline in &trace.timelines {
            for bar in &timeline.bars {
                let Some(last) = bar.unanswered.last() else { continue };
                if timeline.span.until_us.saturating_sub(last.span.until_us) <= REPEAT_US {
                    let links = last.peers.iter().map(|peer| Link { node: bar.node, peer: *peer });
                    open.extend(
                        links.filter(|link| self.missed.contains_key(link) || self.asked.contains(link)),
                    );
                }
            }
        }
        open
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
        let mut silent = BTreeSet::new();
        let mut running = BTreeSet::new();
        for bar in trace.timelines.iter().flat_map(|timeline| &timeline.bars) {
            match evidence.last_status(trace, bar) {
                Status::Down | Status::Silent => _ = silent.insert(bar.node),
                Status::Leads | Status::Follows => _ = running.insert(bar.node),
                Status::Unknown => {}
            }
        }
        let mut open = evidence.open_complaints(trace, from, &running);
        if trace.is_test() {
            // A test stops its nodes on purpose, and its log has the lines of all of them.
            silent.extend(open.iter().map(|link| link.peer));
        } else {
            silent.extend(evidence.crashed.iter().filter(|node| !running.contains(node)));
        }
        open.retain(|link| {
            all.contains(&link.peer) && !silent.contains(&link.peer) && !silent.contains(&link.node)
        });
        let among = |nodes: &BTreeSet<Node>| Vec::from_iter(all.intersection(nodes).copied());
        let mut members = Self {
            count: all.len(),
            silent: among(&silent),
            lost_at_end: among(&(&evidence.lost_at_end - &silent)),
            ..Self::default()
        };
        for link in open {
            members.unanswered.entry(link.node).or_default().push(link.peer);
        }
        let is_any_missed = members.is_any_missed() || !members.lost_at_end.is_empty();
        members.all_answer = !trace.is_test() && has_config && !is_any_missed && all.iter().all(is_heard);
        members
    }

    pub(super) fn is_any_missed(&self) -> bool {
        !self.silent.is_empty() || !self.unanswered.is_empty()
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
        for (witness, peers) in self.unanswered.iter().take(WITNESSES_MAX) {
            let node = trace.full_name(*witness);
            said.push(t!("{node} gets no response from {nodes}.", node, nodes = names(trace, peers)));
        }
        if self.unanswered.len() > WITNESSES_MAX {
            said.push(tn!(
                self.unanswered.len() - WITNESSES_MAX,
                "{count} more member gets no response from at least one other member.",
                "{count} more members get no response from at least one other member."
            ));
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

fn names(trace: &Trace, nodes: &[Node]) -> String {
    let mut names: Vec<&str> = nodes.iter().map(|node| trace.full_name(*node)).collect();
    names.sort_unstable();
    names.join(signs().list)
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

/// Lists the names in alphabetical order, for a sentence: `m1, m2 and m3`
pub(super) fn with_and(trace: &Trace, nodes: &[Node]) -> String {
    let names: BinaryHeap<&str> = nodes.iter().map(|node| trace.name(*node)).collect();
    let mut sorted = names.into_sorted_vec();
    sorted.dedup();
    let last = sorted.pop().unwrap_or_default();
    if sorted.is_empty() {
        return last.to_owned();
    }
    t!("{others} and {last}", others = sorted.join(signs().list), last)
}
