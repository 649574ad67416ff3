//! Undo and Redo. They go through one [`UndoStack`] of everything that the user has done: in the Sandbox, a lesson, a task or a figure.

mod words;

use recraft_history::BranchId;
use recraft_history::undo::{Change, Direction, RunChange, Snapshot, UndoStack};
use recraft_i18n::t;
use recraft_sim::command::Command;

use super::branches::branches;
use super::notes::NoteEdit;
use super::pins::words::edit_error;
use super::replays::Purpose;
use super::{Action, Session, YouStep};

#[derive(Default)]
pub(crate) struct Undo {
    pub(super) stack: UndoStack,
    /// The run before the present action, if that can give commands. An edit records itself.
    pub(super) before_commands: Option<Snapshot>,
    /// What the user is doing to a note. More of the same joins the latest change.
    pub(super) note_edit: Option<NoteEdit>,
    /// Whether the commands of the present action replace those of the latest change, and so become a part of it.
    pub(super) replaces_latest: bool,
    /// How many of the latest edits in a row are small moves of a pin.
    pub(super) small_moves: u32,
    /// What takes the latest action back, if the report says what it has done.
    pub(super) reversal: Option<Direction>,
    /// How often Undo or Redo has changed a note.
    pub(super) restored_notes: u32,
}

impl Session {
    pub(super) fn undo(&mut self) {
        if self.is_editing() {
            self.stop_replay();
        } else if self.undo.stack.next(Direction::Undo).is_some() {
            self.begin_step(Direction::Undo);
        } else {
            self.complaint = Some(t!("There is nothing to undo.").into());
        }
    }

    pub(super) fn redo(&mut self) {
        if self.undo.stack.next(Direction::Redo).is_some() {
            self.begin_step(Direction::Redo);
        } else {
            self.complaint = Some(t!("There is nothing to redo.").into());
        }
    }

    fn begin_step(&mut self, direction: Direction) {
        match self.undo.stack.revise(direction, &self.history) {
            Ok(Some(revision)) => {
                self.playback.pause();
                self.end_replay();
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
        self.undo.small_moves = 0;
        self.undo.reversal =
            Some(if direction == Direction::Undo { Direction::Redo } else { Direction::Undo });
    }

    /// Lets Undo take back the edits and commands that came with the run, unless the stack knows them already. The commands of a
    /// scenario, a link or the start of a task stay.
    pub(super) fn infer_undo(&mut self) {
        if self.undo.stack.is_empty() && !self.has_lesson() {
            let fixed = self.task_begins().map_or(self.origin.commands, |begins| begins.given);
            self.undo.stack = UndoStack::infer(&self.history, fixed);
        }
    }

    /// Makes all commands so far a part of the start of the run. Call this when the lab has given them, and not the user.
    pub fn take_as_start(&mut self) {
        self.origin.commands = self.history.branch().commands().count();
        self.undo = Undo::default();
    }

    /// What Undo would take back, in words.
    pub fn undoable(&self) -> Option<String> {
        if let Some(what) = self.unfinished_edit() {
            return Some(words::run_change(what, self.names()));
        }
        Some(words::change(self.undo.stack.next(Direction::Undo)?, self.names()))
    }

    /// What Redo would bring back, in words.
    pub fn redoable(&self) -> Option<String> {
        Some(words::change(self.undo.stack.next(Direction::Redo)?, self.names()))
    }

    /// Whether Undo or Redo takes back what the [report](Self::report) says.
    pub const fn reversal(&self) -> Option<Direction> {
        self.undo.reversal
    }

    /// Says what is gone, and offers to bring it back.
    pub(super) fn report_deletion(&mut self, report: String) {
        self.report = Some(report);
        self.undo.reversal = Some(Direction::Undo);
    }

    /// It changes when a field with the text of a note becomes outdated.
    pub const fn restored_notes(&self) -> u32 {
        self.undo.restored_notes
    }

    /// Notes how the run is before an action, if Undo takes its commands back.
    pub(super) fn prepare_record(&mut self, action: &Action) {
        let is_recorded = match action {
            // A move in a lesson is an attempt, which its card takes back.
            Action::Move(_) => self.has_task(),
            Action::You(step) => matches!(step, YouStep::Answer(_) | YouStep::Other),
            _ => action.gives_commands(),
        };
        if is_recorded {
            self.undo.before_commands = Some(self.history.snapshot());
        }
    }

    /// Records all commands of the present action as one change.
    pub(super) fn record_commands(&mut self) {
        let replaces_latest = std::mem::take(&mut self.undo.replaces_latest);
        let Some(before) = self.undo.before_commands.take() else { return };
        if before.is_of(&self.history) {
            return;
        }
        let mut what = change_of_commands(before.given_since(&self.history));
        if what == RunChange::Edit
            && let Some(command) = before.first_left_out(&self.history)
        {
            what = RunChange::Removal(command.clone());
        }
        self.undo.stack.record_run(what, &before, &self.history, replaces_latest);
    }

    /// Whether Undo would take back this command.
    pub(super) fn is_latest_change(&self, command: &Command) -> bool {
        let latest = self.undo.stack.next(Direction::Undo);
        matches!(latest, Some(Change::Run { what: RunChange::Command(latest), .. }) if latest == command)
    }

    pub(super) fn rename_branch(&mut self, id: BranchId, name: &str) {
        // The field begins with the name that the lab has made up.
        if self.name_of_branch(id) == name {
            return;
        }
        self.undo.stack.rename(&mut self.history, id, name);
    }

    pub(super) fn delete_branch(&mut self, id: BranchId) {
        let name = self.name_of_branch(id);
        if self.undo.stack.delete(&mut self.history, id, name.clone()) {
            self.report_deletion(t!("The branch “{name}” is deleted.", name));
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
