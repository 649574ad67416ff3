//! The signs with which the code joins texts, in the reader's language.
//!
//! Write `names.join(signs().list)`, not `names.join(", ")`. Text for programs, such as a line of a scenario, keeps ASCII.

use std::fmt::Display;

use crate::table::is_chinese;
use crate::wide::{is_wide, is_wide_letter};

/// Each sign includes the spaces around it.
pub struct Signs {
    /// Stands between the items of a list.
    pub list: &'static str,
    /// Stands between the parts of a sentence.
    pub comma: &'static str,
    pub semicolon: &'static str,
    pub colon: &'static str,
    pub full_stop: &'static str,
    /// Stands between two sentences.
    pub space: &'static str,
    opening: &'static str,
    closing: &'static str,
}

const LATIN: Signs = Signs {
    list: ", ",
    comma: ", ",
    semicolon: "; ",
    colon: ": ",
    full_stop: ".",
    space: " ",
    opening: " (",
    closing: ")",
};
const CHINESE: Signs = Signs {
    list: "、",
    comma: "，",
    semicolon: "；",
    colon: "：",
    full_stop: "。",
    space: "",
    opening: "（",
    closing: "）",
};

#[must_use]
pub fn signs() -> &'static Signs {
    if is_chinese() { &CHINESE } else { &LATIN }
}

pub fn with_colon(label: impl Display, text: impl Display) -> String {
    format!("{label}{}{text}", signs().colon)
}

pub fn with_brackets(text: impl Display, remark: impl Display) -> String {
    format!("{text}{}{remark}{}", signs().opening, signs().closing)
}

/// Chinese has no space after a full stop, so `format!` cannot join two sentences.
pub fn two_sentences(first: impl Display, second: impl Display) -> String {
    format!("{first}{}{second}", signs().space)
}

/// Whether the text ends like a sentence. An author's text can be in another language than the page.
#[must_use]
pub fn ends_sentence(text: &str) -> bool {
    text.ends_with(['.', '?', '!', '。', '？', '！'])
}

/// Adds a full stop, unless the text already ends like a sentence.
#[must_use]
pub fn with_full_stop(text: &str) -> String {
    if ends_sentence(text) { text.to_owned() } else { [text, signs().full_stop].concat() }
}

#[must_use]
pub fn without_full_stop(text: &str) -> &str {
    text.trim_end_matches(['.', '。'])
}

/// Splits a text after each full stop.
pub fn split_sentences(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive(". ").flat_map(|part| part.split_inclusive('。')).map(str::trim)
}

/// Joins whole sentences that can be from an author, and so in any language.
#[must_use]
pub fn paragraph(sentences: &[impl AsRef<str>]) -> String {
    let mut text = String::new();
    for sentence in sentences {
        if text.ends_with(|c| !is_wide(c)) {
            text.push(' ');
        }
        text += sentence.as_ref();
    }
    text
}

/// Corrects the space at the byte `seam`, where an argument of a Chinese message begins or ends.
///
/// A space stands between a Chinese character and a Latin word or a number, but not between two wide characters. Translators
/// cannot always know which of these an argument will be.
pub(crate) fn mend_space(text: &mut String, seam: usize) {
    let Some((before, after)) = text.split_at_checked(seam) else { return };
    let before = before.strip_suffix(' ').unwrap_or(before);
    let after = after.strip_prefix(' ').unwrap_or(after);
    let Some(left) = before.chars().next_back() else { return };
    let Some(right) = after.chars().next() else { return };
    let gap = before.len()..text.len() - after.len();
    let is_mixed = |one: char, other: char| is_wide_letter(one) && other.is_ascii_alphanumeric();
    let is_sign = |c: char| (is_wide(c) && !is_wide_letter(c)) || matches!(c, '“' | '”');
    if is_mixed(left, right) || is_mixed(right, left) {
        text.replace_range(gap, " ");
    } else if (is_wide(left) && is_wide(right)) || is_sign(left) || is_sign(right) {
        text.replace_range(gap, "");
    }
}

/// Keeps each log such as `[1 2 2]` in one line. The texts themselves have plain spaces, because programs read them, too.
#[must_use]
pub fn with_whole_logs(text: &str) -> String {
    let mut whole = String::new();
    let mut is_in_log = false;
    for letter in text.chars() {
        is_in_log = letter == '[' || (is_in_log && matches!(letter, '0'..='9' | ' ' | '…'));
        whole.push(if is_in_log && letter == ' ' { '\u{a0}' } else { letter });
    }
    whole
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::table::written;
    use crate::{key, load, t};

    fn speak_chinese(and: &str) {
        let line = written(&[(key("{before} and {last}"), and)]);
        load(format!("recraft-words 1 zh ltr one .\n{line}")).unwrap();
    }

    #[test]
    fn a_line_can_break_between_logs_but_not_inside_one() {
        let text = with_whole_logs("[1 2 2] (n1), [… 3 4] 5 6 [two words]");
        assert_eq!(text.replace('\u{a0}', "_"), "[1_2_2] (n1), […_3_4] 5 6 [two words]");
    }

    #[test]
    fn joined_texts_have_the_signs_of_the_language() {
        let said = || {
            let first = with_colon("c1", with_brackets(["n1", "n2"].join(signs().list), 2));
            two_sentences(with_full_stop(&first), with_full_stop("好。"))
        };
        assert_eq!(said(), "c1: n1, n2 (2). 好。");
        speak_chinese("");
        assert_eq!(said(), "c1：n1、n2（2）。好。");
        let text = "One 1.5. 二。三。";
        assert_eq!(split_sentences(text).collect::<Vec<_>>(), ["One 1.5.", "二。", "三。"]);
        assert_eq!(paragraph(&["One 1.5.", "二。", "三。"]), text);
    }

    #[test]
    fn the_space_beside_an_argument_depends_on_its_characters() {
        for translation in ["{0}和{1}", "{0} 和 {1}"] {
            speak_chinese(translation);
            let both = |before: &str, last: &str| t!("{before} and {last}", before, last);
            assert_eq!(both("n1", "n2"), "n1 和 n2");
            assert_eq!(both("任期 1", "日志"), "任期 1 和日志");
            assert_eq!(both("c1（n1）", "c2"), "c1（n1）和 c2");
        }
    }
}
