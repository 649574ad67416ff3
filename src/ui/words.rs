//! Short texts that only the page needs. The texts about the protocol are in `recraft_explain::words`.

use recraft_i18n::{NodeNames, decimal_mark};
use recraft_session::Selection;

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

/// Converts a title to a part of a file name.
pub fn file_part(title: &str) -> String {
    let mut name = String::new();
    for letter in title.chars() {
        if letter.is_alphanumeric() {
            name.extend(letter.to_lowercase());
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
        Selection::Link(one, other) => format!("{} ↔ {}", names.of(one), names.of(other)),
        Selection::Event(seq) => seq.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn milliseconds_have_grouped_digits_and_one_decimal() {
        assert_eq!(milliseconds(0), "0.0");
        assert_eq!(milliseconds(312_480), "312.4");
        assert_eq!(milliseconds(1_234_567_890), "1\u{202f}234\u{202f}567.8");
    }

    #[test]
    fn file_names_contain_only_plain_characters() {
        assert_eq!(file_part("Figure 8 of the Raft paper"), "figure-8-of-the-raft-paper");
        assert_eq!(file_part("../<b>É</b>"), "b-é-b");
        assert_eq!(file_part("Zoë"), "zoë");
        assert_eq!(file_part("选举：图 8"), "选举-图-8");
    }
}
