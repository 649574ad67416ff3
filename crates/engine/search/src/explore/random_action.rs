//! What the explorer can do to a run in its stormy phase.

use std::fmt;

use serde::{Deserialize, Serialize};

/// An action of the explorer in the stormy phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RandomAction {
    /// A node crashes. In half of the cases, it is a leader.
    Crash,
    /// A node that is down restarts.
    Restart,
    /// A partition divides the network into two or three groups.
    Partition,
    /// All partitions and cut links are healed.
    Heal,
    /// One link loses all messages in one direction.
    CutLink,
    /// A cut link is restored.
    MendLink,
    /// A node's election timer runs out.
    Timeout,
    Drop,
    /// A message is delayed, sometimes for seconds.
    Delay,
    Duplicate,
    /// Nodes are added to a cluster, removed from it, or both.
    ChangeMembers,
    /// A cluster is split into two or three subclusters.
    Split,
    /// Two or three clusters are merged. Sometimes the new cluster does not contain all nodes.
    Merge,
    CancelMerge,
    /// A leader is asked to transfer its leadership.
    Transfer,
    /// Learners are added to a cluster, or removed from it.
    ChangeLearners,
    /// The leader of a cluster in a reconfiguration has a problem. It crashes, it is cut off, or another node
    /// starts an election against it.
    Strike,
    /// A leader is cut off with fewer than half of its cluster, so that the others elect a second leader.
    Depose,
    /// A node crashes and restarts at once.
    Bounce,
    /// A node leaves its cluster or joins one. Usually the same node moves again, so it returns soon.
    /// Sometimes it is in other clusters in between, or it is down.
    Move,
    /// A copy of a message from the moving node arrives seconds later. The node may have returned by then.
    DelayMoving,
    /// The followers of a leader with uncommitted entries crash.
    Strand,
    /// A cluster is asked for another change, while it is in a reconfiguration or while its leader still has
    /// uncommitted entries.
    Hurry,
    /// During a split, a partition separates the subclusters.
    Sever,
    /// A node with uncommitted entries at the end of its log starts an election. In half of the cases, the
    /// network was healed just before.
    ComeBack,
    /// The manager of the baseline splits a cluster.
    ManagedSplit,
    /// The manager of the baseline merges clusters.
    ManagedMerge,
    /// The manager of the baseline crashes or restarts.
    HitManager,
    /// The process of a node is paused, or a paused process continues. Usually, it is the process of a
    /// leader.
    Pause,
    /// A client reads from a node that still thinks it is the leader, although its cluster has elected
    /// another one. If this node is paused, it continues just before. If the new leader has changed a key
    /// since then, the client reads this key.
    ReadFromOldLeader,
    /// A leader ends a split, and is cut off from its own subcluster before its first entry arrives there.
    Ambush,
}

/// Writes the same name as in stored reports, such as `cut-link`.
impl fmt::Display for RandomAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

impl RandomAction {
    /// All actions. The number says how often the explorer does the action, compared with the others. The
    /// knobs can change it.
    pub const ALL: [(Self, u64); 31] = [
        (Self::Crash, 8),
        (Self::Restart, 14),
        (Self::Partition, 4),
        (Self::Heal, 8),
        (Self::CutLink, 4),
        (Self::MendLink, 4),
        (Self::Timeout, 5),
        (Self::Drop, 6),
        (Self::Delay, 6),
        (Self::Duplicate, 6),
        (Self::ChangeMembers, 7),
        (Self::Split, 8),
        (Self::Merge, 12),
        (Self::CancelMerge, 3),
        (Self::Transfer, 3),
        (Self::ChangeLearners, 3),
        (Self::Strike, 12),
        (Self::Depose, 4),
        (Self::Bounce, 3),
        (Self::Move, 12),
        (Self::DelayMoving, 6),
        (Self::Strand, 3),
        (Self::Hurry, 3),
        (Self::Sever, 3),
        (Self::ComeBack, 3),
        // The baseline is only explored on request.
        (Self::ManagedSplit, 0),
        (Self::ManagedMerge, 0),
        (Self::HitManager, 0),
        (Self::Pause, 8),
        (Self::ReadFromOldLeader, 8),
        // Only the search for one deliberate mistake needs it.
        (Self::Ambush, 0),
    ];

    /// Whether you can switch this action off. Actions that undo faults are always on.
    #[must_use]
    pub const fn may_be_off(self) -> bool {
        !matches!(self, Self::Restart | Self::Heal | Self::MendLink)
    }
}
