//! The events that lead from empty logs to given ones.

use recraft_protocol::types::Term;

use crate::log::{Log, ahead_of, before, wins_despite};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    /// In the order of their terms. The other terms have no leader.
    pub reigns: Vec<Reign>,
    /// The term in which it ends.
    pub term: Term,
    /// Whether it is certain that no history ends in an earlier term.
    pub is_lowest: bool,
}

/// A term with a leader: its election, its new entries, and its deliveries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reign {
    pub term: Term,
    pub leader: usize,
    /// The nodes whose logs were ahead at the election. All others can vote for the leader.
    pub refusers: Vec<usize>,
    /// The log of the leader, with its new entries.
    pub log: Log,
    pub deliveries: Vec<Delivery>,
}

/// Some followers get the log of their leader up to an index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Delivery {
    pub to: Vec<usize>,
    pub up_to: usize,
}

impl Reign {
    /// The number of entries that the leader had at its election.
    #[must_use]
    pub fn inherited(&self) -> usize {
        before(&self.log, self.term).len()
    }
}

/// What the search wants to happen in a term.
pub(crate) struct Step {
    pub(crate) term: Term,
    pub(crate) leader: usize,
    pub(crate) log: Log,
    /// For each node: how many entries of this log it must get.
    pub(crate) gets: Vec<usize>,
}

/// Plays a plan forwards, by the rules of Raft. `None` if it does not lead to `goal`: a ghost can cost a vote, or stay.
pub(crate) fn play<'a>(plan: impl Iterator<Item = &'a Step>, goal: &[Log]) -> Option<Vec<Reign>> {
    let mut logs = vec![Log::default(); goal.len()];
    let mut reigns = Vec::new();
    for step in plan {
        let Step { term, leader, .. } = *step;
        let refusers = ahead_of(&logs[leader], &logs);
        if *logs[leader] != *before(&step.log, term) || !wins_despite(refusers.len(), &logs) {
            return None;
        }
        logs[leader] = step.log.clone();
        let mut deliveries: Vec<Delivery> = Vec::new();
        for (node, &up_to) in step.gets.iter().enumerate() {
            let sent = &step.log[..up_to];
            // A follower deletes entries only if they conflict with what it gets.
            if logs[node].starts_with(sent) {
                continue;
            }
            logs[node] = sent.into();
            match deliveries.iter_mut().find(|delivery| delivery.up_to == up_to) {
                Some(delivery) => delivery.to.push(node),
                None => deliveries.push(Delivery { to: vec![node], up_to }),
            }
        }
        reigns.push(Reign { term, leader, refusers, log: step.log.clone(), deliveries });
    }
    if logs == goal { Some(reigns) } else { None }
}
