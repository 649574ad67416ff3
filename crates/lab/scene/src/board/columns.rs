//! Chooses the indexes that get a column of their own. The others are folded: a column stands for a whole stretch.

use recraft_explain::node_log::BEFORE_CONDITION;
use recraft_lesson::Shown;
use recraft_protocol::types::Index;

use super::grid::Grid;
use super::headings::heading_size;
use super::{Board, Content, Row};
use crate::face::{CellFace, least_width};
use crate::layout::{LEAST_LETTERS, SMALL};
use crate::scene::{BOLD, Loss};
use crate::subject::Harm;
use crate::text::width;
use crate::view::{Target, View};

/// The largest number of columns, on a wide stage and on a narrow one.
const COLUMNS_MAX: usize = 16;
const COLUMNS_MAX_NARROW: usize = 12;
/// Short logs leave room for this many columns, so that cells keep their size while the first entries come.
const LEAST_COLUMNS: usize = 5;
const LEAST_COLUMNS_NARROW: usize = 4;
/// The width of a column for a value such as "x=2", in pixels.
const SHORT_VALUE: f32 = 2.5 * LEAST_LETTERS;
/// The width of a column for a dot, a letter or a fruit with its term, and the part of a column that a value cannot use.
const SIGN: f32 = 2.0 * LEAST_LETTERS;
const AROUND_VALUE: f32 = 8.0;
/// Logs that are folded anyway have this width for each value on a wide stage, relative to the text size.
const LONG_VALUE: f32 = 4.6;
/// A column with a lost entry has this many shares of the free room more than the others.
const LOST_SHARES: f32 = 1.3;
/// The largest width of a cell, relative to the text size.
const WIDEST: f32 = 10.0;
/// A search for a step of a split or a merge goes back so many entries.
const SEARCHED: usize = 64;
/// So many columns stay for the ends of the logs while a fold is open.
const BESIDE_UNFOLDED: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Column {
    pub first: Index,
    pub last: Index,
    pub x: f32,
    pub w: f32,
    /// The part of the width for an entry that some log has lost, or 0.
    pub lost: f32,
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
    /// The room between two cells.
    pub gap: f32,
    /// How many entries an open fold shows.
    window: Index,
    unfolded: Option<Index>,
}

