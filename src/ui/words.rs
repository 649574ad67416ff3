//! Short texts that only the page needs. The texts about the protocol are in `recraft_telling::words`.

use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_telling::words::lists::all_of;
use recraft_words::wide::is_wide_letter;
use recraft_words::{NodeNames, decimal_mark, t};

use crate::session::Selection;

/// A time in milliseconds, with one decimal place.
pub fn milliseconds(us: u64) -> String {
    let whole = (us / 1000).to_string();
    let mut grouped = String::with_capacity(whole.len() + 6);
    for (place, digit) in whole.chars().enumerate() {
        if place > 0 && (whole.len() - place).is_multiple_of(3) {
            grouped.push('\u{202f}');
        }
        grouped.push(digit);
    }
    format!("{grouped}{}{}", decimal_mark(), us / 100 % 10)
}

/// Key ranges in words: "all keys", "keys before h", "keys h to p", "keys from p".
pub fn keys(ranges: &KeyRanges) -> String {
    match ranges.ranges() {
        [] => t!("no keys").to_owned(),
        [only] if *only == KeyRange::new("", "") => t!("all keys").to_owned(),
        _ => t!("keys {ranges}", ranges = keys_alone(ranges)),
    }
}

/// The same without the word "keys".
pub fn keys_alone(ranges: &KeyRanges) -> String {
    let stretch = |range: &KeyRange| match (range.start.as_str(), range.end.as_deref()) {
        ("", None) => t!("all").to_owned(),
        ("", Some(end)) => t!("before {end}", end),
        (start, None) => t!("from {start}", start),
        (start, Some(end)) => t!("{start} to {end}", start, end),
    };
    match ranges.ranges() {
        [] => t!("no keys").to_owned(),
        [only] if *only == KeyRange::new("", "") => t!("all keys").to_owned(),
        several => all_of(several.iter().map(stretch)),
    }
}

/// Keeps each log such as `[1 2 2]` in one line. The texts themselves have plain spaces, because programs read them, too.
pub fn with_whole_logs(text: &str) -> String {
    let mut whole = String::new();
    let mut is_in_log = false;
    for letter in text.chars() {
        is_in_log = letter == '[' || (is_in_log && matches!(letter, '0'..='9' | ' ' | '…'));
        whole.push(if is_in_log && letter == ' ' { '\u{a0}' } else { letter });
    }
    whole
}

/// Converts a title to a part of a file name.
pub fn file_part(title: &str) -> String {
    let mut name = String::new();
    for letter in title.chars() {
        if letter.is_ascii_alphanumeric() || is_wide_letter(letter) {
            name.push(letter.to_ascii_lowercase());
        } else if !name.ends_with('-') && !name.is_empty() {
            name.push('-');
        }
    }
    name.trim_end_matches('-').to_owned()
}

/// The name of an item that can be selected.
pub fn target(target: &Selection, names: &NodeNames) -> String {
    match target {
        Selection::Node(node) => names.of(node),
        Selection::Cluster(cluster) => cluster.to_string(),
        Selection::Client(client) => client.to_string(),
        Selection::Flight(flight) => flight.to_string(),
        Selection::Entry(_, id) => id.to_string(),
        Selection::Event(seq) => seq.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_can_break_between_logs_but_not_inside_one() {
        let text = with_whole_logs("[1 2 2] (n1), [… 3 4] 5 6 [two words]");
        assert_eq!(text.replace('\u{a0}', "_"), "[1_2_2] (n1), […_3_4] 5 6 [two words]");
    }

    #[test]
    fn key_ranges_are_described_in_words() {
        let two = [KeyRange::new("", "h"), KeyRange::new("p", "")];
        assert_eq!(keys(&KeyRanges::of(two)), "keys before h and from p");
        assert_eq!(keys(&KeyRanges::of([KeyRange::new("h", "p")])), "keys h to p");
        assert_eq!(
            (keys(&KeyRanges::everything()).as_str(), keys(&KeyRanges::default()).as_str()),
            ("all keys", "no keys")
        );
    }

    #[test]
    fn milliseconds_have_grouped_digits_and_one_decimal() {
        assert_eq!(milliseconds(0), "0.0");
        assert_eq!(milliseconds(312_480), "312.4");
        assert_eq!(milliseconds(1_234_567_890), "1\u{202f}234\u{202f}567.8");
    }

    #[test]
    fn file_names_contain_only_plain_characters() {
        assert_eq!(file_part("Figure 8 of the Raft paper"), "figure-8-of-the-raft-paper");
        assert_eq!(file_part("../<b>É</b>"), "b-b");
        assert_eq!(file_part("选举：图 8"), "选举-图-8");
    }
}
