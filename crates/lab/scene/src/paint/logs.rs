//! Draws logs. A band is behind the committed entries. A cell is filled if its node knows that the entry is committed.
//! Each cell has one face, and its term in a corner.

use crate::face::{CellFace, shortened};
use crate::geometry::{Point, Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{BOLD, Cell, CellTerms, EntryState, Mark, Scene, Strip};
use crate::text::width;

use super::things::{Place, thing};
use super::{Brush, Faint, Font, Stroke};

/// From this height on, a cell has its face. One bold sign can be read in a smaller size than words.
const LEAST_CELL: f32 = 9.0;
/// From these heights on, a cell has room for a large term beside its face, and for a small one.
const LEAST_WITH_LARGE_TERM: f32 = 16.0;
const LEAST_WITH_SMALL_TERM: f32 = 27.0;
/// On a lower cell, the plate of a large term would cover the face. There the term stands below the cell.
const LEAST_WITH_PLATE: f32 = 23.0;
/// Lower cells have no round corners if they are filled. You would hardly see them, and a stage with small cells has many.
const LEAST_ROUND: f32 = 16.0;
/// The radius of a cell's corners, relative to its height.
const CORNER: f32 = 0.22;

/// Draws one part of all logs, then the next part, because a change of colour takes longer than a cell.
pub(super) fn strips(scene: &Scene, marks: &[Mark], brush: &mut dyn Brush) {
    let strips =
        || marks.iter().filter_map(|mark| if let Mark::Strip(strip) = mark { Some(strip) } else { None });
    // Neighbouring cells that are all lit, or all step back.
    let mut stretches = Vec::new();
    for strip in strips() {
        let steps_back = |cell: &Cell| scene.cell_steps_back(strip.node, cell);
        Faint::when(strip.cells.iter().all(steps_back), brush, |brush| band(strip, brush));
        for cells in strip.cells.chunk_by(|one, other| steps_back(one) == steps_back(other)) {
            stretches.push((strip, cells));
        }
    }
    for part in [bodies, hatching, faces, boundaries] {
        for &(strip, cells) in &stretches {
            Faint::when(scene.cell_steps_back(strip.node, &cells[0]), brush, |brush| {
                part(strip, cells, brush);
            });
        }
    }
    for strip in strips() {
        around_cells(scene, strip, brush);
    }
}

/// The edges of named cells, the terms, and the sign for earlier entries.
fn around_cells(scene: &Scene, strip: &Strip, brush: &mut dyn Brush) {
    let steps_back = |cell: &Cell| scene.cell_steps_back(strip.node, cell);
    for cell in strip.cells.iter().filter(|cell| scene.is_cell_named(strip.node, cell)) {
        brush.begin();
        // On a small cell, the edge moves outwards, so that it does not touch the letter.
        let outwards = if strip.h < LEAST_ROUND { 1.5 } else { 0.0 };
        brush.pill(Rect::new(cell.x, strip.y, cell.w, strip.h).grown(outwards), CORNER * strip.h);
        brush.stroke(Stroke::new(Ink::Text, (0.09 * strip.h).max(2.0)));
    }
    for cell in strip.cells.iter().filter(|cell| strip.terms == CellTerms::Large || !steps_back(cell)) {
        corner_term(strip, cell, brush);
    }
    more_before(strip, brush);
}

fn bodies(strip: &Strip, cells: &[Cell], brush: &mut dyn Brush) {
    let body = |cell: &Cell| Rect::new(cell.x, strip.y, cell.w, strip.h);
    let line = (strip.h * 0.075).max(1.5);
    let corner = CORNER * strip.h;
    // Draw cells with the same look and colour together.
    let mut rest = cells;
    while let Some(first) = rest.first() {
        let run = rest.iter().take_while(|cell| (cell.look, cell.ink) == (first.look, first.ink)).count();
        let same;
        (same, rest) = rest.split_at(run);
        if first.look == EntryState::Committed && strip.h < LEAST_ROUND {
            brush.blocks(&mut same.iter().map(body), first.ink, 1.0);
            continue;
        }
        brush.begin();
        for cell in same {
            match cell.look {
                EntryState::Committed => brush.pill(body(cell), corner),
                EntryState::Compacted => {
                    brush.rect(Rect::new(cell.x, strip.y + strip.h * 0.66, cell.w, strip.h * 0.34));
                }
                EntryState::Open | EntryState::Missing => brush.pill(body(cell).grown(-line / 2.0), corner),
            }
        }
        match first.look {
            EntryState::Committed => brush.fill(first.ink, 1.0),
            EntryState::Compacted => brush.fill(first.ink, 0.6),
            EntryState::Open => {
                brush.fill(Ink::OnSolid, 1.0);
                shade_on_disk(first.ink, brush);
                brush.stroke(Stroke::new(first.ink, line));
            }
            EntryState::Missing => brush.stroke(Stroke::new(first.ink, 1.0).alpha(0.85).dashed(1.5, 3.0)),
        }
    }
}

/// A node that is down knows nothing, but its disk has its entries. Hollow cells would look lost, so they are as grey as the node.
pub(super) fn shade_on_disk(ink: Ink, brush: &mut dyn Brush) {
    if ink == Ink::Down {
        brush.fill(Ink::Down, 0.3);
    }
}

fn band(strip: &Strip, brush: &mut dyn Brush) {
    let Some((committed, ink)) = strip.band else { return };
    let last = strip.cells.iter().rfind(|cell| cell.index <= committed);
    let (Some(first), Some(last)) = (strip.cells.first(), last) else { return };
    let aside = 0.04 * strip.h;
    let beyond = (0.2 * strip.h).max(3.0);
    let wide = last.x + last.w - first.x + 2.0 * aside;
    let area = Rect::new(first.x - aside, strip.y - beyond, wide, strip.h + 2.0 * beyond);
    brush.blocks(&mut std::iter::once(area), ink, 0.33);
}

fn hatching(strip: &Strip, cells: &[Cell], brush: &mut dyn Brush) {
    for cell in cells.iter().filter(|cell| cell.is_outvoted) {
        let at = |x: f32, y: f32| pt(cell.x + x * cell.w, strip.y + y * strip.h);
        brush.begin();
        // Only the corners are hatched, so that no line crosses the face.
        for share in [0.2, 0.42] {
            brush.line(at(0.0, share), at(share, 0.0));
            brush.line(at(1.0 - share, 1.0), at(1.0, 1.0 - share));
        }
        brush.stroke(Stroke::new(Ink::Down, (0.07 * strip.h).max(1.0)).alpha(0.7));
    }
}

/// The number of earlier entries before the first cell, or dots if they are many. There is no room for them beside small logs.
fn more_before(strip: &Strip, brush: &mut dyn Brush) {
    if strip.h < LEAST_CELL {
        return;
    }
    let Some(first) = strip.cells.first().filter(|cell| cell.index > 1) else { return };
    let before = |distance: f32| pt(first.x - distance, strip.y + strip.h / 2.0);
    if let Some(area) = strip.count_area() {
        // In the font of the terms: a change of font takes longer than the text.
        brush.text(&format!("+{}", first.index - 1), area.centre(), Font::middle(Ink::Muted, area.h).bold());
        return;
    }
    // Unlike a text, these dots shrink with the cells, so they never reach the neighbour's log.
    let areas = [0.25, 0.5, 0.75].map(|share| Rect::square(before(share * strip.h), 0.065 * strip.h));
    dots(strip, &mut areas.into_iter(), Ink::Muted, brush);
}

fn dots(strip: &Strip, areas: &mut dyn Iterator<Item = Rect>, ink: Ink, brush: &mut dyn Brush) {
    if strip.h < LEAST_ROUND {
        brush.blocks(areas, ink, 1.0);
        return;
    }
    brush.begin();
    areas.for_each(|dot| brush.circle(dot.centre(), dot.w / 2.0));
    brush.fill(ink, 1.0);
}

fn ink_on(cell: &Cell) -> Ink {
    if cell.look == EntryState::Committed { Ink::OnSolid } else { Ink::Text }
}

/// Whether a cell is whole enough for a face. At the ends of a log that moves, cells are narrower.
fn is_whole(strip: &Strip, cell: &Cell) -> bool {
    strip.h >= LEAST_CELL && cell.w > 0.7 * strip.h
}

/// Whether the term of a cell stands in its corner.
fn has_corner_term(strip: &Strip, cell: &Cell) -> bool {
    let least = match strip.terms {
        CellTerms::Hidden => return false,
        CellTerms::Small => LEAST_WITH_SMALL_TERM,
        CellTerms::Large => LEAST_WITH_LARGE_TERM,
    };
    strip.h >= least && is_whole(strip, cell) && !matches!(cell.face, None | Some(CellFace::Term(_)))
}

fn faces(strip: &Strip, cells: &[Cell], brush: &mut dyn Brush) {
    // A reader who has asked for the terms gets them, even if there is no room for both.
    let has_only_terms = strip.terms == CellTerms::Large && strip.h < LEAST_WITH_LARGE_TERM;
    let mut dotted: Vec<(Ink, Rect)> = Vec::new();
    for cell in cells.iter().filter(|cell| is_whole(strip, cell)) {
        let aside =
            if has_corner_term(strip, cell) && strip.h >= LEAST_WITH_PLATE { 0.1 * strip.h } else { 0.0 };
        // A small term is inside the cell, so the face leaves that corner to it.
        let shares_cell =
            aside > 0.0 && strip.terms == CellTerms::Small && !matches!(cell.face, Some(CellFace::Value(_)));
        let scale = if shares_cell { 0.8 } else { 1.0 };
        let left = if shares_cell { 1.2 * aside } else { 0.0 };
        let middle = pt(cell.x + cell.w / 2.0 - left, strip.y + strip.h / 2.0 - aside);
        let mut write = |text: &str, wished: f32| {
            let size = wished.min((cell.w - 2.0) / (BOLD * width(text, 1.0)));
            brush.text(text, middle, Font::middle(ink_on(cell), size).bold());
        };
        let large = (0.62 * scale * strip.h).max(LEAST_LETTERS.min(strip.h));
        match (&cell.face, cell.term) {
            (None, _) => {}
            (Some(CellFace::Letter(letter)), _) => write(&letter.to_string(), large),
            (_, Some(term)) if has_only_terms => write(&term.to_string(), large),
            (Some(CellFace::Term(term)), _) => write(&term.to_string(), large),
            (Some(CellFace::Dot), _) => dotted.push((ink_on(cell), Rect::square(middle, 0.09 * strip.h))),
            (Some(CellFace::Diamond), _) => {
                brush.begin();
                brush.polygon(&diamond(middle, 0.26 * scale * strip.h));
                brush.fill(ink_on(cell), 1.0);
            }
            (Some(CellFace::Value(value)), _) => {
                // The text may shrink a little: that is better than to lose the value.
                let size = LEAST_LETTERS.min(strip.h);
                write(&shortened(value, 0.85 * size, cell.w - 3.0), size);
            }
            (Some(CellFace::Fruit(fruit)), _) => {
                let place = Place::new(middle, 0.76 * scale * strip.h, 0.9 * cell.w);
                let alpha = if cell.is_foreign { 0.6 } else { 1.0 };
                thing(&fruit.initial(), Place { alpha, ..place }, brush);
            }
        }
    }
    for same in dotted.chunk_by(|one, other| one.0 == other.0) {
        dots(strip, &mut same.iter().map(|(_, dot)| *dot), same[0].0, brush);
    }
}

fn corner_term(strip: &Strip, cell: &Cell, brush: &mut dyn Brush) {
    if !has_corner_term(strip, cell) {
        return;
    }
    let Some(term) = cell.term else { return };
    let text = term.to_string();
    let corner = pt(cell.x + cell.w, strip.y + strip.h);
    if strip.terms == CellTerms::Small {
        let size = 0.33 * strip.h;
        let at = corner.minus(pt(0.12 * strip.h + width(&text, size) / 2.0, 0.62 * size));
        brush.text(&text, at, Font::middle(ink_on(cell), size));
        return;
    }
    let size = LEAST_LETTERS.min((cell.w - 4.0) / (BOLD * width(&text, 1.0)));
    if strip.h < LEAST_WITH_PLATE {
        let at = pt(cell.x + cell.w / 2.0, corner.y + 0.55 * size);
        brush.text(&text, at, Font::middle(Ink::Text, size).bold());
        return;
    }
    let (w, h) = ((BOLD * width(&text, size) + 4.0).max(size), size + 1.0);
    let plate = Rect::new(corner.x - w, corner.y - 0.4 * h, w, h);
    brush.plate(plate, 4.0, Ink::OnSolid, 1.0);
    brush.stroke(Stroke::new(cell.ink, 1.0));
    brush.text(&text, plate.centre(), Font::middle(Ink::Text, size).bold());
}

/// The bars after the entries that end an epoch.
fn boundaries(strip: &Strip, cells: &[Cell], brush: &mut dyn Brush) {
    for cell in cells.iter().filter(|cell| cell.boundary) {
        let x = cell.x + cell.w + 0.5;
        brush.begin();
        brush.line(pt(x, strip.y - strip.h * 0.2), pt(x, strip.y + strip.h * 1.2));
        brush.stroke(Stroke::new(Ink::Text, (strip.h * 0.1).max(2.0)));
    }
}

pub(crate) fn diamond(centre: Point, arm: f32) -> [Point; 4] {
    [pt(0.0, -arm), pt(arm, 0.0), pt(0.0, arm), pt(-arm, 0.0)].map(|corner| centre.plus(corner))
}
