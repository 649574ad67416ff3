//! How an edited branch refers to the version before it, which the lanes show as Before.

use recraft_sim::codec::{Codec, Reader, Unreadable};

use super::{EditError, PendingEdit};
use crate::{Branch, BranchId, History};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct EditLinks {
    /// The branch before the latest edit. A branch inherits it from its parent.
    pub before: Option<BranchId>,
    /// How many commands the run had right after that edit.
    pub commands: usize,
}

/// Links and stored runs have a third field, which no longer means anything.
impl Codec for EditLinks {
    fn write(&self, out: &mut Vec<u8>) {
        self.before.write(out);
        self.commands.write(out);
        None::<BranchId>.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let links = Self { before: Codec::read(from)?, commands: Codec::read(from)? };
        Option::<BranchId>::read(from)?;
        Ok(links)
    }
}

impl EditLinks {
    /// Without the link to a missing branch, whose id a new branch could get.
    pub(crate) fn among(mut self, exists: impl Fn(BranchId) -> bool) -> Self {
        self.before.take_if(|id| !exists(*id));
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
        if self.is_just_edited() {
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

    /// Whether an edit has started the present branch, and no command has followed.
    fn is_just_edited(&self) -> bool {
        let branch = self.branch();
        branch.edits.before.is_some() && branch.commands.len() <= branch.edits.commands
    }

    /// Like [`Self::branch_off_with`], but joins the edit with the one that has just been made. So many small moves leave one branch.
    pub(crate) fn amend_with(&mut self, pending: PendingEdit) -> Result<(), EditError> {
        let can_join = self.is_just_edited() && self.branch().name.is_none();
        let replaced = self.branch().id;
        self.branch_off_with(pending)?;
        if can_join && let Some(before) = self.get(replaced).and_then(|branch| branch.edits.before) {
            self.branches[self.current].edits.before = Some(before);
            self.remove(replaced);
        }
        Ok(())
    }
}
