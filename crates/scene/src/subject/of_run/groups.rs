//! Decides which nodes stand together.
//!
//! First the nodes sort themselves, and then the clusters part. So the nodes of each subcluster stand together
//! as soon as the cluster plans the split. A merge is the opposite: every node stays where it is. The outlines do not
//! depend on the groups, but on the cluster in which each node is now.

use recraft_checks::lineage::ClusterRecord;
use recraft_protocol::config::{Configuration, SplitPlan, Stage, SubCluster};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use crate::facts::{ClusterFacts, Facts, NodeFacts};
use crate::layout::{Block, NodeGroup};
use crate::order::Order;
use crate::subject::Group;

/// The groups of all clusters, in the order of their keys.
pub(super) fn all<'a>(facts: &Facts) -> Vec<Group<'a>> {
    let group = |nodes: NodeGroup| Group {
        resident: resident(facts, &nodes),
        is_future: facts.proposal.is_none() && facts.lineage.get(nodes.cluster).is_none(),
        proposed: facts.proposal.and_then(|proposal| proposal.part(nodes.cluster)),
        keys: Some(ranges(facts, &nodes)),
        service: None,
        nodes,
    };
    node_groups(facts).into_iter().map(group).collect()
}

/// The cluster with which a node is drawn: the one to which it moves next. Clusters that merge stay separate
/// until most of their nodes have left them.
fn home(facts: &Facts, node: &NodeFacts) -> Option<ClusterId> {
    let own = facts.seat(node)?;
    let came_from = |parent: &&ClusterId| node.disk.passed.contains_key(*parent);
    let first = match facts.lineage.get(own).filter(|record| !has_joined(facts, record)) {
        Some(record) => *record.parents.iter().find(came_from).or(record.parents.first())?,
        None => own,
    };
    let next = |&from: &ClusterId| {
        let heir = facts.lineage.children(from).find(|heir| heir.members.contains(node.id));
        // A merge can leave a node out. Until the node knows this, it stays where it is.
        let merged = || facts.lineage.children(from).find(|heir| heir.parents.len() > 1);
        heir.or_else(merged).filter(|heir| has_joined(facts, heir)).map(|heir| heir.cluster)
    };
    std::iter::successors(Some(first), next).last()
}

/// Whether most running nodes of each parent have left it. Clusters that did not come from a merge have always
/// joined.
fn has_joined(facts: &Facts, record: &ClusterRecord) -> bool {
    let left = |parent: &ClusterId| {
        let running = |node: &&NodeFacts| node.node.is_some() && node.cluster == Some(*parent);
        let members = facts.lineage.get(*parent).map_or(0, |parent| parent.members.len());
        2 * facts.nodes.iter().filter(running).count() <= members
    };
    record.parents.len() < 2 || record.parents.iter().all(left)
}

fn node_groups(facts: &Facts) -> Vec<NodeGroup> {
    let mut all: Vec<(ClusterId, NodeSet)> = Vec::new();
    for node in &facts.nodes {
        let Some(home) = home(facts, node) else { continue };
        match all.iter_mut().find(|(cluster, _)| *cluster == home) {
            Some((_, nodes)) => _ = nodes.insert(node.id),
            None => all.push((home, NodeSet::from_iter([node.id]))),
        }
    }
    let mut groups: Vec<(Place, NodeGroup)> =
        all.into_iter().flat_map(|(cluster, nodes)| parts(facts, cluster, &nodes)).collect();
    groups.order_by(|a, b| a.0.cmp(&b.0));
    groups.into_iter().map(|(_, group)| group).collect()
}

/// The place of a group in the order of the keys: its first key, and its number.
type Place = (Option<String>, ClusterId);

fn first_key(ranges: &KeyRanges) -> Option<String> {
    ranges.ranges().first().map(|range| range.start.clone())
}

