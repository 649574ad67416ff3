//! The words and symbols of a text.

use recraft_i18n::full_width::narrow;
use recraft_i18n::t;

use crate::Symbol;
use crate::flaw::{Flaw, Span};
use crate::parse::unsupported;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Token {
    Number(f64),
    Text(Symbol),
    Name(Symbol),
    /// A word of the language, such as `return`.
    Word(&'static str),
    Sign(&'static str),
    End,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Lexed {
    pub(crate) token: Token,
    pub(crate) at: Span,
    /// Whether it is the first one in its line. Then the statement before it can end without a semicolon.
    pub(crate) starts_line: bool,
}

/// The ends of lines in JavaScript. Texts from PDF files contain the last two.
const LINE_ENDS: [char; 4] = ['\n', '\r', '\u{2028}', '\u{2029}'];

/// Longer ones first.
const SIGNS: [&str; 53] = [
    ">>>=", "===", "!==", "...", "&&=", "||=", "??=", "**=", "<<=", ">>=", ">>>", "=>", "==", "!=", "<=",
    ">=", "&&", "||", "??", "?.", "++", "--", "+=", "-=", "*=", "/=", "%=", "**", "<<", ">>", "{", "}", "(",
    ")", "[", "]", ";", ",", "<", ">", "+", "-", "*", "/", "%", "!", "?", ":", "=", ".", "&", "|", "^",
];

/// The words that cannot be names in JavaScript, in strict mode.
const WORDS: [&str; 48] = [
    "function",
    "return",
    "if",
    "else",
    "for",
    "while",
    "let",
    "const",
    "break",
    "continue",
    "true",
    "false",
    "null",
    "undefined",
    "var",
    "new",
    "class",
    "this",
    "await",
    "case",
    "catch",
    "debugger",
    "default",
    "delete",
    "do",
    "enum",
    "export",
    "extends",
    "finally",
    "import",
    "in",
    "instanceof",
    "super",
    "switch",
    "throw",
    "try",
    "typeof",
    "void",
    "with",
    "yield",
    "static",
    "implements",
    "interface",
    "package",
    "private",
    "protected",
    "arguments",
    "eval",
];

/// The word of the language at the beginning of the list of words, which the parser needs as a field name.
pub(crate) fn lex(text: &str, symbols: &mut Vec<Box<str>>) -> Result<Vec<Lexed>, Flaw> {
    let mut at = 0;
    let mut starts_line = true;
    let mut all = Vec::new();
    loop {
        let rest = &text[at..];
        let blank = blank(rest)
            .map_err(|()| Flaw::new(span(at, 2), t!("This comment has no end. Write */ after it.")))?;
        starts_line |= rest[..blank].contains(LINE_ENDS);
        at += blank;
        let rest = &text[at..];
        let Some(first) = rest.chars().next() else {
            all.push(Lexed { token: Token::End, at: span(at, 0), starts_line: true });
            return Ok(all);
        };
        let (token, length) = match first {
            '0'..='9' => number(rest, at)?,
            '"' | '\'' => quoted(rest, at, first, symbols)?,
            '`' => return Err(Flaw::new(span(at, 1), unsupported(t!("a template string")))),
            '~' => {
                return Err(Flaw::new(span(at, 1), t!("“{word}” is not possible in a rule.", word = first)));
            }
            _ if is_of_name(first) => {
                let length = rest.find(|letter| !is_of_name(letter)).unwrap_or(rest.len());
                let name = &rest[..length];
                let word = WORDS.into_iter().find(|word| *word == name);
                (word.map_or_else(|| Token::Name(intern(name, symbols)), Token::Word), length)
            }
            _ => {
                let sign = SIGNS
                    .into_iter()
                    .find(|sign| rest.starts_with(sign))
                    .ok_or_else(|| Flaw::new(span(at, first.len_utf8()), unknown(first)))?;
                (Token::Sign(sign), sign.len())
            }
        };
        all.push(Lexed { token, at: span(at, length), starts_line });
        starts_line = false;
        at += length;
    }
}

/// A rule must stay JavaScript, so a wide sign is not read. It looks almost like the right one, so the message shows both.
fn unknown(character: char) -> String {
    if matches!(character, '“' | '”' | '‘' | '’') {
        return t!("The quotation mark {character} is curly. Use a straight one.", character);
    }
    let plain = narrow(character);
    if plain == character {
        return t!("“{character}” has no meaning here.", character);
    }
    t!("“{character}” is a full-width character. Write “{plain}” instead.", character, plain)
}

fn span(at: usize, length: usize) -> Span {
    let place = |place| u32::try_from(place).unwrap_or(u32::MAX);
    Span { from: place(at), to: place(at + length) }
}

fn is_of_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_' || letter == '$'
}

/// The number of a text, which is new if the program has not mentioned it before.
pub(crate) fn intern(text: &str, symbols: &mut Vec<Box<str>>) -> Symbol {
    let place = symbols.iter().position(|known| **known == *text).unwrap_or_else(|| {
        symbols.push(text.into());
        symbols.len() - 1
    });
    Symbol(u32::try_from(place).unwrap_or(u32::MAX))
}

/// The length of spaces and comments. Fails if a comment has no end.
fn blank(text: &str) -> Result<usize, ()> {
    let mut rest = text;
    loop {
        let is_blank =
            |c| matches!(c, ' ' | '\t' | '\u{a0}' | '\u{3000}' | '\u{feff}') || LINE_ENDS.contains(&c);
        rest = rest.trim_start_matches(is_blank);
        if rest.starts_with("//") {
            rest = &rest[rest.find(LINE_ENDS).unwrap_or(rest.len())..];
        } else if let Some(comment) = rest.strip_prefix("/*") {
            rest = &comment[comment.find("*/").ok_or(())? + 2..];
        } else {
            return Ok(text.len() - rest.len());
        }
    }
}

/// Reads a decimal number. With these limits, one exact division gives the same value as in every browser.
fn number(rest: &str, at: usize) -> Result<(Token, usize), Flaw> {
    let length = rest.find(|letter| !is_of_name(letter) && letter != '.').unwrap_or(rest.len());
    let written = &rest[..length];
    let wrong =
        || Flaw::new(span(at, length), t!("Write a number such as 12 or 0.5, with at most 15 digits."));
    let (whole, fraction) = written.split_once('.').unwrap_or((written, ""));
    let digits = [whole, fraction].concat();
    let is_plain = digits.bytes().all(|digit| digit.is_ascii_digit()) && digits.len() <= 15;
    // In JavaScript, 010 is an error, or 8.
    if !is_plain || written.ends_with('.') || (whole.len() > 1 && whole.starts_with('0')) {
        return Err(wrong());
    }
    let value: u64 = digits.parse().map_err(|_| wrong())?;
    let divisor = fraction.bytes().fold(1.0, |divisor, _| divisor * 10.0);
    #[expect(clippy::cast_precision_loss, reason = "15 digits fit into the 53 bits of a number")]
    Ok((Token::Number(value as f64 / divisor), length))
}

fn quoted(rest: &str, at: usize, quote: char, symbols: &mut Vec<Box<str>>) -> Result<(Token, usize), Flaw> {
    let end = rest[1..].find([quote, '\n', '\r', '\\']).map(|end| end + 1);
    match end {
        Some(end) if rest[end..].starts_with(quote) => {
            Ok((Token::Text(intern(&rest[1..end], symbols)), end + 1))
        }
        Some(end) if rest[end..].starts_with('\\') => {
            Err(Flaw::new(span(at + end, 1), t!("A text cannot contain a backslash here.")))
        }
        _ => Err(Flaw::new(span(at, 1), t!("This text has no end. Close it with the same quotation mark."))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wide_sign_is_named_with_the_one_to_use() {
        let flaw = lex("f（a)", &mut Vec::new()).err().unwrap();
        assert_eq!(flaw.what, "“（” is a full-width character. Write “(” instead.");
        assert!(lex("a\u{3000}=== \"（\" // 好，", &mut Vec::new()).is_ok());
    }
}
