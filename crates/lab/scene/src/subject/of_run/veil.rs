//! Takes out of the rings what one node cannot know of the others.

use recraft_explain::data::Held;
use recraft_explain::membership::Membership;
use recraft_protocol::config::Stage;
use recraft_protocol::node as protocol;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use crate::facts::SceneFacts;
use crate::subject::{Merge, MergePhase, Node, Role, Subject};
use crate::thing::Thing;

/// Moves each node into the cluster in which the reader's node believes it to be.
pub(super) fn apply_belief(membership: &mut Membership, facts: &SceneFacts, me: &protocol::Node) {
    for node in &facts.nodes {
        if let Some(cluster) = known_cluster(me, node.id) {
            membership.insert(node.id, cluster);
        }
    }
}

/// The nodes in `told` stay as they are.
pub(super) fn draw_over(subject: &mut Subject, facts: &SceneFacts, me: &protocol::Node, told: &NodeSet) {
    for node in &mut subject.nodes {
        if node.id != me.id() && !told.contains(node.id) {
            *node = as_known(node, facts);
        }
        // Only someone outside the nodes can know this, even of the reader's own node.
        node.is_alarmed = false;
    }
    for cluster in &mut subject.clusters {
        cluster.without_quorum.clear();
        cluster.doing = None;
        cluster.quorum.clear();
        cluster.can_forget_split = true;
    }
    subject.cut_links.clear();
    subject.merges = known_merges(me);
}

/// A node that has asked for the reader's vote has said what it is.
pub(super) fn show_as_candidate(subject: &mut Subject, candidate: NodeId) {
    if let Some(node) = subject.nodes.iter_mut().find(|node| node.id == candidate && node.role != Role::Down)
    {
        node.role = Role::Candidate { is_pre_vote: false };
    }
}

/// Another node looks like a plain member of the cluster around it. It keeps the saved data of this cluster:
/// an empty node would seem to have lost it. And it stays down, or it would seem to have restarted. Neither decides an answer.
fn as_known<'a>(node: &Node, facts: &SceneFacts) -> Node<'a> {
    let unknown = Node::named(node.id, node.name.clone());
    let Some(cluster) = node.member_of else { return Node { role: Role::Spare, ..unknown } };
    let mut things = Vec::new();
    for (key, held) in facts.node(node.id).map_or_default(|own| facts.held(own, &facts.asked)) {
        let is_own = facts.lineage.get(cluster).is_some_and(|record| record.ranges.contains(key));
        if is_own && matches!(held, Held::Kept(_)) {
            things.push(Thing::held(facts.requests, key, &held));
        }
    }
    let role = if node.role == Role::Down { Role::Down } else { Role::Follower };
    Node { role, cluster: Some(cluster), member_of: Some(cluster), things, ..unknown }
}

/// A promise to merge names the other clusters and their members.
fn known_cluster(me: &protocol::Node, node: NodeId) -> Option<ClusterId> {
    if me.configuration().everyone().contains(node) {
        return me.cluster();
    }
    let Stage::MergePrepared(plan) = &me.configuration().stage else { return None };
    plan.participants.iter().find(|part| part.members.contains(node)).map(|part| part.cluster)
}

fn known_merges(me: &protocol::Node) -> Vec<Merge> {
    let Stage::MergePrepared(plan) = &me.configuration().stage else { return Vec::new() };
    let has_promised = matches!(me.committed_configuration().stage, Stage::MergePrepared(_));
    let merge = |other: ClusterId| {
        let has_agreed = has_promised && me.cluster() == Some(other);
        let phase = if has_agreed { MergePhase::Agreed } else { MergePhase::Asked };
        Merge { coordinator: plan.coordinator, other, phase }
    };
    plan.participants
        .iter()
        .map(|part| part.cluster)
        .filter(|id| *id != plan.coordinator)
        .map(merge)
        .collect()
}
