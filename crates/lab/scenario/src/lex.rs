//! The smallest parts of the language: words, symbols, numbers, times and quoted text.
//!
//! A part that does not fit notes what was expected, and where. If a line cannot be read, the notes that are
//! furthest to the right become the error. These attempts have read the most of the line.

use std::cell::{Cell, RefCell};

use recraft_i18n::t;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::NodeId;
use winnow::combinator::{opt, repeat};
use winnow::error::EmptyError;
use winnow::prelude::*;
use winnow::stream::{LocatingSlice, Location, Stateful, Stream};
use winnow::token::{any, one_of, take_while};

use crate::error::Problem;
use crate::expected::{Expected, TokenKind};
use crate::source::{Span, SpanKind};

/// A line as it is being read.
pub(crate) type Line<'a> = Stateful<LocatingSlice<&'a str>, &'a Notes>;
/// The result of reading a part. The reason for a failure is in the [`Notes`].
pub(crate) type Read<T> = Result<T, EmptyError>;

/// What reading a line has noted.
#[derive(Debug, Default)]
pub(crate) struct Notes {
    /// The furthest place where the grammar expected something else, and what it expected.
    expected: RefCell<(usize, Vec<Expected>)>,
    /// A part that fits the grammar, but whose meaning is not possible: from, to (in bytes), and the reason.
    wrong: RefCell<Option<(usize, usize, String)>>,
    /// The names that the scenario has given to nodes so far.
    pub(crate) names: RefCell<SmallSet<String>>,
    /// The node that each name means, after `mix names`.
    pub(crate) swapped: RefCell<Table<NodeId, NodeId>>,
    /// Whether capitals do not matter. Otherwise, keys, values and names that differ from a word of the
    /// language only in a capital would change their meaning.
    any_case: Cell<bool>,
    /// Words with other capitals than in the language: from, to (in bytes), and the right form.
    respelled: RefCell<Table<usize, (usize, String)>>,
    /// Where the values of the line are, with the blanks after them. An attempt that fails leaves none: see [`maybe`].
    pub(crate) spans: RefCell<Vec<Span>>,
}

impl Notes {
    /// Prepares for a new line.
    pub(crate) fn begin(&self, any_case: bool) {
        *self.expected.borrow_mut() = (0, Vec::new());
        *self.wrong.borrow_mut() = None;
        self.any_case.set(any_case);
        self.respelled.borrow_mut().clear();
        self.spans.borrow_mut().clear();
    }

    /// The line as it was read, with the capitals of the language.
    pub(crate) fn spelled(&self, line: &str) -> String {
        let mut out = String::with_capacity(line.len());
        let mut done = 0;
        for (&from, (to, word)) in self.respelled.borrow().iter() {
            out += &line[done..from];
            out += word;
            done = *to;
        }
        out + &line[done..]
    }

    /// Notes how the word at this place is written in the language. What was noted for it before was from an
    /// attempt that failed.
    pub(crate) fn spell(&self, from: usize, written: &str, word: &str) {
        let mut respelled = self.respelled.borrow_mut();
        if written == word {
            respelled.remove(&from);
        } else {
            respelled.insert(from, (from + written.len(), word.to_owned()));
        }
    }

    /// Notes why a part of the line is wrong, unless a part further to the right is wrong, too.
    fn note_wrong(&self, from: usize, to: usize, what: String) {
        let mut wrong = self.wrong.borrow_mut();
        if wrong.as_ref().is_none_or(|known| known.1 <= to) {
            *wrong = Some((from, to, what));
        }
    }

    /// Whether this is the expected word.
    pub(crate) fn is_same(&self, written: &str, word: &str) -> bool {
        written == word || self.any_case.get() && written.to_lowercase() == word.to_lowercase()
    }

    /// Where reading `line` failed, how wide the place is (in bytes), and why.
    pub(crate) fn problem(&self, line: &str) -> (usize, usize, Problem) {
        let (at, expected) = self.expected.borrow().clone();
        if let Some((from, to, what)) = self.wrong.borrow().clone()
            && to >= at
        {
            return (from, to - from, Problem::Wrong(what));
        }
        let (found, width) = found(&line[at..]);
        (at, width, Problem::Unexpected { found, expected, meant: None })
    }
}

