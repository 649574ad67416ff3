//! Draws the marks of the board.

use recraft_words::t;

use crate::board::grid::PIP_PITCH;
use crate::geometry::{Point, Rect, pt};
use crate::palette::{Ink, Tone};
use crate::scene::{
    Align, BOLD, Band, BoardCell, BoardMark, CellKind, Crown, RowMark, Symbol, Values, VotesMark,
};
use crate::text::width;

use super::logs::diamond;
use super::words::words;
use super::{Brush, Face, Stroke};

/// Smaller texts are left out.
const READABLE: f32 = 7.0;

pub(super) fn mark(mark: &BoardMark, brush: &mut dyn Brush) {
    match mark {
        BoardMark::Band(own) => band(own, brush),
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
        BoardMark::Side(letter) => words(letter, brush),
        &BoardMark::Hidden { cluster, frame, hue, size } => {
            brush.plate(frame, 0.4 * size, Ink::cluster(hue, 2, Tone::Tint), 1.0);
            brush.stroke(Stroke::new(Ink::cluster(hue, 4, Tone::Line), 1.5));
            let size = size.min(frame.w / (BOLD * width(&cluster.to_string(), 1.0)));
            brush.text(
                &cluster.to_string(),
                frame.centre(),
                Face::middle(Ink::cluster(hue, 2, Tone::Word), size).bold(),
            );
        }
        BoardMark::Crown(own) => crown(own, brush),
        BoardMark::You(frame, label) => {
            brush.begin();
            brush.pill(*frame, 0.2 * frame.h);
            brush.stroke(Stroke::new(Ink::Accent, 2.5));
            let ground = label.bounds().grown(0.15 * label.size);
            brush.plate(ground, 0.4 * ground.h, Ink::OnSolid, 1.0);
            brush.stroke(Stroke::new(Ink::Accent, 1.5));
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
    let [upper_left, upper_right, lower_right, _] = band.frame.corners();
    // A band can cross the hulls of other clusters, and must not take their colours.
    brush.plate(band.frame, 0.0, Ink::cluster(band.hue, 2, Tone::Tint), 1.0);
    brush.fill(Ink::cluster(band.hue, 0, Tone::Solid), 0.27);
    brush.begin();
    brush.line(upper_left, upper_right);
    brush.stroke(Stroke::new(Ink::cluster(band.hue, 2, Tone::Word), 2.5));
    if band.ends_epoch {
        brush.begin();
        brush.line(upper_right, lower_right);
        brush.stroke(Stroke::new(Ink::Text, 4.0));
    }
}

fn symbol(symbol: Symbol, at: Point, size: f32, brush: &mut dyn Brush) {
    match symbol {
        Symbol::Differs => {
            let frame = Rect::new(at.x - 0.7 * size, at.y - 0.45 * size, 1.4 * size, 0.9 * size);
            brush.plate(frame, 2.0, Ink::OnSolid, 1.0);
            brush.stroke(Stroke::new(Ink::Muted, 1.0));
            hatch(frame, Ink::Muted, brush);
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
    let step = (0.24 * frame.h).clamp(5.0, 11.0);
    let frame = frame.grown(-1.5);
    brush.begin();
    for nth in 1..((frame.w + frame.h) / step).ceil() as u32 {
        let way = step * nth as f32;
        let (across, down) = (way.min(frame.w), way.min(frame.h));
        brush.line(pt(frame.x + across, frame.y + way - across), pt(frame.x + way - down, frame.y + down));
    }
    brush.stroke(Stroke::new(ink, (0.2 * step).max(1.2)).alpha(0.55));
}

fn row(row: &RowMark, brush: &mut dyn Brush) {
    for cells in row.cells.chunk_by(|_, next| next.joins) {
        boxes(row, cells, brush);
    }
    if row.letters >= READABLE {
        for text in &row.texts {
            words(text, brush);
        }
        // A change of font takes longer than a text, so all terms come first.
        for cell in &row.cells {
            cell_text(row, cell, brush);
        }
        for cell in &row.cells {
            value(row, cell, brush);
        }
        if let Some(own) = &row.votes {
            votes(row, own, brush);
        }
    }
    let bottom = row.frame.bottom();
    let room = row.below;
    for cell in &row.cells {
        if cell.is_config && (cell.value.is_empty() || row.values == Values::None) {
            brush.begin();
            brush.polygon(&diamond(pt(cell.x + cell.w / 2.0, bottom), (0.6 * room).min(0.35 * row.letters)));
            brush.fill(Ink::OnSolid, 1.0);
            brush.stroke(Stroke::new(cell.ink, 1.5));
        }
        if cell.is_selected {
            accent(row.frame_of(cell).grown(1.5), brush);
        }
    }
    if let Some((from, to)) = row.matched {
        bar(from, to, bottom + 0.33 * room, (0.22 * room).clamp(1.5, 4.5), brush);
    }
    if let Some(x) = row.next {
        triangle(pt(x, bottom), (0.85 * room).min(0.7 * row.letters), brush);
    }
}

/// The boxes of cells that touch.
fn boxes(row: &RowMark, cells: &[BoardCell], brush: &mut dyn Brush) {
    let around =
        |cells: &[BoardCell]| Some(row.frame_of(cells.first()?).joined(&row.frame_of(cells.last()?)));
    let Some(frame) = around(cells) else { return };
    let ink = cells[0].ink;
    let corner = 0.12 * frame.h;
    let line = (0.055 * frame.h).clamp(1.2, 2.5);
    if cells[0].kind == CellKind::Missing {
        brush.begin();
        brush.pill(frame, corner);
        brush.stroke(Stroke::new(ink, 1.5).dashed(2.0, 4.0));
        return;
    }
    let filled_count = cells.iter().take_while(|cell| cell.is_filled).count();
    brush.plate(frame, corner, if filled_count == cells.len() { ink } else { Ink::OnSolid }, 1.0);
    brush.stroke(Stroke::new(ink, line));
    if filled_count < cells.len()
        && let Some(filled) = around(&cells[..filled_count])
    {
        brush.plate(filled, corner, ink, 1.0);
    }
    let (filled, open) = cells.split_at(filled_count);
    for (cells, ink) in [(filled, Ink::OnSolid), (open, ink)] {
        for cell in cells.iter().filter(|cell| cell.differs) {
            hatch(row.frame_of(cell), if cell.is_filled { Ink::OnSolid } else { Ink::Muted }, brush);
        }
        if cells.iter().any(|cell| cell.joins) {
            brush.begin();
            for cell in cells.iter().filter(|cell| cell.joins) {
                brush.line(pt(cell.x, frame.y + 2.0 * line), pt(cell.x, frame.bottom() - 2.0 * line));
            }
            brush.stroke(Stroke::new(ink, 1.0).alpha(0.6));
        }
    }
}

fn has_value(row: &RowMark, cell: &BoardCell) -> bool {
    row.values != Values::None && !cell.value.is_empty()
}

/// Writes in a cell. On a hatched cell, the text has a ground.
fn write(cell: &BoardCell, text: &str, at: Point, face: Face, brush: &mut dyn Brush) {
    if cell.differs {
        let wide = (BOLD * width(text, face.size)).min(cell.w - 4.0);
        let ground = Rect::new(at.x - wide / 2.0, at.y - 0.48 * face.size, wide, 0.96 * face.size);
        brush.plate(ground, 0.3 * face.size, if cell.is_filled { cell.ink } else { Ink::OnSolid }, 1.0);
    }
    brush.text(text, at, Face { ink: if cell.is_filled { Ink::OnSolid } else { face.ink }, ..face });
}

fn cell_text(row: &RowMark, cell: &BoardCell, brush: &mut dyn Brush) {
    let middle = row.frame_of(cell).centre();
    let size = row.letters;
    let at = match row.values {
        Values::Below if has_value(row, cell) => middle.minus(pt(0.0, 0.52 * row.value_letters)),
        Values::Beside if has_value(row, cell) => {
            pt(cell.x + 0.4 * size + BOLD * width(&cell.text, size) / 2.0, middle.y)
        }
        _ => middle,
    };
    let face = Face { bold: cell.kind == CellKind::Entry, ..Face::middle(Ink::Text, size) };
    if let Some(sign) = cell.sign {
        write(cell, &format!("{}{sign}", cell.text), at, face, brush);
    } else if !cell.text.is_empty() {
        write(cell, &cell.text, at, face, brush);
    }
}

fn value(row: &RowMark, cell: &BoardCell, brush: &mut dyn Brush) {
    let middle = row.frame_of(cell).centre();
    let size = row.letters;
    let aside = match row.values {
        Values::Below => pt(0.0, 0.5 * size),
        _ => pt(0.25 * size + BOLD * width(&cell.text, size) / 2.0, 0.0),
    };
    if has_value(row, cell) {
        let ink = if cell.is_noop { Ink::Muted } else { Ink::Text };
        write(cell, &cell.value, middle.plus(aside), Face::middle(ink, row.value_letters), brush);
    }
}

fn votes(row: &RowMark, &VotesMark { votes, x, has_pips }: &VotesMark, brush: &mut dyn Brush) {
    let y = row.frame.centre().y;
    let size = row.letters;
    let ink = if votes.wins { Ink::Text } else { Ink::Muted };
    let face = Face { align: Align::Start, bold: votes.wins, ..Face::middle(ink, size) };
    if !has_pips {
        let text = format!("{}/{}{}", votes.given, votes.of, if votes.wins { " ✓" } else { "" });
        brush.text(&text, pt(x, y), Face { bold: false, ..face });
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
        brush.text(t!("can win"), pt(x + pitch * (votes.of as f32 + 0.8), y), face);
    }
}

fn crown(crown: &Crown, brush: &mut dyn Brush) {
    let middle = crown.frame.centre();
    let half = 0.3 * crown.frame.w;
    let ink = if crown.is_refused { Ink::Alarm } else { Ink::Text };
    brush.plate(crown.frame, 0.5 * half, Ink::OnSolid, 1.0);
    brush.stroke(if crown.is_chosen { Stroke::new(ink, 2.5) } else { Stroke::new(Ink::Down, 1.0) });
    let corners = [(-0.9, 0.6), (-1.1, -0.5), (-0.5, 0.0), (0.0, -0.8), (0.5, 0.0), (1.1, -0.5), (0.9, 0.6)];
    brush.begin();
    brush.polygon(&corners.map(|(x, y)| middle.plus(pt(x, y).times(half))));
    if crown.is_chosen {
        brush.fill(ink, 1.0);
    }
    brush.stroke(Stroke::new(ink, 1.5));
}
