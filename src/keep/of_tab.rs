//! What belongs to one tab.

use std::borrow::Cow;

use recraft_sim::codec::{self, Codec};

use super::{Storage, get, set};

#[derive(Clone, Debug)]
pub struct OfTab(pub(super) Cow<'static, str>);

/// A thing of the tab that refers to its visits. Another address has other visits, so it does not have this thing.
#[derive(Clone, Copy)]
pub struct BesideVisits(pub(super) &'static str);

impl BesideVisits {
    pub fn of(self, visits: &OfTab) -> OfTab {
        OfTab(format!("{} {}", visits.0, self.0).into())
    }
}

impl OfTab {
    pub(super) const fn named(key: &'static str) -> Self {
        Self(Cow::Borrowed(key))
    }

    pub fn text(&self) -> Option<String> {
        get(Storage::Session, &self.0)
    }

    /// Returns whether the browser has taken it.
    pub fn set_text(&self, text: &str) -> bool {
        let is_stored = set(Storage::Session, &self.0, Some(text));
        if !is_stored {
            // An older state must not come back as if it were the latest.
            self.forget();
        }
        is_stored
    }

    /// `None` also if it is damaged.
    pub fn value<T: Codec>(&self) -> Option<T> {
        codec::read_own(&bytes_of(&self.text()?)?).ok()
    }

    pub fn set_value(&self, value: &impl Codec) {
        self.set_text(&text_of(codec::write(value)));
    }

    pub fn forget(&self) {
        set(Storage::Session, &self.0, None);
    }
}

/// One character for each byte. A browser stores two bytes for each character anyway.
pub fn text_of(bytes: Vec<u8>) -> String {
    bytes.into_iter().map(char::from).collect()
}

/// `None` if [`text_of`] has not made this text.
pub fn bytes_of(text: &str) -> Option<Vec<u8>> {
    text.chars().map(u8::try_from).collect::<Result<_, _>>().ok()
}
