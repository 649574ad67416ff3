//! Finds logs whose first cells are empty. Without a row of indexes, only the other logs show that entries are missing there.

use super::Unreadable;
use super::grid::{Line, Separator, is_label, numbers_in};
use super::reading::Reading;
use super::row::{Row, hole};
use super::sheet::Sheet;
use super::words::looks_like_term;

/// A log with one cell for each entry.
struct TableRow<'a> {
    row: &'a Row,
    line: &'a Line,
    first_column: usize,
}

impl<'a> TableRow<'a> {
    fn of(row: &'a Row, lines: &'a [Line]) -> Option<Self> {
        let line =
            lines.iter().find(|line| line.number == row.line && line.separator != Separator::Blanks)?;
        let is_entry = |cell: &String| looks_like_term(cell) || (!is_label(cell) && numbers_in(cell) > 0);
        if line.cells.iter().filter(|cell| is_entry(cell)).count() != row.stage.log.len() {
            return None;
        }
        Some(Self { row, line, first_column: line.cells.iter().position(is_entry)? })
    }

    /// Whether it has an empty cell where the other log begins, and its own entries after that.
    fn begins_after(&self, other: &Self) -> bool {
        self.line.separator == other.line.separator
            && self.first_column > other.first_column
            && self.line.cell(other.first_column).is_empty()
    }

    /// Whether its extra tabs can make up for a shorter name, with one of the usual tab widths.
    fn is_aligned_with(&self, other: &Self) -> bool {
        let tab_stop = |log: &Self, width: usize| -> usize {
            log.line.cells[..log.first_column].iter().map(|cell| cell.chars().count() / width + 1).sum()
        };
        self.line.separator == Separator::Tab
            && [4, 8].into_iter().any(|width| tab_stop(self, width) == tab_stop(other, width))
    }
}

/// Refuses a log that begins with a hole. Returns a reading for each row whose empty cells are taken as alignment.
pub(crate) fn check_first_cells(sheet: &Sheet, lines: &[Line]) -> Result<Vec<Reading>, Unreadable> {
    let logs: Vec<TableRow<'_>> = sheet.logs().filter_map(|row| TableRow::of(row, lines)).collect();
    let mut readings = Vec::new();
    for log in &logs {
        if logs.iter().any(|other| log.begins_after(other) && !log.is_aligned_with(other)) {
            return Err(log.row.refuse(hole()));
        }
        if logs.iter().any(|other| log.begins_after(other)) {
            readings.push(Reading::Aligned { line: log.row.line });
        }
    }
    Ok(readings)
}
