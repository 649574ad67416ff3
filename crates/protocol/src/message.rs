//! The messages between nodes.
//!
//! Each message contains its sender, and the sender's cluster and logical time. Each variant of [`Body`] has
//! only one meaning. Three values mean "none": [`NOTHING_MATCHED`], [`NO_ROUND`] and [`LogId::NONE`].

use alloc::sync::Arc;

use serde::Serialize;

use crate::config::{MergeDecision, MergePlan, Outcome, Participant};
use crate::durable::Left;
use crate::entries::Entries;
use crate::io::Refusal;
use crate::snapshot::Snapshot;
use crate::types::{ClusterId, Epoch, EpochTerm, Index, LogId, NodeId, TxId};

/// As `matched` in [`Body::AppendAccepted`]: the follower is alive, but does not acknowledge any entry. It answers so
/// while it waits for a snapshot, or for the entries that it had before it left the cluster.
pub const NOTHING_MATCHED: Index = 0;

/// As `round` in [`Body::Append`] and its answer: the message does not confirm any read. Rounds begin at 1.
pub const NO_ROUND: u32 = 0;

/// A message from one node to another.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Message {
    /// The node that sent the message. In Figure 2: `candidateId` or `leaderId`.
    pub from: NodeId,
    /// The node that will receive the message.
    pub to: NodeId,
    /// The sender's cluster when it sent the message. `None` if the sender was a spare node.
    pub cluster: Option<ClusterId>,
    /// The sender's logical time when it sent the message. In Figure 2: `term`.
    pub at: EpochTerm,
    /// The content of the message.
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Body {
    /// Raft's RequestVote: a candidate asks for a vote.
    RequestVote {
        /// The last entry in the candidate's log. In Figure 2: `lastLogIndex` and `lastLogTerm`.
        last: LogId,
        /// Why the candidate asks.
        how: Candidacy,
    },
    /// Pre-Vote: the sender would vote for the receiver.
    PreVoteGranted,
    /// The leader transfers its leadership to the receiver, which starts an election immediately.
    TimeoutNow,
    /// The sender votes for the receiver. In Figure 2: `voteGranted` is true.
    VoteGranted,
    /// The sender does not vote for the receiver. In Figure 2: `voteGranted` is false.
    VoteRefused {
        /// Why the sender refuses its vote.
        reason: VoteRefusal,
    },
    /// Raft's AppendEntries. It is a heartbeat if `entries` is empty.
    Append {
        /// The entry before the first one in `entries`. In Figure 2: `prevLogIndex` and `prevLogTerm`.
        previous: LogId,
        /// The entries to append. In Figure 2: `entries[]`.
        entries: Entries,
        /// The leader's commit index. In Figure 2: `leaderCommit`.
        commit: Index,
        /// The latest round of heartbeats. When a quorum has sent this number back, the leader knows that it
        /// was still leader when the round began. Only reads need this.
        round: u32,
        /// The receiver's present membership, as [`crate::node::Progress::membership`] explains.
        membership: Index,
    },
    /// The follower has the same entries as the leader, up to `matched`. In Figure 2: `success` is true.
    AppendAccepted {
        /// The last index that is the same. It becomes `matchIndex`. In Figure 2, the leader knows it from its request.
        matched: Index,
        /// The `round` of the message that this one answers.
        round: u32,
        /// The `membership` of the message that this one answers.
        membership: Index,
    },
    /// The sender has not appended the entries. In Figure 2: `success` is false.
    AppendRefused {
        /// Why it has not appended them.
        reason: AppendRefusal,
    },
    /// A snapshot for a node that joins, or for a follower that needs entries which the leader has already
    /// compacted.
    InstallSnapshot {
        /// The whole snapshot, or the part of it in this chunk.
        snapshot: Arc<Snapshot>,
        /// The number of items in the chunks before this one.
        offset: u32,
        /// Whether this is the last chunk.
        done: bool,
        /// The receiver's present membership, as [`crate::node::Progress::membership`] explains.
        membership: Index,
    },
    /// The sender has received a chunk of a snapshot.
    ChunkAccepted {
        /// The last entry that the snapshot contains.
        last: LogId,
        /// The number of items that the sender has now.
        next: u32,
    },
    /// The sender has installed the snapshot, but does not acknowledge its entries yet.
    ///
    /// It was in this cluster before. It first needs all entries up to the one that removed it.
    SnapshotTaken {
        /// The last entry that the snapshot contains.
        last: LogId,
    },
    /// ReCraft's notifyCommit: the entry that ends the epoch of `cluster` has committed. A node that has this
    /// entry can enter the next epoch.
    NotifyCommit {
        /// The cluster whose epoch has ended.
        cluster: ClusterId,
        /// The epoch boundary: the entry that ended the epoch.
        boundary: LogId,
    },
    /// ReCraft's PullLog: the sender is lagging. It asks for the committed entries of `cluster`, up to the
    /// end of its epoch.
    PullLog {
        /// The sender's cluster.
        cluster: ClusterId,
        /// The first index that the sender needs.
        from: Index,
        /// Whether the sender has the state before that index. Without it, entries are not enough, and it
        /// needs a snapshot. This is so while it collects the snapshots of a merge.
        has_state: bool,
    },
    /// The response to a `PullLog`: the entries up to and including the epoch boundary.
    PulledLog {
        /// The cluster that the entries belong to.
        cluster: ClusterId,
        /// The requested entries. The last one is the epoch boundary.
        entries: Entries,
    },
    /// The response to a `PullLog` if entries alone are not enough: the state at the epoch boundary.
    PulledSnapshot {
        /// The last snapshot of the cluster that the receiver asked about.
        snapshot: Arc<Snapshot>,
    },
    /// The sender cannot answer a `PullLog`, because it does not have the entries.
    PullUnknown {
        /// The cluster that the receiver asked about.
        cluster: ClusterId,
    },
    /// Two-phase commit, phase 1: the coordinator asks a cluster to prepare for a merge.
    Prepare2PC {
        /// The cluster that is asked.
        cluster: ClusterId,
        /// The plan of the merge.
        plan: Arc<MergePlan>,
    },
    /// A cluster votes on a merge.
    MergeVote {
        /// The id of the merge transaction.
        txid: TxId,
        /// The cluster that votes.
        cluster: ClusterId,
        /// The vote of the cluster.
        vote: MergeVote,
    },
    /// Two-phase commit, phase 2: the outcome of the merge.
    Commit2PC {
        /// The id of the merge transaction.
        txid: TxId,
        /// Whether the clusters merge, or why not.
        outcome: Outcome,
    },
    /// The outcome of the merge has committed in the sender's cluster.
    Commit2PCAck {
        /// The id of the merge transaction.
        txid: TxId,
        /// The cluster that acknowledges the outcome.
        cluster: ClusterId,
    },
    /// The sender received a `Prepare2PC`, but is not the leader of its cluster.
    MergeRedirect {
        /// The id of the merge transaction.
        txid: TxId,
        /// The sender's cluster.
        cluster: ClusterId,
        /// The leader of this cluster, if the sender knows it.
        leader: Option<NodeId>,
    },
    /// A prepared cluster asks for the outcome of a merge.
    QueryOutcome {
        /// The id of the merge transaction.
        txid: TxId,
        /// The cluster that coordinates the merge. If the receiver has left this cluster, it names the
        /// members that stayed.
        coordinator: ClusterId,
    },
    /// Asks for a snapshot of a cluster that takes part in a merge. Also contains the decision, so the
    /// receiver learns it if it did not know it yet.
    PullSnapshot {
        /// The cluster whose snapshot the sender needs.
        part: ClusterId,
        /// The decision to merge.
        decision: Arc<MergeDecision>,
    },
    /// The snapshot of a cluster that takes part in a merge.
    PartSnapshot {
        /// The id of the merge transaction.
        txid: TxId,
        /// The last snapshot of this cluster.
        snapshot: Arc<Snapshot>,
    },
    /// A committed configuration has removed the receiver from its cluster. This is the response to a node
    /// that missed its own removal and asked for votes or for entries.
    ///
    /// It names a committed entry at which the receiver is no longer in the cluster.
    Removed(Left),
    /// The sender has left the cluster that the message names. The receiver must ask the nodes that stayed.
    ///
    /// This is the receiver's own cluster, or one that takes part in its merge. If several nodes answer, the
    /// one that left with the latest entry has the best information.
    AskThese(Left),
    /// Asks whether the receiver still needs the data of `cluster`, whose epoch has ended. The sender wants
    /// to delete it.
    AskPassed {
        /// The cluster whose epoch has ended.
        cluster: ClusterId,
        /// The epoch after the boundary. A node that has crossed the boundary is at least in this epoch.
        until: Epoch,
    },
    /// The sender will never need the data of `cluster` again.
    HavePassed {
        /// The cluster whose epoch has ended.
        cluster: ClusterId,
    },
    /// No node needs the data of `cluster` any more. The receiver can delete it.
    ReleaseBoundary {
        /// The cluster whose epoch has ended.
        cluster: ClusterId,
    },
    /// The sender has all snapshots of the merge. Nodes that are not members of the new cluster keep theirs
    /// until then.
    HoldsEveryPart {
        /// The id of the merge transaction.
        txid: TxId,
    },
}

