//! What is wrong in a violation, as data.

use recraft_protocol::keys::{Key, KeyRanges};
use recraft_protocol::log::Payload;
use recraft_protocol::machine::{Command, Operation};
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, LogId, NodeId, NodeSet, TxId};
use recraft_protocol::value::Value;

use super::register::Returned;

/// The facts that contradict each other in a violation. In pairs, the first fact is the older one.
#[derive(Debug, PartialEq, Eq)]
pub enum Contradiction {
    TwoLeaders {
        leaders: [NodeId; 2],
        cluster: ClusterId,
        at: EpochTerm,
    },
    /// The leader had the entry `lost`. Now its log ends with `last`.
    LeaderLostEntry {
        leader: NodeId,
        at: EpochTerm,
        lost: LogId,
        last: LogId,
    },
    /// The leader at `at` does not have the entry that `by` had committed.
    LeaderLacksCommitted {
        leader: NodeId,
        at: EpochTerm,
        cluster: ClusterId,
        by: NodeId,
        entry: LogId,
        /// The content of the entry. People know it by this.
        content: Option<Payload>,
    },
    /// Only `holders` have the entry.
    NoQuorum {
        leader: NodeId,
        cluster: ClusterId,
        entry: LogId,
        holders: NodeSet,
        /// The members that had the entry, until their disks lost their last entries.
        lost_by: NodeSet,
        members: NodeSet,
    },
    TwoVotes {
        node: NodeId,
        votes: [NodeId; 2],
        cluster: ClusterId,
        at: EpochTerm,
    },
    /// The node went from the first epoch and term to the second. `cluster` is set if it had reached the
    /// first one in an earlier stay in this cluster.
    WentBack {
        node: NodeId,
        times: [EpochTerm; 2],
        cluster: Option<ClusterId>,
    },
    /// The node went from the first epoch and term to the second when it left the cluster.
    WentBackAtBoundary {
        node: NodeId,
        times: [EpochTerm; 2],
        left: ClusterId,
    },
    DifferentEntries {
        entry: LogId,
        cluster: ClusterId,
        nodes: [NodeId; 2],
    },
    /// The entry is the same on both nodes, but the entry before it is not.
    DifferentEntriesBefore {
        entry: LogId,
        cluster: ClusterId,
        nodes: [NodeId; 2],
    },
    DifferentCommits {
        cluster: ClusterId,
        nodes: [NodeId; 2],
        entries: [LogId; 2],
    },
    DifferentBoundaries {
        left: ClusterId,
        nodes: [NodeId; 2],
        boundaries: [LogId; 2],
    },
    /// The boundary sends the node to one cluster, but the node went to another one.
    WrongSuccessor {
        node: NodeId,
        left: ClusterId,
        boundary: LogId,
        clusters: [Option<ClusterId>; 2],
    },
    /// The cluster ended with the first entry, but the manager ended it with the second one.
    ManagerMovedBoundary {
        cluster: ClusterId,
        boundaries: [LogId; 2],
    },
    CommittedAfterBoundary {
        node: NodeId,
        cluster: ClusterId,
        entry: LogId,
        boundary: LogId,
    },
    CommittedBeforeParentEnded {
        node: NodeId,
        cluster: ClusterId,
        entry: LogId,
        parent: ClusterId,
    },
    RangesOverlap {
        clusters: [ClusterId; 2],
        ranges: [KeyRanges; 2],
    },
    /// The clusters owned the first ranges at the start, and own the second ones now.
    KeysLost {
        ranges: [KeyRanges; 2],
    },
    /// The node has the first ranges, but its cluster owns the second ones.
    WrongRanges {
        node: NodeId,
        cluster: ClusterId,
        ranges: [KeyRanges; 2],
    },
    /// `committed` says for each node whether the merge was committed there. If it was committed on both, the
    /// decisions differ.
    MergeEndedTwice {
        txid: TxId,
        nodes: [NodeId; 2],
        cluster: Option<ClusterId>,
        committed: [bool; 2],
    },
    /// No order of the requests explains the answer. `possible` are the values that the key could have before
    /// the answer, and `others` is the number of other requests that were in progress.
    Unexplained {
        client: ClientId,
        operation: Operation,
        answer: Returned,
        possible: Vec<Option<Value>>,
        others: usize,
    },
    /// The client was told that its write is done.
    NotCommitted {
        client: ClientId,
        operation: Operation,
    },
    /// The node has this value after it applied a copy of a command.
    AppliedTwice {
        node: NodeId,
        cluster: ClusterId,
        entry: LogId,
        key: Key,
        value: Option<Value>,
    },
    WrongValue {
        node: NodeId,
        cluster: ClusterId,
        entry: LogId,
        key: Key,
        value: Option<Value>,
    },
    /// The node has the first value, but the committed entries give the second one.
    WrongValueAtStart {
        node: NodeId,
        cluster: ClusterId,
        key: Key,
        values: [Option<Value>; 2],
    },
    /// A forced recovery has kept the log of `source`, which lacks these confirmed writes.
    LostInRecovery {
        cluster: ClusterId,
        source: NodeId,
        writes: Vec<Command>,
    },
    /// The leader commits with the members from before a forced recovery.
    ExcludedLeaderCommits {
        cluster: ClusterId,
        leader: NodeId,
    },
}

impl Contradiction {
    /// Whether a forced recovery is one of the facts.
    #[must_use]
    pub const fn is_about_recovery(&self) -> bool {
        matches!(self, Self::LostInRecovery { .. } | Self::ExcludedLeaderCommits { .. })
    }

    /// Whether it proves that a committed entry or a confirmed write is gone. A leader that only lacks an entry has not replaced it yet.
    #[must_use]
    pub const fn loses_data(&self) -> bool {
        matches!(
            self,
            Self::LostInRecovery { .. } | Self::NotCommitted { .. } | Self::DifferentCommits { .. }
        )
    }
}
