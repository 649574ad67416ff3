//! Chooses and changes lectures. No change loses a text: it is made in a copy, or what it removes can be put back.

use recraft_i18n::t;

use crate::keep::{self, types_over};
use crate::msg::Dialog;
use crate::page::Page;

use super::list::{Lecture, LectureItem};
use super::origin::Origin;
use super::saved::{self, LectureId, RemovedItem};
use super::{Lectures, chooser, view};

/// A removal that Undo takes back.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Removal {
    /// The item that was removed last from this lecture.
    Item(LectureId),
    Lecture(LectureId),
}

impl Lectures {
    /// Reads the user's lectures when they are first needed, and later takes the changes of other tabs.
    pub(super) fn load(&mut self) {
        if std::mem::replace(&mut self.is_loaded, true) {
            self.saved.refresh();
        } else {
            self.saved = saved::load();
            self.chosen = keep::CHOSEN_LECTURE.value();
        }
    }

    /// The user's own lecture that this tab works on. The key M adds to it.
    pub(super) fn chosen_id(&self) -> LectureId {
        match self.chosen {
            Some(id) if !self.saved.is_removed(id) => id,
            _ => self.saved.latest(),
        }
    }

    fn choose(&mut self, id: LectureId) {
        self.chosen = Some(id);
        keep::CHOSEN_LECTURE.set_value(&id);
    }

    /// `None` unless the open lecture is the user's own.
    pub(super) const fn own_id(&self) -> Option<LectureId> {
        if let Some(Origin::Own(id)) = self.origin { Some(id) } else { None }
    }

    /// `None` if this browser does not have the lecture.
    pub fn own_text(&mut self, id: LectureId) -> Option<String> {
        self.load();
        self.saved.get(id).map(|lecture| lecture.text.clone())
    }

    /// Opens a lecture. This changes none.
    pub fn open(&mut self, origin: Origin, text: String, page: &mut Page) {
        if self.origin.as_ref() != Some(&origin) {
            self.end(page);
            self.typed_over.clear();
        }
        self.origin = Some(origin);
        self.show_text(text, page);
    }

    pub(super) fn open_own(&mut self, id: LectureId, page: &mut Page) {
        let text = self.own_text(id).unwrap_or_default();
        self.open(Origin::Own(id), text, page);
    }

    pub(super) fn choose_and_open(&mut self, id: LectureId, page: &mut Page) {
        self.open_own(id, page);
        self.choose(id);
    }

    pub(super) fn open_file(&mut self, text: &str, page: &mut Page) {
        if let Err(why) = Lecture::read(text) {
            return self.say(why, page);
        }
        self.load();
        saved::change(&mut self.saved, |saved| _ = saved.add(text));
        self.choose_and_open(self.saved.latest(), page);
        self.shows_text = false;
        page.places.open(Some(Dialog::Lecture));
        if text.contains(char::REPLACEMENT_CHARACTER) {
            self.say(
                t!("Some letters of this file cannot be read. Save it as UTF-8, and open it again.").into(),
                page,
            );
        }
    }

    /// Shows the latest text of the open lecture: after a change in another tab, or in the language of a library that has loaded.
    pub fn refresh(&mut self, page: &mut Page) {
        if self.is_loaded {
            self.saved.refresh();
        }
        let latest = match &self.origin {
            Some(Origin::Own(id)) => self.saved.get(*id).map(|lecture| lecture.text.clone()),
            Some(Origin::Ready(name)) => super::ready_text(name, page),
            Some(Origin::Link(_)) | None => None,
        };
        if let Some(text) = latest
            && text != self.text
        {
            self.removals.clear();
            self.show_text(text, page);
        }
    }

    /// Saves a new text of the open lecture. It becomes a copy if that lecture is not the user's own, or if another tab has
    /// changed it meanwhile.
    fn save_text(&mut self, text: String, page: &mut Page) -> LectureId {
        self.load();
        match self.own_id() {
            Some(id) if self.saved.text(id) == self.text && !self.saved.is_removed(id) => {
                self.save_as(id, text, page)
            }
            _ => self.save_copy(text, page),
        }
    }

    pub(super) fn save_copy(&mut self, text: String, page: &mut Page) -> LectureId {
        let title = self.title();
        let note = if self.own_id().is_some_and(|id| self.saved.get(id).is_none()) {
            t!("You are now editing a new lecture, because “{title}” was removed in another tab.", title)
        } else {
            t!("You are now editing a new lecture. “{title}” has not changed.", title)
        };
        self.say(note, page);
        self.save_as(self.saved.unused_id(), text, page)
    }

    fn save_as(&mut self, id: LectureId, text: String, page: &mut Page) -> LectureId {
        saved::change(&mut self.saved, |saved| saved.set_text(id, &text));
        self.choose(id);
        self.origin = Some(Origin::Own(id));
        self.show_text(text, page);
        self.store_position(page);
        id
    }

    pub(super) fn type_text(&mut self, text: String, page: &mut Page) {
        // A field also reports the text that the page has put there.
        if text == self.text {
            return;
        }
        if self.undo_replacement(&text, page) {
            return;
        }
        let is_placeholder = self.items() == [LectureItem::of_heading(t!("A heading"))];
        if types_over(&self.text, &text) && !is_placeholder {
            if let Some(original) = self.own_id() {
                self.typed_over.push(original);
            }
            self.save_copy(text, page);
        } else {
            self.save_text(text, page);
        }
    }

