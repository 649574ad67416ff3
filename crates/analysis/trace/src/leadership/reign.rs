//! The time in which a node is leader: what shows that it still works, what casts doubt on it, and how it ends.
//!
//! What the leader logs about itself counts most. Another node that asks for votes is perhaps only cut off. And a node in
//! an earlier term has woken up or restarted, so it knows nothing about the present.

mod certainty;
mod outage;

pub(crate) use certainty::{patience_us, step_down_us, timeout_us};

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{
    Config, Connection, Event, Ground, LoggedFacts, Message, MessageKind, Node, Role, Term, What,
};
use crate::leadership::Reason;
use crate::state::NodeState;
use crate::trace::Trace;
use crate::wire::timing::still_hears;

/// A line about an election can come so long after the election.
pub(crate) const LATE_US: u64 = 5_000_000;

/// Messages that a leader has sent before it failed can arrive so much later.
const IN_FLIGHT_US: u64 = 1_000_000;

#[derive(Clone, Debug, Default)]
pub(crate) struct Reign {
    pub(crate) leader: Node,
    pub(crate) term: Option<Term>,
    /// If only its end is in the log: the term in which a node said so.
    pub(crate) before: Option<Term>,
    /// The last known term of the leaders before it.
    pub(crate) after: Option<Term>,
    /// The first event that shows it.
    began: usize,
    /// Whether the leader itself has said that it leads.
    pub(crate) is_own: bool,
    /// The events of the leader before its end.
    lines: Vec<usize>,
    /// The events that show that it works: those of the leader without a complaint. In a test, also those of its followers.
    signs: Vec<usize>,
    /// The first event at which another node follows it.
    followed: Option<usize>,
    /// The other nodes that have named it as their leader.
    witnesses: BTreeSet<Node>,
    /// The nodes that have said that they have lost it, each with the last such event.
    lost: BTreeMap<Node, usize>,
    /// The first event since its last line at which its machine refuses a connection.
    refused: Option<usize>,
    /// The event at which its role changed.
    role_changed: Option<usize>,
    end: Option<End>,
    /// The events since the last sign from a follower in which other nodes do without this leader.
    doubts: Vec<Doubt>,
    /// Nodes that asked for votes while the leader still worked. They are cut off from it.
    cut_off: BTreeSet<Node>,
    /// The nodes that the leader has missed before any node missed the leader.
    missed: BTreeSet<Node>,
    /// So many of the first doubts were followed by a sign of the leader.
    refuted: usize,
    /// The nodes whose connection the machine of the leader has closed, each with this event.
    closed: BTreeMap<Node, usize>,
    /// The nodes that have not heard from the leader since they started, each with this start.
    restarted: BTreeMap<Node, usize>,
    /// The last request to take over.
    transfer: Option<Transfer>,
    /// The same, if the log does not show who has sent it.
    unsigned_transfer: Option<Transfer>,
    /// The first doubt since the last line of the leader that only the word of a follower has removed.
    unrefuted: Option<Doubt>,
    pub(crate) has_lost_majority: bool,
    has_lost_data: bool,
    /// Whether a new history has begun since. Its list of members does not explain the end of this leader.
    pub(crate) precedes_recovery: bool,
}

/// The event since which a node is certainly not leader any more.
#[derive(Clone, Copy, Debug)]
struct End {
    event: usize,
    kind: EndKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EndKind {
    SteppedDown,
    Crashed,
    /// It has stopped at some moment before.
    Restarted,
    /// Another node has got its request for a vote. It has stepped down at some moment before.
    AsksForVotes,
}

#[derive(Clone, Copy, Debug)]
struct Doubt {
    event: usize,
    node: Node,
    /// The node has only gone to a later term. It has neither asked for votes nor said that it has no leader.
    is_only_term: bool,
    /// The node has not heard from the leader since its own start. So its timer says nothing about the leader.
    is_after_restart: bool,
}

#[derive(Clone, Copy, Debug)]
struct Transfer {
    event: usize,
    to: Node,
}

/// The next leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Successor {
    pub(crate) node: Node,
    /// The first event that shows that it leads.
    pub(crate) event: usize,
    /// The event at which it became a candidate for its term.
    pub(crate) candidacy: Option<usize>,
}

impl Reign {
    pub(crate) fn new(leader: Node, term: Option<Term>, began: usize) -> Self {
        Self { leader, term, began, ..Self::default() }
    }

    /// The event at which it has ended.
    pub(crate) fn ended_at(&self) -> Option<usize> {
        self.end.map(|end| end.event)
    }

    pub(crate) const fn has_ended(&self) -> bool {
        self.end.is_some()
    }

