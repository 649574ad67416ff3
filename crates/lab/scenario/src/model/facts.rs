//! What a condition can say about one node, one cluster or one client.

use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClusterId, Epoch, EpochTerm, Index, NodeSet, Term};

use super::Who;

/// An entry in the log of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryOf {
    pub node: Who,
    /// The last entry if `None`.
    pub index: Option<Index>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount<T> {
    Exactly(T),
    AtLeast(T),
    AtMost(T),
}

impl<T: PartialOrd> Amount<T> {
    pub fn includes(&self, number: &T) -> bool {
        match self {
            Self::Exactly(amount) => number == amount,
            Self::AtLeast(amount) => number >= amount,
            Self::AtMost(amount) => number <= amount,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeFact {
    Leads,
    IsCandidate,
    /// It asks whether it would win an election (Pre-Vote).
    IsPreCandidate,
    IsLearner,
    /// It follows this leader, or any leader if `None`.
    Follows(Option<Who>),
    IsSpare,
    IsUp,
    IsDown,
    IsPaused,
    IsIn(ClusterId),
    /// Its log after the snapshot consists of these entries.
    Log(Vec<Pattern>),
    /// The number of entries in its log, without those that a snapshot has replaced.
    LogLength(Amount<usize>),
    /// Its log is the same as the log of this node.
    LogLike(Who),
    Term(Amount<Term>),
    Epoch(Amount<Epoch>),
    Vote(Option<Who>),
    /// The highest index that it knows is committed.
    Committed(Amount<Index>),
    /// The members in its latest configuration.
    Members(NodeSet),
    /// The number of members that make a quorum in its latest configuration.
    Quorum(usize),
    /// The number of epoch boundaries that it has crossed and still remembers.
    Boundaries(usize),
    /// How it crossed its last epoch boundary: the name of the
    /// [`Crossing`](recraft_protocol::observation::Crossing).
    Crossed(&'static str),
    /// It waits for the response to a pull.
    Pulls,
    /// A snapshot has replaced the beginning of its log.
    HasSnapshot,
    /// It would get enough votes if it started an election now.
    CanWin,
    /// How many votes it would get, with its own.
    CanGet(Amount<usize>),
    /// It leads, and reaches enough nodes to commit an entry.
    CanCommit,
    Has(EntryOf),
    /// How many of its entries it would delete if this node sent it its log.
    Conflicts(Who, Amount<u64>),
    /// It lacks entries that this node has replaced by a snapshot.
    NeedsSnapshot(Who),
    /// Messages pass between it and this node, and both are running.
    Reaches(Who),
    /// How many snapshots of a leader have arrived at it.
    Received(Amount<u64>),
    /// A key has this value in its data. `None` means that the key is absent.
    Key {
        key: String,
        value: Option<String>,
    },
    /// It has deleted entries that conflicted with the log of a leader.
    HasDeletedEntries,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    pub at: EpochTerm,
    /// The content of the entry, if it matters.
    pub says: Option<EntryContent>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryContent {
    Noop,
    Config,
    Operation(Operation),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterFact {
    HasLeader,
    /// The leader is not this node. If there are two leaders, the leader with the later term counts.
    OtherLeader(Who),
    NoLeader,
    /// Two running nodes are leaders, in different terms.
    TwoLeaders,
    /// Whether enough nodes are running and connected to commit an entry.
    CanCommit(bool),
    /// How many more nodes can crash, whichever they are, before it can no longer commit anything.
    Survives(Amount<usize>),
    Members(NodeSet),
    Learners(NodeSet),
    Epoch(Amount<Epoch>),
    Quorum(usize),
    Keys(recraft_protocol::keys::KeyRanges),
    /// The name of the present stage of a reconfiguration.
    Stage(String),
    HasEnded,
    /// All running members have the same log.
    LogsAgree,
    /// The logs have a history up to the present term, or they have none. If the lab does not know, neither is true.
    LogsCanOccur(bool),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientFact {
    /// Its last request has a response.
    IsAnswered,
    Waits,
    /// The result of its last read. `None` means that the key was absent.
    Reads(Option<String>),
}
