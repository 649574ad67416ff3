//! Makes the cells of a row, and writes their faces and terms.

use recraft_i18n::{t, tn};
use recraft_lesson::{Shown, SymbolKind};
use recraft_protocol::types::{Index, Term};

use super::columns::Column;
use super::grid::Grid;
use super::{Entry, PlacedBoard, Row};
use crate::face::CellFace;
use crate::geometry::{Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::{Ink, Tone};
use crate::scene::{Align, BOLD, BoardCell, CellKind, Scene, Words};
use crate::text::width;
use crate::view::View;

/// The room between the edge of a cell and its texts, in pixels.
const INSET: f32 = 2.0;
/// The size of a face that steps back, relative to the others.
const FAINT: f32 = 0.82;

/// The text sizes in the cells, in pixels.
#[derive(Clone, Copy)]
pub(super) struct Lettering {
    pub face: f32,
    /// `None` if the cells are too low for a second line.
    pub corner: Option<f32>,
}

/// Whether the reader must be able to compare the terms of all entries.
const fn needs_terms(view: &View) -> bool {
    view.terms || view.asks
}

impl Lettering {
    pub(super) fn of(grid: &Grid, view: &View) -> Self {
        let (h, letters) = (grid.cell_height(), grid.row_letters());
        let face = (1.15 * grid.letters).min(0.5 * h).max(letters).floor();
        let share = if needs_terms(view) { 0.85 } else { 0.6 };
        let corner = (share * letters).min(0.36 * h).max(LEAST_LETTERS).floor();
        let has_second_line = h >= corner + LEAST_LETTERS + 3.0 * INSET;
        Self { face, corner: if has_second_line { Some(corner) } else { None } }
    }
}

impl PlacedBoard<'_> {
    /// The frame of a cell between these edges of columns.
    pub(super) fn frame_between(&self, left: f32, right: f32, y: f32) -> Rect {
        let (h, gap) = (self.grid.cell_height(), self.columns.gap);
        Rect::new(left + gap / 2.0, y - h / 2.0, (right - left - gap).max(1.0), h)
    }

    pub(super) fn cells(&self, row: &Row<'_>, y: f32, scene: &Scene) -> Vec<BoardCell> {
        let mut cells = self.before_entries(row, y);
        for cell in &mut cells {
            cell.steps_back = self.cell_steps_back(row, None, scene);
        }
        for column in &self.columns.all {
            let next = self.cell(row, column, y, cells.last(), scene);
            cells.extend(next);
        }
        cells
    }

    /// The cells of the clusters that merged before index 1, and the snapshot.
    fn before_entries(&self, row: &Row<'_>, y: f32) -> Vec<BoardCell> {
        let w = self.columns.merged;
        let mut cells = Vec::new();
        for (nth, (name, is_held)) in row.merged.iter().enumerate() {
            let x = self.grid.logs_left + w * nth as f32;
            let ink = Ink::cluster(name.hue, 0, Tone::Solid);
            let kind = if *is_held { CellKind::Merged } else { CellKind::Missing };
            let cell = BoardCell::new(kind, self.frame_between(x, x + w, y), ink);
            cells.push(self.labelled(BoardCell { is_filled: *is_held, ..cell }, vec![name.text.clone()]));
        }
        if row.snapshot > 0 {
            let index = row.snapshot;
            let frame = self.frame_between(self.columns.after(0), self.columns.after(index), y);
            let cell = BoardCell { is_filled: true, ..BoardCell::new(CellKind::Snapshot, frame, Ink::Down) };
            let texts = vec![t!("snapshot up to {index}", index), t!("snapshot").into(), format!("≤{index}")];
            cells.push(self.labelled(cell, texts));
        }
        cells
    }

    /// Writes the first of these texts that has room into a cell that is not one entry.
    fn labelled(&self, mut cell: BoardCell, texts: Vec<String>) -> BoardCell {
        let size = self.grid.row_letters();
        let text = texts.into_iter().find(|text| width(text, size) + INSET <= cell.frame.w);
        cell.notes.extend(text.map(|text| Words::new(text, cell.frame.centre(), size, cell.text_ink())));
        cell
    }

    /// The entries of a row in a column, if it has any there.
    fn cell(
        &self,
        row: &Row<'_>,
        column: &Column,
        y: f32,
        before: Option<&BoardCell>,
        scene: &Scene,
    ) -> Option<BoardCell> {
        let (first, last) = (column.first.max(row.snapshot + 1), column.last.min(row.last));
        if first > last || self.board.veil(row.node).is_some_and(|veil| last < veil.first) {
            return None;
        }
        let entry = (row.entry)(last).unwrap_or(Entry::UNKNOWN);
        // A log can begin or end in a fold, or do both.
        let middle = column.x + column.w / 2.0;
        let left = if first > column.first { middle } else { column.x };
        let right = if last < column.last { middle } else { column.right() };
        let right = if right > left { right } else { left + column.w / 4.0 };
        // Without its hatching, it would look like the committed entry.
        let contradicts_band = entry.differs && self.is_in_band(row, last);
        let differs = contradicts_band || (entry.differs && self.board.cue.shows(SymbolKind::Differences));
        let mut cell = BoardCell {
            indexes: (first, last),
            contradicts_band,
            is_filled: last <= row.commit,
            // Beside a lost entry, hatching would say nothing new.
            differs: differs && column.lost <= 0.0,
            ..BoardCell::new(CellKind::Entry, self.frame_between(left, right, y), entry.ink)
        };
        if column.is_fold() {
            cell.kind = CellKind::Fold { unfolds: self.columns.unfolds(column) };
            cell.steps_back = self.cell_steps_back(row, None, scene);
            let mut texts = vec!["…".to_owned()];
            if !self.board.is_racing {
                texts.insert(0, tn!(last - first + 1, "{count} entry", "{count} entries"));
            }
            return Some(self.labelled(cell, texts));
        }
        cell.term = entry.term;
        cell.target = entry.target;
        cell.is_selected = entry.target.is_some() && entry.target == self.view.selection;
        // A long log says each term once.
        let repeats = self.columns.are_folded() && before.is_some_and(|before| before.term == entry.term);
        if self.board.is_racing && repeats && !cell.is_selected && self.harm.is_empty() {
            cell.steps_back = self.cell_steps_back(row, None, scene);
            return Some(cell);
        }
        let face = self.board.face(&entry);
        cell.steps_back = !cell.is_selected && self.cell_steps_back(row, Some((last, &face)), scene);
        if column.lost > 0.0 {
            self.write_beside_harm(&mut cell, &face, row, column);
            return Some(cell);
        }
        let has_corner = needs_terms(self.view) || !(cell.steps_back || repeats);
        if self.board.cue.is_sparing && self.board.is_of_load(&entry) && !cell.is_selected {
            // The random commands of a load mean nothing to the reader of a lesson.
            if has_corner && let (Some(term), Some(size)) = (cell.term, self.lettering.corner) {
                cell.notes.extend(self.term_in_corner(&cell, term, size));
            }
            return Some(cell);
        }
        let area = cell.frame;
        self.write(&mut cell, &face, area, has_corner);
        if has_corner && matches!(face, CellFace::Term(_)) {
            self.write_value_in_corner(&mut cell, &entry);
        }
        Some(cell)
    }

    /// Whether the picture has a band behind this index of a row.
    fn is_in_band(&self, row: &Row<'_>, index: Index) -> bool {
        let own = self.board.groups.iter().filter(|group| group.rows.iter().any(|it| it.node == row.node));
        self.board.cue.shows(SymbolKind::Band)
            && own.flat_map(|group| &group.bands).any(|band| index <= band.last)
    }

    /// In a column with a lost entry, that entry is on the left in all rows, and the one that replaces it on the right.
    fn write_beside_harm(&self, cell: &mut BoardCell, face: &CellFace, row: &Row<'_>, column: &Column) {
        let y = cell.frame.centre().y;
        let left = self.frame_between(column.x, column.x + column.lost, y);
        let right = self.frame_between(column.x + column.lost, column.right(), y);
        let harm = self.harm_at(row, column.first);
        match harm {
            Some(harm) if harm.lost_by.contains(row.node) => {
                cell.frame = right;
                self.write(cell, face, right, true);
            }
            Some(harm) => {
                let whole = face.width(self.lettering.face) + 6.0 * INSET;
                let w = left.w.min(right.w).max(whole).min(cell.frame.w);
                self.write(cell, face, Rect { w, ..left }, true);
                if harm.is_last_copy {
                    self.write_last_copy(cell);
                }
            }
            None => self.write(cell, face, right, needs_terms(self.view) || !cell.steps_back),
        }
    }

    /// The words follow the face. In a narrow cell, they take the place of the term.
    fn write_last_copy(&self, cell: &mut BoardCell) {
        let text = t!("the last copy");
        let Some(face) = &cell.face else { return };
        let left = face.bounds().right() + 0.6 * face.size;
        let size = (0.72 * face.size).max(LEAST_LETTERS);
        let words = |at, size| Words { align: Align::Start, ..Words::new(text, at, size, cell.text_ink()) };
        let beside = words(pt(left, face.at.y), size);
        let is_free = |own: Rect| cell.notes.iter().all(|note| !note.bounds().grown(-1.5).overlaps(&own));
        if cell.frame.contains(&beside.bounds(), -INSET) && is_free(beside.bounds()) {
            cell.notes.push(beside);
        } else if let Some(corner) = cell.notes.first()
            && self.lettering.corner.is_some()
            && width(text, LEAST_LETTERS) + 2.0 * INSET <= cell.frame.w
        {
            let at = pt(cell.frame.centre().x, corner.at.y);
            cell.notes = vec![Words::new(text, at, LEAST_LETTERS, cell.text_ink())];
            // A face that was beside the term moves up.
            if let Some(face) = &mut cell.face {
                let free = at.y - 0.5 * LEAST_LETTERS;
                face.size = face.size.min((free - cell.frame.y - INSET).floor());
                face.at.y = face.at.y.min(free - 0.5 * face.size);
            }
        }
    }

    /// Writes the face into `area`, and the term into the corner of the cell, if it fits.
    fn write(&self, cell: &mut BoardCell, face: &CellFace, area: Rect, has_corner: bool) {
        let Lettering { face: mut size, corner } = self.lettering;
        let mut at = area.centre();
        let mut room = area.w - 2.0 * INSET;
        size = size.min((area.h - INSET) / face.height(1.0));
        if cell.steps_back {
            size = (FAINT * size).floor().max(size.min(LEAST_LETTERS));
        }
        if has_corner
            && !matches!(face, CellFace::Term(_))
            && let Some(term) = cell.term
        {
            let note = match corner {
                Some(corner) => self.term_in_corner(cell, term, corner),
                None => self.term_beside(cell, term, area.right() - room, face),
            };
            if let Some(note) = note {
                if corner.is_some() {
                    let (free, tall) = (note.at.y - 0.5 * note.size, face.height(1.0));
                    let above = ((free - area.y - INSET) / tall).floor();
                    let is_beside = at.x + face.width(size) / 2.0 + INSET <= note.bounds().x;
                    let is_far = at.x + face.width(size) / 2.0 + size <= note.bounds().x;
                    // A face that is beside the term need not become smaller. If it is far from it, it need not move.
                    if !is_far && (above >= size || !is_beside) {
                        size = size.min(above);
                        at.y = at.y.min(free - 0.5 * tall * size);
                    }
                } else {
                    let taken = (area.right() - note.bounds().x).max(0.0);
                    room -= taken;
                    at.x -= taken / 2.0;
                }
                cell.notes.push(note);
            } else if self.view.asks {
                // The reader could not answer without the term.
                cell.face = CellFace::Term(term).inscribed(at, size, room);
                return;
            }
        }
        cell.face = face.inscribed(at, size, room);
    }

    fn corner_words(&self, cell: &BoardCell, text: String, size: f32) -> Option<Words> {
        let frame = cell.frame;
        let bold = needs_terms(self.view) && !cell.steps_back;
        // Cells that step back are measured like the others, so that all write their terms in the same form.
        let free = frame.w - if needs_terms(self.view) { BOLD } else { 1.0 } * width(&text, size);
        if free < 2.0 * INSET {
            return None;
        }
        let at = pt(
            frame.right() - (free / 2.0).min(0.55 * size),
            frame.bottom() - (0.07 * frame.h).clamp(INSET, 5.0) - 0.6 * size,
        );
        Some(Words { bold, align: Align::End, ..Words::new(text, at, size, cell.text_ink()) })
    }

    /// A bare number could be taken for a value.
    fn term_in_corner(&self, cell: &BoardCell, term: Term, size: f32) -> Option<Words> {
        self.corner_words(cell, t!("term {term}", term), size)
            .or_else(|| self.corner_words(cell, t!("T{term}", term), size))
            .or_else(|| self.corner_words(cell, t!("T{term}", term), LEAST_LETTERS))
    }

    /// In a low cell, the term follows the face, if that stays whole.
    fn term_beside(&self, cell: &BoardCell, term: Term, left: f32, face: &CellFace) -> Option<Words> {
        let size = self.grid.row_letters().min(LEAST_LETTERS);
        let mut words = self.corner_words(cell, t!("T{term}", term), size)?;
        words.at.y = cell.frame.centre().y;
        if left + face.width(size) + INSET <= words.bounds().x { Some(words) } else { None }
    }

    /// In rows of terms, a write of a client has its value in the corner.
    fn write_value_in_corner(&self, cell: &mut BoardCell, entry: &Entry) {
        let (Some(size), Some(value)) = (self.lettering.corner, entry.value_of_client()) else { return };
        let Some(note) = self.corner_words(cell, value, size) else { return };
        let Some(face) = &mut cell.face else { return };
        let free = note.at.y - 0.5 * size;
        face.size = face.size.min(free - cell.frame.y - INSET).floor();
        face.at.y = face.at.y.min(free - 0.5 * face.size);
        cell.notes.push(note);
    }

    /// Whether the caption is about other rows. If it names no node, but marks of the logs, it is about all rows.
    pub(super) fn row_steps_back(&self, row: &Row<'_>, scene: &Scene) -> bool {
        let is_about_logs = |shown: &Shown| {
            use SymbolKind::{Band, Differences, Entries, Progress, Terms, Votes};
            matches!(shown.kind(), Some(Entries | Band | Differences | Progress | Terms | Votes))
        };
        let means_all = !scene.light.chooses_nodes() && self.board.cue.named.iter().any(is_about_logs);
        scene.light.node_steps_back(row.node) && !means_all
    }

    /// `entry` is the index and the face of a cell that has one entry.
    fn cell_steps_back(&self, row: &Row<'_>, entry: Option<(Index, &CellFace)>, scene: &Scene) -> bool {
        if !scene.light.dims() || entry.is_some_and(|(index, _)| self.harm_at(row, index).is_some()) {
            return false;
        }
        let means_it = |shown: &Shown| match (*shown, entry) {
            (Shown::Index(named), Some((index, _))) => named == index,
            (Shown::Sign(sign), Some((_, face))) => *face == CellFace::Letter(sign.letter()),
            _ => false,
        };
        let named = &self.board.cue.named;
        let names_entries = named.iter().any(|shown| matches!(shown, Shown::Index(_) | Shown::Sign(_)));
        self.row_steps_back(row, scene) || (names_entries && !named.iter().any(means_it))
    }
}
