//! The keys of a cluster in words.

use recraft_i18n::t;
use recraft_protocol::keys::{KeyRange, KeyRanges};

use super::lists::all_of;

/// Key ranges in words: "all keys", "keys before h", "keys h to p", "keys from p".
#[must_use]
pub fn keys(ranges: &KeyRanges) -> String {
    match ranges.ranges() {
        [] => t!("no keys").to_owned(),
        [only] if *only == KeyRange::new("", "") => t!("all keys").to_owned(),
        _ => t!("keys {ranges}", ranges = keys_alone(ranges)),
    }
}

/// The same without the word "keys".
#[must_use]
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

#[cfg(test)]
mod tests {
    use super::*;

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
}
