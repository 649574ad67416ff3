//! Draws lines between nodes: from followers to their leader, and links that are cut.

use recraft_history::lesson::Kind;
use recraft_protocol::types::{ClusterId, NodeId};

use crate::board::grid::WayEnd;
use crate::geometry::{Bow, Rect};
use crate::hit::inside;
use crate::layout::Outline;
use crate::motion::Motion;
use crate::scene::{Link, LinkKind, Mark, Scene, Title};
use crate::subject::Subject;

use super::ways::{clear_bow, way_inside};

/// So many points of a line are nearer to each other than a title is high.
const POINTS: u8 = 60;
/// The distance between a title and the ends of a line that it interrupts, in pixels.
const AROUND_TITLE: f32 = 4.0;

pub(super) fn follows(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    if !subject.cue.shows(Kind::Followers) {
        return;
    }
    for node in &subject.nodes {
        if let Some(leader) = node.follows {
            let hue = subject.hue(node.cluster.unwrap_or(ClusterId(0)));
            link(motion, scene, (node.id, leader), LinkKind::Follows, hue);
        }
    }
}

pub(super) fn cut_links(links: &[(NodeId, NodeId)], motion: &Motion, scene: &mut Scene) {
    for &ends in links {
        link(motion, scene, ends, LinkKind::Severed, 0);
    }
}

/// Interrupts the lines of followers where they would cross a title or a status.
pub(super) fn avoid_titles(scene: &mut Scene) {
    let areas: Vec<Rect> =
        scene.titles().flat_map(Title::areas).map(|area| area.grown(AROUND_TITLE)).collect();
    for mark in &mut scene.marks {
        let Mark::Link(Link { path, gap, kind: LinkKind::Follows, .. }) = mark else { continue };
        // Hardly any line comes near a title.
        let reach = Rect::around(&[path.from, path.control, path.to]).grown(1.0);
        if !areas.iter().any(|area| area.overlaps(&reach)) {
            continue;
        }
        let share = |step: u8| f32::from(step) / f32::from(POINTS);
        let is_covered = |step: &u8| areas.iter().any(|area| area.holds(path.at(share(*step))));
        let Some(first) = (1..POINTS).find(is_covered) else { continue };
        let last = (first..POINTS).rfind(is_covered).unwrap_or(first);
        *gap = Some([share(first - 1), share(last + 1)]);
    }
}

fn link(motion: &Motion, scene: &mut Scene, ends: (NodeId, NodeId), kind: LinkKind, hue: u16) {
    let Some((from, from_radius)) = motion.at(ends.0) else { return };
    let Some((to, to_radius)) = motion.at(ends.1) else { return };
    let places = motion.seen();
    let path = match places.grid {
        Some(grid) => grid.way(WayEnd { at: from, gap: from_radius }, WayEnd { at: to, gap: to_radius }, 0),
        None => {
            let bow = clear_bow(from, to, 0.0, &places.spots);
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
    scene.marks.push(Mark::Link(Link { ends, path, gap: None, kind, hue }));
}
