//! Draws a space-time diagram with any brush.

use recraft_i18n::t;

use crate::geometry::{Point, Rect, pt};
use crate::paint::{Brush, Font, Stroke, diamond};
use crate::palette::{Ink, Theme, Tone};
use crate::scene::Align;
use recraft_explain::glyph::Glyph;
use recraft_explain::words::messages;

use super::diagram::{AXIS, Band, Diagram, Lane, MessageLine, NAMES, SignMark, Weight};
use super::lives::Sign;

/// The opacity of items outside the cone.
const DIM: f32 = 0.16;

/// The size of an arrowhead, in pixels.
#[derive(Clone, Copy)]
struct Head {
    length: f32,
    half_width: f32,
    /// How far it stays away from the middle of the lane, which would hide it.
    gap: f32,
}

const SMALL_HEAD: Head = Head { length: 5.0, half_width: 2.4, gap: 0.0 };
const LARGE_HEAD: Head = Head { length: 7.0, half_width: 3.2, gap: 3.0 };

/// Draws a diagram. The area must be empty.
pub fn paint(diagram: &Diagram, brush: &mut dyn Brush) {
    axis(diagram, brush);
    for band in &diagram.bands {
        stretch(band, brush);
    }
    lines(&diagram.lines, diagram.is_annotated, brush);
    if let Some(x) = diagram.now_x {
        brush.begin();
        brush.line(pt(x, 0.0), pt(x, diagram.height - AXIS));
        brush.stroke(Stroke::new(Ink::Muted, 1.0).dashed(3.0, 4.0));
    }
    for mark in &diagram.signs {
        sign(mark, brush);
    }
    if diagram.is_annotated {
        refusals(&diagram.lines, brush);
    }
    names(diagram, brush);
    if diagram.is_annotated {
        // Lanes that have scrolled below the axis must not run through its times.
        brush.blocks(
            &mut [Rect::new(0.0, diagram.height - AXIS, diagram.width, AXIS)].into_iter(),
            Ink::Stage,
            1.0,
        );
        times(diagram, brush);
        note(diagram, brush);
    } else {
        label(diagram, brush);
    }
    if diagram.left_out > 0 {
        let text = t!("{left_out} messages not drawn: zoom in to see them", left_out = diagram.left_out);
        let at = pt(diagram.width - 8.0, 9.0);
        let width = crate::text::width(&text, 10.5) + 12.0;
        brush.begin();
        brush.rect(Rect::new(diagram.width - 2.0 - width, 0.0, width + 2.0, 18.0));
        brush.fill(Ink::Stage, 0.92);
        brush.text(&text, at, Font { align: Align::End, ..Font::middle(Ink::Muted, 10.5) });
    }
}

/// The diagram as an SVG document in the colours of this theme. `None` means light or dark, as the reader prefers.
#[must_use]
pub fn svg(diagram: &Diagram, theme: Option<Theme>) -> String {
    let size = (diagram.width, diagram.height);
    let draw = |brush: &mut dyn Brush| paint(diagram, brush);
    match theme {
        Some(theme) => crate::svg::drawn(size, theme, draw),
        None => crate::svg::adaptive(size, draw),
    }
}

fn axis(diagram: &Diagram, brush: &mut dyn Brush) {
    let bottom = diagram.height - AXIS;
    brush.begin();
    for tick in &diagram.ticks {
        brush.line(pt(tick.x, 0.0), pt(tick.x, bottom));
    }
    brush.stroke(Stroke::new(Ink::Faint, 1.0).alpha(0.6));
    if !diagram.is_annotated {
        times(diagram, brush);
    }
}

fn times(diagram: &Diagram, brush: &mut dyn Brush) {
    let bottom = diagram.height - AXIS;
    for tick in &diagram.ticks {
        brush.text(&tick.label, pt(tick.x, bottom + AXIS / 2.0), Font::middle(Ink::Muted, 10.5));
    }
}

fn ink(hue: Option<(u16, u8)>, tone: Tone) -> Ink {
    hue.map_or(Ink::Down, |(hue, step)| Ink::cluster(hue, step, tone))
}

fn stretch(band: &Band, brush: &mut dyn Brush) {
    let alpha = if band.dim { DIM } else { 1.0 };
    let to = pt(band.to, band.from.y);
    brush.begin();
    brush.line(band.from, to);
    let stroke = match (band.up, band.hue) {
        (false, _) => Stroke::new(Ink::Down, 1.0).dashed(1.0, 5.0),
        (true, None) => Stroke::new(Ink::Down, 1.5).dashed(2.0, 4.0),
        (true, _) if band.leads => Stroke::new(ink(band.hue, Tone::Solid), 7.0),
        (true, _) => Stroke::new(ink(band.hue, Tone::Solid), 2.5),
    };
    brush.stroke(stroke.alpha(alpha));
}

