//! Builds parts of sentences: lists, times and quorums.

use recraft_i18n::punctuation::{paragraph, signs, split_sentences, with_full_stop};
use recraft_i18n::{Argument, NodeNames, decimal_mark, t};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::quorum::{Count, Quorum};
use recraft_protocol::types::{EpochTerm, Index, NodeId, NodeSet};

/// "a", "a and b", "a, b and c".
#[must_use]
pub fn all_of<T: Argument>(items: impl IntoIterator<Item = T>) -> String {
    joined(items, signs().list, |before, last| t!("{before} and {last}", before, last))
}

/// Like [`all_of`], but each item says something of its own: "n1 leads c2 and n4 leads c3". Chinese has no "and" for this.
#[must_use]
pub fn all_clauses(clauses: impl IntoIterator<Item = String>) -> String {
    joined(clauses, signs().comma, |clauses, last| t!("{clauses} and {last}", clauses, last))
}

/// "a", "a or b", "a, b or c".
#[must_use]
pub fn any_of<T: Argument>(items: impl IntoIterator<Item = T>) -> String {
    joined(items, signs().list, |before, last| t!("{before} or {last}", before, last))
}

/// Turns `text` into a sentence with a capital letter and a full stop. A name such as n5 keeps its small
/// letter, and so does the key in `x = 1`. A full stop that is there already stays the only one.
#[must_use]
pub fn sentence(text: &str, names: &NodeNames) -> String {
    let mut letters = text.chars();
    let is_name = text.chars().nth(1).is_some_and(|second| second.is_ascii_digit()) || names.begin(text);
    let is_key = text.split(' ').nth(1) == Some("=");
    let sentence: String = match letters.next() {
        Some(first) if !is_name && !is_key => first.to_uppercase().chain(letters).collect(),
        _ => text.to_owned(),
    };
    with_full_stop(&sentence)
}