impl Columns {
    /// First finds the room and the least width of a column, then chooses the columns, and at last shares out what is left.
    pub(super) fn of(board: &Board<'_>, harm: &[Harm], grid: &Grid, view: &View) -> Self {
        let letters = grid.letters;
        let is_narrow = view.width < SMALL;
        let harmed = || harm.iter().filter(|harm| board.rows().any(|row| harm.concerns(row.node)));
        let most = if is_narrow { COLUMNS_MAX_NARROW } else { COLUMNS_MAX };
        let bands = board.groups.iter().flat_map(|group| &group.bands).map(|band| band.last);
        let ends = board.rows().map(|row| row.last.max(row.progress.map_or(0, |progress| progress.next)));
        let end = ends.chain(bands).chain(harmed().map(|harm| harm.index)).max().unwrap_or(0).max(1)
            + room_to_write(view);
        let names = board.rows().flat_map(|row| &row.merged).map(|(name, _)| width(&name.text, letters));
        let merged = names.reduce(f32::max).map_or(0.0, |name| name + 1.1 * letters);
        let left =
            grid.logs_left + merged * board.rows().map(|row| row.merged.len()).max().unwrap_or(0) as f32;
        let room = (grid.logs_right - left).max(1.0);

        let terms = board.rows().filter_map(|row| (row.entry)(row.last)?.term);
        let digits = terms.max().map_or(0.0, |term| 1.13 * width(&term.to_string(), letters));
        let heading = heading_size(letters, view);
        // The least width of a column with one index.
        let mut single =
            digits.max(width(&end.to_string(), heading)) + if is_narrow { 0.2 } else { 0.4 } * letters;
        let mut fitted = None;
        if board.has_values() {
            if is_narrow && end <= most as Index && harmed().next().is_none() {
                fitted = fitted_widths(board, end, single.max(SIGN), room);
            }
            single = single.max(SHORT_VALUE);
        }
        let is_lost = |&(first, last): &(Index, Index)| {
            first == last && harmed().any(|harm| harm.index == first && !harm.lost_by.is_empty())
        };
        let lost = Loss::least_width(LEAST_LETTERS) + 0.3 * letters;
        let needed_by_all =
            || (1..=end).map(|index| if is_lost(&(index, index)) { single + lost } else { single });
        let is_whole = fitted.is_some() || (end <= most as Index && needed_by_all().sum::<f32>() <= room);
        if !is_whole && !is_narrow && board.has_values() {
            single = single.max(LONG_VALUE * letters);
        }
        if is_whole && fitted.is_none() && harmed().next().is_none() {
            single = single.max(width_for_conditions(board, end).min(room / end.max(1) as f32));
        }
        // This is asked for each wish, so it counts digits and writes no text.
        let digit = width("0", heading);
        let digits_of = |index: Index| {
            let shown = board.index_shift.saturating_add_unsigned(index);
            (shown.unsigned_abs().max(1).ilog10() + 1 + u32::from(shown < 0)) as f32
        };
        let need = |span: &(Index, Index)| match *span {
            _ if is_lost(span) => single + lost,
            (first, last) if first == last => fitted.as_ref().map_or(single, |all| all[first as usize - 1]),
            (first, last) => (digits_of(first) + 1.0 + digits_of(last)) * digit + 0.6 * letters,
        };
        let fits =
            |spans: &[(Index, Index)]| spans.len() <= most && spans.iter().map(need).sum::<f32>() <= room;
        let window = (most.min((room / single) as usize).saturating_sub(BESIDE_UNFOLDED)).max(1) as Index;
        let unfolded = view.board.and_then(|board| board.unfolded);
        let spans = if is_whole {
            (1..=end).map(|index| (index, index)).collect()
        } else {
            // Not all indexes have room. The earlier a wish comes, the surer is its column.
            let open = unfolded.into_iter().flat_map(|last| (last.saturating_sub(window - 1)..=last).rev());
            let is_held =
                |index: &Index| board.rows().any(|row| (row.snapshot + 1..=row.last).contains(index));
            let latest = (1..end).rev().take(most.min((room / single) as usize)).filter(is_held);
            let asked = harmed().map(|harm| harm.index).chain(looked_at(board, view)).chain(open);
            // The first harm and the first named entry have their columns, even if all others must become narrower.
            let sure = harmed().map(|harm| harm.index).take(1).chain(named_indexes(board).take(1));
            let spans = choose(vec![(1, end)], sure, |_| true);
            choose(spans, asked.chain(important(board, end)).chain(latest), fits)
        };

        let needed: f32 = spans.iter().map(need).sum();
        let losses = spans.iter().filter(|span| is_lost(span)).count();
        // Columns that short logs do not need yet get their share, too.
        let least = if is_narrow { LEAST_COLUMNS_NARROW } else { LEAST_COLUMNS };
        let empty = least.min((room / single) as usize).saturating_sub(spans.len() + 2 * losses) as f32;
        let shares = spans.len() as f32 + empty + LOST_SHARES * losses as f32;
        let more = ((room - needed - single * empty) / shares).min(WIDEST * letters - single);
        let mut x = left;
        let column = |span: &(Index, Index)| {
            let lost = if is_lost(span) { lost + LOST_SHARES * more } else { 0.0 };
            let w = (need(span) + more + if is_lost(span) { LOST_SHARES * more } else { 0.0 }).max(1.0);
            x += w;
            Column { first: span.0, last: span.1, x: x - w, w, lost: lost.clamp(0.0, w) }
        };
        let gap = (0.08 * (single + more)).min(0.55 * letters).max(2.0);
        Self { all: spans.iter().map(column).collect(), merged, gap, window, unfolded }
    }

