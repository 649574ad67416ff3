//! Measures how near the outlines come to the logs, so that no line crosses a cell.

use crate::contour::sides;
use crate::geometry::{Point, pt};
use crate::hit::inside;

use super::{Reach, Spot};

/// Sharper corners would not look like those of a cluster.
const LEAST_CORNER: f32 = 10.0;

/// The distance from the middle of a node to the lower edge of its log, and to that of large terms. In radii.
const LOG: f32 = 1.64;
pub(super) const LOG_WITH_TERMS: f32 = 1.8;

/// The room for a log that can be read: half of its width, and its height from the rim of its node. In pixels.
const LEGIBLE: Point = pt(57.0, 28.0);

/// The least distances from the middle of a node to an outline, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Clearance {
    /// To the left or right, at the height of its log.
    pub(crate) aside: f32,
    /// The same in an oval, without the extra room that keeps a full log readable.
    pub(crate) strictly_aside: f32,
    pub(crate) below: f32,
    /// The share of `aside` that is left at the height of large terms. An oval is narrower there.
    pub(crate) share_at_terms: f32,
}

impl Default for Clearance {
    fn default() -> Self {
        Self {
            aside: f32::INFINITY,
            strictly_aside: f32::INFINITY,
            below: f32::INFINITY,
            share_at_terms: 1.0,
        }
    }
}

impl Clearance {
    /// The room in an oval. On a small stage, a log rather touches it than becomes too small to read.
    pub(super) fn in_oval(border: &[Point], spots: &[Spot]) -> Self {
        let aside_at = |depth: f32| {
            let of_spot = |spot: &Spot| {
                let low = spot.at.plus(pt(0.0, depth * spot.radius));
                let aside = if inside(border, low) { distance_aside(border, low) } else { 0.0 };
                aside.max(Reach::FULL.side * spot.radius).max(LEGIBLE.x)
            };
            spots.iter().map(of_spot).fold(f32::MAX, f32::min)
        };
        let below = |spot: &Spot| {
            let is_below = |at: &&Point| at.y > spot.at.y && (at.x - spot.at.x).abs() < spot.radius;
            let distances = border.iter().filter(is_below).map(|at| at.y - spot.at.y);
            distances.fold(f32::INFINITY, f32::min).max(spot.radius + LEGIBLE.y)
        };
        let aside = aside_at(LOG);
        Self {
            aside,
            strictly_aside: spots
                .iter()
                .map(|spot| distance_aside(border, spot.at.plus(pt(0.0, LOG * spot.radius))))
                .fold(f32::MAX, f32::min),
            below: spots.iter().map(below).fold(f32::INFINITY, f32::min),
            share_at_terms: aside_at(LOG_WITH_TERMS) / aside,
        }
    }

    /// Takes the round corners of an outline into account. They come nearer to a wide log than its sides do.
    pub(super) fn add_corners(&mut self, outline: &[Point], spots: &[Spot]) {
        for spot in spots {
            let aside = distance_aside(outline, spot.at.plus(pt(0.0, Reach::FULL.down * spot.radius)));
            self.aside = self.aside.min(aside.max(Reach::FULL.side * spot.radius));
        }
    }

    /// Takes a border with right angles into account.
    pub(super) fn add(&mut self, border: &[Point], spots: &[Spot]) {
        for spot in spots {
            let log = Reach::FULL.footprint(spot.at, spot.radius);
            for (from, to) in sides(border) {
                let is_between = |at: f32, one: f32, other: f32| (at < one) != (at < other);
                if is_between(log.bottom() - 1.0, from.y, to.y) {
                    self.aside = self.aside.min((from.x - spot.at.x).abs());
                }
                let is_in_column = from.x.min(to.x) < log.right() - 1.0 && log.x + 1.0 < from.x.max(to.x);
                if is_in_column && from.y > spot.at.y {
                    self.below = self.below.min(from.y - spot.at.y);
                }
            }
        }
    }
}

/// The distance from a point to the nearest part of a border at its left or right.
fn distance_aside(border: &[Point], at: Point) -> f32 {
    let crossed = sides(border).filter(|(from, to)| (at.y < from.y) != (at.y < to.y));
    let crossings = crossed.map(|(from, to)| from.towards(to, (at.y - from.y) / (to.y - from.y)));
    crossings.map(|crossing| (crossing.x - at.x).abs()).fold(f32::INFINITY, f32::min)
}

/// The largest radius up to `wished` with which no corner of this border cuts the corner of a log.
pub(super) fn corner_radius(border: &[Point], spots: &[Spot], wished: f32) -> f32 {
    let mut radius = wished;
    for spot in spots {
        let log = Reach::FULL.footprint(spot.at, spot.radius);
        for corner in border.iter().filter(|corner| corner.y > spot.at.y) {
            let gap = pt((corner.x - spot.at.x).abs() - log.w / 2.0, corner.y - log.bottom());
            if gap.x > -1.0 && gap.y > -1.0 {
                // The arc of this radius touches the log.
                radius = radius.min(gap.x + gap.y + (2.0 * gap.x * gap.y).abs().sqrt());
            }
        }
    }
    radius.max(LEAST_CORNER.min(wished))
}
