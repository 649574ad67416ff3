//! Draws the soft edge around what a caption names.

use crate::scene::{Halo, HaloShape};

use super::{Brush, Stroke};

pub(super) fn halo(halo: &Halo, brush: &mut dyn Brush) {
    let outside = halo.width / 2.0;
    brush.begin();
    match &halo.shape {
        HaloShape::Circle { at, radius } => brush.circle(*at, radius + outside),
        HaloShape::Frame(frame) => brush.pill(frame.grown(outside), 0.25 * frame.h + outside),
        HaloShape::Outline(outline) => brush.smooth(outline),
    }
    brush.stroke(Stroke::new(halo.ink, halo.width).alpha(halo.alpha));
}
