//! The errors in a scenario's text, with their places.

use std::fmt;

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_i18n::wide::{columns, is_wide};

use crate::expected::Expected;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// Counted from 1.
    pub line: usize,
    /// In characters, counted from 1.
    pub column: usize,
    /// How many characters are wrong. At least 1.
    pub width: usize,
    pub problem: Problem,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// The text does not fit the grammar at this place.
    Unexpected {
        found: String,
        /// What the grammar expected there, in the order in which it was tried.
        expected: Vec<Expected>,
        /// The corrected line, if the author wrote it as other tools write it.
        meant: Option<String>,
    },
    /// The text fits the grammar, but its meaning is not possible.
    Wrong(String),
}

/// Of a longer line, a message shows only so many characters around the error.
const SHOWN_MAX: usize = 160;

/// A message lists at most this many expected items.
const EXPECTED_LISTED: usize = 24;

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Wrong(what) => f.write_str(what),
            Self::Unexpected { found, meant: Some(line), .. } => {
                f.write_str(&t!("found {found}; did you mean `{word}`?", found, word = line))
            }
            Self::Unexpected { found, expected, meant: None } => {
                // After a typing mistake, the right word is enough. A list of all possible words would hide
                // it.
                f.write_str(&match nearest(found, expected) {
                    Some(word) => t!("found {found}; did you mean `{word}`?", found, word),
                    None => t!("found {found}, expected {what}", found, what = any_of(expected)),
                })
            }
        }
    }
}

impl fmt::Display for ScenarioError {
    /// The place, the problem, and the line with a mark under it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { line, column, width, problem, text } = self;
        writeln!(
            f,
            "{}",
            t!("line {line}, column {column}: {problem}", line, column, problem = problem.to_string())
        )?;
        let is_long = text.chars().count() > SHOWN_MAX;
        let from = if is_long { (column - 1).saturating_sub(SHOWN_MAX / 2) } else { 0 };
        let text: String = text.chars().skip(from).take(SHOWN_MAX).collect();
        // Tabs stay tabs, so that the mark is exactly under the wrong text.
        let blank = |c| match c {
            '\t' => "\t",
            _ if is_wide(c) => "  ",
            _ => " ",
        };
        let before = column - 1 - from;
        let lead: String = text.chars().take(before).map(blank).collect();
        let gutter = line.to_string().len();
        writeln!(f, "{line} | {text}")?;
        let marked = columns(&text.chars().skip(before).take(*width).collect::<String>()).max(1);
        write!(f, "{:gutter$} | {lead}{}", "", "^".repeat(marked))
    }
}

impl std::error::Error for ScenarioError {}

fn any_of(expected: &[Expected]) -> String {
    let joined =
        |some: &[Expected]| some.iter().map(Expected::to_string).collect::<Vec<_>>().join(signs().list);
    match expected {
        [] => t!("nothing").into(),
        [one] => one.to_string(),
        [first @ .., last] if expected.len() <= EXPECTED_LISTED => {
            t!("{before} or {last}", before = joined(first), last = last.to_string())
        }
        _ => {
            let (first, others) = expected.split_at(EXPECTED_LISTED - 1);
            t!("{before} or one of {others} others", before = joined(first), others = others.len())
        }
    }
}

fn nearest<'a>(found: &str, expected: &'a [Expected]) -> Option<&'a str> {
    let found = found.strip_prefix('`')?.strip_suffix('`')?;
    let words = expected.iter().filter_map(|expected| match expected {
        Expected::Word(word) => Some(word.as_str()),
        Expected::Kind(_) => None,
    });
    most_similar(found, words)
}

/// The word that is most similar to the word found, if the difference can be a typing mistake.
pub fn most_similar<'a>(found: &str, words: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let near = words.map(|word| (distance(found, word), word));
    let (distance, word) = near.min_by_key(|(distance, _)| *distance)?;
    (distance <= found.chars().count() / 3).then_some(word)
}

/// How many characters you must insert, delete or replace to turn one word into the other.
fn distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, x) in a.chars().enumerate() {
        let mut diagonal = std::mem::replace(&mut row[0], i + 1);
        for (j, &y) in b.iter().enumerate() {
            let replaced = diagonal + usize::from(x != y);
            diagonal = row[j + 1];
            row[j + 1] = replaced.min(diagonal + 1).min(row[j] + 1);
        }
    }
    row[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::expected::TokenKind;

    #[test]
    fn an_error_shows_its_place_and_a_mark_under_it() {
        let expected = vec![Expected::Kind(TokenKind::Node)];
        let problem = Problem::Unexpected { found: "`x`".into(), expected, meant: None };
        let error = ScenarioError { line: 12, column: 7, width: 1, problem, text: "crash x".into() };
        let shown = "line 12, column 7: found `x`, expected a node such as n3\n12 | crash x\n   |       ^";
        assert_eq!(error.to_string(), shown);
    }

    #[test]
    fn a_misspelled_word_gets_a_suggestion() {
        let expected = [Expected::word("crash"), Expected::word("restart"), Expected::Kind(TokenKind::Node)];
        assert_eq!(nearest("`restrat`", &expected), Some("restart"));
        assert_eq!(nearest("`banana`", &expected), None);
        assert_eq!(nearest("the end of the line", &expected), None);
    }

    #[test]
    fn long_lists_of_expected_words_are_shortened() {
        let expected: Vec<Expected> = (0..27).map(|n| Expected::Word(format!("w{n}"))).collect();
        assert!(any_of(&expected).ends_with("`w22` or one of 4 others"));
        assert!(any_of(&expected[..25]).ends_with("`w22` or one of 2 others"));
        assert_eq!(any_of(&expected[..3]), "`w0`, `w1` or `w2`");
    }
}
