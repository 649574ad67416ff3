//! Draws the hulls of clusters, and the seams of clusters that will split.

use crate::geometry::Rect;
use crate::layout::LEAST_LETTERS;
use crate::palette::{Ink, Tone};
use crate::scene::{BOLD, Hull, Mark, Remnant, Seam, Spot, SpotShape};
use crate::text::width;

use super::{Brush, Face, Stroke};

/// Draws all hulls: first their lines, then their backgrounds. So clusters that merge have one common line
/// around them.
pub(super) fn hulls(marks: &[Mark], unit: f32, brush: &mut dyn Brush) {
    let all = || marks.iter().filter_map(|mark| if let Mark::Hull(hull) = mark { Some(hull) } else { None });
    let line = (0.037 * unit).max(2.0);
    for hull in all() {
        edge(hull, line, brush);
    }
    for hull in all() {
        brush.begin();
        brush.smooth(&hull.outline);
        brush.fill(Ink::cluster(hull.hue, 2, Tone::Tint), 1.0);
    }
    for hull in all() {
        if !hull.idle.is_empty() {
            brush.begin();
            hull.idle.iter().for_each(|part| brush.polygon(part));
            brush.fill(Ink::Idle, 1.0);
        }
    }
}

/// The line around a hull. The background covers its inner half.
fn edge(hull: &Hull, line: f32, brush: &mut dyn Brush) {
    brush.begin();
    brush.smooth(&hull.outline);
    if hull.selected {
        brush.stroke(Stroke::new(Ink::Accent, 2.0 * line + 8.0));
    } else if hull.hovered {
        brush.stroke(Stroke::new(Ink::Text, 2.0 * line + 3.0).alpha(0.6));
    }
    let ink = Ink::cluster(hull.hue, 4, Tone::Line);
    if hull.sealed {
        brush.stroke(Stroke::new(ink, 6.0 * line));
        brush.stroke(Stroke::new(Ink::Stage, 4.0 * line));
    }
    let stroke = Stroke::new(ink, 2.0 * line);
    brush.stroke(if hull.gathering { stroke.dashed(6.0 * line, 6.0 * line) } else { stroke });
}

/// A piece of another cluster, with a gap around it.
pub(super) fn remnant(remnant: &Remnant, brush: &mut dyn Brush) {
    let Remnant { frame, hue, text_at, .. } = *remnant;
    let line = Ink::cluster(hue, 4, Tone::Line);
    let tint = Ink::cluster(hue, 2, Tone::Tint);
    brush.plate(frame, 0.2 * frame.w, tint, 1.0);
    brush.stroke(Stroke::new(Ink::Stage, 8.0));
    brush.stroke(Stroke::new(line, 2.0));
    if !remnant.text.is_empty() {
        let wide = BOLD * width(&remnant.text, LEAST_LETTERS) + 8.0;
        brush.plate(
            Rect::new(text_at.x - wide / 2.0, text_at.y - 8.0, wide, 16.0),
            8.0,
            Ink::cluster(hue, 0, Tone::Solid),
            1.0,
        );
        brush.text(&remnant.text, text_at, Face::middle(Ink::OnSolid, LEAST_LETTERS).bold());
    }
}

/// The seam of a split. It is dashed while the split is proposed, and solid when it is committed.
pub(super) fn seam(seam: &Seam, unit: f32, brush: &mut dyn Brush) {
    let width_of_line = (0.056 * unit).max(2.5);
    let stroke = Stroke::new(Ink::Text, width_of_line);
    brush.begin();
    for &(from, to) in &seam.lines {
        brush.line(from, to);
    }
    brush.stroke(if seam.agreed { stroke } else { stroke.dashed(2.5 * width_of_line, 2.5 * width_of_line) });
}

/// A ring around an item that a caption is about. It is dotted, and the ring of the selection is solid.
pub(super) fn spot(spot: &Spot, brush: &mut dyn Brush) {
    brush.begin();
    match &spot.shape {
        SpotShape::Circle(middle, radius) => brush.circle(*middle, *radius),
        SpotShape::Outline(outline) => brush.smooth(outline),
    }
    brush.stroke(Stroke::new(Ink::Accent, spot.width).dashed(0.5 * spot.width, 1.7 * spot.width));
}
