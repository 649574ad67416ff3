//! One stack for everything that a user does to a run: commands, edits, notes, and renamed or deleted branches.
//!
//! A [`Change`] does not depend on the branches that exist now. It has its own copy of each branch that it needs, as plain data
//! (`versions`). So Undo still works when this branch has been deleted, and after a reload. A missing branch is played again
//! (`restore`).
//!
//! Undo deletes no run that the user has made. The undone version stays in the list of branches.

mod change;
mod restore;
mod versions;

use recraft_sim::codec::{Codec, Reader, Unreadable};
use recraft_sim::order::Order;

use crate::edit::EditError;
use crate::{BranchId, History, Moment, Note, Revision, SavedBranch};
pub use change::{Change, RunChange};
use restore::Links;
use versions::{VersionId, Versions};

/// How many changes can be undone.
pub const UNDO_MAX: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Undo,
    Redo,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UndoStack {
    /// The oldest one first.
    changes: Vec<Change>,
    /// How many of them are in effect. Redo brings the others back.
    done: usize,
    versions: Versions,
}

/// The open branch and the cursor, before or after a change.
#[derive(Clone, Debug)]
pub struct Snapshot {
    branch: SavedBranch,
    cursor: Moment,
}

impl History {
    #[must_use]
    pub fn snapshot(&self) -> Snapshot {
        Snapshot { branch: self.branch().save(), cursor: self.moment() }
    }
}

impl Snapshot {
    #[must_use]
    pub const fn cursor(&self) -> Moment {
        self.cursor
    }

    /// Whether this history has the same branch open, with the same commands and pins.
    #[must_use]
    pub fn is_of(&self, history: &History) -> bool {
        self.branch.id == history.branch().id() && self.branch.has_run_of(history.branch())
    }
}

