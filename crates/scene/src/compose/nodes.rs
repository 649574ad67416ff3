//! Draws nodes, with the data that they have.

use recraft_protocol::keys::Key;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::settings::Reads;
use recraft_protocol::types::{ClusterId, NodeSet};

use crate::facts::{Facts, NodeFacts, Standing};
use crate::geometry::Rect;
use crate::layout::resident;
use crate::motion::Motion;
use crate::scene::{Face, Mark, NodeMark, Scene};
use crate::thing::Thing;
use crate::view::{Target, View};
use recraft_telling::data::Held;
use recraft_telling::words::lists::{missing, time_in_brief};
use recraft_words::t;

pub(super) fn nodes(facts: &Facts, view: &View, motion: &Motion, scene: &mut Scene) {
    let without_quorum: Vec<NodeSet> =
        facts.clusters.iter().flat_map(|cluster| facts.without_quorum(cluster.id)).collect();
    let residents: Vec<(NodeSet, ClusterId)> =
        motion.groups().iter().map(|group| (group.nodes().collect(), resident(facts, group))).collect();
    for node in &facts.nodes {
        let Some((at, radius)) = motion.at(node.id) else { continue };
        if !scene.frame().overlaps(&Rect::square(at, 2.5 * radius)) {
            continue;
        }
        let can_time_out = matches!(node.standing, Standing::Follower { .. } | Standing::Candidate { .. });
        let held = facts.held(node, &facts.asked);
        let things: Vec<Thing> =
            held.iter().map(|(key, held)| Thing::held(facts.requests, key, held)).collect();
        // Most nodes of its group are in this cluster.
        let home = residents.iter().find(|(nodes, _)| nodes.contains(node.id)).map(|(_, cluster)| *cluster);
        let epoch = home.and_then(|home| facts.lineage.get(home)).map(|record| record.epoch);
        let has_term = view.terms || things.is_empty() || stands_out(facts, node);
        let has_lease = node
            .node
            .is_some_and(|node| node.settings().extensions.reads == Reads::Lease && node.has_lease());
        let (below, brief) = match has_term {
            _ if has_lease && !view.terms => (t!("has a lease").to_owned(), t!("lease").to_owned()),
            true => term(facts, view, node),
            false => Default::default(),
        };
        scene.marks.push(Mark::Node(NodeMark {
            id: node.id,
            name: node.id.to_string(),
            name_size: None,
            below,
            brief,
            needs_term: has_lease || (view.terms && node.standing != Standing::Spare),
            things,
            more: facts.held_besides(node, &facts.asked, &held),
            at,
            radius,
            face: face(node, motion),
            behind: node.cluster.is_some() && epoch.is_some_and(|epoch| node.at.epoch < epoch),
            hue: facts.hue(node.cluster.unwrap_or(ClusterId(0))),
            idle: without_quorum.iter().any(|side| side.contains(node.id)),
            ring: node.timer.filter(|_| can_time_out),
            parts: parts(facts, node, &held),
            pulling: node.pulling,
            paused: node.paused,
            selected: view.selection == Some(Target::Node(node.id)),
            hovered: view.hover == Some(Target::Node(node.id)),
            alarmed: facts.alarmed.contains(node.id),
        }));
    }
}

/// The term of a node, if it is a running member, in full and in brief. Plain Raft has no epochs.
fn term(facts: &Facts, view: &View, node: &NodeFacts) -> (String, String) {
    let term = node.at.term;
    match node.standing {
        Standing::Spare if facts.seat(node).is_some() => {
            // A node that was removed and is added again still has its log.
            let text = if node.disk.log.last().index == 0 { t!("no data") } else { t!("returning") };
            (text.to_owned(), String::new())
        }
        Standing::Down | Standing::Spare => Default::default(),
        _ if view.terms && facts.is_titled() => {
            (t!("epoch {epoch}, term {term}", epoch = node.at.epoch, term), time_in_brief(node.at))
        }
        _ => (t!("term {term}", term), t!("T{term}", term)),
    }
}

/// Whether a node shows its term beside its data: it differs from the term of the only leader, or there is no only
/// leader.
fn stands_out(facts: &Facts, node: &NodeFacts) -> bool {
    let leads = |other: &&NodeFacts| other.standing == Standing::Leader && other.cluster == node.cluster;
    let mut leaders = facts.nodes.iter().filter(leads);
    match (leaders.next(), leaders.next()) {
        (Some(leader), None) => leader.at != node.at,
        _ => true,
    }
}

/// The clusters whose data a node collects after a merge, each with its hue, and whether the node has its data.
/// They are not needed if the node shows a key of each.
fn parts(facts: &Facts, node: &NodeFacts, held: &[(&Key, Held)]) -> Vec<(u16, bool)> {
    let collects = node.parts.is_some_and(|(held, of)| held < of);
    let Some(decision) = node.disk.exchange.as_ref().filter(|_| collects) else { return Vec::new() };
    let is_shown =
        |id| facts.lineage.get(id).is_some_and(|old| held.iter().any(|(key, _)| old.ranges.contains(key)));
    if decision.participants.iter().all(|part| is_shown(part.cluster)) {
        return Vec::new();
    }
    let has = |id| {
        let own = node.disk.passed.get(&id).is_some_and(|passed| !passed.released);
        own || node.disk.parts.contains_key(&id)
    };
    decision.participants.iter().map(|part| (facts.hue(part.cluster), has(part.cluster))).collect()
}

fn face(node: &NodeFacts, motion: &Motion) -> Face {
    match &node.standing {
        Standing::Follower { .. } => Face::Follower,
        Standing::Leader => {
            Face::Leader { crowned: motion.crowned(node.id), term: Some(node.at.term.into()) }
        }
        Standing::Down => Face::Down,
        Standing::Spare => Face::Spare,
        Standing::Candidate { .. }
            if matches!(node.node.map(Node::role), Some(Role::PreCandidate { .. })) =>
        {
            Face::PreCandidate
        }
        Standing::Candidate { votes, quorum } => {
            let needed: usize = quorum.0.iter().map(|count| count.need).sum();
            Face::Candidate { given: needed - missing(quorum, votes), needed }
        }
    }
}
