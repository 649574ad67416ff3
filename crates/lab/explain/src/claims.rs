//! The statements that the lab can make about a cluster, as data. Their words are made from nothing else.
//!
//! - A count is one of the protocol's own quorums, with the nodes that meet it.
//! - The past comes from the [steps](recraft_sim::steps) of the run.
//! - Where the future is open, a claim says what is needed. Only a [diagnosis](crate::diagnosis) says that a cluster is stuck.
//! - There is no default reason. If no claim applies, the text is shorter.
//!
//! `tests/explain/claims` checks each kind of claim in random runs, and fails if one of them never occurs.
//!
//! # Add a sentence to the headline or to a cluster's card
//!
//! Add a claim here, select it in `account` and write its text in `words`. The compiler then requires a check in
//! `tests/explain/claims`. If random runs never produce the claim, add a state to `detours.rs` in that folder. Finally,
//! run `cargo xtask test soak explain --name claims:: --times 10`.

use std::ops::RangeInclusive;
use std::sync::Arc;

use recraft_checks::Violation;
use recraft_protocol::config::{AbortReason, ConfigEntry};
use recraft_protocol::log::Entry;
use recraft_protocol::machine::Operation;
use recraft_protocol::observation::StepDown;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet, TxId};
use recraft_sim::placement::Clients;
use recraft_sim::steps::Answer;

use crate::diagnosis::Fault;
use crate::managing::Managing;

/// A quorum, as a text tells it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Need {
    pub quorum: Quorum,
    /// Whether it is one count of all members. If not, the text must name the nodes that it counts.
    pub is_of_all_members: bool,
}

impl Need {
    pub(crate) fn new(quorum: Quorum, members: &NodeSet) -> Self {
        let is_of_all_members = matches!(&quorum.0[..], [count] if count.of == *members);
        Self { quorum, is_of_all_members }
    }
}

/// The claim in the first line of a headline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Topic {
    Violation(Box<Violation>),
    /// Committed entries are on no disk any more.
    Lost {
        cluster: ClusterId,
        entries: RangeInclusive<Index>,
    },
    /// The manager has stopped nodes.
    Manager(Managing),
    /// All nodes run, and none has started an election yet.
    Beginning {
        nodes: usize,
    },
    Clusters {
        count: usize,
    },
    AllDown,
    /// No node reaches a quorum, and the cluster stays stuck.
    NoQuorum {
        is_majority: bool,
    },
    /// The nodes that reach a quorum cannot win its votes, and the cluster stays stuck.
    NoneElectable,
    NoLeader,
    /// The latest leader has crashed in office.
    LeaderDown {
        leader: NodeId,
    },
    LeaderPaused {
        leader: NodeId,
    },
    LeaderWithoutQuorum {
        leader: NodeId,
    },
    PreVote {
        candidate: NodeId,
    },
    Election {
        candidate: NodeId,
        at: EpochTerm,
    },
    /// None of the candidates can win this term.
    SplitVote {
        at: EpochTerm,
    },
    Leads {
        leader: NodeId,
        at: EpochTerm,
    },
    /// The other node has led an earlier term, and can no longer commit.
    TwoLeaders {
        leader: NodeId,
        other: NodeId,
    },
    /// Neither has replaced the other: they lead the same term, or the earlier one may still commit.
    RivalLeaders {
        leader: NodeId,
        other: NodeId,
    },
    Transfer {
        leader: NodeId,
        to: NodeId,
    },
    /// The leader has a client's entry, which is not committed yet.
    Replicates {
        leader: NodeId,
        entry: Arc<Entry>,
    },
    /// A quorum has confirmed an entry of the leader's term, but a changed rule does not commit it.
    HeldBack {
        leader: NodeId,
        index: Index,
    },
    NoResponse {
        client: ClientId,
        node: NodeId,
    },
    Retry {
        client: ClientId,
        node: NodeId,
    },
    /// These clients have an open request, and are placed where they cannot exchange messages with the working leader.
    CutOffClients {
        clients: Clients,
        leader: NodeId,
    },
    /// This is the latest configuration entry of the leader.
    Reconfigures {
        cluster: ClusterId,
        entry: ConfigEntry,
    },
    /// `is_successor` if the merge began in an earlier term.
    Coordinates {
        leader: NodeId,
        clusters: Vec<ClusterId>,
        is_successor: bool,
    },
    AwaitsDecision {
        cluster: ClusterId,
        coordinator: ClusterId,
    },
    /// A merge has its outcome, but this cluster is still bound by its promise.
    MissesOutcome {
        cluster: ClusterId,
        txid: TxId,
        is_aborted: bool,
    },
    Exchange,
    Split {
        cluster: ClusterId,
        into: Vec<ClusterId>,
    },
    Merged {
        cluster: ClusterId,
        into: ClusterId,
    },
    MembersChanged,
    TransferFailed {
        leader: NodeId,
        to: NodeId,
    },
    MergeAborted,
    Overwrite {
        nodes: NodeSet,
        first: Index,
    },
    CatchUp {
        nodes: NodeSet,
    },
    Snapshot {
        nodes: NodeSet,
    },
    Pull {
        node: NodeId,
        from: NodeId,
    },
    Pulled {
        node: NodeId,
        from: NodeId,
        left: ClusterId,
    },
    Notified {
        node: NodeId,
        by: NodeId,
        left: ClusterId,
    },
    RefusedPreVote {
        candidate: NodeId,
        voters: NodeSet,
    },
}