/// The word or symbol at the beginning of `rest`, and its width in bytes.
fn found(rest: &str) -> (String, usize) {
    let word: String = rest.chars().take_while(|&c| is_word_part(c)).collect();
    match rest.chars().next() {
        None | Some('#') => (TokenKind::End.name().to_owned(), 0),
        Some('"') if rest.matches('"').count() == 1 => {
            (t!("text without a closing quotation mark").to_owned(), rest.len())
        }
        Some('"') => (t!("quoted text").to_owned(), 1),
        Some(c) if word.is_empty() => (format!("`{c}`"), c.len_utf8()),
        Some(_) => (format!("`{word}`"), word.len()),
    }
}

pub(crate) fn is_word_part(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '-' | '_' | '.' | '+' | '\'')
}

/// Notes that `what` was expected here, and fails. The first attempt to read a line needs no notes, because errors are
/// only reported after the second one.
pub(crate) fn missing<T>(line: &Line<'_>, what: Expected) -> Read<T> {
    if !line.state.any_case.get() {
        return Err(EmptyError);
    }
    let at = line.current_token_start();
    let mut expected = line.state.expected.borrow_mut();
    if at > expected.0 || expected.1.is_empty() {
        *expected = (at, Vec::new());
    }
    if at == expected.0 && !expected.1.contains(&what) {
        expected.1.push(what);
    }
    Err(EmptyError)
}

/// Notes that the text from `from` to here has no possible meaning, and fails.
pub(crate) fn wrong<T>(line: &Line<'_>, from: usize, what: String) -> Read<T> {
    let to = line.previous_token_end().max(from + 1);
    line.state.note_wrong(from, to, what);
    Err(EmptyError)
}

/// Reads a part and the blanks after it. If the part does not fit, the line stays unread, and `what` is
/// noted.
fn piece<'a, T>(
    line: &mut Line<'a>,
    what: Expected,
    mut parser: impl Parser<Line<'a>, T, EmptyError>,
) -> Read<T> {
    let start = line.checkpoint();
    match parser.parse_next(line) {
        Ok(piece) => {
            blanks(line)?;
            Ok(piece)
        }
        Err(EmptyError) => {
            line.reset(&start);
            missing(line, what)
        }
    }
}

pub(crate) fn blanks(line: &mut Line<'_>) -> Read<()> {
    take_while(0.., (' ', '\t', '\r')).void().parse_next(line)
}

/// Tries to read something. If it does not fit, the line stays unread.
pub(crate) fn maybe<'a, T>(line: &mut Line<'a>, parser: impl FnMut(&mut Line<'a>) -> Read<T>) -> Option<T> {
    let spans_before = line.state.spans.borrow().len();
    let read = opt(parser).parse_next(line).ok().flatten();
    if read.is_none() {
        line.state.spans.borrow_mut().truncate(spans_before);
    }
    read
}

/// Reads a value, and notes where it is.
pub(crate) fn spanned<'a, T>(
    line: &mut Line<'a>,
    kind: SpanKind,
    parser: impl FnOnce(&mut Line<'a>) -> Read<T>,
) -> Read<T> {
    let from = line.current_token_start();
    let value = parser(line)?;
    note_span(line, from, kind);
    Ok(value)
}

/// Notes that the text from `from` to here is a value of this kind.
pub(crate) fn note_span(line: &Line<'_>, from: usize, kind: SpanKind) {
    line.state.spans.borrow_mut().push(Span { kind, range: from..line.previous_token_end() });
}

/// Reads the first of these choices that fits.
pub(crate) fn first_of<T>(line: &mut Line<'_>, choices: &[fn(&mut Line<'_>) -> Read<T>]) -> Read<T> {
    choices.iter().find_map(|choice| maybe(line, choice)).ok_or(EmptyError)
}

/// The end of the line, or a comment.
pub(crate) fn end(line: &mut Line<'_>) -> Read<()> {
    if line.is_empty() || line.starts_with('#') {
        Ok(())
    } else {
        missing(line, Expected::Kind(TokenKind::End))
    }
}

/// Reads these words, one after the other.
pub(crate) fn words(line: &mut Line<'_>, words: &str) -> Read<()> {
    words.split(' ').try_for_each(|expected| {
        let notes = line.state;
        let from = line.current_token_start();
        // Most words are looked for in vain.
        if !notes.any_case.get() && !line.starts_with(expected) {
            return Err(EmptyError);
        }
        let matches = take_while(1.., is_word_part).verify(|found: &str| notes.is_same(found, expected));
        let found = piece(line, Expected::word(expected), matches)?;
        notes.spell(from, found, expected);
        Ok(())
    })
}

