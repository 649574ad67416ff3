//! Texts with the wide characters of East Asia: how wide they are, where their words end, and where a line can break.
//!
//! Libraries such as `unicode-linebreak` and `unicode-width` know every script, but each visitor would load their tables.
//! They would also break lines inside of names such as `etcd-0`. Chinese needs only the few rules here.

use crate::safe_name::is_invisible;

/// A line must not begin with one of these.
const CLOSING: &str = "，。、；：？！）］｝】》〉」』”’…—％·,.;:?!)]}%";
/// A line must not end with one of these.
const OPENING: &str = "（［｛【《〈「『“‘([{";

/// The space of zero width: a line can break after it.
pub const CAN_BREAK: char = '\u{200b}';

/// Whether a character is as wide as it is high.
#[must_use]
pub const fn is_wide(c: char) -> bool {
    matches!(
        c,
        '\u{2e80}'..='\u{a4cf}'
            | '\u{ac00}'..='\u{d7a3}'
            | '\u{f900}'..='\u{faff}'
            | '\u{fe30}'..='\u{fe6f}'
            | '\u{ff01}'..='\u{ff60}'
            | '\u{ffe0}'..='\u{ffe6}'
            | '\u{20000}'..='\u{3fffd}'
    )
}

/// Whether a character is wide, and no punctuation.
#[must_use]
pub fn is_wide_letter(c: char) -> bool {
    is_wide(c) && c.is_alphanumeric()
}

/// Whether a character continues a word such as `n1`. A Chinese character can follow a word without a space.
#[must_use]
pub fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() && !is_wide(c)
}

/// The width of a text in a terminal, where a wide character takes two columns.
#[must_use]
pub fn columns(text: &str) -> usize {
    text.chars().filter(|&c| !is_invisible(c)).map(|c| if is_wide(c) { 2 } else { 1 }).sum()
}

/// The spaces that fill a cell of `width` columns beside this text.
#[must_use]
pub fn padding(text: &str, width: usize) -> String {
    " ".repeat(width.saturating_sub(columns(text)))
}

/// About how many words a text has, for the time to read it. Three Chinese characters count as two words.
#[must_use]
pub fn word_count(text: &str) -> usize {
    let words = text.split(|c: char| c.is_whitespace() || is_wide(c)).filter(|word| !word.is_empty());
    let characters = text.chars().filter(|&c| is_wide_letter(c)).count();
    words.count() + (2 * characters).div_ceil(3)
}

/// Breaks a text into lines for which `fits` is true. A word that is too long gets a line of its own.
///
/// Each line keeps the space at its end, so the lines together are the text.
#[must_use]
pub fn lines<'a>(text: &'a str, fits: &dyn Fn(&str) -> bool) -> Vec<&'a str> {
    let mut lines = Vec::new();
    let mut start = 0;
    let mut end = 0;
    for next in breaks(text) {
        if end > start && !fits(text[start..next].trim_end()) {
            lines.push(&text[start..end]);
            start = end;
        }
        end = next;
    }
    lines.push(&text[start..]);
    lines
}

/// The places at which a line can end.
fn breaks(text: &str) -> impl Iterator<Item = usize> {
    let pairs = text.chars().zip(text.char_indices().skip(1));
    pairs.filter(|&(before, (_, after))| can_break(before, after)).map(|(_, (at, _))| at).chain([text.len()])
}

fn can_break(before: char, after: char) -> bool {
    if after.is_whitespace() || before == '\u{a0}' {
        return false;
    }
    if is_wide(before) || is_wide(after) {
        return !OPENING.contains(before) && !CLOSING.contains(after);
    }
    before == ' ' || before == CAN_BREAK
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chinese_lines_fit_and_keep_punctuation_and_latin_words_together() {
        let text = "领导人（leader）追加了C_joint，但“多数派”还没有确认。它在等 etcd-0、n12。";
        for width in 10..60 {
            let lines = lines(text, &|line| columns(line) <= width);
            assert_eq!(lines.concat(), text);
            for line in &lines {
                assert!(columns(line.trim_end()) <= width, "{lines:?}");
                assert!(!line.starts_with(['。', '，', '）', '”', '、', ' ']), "{lines:?}");
                assert!(!line.ends_with(['“', '（']), "{lines:?}");
            }
            for word in ["leader", "C_joint", "etcd-0", "n12"] {
                assert!(lines.iter().any(|line| line.contains(word)), "{lines:?}");
            }
        }
    }

    #[test]
    fn other_lines_break_only_at_spaces() {
        assert_eq!(lines("a b Pre-Vote c", &|line| line.len() <= 4), ["a b ", "Pre-Vote ", "c"]);
        assert_eq!(lines("", &|_| false), [""]);
    }

    #[test]
    fn a_sentence_has_about_as_many_words_in_chinese() {
        assert_eq!(word_count("n1 has become the leader."), 5);
        assert_eq!(word_count("n1 成为了领导人。"), 5);
        assert_eq!(columns("任期 3。"), 8);
    }
}
