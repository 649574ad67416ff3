//! Undo and redo of edits. Each edit is a branch, so they only open another branch.

use recraft_sim::codec_of_record;

use super::{EditError, PendingEdit};
use crate::{Branch, BranchId, History};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct EditLinks {
    /// The branch before the latest edit. A branch inherits it from its parent.
    pub before: Option<BranchId>,
    /// How many commands the run had right after that edit. Undo takes further commands back first.
    pub commands: usize,
    /// The edit that undo has taken back to come here.
    pub undone: Option<BranchId>,
}

codec_of_record!(EditLinks { before, commands, undone });

impl EditLinks {
    /// Without the links to missing branches, whose ids a new branch could get.
    pub(crate) fn among(mut self, exists: impl Fn(BranchId) -> bool) -> Self {
        self.before.take_if(|id| !exists(*id));
        self.undone.take_if(|id| !exists(*id));
        self
    }
}

impl Branch {
    /// Whether this branch or one that it came from was made by an edit.
    pub fn is_edited(&self) -> bool {
        !self.pins.is_empty()
    }

    /// The time of the last command, or of a later pin that is hollow or off.
    pub fn last_pin_us(&self) -> Option<u64> {
        let idle = self.pins.list.iter().rfind(|pin| pin.given.is_none()).map(|pin| pin.at_us);
        self.commands().next_back().map(|last| last.at_us).max(idle)
    }
}

impl History {
    /// The run before the edit, or before the command in the past, that started this branch. After a further command, there is
    /// none: the runs would differ in more than one thing.
    pub fn before(&self) -> Option<&Branch> {
        let branch = self.branch();
        if self.undoes_edit() {
            return self.get(branch.edits.before?);
        }
        let fork = branch.fork.as_ref()?;
        if branch.edits.before == Some(fork.parent) {
            return None;
        }
        let last = branch.commands().next_back()?;
        if fork.with.is_some() && last.at_us == fork.at.at_us { self.get(fork.parent) } else { None }
    }

    /// How far the present branch, or any version of it before an edit, has been played.
    pub fn furthest_us(&self) -> u64 {
        let versions = std::iter::successors(Some(self.branch()), |branch| self.get(branch.edits.before?));
        // The links in a damaged code can form a circle.
        versions.take(self.branches.len()).fold(0, |us, branch| us.max(branch.head.at_us))
    }

    /// Whether undo would take an edit back, and not a command.
    pub fn undoes_edit(&self) -> bool {
        let branch = self.branch();
        branch.edits.before.is_some() && branch.commands.len() <= branch.edits.commands
    }

    pub fn redoes_edit(&self) -> bool {
        self.branch().edits.undone.is_some()
    }

    /// Like [`Self::branch_off_with`], but joins the edit with the one that has just been made. So many small moves leave one branch.
    pub(crate) fn amend_with(&mut self, pending: PendingEdit) -> Result<(), EditError> {
        let can_join = self.undoes_edit() && self.branch().name.is_none();
        let replaced = self.branch().id;
        self.branch_off_with(pending)?;
        if can_join && let Some(before) = self.get(replaced).and_then(|branch| branch.edits.before) {
            self.branches[self.current].edits.before = Some(before);
            self.remove(replaced);
        }
        Ok(())
    }

    pub(crate) fn undo_edit(&mut self) -> bool {
        let edited = self.branch().id;
        if !self.undoes_edit() {
            return false;
        }
        if let Some(before) = self.branch().edits.before {
            self.switch(before);
            self.branches[self.current].edits.undone = Some(edited);
        }
        true
    }

    pub(crate) fn redo_edit(&mut self) -> bool {
        let Some(edited) = self.branches[self.current].edits.undone.take() else { return false };
        if !self.switch(edited) {
            return false;
        }
        // The next redo can only bring a command back from the moment at which undo has left it.
        if self.branch().undone > 0 {
            self.seek(self.branch().head);
        }
        true
    }
}
