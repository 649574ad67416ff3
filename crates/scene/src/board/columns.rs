//! Chooses the indexes that get a column of their own. The others are folded: a column stands for a whole stretch.

use recraft_protocol::types::Index;

use crate::layout::SMALL;
use crate::text::width;
use crate::view::{Target, View};

use super::grid::Grid;
use super::{Board, Content, Row};

/// The largest number of columns, on a wide stage and on a narrow one.
const COLUMNS_MAX: usize = 16;
const COLUMNS_MAX_NARROW: usize = 12;
/// Short logs leave room for this many columns, so that cells keep their size while the first entries come.
const LEAST_COLUMNS: usize = 5;
/// The largest width of a cell, relative to the text size.
const WIDEST: f32 = 8.5;
/// So many columns stay for the ends of the logs while a fold is open.
const BESIDE_UNFOLDED: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Column {
    pub first: Index,
    pub last: Index,
    pub x: f32,
    pub w: f32,
}

impl Column {
    pub(super) fn right(&self) -> f32 {
        self.x + self.w
    }

    pub(super) const fn is_fold(&self) -> bool {
        self.first < self.last
    }
}

/// How many empty columns follow the longest log.
pub(super) fn room_to_write(view: &View) -> Index {
    if view.board.is_some_and(|board| board.has_room_to_write) { 2 } else { 0 }
}

#[derive(Debug, Default)]
pub(super) struct Columns {
    pub all: Vec<Column>,
    /// The width of each cell for a cluster that merged before index 1.
    pub merged: f32,
    /// How many entries an open fold shows.
    window: Index,
    unfolded: Option<Index>,
}

impl Columns {
    /// First finds the room and the least width of a column, then chooses the columns, and at last shares out what is left.
    pub(super) fn of(board: &Board<'_>, grid: &Grid, view: &View) -> Self {
        let letters = grid.letters;
        let most = if view.width < SMALL { COLUMNS_MAX_NARROW } else { COLUMNS_MAX };
        let bands = board.groups.iter().flat_map(|group| &group.bands).map(|band| band.last);
        let ends = board.rows().map(|row| row.last.max(row.progress.map_or(0, |progress| progress.next)));
        let end = ends.chain(bands).max().unwrap_or(0).max(1) + room_to_write(view);
        let names = board.rows().flat_map(|row| &row.merged).map(|(name, _)| width(&name.text, letters));
        let merged = names.reduce(f32::max).map_or(0.0, |name| name + 0.7 * letters);
        let left =
            grid.logs_left + merged * board.rows().map(|row| row.merged.len()).max().unwrap_or(0) as f32;
        let room = (grid.logs_right - left).max(1.0);

        let terms = board.rows().filter_map(|row| (row.entry)(row.last)?.term);
        let digits = terms.max().map_or(0.0, |term| 1.13 * width(&term.to_string(), letters));
        // The least width of a column with one index.
        let single = digits.max(width(&end.to_string(), letters))
            + if view.width < SMALL { 0.15 } else { 0.3 } * letters;
        let need = |&(first, last): &(Index, Index)| {
            if first == last { single } else { width(&board.span(first, last), letters) + 0.6 * letters }
        };
        let fits =
            |spans: &[(Index, Index)]| spans.len() <= most && spans.iter().map(need).sum::<f32>() <= room;
        let window = (most.min((room / single) as usize).saturating_sub(BESIDE_UNFOLDED)).max(1) as Index;
        let unfolded = view.board.and_then(|board| board.unfolded);
        let spans = if end <= most as Index && end as f32 * single <= room {
            (1..=end).map(|index| (index, index)).collect()
        } else {
            // Not all indexes have room. The earlier a wish comes, the surer is its column.
            let open = unfolded.into_iter().flat_map(|last| (last.saturating_sub(window - 1)..=last).rev());
            let is_held =
                |index: &Index| board.rows().any(|row| (row.snapshot + 1..=row.last).contains(index));
            let latest = (1..end).rev().take(most).filter(is_held);
            choose(end, looked_at(board, view).chain(open).chain(important(board, end)).chain(latest), fits)
        };

        let needed: f32 = spans.iter().map(need).sum();
        // Columns that short logs do not need yet get their share, too.
        let slots = spans.len().max(LEAST_COLUMNS.min((room / single) as usize));
        let free = room - needed - single * (slots - spans.len()) as f32;
        let more = (free / slots as f32).min(WIDEST * letters - single);
        let mut x = left;
        let column = |span: &(Index, Index)| {
            let w = (need(span) + more).max(1.0);
            x += w;
            Column { first: span.0, last: span.1, x: x - w, w }
        };
        Self { all: spans.iter().map(column).collect(), merged, window, unfolded }
    }

