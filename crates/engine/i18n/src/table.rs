//! Tables: the texts of one language.
//!
//! A table is a text file that `cargo xtask words` writes. Its first line is, for example, `recraft-words 1
//! es ltr not-one ,`. It contains the version of the format, the language, its direction, its [rule](Rule)
//! for plurals, and its decimal mark. Each other line is a message: its key in four characters, then its
//! text. The lines are sorted by key, so that a message is found quickly. Each key is written as its distance
//! from the key before it, because small numbers compress better. U+001F separates the plural forms.
//!
//! The English table needs no keys, because the keys are computed from the English texts. Its first line ends
//! in ` plain`. The other lines contain only the texts, after their context and U+0004, if they have one.
//! They are in the order of the source code, because this order compresses best. Keys do not compress.
//!
//! A table is loaded once and stays in memory. So texts are references, not copies.

use std::cell::Cell;
use std::collections::BinaryHeap;

/// Shown for a message that is missing in the table. It is easy to see, so that you notice if you forgot
/// `cargo xtask words`.
#[cfg(target_arch = "wasm32")]
pub(crate) static MISSING: &str = "\u{fffd}";

/// Separates a context from its text.
pub const CONTEXT_ENDS: char = '\u{4}';

pub const BETWEEN_FORMS: char = '\u{1f}';

/// The characters of keys.
pub const LETTERS: &[u8; 64] = b"-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz";

const FIRST_LINE: &str = "recraft-words 1 ";
const LETTERS_OF_KEY: usize = 4;

/// The plural rules, from the Unicode project.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// One form: Chinese, Japanese, …
    One,
    /// One form for 1, and another for all other numbers: English, Spanish, German, …
    NotOne,
    /// One form for 0 and 1, and another for all other numbers: French, Brazilian Portuguese, …
    MoreThanOne,
    /// Three forms, which depend on the last digits: Russian, Ukrainian, …
    Slavic,
    /// Six forms, which depend on the last two digits: Arabic.
    Arabic,
}

impl Rule {
    pub const ALL: [Self; 5] = [Self::One, Self::NotOne, Self::MoreThanOne, Self::Slavic, Self::Arabic];

    /// The name of the rule in tables.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::One => "one",
            Self::NotOne => "not-one",
            Self::MoreThanOne => "more-than-one",
            Self::Slavic => "slavic",
            Self::Arabic => "arabic",
        }
    }

    #[must_use]
    pub const fn forms(self) -> usize {
        match self {
            Self::One => 1,
            Self::NotOne | Self::MoreThanOne => 2,
            Self::Slavic => 3,
            Self::Arabic => 6,
        }
    }

    const fn form(self, count: u64) -> usize {
        match self {
            Self::One => 0,
            Self::NotOne => (count != 1) as usize,
            Self::MoreThanOne => (count > 1) as usize,
            Self::Slavic => match (count % 10, count % 100) {
                (1, hundredth) if hundredth != 11 => 0,
                (2..=4, hundredth) if hundredth / 10 != 1 => 1,
                _ => 2,
            },
            Self::Arabic => match (count, count % 100) {
                (0..=2, _) => count as usize,
                (_, 3..=10) => 3,
                (_, 11..) => 4,
                _ => 5,
            },
        }
    }
}

/// The reason why a table cannot be loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadTable {
    /// The first line is not that of a table, or has another version.
    FirstLine,
    /// This line is not a message, or is not in order. The first line is 1.
    Line(usize),
}

/// The messages of a table with their keys.
type Read<'t> = Result<Vec<(u32, &'t str)>, BadTable>;

/// The texts of one language.
#[derive(Clone, Copy)]
pub struct Table {
    source: &'static str,
    language: &'static str,
    direction: &'static str,
    rule: Rule,
    decimal_mark: char,
    messages: &'static [(u32, &'static str)],
}

thread_local! {
    // Each thread has its own table, because a program can use several languages at the same time. The tests
    // do this.
    static TABLE: Cell<Option<Table>> = const { Cell::new(None) };
}

/// Loads a table for this thread, and replaces the previous one.
///
/// # Errors
///
/// If the text is not a table. Then the previous table stays.
pub fn load(text: String) -> Result<(), BadTable> {
    TABLE.set(Some(read(text)?));
    Ok(())
}

/// Does `work` with the texts of another table.
pub fn using<T>(table: Table, work: impl FnOnce() -> T) -> T {
    let before = TABLE.replace(Some(table));
    let result = work();
    TABLE.set(before);
    result
}

