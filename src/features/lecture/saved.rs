//! The user's own lectures, with everything that was removed from them. All tabs share them.

use recraft_i18n::t;
use recraft_sim::{codec, codec_of_record};

use crate::browser;
use crate::keep::{self, Merge, Merged, MergedKey};

use super::list::Lecture;

/// Identifies a lecture, whatever its title. It is random, so that its URL does not open another lecture in another browser.
pub type LectureId = u64;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedLecture {
    pub id: LectureId,
    /// Its first heading. It can be empty.
    pub title: String,
    pub text: String,
    pub is_removed: bool,
    /// The latest one is the last.
    pub removed_items: Vec<RemovedItem>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemovedItem {
    pub index: usize,
    pub title: String,
    pub source: String,
}

#[derive(Clone, Default)]
struct Collection {
    lectures: Vec<SavedLecture>,
    /// The lecture that was changed last. A new tab continues with it.
    latest: LectureId,
}

impl Collection {
    /// Makes one lecture from the text in a collection that cannot be decoded. Otherwise the next change would overwrite this text.
    fn recovered(stored: &str) -> Self {
        // Each character stands for one byte, unless it is damaged.
        let bytes: Vec<u8> = stored.chars().map(|sign| u8::try_from(sign).unwrap_or(b'?')).collect();
        let is_binary =
            |sign: char| (sign.is_control() && sign != '\t') || sign == char::REPLACEMENT_CHARACTER;
        let readable = String::from_utf8_lossy(&bytes).replace(is_binary, "\n");
        if readable.trim().is_empty() {
            return Self::default();
        }
        let title = t!("Recovered text");
        let advice = t!(
            "Your saved lectures could not be read. Their text follows. Copy what you need into a new lecture."
        );
        let text = format!("# {title}\n\n{advice}\n\n{readable}");
        let lecture = SavedLecture { title: title.into(), text, ..SavedLecture::default() };
        Self { latest: lecture.id, lectures: vec![lecture] }
    }
}

/// The changes that the person's storage has refused.
#[derive(Default)]
struct UnstoredChanges {
    changed: Vec<SavedLecture>,
    /// The stored versions of these lectures. They show whether another tab has changed them, too.
    originals: Vec<SavedLecture>,
}

codec_of_record!(UnstoredChanges { changed, originals });
codec_of_record!(SavedLecture { id, title, text, is_removed, removed_items });
codec_of_record!(RemovedItem { index, title, source });
codec_of_record!(Collection { lectures, latest });

#[derive(Default)]
pub struct SavedLectures {
    current: Collection,
    /// What the storage has. It differs only while the storage is full or blocked.
    stored: Vec<SavedLecture>,
}

impl Merge for SavedLectures {
    const KEY: MergedKey = keep::LECTURES;

    fn read(text: &str) -> Self {
        let decoded = keep::bytes_of(text).and_then(|bytes| codec::read_own(&bytes).ok());
        let current = decoded.unwrap_or_else(|| Collection::recovered(text));
        Self { stored: current.lectures.clone(), current }
    }

    fn write(&self) -> Option<String> {
        Some(keep::text_of(codec::write(&self.current)))
    }

    fn merge(&mut self, stored: Self) {
        let changes = self.unstored_changes();
        *self = stored;
        self.apply(changes);
    }

    fn note_stored(&mut self) {
        self.stored.clone_from(&self.current.lectures);
    }
}

impl SavedLectures {
    /// All lectures, the oldest first. This includes the removed ones.
    pub fn all(&self) -> &[SavedLecture] {
        &self.current.lectures
    }

    pub fn listed(&self) -> impl Iterator<Item = &SavedLecture> {
        self.all().iter().filter(|lecture| !lecture.is_removed)
    }

    /// `None` also if it is removed.
    pub fn get(&self, id: LectureId) -> Option<&SavedLecture> {
        self.listed().find(|lecture| lecture.id == id)
    }

    pub fn get_mut(&mut self, id: LectureId) -> Option<&mut SavedLecture> {
        self.current.lectures.iter_mut().find(|lecture| lecture.id == id)
    }

    /// A new lecture is not saved until it has a text, so an unknown one is empty.
    pub fn text(&self, id: LectureId) -> &str {
        self.get(id).map_or("", |lecture| &lecture.text)
    }

    pub fn is_removed(&self, id: LectureId) -> bool {
        self.all().iter().any(|lecture| lecture.id == id && lecture.is_removed)
    }

    /// The lecture that was changed last, or a new one.
    pub fn latest(&self) -> LectureId {
        match self.get(self.current.latest).or_else(|| self.listed().last()) {
            Some(lecture) => lecture.id,
            None => self.unused_id(),
        }
    }

    pub fn unused_id(&self) -> LectureId {
        let mut id = browser::fresh_seed();
        while self.all().iter().any(|lecture| lecture.id == id) {
            id += 1;
        }
        id
    }

    pub fn unstored(&self) -> impl Iterator<Item = &SavedLecture> {
        self.all().iter().filter(|lecture| !self.stored.contains(lecture))
    }

    fn unstored_changes(&self) -> UnstoredChanges {
        UnstoredChanges {
            changed: self.unstored().cloned().collect(),
            originals: self.stored.iter().filter(|stored| !self.all().contains(stored)).cloned().collect(),
        }
    }

    /// Makes these changes again. If another tab has changed the same lecture, both versions stay.
    fn apply(&mut self, changes: UnstoredChanges) {
        for lecture in changes.changed {
            match self.get_mut(lecture.id) {
                None => self.current.lectures.push(lecture),
                Some(stored) if changes.originals.contains(stored) => *stored = lecture,
                Some(_) => _ = self.add(&lecture.text),
            }
        }
    }

    /// Puts the changes that the person's storage has refused into that of the tab. Returns whether all changes will survive a reload.
    pub fn store_in_tab(&self) -> bool {
        let changes = self.unstored_changes();
        keep::UNSTORED_LECTURES.set_value(&changes);
        changes.changed.is_empty() || keep::UNSTORED_LECTURES.text().is_some()
    }

    /// Adds a lecture, unless one has the same text.
    pub fn add(&mut self, text: &str) -> LectureId {
        let same = self.listed().find(|lecture| lecture.text == text);
        let id = same.map_or_else(|| self.unused_id(), |lecture| lecture.id);
        self.set_text(id, text);
        id
    }

    pub fn set_text(&mut self, id: LectureId, text: &str) {
        if self.get_mut(id).is_none() {
            self.current.lectures.push(SavedLecture { id, ..SavedLecture::default() });
        }
        self.current.latest = id;
        let Some(saved) = self.get_mut(id) else { return };
        saved.text = text.into();
        if let Ok(lecture) = Lecture::read(text) {
            saved.title = lecture.heading().unwrap_or_default().into();
        }
    }

    pub fn delete_if_empty(&mut self, id: LectureId) {
        let is_empty =
            |lecture: &SavedLecture| lecture.text.trim().is_empty() && lecture.removed_items.is_empty();
        self.current.lectures.retain(|lecture| lecture.id != id || !is_empty(lecture));
    }

    /// Deletes the removed lectures, and the removed items of this lecture.
    pub fn delete_removed(&mut self, id: Option<LectureId>) {
        self.current.lectures.retain(|lecture| !lecture.is_removed);
        if let Some(lecture) = id.and_then(|id| self.get_mut(id)) {
            lecture.removed_items.clear();
        }
    }
}

/// Reads the lectures. Adds those of earlier releases, and those that this tab could not store before a reload.
pub fn load() -> Merged<SavedLectures> {
    let mut saved = Merged::<SavedLectures>::stored();
    let earlier = keep::LECTURE_TEXT.all_texts();
    let unstored: UnstoredChanges = keep::UNSTORED_LECTURES.value().unwrap_or_default();
    if earlier.is_empty() && unstored.changed.is_empty() {
        return saved;
    }
    change(&mut saved, |saved| {
        saved.apply(unstored);
        for text in &earlier {
            saved.add(text);
        }
    });
    if saved.unstored().next().is_none() {
        keep::LECTURE_TEXT.forget();
    }
    saved
}

/// Makes a change and stores it. What the person's storage refuses goes into that of the tab.
pub fn change(saved: &mut Merged<SavedLectures>, change: impl FnOnce(&mut SavedLectures)) {
    saved.change(|saved| {
        change(saved);
        true
    });
    saved.store_in_tab();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_texts_of_a_damaged_collection_survive_the_next_change() {
        let texts = ["# Elección\n\n- 选举", "# Logs\n?lesson=05-repairing-logs"];
        let mut saved = SavedLectures::default();
        for text in texts {
            saved.add(text);
        }
        let mut damaged = saved.write().unwrap();
        damaged.pop();
        damaged.insert(0, '€');
        let mut saved = SavedLectures::read(&damaged);
        saved.add("# New");
        let saved = SavedLectures::read(&saved.write().unwrap());
        let recovered = &saved.all()[0];
        assert_eq!(recovered.title, "Recovered text");
        assert!(texts.iter().all(|text| recovered.text.contains(text)), "{}", recovered.text);
        assert_eq!(SavedLectures::read("").all(), []);
    }
}
