//! The basic types: the identifiers of nodes and clusters, logical time, and positions in a log.
//!
//! ReCraft puts an *epoch* before Raft's term (ReCraft §III). So logical time is the pair [`EpochTerm`],
//! which is ordered by epoch first. What Raft says about terms is true for these pairs.
//!
//! A [`LogId`] is the index of an entry and the logical time when it was created. Compare the last [`LogId`]s
//! of two logs to see which log is more up to date (Raft §5.4.1).

use core::fmt;

use serde::{Deserialize, Serialize};

pub use crate::containers::node_set::NodeSet;

/// One server. Shown as `n3`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeId(pub u32);

/// One cluster in one epoch. Shown as `c2`.
///
/// A split or a merge creates clusters with new ids. The request for it chooses these ids, and must not use
/// an id twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ClusterId(pub u32);

/// One client session. Shown as `k1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ClientId(pub u32);

/// One merge transaction. An id must not be used twice. Shown as `tx1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TxId(pub u32);

/// The number of splits and merges that led to a cluster.
pub type Epoch = u32;
/// Raft's term, counted within an epoch.
pub type Term = u32;
/// A position in a log. The first entry has index 1, and 0 is the position before it.
pub type Index = u64;

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.0)
    }
}

impl fmt::Display for ClusterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.0)
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "k{}", self.0)
    }
}

impl fmt::Display for TxId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "tx{}", self.0)
    }
}

/// Logical time: an epoch and a term. Ordered by epoch first, then by term. Shown as `e.t`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct EpochTerm {
    /// The number of splits and merges so far.
    pub epoch: Epoch,
    /// Raft's term within this epoch.
    pub term: Term,
}

impl EpochTerm {
    /// Creates the logical time from `epoch` and `term`.
    #[must_use]
    pub const fn new(epoch: Epoch, term: Term) -> Self {
        Self { epoch, term }
    }
}

impl fmt::Display for EpochTerm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.epoch, self.term)
    }
}

/// Identifies a log entry by its index and by the logical time of the leader that created it.
///
/// The derived order is Raft's "at least as up to date" (§5.4.1), with the epoch before the term.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LogId {
    /// The logical time of the leader that created the entry.
    pub at: EpochTerm,
    /// The position of the entry in the log.
    pub index: Index,
}

impl LogId {
    /// No entry: the position before the first one. Every log has it, and every entry is later.
    pub const NONE: Self = Self { at: EpochTerm::new(0, 0), index: 0 };
}

impl fmt::Display for LogId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.index, self.at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_epoch_outranks_any_term() {
        assert!(EpochTerm::new(1, 0) > EpochTerm::new(0, 99));
    }

    #[test]
    fn logs_are_compared_by_epoch_then_term_then_length() {
        let id = |epoch, term, index| LogId { at: EpochTerm::new(epoch, term), index };
        assert!(id(0, 1, 5) > id(0, 1, 4));
        assert!(id(0, 2, 1) > id(0, 1, 9));
        assert!(id(1, 0, 1) > id(0, 7, 9));
    }

    #[test]
    fn node_sets_do_not_depend_on_the_order_of_insertion() {
        let mut set = NodeSet::from([3, 1, 2, 3]);
        assert_eq!(set, NodeSet::from([1, 2, 3]));
        assert!(!set.insert(NodeId(2)) && set.insert(NodeId(9)) && set.remove(NodeId(1)));
        assert_eq!(set, NodeSet::from([2, 3, 9]));
    }

    #[test]
    fn after_returns_the_next_node_and_wraps_around() {
        let set = NodeSet::from([2, 5, 7]);
        assert_eq!(set.after(NodeId(5)), Some(NodeId(7)));
        assert_eq!(set.after(NodeId(7)), Some(NodeId(2)));
        assert_eq!(set.after(NodeId(1)), Some(NodeId(2)));
    }
}
