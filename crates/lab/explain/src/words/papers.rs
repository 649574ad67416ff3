//! The names that the papers give to messages and variables, each with a short gloss. The names are never translated.

use recraft_i18n::t;
use recraft_protocol::message::{Body, Candidacy};

use crate::glyph::Glyph;

/// A remote procedure call: a request together with its replies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rpc {
    RequestVote,
    AppendEntries,
    InstallSnapshot,
    TimeoutNow,
    NotifyCommit,
    PullLog,
    Prepare2PC,
    Commit2PC,
    SnapshotTaken,
    MergeRedirect,
    QueryOutcome,
    PullSnapshot,
    HoldsEveryPart,
    Removed,
    AskThese,
    AskPassed,
    HavePassed,
    ReleaseBoundary,
}

impl Rpc {
    pub const ALL: [Self; 18] = [
        Self::RequestVote,
        Self::AppendEntries,
        Self::InstallSnapshot,
        Self::TimeoutNow,
        Self::NotifyCommit,
        Self::PullLog,
        Self::Prepare2PC,
        Self::Commit2PC,
        Self::SnapshotTaken,
        Self::MergeRedirect,
        Self::QueryOutcome,
        Self::PullSnapshot,
        Self::HoldsEveryPart,
        Self::Removed,
        Self::AskThese,
        Self::AskPassed,
        Self::HavePassed,
        Self::ReleaseBoundary,
    ];

    /// The call to which a request or a reply belongs.
    #[must_use]
    pub const fn of(body: &Body) -> Self {
        match body {
            Body::RequestVote { .. }
            | Body::PreVoteGranted
            | Body::VoteGranted
            | Body::VoteRefused { .. } => Self::RequestVote,
            Body::Append { .. } | Body::AppendAccepted { .. } | Body::AppendRefused { .. } => {
                Self::AppendEntries
            }
            Body::InstallSnapshot { .. } | Body::ChunkAccepted { .. } => Self::InstallSnapshot,
            Body::TimeoutNow => Self::TimeoutNow,
            Body::NotifyCommit { .. } => Self::NotifyCommit,
            Body::PullLog { .. }
            | Body::PulledLog { .. }
            | Body::PulledSnapshot { .. }
            | Body::PullUnknown { .. } => Self::PullLog,
            Body::Prepare2PC { .. } | Body::MergeVote { .. } => Self::Prepare2PC,
            Body::Commit2PC { .. } | Body::Commit2PCAck { .. } => Self::Commit2PC,
            Body::SnapshotTaken { .. } => Self::SnapshotTaken,
            Body::MergeRedirect { .. } => Self::MergeRedirect,
            Body::QueryOutcome { .. } => Self::QueryOutcome,
            Body::PullSnapshot { .. } | Body::PartSnapshot { .. } => Self::PullSnapshot,
            Body::HoldsEveryPart { .. } => Self::HoldsEveryPart,
            Body::Removed(_) => Self::Removed,
            Body::AskThese(_) => Self::AskThese,
            Body::AskPassed { .. } => Self::AskPassed,
            Body::HavePassed { .. } => Self::HavePassed,
            Body::ReleaseBoundary { .. } => Self::ReleaseBoundary,
        }
    }

