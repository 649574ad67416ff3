//! How the lanes look, for every renderer.

use recraft_explain::words::lists::duration;
use recraft_sim::order::Order;

use super::picture::{CROWN_PX, TIMES_PX, level};
use super::{
    Bar, Drag, Fill, LETTERS, Lane, Picture, PinKey, PinMark, PinState, Row, SMALL_LETTERS, Shade, Sign,
};
use crate::geometry::{Point, Rect, pt};
use crate::paint::{Brush, Font, Stroke};
use crate::palette::{Ink, Theme, Tone};
use crate::scene::Align;
use crate::svg::drawn;
use crate::text::{clip, width};

/// How much of the background covers what has not been played yet.
const PALE: f32 = 0.55;
/// The distance between the strokes of a time in which a node is cut off.
const HATCH_PX: f32 = 7.0;

pub fn svg(picture: &Picture, theme: Theme) -> String {
    drawn((picture.width, picture.height), theme, |brush| paint(picture, brush))
}

pub fn paint(picture: &Picture, brush: &mut dyn Brush) {
    for (row, frame) in &picture.rows {
        paint_row(picture, row, *frame, brush);
    }
    if let Some(drag) = &picture.drag {
        drag_aids(picture, drag, brush);
    }
    for (row, frame) in &picture.rows {
        let is_selected = |mark: &PinMark| picture.selected == Some(mark.id) && !row.is_before;
        let (front, back): (Vec<_>, Vec<_>) =
            picture.pins(row, *frame).into_iter().partition(|(mark, _)| is_selected(mark));
        for (mark, frame) in back.into_iter().chain(front) {
            pin(mark, frame, is_selected(mark), brush);
        }
    }
    if !picture.is_slim {
        names(picture, brush);
        times(picture, brush);
    }
}

fn paint_row(picture: &Picture, row: &Row, frame: Rect, brush: &mut dyn Brush) {
    let line = level(row, frame, row.levels - 1);
    let is_filled = matches!(row.lane, Lane::Node(_) | Lane::Cluster(_)) && row.regions.is_empty();
    if !is_filled && row.levels == 1 {
        across(line, Stroke::new(Ink::Faint, 1.0).alpha(0.7), brush);
    }
    for (shown, frame) in picture.bars(row, frame) {
        bar(shown, frame, brush);
    }
    let mut last: Option<(f32, Sign)> = None;
    for &(at_us, kind) in &row.signs {
        let x = picture.axis.x(at_us);
        let is_crowded = last.is_some_and(|(last_x, last_kind)| last_kind == kind && x - last_x < 5.0);
        if !is_crowded && (frame.x..=frame.right()).contains(&x) {
            sign(kind, x, if kind == Sign::Violation { frame } else { line }, brush);
            last = Some((x, kind));
        }
    }
    let future_x = picture.axis.x(row.played_us).max(frame.x);
    if future_x < frame.right() {
        brush.blocks(
            &mut [Rect { x: future_x, w: frame.right() - future_x, ..frame }].into_iter(),
            Ink::Stage,
            PALE,
        );
    }
    // The words come after the pale layer, so that they keep their contrast.
    let pins: Vec<Rect> = picture.pins(row, frame).into_iter().map(|(_, frame)| frame).collect();
    let obstacles = obstacles(picture, row, frame, &pins);
    for (shown, frame) in picture.bars(row, frame) {
        if matches!(row.lane, Lane::Node(_)) && shown.fill != Fill::CutOff {
            state_label(shown, frame, &obstacles, picture.axis.x(row.played_us), brush);
        } else {
            label(shown, widest_gap(frame, &pins), shown.from_us > row.played_us, !picture.is_slim, brush);
        }
    }
    for (region, frame) in picture.regions(row, frame) {
        bar(region, frame, brush);
        label(region, widest_gap(frame, &pins), false, false, brush);
    }
}

