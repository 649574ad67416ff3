//! Undo and Redo. In the Sandbox, they go through one [`UndoStack`] of everything that the user has done. A lesson, a task or an
//! embedded lab has only commands, which the branches themselves can take back (`commands`).

mod commands;
mod words;

use recraft_history::undo::{Change, Direction, RunChange, Snapshot, UndoStack};
use recraft_history::{BranchId, Fork};
use recraft_i18n::t;
use recraft_sim::command::Command;

use super::Session;
use super::branches::branches;
use super::notes::NoteEdit;
use super::pins::words::edit_error;
use super::replays::Purpose;

#[derive(Default)]
pub(crate) struct Undo {
    pub(super) stack: UndoStack,
    /// The run before the present action, if that can give commands. An edit records itself.
    pub(super) before_commands: Option<Snapshot>,
    /// What the user is doing to a note. More of the same joins the latest change.
    pub(super) note_edit: Option<NoteEdit>,
    /// Whether the latest action has deleted a branch. This can be undone outside the Sandbox, too.
    pub(super) follows_deletion: bool,
    /// How often Undo or Redo has changed a note.
    pub(super) restored_notes: u32,
}

impl Session {
    /// Whether this is the Sandbox, where the stack records everything.
    pub fn has_undo_stack(&self) -> bool {
        self.allows_pins() && !self.has_task()
    }

    fn uses_stack(&self, direction: Direction) -> bool {
        self.has_undo_stack() || (self.undo.follows_deletion && direction == Direction::Undo)
    }

    pub(super) fn undo(&mut self) {
        if !self.uses_stack(Direction::Undo) {
            self.undo_command();
        } else if self.is_editing() {
            self.stop_replay();
        } else if self.undo.stack.next(Direction::Undo).is_some() {
            self.begin_step(Direction::Undo);
        } else {
            self.undo_unrecorded();
        }
    }

    pub(super) fn redo(&mut self) {
        if self.uses_stack(Direction::Redo) && self.undo.stack.next(Direction::Redo).is_some() {
            self.begin_step(Direction::Redo);
        } else if !self.uses_stack(Direction::Redo) || self.has_unrecorded_redo() {
            self.redo_command();
        } else {
            self.complaint = Some(t!("There is nothing to redo.").into());
        }
    }

    fn begin_step(&mut self, direction: Direction) {
        match self.undo.stack.revise(direction, &self.history) {
            Ok(Some(revision)) => {
                self.playback.pause();
                self.begin_replay(revision, Purpose::Step(direction));
            }
            Ok(None) => {
                self.undo.restored_notes += 1;
                self.finish_step(direction);
            }
            Err(error) => self.complaint = Some(edit_error(error)),
        }
    }

    /// The history is as Undo or Redo leaves it. This does the rest, and says what has happened.
    pub(super) fn finish_step(&mut self, direction: Direction) {
        let action = self.undo.stack.next(direction).map(|change| words::change(change, self.names()));
        self.report = action.map(|action| words::report(direction, &action));
        self.undo.stack.step(direction, &mut self.notes);
        self.undo.note_edit = None;
        self.undo.follows_deletion = false;
    }

    /// The latest change from before the stack began: in a link, in a lesson that is closed now, or in the storage of an earlier
    /// release. The commands with which the run was opened are not the user's, so they stay.
    fn unrecorded_change(&self) -> Option<RunChange> {
        if self.history.undoes_edit() {
            Some(RunChange::Edit)
        } else if self.has_own_command() {
            self.command_to_undo().cloned().map(RunChange::Command)
        } else {
            None
        }
    }

    /// Whether the run has more commands than at first, or one that has replaced the rest of a script.
    fn has_own_command(&self) -> bool {
        let branch = self.history.branch();
        let mut forks = std::iter::successors(branch.fork(), |fork| self.history.get(fork.parent)?.fork());
        let has_its_command = |fork: &Fork| {
            let command = branch.commands().nth(fork.at.given).map(|timed| &timed.command);
            command.is_some() && command == fork.with.as_ref()
        };
        branch.commands().count() > self.origin.commands || forks.any(has_its_command)
    }