    /// The call whose request has this symbol. `None` for replies, and for symbols that several calls share.
    #[must_use]
    pub const fn of_glyph(glyph: Glyph) -> Option<Self> {
        match glyph {
            Glyph::Ballot => Some(Self::RequestVote),
            Glyph::Append | Glyph::Heartbeat => Some(Self::AppendEntries),
            Glyph::Handover => Some(Self::TimeoutNow),
            Glyph::Notify => Some(Self::NotifyCommit),
            Glyph::Pull => Some(Self::PullLog),
            Glyph::Prepare => Some(Self::Prepare2PC),
            Glyph::Commit | Glyph::Abort => Some(Self::Commit2PC),
            Glyph::MergeRedirect => Some(Self::MergeRedirect),
            Glyph::Query => Some(Self::QueryOutcome),
            Glyph::PullPart => Some(Self::PullSnapshot),
            Glyph::HoldsAll => Some(Self::HoldsEveryPart),
            Glyph::Removed => Some(Self::Removed),
            _ => None,
        }
    }

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::RequestVote => "RequestVote",
            Self::AppendEntries => "AppendEntries",
            Self::InstallSnapshot => "InstallSnapshot",
            Self::TimeoutNow => "TimeoutNow",
            Self::NotifyCommit => "NotifyCommit",
            Self::PullLog => "PullLog",
            Self::Prepare2PC => "Prepare2PC",
            Self::Commit2PC => "Commit2PC",
            Self::SnapshotTaken => "SnapshotTaken",
            Self::MergeRedirect => "MergeRedirect",
            Self::QueryOutcome => "QueryOutcome",
            Self::PullSnapshot => "PullSnapshot",
            Self::HoldsEveryPart => "HoldsEveryPart",
            Self::Removed => "Removed",
            Self::AskThese => "AskThese",
            Self::AskPassed => "AskPassed",
            Self::HavePassed => "HavePassed",
            Self::ReleaseBoundary => "ReleaseBoundary",
        }
    }

    /// What the call is for.
    #[must_use]
    pub fn gloss(self) -> &'static str {
        match self {
            Self::RequestVote => t!("A candidate asks another node for its vote."),
            Self::AppendEntries => {
                t!("The leader sends log entries to a follower. Without entries, it is a heartbeat.")
            }
            Self::InstallSnapshot => {
                t!(
                    "The leader sends a copy of its data to a node that joins, or that needs entries which were compacted."
                )
            }
            Self::TimeoutNow => t!("The leader tells the receiver to start an election immediately."),
            Self::NotifyCommit => {
                t!(
                    "The last entry of an epoch is committed: every node that has it can enter the next epoch."
                )
            }
            Self::PullLog => t!("A node that has fallen behind asks for the entries that it missed."),
            Self::Prepare2PC => t!("The coordinator of a merge asks a cluster whether it is ready."),
            Self::Commit2PC => {
                t!("The coordinator of a merge tells a cluster whether the merge will take place.")
            }
            Self::SnapshotTaken => {
                t!(
                    "A former member has installed a snapshot, but needs its earlier entries before it acknowledges any."
                )
            }
            Self::MergeRedirect => t!("The node was not the leader of its cluster when it was asked."),
            Self::QueryOutcome => t!("A prepared cluster asks how the merge was decided."),
            Self::PullSnapshot => {
                t!("A node of the merged cluster asks for the snapshot of another cluster.")
            }
            Self::HoldsEveryPart => t!("The sender has the snapshots of all merging clusters."),
            Self::Removed => {
                t!("The receiver is no longer a member: a committed configuration does not include it.")
            }
            Self::AskThese => t!("The sender has left the cluster, and names the members that stayed."),
            Self::AskPassed => {
                t!("The sender asks whether the receiver still needs the data of an epoch that has ended.")
            }
            Self::HavePassed => t!("The sender no longer needs the data of an epoch that has ended."),
            Self::ReleaseBoundary => {
                t!("No node needs the data of an ended epoch any more, so the receiver can delete it.")
            }
        }
    }

    /// Where the call is defined. `None` if the name is the lab's own.
    #[must_use]
    pub fn source(self) -> Option<&'static str> {
        match self {
            Self::RequestVote | Self::AppendEntries => Some(t!("Raft paper, Figure 2")),
            Self::InstallSnapshot => Some(t!("Raft paper, Figure 13")),
            Self::TimeoutNow => Some(t!("Raft dissertation, section 3.10")),
            Self::NotifyCommit | Self::PullLog => Some(t!("ReCraft paper, Figure 2")),
            Self::Prepare2PC | Self::Commit2PC => Some(t!("ReCraft paper, Figure 4")),
            Self::SnapshotTaken
            | Self::MergeRedirect
            | Self::QueryOutcome
            | Self::PullSnapshot
            | Self::HoldsEveryPart
            | Self::Removed
            | Self::AskThese
            | Self::AskPassed
            | Self::HavePassed
            | Self::ReleaseBoundary => None,
        }
    }
}

/// Whether a message is a reply, which has the name of its request.
#[must_use]
pub const fn is_reply(body: &Body) -> bool {
    matches!(
        body,
        Body::PreVoteGranted
            | Body::VoteGranted
            | Body::VoteRefused { .. }
            | Body::AppendAccepted { .. }
            | Body::AppendRefused { .. }
            | Body::ChunkAccepted { .. }
            | Body::PulledLog { .. }
            | Body::PulledSnapshot { .. }
            | Body::PullUnknown { .. }
            | Body::MergeVote { .. }
            | Body::Commit2PCAck { .. }
            | Body::PartSnapshot { .. }
    )
}

/// Whether the papers describe this message. The lab needs some others for cases that the papers leave open.
#[must_use]
pub fn is_in_papers(body: &Body) -> bool {
    Rpc::of(body).source().is_some()
        && !matches!(body, Body::PulledSnapshot { .. } | Body::PullUnknown { .. })
}

/// The full name of a message, such as "RequestVote reply (Pre-Vote)".
#[must_use]
pub fn message_name(body: &Body) -> String {
    let rpc = Rpc::of(body).name();
    match body {
        Body::RequestVote { how: Candidacy::PreVote, .. } => format!("{rpc} (Pre-Vote)"),
        Body::RequestVote { how: Candidacy::HandedOver, .. } => t!("{rpc} (transfer)", rpc),
        Body::PreVoteGranted => t!("{rpc} reply (Pre-Vote)", rpc),
        Body::PulledSnapshot { .. } => t!("{rpc} reply (snapshot)", rpc),
        Body::PullUnknown { .. } => t!("{rpc} reply (no data)", rpc),
        _ if body.is_heartbeat() => t!("{rpc} (heartbeat)", rpc),
        _ if is_reply(body) => t!("{rpc} reply", rpc),
        _ => rpc.to_owned(),
    }
}

