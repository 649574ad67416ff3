//! The symbols of messages. Each meaning of a message has its own symbol.

use recraft_protocol::config::Outcome;
use recraft_protocol::io::ClientResult;
use recraft_protocol::message::{Body, MergeVote};
use recraft_sim::flight::Cargo;

/// The symbol of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Glyph {
    /// A ballot with a question mark: a request for a vote.
    Ballot,
    /// A tick: the node gives its vote.
    Vote,
    /// A cross: the node refuses its vote.
    VoteRefused,
    /// Cells: new entries.
    Append,
    /// A dot: a heartbeat.
    Heartbeat,
    /// A ring: the entries were accepted.
    Ack,
    /// A crossed ring: the entries were refused.
    AppendRefused,
    /// A stack: a snapshot.
    Snapshot,
    /// A flag: the last entry of the epoch is committed.
    Notify,
    /// An empty arrow: a pull of missing entries.
    Pull,
    /// Cells with a bar at the end: the pulled entries, up to the epoch boundary.
    PulledLog,
    /// A crossed arrow: the node does not have the entries for the pull.
    PullUnknown,
    /// A crossed disc with a bar: the receiver is not a member any more.
    Removed,
    /// An empty diamond: a request to merge.
    Prepare,
    /// An empty diamond with a tick: the cluster votes yes.
    MergeYes,
    /// An empty diamond with a cross: the cluster votes no.
    MergeNo,
    /// A filled diamond: the merge is committed.
    Commit,
    /// A crossed, filled diamond: the merge is aborted.
    Abort,
    /// A small diamond ring: the result of the merge is in the log.
    CommitAck,
    /// An empty diamond with an arrow: another node is the leader.
    MergeRedirect,
    /// An empty diamond with a question mark: a question about the result of a merge.
    Query,
    /// An empty arrow with a stack: a request for a merge snapshot.
    PullPart,
    /// A stack with a tick: the node has all merge snapshots.
    HoldsAll,
    /// A star: the receiver must start an election now, to become leader.
    Handover,
    /// A small empty square in a ring: whether the data of an ended epoch is still needed.
    Housekeeping,
    /// An empty square: the request of a client.
    Request,
    /// A filled square: the response to a client.
    Reply,
    /// A crossed square: the client must ask another node.
    ReplyElsewhere,
}

impl Glyph {
    /// In the order of the legend.
    pub const ALL: [Self; 28] = [
        Self::Ballot,
        Self::Vote,
        Self::VoteRefused,
        Self::Heartbeat,
        Self::Append,
        Self::Ack,
        Self::AppendRefused,
        Self::Snapshot,
        Self::Notify,
        Self::Pull,
        Self::PulledLog,
        Self::PullUnknown,
        Self::Removed,
        Self::Prepare,
        Self::MergeYes,
        Self::MergeNo,
        Self::Commit,
        Self::Abort,
        Self::CommitAck,
        Self::MergeRedirect,
        Self::Query,
        Self::PullPart,
        Self::HoldsAll,
        Self::Handover,
        Self::Housekeeping,
        Self::Request,
        Self::Reply,
        Self::ReplyElsewhere,
    ];

    /// The symbol for a message of any kind.
    #[must_use]
    pub fn of(cargo: &Cargo) -> Self {
        match cargo {
            Cargo::Message(message) => Self::of_body(&message.body),
            Cargo::Request(_) | Cargo::Order(..) => Self::Request,
            Cargo::Done(..) => Self::Reply,
            Cargo::Reply(reply) => match reply.result {
                ClientResult::Applied { .. } => Self::Reply,
                _ => Self::ReplyElsewhere,
            },
        }
    }

    /// The symbol for a message between nodes.
    pub fn of_body(body: &Body) -> Self {
        match body {
            Body::RequestVote { .. } => Self::Ballot,
            Body::VoteGranted | Body::PreVoteGranted => Self::Vote,
            Body::AskThese { .. } => Self::ReplyElsewhere,
            Body::TimeoutNow => Self::Handover,
            Body::AskPassed { .. } | Body::HavePassed { .. } | Body::ReleaseBoundary { .. } => {
                Self::Housekeeping
            }
            Body::VoteRefused { .. } => Self::VoteRefused,
            Body::Append { .. } if body.is_heartbeat() => Self::Heartbeat,
            Body::Append { .. } => Self::Append,
            Body::AppendAccepted { .. } | Body::ChunkAccepted { .. } | Body::SnapshotTaken { .. } => {
                Self::Ack
            }
            Body::AppendRefused { .. } => Self::AppendRefused,
            Body::InstallSnapshot { .. } | Body::PulledSnapshot { .. } | Body::PartSnapshot { .. } => {
                Self::Snapshot
            }
            Body::NotifyCommit { .. } => Self::Notify,
            Body::PullLog { .. } => Self::Pull,
            Body::PulledLog { .. } => Self::PulledLog,
            Body::PullUnknown { .. } => Self::PullUnknown,
            Body::Removed { .. } => Self::Removed,
            Body::Prepare2PC { .. } => Self::Prepare,
            Body::MergeVote { vote: MergeVote::Yes(_), .. } => Self::MergeYes,
            Body::MergeVote { vote: MergeVote::No(_), .. } => Self::MergeNo,
            Body::Commit2PC { outcome: Outcome::Committed(_), .. } => Self::Commit,
            Body::Commit2PC { outcome: Outcome::Aborted(_), .. } => Self::Abort,
            Body::Commit2PCAck { .. } => Self::CommitAck,
            Body::MergeRedirect { .. } => Self::MergeRedirect,
            Body::QueryOutcome { .. } => Self::Query,
            Body::PullSnapshot { .. } => Self::PullPart,
            Body::HoldsEveryPart { .. } => Self::HoldsAll,
        }
    }
}
