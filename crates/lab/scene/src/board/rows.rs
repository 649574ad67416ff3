//! Draws the rows: term, vote and cells, what a leader believes, and who can win.

use recraft_i18n::t;
use recraft_lesson::SymbolKind;
use recraft_protocol::types::Index;

use super::columns::{Column, room_to_write};
use super::{ConsistencyCheck, PlacedBoard, Row};
use crate::geometry::{Rect, pt};
use crate::palette::Ink;
use crate::scene::{
    Align, BOLD, BoardCell, BoardMark, CellKind, CheckMark, Crown, Mark, RowMark, Scene, VotesMark, Words,
};
use crate::text::width;

impl PlacedBoard<'_> {
    pub(super) fn rows(&self, scene: &Scene) -> Vec<RowMark> {
        self.placed().map(|(row, y)| self.row(row, y, scene)).collect()
    }

    /// Adds the rows, with the marks for the selected message and for the choice of a leader.
    pub(super) fn add_rows(&self, rows: Vec<RowMark>, scene: &mut Scene) {
        let check = self.board.check.and_then(|check| self.check(check));
        scene.marks.extend(check.iter().map(|check| Mark::Board(BoardMark::Line(check.line))));
        scene.marks.extend(rows.into_iter().map(|row| Mark::Board(BoardMark::Row(row))));
        let compared = self.board.compared.iter().filter_map(|compared| self.comparison(compared));
        scene
            .marks
            .extend(check.into_iter().chain(compared).map(|check| Mark::Board(BoardMark::Check(check))));
        if let Some(crowning) = self.view.board.and_then(|board| board.crowning) {
            self.blame(&crowning.blamed, scene);
            let half = (0.4 * self.grid.pitch).min(0.45 * (self.grid.nodes - self.grid.left)).min(24.0);
            // The word “down” has the place of the crown.
            let has_crown =
                |row: &Row| !row.is_down && (!crowning.is_final || crowning.leader == Some(row.node));
            scene.marks.extend(self.placed().filter(|(row, _)| has_crown(row)).map(|(row, y)| {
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

    /// Frames the entries because of which a start state cannot exist.
    fn blame(&self, indexes: &[u16], scene: &mut Scene) {
        for ((_, y), &index) in self.placed().zip(indexes).filter(|(_, index)| **index > 0) {
            let Some(column) = self.columns.at(index.into()) else { continue };
            let frame = self.frame_between(column.x, column.right(), y).grown(2.0);
            let line = (frame.centre(), frame.centre());
            scene.marks.push(Mark::Board(BoardMark::Check(CheckMark {
                frames: vec![frame],
                line,
                note: None,
            })));
        }
    }

    /// The middles of the columns for terms and votes, if they are there now.
    pub(super) fn term_and_vote(&self) -> [Option<f32>; 2] {
        let if_shown = |kind, middle| if self.board.cue.shows(kind) { middle } else { None };
        [if_shown(SymbolKind::Terms, self.grid.term), if_shown(SymbolKind::Votes, self.grid.vote)]
    }

    fn row(&self, row: &Row<'_>, y: f32, scene: &Scene) -> RowMark {
        let grid = self.grid;
        let (h, gap) = (grid.cell_height(), self.columns.gap);
        let words = |text: &str, x, ink| Words::new(text, pt(x, y), grid.row_letters(), ink);
        let [term, vote] = self.term_and_vote();
        let term = term.map(|x| words(&row.term, x, if row.is_down { Ink::Muted } else { Ink::Text }));
        let texts = term.into_iter().chain(vote.map(|x| words(&row.vote, x, Ink::Muted))).collect();
        let steps_back = self.row_steps_back(row, scene);
        let mut cells = self.cells(row, y, scene);
        let next = row.progress.and_then(|progress| self.columns.at(progress.next));
        // After the end of the log, a column has an empty cell only if something is expected there.
        let is_awaited = |column: &&Column| room_to_write(self.view) > 0 || next == Some(*column);
        for column in self.columns.all.iter().filter(|column| column.first > row.last).filter(is_awaited) {
            let frame = self.frame_between(column.x, column.right(), y);
            cells.push(BoardCell { steps_back, ..BoardCell::new(CellKind::Missing, frame, Ink::Muted) });
        }
        let matched = row.progress.map(|progress| progress.matched).filter(|&matched| matched > 0);
        let left = grid.term.or(grid.vote).map_or(grid.logs_left, |x| x - grid.letters);
        RowMark {
            node: row.node,
            frame: Rect::new(left, y - h / 2.0, grid.right - left, h),
            letters: grid.row_letters(),
            below: grid.pitch - h,
            texts,
            cells,
            is_long: self.columns.are_folded() && self.harm.is_empty(),
            // What a leader believes is about the other rows.
            steps_back: steps_back && row.progress.is_none(),
            next: next.map(|column| column.x + column.w / 2.0),
            matched: matched.map(|matched| (self.columns.after(0) + gap, self.columns.after(matched) - gap)),
            votes: row.chance.clone().map(|votes| VotesMark {
                votes,
                x: grid.logs_right + 0.5 * grid.letters,
                has_pips: grid.has_pips,
            }),
        }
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
        let frame = |y: f32| self.frame_between(column.x, column.right(), y).grown(2.0);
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
