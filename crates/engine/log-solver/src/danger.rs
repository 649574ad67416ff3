//! Start states from which correct rules can violate safety. These checks need no search, so they work for any size.

use recraft_protocol::quorum::majority;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{NodeId, Term};

use crate::log::{Log, can_win, rank, would_vote};
use crate::member::{Member, logs_of};
use crate::reason::{Cell, Reason, beginnings};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Danger {
    /// This node can still win a term that has had its leader. `highest` is the highest term of all entries.
    SecondLeader { node: usize, term: Term, highest: Term },
    /// A node takes this entry for committed.
    NotCommitted { entry: Cell, why: NotCommitted },
    /// See [`Reason::TwoBeginnings`].
    TwoBeginnings { term: Term, one: Cell, other: Cell },
}

/// Why an entry cannot be committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotCommitted {
    /// This node can win without it.
    CanWin(usize),
    NoMajority,
    /// This node lacks it, but has an entry of a later term.
    LaterTerm(usize),
}

/// At most one danger of each kind. The members must have no [`Contradiction`](crate::Contradiction).
#[must_use]
pub fn dangers(members: &[Member]) -> Vec<Danger> {
    let logs = logs_of(members);
    let mut dangers = Vec::new();
    dangers.extend(second_leader(members));
    dangers.extend(lost_commit(members, &logs));
    if let Err(Reason::TwoBeginnings { term, one, other }) = beginnings(&logs) {
        dangers.push(Danger::TwoBeginnings { term, one, other });
    }
    dangers
}

/// A term with entries has had its leader. So no node may be able to win it.
fn second_leader(members: &[Member]) -> Option<Danger> {
    let terms: SmallSet<Term> = members.iter().flat_map(|member| member.log.iter().copied()).collect();
    let highest = *terms.iter().max()?;
    for (node, candidate) in members.iter().enumerate() {
        for &term in terms.iter().filter(|&&term| term > candidate.term) {
            let votes = |voter: &&Member| {
                is_free(voter, term, candidate.id) && would_vote(&voter.log, &candidate.log)
            };
            if members.iter().filter(votes).count() >= majority(members.len()) {
                return Some(Danger::SecondLeader { node, term, highest });
            }
        }
    }
    None
}

/// Whether its term and its vote still allow it to vote for this candidate.
fn is_free(voter: &Member, term: Term, candidate: NodeId) -> bool {
    voter.term < term || (voter.term == term && voter.vote.is_none_or(|vote| vote == candidate))
}

fn lost_commit(members: &[Member], logs: &[Log]) -> Option<Danger> {
    let (node, ahead) = members.iter().enumerate().max_by_key(|(_, member)| member.commit)?;
    let committed = ahead.log.get(..usize::try_from(ahead.commit).ok()?)?;
    let why = not_committed(committed, logs)?;
    Some(Danger::NotCommitted { entry: Cell { node, index: committed.len() }, why })
}

/// Each node that can win an election must have the committed entries.
fn not_committed(committed: &[Term], logs: &[Log]) -> Option<NotCommitted> {
    let term = *committed.last()?;
    let has = |log: &Log| log.starts_with(committed);
    if let Some(node) = logs.iter().position(|log| !has(log) && can_win(log, logs)) {
        return Some(NotCommitted::CanWin(node));
    }
    // With an even number of nodes, half of them are too few to win, and too few to commit.
    if logs.iter().filter(|log| has(log)).count() < majority(logs.len()) {
        return Some(NotCommitted::NoMajority);
    }
    let node = logs.iter().position(|log| !has(log) && rank(log).term > term)?;
    let is_proven = logs.iter().any(|log| has(log) && proves(log, committed.len(), logs));
    if is_proven { None } else { Some(NotCommitted::LaterTerm(node)) }
}

/// Whether a leader can have committed the first `length` entries of this log, with one of them or with a later one. A
/// majority has that entry, and so has each log with a later term (§5.4.2 of the Raft paper).
fn proves(holder: &[Term], length: usize, logs: &[Log]) -> bool {
    holder.iter().enumerate().skip(length - 1).any(|(place, &term)| {
        let has = |log: &Log| log.get(place) == Some(&term);
        logs.iter().filter(|log| has(log)).count() >= majority(logs.len())
            && logs.iter().all(|log| has(log) || rank(log).term <= term)
    })
}