/// What the term or the epoch on the lane of a node must not touch, from left to right.
fn obstacles(picture: &Picture, row: &Row, frame: Rect, pins: &[Rect]) -> Vec<Rect> {
    let cut_offs =
        picture.bars(row, frame).filter(|(bar, _)| bar.fill == Fill::CutOff).map(|(_, frame)| frame);
    let bids = row.signs.iter().filter(|(_, sign)| *sign != Sign::NewEpoch);
    let bids = bids.map(|&(at_us, _)| Rect { x: picture.axis.x(at_us) - 6.0, w: 12.0, ..frame });
    let mut all: Vec<Rect> = pins.iter().copied().chain(cut_offs).chain(bids).collect();
    all.order_by(|one, other| one.x.total_cmp(&other.x));
    all
}

/// Writes a term or an epoch as near to the beginning of its bar as it fits.
fn state_label(bar: &Bar, frame: Rect, obstacles: &[Rect], future_x: f32, brush: &mut dyn Brush) {
    if bar.labels.is_empty() {
        return;
    }
    let is_leader = bar.fill == Fill::Leader;
    let crown_px = if is_leader { CROWN_PX - 4.0 } else { 0.0 };
    let gaps = gaps(Rect { x: frame.x + crown_px, w: frame.w - crown_px, ..frame }, obstacles);
    // The pale part of a leader's bar needs another ink than the solid one.
    let parts = gaps.into_iter().flat_map(|gap| {
        let x = if is_leader { future_x.clamp(gap.x, gap.right()) } else { gap.x };
        [(Rect { w: x - gap.x, ..gap }, Ink::OnSolid), (Rect { x, w: gap.right() - x, ..gap }, Ink::Text)]
    });
    for (room, ink) in parts {
        if let Some(text) = bar.labels.iter().find(|text| width(text, SMALL_LETTERS) + 10.0 <= room.w) {
            let face = Font { size: SMALL_LETTERS, bold: false, align: Align::Start, ink };
            return brush.text(text, pt(room.x + 6.0, room.centre().y), face);
        }
    }
}

fn across(frame: Rect, stroke: Stroke, brush: &mut dyn Brush) {
    brush.begin();
    brush.line(pt(frame.x, frame.centre().y), pt(frame.right(), frame.centre().y));
    brush.stroke(stroke);
}

fn upright(x: f32, frame: Rect, stroke: Stroke, brush: &mut dyn Brush) {
    brush.begin();
    brush.line(pt(x, frame.y + 1.0), pt(x, frame.bottom() - 1.0));
    brush.stroke(stroke);
}

fn bar(bar: &Bar, frame: Rect, brush: &mut dyn Brush) {
    let ink = |tone| bar.hue.map_or(Ink::Down, |hue| Ink::cluster(hue, 0, tone));
    let boxed = Rect::centred(frame.centre(), (frame.w - 2.0).max(1.0), (frame.h - 3.0).max(1.0));
    let strip = Rect::centred(frame.centre(), frame.w, (frame.h - 4.0).min(18.0));
    match bar.fill {
        Fill::Step | Fill::LedStep => {
            brush.plate(boxed, 5.0, if bar.fill == Fill::Step { Ink::Stage } else { ink(Tone::Tint) }, 1.0);
            brush.stroke(Stroke::new(ink(Tone::Line), 1.0).alpha(0.55));
        }
        Fill::StuckStep | Fill::Request => {
            brush.plate(if bar.fill == Fill::Request { strip } else { boxed }, 5.0, Ink::Patience, 1.0);
            brush.stroke(Stroke::new(Ink::PatienceLine, 1.0));
        }
        Fill::Member => brush.blocks(&mut [strip].into_iter(), ink(Tone::Solid), 0.22),
        Fill::Leader => {
            brush.blocks(&mut [strip].into_iter(), ink(Tone::Solid), 1.0);
            if strip.w > 18.0 {
                crown(pt(strip.x + CROWN_PX / 2.0, strip.centre().y), 0.36 * strip.h, brush);
            }
        }
        Fill::Region(shade) => {
            brush.blocks(&mut [frame].into_iter(), Ink::Stage, 1.0);
            let block = Rect { w: (frame.w - 1.0).max(1.0), h: frame.h - 1.0, ..frame };
            brush.blocks(&mut [block].into_iter(), Ink::Region(shade), 1.0);
        }
        Fill::Downtime { is_total } => {
            let block = Rect { w: (frame.w - 1.0).max(1.0), h: strip.h + 2.0, y: strip.y - 1.0, ..strip };
            let edge = Rect { y: block.bottom(), h: 1.0, ..block };
            brush.blocks(
                &mut [block].into_iter(),
                Ink::Region(Shade::Lilac),
                if is_total { 1.0 } else { 0.55 },
            );
            brush.blocks(&mut [edge].into_iter(), Ink::Region(Shade::Purple), 1.0);
        }
        Fill::CutOff => hatch(strip, brush),
        Fill::Hint => brush.blocks(&mut [strip].into_iter(), Ink::Stage, 1.0),
        Fill::Paused => across(frame, Stroke::new(ink(Tone::Line), 2.0).dashed(7.0, 6.0), brush),
        Fill::Down => across(frame, Stroke::new(Ink::Down, 1.6).dashed(0.5, 5.0), brush),
    }
}

