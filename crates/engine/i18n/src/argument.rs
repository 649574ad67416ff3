//! Arguments: the values that a message contains.
//!
//! In the source code, arguments have names. In the compiled program, they have only places, in the order in
//! which the English text first mentions them. The compiler checks this order here.

use std::borrow::Cow;
use std::fmt::Display;
use std::rc::Rc;
use std::sync::Arc;

use recraft_protocol::edition::Edition;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::machine::Operation;
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, ClusterId, LogId, TxId};
use recraft_protocol::value::Value;

/// A value that is written in the same way in every run. A node is none, because each run has its own names for nodes.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot stand in a text as it is",
    note = "write a node with `names.of(node)`, and several with `names.list(nodes)`",
    note = "other types need `to_string()`, or an empty `impl Argument`"
)]
pub trait Argument: Display {
    fn shown(&self) -> &dyn Display
    where
        Self: Sized,
    {
        self
    }
}

macro_rules! arguments {
    ($($plain:ty),+) => {
        $(impl Argument for $plain {})+
    };
}
arguments!(str, String, Cow<'_, str>, Rc<str>, Arc<str>, char, u8, u16, u32, u64, usize, i32, i64, f32, f64);
arguments!(ClientId, ClusterId, Edition, KeyRanges, LogId, Operation, Text, TxId, Value);

impl<A: Argument + ?Sized> Argument for &A {}

pub trait Count {
    /// The number as a `u64`. A negative number becomes 0.
    fn number(&self) -> u64;
}

macro_rules! counts {
    ($($number:ty),+) => {
        $(impl Count for $number {
            fn number(&self) -> u64 {
                u64::try_from(*self).unwrap_or(0)
            }
        })+
    };
}
counts!(u8, u16, u32, u64, usize, i32);

impl<C: Count> Count for &C {
    fn number(&self) -> u64 {
        (*self).number()
    }
}

/// Whether the text mentions exactly these names, in this order.
#[must_use]
pub const fn agree(text: &str, names: &[&str]) -> bool {
    mentioned(text.as_bytes(), names, 0) == names.len()
}

/// Like [`agree`], but for the singular and the plural form. `many` must mention exactly these names, and
/// `one` must not mention any others. The first name is the number, which can be anywhere.
#[must_use]
pub const fn agree_on_count(one: &str, many: &str, names: &[&str]) -> bool {
    mentioned(many.as_bytes(), names, 1) == names.len()
        && mentioned(one.as_bytes(), names, names.len()) == names.len()
}

/// How many of the names the text mentions, if it mentions them in order and mentions no others. Otherwise,
/// the result is too large. The first `known` names can be in any order, or missing.
const fn mentioned(text: &[u8], names: &[&str], known: usize) -> usize {
    const NO: usize = usize::MAX;
    let mut at = 0;
    let mut seen = known;
    while at < text.len() {
        let next = if at + 1 < text.len() { text[at + 1] } else { 0 };
        match (text[at], next) {
            (b'{', b'{') | (b'}', b'}') => at += 2,
            (b'}', _) => return NO,
            (b'{', _) => {
                let begin = at + 1;
                while at < text.len() && text[at] != b'}' {
                    at += 1;
                }
                let place = place_of(text, begin, at, names);
                if place > seen || place == names.len() {
                    return NO;
                }
                if place == seen {
                    seen += 1;
                }
                at += 1;
            }
            _ => at += 1,
        }
    }
    seen
}

/// The place of the name at this position in the text. If it is not one of the names, the result is their
/// number.
const fn place_of(text: &[u8], begin: usize, end: usize, names: &[&str]) -> usize {
    let mut place = 0;
    while place < names.len() && !same(text, begin, end, names[place].as_bytes()) {
        place += 1;
    }
    place
}

const fn same(text: &[u8], begin: usize, end: usize, name: &[u8]) -> bool {
    if end - begin != name.len() {
        return false;
    }
    let mut at = 0;
    while at < name.len() {
        if text[begin + at] != name[at] {
            return false;
        }
        at += 1;
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn argument_names_must_match_the_text_in_order() {
        assert!(agree("{a} sends {b} to {a}", &["a", "b"]));
        assert!(agree("{{a}} is {b}", &["b"]));
        for (text, names) in [
            ("{a} sends {b}", &["b", "a"][..]),
            ("{a} sends {b}", &["a"]),
            ("{a} sends", &["a", "b"]),
            ("{ab}", &["a"]),
            ("{a", &["a", "b"]),
            ("{} sends", &["a"]),
            ("a}", &[]),
        ] {
            assert!(!agree(text, names), "{text} {names:?}");
        }
    }

    #[test]
    fn the_singular_form_can_leave_out_arguments() {
        let names = &["count", "node"];
        assert!(agree_on_count("one vote", "{count} votes of {node}", names));
        assert!(agree_on_count("one vote of {node}", "{count} votes of {node}", names));
        assert!(agree_on_count("{node} has one vote", "{node} has {count} votes", names));
        assert!(!agree_on_count("one vote of {nobody}", "{count} votes of {node}", names));
        assert!(!agree_on_count("{count} votes of {node}", "one vote", names));
    }
}