/// Draws lines with the same look together.
fn lines(all: &[MessageLine], is_annotated: bool, brush: &mut dyn Brush) {
    let look = |line: &MessageLine| (line.chosen, line.dim, line.weight, line.hue);
    for group in all.chunk_by(|a, b| look(a) == look(b)) {
        let first = &group[0];
        // Without a GPU, lines of one pixel are drawn several times faster than wider ones. So only rare messages are wider.
        let (width, alpha) = match first.weight {
            _ if first.chosen => (2.5, 1.0),
            Weight::Routine => (1.0, 0.45),
            Weight::Entries => (1.0, 0.95),
            Weight::Story => (1.8, 1.0),
        };
        let alpha = if first.dim && !first.chosen { alpha * DIM } else { alpha };
        let ink = if first.chosen { Ink::Accent } else { ink(first.hue, Tone::Line) };
        brush.begin();
        for line in group {
            brush.line(line.from, line.to);
            if !is_annotated && line.onward.is_none() && !line.lost {
                arrow(line.from, line.to, SMALL_HEAD, brush);
            } else if is_annotated && !line.lost {
                arrow(line.from, line.onward.unwrap_or(line.to), LARGE_HEAD, brush);
            }
        }
        brush.stroke(Stroke::new(ink, width).alpha(alpha));
        if group.iter().any(|line| line.onward.is_some()) {
            brush.begin();
            for (line, onward) in group.iter().filter_map(|line| Some((line, line.onward?))) {
                brush.line(line.to, onward);
            }
            brush.stroke(Stroke::new(ink, width).alpha(alpha * 0.7).dashed(3.0, 4.0));
        }
        if group.iter().any(|line| line.lost) {
            brush.begin();
            for line in group.iter().filter(|line| line.lost) {
                brush.cross(line.to, 3.0);
            }
            brush.stroke(Stroke::new(Ink::Alarm, 1.6).alpha(if first.dim { 0.3 } else { 1.0 }));
        }
    }
}

/// The head of an arrow, if there is enough room.
fn arrow(from: Point, to: Point, head: Head, brush: &mut dyn Brush) {
    let way = to.minus(from);
    if way.length() < 16.0 {
        return;
    }
    let along = way.direction();
    let tip = to.minus(along.times(head.gap));
    let back = tip.minus(along.times(head.length));
    let side = along.left().times(head.half_width);
    brush.move_to(back.plus(side));
    brush.line_to(tip);
    brush.line_to(back.minus(side));
}

/// A cross where a node sends a refusal.
fn refusals(lines: &[MessageLine], brush: &mut dyn Brush) {
    for line in lines.iter().filter(|line| matches!(line.glyph, Glyph::VoteRefused | Glyph::AppendRefused)) {
        refusal(line.from, if line.dim { 0.45 } else { 1.0 }, brush);
    }
}

/// Its disc tells it from the cross of a lost message.
fn refusal(at: Point, alpha: f32, brush: &mut dyn Brush) {
    brush.disc(at, 6.0, Ink::Stage, 1.0);
    brush.stroke(Stroke::new(Ink::Alarm, 1.0).alpha(alpha));
    brush.begin();
    brush.cross(at, 2.6);
    brush.stroke(Stroke::new(Ink::Alarm, 1.8).alpha(alpha));
}

/// Writes the note after the end of its message. Near the edge, it stands beyond the lane, where it does not cover the arrow.
fn note(diagram: &Diagram, brush: &mut dyn Brush) {
    let Some((id, verdict)) = &diagram.note else { return };
    let Some(line) = diagram.lines.iter().find(|line| line.id == *id) else { return };
    let end = line.onward.unwrap_or(line.to);
    let text = crate::text::clip(&verdict.words, 11.0, diagram.width - NAMES - 16.0);
    let width = crate::text::width(&text, 11.0);
    let last_x = diagram.width - width - 8.0;
    let beside_lane = if end.y < line.from.y { -14.0 } else { 14.0 };
    let at = if end.x + 12.0 <= last_x { pt(end.x + 12.0, end.y) } else { pt(last_x, end.y + beside_lane) };
    let at = pt(at.x.max(NAMES + 4.0), at.y.min(diagram.height - AXIS - 9.0).max(9.0));
    brush.plate(Rect::new(at.x - 4.0, at.y - 9.0, width + 8.0, 18.0), 5.0, Ink::Stage, 0.92);
    let ink = if verdict.is_negative { Ink::Alarm } else { Ink::Text };
    brush.text(&text, at, Font { align: Align::Start, ..Font::middle(ink, 11.0) });
}