/// Reads a table, without changing the language.
///
/// # Errors
///
/// If the text is not a table.
pub fn read(text: String) -> Result<Table, BadTable> {
    let first = text.lines().next().and_then(|line| line.strip_prefix(FIRST_LINE));
    let words: Vec<&str> = first.ok_or(BadTable::FirstLine)?.split(' ').collect();
    let [language, direction @ ("ltr" | "rtl"), rule, mark, ref plain @ ..] = words[..] else {
        return Err(BadTable::FirstLine);
    };
    let read: fn(&str) -> Read<'_> = match plain {
        [] => messages,
        ["plain"] => plain_messages,
        _ => return Err(BadTable::FirstLine),
    };
    let rule = Rule::ALL.into_iter().find(|known| known.name() == rule).ok_or(BadTable::FirstLine)?;
    let decimal_mark = mark.chars().next().ok_or(BadTable::FirstLine)?;
    let language = language.to_owned();
    let direction = if direction == "rtl" { "rtl" } else { "ltr" };
    // The page waits for this, so the text is read only once. A damaged text stays in memory, too.
    let source: &'static str = text.leak();
    let language = language.leak();
    let messages = read(source)?.leak();
    Ok(Table { source, language, direction, rule, decimal_mark, messages })
}

/// The text of the loaded table, so that another thread can load it too.
#[must_use]
pub fn source() -> Option<&'static str> {
    TABLE.get().map(|table| table.source)
}

/// The language as a browser's code, such as `en`.
#[must_use]
pub fn language() -> &'static str {
    TABLE.get().map_or("en", |table| table.language)
}

#[must_use]
pub fn is_chinese() -> bool {
    language().split('-').next() == Some("zh")
}

/// The language for the attribute `lang`. For Chinese it names the script, by which browsers choose the shapes of characters.
#[must_use]
pub fn language_tag() -> &'static str {
    match language() {
        "zh" => "zh-Hans",
        other => other,
    }
}

/// The direction of the text: `ltr` or `rtl`.
#[must_use]
pub fn direction() -> &'static str {
    TABLE.get().map_or("ltr", |table| table.direction)
}

/// The character before the decimals of a number: a point, or a comma in many languages.
#[must_use]
pub fn decimal_mark() -> char {
    TABLE.get().map_or('.', |table| table.decimal_mark)
}

pub(crate) fn text(key: u32) -> Option<&'static str> {
    place(key).copied()
}

pub(crate) fn place(key: u32) -> Option<&'static &'static str> {
    let messages = TABLE.get()?.messages;
    let at = messages.binary_search_by(|(other, _)| other.cmp(&key)).ok()?;
    Some(&messages[at].1)
}

pub(crate) fn form(key: u32, count: u64) -> Option<&'static str> {
    let rule = TABLE.get()?.rule;
    text(key)?.split(BETWEEN_FORMS).nth(rule.form(count))
}

/// Reads the lines after the first.
fn messages(text: &str) -> Read<'_> {
    let mut messages = Vec::new();
    let mut last = 0;
    for (place, line) in text.lines().enumerate().skip(1) {
        let bad = BadTable::Line(place + 1);
        let (distance, text) = line.split_at_checked(LETTERS_OF_KEY).ok_or(bad)?;
        let distance = number(distance).filter(|&distance| distance > 0).ok_or(bad)?;
        last = distance.checked_add(last).ok_or(bad)?;
        messages.push((last, text));
    }
    Ok(messages)
}

/// Reads the lines after the first in a table without keys. Computes the keys, and sorts the messages by key.
#[expect(clippy::unnecessary_wraps, reason = "its sister, which reads keys, can fail")]
fn plain_messages(text: &str) -> Read<'_> {
    // A heap sorts with much less code than a slice does, and the page must load that code.
    let messages: BinaryHeap<(u32, &str)> = text.lines().skip(1).map(plain_message).collect();
    Ok(messages.into_sorted_vec())
}

fn plain_message(line: &str) -> (u32, &str) {
    // Most lines contain no separator, so this is faster than looking for each of them.
    if line.bytes().all(|byte| byte >= b' ') {
        return (crate::key(line), line);
    }
    let (first_form, _) = line.split_once(BETWEEN_FORMS).unwrap_or((line, ""));
    let shown = line.split_once(CONTEXT_ENDS).map_or(line, |(_, shown)| shown);
    (crate::key(first_form), shown)
}

fn number(letters: &str) -> Option<u32> {
    letters.bytes().try_fold(0, |key, letter| {
        let digit = LETTERS.iter().position(|known| *known == letter)?;
        Some((key << 6) | digit as u32)
    })
}

