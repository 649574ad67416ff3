//! Terms that are written as `2.0`. Programs such as pandas export a column in this form if it has an empty cell.

use std::ops::Range;

use super::reading::Reading;
use super::words::{ARROWS, is_number};

/// Removes each `.0`, unless a line such as `1.0 1.1` shows that the entries are pairs of a term and an index.
pub(crate) fn to_integers(lines: &mut [String], readings: &mut Vec<Reading>) {
    let is_zero = |fraction: &str| fraction.trim_end_matches('0') == ".";
    let has_pairs = |line: &String| {
        let fractions = fractions(line);
        fractions.len() > 1 && fractions.into_iter().any(|fraction| !is_zero(&line[fraction]))
    };
    if lines.iter().any(has_pairs) {
        return;
    }
    let mut has_changed = false;
    for line in lines {
        let mut kept = String::new();
        let mut start = 0;
        for fraction in fractions(line) {
            if is_zero(&line[fraction.clone()]) {
                kept.push_str(&line[start..fraction.start]);
                start = fraction.end;
                has_changed = true;
            }
        }
        *line = kept + &line[start..];
    }
    if has_changed {
        readings.push(Reading::Decimals);
    }
}

/// The byte range of each decimal point with its digits. Values, as in `x←2.0` and `set(x, 2.0)`, do not count.
fn fractions(line: &str) -> Vec<Range<usize>> {
    let separates = |c: char| !c.is_alphanumeric() && c != '.';
    let mut fractions = Vec::new();
    let mut start = 0;
    let mut is_enclosed = false;
    for piece in line.split_inclusive(separates) {
        let word = piece.trim_end_matches(separates);
        if let Some((whole, fraction)) = word.split_once('.')
            && is_number(whole)
            && is_number(fraction)
            && !is_enclosed
            && !ends_with_arrow(line[..start].trim_end())
        {
            fractions.push(start + whole.len()..start + word.len());
        }
        if piece.ends_with(['(', ')']) {
            is_enclosed = piece.ends_with('(');
        }
        start += piece.len();
    }
    fractions
}

/// With a space before its sign, `a = 1.0 2.0` is a log.
fn ends_with_arrow(text: &str) -> bool {
    ARROWS.iter().any(|arrow| text.ends_with(arrow)) && !text.ends_with(" =")
}
