//! Draws the marks of the board.

use recraft_i18n::t;

use crate::board::READABLE;
use crate::board::grid::{NAMES, PIP_PITCH};
use crate::face::CellFace;
use crate::geometry::{Point, Rect, pt};
use crate::palette::{Ink, Tone};
use crate::scene::{Align, BOLD, Band, BoardCell, BoardMark, CellKind, Crown, RowMark, Symbol, VotesMark};
use crate::text::width;

use super::faces::{corner, inscription};
use super::logs::shade_on_disk;
use super::words::words;
use super::{Brush, Faint, Font, Stroke};

/// A filled cell that steps back is paler than other marks, so that its grey text can be read.
const FAINT_FILL: f32 = 0.5;
/// The edge of a lower cell would fill it, and an open entry would look committed. So such a row is a plain bar, and its open
/// entries have this opacity.
const LEAST_HOLLOW: f32 = 4.0;
const THIN_OPEN_FILL: f32 = 0.35;

pub(super) fn mark(mark: &BoardMark, brush: &mut dyn Brush) {
    match mark {
        BoardMark::Band(own) => band(own, brush),
        &BoardMark::Lit { frame, hue, is_in_band, .. } => {
            brush.begin();
            brush.pill(frame, 1.3 * corner(frame));
            if !is_in_band {
                brush.fill(Ink::cluster(hue, 2, Tone::Tint), 1.0);
            }
            let alpha = if is_in_band { 0.9 } else { 0.45 };
            brush.stroke(Stroke::new(Ink::cluster(hue, 0, Tone::Solid), 1.5).alpha(alpha));
        }
        BoardMark::Head(_, texts) => texts.iter().for_each(|text| words(text, brush)),
        BoardMark::Key(own, name) => {
            symbol(*own, name.at.minus(pt(name.size, 0.0)), name.size, brush);
            words(name, brush);
        }
        BoardMark::Row(own) => row(own, brush),
        BoardMark::Line((from, to)) => {
            brush.begin();
            brush.line(*from, *to);
            brush.stroke(Stroke::new(Ink::Accent, 3.5));
        }
        BoardMark::Check(check) => {
            for frame in &check.frames {
                accent(*frame, brush);
            }
            if let Some(note) = &check.note {
                words(note, brush);
            }
        }
        BoardMark::Side(own) | BoardMark::Foot(own) => words(own, brush),
        &BoardMark::Hidden { cluster, frame, hue, size } => {
            brush.plate(frame, 0.4 * size, Ink::cluster(hue, 2, Tone::Tint), 1.0);
            brush.stroke(Stroke::new(Ink::cluster(hue, 4, Tone::Line), 1.5));
            let size = size.min(frame.w / (BOLD * width(&cluster.to_string(), 1.0)));
            brush.text(
                &cluster.to_string(),
                frame.centre(),
                Font::middle(Ink::cluster(hue, 2, Tone::Word), size).bold(),
            );
        }
        BoardMark::Crown(own) => crown(own, brush),
        BoardMark::You { at, radius, label } => {
            brush.ring(*at, *radius, Stroke::new(Ink::Accent, (0.1 * radius).clamp(2.5, 3.5)));
            words(label, brush);
        }
        BoardMark::Down { frame, label, .. } => {
            brush.plate(*frame, corner(*frame), Ink::Idle, 1.0);
            words(label, brush);
        }
        BoardMark::Veil(frame) => brush.plate(*frame, frame.h / 2.0, Ink::Muted, 0.18),
    }
}

fn accent(frame: Rect, brush: &mut dyn Brush) {
    brush.begin();
    brush.pill(frame, 0.15 * frame.h);
    brush.stroke(Stroke::new(Ink::Accent, 3.5));
}

fn band(band: &Band, brush: &mut dyn Brush) {
    let [_, upper_right, lower_right, _] = band.frame.corners();
    brush.begin();
    brush.pill(band.frame, if band.ends_epoch { 4.0 } else { corner(band.frame) });
    if band.is_inherited {
        // It must not take the colour of the subcluster.
        brush.fill(Ink::cluster(band.hue, 2, Tone::Tint), 1.0);
    }
    brush.fill(Ink::cluster(band.hue, 0, Tone::Solid), if band.steps_back { 0.1 } else { 0.2 });
    if band.ends_epoch {
        brush.begin();
        brush.line(upper_right, lower_right);
        brush.stroke(Stroke::new(Ink::Text, 3.0));
    }
}

