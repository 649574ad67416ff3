//! The line that an error offers as right.
//!
//! A correction changes only the spelling of the user's own line. It never adds, changes or removes an entry or a role, because
//! the user would then get a verdict about other logs.

use super::grid::Line;
use super::row::Row;
use super::{plain, row_reader};

/// The row with spaces between its glued digits, or with the word “empty”.
pub(crate) fn of(row: &Row) -> Option<String> {
    if row.flaw.is_some() {
        return None;
    }
    let written = row.written.trim();
    let mut meant = row.clone();
    let text = if !row.has_log() {
        format!("{written} empty")
    } else if row.is_glued() {
        let digits = &row.digits.as_ref()?.text;
        let (before, after) = written.rsplit_once(digits)?;
        let terms: Vec<String> = digits.chars().map(String::from).collect();
        meant.separate_digits();
        format!("{before}{}{after}", terms.join(" "))
    } else {
        return None;
    };
    let corrected = valid_row(&text)?;
    if corrected.name == meant.name && corrected.stage == meant.stage { Some(text) } else { None }
}

/// The row of this line, if it is a log without a fault.
pub(crate) fn valid_row(text: &str) -> Option<Row> {
    let row = row_reader::read(&Line::made(0, plain(text)))?;
    if row.fault().is_none() { Some(row) } else { None }
}
