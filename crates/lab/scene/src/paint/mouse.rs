//! Draws the arrow of a mouse. In an animation, it shows what a reader would press.

use crate::geometry::{Point, pt};
use crate::palette::Ink;

use super::{Brush, Stroke};

/// The corners of the arrow, in pixels from its tip.
const CORNERS: [Point; 7] = [
    pt(0.0, 0.0),
    pt(0.0, 26.0),
    pt(6.0, 20.0),
    pt(11.0, 31.0),
    pt(15.0, 29.0),
    pt(10.0, 19.0),
    pt(19.0, 19.0),
];

pub(super) fn mouse(tip: Point, brush: &mut dyn Brush) {
    brush.begin();
    brush.polygon(&CORNERS.map(|corner| tip.plus(corner)));
    brush.fill(Ink::Text, 1.0);
    brush.stroke(Stroke::new(Ink::Stage, 1.5));
}
