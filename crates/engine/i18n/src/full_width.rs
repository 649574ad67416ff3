//! Reads what people type with a Chinese or Japanese keyboard: `１２，（ｘ）` means `12,(x)`.

use std::borrow::Cow;

/// The ASCII character for which a wide one stands. Other characters stay as they are.
#[must_use]
pub fn narrow(c: char) -> char {
    match c {
        '！'..='～' => char::from_u32(u32::from(c) - u32::from('！') + u32::from('!')).unwrap_or(c),
        '\u{3000}' => ' ',
        '、' => ',',
        '。' => '.',
        '【' => '[',
        '】' => ']',
        '《' => '<',
        '》' => '>',
        _ => c,
    }
}

/// The text with [`narrow`] characters.
#[must_use]
pub fn narrowed(text: &str) -> String {
    text.chars().map(narrow).collect()
}

/// The same, but text in quotation marks stays as it is. A quotation ends with its line at the latest.
#[must_use]
pub fn narrowed_outside_quotes(text: &str) -> Cow<'_, str> {
    // A log can have many megabytes, so it is copied only if that is necessary.
    if text.is_ascii() || text.chars().all(|c| narrow(c) == c) {
        return Cow::Borrowed(text);
    }
    let mut out = String::with_capacity(text.len());
    let mut closing = None;
    let mut is_escaped = false;
    for c in text.chars() {
        if closing.is_none() {
            out.push(narrow(c));
            closing = closing_quote(c);
        } else if c == '\n' || (closing == Some(c) && !is_escaped) {
            out.push(narrow(c));
            closing = None;
        } else {
            out.push(c);
        }
        is_escaped = c == '\\' && !is_escaped;
    }
    Cow::Owned(out)
}

const fn closing_quote(opening: char) -> Option<char> {
    match opening {
        '"' | '＂' => Some(opening),
        '“' => Some('”'),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_quoted_text_keeps_its_wide_signs() {
        assert_eq!(narrowed("Ｓ１：【１、２】\u{3000}（空）"), "S1:[1,2] (空)");
        assert_eq!(narrowed_outside_quotes("１\"２\\\"，\"３“４”\"５\n６"), "1\"２\\\"，\"3“４”\"５\n6");
    }
}
