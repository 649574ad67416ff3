//! How a slide counts: its row of indexes, and its first index and term. The lab counts both from 1.

use recraft_protocol::types::{Index, Term};
use recraft_sim::stage::{NodeStage, STAGED_ENTRIES_MAX, StagedEntry};
use recraft_words::t;

use crate::typed;

use super::row::{Row, too_long};

/// Without any names, a first row that counts from 1 has the indexes if it has at least so many numbers.
const LEAST_INDEXES: usize = 4;

/// Something that the lab has decided about a text. Lines are counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    /// This line has the indexes.
    Indexes(usize),
    /// This line counts up, but is a log.
    Log(usize),
    /// Each log has three rows.
    Stacked,
    /// The logs are shown from this index on.
    StartsAt(usize),
    IndexesFromZero,
    TermsFromZero,
    /// The leader starts in a later term than its line says.
    LaterTerm(Term),
}

impl Reading {
    #[must_use]
    pub fn words(self) -> String {
        match self {
            Self::Indexes(line) => t!("Line {line} is read as the indexes.", line),
            Self::Log(line) => t!("Line {line} is read as a log.", line),
            Self::Stacked => t!("Each log is read as three rows: indexes, terms and commands.").into(),
            Self::StartsAt(index) => {
                t!("Before index {index}, the lab gives all nodes the same entries of term 1.", index)
            }
            Self::LaterTerm(term) => {
                t!("The term in the line of the leader is too early. The lab takes term {term}.", term)
            }
            Self::IndexesFromZero => t!("Your indexes count from 0. The lab adds 1 to each index.").into(),
            Self::TermsFromZero => t!("Your terms count from 0. The lab adds 1 to each term.").into(),
        }
    }

    /// The name of the button for the other reading, if there is one.
    #[must_use]
    pub fn switch(self) -> Option<&'static str> {
        match self {
            Self::Indexes(_) => Some(t!("Read as log")),
            Self::Log(_) => Some(t!("Read as indexes")),
            _ => None,
        }
    }

    /// The text for the other reading. The choice is a word in the text, so it stays when the text is copied.
    #[must_use]
    pub fn switched(self, text: &str) -> Option<String> {
        let (Self::Indexes(line) | Self::Log(line)) = self else { return None };
        let name = if self == Self::Log(line) { "index" } else { "log" };
        let mut lines = typed::lines(text);
        let written = lines.get_mut(line.checked_sub(1)?)?;
        let comment = written.find('#').map(|start| format!(" {}", &written[start..])).unwrap_or_default();
        let renamed = format!("{name}: {}{comment}", Row::read(written, line).ok()??.text());
        *written = &renamed;
        Some(lines.join("\n"))
    }
}

pub(super) struct Flaw {
    pub(super) line: usize,
    /// A whole sentence.
    pub(super) what: String,
}

/// Removes the row of indexes, and lets all logs start with index 1, in term 1 or later.
pub(super) fn renumber(rows: &mut Vec<Row>) -> Result<Vec<Reading>, Flaw> {
    let mut readings = Vec::from_iter(reading_of_first(rows).or_else(|| reading_of_unnamed(rows)));
    let mut first_index = 1;
    if let [Reading::Indexes(_)] = readings[..] {
        first_index = rows.remove(0).stage.log[0].term as usize;
    }
    if let Some(row) = rows.iter().find(|row| row.says_index) {
        let what = t!("Only the first line can have the indexes, and they must count up by 1.").into();
        return Err(Flaw { line: row.line, what });
    }
    if rows.iter().flat_map(|row| &row.stage.log).any(|entry| entry.term == 0) {
        readings.push(Reading::TermsFromZero);
        for Row { stage, .. } in rows.iter_mut() {
            stage.log.iter_mut().for_each(|entry| entry.term += 1);
            if stage.term > 0 {
                stage.term += 1;
            }
        }
    }
    match first_index {
        0 => readings.push(Reading::IndexesFromZero),
        1 => {}
        _ => {
            readings.push(Reading::StartsAt(first_index));
            rows.iter_mut().try_for_each(|row| add_hidden(row, first_index - 1))?;
        }
    }
    Ok(readings)
}

/// `None` if the first row can only be a log.
fn reading_of_first(rows: &[Row]) -> Option<Reading> {
    let (first, below) = rows.split_first()?;
    let NodeStage { log, commit, leads, .. } = &first.stage;
    let start = log.first()?.term;
    let counts =
        log.iter().zip(start..).all(|(entry, index)| entry.term == index && entry.operation.is_none());
    if !counts || *commit > 0 || *leads || first.is_down {
        return None;
    }
    if first.says_index {
        return Some(Reading::Indexes(first.line));
    }
    let is_long = start == 1 && log.len() >= LEAST_INDEXES.max(below.first()?.stage.log.len());
    let is_above_names = !below.is_empty() && below.iter().all(|row| row.has_name);
    if !first.has_name && (is_long || is_above_names) {
        return Some(Reading::Indexes(first.line));
    }
    if log.len() > 1 && !below.is_empty() { Some(Reading::Log(first.line)) } else { None }
}

/// The only row without a name may be meant as indexes, wherever it stands.
fn reading_of_unnamed(rows: &[Row]) -> Option<Reading> {
    let unnamed: Vec<&Row> = rows.iter().filter(|row| !row.has_name).collect();
    let [row] = unnamed[..] else { return None };
    let log = &row.stage.log;
    let rises = log.len() > 1 && log.is_sorted_by(|entry, next| entry.term < next.term);
    if rises && rows.len() > 1 { Some(Reading::Log(row.line)) } else { None }
}

fn add_hidden(row: &mut Row, hidden: usize) -> Result<(), Flaw> {
    let stage = &mut row.stage;
    if hidden + stage.log.len() > STAGED_ENTRIES_MAX {
        return Err(Flaw { line: row.line, what: too_long() });
    }
    stage.log.splice(..0, vec![StagedEntry { term: 1, operation: None }; hidden]);
    if stage.commit > 0 {
        stage.commit += hidden as Index;
    }
    Ok(())
}
