//! Each attempt of a candidate, as the messages show it. A candidate can win without ever acting as leader.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::event::{Message, MessageKind, Node, NodeSet, Term, What};
use crate::leadership::Gap;
use crate::trace::Trace;

/// A candidate in a term. Moments are places in the trace.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ballot {
    pub(crate) candidate: Node,
    pub(crate) term: Term,
    /// Its first request.
    pub(crate) asked: usize,
    /// The nodes whose responses it got in time, and those of them that said yes. It is in both sets itself.
    pub(crate) reached: NodeSet,
    pub(crate) voters: NodeSet,
    /// It gets the vote that completes its majority.
    pub(crate) won: Option<usize>,
    /// Its first AppendEntries or snapshot.
    pub(crate) led: Option<usize>,
    /// It sends or gets a message of a later term.
    pub(crate) outdated: Option<usize>,
}

pub(crate) fn majority(trace: &Trace) -> usize {
    trace.nodes().len() / 2 + 1
}

/// In the order of their first requests.
pub(crate) fn ballots(trace: &Trace) -> Vec<Ballot> {
    ballots_in(trace, 0..trace.events().len())
}

fn ballots_in(trace: &Trace, events: Range<usize>) -> Vec<Ballot> {
    let mut ballots: Vec<Ballot> = Vec::new();
    let mut places = BTreeMap::new();
    // For each node: its ballot that is still open, and the highest term that it can know.
    let mut open: Vec<Option<usize>> = vec![None; trace.nodes().len()];
    let mut known = vec![Term::default(); trace.nodes().len()];
    for at in events {
        let event = &trace.events()[at];
        let node = event.node;
        let (message, is_sent) = match event.what {
            What::Sent(id) => (trace.message(id), true),
            What::Received(id) => (trace.message(id), false),
            What::Crashed => {
                open[node.place()] = None;
                continue;
            }
            _ => continue,
        };
        // A Pre-Vote names a term that its sender has not reached.
        if matches!(message.kind, MessageKind::PreVote | MessageKind::PreVoteResponse) {
            continue;
        }
        let term = message.term.unwrap_or_default();
        if term > known[node.place()] {
            known[node.place()] = term;
            if let Some(place) = open[node.place()].take() {
                ballots[place].outdated = Some(at);
            }
        }
        match message.kind {
            MessageKind::Vote
                if is_sent && term == known[node.place()] && !places.contains_key(&(node, term)) =>
            {
                places.insert((node, term), ballots.len());
                open[node.place()] = Some(ballots.len());
                ballots.push(Ballot::new(node, term, at));
            }
            MessageKind::VoteResponse if !is_sent => {
                if let Some(place) = open[node.place()] {
                    ballots[place].count(trace, message, at);
                }
            }
            MessageKind::Append | MessageKind::Snapshot if is_sent => {
                if let Some(&place) = places.get(&(node, term)) {
                    ballots[place].led.get_or_insert(at);
                }
            }
            _ => {}
        }
    }
    ballots
}

impl Ballot {
    fn new(candidate: Node, term: Term, asked: usize) -> Self {
        let itself = NodeSet::default().with(candidate);
        Self { candidate, term, asked, reached: itself, voters: itself, won: None, led: None, outdated: None }
    }

    fn count(&mut self, trace: &Trace, response: &Message, at: usize) {
        let Some(voter) = response.from else { return };
        if trace.request_of(response).unwrap_or(response).term != Some(self.term) {
            return;
        }
        self.reached = self.reached.with(voter);
        if response.ok == Some(true) {
            self.voters = self.voters.with(voter);
        }
        if self.voters.len() >= majority(trace) {
            self.won.get_or_insert(at);
        }
    }
}

/// What the elections in a time without a leader came to.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Tally {
    /// The candidates that got a majority, and never acted as leader.
    pub(crate) silent_winners: usize,
    /// The terms without a winner in which several candidates reached a majority of the nodes. Candidates that are
    /// cut off also share their terms, but not the votes.
    pub(crate) split_terms: usize,
}

/// Counts only in a recording, because other traces do not show every message.
pub(crate) fn tally(trace: &Trace, gap: &Gap) -> Tally {
    if !trace.is_recording() {
        return Tally::default();
    }
    // The event that ends the gap is the first heartbeat of a winner.
    let ballots = ballots_in(trace, gap.from..gap.until.map_or(trace.events().len(), |until| until + 1));
    let won: BTreeSet<Term> =
        ballots.iter().filter(|ballot| ballot.won.is_some()).map(|ballot| ballot.term).collect();
    let mut rivals = BTreeMap::<Term, usize>::new();
    for ballot in &ballots {
        if ballot.reached.len() >= majority(trace) && !won.contains(&ballot.term) {
            *rivals.entry(ballot.term).or_default() += 1;
        }
    }
    Tally {
        silent_winners: ballots.iter().filter(|ballot| ballot.won.is_some() && ballot.led.is_none()).count(),
        split_terms: rivals.values().filter(|candidates| **candidates > 1).count(),
    }
}
