//! Draws logs. Committed entries are filled, others have only an outline. Each cell contains the term of its
//! entry.

use crate::geometry::{Point, Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{Cell, Look, Strip};
use crate::text::width;

use super::things::{Place, thing};
use super::{Brush, Face, Stroke};

/// From this height on, a cell has its term. One bold digit can be read in a smaller size than words, and without it, only
/// the shade of a cell would tell the term.
const LEAST_CELL: f32 = 9.0;
/// Lower cells have no round corners if they are filled. You would hardly see them, and a stage with small cells has many.
const LEAST_ROUND: f32 = 20.0;

pub(super) fn strip(strip: &Strip, brush: &mut dyn Brush) {
    let cells = &strip.cells;
    let body = |cell: &Cell| Rect::new(cell.x, strip.y, cell.w, strip.h);
    let line = (strip.h * 0.075).max(1.5);
    let corner = 0.12 * strip.h;
    // Draw cells with the same look and colour together.
    let mut rest = cells.as_slice();
    while let Some(first) = rest.first() {
        let run = rest.iter().take_while(|cell| (cell.look, cell.ink) == (first.look, first.ink)).count();
        let same;
        (same, rest) = rest.split_at(run);
        if first.look == Look::Committed && strip.h < LEAST_ROUND {
            brush.blocks(&mut same.iter().map(body), first.ink);
            continue;
        }
        brush.begin();
        for cell in same {
            match cell.look {
                Look::Committed => brush.pill(body(cell), corner),
                Look::Compacted => {
                    brush.rect(Rect::new(cell.x, strip.y + strip.h * 0.66, cell.w, strip.h * 0.34));
                }
                Look::Open | Look::Missing => brush.pill(body(cell).grown(-line / 2.0), corner),
            }
        }
        match first.look {
            Look::Committed => brush.fill(first.ink, 1.0),
            Look::Compacted => brush.fill(first.ink, 0.6),
            Look::Open => {
                brush.fill(Ink::OnSolid, 1.0);
                brush.stroke(Stroke::new(first.ink, line));
            }
            Look::Missing => brush.stroke(Stroke::new(first.ink, 1.0).alpha(0.85).dashed(1.5, 3.0)),
        }
    }
    terms(strip, brush);
    marks(strip, brush);
    more_before(strip, brush);
}

/// Dots before the first cell, if the log has earlier entries. There is no room for them beside small logs.
fn more_before(strip: &Strip, brush: &mut dyn Brush) {
    if strip.h < LEAST_LETTERS {
        return;
    }
    let Some(first) = strip.cells.first().filter(|cell| cell.index > 1) else { return };
    let size = (0.68 * strip.h).max(LEAST_LETTERS);
    // In the font of the terms: a change of font takes longer than the text.
    brush.text("…", pt(first.x - 0.7 * size, strip.y + strip.h / 2.0), Face::middle(Ink::Muted, size).bold());
}

/// The terms, in cells that are large enough for readable text.
fn terms(strip: &Strip, brush: &mut dyn Brush) {
    if strip.h < LEAST_CELL {
        return;
    }
    for cell in &strip.cells {
        let Some(term) = cell.term.filter(|_| cell.w > 0.7 * strip.h) else { continue };
        let middle = pt(cell.x + cell.w / 2.0, strip.y + strip.h / 2.0);
        if let Some((_, own)) = strip.things.iter().find(|(index, _)| *index == cell.index) {
            let size = if own.thing.fruit.is_some() { 0.8 } else { 0.95 } * strip.h;
            let alpha = if own.is_foreign { 0.6 } else { 1.0 };
            thing(&own.thing.initial(), Place { alpha, ..Place::new(middle, size, 0.9 * cell.w) }, brush);
            continue;
        }
        let text = term.to_string();
        let size = (0.68 * strip.h).max(LEAST_LETTERS.min(strip.h)).min((cell.w - 2.0) / width(&text, 1.0));
        let ink = if cell.look == Look::Committed { Ink::OnSolid } else { Ink::Text };
        brush.text(&text, middle, Face::middle(ink, size).bold());
    }
}

/// Diamonds on configuration entries, and bars after epoch boundaries.
fn marks(strip: &Strip, brush: &mut dyn Brush) {
    for cell in strip.cells.iter().filter(|cell| cell.config && cell.w > strip.h * 0.7) {
        let at = pt(cell.x + cell.w / 2.0, strip.y + strip.h);
        brush.begin();
        brush.polygon(&diamond(at, strip.h * 0.24));
        brush.fill(Ink::OnSolid, 1.0);
        brush.stroke(Stroke::new(cell.ink, (strip.h * 0.075).max(1.5)));
    }
    for cell in strip.cells.iter().filter(|cell| cell.boundary) {
        let x = cell.x + cell.w + 0.5;
        brush.begin();
        brush.line(pt(x, strip.y - strip.h * 0.2), pt(x, strip.y + strip.h * 1.2));
        brush.stroke(Stroke::new(Ink::Text, (strip.h * 0.1).max(2.0)));
    }
}

pub(crate) fn diamond(centre: Point, arm: f32) -> [Point; 4] {
    [pt(0.0, -arm), pt(arm, 0.0), pt(0.0, arm), pt(-arm, 0.0)].map(|corner| centre.plus(corner))
}
