//! Slides that draw each log as three rows: its indexes, its terms and its commands.
//!
//! ```text
//! Index    0         1         2
//! Term     0         0         1
//! Command  set(x, 5) set(x, 6) get(x)
//! ```
//!
//! A copy from a PDF can have the ends of its lines anywhere, so they do not count.

use recraft_protocol::types::Term;
use recraft_scenario::typed;
use recraft_sim::stage::StagedEntry;

use super::plain;
use super::row::Row;
use super::words::{Word, is_number, words};

const HEADINGS: [&str; 5] = ["raft", "log", "index", "term", "command"];

/// The same logs with one line each, below a row with their first index. `None` unless the whole text has this form.
pub(crate) fn as_rows(text: &str) -> Option<String> {
    let text = typed::lines(text).into_iter().map(plain).collect::<Vec<_>>().join(" ");
    let mut words = words(&text);
    words.retain(|word| !HEADINGS.iter().any(|heading| word.text.eq_ignore_ascii_case(heading)));
    let first_index: Term = words.first()?.text.parse().ok()?;
    let mut lines = vec![format!("index: {first_index}")];
    for log in words.chunk_by(|word, next| !word.is_command() || next.is_command()) {
        let is_bare = |word: &Word<'_>| word.brackets.is_none() && word.followed_by != Some(':');
        let numbers = log.iter().take_while(|word| is_number(word.text) && is_bare(word));
        let numbers: Vec<Term> = numbers.map(|word| word.text.parse().ok()).collect::<Option<_>>()?;
        let commands = &log[numbers.len()..];
        let (indexes, terms) = numbers.split_at_checked(commands.len())?;
        let counts = indexes.iter().zip(first_index..Term::MAX).all(|(&index, due)| index == due);
        if !counts || terms.len() != commands.len() || !commands.iter().all(Word::is_command) {
            return None;
        }
        let mut row = Row { name: format!("n{}", lines.len()), ..Row::default() };
        for (&term, command) in terms.iter().zip(commands) {
            row.stage.log.push(StagedEntry { term, operation: Some(command.operation()?) });
        }
        lines.push(row.text());
    }
    Some(lines.join("\n"))
}