/// Why a candidate asks for votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Candidacy {
    /// The election timer of the candidate has run out.
    Timeout,
    /// The leader has transferred its leadership to the candidate. So nodes can vote for it although that
    /// leader is alive.
    HandedOver,
    /// The node only asks whether it would win (Pre-Vote). The voters do not vote yet, and no term changes.
    PreVote,
}

/// The response of a cluster to a `Prepare2PC`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum MergeVote {
    /// The cluster is prepared, and stays prepared until it knows the outcome. Contains its present
    /// configuration.
    Yes(Participant),
    /// The cluster is not prepared, for this reason.
    No(Refusal),
}

/// Why a node refuses its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum VoteRefusal {
    /// The candidate's term has ended.
    StaleTerm,
    /// The voter has already voted for another candidate in this term.
    AlreadyVoted {
        /// The other candidate.
        voted_for: NodeId,
    },
    /// The voter's log is more up to date than the candidate's.
    LogBehind {
        /// The last entry that the voter compares with.
        mine: LogId,
        /// The last entry in the candidate's log.
        theirs: LogId,
    },
    /// The voter has recently received a message from a leader, or is the leader itself.
    LeaderAlive {
        /// The leader, if the voter knows it.
        leader: Option<NodeId>,
    },
    /// The candidate is in an earlier epoch, which has ended.
    LowerEpoch,
    /// The candidate is in a later epoch. Nodes never vote across epochs. The voter asks for the entries that
    /// it needs.
    HigherEpoch {
        /// The voter's epoch.
        mine: Epoch,
    },
    /// A committed configuration has removed the candidate, and its log does not contain it yet.
    Removed {
        /// The last entry that the voter knows to be committed.
        by: LogId,
    },
    /// A changed rule says no, and the rules of the papers would say yes.
    ChangedRule,
}

