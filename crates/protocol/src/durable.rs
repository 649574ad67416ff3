//! The data of a node that survives a crash.

use alloc::sync::Arc;

use serde::Serialize;

use crate::config::MergeDecision;
use crate::log::Log;
use crate::snapshot::{Passed, Snapshot};
use crate::table::{SmallSet, Table};
use crate::types::{ClusterId, EpochTerm, LogId, NodeId, NodeSet};

/// How a node left a cluster that continued without it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Left {
    /// The committed entry that removed the node.
    ///
    /// If the node returns to this cluster, it first needs a log that reaches this entry. Until then, it does
    /// not acknowledge entries, and it votes only for candidates whose logs reach this entry.
    pub by: LogId,
    /// The members that stayed, as far as the node knows. It names them to other nodes that ask about the
    /// cluster.
    pub members: NodeSet,
}

/// Everything that a node has on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Durable {
    /// The latest logical time of the node. It never goes back. In Figure 2: `currentTerm`.
    pub at: EpochTerm,
    /// The candidate that the node voted for in this term. In Figure 2: `votedFor`.
    pub voted_for: Option<NodeId>,
    /// The state before the first entry of the log, and the cluster that it belongs to. It is `None` on a
    /// spare node that has never joined a cluster.
    ///
    /// While the node collects the snapshots of a merge, this state is empty.
    pub base: Option<Arc<Snapshot>>,
    /// The log entries after `base`. In Figure 2: `log[]`.
    pub log: Log,
    /// The node's votes in clusters that it is not in: the logical time and the candidate. It gave them as a
    /// spare node, or before it left the cluster.
    pub ballots: Table<ClusterId, (EpochTerm, Option<NodeId>)>,
    /// How the node left clusters that continued without it. If it forgot this, it could help to bring back
    /// an old configuration.
    pub left: Table<ClusterId, Left>,
    /// The end of the leader's log before the entry that added this node to its cluster. The snapshot with which the node
    /// joined can be older. A report that the node is not a member counts only if it names a later entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub added_after: Option<LogId>,
    /// Clusters whose data this node will never need, although it did not cross their epoch boundary. It has promised
    /// this, or it has been in a cluster that comes from them.
    pub ended: SmallSet<ClusterId>,
    /// Whether the node is spare, which means that it does not belong to any cluster.
    pub spare: bool,
    /// The merge whose snapshots the node is still collecting.
    pub exchange: Option<Arc<MergeDecision>>,
    /// The merge that removed this node from the cluster. Other nodes may still need the snapshot that this
    /// node has.
    pub keeping: Option<Arc<MergeDecision>>,
    /// The epoch boundaries that the node has crossed, by the cluster that ended there.
    pub passed: Table<ClusterId, Arc<Passed>>,
    /// Snapshots of other clusters that took part in a merge.
    pub parts: Table<ClusterId, Arc<Snapshot>>,
}
