//! Makes the name of a node safe for any sentence, on the page and in SVG.
//!
//! A name can be in a script that runs from right to left, can have characters that XML forbids, and can be wider than a phone.
//! A usual name, such as `etcd-0`, stays exactly as it is, so that readers can copy it and search for it.

use crate::wide::{CAN_BREAK, columns, is_wide};

/// Between these two, a text has its own direction, and cannot move the words around it.
const FIRST_STRONG_ISOLATE: char = '\u{2068}';
const POP_DIRECTIONAL_ISOLATE: char = '\u{2069}';
const ZERO_WIDTH_JOINER: char = '\u{200d}';

/// The widest part of a name that stays in one line, in columns. It fits on a button of a small phone.
const UNBROKEN_MAX: usize = 18;

#[must_use]
pub fn safe_name(name: &str) -> String {
    let replace =
        |c: char| if is_forbidden_in_xml(c) || steers_direction(c) { char::REPLACEMENT_CHARACTER } else { c };
    let clean: String = name.chars().map(replace).collect();
    let ends_word = |c: char| c == ' ' || is_wide(c);
    let name: String = clean.split_inclusive(ends_word).map(with_breaks).collect();
    if name.contains(is_right_to_left) {
        format!("{FIRST_STRONG_ISOLATE}{name}{POP_DIRECTIONAL_ISOLATE}")
    } else {
        name
    }
}

/// Whether a file in XML, such as SVG, is not valid with this character, or would show it wrongly.
#[must_use]
pub fn is_forbidden_in_xml(c: char) -> bool {
    c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}')
}

/// Whether [`safe_name`] adds this character. It has no width.
#[must_use]
pub const fn is_invisible(c: char) -> bool {
    matches!(c, CAN_BREAK | FIRST_STRONG_ISOLATE | POP_DIRECTIONAL_ISOLATE)
}

/// These controls act on the text after them, and could end the isolation early.
const fn steers_direction(c: char) -> bool {
    matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// The blocks that Unicode reserves for such scripts, and the mark that has their direction.
const fn is_right_to_left(c: char) -> bool {
    matches!(
        c,
        '\u{590}'..='\u{8ff}'
            | '\u{200f}'
            | '\u{fb1d}'..='\u{fdff}'
            | '\u{fe70}'..='\u{fefe}'
            | '\u{10800}'..='\u{10fff}'
            | '\u{1e800}'..='\u{1efff}'
    )
}

/// Lets a line break inside a long word: after a sign such as `.` or `_` if there is one, and otherwise between two letters.
fn with_breaks(word: &str) -> String {
    let mut broken = String::new();
    let mut rest = word;
    while columns(rest.trim_end()) > UNBROKEN_MAX {
        let Some(end) = end_of_first_part(rest) else { break };
        broken.push_str(&rest[..end]);
        broken.push(CAN_BREAK);
        rest = &rest[end..];
    }
    broken + rest
}

fn end_of_first_part(word: &str) -> Option<usize> {
    let pairs = word.chars().zip(word.char_indices().skip(1)).take(UNBROKEN_MAX);
    let mut after_sign = None;
    let mut between_letters = None;
    for (before, (at, after)) in pairs {
        // An accent or a joiner belongs to the character before it.
        if !after.is_alphanumeric() || before == ZERO_WIDTH_JOINER {
            continue;
        }
        if before.is_ascii_punctuation() {
            after_sign = Some(at);
        } else {
            between_letters = Some(at);
        }
    }
    let anywhere = word.char_indices().nth(UNBROKEN_MAX).map(|(at, _)| at);
    after_sign.or(between_letters).or(anywhere)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_usual_name_stays_as_it_is() {
        for name in [
            "etcd-0",
            "10.0.0.3:2380",
            "Ada's old computer in the cellar",
            "北京机房的第一台服务器和它的备份",
            "é",
        ] {
            assert_eq!(safe_name(name), name);
        }
    }

    #[test]
    fn a_name_from_right_to_left_is_isolated() {
        assert_eq!(safe_name("אלף"), "\u{2068}אלף\u{2069}");
        assert_eq!(safe_name("db ٣"), "\u{2068}db ٣\u{2069}");
        assert_eq!(
            safe_name("a\u{2069}\u{202e}א"),
            "\u{2068}a��א\u{2069}",
            "it cannot end its own isolation"
        );
    }

    #[test]
    fn characters_that_xml_forbids_are_replaced() {
        assert_eq!(safe_name("a\u{ffff}\u{fffe}\u{1}"), "a���");
    }

    #[test]
    fn a_long_name_can_break_and_loses_nothing() {
        let parts = |name: &str| safe_name(name).split(CAN_BREAK).map(str::to_owned).collect::<Vec<_>>();
        assert_eq!(
            parts("ip_10_0_143_217_eu_central_1_compute_int"),
            ["ip_10_0_143_217_", "eu_central_1_", "compute_int"]
        );
        for name in [
            "W".repeat(40),
            "e\u{301}".repeat(20),
            "-".repeat(40),
            "kube-master01.fra.example.com".to_owned(),
        ] {
            let parts = parts(&name);
            assert_eq!(parts.concat(), name);
            assert!(
                parts.iter().all(|part| columns(part) <= UNBROKEN_MAX && !part.starts_with('\u{301}')),
                "{parts:?}"
            );
        }
    }
}
