//! A member of a cluster, with all that a start state says about it.

use recraft_protocol::types::{Index, NodeId, Term};

use crate::log::{Log, before, rank, would_vote};
use crate::{Cell, State};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub id: NodeId,
    pub term: Term,
    /// The node for which it voted in this term.
    pub vote: Option<NodeId>,
    pub log: Log,
    /// The highest index that it knows to be committed.
    pub commit: Index,
    /// Whether it is the leader of its term.
    pub leads: bool,
}

impl Member {
    /// Whether its log allowed it to vote for this leader. Only the entries from before the leader's term count.
    #[must_use]
    pub fn could_vote_for(&self, leader: &Self) -> bool {
        would_vote(before(&self.log, leader.term), before(&leader.log, leader.term))
    }
}

/// The highest term of the logs, or the next one if the leader lacks some of its entries.
#[must_use]
pub fn least_term(members: &[Member]) -> Term {
    let Some(best) = members.iter().map(|member| rank(&member.log)).max() else { return 0 };
    let Some(leader) = members.iter().find(|member| member.leads) else { return best.term };
    let has_all = best.term > 0 && rank(&leader.log) == best;
    if has_all { best.term } else { best.term.saturating_add(1) }
}

impl State {
    /// The logs of these members, with their leader and their committed entries.
    #[must_use]
    pub fn of(members: &[Member], least_term: Term) -> Self {
        let commits =
            members.iter().enumerate().map(|(node, member)| Cell { node, index: member.commit as usize });
        Self {
            logs: logs_of(members),
            leader: members.iter().position(|member| member.leads),
            committed: commits.filter(|cell| cell.index > 0).max_by_key(|cell| cell.index),
            least_term,
        }
    }
}

pub(crate) fn logs_of(members: &[Member]) -> Vec<Log> {
    members.iter().map(|member| member.log.clone()).collect()
}
