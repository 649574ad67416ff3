//! What can still happen to a node or an entry, and why.

use recraft_explain::chances::{self, Prospect, Reserve};
use recraft_explain::crashes::{COMBINATIONS_MAX, Survival};
use recraft_explain::facts::Facts;
use recraft_explain::words::lists::{all_of, sentence};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{ClusterId, LogId, NodeId};
use recraft_sim::edition::LabCorrection;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::model::{ClusterFact, Condition, EntryOf, Names, NodeFact, Pool};

use super::node::describe_role;
use super::past::Past;
use super::{Met, Scope, includes, the_node, the_nodes};

/// The node whose votes explain whether a group can elect a leader. If possible, it is the leader or a candidate in the picture.
/// In a group that cannot, it has the most votes, because only then does its defeat explain that of the others.
fn best_example(chances: impl Iterator<Item = Prospect>, shown: &World) -> Option<Prospect> {
    chances.max_by_key(|chance| {
        let node = shown.server(chance.candidate).and_then(Server::node);
        let has_won = chance.wins() && node.is_some_and(Node::is_leader);
        let is_candidate = node.is_some_and(|node| matches!(node.role(), Role::Candidate { .. }));
        (has_won, chance.wins(), chance.counted(), is_candidate)
    })
}

fn conflict(entries: u64, node: NodeId, with: NodeId, node_names: &NodeNames) -> String {
    if entries == 0 {
        return t!(
            "no entry of {node} conflicts with the log of {with}",
            node = node_names.of(node),
            with = node_names.of(with)
        );
    }
    tn!(
        entries,
        "{node} has {count} entry that conflicts with the log of {with}",
        "{node} has {count} entries that conflict with the log of {with}",
        node = node_names.of(node),
        with = node_names.of(with)
    )
}

/// How many more crashes the cluster survives, as the edition of the run counts them.
pub(super) fn survival(world: &World, cluster: ClusterId) -> Survival {
    let facts = Facts::of(world);
    if !world.has(LabCorrection::SurvivalCountsCutsAndPauses) {
        return facts.reserve(cluster).map_or(Survival::AllDown, Survival::Counted);
    }
    facts.survival(cluster)
}

/// Why a cluster survives this number of crashes, and no more.
pub(super) fn why_it_survives(cluster: ClusterId, survival: &Survival, names: &NodeNames) -> String {
    match survival {
        Survival::AllDown => t!("every node of {cluster} is down", cluster),
        Survival::Stopped => t!("{cluster} cannot commit any entry", cluster),
        Survival::Counted(Reserve { running, of, need }) => {
            t!(
                "{running} of {all} members are running and connected, and {need} are needed",
                running,
                all = of,
                need
            )
        }
        Survival::StoppedBy(nodes) => t!(
            "some links are cut, so {cluster} cannot commit without {nodes}",
            cluster,
            nodes = all_of(names.each(nodes.iter()))
        ),
        Survival::Unknown => t!(
            "the cut links of {cluster} allow more than {limit} different combinations of crashes; cut fewer links, or use a partition",
            cluster,
            limit = COMBINATIONS_MAX
        ),
    }
}

/// The votes that a node would get, as a sentence.
fn account_of(node: NodeId, chance: Option<Prospect>, node_names: &NodeNames) -> String {
    chance.map_or_else(
        || t!("{node} cannot start an election", node = node_names.of(node)),
        |chance| chance.account(node_names),
    )
}

/// The node whose log a scenario names, and the id of the entry.
pub(super) fn the_entry(world: &World, names: Scope<'_>, entry: &EntryOf) -> Result<(NodeId, LogId), String> {
    let id = the_node(world, names, &entry.node)?;
    let log = world
        .server(id)
        .ok_or_else(|| t!("there is no {id}", id = world.names().of(id)))?
        .node_or_disk()
        .log();
    let index = entry.index.unwrap_or(log.last().index);
    match log.id(index) {
        Some(found) if index > 0 => Ok((id, found)),
        _ => Err(t!("{id} has no entry {index}", id = world.names().of(id), index)),
    }
}

pub(super) fn prospects(
    world: &World,
    names: Scope<'_>,
    entry: &EntryOf,
) -> Result<chances::Prospects, String> {
    let (id, entry) = the_entry(world, names, entry)?;
    Facts::of(world)
        .prospects(id, entry.index)
        .ok_or_else(|| t!("{id} does not belong to any cluster", id = world.names().of(id)))
}

/// Explains whether a condition is met by what the nodes can do now. `it` is the node that a choice is about. `None`
/// if the condition is about something that is easy to see.
pub(crate) fn account(
    world: &World,
    names: &Names,
    it: Option<NodeId>,
    condition: &Condition,
) -> Option<String> {
    account_for(world, Scope { it, ..Scope::of(names) }, condition)
}

