//! Texts in which a line is not a row: lists of lists from a program, and copies from a PDF that have lost their line ends.

use std::collections::BTreeSet;

use super::grid::{Line, cells_of_csv};
use super::words::{is_number, names_variable};
use super::{label, pair, plain};

/// A name and a log that a PDF has glued together have at least so many digits.
const GLUED_DIGITS_MIN: usize = 4;

/// One line for each item, if the whole text is a list of lists: `[[1, 1], [1]]` or `{"S1": [1, 1], "S2": [1]}`.
pub(crate) fn items(lines: &[String]) -> Option<Vec<Line>> {
    let text = lines.iter().map(|line| plain(line)).collect::<Vec<_>>().join("\n");
    let mut start = text.find(['[', '{'])? + 1;
    // The name of a variable can stand before the list. The name of a node makes it a log of pairs.
    if text[..start].contains(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let mut inside = inside_of(&text[start..])?;
    // In `{"logs": [[1, 1], [1]]}`, the logs are one level deeper.
    if let [only] = cells_of_csv(inside)[..]
        && let Some(deeper) = only.find(['[', '{'])
        && let Some(list) = inside_of(&only[deeper + 1..])
    {
        start += deeper + 1;
        inside = list;
    }
    let mut number = text[..start].matches('\n').count() + 1;
    let mut items = Vec::new();
    for item in cells_of_csv(inside) {
        let blanks = &item[..item.len() - item.trim_start().len()];
        let words: Vec<&str> = item.split_whitespace().collect();
        items.push(Line::made(number + blanks.matches('\n').count(), words.join(" ")));
        number += item.matches('\n').count();
    }
    Some(items)
}

/// The text after an opening bracket, if it has a list, and if that bracket closes at its end.
fn inside_of(text: &str) -> Option<&str> {
    let inside = text.trim_end().trim_end_matches(';').strip_suffix([']', '}'])?;
    let mut depth = 0_usize;
    for c in inside.chars() {
        match c {
            '[' | '{' => depth += 1,
            ']' | '}' => depth = depth.checked_sub(1)?,
            _ => {}
        }
    }
    if inside.contains('[') { Some(inside) } else { None }
}

/// Cuts each line that has several logs, and puts a blank after names that are glued to their logs.
pub(crate) fn one_log_in_each(lines: Vec<Line>) -> Vec<Line> {
    let with_logs = lines.iter().filter(|line| starts_of_names(&line.text).first() == Some(&0));
    let labels: BTreeSet<String> =
        with_logs.map(|line| split_while(&line.text, char::is_alphanumeric).0.to_owned()).collect();
    let mut cut = Vec::new();
    for line in lines {
        let starts = starts_of_names(&line.text);
        // `term: S1=2, S2=3` says more about the logs in other lines.
        let is_about_rows = starts.first().is_some_and(|&start| {
            let (name, after) = split_while(&line.text[start..], char::is_alphanumeric);
            start > 0 && labels.contains(name) && after.trim_start().starts_with('=')
        });
        if starts.len() < 2 || is_about_rows {
            cut.push(line);
            continue;
        }
        let mut from = 0;
        for to in starts.into_iter().chain([line.text.len()]) {
            let part = line.text[from..to].trim_end_matches([' ', ';', ',', '/']);
            cut.push(Line::made(line.number, part.into()));
            from = to;
        }
    }
    separate_names(&mut cut);
    cut
}

/// The places of `s1`, `s2` and so on, if each of them has a log after it.
fn starts_of_names(text: &str) -> Vec<usize> {
    let mut starts = Vec::new();
    let mut last: Option<(&str, u32)> = None;
    let mut rest = text;
    let has_pairs = pair::count(text) > 1;
    while let Some(at) = rest.find(|c: char| c.is_alphabetic()) {
        let start = text.len() - rest.len() + at;
        let (stem, after) = split_while(&rest[at..], char::is_alphabetic);
        let (digits, after) = split_while(after, |c| c.is_ascii_digit());
        rest = after;
        let Ok(number) = digits.parse::<u32>() else { continue };
        // `T1:1 T3:2` is one log.
        if has_pairs && label::number(&text[start..]).is_some() {
            continue;
        }
        let log = after.trim_start_matches([' ', ':', '=', '[']);
        if !log.starts_with(|c: char| c.is_ascii_digit()) && !log.starts_with("empty") {
            continue;
        }
        if last.is_none_or(|(its_stem, its_number)| its_stem == stem && its_number < number) {
            starts.push(start);
            last = Some((stem, number));
        }
    }
    let before = &text[..starts.first().copied().unwrap_or(0)];
    // The keys and values in brackets can look like names, and `nextIndex: S2=4, S3=3` has no logs.
    if before.contains('(') || names_variable(before) { Vec::new() } else { starts }
}

fn split_while(text: &str, belongs: fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(|c| !belongs(c)).unwrap_or(text.len()))
}

/// In `s111122` and `s21112`, only the first digit belongs to the name. It counts the lines.
fn separate_names(lines: &mut [Line]) {
    let is_glued = |line: &&mut Line| {
        let (stem, digits) = split_while(&line.text, |c| c.is_ascii_alphabetic());
        !stem.is_empty() && is_number(digits) && digits.len() > 1
    };
    let digits_of = |line: &Line| split_while(&line.text, |c| c.is_ascii_alphabetic()).1.to_owned();
    let glued: Vec<&mut Line> = lines.iter_mut().filter(is_glued).collect();
    let digits: Vec<String> = glued.iter().map(|line| digits_of(line)).collect();
    let counts = digits.windows(2).all(|pair| pair[0].as_bytes()[0] + 1 == pair[1].as_bytes()[0]);
    if glued.len() < 2 || !counts || digits.iter().all(|digits| digits.len() < GLUED_DIGITS_MIN) {
        return;
    }
    for (line, digits) in glued.into_iter().zip(digits) {
        line.text.insert(line.text.len() - digits.len() + 1, ' ');
    }
}
