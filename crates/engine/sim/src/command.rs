//! Commands: everything that you can do to a run. Clicks, lessons, links and scenario files all use this one
//! enum.
//!
//! # Add a command
//!
//! Start with [`Command`]. The compiler guides you to the rest:
//!
//! - behaviour: `crates/engine/sim/src/world`;
//! - encoding in links: `crates/engine/sim/src/codec`;
//! - scenario syntax: `crates/lab/scenario/src/grammar`, `player` and `write`;
//! - description in the event list: `crates/lab/explain/src/words/outside.rs`;
//! - button: `crates/lab/session/src/acts`.

use recraft_protocol::io::Timer;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::machine::Operation;
use recraft_protocol::settings::{Delay, Settings};
use recraft_protocol::types::{ClientId, ClusterId, Index, NodeId, NodeSet, TxId};
use serde::{Deserialize, Serialize};

use crate::environment::Change;
use crate::flight::FlightId;
use crate::placement::Clients;
use crate::setup::{NetworkSetup, TimeSetting};
use crate::turn::Answer;

/// A command with its time.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TimedCommand {
    /// The simulated time, in microseconds.
    pub at_us: u64,
    pub command: Command,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Command {
    /// Stop a node. It keeps only its disk.
    Crash {
        node: NodeId,
    },
    /// Start a stopped node again.
    Restart {
        node: NodeId,
    },
    /// Pause a node's process. It keeps its memory and does nothing, and its messages wait.
    Pause {
        node: NodeId,
    },
    /// Let a paused process continue.
    Resume {
        node: NodeId,
    },
    /// Delete everything on a node's disk. If the node is up, it crashes. It restarts as a new node.
    LoseDisk {
        node: NodeId,
    },
    /// Delete the last entries of a node's log, as if it had not called `fsync` for them. If the node is up, it crashes.
    /// It keeps its term, its vote and its snapshot.
    LoseEntries {
        node: NodeId,
        count: Index,
    },
    /// Let a node replace applied entries by a snapshot.
    Compact {
        node: NodeId,
        /// The last entry for the snapshot. All applied entries if `None`.
        up_to: Option<Index>,
    },
    /// Let a node's election timer run out now.
    Timeout {
        node: NodeId,
    },
    /// Let only nodes of the same group reach each other. The nodes that are in no group form one more group.
    Partition {
        groups: Vec<NodeSet>,
    },
    /// Heal all partitions and restore all cut links.
    Heal,
    /// Lose all messages from one node to another.
    CutLink {
        from: NodeId,
        to: NodeId,
    },
    /// Restore a cut link.
    MendLink {
        from: NodeId,
        to: NodeId,
    },
    /// Drop a message that is on its way.
    Drop {
        flight: FlightId,
    },
    /// Delay a message that is on its way.
    Delay {
        flight: FlightId,
        /// The delay in microseconds.
        by_us: u64,
    },
    /// Duplicate a message that is on its way.
    Duplicate {
        flight: FlightId,
    },
    /// Hold a message that is on its way. It stays where it is until you release it ([`Command::Deliver`]),
    /// deliver it now ([`Command::Arrive`]) or drop it. It is no longer lost at random.
    Catch {
        flight: FlightId,
    },
    /// Deliver a message now, even if it is held or if older messages are still on their way. This fails if a
    /// cut link is ahead of it.
    Arrive {
        flight: FlightId,
    },
    /// Change how links behave from now on.
    SetNetwork {
        network: NetworkSetup,
    },
    /// Hold the world. Messages between nodes stop on their way. Timers stop, and so does the time that
    /// clients wait. Messages between clients and nodes still arrive.
    Hold,
    /// Undo `Hold` and every `Catch`. Everything continues from where it stopped.
    Release,
    /// Release a held message, so that it continues to its receiver.
    Deliver {
        flight: FlightId,
        /// Deliver only the entries up to this index, as if the leader had sent no more. All entries if
        /// `None`.
        up_to: Option<Index>,
    },
    /// Let a node's timer run out now, even if it is not set.
    FireTimer {
        node: NodeId,
        timer: Timer,
    },
    /// A client sends a request to the cluster that owns the key, and repeats it until it gets a response.
    Request {
        client: ClientId,
        operation: Operation,
    },
    /// A client sends a request to this node first. Then it continues as in `Request`.
    RequestAt {
        client: ClientId,
        node: NodeId,
        operation: Operation,
    },
    /// Let this many clients send random reads and writes all the time. With 0 clients, the load stops.
    Load {
        clients: u32,
        /// How long each client waits between a response and its next request, in microseconds.
        pause_us: u64,
    },
    /// Add a new spare node.
    AddSpare {
        /// The id of the node, which must be new.
        node: NodeId,
    },
    ChangeMembers {
        cluster: ClusterId,
        add: NodeSet,
        remove: NodeSet,
    },
    Split {
        cluster: ClusterId,
        /// The subclusters. The world gives them their ids.
        into: Vec<Part>,
    },
    Merge {
        /// The cluster whose leader coordinates the merge.
        coordinator: ClusterId,
        others: Vec<ClusterId>,
        /// The members of the new cluster. All members of the old clusters if `None`.
        members: Option<NodeSet>,
    },
    /// Let the manager of the [baseline](crate::baseline) split a cluster. It stops the cluster and starts
    /// new ones.
    ManagedSplit {
        cluster: ClusterId,
        /// The new clusters. The world gives them their ids.
        into: Vec<Part>,
    },
    /// Let the manager of the baseline merge clusters. It stops them, combines their data, and starts a new
    /// cluster.
    ManagedMerge {
        clusters: Vec<ClusterId>,
        /// The members of the new cluster. All members of the old clusters if `None`.
        members: Option<NodeSet>,
    },
    /// Stop the manager of the baseline. It keeps its journal.
    CrashManager,
    RestartManager,
    /// Cancel a merge that is not decided yet.
    CancelMerge {
        cluster: ClusterId,
        txid: TxId,
    },
    /// Transfer the leadership of a cluster to another node.
    TransferLeadership {
        cluster: ClusterId,
        to: NodeId,
    },
    /// Add and remove learners, which receive the log but do not vote.
    ChangeLearners {
        cluster: ClusterId,
        add: NodeSet,
        remove: NodeSet,
    },
    /// Make learners members. Unlike `ChangeMembers`, this fails for other nodes.
    Promote {
        cluster: ClusterId,
        learners: NodeSet,
        /// Whether it also fails for a learner that has not caught up, as in etcd.
        if_caught_up: bool,
    },
    /// Change the settings of all nodes: timing, extensions and deliberate mistakes. Timers that are already
    /// set do not change.
    SetSettings {
        settings: Settings,
    },
    /// Let all nodes decide by these rules, which are a text in JavaScript: see [`recraft_rules`]. Rules that it
    /// does not contain are those of the papers, and so are all rules with an empty text.
    SetRules {
        text: String,
    },
    /// Let the clock of a node run at another speed. All its timers follow, also those that are already set.
    SetClock {
        node: NodeId,
        /// The speed in millionths of the usual one. With 500,000, a timer takes twice as long.
        speed_ppm: u32,
    },
    /// Give a node an election timeout of its own. If its election timer is set, it starts again.
    SetElectionTimeout {
        node: NodeId,
        /// `None` is the timeout of the settings.
        timeout: Option<Delay>,
    },
    /// Change regions, single links, disks or clients.
    SetEnvironment {
        change: Change,
    },
    /// Stop all nodes of a region at once.
    CrashRegion {
        region: String,
    },
    /// Start all stopped nodes of a region again.
    RestartRegion {
        region: String,
    },
    /// Decide in the place of the node that gets this message: see [`crate::turn`]. This holds only for this message.
    Decide {
        flight: FlightId,
        answer: Answer,
    },
    /// Decide in the place of a node, the next time that this timer runs out.
    DecideAtTimer {
        node: NodeId,
        timer: Timer,
        answer: Answer,
    },
    /// If this node wins the next term, it appends no no-op entry.
    SkipNoOp {
        node: NodeId,
    },
    /// Recover from a lost quorum: rewrite the disks of these stopped nodes, so that they are the only members. This can lose
    /// confirmed writes.
    ForceMembers {
        cluster: ClusterId,
        members: NodeSet,
    },
    /// Put clients beside a node, so that they reach only what its links reach: see [`crate::placement`].
    PlaceClients {
        clients: Clients,
        /// With `None`, they reach every node again.
        beside: Option<NodeId>,
    },
}

