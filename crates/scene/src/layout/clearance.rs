//! Measures how near the outlines come to the logs, so that no line crosses a cell.

use crate::contour::sides;
use crate::geometry::{Point, pt};

use super::{Reach, Spot};

/// Sharper corners would not look like those of a cluster.
const LEAST_CORNER: f32 = 10.0;

/// The least distances from the middle of a node to an outline, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Clearance {
    /// To the left or right, at the height of its log.
    pub(crate) aside: f32,
    pub(crate) below: f32,
}

impl Default for Clearance {
    fn default() -> Self {
        Self { aside: f32::INFINITY, below: f32::INFINITY }
    }
}

impl Clearance {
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