    fn undo_unrecorded(&mut self) {
        let Some(what) = self.unrecorded_change() else {
            self.complaint = Some(t!("There is nothing to undo.").into());
            return;
        };
        if matches!(what, RunChange::Command(_)) && self.undoes_from_head() {
            self.history.seek(self.history.branch().head());
        }
        let after = self.history.snapshot();
        self.undo_command();
        if !after.is_of(&self.history) {
            self.report = Some(words::report(Direction::Undo, &words::run_change(&what, self.names())));
            self.undo.stack.record_reversed(what, &self.history, &after);
        }
    }

    fn has_unrecorded_redo(&self) -> bool {
        let has_taken_back = self.history.next_command().is_none() && self.history.redone().is_some();
        self.undo.stack.is_empty() && (self.history.redoes_edit() || has_taken_back)
    }

    /// What Undo would take back, in words.
    pub fn undoable(&self) -> Option<String> {
        if !self.uses_stack(Direction::Undo) {
            return self.undoable_command();
        }
        if let Some(what) = self.unfinished_edit() {
            return Some(words::run_change(what, self.names()));
        }
        match self.undo.stack.next(Direction::Undo) {
            Some(change) => Some(words::change(change, self.names())),
            None => Some(words::run_change(&self.unrecorded_change()?, self.names())),
        }
    }

    /// What Redo would bring back, in words.
    pub fn redoable(&self) -> Option<String> {
        if !self.uses_stack(Direction::Redo) || self.has_unrecorded_redo() {
            return self.redoable_command();
        }
        Some(words::change(self.undo.stack.next(Direction::Redo)?, self.names()))
    }

    /// Says what is gone, if Undo would bring a note or a branch back.
    pub fn latest_deletion(&self) -> Option<String> {
        if !self.uses_stack(Direction::Undo) {
            return None;
        }
        match self.undo.stack.next(Direction::Undo)? {
            Change::Note { after: None, .. } => Some(t!("The note is removed.").into()),
            Change::Deletion { name, .. } => Some(t!("The branch “{name}” is deleted.", name)),
            Change::Note { .. } | Change::Run { .. } | Change::Rename { .. } => None,
        }
    }

    /// It changes when a field with the text of a note becomes outdated.
    pub const fn restored_notes(&self) -> u32 {
        self.undo.restored_notes
    }

    /// Records all commands of the present action as one change.
    pub(super) fn record_commands(&mut self) {
        let Some(before) = self.undo.before_commands.take() else { return };
        if before.is_of(&self.history) {
            return;
        }
        let given = self.history.branch().commands().take(self.history.moment().given);
        let what = change_of_commands(given.skip(before.cursor().given).map(|timed| &timed.command));
        self.undo.stack.record_run(what, &before, &self.history, false);
    }

    pub(super) fn rename_branch(&mut self, id: BranchId, name: &str) {
        // The field begins with the name that the lab has made up.
        if self.name_of_branch(id) == name {
            return;
        }
        if self.has_undo_stack() {
            self.undo.stack.rename(&mut self.history, id, name);
        } else {
            self.history.rename(id, name);
        }
    }

    pub(super) fn delete_branch(&mut self, id: BranchId) {
        let name = self.name_of_branch(id);
        if self.undo.stack.delete(&mut self.history, id, name) {
            self.undo.follows_deletion = true;
            self.report = self.latest_deletion();
        } else {
            self.complaint = Some(t!("The last branch cannot be deleted.").into());
        }
    }

    fn name_of_branch(&self, id: BranchId) -> String {
        let item = branches(&self.history).into_iter().find(|item| item.id == id);
        item.map_or_default(|item| item.name)
    }
}

/// Names several commands after the one that the user has asked for. The others prepare it, or follow from it.
pub(super) fn change_of_commands<'a>(commands: impl Iterator<Item = &'a Command>) -> RunChange {
    let rank = |command: &&Command| match command {
        Command::ForceMembers { .. } => 0,
        Command::PlaceClients { .. } => 2,
        _ => 1,
    };
    commands.min_by_key(rank).cloned().map_or(RunChange::Edit, RunChange::Command)
}
