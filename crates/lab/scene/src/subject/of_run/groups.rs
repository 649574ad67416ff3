//! Decides which nodes stand together.
//!
//! First the nodes sort themselves, and then the clusters part. So the nodes of each subcluster stand together
//! as soon as the cluster plans the split. A merge of neighbours is the opposite: no node moves until it has settled.

use recraft_explain::membership::Membership;
use recraft_protocol::config::{Configuration, SplitPlan, Stage, SubCluster};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::order::Order;

use crate::facts::{ClusterFacts, SceneFacts};
use crate::layout::{Block, NodeGroup};
use crate::subject::Group;

/// The nodes and the keys of one outline.
struct Section {
    cluster: ClusterId,
    nodes: NodeSet,
    keys: KeyRanges,
}

/// The groups of all clusters, in the order of their keys.
pub(super) fn all<'a>(facts: &SceneFacts, membership: &Membership) -> Vec<Group<'a>> {
    let group = |(nodes, keys): (NodeGroup, KeyRanges)| Group {
        is_future: facts.proposal.is_none() && nodes.cluster != nodes.shell,
        proposed: facts.proposal.and_then(|proposal| proposal.part(nodes.cluster)),
        keys: Some(keys),
        service: None,
        nodes,
    };
    sections(facts, membership).into_iter().flat_map(|section| parts(facts, section)).map(group).collect()
}

fn sections(facts: &SceneFacts, membership: &Membership) -> Vec<Section> {
    let mut members: Table<ClusterId, NodeSet> = Table::new();
    for (node, cluster) in membership.iter() {
        members.or_default(*cluster).insert(*node);
    }
    let mut all: Vec<Section> =
        members.into_iter().flat_map(|(cluster, nodes)| sections_of(facts, cluster, nodes)).collect();
    all.order_by_key(|section| first_key(&section.keys));
    let mut joined: Vec<Section> = Vec::new();
    for section in all {
        match joined.last_mut() {
            Some(last) if last.cluster == section.cluster => {
                last.nodes = last.nodes.union(&section.nodes);
                last.keys = last.keys.union(&section.keys);
            }
            _ => joined.push(section),
        }
    }
    joined
}

/// A cluster is one section. But until all clusters of a merge have ended, it has one for each that has.
/// So a cluster between them keeps its place.
fn sections_of(facts: &SceneFacts, cluster: ClusterId, nodes: NodeSet) -> Vec<Section> {
    let record = facts.lineage.get(cluster);
    let parents =
        record.iter().flat_map(|record| &record.parents).filter_map(|parent| facts.lineage.get(*parent));
    let (ended, pending): (Vec<_>, Vec<_>) = parents.partition(|parent| parent.ended_us.is_some());
    if pending.is_empty() {
        return vec![Section { cluster, nodes, keys: record.map_or_default(|record| record.ranges.clone()) }];
    }
    let members: Vec<NodeSet> = ended.iter().map(|parent| facts.checks.members().of(parent)).collect();
    let mut sections = Vec::new();
    for (parent, own) in ended.iter().zip(dealt(&nodes, &members)) {
        if !own.is_empty() {
            sections.push(Section { cluster, nodes: own.into_iter().collect(), keys: parent.ranges.clone() });
        }
    }
    sections
}

fn first_key(ranges: &KeyRanges) -> Option<String> {
    ranges.ranges().first().map(|range| range.start.clone())
}

/// The split that a cluster plans. Without a leader, at least one running node must know the plan. Otherwise, the
/// next leader forgets it.
pub(crate) fn split_plan<'a>(facts: &SceneFacts<'a>, cluster: &ClusterFacts<'a>) -> Option<&'a SplitPlan> {
    if let Some(plan) = facts.proposal.and_then(|proposal| proposal.split_of(cluster.id)) {
        return Some(plan);
    }
    let plan = |config: &'a Configuration| match &config.stage {
        Stage::SplitEntering(plan) | Stage::SplitLeaving(plan) => Some(plan.as_ref()),
        _ => None,
    };
    let mut running = cluster.nodes.iter().filter_map(|node| facts.node(node)?.node).peekable();
    if cluster.leader.is_some() || running.peek().is_none() {
        return plan(cluster.configuration);
    }
    running.find_map(|node| plan(node.configuration()))
}