/// What a command is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandKind {
    /// It causes a fault, or controls messages and timers by hand.
    Fault,
    /// It undoes a fault.
    Repair,
    /// A client sends a request.
    ClientRequest,
    /// An administrator sends a request to the leader of a cluster. The leader can refuse it.
    AdminRequest,
    /// It changes something else.
    Change,
}

impl Command {
    #[must_use]
    pub const fn kind(&self) -> CommandKind {
        match self {
            Self::Crash { .. }
            | Self::Pause { .. }
            | Self::LoseDisk { .. }
            | Self::LoseEntries { .. }
            | Self::Timeout { .. }
            | Self::Partition { .. }
            | Self::CutLink { .. }
            | Self::Drop { .. }
            | Self::Delay { .. }
            | Self::Duplicate { .. }
            | Self::Catch { .. }
            | Self::Arrive { .. }
            | Self::SetNetwork { .. }
            | Self::CrashManager
            | Self::CrashRegion { .. }
            | Self::Hold
            | Self::Deliver { .. }
            | Self::FireTimer { .. } => CommandKind::Fault,
            Self::Restart { .. }
            | Self::Resume { .. }
            | Self::Heal
            | Self::MendLink { .. }
            | Self::RestartManager
            | Self::RestartRegion { .. }
            | Self::Release => CommandKind::Repair,
            Self::Request { .. } | Self::RequestAt { .. } => CommandKind::ClientRequest,
            Self::ChangeMembers { .. }
            | Self::Split { .. }
            | Self::Merge { .. }
            | Self::CancelMerge { .. }
            | Self::TransferLeadership { .. }
            | Self::Promote { .. }
            | Self::ChangeLearners { .. } => CommandKind::AdminRequest,
            Self::Load { .. }
            | Self::PlaceClients { .. }
            | Self::AddSpare { .. }
            | Self::ForceMembers { .. }
            | Self::ManagedSplit { .. }
            | Self::ManagedMerge { .. }
            | Self::Compact { .. }
            | Self::SetSettings { .. }
            | Self::SetRules { .. }
            | Self::Decide { .. }
            | Self::DecideAtTimer { .. }
            | Self::SkipNoOp { .. }
            | Self::SetClock { .. }
            | Self::SetEnvironment { .. }
            | Self::SetElectionTimeout { .. } => CommandKind::Change,
        }
    }