/// The sentences of these texts as one text, each sentence only once.
#[must_use]
pub fn without_repeats<'a>(texts: impl IntoIterator<Item = &'a String>) -> String {
    let mut sentences: Vec<&str> = Vec::new();
    for sentence in texts.into_iter().flat_map(|text| split_sentences(text)) {
        if !sentence.is_empty() && !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    paragraph(&sentences)
}

/// Lists with at most this many items name all of them.
const ALL_NAMED: usize = 10;
/// Longer lists name this many items, and then say how many more there are.
const SOME_NAMED: usize = 8;

fn joined<T: Argument>(
    items: impl IntoIterator<Item = T>,
    between: &str,
    with: fn(&str, &str) -> String,
) -> String {
    let mut items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    if items.len() > ALL_NAMED {
        let more = items.len() - SOME_NAMED;
        items.truncate(SOME_NAMED);
        items.push(t!("{more} more", more));
    }
    match items.pop() {
        None => t!("none").to_owned(),
        Some(last) if items.is_empty() => last,
        Some(last) => with(&items.join(between), &last),
    }
}

/// "term 3", or "term 0 of epoch 1" in a later epoch.
#[must_use]
pub fn time(at: EpochTerm) -> String {
    if at.epoch == 0 {
        t!("term {term}", term = at.term)
    } else {
        t!("term {term} of epoch {epoch}", term = at.term, epoch = at.epoch)
    }
}

/// "term 3", or "E1 T3" in a later epoch. This is for short labels.
#[must_use]
pub fn short_time(at: EpochTerm) -> String {
    if at.epoch == 0 { time(at) } else { time_in_brief(at) }
}

/// "E1 T3": term 3 of epoch 1.
#[must_use]
pub fn time_in_brief(at: EpochTerm) -> String {
    t!("E{epoch} T{term}", epoch = at.epoch, term = at.term)
}

/// "the second attempt", "attempt 4".
#[must_use]
pub fn attempt(number: u32) -> String {
    match number {
        2 => t!("the second attempt").to_owned(),
        3 => t!("the third attempt").to_owned(),
        _ => t!("attempt {number}", number),
    }
}

/// "entry 4", "entries 4–6".
#[must_use]
pub fn entries(first: Index, last: Index) -> String {
    if first >= last { t!("entry {last}", last) } else { t!("entries {first}–{last}", first, last) }
}

/// "3 of 5", or for several majorities "2 of {n1, n2, n3} and 2 of {n4, n5, n6}".
#[must_use]
pub fn quorum(quorum: &Quorum, names: &NodeNames) -> String {
    match quorum.0.as_slice() {
        [one] => t!("{need} of {count}", need = one.need, count = one.of.len()),
        counts => {
            let part =
                |count: &Count| t!("{need} of {{{nodes}}}", need = count.need, nodes = names.list(&count.of));
            let parts = counts.iter().map(part);
            parts.reduce(|before, last| t!("{before} and {last}", before, last)).unwrap_or_default()
        }
    }
}

/// The nodes that can still help to complete the quorum.
pub(crate) fn still_asked(quorum: &Quorum, answered: &NodeSet) -> NodeSet {
    let open = quorum.0.iter().filter(|count| count.missing(answered) > 0);
    open.flat_map(|count| count.of.iter()).filter(|&node| !answered.contains(node)).collect()
}

pub(crate) fn nodes<const N: usize>(nodes: [NodeId; N]) -> Vec<NodeId> {
    nodes.to_vec()
}

/// A duration with its unit, such as "12 ms".
#[must_use]
pub fn duration(us: u64) -> String {
    match us {
        0..=999 => format!("{us} µs"),
        1_000..=9_999 => format!("{} ms", decimal(us, 3, 1)),
        10_000..=999_999 => format!("{} ms", us / 1_000),
        _ => format!("{} s", decimal(us, 6, 2)),
    }
}

/// Writes `number` × 10^-`unit` with `places` decimals. It is rounded, and has the decimal mark of the user's
/// language.
#[must_use]
pub fn decimal(number: u64, unit: u32, places: u32) -> String {
    let step = 10_u64.pow(unit - places);
    let rounded = (number + step / 2) / step;
    let one = 10_u64.pow(places);
    let width = places as usize;
    format!("{}{}{:0width$}", rounded / one, decimal_mark(), rounded % one)
}

/// The keys of a cluster, as text for the user.
#[must_use]
pub fn ranges(ranges: &KeyRanges) -> String {
    if *ranges == KeyRanges::everything() {
        t!("all keys").to_owned()
    } else if ranges.is_empty() {
        t!("no keys").to_owned()
    } else {
        ranges.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_i18n::NUMBERS;

    #[test]
    fn sentences_get_a_capital_letter_but_node_names_do_not() {
        assert_eq!(sentence("waiting for votes", NUMBERS), "Waiting for votes.");
        assert_eq!(sentence("Nothing happened.", NUMBERS), "Nothing happened.");
        assert_eq!(sentence("x = 1 was committed", NUMBERS), "x = 1 was committed.");
        assert_eq!(
            (sentence("n5 leads", NUMBERS).as_str(), sentence("", NUMBERS).as_str()),
            ("n5 leads.", ".")
        );
    }

    #[test]
    fn lists_are_written_in_plain_english() {
        assert_eq!(all_of(["a", "b", "c"]), "a, b and c");
        assert_eq!(any_of(["n2"]), "n2");
        assert_eq!(all_of::<&str>([]), "none");
        assert_eq!(all_of(1..=10), "1, 2, 3, 4, 5, 6, 7, 8, 9 and 10");
        assert_eq!(any_of(1..=100), "1, 2, 3, 4, 5, 6, 7, 8 or 92 more");
        assert_eq!((entries(4, 6).as_str(), entries(4, 4).as_str()), ("entries 4–6", "entry 4"));
    }

    #[test]
    fn durations_are_rounded_and_have_their_unit() {
        let texts: Vec<String> = [7, 1_250, 9_999, 12_999, 1_005_000, 61_994_999].map(duration).into();
        assert_eq!(texts, ["7 µs", "1.3 ms", "10.0 ms", "12 ms", "1.01 s", "61.99 s"]);
    }

    #[test]
    fn missing_votes_are_counted_in_every_required_majority() {
        let subs = [NodeSet::from([1, 2, 3]), NodeSet::from([4, 5])];
        let both = Quorum(subs.iter().map(Count::majority).collect());
        let answered = NodeSet::from([1, 2, 4]);
        assert_eq!(both.missing(&answered), 1);
        assert_eq!(still_asked(&both, &answered), NodeSet::from([5]));
        assert_eq!(quorum(&both, NUMBERS), "2 of {n1, n2, n3} and 2 of {n4, n5}");
    }
}
