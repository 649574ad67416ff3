//! The names of rows. The nodes of one slide have names of one shape, such as `S1` and `S2`, or `(a)` and `(b)`.

use recraft_i18n::node_names::NODE_NAME_MAX;
use recraft_protocol::types::NodeId;

use super::words::{is_ip_address, is_number};

/// What the names of rows that belong together have in common.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    Unnamed,
    /// The row only says that it is a follower.
    Follower,
    /// The row only says that it has terms. They can be those of a log, or the current terms of all nodes.
    Terms,
    /// `S1` and `Server 2` have the text before their number.
    Numbered(String),
    /// `(a)`, `Node B` and `IV` have the text before their letter.
    Lettered(String),
    /// `alice`
    Word,
    /// `Current term` and `votedFor`
    Phrase,
}

impl Shape {
    pub(crate) fn of(name: &str) -> Self {
        let key = |stem: &str| stem.to_lowercase().replace([' ', '('], "");
        let stem = name.trim_end_matches(char::is_numeric);
        let has_capital_inside =
            name.contains(char::is_lowercase) && name.chars().skip(1).any(char::is_uppercase);
        if name.is_empty() {
            Self::Unnamed
        } else if is_ip_address(name) {
            // The nodes of one cluster can be in different subnets.
            Self::Numbered(String::new())
        } else if stem.len() < name.len() {
            Self::Numbered(key(stem))
        } else if let Some(stem) = before_roman_numeral(name).or_else(|| before_letter(name)) {
            Self::Lettered(key(stem))
        } else if name.contains([' ', '_']) || has_capital_inside {
            Self::Phrase
        } else {
            Self::Word
        }
    }

    /// Whether a number or a letter counts the rows.
    pub(crate) const fn is_counted(&self) -> bool {
        matches!(self, Self::Numbered(_) | Self::Lettered(_))
    }

    pub(crate) const fn is_words(&self) -> bool {
        matches!(self, Self::Terms | Self::Word | Self::Phrase)
    }
}

/// The text before the single letter with which a name ends.
fn before_letter(name: &str) -> Option<&str> {
    let stem = name.trim_end_matches(')').strip_suffix(|c: char| c.is_ascii_alphabetic())?;
    let is_inside_word = stem.ends_with(|c: char| c.is_lowercase() || c.is_uppercase() || c.is_numeric());
    if is_inside_word { None } else { Some(stem) }
}

fn before_roman_numeral(name: &str) -> Option<&str> {
    let numeral = name.rsplit(' ').next()?;
    let consists_of = |letters: &str| numeral.chars().all(|c| letters.contains(c));
    if consists_of("IVX") || consists_of("ivx") { name.strip_suffix(numeral) } else { None }
}

/// The name that these words give. A number alone would look like a term in a sentence, so `3` becomes `n3`.
pub(crate) fn of_words(words: &[String]) -> String {
    let name = match words {
        [number] if is_number(number) => format!("n{number}"),
        // A PDF puts a blank before a subscript.
        [letter, number] if letter.len() == 1 && is_number(number) => format!("{letter}{number}"),
        _ => words.join(" "),
    };
    name.chars().take(NODE_NAME_MAX).collect::<String>().trim_end().to_owned()
}

/// `S4` after `S3`, and `(d)` after `(c)`.
pub(crate) fn next(name: &str) -> Option<String> {
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    if let Ok(number) = name[stem.len()..].parse::<u32>() {
        return Some(format!("{stem}{}", number.checked_add(1)?));
    }
    let stem = before_letter(name)?;
    let letter = char::from(name.as_bytes()[stem.len()] + 1);
    if !letter.is_ascii_alphabetic() {
        return None;
    }
    Some(format!("{stem}{letter}{}", &name[stem.len() + 1..]))
}

/// What the lab calls each node. A node without a name, or with that of an earlier node, gets a number that is free.
pub(crate) fn all_different(written: &[&str]) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for (place, name) in written.iter().enumerate() {
        if !name.is_empty() && !written[..place].contains(name) {
            names.push((*name).to_owned());
            continue;
        }
        let mut numbers = (place as u32 + 1..).map(|number| NodeId(number).to_string());
        let free = numbers.find(|number| !written.contains(&number.as_str()) && !names.contains(number));
        names.extend(free);
    }
    names
}
