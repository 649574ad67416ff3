//! Draws the marks in the rings for a reader who is a node.

use crate::geometry::{Bow, Point, pt};
use crate::palette::{Ink, Tone};
use crate::scene::{Arrow, Bubble, Tag, TagLook, YouMark};

use super::ballots::stadium;
use super::{Brush, Faint, Font, Stroke};

/// How far a ballot leans, in radians.
const TILT: f32 = 0.18;

pub(super) fn mark(mark: &YouMark, unit: f32, brush: &mut dyn Brush) {
    let pen = (0.065 * unit).clamp(2.0, 3.5);
    match mark {
        YouMark::Ring { at, radius } => brush.ring(*at, *radius, Stroke::new(Ink::Accent, 1.25 * pen)),
        YouMark::Ballot { at, size } => ballot(*at, *size, brush),
        YouMark::Arrow(own) => Faint::when(own.steps_back, brush, |brush| arrow(own, pen, brush)),
        YouMark::Bubble(own) => bubble(own, brush),
        YouMark::Tag(own) => tag(own, brush),
    }
}

fn ballot(at: Point, size: f32, brush: &mut dyn Brush) {
    /// The share of each side that a round corner takes.
    const CORNER: f32 = 0.17;
    let right = Point::unit(TILT).times(0.41 * size);
    let down = Point::unit(TILT).left().times(0.5 * size);
    let corners = [(-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)]
        .map(|(x, y)| at.plus(right.times(x)).plus(down.times(y)));
    brush.begin();
    brush.move_to(corners[3].towards(corners[0], CORNER));
    for (place, &corner) in corners.iter().enumerate() {
        brush.line_to(corner.towards(corners[(place + 3) % 4], CORNER));
        brush.quad_to(corner, corner.towards(corners[(place + 1) % 4], CORNER));
    }
    brush.close();
    brush.fill(Ink::OnSolid, 1.0);
    brush.tick(at, 0.25 * size);
    brush.stroke(Stroke::new(Ink::Accent, 0.09 * size));
}

fn arrow(arrow: &Arrow, pen: f32, brush: &mut dyn Brush) {
    let Arrow { path, done, ink, .. } = *arrow;
    let curve = |part: Bow, brush: &mut dyn Brush| {
        brush.begin();
        brush.move_to(part.from);
        brush.quad_to(part.control, part.to);
    };
    if done < 1.0 {
        curve(path.stretch(done, 1.0), brush);
        brush.stroke(Stroke::new(ink, pen).dashed(0.1, 2.6 * pen));
    }
    curve(path.stretch(0.0, done), brush);
    let back = path.heading(1.0).times(-3.2 * pen);
    let aside = back.left().times(0.78);
    brush.move_to(path.to.plus(back).plus(aside));
    brush.line_to(path.to);
    brush.line_to(path.to.plus(back).minus(aside));
    brush.stroke(Stroke::new(ink, pen));
}

fn bubble(bubble: &Bubble, brush: &mut dyn Brush) {
    let Bubble { frame, text, detail, tail, size, ink } = bubble;
    brush.plate(*frame, *size, *ink, 1.0);
    brush.stroke(Stroke::new(Ink::OnSolid, 2.5));
    if let Some(tip) = *tail {
        let foot = frame.grown(-0.7 * size).nearest(tip);
        let aside = tip.minus(foot).direction().left().times(0.65 * size);
        brush.begin();
        brush.polygon(&[foot.plus(aside), tip, foot.minus(aside)]);
        brush.fill(*ink, 1.0);
    }
    let middle = frame.centre();
    if detail.is_empty() {
        return brush.text(text, middle, Font::middle(Ink::OnSolid, *size).bold());
    }
    let line = pt(0.0, 0.6 * size);
    brush.text(text, middle.minus(line), Font::middle(Ink::OnSolid, *size).bold());
    brush.text(detail, middle.plus(line), Font::middle(Ink::OnSolid, 0.92 * size));
}

fn tag(tag: &Tag, brush: &mut dyn Brush) {
    brush.begin();
    stadium(tag.frame, brush);
    brush.fill(if tag.look == TagLook::Lacking { Ink::Patience } else { Ink::OnSolid }, 1.0);
    let (line, word) = match tag.look {
        TagLook::Hue(hue) => (Ink::cluster(hue, 0, Tone::Solid), Ink::cluster(hue, 2, Tone::Word)),
        TagLook::Yours => {
            brush.fill(Ink::Accent, 0.08);
            (Ink::Accent, Ink::You)
        }
        TagLook::Lacking => (Ink::PatienceLine, Ink::PatienceWord),
    };
    brush.stroke(Stroke::new(line, 1.5));
    brush.text(&tag.text, tag.frame.centre(), Font::middle(word, tag.size).bold());
}
