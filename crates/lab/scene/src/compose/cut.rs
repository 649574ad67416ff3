//! Draws a partition: a zigzag line between its sides. Sides without a quorum are grey.
//!
//! No node moves for a cut, so a line cannot always part the sides. A single node gets an [enclosure](super::enclosures)
//! instead. So do the smaller sides, if a line would cross a node or leave a side in pieces.

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::order::Order;

use crate::geometry::{Point, Rect};
use crate::layout::Spot;
use crate::motion::Motion;
use crate::scene::{CellTerms, Cut, Face, Mark, Scene, Title};
use crate::subject::Subject;

use super::enclosures::enclosures;
use super::parting::{Line, Parting, Site, Tile, distance, outside};

/// The smallest distance between a cut and the middle of a node, in radii.
const CLEAR: f32 = 1.2;
/// Through a narrower passage between two lines, the nodes of a side do not look joined. Half of its width, in radii.
const PASSAGE: f32 = 0.4;
/// Among more nodes, hardly any line is clear of all, and rings would fill the stage.
const NODES_MAX: usize = 12;

/// The geometry of a partition.
pub(super) struct Division {
    /// The sides that have a border of their own.
    enclosed: Vec<NodeSet>,
    /// The lines between the other sides.
    parting: Option<Parting>,
    sites: Vec<(NodeId, Site)>,
}

impl Division {
    /// The partition of the network, if there is one.
    pub(super) fn of(subject: &Subject, motion: &Motion, unit: f32) -> Option<Self> {
        subject.partition?;
        let all: NodeSet = subject.nodes.iter().map(|node| node.id).collect();
        let sides = subject.sides(&all);
        if sides.len() > 1 && sides.iter().all(|side| side.len() == 1) {
            // If every node is alone, rings would not help.
            let sites = sites(&sides, motion);
            let parting = partings(subject, motion, &sites, CLEAR * unit).into_iter().next();
            return Some(Self { enclosed: Vec::new(), parting, sites });
        }
        let (mut enclosed, mut open): (Vec<NodeSet>, Vec<NodeSet>) =
            sides.into_iter().partition(|side| side.len() == 1 && all.len() > 1);
        if open.len() > 1 {
            let sites = sites(&open, motion);
            let mut partings = partings(subject, motion, &sites, CLEAR * unit).into_iter();
            if let Some(parting) = partings.find(|parting| is_clear(parting, &sites, motion, unit)) {
                return Some(Self { enclosed, parting: Some(parting), sites });
            }
            // The largest side stays outside. Of equal ones, it is the last: the nodes that a command does not name.
            open.order_by_key(NodeSet::len);
            enclosed.extend(open.drain(..open.len() - 1));
        }
        Some(Self { enclosed, parting: None, sites: sites(&open, motion) })
    }

    /// The whole lines between the sides. The scene must have its hulls.
    pub(super) fn lines(&self, motion: &Motion, scene: &Scene) -> Vec<Line> {
        // The lines do not cross the key line.
        let beyond = if motion.seen().head.total() > 0.0 { 0.0 } else { 6.0 };
        self.parting.as_ref().map_or_else(Vec::new, |parting| parting.lines(frame(scene, beyond)))
    }

    /// The parts of a cluster's hull on the side of these nodes. They are some of the cluster's nodes.
    fn region(&self, outline: &[Point], side: &NodeSet) -> Vec<Vec<Point>> {
        let group: Vec<Site> =
            self.sites.iter().filter(|(node, _)| side.contains(*node)).map(|(_, site)| *site).collect();
        match &self.parting {
            Some(parting) => parting.region(outline, &group),
            None if group.is_empty() => Vec::new(),
            None => vec![outline.to_vec()],
        }
    }
}

fn sites(sides: &[NodeSet], motion: &Motion) -> Vec<(NodeId, Site)> {
    let mut sites = Vec::new();
    for (side, nodes) in sides.iter().enumerate() {
        sites.extend(nodes.iter().filter_map(|node| Some((node, Site { at: motion.body_of(node)?, side }))));
    }
    sites
}

fn bare(sites: &[(NodeId, Site)]) -> Vec<Site> {
    sites.iter().map(|(_, site)| *site).collect()
}

/// The width of the line of a cut.
fn width(unit: f32) -> f32 {
    (0.05 * unit).max(2.5)
}

/// Whether the lines cross no node, and leave each side in one piece.
fn is_clear(parting: &Parting, sites: &[(NodeId, Site)], motion: &Motion, unit: f32) -> bool {
    let spots = &motion.seen().spots;
    let middles: Vec<Point> = spots.iter().map(|spot| spot.at).collect();
    let frame = Rect::around(&middles).grown(2.0 * unit);
    let lines = parting.lines(frame);
    let swing = Cut::SWING * width(unit);
    let is_crossed = |spot: &Spot| lines.iter().any(|line| distance(*line, spot.at) < spot.radius + swing);
    if spots.len() <= NODES_MAX && spots.iter().any(is_crossed) {
        return false;
    }
    parting.keeps_groups_whole(&bare(sites), frame, PASSAGE * unit)
}