/// Slanted strokes, through which the bar below stays visible.
fn hatch(strip: Rect, brush: &mut dyn Brush) {
    brush.begin();
    brush.rect(strip);
    brush.fill(Ink::Stage, PALE);
    for nth in 0..(strip.w / HATCH_PX) as u32 {
        let x = strip.x + nth as f32 * HATCH_PX;
        brush.line(pt(x, strip.bottom()), pt(x + HATCH_PX, strip.y));
    }
    brush.stroke(Stroke::new(Ink::Alarm, 1.0).alpha(0.7));
}

fn crown(middle: Point, half: f32, brush: &mut dyn Brush) {
    brush.begin();
    brush.crown(middle, half);
    brush.fill(Ink::OnSolid, 1.0);
}

fn sign(sign: Sign, x: f32, frame: Rect, brush: &mut dyn Brush) {
    let middle = pt(x, frame.centre().y);
    match sign {
        Sign::Candidacy => {
            brush.disc(middle, (0.27 * frame.h).min(6.0), Ink::OnSolid, 1.0);
            brush.stroke(Stroke::new(Ink::Muted, 1.5));
        }
        Sign::PreVote => brush.disc(middle, 2.0, Ink::Muted, 1.0),
        Sign::NewEpoch => upright(x, frame, Stroke::new(Ink::Text, 2.0), brush),
        Sign::Violation => upright(x, frame, Stroke::new(Ink::Alarm, 3.0), brush),
    }
}

/// The parts of a bar that nothing covers. The obstacles are in order from left to right.
fn gaps(bar: Rect, obstacles: &[Rect]) -> Vec<Rect> {
    let mut gaps = Vec::new();
    let mut x = bar.x;
    let end = Rect { x: bar.right(), ..bar };
    for obstacle in obstacles.iter().filter(|obstacle| obstacle.overlaps(&bar)).chain([&end]) {
        if obstacle.x > x {
            gaps.push(Rect { x, w: obstacle.x - x, ..bar });
        }
        x = x.max(obstacle.right());
    }
    gaps
}

fn widest_gap(bar: Rect, pins: &[Rect]) -> Rect {
    let wider = |widest: Rect, gap: Rect| if gap.w > widest.w { gap } else { widest };
    gaps(bar, pins).into_iter().fold(Rect { w: 0.0, ..bar }, wider)
}

fn label(bar: &Bar, room: Rect, is_future: bool, has_duration: bool, brush: &mut dyn Brush) {
    let size = if room.h < 18.0 { SMALL_LETTERS } else { LETTERS };
    let fits = |text: &&String| width(text, size) + 8.0 <= room.w && size + 2.0 <= room.h;
    let timed = if has_duration { bar.timed_label() } else { None };
    let Some(text) = timed.iter().chain(&bar.labels).find(fits) else { return };
    if bar.fill == Fill::CutOff {
        brush.plate(Rect::centred(room.centre(), width(text, size) + 6.0, size + 1.0), 3.0, Ink::Stage, 1.0);
    }
    let ink = match bar.fill {
        Fill::StuckStep | Fill::Request => Ink::PatienceWord,
        Fill::Region(Shade::Purple | Shade::Red) => Ink::OnSolid,
        fill if is_future || fill == Fill::Hint => Ink::Muted,
        _ => Ink::Text,
    };
    brush.text(text, room.centre(), Font::middle(ink, size));
}

