//! Brings a saved version of a branch back into a history.

use recraft_sim::codec::{Codec, Reader, Unreadable};
use recraft_sim::command::TimedCommand;
use recraft_sim::order::Order;

use crate::edit::{EditError, EditLinks};
use crate::{Branch, BranchId, Fork, History, Moment, Revision, SavedBranch};

/// How a branch refers to others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Links {
    pub(super) id: BranchId,
    fork: Option<Fork>,
    is_from_undo: bool,
    edits: EditLinks,
}

/// Stored stacks have any number above 0 for a branch that Undo has started.
impl Codec for Links {
    fn write(&self, out: &mut Vec<u8>) {
        self.id.write(out);
        self.fork.write(out);
        usize::from(self.is_from_undo).write(out);
        self.edits.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok(Self {
            id: Codec::read(from)?,
            fork: Codec::read(from)?,
            is_from_undo: usize::read(from)? > 0,
            edits: Codec::read(from)?,
        })
    }
}

impl Links {
    pub(super) fn of(branch: &Branch) -> Self {
        Self {
            id: branch.id,
            fork: branch.fork.clone(),
            is_from_undo: branch.is_from_undo,
            edits: branch.edits,
        }
    }
}

impl History {
    /// Opens a branch with the commands and pins of this version, at a moment or else at the time of the cursor.
    pub(super) fn open_version(
        &self,
        version: &SavedBranch,
        moment: Option<Moment>,
    ) -> Result<Revision, EditError> {
        let mut history = self.clone();
        let left = self.branch().id;
        let id = match (self.get(version.id), self.branch_with_run_of(version)) {
            (Some(_), Some(same)) => {
                history.open_at(same, moment.unwrap_or_else(|| self.moment()));
                same
            }
            (Some(own), None) if own.is_beginning_of(version) => history.extend_branch(version),
            (Some(own), None) => history.start_without_later_commands(version, own)?,
            (None, _) => history.put_back(version)?,
        };
        if id != left {
            history.remove_if_untouched(left);
        }
        let cursor = moment.unwrap_or_else(|| match self.get(id) {
            Some(branch) => self.same_moment_in(branch),
            None => Moment::after(self.moment().at_us),
        });
        Ok(Revision::playing(history, version.head_us.max(cursor.at_us), id, cursor))
    }

    /// Gives a branch the name of this version.
    pub(super) fn rename_version(&self, version: &SavedBranch) -> Result<Revision, EditError> {
        let mut history = self.clone();
        let mut until_us = 0;
        if self.get(version.id).is_none() {
            history.put_back(version)?;
            until_us = version.head_us;
        }
        history.rename(version.id, version.name.as_deref().unwrap_or_default());
        Ok(Revision::playing(history, until_us, self.branch().id, self.moment()))
    }

    /// `cursor` is the moment at which the branch was open, if it was.
    pub(super) fn restore_deleted(
        &self,
        version: &SavedBranch,
        links: &[Links],
        cursor: Option<Moment>,
    ) -> Result<Revision, EditError> {
        let mut history = self.clone();
        let mut until_us = 0;
        if self.get(version.id).is_none() {
            history.put_back(version)?;
            until_us = version.head_us;
        }
        for links in links {
            history.set_links(links);
        }
        Ok(match cursor {
            Some(cursor) => Revision::playing(history, until_us, version.id, cursor),
            None => Revision::playing(history, until_us, self.branch().id, self.moment()),
        })
    }

    /// `cursor` is the moment at which the branch was open, if it was.
    pub(super) fn delete_again(
        &self,
        deleted: &SavedBranch,
        opened: &SavedBranch,
        cursor: Option<Moment>,
    ) -> Result<Revision, EditError> {
        let mut history = self.clone();
        history.remove(deleted.id);
        history.open_version(opened, cursor.map(|cursor| opened.moment_like(cursor, deleted)))
    }

