//! Draws lines between nodes: from followers to their leader, links that are cut or still work, and the arrows of votes. A line has a
//! gap where a title or a status stands in its way.

use recraft_lesson::SymbolKind;
use recraft_protocol::types::{ClusterId, NodeId};

use super::links::Links;
use super::space::CLEAR_OF_LINE;
use super::ways::{best_bow, way_inside};
use crate::board::grid::WayEnd;
use crate::geometry::{Bow, Rect};
use crate::hit::inside;
use crate::layout::Outline;
use crate::motion::Motion;
use crate::scene::{Link, LinkKind, Mark, Scene, Title, VoteArrow};
use crate::subject::Subject;

fn around_titles(scene: &Scene) -> Vec<Rect> {
    scene.titles().flat_map(Title::areas).map(|area| area.grown(CLEAR_OF_LINE)).collect()
}

/// No title gives way to these lines, because it would then move with each new leader.
pub(super) fn follows(subject: &Subject, network: &Links, motion: &Motion, scene: &Scene) -> Vec<Mark> {
    if !subject.cue.shows(SymbolKind::Followers) {
        return Vec::new();
    }
    let titles = around_titles(scene);
    let mut links = Vec::new();
    for node in &subject.nodes {
        let Some(leader) = node.follows else { continue };
        if network.sparse_nodes.contains(node.id) {
            // This line would look like a link that works.
            continue;
        }
        let ends = (node.id, leader);
        let Some(path) = path(motion, ends) else { continue };
        let hue = subject.hue(node.cluster.unwrap_or(ClusterId(0)));
        links.push(Mark::Link(Link {
            ends,
            path,
            gap: path.crossing(&titles),
            kind: LinkKind::Follows,
            hue,
        }));
    }
    links
}

pub(super) fn links(links: &[(NodeId, NodeId)], kind: LinkKind, motion: &Motion) -> Vec<Mark> {
    let link = |&ends: &(NodeId, NodeId)| {
        let path = path(motion, ends)?;
        Some(Mark::Link(Link { ends, path, gap: None, kind, hue: 0 }))
    };
    links.iter().filter_map(link).collect()
}

/// An arrow stays even if a title has found no place beside it. Without it, a vote would seem to be missing.
pub(super) fn votes(arrows: Vec<VoteArrow>, scene: &Scene) -> Vec<Mark> {
    let titles = around_titles(scene);
    let with_gap = |arrow: VoteArrow| VoteArrow { gap: arrow.path.crossing(&titles), ..arrow };
    arrows.into_iter().map(with_gap).map(Mark::VoteArrow).collect()
}

fn path(motion: &Motion, ends: (NodeId, NodeId)) -> Option<Bow> {
    let (from, from_radius) = motion.at(ends.0)?;
    let (to, to_radius) = motion.at(ends.1)?;
    let places = motion.seen();
    let path = match places.grid {
        Some(grid) => grid.way(WayEnd { at: from, gap: from_radius }, WayEnd { at: to, gap: to_radius }, 0),
        None => {
            let bow = best_bow(motion.home_of(ends.0)?, motion.home_of(ends.1)?, 0.0, places);
            let even = Bow::between(from, to, from_radius, to_radius, bow);
            let is_left = |outline: &&Outline| {
                let holds = |at| inside(&outline.points, at);
                holds(from) && holds(to) && !holds(even.at(0.5))
            };
            // A straight line costs no search.
            let left = if bow == 0.0 { None } else { places.outlines.iter().find(is_left) };
            left.and_then(|outline| way_inside(from, to, &places.spots, &outline.points)).unwrap_or(even)
        }
    };
    Some(path)
}
