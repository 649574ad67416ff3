//! A log as a list of terms, and the rule for votes.

use std::sync::Arc;

use recraft_protocol::quorum::majority;
use recraft_protocol::types::Term;

/// The term of each entry. The states of a search share their logs.
pub type Log = Arc<[Term]>;

/// How up to date a log is (§5.4.1 of the Raft paper).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Rank {
    pub(crate) term: Term,
    length: usize,
}

pub(crate) fn rank(log: &[Term]) -> Rank {
    Rank { term: log.last().copied().unwrap_or(0), length: log.len() }
}

/// The entries of earlier terms.
pub(crate) fn before(log: &[Term], term: Term) -> &[Term] {
    &log[..log.partition_point(|&own| own < term)]
}

/// How many entries two logs have in common.
#[must_use]
pub fn common(one: &[Term], other: &[Term]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// A node votes only for a candidate whose log is at least as up to date as its own.
#[must_use]
pub fn would_vote(voter: &[Term], candidate: &[Term]) -> bool {
    rank(voter) <= rank(candidate)
}

/// Whether a majority of these logs would vote for a candidate with this log.
#[must_use]
pub fn can_win(candidate: &[Term], logs: &[impl AsRef<[Term]>]) -> bool {
    let votes = logs.iter().filter(|voter| would_vote(voter.as_ref(), candidate));
    votes.count() >= majority(logs.len())
}

/// The nodes that refuse to vote for a candidate with this log.
pub(crate) fn ahead_of(candidate: &[Term], logs: &[Log]) -> Vec<usize> {
    (0..logs.len()).filter(|&node| !would_vote(&logs[node], candidate)).collect()
}

pub(crate) fn wins_despite(refusals: usize, logs: &[Log]) -> bool {
    logs.len() - refusals >= majority(logs.len())
}

/// One node for each branch: no other log continues its log.
#[must_use]
pub fn tips(logs: &[Log]) -> Vec<usize> {
    let is_tip = |&node: &usize| {
        let own = &logs[node];
        let is_continued = logs.iter().any(|other| other.len() > own.len() && other.starts_with(own));
        !is_continued && !logs[..node].contains(own)
    };
    (0..logs.len()).filter(is_tip).collect()
}
