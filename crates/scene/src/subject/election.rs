//! What is known about the votes of a candidate.

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_telling::waiting::Tally;

/// The votes of one candidate in its own term, or those that a new leader needs in a joint phase.
pub(crate) struct Election {
    pub cluster: ClusterId,
    pub seeker: Seeker,
    /// One for each majority that is needed. Without a candidate, no votes are given.
    pub tallies: Vec<Tally>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Seeker {
    Candidate {
        node: NodeId,
        is_pre_vote: bool,
    },
    /// Any node that wants to become leader.
    NewLeader,
    /// Only a node that has `C_joint`. Some running nodes lack it, and still follow the old rule.
    CandidateWithPlan,
}

impl Election {
    pub(crate) const fn candidate(&self) -> Option<NodeId> {
        match self.seeker {
            Seeker::Candidate { node, .. } => Some(node),
            Seeker::NewLeader | Seeker::CandidateWithPlan => None,
        }
    }

    /// The nodes whose votes count.
    pub(crate) fn given(&self) -> NodeSet {
        self.tallies.iter().flat_map(|tally| tally.have.iter()).collect()
    }
}