    /// The branch with the id of this version if it has the same run, or else any other one that has.
    fn branch_with_run_of(&self, version: &SavedBranch) -> Option<BranchId> {
        let mut candidates = self.get(version.id).into_iter().chain(self.branches());
        candidates.find(|branch| version.has_run_of(branch)).map(Branch::id)
    }

    /// Gives a branch that has returned as an earlier version the further commands of this one, and opens it.
    fn extend_branch(&mut self, version: &SavedBranch) -> BranchId {
        self.open_at(version.id, Moment::after(u64::MAX));
        let branch = &mut self.branches[self.current];
        branch.set_commands(version.commands.0.iter().cloned());
        branch.pins = version.pins.clone();
        self.play_to(self.moment().at_us);
        version.id
    }

    /// Starts a branch for an earlier version of `own`, which keeps its later commands. Returns its id.
    fn start_without_later_commands(
        &mut self,
        version: &SavedBranch,
        own: &Branch,
    ) -> Result<BranchId, EditError> {
        self.start_version(version)?;
        let at = version.same_until(own);
        let without = own.commands.get(at.given).map(|timed| timed.command.clone());
        let fork = Some(Fork { parent: own.id, at, with: None, without });
        let id = self.branch().id;
        self.set_links(&Links { id, fork, is_from_undo: true, edits: version.edits });
        Ok(id)
    }

    /// Starts a branch with the id and the name of this version, and opens it.
    fn put_back(&mut self, version: &SavedBranch) -> Result<BranchId, EditError> {
        self.start_version(version)?;
        let SavedBranch { id, is_from_undo, edits, .. } = *version;
        let branch = &mut self.branches[self.current];
        (branch.id, branch.name) = (id, version.name.clone());
        self.branches.order_by_key(Branch::id);
        self.current = self.place_of(id).unwrap_or(0);
        self.set_links(&Links { id, fork: version.fork.clone(), is_from_undo, edits });
        Ok(id)
    }

    fn start_version(&mut self, version: &SavedBranch) -> Result<(), EditError> {
        self.make_room().map_err(|_| EditError::TooManyBranches)?;
        self.start_saved_branch(version);
        // The head of a branch is after all commands of its time.
        self.play_to(self.moment().at_us);
        Ok(())
    }

    /// Sets those of the links that lead to a branch that exists.
    fn set_links(&mut self, links: &Links) {
        let Some(place) = self.place_of(links.id) else { return };
        let has_parent = links.fork.as_ref().is_some_and(|fork| self.get(fork.parent).is_some());
        let edits = links.edits.among(|id| self.get(id).is_some());
        let branch = &mut self.branches[place];
        branch.fork.clone_from(&links.fork);
        branch.is_from_undo = has_parent && links.is_from_undo;
        branch.edits = edits;
    }

    /// Deletes a branch that Undo has started, if the user has done nothing with it.
    fn remove_if_untouched(&mut self, id: BranchId) {
        let Some(branch) = self.get(id) else { return };
        let is_played = branch.fork.as_ref().is_none_or(|fork| fork.at != branch.head);
        let has_child = self.branches().any(|other| other.fork().is_some_and(|fork| fork.parent == id));
        if branch.is_from_undo && branch.name.is_none() && !is_played && !has_child {
            self.remove(id);
        }
    }
}

impl Branch {
    /// Whether this version has more commands, and all of them come after the head.
    fn is_beginning_of(&self, version: &SavedBranch) -> bool {
        self.commands.len() < version.commands.0.len() && self.head <= version.same_until(self)
    }
}

impl SavedBranch {
    /// Where the cursor arrives if it comes from a moment of another branch. [`History::switch`] does this for branches that exist.
    fn moment_like(&self, moment: Moment, other: &Self) -> Moment {
        let is_earlier = |timed: &&TimedCommand| timed.at_us < moment.at_us;
        let past = other.commands.0.get(..moment.given).unwrap_or_default();
        let is_shared = self.commands.0.starts_with(past)
            && self.commands.0.iter().take_while(is_earlier).count() <= past.len();
        let same = if is_shared { moment } else { Moment::after(moment.at_us) };
        same.min(Moment::after(self.head_us))
    }
}
