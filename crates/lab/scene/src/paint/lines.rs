//! Draws cuts, and lines between nodes.

use crate::palette::{Ink, Tone};
use crate::scene::{Cut, Enclosure, Link, LinkKind, Trace};

use super::{Brush, Stroke};

/// The edge of a neck consists of so many straight pieces.
const NECK_PIECES: u8 = 16;

/// A red zigzag between the sides, and a dashed red border around single or scattered nodes.
pub(super) fn cut(cut: &Cut, brush: &mut dyn Brush) {
    let stroke = Stroke::new(Ink::Alarm, cut.width);
    for own in &cut.enclosures {
        enclosure(own, stroke.dashed(2.5 * cut.width, 2.5 * cut.width), brush);
    }
    brush.begin();
    for &(from, to) in &cut.lines {
        brush.zigzag(from, to, Cut::SWING * cut.width);
    }
    brush.stroke(stroke);
}

/// All edges come first. Then the insides cover them wherever a neck opens into a ring.
fn enclosure(enclosure: &Enclosure, edge: Stroke, brush: &mut dyn Brush) {
    let ground = |idle: bool| if idle { Ink::Idle } else { Ink::Stage };
    for ring in &enclosure.rings {
        brush.ring(ring.at, ring.radius, edge);
    }
    for neck in &enclosure.necks {
        brush.begin();
        for aside in [neck.width / 2.0, -neck.width / 2.0] {
            let at = |share: f32| neck.path.at(share).plus(neck.path.heading(share).left().times(aside));
            brush.move_to(at(0.0));
            for piece in 1..=NECK_PIECES {
                brush.line_to(at(f32::from(piece) / f32::from(NECK_PIECES)));
            }
        }
        brush.stroke(edge);
    }
    for neck in &enclosure.necks {
        brush.begin();
        brush.move_to(neck.path.from);
        brush.quad_to(neck.path.control, neck.path.to);
        brush.stroke(Stroke::new(ground(neck.idle), neck.width - edge.width));
    }
    for ring in &enclosure.rings {
        brush.disc(ring.at, ring.radius - edge.width / 2.0, ground(ring.idle), 1.0);
    }
}

pub(super) fn link(link: &Link, unit: f32, brush: &mut dyn Brush) {
    let line = Ink::cluster(link.hue, 4, Tone::Line);
    brush.begin();
    for piece in link.pieces() {
        brush.move_to(piece.from);
        brush.quad_to(piece.control, piece.to);
    }
    match link.kind {
        // If there are very many nodes, these lines must be thin and pale.
        LinkKind::Follows if unit < 18.0 => brush.stroke(Stroke::new(line, 1.0).alpha(0.16)),
        LinkKind::Follows => brush.stroke(Stroke::new(line, (0.024 * unit).max(1.0))),
        LinkKind::Working => brush.stroke(Stroke::new(Ink::Text, (0.08 * unit).max(2.5)).alpha(0.75)),
        LinkKind::Severed => {
            brush.stroke(Stroke::new(Ink::Muted, 1.5).alpha(0.8).dashed(2.0, 6.0));
            severed(link, unit, brush);
        }
    }
}

pub(super) fn trace(trace: &Trace, brush: &mut dyn Brush) {
    brush.begin();
    match *trace {
        Trace::Line { whole, drawn } => {
            brush.line(whole.0, whole.1);
            brush.stroke(Stroke::new(Ink::Accent, 2.0).alpha(0.8).dashed(8.0, 7.0));
            brush.begin();
            brush.line(drawn.0, drawn.1);
            brush.stroke(Stroke::new(Ink::Accent, 4.0));
        }
        Trace::Link { from, to } => {
            let back = to.minus(from).direction().times(12.0);
            brush.line(from, to);
            brush.line(to.minus(back).plus(back.left().times(0.55)), to);
            brush.line(to.minus(back).minus(back.left().times(0.55)), to);
            brush.stroke(Stroke::new(Ink::Accent, 3.0));
        }
        Trace::Answer(way) => {
            brush.move_to(way.from);
            brush.quad_to(way.control, way.to);
            brush.stroke(Stroke::new(Ink::Text, 2.0).dashed(2.0, 6.0));
        }
        Trace::Gap { at, radius } => {
            brush.circle(at, radius);
            brush.stroke(Stroke::new(Ink::Muted, 2.0).alpha(0.8).dashed(4.0, 6.0));
        }
    }
}

/// Two bars across the middle of a link that is cut, with a gap between them and an arrowhead before them.
fn severed(link: &Link, unit: f32, brush: &mut dyn Brush) {
    let along = link.path.heading(0.5);
    let across = along.left().times((unit * 0.2).clamp(5.0, 11.0));
    let middle = link.path.at(0.5);
    brush.begin();
    for offset in [-4.0, 4.0] {
        let p = middle.plus(along.times(offset));
        brush.line(p.minus(across), p.plus(across));
    }
    let tip = middle.minus(along.times(9.0));
    let back = along.times(across.length() * 0.8);
    brush.line(tip.minus(back).plus(across.times(0.6)), tip);
    brush.line(tip.minus(back).minus(across.times(0.6)), tip);
    brush.stroke(Stroke::new(Ink::Text, 2.0));
}
