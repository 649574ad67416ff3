//! What one click changes. The text alone decides the slide, so each change writes a new text.
//!
//! The lab changes as little as it can. It reads each attempt again, and takes the first one that has the wanted rows. The
//! last attempt writes the whole table as plain lines.

use recraft_i18n::{t, tn};
use recraft_protocol::types::NodeId;
use recraft_scenario::typed;
use recraft_sim::stage::StagedEntry;

use super::grid::Line;
use super::markup::comment_start;
use super::reading::{Place, Reading};
use super::row::{Part, Row};
use super::sheet::Sheet;
use super::{LEADER, TERM_MAX, row_reader};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    AsLog(Place),
    AsIndexes(Place),
    LeaveOut(Place),
    /// The row is the rest of the log in this line.
    Join {
        at: Place,
        line: usize,
    },
    SwapPairs,
    SeparateDigits,
    KeepNumbersWhole,
    RemoveZeros,
    /// One plain line for each further node.
    AddNodes(Vec<String>),
    Crown(Option<NodeId>),
}

impl Change {
    /// The name of its button.
    #[must_use]
    pub fn name(&self) -> String {
        match self {
            Self::AsLog(_) => t!("Read as log").into(),
            Self::AsIndexes(_) => t!("Read as indexes").into(),
            Self::LeaveOut(_) => t!("Leave out").into(),
            Self::Join { line, .. } => t!("Join with line {line}", line),
            Self::SwapPairs => t!("Swap the order").into(),
            Self::SeparateDigits => t!("Separate the digits").into(),
            Self::KeepNumbersWhole => t!("Keep numbers whole").into(),
            Self::RemoveZeros => t!("Remove each 0").into(),
            Self::AddNodes(lines) => tn!(lines.len(), "Add {count} node", "Add {count} nodes"),
            Self::Crown(_) => t!("Leader").into(),
        }
    }

    /// The text after this change. A text that cannot be read stays as it is.
    #[must_use]
    pub fn applied_to(&self, text: &str) -> String {
        let Ok(before) = Sheet::read(text) else { return text.into() };
        // A plain line has no place for a column or a remark that the lab leaves out.
        let keeps_old = before.readings.iter().any(|reading| matches!(reading, Reading::WordsLeftOut(_)));
        if *self == Self::SwapPairs {
            return Sheet::read_pairs(text, true)
                .map_or_else(|_| text.into(), |it| as_plain_lines(text, it.rows, keeps_old));
        }
        let mut rows = before.rows.clone();
        if self.change_rows(&mut rows).is_none() {
            return text.into();
        }
        for rewrite in [with_word_for_crown, Row::text] {
            let attempt = with_changed_lines(text, &before.rows, &rows, rewrite, keeps_old);
            if has_rows(&attempt, &rows, &before.rows) {
                return attempt;
            }
        }
        as_plain_lines(text, rows, keeps_old)
    }

    /// `None` if the change belongs to another text. A row that goes away stays as one of the part `Text`.
    fn change_rows(&self, rows: &mut Vec<Row>) -> Option<()> {
        match self {
            Self::AsLog(at) => {
                let row = rows.get_mut(at.row)?;
                row.part = Part::Log;
                row.says_log = true;
            }
            Self::AsIndexes(at) => rows.get_mut(at.row)?.part = Part::Indexes,
            Self::LeaveOut(at) => rows.get_mut(at.row)?.part = Part::Text,
            Self::Join { at, .. } => {
                let rest = rows.get_mut(at.row)?;
                rest.part = Part::Text;
                rest.written.clear();
                let rest = rest.clone();
                rows[..at.row].last_mut()?.append(&rest);
            }
            Self::SwapPairs => {}
            Self::SeparateDigits => logs(rows).for_each(Row::separate_digits),
            Self::KeepNumbersWhole => logs(rows).for_each(join_digits),
            Self::RemoveZeros => remove_first_entries(rows),
            Self::AddNodes(lines) => {
                rows.extend(lines.iter().filter_map(|line| row_reader::read(&Line::made(0, line.clone()))));
            }
            Self::Crown(leader) => crown(rows, *leader),
        }
        Some(())
    }
}

fn logs(rows: &mut [Row]) -> impl Iterator<Item = &mut Row> {
    rows.iter_mut().filter(|row| row.part == Part::Log)
}

/// A number that is too large for a term gets its error when the text is read.
fn join_digits(row: &mut Row) {
    let terms = row.stage.log.iter().map(|entry| entry.term);
    if let Some(term) = terms.reduce(|number, digit| number.min(TERM_MAX) * 10 + digit) {
        row.stage.log = vec![StagedEntry { term, operation: None }];
    }
}

fn remove_first_entries(rows: &mut [Row]) {
    for row in rows.iter_mut().filter(|row| !row.stage.log.is_empty()) {
        let is_placeholder = match row.part {
            Part::Log => true,
            // A single index only says where the logs begin.
            Part::Indexes if row.stage.log.len() == 1 => {
                row.stage.log[0].term = row.stage.log[0].term.saturating_add(1);
                false
            }
            Part::Indexes => row.stage.log[0].term == 0,
            Part::LeftOut | Part::Text => false,
        };
        if is_placeholder {
            row.stage.log.remove(0);
            row.stage.commit = row.stage.commit.saturating_sub(1);
        }
    }
}

