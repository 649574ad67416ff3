//! The user's notes. They do not change the run, and Share turns them into captions.

use recraft_history::Note;
use recraft_words::t;

use super::Session;

const NOTES_MAX: usize = 50;
/// The longest note, in characters.
pub const NOTE_MAX: usize = 500;

impl Session {
    /// In order of time. A note is empty only while the user is writing it.
    pub fn notes(&self) -> &[Note] {
        &self.notes
    }

    pub fn note(&self, id: u32) -> Option<&Note> {
        self.notes.iter().find(|note| note.id == id)
    }

    /// The notes that say something.
    pub fn written_notes(&self) -> Vec<Note> {
        self.notes.iter().filter(|note| !note.text.trim().is_empty()).cloned().collect()
    }

    /// Adds an empty note at the cursor, and returns its id.
    pub fn add_note(&mut self) -> Result<u32, String> {
        if self.notes.len() >= NOTES_MAX {
            return Err(t!("A run can have at most {limit} notes. Remove one first.", limit = NOTES_MAX));
        }
        let id = self.notes.iter().map(|note| note.id + 1).max().unwrap_or(0);
        self.notes.push(Note { id, at_us: 0, text: String::new() });
        self.move_note(id, self.world().now_us());
        Ok(id)
    }

    pub fn write_note(&mut self, id: u32, text: String) {
        if let Some(note) = self.notes.iter_mut().find(|note| note.id == id) {
            note.text = text;
        }
    }

    pub fn move_note(&mut self, id: u32, at_us: u64) {
        if let Some(note) = self.notes.iter_mut().find(|note| note.id == id) {
            note.at_us = at_us;
        }
        self.notes.sort_by_key(|note| (note.at_us, note.id));
    }

    pub fn remove_note(&mut self, id: u32) {
        self.removed_note = self.written_notes().into_iter().find(|note| note.id == id).zip(self.version());
        self.notes.retain(|note| note.id != id);
    }

    pub fn can_restore_note(&self) -> bool {
        self.removed_note.as_ref().is_some_and(|(_, version)| Some(*version) == self.version())
    }

    pub(super) fn restore_note(&mut self) {
        if let Some((note, _)) = self.removed_note.take()
            && let Ok(id) = self.add_note()
        {
            self.write_note(id, note.text);
            self.move_note(id, note.at_us);
        }
    }

    /// Removes the empty notes, except the one whose card is open.
    pub fn drop_empty_notes(&mut self, open: Option<u32>) {
        self.notes.retain(|note| Some(note.id) == open || !note.text.trim().is_empty());
    }
}

/// The notice that offers to restore a note.
pub fn note_removed() -> &'static str {
    t!("The note is removed.")
}
