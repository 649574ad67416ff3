//! Draws the symbols of messages.
//!
//! Each symbol fits into a square with twice its size. Requests and messages with data point in their
//! direction. Responses are round. Refusals are empty and crossed. A lost message breaks in two and fades
//! out.

use crate::geometry::{Point, Rect, pt};
use crate::palette::Ink;
use crate::scene::{FlightMark, FlightState, Obstacle, Swarm};
use recraft_explain::glyph::Glyph;

use super::things::{Place, thing};
use super::{Brush, Font, Stroke, diamond};

/// The length of a trail, as a share of the way.
const TRAIL: f32 = 0.13;

pub(super) fn flight(flight: &FlightMark, brush: &mut dyn Brush) {
    match flight.fare {
        FlightState::Broken(left) => broken(flight, left, brush),
        FlightState::Flying => {
            way(flight, brush);
            if flight.obstacle == Some(Obstacle::Log) && flight.glyph != Glyph::Heartbeat {
                let radius = if flight.glyph == Glyph::Ack { 0.75 } else { 1.3 } * flight.size;
                brush.disc(flight.at, radius, Ink::Stage, 0.9);
            }
            if !flight.things.is_empty() {
                things(flight, brush);
            } else if matches!(flight.glyph, Glyph::Append | Glyph::PulledLog) {
                cells(flight, brush);
            } else {
                draw(flight.glyph, flight.at, flight.heading, flight.size, flight.ink, brush);
            }
            if let Some(frame) = flight.hold_box() {
                held(&frame, brush);
            }
        }
    }
    if let Some(text) = &flight.label {
        label(flight, text, brush);
    }
}

/// The data in a message, in a row.
fn things(flight: &FlightMark, brush: &mut dyn Brush) {
    let side = FlightMark::THING * flight.size;
    let left = flight.at.x - flight.breadth() / 2.0;
    for (place, own) in flight.things.iter().enumerate() {
        let at = pt(left + side * (place as f32 + 0.5), flight.at.y);
        let size = if own.fruit.is_some() { side } else { 1.3 * side };
        thing(own, Place { is_large: flight.is_large, ..Place::new(at, size, 2.2 * side) }, brush);
    }
}

/// The trail behind a message, or an arrow along its whole way.
fn way(flight: &FlightMark, brush: &mut dyn Brush) {
    let s = flight.size;
    if flight.whole {
        let path = flight.path;
        brush.begin();
        brush.move_to(path.from);
        brush.quad_to(path.control, path.to);
        let back = path.heading(1.0).times(-s);
        brush.line(path.to.plus(back).plus(back.left().times(0.55)), path.to);
        brush.line(path.to.plus(back).minus(back.left().times(0.55)), path.to);
        let ink = if flight.selected { Ink::Accent } else { flight.ink };
        brush.stroke(Stroke::new(ink, 1.75).alpha(0.75 * flight.strength));
    } else if flight.share > 0.02 && flight.glyph != Glyph::Heartbeat {
        let tail = flight.path.stretch((flight.share - TRAIL).max(0.0), flight.share);
        brush.begin();
        brush.move_to(tail.from);
        brush.quad_to(tail.control, tail.to);
        brush.stroke(Stroke::new(flight.ink, (s * 0.3).max(1.5)).alpha(0.3));
    }
    if flight.selected {
        brush.ring(flight.at, s * 1.75, Stroke::new(Ink::Accent, 2.5));
    } else if flight.hovered {
        brush.ring(flight.at, s * 1.75, Stroke::new(Ink::Text, 1.25).alpha(0.6));
    }
}

/// Two bars below the symbol show that the message is held. They have their own background.
fn held(frame: &Rect, brush: &mut dyn Brush) {
    let (at, s) = (frame.centre(), frame.w / 1.7);
    brush.disc(at, s * 0.85, Ink::Accent, 1.0);
    brush.begin();
    for side in [-0.3, 0.3] {
        let x = at.x + side * s;
        brush.line(pt(x, at.y - 0.34 * s), pt(x, at.y + 0.34 * s));
    }
    brush.stroke(Stroke::new(Ink::Stage, (s * 0.28).max(2.0)));
}

/// The text beside a message. [`crate::compose`] has already found a place for it.
fn label(flight: &FlightMark, text: &str, brush: &mut dyn Brush) {
    let news = flight.is_news();
    let frame = flight.label_box(text, flight.label_at);
    brush.plate(frame, 4.0, Ink::Stage, 0.85);
    let face = Font::middle(Ink::Text, flight.label_size());
    brush.text(text, frame.centre(), if news { face.bold() } else { face });
}

