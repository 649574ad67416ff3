//! Writes the lines around the rows. Above are the title, the headings and the indexes. Below are the names of bands and symbols.

use recraft_i18n::{NodeNames, t};
use recraft_lesson::SymbolKind;

use super::columns::room_to_write;
use super::grid::LINE;
use super::{Group, PlacedBoard, READABLE};
use crate::geometry::pt;
use crate::layout::{LEAST_LETTERS, SMALL};
use crate::palette::{Ink, Tone};
use crate::scene::{Align, BOLD, BoardMark, Mark, RowMark, Scene, Symbol, Words};
use crate::text::{clip, width};
use crate::view::View;

/// The size of these texts, relative to those in the rows.
const SMALLER: f32 = 0.8;

/// The size of these texts, if those in the rows have `letters` pixels.
pub(super) fn heading_size(letters: f32, view: &View) -> f32 {
    if view.width < SMALL { LEAST_LETTERS } else { (SMALLER * letters).max(LEAST_LETTERS).floor() }
}

impl PlacedBoard<'_> {
    pub(super) fn headings(&self, rows: &[RowMark], scene: &mut Scene, names: &NodeNames) {
        for (nth, group) in self.board.groups.iter().enumerate() {
            let y = self.top_of_columns(nth) + 0.6 * LINE * self.grid.letters;
            let mut texts = self.indexes(group, y);
            if nth == 0 {
                // The word before the first index must not run into a heading.
                let before_indexes = texts.first().map_or(f32::MAX, |first| first.bounds().x - first.size);
                texts.extend(self.names_of_columns(group, before_indexes.min(self.grid.logs_left), y));
            }
            texts.extend(self.title(group, y));
            scene.marks.push(Mark::Board(BoardMark::Head(group.name.cluster, texts)));
        }
        if self.grid.foot_lines > 0 {
            self.foot(rows, scene, names);
        }
    }

    fn small(&self, text: impl Into<String>, x: f32, y: f32, align: Align) -> Words {
        let size = heading_size(self.grid.letters, self.view);
        Words { size, ..self.words(text, pt(x, y), align, Ink::Muted) }
    }

    /// `y` is the middle of the line with the indexes.
    fn title(&self, group: &Group<'_>, y: f32) -> Option<Words> {
        let (grid, name) = (self.grid, &group.name);
        if name.text.is_empty() {
            return None;
        }
        let left = grid.left + 0.7 * grid.letters;
        let y = if grid.has_title_lines { y - LINE * grid.letters } else { y };
        let size = (0.9 * grid.letters).max(heading_size(grid.letters, self.view)).floor();
        let text = clip(&name.text, size, (grid.right - left) / BOLD);
        let words = self.words(text, pt(left, y), Align::Start, Ink::cluster(name.hue, 2, Tone::Word));
        Some(Words { bold: true, size, ..words })
    }

    fn indexes(&self, group: &Group<'_>, y: f32) -> Vec<Words> {
        let ends =
            group.rows.iter().map(|row| row.last.max(row.progress.map_or(0, |progress| progress.next)));
        let end = ends.chain(group.bands.iter().map(|band| band.last)).max().unwrap_or(0).max(1)
            + room_to_write(self.view);
        let mut texts = Vec::new();
        for column in &self.columns.all {
            let is_lit = self.is_lit(group, column);
            if column.first > end && !is_lit {
                continue;
            }
            let index = self.board.span(column.first, column.last.min(end).max(column.first));
            let mut words = self.small(index.clone(), column.x + column.w / 2.0, y, Align::Middle);
            if is_lit {
                let full = t!("entry {index}", index);
                if BOLD * width(&full, words.size) <= column.w {
                    words.text = full;
                }
                words.bold = true;
                words.ink = Ink::cluster(group.name.hue, 2, Tone::Word);
            }
            texts.push(words);
        }
        if self.view.width < SMALL {
            self.name_indexes(&mut texts);
        }
        texts
    }

    /// On a narrow stage, the indexes follow the heading “term” so closely that they would read as terms. So the first has a word,
    /// or else each has a sign.
    fn name_indexes(&self, indexes: &mut [Words]) {
        let fits = |words: &Words, text: &str| {
            let column = self.columns.all.iter().find(|column| words.at.x < column.right());
            // A lit index has its own word, if there is room.
            !words.bold && column.is_some_and(|column| width(text, words.size) + 2.0 <= column.w)
        };
        let Some(first) = indexes.first_mut() else { return };
        let named = t!("index {index}", index = first.text);
        if fits(first, &named) {
            first.text = named;
            return;
        }
        for words in indexes {
            let signed = format!("#{}", words.text);
            if fits(words, &signed) {
                words.text = signed;
            }
        }
    }

    /// The headings before the logs end at `right`.
    fn names_of_columns(&self, group: &Group<'_>, mut right: f32, y: f32) -> Vec<Words> {
        let grid = self.grid;
        let mut texts = Vec::new();
        // Then the columns are empty.
        if grid.row_letters() < READABLE {
            return texts;
        }
        // From the right, because a heading that is wider than its column reaches over the nodes.
        for (x, name) in self.term_and_vote().into_iter().zip([t!("term"), t!("vote")]).rev() {
            let Some(x) = x else { continue };
            let mut words = self.small(name, x, y, Align::Middle);
            words.at.x = x.min(right - words.bounds().w / 2.0);
            right = words.bounds().x - 0.6 * words.size;
            texts.push(words);
        }
        if group.rows.iter().any(|row| row.chance.is_some()) {
            let left = grid.logs_right + 0.5 * grid.letters;
            let titles = [t!("votes that it can get"), t!("votes")];
            let mut titles = titles.into_iter().map(|title| self.small(title, left, y, Align::Start));
            texts.extend(titles.find(|title| title.bounds().right() < grid.right));
        }
        texts
    }

    /// The symbols with their names, from the right, and then the names of the bands that still have room.
    fn foot(&self, rows: &[RowMark], scene: &mut Scene, names: &NodeNames) {
        let grid = self.grid;
        let Some(group) = self.board.groups.last() else { return };
        let y = self.bottom_of_rows(self.board.groups.len() - 1) + 0.56 * LINE * grid.letters;
        let has_own_line = grid.foot_lines > 1;
        let keys_y = if has_own_line { y + 1.25 * LINE * grid.letters } else { y };
        let edge = grid.right - if has_own_line { 0.0 } else { 0.9 * grid.letters };
        let mut right = edge;
        for (symbol, text) in self.keys(rows, names) {
            let mut words = self.small(text, right, keys_y, Align::Start);
            words.at.x -= words.bounds().w;
            if words.at.x - 1.8 * words.size > grid.left {
                right = words.at.x - 2.4 * words.size;
                scene.marks.push(Mark::Board(BoardMark::Key(symbol, words)));
            }
        }
        if !self.board.cue.shows(SymbolKind::Band) {
            return;
        }
        let edge = if has_own_line { edge } else { right };
        for (nth, band) in group.bands.iter().enumerate() {
            let (left, right) = self.ends(band);
            // The name of the last band can be longer than the band.
            let limit = if nth + 1 == group.bands.len() && !band.ends_epoch { edge } else { right.min(edge) };
            let ink = Ink::cluster(band.hue, 2, Tone::Word);
            let label =
                |text: &String| Words { ink, ..self.small(text, left + 0.4 * grid.letters, y, Align::Start) };
            let fitting = band.labels.iter().map(label).find(|label| label.bounds().right() <= limit);
            scene.marks.extend(fitting.map(|label| Mark::Board(BoardMark::Foot(label))));
        }
    }

    /// The symbols in the rows that need a name, the most important first.
    fn keys(&self, rows: &[RowMark], names: &NodeNames) -> Vec<(Symbol, String)> {
        let mut keys = Vec::new();
        if let Some(leader) = self.board.leader_of_progress
            && rows.iter().any(|row| row.next.is_some())
        {
            keys.push((Symbol::NextIndex, t!("nextIndex of {leader}", leader = names.of(leader))));
            if rows.iter().any(|row| row.matched.is_some()) {
                keys.push((Symbol::MatchIndex, "matchIndex".into()));
            }
        }
        let committed = |group: &Group<'_>| group.bands.last().map_or(0, |band| band.last);
        let committed = self.board.groups.iter().map(committed).max().unwrap_or(0);
        let hatched = rows.iter().flat_map(|row| &row.cells).filter(|cell| cell.differs);
        // Only differences after the bands are differences from the leader.
        match (hatched.map(|cell| cell.indexes.1).min(), &self.board.leader) {
            (Some(first), Some(leader)) if first > committed && keys.len() < 2 => {
                keys.push((Symbol::Differs, t!("differs from {leader}", leader)));
            }
            (Some(_), _) => keys.push((Symbol::Differs, t!("differs").into())),
            (None, _) => {}
        }
        keys
    }
}
