//! The nodes of a run, with their data and their logs.

use recraft_explain::data::Held;
use recraft_explain::membership::Membership;
use recraft_lesson::Cue;
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::keys::Key;
use recraft_protocol::log::Payload;
use recraft_protocol::node as protocol;
use recraft_protocol::settings::Reads;
use recraft_protocol::types::{ClusterId, Index, NodeId};

use crate::face::CellFace;
use crate::facts::{NodeFacts, SceneFacts, Standing};
use crate::short_names::ShortNames;
use crate::subject::{Entry, Log, Node, Origin, Role};
use crate::thing::{Presence, Thing};

pub(super) fn all<'a>(facts: &'a SceneFacts<'a>, membership: &Membership, cue: &Cue) -> Vec<Node<'a>> {
    let names = ShortNames::usual(facts.names);
    facts.nodes.iter().map(|one| node(facts, one, membership, &names, cue)).collect()
}

fn node<'a>(
    facts: &'a SceneFacts<'a>,
    node: &'a NodeFacts<'a>,
    membership: &Membership,
    names: &ShortNames,
    cue: &Cue,
) -> Node<'a> {
    let held = facts.held(node, &facts.asked);
    let mut things: Vec<Thing> =
        held.iter().map(|(key, held)| Thing::held(facts.requests, key, held)).collect();
    // To a beginner, hollow values would look as if the crash had emptied them.
    if cue.is_sparing && has_forgotten_commits(facts, node) {
        for thing in things.iter_mut().filter(|thing| thing.presence == Presence::Open) {
            thing.presence = Presence::Saved;
        }
    }
    // The timer of a learner does not start an election.
    let can_time_out =
        !node.is_learner && matches!(node.standing, Standing::Follower { .. } | Standing::Candidate { .. });
    let has_lease =
        |node: &protocol::Node| node.settings().extensions.reads == Reads::Lease && node.has_lease();
    Node {
        id: node.id,
        name: names.of(node.id),
        role: role(node),
        cluster: node.cluster,
        member_of: membership.get(&node.id).copied(),
        is_removed: membership.get(&node.id).is_none() && facts.was_removed(node.id),
        epoch: node.at.epoch,
        term: Some(node.at.term.into()),
        follows: follows(facts, node),
        log: Some(log(facts, node)),
        things,
        more_things: facts.held_besides(node, &facts.asked, &held),
        timer: if can_time_out { node.timer } else { None },
        parts: parts(facts, node, &held),
        is_learner: node.is_learner,
        has_lease: node.node.is_some_and(has_lease),
        is_pulling: node.pulling,
        is_paused: node.paused,
        is_stopped: node.stopped,
        is_alarmed: facts.alarmed.contains(node.id),
        is_in_focus: false,
    }
}

/// Whether the whole log of a node is committed, but it knows nothing of this, and has no leader that could tell it.
fn has_forgotten_commits(facts: &SceneFacts, node: &NodeFacts) -> bool {
    let Some(cluster) = node.cluster else { return false };
    let is_alone = matches!(node.standing, Standing::Follower { leader: None } | Standing::Candidate { .. });
    let last = node.log.last();
    is_alone
        && node.commit == node.log.base().index
        && last.index <= facts.committed_up_to(cluster)
        && !facts.is_outvoted(cluster, last)
}

fn role(node: &NodeFacts) -> Role {
    match &node.standing {
        Standing::Follower { .. } | Standing::Spare if node.is_learner => Role::Learner,
        Standing::Follower { .. } => Role::Follower,
        Standing::Leader => Role::Leader,
        Standing::Down => Role::Down,
        Standing::Spare => Role::Spare,
        Standing::Candidate { .. } => {
            let own = node.node.map(protocol::Node::role);
            let is_pre_vote = matches!(own, Some(protocol::Role::PreCandidate { .. }));
            Role::Candidate { is_pre_vote }
        }
    }
}

fn follows(facts: &SceneFacts, node: &NodeFacts) -> Option<NodeId> {
    let Standing::Follower { leader: Some(leader) } = node.standing else { return None };
    let leader = facts.node(leader)?;
    let leads_it = leader.standing == Standing::Leader && leader.cluster == Some(node.cluster?);
    leads_it.then_some(leader.id)
}

/// The clusters whose data a node collects after a merge, each with whether the node has its data. They say nothing new if
/// the node shows a key of each.
fn parts(facts: &SceneFacts, node: &NodeFacts, held: &[(&Key, Held)]) -> Vec<(ClusterId, bool)> {
    let Some(decision) = &node.disk.exchange else { return Vec::new() };
    let collects = node.parts.is_some_and(|(held, of)| held < of);
    let is_shown =
        |id| facts.lineage.get(id).is_some_and(|old| held.iter().any(|(key, _)| old.ranges.contains(key)));
    if !collects || decision.participants.iter().all(|part| is_shown(part.cluster)) {
        return Vec::new();
    }
    let has = |id| {
        let own = node.disk.passed.get(&id).is_some_and(|passed| !passed.released);
        own || node.disk.parts.contains_key(&id)
    };
    decision.participants.iter().map(|part| (part.cluster, has(part.cluster))).collect()
}

fn log<'a>(facts: &'a SceneFacts<'a>, node: &'a NodeFacts<'a>) -> Log<'a> {
    Log {
        last: node.log.last().index,
        snapshot: node.log.base().index,
        commit: node.commit,
        entry: Box::new(move |index| entry(facts, node, index)),
    }
}

fn entry<'a>(facts: &SceneFacts<'a>, node: &NodeFacts<'a>, index: Index) -> Option<Entry> {
    let cluster = node.cluster?;
    let entry = facts.entry(node, index)?;
    let key =
        if let Payload::Command(command) = &entry.payload { Some(command.operation.key()) } else { None };
    // The values of a load change too fast to read, and would hide the few that the reader follows.
    let is_load = facts.is_of_load(entry);
    let is_own = |key: &Key| node.node.is_none_or(|node| node.machine().ranges.contains(key));
    Some(Entry {
        origin: Some(Origin { cluster: facts.owner(cluster, entry.id.at.epoch), term: entry.id.at.term }),
        ends_epoch: entry.ends_epoch(),
        decides_merge: matches!(entry.config(), Some(ConfigEntry::MergeNew(_))),
        face: Some(if is_load {
            CellFace::Dot
        } else {
            CellFace::of(entry, facts.requests, facts.has_only_terms)
        }),
        is_outvoted: facts.is_outvoted(cluster, entry.id),
        is_foreign: !is_load && key.is_some_and(|key| !is_own(key)),
    })
}
