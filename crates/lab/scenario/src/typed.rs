//! Text as people type and save it, and its plain form.
//!
//! Word processors, chats and slides replace what you type: `"a"` becomes `“a”`, `->` becomes `→`, a hyphen
//! becomes a dash, a blank becomes a no-break space, and the first word of a line gets a capital. Some
//! programs save text as UTF-16. The grammar knows only the plain form, in which the language is documented.
//!
//! A line that the grammar can read is never changed. Texts in quotation marks keep their characters.

use recraft_i18n::full_width::narrow;

/// The text of a scenario file: UTF-8, or UTF-16 as `PowerShell` and old Windows programs write it.
///
/// # Errors
/// The number of the first line that is neither.
pub fn decode(bytes: Vec<u8>) -> Result<String, usize> {
    let wide = |unit: fn([u8; 2]) -> u16| {
        if !bytes.len().is_multiple_of(2) {
            return Err(1);
        }
        let units = bytes.as_chunks::<2>().0.iter().copied().map(unit);
        let read: Result<String, _> = char::decode_utf16(units).collect();
        read.map_err(|_| 1)
    };
    match bytes[..] {
        [0xff, 0xfe, ..] | [_, 0, ..] => wide(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, _, ..] => wide(u16::from_be_bytes),
        _ => String::from_utf8(bytes).map_err(|error| {
            let good = &error.as_bytes()[..error.utf8_error().valid_up_to()];
            good.iter().filter(|&&byte| byte == b'\n').count() + 1
        }),
    }
}

/// The lines of a text. Slides and word processors also end lines with a vertical tab or with a separator of
/// Unicode. Inside quotation marks, these characters belong to the text.
pub fn lines(text: &str) -> Vec<&str> {
    let mut lines = Vec::new();
    let mut start = 0;
    let mut quoted = false;
    let mut escaped = false;
    for (at, c) in text.char_indices() {
        let ends = match c {
            '\n' => true,
            '\r' => !quoted && !text[at..].trim_start_matches('\r').starts_with('\n'),
            '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => !quoted,
            _ => false,
        };
        if ends {
            lines.push(&text[start..at]);
            start = at + c.len_utf8();
        }
        quoted = !ends && quoted != (c == '"' && !escaped);
        escaped = quoted && c == '\\' && !escaped;
    }
    if start < text.len() {
        lines.push(&text[start..]);
    }
    lines
}

/// A line with plain quotation marks, blanks, hyphens and arrows.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Plain {
    pub text: String,
    /// For each byte of `text`, and for its end: the place in the original line.
    places: Vec<usize>,
}

impl Plain {
    #[must_use]
    pub fn of(line: &str) -> Self {
        let mut plain = Self::default();
        let mut at = 0;
        while let Some(c) = line[at..].chars().next() {
            let next = at + c.len_utf8();
            if c == '#' {
                plain.push(&line[at..], at);
                break;
            }
            if !is_quote(c) {
                plain.push_plain(c, at);
                at = next;
                continue;
            }
            plain.push("\"", at);
            let Some((end, close)) = end_of_text(c, &line[next..]).map(|(end, close)| (next + end, close))
            else {
                // The closing quotation mark is missing, and the error says so.
                plain.push(&line[next..], next);
                break;
            };
            plain.push_quoted(&line[next..end], next, close == '"');
            plain.push("\"", end);
            at = end + close.len_utf8();
        }
        plain.places.push(line.len());
        plain
    }

    /// The place in the original line of a place in the plain text.
    pub(crate) fn place(&self, at: usize) -> usize {
        self.places[at.min(self.places.len() - 1)]
    }

    /// Adds text that stands at this place of the line.
    fn push(&mut self, text: &str, at: usize) {
        self.text.push_str(text);
        self.places.extend(at..at + text.len());
    }

    /// Adds the plain form of a character outside quotation marks.
    fn push_plain(&mut self, c: char, at: usize) {
        let mut letter = [0; 4];
        let plain = match c {
            c if is_invisible(c) => "",
            c if c.is_whitespace() => " ",
            '\u{2010}'..='\u{2015}' | '\u{2212}' => "-",
            '\u{2018}' | '\u{2019}' => "'",
            // Word writes arrows as characters of its own font.
            '\u{2192}' | '\u{27f6}' | '\u{f0e0}' => "->",
            '\u{2194}' | '\u{27f7}' | '\u{f0f3}' => "<->",
            c => narrow(c).encode_utf8(&mut letter),
        };
        self.text.push_str(plain);
        self.places.extend(plain.bytes().map(|_| at));
    }

    /// Adds a text that was in quotation marks. It keeps its characters. Plain quotation marks inside
    /// typographic ones need a backslash now, and typographic ones need none.
    fn push_quoted(&mut self, text: &str, at: usize, is_plain: bool) {
        let mut escaped = false;
        for (place, c) in text.char_indices() {
            if escaped && c != '"' && is_quote(c) {
                self.text.pop();
                self.places.pop();
            }
            if c == '"' && !escaped && !is_plain {
                self.push("\\", at + place);
            }
            self.push(&text[place..place + c.len_utf8()], at + place);
            escaped = c == '\\' && !escaped;
        }
    }
}

/// Whether a character is a blank, or has no width.
pub(crate) fn is_blank(c: char) -> bool {
    c.is_whitespace() || is_invisible(c)
}

/// Soft hyphens, byte order marks, and characters that join words or give their direction.
const fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{ad}'
            | '\u{200b}'..='\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{2069}'
            | '\u{feff}'
    )
}