impl UndoStack {
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.changes.is_empty()
    }

    /// The change that Undo would reverse, or that Redo would bring back.
    #[must_use]
    pub fn next(&self, direction: Direction) -> Option<&Change> {
        match direction {
            Direction::Undo => self.changes.get(self.done.checked_sub(1)?),
            Direction::Redo => self.changes.get(self.done),
        }
    }

    /// Begins to reverse or repeat the [next](Self::next) change. `None` if it does not concern the history.
    ///
    /// # Errors
    /// If a branch must return, but there are too many.
    pub fn revise(&self, direction: Direction, history: &History) -> Result<Option<Revision>, EditError> {
        let is_undo = direction == Direction::Undo;
        let version = |id: VersionId| self.versions.get(id);
        let revision = match self.next(direction) {
            None | Some(Change::Note { .. }) => return Ok(None),
            Some(Change::Run { before, after, moments, .. }) => {
                let moment = moments.map(|(earlier, later)| if is_undo { earlier } else { later });
                history.open_version(&version(if is_undo { *before } else { *after }), moment)?
            }
            Some(Change::Rename { before, after }) => {
                history.rename_version(&version(if is_undo { *before } else { *after }))?
            }
            Some(Change::Deletion { branch, links, cursor, .. }) if is_undo => {
                history.restore_deleted(&version(*branch), links, *cursor)?
            }
            Some(Change::Deletion { branch, opened, .. }) => {
                history.delete_again(version(*branch).id, &version(*opened))?
            }
        };
        Ok(Some(revision))
    }

    /// Notes that the next change has been reversed or repeated, and does this to the notes.
    pub fn step(&mut self, direction: Direction, notes: &mut Vec<Note>) {
        let Some(change) = self.next(direction) else { return };
        if let Change::Note { before, after } = change {
            let (old, new) = if direction == Direction::Undo { (after, before) } else { (before, after) };
            notes.retain(|note| old.iter().chain(new).all(|other| other.id != note.id));
            notes.extend(new.clone());
            notes.order_by_key(|note| (note.at_us, note.id));
        }
        match direction {
            Direction::Undo => self.done -= 1,
            Direction::Redo => self.done += 1,
        }
    }

    /// Records a command or an edit. `continues` makes it a part of the latest change, if that was the same kind of edit.
    pub fn record_run(&mut self, what: RunChange, before: &Snapshot, history: &History, continues: bool) {
        let mut change = self.run_change(what, before, &history.snapshot());
        if continues
            && self.done == self.changes.len()
            && let Some(Change::Run { what: earlier, before: first, .. }) = self.changes.last()
            && let Change::Run { what, before, .. } = &mut change
            && std::mem::discriminant(earlier) == std::mem::discriminant(what)
        {
            *before = *first;
            self.done -= 1;
        }
        self.push(change);
    }

    /// Records a change from before this stack began, which [`History::undo`] has just reversed. So Redo can bring it back.
    pub fn record_reversed(&mut self, what: RunChange, history: &History, after: &Snapshot) {
        let change = self.run_change(what, &history.snapshot(), after);
        self.changes.insert(self.done, change);
    }

    fn run_change(&mut self, what: RunChange, before: &Snapshot, after: &Snapshot) -> Change {
        // After an edit, the cursor stays, so that the user sees what differs.
        let SavedBranch { id, edits, commands, .. } = &after.branch;
        let is_edit = *id != before.branch.id && edits.before.is_some() && commands.0.len() <= edits.commands;
        Change::Run {
            what,
            before: self.versions.add(&before.branch),
            after: self.versions.add(&after.branch),
            moments: if is_edit { None } else { Some((before.cursor, after.cursor)) },
        }
    }

    /// Records that a note has been added, changed or removed. `continues` makes it a part of the latest change, which must be of
    /// this note. Returns whether the stack now ends with a change of this note.
    pub fn record_note(&mut self, mut before: Option<Note>, after: Option<Note>, continues: bool) -> bool {
        if continues
            && let Some(Change::Note { before: first, after: latest }) = self.next(Direction::Undo)
            && *latest == before
        {
            before = first.clone();
            self.done -= 1;
            self.changes.truncate(self.done);
        }
        if before == after {
            return false;
        }
        self.push(Change::Note { before, after });
        true
    }

    /// Renames a branch, and records that.
    pub fn rename(&mut self, history: &mut History, id: BranchId, name: &str) {
        let Some(before) = history.get(id).map(crate::Branch::save) else { return };
        history.rename(id, name);
        let Some(after) = history.get(id).map(crate::Branch::save) else { return };
        if before != after {
            let (before, after) = (self.versions.add(&before), self.versions.add(&after));
            self.push(Change::Rename { before, after });
        }
    }

    /// Deletes a branch, and records that. `name` is what the user knows it by. Returns whether it could be deleted.
    pub fn delete(&mut self, history: &mut History, id: BranchId, name: String) -> bool {
        let Some(saved) = history.get(id).map(crate::Branch::save) else { return false };
        let cursor = if history.branch().id() == id { Some(history.moment()) } else { None };
        let mut links: Vec<Links> = history.branches().map(Links::of).collect();
        if !history.remove(id) {
            return false;
        }
        links.retain(|old| history.get(old.id).is_some_and(|branch| Links::of(branch) != *old));
        let branch = self.versions.add(&saved);
        let opened = self.versions.add(&history.branch().save());
        self.push(Change::Deletion { name, branch, links, cursor, opened });
        true
    }

    /// Keeps a restored history from giving the id of a deleted branch to a new one.
    pub fn reserve_ids(&self, history: &mut History) {
        history.named = history.named.max(self.versions.highest_branch().0);
    }

    fn push(&mut self, change: Change) {
        self.changes.truncate(self.done);
        self.changes.push(change);
        let too_many = self.changes.len().saturating_sub(UNDO_MAX);
        self.changes.drain(..too_many);
        self.done = self.changes.len();
        self.versions.drop_unused(self.changes.iter_mut().flat_map(Change::versions_mut).collect());
    }
}

impl Codec for UndoStack {
    fn write(&self, out: &mut Vec<u8>) {
        self.changes.write(out);
        self.done.write(out);
        self.versions.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut stack =
            Self { changes: Codec::read(from)?, done: Codec::read(from)?, versions: Codec::read(from)? };
        let has_versions =
            stack.changes.iter_mut().flat_map(Change::versions_mut).all(|id| stack.versions.has(*id));
        if has_versions && stack.done <= stack.changes.len() { Ok(stack) } else { Err(Unreadable::Number) }
    }
}