/// Reads these words if they come next, and returns whether they did.
pub(crate) fn has(line: &mut Line<'_>, expected: &str) -> bool {
    maybe(line, |line| words(line, expected)).is_some()
}

/// The next word, or an empty string if no word comes next.
pub(crate) fn next_word<'a>(line: &Line<'a>) -> &'a str {
    let rest = line.peek_finish();
    &rest[..rest.find(|c| !is_word_part(c)).unwrap_or(rest.len())]
}

/// Like [`has`], but also accepts the words of earlier versions of the language. They are never suggested.
pub(crate) fn has_or_had(line: &mut Line<'_>, expected: &str, earlier: &str) -> bool {
    let noted = line.state.expected.borrow().clone();
    let had = has(line, earlier);
    if !had {
        line.state.expected.replace(noted);
    }
    had || has(line, expected)
}

/// Reads a symbol such as `->`.
pub(crate) fn sign(line: &mut Line<'_>, sign: &str) -> Read<()> {
    piece(line, Expected::word(sign), sign.void())
}

/// Reads this symbol if it comes next, and returns whether it did.
pub(crate) fn has_sign(line: &mut Line<'_>, expected: &str) -> bool {
    maybe(line, |line| sign(line, expected)).is_some()
}

/// Reads a whole word, and turns it into a value with `pick`.
pub(crate) fn word_as<T>(line: &mut Line<'_>, what: TokenKind, pick: impl Fn(&str) -> Option<T>) -> Read<T> {
    let any_case = line.state.any_case.get();
    let from = line.current_token_start();
    let written = next_word(line);
    let picked = |word: &str| {
        if let Some(value) = pick(word) {
            return Some((value, word.to_owned()));
        }
        if !any_case {
            return None;
        }
        let in_small_letters = word.to_lowercase();
        Some((pick(&in_small_letters)?, in_small_letters))
    };
    let word = take_while(1.., is_word_part).verify_map(picked);
    let (value, word) = piece(line, Expected::Kind(what), word)?;
    line.state.spell(from, written, &word);
    Ok(value)
}

/// Reads one of these words, and returns its value.
pub(crate) fn one_word<T: Clone>(line: &mut Line<'_>, choices: &[(&str, T)]) -> Read<T> {
    for (word, value) in choices {
        if has(line, word) {
            return Ok(value.clone());
        }
    }
    Err(EmptyError)
}

pub(crate) fn number<T: std::str::FromStr>(line: &mut Line<'_>, what: TokenKind) -> Read<T> {
    let from = line.current_token_start();
    let digits = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit()).then(|| word.to_owned());
    let word = spanned(line, SpanKind::Number, |line| word_as(line, what, digits))?;
    match word.parse() {
        Ok(number) => Ok(number),
        Err(_) => wrong(line, from, t!("{word} is too large for {what}", word, what = what.name())),
    }
}

/// A number after a prefix: `n3`, `c1`, `tx1`.
pub(crate) fn numbered(line: &mut Line<'_>, letters: &str, what: TokenKind) -> Read<u32> {
    word_as(line, what, |word| digits(word.strip_prefix(letters)?))
}

/// The number, if the text has only digits.
pub(crate) fn digits(text: &str) -> Option<u32> {
    text.bytes().all(|byte| byte.is_ascii_digit()).then(|| text.parse().ok())?
}

/// A duration in microseconds: `300ms`, `2s`, `1.5s`, `50us`, `1min`.
pub(crate) fn time(line: &mut Line<'_>) -> Read<u64> {
    spanned(line, SpanKind::Time, |line| word_as(line, TokenKind::Time, time_of))
}

/// A time as the language writes it, in microseconds: `100ms`, `1.5s`.
#[must_use]
pub fn time_of(word: &str) -> Option<u64> {
    let split = word.find(|c: char| c.is_ascii_alphabetic())?;
    let (amount, unit) = word.split_at(split);
    let decimals = match unit {
        "us" => 0,
        "ms" => 3,
        "s" | "min" => 6,
        _ => return None,
    };
    let us = fixed(amount, decimals)?;
    if unit == "min" { us.checked_mul(60) } else { Some(us) }
}

