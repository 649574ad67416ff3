//! The user's notes. They do not change the run, and Share turns them into captions.

use recraft_history::undo::{Change, Direction};
use recraft_history::{Moment, Note};
use recraft_i18n::t;
use recraft_sim::order::Order;

use super::Session;

const NOTES_MAX: usize = 50;
/// The longest note, in characters.
pub const NOTE_MAX: usize = 500;

/// Typing and dragging come in many small changes, which Undo takes back together.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum NoteEdit {
    Text(u32),
    Time(u32),
}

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
        let mut note = Note { id, ..Note::default() };
        note.move_to(self.history.moment(), self.history.branch());
        self.notes.push(note);
        self.notes.order_by_key(Note::order);
        self.end_note_edit();
        Ok(id)
    }

    pub fn write_note(&mut self, id: u32, text: String) {
        let changed = self.note(id).map(|note| Note { text, ..note.clone() });
        self.replace_note(id, changed, Some(NoteEdit::Text(id)));
    }

    /// Puts a note after the commands that this time has now. If it returns to where the move began, it has its moment again.
    pub fn move_note(&mut self, id: u32, at_us: u64) {
        let Some(mut note) = self.note_before_move(id).cloned() else { return };
        if note.at_us != at_us {
            note.move_to(Moment::after(at_us), self.history.branch());
        }
        self.replace_note(id, Some(note), Some(NoteEdit::Time(id)));
    }

    fn note_before_move(&self, id: u32) -> Option<&Note> {
        if self.undo.note_edit == Some(NoteEdit::Time(id))
            && let Some(Change::Note { before: Some(before), .. }) = self.undo.stack.next(Direction::Undo)
            && before.id == id
        {
            return Some(before);
        }
        self.note(id)
    }

    pub fn remove_note(&mut self, id: u32) {
        let is_written = self.written_note(id).is_some();
        self.replace_note(id, None, None);
        if is_written {
            self.report_deletion(t!("The note is removed.").into());
        }
    }

    /// The next change of a note is one of its own for Undo.
    pub const fn end_note_edit(&mut self) {
        self.undo.note_edit = None;
    }

    fn written_note(&self, id: u32) -> Option<Note> {
        self.note(id).filter(|note| !note.text.trim().is_empty()).cloned()
    }

    fn replace_note(&mut self, id: u32, new: Option<Note>, edit: Option<NoteEdit>) {
        // Undo must find the changes in the order in which the user has made them.
        self.finish_replays();
        self.complaint = None;
        self.report = None;
        self.undo.reversal = None;
        let before = self.written_note(id);
        self.notes.retain(|note| note.id != id);
        self.notes.extend(new);
        self.notes.order_by_key(Note::order);
        let after = self.written_note(id);
        if before != after {
            let continues = edit.is_some() && self.undo.note_edit == edit;
            let is_recorded = self.undo.stack.record_note(before, after, continues);
            self.undo.note_edit = if is_recorded { edit } else { None };
        }
    }

    /// Removes the empty notes, except the one whose card is open.
    pub fn drop_empty_notes(&mut self, open: Option<u32>) {
        self.notes.retain(|note| Some(note.id) == open || !note.text.trim().is_empty());
    }
}