    /// Returns to a lecture that was typed over if this is its text again, so that its bookmarks show the next changes. The copy
    /// stays unless it is empty. Returns whether the original is open now.
    fn undo_replacement(&mut self, text: &str, page: &mut Page) -> bool {
        self.load();
        let has_text = |id: &&LectureId| self.saved.get(**id).is_some_and(|lecture| lecture.text == text);
        let Some(&original) = self.typed_over.iter().find(has_text) else { return false };
        self.note = None;
        if let Some(copy) = self.own_id() {
            saved::change(&mut self.saved, |saved| saved.delete_if_empty(copy));
        }
        self.save_as(original, text.into(), page);
        true
    }

    /// Changes the items of the open lecture. `None` if the result would exceed a limit.
    pub(super) fn change_items(
        &mut self,
        page: &mut Page,
        change: impl FnOnce(&mut Vec<LectureItem>),
    ) -> Option<LectureId> {
        match changed(&self.text, change) {
            Ok(lecture) => Some(self.save_text(lecture.text(), page)),
            Err(why) => {
                self.say(why, page);
                None
            }
        }
    }

    /// Whether slides from the stage go into the open lecture, or else into the chosen one. Outside the dialog, they never go
    /// into a lecture that the user only views.
    pub(super) fn collects_in_open_lecture(&self, page: &Page) -> bool {
        let presents_own = self.presentation.is_some() && self.own_id().is_some();
        page.places.dialog == Some(Dialog::Lecture) || presents_own
    }

    /// Like [`Self::change_items`], for the lecture that collects slides from the stage.
    pub(super) fn change_collected(
        &mut self,
        page: &mut Page,
        change: impl FnOnce(&mut Vec<LectureItem>),
    ) -> Option<Lecture> {
        self.load();
        self.refresh(page);
        if self.collects_in_open_lecture(page) {
            self.change_items(page, change)?;
            return Some(self.lecture.clone());
        }
        let id = self.chosen_id();
        match changed(self.saved.text(id), change) {
            Ok(lecture) => {
                saved::change(&mut self.saved, |saved| saved.set_text(id, &lecture.text()));
                self.choose(id);
                if self.presentation.is_none() {
                    self.open_own(id, page);
                }
                Some(lecture)
            }
            Err(why) => {
                self.say(why, page);
                None
            }
        }
    }

    pub(super) fn move_item(&mut self, from: usize, to: usize, page: &mut Page) {
        if from.max(to) >= self.items().len() {
            return;
        }
        self.change_items(page, |items| {
            let item = items.remove(from);
            items.insert(to, item);
        });
        // The focus goes with the item, so that the next press moves it on.
        page.places.focus(view::mover_id(to, to < from));
    }

    pub(super) fn remove_item(&mut self, index: usize, page: &mut Page) {
        let Some(item) = self.items().get(index) else { return };
        let title = self.formatting.title(index, item);
        let source = item.source.clone();
        let Some(id) = self.change_items(page, |items| _ = items.remove(index)) else { return };
        self.change_saved(id, |lecture| lecture.removed_items.push(RemovedItem { index, title, source }));
        self.removals.push(Removal::Item(id));
        page.places.focus(view::PUT_BACK);
    }

    pub(super) fn remove_lecture(&mut self, page: &mut Page) {
        let Some(id) = self.own_id() else { return };
        self.change_saved(id, |lecture| lecture.is_removed = true);
        self.removals.push(Removal::Lecture(id));
        self.choose_and_open(self.chosen_id(), page);
        page.places.focus(view::PUT_BACK);
    }

    /// What was removed from the open lecture, the latest one last.
    pub(super) fn removed_items(&self) -> &[RemovedItem] {
        self.own_id().and_then(|id| self.saved.get(id)).map_or(&[], |lecture| &lecture.removed_items)
    }

    /// Takes back the last removal since the dialog opened.
    pub fn undo(&mut self, page: &mut Page) {
        match self.removals.pop() {
            Some(Removal::Lecture(id)) => return self.restore_lecture(id, page),
            Some(Removal::Item(id)) => self.open_own(id, page),
            None => return,
        }
        if let Some(last) = self.removed_items().len().checked_sub(1) {
            self.restore_item(last, page);
        }
    }

    /// `nth` is an index into [`Self::removed_items`].
    pub(super) fn restore_item(&mut self, nth: usize, page: &mut Page) {
        let Some(removed) = self.removed_items().get(nth).cloned() else { return };
        let index = removed.index.min(self.items().len());
        let restored = Lecture::read(&removed.source).unwrap_or_default().items;
        let Some(id) = self.change_items(page, |items| _ = items.splice(index..index, restored)) else {
            return;
        };
        self.change_saved(id, |lecture| {
            if lecture.removed_items.get(nth) == Some(&removed) {
                lecture.removed_items.remove(nth);
            }
        });
        page.places.focus(view::item_id(index));
    }

    pub(super) fn restore_lecture(&mut self, id: LectureId, page: &mut Page) {
        self.change_saved(id, |lecture| lecture.is_removed = false);
        self.choose_and_open(id, page);
        page.places.focus(chooser::OPEN);
    }

    pub(super) fn delete_removed(&mut self, page: &mut Page) {
        let id = self.own_id();
        saved::change(&mut self.saved, |saved| saved.delete_removed(id));
        self.asks_to_delete = false;
        self.removals.clear();
        page.places.focus(view::PRESENT);
    }

    fn change_saved(&mut self, id: LectureId, change: impl FnOnce(&mut saved::SavedLecture)) {
        saved::change(&mut self.saved, |saved| {
            if let Some(lecture) = saved.get_mut(id) {
                change(lecture);
            }
        });
    }
}

/// # Errors
/// Says which limit the lecture exceeds, before or after the change.
fn changed(text: &str, change: impl FnOnce(&mut Vec<LectureItem>)) -> Result<Lecture, String> {
    let mut lecture = Lecture::read(text)?;
    change(&mut lecture.items);
    Lecture::read(&lecture.text())
}
