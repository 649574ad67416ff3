//! The rules that messages alone can prove.
//!
//! Only the order of events counts, never their time. A delivered message *may* have been handled, and a response
//! proves that its request *was* handled. A program may write its messages late and in any order. So nothing here says
//! that a term or a commit index has decreased.

mod elections;
mod history;
mod replication;

use std::collections::BTreeMap;

use crate::event::{Message, MessageId, MessageKind, Node, NodeSet, Term, What};
use crate::log::Log;
use crate::rules::{Broken, Checker, Outcome, Rule, Step};
use crate::trace::Trace;

/// What the messages have shown so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Wire {
    peers: Vec<Peer>,
    terms: BTreeMap<Term, InTerm>,
    /// For each message.
    notes: Vec<Note>,
    /// The nodes that have to do with a message that is not understood. Nothing says what they know.
    unclear: NodeSet,
    has_asked_for_votes: bool,
    has_acknowledged: bool,
    /// The highest index that a leader may have committed.
    safe: u64,
    /// The entries that leaders have announced as committed.
    committed: Log,
    /// Each rise of the announced commit index.
    announcements: Vec<Announcement>,
    history: history::History,
}

#[derive(Clone, Copy, Debug)]
struct Announcement {
    index: u64,
    term: Term,
    event: usize,
}

#[derive(Clone, Copy, Debug, Default)]
struct Peer {
    /// The highest term that it has shown since its start, with the event.
    term: Option<(Term, usize)>,
    /// The highest term in which a leader has written to it.
    heard: Term,
    kept: Option<Kept>,
    /// The highest commit index that it may know. Up to there, a snapshot can have replaced its log.
    known_commit: u64,
    /// The last entry of the latest snapshot that it got.
    snapshot: u64,
    /// The event that last gave it a vote.
    granted: Option<usize>,
    restarted: Option<usize>,
}

/// An entry that a node has sent or acknowledged. It must keep it until a later leader writes to it.
#[derive(Clone, Copy, Debug)]
struct Kept {
    /// The term of the leader.
    term: Term,
    index: u64,
    entry_term: Option<Term>,
    event: usize,
    is_own: bool,
    /// The message with the earliest end that the node has accepted since: its end, and the event that delivered it.
    late: Option<(u64, usize)>,
}

#[derive(Clone, Debug, Default)]
struct InTerm {
    leader: Option<(Node, usize)>,
    /// The entries that the leader has shown.
    log: Log,
    /// The event that last gave the leader an acknowledgement.
    acknowledged: Option<usize>,
    nodes: Vec<Member>,
}

/// A node in a term.
#[derive(Clone, Copy, Debug, Default)]
struct Member {
    /// Its first vote for another node.
    vote: Option<(Node, usize)>,
    /// Its first request for votes.
    asked: Option<MessageId>,
    /// The candidates whose requests it got.
    asked_by: NodeSet,
    /// The nodes whose votes it may have got.
    voters: NodeSet,
    is_written_to: bool,
    /// The entries that it got are after the first of these indexes, and up to the second.
    given: Option<(u64, u64)>,
    /// How many messages of the leader it has not answered.
    open: usize,
    /// The highest index in a message that it has not refused, and in one that it has answered without refusing.
    offered: u64,
    accepted: u64,
    /// The highest index that its delivered responses can mean.
    acknowledged: u64,
}

#[derive(Clone, Debug, Default)]
enum Note {
    #[default]
    None,
    /// An AppendEntries, with what its receiver had shown before it arrived.
    Delivered(Box<Peer>),
    /// A response: the terms that it can belong to, each with the highest index that it can acknowledge.
    Means(Vec<(Term, u64)>),
}

/// A message between two nodes, at one of its events.
struct MessageEvent<'a> {
    trace: &'a Trace,
    at: usize,
    id: MessageId,
    message: &'a Message,
    from: Node,
    to: Node,
}

