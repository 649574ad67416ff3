//! The data that a node has only in memory: its role, its commit index, and the answers that it waits for.

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

use serde::Serialize;

use crate::config::{AbortReason, Configuration, MergePlan, Participant};
use crate::durable::{Durable, Left};
use crate::keys::KeyRanges;
use crate::log::Log;
use crate::machine::{Command, Machine};
use crate::message::Message;
use crate::node::Progress;
use crate::node::earlier::EarlierSnapshots;
use crate::snapshot::Snapshot;
use crate::table::{SmallSet, Table};
use crate::types::{ClientId, ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet, TxId};

/// The role of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub enum Role {
    /// A spare node, which does not belong to any cluster.
    #[default]
    Spare,
    /// A follower, which receives entries from a leader.
    Follower {
        /// The leader of this term, if the node has received a message from it.
        leader: Option<NodeId>,
    },
    /// A node that asks whether it would win an election (Pre-Vote).
    PreCandidate {
        /// The nodes that would vote for it.
        votes: NodeSet,
    },
    /// A candidate, which has started an election.
    Candidate {
        /// The nodes that have voted for it.
        votes: NodeSet,
        /// The nodes that have refused to vote for it.
        refusals: NodeSet,
    },
    /// The leader, which sends entries to the other nodes.
    Leader(Box<Leading>),
}

impl Role {
    /// The name for programs. It is the same in every language.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Spare => "spare",
            Self::Follower { .. } => "follower",
            Self::PreCandidate { .. } => "pre-candidate",
            Self::Candidate { .. } => "candidate",
            Self::Leader(_) => "leader",
        }
    }
}

/// The data that only a leader has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Leading {
    /// What the leader knows about the log of each other node. In Figure 2: `nextIndex[]` and `matchIndex[]`.
    pub progress: Table<NodeId, Progress>,
    /// The clients that wait for a response, by the index of their command.
    pub waiting: Table<Index, (ClientId, u64)>,
    /// Commands that wait until a split has ended, or until a transfer of leadership has ended.
    pub held: Vec<Command>,
    /// Snapshots that the leader is sending in chunks, by the node that receives them. The number says how
    /// many items have arrived.
    pub snapshots: Table<NodeId, (Arc<Snapshot>, u32)>,
    /// Reads that do not go through the log.
    pub reads: Reading,
    /// The number of heartbeats since the node became leader.
    pub beats: u32,
    /// The transfer of leadership that is in progress, if any.
    pub transfer: Option<Transfer>,
    /// For each cluster that has ended, the nodes that no longer need its data.
    pub passed_by: Table<ClusterId, NodeSet>,
    /// The entry that ends the epoch, if this leader appended it in this term.
    pub appended_boundary: Option<LogId>,
    /// The merge that this leader coordinates, if any.
    pub coordination: Option<Coordination>,
    /// The merge that the cluster is prepared for, if another cluster coordinates it.
    pub prepared: Option<Prepared>,
    /// What few leaders need.
    #[serde(skip_serializing_if = "Rare::is_default")]
    pub rare: Rare,
}

impl Leading {
    /// The commands and reads that wait, and are not in the log.
    pub(super) fn into_waiting_commands(self) -> impl Iterator<Item = Command> {
        self.held.into_iter().chain(self.reads.pending.into_iter().map(|read| read.command))
    }
}

/// The part of a leader's data that is usually empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Rare {
    /// The most entries that the leader has applied while one snapshot was on its way.
    pub slowest_snapshot: Index,
    /// What only a leader of the editions 1 to 4 notes.
    pub(super) earlier: EarlierSnapshots,
    /// The aborted merges of earlier leaders that every cluster has acknowledged to this leader.
    pub acknowledged: SmallSet<TxId>,
}

impl Rare {
    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// A snapshot on its way. It can take much longer than an election timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Sending {
    /// The last index in the snapshot. The leader keeps the entries after it.
    pub last: Index,
    /// The number of heartbeats until the leader sends it again.
    pub beats_left: u32,
    /// The number of heartbeats to wait after that. It doubles each time, up to a limit.
    pub patience: u32,
}

