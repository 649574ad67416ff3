//! What is true about a cluster.

use recraft_explain::facts::Facts;
use recraft_explain::words::lists::{self};
use recraft_i18n::{NodeNames, t};
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::world::World;

use crate::model::ClusterFact;
use crate::write;

use super::chance::{survival, why_it_survives};
use super::past::Past;
use super::{Met, Scope, equal, includes, leader, the_node, view};

pub(super) fn check_cluster(world: &World, names: Scope<'_>, cluster: ClusterId, fact: &ClusterFact) -> Met {
    if *fact == ClusterFact::HasEnded {
        let ended = world.lineage().has_ended(cluster);
        return if ended { Ok(()) } else { Err(t!("{cluster} has not ended", cluster)) };
    }
    let view = view(world, cluster)?;
    let config = &view.configuration;
    match fact {
        ClusterFact::HasLeader => leader(world, cluster).map(|_| ()),
        ClusterFact::OtherLeader(who) => {
            let not = the_node(world, names, who)?;
            if leader(world, cluster)? != not {
                return Ok(());
            }
            Err(t!("{leader} is still the leader of {cluster}", leader = world.names().of(not), cluster))
        }
        ClusterFact::NoLeader => view.leader.map_or(Ok(()), |leader| {
            Err(t!("{leader} is the leader of {cluster}", leader = world.names().of(leader), cluster))
        }),
        ClusterFact::TwoLeaders => {
            let leads = |node: &NodeId| {
                world.server(*node).is_some_and(|one| one.is_up() && one.node_or_disk().is_leader())
            };
            match view.nodes.iter().filter(leads).count() {
                0 | 1 => Err(t!("{cluster} does not have two leaders", cluster)),
                _ => Ok(()),
            }
        }
        ClusterFact::CanCommit(expected) => {
            let can = Facts::of(world).cluster_can_commit(cluster);
            equal(&can, expected, |can| {
                if *can {
                    t!("{cluster} can commit entries", cluster)
                } else {
                    t!("{cluster} cannot commit any entry", cluster)
                }
            })
        }
        ClusterFact::Survives(crashes) => {
            let survival = survival(world, cluster);
            if survival.crashes().is_some_and(|survived| crashes.includes(&survived)) {
                return Ok(());
            }
            Err(why_it_survives(cluster, &survival, world.names()))
        }
        ClusterFact::Members(members) => equal(&config.members, members, |found| {
            t!("the members of {cluster} are {found}", cluster, found = world.names().list(found))
        }),
        ClusterFact::Learners(learners) => equal(&config.learners, learners, |found| {
            t!("the learners of {cluster} are {found}", cluster, found = write::set(found))
        }),
        ClusterFact::Epoch(epoch) => {
            includes(&view.epoch, epoch, |found| t!("{cluster} is in epoch {found}", cluster, found))
        }
        ClusterFact::Quorum(quorum) => {
            equal(&config.quorum, quorum, |found| t!("{cluster} has a quorum of {found}", cluster, found))
        }
        ClusterFact::Keys(ranges) => equal(&config.ranges, ranges, |found| {
            t!("{cluster} owns {found}", cluster, found = lists::ranges(found))
        }),
        ClusterFact::Stage(stage) => equal(&config.stage.name().to_owned(), stage, |found| {
            t!("the stage of {cluster} is `{found}`", cluster, found)
        }),
        ClusterFact::LogsAgree => {
            let mut nodes = view.nodes.iter().filter_map(|node| world.server(node)?.node());
            let first = nodes.next().ok_or_else(|| t!("every node of {cluster} is down", cluster))?;
            nodes.try_for_each(|other| check_agreement(first, other, world.names()))
        }
        ClusterFact::LogsCanOccur(expected) => {
            let past = Past::of(world, cluster);
            if past.can_occur == Some(*expected) { Ok(()) } else { Err(past.account) }
        }
        ClusterFact::HasEnded => Ok(()),
    }
}

/// Checks whether two logs end with the same entry, and have the same entries before it. Entries that one of
/// them has replaced by a snapshot are not compared.
pub(super) fn check_agreement(one: &Node, other: &Node, node_names: &NodeNames) -> Met {
    let (log, other_log) = (one.log(), other.log());
    let from = log.base().index.max(other_log.base().index);
    let has_same_end = log.last() == other_log.last() && log.id(from) == other_log.id(from);
    let last = log.last().index;
    if has_same_end && log.slice(from + 1, last).eq(other_log.slice(from + 1, last)) {
        return Ok(());
    }
    Err(t!(
        "{id}'s log is `{log}`, {other}'s `{log_2}`",
        id = node_names.of(one.id()),
        log = write::log(log),
        other = node_names.of(other.id()),
        log_2 = write::log(other_log)
    ))
}
