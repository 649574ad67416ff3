//! The address of typed logs: `#logs=S1:+1+1+2/S2:+1+1&term=5`. People can read and write it. A `/` ends a line, and a `+` is a
//! space.

use std::fmt::Write as _;

use percent_encoding::percent_decode_str;
use recraft_i18n::t;
use recraft_protocol::types::Term;
use recraft_slide::Unreadable;

/// How the part after `#` begins.
pub const BEGINS: &str = "logs=";
const TERM: &str = "&term=";
/// These signs mean something else in this address, in any address, or in Markdown.
const RESERVED: &str = "/+&%#<>\"\\`";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogsLink {
    pub text: String,
    /// The term of all nodes. 0 means the lowest one that is possible.
    pub term: Term,
}

impl LogsLink {
    /// Reads what follows [`BEGINS`].
    pub fn read(link: &str) -> Self {
        let with_term = link.rsplit_once(TERM).and_then(|(lines, term)| Some((lines, term.parse().ok()?)));
        let (lines, term) = with_term.unwrap_or((link, 0));
        let text = lines.replace('/', "\n").replace('+', " ");
        Self { text: percent_decode_str(&text).decode_utf8_lossy().into_owned(), term }
    }

    /// Writes the part after `#`. Letters of any script stay as they are, so that a lecture stays readable.
    pub fn write(&self) -> String {
        let text = self.text.trim_end();
        let keeps_brackets = has_pairs_of_brackets(text);
        let mut link = BEGINS.to_owned();
        for sign in text.chars() {
            let is_reserved = RESERVED.contains(sign) || (!keeps_brackets && "()".contains(sign));
            match sign {
                '\n' => link.push('/'),
                ' ' => link.push('+'),
                _ if is_reserved || sign.is_ascii_control() => _ = write!(link, "%{:02X}", u32::from(sign)),
                _ => link.push(sign),
            }
        }
        if self.term > 0 {
            let _ = write!(link, "{TERM}{}", self.term);
        }
        link
    }
}

/// In Markdown, a bracket without a partner would end the link.
fn has_pairs_of_brackets(text: &str) -> bool {
    let mut depth = 0_usize;
    for sign in text.chars() {
        match sign {
            '(' => depth += 1,
            ')' if depth == 0 => return false,
            ')' => depth -= 1,
            _ => {}
        }
    }
    depth == 0
}

pub fn refusal(unreadable: &Unreadable) -> String {
    t!(
        "The logs in this URL cannot be read. Line {line}: {what}",
        line = unreadable.line,
        what = &unreadable.what
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_is_readable() {
        let link = LogsLink { text: "(a): 1 2(x←3) leader\n节点2: 1 | 1".into(), term: 5 };
        assert_eq!(link.write(), "logs=(a):+1+2(x←3)+leader/节点2:+1+|+1&term=5");
        assert_eq!(LogsLink::read("S%E2%82%81%201/1").text, "S₁ 1\n1");
    }

    #[test]
    fn any_text_comes_back() {
        for text in ["a) 1\t2\r\nb) 1", "$S_1$ & 1 \\\\ # 50% a/b +--+", "((", "1&term=7"] {
            let link = LogsLink { text: text.into(), term: 0 };
            let written = link.write();
            assert_eq!(LogsLink::read(&written[BEGINS.len()..]), link);
            assert!(has_pairs_of_brackets(&written) && !written.contains(char::is_whitespace), "{written}");
        }
    }
}