/// The two halves of a lost message, which move apart and fade out.
fn broken(flight: &FlightMark, left: f32, brush: &mut dyn Brush) {
    let (at, s) = (flight.at, flight.size);
    let apart = (1.0 - left) * s * 1.4 + s * 0.25;
    let angle = flight.heading.angle();
    let half = std::f32::consts::PI;
    brush.begin();
    for (side, from) in [(1.0, angle - half), (-1.0, angle)] {
        let centre = at.plus(flight.heading.left().times(apart * side));
        brush.arc(centre, s * 0.75, from, from + half);
        brush.close();
    }
    brush.fill(Ink::Down, left.max(0.25));
}

/// Draws a symbol around its centre.
pub(crate) fn draw(glyph: Glyph, at: Point, heading: Point, s: f32, ink: Ink, brush: &mut dyn Brush) {
    let thin = Stroke::new(ink, (s * 0.22).max(1.5));
    match glyph {
        Glyph::Ballot => ballot(at, heading, s, ink, brush),
        Glyph::Vote => {
            brush.disc(at, s * 0.95, ink, 1.0);
            mark(brush, |brush| brush.tick(at, s * 0.55), Stroke::new(Ink::OnSolid, s * 0.26));
        }
        Glyph::VoteRefused => hollow_disc(at, s * 0.9, ink, brush, |brush| brush.cross(at, s * 0.4)),
        // Heartbeats and their responses are the least important, so they are small and pale.
        Glyph::Heartbeat => brush.disc(at, s * 0.3, ink, 0.5),
        Glyph::Ack => brush.ring(at, s * 0.4, thin.alpha(0.6)),
        Glyph::AppendRefused => hollow_disc(at, s * 0.62, ink, brush, |brush| {
            let arm = pt(s * 0.75, s * 0.75);
            brush.line(at.minus(arm), at.plus(arm));
        }),
        Glyph::Append | Glyph::PulledLog => brush.disc(at, s * 0.5, ink, 1.0),
        Glyph::Snapshot => stack(at, s, ink, brush),
        Glyph::Notify => flag(at, s, ink, brush),
        Glyph::Pull | Glyph::PullUnknown | Glyph::PullPart => pull(glyph, at, heading, s, ink, brush),
        Glyph::Removed => hollow_disc(at, s * 0.85, ink, brush, |brush| {
            brush.line(at.minus(pt(s * 0.5, 0.0)), at.plus(pt(s * 0.5, 0.0)));
        }),
        Glyph::Prepare
        | Glyph::MergeYes
        | Glyph::MergeNo
        | Glyph::Commit
        | Glyph::Abort
        | Glyph::CommitAck
        | Glyph::MergeRedirect
        | Glyph::Query => diamonds(glyph, at, heading, s, ink, brush),
        Glyph::HoldsAll => {
            stack(at, s, ink, brush);
            mark(
                brush,
                |brush| brush.tick(at.plus(pt(0.0, -s * 0.1)), s * 0.6),
                Stroke::new(Ink::Text, s * 0.26),
            );
        }
        Glyph::Handover => star(at, s, ink, brush),
        Glyph::Housekeeping => hollow_disc(at, s * 0.7, ink, brush, |brush| {
            brush.rect(Rect::square(at, s * 0.28));
        }),
        Glyph::Request | Glyph::Reply | Glyph::ReplyElsewhere => client_disc(glyph, at, s, brush),
    }
}

/// Draws the outline of a new path.
fn mark(brush: &mut dyn Brush, path: impl FnOnce(&mut dyn Brush), stroke: Stroke) {
    brush.begin();
    path(brush);
    brush.stroke(stroke);
}

fn hollow_disc(at: Point, radius: f32, ink: Ink, brush: &mut dyn Brush, within: impl FnOnce(&mut dyn Brush)) {
    let stroke = Stroke::new(ink, (radius * 0.24).max(1.5));
    brush.disc(at, radius, Ink::Stage, 1.0);
    brush.stroke(stroke);
    mark(brush, within, Stroke::new(Ink::Text, (radius * 0.28).max(1.75)));
}

/// A ballot with a question mark, and a tip in the direction of travel.
fn ballot(at: Point, heading: Point, s: f32, ink: Ink, brush: &mut dyn Brush) {
    let side = heading.left();
    brush.begin();
    brush.polygon(&[
        at.plus(heading.times(1.65 * s)),
        at.plus(heading.times(0.7 * s)).plus(side.times(0.55 * s)),
        at.plus(heading.times(0.7 * s)).minus(side.times(0.55 * s)),
    ]);
    brush.fill(ink, 1.0);
    brush.begin();
    brush.pill(Rect::new(at.x - 0.85 * s, at.y - s, 1.7 * s, 2.0 * s), s * 0.25);
    brush.fill(Ink::Stage, 1.0);
    brush.stroke(Stroke::new(ink, (s * 0.2).max(1.5)));
    brush.text("?", at, Font::middle(Ink::Text, s * 1.6).bold());
}