fn symbol(symbol: Symbol, at: Point, size: f32, brush: &mut dyn Brush) {
    match symbol {
        Symbol::Differs => {
            let frame = Rect::new(at.x - 0.7 * size, at.y - 0.45 * size, 1.4 * size, 0.9 * size);
            brush.plate(frame, 2.0, Ink::OnSolid, 1.0);
            brush.stroke(Stroke::new(Ink::Muted, 1.0));
            hatch(frame.grown(-1.5), Ink::Muted, brush);
        }
        Symbol::NextIndex => triangle(at.minus(pt(0.0, 0.3 * size)), 0.6 * size, brush),
        Symbol::MatchIndex => bar(at.x - 0.7 * size, at.x + 0.6 * size, at.y, 0.18 * size, brush),
    }
}

fn triangle(tip: Point, height: f32, brush: &mut dyn Brush) {
    brush.begin();
    brush.polygon(&[tip, tip.plus(pt(0.7 * height, height)), tip.plus(pt(-0.7 * height, height))]);
    brush.fill(Ink::Text, 1.0);
}

fn bar(from: f32, to: f32, y: f32, width: f32, brush: &mut dyn Brush) {
    brush.begin();
    brush.line(pt(from, y), pt(to, y));
    brush.stroke(Stroke::new(Ink::Text, width));
}

/// Diagonal lines in a box.
fn hatch(frame: Rect, ink: Ink, brush: &mut dyn Brush) {
    const STEP: f32 = 7.0;
    brush.begin();
    for nth in 1..((frame.w + frame.h) / STEP).ceil() as u32 {
        let way = STEP * nth as f32;
        let (across, down) = (way.min(frame.w), way.min(frame.h));
        brush.line(pt(frame.x + across, frame.y + way - across), pt(frame.x + way - down, frame.y + down));
    }
    brush.stroke(Stroke::new(ink, 1.5).alpha(0.8));
}

fn row(row: &RowMark, brush: &mut dyn Brush) {
    let look = |cell: &BoardCell| (cell.kind, cell.ink, cell.is_filled, cell.steps_back);
    for cells in row.cells.chunk_by(|cell, next| row.is_long && look(cell) == look(next)) {
        Faint::when(cells[0].steps_back, brush, |brush| block(cells, brush));
    }
    for cell in row.cells.iter().filter(|cell| cell.differs) {
        let ink = if cell.is_filled && !cell.steps_back { Ink::OnSolid } else { Ink::Muted };
        Faint::when(cell.steps_back, brush, |brush| hatch(cell.hatching(), ink, brush));
    }
    // A change of font takes longer than a text, so all faces come first.
    for cell in &row.cells {
        let Some(face) = &cell.face else { continue };
        if cell.steps_back && !matches!(face.face, CellFace::Dot | CellFace::Diamond) {
            inscription(face, Ink::Muted, false, &mut Faint(brush));
        } else {
            inscription(face, if cell.steps_back { Ink::Muted } else { cell.text_ink() }, true, brush);
        }
    }
    for cell in &row.cells {
        for note in cell.notes.iter().filter(|note| note.size >= READABLE) {
            Faint::when(cell.steps_back, brush, |brush| words(note, brush));
        }
        if cell.is_selected {
            accent(cell.frame.grown(1.5), brush);
        }
    }
    Faint::when(row.steps_back, brush, |brush| beside_cells(row, brush));
}

/// The term, the vote, the chances, and what a leader believes.
fn beside_cells(row: &RowMark, brush: &mut dyn Brush) {
    if row.letters >= READABLE {
        for text in &row.texts {
            words(text, brush);
        }
        if let Some(own) = &row.votes {
            votes(row, own, brush);
        }
    }
    let bottom = row.frame.bottom();
    let room = row.below;
    if let Some((from, to)) = row.matched {
        bar(from, to, bottom + 0.33 * room, (0.22 * room).clamp(1.5, 3.5), brush);
    }
    if let Some(x) = row.next {
        triangle(pt(x, bottom), (0.8 * room).min(0.7 * row.letters), brush);
    }
}

