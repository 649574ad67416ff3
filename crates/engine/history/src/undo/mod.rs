//! One stack for everything that a user does to a run: commands, edits, notes, and renamed or deleted branches.
//!
//! A [`Change`] does not depend on the branches that exist now. It has its own copy of each branch that it needs, as plain data
//! (`versions`). So Undo still works when this branch has been deleted, and after a reload. A missing branch is played again
//! (`restore`).
//!
//! Undo returns to the moment just before a command or an edit, and Redo to the one just after it. So both show what the user saw.
//! Undo deletes no run that the user has made. The undone version stays in the list of branches.
//!
//! A run can arrive with changes but without a stack, for example in a link. It then gets one from its branches (`infer`).

mod change;
mod infer;
mod restore;
mod versions;

use recraft_sim::codec::{Codec, Reader, Unreadable};
use recraft_sim::command::Command;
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
    /// The commands that the history has carried out since then, at the cursor.
    pub fn given_since<'a>(&self, history: &'a History) -> impl Iterator<Item = &'a Command> + use<'a> {
        let given = history.branch().commands().take(history.moment().given);
        given.skip(self.shared_with(history).min(self.cursor.given)).map(|timed| &timed.command)
    }

    /// The first command that the history no longer has.
    #[must_use]
    pub fn first_left_out(&self, history: &History) -> Option<&Command> {
        self.branch.commands.0.get(self.shared_with(history)).map(|timed| &timed.command)
    }

    /// How many of the first commands the history still has.
    fn shared_with(&self, history: &History) -> usize {
        let both = self.branch.commands.0.iter().zip(history.branch().commands());
        both.take_while(|(earlier, present)| earlier == present).count()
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

    /// Whether the user has made any of the changes, and they have not all come with the run.
    #[must_use]
    pub fn has_own_change(&self) -> bool {
        self.changes.iter().any(|change| !matches!(change, Change::Run { what: RunChange::Inferred(_), .. }))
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
            Some(Change::Deletion { branch, opened, cursor, .. }) => {
                history.delete_again(&version(*branch), &version(*opened), *cursor)?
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
            notes.order_by_key(Note::order);
        }
        match direction {
            Direction::Undo => self.done -= 1,
            Direction::Redo => self.done += 1,
        }
    }

    /// Records a command or an edit. `continues` makes it a part of the latest change, if that was the same kind of edit.
    pub fn record_run(&mut self, what: RunChange, before: &Snapshot, history: &History, continues: bool) {
        let mut first = (self.versions.add(&before.branch), before.cursor);
        if continues
            && self.done == self.changes.len()
            && let Some(Change::Run { what: earlier, before, moments: Some((cursor, _)), .. }) =
                self.changes.last()
            && std::mem::discriminant(earlier) == std::mem::discriminant(&what)
        {
            first = (*before, *cursor);
            self.done -= 1;
        }
        let (before, cursor) = first;
        let after = self.versions.add(&history.branch().save());
        self.push(Change::Run { what, before, after, moments: Some((cursor, history.moment())) });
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