/// Why a node refuses entries or a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum AppendRefusal {
    /// The leader's term has ended.
    StaleTerm,
    /// The leader is in an earlier epoch, which has ended.
    LowerEpoch,
    /// The leader is in a later epoch. The receiver must first cross the epoch boundary, so it asks for the
    /// entries that it needs.
    HigherEpoch {
        /// The receiver's epoch.
        mine: Epoch,
    },
    /// The follower's log does not contain the entry before the first new one.
    Mismatch {
        /// The index of that entry.
        at: Index,
        /// The index that the leader can try next.
        try_after: Index,
    },
    /// The follower does not have all snapshots of the merge yet. Until then, it does not acknowledge any
    /// entries.
    MissingParts {
        /// The number of snapshots that it has.
        held: usize,
        /// The number of snapshots that it needs.
        of: usize,
    },
    /// The receiver has not joined the cluster yet. It needs a snapshot first.
    NeedsSnapshot,
}

impl Message {
    /// Whether a correct node could have sent this message. Other messages could break the order of the log.
    ///
    /// A leader never sends entries with a later logical time than its own, or a snapshot of another epoch.
    /// No node reaches the highest possible epoch or index.
    #[must_use]
    pub fn could_be(&self) -> bool {
        let (newest, start) = match &self.body {
            Body::Append { previous, entries, .. } => (entries.last().map_or(*previous, |entry| entry.id), 0),
            Body::InstallSnapshot { snapshot, .. } if snapshot.epoch != self.at.epoch => return false,
            Body::InstallSnapshot { snapshot, .. } => (snapshot.last, snapshot.start),
            // The sender answers for a cluster that has ended. It may have joined a cluster with an earlier
            // logical time since.
            Body::PulledSnapshot { snapshot } | Body::PartSnapshot { snapshot, .. } => {
                (LogId { at: self.at, ..snapshot.last }, snapshot.start)
            }
            _ => (LogId::default(), 0),
        };
        newest.at <= self.at && self.at.epoch < Epoch::MAX && newest.index.max(start) < Index::MAX
    }
}

/// Lists the kinds of messages once. The compiler checks that none is missing.
macro_rules! names_of_kinds {
    ($($kind:ident),* $(,)?) => {
        impl Body {
            /// The names of all kinds of messages, such as `RequestVote`.
            pub const NAMES: &'static [&'static str] = &[$(stringify!($kind)),*];

            /// The name of the kind of message, such as `RequestVote`.
            #[must_use]
            pub const fn name(&self) -> &'static str {
                match self {
                    $(Self::$kind { .. } => stringify!($kind),)*
                }
            }
        }
    };
}

names_of_kinds! {
    RequestVote, PreVoteGranted, TimeoutNow, VoteGranted, VoteRefused, Append, AppendAccepted,
    AppendRefused, InstallSnapshot, ChunkAccepted, SnapshotTaken, NotifyCommit, PullLog, PulledLog,
    PulledSnapshot, PullUnknown, Prepare2PC, MergeVote, Commit2PC, Commit2PCAck, MergeRedirect,
    QueryOutcome, PullSnapshot, PartSnapshot, Removed, AskThese, AskPassed, HavePassed, ReleaseBoundary,
    HoldsEveryPart,
}

impl Body {
    /// Whether this is an `Append` without entries.
    #[must_use]
    pub fn is_heartbeat(&self) -> bool {
        matches!(self, Self::Append { entries, .. } if entries.is_empty())
    }
}
