//! Draws the soft edge around what a caption names, and the line around a group that it counts.

use crate::scene::{GroupOutline, Halo, HaloShape};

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

pub(super) fn group(group: &GroupOutline, brush: &mut dyn Brush) {
    brush.begin();
    brush.polygon(&group.outline);
    brush.fill(group.ink, 0.07);
    let line = Stroke::new(group.ink, 2.5);
    brush.stroke(if group.is_dashed { line.dashed(9.0, 6.0) } else { line });
}
