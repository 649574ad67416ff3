//! Explains the choices of a practice question by the state of its run: who votes, who refuses, and which count is missing.
//! A lesson has one run, so its author can write this down. A template has another run with each seed.

use recraft_explain::account::Account;
use recraft_explain::chances;
use recraft_explain::diagnosis::Diagnosis;
use recraft_explain::facts::Facts;
use recraft_explain::words::lists::{all_of, quorum, sentence};
use recraft_explain::words::observed;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::quorum::majority;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::event::What;
use recraft_sim::world::World;

use crate::model::{ClusterFact, Condition, Names, NodeFact};

use super::chance::{account_for, the_entry};
use super::{Scope, the_node};

/// One or more sentences for each part of a condition. `it` is the node that a choice is about. `shown` is the state that
/// the reader sees beside them.
pub(crate) fn reasons(
    world: &World,
    shown: &World,
    names: &Names,
    it: Option<NodeId>,
    condition: &Condition,
) -> Vec<String> {
    let scope = Scope { it, shown: Some(shown), ..Scope::of(names) };
    match condition {
        Condition::Not(condition) => reasons(world, shown, names, it, condition),
        Condition::All(parts) | Condition::Any(parts) => {
            parts.iter().flat_map(|part| reasons(world, shown, names, it, part)).collect()
        }
        _ => reason(world, scope, condition)
            .or_else(|| account_for(world, scope, condition))
            .into_iter()
            .collect(),
    }
}

fn reason(world: &World, names: Scope<'_>, condition: &Condition) -> Option<String> {
    match condition {
        Condition::Node { node, fact } => of_node(world, names, the_node(world, names, node).ok()?, fact),
        Condition::Cluster { cluster, fact: ClusterFact::Quorum(_) } => new_quorum(world, *cluster),
        Condition::Cluster { cluster, fact: ClusterFact::CanCommit(_) } => {
            let facts = Facts::of(world);
            let found = facts.reserve(*cluster)?;
            if found.spare().is_some() && !facts.cluster_can_commit(*cluster) {
                // Enough members are running, so their number explains nothing.
                return Some(
                    Account::diagnosed(world, *cluster, &Diagnosis::of(world)).sentences(world.names()),
                );
            }
            Some(tn!(
                found.running,
                "In {cluster}, {count} of {all} members is running, and {need} are needed.",
                "In {cluster}, {count} of {all} members are running, and {need} are needed.",
                cluster,
                all = found.of,
                need = found.need
            ))
        }
        Condition::Merge { cluster, committed: false, .. } => Some(t!(
            "{cluster} has promised to merge. It cannot cancel alone, because the coordinator could decide to merge.",
            cluster
        )),
        _ => None,
    }
}

fn of_node(world: &World, names: Scope<'_>, node: NodeId, fact: &NodeFact) -> Option<String> {
    let node_names = world.names();
    let disk = |node| Some(world.server(node)?.node_or_disk());
    match fact {
        NodeFact::Leads => election(world, node),
        NodeFact::Has(entry) => {
            let (of, entry) = the_entry(world, names, entry).ok()?;
            Some(if chances::has(disk(node)?.log(), entry) {
                t!(
                    "{node} has entry {index} of {of}, so it would keep it.",
                    node = node_names.of(node),
                    index = entry.index,
                    of = node_names.of(of)
                )
            } else {
                t!(
                    "{node} lacks entry {index} of {of}.",
                    node = node_names.of(node),
                    index = entry.index,
                    of = node_names.of(of)
                )
            })
        }
        NodeFact::NeedsSnapshot(from) => {
            let base = disk(the_node(world, names, from).ok()?)?.log().base();
            let (index, term) = (base.index, base.at.term);
            Some(if chances::has(disk(node)?.log(), base) {
                t!(
                    "{node} has entry {index} of term {term}, the last one in the snapshot.",
                    node = node_names.of(node),
                    index,
                    term
                )
            } else {
                t!(
                    "{node} lacks entry {index} of term {term}, which the leader has only in its snapshot.",
                    node = node_names.of(node),
                    index,
                    term
                )
            })
        }
        NodeFact::IsIn(cluster) if world.lineage().has_ended(*cluster) => {
            Some(match disk(node)?.cluster()? {
                own if own == *cluster => t!(
                    "{node} is still in {cluster}, so it does not know how {cluster} ended.",
                    node = node_names.of(node),
                    cluster
                ),
                own => t!(
                    "{node} is in {own}, so it has the last entries of {cluster}.",
                    node = node_names.of(node),
                    own,
                    cluster
                ),
            })
        }
        _ => None,
    }
}

/// The votes and the refusals in the latest election of a node.
fn election(world: &World, candidate: NodeId) -> Option<String> {
    let names = world.names();
    let mut votes = NodeSet::from_iter([candidate]);
    let mut refusals = Vec::new();
    for event in world.events().rev() {
        let What::Observed { node, observation } = &event.what else { continue };
        match observation {
            Observation::VoteGranted { to, .. } if *to == candidate => _ = votes.insert(*node),
            Observation::VoteRefused { to, .. } if *to == candidate => {
                refusals.push(sentence(&observed(*node, observation, names).text, names));
            }
            Observation::StoodForElection { quorum: need, .. } if *node == candidate => {
                let votes = all_of(names.each(votes.iter()));
                let quorum = quorum(need, names);
                refusals.push(t!(
                    "{node} needs {quorum} votes, and gets those of {votes}.",
                    node = names.of(node),
                    quorum,
                    votes
                ));
                refusals.reverse();
                return Some(refusals.join(signs().space));
            }
            _ => {}
        }
    }
    None
}

/// The arithmetic of the quorum while nodes are added.
fn new_quorum(world: &World, cluster: ClusterId) -> Option<String> {
    let leader: &Node = world.server(world.cluster(cluster)?.leader?)?.node()?;
    let old = leader.committed_configuration().quorum;
    let all = leader.configuration().members.len();
    if all <= leader.committed_configuration().members.len() {
        return None;
    }
    let others = all.checked_sub(old)?;
    Some(t!(
        "An old quorum has {old} of the {all} nodes. To share a node with it, a quorum needs {all} − {old} + 1 = {overlap}. It must also be a majority: {majority}. The larger number counts.",
        old,
        all,
        overlap = others + 1,
        majority = majority(all)
    ))
}
