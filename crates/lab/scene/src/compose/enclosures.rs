//! Draws a closed border around the nodes of one side of a partition: a ring around each node, and necks that join the rings.
//!
//! Rings without necks would say that these nodes cannot reach each other.

use recraft_protocol::types::{NodeId, NodeSet};

use crate::geometry::{Bow, Point, Rect, pt};
use crate::layout::Reach;
use crate::motion::Motion;
use crate::scene::{CutRing, Enclosure, Neck, Scene, Title};
use crate::subject::Subject;

/// The radius of a ring that has enough room. The log of its node is inside. In radii of the node.
const RING: f32 = 1.86;
/// In a block, titles and other outlines are near, and several large rings would cross the logs between them. So this ring is
/// only around the node itself.
const TIGHT_RING: f32 = 1.2;
/// A smaller ring would be hidden behind its node.
const LEAST_RING: f32 = 1.1;
/// The smallest distance between a ring and the upper edge of the stage, in pixels.
const RING_MARGIN: f32 = 3.0;
/// The width of a neck, in widths of the line.
const NECK: f32 = 6.0;
/// A neck bends in steps of this size, in radii, and by at most this many steps to each side.
const BEND: f32 = 0.4;
const BENDS_MAX: u8 = 16;
/// Where it bends most, as shares of its length. Near an end, it can pass a neighbour of that end.
const BENDS_AT: [f32; 3] = [0.5, 0.05, 0.95];
/// A neck is checked at so many points.
const SAMPLES: u8 = 32;

/// A node at its present place.
#[derive(Clone, Copy)]
struct Disc {
    node: NodeId,
    at: Point,
    radius: f32,
}

/// What a neck touches. The worst comes first, so the least value is the best neck.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Touched {
    nodes: usize,
    edges_of_frame: usize,
    titles: usize,
    logs_or_crowns: usize,
}

/// One enclosure for each of these sides. `width` is that of the line. Necks stay inside `frame` if they can.
pub(super) fn enclosures(
    sides: &[NodeSet],
    width: f32,
    frame: Rect,
    subject: &Subject,
    motion: &Motion,
    scene: &Scene,
) -> Vec<Enclosure> {
    let disc = |node: NodeId| motion.at(node).map(|(at, radius)| Disc { node, at, radius });
    let discs: Vec<Disc> = subject.nodes.iter().filter_map(|node| disc(node.id)).collect();
    let ringed: NodeSet = sides.iter().flat_map(NodeSet::iter).collect();
    let enclosure = |side: &NodeSet| {
        let (own, others): (Vec<Disc>, Vec<Disc>) = discs.iter().partition(|disc| side.contains(disc.node));
        let around = Surroundings { others, ringed: &ringed, width, frame, scene };
        let is_tight = side.len() > 1 || !motion.seen().blocks.is_empty();
        let rings: Vec<CutRing> =
            own.iter().map(|disc| around.ring(disc, is_tight, is_idle(subject, disc.node))).collect();
        Enclosure { necks: around.necks(&rings), rings }
    };
    sides.iter().map(enclosure).collect()
}

fn is_idle(subject: &Subject, node: NodeId) -> bool {
    let Some(cluster) = subject.node(node).and_then(|node| node.cluster.or(node.member_of)) else {
        return false;
    };
    subject.without_quorum(cluster).iter().any(|side| side.contains(node))
}

/// What an enclosure must keep clear of.
struct Surroundings<'a> {
    /// The nodes of the other sides.
    others: Vec<Disc>,
    /// All nodes that have a ring.
    ringed: &'a NodeSet,
    width: f32,
    frame: Rect,
    scene: &'a Scene,
}

