//! A stack for a run that has arrived without one: in a link that compares two branches, as a stored attempt at a task, or from
//! the storage of an earlier release.

use super::{Change, RunChange, UNDO_MAX, UndoStack};
use crate::{BRANCHES_MAX, History, Moment, SavedBranch};

impl UndoStack {
    /// The edits and commands that have led to the present branch. The first `fixed` commands are not the user's, so they stay.
    #[must_use]
    pub fn infer(history: &History, fixed: usize) -> Self {
        let mut stack = Self::default();
        let mut version = history.branch().save();
        let mut after = stack.versions.add(&version);
        let mut edits = 0;
        while stack.changes.len() < UNDO_MAX {
            let (what, moments) = if let Some(edited) = version.before_edit(history) {
                // The links in a damaged code can form a circle.
                edits += 1;
                if edits > BRANCHES_MAX {
                    break;
                }
                version = edited;
                (RunChange::Inferred(None), None)
            } else if version.ends_with_own_command(fixed)
                && let Some(last) = version.commands.0.pop()
            {
                version.head_us = last.at_us;
                let moment = Moment { at_us: last.at_us, given: version.commands.0.len() };
                (
                    RunChange::Inferred(Some(last.command)),
                    Some((moment, Moment { given: moment.given + 1, ..moment })),
                )
            } else {
                break;
            };
            let before = stack.versions.add(&version);
            stack.changes.push(Change::Run { what, before, after, moments });
            after = before;
        }
        if stack.changes.is_empty() {
            return Self::default();
        }
        stack.changes.reverse();
        stack.done = stack.changes.len();
        stack
    }
}

impl SavedBranch {
    /// The version before the edit that has made this one, unless a command has followed.
    fn before_edit(&self, history: &History) -> Option<Self> {
        if self.commands.0.len() > self.edits.commands {
            return None;
        }
        Some(history.get(self.edits.before?)?.save())
    }

    /// Whether the last command comes after the fixed ones, and can go without an edit.
    fn ends_with_own_command(&self, fixed: usize) -> bool {
        let in_pins = self.pins.list.iter().filter(|pin| pin.given.is_some()).count();
        self.commands.0.len() > fixed.max(in_pins)
    }
}
