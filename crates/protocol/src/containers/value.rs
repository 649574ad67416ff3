//! The values of the key-value store.
//!
//! Many places contain values: each node, the client sessions, the snapshots and the checkpoints of a run. A
//! client can append to a value without end, so copying the whole value each time would be too expensive.
//!
//! A value that was put shares its string with the log entry. A value that was appended to is a chain of
//! *links*. Its copies share all links, and copy only the last few characters.
//!
//! Each value also has a *digest*, which is a number computed from the string. Different values almost
//! always have different digests, so they can be compared without reading them.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cmp::Ordering;
use core::fmt;
use core::hash::{Hash, Hasher};

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::text::Text;

/// The value of a key.
#[derive(Clone)]
pub struct Value(Form);

/// How the string is stored. The same string can be stored in either way.
#[derive(Clone)]
enum Form {
    /// The string of a put.
    Whole(Text),
    /// The string after at least one append.
    Grown(Arc<Grown>),
}

/// A string that grew by appending.
#[derive(Clone)]
struct Grown {
    /// Everything before `end`.
    before: Option<Arc<Link>>,
    /// The last characters. If there are no links, this is the whole string.
    end: String,
    /// The length of the whole string, in bytes.
    len: usize,
    digest: u64,
}

/// A piece of a string. It does not change any more, so copies can share it.
struct Link {
    before: Option<Arc<Link>>,
    piece: Box<str>,
}

/// When `end` has this many bytes, it becomes a link.
const END_MAX: usize = 128;

/// The FNV-1a hash by Fowler, Noll and Vo. Appending continues from the old digest, without reading the old
/// string again.
const DIGEST_OF_NOTHING: u64 = 0xcbf2_9ce4_8422_2325;
const DIGEST_FACTOR: u64 = 0x0000_0100_0000_01b3;

fn digest(begun: u64, text: &[u8]) -> u64 {
    text.iter().fold(begun, |digest, &byte| (digest ^ u64::from(byte)).wrapping_mul(DIGEST_FACTOR))
}

impl Value {
    /// The length of the string, in bytes.
    #[must_use]
    pub fn len(&self) -> usize {
        match &self.0 {
            Form::Whole(text) => text.as_bytes().len(),
            Form::Grown(grown) => grown.len,
        }
    }

    /// Whether the string is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// A number computed from the string. Equal strings have equal digests. Different strings almost always
    /// have different digests.
    #[must_use]
    pub fn digest(&self) -> u64 {
        match &self.0 {
            Form::Whole(text) => digest(DIGEST_OF_NOTHING, text.as_bytes()),
            Form::Grown(grown) => grown.digest,
        }
    }

    /// Appends to the value.
    pub fn append(&mut self, text: &str) {
        if let Form::Whole(whole) = &self.0 {
            let mut grown = Grown { before: None, end: String::new(), len: 0, digest: DIGEST_OF_NOTHING };
            grown.append(whole);
            self.0 = Form::Grown(Arc::new(grown));
        }
        if let Form::Grown(grown) = &mut self.0 {
            Arc::make_mut(grown).append(text);
        }
    }

    /// The whole string.
    #[must_use]
    pub fn text(&self) -> Text {
        match &self.0 {
            Form::Whole(text) => text.clone(),
            Form::Grown(grown) => {
                let mut whole = String::with_capacity(grown.len);
                whole.extend(self.pieces());
                whole.into()
            }
        }
    }

    /// The string, shortened to its last `letters` characters. If something was left out, it starts with an
    /// ellipsis.
    ///
    /// Reads only the end of the value, so it is fast for long values too.
    #[must_use]
    pub fn abridged(&self, letters: usize) -> String {
        let mut backwards = self.pieces_from_the_end().flat_map(|piece| piece.chars().rev());
        let end: Vec<char> = backwards.by_ref().take(letters).collect();
        let ellipsis = backwards.next().map(|_| '…');
        ellipsis.into_iter().chain(end.into_iter().rev()).collect()
    }

    /// The pieces of the string, in order.
    fn pieces(&self) -> impl Iterator<Item = &str> {
        let pieces: Vec<&str> = self.pieces_from_the_end().collect();
        pieces.into_iter().rev()
    }

    /// The pieces of the string. The last piece comes first.
    fn pieces_from_the_end(&self) -> impl Iterator<Item = &str> {
        let (end, before) = match &self.0 {
            Form::Whole(text) => (text.as_str(), None),
            Form::Grown(grown) => (grown.end.as_str(), grown.before.as_deref()),
        };
        let links = core::iter::successors(before, |link| link.before.as_deref());
        core::iter::once(end).chain(links.map(|link| &*link.piece))
    }
}

impl Grown {
    fn append(&mut self, text: &str) {
        self.len += text.len();
        self.digest = digest(self.digest, text.as_bytes());
        self.end.push_str(text);
        if self.end.len() >= END_MAX {
            let link = Link { before: self.before.take(), piece: self.end.as_str().into() };
            self.before = Some(Arc::new(link));
            self.end.clear();
        }
    }

    /// Compares two strings link by link, from the end until both share a link. Returns `None` if their links
    /// have different lengths, so that this comparison cannot decide.
    fn is_alike(&self, other: &Self) -> Option<bool> {
        let mut pieces: (&str, &str) = (&self.end, &other.end);
        let mut before = (&self.before, &other.before);
        loop {
            if pieces.0.len() != pieces.1.len() {
                return None;
            }
            if pieces.0 != pieces.1 {
                return Some(false);
            }
            let (Some(one), Some(other)) = before else {
                return Some(before.0.is_none() && before.1.is_none());
            };
            if Arc::ptr_eq(one, other) {
                return Some(true);
            }
            pieces = (&one.piece, &other.piece);
            before = (&one.before, &other.before);
        }
    }
}

