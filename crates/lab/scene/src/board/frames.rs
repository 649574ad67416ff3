//! Draws what is around the rows: hulls, the bands of committed entries, lit columns, and cuts.

use recraft_i18n::t;
use recraft_lesson::{Shown, SymbolKind};
use recraft_protocol::types::NodeId;

use super::columns::{Column, named_indexes};
use super::grid::{LINE, PAD};
use super::{CommittedRange, Group, PlacedBoard};
use crate::contour::rounded;
use crate::geometry::{Point, Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{Align, BOLD, Band, BoardMark, Cut, Hull, Mark, NodeMark, Scene, Seam, Words};
use crate::text::width;
use crate::view::Target;

/// The width of the red ring around a node, in pixels.
pub(super) const ALARM_RING: f32 = 3.5;

impl PlacedBoard<'_> {
    /// The hulls, and the grey rows of the nodes that are down.
    pub(super) fn ground(&self, scene: &Scene) -> Vec<Mark> {
        let groups = self.board.groups.iter().enumerate();
        let mut marks: Vec<Mark> = groups.map(|(nth, group)| self.hull(group, self.frame(nth))).collect();
        let grid = self.grid;
        for (row, y) in self.placed().filter(|(row, _)| row.is_down) {
            let Some(node) = scene.node(row.node) else { continue };
            let inset = PAD * grid.letters;
            let high = f32::midpoint(grid.pitch, grid.cell_height());
            let frame =
                Rect::new(grid.left + inset, y - high / 2.0, grid.right - grid.left - 2.0 * inset, high);
            let ring = if node.alarmed { ALARM_RING } else { 0.0 };
            // In bold, the word would cross the outline on a phone.
            let mut label = Words { bold: false, ..self.beside(node, t!("down"), ring, Ink::Muted) };
            if self.is_you(row.node) {
                label.at.y += 0.5 * label.size;
            }
            marks.push(Mark::Board(BoardMark::Down { node: row.node, frame, label }));
        }
        marks.extend(self.words_for_learners(scene));
        marks
    }

    /// The word beside each learner, unless its place is taken or too narrow. The square of the node is always there.
    fn words_for_learners(&self, scene: &Scene) -> Vec<Mark> {
        let mut marks = Vec::new();
        for (row, _) in self.placed().filter(|(row, _)| !row.is_down && !self.is_you(row.node)) {
            let Some(node) = scene.node(row.node) else { continue };
            let words = Words { bold: false, ..self.beside(node, t!("learner"), 0.0, Ink::Text) };
            if node.is_learner && words.bounds().x >= self.grid.left {
                marks.push(Mark::Words(words));
            }
        }
        marks
    }

    /// A word on the left of a node that has a ring of this width.
    pub(super) fn beside(&self, node: &NodeMark, text: &str, ring: f32, ink: Ink) -> Words {
        let right = node.at.x - node.radius - ring - 0.25 * self.grid.letters;
        let fitting = (right - self.grid.left - PAD * self.grid.letters) / (BOLD * width(text, 1.0));
        let size = self.grid.row_letters().min(fitting.max(LEAST_LETTERS)).floor();
        Words { bold: true, align: Align::End, ..Words::new(text, pt(right, node.at.y), size, ink) }
    }

    pub(super) fn frames(&self, scene: &mut Scene) {
        if self.board.cue.shows(SymbolKind::Band) {
            let steps_back = scene.light.dims() && !self.board.cue.names(Shown::Kind(SymbolKind::Band));
            for (nth, group) in self.board.groups.iter().enumerate() {
                // Earlier bands are drawn later, so that nothing covers the bar at the end of an epoch.
                let bands = group.bands.iter().rev().map(|band| Band { steps_back, ..self.band(band, nth) });
                scene.marks.extend(bands.map(|band| Mark::Board(BoardMark::Band(band))));
            }
        }
        for (nth, group) in self.board.groups.iter().enumerate() {
            let (top, bottom) = (self.top_of_columns(nth), self.bottom_of_rows(nth));
            for column in self.columns.all.iter().filter(|column| self.is_lit(group, column)) {
                let frame = Rect::new(column.x, top, column.w, bottom - top);
                let (cluster, hue) = (group.name.cluster, group.name.hue);
                let index = column.first;
                let is_in_band = self.board.cue.shows(SymbolKind::Band)
                    && group.bands.iter().any(|band| index <= band.last);
                scene.marks.push(Mark::Board(BoardMark::Lit { cluster, index, frame, hue, is_in_band }));
            }
        }
        self.seams(scene);
        self.hidden(scene);
    }

    /// Whether a caption names this column, or a violation has done harm in it.
    pub(super) fn is_lit(&self, group: &Group<'_>, column: &Column) -> bool {
        let index = column.first;
        let is_named = named_indexes(self.board).any(|named| named == index);
        let is_meant = |row| self.harm_at(row, index).is_some() || (is_named && index <= row.last);
        !column.is_fold() && group.rows.iter().any(is_meant)
    }

    /// The upper edge of the line with the indexes.
    pub(super) fn top_of_columns(&self, nth: usize) -> f32 {
        let first = self.ys[nth].iter().copied().fold(f32::MAX, f32::min);
        first - self.grid.pitch / 2.0 - LINE * self.grid.letters
    }

    pub(super) fn bottom_of_rows(&self, nth: usize) -> f32 {
        self.ys[nth].iter().copied().fold(f32::MIN, f32::max) + self.grid.pitch / 2.0
    }

    /// The frame of a hull. The last one also has the line with the names of the bands.
    fn frame(&self, nth: usize) -> Rect {
        let grid = self.grid;
        let line = |is_there: bool| grid.letters * if is_there { LINE + PAD } else { PAD };
        let top = self.top_of_columns(nth) - line(grid.has_title_lines);
        let bottom = self.bottom_of_rows(nth) + line(grid.foot_lines > 0 && nth + 1 == self.ys.len());
        Rect::new(grid.left, top, grid.right - grid.left, bottom - top)
    }

    fn hull(&self, group: &Group<'_>, frame: Rect) -> Mark {
        let own = Some(Target::Cluster(group.name.cluster));
        Mark::Hull(Hull {
            cluster: group.name.cluster,
            outline: rounded(&frame.grown(-2.0).corners(), 1.3 * self.grid.letters),
            hue: group.name.hue,
            idle: Vec::new(),
            is_unknown: false,
            selected: self.view.selection == own,
            hovered: self.view.hover == own,
        })
    }

    /// The left and right ends of a band.
    pub(super) fn ends(&self, band: &CommittedRange) -> (f32, f32) {
        (self.columns.after(band.first - 1), self.columns.after(band.last))
    }

    /// A band in the hull of this group. The log before a split has a band in the hull of each subcluster.
    fn band(&self, band: &CommittedRange, nth: usize) -> Band {
        let (left, right) = self.ends(band);
        let (top, bottom) = (self.top_of_columns(nth), self.frame(nth).bottom() - PAD * self.grid.letters);
        let CommittedRange { cluster, hue, ends_epoch, .. } = *band;
        let frame = Rect::new(left, top, right - left, bottom - top);
        let is_inherited = cluster != self.board.groups[nth].name.cluster;
        Band { cluster, frame, hue, ends_epoch, is_inherited, steps_back: false }
    }

    pub(super) fn words(&self, text: impl Into<String>, at: Point, align: Align, ink: Ink) -> Words {
        Words { align, ..Words::new(text, at, self.grid.letters, ink) }
    }

    /// The dashed lines between the subclusters of a planned split.
    fn seams(&self, scene: &mut Scene) {
        for (group, ys) in self.board.groups.iter().zip(&self.ys) {
            let borders = group.rows.iter().zip(ys).filter(|(row, _)| row.begins_subcluster);
            let line = |y: f32| (pt(self.grid.left, y), pt(self.grid.right, y));
            let lines: Vec<_> = borders.map(|(_, y)| line(y - self.grid.pitch / 2.0)).collect();
            if !lines.is_empty() {
                scene.marks.push(Mark::Seam(Seam { cluster: group.name.cluster, lines, agreed: false }));
            }
        }
    }

    fn side_of(&self, node: NodeId) -> Option<usize> {
        self.board.sides.iter().position(|side| side.contains(node))
    }

    /// A zigzag between the sides of a partition. If a side is in several places, each node has the letter of its side.
    pub(super) fn cut(&self, scene: &mut Scene) {
        let grid = self.grid;
        let width = (0.09 * self.grid.letters).clamp(1.5, 2.5);
        let rows: Vec<(Option<usize>, f32)> =
            self.placed().map(|(row, y)| (self.side_of(row.node), y)).collect();
        let borders = || rows.windows(2).filter(|pair| pair[0].0 != pair[1].0);
        let sides = (0..self.board.sides.len()).filter(|&side| rows.iter().any(|row| row.0 == Some(side)));
        // If each side stands together, there is one border less than there are sides.
        if borders().count() < sides.count() {
            let line = |y: f32| (pt(grid.left, y), pt(grid.right, y));
            let lines: Vec<_> = borders().map(|pair| line(pair[0].1 + grid.pitch / 2.0)).collect();
            if !lines.is_empty() {
                scene.marks.push(Mark::Cut(Cut { lines, enclosures: Vec::new(), width }));
            }
            return;
        }
        for (side, y) in rows.iter().filter_map(|&(side, y)| Some((side?, y))) {
            let letter = char::from(b'A' + (side % 26) as u8);
            // A narrow stage has no room for the letter and the word "down".
            let place = Rect::square(pt(grid.left + 0.9 * grid.letters, y), 0.4 * grid.letters);
            let is_taken = |mark: &BoardMark| mark.areas().iter().any(|area| area.overlaps(&place));
            if scene.board().any(is_taken) {
                continue;
            }
            let words = self.words(letter, place.centre(), Align::Middle, Ink::Alarm);
            scene.marks.push(Mark::Board(BoardMark::Side(Words {
                bold: true,
                size: grid.row_letters(),
                ..words
            })));
        }
    }

    /// The names of the clusters for which there is no room. A click on one shows its rows.
    fn hidden(&self, scene: &mut Scene) {
        let grid = self.grid;
        let names = &self.board.hidden;
        let left = if self.board.spares.is_empty() { grid.left } else { grid.foot.x };
        let step = (4.0 * grid.letters).min((grid.right - left) / names.len().max(1) as f32);
        let height = (0.9 * grid.pitch).min(1.8 * grid.letters);
        for (nth, name) in names.iter().enumerate() {
            let frame = Rect::new(left + step * nth as f32, grid.foot.y - height / 2.0, step - 3.0, height);
            let size = grid.row_letters();
            scene.marks.push(Mark::Board(BoardMark::Hidden {
                cluster: name.cluster,
                frame,
                hue: name.hue,
                size,
            }));
        }
    }
}
