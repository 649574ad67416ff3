//! Draws the rows: term, vote and cells, what a leader believes, and who can win.

use recraft_protocol::log::Payload;
use recraft_protocol::types::Index;
use recraft_telling::node_log::brief_content;
use recraft_words::t;

use crate::face::letter as sign;
use crate::geometry::{Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::{Ink, Tone};
use crate::scene::{
    Align, BOLD, BoardCell, BoardMark, CellKind, CheckMark, Crown, Mark, RowMark, Scene, Values, VotesMark,
    Words,
};
use crate::text::{clip, width};

use super::columns::{Column, room_to_write};
use super::{ConsistencyCheck, Content, Entry, PlacedBoard, Row};

/// The room between the entries of two terms, relative to the text size.
const GAP: f32 = 0.2;
/// A cell has room for a value beside its term from this width on, and below it from this height on. Both are relative to the
/// text size.
const BESIDE: f32 = 5.6;
const BELOW: f32 = 2.0;
/// The smallest text that the last row of a room can read, in pixels.
const HALL_LETTERS: f32 = 20.0;

impl PlacedBoard<'_> {
    pub(super) fn rows(&self, scene: &mut Scene) {
        let values = self.values();
        let mut rows: Vec<RowMark> = self.placed().map(|(row, y)| self.row(row, y, values)).collect();
        let mut cells = rows.iter().flat_map(|row| &row.cells);
        if !cells.any(|cell| !cell.value.is_empty() && cell.kind == CellKind::Entry && !cell.is_noop) {
            // The logs of a slide have only terms, and their entries are not meant as no-op entries.
            for row in &mut rows {
                row.values = Values::None;
            }
        }
        let check = self.board.check.and_then(|check| self.check(check));
        scene.marks.extend(check.iter().map(|check| Mark::Board(BoardMark::Line(check.line))));
        scene.marks.extend(rows.into_iter().map(|row| Mark::Board(BoardMark::Row(row))));
        scene.marks.extend(check.map(|check| Mark::Board(BoardMark::Check(check))));
        if let Some(crowning) = self.view.board.and_then(|board| board.crowning) {
            let half = (0.4 * self.grid.pitch).min(0.45 * (self.grid.nodes - self.grid.left)).min(24.0);
            scene.marks.extend(self.placed().map(|(row, y)| {
                let is_chosen = crowning.leader == Some(row.node);
                Mark::Board(BoardMark::Crown(Crown {
                    node: row.node,
                    frame: Rect::square(pt(f32::midpoint(self.grid.left, self.grid.nodes), y), half),
                    is_chosen,
                    is_refused: is_chosen && crowning.is_refused,
                }))
            }));
        }
    }

    /// Values are smaller than terms, as far as they can still be read.
    fn value_letters(&self) -> f32 {
        let letters = self.grid.row_letters();
        let least = if self.view.large { HALL_LETTERS } else { LEAST_LETTERS };
        (0.75 * letters).max(least).min(letters)
    }

    fn values(&self) -> Values {
        let narrowest =
            self.columns.all.iter().map(|column| column.w).fold(f32::MAX, f32::min) / self.grid.letters;
        let is_high = self.grid.cell_height() >= BELOW * self.grid.letters;
        match narrowest {
            2.2.. if is_high => Values::Below,
            BESIDE.. => Values::Beside,
            _ => Values::None,
        }
    }

    fn row(&self, row: &Row<'_>, y: f32, values: Values) -> RowMark {
        let grid = self.grid;
        let h = self.grid.cell_height();
        let words = |text: &str, x, ink| Words::new(text, pt(x, y), grid.row_letters(), ink);
        let mut texts = vec![words(&row.term, grid.term, Ink::Text)];
        texts.extend(grid.vote.map(|x| words(&row.vote, x, Ink::Muted)));
        let mut cells = self.before_entries(row);
        for column in &self.columns.all {
            let next = self.cell(row, column, cells.last(), values);
            cells.extend(next);
        }
        let gap = GAP * grid.letters;
        // Cells of one term touch. All others give half of a gap on that side.
        for nth in 0..cells.len() {
            let left = if cells[nth].joins { 0.0 } else { gap / 2.0 };
            let right = if cells.get(nth + 1).is_some_and(|next| next.joins) { 0.0 } else { gap / 2.0 };
            cells[nth].x += left;
            cells[nth].w = (cells[nth].w - left - right).max(1.0);
        }
        let next = row.progress.and_then(|progress| self.columns.at(progress.next).zip(Some(progress.next)));
        // After the end of the log, a column has an empty cell only if something is expected there.
        let is_awaited =
            |column: &&Column| room_to_write(self.view) > 0 || next.is_some_and(|(own, _)| own == *column);
        for column in self.columns.all.iter().filter(|column| column.first > row.last).filter(is_awaited) {
            cells.push(BoardCell::new(CellKind::Missing, column.x + gap / 2.0, column.w - gap, Ink::Muted));
        }
        let matched = row.progress.map(|progress| progress.matched).filter(|&matched| matched > 0);
        let left = grid.term - grid.letters;
        RowMark {
            node: row.node,
            frame: Rect::new(left, y - h / 2.0, grid.right - left, h),
            letters: grid.row_letters(),
            value_letters: self.value_letters(),
            below: grid.pitch - h,
            texts,
            cells,
            values,
            next: next.map(|(column, _)| column.x + column.w / 2.0),
            matched: matched.map(|matched| (self.columns.after(0) + gap, self.columns.after(matched) - gap)),
            votes: row.chance.map(|votes| VotesMark {
                votes,
                x: grid.logs_right + 0.5 * grid.letters,
                has_pips: grid.has_pips,
            }),
        }
    }

    /// The cells of the clusters that merged before index 1, and the snapshot.
    fn before_entries(&self, row: &Row<'_>) -> Vec<BoardCell> {
        let w = self.columns.merged;
        let letters = self.grid.row_letters();
        let merged = row.merged.iter().enumerate().map(|(nth, (name, is_held))| {
            let x = self.grid.logs_left + w * nth as f32;
            let ink = Ink::cluster(name.hue, 0, Tone::Solid);
            let kind = if *is_held { CellKind::Merged } else { CellKind::Missing };
            BoardCell { text: name.text.clone(), is_filled: *is_held, ..BoardCell::new(kind, x, w, ink) }
        });
        let mut cells: Vec<BoardCell> = merged.collect();
        if row.snapshot > 0 {
            let left = self.columns.after(0);
            let index = row.snapshot;
            let w = self.columns.after(index) - left;
            let texts = [t!("snapshot up to {index}", index), t!("snapshot").into(), format!("≤{index}")];
            let text = texts.into_iter().find(|text| width(text, letters) + 2.0 * GAP * letters <= w);
            let cell = BoardCell::new(CellKind::Snapshot, left, w, Ink::Down);
            cells.push(BoardCell { text: text.unwrap_or_default(), is_filled: true, ..cell });
        }
        cells
    }

    /// The entries of a row in a column, if it has any there.
    fn cell(
        &self,
        row: &Row<'_>,
        column: &Column,
        before: Option<&BoardCell>,
        values: Values,
    ) -> Option<BoardCell> {
        let (first, last) = (column.first.max(row.snapshot + 1), column.last.min(row.last));
        if first > last || self.board.veil(row.node).is_some_and(|veil| last < veil.first) {
            return None;
        }
        let unknown =
            Entry { term: None, ink: Ink::Muted, content: Content::Unknown, differs: false, target: None };
        let entry = (row.entry)(last).unwrap_or(unknown);
        let (left, right) = (self.columns.after(first - 1).max(column.x), self.columns.after(last));
        // A short log can begin and end in the same fold.
        let right = if right > left { right } else { left + column.w / 4.0 };
        let letters = self.grid.row_letters();
        let cell = BoardCell::new(CellKind::Entry, left, right - left, entry.ink);
        let cell = BoardCell {
            indexes: (first, last),
            is_filled: last <= row.commit,
            differs: entry.differs,
            ..cell
        };
        if column.is_fold() {
            let span = self.board.span(first, last);
            let text = if first < last && width(&span, letters) < cell.w { span } else { "…".into() };
            let kind = CellKind::Fold { unfolds: self.columns.unfolds(column) };
            return Some(BoardCell { kind, text, ..cell });
        }
        let text = entry.term.map_or_else(|| "?".into(), |term| term.to_string());
        let joins =
            before.is_some_and(|it| it.kind == CellKind::Entry && (&it.text, it.ink) == (&text, entry.ink));
        let content = if let Content::Of(content) = &entry.content { Some(content) } else { None };
        let is_noop = content.is_some_and(|content| content.payload == Payload::Noop);
        let room = match values {
            Values::None => 0.0,
            Values::Below => cell.w - 2.0 * GAP * letters,
            Values::Beside => cell.w - BOLD * width(&text, letters) - 1.1 * letters,
        };
        let value = match &entry.content {
            Content::Of(_) if room > 0.0 && is_noop && !joins => t!("no-op").into(),
            Content::Of(content) if room > 0.0 => brief_content(content),
            Content::Text(text) if room > 0.0 => text.to_string(),
            _ => String::new(),
        };
        let value = fitted(value, self.value_letters(), room);
        // The letter of a step stands in for its name, if the name has no room.
        let fits = |sign: &char| {
            (value.is_empty() || value.ends_with('…'))
                && BOLD * width(&format!("{text}{sign}"), letters) < cell.w
        };
        let sign = content.and_then(|content| sign(content.config()?)).filter(fits);
        Some(BoardCell {
            sign,
            value: if sign.is_some() { String::new() } else { value },
            is_config: content.is_some_and(|content| content.config().is_some()),
            is_selected: entry.target.is_some() && entry.target == self.view.selection,
            target: entry.target,
            text,
            joins,
            is_noop,
            ..cell
        })
    }

    /// The two cells that the follower of the selected message compares, and what it will find.
    fn check(
        &self,
        ConsistencyCheck { leader, follower, index, term }: ConsistencyCheck,
    ) -> Option<CheckMark> {
        let column = self.columns.at(index).filter(|column| !column.is_fold())?;
        let find = |node| self.placed().find(|(row, _)| row.node == node);
        let ((sender, from), (row, to)) = (find(leader)?, find(follower)?);
        let h = self.grid.cell_height();
        let letters = self.grid.letters;
        let frame = |y: f32| Rect::new(column.x, y - h / 2.0, column.w, h).grown(2.0);
        let term_of = |row: &Row<'_>, index: Index| (row.entry)(index).and_then(|entry| entry.term);
        let note = match term_of(row, index) {
            _ if index > row.last => Some(t!("no entry {index}", index)),
            Some(own) if own != term => Some(t!("term {own}, not {term}", own, term)),
            _ => None,
        };
        let end = row.last.max(index).max(row.progress.map_or(0, |progress| progress.next));
        let left = self.columns.at(end).map_or(column.right(), Column::right) + 0.5 * letters;
        let note = note.filter(|note| left + BOLD * width(note, letters) < self.grid.logs_right);
        let note = note.map(|note| Words {
            bold: true,
            align: Align::Start,
            ..Words::new(note, pt(left, to), letters, Ink::Text)
        });
        // The leader may have lost the entry since it sent the message.
        let has_it = term_of(sender, index) == Some(term);
        let x = column.x + column.w / 2.0;
        let from = if has_it { from } else { to };
        let frames = if has_it { vec![frame(from), frame(to)] } else { vec![frame(to)] };
        let edge = if index > row.last { (h / 2.0).copysign(from - to) } else { 0.0 };
        Some(CheckMark { frames, line: (pt(x, from), pt(x, to + edge)), note })
    }
}

/// A value as it fits into a cell: whole, without its spaces, or cut. Two letters say nothing, so then it is left out.
fn fitted(value: String, letters: f32, room: f32) -> String {
    if width(&value, letters) <= room {
        return value;
    }
    let short = clip(&value.replace(' ', ""), letters, room);
    if short.ends_with('…') && short.chars().count() < 5 { String::new() } else { short }
}