impl Surroundings<'_> {
    fn ring(&self, disc: &Disc, is_tight: bool, idle: bool) -> CutRing {
        let least = LEAST_RING * disc.radius;
        let (wished, down) = if is_tight {
            (TIGHT_RING * disc.radius, 0.0)
        } else {
            // At the upper edge of the stage, the ring moves down a little, so that it is not cut off.
            let hidden = (RING - 0.1) * disc.radius + RING_MARGIN - disc.at.y;
            (RING * disc.radius, 0.1 * disc.radius + hidden.clamp(0.0, 0.4 * disc.radius))
        };
        let lower = disc.at.plus(pt(0.0, down));
        let radius = wished.min(self.room_at(lower));
        if radius >= least + down {
            CutRing { at: lower, radius, idle }
        } else {
            CutRing { at: disc.at, radius: wished.min(self.room_at(disc.at)).max(least), idle }
        }
    }

    /// The radius of the largest ring that touches no node of another side, and leaves room for its ring.
    fn room_at(&self, at: Point) -> f32 {
        let room = |other: &Disc| {
            let distance = other.at.distance(at);
            if self.ringed.contains(other.node) {
                distance / 2.0 - self.width
            } else {
                distance - other.radius - 2.0 * self.width
            }
        };
        self.others.iter().map(room).fold(f32::MAX, f32::min)
    }

    /// The shortest necks that join all rings.
    fn necks(&self, rings: &[CutRing]) -> Vec<Neck> {
        let mut apart = rings.to_vec();
        let mut joined: Vec<CutRing> = apart.pop().into_iter().collect();
        let mut necks = Vec::new();
        while !apart.is_empty() {
            let pairs = (0..apart.len()).flat_map(|place| joined.iter().map(move |ring| (place, *ring)));
            let length = |(place, ring): &(usize, CutRing)| apart[*place].at.distance(ring.at);
            let Some((place, from)) = pairs.min_by(|a, b| length(a).total_cmp(&length(b))) else { break };
            let to = apart.remove(place);
            necks.push(self.neck(&from, &to));
            joined.push(to);
        }
        necks
    }

    /// The straightest neck of those that touch least.
    fn neck(&self, from: &CutRing, to: &CutRing) -> Neck {
        let width = (NECK * self.width).min(from.radius).min(to.radius);
        let aside = to.at.minus(from.at).direction().left().times(self.scene.unit);
        let bent = |share: f32, by: f32| {
            let control = from.at.towards(to.at, share).plus(aside.times(by));
            // Its ends are inside the rings, so that they leave no gap.
            let end =
                |ring: &CutRing| ring.at.plus(control.minus(ring.at).direction().times(0.5 * ring.radius));
            Bow { from: end(from), control, to: end(to) }
        };
        let mut path = bent(0.5, 0.0);
        let mut least = self.touched(&path, width);
        for share in BENDS_AT {
            for steps in 1..=BENDS_MAX {
                if least == Touched::default() {
                    break;
                }
                for bend in [BEND, -BEND] {
                    let other = bent(share, bend * f32::from(steps));
                    let touched = self.touched(&other, width);
                    if touched < least {
                        (path, least) = (other, touched);
                    }
                }
            }
        }
        Neck { path, width, idle: from.idle && to.idle }
    }

    fn touched(&self, path: &Bow, width: f32) -> Touched {
        let clear = width / 2.0 + 2.0 * self.width;
        let points: Vec<Point> =
            (0..=SAMPLES).map(|step| path.at(f32::from(step) / f32::from(SAMPLES))).collect();
        let reach = Rect::around(&points).grown(clear);
        let crosses = |area: &Rect| points.iter().any(|at| area.grown(width / 2.0).holds(*at));
        let footprint = |disc: &Disc| Reach::FULL.footprint(disc.at, disc.radius);
        let near = || self.others.iter().filter(|disc| footprint(disc).overlaps(&reach));
        let is_touched = |disc: &&Disc| points.iter().any(|at| at.distance(disc.at) < disc.radius + clear);
        Touched {
            nodes: near().filter(is_touched).count(),
            edges_of_frame: usize::from(!self.frame.contains(&reach, self.width)),
            titles: self.scene.titles().flat_map(Title::areas).filter(crosses).count(),
            logs_or_crowns: near().map(footprint).filter(crosses).count(),
        }
    }
}
