//! What is true about one node.

use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::{Crossing, Observation};
use recraft_protocol::types::NodeId;
use recraft_sim::event::What;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::grammar::names::kebab;
use crate::model::{EntryContent, NodeFact, Pattern};
use crate::write;

use super::chance::check_chance;
use super::cluster::check_agreement;
use super::{Met, Scope, check_key, equal, includes, the_node};

pub(super) fn check_node(world: &World, names: Scope<'_>, server: &Server, fact: &NodeFact) -> Met {
    let node_names = world.names();
    let id = server.id();
    let name = &node_names.of(id);
    let node = server.node_or_disk();
    let role = || Err(describe_role(server, node_names));
    match fact {
        NodeFact::IsUp | NodeFact::IsDown => equal(&server.is_up(), &(*fact == NodeFact::IsUp), |up| {
            if *up { t!("{id} is up", id = name) } else { t!("{id} is down", id = name) }
        }),
        NodeFact::Leads if server.is_up() && node.is_leader() => Ok(()),
        NodeFact::IsCandidate if matches!(node.role(), Role::Candidate { .. }) => Ok(()),
        NodeFact::IsPreCandidate if matches!(node.role(), Role::PreCandidate { .. }) => Ok(()),
        NodeFact::IsLearner if node.cluster().is_some() && node.configuration().learners.contains(id) => {
            Ok(())
        }
        NodeFact::IsSpare if matches!(node.role(), Role::Spare) => Ok(()),
        NodeFact::IsPaused if world.is_paused(id) => Ok(()),
        NodeFact::IsPaused => Err(t!("{id} is not paused", id = name)),
        NodeFact::Follows(whom) => match (node.role(), whom) {
            (Role::Follower { .. }, None) if server.is_up() => Ok(()),
            (Role::Follower { leader }, Some(whom)) if *leader == Some(the_node(world, names, whom)?) => {
                Ok(())
            }
            _ => role(),
        },
        NodeFact::Leads
        | NodeFact::IsCandidate
        | NodeFact::IsPreCandidate
        | NodeFact::IsLearner
        | NodeFact::IsSpare => role(),
        NodeFact::IsIn(cluster) => equal(&node.cluster(), &Some(*cluster), |found| match found {
            Some(found) => t!("{id} is in {found}", id = name, found),
            None => t!("{id} does not belong to any cluster", id = name),
        }),
        NodeFact::Log(patterns) => check_log(node, patterns, node_names),
        NodeFact::LogLike(other) => {
            let other = the_node(world, names, other)?;
            let other =
                world.server(other).ok_or_else(|| t!("there is no {other}", other = node_names.of(other)))?;
            check_agreement(node, other.node_or_disk(), node_names)
        }
        NodeFact::Term(term) => {
            includes(&node.at().term, term, |found| t!("{id} is in term {found}", id = name, found))
        }
        NodeFact::Epoch(epoch) => {
            includes(&node.at().epoch, epoch, |found| t!("{id} is in epoch {found}", id = name, found))
        }
        NodeFact::Vote(whom) => {
            let whom = whom.as_ref().map(|whom| the_node(world, names, whom)).transpose()?;
            equal(&node.voted_for(), &whom, |found| match found {
                Some(found) => t!(
                    "{id} voted for {found} in term {term}",
                    id = name,
                    found = node_names.of(found),
                    term = node.at().term
                ),
                None => {
                    t!("{id} has not voted in term {term}", id = name, term = node.at().term)
                }
            })
        }
        NodeFact::Committed(index) => {
            includes(&node.commit(), index, |found| t!("{id} has committed up to {found}", id = name, found))
        }
        NodeFact::Members(members) => equal(&node.configuration().members, members, |found| {
            t!("{id} has the members {found}", id = name, found = node_names.list(found))
        }),
        NodeFact::Quorum(quorum) => equal(&node.configuration().quorum, quorum, |found| {
            t!("{id} uses a quorum of {found}", id = name, found)
        }),
        NodeFact::Boundaries(many) => equal(&node.durable().passed.len(), many, |found| {
            tn!(*found, "{id} has crossed {count} boundary", "{id} has crossed {count} boundaries", id = name)
        }),
        NodeFact::Crossed(across) => check_crossed(world, id, across),
        NodeFact::Pulls if node.pulling().is_some() => Ok(()),
        NodeFact::Pulls => Err(t!("{id} is not pulling anything", id = name)),
        NodeFact::HasSnapshot if node.log().base().index > 0 => Ok(()),
        NodeFact::HasSnapshot => Err(t!("{id} has its whole log, and no snapshot", id = name)),
        NodeFact::CanWin
        | NodeFact::CanGet(_)
        | NodeFact::CanCommit
        | NodeFact::Has(_)
        | NodeFact::Conflicts(..)
        | NodeFact::NeedsSnapshot(_)
        | NodeFact::Reaches(_) => check_chance(world, names, server, fact),
        NodeFact::Received(snapshots) => includes(&world.snapshots_received(id), snapshots, |found| {
            tn!(
                *found,
                "{id} has received {count} snapshot",
                "{id} has received {count} snapshots",
                id = name
            )
        }),
        NodeFact::LogLength(length) => includes(&node.log().iter().len(), length, |found| {
            tn!(*found, "the log of {id} has {count} entry", "the log of {id} has {count} entries", id = name)
        }),
        NodeFact::Key { key, value } => check_key(node, name, key, value.as_deref()),
        NodeFact::HasDeletedEntries if world.has_deleted_entries(id) => Ok(()),
        NodeFact::HasDeletedEntries => Err(t!("{id} has not deleted any entries", id = name)),
    }
}

