//! Start states: the election of a leader that a scenario starts with, and states that no cluster can reach.

use recraft_protocol::quorum::majority;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::{NodeId, NodeSet, Term};
use recraft_sim::setup::Setup;
use recraft_sim::stage::{NodeStage, elect};
use recraft_words::t;

/// Gives each leader its votes. Nodes that are not in `with_term` enter the term of their leader.
pub(crate) fn elect_leaders(setup: &mut Setup, with_term: &NodeSet) {
    for cluster in &setup.clusters {
        let staged = || cluster.members.iter().filter_map(|node| Some((node, setup.stage.get(&node)?)));
        let Some((leader, own)) = staged().find(|(_, node)| node.leads) else { continue };
        let term = least_term(&staged().map(|(_, node)| node).collect::<Vec<_>>(), Some(own));
        if !with_term.contains(leader)
            && let Some(own) = setup.stage.get_mut(&leader)
        {
            own.term = term;
        }
        elect(leader, &cluster.members, with_term, &mut setup.stage);
    }
}

/// The highest term of the logs, or the next one if the leader lacks some of its entries.
pub(crate) fn least_term(nodes: &[&NodeStage], leader: Option<&NodeStage>) -> Term {
    let (highest, length) =
        nodes.iter().map(|node| (last_term(node), node.log.len())).max().unwrap_or_default();
    let has_all =
        |leader: &NodeStage| highest > 0 && (last_term(leader), leader.log.len()) == (highest, length);
    if leader.is_none_or(has_all) { highest } else { highest.saturating_add(1) }
}

/// The members of a cluster with their start states.
type Members<'a> = [(NodeId, &'a NodeStage)];

/// Why the start state cannot exist, with the node that shows it. From such a state, correct rules can violate safety.
pub(crate) fn impossible(setup: &Setup) -> Vec<(NodeId, String)> {
    let empty = NodeStage::default();
    let mut found = Vec::new();
    for cluster in &setup.clusters {
        let members = cluster.members.iter().map(|node| (node, setup.stage.get(&node).unwrap_or(&empty)));
        let members: Vec<_> = members.collect();
        found.extend([second_leader, lost_commit, two_beginnings].iter().filter_map(|look| look(&members)));
    }
    found
}

/// Whether a majority has logs that are not ahead of the candidate's, and `is_free` to vote.
fn can_win(members: &Members<'_>, candidate: &NodeStage, is_free: impl Fn(&NodeStage) -> bool) -> bool {
    let rank = |node: &NodeStage| (node.log.last().map(|entry| entry.term), node.log.len());
    let voters = members.iter().filter(|(_, voter)| rank(voter) <= rank(candidate) && is_free(voter));
    voters.count() >= majority(members.len())
}

/// A term with entries has had its leader. So no node may be able to win it.
fn second_leader(members: &Members<'_>) -> Option<(NodeId, String)> {
    let terms: SmallSet<Term> =
        members.iter().flat_map(|(_, node)| &node.log).map(|entry| entry.term).collect();
    let highest = *terms.iter().max()?;
    members.iter().find_map(|&(node, candidate)| {
        let is_open = |term: &Term| {
            let is_free =
                |voter: &NodeStage| voter.term < *term || (voter.term == *term && voter.vote.is_none_or(|vote| vote == node));
            candidate.term < *term && can_win(members, candidate, is_free)
        };
        let term = terms.iter().copied().find(is_open)?;
        let what = t!(
            "{node} can become a second leader of term {term}, which already has entries. Let all nodes start in term {highest}",
            node,
            term,
            highest
        );
        Some((node, what))
    })
}

/// Each node that can win an election must have the committed entries.
fn lost_commit(members: &Members<'_>) -> Option<(NodeId, String)> {
    let &(knower, ahead) = members.iter().max_by_key(|(_, node)| node.commit)?;
    let committed = ahead.log.get(..usize::try_from(ahead.commit).ok()?)?;
    let lacks = |node: &NodeStage| !node.log.starts_with(committed) && can_win(members, node, |_| true);
    let index = ahead.commit;
    if let Some((node, _)) = members.iter().find(|(_, node)| lacks(node)) {
        return Some((
            knower,
            t!("entry {index} cannot be committed: {node} can win without it", index, node),
        ));
    }
    let term = committed.last()?.term;
    // With an even number of nodes, half of them are too few to win, and too few to commit.
    if members.iter().filter(|(_, node)| node.log.starts_with(committed)).count() < majority(members.len()) {
        return Some((knower, t!("entry {index} cannot be committed: no majority has it", index)));
    }
    let (node, _) =
        members.iter().find(|(_, node)| !node.log.starts_with(committed) && last_term(node) > term)?;
    let is_proven = members
        .iter()
        .any(|(_, node)| node.log.starts_with(committed) && proves(members, node, committed.len()));
    let why = t!(
        "entry {index} cannot be committed: {node} lacks it, but has an entry of a later term",
        index,
        node
    );
    (!is_proven).then_some((knower, why))
}

fn last_term(node: &NodeStage) -> Term {
    node.log.last().map_or(0, |entry| entry.term)
}

/// Whether a leader can have committed the first `length` entries of this log, with one of them or with a later one. A
/// majority has that entry, and so has each log with a later term (§5.4.2 of the Raft paper).
fn proves(members: &Members<'_>, holder: &NodeStage, length: usize) -> bool {
    holder.log.iter().enumerate().skip(length - 1).any(|(place, entry)| {
        let has = |node: &NodeStage| node.log.get(place).is_some_and(|own| own.term == entry.term);
        members.iter().filter(|(_, node)| has(node)).count() >= majority(members.len())
            && members.iter().all(|(_, node)| has(node) || last_term(node) <= entry.term)
    })
}

/// The only leader of a term has appended its first entry at one index.
fn two_beginnings(members: &Members<'_>) -> Option<(NodeId, String)> {
    let mut beginnings = Table::new();
    for &(node, stage) in members {
        let firsts = (1usize..)
            .zip(&stage.log)
            .filter(|&(index, entry)| index == 1 || stage.log[index - 2].term != entry.term);
        for (index, entry) in firsts {
            let (other, first) = *beginnings.or_insert_with(entry.term, || (node, index));
            if first != index {
                let what = t!(
                    "term {term} starts at index {first} on {other}, but at index {index} on {node}",
                    term = entry.term,
                    first,
                    other,
                    index,
                    node
                );
                return Some((node, what));
            }
        }
    }
    None
}
