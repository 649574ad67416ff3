//! What an inquiry can say, as data. The words are made from nothing else.

use std::sync::Arc;

use recraft_protocol::log::Entry;
use recraft_protocol::message::VoteRefusal;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, NodeId, NodeSet};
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
    },
    /// A reconfiguration waits for this phase of a cluster. `quorum` is what its leader needs to commit.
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
    Commits {
        node: NodeId,
    },
    /// These nodes have deleted the entry, to take the entries of a leader.
    Overwritten {
        nodes: NodeSet,
        leader: Option<NodeId>,
    },
    /// What the headline would say at this moment.
    Topic(Topic),
    Claim(Claim),
}

/// How an attempt of a client goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The node is down when the request arrives.
    Down,
    /// The node crashes before it responds.
    Crash,
    /// The request or its response is lost.
    Lost,
    /// The node appends the request, but does not commit it.
    Uncommitted,
    /// The node has appended the request, and has no quorum.
    NoQuorum,
    /// No response arrives, and no event says why.
    Silence,
    NoLeaderKnown,
    /// The node names another node or cluster.
    Redirected,
    Merging,
    /// The last node carries the request out. Those before it have redirected the client.
    Served,
    /// The three parts of `Served`, for a request that has had no trouble.
    Arrival,
    Commit,
    Response,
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
    Took {
        us: u64,
    },
    Aborted,
    Dropped,
    Unfinished,
    /// The request or the entry does not exist in this run.
    Missing,
    Leads {
        leader: NodeId,
    },
    NoLeader,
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
    OutageOf {
        us: u64,
    },
    OngoingOutage,
}

impl Verdict {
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
