//! What belongs to the person, and grows in all tabs.

use std::ops::Deref;

use super::{Storage, Student, get, note_unstored_work, set};

#[derive(Clone, Copy)]
pub struct MergedKey(pub(super) &'static str);

pub trait Merge: Default {
    const KEY: MergedKey;

    /// Reads what [`write`](Self::write) has stored, also in an earlier version. Anything else is recovered or ignored.
    fn read(text: &str) -> Self;

    /// `None` if it is too long to be stored.
    fn write(&self) -> Option<String>;

    /// Takes what another tab has stored. Each change is stored at once, so that tab has seen those of this one.
    fn merge(&mut self, stored: Self);

    /// The storage has taken the value.
    fn note_stored(&mut self) {}
}

/// The page's copy of a value. It can be changed only after it has taken the changes of other tabs.
#[derive(Default)]
pub struct Merged<T> {
    value: T,
    /// What follows the key, if the value is that of one of several people.
    owner: String,
    /// What the storage had when this page last read or wrote it.
    seen: Option<String>,
    /// Whose value it is. After they have left, it is no longer stored.
    student: Student,
}

impl<T> Deref for Merged<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

impl<T: Merge> Merged<T> {
    pub fn stored() -> Self {
        Self::stored_for("")
    }

    /// The value of the person with this id, apart from those of all others.
    pub fn stored_for(owner: &str) -> Self {
        let mut merged = Self { owner: owner.into(), student: Student::present(), ..Self::default() };
        merged.refresh();
        merged
    }

    fn key(&self) -> String {
        if self.owner.is_empty() { T::KEY.0.into() } else { format!("{} {}", T::KEY.0, self.owner) }
    }

    /// Takes what other tabs have stored.
    pub fn refresh(&mut self) {
        let stored = get(Storage::Local, &self.key());
        if stored == self.seen {
            return;
        }
        match &stored {
            Some(text) => self.value.merge(T::read(text)),
            // The user has deleted it, so this tab must not bring it back.
            None => self.value = T::default(),
        }
        self.seen = stored;
    }

    /// `change` returns whether it has changed something that must be stored.
    pub fn change(&mut self, change: impl FnOnce(&mut T) -> bool) {
        self.refresh();
        if !change(&mut self.value) || self.student.has_left() {
            return;
        }
        let Some(text) = self.value.write() else { return };
        if set(Storage::Local, &self.key(), Some(&text)) {
            self.seen = Some(text);
            self.value.note_stored();
        } else {
            note_unstored_work();
        }
    }
}