/// Entries in a row, with the first one at the front.
fn cells(flight: &FlightMark, brush: &mut dyn Brush) {
    let s = flight.size;
    let heading = flight.heading;
    let side = s * 1.1;
    let pitch = s * 1.3;
    let count = flight.cells.len();
    let front = pitch * (count as f32 - 1.0) / 2.0;
    let tip = flight.at.plus(heading.times(front + side * 0.66));
    brush.begin();
    brush.move_to(tip.plus(heading.left().times(s * 0.5)));
    brush.line_to(tip.plus(heading.times(s * 0.5)));
    brush.line_to(tip.minus(heading.left().times(s * 0.5)));
    brush.stroke(Stroke::new(flight.ink, (s * 0.24).max(1.75)));
    for (place, &ink) in flight.cells.iter().enumerate() {
        let centre = flight.at.plus(heading.times(front - pitch * place as f32));
        brush.begin();
        brush.polygon(&square(centre, heading, side / 2.0));
        brush.fill(ink, 1.0);
        if flight.news {
            brush.begin();
            brush.polygon(&diamond(centre, side * 0.3));
            brush.fill(Ink::OnSolid, 1.0);
        }
    }
    let back = flight.at.minus(heading.times(front + side * 0.5));
    if flight.glyph == Glyph::PulledLog {
        let across = heading.left().times(s * 0.95);
        let bar = tip.plus(heading.times(s * 0.75));
        mark(
            brush,
            |brush| brush.line(bar.minus(across), bar.plus(across)),
            Stroke::new(Ink::Text, (s * 0.24).max(2.0)),
        );
    }
    if flight.more > 0 && flight.share > 0.15 {
        let at = back.minus(heading.times(s * 0.9));
        brush.text(&format!("+{}", flight.more), at, Font::middle(Ink::Text, s).bold());
    }
}

fn square(centre: Point, heading: Point, half: f32) -> [Point; 4] {
    let (a, b) = (heading.times(half), heading.left().times(half));
    [centre.plus(a).plus(b), centre.plus(a).minus(b), centre.minus(a).minus(b), centre.minus(a).plus(b)]
}

/// Three sheets in a stack.
fn stack(at: Point, s: f32, ink: Ink, brush: &mut dyn Brush) {
    for lift in [0.5, 0.0, -0.5] {
        let y = at.y + lift * s;
        brush.begin();
        brush.polygon(&[pt(at.x - s, y), pt(at.x, y - s * 0.48), pt(at.x + s, y), pt(at.x, y + s * 0.48)]);
        brush.fill(if lift < 0.0 { ink } else { Ink::Stage }, 1.0);
        brush.stroke(Stroke::new(ink, (s * 0.16).max(1.25)));
    }
}

fn flag(at: Point, s: f32, ink: Ink, brush: &mut dyn Brush) {
    let pole = at.x - s * 0.6;
    brush.begin();
    brush.polygon(&[
        pt(pole, at.y - s * 1.1),
        pt(at.x + s, at.y - s * 0.8),
        pt(at.x + s * 0.6, at.y - s * 0.35),
        pt(at.x + s, at.y + s * 0.1),
        pt(pole, at.y + s * 0.1),
    ]);
    brush.fill(ink, 1.0);
    mark(
        brush,
        |brush| brush.line(pt(pole, at.y - s * 1.1), pt(pole, at.y + s * 1.1)),
        Stroke::new(Ink::Text, (s * 0.2).max(1.5)),
    );
}

/// The path of a wide arrow around its centre.
pub(crate) fn arrow(at: Point, heading: Point, s: f32, brush: &mut dyn Brush) {
    let side = heading.left();
    let p = |along: f32, across: f32| at.plus(heading.times(along * s)).plus(side.times(across * s));
    brush.begin();
    brush.polygon(&[
        p(1.15, 0.0),
        p(0.1, 0.95),
        p(0.1, 0.4),
        p(-1.1, 0.4),
        p(-1.1, -0.4),
        p(0.1, -0.4),
        p(0.1, -0.95),
    ]);
}

fn pull(glyph: Glyph, at: Point, heading: Point, s: f32, ink: Ink, brush: &mut dyn Brush) {
    arrow(at, heading, s * 1.05, brush);
    brush.fill(Ink::Stage, 1.0);
    brush.stroke(Stroke::new(ink, (s * 0.2).max(1.5)));
    match glyph {
        Glyph::PullUnknown => {
            mark(brush, |brush| brush.cross(at, s * 0.6), Stroke::new(Ink::Text, (s * 0.24).max(1.75)));
        }
        Glyph::PullPart => stack(at.minus(heading.times(s * 0.2)), s * 0.5, ink, brush),
        _ => {}
    }
}

