//! Draws an outline around each group of nodes that a caption counts, with its size: “3 of 5”. So the reader sees whether two
//! quorums overlap.

use std::f32::consts::TAU;

use recraft_i18n::t;
use recraft_lesson::Group;
use recraft_protocol::types::NodeId;

use super::labels::{Placer, Rank};
use crate::geometry::Point;
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{GroupOutline, Mark, NodeMark, Scene, Words};

/// The distance of an outline from the middles of its nodes, in radii.
const REACH: f32 = 1.2;
/// The same for a group that shares a node with an earlier one, so that their lines do not coincide.
const WIDER_REACH: f32 = 1.42;
/// Groups take turns with these. Their lines also differ by their dashes.
const INKS: [Ink; 2] = [Ink::Text, Ink::PatienceWord];
/// The number of directions in which an outline has a point.
const DIRECTIONS: u8 = 48;

/// Returns the outlines, which belong behind the nodes. The scene must have its nodes.
pub(super) fn groups(scene: &Scene, placer: &mut Placer) -> Vec<Mark> {
    let mut outlines = Vec::new();
    for (nth, group) in scene.cue.groups.iter().enumerate() {
        let nodes: Vec<&NodeMark> = group.nodes.iter().filter_map(|node| scene.node(node)).collect();
        if nodes.is_empty() {
            continue;
        }
        let shares_node = |earlier: &Group| earlier.nodes.iter().any(|node| group.nodes.contains(node));
        let overlaps = scene.cue.groups[..nth].iter().any(shares_node);
        let reach = if overlaps { WIDER_REACH } else { REACH };
        let whole = around(&nodes, reach);
        let ink = INKS[nth % 2];
        placer.offer(Rank::Title, labels(group, &nodes, &whole, ink, scene));
        let mark =
            |node: NodeId, outline| Mark::Group(GroupOutline { node, outline, ink, is_dashed: nth % 2 == 1 });
        if scene.nodes().any(|other| !group.nodes.contains(other.id) && covers(&whole, other)) {
            // One line would count that node, too.
            outlines.extend(nodes.iter().map(|node| mark(node.id, around(&[node], reach))));
        } else {
            outlines.push(mark(nodes[0].id, whole));
        }
    }
    outlines
}

fn directions() -> impl Iterator<Item = Point> {
    (0..DIRECTIONS).map(|step| Point::unit(TAU * f32::from(step) / f32::from(DIRECTIONS)))
}

/// Whether a line from [`around`] has more than the rim of this node inside it.
fn covers(outline: &[Point], node: &NodeMark) -> bool {
    directions().zip(outline).all(|(direction, at)| node.at.minus(*at).dot(direction) < 0.5 * node.radius)
}

/// The line that a rubber band would take around these nodes.
fn around(nodes: &[&NodeMark], reach: f32) -> Vec<Point> {
    let mut outline = Vec::new();
    for direction in directions() {
        let rims = nodes.iter().map(|node| node.at.plus(direction.times(reach * node.radius)));
        outline.extend(rims.max_by(|one, other| one.dot(direction).total_cmp(&other.dot(direction))));
    }
    outline
}

/// The places for the size of a group: between the nodes that only this group has, then between all its nodes, then on its line.
fn labels(group: &Group, nodes: &[&NodeMark], outline: &[Point], ink: Ink, scene: &Scene) -> Vec<Mark> {
    let is_shared = |node: &&&NodeMark| {
        scene.cue.groups.iter().any(|other| other != group && other.nodes.contains(node.id))
    };
    let own: Vec<Point> = nodes.iter().filter(|node| !is_shared(node)).map(|node| node.at).collect();
    let middle = Point::mean(nodes.iter().map(|node| node.at));
    let mut places = Vec::new();
    if !own.is_empty() {
        places.push(Point::mean(own));
    }
    // The middle of a group that lies inside another one says nothing about which of them is meant.
    if scene
        .cue
        .groups
        .iter()
        .all(|other| other == group || !other.nodes.iter().all(|it| group.nodes.contains(it)))
    {
        places.push(middle);
    }
    let sides = outline.iter().zip(outline.iter().cycle().skip(1));
    let long_sides = sides.filter(|(from, to)| from.distance(**to) > scene.unit);
    places.extend(long_sides.map(|(from, to)| from.towards(*to, 0.5)));
    places.extend(outline.iter().map(|at| at.plus(at.minus(middle).direction().times(2.0 * LEAST_LETTERS))));

    let text = t!("{nodes} of {members}", nodes = group.nodes.len(), members = group.of);
    let size = (0.42 * scene.unit).max(LEAST_LETTERS + 2.0);
    let words =
        |at| Mark::Words(Words { bold: true, ground: true, ..Words::new(text.as_str(), at, size, ink) });
    places.into_iter().map(words).collect()
}
