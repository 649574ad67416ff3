//! Why logs cannot occur, and the reasons that need no search.

use recraft_protocol::table::Table;
use recraft_protocol::types::Term;

use crate::State;
use crate::log::{Log, ahead_of, before, tips, wins_despite, would_vote};

/// An entry in the log of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    pub node: usize,
    /// Counted from 1.
    pub index: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The term of this entry is 0, or lower than the one before it.
    TermFalls(Cell),
    /// A term has one leader, but its first entries in two logs follow different entries.
    TwoBeginnings { term: Term, one: Cell, other: Cell },
    /// Too many branches were ahead of the leader of a term. Each of them was on another node.
    NoWinner(LostElection),
    /// Too many nodes were ahead of the leader of a term, because no later leader can have brought them their entries.
    ArrivedTooEarly(LostElection),
    /// The logs that end with these entries are ahead of the leader's log.
    CannotLead { leader: usize, ahead: Vec<Cell> },
    /// No leader can have committed this entry.
    NotCommitted(Cell),
}

/// An election that some node must have won, because its term has entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostElection {
    pub term: Term,
    /// The first entry of the term. The candidate had the entries before it.
    pub first: Cell,
    /// The last entry of each log that was ahead.
    pub ahead: Vec<Cell>,
}

impl Reason {
    /// The entries that contradict each other.
    #[must_use]
    pub fn cells(&self) -> Vec<Cell> {
        match self {
            Self::TermFalls(cell) | Self::NotCommitted(cell) => vec![*cell],
            Self::TwoBeginnings { one, other, .. } => vec![*one, *other],
            Self::NoWinner(lost) | Self::ArrivedTooEarly(lost) => [&lost.ahead[..], &[lost.first]].concat(),
            Self::CannotLead { ahead, .. } => ahead.clone(),
        }
    }
}

pub(crate) fn without_search(state: &State) -> Option<Reason> {
    let logs = &state.logs;
    let beginnings = match beginnings(logs) {
        Ok(beginnings) => beginnings,
        Err(reason) => return Some(reason),
    };
    for (&term, &first) in beginnings.iter() {
        // These entries existed at the election, and no node can have two branches.
        let old: Vec<Log> = logs.iter().map(|log| before(log, term).into()).collect();
        let mut ahead = tips(&old);
        ahead.retain(|&node| !would_vote(&old[node], &old[first.node]));
        if !wins_despite(ahead.len(), logs) {
            return Some(Reason::NoWinner(LostElection { term, first, ahead: last_cells(&ahead, &old) }));
        }
    }
    let leader = state.leader?;
    let ahead = ahead_of(&logs[leader], logs);
    if wins_despite(ahead.len(), logs) {
        return None;
    }
    Some(Reason::CannotLead { leader, ahead: last_cells(&ahead, logs) })
}

/// The first entry of each term. All logs that have it must agree on the entries before it.
pub(crate) fn beginnings(logs: &[Log]) -> Result<Table<Term, Cell>, Reason> {
    let mut beginnings = Table::new();
    for (node, log) in logs.iter().enumerate() {
        let mut last = 0;
        for (&term, index) in log.iter().zip(1..) {
            let cell = Cell { node, index };
            if term < last.max(1) {
                return Err(Reason::TermFalls(cell));
            }
            if term > last {
                let one = *beginnings.or_insert_with(term, || cell);
                if logs[one.node][..one.index] != log[..index] {
                    return Err(Reason::TwoBeginnings { term, one, other: cell });
                }
            }
            last = term;
        }
    }
    Ok(beginnings)
}

pub(crate) fn last_cells(nodes: &[usize], logs: &[Log]) -> Vec<Cell> {
    nodes.iter().map(|&node| Cell { node, index: logs[node].len() }).collect()
}