/// A merge that the leader of the coordinator runs.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Coordination {
    /// The plan of the merge.
    pub plan: Arc<MergePlan>,
    /// The clusters that have voted yes, with their configurations at that time.
    pub yes: Table<ClusterId, Participant>,
    /// The node to ask next, for each other cluster.
    pub contact: Table<ClusterId, NodeId>,
    /// For some clusters, the member that was asked had left. Then these are the members that stayed, as
    /// named by the node that left last.
    pub stayed: Table<ClusterId, Left>,
    /// How often the coordinator has had to ask again. Each time, it asks the next member of each cluster,
    /// independent of redirections.
    pub rounds: u32,
    /// The clusters in which a redirection was already followed in this round. Two nodes that each think the
    /// other is leader could otherwise redirect the coordinator for ever.
    pub redirected: SmallSet<ClusterId>,
    /// For each cluster, the latest term whose leader was named. The leader of a later term is always asked at once.
    #[serde(skip_serializing_if = "Table::is_empty")]
    pub leader_of: Table<ClusterId, EpochTerm>,
    /// Why the merge was aborted, once the abort has committed. The leader repeats it until all clusters
    /// acknowledge it.
    pub aborted: Option<AbortReason>,
    /// The clusters that have acknowledged the abort.
    pub acknowledged: SmallSet<ClusterId>,
}

/// A merge that another cluster coordinates, and that this cluster is prepared for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Prepared {
    /// The id of the merge transaction.
    pub txid: TxId,
    /// The node of the coordinator that sent a message or was asked last.
    pub coordinator: NodeId,
    /// Whether this leader has sent its vote.
    pub voted: bool,
}

/// A request to prepare that a node has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct AskedToPrepare {
    /// The id of the merge transaction.
    pub txid: TxId,
    /// The cluster that is to prepare.
    pub cluster: ClusterId,
    /// The term of the leader that the node knew then, if it knew one.
    pub leader_of: Option<EpochTerm>,
}

/// A pull: a request for the missing entries of an earlier epoch, which was not answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Pulling {
    /// The node that was asked last.
    pub from: NodeId,
    /// The later logical time that the node learned of.
    pub because_of: EpochTerm,
    /// The number of nodes that were asked without success.
    pub tries: u32,
}

/// The data of a node that is lost in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Volatile {
    /// The role of the node.
    pub role: Role,
    /// The highest index that is known to be committed. In Figure 2: `commitIndex`.
    pub commit: Index,
    /// The highest index that was applied. In Figure 2: `lastApplied`.
    pub applied: Index,
    /// The key-value store after the last applied entry. In Figure 2: the state machine.
    pub machine: Machine,
    /// The configuration at the start of the log, and one for each configuration entry, with its index.
    pub configs: Vec<(Index, Configuration)>,
    /// The pull that the node waits for, if any.
    pub pulling: Option<Pulling>,
    /// How often the node has asked for the snapshots of a merge, or whether it was removed.
    pub rounds: u32,
    /// The entry in the last answer of the kind [`crate::message::Body::AskThese`] that the node followed
    /// since its timer ran out. [`LogId::NONE`] if there was none.
    pub referred_by: LogId,
    /// After a merge that removed this node: the members of the new cluster that do not need its snapshot any
    /// more.
    pub served: NodeSet,
    /// Whether the node has received a message from a leader within the shortest election timeout.
    pub hears_leader: bool,
    /// A snapshot that arrives in chunks, and the number of items so far.
    pub receiving: Option<(Snapshot, u32)>,
    /// The request with the latest epoch and term that arrived before the node was ready for it, after a split or a merge.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub early_request: Option<Box<Message>>,
    /// The last message about the snapshots of a merge from each node, if it arrived before this node had crossed the boundary.
    #[serde(skip_serializing_if = "Table::is_empty")]
    pub early_merge_messages: Table<NodeId, Message>,
    /// The coordinators that have asked this node to prepare, and need to hear of the next leader.
    #[serde(skip_serializing_if = "Table::is_empty")]
    pub asked_to_prepare: Table<NodeId, AskedToPrepare>,
}

