//! Text and its language in SVG and HTML files.

use crate::language_tag;
use crate::safe_name::is_forbidden_in_xml;

/// Escapes the characters of `text` that have a meaning in XML, and replaces those that XML forbids.
#[must_use]
pub fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            c if c.is_control() => out.push(' '),
            c if is_forbidden_in_xml(c) => out.push(char::REPLACEMENT_CHARACTER),
            c => out.push(c),
        }
    }
    out
}

/// The attribute that gives an SVG file its language, after a space. English needs none.
#[must_use]
pub fn svg_language() -> String {
    match language_tag() {
        "en" => String::new(),
        tag => format!(" xml:lang=\"{tag}\""),
    }
}
