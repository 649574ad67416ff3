//! What keeps a cluster from electing a leader, as far as the trace shows it.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Event, Message, MessageKind, Node, Position, Role, Term, What};
use crate::leadership::Gap;
use crate::trace::Trace;
use crate::wire::ballots::tally;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// A node starts its election timer again when it refuses a vote. So it never asks for votes itself.
    TimerRestarted { node: Node },
    /// The log of the candidate ends before the log of a node that refuses to vote for it.
    LogBehind { candidate: Node, voter: Node },
    /// The candidate got the votes of a majority, but did not become leader.
    VotesNotCounted { candidate: Node, term: Term },
    /// Several nodes asked for votes in the same term, again and again.
    SplitVotes,
    /// No node won the last election, and this candidate did not start another one.
    GaveUp { candidate: Node },
    /// The others refused their votes.
    Refused { candidate: Node },
}

/// What the events of a time without a leader show.
#[derive(Default)]
struct Seen {
    /// The first refusal of each kind.
    behind: Option<Obstacle>,
    restarted: Option<Obstacle>,
    refused: Option<Obstacle>,
    /// Nodes that have refused a vote, and since then have neither voted nor heard from a leader.
    refusing: Vec<Node>,
    /// The requests for votes.
    asked: BTreeSet<(Node, Node)>,
    /// The last entry of each candidate.
    last: BTreeMap<Node, Position>,
    /// The candidates of each term.
    candidates: BTreeMap<u64, Vec<Node>>,
    /// The nodes whose votes each candidate has received in a term.
    received: BTreeMap<(Node, Term), Vec<Node>>,
    /// The last candidate, and its event.
    last_candidate: Option<(Node, usize)>,
}

/// A node that works starts another election within this time.
const PATIENCE_US: u64 = 2_000_000;

/// Why no node won an election in this time. `None` if the trace does not show it.
#[must_use]
pub fn obstacle(trace: &Trace, gap: &Gap) -> Option<Obstacle> {
    let until = gap.until.unwrap_or(trace.events().len());
    let mut seen = Seen::default();
    for (at, event) in (gap.from..).zip(&trace.events()[gap.from..until]) {
        if event.facts.cluster.is_some() && event.facts.cluster != gap.cluster {
            continue;
        }
        if event.facts.role == Some(Role::Candidate)
            && let Some(term) = event.facts.term
            && !gap.is_decided(Some(term))
        {
            let candidates = seen.candidates.entry(term.term).or_default();
            if !candidates.contains(&event.node) {
                candidates.push(event.node);
            }
            seen.last_candidate = Some((event.node, at));
        }
        let is_decided =
            |message: &Message| message.kind == MessageKind::VoteResponse && gap.is_decided(message.term);
        match event.what {
            What::Sent(id) | What::Received(id) if is_decided(trace.message(id)) => {}
            What::Sent(id) => seen.message(trace.message(id), event.node, event.facts.last),
            What::Received(id) => seen.message(trace.message(id), event.node, None),
            _ => {}
        }
        if event.facts.has_reset_timer && seen.refusing.contains(&event.node) {
            seen.restarted.get_or_insert(Obstacle::TimerRestarted { node: event.node });
        }
    }
    let split = seen.candidates.values().filter(|candidates| candidates.len() > 1).count();
    let split = if trace.is_recording() { tally(trace, gap).split_terms } else { split };
    let split = (split > 1).then_some(Obstacle::SplitVotes);
    let is_whole = !trace.is_excerpt();
    // Messages show a leader only after its votes, and a response can carry an earlier term.
    let ignored = if is_whole && !trace.only_messages { seen.votes_not_counted(trace) } else { None };
    let gave_up = if is_whole { seen.gave_up(trace, gap) } else { None };
    seen.restarted.or(ignored).or(seen.behind).or(split).or(gave_up).or(seen.refused)
}

impl Seen {
    /// A candidate that received enough votes. If it asked every node, the number of nodes is known.
    fn votes_not_counted(&self, trace: &Trace) -> Option<Obstacle> {
        let nodes = trace.nodes().len();
        let has_asked_all = |candidate: Node| {
            self.asked.iter().filter(|(from, to)| *from == candidate && *to != candidate).count() + 1 == nodes
        };
        self.received
            .iter()
            .find(|((candidate, _), votes)| {
                votes.len() + 1 > nodes / 2 && nodes > 2 && has_asked_all(*candidate)
            })
            .map(|(&(candidate, term), _)| Obstacle::VotesNotCounted { candidate, term })
    }

    /// The last candidate, if the log goes on for a long time after its election.
    fn gave_up(&self, trace: &Trace, gap: &Gap) -> Option<Obstacle> {
        if gap.until.is_some() {
            return None;
        }
        let (candidate, at) = self.last_candidate?;
        let time = |event: &Event| event.time_us;
        let last = trace.events().iter().rev().find(|event| event.node == candidate).and_then(time)?;
        let waited_us = last.checked_sub(time(&trace.events()[at])?)?;
        (waited_us >= PATIENCE_US).then_some(Obstacle::GaveUp { candidate })
    }

    fn message(&mut self, message: &Message, node: Node, own_last: Option<Position>) {
        let (Some(from), Some(to)) = (message.from, message.to) else { return };
        match (&message.kind, message.ok) {
            (MessageKind::Vote | MessageKind::PreVote, _) => {
                self.asked.insert((from, to));
                self.last.extend(message.last.map(|last| (from, last)));
            }
            (MessageKind::VoteResponse | MessageKind::PreVoteResponse, ok) => {
                self.refusing.retain(|other| *other != from);
                if let (MessageKind::VoteResponse, Some(true), Some(term)) = (&message.kind, ok, message.term)
                    && node == to
                {
                    let votes = self.received.entry((to, term)).or_default();
                    if from != to && !votes.contains(&from) {
                        votes.push(from);
                    }
                }
                if ok == Some(false) {
                    self.refused.get_or_insert(Obstacle::Refused { candidate: to });
                    let order = |last: Position| (last.term, last.index);
                    if let (Some(mine), Some(theirs)) = (own_last, self.last.get(&to))
                        && order(*theirs) < order(mine)
                    {
                        self.behind.get_or_insert(Obstacle::LogBehind { candidate: to, voter: from });
                    }
                    if node == from {
                        self.refusing.push(from);
                    }
                }
            }
            (MessageKind::Append | MessageKind::Snapshot, _) => self.refusing.retain(|other| *other != to),
            _ => {}
        }
    }
}
