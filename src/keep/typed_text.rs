//! The text in an editor, and the user's earlier texts. One button brings those back in turn.
//!
//! The tab stores its own text, so a reload shows it. The person's storage has the text that was changed last in any tab, for
//! the next visit, and the earlier texts. If a tab finds the text of another one there, it makes this an earlier text.

use std::borrow::Cow;

use recraft_sim::codec_of_record;

use super::{OfTab, Storage, get, note_unstored_work, set, those_that_fit};

/// Separates the earlier texts in the storage. A keyboard does not type it.
const BETWEEN: &str = "\u{1e}";
const WORD_BYTES: usize = 10;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TextKey(pub(super) Cow<'static, str>);

impl TextKey {
    pub(super) const fn named(key: &'static str) -> Self {
        Self(Cow::Borrowed(key))
    }

    /// Everything that is stored under this key. The text that the user has worked on last comes last.
    pub fn all_texts(&self) -> Vec<String> {
        let Shared { latest, earlier } = Shared::read(self);
        let of_tab = self.in_tab().value::<Shown>().map(|shown| shown.text);
        earlier.into_iter().rev().chain(latest).chain(of_tab).filter(|text| !text.trim().is_empty()).collect()
    }

    pub fn forget(&self) {
        set(Storage::Local, &self.0, None);
        set(Storage::Local, &self.of_earlier(), None);
        self.in_tab().forget();
    }

    fn of_earlier(&self) -> String {
        format!("{}-before", self.0)
    }

    fn in_tab(&self) -> OfTab {
        OfTab(self.0.clone())
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Shown {
    text: String,
    /// Whether the user has written it, and would miss it.
    is_own: bool,
}

codec_of_record!(Shown { text, is_own });

impl Shown {
    fn is_work(&self) -> bool {
        self.is_own && !self.text.trim().is_empty()
    }
}

/// What the person's storage has.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Shared {
    latest: Option<String>,
    earlier: Vec<String>,
}

impl Shared {
    fn read(key: &TextKey) -> Self {
        let earlier = get(Storage::Local, &key.of_earlier());
        let earlier = earlier.iter().flat_map(|texts| texts.split(BETWEEN)).map(str::to_owned).collect();
        Self { latest: get(Storage::Local, &key.0), earlier }
    }

    fn has(&self, text: &String) -> bool {
        self.latest.as_ref() == Some(text) || self.earlier.contains(text)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TypedText {
    key: TextKey,
    /// What the editor has before anybody types.
    blank: String,
    shown: Shown,
    /// The first one comes back next.
    earlier: Vec<String>,
    /// What the person's storage had when this page last read or wrote it.
    seen: Shared,
}

impl TypedText {
    /// The text of this tab, or else the latest one of the person, or else `blank`.
    pub fn open(key: TextKey, blank: String) -> Self {
        let shown = key.in_tab().value().unwrap_or_else(|| {
            let text = get(Storage::Local, &key.0).unwrap_or_else(|| blank.clone());
            Shown { is_own: text != blank, text }
        });
        let mut typed = Self { key, blank, shown, ..Self::default() };
        typed.refresh();
        typed
    }

    pub fn as_str(&self) -> &str {
        &self.shown.text
    }

    /// Whether the user has written the present text.
    pub const fn is_own(&self) -> bool {
        self.shown.is_own
    }

    /// The user's other texts, in the order in which they come back.
    pub fn earlier(&self) -> impl Iterator<Item = &String> {
        self.earlier.iter().filter(|text| **text != self.shown.text)
    }

    pub fn has_earlier(&self) -> bool {
        self.earlier().next().is_some()
    }

    /// Takes the texts of other tabs as earlier ones.
    pub fn refresh(&mut self) {
        let stored = Shared::read(&self.key);
        if stored == self.seen {
            return;
        }
        let mut earlier = stored.earlier.clone();
        if let Some(latest) = &stored.latest
            && *latest != self.shown.text
            && *latest != self.blank
            && !earlier.contains(latest)
        {
            earlier.insert(0, latest.clone());
        }
        // The storage had no room for these.
        earlier.extend(self.earlier.drain(..).filter(|text| !self.seen.has(text) && !stored.has(text)));
        self.earlier = earlier;
        self.seen = stored;
    }

    /// The user has changed the text. If this removes most of it at once, the old one can be brought back.
    pub fn set(&mut self, text: String) {
        self.refresh();
        // A field also reports the text that the page has put there. That does not make it the user's.
        if text == self.shown.text {
            return self.store();
        }
        if self.shown.is_own {
            // Another tab can have put it there. The new text takes its place.
            self.earlier.retain(|earlier| *earlier != self.shown.text);
            if types_over(&self.shown.text, &text) {
                self.earlier.insert(0, self.shown.text.clone());
            }
        }
        self.shown = Shown { is_own: text != self.blank, text };
        self.store();
    }

    /// Shows a text that the page can make again. This is not stored, so the user's own text is there after a reload.
    pub fn show(&mut self, text: String) {
        self.refresh();
        if text == self.shown.text {
            return;
        }
        let before = std::mem::replace(&mut self.shown, Shown { text, is_own: false });
        if before.is_work() {
            self.earlier.retain(|earlier| *earlier != before.text);
            self.earlier.insert(0, before.text);
        }
    }

    /// Puts a text there that the user has asked for. Their own one can be brought back.
    pub fn replace(&mut self, text: String) {
        self.show(text);
        self.store();
    }

    /// Takes the next earlier text. If the user has written the present one, it comes back last.
    pub fn bring_back(&mut self) {
        self.refresh();
        let Some(next) = self.earlier().next().cloned() else { return };
        let before = std::mem::replace(&mut self.shown, Shown { text: next, is_own: true });
        self.earlier.retain(|earlier| *earlier != self.shown.text);
        if before.is_work() && !self.earlier.contains(&before.text) {
            self.earlier.push(before.text);
        }
        self.store();
    }

    fn store(&mut self) {
        self.key.in_tab().set_value(&self.shown);
        let earlier = those_that_fit(&self.earlier).join(BETWEEN);
        let earlier = if self.earlier.is_empty() { None } else { Some(earlier.as_str()) };
        let latest = if self.shown.text == self.blank { None } else { Some(self.as_str()) };
        // The latest text of another tab must be among the earlier ones before this one takes its place.
        if self.earlier == self.seen.earlier || set(Storage::Local, &self.key.of_earlier(), earlier) {
            set(Storage::Local, &self.key.0, latest);
        }
        self.seen = Shared::read(&self.key);
        if self.shown.is_work() && !self.seen.has(&self.shown.text) {
            note_unstored_work();
        }
    }
}

/// Whether one change has removed most of a text, and more than a word.
pub fn types_over(old: &str, new: &str) -> bool {
    let same_start = old.bytes().zip(new.bytes()).take_while(|(old, new)| old == new).count();
    let same_end = old.bytes().rev().zip(new.bytes().rev()).take_while(|(old, new)| old == new).count();
    let removed = old.len().saturating_sub(same_start + same_end);
    removed > WORD_BYTES && removed > old.len() / 2
}