/// What a message proves.
struct Proof {
    rule: Rule,
    what: String,
    /// The events before this one that belong to the proof, as far as they are known.
    earlier: Vec<Option<usize>>,
    /// If not, a safe program can do this, too.
    is_sure: bool,
}

impl MessageEvent<'_> {
    fn request(&self) -> Option<&Message> {
        self.trace.request_of(self.message)
    }

    fn majority(&self) -> usize {
        self.trace.nodes().len() / 2 + 1
    }

    fn sender(&self) -> &str {
        self.trace.name(self.from)
    }
}

impl Wire {
    fn in_term(&mut self, term: Term) -> &mut InTerm {
        let nodes = self.peers.len();
        self.terms
            .entry(term)
            .or_insert_with(|| InTerm { nodes: vec![Member::default(); nodes], ..InTerm::default() })
    }

    fn member(&mut self, node: Node, term: Term) -> &mut Member {
        &mut self.in_term(term).nodes[node.place()]
    }

    /// What the log of a node must still contain when it acts in this term.
    fn promise(&self, node: Node, term: Term) -> Option<Kept> {
        let peer = &self.peers[node.place()];
        let kept = peer.kept.filter(|kept| kept.term < term && peer.heard <= kept.term)?;
        let mut later = self.terms.range(kept.term..=term).filter(|(term, _)| **term > kept.term);
        // A later leader may have replaced the entry.
        if later.any(|(_, later)| later.nodes[node.place()].is_written_to) { None } else { Some(kept) }
    }

    /// The lines of a log can be in another order than the events. So all its messages may have arrived before.
    fn survey(&mut self, trace: &Trace) {
        for message in trace.messages() {
            if message.is_unclear {
                self.unclear = message.from.into_iter().chain(message.to).fold(self.unclear, NodeSet::with);
            }
            if let (MessageKind::Append | MessageKind::Snapshot, Some(to), Some(term)) =
                (&message.kind, message.to, message.term)
            {
                self.member(to, term).is_written_to = true;
            }
        }
    }

    /// A node may send a message before it has saved what is in it. That is safe, as long as nothing has counted on it.
    fn crash(&mut self, node: Node) {
        let peer = &mut self.peers[node.place()];
        peer.kept = peer.kept.filter(|kept| !kept.is_own);
        peer.term = None;
    }
}

impl Checker {
    pub(super) fn check_messages(&mut self, step: &Step<'_>) {
        let Step { trace, at, node, .. } = *step;
        if trace.nodes().len() > NodeSet::MAX {
            return;
        }
        if self.wire.peers.is_empty() {
            self.wire.peers.resize_with(trace.nodes().len(), Peer::default);
            if !trace.is_recording() {
                self.wire.survey(trace);
            }
        }
        self.wire.notes.resize_with(trace.messages().len(), Note::default);
        match step.event.what {
            What::Sent(id) | What::Received(id) => {
                let message = trace.message(id);
                let (Some(from), Some(to)) = (message.from, message.to) else { return };
                let seen = MessageEvent { trace, at, id, message, from, to };
                let is_sent = step.event.what == What::Sent(id);
                if from == to {
                    return;
                }
                if is_sent {
                    self.sent(&seen);
                }
                // A log does not show for certain when a message arrived. There it counts as soon as it is sent.
                let may_arrive = if trace.is_recording() { !is_sent } else { is_sent };
                if may_arrive {
                    self.wire.delivered(&seen);
                }
            }
            What::Crashed => self.wire.crash(node),
            What::Restarted => self.wire.peers[node.place()].restarted = Some(at),
            _ if trace.is_recording() => self.check_history(step),
            _ => {}
        }
    }

