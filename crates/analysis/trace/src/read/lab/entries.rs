//! The entries in a line, as Go prints them: `[{7 3} {8 3}]`.
//!
//! Each is a command and its term, or names its fields: `{Term:3 Command:7}`. For other lists, it would be a guess which
//! number is the term, so they are not read.

use crate::event::{Entry, Term};

/// The entries of a line, and the index of the last one, if it is known.
#[derive(Clone, Debug, Default)]
pub(super) struct Listed {
    pub(super) entries: Vec<Entry>,
    pub(super) last: Option<u64>,
}

/// Whether all lists in a text can be read. A list without terms would leave an older one in its place.
pub(super) fn are_known(text: &str, latest: Option<u64>) -> bool {
    // No server has entries from a later term, so a higher number is something else.
    let is_term = |row: &str| term(row).is_some_and(|term| latest.is_none_or(|latest| term <= latest));
    text.lines().filter(|line| line.contains("[{")).all(|line| rows(line).into_iter().all(is_term))
}

/// The list in a line. It begins after `previous`, or after the snapshot that is in front of it: `(-1, 0) [{<nil> 0}]`.
/// After other snapshots (`has_snapshots`), the indexes are unknown.
pub(super) fn entries(text: &str, previous: Option<u64>, has_snapshots: bool) -> Listed {
    let rows = rows(text);
    let terms: Vec<u64> = rows.iter().filter_map(|row| term(row)).collect();
    let before = text.split("[{").next().unwrap_or_default();
    let snapshot =
        before.rsplit_once('(').and_then(|(_, pair)| pair.split(',').next()?.trim().parse::<i64>().ok());
    let has_index = rows.first().is_some_and(|row| field(row, "index").is_some());
    if !has_index && has_snapshots && previous.is_none() && snapshot.is_none() {
        return Listed::default();
    }
    let first = match (previous, snapshot) {
        (Some(previous), _) => previous.saturating_add(1),
        (None, Some(snapshot)) => u64::try_from(snapshot.saturating_add(1)).unwrap_or(0),
        // Many students have an empty entry before the first one.
        (None, None) => u64::from(terms.first() != Some(&0)),
    };
    let entry = |(counted, (row, term)): (u64, (&&str, &u64))| {
        let index = field(row, "index").and_then(|index| index.parse().ok()).unwrap_or(counted);
        Entry { index, term: Some(Term::new(*term)), value: Some((*row).into()) }
    };
    let mut entries: Vec<Entry> = (first..).zip(rows.iter().zip(&terms)).map(entry).collect();
    let last = entries.last().map_or(first.saturating_sub(1), |last| last.index);
    entries.retain(|entry| entry.index > 0);
    Listed { entries, last: Some(last) }
}

/// The value of a field with this name.
fn field<'a>(row: &'a str, name: &str) -> Option<&'a str> {
    let is_it = |(other, _): &(&str, &str)| other.eq_ignore_ascii_case(name);
    columns(row).into_iter().filter_map(|column| column.split_once(':')).find(is_it).map(|(_, value)| value)
}

fn term(row: &str) -> Option<u64> {
    let plain = if let [_, term] = columns(row)[..] { term.parse().ok() } else { None };
    plain.or_else(|| field(row, "term")?.parse().ok())
}

/// The entries in the list of a line.
fn rows(text: &str) -> Vec<&str> {
    let Some(start) = text.find("[{") else { return Vec::new() };
    let list = &text[start + 1..];
    let mut rows = Vec::new();
    let mut depth = 0;
    let mut begin = 0;
    for (place, c) in list.char_indices() {
        match c {
            '{' => {
                if depth == 0 {
                    begin = place + 1;
                }
                depth += 1;
            }
            '}' => {
                depth -= 1;
                if depth == 0 {
                    rows.push(&list[begin..place]);
                }
            }
            ']' if depth == 0 => break,
            _ => {}
        }
    }
    rows
}

/// The columns of an entry. A command can have columns of its own: `{{Put x 1} 3}`.
fn columns(text: &str) -> Vec<&str> {
    let mut depth = 0_usize;
    let outer = text.split(|c: char| {
        match c {
            '{' | '[' | '(' => depth += 1,
            '}' | ']' | ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        c == ' ' && depth == 0
    });
    outer.filter(|column| !column.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The index and the term of each entry in a line.
    fn read(line: &str, has_snapshots: bool) -> Vec<(u64, u64)> {
        let listed = entries(line, None, has_snapshots);
        listed.entries.iter().map(|entry| (entry.index, entry.term.map_or(0, |term| term.term))).collect()
    }

    #[test]
    fn only_lists_whose_terms_are_known_are_read() {
        assert_eq!(read("[{<nil> 0} {7 1} {5 3}]", false), [(1, 1), (2, 3)]);
        assert_eq!(read("[{{Put x 1} 2} {{Get y} 3}]", false), [(1, 2), (2, 3)]);
        assert_eq!(read("[{Index:31 Term:4 Command:7}]", false), [(31, 4)]);
        assert!(are_known("[{a 1}]\n[{a 1} {b 9}]", Some(9)));
        assert!(!are_known("[{a 1}]\n[{0 0 0} {1 1 -1} {2 1 11}]", None));
        assert!(!are_known("[{1 101} {1 102}]", Some(9)), "the latest term is 9");
    }

    #[test]
    fn the_first_entry_after_a_snapshot_has_no_known_index() {
        assert_eq!(read("[{a 1} {b 1}]", true), []);
        assert_eq!(read("(9, 1) [{a 1} {b 1}]", true), [(10, 1), (11, 1)]);
    }
}
