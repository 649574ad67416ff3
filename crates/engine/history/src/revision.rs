//! A change of a history that takes a replay: an edit, or the return of an earlier version of a branch.
//!
//! The work is done on a copy and in slices. So a page stays usable, and can give an unfinished change up.

use crate::edit::{Edit, EditError, PendingEdit, Pin};
use crate::{BranchId, History, MarkKinds, Moment, StopReason};

pub struct Revision {
    history: History,
    /// First, this edit is replayed up to the last pin.
    edit: Option<PendingEdit>,
    amends: bool,
    /// Then the open branch of the copy is played up to this time.
    until_us: u64,
    /// At last, the cursor goes to this branch, if it is another one.
    other_branch: Option<BranchId>,
    cursor: Moment,
    /// How much simulated time had to be played at first.
    total_us: u64,
}

impl History {
    /// Begins what [`Self::edit`] does. `amends` joins the edit with the one that has started this branch. The cursor stays, or
    /// goes to `cursor_us`.
    ///
    /// # Errors
    /// Says why the edit is not possible.
    pub fn revise(&self, edit: &Edit, amends: bool, cursor_us: Option<u64>) -> Result<Revision, EditError> {
        let edit = self.begin_edit(edit)?;
        let now = self.moment();
        let cursor = match (cursor_us, &edit) {
            (Some(us), _) => Moment::after(us),
            (None, Some(edit)) => edit.moment_like(now),
            (None, None) => now,
        };
        let until_us = now.at_us.max(cursor.at_us);
        let mut revision = Revision {
            history: self.clone(),
            edit,
            amends,
            until_us,
            other_branch: None,
            cursor,
            total_us: 0,
        };
        revision.total_us = revision.left_us();
        Ok(revision)
    }
}

impl Revision {
    /// Plays the open branch of a history up to a time, and then puts the cursor at a moment of any branch.
    pub(crate) fn playing(history: History, until_us: u64, branch: BranchId, cursor: Moment) -> Self {
        let total_us = until_us.saturating_sub(history.branch().head.at_us);
        Self { history, edit: None, amends: false, until_us, other_branch: Some(branch), cursor, total_us }
    }

    /// Plays about this many steps. Returns whether nothing is left to play.
    ///
    /// # Errors
    /// Says why the edit is not possible.
    pub fn go_on(&mut self, mut steps: u64) -> Result<bool, EditError> {
        if let Some(edit) = &mut self.edit
            && !edit.resolution.go_on(&mut steps)?
        {
            return Ok(false);
        }
        match self.edit.take() {
            Some(edit) if self.amends => self.history.amend_with(edit)?,
            Some(edit) => _ = self.history.branch_off_with(edit)?,
            None => {}
        }
        let head = self.history.branch().head;
        if head.at_us >= self.until_us {
            return Ok(true);
        }
        self.history.seek(head);
        Ok(self.history.play(self.until_us, steps.max(1), MarkKinds::NONE) != StopReason::Interrupted)
    }

    /// The pins as the edit wants them, until its replay has tried all of them.
    #[must_use]
    pub fn wanted_pins(&self) -> Option<&[Pin]> {
        Some(self.edit.as_ref()?.resolution.wanted())
    }

    #[must_use]
    pub fn percent(&self) -> u64 {
        self.total_us.saturating_sub(self.left_us()) * 100 / self.total_us.max(1)
    }

    /// How much simulated time is still to be played.
    fn left_us(&self) -> u64 {
        match &self.edit {
            Some(edit) => edit.resolution.left_us() + self.until_us.saturating_sub(edit.fork_at.at_us),
            None => self.until_us.saturating_sub(self.history.branch().head.at_us),
        }
    }

    /// The changed history. Call this when [`Self::go_on`] has nothing left to play.
    #[must_use]
    pub fn finish(self) -> History {
        let mut history = self.history;
        // In a full history, a branch that has returned can end before its fork.
        let played = &mut history.branches[history.current];
        if let Some(fork) = &mut played.fork {
            fork.at = fork.at.min(played.head);
        }
        let branch = self.other_branch.unwrap_or(played.id);
        history.open_at(branch, self.cursor);
        history
    }
}