/// The groups of a section, with their keys: one, or one for each subcluster of a planned split.
fn parts(facts: &SceneFacts, Section { cluster, nodes, keys }: Section) -> Vec<(NodeGroup, KeyRanges)> {
    let Some(plan) = facts.cluster(cluster).and_then(|cluster| split_plan(facts, cluster)) else {
        return vec![(NodeGroup { cluster, blocks: blocks(facts, cluster, &nodes), shell: cluster }, keys)];
    };
    let mut subs: Vec<&SubCluster> = plan.subs.iter().collect();
    subs.order_by_key(|sub| (first_key(&sub.ranges), sub.cluster));
    let members: Vec<NodeSet> = subs.iter().map(|sub| sub.members.clone()).collect();
    let everyone: NodeSet = members.iter().flat_map(NodeSet::iter).collect();
    let part = |(sub, nodes): (&SubCluster, Vec<NodeId>)| {
        let blocks = vec![block_after_split(facts, cluster, nodes, &everyone)];
        (NodeGroup { cluster: sub.cluster, blocks, shell: cluster }, sub.ranges.clone())
    };
    subs.into_iter().zip(dealt(&nodes, &members)).map(part).filter(|(group, _)| group.len() > 0).collect()
}

/// The blocks of a cluster. They depend only on its lineage, so no node moves when neighbours merge.
fn blocks(facts: &SceneFacts, cluster: ClusterId, nodes: &NodeSet) -> Vec<Block> {
    let origins = origins(facts, cluster);
    let of = |(origin, nodes): (&(ClusterId, NodeSet), Vec<NodeId>)| {
        let Some([old]) = facts.lineage.get(origin.0).map(|record| &record.parents[..]) else {
            return Block::of(nodes);
        };
        let everyone: NodeSet =
            facts.lineage.children(*old).flat_map(|record| record.members.iter()).collect();
        block_after_split(facts, *old, nodes, &everyone)
    };
    let sets: Vec<_> = origins.iter().map(|(_, members)| members.clone()).collect();
    origins.iter().zip(dealt(nodes, &sets)).map(of).filter(|block| !block.nodes.is_empty()).collect()
}

/// The clusters that have merged into this one, with their members. If it did not come from a merge, this is the
/// cluster itself.
fn origins(facts: &SceneFacts, cluster: ClusterId) -> Vec<(ClusterId, NodeSet)> {
    let Some(record) = facts.lineage.get(cluster) else { return vec![(cluster, NodeSet::new())] };
    if record.parents.len() < 2 {
        return vec![(cluster, record.members.clone())];
    }
    let mut parents = record.parents.clone();
    let key = |id: &ClusterId| (facts.lineage.get(*id).and_then(|one| first_key(&one.ranges)), *id);
    parents.order_by_key(key);
    parents.into_iter().flat_map(|parent| origins(facts, parent)).collect()
}

/// Divides nodes into these sets. Nodes that joined later go to the smallest set.
fn dealt(nodes: &NodeSet, sets: &[NodeSet]) -> Vec<Vec<NodeId>> {
    let mut dealt: Vec<NodeSet> = Vec::new();
    let mut rest = nodes.clone();
    for set in sets {
        // A node that has moved from one cluster to another can be in two sets.
        dealt.push(set.intersection(&rest));
        rest = rest.without(set);
    }
    for node in rest.iter() {
        if let Some(smallest) = dealt.iter_mut().min_by_key(|set| set.len()) {
            smallest.insert(node);
        }
    }
    dealt.iter().map(|set| set.iter().collect()).collect()
}

/// Whether the nodes of a cluster stood in a ring before it split. This is so if there was no other cluster.
fn is_ring(facts: &SceneFacts, cluster: ClusterId) -> bool {
    let mut roots = facts.lineage.iter().filter(|record| record.parents.is_empty());
    let owns_all_keys =
        facts.lineage.get(cluster).is_some_and(|record| record.ranges == KeyRanges::everything());
    owns_all_keys || roots.all(|root| root.cluster == cluster)
}

/// A block of nodes. If they stood in the ring of `everyone` before `old` split, it remembers their places.
fn block_after_split(facts: &SceneFacts, old: ClusterId, nodes: Vec<NodeId>, everyone: &NodeSet) -> Block {
    if is_ring(facts, old) { Block::from_ring(nodes, everyone) } else { Block::of(nodes) }
}
