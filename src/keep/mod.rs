//! The one way to keep things in the browser. `things.rs` lists them all.
//!
//! The kind of a thing says to whom it belongs, and what happens when two tabs have two versions of it:
//!
//! | Kind | Belongs to | Two versions |
//! | --- | --- | --- |
//! | [`OfTab`] | the tab: it outlasts a reload, and goes with the tab | never meet |
//! | [`LastWins`] | the person: all tabs share it, and it outlasts them | the later one counts |
//! | [`Merged`] | the person | become one, by the rule of its [`Merge`] |
//! | [`TypedText`] | the tab, and the person gets a copy | both stay: each tab shows its own, and can bring the other one back |
//! | [`RunKey`] | the person | both stay, as two runs |
//!
//! The storage can be full or forbidden. Then everything works until the next reload, and the page warns once.
//!
//! # Keep something across a reload
//!
//! Declare it with a suitable kind in `things.rs`, and add a test to `src/app/tests/keeping.rs`. If you change a
//! storage format, keep the old one readable: `crates/tools/e2e/tests/stories/earlier_storage.rs` opens data from
//! earlier releases.

mod merged;
mod of_tab;
mod persistence;
mod runs;
mod student;
#[cfg(test)]
mod test_storage;
#[cfg(test)]
mod tests;
mod things;
mod typed_text;

use std::cell::Cell;

#[cfg(not(test))]
use crate::browser::storage::{get, keys, persist, set};
#[cfg(test)]
use test_storage::{get, keys, persist, set};

use crate::browser::Listener;
use crate::browser::storage::{Storage, on_change};

pub use merged::{Merge, Merged, MergedKey};
pub use of_tab::{BesideVisits, OfTab, bytes_of, text_of};
pub use persistence::protect_work;
pub use runs::{RUN_CHARACTERS_MAX, RUNS_MAX, RunKey, run_keys, store_run};
pub use student::{Student, forget_student};
#[cfg(test)]
pub use test_storage::{make_full, make_local_full, requests_to_persist, use_tab};
pub use things::*;
pub use typed_text::{TextKey, TypedText, types_over};

/// Of a list of texts, the storage gets the latest ones up to this size, in bytes. Answers and runs need room there, too.
pub const TEXTS_MAX: usize = 400_000;

thread_local! {
    /// The storage is one for the whole page, and the editors that write to it cannot reach the page's notice.
    static HAS_UNSTORED_WORK: Cell<bool> = const { Cell::new(false) };
}

/// The browser has refused something other than a run, and a reload would lose it.
pub fn note_unstored_work() {
    HAS_UNSTORED_WORK.set(true);
}

pub fn has_unstored_work() -> bool {
    HAS_UNSTORED_WORK.get()
}

/// One small value of the person, such as a choice in a menu.
#[derive(Clone, Copy)]
pub struct LastWins(&'static str);

impl LastWins {
    pub fn get(self) -> Option<String> {
        get(Storage::Local, self.0)
    }

    pub fn set(self, value: Option<&str>) {
        set(Storage::Local, self.0, value);
    }
}

/// The first of these texts, and as many of the others as fit into [`TEXTS_MAX`].
pub fn those_that_fit<'a>(texts: impl IntoIterator<Item = &'a String>) -> Vec<&'a str> {
    let mut fitting = Vec::new();
    let mut bytes = 0;
    for text in texts {
        if fitting.is_empty() || bytes + text.len() < TEXTS_MAX {
            bytes += text.len();
            fitting.push(text.as_str());
        }
    }
    fitting
}

/// Calls `on_news` when another tab has changed a run or something that is [`Merged`], or has begun for the next [`Student`].
pub fn on_other_tab(on_news: impl Fn() + 'static) -> Option<Listener> {
    on_change(move |key| {
        if key.is_none_or(|key| {
            key == STUDENT_MARK.0
                || key == LECTURES.0
                || key.starts_with(RUNS)
                || MERGED_OF_STUDENT.iter().any(|merged| key.split(' ').next() == Some(merged.0))
        }) {
            on_news();
        }
    })
}

/// Deletes everything, so that a test begins with a new browser.
#[cfg(test)]
pub fn clear() {
    test_storage::clear();
}
