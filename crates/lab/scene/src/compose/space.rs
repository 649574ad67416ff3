//! Keeps track of the parts of the stage that are taken, while labels get their places.

use crate::geometry::{Bow, Point, Rect};
use crate::motion::Motion;
use crate::scene::{Mark, Scene, VoteArrow};
use crate::view::View;

/// The radius that a node takes with the rings around it, relative to its own.
const DISC: f32 = 1.08;
/// A part of a label outside the stage is so many times worse than one that covers something.
const OUTSIDE: f32 = 9.0;
/// A line is in the way of a label if it comes nearer than this, in pixels.
pub(super) const CLEAR_OF_LINE: f32 = 4.0;

/// A node. A label can stand in the corner of its box.
struct Disc {
    at: Point,
    radius: f32,
}

impl Disc {
    fn overlaps(&self, area: &Rect) -> bool {
        let way = area.nearest(self.at).minus(self.at);
        way.dot(way) < self.radius * self.radius
    }
}

pub(super) struct Space {
    stage: Rect,
    discs: Vec<Disc>,
    boxes: Vec<Rect>,
    /// A label can stand on them, but it is better beside them.
    arrows: Vec<Bow>,
}

impl Space {
    /// The stage without the marks of a scene, and without what the controls of the page cover. A node counts at the place
    /// where it belongs, so that no label jumps while a node passes by.
    pub(super) fn around(scene: &Scene, arrows: &[VoteArrow], view: &View, motion: &Motion) -> Self {
        let rest_of_way = |node| Some(motion.home_of(node)?.minus(motion.at(node)?.0));
        let (wide, high) = view.covered.corner;
        let corner = Rect::new(scene.width - wide, scene.height - high, wide, high);
        let stage = Rect::new(0.0, view.covered.top, scene.width, scene.height - view.covered.top);
        let arrows = arrows.iter().map(|arrow| arrow.path).collect();
        let mut space = Self { stage, discs: Vec::new(), boxes: vec![corner], arrows };
        for mark in &scene.marks {
            let way = match mark {
                Mark::Node(node) => rest_of_way(node.id),
                Mark::Strip(strip) => rest_of_way(strip.node),
                _ => None,
            };
            let way = way.unwrap_or_default();
            if let Mark::Node(node) = mark {
                space.discs.push(Disc { at: node.at.plus(way), radius: DISC * node.radius });
            }
            space.take(mark.areas().into_iter().map(|area| Rect {
                x: area.x + way.x,
                y: area.y + way.y,
                ..area
            }));
        }
        space
    }

    pub(super) fn take(&mut self, areas: impl IntoIterator<Item = Rect>) {
        self.boxes.extend(areas);
    }

    pub(super) fn is_free(&self, area: &Rect) -> bool {
        self.stage.contains(area, 0.0)
            && !self.boxes.iter().any(|other| other.overlaps(area))
            && !self.discs.iter().any(|disc| disc.overlaps(area))
    }

    pub(super) fn has_arrow_in(&self, areas: &[Rect]) -> bool {
        let is_crossed = |arrow: &Bow, area: &Rect| arrow.crossing(&[area.grown(CLEAR_OF_LINE)]).is_some();
        self.arrows.iter().any(|arrow| areas.iter().any(|area| is_crossed(arrow, area)))
    }

    /// About how many square pixels a label in this area would hide or lose.
    pub(super) fn covered_by(&self, area: &Rect) -> f32 {
        let outside = area.w * area.h - area.shared_with(&self.stage);
        let discs = self.discs.iter().filter(|disc| disc.overlaps(area));
        let discs = discs.map(|disc| Rect::square(disc.at, disc.radius));
        let taken = discs.chain(self.boxes.iter().copied());
        OUTSIDE * outside + taken.map(|other| area.shared_with(&other)).sum::<f32>()
    }
}
