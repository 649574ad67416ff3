//! Split votes: a term with several candidates of which none gets enough votes (Raft §5.2).
//!
//! No single node can report a split vote, because each knows only the votes that it has given or received.
//! So the world counts what the nodes report.

use recraft_protocol::observation::Observation;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, NodeId, NodeSet};
use serde::Serialize;

/// A vote that is split.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SplitVote {
    /// The cluster that has no leader because of it.
    pub cluster: ClusterId,
    pub at: EpochTerm,
    /// The candidates, each with the nodes that have voted for it.
    pub votes: Vec<(NodeId, NodeSet)>,
}

/// The latest election of each cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ballots(Table<ClusterId, Ballot>);

#[derive(Clone, Debug, Default)]
struct Ballot {
    at: EpochTerm,
    candidates: Vec<Candidate>,
    /// Whether the term has a leader, or its vote has been reported as split.
    is_over: bool,
}

#[derive(Clone, Debug)]
struct Candidate {
    node: NodeId,
    quorum: Quorum,
    votes: NodeSet,
}

impl Ballots {
    /// Reads an observation of a node. Returns a split vote as soon as it is certain. This is when no
    /// candidate can win any more, or when the next term starts without a leader. `cluster` is that of the node.
    pub(crate) fn see(
        &mut self,
        cluster: Option<ClusterId>,
        node: NodeId,
        observation: &Observation,
    ) -> Option<SplitVote> {
        match observation {
            Observation::StoodForElection { at, quorum } => {
                let cluster = cluster?;
                let ballot = self.0.or_default(cluster);
                let mut before = None;
                if *at > ballot.at {
                    before = ballot.split(cluster, false);
                    *ballot = Ballot { at: *at, ..Ballot::default() };
                }
                if *at == ballot.at {
                    let votes = NodeSet::from_iter([node]);
                    ballot.candidates.push(Candidate { node, quorum: quorum.clone(), votes });
                }
                before.or_else(|| ballot.split(cluster, true))
            }
            Observation::VoteGranted { to, at } => {
                // A new member votes before it knows its cluster, so the candidate says which election this is.
                let (&cluster, ballot) = self.0.iter_mut().rfind(|(_, ballot)| {
                    ballot.at == *at && ballot.candidates.iter().any(|candidate| candidate.node == *to)
                })?;
                let candidate = ballot.candidates.iter_mut().find(|candidate| candidate.node == *to)?;
                candidate.votes.insert(node);
                ballot.split(cluster, true)
            }
            Observation::BecameLeader { at, .. } => {
                let ballot = self.0.get_mut(&cluster?).filter(|ballot| ballot.at == *at)?;
                ballot.is_over = true;
                None
            }
            _ => None,
        }
    }
}

impl Ballot {
    /// Returns the split vote, if it is new. During the election, nodes that have not voted can still decide
    /// it.
    fn split(&mut self, cluster: ClusterId, goes_on: bool) -> Option<SplitVote> {
        if self.is_over || self.candidates.len() < 2 {
            return None;
        }
        let voted = self.candidates.iter().fold(NodeSet::new(), |voted, one| voted.union(&one.votes));
        let can_win = |candidate: &Candidate| {
            let open = if goes_on { candidate.quorum.voters().without(&voted) } else { NodeSet::new() };
            candidate.quorum.is_met_by(&candidate.votes.union(&open))
        };
        if self.candidates.iter().any(can_win) {
            return None;
        }
        self.is_over = true;
        let votes = self.candidates.iter().map(|candidate| (candidate.node, candidate.votes.clone()));
        Some(SplitVote { cluster, at: self.at, votes: votes.collect() })
    }
}