/// A variable in the state of a node, or a field of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Variable {
    Epoch,
    CurrentTerm,
    VotedFor,
    Log,
    CommitIndex,
    LastApplied,
    NextIndex,
    MatchIndex,
    Term,
    CandidateId,
    LastLogIndex,
    LastLogTerm,
    VoteGranted,
    PrevLogIndex,
    PrevLogTerm,
    Entries,
    LeaderCommit,
    Success,
    LastIncludedIndex,
    LastIncludedTerm,
    Offset,
    Done,
}

impl Variable {
    pub const ALL: [Self; 22] = [
        Self::Epoch,
        Self::CurrentTerm,
        Self::VotedFor,
        Self::Log,
        Self::CommitIndex,
        Self::LastApplied,
        Self::NextIndex,
        Self::MatchIndex,
        Self::Term,
        Self::CandidateId,
        Self::LastLogIndex,
        Self::LastLogTerm,
        Self::VoteGranted,
        Self::PrevLogIndex,
        Self::PrevLogTerm,
        Self::Entries,
        Self::LeaderCommit,
        Self::Success,
        Self::LastIncludedIndex,
        Self::LastIncludedTerm,
        Self::Offset,
        Self::Done,
    ];

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Epoch => "epoch",
            Self::CurrentTerm => "currentTerm",
            Self::VotedFor => "votedFor",
            Self::Log => "log",
            Self::CommitIndex => "commitIndex",
            Self::LastApplied => "lastApplied",
            Self::NextIndex => "nextIndex",
            Self::MatchIndex => "matchIndex",
            Self::Term => "term",
            Self::CandidateId => "candidateId",
            Self::LastLogIndex => "lastLogIndex",
            Self::LastLogTerm => "lastLogTerm",
            Self::VoteGranted => "voteGranted",
            Self::PrevLogIndex => "prevLogIndex",
            Self::PrevLogTerm => "prevLogTerm",
            Self::Entries => "entries",
            Self::LeaderCommit => "leaderCommit",
            Self::Success => "success",
            Self::LastIncludedIndex => "lastIncludedIndex",
            Self::LastIncludedTerm => "lastIncludedTerm",
            Self::Offset => "offset",
            Self::Done => "done",
        }
    }

    /// What the value means.
    #[must_use]
    pub fn gloss(self) -> &'static str {
        match self {
            Self::Epoch => t!("A number that goes up with every split and every merge of a cluster."),
            Self::CurrentTerm => t!("The latest term that the node has seen."),
            Self::VotedFor => t!("The candidate that received the node's vote in its current term."),
            Self::Log => t!("The node's entries, in order. Each has the term of the leader that created it."),
            Self::CommitIndex => t!("The last entry that the node knows to be committed."),
            Self::LastApplied => t!("The last entry that the node has applied to its data."),
            Self::NextIndex => t!("The next entry that the leader will send to a follower."),
            Self::MatchIndex => t!("The last entry that the leader knows a follower has."),
            Self::Term => t!("The sender's term when it sent the message."),
            Self::CandidateId => t!("The candidate that asks for the vote."),
            Self::LastLogIndex => t!("The index of the candidate's last entry."),
            Self::LastLogTerm => t!("The term of the candidate's last entry."),
            Self::VoteGranted => t!("Whether the candidate receives the vote."),
            Self::PrevLogIndex => {
                t!("The index of the entry just before the new ones. The follower must already have it.")
            }
            Self::PrevLogTerm => t!(
                "The term of the entry just before the new ones. It must be the same in the follower's log."
            ),
            Self::Entries => t!("The log entries that the message carries."),
            Self::LeaderCommit => t!("The last entry that the leader knows to be committed."),
            Self::Success => t!("Whether the follower accepted the AppendEntries."),
            Self::LastIncludedIndex => t!("The index of the last entry that the snapshot replaces."),
            Self::LastIncludedTerm => t!("The term of the last entry that the snapshot replaces."),
            Self::Offset => t!("The number of items in the earlier chunks of the snapshot."),
            Self::Done => t!("Whether this is the last chunk of the snapshot."),
        }
    }

    /// The call whose request or reply has this field. `None` for the state of a node.
    #[must_use]
    pub const fn field_of(self) -> Option<Rpc> {
        match self {
            Self::Epoch
            | Self::CurrentTerm
            | Self::VotedFor
            | Self::Log
            | Self::CommitIndex
            | Self::LastApplied
            | Self::NextIndex
            | Self::MatchIndex => None,
            Self::CandidateId | Self::LastLogIndex | Self::LastLogTerm | Self::VoteGranted => {
                Some(Rpc::RequestVote)
            }
            Self::Term
            | Self::PrevLogIndex
            | Self::PrevLogTerm
            | Self::Entries
            | Self::LeaderCommit
            | Self::Success => Some(Rpc::AppendEntries),
            Self::LastIncludedIndex | Self::LastIncludedTerm | Self::Offset | Self::Done => {
                Some(Rpc::InstallSnapshot)
            }
        }
    }
}
