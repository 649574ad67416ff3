//! Messages: the macros turn the texts in the source code into these types.
//!
//! More than a thousand places use them. So the functions are not inlined, which keeps the program small.

use std::fmt::{Display, Write as _};

use crate::punctuation::mend_space;
use crate::table;

#[derive(Clone, Copy)]
pub struct Message {
    pub key: u32,
    /// The text if no table is loaded.
    #[cfg(not(target_arch = "wasm32"))]
    pub english: &'static str,
}

/// A message with a singular and a plural form.
#[derive(Clone, Copy)]
pub struct Plural {
    /// The key of the singular form.
    pub key: u32,
    /// The singular and the plural form, if no table is loaded.
    #[cfg(not(target_arch = "wasm32"))]
    pub english: [&'static str; 2],
}

impl Message {
    /// The text of a message without arguments.
    #[must_use]
    #[cfg(not(target_arch = "wasm32"))]
    pub fn text(self) -> &'static str {
        table::text(self.key).unwrap_or(self.english)
    }

    /// The text of a message without arguments.
    #[must_use]
    #[inline(always)]
    #[cfg(target_arch = "wasm32")]
    pub fn text(self) -> &'static str {
        // A single number needs less code at each place than a string slice, which is two numbers.
        place_of(self.key)
    }

    /// The text with its arguments.
    #[must_use]
    pub fn filled(self, arguments: &[&dyn Display]) -> String {
        filled(self.text(), &mut Vec::new(), arguments)
    }
}

impl Plural {
    /// The form for `count`, with its arguments. The count is the first argument.
    #[must_use]
    pub fn filled(self, count: u64, arguments: &[&dyn Display]) -> String {
        let form = table::form(self.key, count);
        #[cfg(not(target_arch = "wasm32"))]
        let form = form.or(Some(self.english[usize::from(count != 1)]));
        filled(form.unwrap_or_default(), &mut vec!["count"], arguments)
    }
}

/// A reference to the text of a message.
#[cfg(target_arch = "wasm32")]
fn place_of(key: u32) -> &'static &'static str {
    table::place(key).unwrap_or(&table::MISSING)
}

/// A text with its arguments. Translations use places (`{0}`), and English uses names. The place of a name is
/// the order in which the text first mentions it, after the names in `known`.
fn filled<'t>(text: &'t str, known: &mut Vec<&'t str>, arguments: &[&dyn Display]) -> String {
    put_in(text, |name| {
        let place = name.parse().unwrap_or_else(|_| {
            known.iter().position(|other| *other == name).unwrap_or_else(|| {
                known.push(name);
                known.len() - 1
            })
        });
        arguments.get(place).copied()
    })
}

/// Replaces each argument in braces by its value. A double brace stands for one brace. Other text in braces
/// stays the same.
fn put_in<'t, 'a>(text: &'t str, mut argument: impl FnMut(&'t str) -> Option<&'a dyn Display>) -> String {
    let mut out = String::with_capacity(text.len());
    let is_chinese = table::is_chinese();
    let mut seams = Vec::new();
    let mut rest = text;
    while let Some(at) = rest.bytes().position(|byte| byte == b'{' || byte == b'}') {
        out.push_str(&rest[..at]);
        let brace = &rest[at..=at];
        rest = &rest[at + 1..];
        if let Some(after) = rest.strip_prefix(brace) {
            out.push_str(brace);
            rest = after;
        } else if brace == "{"
            && let Some((name, after)) = rest.split_once('}')
            && name.bytes().all(|letter| letter == b'_' || letter.is_ascii_alphanumeric())
            && let Some(argument) = argument(name)
        {
            let start = out.len();
            // Writing to a string cannot fail. If the value itself returns an error, it is left out.
            let _ = write!(out, "{argument}");
            if is_chinese {
                seams.extend([start, out.len()]);
            }
            rest = after;
        } else {
            out.push_str(brace);
        }
    }
    out.push_str(rest);
    // A change moves the text after it, so the last seam comes first.
    for seam in seams.into_iter().rev() {
        mend_space(&mut out, seam);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_are_inserted_by_number_or_by_name() {
        let arguments: [&dyn Display; 2] = [&"n1", &3];
        let put = |text, known: &[&'static str]| filled(text, &mut known.to_vec(), &arguments);
        assert_eq!(put("{1} de {0}: {{{0}}} }}", &[]), "3 de n1: {n1} }");
        assert_eq!(put("{2} { }", &[]), "{2} { }");
        assert_eq!(put("{b} of {a}, é{b}", &[]), "n1 of 3, én1");
        assert_eq!(put("{b} of {count}", &["count"]), "3 of n1");
    }
}