/// A claim that is one sentence below the topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// What has violated a rule. `is_past` if the nodes may have other roles by now.
    Evidence {
        violation: Box<Violation>,
        is_past: bool,
    },
    /// Too few voters are up.
    Up {
        need: Need,
        up: NodeSet,
    },
    /// A partition separates these voters, so it matters which of them return.
    Partitioned {
        voters: NodeSet,
    },
    /// A node exchanges messages with too few voters.
    Reach {
        node: NodeId,
        need: Need,
        reached: NodeSet,
        has_one_way_link: bool,
    },
    /// These nodes reach a quorum, but the logs of some voters are ahead of theirs.
    Behind {
        nodes: NodeSet,
    },
    LaterTerm {
        leader: NodeId,
        nodes: NodeSet,
    },
    /// These nodes refuse the leader's entries for good, after a broken rule or a loss of data.
    Stranded {
        leader: NodeId,
        nodes: NodeSet,
    },
    /// These nodes follow a leader without a quorum, and its messages reach them.
    Heard {
        leader: NodeId,
        nodes: NodeSet,
    },
    /// What a candidate needs. With an `entry`, which is not committed, this holds only for candidates that have it.
    ToElect {
        need: Need,
        entry: Option<ConfigEntry>,
    },
    /// `more` is the smallest number of further votes that is enough. It is `None` if a changed rule decides.
    Votes {
        candidate: NodeId,
        need: Need,
        votes: NodeSet,
        more: Option<usize>,
        is_pre_vote: bool,
    },
    Refused {
        candidate: NodeId,
        voters: NodeSet,
    },
    TimedOut {
        candidate: NodeId,
    },
    HandedOver {
        candidate: NodeId,
    },
    StillLeads {
        leader: NodeId,
    },
    SteppedDown {
        leader: NodeId,
        reason: StepDown,
    },
    /// `quorum` is what that election needed.
    Elected {
        leader: NodeId,
        votes: NodeSet,
        quorum: Quorum,
    },
    CarriedAcross {
        leader: NodeId,
    },
    /// A node believes that it leads, but is not the latest leader. `is_powerless` if it has no quorum.
    OtherLeader {
        node: NodeId,
        at: EpochTerm,
        is_powerless: bool,
    },
    /// The members that have an entry on their disks.
    Copies {
        entry: LogId,
        holders: NodeSet,
        members: usize,
    },
    /// The leader commits this entry as soon as a quorum has confirmed it.
    Confirmations {
        leader: NodeId,
        entry: Arc<Entry>,
        need: Need,
        confirmed: NodeSet,
        more: usize,
    },
    /// No number of copies commits this entry, because the leader is in the later term `at`.
    OldTerm {
        leader: NodeId,
        entry: Arc<Entry>,
        at: EpochTerm,
    },
    NoOwnEntry {
        leader: NodeId,
    },
    /// These nodes have all entries of the leader, and more.
    ExtraEntries {
        leader: NodeId,
        nodes: NodeSet,
    },
    Uncommitted {
        leader: NodeId,
        entry: Arc<Entry>,
    },
    Unanswered {
        operation: Operation,
    },
    Answered {
        answer: Answer,
        spread: Spread,
    },
    /// The disks of these nodes have lost data.
    DiskLoss {
        nodes: NodeSet,
    },
    /// These members are down, and have lost data that their votes and confirmations stand for.
    RiskyRestart {
        nodes: NodeSet,
    },
    /// A forced recovery has continued without these nodes, but they still have the old data of the cluster.
    Excluded {
        nodes: NodeSet,
    },
    /// These members have all committed entries on their disks.
    Keepers {
        nodes: NodeSet,
    },
    /// The members of the leader's configuration.
    Members {
        need: Need,
        learners: NodeSet,
    },
    /// The coordinator has not received the votes of these clusters.
    MergeVotes {
        leader: NodeId,
        open: Vec<ClusterId>,
    },
    Coordinator {
        leader: NodeId,
    },
    AbortReason(AbortReason),
    /// The members of a merged cluster that have the data of all old clusters.
    HaveData {
        nodes: NodeSet,
        members: usize,
    },
    /// The leader commits only when a quorum has all the data.
    NeedsData {
        leader: NodeId,
        need: Need,
    },
    NotEntered {
        nodes: NodeSet,
        cluster: ClusterId,
    },
    /// These nodes are in a cluster that has ended, and belong to a later one.
    NotLeft {
        nodes: NodeSet,
    },
    /// These nodes are in a cluster that has ended, and belong to no other.
    Removed {
        nodes: NodeSet,
    },
    Leaders(Vec<(NodeId, ClusterId)>),
    WithoutLeader(Vec<ClusterId>),
    StuckClusters(Vec<ClusterId>),
    /// The leader's configuration does not have this node as a member.
    NotMember {
        node: NodeId,
    },
    /// A snapshot for these nodes is on its way, and takes longer than an election timeout.
    SlowSnapshot {
        nodes: NodeSet,
    },
    /// A write to the disks of these nodes can take longer than an election timeout.
    SlowDisk {
        nodes: NodeSet,
    },
    /// All links that were cut one by one, as (from, to).
    CutLinks(Vec<(NodeId, NodeId)>),
    Down(NodeSet),
    Paused(NodeSet),
    OutOfReach {
        leader: NodeId,
        nodes: NodeSet,
    },
    /// The leader has a quorum without the nodes that were just named.
    Enough {
        leader: NodeId,
    },
    Beside {
        clients: Clients,
        node: NodeId,
    },
    /// These clients get their responses if they are placed beside the leader. With `healing_helps`, they also do if the
    /// network heals.
    ClientAdvice {
        clients: Clients,
        leader: NodeId,
        healing_helps: bool,
    },
    /// This fault exists, and the advice repairs it.
    Cause(Fault),
    /// The cluster works again if all these faults are repaired.
    Advice(Vec<Fault>),
    /// The cluster stays stuck even if all faults are repaired.
    BeyondRepair,
    Note(Note),
}

/// How far a committed entry has spread.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spread {
    /// This attempt of the client led to it, after the entry of an earlier one was deleted.
    Retried(u32),
    AppliedByAll {
        members: usize,
    },
    Stored {
        holders: usize,
        members: usize,
    },
}

/// A fixed sentence that explains the topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    Rings,
    NoticeByTimer,
    NextElection,
    PreVoteKeepsTerm,
    LeaderWasAlive,
    ClientRepeats,
    OnlyResponsesAreLost,
    ChangedCommitRule,
    EnoughByThePapers,
    OnDisks,
    OnNoDisk,
    OnlyNoOps,
    OnlyManagerStarts,
    OwnLogs,
    NotAlone,
    Conflict,
    MissedEntries,
    MissedEpoch,
    HadBoundary,
    TermsRestart,
    TransferHoldsRequests,
    Held,
    Repetition,
    Risk,
}