pub(crate) fn describe_role(server: &Server, node_names: &NodeNames) -> String {
    let id = server.id();
    let node = server.node_or_disk();
    let term = node.at().term;
    match node.role() {
        _ if !server.is_up() => t!("{id} is down", id = node_names.of(id)),
        Role::Spare => t!("{id} is a spare node", id = node_names.of(id)),
        Role::Follower { leader: Some(leader) } => {
            t!(
                "{id} follows {leader} in term {term}",
                id = node_names.of(id),
                leader = node_names.of(leader),
                term
            )
        }
        Role::Follower { leader: None } => {
            t!("{id} is a follower and knows no leader in term {term}", id = node_names.of(id), term)
        }
        Role::PreCandidate { votes } => {
            t!(
                "{id} is asking for pre-votes in term {term}, and has them from {votes}",
                id = node_names.of(id),
                term,
                votes = node_names.list(votes)
            )
        }
        Role::Candidate { votes, .. } => {
            t!(
                "{id} is a candidate in term {term}, with votes from {votes}",
                id = node_names.of(id),
                term,
                votes = node_names.list(votes)
            )
        }
        Role::Leader(_) => t!("{id} is the leader in term {term}", id = node_names.of(id), term),
    }
}

fn check_log(node: &Node, patterns: &[Pattern], node_names: &NodeNames) -> Met {
    let log = node.log();
    let fits = |(entry, pattern): (&std::sync::Arc<Entry>, &Pattern)| {
        entry.id.at == pattern.at
            && match (&pattern.says, &entry.payload) {
                (None, _)
                | (Some(EntryContent::Noop), Payload::Noop)
                | (Some(EntryContent::Config), Payload::Config(_)) => true,
                (Some(EntryContent::Operation(operation)), Payload::Command(command)) => {
                    *operation == command.operation
                }
                _ => false,
            }
    };
    let met = log.iter().len() == patterns.len() && log.iter().zip(patterns).all(fits);
    if met {
        Ok(())
    } else {
        Err(t!("{id}'s log is `{log}`", id = node_names.of(node.id()), log = write::log(log)))
    }
}

fn check_crossed(world: &World, id: NodeId, expected: &str) -> Met {
    let names = world.names();
    let crossing = world.events().rev().find_map(|event| match &event.what {
        What::Observed { node, observation: Observation::EpochEntered { how, .. } } if *node == id => {
            Some(*how)
        }
        _ => None,
    });
    let crossing = crossing.ok_or_else(|| t!("{id} has not crossed any boundary", id = names.of(id)))?;
    equal(kebab(&crossing).as_str(), expected, |_| match crossing {
        Crossing::Counted => t!("{id} crossed because it counted a quorum itself", id = names.of(id)),
        Crossing::Told(by) => {
            t!("{id} crossed because its leader {by} told it", id = names.of(id), by = names.of(by))
        }
        Crossing::Notified(by) => {
            t!("{id} crossed after a notice from {by}", id = names.of(id), by = names.of(by))
        }
        Crossing::Pulled(from) => {
            t!("{id} crossed after a pull from {from}", id = names.of(id), from = names.of(from))
        }
    })
}
