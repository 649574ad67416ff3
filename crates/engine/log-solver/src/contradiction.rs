//! Start states that contradict themselves, so that no run can begin with them.
//!
//! Each check relies on the ones before it: first each member alone, then each pair, and then the leader.

use recraft_protocol::quorum::majority;
use recraft_protocol::types::{Index, NodeId, NodeSet, Term};

use crate::log::{before, common, rank};
use crate::member::Member;
use crate::reason::{Reason, beginnings};

/// Why a member cannot have its state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Contradiction {
    /// An entry's term is 0, or lower than the term of the entry before it.
    TermFalls(Index),
    /// The log has an entry with a later term than the node's own.
    TermBehindLog(Term),
    /// The committed index is after the end of the log.
    CommitBeyondLog(Index),
    /// The logs of two nodes have an entry with the same index and term, but differ before it.
    LogsDiverge { other: NodeId, at: Index },
    /// Two nodes know this index to be committed, but have different entries there.
    CommittedDiffer { other: NodeId, at: Index },
    /// The node cannot be the leader of this term.
    NotLeader { term: Term, why: NotLeader },
}

/// Why a node cannot start as leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum NotLeader {
    /// Term 0 has no election.
    TermZero,
    /// This node also starts as leader of the cluster.
    Rival(NodeId),
    /// This node has an entry of the leader's term or of a later one, which the leader lacks.
    LacksOwn { other: NodeId, at: Index },
    /// This node knows an entry to be committed, which the leader lacks.
    LacksCommitted { other: NodeId, at: Index },
    /// Too few nodes have voted for it.
    NoMajority(Box<Election>),
}

/// How the election of a start state would have ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Election {
    pub votes: NodeSet,
    /// The nodes whose last entry had a later term.
    pub later: NodeSet,
    /// The nodes whose last entry had the same term, and which had more entries.
    pub longer: NodeSet,
    pub members: NodeSet,
    /// The log of the leader at the election, if it has appended entries since then.
    pub earlier_log: Option<Vec<Term>>,
}

/// # Errors
/// If the log, the term and the commit index of this member do not fit together.
pub fn check_alone(member: &Member) -> Result<(), Contradiction> {
    if let Err(Reason::TermFalls(cell)) = beginnings(std::slice::from_ref(&member.log)) {
        return Err(Contradiction::TermFalls(cell.index as Index));
    }
    let last_term = rank(&member.log).term;
    if member.term < last_term {
        return Err(Contradiction::TermBehindLog(last_term));
    }
    if member.commit > member.log.len() as Index {
        return Err(Contradiction::CommitBeyondLog(member.commit));
    }
    Ok(())
}

/// The first `equal` entries of both logs are the same. Only the caller can count them, because entries of one term can have
/// different operations.
///
/// # Errors
/// If the logs differ where they must be the same.
pub fn check_pair(member: &Member, other: &Member, equal: usize) -> Result<(), Contradiction> {
    let at = equal as Index + 1;
    let mut later = member.log.iter().zip(other.log.iter()).skip(equal);
    if later.any(|(own, its)| own == its) {
        return Err(Contradiction::LogsDiverge { other: other.id, at });
    }
    if member.commit.min(other.commit) >= at {
        return Err(Contradiction::CommittedDiffer { other: other.id, at });
    }
    Ok(())
}

/// `members` are all members of the cluster, with the leader.
///
/// # Errors
/// If it cannot be the leader of its term.
pub fn check_leader(leader: &Member, members: &[Member]) -> Result<(), Contradiction> {
    match not_leader(leader, members) {
        Some(why) => Err(Contradiction::NotLeader { term: leader.term, why }),
        None => Ok(()),
    }
}

fn not_leader(leader: &Member, members: &[Member]) -> Option<NotLeader> {
    if leader.term == 0 {
        return Some(NotLeader::TermZero);
    }
    for other in members.iter().filter(|other| other.id != leader.id) {
        if other.leads {
            return Some(NotLeader::Rival(other.id));
        }
        let explained = common(&other.log, &leader.log).max(before(&other.log, leader.term).len());
        if explained < other.log.len() {
            return Some(NotLeader::LacksOwn { other: other.id, at: explained as Index + 1 });
        }
    }
    let election = Election::of(leader, members);
    if election.votes.len() < majority(members.len()) || !election.votes.contains(leader.id) {
        return Some(NotLeader::NoMajority(Box::new(election)));
    }
    for other in members {
        let shared = common(&other.log, &leader.log) as Index;
        if shared < other.commit {
            return Some(NotLeader::LacksCommitted { other: other.id, at: shared + 1 });
        }
    }
    None
}

impl Election {
    fn of(leader: &Member, members: &[Member]) -> Self {
        let last_term = |member: &Member| rank(before(&member.log, leader.term)).term;
        let inherited = before(&leader.log, leader.term);
        let mut election = Self {
            votes: NodeSet::new(),
            later: NodeSet::new(),
            longer: NodeSet::new(),
            members: members.iter().map(|member| member.id).collect(),
            earlier_log: if inherited.len() < leader.log.len() { Some(inherited.to_vec()) } else { None },
        };
        for member in members {
            if last_term(member) > last_term(leader) {
                election.later.insert(member.id);
            } else if !member.could_vote_for(leader) {
                election.longer.insert(member.id);
            } else if member.term == leader.term && member.vote == Some(leader.id) {
                election.votes.insert(member.id);
            }
        }
        election
    }
}
