//! Draws a partition: a zigzag line between its sides, and a ring around a single node that is cut off. Sides
//! without a quorum are grey.

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use crate::geometry::{Point, Rect, pt};
use crate::motion::Motion;
use crate::scene::{CellTerms, Cut, CutRing, Mark, Scene, Title};
use crate::subject::Subject;

use super::parting::{Line, Parting, Site, Tile, outside};

/// The smallest distance between a cut and the middle of a node, in radii.
const CLEAR: f32 = 1.2;
/// The radius of the ring around a node that is cut off alone. Its log is inside. In radii of the node.
const RING: f32 = 1.86;
/// In a block, titles and other outlines are near, so the ring is only around the node itself.
const RING_IN_BLOCK: f32 = 1.2;
/// The smallest distance between the ring and the upper edge of the stage, in pixels.
const RING_MARGIN: f32 = 3.0;

/// The geometry of a partition.
pub(super) struct Division {
    alone: NodeSet,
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
        // If every node is alone, rings would not help.
        let rings = sides.iter().any(|side| side.len() > 1);
        let is_alone = |side: &&NodeSet| rings && side.len() == 1;
        let alone: NodeSet = sides.iter().filter(is_alone).flat_map(NodeSet::iter).collect();
        let place = |(side, nodes): (usize, &NodeSet)| {
            let site = |node| Some((node, Site { at: motion.body_of(node)?, side }));
            nodes.iter().filter_map(site).collect::<Vec<_>>()
        };
        let others = sides.iter().filter(|side| !is_alone(side)).enumerate();
        let sites: Vec<(NodeId, Site)> = others.flat_map(place).collect();
        let count = sites.iter().map(|(_, site)| site.side).max().unwrap_or(0) + 1;
        let parting = if count > 1 { Some(parting(subject, motion, &sites, CLEAR * unit)) } else { None };
        Some(Self { alone, parting, sites })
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

/// The lines between the sides. Among blocks, they run between the rooms of the nodes where they can, like the outlines.
fn parting(subject: &Subject, motion: &Motion, sites: &[(NodeId, Site)], clear: f32) -> Parting {
    let drawn = motion.drawn();
    let free = Parting::of(sites.iter().map(|(_, site)| *site).collect(), &drawn, clear);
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
        return free;
    }
    let cluster = |node: NodeId| subject.node(node).and_then(|node| node.member_of);
    let divides_a_cluster = sites.iter().any(|(node, site)| {
        sites.iter().any(|(other, its)| its.side != site.side && cluster(*other) == cluster(*node))
    });
    let tiled = Parting::Tiled(tiles);
    let is_straight = tiled.lines(Rect::default()).len() == 1;
    if !divides_a_cluster || matches!(free, Parting::Between(_)) || (is_straight && drawn.is_empty()) {
        tiled
    } else {
        free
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
    let mut members = subject.nodes.iter().filter(|node| node.member_of == Some(cluster));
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
    let ring = |node: NodeId| {
        let (at, radius) = motion.at(node)?;
        let cluster = subject.node(node)?.member_of?;
        let idle = subject.without_quorum(cluster).iter().any(|side| side.contains(node));
        if !motion.seen().blocks.is_empty() {
            return Some(CutRing { at, radius: RING_IN_BLOCK * radius, idle });
        }
        // At the upper edge of the stage, the ring moves down a little, so that it is not cut off.
        let hidden = (RING - 0.1) * radius + RING_MARGIN - at.y;
        let down = 0.1 * radius + hidden.clamp(0.0, 0.4 * radius);
        Some(CutRing { at: at.plus(pt(0.0, down)), radius: RING * radius, idle })
    };
    let rings: Vec<CutRing> = division.alone.iter().filter_map(ring).collect();
    let lines = division.lines(motion, scene);
    if lines.is_empty() && rings.is_empty() {
        return None;
    }
    let width = (0.05 * scene.unit).max(2.5);
    Some(Mark::Cut(Cut { lines: between_words(lines, width, scene), rings, width }))
}

/// The area for the lines of cuts: all hulls together, with some pixels `beyond` them.
fn frame(scene: &Scene, beyond: f32) -> Rect {
    let stage = scene.frame();
    let hulls = scene.hulls().map(|hull| Rect::around(&hull.outline));
    let all = hulls.reduce(|a, b| a.joined(&b)).unwrap_or(stage).grown(beyond);
    let (x, y) = (all.x.max(0.0), all.y.max(0.0));
    Rect::new(x, y, all.right().min(stage.w) - x, all.bottom().min(stage.h) - y)
}

/// The parts of a cut or a seam that cross no words, and not the terms of a log.
pub(super) fn between_words(mut lines: Vec<Line>, width: f32, scene: &Scene) -> Vec<Line> {
    let words = scene.words().map(|words| words.bounds().grown(5.0));
    let titles = scene.titles().flat_map(Title::areas).map(|area| area.grown(3.0));
    let numbers = scene.marks.iter().filter_map(|mark| match mark {
        Mark::Strip(strip) if strip.terms == CellTerms::Large => mark.node_area().map(|it| it.grown(2.0)),
        Mark::Pips(pips) => Some(pips.bounds().grown(3.0)),
        _ => None,
    });
    for room in words.chain(titles).chain(numbers).map(|room| room.grown(width / 2.0)) {
        lines = lines.iter().flat_map(|&line| outside(line, &room)).collect();
    }
    lines
}