/// A star with four long points, for a leadership transfer.
fn star(at: Point, s: f32, ink: Ink, brush: &mut dyn Brush) {
    let (long, short) = (s * 1.15, s * 0.4);
    let points: Vec<Point> = (0..8)
        .map(|n| {
            let (sin, cos) = libm::sincosf(std::f32::consts::FRAC_PI_4 * n as f32);
            let arm = if n % 2 == 0 { long } else { short };
            at.plus(pt(cos * arm, sin * arm))
        })
        .collect();
    brush.begin();
    brush.polygon(&points);
    brush.fill(ink, 1.0);
}

fn diamonds(glyph: Glyph, at: Point, heading: Point, s: f32, ink: Ink, brush: &mut dyn Brush) {
    let full = matches!(glyph, Glyph::Commit | Glyph::Abort);
    let arm = if glyph == Glyph::CommitAck { s * 0.75 } else { s * 1.25 };
    brush.begin();
    brush.polygon(&diamond(at, arm));
    brush.fill(if full { ink } else { Ink::Stage }, 1.0);
    brush.stroke(Stroke::new(ink, (s * 0.22).max(1.75)));
    let within = Stroke::new(if full { Ink::OnSolid } else { Ink::Text }, (s * 0.24).max(1.75));
    match glyph {
        Glyph::MergeYes => mark(brush, |brush| brush.tick(at, s * 0.55), within),
        Glyph::MergeNo => mark(brush, |brush| brush.cross(at, s * 0.42), within),
        Glyph::Abort => {
            mark(brush, |brush| brush.cross(at, s * 1.1), Stroke::new(Ink::Text, (s * 0.26).max(2.0)));
        }
        Glyph::MergeRedirect => {
            let back = heading.times(s * 0.5);
            mark(brush, |brush| brush.line(at.minus(back), at.plus(back)), within);
            mark(brush, |brush| brush.line(at.plus(back), at.plus(back.left().times(0.6))), within);
        }
        Glyph::Query => brush.text("?", at, Font::middle(Ink::Text, s * 1.4).bold()),
        _ => {}
    }
}

/// A question, an answer, or the advice to ask another node.
fn client_disc(glyph: Glyph, at: Point, s: f32, brush: &mut dyn Brush) {
    let ink = if glyph == Glyph::Request { Ink::Text } else { Ink::Muted };
    brush.disc(at, 0.9 * s, Ink::OnSolid, 1.0);
    brush.stroke(Stroke::new(ink, (0.18 * s).max(1.5)));
    let within = Stroke::new(Ink::Text, (0.24 * s).max(1.75));
    match glyph {
        Glyph::Request => brush.text("?", at, Font::middle(Ink::Text, 1.5 * s).bold()),
        Glyph::Reply => mark(brush, |brush| brush.tick(at, 0.5 * s), within),
        _ => mark(brush, |brush| brush.cross(at, 0.35 * s), within),
    }
}

/// Draws similar messages together: one path for all trails, and one for all symbols.
pub(super) fn swarm(swarm: &Swarm, brush: &mut dyn Brush) {
    let s = swarm.size;
    let ink = swarm.ink;
    if swarm.glyph != Glyph::Heartbeat {
        brush.begin();
        for speck in &swarm.specks {
            brush.line(speck.tail, speck.at);
        }
        brush.stroke(Stroke::new(ink, (s * 0.3).max(1.25)).alpha(0.3));
    }
    brush.begin();
    for speck in &swarm.specks {
        let at = speck.at;
        match swarm.glyph {
            Glyph::Heartbeat => brush.circle(at, s * 0.3),
            Glyph::Ack => brush.circle(at, s * 0.42),
            _ => {
                brush.rect(Rect::square(at, if swarm.glyph == Glyph::Append { s * 0.55 } else { s * 0.5 }));
            }
        }
    }
    match swarm.glyph {
        // Heartbeats are the least important, so they are pale dots.
        Glyph::Heartbeat => brush.fill(ink, 0.45),
        Glyph::Ack => brush.stroke(Stroke::new(ink, (s * 0.22).max(1.25)).alpha(0.8)),
        Glyph::Request => {
            brush.fill(Ink::Stage, 1.0);
            brush.stroke(Stroke::new(ink, (s * 0.2).max(1.25)));
        }
        _ => brush.fill(ink, 0.9),
    }
}
