//! The elections of a run. A candidate has only the votes that have reached it.

use recraft_explain::account::Account;
use recraft_explain::claims::Claim;
use recraft_explain::doing::Joint;
use recraft_explain::waiting::tallies;
use recraft_explain::words::reconfiguration::config_letter;
use recraft_protocol::config::Stage;
use recraft_protocol::node::Role;
use recraft_protocol::types::NodeSet;

use crate::facts::{ClusterFacts, NodeFacts, SceneFacts, Standing};
use crate::subject::{Election, Seeker};
use crate::view::View;

pub(super) fn all(facts: &SceneFacts, view: &View) -> Vec<Election> {
    // The chances on the board are a count of their own.
    if view.asks || view.board.is_some_and(|board| board.chances) {
        return Vec::new();
    }
    let mut elections: Vec<Election> = facts.nodes.iter().filter_map(of_candidate).collect();
    for cluster in &facts.clusters {
        if view.has_headline {
            elections.extend(of_leader(facts, cluster));
        }
        if elections.iter().all(|election| election.cluster != cluster.id) {
            elections.extend(in_joint_consensus(facts, cluster).or_else(|| in_split(facts, cluster)));
        }
    }
    elections
}

pub(super) fn of_candidate(node: &NodeFacts) -> Option<Election> {
    let Standing::Candidate { votes, quorum } = &node.standing else { return None };
    let is_pre_vote = matches!(node.node?.role(), Role::PreCandidate { .. });
    Some(Election {
        cluster: node.cluster?,
        seeker: Seeker::Candidate { node: node.id, is_pre_vote },
        tallies: tallies(quorum, votes),
    })
}

/// The quorum that the account of a cluster counts for its leader.
fn of_leader(facts: &SceneFacts, cluster: &ClusterFacts) -> Option<Election> {
    let leader = cluster.leader?;
    Account::of(facts.world, cluster.id).claims.into_iter().find_map(|claim| {
        let (seeker, need, have) = match claim {
            Claim::Confirmations { entry, need, confirmed, .. } => {
                let letter = entry.config().and_then(config_letter);
                (Seeker::Commit { index: entry.id.index, letter }, need, confirmed)
            }
            Claim::Up { need, up } => (Seeker::Up, need, up),
            Claim::Reach { node, need, reached, .. } if node == leader => (Seeker::Reach, need, reached),
            _ => return None,
        };
        Some(Election { cluster: cluster.id, seeker, tallies: tallies(&need.quorum, &have) })
    })
}

/// What a new leader needs in the joint phase of a split.
fn in_split(facts: &SceneFacts, cluster: &ClusterFacts) -> Option<Election> {
    let joint = Joint::of(facts, cluster)?;
    let seeker = if joint.is_known { Seeker::NewLeader } else { Seeker::CandidateWithPlan };
    Some(Election { cluster: cluster.id, seeker, tallies: joint.tallies })
}

/// What a new leader needs in Raft's joint consensus, as soon as all running nodes know of it.
fn in_joint_consensus(facts: &SceneFacts, cluster: &ClusterFacts) -> Option<Election> {
    let stage = &cluster.configuration.stage;
    if !matches!(stage, Stage::Joint { .. }) {
        return None;
    }
    let mut running = cluster.nodes.iter().filter_map(|node| facts.node(node)?.node).peekable();
    let tallies = tallies(&running.peek()?.election_quorum(), &NodeSet::new());
    if running.any(|node| node.configuration().stage != *stage) {
        return None;
    }
    Some(Election { cluster: cluster.id, seeker: Seeker::NewLeader, tallies })
}