/// A tag whose point is at the time of the command.
fn outline_of_pin(frame: Rect, brush: &mut dyn Brush) {
    let right = frame.right() - 1.0;
    brush.begin();
    brush.move_to(pt(frame.x, frame.centre().y));
    brush.line_to(pt(frame.x + 7.0, frame.y));
    brush.line_to(pt(right - 4.0, frame.y));
    brush.quad_to(pt(right, frame.y), pt(right, frame.y + 4.0));
    brush.line_to(pt(right, frame.bottom() - 4.0));
    brush.quad_to(pt(right, frame.bottom()), pt(right - 4.0, frame.bottom()));
    brush.line_to(pt(frame.x + 7.0, frame.bottom()));
    brush.close();
}

fn pin(pin: &PinMark, frame: Rect, is_selected: bool, brush: &mut dyn Brush) {
    let ink = if is_selected { Ink::You } else { Ink::Text };
    let middle = frame.centre().plus(pt(2.0, 0.0));
    outline_of_pin(frame, brush);
    if matches!(pin.id, PinKey::Note(_)) && !is_selected {
        brush.fill(Ink::Idle, 1.0);
        brush.stroke(Stroke::new(Ink::Muted, 1.0));
        return brush.text(&pin.label, middle, Font::middle(Ink::Text, LETTERS));
    }
    if pin.state == PinState::On {
        brush.stroke(Stroke::new(Ink::Stage, 2.0));
        brush.fill(ink, 1.0);
        return brush.text(&pin.label, middle, Font::middle(Ink::OnSolid, LETTERS).bold());
    }
    brush.fill(Ink::Stage, 1.0);
    let stroke = Stroke::new(ink, 1.2);
    brush.stroke(if pin.state == PinState::Off { stroke.dashed(3.0, 3.0) } else { stroke });
    brush.text(&pin.label, middle, Font::middle(ink, LETTERS));
    if pin.state == PinState::Off {
        across(Rect::centred(middle, frame.w - 18.0, 0.0), Stroke::new(ink, 1.0), brush);
    }
}

fn drag_aids(picture: &Picture, drag: &Drag, brush: &mut dyn Brush) {
    let lanes = picture.rows.iter().filter(|(row, _)| !row.is_before && row.lane != Lane::Steps);
    let Some(frame) = lanes.map(|(_, frame)| *frame).reduce(|all, frame| all.joined(&frame)) else { return };
    for &at_us in &drag.targets_us {
        upright(picture.axis.x(at_us), frame, Stroke::new(Ink::Accent, 1.0).dashed(2.0, 4.0), brush);
    }
    outline_of_pin(drag.origin, brush);
    brush.fill(Ink::Stage, PALE);
    brush.stroke(Stroke::new(Ink::Muted, 1.2).dashed(3.0, 3.0));
}

fn names(picture: &Picture, brush: &mut dyn Brush) {
    let right = picture.plot().start;
    // This covers the pins that have partly left the window.
    brush.blocks(&mut [Rect::new(0.0, 0.0, right - 1.0, picture.height)].into_iter(), Ink::Stage, 1.0);
    for (row, frame) in &picture.rows {
        let ink = if row.is_before { Ink::Muted } else { Ink::Text };
        let bold = matches!(row.lane, Lane::Node(_) | Lane::Client(_) | Lane::Cluster(_));
        let face = Font { size: LETTERS, bold, align: Align::Start, ink };
        brush.text(&clip(&row.name, LETTERS, right - 8.0), pt(4.0, frame.centre().y), face);
    }
}

fn times(picture: &Picture, brush: &mut dyn Brush) {
    let Some((_, last)) = picture.rows.last() else { return };
    let line = Rect { y: last.bottom(), h: TIMES_PX, ..*last };
    let face = Font { size: SMALL_LETTERS, bold: false, align: Align::Start, ink: Ink::Muted };
    let end = duration(picture.time_in_view().end);
    brush.text(&end, pt(line.right() - 2.0, line.centre().y), Font { align: Align::End, ..face });

    for (x, text) in picture.times() {
        upright(x, line, Stroke::new(Ink::Faint, 1.0), brush);
        brush.text(&text, pt(x + 4.0, line.centre().y), face);
    }
}