fn crown(rows: &mut [Row], leader: Option<NodeId>) {
    let has_names = logs(rows).any(|row| !row.name.is_empty());
    for (row, node) in logs(rows).zip((1..).map(NodeId)) {
        let leads = leader == Some(node);
        if row.stage.leads && !leads {
            // “leader for term 8” goes away as a whole, and the row must still fit the others.
            row.stage.term = 0;
            row.says_follower = row.has_label || has_names;
        }
        row.stage.leads = leads;
    }
}

/// The line as it was typed, with or without the crown as its last word.
fn with_word_for_crown(row: &Row) -> String {
    let line = without_comment(&row.written);
    match line.strip_suffix(LEADER) {
        Some(rest) if !row.stage.leads => rest.trim_end_matches(' ').to_owned(),
        None if row.stage.leads => format!("{line} {LEADER}"),
        _ => row.text(),
    }
}

fn without_comment(line: &str) -> &str {
    line[..comment_start(line).unwrap_or(line.len())].trim_end_matches([' ', '\r'])
}

fn without_crown(line: &str) -> &str {
    without_comment(line).trim_end_matches(LEADER).trim_end()
}

/// One `#` before a border would be the title of a column.
fn as_comment(line: &str) -> String {
    let comment = format!("# {line}");
    if comment_start(&comment).is_some() { comment } else { format!("#{comment}") }
}

/// With `keeps_old`, a line that is written again has the old one as its comment.
fn with_changed_lines(
    text: &str,
    before: &[Row],
    rows: &[Row],
    rewrite: fn(&Row) -> String,
    keeps_old: bool,
) -> String {
    let mut lines: Vec<Option<String>> =
        typed::lines(text).into_iter().map(|line| Some(line.to_owned())).collect();
    for (row, _) in rows.iter().zip(before).filter(|(row, old)| row != old) {
        let Some(line) = lines.get_mut(row.line - 1) else { continue };
        let old = line.take().unwrap_or_default();
        let comment = comment_start(&old).map_or_default(|start| format!(" {}", &old[start..]));
        let new = rewrite(row);
        *line = match row.part {
            Part::Text if row.written.is_empty() => None,
            Part::Text => Some(as_comment(&old)),
            _ if keeps_old && without_crown(&new) != without_crown(&old) => Some(format!("{new} # {old}")),
            _ => Some(new + &comment),
        };
    }
    let mut lines: Vec<String> = lines.into_iter().flatten().collect();
    lines.extend(rows[before.len()..].iter().map(Row::text));
    lines.join("\n")
}

/// Whether the text has these logs and indexes, and leaves out no more rows than the text before it.
fn has_rows(text: &str, rows: &[Row], before: &[Row]) -> bool {
    let Ok(sheet) = Sheet::read(text) else { return false };
    let is_used = |row: &&Row| matches!(row.part, Part::Log | Part::Indexes);
    let unused = |rows: &[Row]| rows.len() - rows.iter().filter(is_used).count();
    let found: Vec<&Row> = sheet.rows.iter().filter(is_used).collect();
    let wanted: Vec<&Row> = rows.iter().filter(is_used).collect();
    let is_same = |(one, other): (&&Row, &&Row)| {
        let has_same_name = one.name == other.name || one.part == Part::Indexes;
        one.part == other.part && has_same_name && one.stage == other.stage && one.is_down == other.is_down
    };
    found.len() == wanted.len()
        && found.iter().zip(&wanted).all(is_same)
        && unused(&sheet.rows) <= unused(before)
}

/// One line for each row. What is not a log stays as a comment, and so do the comments of the old text.
/// With `keeps_old`, the whole old text does.
fn as_plain_lines(old: &str, rows: Vec<Row>, keeps_old: bool) -> String {
    let old = typed::lines(old).into_iter();
    let (used, unused): (Vec<Row>, Vec<Row>) =
        rows.into_iter().partition(|row| matches!(row.part, Part::Log | Part::Indexes));
    let mut lines = vec![plain_lines(used).unwrap_or_else(|nearest| nearest)];
    if keeps_old {
        lines.extend(
            old.map(|line| if without_comment(line).is_empty() { line.into() } else { as_comment(line) }),
        );
    } else {
        lines.extend(unused.iter().filter(|row| !row.written.is_empty()).map(|row| as_comment(&row.written)));
        lines.extend(old.filter_map(|line| Some(line[comment_start(line)?..].to_owned())));
    }
    lines.join("\n")
}

/// The lines of these logs and indexes. The error has the lines, too, if they are read in another way.
pub(crate) fn plain_lines(mut rows: Vec<Row>) -> Result<String, String> {
    let text_of = |rows: &[Row]| rows.iter().map(Row::text).collect::<Vec<_>>().join("\n");
    if let Ok(sheet) = Sheet::read(&text_of(&rows)) {
        for read in sheet.rows.iter().filter(|read| read.part != Part::Log) {
            if let Some(row) = rows.get_mut(read.line - 1) {
                row.says_log = true;
            }
        }
    }
    let text = text_of(&rows);
    if has_rows(&text, &rows, &[]) { Ok(text) } else { Err(text) }
}
