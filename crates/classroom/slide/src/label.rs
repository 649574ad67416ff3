//! Numbers that say what they are, such as `t2`, `term 2`, `任期2` and `"index": 3`. They are read in the same way alone and in pairs.

use recraft_protocol::types::Term;

use super::words::{means_index, means_term};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Label {
    Term,
    Index,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Number {
    pub(crate) label: Option<Label>,
    pub(crate) value: Term,
    /// `t=2` and `i=2` can also be writes to the keys `t` and `i`.
    pub(crate) can_be_write: bool,
}

/// The number with which a text begins, with or without a label, and the rest of the text.
pub(crate) fn number(text: &str) -> Option<(Number, &str)> {
    let unquoted = text.strip_prefix(['"', '\'']).unwrap_or(text);
    // `log index 3` means `index 3`.
    let unquoted = ["log ", "Log ", "log_"]
        .iter()
        .find_map(|log| unquoted.strip_prefix(log).filter(|rest| rest.starts_with(['i', 'I'])))
        .unwrap_or(unquoted);
    let (word, after_word) =
        unquoted.split_at(unquoted.find(|c: char| !c.is_alphabetic()).unwrap_or(unquoted.len()));
    let label = match word.to_lowercase().as_str() {
        "" => None,
        word if word == "t" || means_term(word) => Some(Label::Term),
        "i" | "entry" | "slot" | "pos" | "position" | "entrada" | "posición" | "条目" => {
            Some(Label::Index)
        }
        word if means_index(word) => Some(Label::Index),
        _ => return None,
    };
    let from_digits = match label {
        Some(_) => after_word.trim_start_matches([' ', '"', '\'', '=', ':', '_']),
        None => text,
    };
    // Only a label can have a subscript.
    let digit = |c: char| match c {
        '₀'..='₉' if label.is_some() => Some(u32::from(c) - u32::from('₀')),
        _ => c.to_digit(10),
    };
    let rest = from_digits.trim_start_matches(|c| digit(c).is_some());
    let value = from_digits
        .chars()
        .map_while(digit)
        .reduce(|value, digit| value.saturating_mul(10).saturating_add(digit))?;
    let can_be_write = word.len() == 1 && after_word.trim_start().starts_with('=');
    Some((Number { label, value, can_be_write }, rest))
}

/// The term, if this text is one word such as `T2` or `term2`.
pub(crate) fn term(word: &str) -> Option<Term> {
    match number(word)? {
        (Number { label: Some(Label::Term), value, .. }, "") if !word.contains([' ', ':', '=']) => {
            Some(value)
        }
        _ => None,
    }
}
