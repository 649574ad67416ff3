//! Draws lines between nodes: from followers to their leader, and links that are cut.

use recraft_protocol::types::NodeId;

use crate::facts::{Facts, NodeFacts, Standing};
use crate::geometry::Bow;
use crate::motion::Motion;
use crate::scene::{Link, LinkKind, Mark, Scene};

pub(super) fn lines(facts: &Facts, motion: &Motion, scene: &mut Scene) {
    follows(facts, motion, scene);
    cut_links(facts, motion, scene);
}

pub(super) fn cut_links(facts: &Facts, motion: &Motion, scene: &mut Scene) {
    for &(from, to) in &facts.cut_links {
        link(motion, scene, (from, to), LinkKind::Severed, 0);
    }
}

fn link(motion: &Motion, scene: &mut Scene, ends: (NodeId, NodeId), kind: LinkKind, hue: u16) {
    let (Some((a, ra)), Some((b, rb))) = (motion.at(ends.0), motion.at(ends.1)) else { return };
    let straight = || Bow::between(a, b, ra, rb, super::ways::clear_bow(a, b, 0.0, &motion.seen().spots));
    let path = motion.seen().grid.map_or_else(straight, |grid| grid.way((a, ra), (b, rb), 0));
    scene.marks.push(Mark::Link(Link { ends, path, kind, hue }));
}

fn follows(facts: &Facts, motion: &Motion, scene: &mut Scene) {
    for node in &facts.nodes {
        let Standing::Follower { leader: Some(leader) } = node.standing else { continue };
        let Some(cluster) = node.cluster else { continue };
        let leads = |other: &NodeFacts| other.standing == Standing::Leader && other.cluster == Some(cluster);
        if facts.node(leader).is_some_and(leads) {
            link(motion, scene, (node.id, leader), LinkKind::Follows, facts.hue(cluster));
        }
    }
}
