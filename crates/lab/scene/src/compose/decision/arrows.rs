//! Finds the ways between nodes. They begin and end clear of the reader's ring and of the tags.

use recraft_protocol::table::Table;
use recraft_protocol::types::NodeId;

use crate::compose::ways::clear_bow;
use crate::compose::you::ring_radius;
use crate::geometry::{Bow, Point, Rect};
use crate::layout::Spot;
use crate::motion::Motion;
use crate::palette::{Ink, Tone};
use crate::scene::{Arrow, Mark, Scene, YouMark};
use crate::subject::Subject;

/// The distance between the end of an arrow and what it points at, in pixels.
const GAP: f32 = 6.0;
/// An arrow bends in at most so many steps of this size, in radii.
const BENDS: u8 = 10;
const BEND: f32 = 0.15;
/// The length that an arrow needs to carry something, in radii.
const LONG: f32 = 1.9;

pub(super) struct Ways {
    pub(super) you: NodeId,
    /// The radius of a node.
    pub(super) unit: f32,
    /// The nodes where they are now. The radius of the reader's node is that of its ring.
    spots: Vec<Spot>,
    tags: Table<NodeId, Rect>,
}

impl Ways {
    pub(super) fn new(you: NodeId, scene: &Scene, motion: &Motion) -> Self {
        let mut spots = Vec::new();
        let mut tags = Table::new();
        for mark in &scene.marks {
            match mark {
                Mark::Node(node) => {
                    let radius = if node.id == you { ring_radius(node) } else { node.radius };
                    spots.push(Spot { node: node.id, at: node.at, radius });
                }
                Mark::You(YouMark::Tag(tag)) => _ = tags.insert(tag.node, tag.frame),
                _ => {}
            }
        }
        Self { you, unit: motion.seen().radius, spots, tags }
    }

    pub(super) fn spot(&self, node: NodeId) -> Option<&Spot> {
        self.spots.iter().find(|spot| spot.node == node)
    }

    pub(super) fn is_in_tag(&self, node: NodeId, at: Point) -> bool {
        self.tags.get(&node).is_some_and(|tag| tag.grown(GAP).holds(at))
    }

    /// The middle of all nodes.
    pub(super) fn middle(&self) -> Point {
        Point::mean(self.spots.iter().map(|spot| spot.at))
    }

    /// An arrow with room for something on it. Between neighbours, it bends towards the middle of the nodes.
    pub(super) fn long_arrow(&self, from: NodeId, to: NodeId, ink: Ink) -> Option<Arrow> {
        let start = self.spot(from)?.at;
        let left = self.spot(to)?.at.minus(start).left();
        let inwards = self.middle().minus(start).dot(left).signum();
        let bent = |step: u8| self.arrow(from, to, inwards * BEND * f32::from(step) * self.unit, ink);
        (0..BENDS)
            .filter_map(bent)
            .find(|arrow| length(arrow.path) >= LONG * self.unit)
            .or_else(|| bent(BENDS))
    }

    /// The arrow that passes no other node, and whose bow is nearest to the wished one.
    pub(super) fn arrow(&self, from: NodeId, to: NodeId, wished_bow: f32, ink: Ink) -> Option<Arrow> {
        let start = self.spot(from)?;
        let end = self.spot(to)?;
        let bow = clear_bow(start.at, end.at, wished_bow, &self.spots);
        let whole = Bow::between(start.at, end.at, start.radius + GAP / 2.0, end.radius + GAP, bow);
        let under_tag = |node: NodeId| whole.crossing(&[self.tags.get(&node)?.grown(GAP / 2.0)]);
        let first = under_tag(from).map_or(0.0, |[_, leaves]| leaves);
        let last = under_tag(to).map_or(1.0, |[enters, _]| enters);
        let path = if first < last { whole.stretch(first, last) } else { whole };
        Some(Arrow { from, to, path, done: 1.0, ink, steps_back: false })
    }
}

/// About how long a path is.
pub(super) fn length(path: Bow) -> f32 {
    let middle = path.at(0.5);
    (path.from.distance(middle) + middle.distance(path.to)).max(1.0)
}

/// An arrow for each vote that is counted. The reader's vote has its own, and a candidate needs none for itself.
pub(super) fn of_voters(subject: &Subject, ways: &Ways) -> Vec<Arrow> {
    let mut arrows = Vec::new();
    for election in &subject.elections {
        let Some(candidate) = election.candidate() else { continue };
        let ink = Ink::cluster(subject.hue(election.cluster), 0, Tone::Solid);
        for voter in election.given().iter().filter(|voter| ![candidate, ways.you].contains(voter)) {
            let arrow = ways.arrow(voter, candidate, 0.0, ink);
            arrows.extend(arrow.map(|arrow| Arrow { steps_back: candidate != ways.you, ..arrow }));
        }
    }
    arrows
}