const fn is_quote(c: char) -> bool {
    matches!(c, '"' | '\u{201c}'..='\u{201f}' | '\u{ab}' | '\u{bb}' | '\u{300c}' | '\u{300d}' | '\u{ff02}')
}

/// The quotation marks that can close a text. German opens with „ and closes with “, Swedish uses ” for both,
/// and Danish opens with » and closes with «.
const fn closes(open: char) -> &'static [char] {
    match open {
        '\u{201c}' | '\u{201d}' | '\u{201f}' => &['\u{201d}'],
        '\u{201e}' => &['\u{201c}', '\u{201d}'],
        '\u{ab}' => &['\u{bb}'],
        '\u{bb}' => &['\u{ab}', '\u{bb}'],
        '\u{300c}' => &['\u{300d}'],
        _ => &['"'],
    }
}

/// Where the text after an opening quotation mark ends, and the mark that closes it. Texts inside the text
/// can have the same quotation marks.
///
/// If no mark fits, any mark closes the text: people mix them, and programs sometimes turn them the wrong
/// way.
fn end_of_text(open: char, rest: &str) -> Option<(usize, char)> {
    let mut depth = 0;
    let mut escaped = false;
    let closing = closes(open);
    let mut any = None;
    for (at, c) in rest.char_indices() {
        if !escaped && closing.contains(&c) {
            if depth == 0 {
                return Some((at, c));
            }
            depth -= 1;
        } else if !escaped && c == open {
            depth += 1;
        }
        if !escaped && is_quote(c) {
            any = any.or(Some((at, c)));
        }
        escaped = c == '\\' && !escaped;
    }
    any
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(line: &str) -> String {
        Plain::of(line).text
    }

    #[test]
    fn quotation_marks_of_all_languages_become_plain_ones() {
        for (typed, expected) in [
            ("say “One.” showing n1", "say \"One.\" showing n1"),
            ("say „Eins.“", "say \"Eins.\""),
            ("say „Jeden.”", "say \"Jeden.\""),
            ("say ”Ett.”", "say \"Ett.\""),
            ("say «Un.»", "say \"Un.\""),
            ("say »En.«", "say \"En.\""),
            ("say 「一」", "say \"一\""),
            ("say “One.\"", "say \"One.\""),
            ("say \"One.”", "say \"One.\""),
            ("say “ One “", "say \" One \""),
            ("ask “?” choices “a” | “b”", "ask \"?\" choices \"a\" | \"b\""),
        ] {
            assert_eq!(plain(typed), expected);
        }
    }

    #[test]
    fn a_text_in_quotation_marks_keeps_its_characters() {
        let kept = "say \"The “old” leader’s term – n1\u{a0}→ n2\"";
        assert_eq!(plain(kept), kept);
        assert_eq!(plain("say “The “old” leader’s “x””"), "say \"The “old” leader’s “x”\"");
        assert_eq!(plain("say “Set \"x\".”"), "say \"Set \\\"x\\\".\"");
        assert_eq!(plain("say “a \\“b\\” \\n”"), "say \"a “b” \\n\"");
        assert_eq!(plain("heal # “so” – "), "heal # “so” – ");
    }

    #[test]
    fn blanks_hyphens_and_arrows_become_plain() {
        assert_eq!(plain("cut\u{a0}n1 → n2"), "cut n1 -> n2");
        assert_eq!(plain("cut n1 ↔\u{202f}n2"), "cut n1 <-> n2");
        assert_eq!(plain("\u{feff}set pre\u{2011}vote\u{200b} on"), "set pre-vote on");
        assert_eq!(plain("ｎ１　＝"), "n1 =");
    }

    #[test]
    fn places_lead_back_to_the_original_line() {
        let line = "cut\u{a0}n1 → x2";
        let plain = Plain::of(line);
        let at = plain.text.find('x').unwrap();
        assert_eq!(&line[plain.place(at)..], "x2");
        assert_eq!(plain.place(plain.text.len()), line.len());
        assert_eq!(plain.places.len(), plain.text.len() + 1);
        let quoted = Plain::of("say “\"a\"” x");
        assert_eq!(quoted.places.len(), quoted.text.len() + 1);
        assert_eq!(quoted.place(quoted.text.find('x').unwrap()), "say “\"a\"” ".len());
    }

    #[test]
    fn slides_end_lines_with_other_characters() {
        assert_eq!(lines("a\nb\r\nc\rd\u{b}e\u{2028}f\r\r\n\n"), ["a", "b\r", "c", "d", "e", "f\r\r", ""]);
        assert_eq!(lines("say \"a\u{2028}b\"\nheal"), ["say \"a\u{2028}b\"", "heal"]);
        assert_eq!(lines("say \"a\nheal\u{b}heal"), ["say \"a", "heal", "heal"]);
    }

    #[test]
    fn utf_16_is_read_with_and_without_a_byte_order_mark() {
        let text = "nodes 3\r\nsay \"é 😀\"";
        for (mark, unit) in [("", u16::to_le_bytes as fn(u16) -> [u8; 2]), ("\u{feff}", u16::to_be_bytes)] {
            let marked = format!("{mark}{text}");
            assert_eq!(decode(marked.encode_utf16().flat_map(unit).collect()), Ok(marked));
        }
        assert_eq!(decode(text.into()).as_deref(), Ok(text));
        assert_eq!(decode(b"nodes 3\nsay \x93a\x94".into()), Err(2), "a legacy code page is not guessed");
        assert_eq!(decode(vec![0xff, 0xfe, b'a']), Err(1));
        assert_eq!(decode(Vec::new()).as_deref(), Ok(""));
    }
}
