//! What is known about the votes of a candidate.

use recraft_explain::waiting::Tally;
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet};

/// The votes of one candidate in its own term, those that a new leader needs in a joint phase, or the quorum of a leader.
pub struct Election {
    pub cluster: ClusterId,
    pub seeker: Seeker,
    /// One for each majority that is needed.
    pub tallies: Vec<Tally>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seeker {
    Candidate {
        node: NodeId,
        is_pre_vote: bool,
    },
    /// Any node that wants to become leader.
    NewLeader,
    /// Only a node that has `C_joint`. Some running nodes lack it, and still follow the old rule.
    CandidateWithPlan,
    /// The leader, which collects confirmations of the entry at `index`. A step of a split or a merge has a `letter`.
    Commit {
        index: Index,
        letter: Option<&'static str>,
    },
    /// The leader, for which too few voters are up.
    Up,
    /// The leader, which reaches too few voters.
    Reach,
}

impl Election {
    pub(crate) const fn candidate(&self) -> Option<NodeId> {
        match self.seeker {
            Seeker::Candidate { node, .. } => Some(node),
            _ => None,
        }
    }

    pub(crate) const fn is_of_leader(&self) -> bool {
        matches!(self.seeker, Seeker::Commit { .. } | Seeker::Up | Seeker::Reach)
    }

    /// The nodes whose votes count.
    pub(crate) fn given(&self) -> NodeSet {
        self.tallies.iter().flat_map(|tally| tally.have.iter()).collect()
    }
}
