//! Logs in which each entry has its index, too: `(2,1)`, `<1,2,add>`, `1.2` or `2:1`.
//!
//! Slides have both orders. The number that counts up in each log is the index.

use std::ops::Range;

use recraft_i18n::t;
use recraft_protocol::types::Term;

use super::Unreadable;
use super::grid::Line;
use super::reading::Reading;
use super::words::{length_in_brackets, words};

/// A longer text in brackets is not an entry.
const PAIR_MAX: usize = 80;

struct Pair {
    /// Its place in the line.
    bytes: Range<usize>,
    /// An entry can also be only a term with a command.
    numbers: Vec<Term>,
    command: String,
    has_brackets: bool,
}

/// Replaces each pair by its term. If both orders fit, `is_swapped` takes the less likely one.
pub(crate) fn to_terms(
    lines: &mut Vec<Line>,
    is_swapped: bool,
    readings: &mut Vec<Reading>,
) -> Result<(), Unreadable> {
    let pairs: Vec<Vec<Pair>> = lines.iter().map(|line| pairs_of(&line.text)).collect();
    let Some(first) = pairs.iter().position(|pairs| pairs.len() > 1) else { return Ok(()) };
    let start = &pairs[first][0].numbers;
    let fits = |pairs: &[Pair], index: usize| {
        let counts = |(pair, nth): (&Pair, Term)| {
            pair.numbers.len() == start.len()
                && (start.len() == 1 || start[index].checked_add(nth) == Some(pair.numbers[index]))
        };
        pairs.iter().zip(0..).all(counts)
    };
    // A single `5.4` can also be the number of a section.
    let is_log = |pairs: &[Pair]| pairs.len() > 1 || pairs.iter().any(|pair| pair.has_brackets);
    let misfit = |index: usize| pairs.iter().position(|pairs| is_log(pairs) && !fits(pairs, index));
    let last = start.len() - 1;
    let index = match (misfit(0), misfit(last)) {
        (Some(one), Some(other)) => {
            let line = &lines[one.max(other)];
            let what = t!(
                "One number of each pair must be the index. It must count up by 1, from the same start in each log."
            );
            return Err(Unreadable::new(line.number, &line.written, what.into(), None));
        }
        (None, Some(_)) => 0,
        // If both numbers count up, the index is the one that starts lower.
        (None, None) if (start[0] <= start[last]) != is_swapped => 0,
        (_, None) => last,
    };
    if last > 0 {
        let can_swap = misfit(last - index).is_none() && start[0] != start[last];
        readings.push(Reading::Pairs { is_index_first: index == 0, can_swap });
    }
    let mut unknown: Vec<&str> = Vec::new();
    for (line, pairs) in lines.iter_mut().zip(&pairs).filter(|(_, pairs)| fits(pairs, index)) {
        let (Some(first), Some(final_pair)) = (pairs.first(), pairs.last()) else { continue };
        let mut entries = String::new();
        for pair in pairs {
            let term = pair.numbers[last - index];
            let with_command = format!(" {term}({})", pair.command);
            if words(&with_command).first().is_some_and(|entry| entry.operation().is_some()) {
                entries.push_str(&with_command);
            } else {
                entries.push_str(&format!(" {term}"));
                if !pair.command.is_empty() {
                    unknown.push(&pair.command);
                }
            }
        }
        line.text.replace_range(first.bytes.start..final_pair.bytes.end, &entries);
    }
    if !unknown.is_empty() {
        readings.push(Reading::words_left_out(&unknown.join(" ")));
    }
    if last > 0 && start[index] != 1 {
        lines.insert(first, Line::made(lines[first].number, format!("index: {}", start[index])));
    }
    Ok(())
}

/// The pairs of a line, if only separators stand between them.
fn pairs_of(text: &str) -> Vec<Pair> {
    let mut pairs: Vec<Pair> = Vec::new();
    let mut at = 0;
    while let Some(c) = text[at..].chars().next() {
        let begins_word = !text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '.');
        let pair = if begins_word { in_brackets(text, at).or_else(|| with_sign(text, at)) } else { None };
        if let Some(pair) = pair {
            let gap = pairs.last().map_or("", |last| &text[last.bytes.end..at]);
            if !words(gap).is_empty() {
                return Vec::new();
            }
            at = pair.bytes.end;
            pairs.push(pair);
        } else if c == '(' {
            at += 1 + length_in_brackets(&text[at + 1..]);
        } else {
            at += c.len_utf8();
        }
    }
    pairs
}

/// `(2,1)`, `<1,2,add>` or `(1, x←3)`.
fn in_brackets(text: &str, at: usize) -> Option<Pair> {
    let opening = text[at..].chars().next()?;
    let start = at + opening.len_utf8();
    let rest = &text[start..];
    let rest = &rest[..rest.char_indices().nth(PAIR_MAX).map_or(rest.len(), |(end, _)| end)];
    let (inside, closing) = match opening {
        '(' => (rest[..length_in_brackets(rest)].strip_suffix(')')?, ')'),
        '<' => (rest.split_once('>')?.0, '>'),
        '⟨' => (rest.split_once('⟩')?.0, '⟩'),
        '[' => (rest.split_once(']')?.0, ']'),
        _ => return None,
    };
    let (first, mut command) = inside.split_once(',')?;
    let mut numbers = vec![first.trim().parse().ok()?];
    let (second, more) = command.split_once(',').unwrap_or((command, ""));
    if let Ok(number) = second.trim().parse() {
        numbers.push(number);
        command = more;
    }
    let command = command.trim().trim_matches(['"', '\'']);
    // With a third number, it is a whole log.
    if command.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let bytes = at..start + inside.len() + closing.len_utf8();
    Some(Pair { bytes, numbers, command: command.into(), has_brackets: true })
}

/// `1.2`, `2:1`, `2/1` or `1@2`.
fn with_sign(text: &str, at: usize) -> Option<Pair> {
    let digits = |text: &str| text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let (first, rest) = text[at..].split_at(digits(&text[at..]));
    let rest = rest.strip_prefix(['.', ':', '/', '@'])?;
    let (second, rest) = rest.split_at(digits(rest));
    if rest.starts_with(|c: char| c.is_alphabetic() || ".:/".contains(c)) {
        return None;
    }
    let numbers = vec![first.parse().ok()?, second.parse().ok()?];
    Some(Pair { bytes: at..text.len() - rest.len(), numbers, command: String::new(), has_brackets: false })
}
