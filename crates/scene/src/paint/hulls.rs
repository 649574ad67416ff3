//! Draws the hulls of clusters, and the seams of clusters that will split.

use crate::geometry::Rect;
use crate::layout::LEAST_LETTERS;
use crate::palette::{Ink, Tone};
use crate::scene::{BOLD, Hull, Mark, Remnant, Scene, Seam};
use crate::text::width;

use super::{Brush, Face, Faint, Stroke};

/// Draws all hulls: first their lines, then their backgrounds. So clusters that merge have one common line
/// around them.
pub(super) fn hulls(scene: &Scene, marks: &[Mark], brush: &mut dyn Brush) {
    let line = (0.037 * scene.unit).max(2.0);
    let mut each = |paint: &dyn Fn(&Hull, &mut dyn Brush)| {
        for mark in marks {
            if let Mark::Hull(hull) = mark {
                Faint::when(scene.steps_back(mark), brush, |brush| paint(hull, brush));
            }
        }
    };
    each(&|hull, brush| edge(hull, line, brush));
    each(&|hull, brush| {
        brush.begin();
        brush.smooth(&hull.outline);
        brush.fill(Ink::cluster(hull.hue, 2, Tone::Tint), 1.0);
    });
    each(&|hull, brush| {
        if !hull.idle.is_empty() {
            brush.begin();
            hull.idle.iter().for_each(|part| brush.polygon(part));
            brush.fill(Ink::Idle, 1.0);
        }
    });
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
