//! Draws logs. A band is behind the committed entries. A cell is filled if its node knows that the entry is committed.
//! Each cell contains the term of its entry.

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
    band(strip, brush);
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
    hatching(strip, brush);
    terms(strip, brush);
    marks(strip, brush);
    more_before(strip, brush);
}

fn band(strip: &Strip, brush: &mut dyn Brush) {
    let Some((committed, ink)) = strip.band else { return };
    let last = strip.cells.iter().rfind(|cell| cell.index <= committed);
    let (Some(first), Some(last)) = (strip.cells.first(), last) else { return };
    let aside = 0.04 * strip.h;
    let beyond = (0.2 * strip.h).max(3.0);
    let wide = last.x + last.w - first.x + 2.0 * aside;
    brush.plate(Rect::new(first.x - aside, strip.y - beyond, wide, strip.h + 2.0 * beyond), 0.0, ink, 0.33);
}

fn hatching(strip: &Strip, brush: &mut dyn Brush) {
    for cell in strip.cells.iter().filter(|cell| cell.is_outvoted) {
        let at = |x: f32, y: f32| pt(cell.x + x * cell.w, strip.y + y * strip.h);
        brush.begin();
        for share in [0.33, 0.67] {
            brush.line(at(0.0, share), at(share, 0.0));
            brush.line(at(share, 1.0), at(1.0, share));
        }
        brush.line(at(0.0, 1.0), at(1.0, 0.0));
        brush.stroke(Stroke::new(Ink::Down, (0.07 * strip.h).max(1.0)).alpha(0.7));
    }
}

/// The number of earlier entries before the first cell, or dots if they are many. There is no room for them beside small logs.
fn more_before(strip: &Strip, brush: &mut dyn Brush) {
    if strip.h < LEAST_CELL {
        return;
    }
    let Some(first) = strip.cells.first().filter(|cell| cell.index > 1) else { return };
    let size = (0.68 * strip.h).max(LEAST_LETTERS);
    let (text, size) = if first.index <= 10 && first.look != Look::Missing {
        (format!("+{}", first.index - 1), (0.5 * strip.h).max(LEAST_LETTERS))
    } else {
        ("…".to_owned(), size)
    };
    // In the font of the terms: a change of font takes longer than the text.
    brush.text(
        &text,
        pt(first.x - 0.8 * size, strip.y + strip.h / 2.0),
        Face::middle(Ink::Muted, size).bold(),
    );
}

/// The terms, in cells that are large enough for readable text.
fn terms(strip: &Strip, brush: &mut dyn Brush) {
    if strip.h < LEAST_CELL {
        return;
    }
    for cell in &strip.cells {
        let Some(term) = cell.term else { continue };
        if cell.w <= 0.7 * strip.h {
            continue;
        }
        let middle = pt(cell.x + cell.w / 2.0, strip.y + strip.h / 2.0);
        let own = strip.things.iter().find(|(index, _)| *index == cell.index).map(|(_, own)| own);
        if let Some(own) = own.filter(|own| own.thing.fruit.is_some()) {
            let size = 0.8 * strip.h;
            let alpha = if own.is_foreign { 0.6 } else { 1.0 };
            thing(&own.thing.initial(), Place { alpha, ..Place::new(middle, size, 0.9 * cell.w) }, brush);
            continue;
        }
        // A label would cover the cell, so that a filled one would look hollow.
        let letter = cell.sign.or_else(|| own?.thing.value.chars().next());
        let text = letter.map_or_else(|| term.to_string(), String::from);
        let size = (0.68 * strip.h).max(LEAST_LETTERS.min(strip.h)).min((cell.w - 2.0) / width(&text, 1.0));
        let ink = if cell.look == Look::Committed { Ink::OnSolid } else { Ink::Text };
        brush.text(&text, middle, Face::middle(ink, size).bold());
    }
}

/// Diamonds on configuration entries, and bars after epoch boundaries.
fn marks(strip: &Strip, brush: &mut dyn Brush) {
    for cell in strip.cells.iter().filter(|cell| {
        cell.config && cell.w > strip.h * 0.7 && (cell.sign.is_none() || strip.h >= LEAST_ROUND)
    }) {
        let at = pt(cell.x + cell.w / 2.0, strip.y + 1.08 * strip.h);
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
