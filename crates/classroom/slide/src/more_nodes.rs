//! Slides often show only some nodes of a cluster. Logs that cannot exist alone may exist with more nodes.
//!
//! The search tries one more node, then two, and so on. An empty log votes for every candidate, so that is the first try. But
//! a committed entry needs a majority, so it also tries copies of the log that has it. It does not try other logs.

use recraft_i18n::tn;
use recraft_protocol::quorum::majority;
use recraft_protocol::types::Term;

use super::change::Change;
use super::row::Row;
use super::sheet::Sheet;
use super::{Slide, name};

/// Further nodes with which the search has found a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoreNodes {
    /// One plain line for each of them.
    pub lines: Vec<String>,
    /// The number of nodes on the slide.
    shown: u32,
}

impl MoreNodes {
    /// This stands before the reason.
    #[must_use]
    pub fn not_alone(&self) -> String {
        tn!(
            self.shown,
            "These logs cannot exist with only {count} node.",
            "These logs cannot exist with only {count} nodes."
        )
    }

    /// This stands before the lines.
    #[must_use]
    pub fn words(&self) -> String {
        tn!(
            self.lines.len(),
            "They can exist with {count} more node, for example:",
            "They can exist with {count} more nodes, for example:"
        )
    }

    #[must_use]
    pub fn change(&self) -> Change {
        Change::AddNodes(self.lines.clone())
    }
}

impl Slide {
    /// The fewest further nodes that the search finds, if these logs cannot exist alone. `text` is the text of this slide.
    /// All nodes start in `term`, or in a later one.
    #[must_use]
    pub fn more_nodes(&self, text: &str, term: Term) -> Option<MoreNodes> {
        let can_be_searched =
            self.rows.iter().all(|row| row.stage.log.len() <= recraft_log_solver::ENTRIES_MAX);
        if self.rows.is_empty() || !can_be_searched || self.setup(term.max(self.least_term())).is_ok() {
            return None;
        }
        let sheet = Sheet::read(text).ok()?;
        let shown: Vec<&Row> = sheet.logs().collect();
        for count in 1..=recraft_log_solver::NODES_MAX.saturating_sub(shown.len()) {
            for rows in attempts(&shown, count) {
                let more = MoreNodes { lines: rows.iter().map(Row::text).collect(), shown: self.nodes() };
                let Ok(larger) = Self::read(&more.change().applied_to(text)) else { continue };
                if larger.has_history() && larger.setup(term.max(larger.least_term())).is_ok() {
                    return Some(more);
                }
            }
        }
        None
    }
}

/// The ways to add so many nodes.
fn attempts(shown: &[&Row], count: usize) -> Vec<Vec<Row>> {
    let empty = empty_rows(shown, count);
    let mut attempts = vec![empty.clone()];
    let Some(holder) = shown.iter().max_by_key(|row| row.stage.commit) else { return attempts };
    if holder.stage.commit == 0 {
        return attempts;
    }
    // An entry of an earlier term is committed only together with a later entry.
    let log = &holder.stage.log;
    for copied in [&log[..holder.stage.commit as usize], log] {
        let has_them = |row: &&&Row| {
            let own = &row.stage.log;
            own.len() >= copied.len() && own.iter().zip(copied).all(|(one, other)| one.term == other.term)
        };
        let missing = majority(shown.len() + count).saturating_sub(shown.iter().filter(has_them).count());
        let mut rows = empty.clone();
        for row in rows.iter_mut().take(missing) {
            row.stage.log = copied.to_vec();
        }
        if !attempts.contains(&rows) {
            attempts.push(rows);
        }
    }
    attempts
}

/// Their names go on as those of the slide do.
fn empty_rows(shown: &[&Row], count: usize) -> Vec<Row> {
    let is_taken = |name: &String| shown.iter().any(|row| row.name == *name);
    let has_names = shown.iter().any(|row| !row.name.is_empty());
    let has_labels =
        shown.iter().all(|row| !row.is_bare() || row.stage.leads) && shown.iter().any(|row| row.has_label);
    let mut last = shown.iter().rev().map(|row| row.name.clone()).find(|name| name::next(name).is_some());
    let mut rows = Vec::new();
    for _ in 0..count {
        last = last.as_deref().and_then(name::next);
        while last.as_ref().is_some_and(is_taken) {
            last = last.as_deref().and_then(name::next);
        }
        let name = last.clone().unwrap_or_default();
        rows.push(Row { name, says_follower: has_names || has_labels, ..Row::default() });
    }
    rows
}