pub(super) fn account_for(world: &World, names: Scope<'_>, condition: &Condition) -> Option<String> {
    let node_names = world.names();
    match condition {
        Condition::Not(condition) => account_for(world, names, condition),
        Condition::All(parts) | Condition::Any(parts) => {
            parts.iter().find_map(|part| account_for(world, names, part))
        }
        Condition::Among { nodes: Pool::These(group), of_it, .. }
            if matches!(&**of_it, Condition::Node { fact: NodeFact::CanWin, .. }) =>
        {
            let facts = Facts::of(world);
            let chances =
                the_nodes(world, names, group).ok()?.into_iter().filter_map(|node| facts.chance(node));
            best_example(chances, names.shown.unwrap_or(world)).map(|chance| chance.account(node_names))
        }
        Condition::Node { node, fact } => {
            let id = the_node(world, names, node).ok()?;
            let log = |node: NodeId| Some(world.server(node)?.node_or_disk().log());
            match fact {
                NodeFact::CanWin | NodeFact::CanGet(_) => {
                    Some(sentence(&account_of(id, Facts::of(world).chance(id), node_names), node_names))
                }
                NodeFact::CanCommit => {
                    let facts = Facts::of(world);
                    let Some(found) = facts.reach_of(id) else {
                        return Some(sentence(&describe_role(world.server(id)?, node_names), node_names));
                    };
                    Some(t!(
                        "{node} is a leader. It reaches {running} of {all} members, and needs {need}.",
                        node = node_names.of(id),
                        running = found.running,
                        all = found.of,
                        need = found.need
                    ))
                }
                NodeFact::Conflicts(with, _) => {
                    let with = the_node(world, names, with).ok()?;
                    Some(sentence(
                        &conflict(chances::conflicts(log(id)?, log(with)?), id, with, node_names),
                        node_names,
                    ))
                }
                _ => None,
            }
        }
        Condition::Cluster { cluster, fact: ClusterFact::Survives(_) } => {
            Some(sentence(&why_it_survives(*cluster, &survival(world, *cluster), node_names), node_names))
        }
        Condition::Cluster { cluster, fact: ClusterFact::LogsCanOccur(_) } => {
            Some(Past::of(world, *cluster).account)
        }
        Condition::Entry { entry, .. } => {
            prospects(world, names, entry).ok().map(|prospects| prospects.account(node_names))
        }
        _ => None,
    }
}

/// Checks what could happen next to a node.
pub(super) fn check_chance(world: &World, names: Scope<'_>, server: &Server, fact: &NodeFact) -> Met {
    let id = server.id();
    let node = server.node_or_disk();
    match fact {
        NodeFact::CanWin => match Facts::of(world).chance(id) {
            Some(chance) if chance.wins() => Ok(()),
            chance => Err(account_of(id, chance, world.names())),
        },
        NodeFact::CanGet(votes) => {
            let chance = Facts::of(world).chance(id);
            let counted = chance.as_ref().map_or(0, Prospect::counted);
            includes(&counted, votes, |_| account_of(id, chance.clone(), world.names()))
        }
        NodeFact::CanCommit if world.can_commit(id) => Ok(()),
        NodeFact::CanCommit if world.is_paused(id) => Err(t!("{id} is paused", id = world.names().of(id))),
        NodeFact::CanCommit if server.is_up() && node.is_leader() => {
            Err(t!("{id} is a leader, but does not reach enough nodes", id = world.names().of(id)))
        }
        NodeFact::Has(entry) => {
            let (of, entry) = the_entry(world, names, entry)?;
            if chances::has(node.log(), entry) {
                Ok(())
            } else {
                Err(t!(
                    "{id} does not have this entry of {of}",
                    id = world.names().of(id),
                    of = world.names().of(of)
                ))
            }
        }
        NodeFact::Conflicts(with, entries) => {
            let with = the_node(world, names, with)?;
            let leader =
                world.server(with).ok_or_else(|| t!("there is no {with}", with = world.names().of(with)))?;
            let found = chances::conflicts(node.log(), leader.node_or_disk().log());
            includes(&found, entries, |found| conflict(*found, id, with, world.names()))
        }
        NodeFact::NeedsSnapshot(from) => {
            let from = the_node(world, names, from)?;
            let base = world.server(from).map_or_default(|server| server.node_or_disk().log().base());
            if chances::has(node.log(), base) {
                Err(t!(
                    "{id} has every entry that {from} has replaced by a snapshot",
                    id = world.names().of(id),
                    from = world.names().of(from)
                ))
            } else {
                Ok(())
            }
        }
        NodeFact::Reaches(other) => {
            let other = the_node(world, names, other)?;
            let runs = |node: NodeId| world.server(node).is_some_and(Server::is_up);
            if runs(id) && runs(other) && Facts::of(world).are_connected(id, other) {
                Ok(())
            } else {
                Err(t!(
                    "{id} does not reach {other}",
                    id = world.names().of(id),
                    other = world.names().of(other)
                ))
            }
        }
        _ => Err(describe_role(server, world.names())),
    }
}
