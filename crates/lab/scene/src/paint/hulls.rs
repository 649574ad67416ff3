//! Draws the hulls of clusters, the islands of nodes, and the seams of clusters that will split.

use crate::palette::{Ink, Tone};
use crate::scene::{Hull, Island, Mark, Scene, Seam};

use super::{Brush, Faint, Stroke};

const LINE: f32 = 2.0;

pub(super) fn hulls(scene: &Scene, marks: &[Mark], brush: &mut dyn Brush) {
    for mark in marks {
        if let Mark::Hull(own) = mark {
            Faint::when(scene.steps_back(mark), brush, |brush| hull(own, brush));
        }
    }
}

fn hull(hull: &Hull, brush: &mut dyn Brush) {
    let line = Stroke::new(Ink::cluster(hull.hue, 4, Tone::Line), LINE);
    brush.begin();
    brush.smooth(&hull.outline);
    // The background covers the inner half of these lines.
    if hull.selected {
        brush.stroke(Stroke::new(Ink::Accent, LINE + 8.0));
    } else if hull.hovered {
        brush.stroke(Stroke::new(Ink::Text, LINE + 3.0).alpha(0.6));
    }
    if hull.is_unknown {
        brush.fill(Ink::Stage, 1.0);
        brush.stroke(line.dashed(4.0 * LINE, 4.0 * LINE));
        return;
    }
    brush.fill(Ink::cluster(hull.hue, 2, Tone::Tint), 1.0);
    if !hull.idle.is_empty() {
        brush.begin();
        hull.idle.iter().for_each(|part| brush.polygon(part));
        brush.fill(Ink::Idle, 1.0);
        brush.begin();
        brush.smooth(&hull.outline);
    }
    brush.stroke(line);
}

pub(super) fn island(island: &Island, brush: &mut dyn Brush) {
    let tint = Ink::cluster(island.hue, 2, Tone::Tint);
    match island.corner {
        Some(corner) => brush.plate(island.frame, corner, tint, 1.0),
        None => brush.disc(island.frame.centre(), island.frame.w / 2.0, tint, 1.0),
    }
    if island.selected {
        brush.stroke(Stroke::new(Ink::Accent, 2.0 * LINE));
    } else {
        brush.stroke(Stroke::new(Ink::cluster(island.hue, 4, Tone::Line), 0.7 * LINE));
    }
}

/// The seam of a split. It is dashed while the split is proposed, and solid when it is committed.
pub(super) fn seam(seam: &Seam, unit: f32, brush: &mut dyn Brush) {
    let width_of_line = (0.036 * unit).max(2.0);
    let stroke = Stroke::new(Ink::Muted, width_of_line);
    brush.begin();
    for &(from, to) in &seam.lines {
        brush.line(from, to);
    }
    brush.stroke(if seam.agreed { stroke } else { stroke.dashed(3.5 * width_of_line, 4.0 * width_of_line) });
}
