//! Undo and Redo without a stack: they follow the commands of the run, and the links between its branches.

use recraft_explain::words::outside::command_words;
use recraft_history::Moment;
use recraft_i18n::t;
use recraft_sim::command::Command;

use crate::Session;
use crate::pins::companions::is_followed_by_companion;

impl Session {
    pub(super) fn undo_command(&mut self) {
        let undoes_edit = self.history.undoes_edit();
        if !undoes_edit && self.undoes_from_head() {
            self.history.seek(self.history.branch().head());
        }
        let begins = self.task_begins().unwrap_or(Moment { at_us: 0, given: 0 });
        let to = self.history.undo_to().filter(|to| *to >= begins);
        if !undoes_edit && (to.is_none() || self.on_script()) {
            // A lesson is a story that the reader does not change.
            self.go(to, || t!("There is nothing to undo.").into());
        } else {
            self.playback.pause();
            let mut done = self.history.undo();
            while done == Ok(true) && !undoes_edit && !self.history.undoes_edit() && self.is_within_step() {
                done = self.history.undo();
            }
            self.explain(done.map(drop));
        }
    }

    pub(super) fn redo_command(&mut self) {
        self.playback.pause();
        let mut done = self.history.redo();
        while done == Ok(true) && self.is_within_step() {
            done = self.history.redo();
        }
        match done {
            Ok(false) => self.complaint = Some(t!("There is nothing to redo.").into()),
            done => self.explain(done.map(drop)),
        }
    }

    fn is_within_step(&self) -> bool {
        let Some(last) = self.history.last_command() else { return false };
        self.has_pins() && is_followed_by_companion(last, self.history.commands_to_redo())
    }

    /// With pins, Undo takes the latest command back, also from the past. Otherwise, the pins after the cursor would vanish.
    pub(super) fn undoes_from_head(&self) -> bool {
        self.has_pins() && !self.on_script() && self.history.next_command().is_some()
    }

    pub(super) fn undoable_command(&self) -> Option<String> {
        if self.history.undoes_edit() {
            return Some(t!("the last edit").into());
        }
        Some(command_words(self.command_to_undo()?, self.names()))
    }

    pub(super) fn command_to_undo(&self) -> Option<&Command> {
        let branch = self.history.branch();
        let moment = if self.undoes_from_head() { branch.head() } else { self.history.moment() };
        let last = branch.commands().nth(moment.given.checked_sub(1)?)?;
        Some(&last.command)
    }

    pub(super) fn redoable_command(&self) -> Option<String> {
        if self.history.redoes_edit() {
            return Some(t!("the last edit").into());
        }
        let next = self.history.redone()?;
        if self.hidden_from_us().is_some_and(|hidden_us| next.at_us >= hidden_us) {
            return None;
        }
        Some(command_words(&next.command, self.names()))
    }
}