    /// Whether clients may have to wait because of it: it is a fault, a reconfiguration, or a change of one node or link.
    /// Settings for the whole run are not, and neither is a timer that you let run out.
    #[must_use]
    pub fn disturbs(&self) -> bool {
        match self {
            Self::SetNetwork { .. } | Self::Timeout { .. } | Self::FireTimer { .. } => false,
            Self::ManagedSplit { .. }
            | Self::ManagedMerge { .. }
            | Self::ForceMembers { .. }
            | Self::SetClock { .. } => true,
            Self::SetEnvironment { change } => !change.nodes().is_empty(),
            _ => matches!(self.kind(), CommandKind::Fault | CommandKind::AdminRequest),
        }
    }

    /// The node on which the command acts directly, if there is one.
    #[must_use]
    pub const fn node(&self) -> Option<NodeId> {
        match self {
            Self::Crash { node }
            | Self::Restart { node }
            | Self::Pause { node }
            | Self::Resume { node }
            | Self::LoseDisk { node }
            | Self::LoseEntries { node, .. }
            | Self::Compact { node, .. }
            | Self::Timeout { node }
            | Self::FireTimer { node, .. }
            | Self::RequestAt { node, .. }
            | Self::AddSpare { node }
            | Self::SkipNoOp { node }
            | Self::SetClock { node, .. }
            | Self::SetElectionTimeout { node, .. } => Some(*node),
            _ => None,
        }
    }