/// The split that a cluster plans. Without a leader, at least one running node must know the plan. Otherwise, the
/// next leader forgets it.
pub(crate) fn split_plan<'a>(facts: &Facts<'a>, cluster: &ClusterFacts<'a>) -> Option<&'a SplitPlan> {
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

/// The keys of a cluster, or of a future one.
fn ranges(facts: &Facts, group: &NodeGroup) -> KeyRanges {
    let planned = || {
        let plan = split_plan(facts, facts.cluster(group.shell)?)?;
        plan.subs.iter().find(|sub| sub.cluster == group.cluster).map(|sub| sub.ranges.clone())
    };
    let own = facts.cluster(group.cluster).map(|cluster| cluster.configuration.ranges.clone());
    let born = || Some(facts.lineage.get(group.cluster)?.ranges.clone());
    own.or_else(born).or_else(planned).unwrap_or_default()
}

/// The groups of a cluster: one, or one for each subcluster of a planned split.
fn parts(facts: &Facts, cluster: ClusterId, nodes: &NodeSet) -> Vec<(Place, NodeGroup)> {
    let config = facts.cluster(cluster).map(|cluster| cluster.configuration);
    let ranges = config.map(|config| &config.ranges).or_else(|| Some(&facts.lineage.get(cluster)?.ranges));
    let own = ranges.and_then(first_key);
    let splits = facts.cluster(cluster).and_then(|cluster| split_plan(facts, cluster));
    match splits {
        Some(plan) => {
            let everyone: NodeSet = plan.subs.iter().flat_map(|sub| sub.members.iter()).collect();
            let blocks = dealt(nodes, &plan.subs.iter().map(|sub| sub.members.clone()).collect::<Vec<_>>());
            let part = |(sub, nodes): (&SubCluster, Vec<NodeId>)| {
                let key = first_key(&sub.ranges);
                let blocks = vec![block_after_split(facts, cluster, nodes, &everyone)];
                ((key, sub.cluster), NodeGroup { cluster: sub.cluster, blocks, shell: cluster })
            };
            plan.subs.iter().zip(blocks).map(part).filter(|(_, group)| group.len() > 0).collect()
        }
        None => {
            let blocks = blocks(facts, cluster, nodes);
            vec![((own, cluster), NodeGroup { cluster, blocks, shell: cluster })]
        }
    }
}

/// The blocks of a cluster. They depend only on its lineage, so no node moves when clusters merge.
fn blocks(facts: &Facts, cluster: ClusterId, nodes: &NodeSet) -> Vec<Block> {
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
fn origins(facts: &Facts, cluster: ClusterId) -> Vec<(ClusterId, NodeSet)> {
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
    let mut dealt: Vec<NodeSet> = sets.iter().map(|set| set.intersection(nodes)).collect();
    let known: NodeSet = sets.iter().flat_map(NodeSet::iter).collect();
    for node in nodes.without(&known).iter() {
        if let Some(smallest) = dealt.iter_mut().min_by_key(|set| set.len()) {
            smallest.insert(node);
        }
    }
    dealt.iter().map(|set| set.iter().collect()).collect()
}

/// Whether the nodes of a cluster stood in a ring before it split. This is so if there was no other cluster.
fn is_ring(facts: &Facts, cluster: ClusterId) -> bool {
    let roots = || facts.lineage.iter().filter(|record| record.parents.is_empty());
    roots().count() == 1 && roots().all(|root| root.cluster == cluster)
}

/// A block of nodes. If they stood in the ring of `everyone` before `old` split, it remembers their places.
fn block_after_split(facts: &Facts, old: ClusterId, nodes: Vec<NodeId>, everyone: &NodeSet) -> Block {
    if is_ring(facts, old) { Block::from_ring(nodes, everyone) } else { Block::of(nodes) }
}

/// The cluster in which most of these nodes are now. If there are two, it is the older one.
fn resident(facts: &Facts, group: &NodeGroup) -> ClusterId {
    let mut counts: Vec<(ClusterId, usize)> = Vec::new();
    for cluster in group.nodes().filter_map(|node| facts.node(node)?.cluster) {
        match counts.iter_mut().find(|(id, _)| *id == cluster) {
            Some((_, count)) => *count += 1,
            None => counts.push((cluster, 1)),
        }
    }
    let most = counts.iter().map(|(_, count)| *count).max();
    let largest = counts.iter().filter(|(_, count)| Some(*count) == most).map(|(id, _)| *id).min();
    largest.unwrap_or(group.cluster)
}