    pub(super) fn at(&self, index: Index) -> Option<&Column> {
        self.all.iter().find(|column| (column.first..=column.last).contains(&index))
    }

    /// Where the entries up to this index end. In a fold, this is its middle, unless they fill it.
    pub(super) fn after(&self, index: Index) -> f32 {
        match self.at(index) {
            Some(column) if index < column.last => column.x + column.w / 2.0,
            Some(column) => column.right(),
            None => self.all.first().map_or(0.0, |column| column.x),
        }
    }

    /// The last index that a click on this fold shows. The new entries are beside those that are open.
    pub(super) fn unfolds(&self, fold: &Column) -> Index {
        let is_later = self.unfolded.is_some_and(|open| open < fold.first);
        if is_later { fold.last.min(fold.first + self.window - 1) } else { fold.last }
    }
}

/// The stretches from 1 to `end`. Each wish gets a column of its own, if all columns still fit then.
fn choose(
    end: Index,
    wishes: impl Iterator<Item = Index>,
    fits: impl Fn(&[(Index, Index)]) -> bool,
) -> Vec<(Index, Index)> {
    let mut spans = vec![(1, end)];
    for index in wishes {
        let is_folded = |&(first, last): &(Index, Index)| first < last && (first..=last).contains(&index);
        let Some(place) = spans.iter().position(is_folded) else { continue };
        let (first, last) = spans[place];
        let parts = [(first, index - 1), (index, index), (index + 1, last)];
        let mut wider = spans.clone();
        wider.splice(place..=place, parts.into_iter().filter(|(first, last)| first <= last));
        if fits(&wider) {
            spans = wider;
        }
    }
    spans
}

/// The selected entry, and the one that the selected message or the reader's turn asks about.
fn looked_at(board: &Board<'_>, view: &View) -> impl Iterator<Item = Index> {
    let entry = if let Some(Target::Entry(_, id)) = view.selection { Some(id.index) } else { None };
    let asked: Vec<Index> = board.veils.iter().map(|veil| veil.first).filter(|first| *first > 1).collect();
    entry.into_iter().chain(board.check.map(|check| check.index)).chain(asked)
}

/// The indexes at which something begins or ends, the most important first.
fn important(board: &Board<'_>, end: Index) -> Vec<Index> {
    let bands = || board.groups.iter().flat_map(|group| &group.bands);
    let mut all = vec![end];
    all.extend(board.rows().filter_map(first_difference));
    all.extend(board.rows().map(|row| row.last));
    all.extend(bands().map(|band| band.last));
    all.extend(board.rows().filter(|row| row.snapshot > 0).map(|row| row.snapshot + 1));
    all.extend(
        board.rows().filter_map(|row| row.progress).flat_map(|progress| [progress.next, progress.matched]),
    );
    // Under load, many entries come between C_joint and C_new.
    let ended = bands().filter(|band| band.ends_epoch).map(|band| band.last).next_back();
    if let Some((last, row)) = ended.zip(board.rows().next()) {
        let changes = |index: &Index| {
            (row.entry)(*index)
                .is_some_and(|entry| matches!(entry.content, Content::Of(it) if it.config().is_some()))
        };
        all.extend((1..last).rev().take(64).find(changes));
    }
    all
}

/// Two logs that differ at an index differ at all later ones, so a search can halve the log.
pub(super) fn first_difference(row: &Row<'_>) -> Option<Index> {
    let differs = |index| (row.entry)(index).is_some_and(|entry| entry.differs);
    // The logs agree up to `same`, and differ at `other`.
    let mut same = row.snapshot;
    let mut other = row.last.min(row.compared);
    if !differs(other) {
        return None;
    }
    while same + 1 < other {
        let middle = same.midpoint(other);
        if differs(middle) { other = middle } else { same = middle }
    }
    Some(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wishes_get_columns_while_there_is_room() {
        let wishes = [100, 41, 99, 98, 7, 97];
        let spans = choose(100, wishes.into_iter(), |spans| spans.len() <= 7);
        assert_eq!(spans, [(1, 40), (41, 41), (42, 96), (97, 97), (98, 98), (99, 99), (100, 100)]);
    }

    #[test]
    fn wishes_outside_the_logs_change_nothing() {
        assert_eq!(choose(30, [0, 31].into_iter(), |_| true), [(1, 30)]);
    }
}