    /// The nodes that the command names one by one. This leaves out the groups of a partition and the members
    /// of new clusters.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::CutLink { from, to } | Self::MendLink { from, to } => vec![*from, *to],
            Self::TransferLeadership { to, .. } => vec![*to],
            Self::PlaceClients { beside, .. } => beside.iter().copied().collect(),
            Self::SetEnvironment { change } => change.nodes(),
            Self::Promote { learners, .. } => learners.iter().collect(),
            Self::ForceMembers { members, .. } => members.iter().collect(),
            Self::ChangeMembers { add, remove, .. } | Self::ChangeLearners { add, remove, .. } => {
                add.union(remove).iter().collect()
            }
            _ => self.node().into_iter().collect(),
        }
    }

    /// Removes a node from the command. Returns whether the command can still do something without it.
    pub fn forget_node(&mut self, node: NodeId) -> bool {
        let forget = |set: &mut NodeSet| {
            set.remove(node);
        };
        match self {
            Self::Partition { groups } => {
                groups.iter_mut().for_each(forget);
                groups.retain(|group| !group.is_empty());
                !groups.is_empty()
            }
            Self::ChangeMembers { add, remove, .. } | Self::ChangeLearners { add, remove, .. } => {
                forget(add);
                forget(remove);
                !(add.is_empty() && remove.is_empty())
            }
            Self::Split { into, .. } | Self::ManagedSplit { into, .. } => {
                into.iter_mut().for_each(|part| forget(&mut part.members));
                into.iter().all(|part| !part.members.is_empty())
            }
            Self::Merge { members: Some(members), .. }
            | Self::ManagedMerge { members: Some(members), .. }
            | Self::ForceMembers { members, .. } => {
                forget(members);
                !members.is_empty()
            }
            Self::SetEnvironment { change: Change::Regions { regions } } => {
                regions.iter_mut().for_each(|region| forget(&mut region.nodes));
                true
            }
            _ => !self.nodes().contains(&node),
        }
    }

    /// The clusters of a split, a merge or a membership change, with the coordinator first. Empty for other commands.
    #[must_use]
    pub fn reconfigured_clusters(&self) -> Vec<ClusterId> {
        match self {
            Self::Split { cluster, .. }
            | Self::ChangeMembers { cluster, .. }
            | Self::Promote { cluster, .. } => vec![*cluster],
            Self::Merge { coordinator, others, .. } => {
                std::iter::once(coordinator).chain(others).copied().collect()
            }
            _ => Vec::new(),
        }
    }

    /// Whether it is a split, a merge or a membership change, by the protocol or by the manager.
    #[must_use]
    pub const fn is_reconfiguration(&self) -> bool {
        self.changes_members()
            || matches!(
                self,
                Self::Split { .. }
                    | Self::Merge { .. }
                    | Self::ManagedSplit { .. }
                    | Self::ManagedMerge { .. }
            )
    }

    /// Whether it is a membership change. A promotion is one, too.
    #[must_use]
    pub const fn changes_members(&self) -> bool {
        matches!(self, Self::ChangeMembers { .. } | Self::Promote { .. })
    }

    /// The single client that the command places, if it places one.
    #[must_use]
    pub const fn placed_client(&self) -> Option<ClientId> {
        match self {
            Self::PlaceClients { clients: Clients::One(client), .. } => Some(*client),
            _ => None,
        }
    }

    /// The client of a request. `None` for other commands.
    #[must_use]
    pub const fn client(&self) -> Option<ClientId> {
        match self {
            Self::Request { client, .. } | Self::RequestAt { client, .. } => Some(*client),
            _ => None,
        }
    }
}

/// One subcluster of a split.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Part {
    pub members: NodeSet,
    pub ranges: KeyRanges,
}