impl Drop for Link {
    /// Frees the links in a loop, because a recursive drop of a long chain could overflow the stack.
    fn drop(&mut self) {
        let mut before = self.before.take();
        while let Some(mut link) = before.and_then(Arc::into_inner) {
            before = link.before.take();
        }
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self(Form::Whole(text.into()))
    }
}

impl From<&Text> for Value {
    fn from(text: &Text) -> Self {
        Self(Form::Whole(text.clone()))
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Self) -> bool {
        match (&self.0, &other.0) {
            (Form::Whole(one), Form::Whole(other)) => one == other,
            (Form::Grown(one), Form::Grown(other)) if Arc::ptr_eq(one, other) => true,
            _ if self.len() != other.len() || self.digest() != other.digest() => false,
            (Form::Grown(mine), Form::Grown(theirs)) => {
                mine.is_alike(theirs).unwrap_or_else(|| self.text() == other.text())
            }
            _ => self.text() == other.text(),
        }
    }
}

impl Eq for Value {}

impl PartialOrd for Value {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Value {
    /// Shorter values come first. For values of equal length, any fixed order is enough, so this compares
    /// digests before strings.
    fn cmp(&self, other: &Self) -> Ordering {
        let by_text = || if self == other { Ordering::Equal } else { self.text().cmp(&other.text()) };
        self.len().cmp(&other.len()).then_with(|| self.digest().cmp(&other.digest())).then_with(by_text)
    }
}

impl PartialEq<str> for Value {
    fn eq(&self, other: &str) -> bool {
        let mut pieces = self.pieces_from_the_end();
        pieces.try_fold(other, |rest, piece| rest.strip_suffix(piece)) == Some("")
    }
}

impl PartialEq<&str> for Value {
    fn eq(&self, other: &&str) -> bool {
        *self == **other
    }
}

impl Hash for Value {
    /// Hashes the whole string, because equal values can have different links.
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.text().hash(state);
    }
}

impl fmt::Debug for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.text().as_str(), f)
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.pieces().try_for_each(|piece| f.write_str(piece))
    }
}

impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.text())
    }
}

impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Text::deserialize(deserializer).map(|text| Self(Form::Whole(text)))
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::ToString;

    use super::*;

    #[test]
    fn a_copy_does_not_see_later_changes() {
        let mut value = Value::from("a");
        let copy = value.clone();
        value.append("b");
        let second = value.clone();
        value.append("c");
        assert_eq!((copy, second, value), ("a".into(), "ab".into(), "abc".into()));
    }

    #[test]
    fn an_appended_value_equals_the_same_text_in_one_piece() {
        let (mut value, mut plain, mut copies) = (Value::from("äh: "), String::from("äh: "), Vec::new());
        for nth in 0..400_u32 {
            let more = if nth % 50 == 7 { "ö".repeat(150) } else { alloc::format!("{nth};") };
            value.append(&more);
            plain.push_str(&more);
            copies.push((value.clone(), plain.clone()));
        }
        for (value, plain) in &copies {
            let whole = Value::from(plain.as_str());
            assert_eq!((value.text().as_str(), value.to_string()), (plain.as_str(), plain.clone()));
            assert_eq!((value.len(), value.digest()), (plain.len(), whole.digest()));
            assert!(*value == whole && *value == plain.as_str() && *value != plain[2..]);
            let mut pieced = Value::from("ä");
            plain[2..].chars().for_each(|letter| pieced.append(letter.encode_utf8(&mut [0; 4])));
            assert_eq!(*value, pieced, "in whatever pieces it came");
        }
        let (mut one, mut other) = (copies[300].0.clone(), copies[300].0.clone());
        for value in [&mut one, &mut other] {
            (0..100).for_each(|_| value.append("and the same for both;"));
        }
        assert!(one == other && one.cmp(&other) == Ordering::Equal);
        assert!(copies.windows(2).all(|pair| {
            pair[0].0 != pair[1].0
                && pair[0].0.digest() != pair[1].0.digest()
                && pair[1].0 != pair[0].1.as_str()
        }));
    }

    #[test]
    fn a_long_value_is_abridged_to_its_last_characters() {
        let (mut value, mut plain) = (Value::from("ä"), String::from("ä"));
        for nth in 0..100_u32 {
            for letters in [0, 1, 2, 40, 500] {
                let all: Vec<char> = plain.chars().collect();
                let end: String = all[all.len().saturating_sub(letters)..].iter().collect();
                let shown = if all.len() > letters { alloc::format!("…{end}") } else { end };
                assert_eq!(value.abridged(letters), shown);
                assert_eq!(Value::from(plain.as_str()).abridged(letters), shown);
            }
            let more = alloc::format!("{nth}ö;");
            value.append(&more);
            plain.push_str(&more);
        }
    }

    #[test]
    fn dropping_a_very_long_value_does_not_overflow_the_stack() {
        let mut value = Value::from("");
        (0..2_000_000).for_each(|_| value.append("0123456789012345678901234567890"));
        assert_eq!(value.len(), 62_000_000);
    }
}
