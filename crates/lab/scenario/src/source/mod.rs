//! A scenario as it is written, for programs that show or change its text.
//!
//! A [`Scenario`](crate::model::Scenario) says what happens, and has forgotten how it was written. A [`Source`] keeps each
//! [`SourceLine`] with its [`Statement`], and with a [`Span`] for each of its values. Both come from the grammar. So a program
//! finds a line by what it means, and changes a value by its place. It never looks for words.
//!
//! ```
//! use recraft_scenario::source::{SourceLine, SpanKind};
//!
//! let line = SourceLine::read("After 10ms to 20ms  # any moment");
//! let longest = line.span(&SpanKind::Time, 1).unwrap();
//! assert_eq!(line.replaced(vec![(longest, "1s".into())]), "After 10ms to 1s  # any moment");
//! ```
//!
//! The [`Outline`] has only the blocks `vary`, which are found before anything else is read.

mod line;
mod origin;
mod outline;

use std::ops::Range;

use crate::error::ScenarioError;
use crate::grammar::LineReader;

pub use crate::grammar::Statement;
pub use line::{SourceLine, Span, SpanKind};
pub use origin::Origin;
pub use outline::{Block, CASES_MAX, Case, Outline, RUNS_MAX, TooManyRuns, check_runs, no_measure};

/// The lines of a text, each with what it says. The place of a line is counted from 0.
#[derive(Clone, Debug)]
pub struct Source {
    pub lines: Vec<SourceLine>,
    pub blocks: Vec<Block>,
}

impl Source {
    /// Reads a text. A line with an error has no statement.
    ///
    /// # Errors
    /// If the blocks `vary` are wrong.
    pub fn read(text: &str) -> Result<Self, ScenarioError> {
        Outline::of(text).map(|outline| Self::of(&outline))
    }

    /// A line can use the names that earlier lines have given, but only those of its own cases. So this reads each
    /// combination of cases, and a line keeps what it says in the first one that has it.
    #[must_use]
    pub fn of(outline: &Outline) -> Self {
        let mut lines: Vec<SourceLine> = outline.lines.iter().map(|text| SourceLine::unread(text)).collect();
        for combination in (0..outline.count()).rev() {
            let mut reader = LineReader::new();
            for (place, start) in outline.statement_starts(combination).into_iter().enumerate() {
                if let Some(from) = start {
                    lines[place] = SourceLine::read_with(&mut reader, &outline.lines[place], from);
                }
            }
        }
        Self { lines, blocks: outline.blocks.clone() }
    }

    #[must_use]
    pub fn block_at(&self, place: usize) -> Option<&Block> {
        self.blocks.iter().find(|block| block.contains(place))
    }

    /// The lines that all cases have, with their places. Blank lines are left out.
    pub fn common_lines(&self) -> impl DoubleEndedIterator<Item = (usize, &SourceLine)> {
        let lines = self.lines.iter().enumerate();
        lines.filter(|(place, line)| !line.is_blank() && self.block_at(*place).is_none())
    }

    /// The whole text. It ends with one line break.
    #[must_use]
    pub fn text(&self) -> String {
        self.text_with(0..0, &[])
    }

    /// The text with other lines in the place of these.
    #[must_use]
    pub fn text_with(&self, replaced: Range<usize>, new: &[String]) -> String {
        let mut lines: Vec<&str> = self.lines.iter().map(|line| line.text.as_str()).collect();
        lines.splice(replaced, new.iter().map(String::as_str));
        lines.join("\n").trim_end().to_owned() + "\n"
    }

    /// Where a line begins in [the text](Self::text), in bytes.
    #[must_use]
    pub fn start_of(&self, place: usize) -> usize {
        self.lines[..place].iter().map(|line| line.text.len() + 1).sum()
    }
}