/// The lines of these messages. They must be sorted by key.
#[must_use]
pub fn written<T: AsRef<str>>(messages: &[(u32, T)]) -> String {
    let mut out = String::new();
    let mut last = 0;
    for (key, text) in messages {
        let distance = key - std::mem::replace(&mut last, *key);
        let digit = |place: usize| LETTERS[(distance >> (6 * (LETTERS_OF_KEY - 1 - place))) as usize & 63];
        out.extend((0..LETTERS_OF_KEY).map(digit).map(char::from));
        out.push_str(text.as_ref());
        out.push('\n');
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{key, key_with_context, t, tn};

    fn spanish() -> String {
        let mut lines = [
            (key("Start the clock"), "Pon el reloj en marcha"),
            (key("{node} is in term {term}"), "mandato {1}: {0}"),
            (key("{count} vote"), "{0} voto\u{1f}{0} votos"),
        ];
        lines.sort();
        format!("recraft-words 1 es ltr not-one ,\n{}", written(&lines))
    }

    #[test]
    fn the_language_is_english_without_a_table() {
        assert_eq!((t!("Start the clock"), language(), direction()), ("Start the clock", "en", "ltr"));
        assert_eq!(t!("{node} is in term {term}", node = "n1", term = 2), "n1 is in term 2");
        assert_eq!((tn!(1, "{count} vote", "{count} votes"), decimal_mark()), ("1 vote".to_owned(), '.'));
    }

    #[test]
    fn a_table_translates_messages_and_their_word_order() {
        load(spanish()).unwrap();
        assert_eq!((t!("Start the clock"), language()), ("Pon el reloj en marcha", "es"));
        assert_eq!(t!("{node} is in term {term}", node = "n1", term = 2), "mandato 2: n1");
        let votes = |count: usize| tn!(count, "{count} vote", "{count} votes");
        assert_eq!((votes(1), votes(2), decimal_mark()), ("1 voto".to_owned(), "2 votos".to_owned(), ','));
        assert_eq!(t!("Nobody has translated this"), "Nobody has translated this");
        assert_eq!(source(), Some(&spanish()[..]));
    }

    #[test]
    fn lines_without_keys_can_have_any_order() {
        let lines = [
            "Start the clock",
            "{node} is in term {term}",
            "{count} vote\u{1f}{count} votes",
            "verb\u{4}Split",
        ];
        for turn in 0..lines.len() {
            let mut lines = lines;
            lines.rotate_left(turn);
            load(format!("recraft-words 1 en ltr not-one . plain\n{}\n", lines.join("\n"))).unwrap();
            assert_eq!(text(key("Start the clock")), Some("Start the clock"));
            assert_eq!(text(key_with_context("verb", "Split")), Some("Split"));
            assert_eq!(form(key("{count} vote"), 2), Some("{count} votes"));
            assert_eq!(t!("{node} is in term {term}", node = "n1", term = 2), "n1 is in term 2");
        }
    }

    #[test]
    fn an_invalid_table_is_refused_and_the_language_stays() {
        load(spanish()).unwrap();
        for (bad, why) in [
            (String::new(), BadTable::FirstLine),
            ("<!doctype html>".to_owned(), BadTable::FirstLine),
            (spanish().replace("words 1", "words 2"), BadTable::FirstLine),
            (spanish().replace("not-one", "whatever"), BadTable::FirstLine),
            (spanish().replace(" ,", ""), BadTable::FirstLine),
            (spanish().replace(" ,", " , what"), BadTable::FirstLine),
            (spanish() + "abc\n", BadTable::Line(5)),
            (spanish() + "ab?d text\n", BadTable::Line(5)),
            (spanish() + "----the same key\n", BadTable::Line(5)),
            (spanish() + "abé text\n", BadTable::Line(5)),
        ] {
            assert_eq!(load(bad), Err(why));
        }
        assert_eq!(language(), "es");
    }

    #[test]
    fn written_keys_can_be_read() {
        let keys = [1, 63, 64, 0xff_fffe, 0xff_ffff].map(|key| (key, ""));
        assert_eq!(messages(&format!("first\n{}", written(&keys))).unwrap(), keys);
    }

    #[test]
    fn plural_forms_follow_the_rule_of_the_language() {
        let forms =
            |rule: Rule, counts: &[u64]| counts.iter().map(|&count| rule.form(count)).collect::<Vec<_>>();
        assert_eq!(forms(Rule::NotOne, &[0, 1, 2]), [1, 0, 1]);
        assert_eq!(forms(Rule::MoreThanOne, &[0, 1, 2]), [0, 0, 1]);
        assert_eq!(forms(Rule::Slavic, &[1, 2, 5, 11, 12, 21, 24, 111]), [0, 1, 2, 2, 2, 0, 1, 2]);
        assert_eq!(forms(Rule::Arabic, &[0, 1, 2, 3, 11, 100, 103]), [0, 1, 2, 3, 4, 5, 3]);
        assert!(Rule::ALL.into_iter().all(|rule| (0..200).all(|count| rule.form(count) < rule.forms())));
    }
}
