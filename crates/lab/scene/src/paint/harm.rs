//! Draws harm: a lost entry is crossed out, and a copy that survives has a red edge.

use crate::geometry::pt;
use crate::palette::Ink;
use crate::scene::HarmMark;

use super::faces::{corner, inscription};
use super::words::words;
use super::{Brush, Stroke};

pub(super) fn harm(harm: &HarmMark, brush: &mut dyn Brush) {
    let line = (0.06 * harm.frame.h).clamp(2.0, 3.0);
    let edge = Stroke::new(Ink::Alarm, line);
    let Some(loss) = &harm.loss else {
        // Red on a dark cell is hard to see, above all without colours. So a light line parts them.
        brush.begin();
        brush.pill(harm.frame.grown(-0.6 * line), corner(harm.frame));
        brush.stroke(Stroke::new(Ink::OnSolid, 0.6 * line));
        brush.begin();
        brush.pill(harm.frame.grown(0.1 * line), corner(harm.frame));
        brush.stroke(edge);
        return;
    };
    brush.plate(harm.frame.grown(-line / 2.0), corner(harm.frame), Ink::OnSolid, 1.0);
    brush.stroke(edge);
    if let Some(face) = &loss.face {
        inscription(face, Ink::Text, true, brush);
        let half = pt((face.bounds().w / 2.0).max(0.6 * face.size), -0.28 * face.size);
        brush.begin();
        brush.line(face.at.minus(half), face.at.plus(half));
        brush.stroke(Stroke::new(Ink::Alarm, (0.1 * face.size).max(1.5)));
    }
    words(&loss.word, brush);
}