/// A percentage in parts per million: `1%`, `0.25%`.
pub(crate) fn percent(line: &mut Line<'_>) -> Read<u32> {
    let what = TokenKind::Share;
    let start = line.checkpoint();
    let number = word_as(line, what, |word| fixed(word, 4).and_then(|ppm| u32::try_from(ppm).ok()))?;
    if !line.starts_with('%') {
        line.reset(&start);
        return missing(line, Expected::Kind(what));
    }
    sign(line, "%")?;
    Ok(number)
}

/// Reads a decimal number with at most `decimals` decimals, and multiplies it by ten to the power of
/// `decimals`.
fn fixed(text: &str, decimals: usize) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !digits(whole) || !digits(fraction) || fraction.len() > decimals {
        return None;
    }
    format!("{whole}{fraction:0<decimals$}").parse().ok()
}

/// Text in quotation marks. `\"`, `\\`, `\n`, `\t` and `\u{e9}` mean the same as in Rust.
pub(crate) fn quoted(line: &mut Line<'_>) -> Read<String> {
    let letter = |line: &mut Line<'_>| -> Read<char> {
        match any.parse_next(line)? {
            '\\' => escape(line),
            '"' => Err(EmptyError),
            c => Ok(c),
        }
    };
    let letters = repeat(0.., letter).fold(String::new, |mut text, c| {
        text.push(c);
        text
    });
    piece(line, Expected::Kind(TokenKind::Quoted), ('"', letters, '"').map(|(_, text, _)| text))
}

/// The text that stands in these quotation marks, without its escapes. It is the opposite of [`crate::write::quoted`].
#[must_use]
pub fn unquoted(written: &str) -> Option<String> {
    let notes = Notes::default();
    quoted(&mut Line { input: LocatingSlice::new(written), state: &notes }).ok()
}

fn escape(line: &mut Line<'_>) -> Read<char> {
    match one_of(('"', '\\', 'n', 't', 'r', 'u')).parse_next(line)? {
        'n' => Ok('\n'),
        't' => Ok('\t'),
        'r' => Ok('\r'),
        'u' => {
            let hex = take_while(1..=6, |c: char| c.is_ascii_hexdigit());
            let (_, hex, _) = ('{', hex, '}').parse_next(line)?;
            u32::from_str_radix(hex, 16).ok().and_then(char::from_u32).ok_or(EmptyError)
        }
        c => Ok(c),
    }
}

/// Whether a key or a value can be written without quotation marks.
pub(crate) fn is_plain(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_plain_part)
}

fn is_plain_part(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.' | '+' | ';')
}

/// A key or a value: a plain word, or text in quotation marks.
pub(crate) fn text(line: &mut Line<'_>, what: TokenKind) -> Read<String> {
    let from = line.current_token_start();
    suggest_quotes(line, what);
    let text = match maybe(line, quoted) {
        Some(text) => text,
        None => piece(line, Expected::Kind(what), take_while(1.., is_plain_part).map(str::to_owned))?,
    };
    line.state.respelled.borrow_mut().remove(&from);
    Ok(text)
}

/// If the next key or value needs quotation marks, prepares this advice. It appears only if the line fails inside that word.
fn suggest_quotes(line: &Line<'_>, what: TokenKind) {
    let ends_word =
        |c: char| c.is_whitespace() || "(),|#\"".contains(c) || (c == '=' && what == TokenKind::Key);
    let word = line.peek_finish().split(ends_word).next().unwrap_or_default();
    // These signs are more likely meant as syntax, as in `x: 1`, `x == 1` or `'a b'`.
    let is_syntax = word.ends_with(':') || word.starts_with(['=', '\'']);
    if word.is_empty() || is_plain(word) || is_syntax {
        return;
    }
    let from = line.current_token_start();
    let quoted = crate::write::quoted(word);
    let advice = t!("a key or a value with such characters needs quotation marks; write `{quoted}`", quoted);
    line.state.note_wrong(from, from + word.len(), advice);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_exactly() {
        let times =
            ["300ms", "1.5s", "2min", "17us", "0.000001s", "0.0000001s", "1.5us", "s", "5", "-1s", "1h"];
        let read = times.map(time_of);
        let us = [Some(300_000), Some(1_500_000), Some(120_000_000), Some(17), Some(1)];
        assert_eq!(read[..5], us);
        assert!(read[5..].iter().all(Option::is_none), "{read:?}");
    }

    #[test]
    fn numbers_that_do_not_fit_are_none() {
        assert_eq!(time_of("99999999999999999999s"), None);
        assert_eq!(fixed("1.25", 4), Some(12_500));
        assert_eq!(fixed("1.23456", 4), None);
    }
}