/// Cells with the same look as one shape, with lines between them. A canvas draws this much faster than many round shapes.
fn block(cells: &[BoardCell], brush: &mut dyn Brush) {
    let (Some(first), Some(last)) = (cells.first(), cells.last()) else { return };
    let (frame, ink) = (first.frame.joined(&last.frame), first.ink);
    let corner = corner(first.frame);
    if first.kind == CellKind::Missing {
        brush.begin();
        cells.iter().for_each(|cell| brush.pill(cell.frame, corner));
        brush.stroke(Stroke::new(ink, 1.5).dashed(2.0, 4.0));
        return;
    }
    let alpha = if first.steps_back { FAINT_FILL } else { 1.0 };
    if frame.h < LEAST_HOLLOW {
        brush.blocks(
            &mut std::iter::once(frame),
            ink,
            if first.is_filled { alpha } else { THIN_OPEN_FILL * alpha },
        );
        return;
    }
    if first.is_filled {
        brush.plate(frame, corner, ink, alpha);
    } else {
        let line = (0.04 * frame.h).clamp(1.2, 2.2);
        brush.plate(frame.grown(-line / 2.0), corner, Ink::OnSolid, 1.0);
        shade_on_disk(ink, brush);
        brush.stroke(Stroke::new(ink, line));
    }
    if cells.len() > 1 {
        let between = |pair: &[BoardCell]| Rect {
            x: f32::midpoint(pair[0].frame.right(), pair[1].frame.x).round(),
            w: 1.0,
            ..frame
        };
        brush.blocks(
            &mut cells.windows(2).map(between),
            if first.is_filled { Ink::OnSolid } else { ink },
            1.0,
        );
    }
}

fn votes(row: &RowMark, &VotesMark { ref votes, x, has_pips }: &VotesMark, brush: &mut dyn Brush) {
    let y = row.frame.centre().y;
    let size = row.letters;
    let wins_now = votes.wins && !votes.must_wait;
    let ink = if wins_now { Ink::Text } else { Ink::Muted };
    let face = Font { align: Align::Start, bold: wins_now, ..Font::middle(ink, size) };
    if !has_pips {
        let text = format!("{}/{}{}", votes.given, votes.of, if wins_now { " ✓" } else { "" });
        brush.text(&text, pt(x, y), Font { bold: false, ..face });
        return;
    }
    if let Some(names) = &votes.names {
        if wins_now {
            brush.text("✓", pt(x, y), face);
        }
        brush.text(names, pt(x + 1.2 * size, y), Font { size: NAMES * size, ..face });
        return;
    }
    let pitch = PIP_PITCH * size;
    let needed = votes.needed.unwrap_or(votes.of);
    for nth in 0..votes.of {
        let at = pt(x + pitch * (nth as f32 + if nth < needed { 0.5 } else { 0.8 }), y);
        brush.disc(at, 0.36 * pitch, if nth < votes.given { ink } else { Ink::OnSolid }, 1.0);
        brush.stroke(Stroke::new(ink, 1.3));
    }
    if votes.needed.is_some() {
        let bar = x + pitch * (needed as f32 + 0.15);
        brush.begin();
        brush.line(pt(bar, y - 0.6 * size), pt(bar, y + 0.6 * size));
        brush.stroke(Stroke::new(Ink::Text, 2.0));
    }
    if votes.wins {
        let verdict = if votes.must_wait { t!(in "can win": "not yet") } else { t!("can win") };
        brush.text(verdict, pt(x + pitch * (votes.of as f32 + 0.8), y), face);
    }
}

fn crown(crown: &Crown, brush: &mut dyn Brush) {
    let middle = crown.frame.centre();
    let half = 0.3 * crown.frame.w;
    let ink = if crown.is_refused { Ink::Alarm } else { Ink::Text };
    brush.plate(crown.frame, 0.5 * half, Ink::OnSolid, 1.0);
    brush.stroke(if crown.is_chosen { Stroke::new(ink, 2.5) } else { Stroke::new(Ink::Down, 1.0) });
    brush.begin();
    brush.crown(middle, half);
    if crown.is_chosen {
        brush.fill(ink, 1.0);
    }
    brush.stroke(Stroke::new(ink, 1.5));
}