    fn sent(&mut self, seen: &MessageEvent<'_>) {
        let message = seen.message;
        if message.is_unclear {
            self.wire.unclear = self.wire.unclear.with(seen.from);
        }
        match (&message.kind, message.term) {
            (MessageKind::Vote, Some(term)) => self.sent_vote_request(seen, term),
            (MessageKind::VoteResponse, _) => self.sent_vote(seen),
            (MessageKind::Append | MessageKind::Snapshot, Some(term)) => {
                self.acts_as_leader(seen, term);
                self.sent_append(seen, term);
            }
            (MessageKind::AppendResponse, _) => self.sent_acknowledgement(seen),
            _ => return,
        }
        // A refusal can repeat the term of the request.
        let is_request =
            matches!(message.kind, MessageKind::Vote | MessageKind::Append | MessageKind::Snapshot);
        if !is_request && message.ok != Some(true) {
            return;
        }
        let term = message.term_of_sender(seen.request());
        let shown = &mut self.wire.peers[seen.from.place()].term;
        if term > shown.map(|(term, _)| term) {
            *shown = term.map(|term| (term, seen.at));
        }
    }

    /// Whether a rule can be checked for the sender. If so, this counts as a check.
    fn can_check(&mut self, rule: Rule, seen: &MessageEvent<'_>) -> bool {
        let trace = seen.trace;
        let is_clear = !self.wire.unclear.contains(seen.from);
        let can = match rule {
            Rule::OneLeader => true,
            Rule::OneVote | Rule::CommittedStays => is_clear,
            Rule::UpToDateCandidate | Rule::AcknowledgedStays => is_clear && !trace.is_damaged,
            // A leader can know what an earlier one has committed.
            Rule::CommittedByMajority | Rule::CommitsOwnTerm => {
                self.wire.unclear.is_empty() && trace.is_recording()
            }
            // The others are about messages that did not arrive, or did not arrive in time.
            _ => is_clear && trace.is_recording(),
        };
        if can {
            self.checked(rule);
        }
        can
    }

    /// A restart of the sender between the events can be the cause. So it becomes part of the proof.
    fn prove(&mut self, seen: &MessageEvent<'_>, mut proof: Proof) {
        let first = proof.earlier.iter().flatten().min().copied();
        let restarted = self.wire.peers[seen.from.place()].restarted;
        if first.is_some() && restarted > first {
            proof.earlier.push(restarted);
        }
        self.conclude(seen.at, proof);
    }

    /// Each rule keeps its first proof. Only a sure one replaces a suspicion.
    fn conclude(&mut self, at: usize, proof: Proof) {
        let Proof { rule, what, earlier, is_sure } = proof;
        let outcome = &mut self.outcomes[rule as usize];
        if matches!(outcome, Outcome::Broken(_)) || (!is_sure && matches!(outcome, Outcome::Suspected(_))) {
            return;
        }
        let mut events = vec![at];
        for event in earlier.into_iter().flatten().filter(|event| *event < at) {
            if let Err(place) = events.binary_search(&event) {
                events.insert(place, event);
            }
        }
        let broken = Broken { rule, what, events };
        *outcome = if is_sure { Outcome::Broken(broken) } else { Outcome::Suspected(broken) };
    }
}

impl Wire {
    fn delivered(&mut self, seen: &MessageEvent<'_>) {
        let message = seen.message;
        if message.is_unclear {
            self.unclear = self.unclear.with(seen.to);
        }
        match (&message.kind, message.term) {
            (MessageKind::Vote, Some(term)) => {
                let voter = self.member(seen.to, term);
                voter.asked_by = voter.asked_by.with(seen.from);
            }
            (MessageKind::Append | MessageKind::Snapshot, Some(term)) => self.delivered_append(seen, term),
            (kind, _) => {
                let Note::Means(meanings) = std::mem::take(&mut self.notes[seen.id.0]) else { return };
                for (term, index) in meanings {
                    if *kind == MessageKind::VoteResponse {
                        let candidate = self.member(seen.to, term);
                        candidate.voters = candidate.voters.with(seen.from);
                        self.peers[seen.to.place()].granted = Some(seen.at);
                    } else {
                        self.delivered_acknowledgement(seen, term, index);
                    }
                }
            }
        }
    }
}