    /// Whether it certainly still leads: nothing speaks against it, and it has just begun or its own log goes on.
    pub(crate) fn is_beyond_doubt(&self, trace: &Trace, at: usize) -> bool {
        let is_contested = self.doubts.last().is_some_and(|doubt| !self.cut_off.contains(&doubt.node));
        let is_current = !are_far_apart(trace, self.began, at) || trace.has_later_event(self.leader, at);
        !self.has_ended() && !is_contested && is_current
    }

    /// Whether a line with this term is from before this leader.
    pub(crate) fn is_earlier(&self, term: Option<Term>) -> bool {
        term.is_some() && term < self.term
    }

    /// Whether an election for this term is over, because this leader has won it or a later one.
    pub(crate) fn has_decided(&self, term: Option<Term>) -> bool {
        term.is_some() && term <= self.latest_term()
    }

    /// The latest term that is known to have had a leader.
    pub(crate) fn latest_term(&self) -> Option<Term> {
        self.term.or(self.after)
    }

    /// Takes in one event of the leader.
    pub(crate) fn observe(&mut self, trace: &Trace, at: usize, before: &NodeState, after: Option<Role>) {
        let event = &trace.events()[at];
        let facts = &event.facts;
        self.has_lost_data |= facts.fresh && facts.new_history.is_none();
        // If another node has named the leader, its own lines from before the election can come later.
        let is_own_election = facts.role == Some(Role::Candidate) && self.has_decided(facts.term);
        if !self.is_own && event.what != What::Restarted && (self.is_earlier(facts.term) || is_own_election) {
            return;
        }
        self.has_lost_majority |= facts.has_lost_majority;
        if after == Some(Role::Leader) {
            self.role_changed = None;
        } else if before.role == Some(Role::Leader) {
            self.role_changed = Some(at);
        }
        if let Some(end) = &mut self.end {
            // A server that is asked to stop gives up its role first.
            let is_shutdown = event.what == What::Crashed && !are_far_apart(trace, end.event, at);
            if is_shutdown && end.kind == EndKind::SteppedDown && !self.has_lost_majority {
                end.kind = EndKind::Crashed;
            }
            return;
        }
        let has_other_role =
            matches!(facts.role, Some(Role::Follower | Role::PreCandidate | Role::Candidate));
        let has_no_leader =
            facts.has_lost_leader && facts.old_leader.is_none_or(|(old, _)| old == self.leader);
        // Some programs log only the new term, or the new leader.
        let is_deposed = (self.term.is_some() && facts.term > self.term)
            || facts.leader.is_some_and(|leader| leader != self.leader);
        let kind = match event.what {
            What::Crashed => EndKind::Crashed,
            What::Restarted => EndKind::Restarted,
            _ if has_other_role || has_no_leader => EndKind::SteppedDown,
            _ if is_deposed && !facts.is_guessed && facts.role != Some(Role::Leader) => EndKind::SteppedDown,
            _ => return self.go_on(at, facts),
        };
        self.end = Some(End { event: at, kind });
    }

    /// The leader writes a line that does not end its time.
    fn go_on(&mut self, at: usize, facts: &LoggedFacts) {
        self.lines.push(at);
        self.refused = None;
        self.unrefuted = None;
        if facts.cause.is_none() && facts.miss.is_none() {
            self.signs.push(at);
        }
        // A leader that was frozen misses all nodes when it wakes up. They have missed it first.
        if let Some(miss) = facts.miss
            && !miss.is_late
            && self.doubts.is_empty()
        {
            self.missed.insert(miss.peer);
        }
        if let Some(Connection::Opened(peer)) = facts.connection {
            self.missed.remove(&peer);
        }
    }

    /// The leader says that it leads.
    pub(crate) fn speak(&mut self, at: usize) {
        self.is_own = true;
        if self.lines.last() != Some(&at) {
            self.lines.push(at);
            self.signs.push(at);
        }
    }

    /// The leader says that its time is over.
    pub(crate) fn step_down(&mut self, at: usize, event: &Event) {
        self.role_changed = Some(at);
        self.end = Some(End { event: at, kind: EndKind::SteppedDown });
        self.has_lost_majority |= event.facts.has_lost_majority;
    }