fn sign(mark: &SignMark, brush: &mut dyn Brush) {
    let alpha = if mark.dim && !mark.chosen { DIM } else { 1.0 };
    let solid = ink(mark.hue, Tone::Solid);
    let at = mark.at;
    let edge = Stroke::new(Ink::Stage, 1.2).alpha(alpha);
    let line = Stroke::new(ink(mark.hue, Tone::Line), 1.8).alpha(alpha);
    brush.begin();
    match mark.sign {
        Sign::Stood => {
            brush.circle(at, 4.5);
            brush.fill(Ink::Stage, alpha);
            brush.stroke(line);
        }
        Sign::Won => {
            let r = 6.5;
            let low = at.y + 4.5;
            brush.polygon(&[
                pt(at.x - r, low),
                pt(at.x - r, low - 8.0),
                pt(at.x - r / 2.0, low - 4.5),
                pt(at.x, low - 10.0),
                pt(at.x + r / 2.0, low - 4.5),
                pt(at.x + r, low - 8.0),
                pt(at.x + r, low),
            ]);
            brush.fill(solid, alpha);
            brush.stroke(edge);
        }
        Sign::Committed => {
            brush.rect(Rect::new(at.x - 2.5, at.y - 5.5, 5.0, 11.0));
            brush.fill(solid, alpha);
            brush.stroke(edge);
        }
        Sign::Configured => {
            brush.polygon(&diamond(at, 5.5));
            brush.fill(solid, alpha);
            brush.stroke(edge);
        }
        Sign::Crossed => {
            brush.line(pt(at.x, at.y - 7.5), pt(at.x, at.y + 7.5));
            brush.stroke(Stroke::new(Ink::Text, 2.5).alpha(alpha));
        }
        Sign::Crashed => {
            brush.cross(at, 4.5);
            brush.stroke(Stroke::new(Ink::Text, 2.0).alpha(alpha));
        }
        Sign::Restarted => {
            brush.polygon(&[pt(at.x - 3.5, at.y - 5.0), pt(at.x + 5.5, at.y), pt(at.x - 3.5, at.y + 5.0)]);
            brush.fill(solid, alpha);
            brush.stroke(edge);
        }
        Sign::Noted => {
            brush.circle(at, 3.0);
            brush.fill(solid, alpha);
            brush.stroke(edge);
        }
        Sign::Violated => {
            brush.polygon(&[pt(at.x, at.y - 7.0), pt(at.x + 7.0, at.y + 5.5), pt(at.x - 7.0, at.y + 5.5)]);
            brush.fill(Ink::Alarm, 1.0);
            brush.stroke(edge);
        }
    }
    if mark.chosen {
        brush.ring(at, 10.0, Stroke::new(Ink::Accent, 2.0));
    }
}

fn names(diagram: &Diagram, brush: &mut dyn Brush) {
    brush.begin();
    brush.rect(Rect::new(0.0, 0.0, NAMES - 4.0, diagram.height));
    brush.fill(Ink::Stage, 0.9);
    for lane in &diagram.lanes {
        name(lane, brush);
    }
    // A change of font takes longer than a text, so the bold names come last.
    for lane in &diagram.lanes {
        let Some(cluster) = lane.group else { continue };
        let face = Font { align: Align::Start, ..Font::middle(name_ink(lane), 11.0) }.bold();
        brush.text(&cluster.to_string(), pt(6.0, lane.y), face);
    }
}

fn name_ink(lane: &Lane) -> Ink {
    lane.hue.map_or(Ink::Muted, |(hue, step)| Ink::cluster(hue, step, Tone::Word))
}

fn name(lane: &Lane, brush: &mut dyn Brush) {
    let face = |size| Font { align: Align::End, ..Font::middle(name_ink(lane), size) };
    brush.text(
        &lane.name,
        pt(NAMES - 10.0, lane.y),
        if lane.selected { face(12.0).bold() } else { face(12.0) },
    );
    if lane.selected {
        brush.begin();
        brush.line(pt(NAMES - 6.0, lane.y - 6.0), pt(NAMES - 6.0, lane.y + 6.0));
        brush.stroke(Stroke::new(Ink::Accent, 2.5));
    }
}

/// The name of the selected message, next to its middle.
fn label(diagram: &Diagram, brush: &mut dyn Brush) {
    let Some(line) = diagram.lines.iter().rev().find(|line| line.chosen) else { return };
    let text = messages::title(line.glyph);
    let width = crate::text::width(text, 11.0);
    let middle = line.from.towards(line.to, 0.5);
    let x = (middle.x + 8.0).clamp(NAMES, (diagram.width - width - 8.0).max(NAMES));
    brush.plate(Rect::new(x - 4.0, middle.y - 9.0, width + 8.0, 18.0), 5.0, Ink::Stage, 0.92);
    brush.text(text, pt(x, middle.y), Font { align: Align::Start, ..Font::middle(Ink::Text, 11.0) });
}