/// The reads that wait until the leader has confirmed its leadership (dissertation, §6.4).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Reading {
    /// The number of the latest round of heartbeats.
    pub round: u32,
    /// The rounds that a quorum has not answered yet. Each one has the number of heartbeats before it began.
    pub begun: Vec<(u32, u32)>,
    /// The reads that wait for a round.
    pub pending: Vec<PendingRead>,
    /// The lease, if there is one. It starts with the last answered round, and is stored as the number of
    /// heartbeats before this round.
    pub lease: Option<u32>,
    /// Whether the leader has no lease in this term any more, because it told another node to start an
    /// election.
    pub lease_given_up: bool,
}

/// A read that waits until the leader has confirmed its leadership.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct PendingRead {
    /// The command of the client.
    pub command: Command,
    /// The commit index when the read arrived. `None` if the leader had not committed an entry of its term
    /// yet.
    pub index: Option<Index>,
    /// The round that a quorum must answer first.
    pub round: u32,
}

/// A transfer of leadership that is in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Transfer {
    /// The member that will become leader.
    pub to: NodeId,
    /// The number of heartbeats until the leader stops the transfer.
    pub beats_left: u32,
    /// Whether the leader has told the member to start an election.
    pub told: bool,
}

impl Volatile {
    /// Creates the state after a restart, from the data on disk.
    pub(super) fn recover(durable: &Durable) -> Self {
        let Some(base) = &durable.base else {
            let empty = Configuration::stable(NodeSet::new(), KeyRanges::default());
            return Self { configs: alloc::vec![(0, empty)], ..Self::default() };
        };
        Self {
            role: if durable.spare { Role::Spare } else { Role::Follower { leader: None } },
            commit: base.start.max(base.last.index),
            applied: base.last.index,
            machine: (*base.machine).clone(),
            configs: configurations(base.last.index, &base.config, &durable.log),
            ..Self::default()
        }
    }

    /// The configuration that is in effect, with its index.
    pub(super) fn last_configuration(&self) -> &(Index, Configuration) {
        &self.configs[self.configs.len() - 1]
    }

    /// The configuration after the entry at `index`, with its own index.
    pub(super) fn configuration_at(&self, index: Index) -> &(Index, Configuration) {
        self.configs.iter().rev().find(|(at, _)| *at <= index).unwrap_or(&self.configs[0])
    }

    /// An index that has certainly committed. After a restart, the node does not know the commit index yet.
    /// But a leader appends a new configuration only when the one before has committed (P1).
    pub(super) fn certainly_committed(&self) -> Index {
        let earlier = self.configs.iter().rev().nth(1).map_or(0, |(index, _)| *index);
        self.commit.max(earlier)
    }

    /// Whether `node` is not in the configuration at `index`, and not in any later one.
    ///
    /// This checks all of them, because the node may have been added and removed again in between.
    pub(super) fn leaves_out_since(&self, index: Index, node: NodeId) -> bool {
        let first = self.configs.iter().rposition(|(at, _)| *at <= index).unwrap_or(0);
        self.configs[first..].iter().all(|(_, config)| !config.includes(node))
    }

    /// The index of the entry that will end the epoch, if it is in the log.
    pub(super) fn boundary(&self) -> Option<Index> {
        self.configs.last().filter(|(_, config)| config.is_leaving()).map(|(index, _)| *index)
    }
}

/// The configuration at the start of `log`, and one for each configuration entry in it.
pub(super) fn configurations(
    base_index: Index,
    base: &Configuration,
    log: &Log,
) -> Vec<(Index, Configuration)> {
    let mut configs = alloc::vec![(base_index, base.clone())];
    for entry in log.iter() {
        if let Some(change) = entry.config() {
            let next = configs[configs.len() - 1].1.after(change);
            configs.push((entry.id.index, next));
        }
    }
    configs
}