    pub(super) fn are_folded(&self) -> bool {
        self.all.iter().any(Column::is_fold)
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

/// The width of a column in which each compare-and-set keeps its condition. 0 if the logs have none.
fn width_for_conditions(board: &Board<'_>, end: Index) -> f32 {
    let entries = board.rows().flat_map(|row| (1..=end).filter_map(|index| (row.entry)(index)));
    let mut widest: f32 = 0.0;
    // With the commands of a load, the columns would change their width all the time.
    for entry in entries.filter(|entry| !board.is_of_load(entry)) {
        let face = board.face(&entry);
        if face.text().contains(BEFORE_CONDITION) {
            widest = widest.max(face.width(LEAST_LETTERS) + 2.0 * AROUND_VALUE);
        }
    }
    widest
}

/// The width that each index needs for its own faces, so that dots and letters leave their room to the values. `None` if
/// equal columns are wide enough, or if even these widths have no room.
fn fitted_widths(board: &Board<'_>, end: Index, sign: f32, room: f32) -> Option<Vec<f32>> {
    if end < LEAST_COLUMNS_NARROW as Index {
        return None;
    }
    let of_face = |face: CellFace| match face {
        CellFace::Value(value) => (BOLD * least_width(&value, LEAST_LETTERS) + AROUND_VALUE).max(SHORT_VALUE),
        _ => sign,
    };
    let of_index = |index: Index| {
        let entries = board.rows().filter_map(|row| (row.entry)(index));
        entries.map(|entry| of_face(board.face(&entry))).fold(sign, f32::max)
    };
    let widths: Vec<f32> = (1..=end).map(of_index).collect();
    let widest = widths.iter().copied().fold(SHORT_VALUE, f32::max);
    if widest * end as f32 <= room || widths.iter().sum::<f32>() > room {
        return None;
    }
    Some(widths)
}

/// Divides these stretches. Each wish gets a column of its own, if all columns still fit then.
fn choose(
    mut spans: Vec<(Index, Index)>,
    wishes: impl Iterator<Item = Index>,
    fits: impl Fn(&[(Index, Index)]) -> bool,
) -> Vec<(Index, Index)> {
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

/// The selected entry, those that a caption names, and the one that the selected message or the reader's turn asks about.
fn looked_at(board: &Board<'_>, view: &View) -> impl Iterator<Item = Index> {
    let entry = if let Some(Target::Entry(_, id)) = view.selection { Some(id.index) } else { None };
    let asked: Vec<Index> = board.veils.iter().map(|veil| veil.first).filter(|first| *first > 1).collect();
    let named: Vec<Index> = named_indexes(board).chain(named_letters(board)).collect();
    entry.into_iter().chain(named).chain(board.check.map(|check| check.index)).chain(asked)
}

pub(super) fn named_indexes<'a>(board: &'a Board<'_>) -> impl Iterator<Item = Index> + 'a {
    board
        .cue
        .named
        .iter()
        .filter_map(|shown| if let Shown::Index(index) = shown { Some(*index) } else { None })
}

/// The indexes of the entries whose letters a caption names. They are near the ends of the logs.
fn named_letters(board: &Board<'_>) -> Vec<Index> {
    let mut indexes = Vec::new();
    for shown in &board.cue.named {
        let Shown::Sign(sign) = shown else { continue };
        for row in board.rows() {
            let has_it = |index: &Index| {
                (row.entry)(*index).is_some_and(|entry| board.face(&entry) == CellFace::Letter(sign.letter()))
            };
            indexes.extend((1..=row.last).rev().take(SEARCHED).find(has_it));
        }
    }
    indexes
}

/// The indexes at which something begins or ends, the most important first.
fn important(board: &Board<'_>, end: Index) -> Vec<Index> {
    let bands = || board.groups.iter().flat_map(|group| &group.bands);
    let mut all = vec![end];
    all.extend(board.rows().filter_map(first_difference));
    all.extend(board.rows().map(|row| row.last));
    all.extend(bands().map(|band| band.last));
    let has_entries_after_snapshot = |row: &&Row<'_>| 0 < row.snapshot && row.snapshot < row.last;
    all.extend(board.rows().filter(has_entries_after_snapshot).map(|row| row.snapshot + 1));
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
        all.extend((1..last).rev().take(SEARCHED).find(changes));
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
        let spans = choose(vec![(1, 100)], wishes.into_iter(), |spans| spans.len() <= 7);
        assert_eq!(spans, [(1, 40), (41, 41), (42, 96), (97, 97), (98, 98), (99, 99), (100, 100)]);
    }

    #[test]
    fn wishes_outside_the_logs_change_nothing() {
        assert_eq!(choose(vec![(1, 30)], [0, 31].into_iter(), |_| true), [(1, 30)]);
    }
}
