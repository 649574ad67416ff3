//! A string that is cheap to copy.
//!
//! Many places contain the same key or value: the request, the entry, each log and store, the event list, and
//! the checkpoints of a run. Most strings are short, and are stored directly in the value. All copies of a
//! longer string share its memory.
//!
//! This matters because a run of several hours has millions of entries.

use alloc::string::String;
use alloc::sync::Arc;
use core::borrow::Borrow;
use core::cmp::Ordering;
use core::fmt;
use core::hash::{Hash, Hasher};
use core::ops::Deref;

use serde::{Deserialize, Serialize, Serializer};

/// The longest string that is stored directly, in bytes. In a browser, this does not need more space than the
/// pointer to a longer string.
const SHORT_MAX: usize = 14;

/// A string that never changes and is cheap to copy.
#[derive(Clone, PartialEq, Eq, Deserialize)]
#[serde(from = "String")]
pub struct Text(Form);

/// How the string is stored. The same string is always stored in the same way.
#[derive(Clone, PartialEq, Eq)]
enum Form {
    /// A short string: its length in bytes, and its bytes, followed by zeros.
    Short(u8, [u8; SHORT_MAX]),
    /// A longer string, which all copies share.
    Long(Arc<str>),
}

impl Text {
    /// The string as a `&str`.
    #[must_use]
    pub fn as_str(&self) -> &str {
        match &self.0 {
            // The bytes come from a `&str`, so they are always valid.
            Form::Short(..) => core::str::from_utf8(self.as_bytes()).unwrap_or_default(),
            Form::Long(all) => all,
        }
    }

    /// Faster than [`Self::as_str`], which checks the bytes.
    #[must_use]
    #[inline(always)]
    pub fn as_bytes(&self) -> &[u8] {
        match &self.0 {
            Form::Short(len, bytes) => &bytes[..usize::from(*len)],
            Form::Long(all) => all.as_bytes(),
        }
    }

    /// The first three bytes as a number, filled up with zeros. Sorting by this number also sorts the strings.
    ///
    /// This makes searches fast: most keys already differ here, and each applied entry needs a search.
    #[inline(always)]
    fn first(&self) -> u32 {
        let bytes = match &self.0 {
            Form::Short(_, bytes) => bytes,
            Form::Long(all) => all.as_bytes(),
        };
        bytes.first_chunk().map_or(0, |&[a, b, c]| u32::from(a) << 16 | u32::from(b) << 8 | u32::from(c))
    }
}

impl Default for Text {
    fn default() -> Self {
        Self(Form::Short(0, [0; SHORT_MAX]))
    }
}

impl PartialOrd for Text {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Text {
    /// Compares byte by byte, like `str`.
    #[inline(always)]
    fn cmp(&self, other: &Self) -> Ordering {
        match self.first().cmp(&other.first()) {
            Ordering::Equal => self.as_bytes().iter().cmp(other.as_bytes()),
            order => order,
        }
    }
}

impl Hash for Text {
    /// Gives the same hash as `str`, which [`Borrow`] needs.
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.as_str().hash(state);
    }
}

impl Deref for Text {
    type Target = str;

    fn deref(&self) -> &str {
        self.as_str()
    }
}

impl Borrow<str> for Text {
    fn borrow(&self) -> &str {
        self.as_str()
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        let mut bytes = [0; SHORT_MAX];
        match bytes.get_mut(..text.len()) {
            Some(place) => {
                place.copy_from_slice(text.as_bytes());
                Self(Form::Short(text.len() as u8, bytes))
            }
            None => Self(Form::Long(text.into())),
        }
    }
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        text.as_str().into()
    }
}

impl PartialEq<str> for Text {
    fn eq(&self, other: &str) -> bool {
        self.as_str() == other
    }
}

impl PartialEq<&str> for Text {
    fn eq(&self, other: &&str) -> bool {
        self.as_str() == *other
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.as_str(), f)
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self.as_str(), f)
    }
}

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_ordered_as_strings_are() {
        let plain = [
            "",
            "\0",
            "a",
            "a\0",
            "a\0\0\0\0\0\0\0\0",
            "abcdefgh",
            "abcdefgh\0",
            "abcdefghi",
            "abcdefgi",
            "fourteen bytes",
            "fourteen byte\0",
            "fifteen bytes, ",
            "fifteen bytes, and more",
            "fourteen bytes, and more",
            "dreizehn ü123",
            "ü",
            "z",
        ];
        for (one, other) in plain.iter().flat_map(|one| plain.iter().map(move |other| (one, other))) {
            let texts = (Text::from(*one), Text::from(*other));
            assert_eq!(texts.0.cmp(&texts.1), one.cmp(other), "{one:?} and {other:?}");
            assert_eq!(texts.0 == texts.1, one == other);
            assert_eq!((texts.0.as_str(), &*Text::from(String::from(*one))), (*one, *one));
        }
    }
}
