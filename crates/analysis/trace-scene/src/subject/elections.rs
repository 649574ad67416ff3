//! The elections of a log. A candidate has the votes that the log shows for it in its term.

use recraft_explain::waiting::Tally;
use recraft_protocol::quorum::majority;
use recraft_protocol::types::NodeSet;
use recraft_scene::subject::{Election, Seeker};

use super::{LogSource, NodeState, Vote, id, log};

pub(super) fn all(source: &LogSource) -> Vec<Election> {
    source.states().filter_map(|(node, state)| of_candidate(source, node, state)).collect()
}

fn of_candidate(source: &LogSource, candidate: log::Node, state: &NodeState) -> Option<Election> {
    // A log does not tell the answers to a Pre-Vote.
    if state.role != Some(log::Role::Candidate) || state.up == Some(false) {
        return None;
    }
    let cluster = source.home(candidate)?;
    let has_voted = |other: &NodeState| other.term == state.term && other.vote == Some(Vote::For(candidate));
    let votes: NodeSet =
        source.states().filter(|(_, other)| has_voted(other)).map(|(node, _)| id(node)).collect();
    let tally = |of: NodeSet, need: Option<usize>| Tally {
        have: votes.intersection(&of),
        need: need.unwrap_or(majority(of.len())),
        of,
    };
    let set = |nodes: &[log::Node]| nodes.iter().copied().map(id).collect::<NodeSet>();
    let mut tallies = Vec::new();
    if let Some(config) = &state.config {
        if !config.outgoing.is_empty() {
            tallies.push(tally(set(&config.outgoing), None));
        }
        tallies.push(tally(set(&config.voters), config.quorum));
    } else {
        // Without its configuration, all nodes of its cluster count as voters.
        let members =
            source.states().map(|(node, _)| node).filter(|node| source.home(*node) == Some(cluster));
        tallies.push(tally(members.map(id).collect(), None));
    }
    Some(Election { cluster, seeker: Seeker::Candidate { node: id(candidate), is_pre_vote: false }, tallies })
}