/// The ways to draw lines between the sides, the best first.
/// Among blocks, lines run between the rooms of the nodes where they can.
fn partings(subject: &Subject, motion: &Motion, sites: &[(NodeId, Site)], clear: f32) -> Vec<Parting> {
    let drawn = motion.drawn();
    let free = Parting::of(bare(sites), &drawn, clear);
    let bent = Parting::Between(bare(sites));
    let tile = |frame: &Rect| {
        // A node that is cut off alone has no site, and its tile goes to a neighbour.
        let distance =
            |site: &Site| if frame.holds(site.at) { 0.0 } else { site.at.distance(frame.centre()) };
        let nearest =
            sites.iter().map(|(_, site)| site).min_by(|a, b| distance(a).total_cmp(&distance(b)))?;
        Some(Tile { frame: *frame, side: nearest.side })
    };
    let tiles: Vec<Tile> = motion.seen().tiles.iter().filter_map(tile).collect();
    // Spare nodes have no tile.
    let has_tile = |side: usize| tiles.iter().any(|tile| tile.side == side);
    if !sites.iter().all(|(_, site)| has_tile(site.side)) {
        return vec![free, bent];
    }
    let cluster = |node: NodeId| subject.node(node).and_then(|node| node.member_of);
    let divides_a_cluster = sites.iter().any(|(node, site)| {
        sites.iter().any(|(other, its)| its.side != site.side && cluster(*other) == cluster(*node))
    });
    let tiled = Parting::Tiled(tiles);
    let is_straight = tiled.lines(Rect::default()).len() == 1;
    if !divides_a_cluster || matches!(free, Parting::Between(_)) || (is_straight && drawn.is_empty()) {
        vec![tiled, free, bent]
    } else {
        vec![free, tiled, bent]
    }
}

/// The parts of a cluster's hull that have no quorum.
pub(super) fn idle(
    subject: &Subject,
    cluster: ClusterId,
    outline: &[Point],
    division: Option<&Division>,
) -> Vec<Vec<Point>> {
    let sides = subject.without_quorum(cluster);
    let mut members =
        subject.nodes.iter().filter(|node| node.member_of == Some(cluster) && node.island().is_none());
    if subject.has_titles() && members.all(|node| sides.iter().any(|side| side.contains(node.id))) {
        // Its status says so, and its colour must still tell it from the other clusters.
        return Vec::new();
    }
    match division {
        None if sides.is_empty() => Vec::new(),
        None => vec![outline.to_vec()],
        Some(division) => sides.iter().flat_map(|side| division.region(outline, side)).collect(),
    }
}

pub(super) fn cut(subject: &Subject, motion: &Motion, division: &Division, scene: &Scene) -> Option<Mark> {
    let width = width(scene.unit);
    let enclosures = enclosures(&division.enclosed, width, frame(scene, 0.0), subject, motion, scene);
    let mut lines = division.lines(motion, scene);
    if lines.is_empty() && enclosures.is_empty() {
        return None;
    }
    // On a small stage, a placed client may find no other room. Its name must stay legible.
    let places = motion.seen();
    let placed = places.seats.iter().filter(|seat| motion.node_beside(seat.guest).is_some());
    for at in placed.filter_map(|seat| motion.guest_at(seat.guest)) {
        let symbol = Rect::square(at, places.voice() + width);
        lines = lines.iter().flat_map(|&line| outside(line, &symbol)).collect();
    }
    Some(Mark::Cut(Cut { lines: between_words(lines, width, scene), enclosures, width }))
}

/// The area for the lines of cuts: all hulls together, with some pixels `beyond` them.
fn frame(scene: &Scene, beyond: f32) -> Rect {
    let stage = scene.frame();
    let hulls = scene.hulls().map(|hull| Rect::around(&hull.outline));
    // A removed node stands outside, but a cut can still matter to it.
    let nodes =
        scene.nodes().filter(|node| node.face != Face::Spare).map(|node| Rect::square(node.at, node.radius));
    let all = hulls.chain(nodes).reduce(|a, b| a.joined(&b)).unwrap_or(stage).grown(beyond);
    let (x, y) = (all.x.max(0.0), all.y.max(0.0));
    Rect::new(x, y, all.right().min(stage.w) - x, all.bottom().min(stage.h) - y)
}

/// The parts of a cut or a seam that cross no words, and not the terms of a log.
pub(super) fn between_words(mut lines: Vec<Line>, width: f32, scene: &Scene) -> Vec<Line> {
    let words = scene.words().map(|words| words.bounds().grown(5.0));
    let titles = scene.titles().flat_map(Title::areas).map(|area| area.grown(3.0));
    let numbers = scene.marks.iter().filter_map(|mark| match mark {
        Mark::Strip(strip) if strip.terms == CellTerms::Large => mark.node_area().map(|it| it.grown(2.0)),
        Mark::Pointer(pointer) => Some(pointer.words.bounds().grown(3.0)),
        Mark::Pips(pips) => Some(pips.bounds().grown(3.0)),
        _ => None,
    });
    for room in words.chain(titles).chain(numbers).map(|room| room.grown(width / 2.0)) {
        lines = lines.iter().flat_map(|&line| outside(line, &room)).collect();
    }
    lines
}