    /// A node sends or receives a message of the leader.
    pub(crate) fn hear(&mut self, trace: &Trace, at: usize, message: &Message) {
        if let (MessageKind::TimeoutNow, None, Some(to)) = (&message.kind, message.from, message.to) {
            self.unsigned_transfer = Some(Transfer { event: at, to });
        }
        if message.from != Some(self.leader) {
            return;
        }
        if let (MessageKind::TimeoutNow, Some(to)) = (&message.kind, message.to) {
            // Both nodes log the same request.
            let is_known =
                self.transfer.is_some_and(|known| known.to == to && !are_far_apart(trace, known.event, at));
            if !is_known {
                self.transfer = Some(Transfer { event: at, to });
            }
        }
        if !self.has_ended() && self.is_new_request(trace, at, message) {
            self.end = Some(End { event: at, kind: EndKind::AsksForVotes });
        }
    }

    /// Whether the leader asks for votes again. A request from the election that it has won can arrive at any time,
    /// because the receiver can be frozen.
    fn is_new_request(&self, trace: &Trace, at: usize, message: &Message) -> bool {
        if !trace.is_excerpt() || !matches!(message.kind, MessageKind::Vote | MessageKind::PreVote) {
            return false;
        }
        let first = &trace.events()[self.began];
        let now = &trace.events()[at];
        // Its own lines say when it stops being leader.
        if self.is_own && trace.has_later_event(self.leader, at) {
            return false;
        }
        let Some(led) = self.term else {
            return !self.is_own && are_far_apart(trace, self.began, at);
        };
        // Only a leader creates an entry of its term.
        let last_term = message.last.and_then(|last| last.term);
        if last_term >= Some(led) {
            return true;
        }
        match (&message.kind, message.term) {
            (MessageKind::Vote, Some(asked)) => asked > led,
            _ if last_term.is_some() || self.is_own => false,
            _ => are_far_apart(trace, self.began, at) || now.line == first.line,
        }
    }

    /// Another node asks for votes, or has lost the leader.
    pub(crate) fn contest(&mut self, at: usize, by: Node) {
        if by != self.leader {
            self.doubt(at, by, false);
        }
    }

    fn doubt(&mut self, event: usize, node: Node, is_only_term: bool) {
        let is_after_restart = self.restarted.contains_key(&node);
        self.doubts.push(Doubt { event, node, is_only_term, is_after_restart });
    }

    /// Follows another node in one of its events.
    pub(crate) fn watch(&mut self, at: usize, event: &Event) {
        let node = event.node;
        let facts = &event.facts;
        if self.term.is_some() && facts.term > self.term && facts.role != Some(Role::Leader) {
            self.doubt(at, node, true);
        }
        if event.what == What::Restarted {
            self.restarted.entry(node).or_insert(at);
            self.missed.remove(&node);
        }
        if facts.old_leader.is_some_and(|(old, _)| old == self.leader) && !facts.is_guessed {
            self.lose(at, node);
        }
        // After its end, a new process of the leader opens and closes the connections.
        if self.has_ended() {
            return;
        }
        if facts.miss.is_some_and(|miss| miss.peer == self.leader && miss.is_refused && !miss.is_late) {
            self.refused.get_or_insert(at);
        }
        match facts.connection {
            Some(Connection::Closed(peer)) if peer == self.leader => {
                _ = self.closed.entry(node).or_insert(at);
            }
            Some(Connection::LeaderClosed) => _ = self.closed.entry(node).or_insert(at),
            Some(Connection::Opened(peer)) if peer == self.leader => _ = self.closed.remove(&node),
            _ => {}
        }
    }

    /// A node says that it has lost this leader. So it had heard from it, also since its start and its earlier doubts.
    pub(crate) fn lose(&mut self, at: usize, node: Node) {
        self.witnesses.insert(node);
        self.restarted.remove(&node);
        if let Some(earlier) = self.lost.insert(node, at)
            && !self.has_ended()
        {
            self.keep_doubts(earlier, |doubt| doubt.node != node || doubt.event >= at);
            self.refused = None;
        }
    }

    /// The doubts before the event `since` all stay.
    fn keep_doubts(&mut self, since: usize, is_kept: impl Fn(&Doubt) -> bool) {
        let first = self.doubts.partition_point(|doubt| doubt.event < since);
        let refuted = self.refuted;
        for (place, doubt) in (first..).zip(self.doubts.split_off(first)) {
            if is_kept(&doubt) {
                self.doubts.push(doubt);
            } else if place < refuted {
                self.refuted -= 1;
            }
        }
    }

