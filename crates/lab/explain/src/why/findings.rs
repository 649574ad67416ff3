//! What an inquiry can say, as data. The words are made from nothing else.

use std::sync::Arc;

use recraft_protocol::log::Entry;
use recraft_protocol::message::VoteRefusal;
use recraft_protocol::observation::Crossing;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{ClientId, ClusterId, Epoch, EpochTerm, Index, NodeId, NodeSet};
use recraft_sim::flight::Loss;
use recraft_sim::steps::Phase;

use crate::claims::{Claim, Topic};

/// One line of an answer. It is true at the time of its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The client asks these nodes in turn, and each attempt goes the same way.
    Attempts {
        client: ClientId,
        nodes: Vec<NodeId>,
        wait: Wait,
        /// How much of the time the client spends in its own pauses, between a refusal and its next attempt.
        paused_us: u64,
    },
    /// A reconfiguration or a key waits for this phase of a cluster. `quorum` is what its leader needs to commit.
    Phase {
        cluster: ClusterId,
        phase: Phase,
        quorum: Option<Quorum>,
    },
    LeaderCrashes {
        leader: NodeId,
    },
    /// This many earlier terms have had a candidate, but no winner so far. The line is at the first of them.
    FailedTerms {
        count: usize,
    },
    Candidate {
        node: NodeId,
        at: EpochTerm,
        trigger: Trigger,
    },
    Votes {
        voters: NodeSet,
        candidate: NodeId,
    },
    Refusal {
        voter: NodeId,
        candidate: NodeId,
        reason: VoteRefusal,
    },
    /// The requests for the votes of these nodes are lost.
    Unreached {
        voters: NodeSet,
        loss: Loss,
    },
    Wins {
        leader: NodeId,
        votes: NodeSet,
    },
    /// The setup of the run makes the node a leader.
    StartsAsLeader {
        leader: NodeId,
    },
    Appends {
        leader: NodeId,
        at: EpochTerm,
    },
    /// These nodes have the entry.
    Holders {
        nodes: NodeSet,
    },
    /// A leader has the entry, but no quorum.
    NoQuorum {
        leader: NodeId,
    },
    /// A node without the entry becomes leader.
    LeadsWithout {
        leader: NodeId,
        at: EpochTerm,
    },
    /// The leader counts these nodes, and commits the entry.
    Counts {
        leader: NodeId,
        holders: NodeSet,
        quorum: Quorum,
    },
    /// The commit index of a node covers the entry, without such a count.
    Commits {
        node: NodeId,
    },
    /// These nodes have deleted the entry, to take the entries of a leader.
    Overwritten {
        nodes: NodeSet,
        leader: Option<NodeId>,
    },
    Recovery {
        node: NodeId,
        step: Recovery,
    },
    /// What the headline would say at this moment.
    Topic(Topic),
    Claim(Claim),
}

/// What a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The node is down when the request arrives.
    Down,
    /// The node crashes before it responds.
    Crash,
    /// The request or its response is lost.
    Lost,
    /// A cut between the client and the node stops the request or its response.
    CutOff,
    /// The node is paused, and has the request among its waiting inputs.
    Paused,
    /// The node has the request and believes that it leads, but it has no quorum.
    NoQuorum,
    /// No response arrives, and nothing says why.
    Silence,
    NoLeaderKnown,
    /// The node names another node or cluster.
    Redirected,
    /// The node replies that its cluster is in a merge. A node that is cut off does so even after the end of the merge.
    Merging,
    /// The manager has stopped the node, and its machine refuses at once.
    Stopped,
    /// The request is on the network.
    Arrival,
    /// The request or its response stands still, because the user holds it.
    Held,
    /// The request has arrived, but the node waits for its disk.
    Disk,
    /// The leader holds the request back until its transfer has ended.
    Transfer,
    /// The same until its split has ended.
    Split,
    /// The leader has appended the request.
    Commit,
    /// The node has appended the request, and has stepped down since.
    Deposed,
    /// The leader answers a read only after a quorum has confirmed that it still leads.
    Confirmation,
    /// The response is on the network.
    Response,
}

/// A step on the way of a node that lags behind and catches up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// Its disk loses entries, or everything.
    LostData,
    Down,
    Paused,
    Running,
    /// Its links to these nodes are cut, in at least one direction.
    Cut {
        others: NodeSet,
    },
    /// None of its links is cut.
    Connected,
    /// It is in no cluster.
    Spare,
    MissedEntries {
        cluster: ClusterId,
    },
    /// It is still in a cluster that has ended.
    MissedEnd {
        cluster: ClusterId,
    },
    /// It asks for votes or pre-votes.
    Bid {
        is_pre_vote: bool,
    },
    /// It has heard of this epoch, and asks for the end of its own.
    Pull {
        from: NodeId,
        epoch: Epoch,
    },
    Entrance {
        cluster: ClusterId,
        how: Crossing,
    },
    Snapshot {
        from: NodeId,
        last: Index,
    },
    /// It has the snapshots of all clusters of a merge.
    MergedData,
    Deletion {
        first: Index,
        last: Index,
    },
    Entries {
        from: NodeId,
        first: Index,
        last: Index,
    },
    /// It has all committed entries of a cluster that has not ended.
    UpToDate {
        cluster: ClusterId,
    },
    /// It has reached the commit index of its cluster, but a check has failed. With an `index`, its log shows that it has
    /// another entry there than the one that was committed first.
    Level {
        cluster: ClusterId,
        index: Option<Index>,
    },
}

/// Why a node starts an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trigger {
    /// Its timer runs out, and no other node has reached this term.
    FirstTimer,
    Timer,
    /// It has enough pre-votes.
    PreVotes,
    /// Anything else, such as a command or a transfer, or a timer whose effect has waited for the disk.
    Other,
}

/// The answer in short. Its time is the end of the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// For a reconfiguration, this is the time until all its keys can be written again.
    Took {
        us: u64,
    },
    Aborted,
    Dropped,
    Unfinished,
    /// The reconfiguration is committed, but some of its keys cannot be written.
    Unwritable,
    /// The request or the entry does not exist in this run.
    Missing,
    Leads {
        leader: NodeId,
    },
    /// This leader has a quorum, and its cluster has the key in question.
    Serves {
        leader: NodeId,
        cluster: ClusterId,
    },
    NoLeader,
    CaughtUp,
    Committed {
        entry: Arc<Entry>,
        at_us: u64,
    },
    Overwritten {
        entry: Arc<Entry>,
    },
    Uncommitted {
        entry: Arc<Entry>,
    },
    /// The question is about one moment, so nothing is left to wait for.
    Described,
}

impl Verdict {
    /// Whether the subject is still held up at the end of the answer.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        matches!(self, Self::Unfinished | Self::Unwritable | Self::Uncommitted { .. })
    }

    /// The entry that it is about. In another run, the same index and term can have another content.
    #[must_use]
    pub const fn entry(&self) -> Option<&Arc<Entry>> {
        match self {
            Self::Committed { entry, .. } | Self::Overwritten { entry } | Self::Uncommitted { entry } => {
                Some(entry)
            }
            _ => None,
        }
    }
}
