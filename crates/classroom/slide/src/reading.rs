//! What the lab has decided about a text, in words, and the changes that lead to another reading.

use recraft_explain::words::lists::all_of;
use recraft_i18n::{t, tn};
use recraft_protocol::types::Term;

use super::change::Change;
use super::shortened;

/// A sentence names at most so many lines.
const NAMED_LINES_MAX: usize = 12;

/// Where a row is. A line of the text can have several rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// Counted from 1.
    pub line: usize,
    pub(crate) row: usize,
    /// Whether it goes on after the last index. Its last numbers can then belong to another column.
    pub(crate) passes_indexes: bool,
}

/// Something that the lab has decided about a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reading {
    /// This row has the indexes. That is a guess if it looks like the logs below it.
    Indexes {
        at: Place,
        is_guess: bool,
    },
    /// This row is a log, although it counts up, does not fit the others, or is longer than the indexes.
    Log {
        at: Place,
        counts_up: bool,
        fits: bool,
    },
    /// This row could be a log, but does not fit the others. It can be the rest of the log in the line `above`.
    LeftOut {
        at: Place,
        text: String,
        counts_up: bool,
        above: Option<usize>,
    },
    /// These lines cannot be logs.
    NoLogs(Vec<usize>),
    /// A column, a remark or commands.
    WordsLeftOut(String),
    /// Bars separate cells, although the table has no frame.
    Borders,
    /// The extra tabs after the name in this line only align its entries.
    Aligned {
        line: usize,
    },
    /// `2.0` is term 2, and not a pair.
    Decimals,
    Transposed,
    /// Each log has three rows.
    Stacked,
    NamesAbove,
    NumbersAreNames,
    CommandsBelow,
    /// The node of this line has the name of an earlier one, so it gets this name.
    Renamed {
        line: usize,
        name: String,
    },
    Pairs {
        is_index_first: bool,
        can_swap: bool,
    },
    /// `(1, x←3)` has a term, and not an index.
    TermsWithCommands,
    /// `112` is three entries.
    Digits,
    /// `12` is one entry.
    WholeNumbers,
    /// The logs are shown from this index on.
    StartsAt(usize),
    IndexesFromZero,
    /// If each log begins with one 0, that can also be a placeholder for index 0.
    TermsFromZero {
        can_be_placeholder: bool,
    },
    /// The leader starts in a later term than its line says.
    LaterTerm(Term),
    /// Other nodes start in a later term than their lines say.
    SameTerm(Term),
}

impl Reading {
    pub(crate) fn words_left_out(words: &str) -> Self {
        Self::WordsLeftOut(shortened(words.trim()))
    }

    #[must_use]
    pub fn words(&self) -> String {
        match self {
            Self::Indexes { at, .. } => t!("Line {line} is read as the indexes.", line = at.line),
            Self::Log { at, .. } if at.passes_indexes => t!(
                "Line {line} has more numbers than there are indexes. The lab reads all of them as entries.",
                line = at.line
            ),
            Self::Log { at, .. } => t!("Line {line} is read as a log.", line = at.line),
            Self::LeftOut { at, text, .. } => {
                t!("Line {line} is left out: “{text}” does not fit the other rows.", line = at.line, text)
            }
            Self::NoLogs(lines) if lines.len() > NAMED_LINES_MAX => tn!(
                lines.len(),
                "{count} line is left out: it is not a log.",
                "{count} lines are left out: they are not logs."
            ),
            Self::NoLogs(lines) => match lines[..] {
                [line] => t!("Line {line} is left out: it is not a log.", line),
                _ => t!(
                    "Lines {lines} are left out: they are not logs.",
                    lines = all_of(lines.iter().map(usize::to_string))
                ),
            },
            Self::WordsLeftOut(words) => t!("The lab leaves out “{words}”.", words),
            Self::Borders => {
                t!("The bars are read as borders of cells. They do not mark committed entries.").into()
            }
            Self::Aligned { line } => {
                t!("Line {line} has empty cells before its first entry. The lab ignores them.", line)
            }
            Self::Decimals => t!("Numbers such as 2.0 are read as whole numbers.").into(),
            Self::Transposed => t!("Each column is read as a log.").into(),
            Self::Stacked => t!("Each log is read as three rows: indexes, terms and commands.").into(),
            Self::NamesAbove => t!("The numbers below a name are read as its log.").into(),
            Self::NumbersAreNames => {
                t!("The first number of each line is read as the number of its node.").into()
            }
            Self::CommandsBelow => t!("The commands below a log are read as its commands.").into(),
            Self::Renamed { line, name } => {
                t!("Line {line} repeats a name. The lab calls this node {name}.", line, name)
            }
            Self::Pairs { is_index_first: true, .. } => t!("Each pair is read as (index, term).").into(),
            Self::Pairs { is_index_first: false, .. } => t!("Each pair is read as (term, index).").into(),
            Self::TermsWithCommands => t!("Each pair is read as (term, command).").into(),
            Self::Digits => t!("Each digit is read as one term.").into(),
            Self::WholeNumbers => t!("Each number is read as one term.").into(),
            Self::StartsAt(index) => {
                t!("Before index {index}, the lab gives all nodes the same entries of term 1.", index)
            }
            Self::LaterTerm(term) => {
                t!("The term in the line of the leader is too early. The lab takes term {term}.", term)
            }
            Self::SameTerm(term) => t!("All nodes start in the same term. The lab takes term {term}.", term),
            Self::IndexesFromZero => t!("Your indexes count from 0. The lab adds 1 to each index.").into(),
            Self::TermsFromZero { .. } => t!("Your terms count from 0. The lab adds 1 to each term.").into(),
        }
    }

    /// Whether a part of the text is missing on the board.
    #[must_use]
    pub const fn leaves_out(&self) -> bool {
        matches!(self, Self::LeftOut { .. } | Self::NoLogs(_) | Self::WordsLeftOut(_))
    }

    /// The changes that lead to the other readings.
    #[must_use]
    pub fn changes(&self) -> Vec<Change> {
        let mut changes = Vec::new();
        match *self {
            Self::Indexes { at, is_guess: true } => changes.push(Change::AsLog(at)),
            Self::Log { at, counts_up, fits } => {
                if counts_up {
                    changes.push(Change::AsIndexes(at));
                }
                if !fits {
                    changes.push(Change::LeaveOut(at));
                }
            }
            Self::LeftOut { at, counts_up, above, .. } => {
                changes.push(Change::AsLog(at));
                if counts_up {
                    changes.push(Change::AsIndexes(at));
                }
                changes.extend(above.map(|line| Change::Join { at, line }));
            }
            Self::Pairs { can_swap: true, .. } => changes.push(Change::SwapPairs),
            Self::Digits => changes.push(Change::KeepNumbersWhole),
            Self::WholeNumbers => changes.push(Change::SeparateDigits),
            Self::TermsFromZero { can_be_placeholder: true } => changes.push(Change::RemoveZeros),
            _ => {}
        }
        changes
    }
}