    /// A node follows the leader. Returns whether this shows that the leader works.
    pub(crate) fn confirm(&mut self, trace: &Trace, at: usize, ground: Ground) -> bool {
        if self.has_ended() {
            return false;
        }
        let node = trace.events()[at].node;
        self.witnesses.insert(node);
        // The leader is gone. A follower that was frozen reads its last messages only now.
        if self.is_own && trace.is_excerpt() && self.refused.is_some() {
            return false;
        }
        // A node can remember a leader that has failed, but only until its own timer runs out.
        let is_refuted = |doubt: &&Doubt| {
            ground != Ground::Guess
                || trace.time_between(doubt.event, at).is_none_or(|us| us > timeout_us(trace))
        };
        for doubt in self.doubts[self.refuted..].iter().take_while(is_refuted) {
            self.cut_off.insert(doubt.node);
            self.refuted += 1;
        }
        self.cut_off.remove(&node);
        // A guess must not remove what the nodes have said about themselves.
        if ground == Ground::Guess {
            return false;
        }
        let is_recent = |then: usize| trace.time_between(then, at).is_some_and(|us| us <= IN_FLIGHT_US);
        if self.is_own && trace.is_excerpt() && self.unrefuted.is_none() {
            let is_new = |doubt: &&Doubt| doubt.node != node && Some(&doubt.event) > self.lines.last();
            self.unrefuted = self.doubts.iter().find(is_new).copied();
        }
        self.keep_doubts(0, |doubt| doubt.node != node && is_recent(doubt.event));
        self.closed.retain(|other, then| *other != node && is_recent(*then));
        self.refused.take_if(|then| !is_recent(*then));
        self.restarted.remove(&node);
        self.lost.remove(&node);
        self.follow(trace, at);
        true
    }

    /// Another node says that it follows the leader. A server can write this late, for example after it was frozen.
    pub(crate) fn follow(&mut self, trace: &Trace, at: usize) {
        self.witnesses.insert(trace.events()[at].node);
        self.followed.get_or_insert(at);
        if !trace.is_excerpt() {
            self.signs.push(at);
        }
    }

    /// Whether this leader still runs in its old cluster when another node begins to lead a new history.
    pub(crate) fn is_left_behind(&self, trace: &Trace, next: Successor) -> bool {
        let runs_on =
            trace.has_later_event(self.leader, next.event) && !trace.is_silent(self.leader, next.event);
        self.precedes_recovery && !self.has_ended() && next.node != self.leader && runs_on
    }

    /// Why this leader was replaced. `config` is that of the new leader.
    pub(crate) fn reason(&self, trace: &Trace, next: Successor, config: Option<&Config>) -> Option<Reason> {
        let old = self.leader;
        let has_stopped = trace.is_silent(old, next.event)
            || (self.is_own && self.killed(next.node).is_some())
            || (self.is_own && self.refused.is_some())
            || self.end.is_some_and(|end| {
                matches!(end.kind, EndKind::Crashed | EndKind::Restarted)
                    && trace.events()[end.event].ground(old) == Ground::Own
            });
        if old == next.node {
            if self.has_lost_data {
                Some(Reason::Emptied)
            } else if has_stopped {
                Some(Reason::Stopped)
            } else if self.has_lost_majority {
                Some(Reason::NoMajority)
            } else {
                None
            }
        } else if !self.precedes_recovery && config.is_some_and(|config| !config.voters.contains(&old)) {
            Some(Reason::Removed)
        } else if self.transfer_to(trace, next).is_some() {
            Some(Reason::Transferred)
        } else if has_stopped {
            Some(Reason::Stopped)
        } else if self.has_lost_majority {
            Some(Reason::NoMajority)
        } else {
            let asked = next.candidacy?;
            let still_led = self.role_changed.is_none_or(|then| asked < then);
            let heard = still_hears(trace, next.node, old, self.began..asked);
            if still_led && !heard { Some(Reason::Unreachable) } else { None }
        }
    }

    /// The event at which the leader asked this node to take over. An old request does not explain a later change.
    fn transfer_to(&self, trace: &Trace, next: Successor) -> Option<usize> {
        // Without a sender, the request is from this leader if it has stepped down in the same moment.
        let is_at_end = |transfer: &Transfer| {
            self.ended_at().is_some_and(|end| {
                trace
                    .time_between(end.min(transfer.event), end.max(transfer.event))
                    .is_some_and(|us| us <= IN_FLIGHT_US)
            })
        };
        let known = self.transfer.or(self.unsigned_transfer.filter(is_at_end));
        let transfer = known.filter(|transfer| transfer.to == next.node)?;
        if are_far_apart(trace, transfer.event, next.event) { None } else { Some(transfer.event) }
    }
}

/// Whether the second event is too long after the first one to belong to the same election.
pub(crate) fn are_far_apart(trace: &Trace, first: usize, second: usize) -> bool {
    trace.time_between(first, second).is_some_and(|us| us > LATE_US)
}