/// Why a command could not be carried out. Nothing has changed then.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum CommandError {
    /// There is no such node.
    UnknownNode(NodeId),
    /// No message with this id is on its way.
    UnknownFlight(FlightId),
    /// The message is not held, so it arrives without your help.
    NotHeld(FlightId),
    /// The message is already held.
    CaughtAlready(FlightId),
    /// A cut link is ahead of the message.
    LinkIsCut(FlightId),
    /// The world is already held.
    HeldAlready,
    /// Neither the world nor a message is held.
    NothingHeld,
    /// There is no such cluster, or it has ended.
    UnknownCluster(ClusterId),
    /// There is already a node with this id.
    NodeExists(NodeId),
    NodeDown(NodeId),
    NodeUp(NodeId),
    /// The node's process is paused.
    NodePaused(NodeId),
    /// The node is in another cluster, or will soon join one.
    InOtherCluster(NodeId),
    /// The node is not a learner of the cluster.
    NotLearner(NodeId),
    /// The learner has too few of the leader's entries.
    LearnerNotReady {
        node: NodeId,
        /// How many of them it has, as far as the leader knows.
        entries: Index,
        /// The last index in the leader's log.
        last: Index,
    },
    /// The cluster has no leader at present.
    NoLeader(ClusterId),
    /// The manager of the baseline has stopped the node, and only the manager can start it again.
    NodeStopped(NodeId),
    /// The manager of the baseline is down.
    ManagerDown,
    /// The manager of the baseline is up.
    ManagerUp,
    /// The cluster is in a reconfiguration, or the manager is already changing it.
    ClusterBusy(ClusterId),
    /// The new clusters are not valid. In a split, each needs its own members and keys, and together they
    /// must have those of the old cluster. A merge needs several different clusters, and can keep only their
    /// members.
    BadParts(ClusterId),
    /// The client still waits for the response to its last request.
    ClientBusy(ClientId),
    /// A time is 0 or longer than an hour, or its minimum is greater than its maximum.
    BadTiming(TimeSetting),
    /// The speed of a clock is less than a hundredth of the usual one, or more than a hundred times as fast.
    BadClock,
    UnknownRegion(String),
    /// The region has no nodes.
    EmptyRegion(String),
    /// There are too many regions, or a name is not valid.
    BadRegions,
    TooManyNodes {
        limit: u32,
    },
    TooManyClients {
        limit: u32,
    },
    /// Too many clients that read and write by themselves.
    TooMuchLoad {
        limit: u32,
    },
    /// The text of the rules is not valid.
    BadRules {
        /// Where it is wrong, in bytes.
        from: u32,
        /// What is wrong, for the reader.
        what: String,
    },
    /// The node does not belong to any cluster.
    NodeSpare(NodeId),
    /// The number of entries is 0, or more than the node has after its snapshot and the start of its epoch.
    CannotLoseEntries {
        node: NodeId,
        /// How many it has there.
        most: Index,
    },
    /// A forced recovery names no node.
    NoSurvivors,
    /// A forced recovery names a running node.
    NotStopped(NodeId),
    /// A forced recovery names a node that is not in the cluster, or has lost its disk.
    NoDataOf {
        node: NodeId,
        cluster: ClusterId,
    },
    /// A forced recovery names a cluster that has split or merged.
    ClusterEnded(ClusterId),
    /// A split or a merge is in the way of a forced recovery.
    RecoveryBlocked {
        cluster: ClusterId,
        by: Obstacle,
    },
    /// A split or a merge has ended, but this survivor has missed its end.
    SurvivorInSplitOrMerge(NodeId),
}

/// Why a split or a merge does not allow a forced recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Obstacle {
    /// The cluster is only planned.
    NotStarted,
    /// The cluster has committed `C_joint`, so a subcluster can start without the others.
    CommittedSplit,
    /// Another cluster coordinates a merge with this one, and has not decided it.
    OpenMerge { coordinator: ClusterId },
    /// The cluster coordinates a merge, and this participant depends on its decision.
    WaitingParticipant(ClusterId),
    /// A merge is decided, and this old cluster has not committed its `C_new`.
    DecidedMerge { unfinished: ClusterId },
    /// This node is running and is not a survivor, so it can still carry out its plan.
    RunningNode(NodeId),
    /// The manager of the baseline is changing the cluster.
    Manager,
    /// Before edition 7, every plan was an obstacle.
    Edition,
}
