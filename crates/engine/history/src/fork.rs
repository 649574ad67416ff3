//! Creates, opens, renames and deletes branches.

use crate::edit::EditLinks;
use recraft_checks::shared_vec::SharedVec;
use recraft_sim::command::{Command, TimedCommand};

use super::branch::{Branch, BranchId, Fork};
use super::{History, Moment, NotDone};

pub const BRANCHES_MAX: usize = 32;

impl History {
    /// Starts a branch at the cursor, without the commands that came after it on the present branch, and
    /// opens it. Returns whether there were any such commands.
    ///
    /// # Errors
    /// If there are too many branches.
    pub fn leave_out(&mut self) -> Result<bool, NotDone> {
        if self.next_command().is_none() {
            return Ok(false);
        }
        self.fork(None)?;
        self.branches[self.current].edits = EditLinks::default();
        Ok(true)
    }

    /// Starts a branch at the cursor, and opens it. These commands are still to come in it, and no others.
    ///
    /// # Errors
    /// If there are too many branches.
    pub fn branch_off(&mut self, commands: &[TimedCommand]) -> Result<(), NotDone> {
        self.fork(commands.first().map(|first| first.command.clone()))?;
        let branch = &mut self.branches[self.current];
        branch.forget_future();
        for timed in commands {
            branch.commands.push(timed.clone());
        }
        Ok(())
    }

    /// Starts a branch at the cursor, and opens it.
    pub(super) fn fork(&mut self, with: Option<Command>) -> Result<(), NotDone> {
        self.make_room()?;
        let played_us = self.branch().head.at_us;
        let replaces_commands = with.is_some() && self.next_command().is_some();
        self.push_branch(with);
        if replaces_commands {
            self.branches[self.current].edits = EditLinks::default();
        }
        self.refit_later_pins(played_us);
        Ok(())
    }

    /// If there are too many branches, deletes the oldest one without a name, but never the first one.
    pub(super) fn make_room(&mut self) -> Result<(), NotDone> {
        if self.branches.len() >= BRANCHES_MAX {
            let now = self.branch().id;
            let can_go =
                |branch: &&Branch| branch.name.is_none() && branch.fork.is_some() && branch.id != now;
            let oldest = self.branches.iter().find(can_go).ok_or(NotDone::TooManyBranches)?.id;
            self.remove(oldest);
        }
        Ok(())
    }

    pub(super) fn push_branch(&mut self, with: Option<Command>) {
        let at = self.moment();
        let seq = self.world().last_seq();
        let happenings = self.cursor.happenings();
        let parent = self.branch();
        let mut commands = SharedVec::default();
        let shared = parent.commands.iter().take(at.given);
        let to_come = parent.commands.iter_from(parent.head.given.max(at.given));
        shared.chain(to_come).for_each(|timed| commands.push(timed.clone()));
        let branch = Branch {
            id: BranchId(self.named + 1),
            name: None,
            fork: Some(Fork {
                parent: parent.id,
                at,
                with,
                without: self.next_command().map(|timed| timed.command.clone()),
            }),
            is_from_undo: false,
            edits: parent.edits,
            commands,
            pins: parent.pins.clone(),
            known_pins: parent.known_pins.clone(),
            head: at,
            happenings: (happenings, happenings),
            noted_seq: seq,
            marks: parent.marks.until(at, seq),
            tracks: parent.tracks.until(self.world()),
            checkpoints: parent.checkpoints.until(at),
        };
        self.named += 1;
        self.branches.push(branch);
        self.current = self.branches.len() - 1;
        self.share_checkpoints();
    }

    /// Opens another branch at the same time, or at its head if it is shorter. Returns whether the branch
    /// exists.
    pub fn switch(&mut self, id: BranchId) -> bool {
        let Some(other) = self.get(id) else { return false };
        self.open_at(id, self.same_moment_in(other));
        true
    }

    /// If another branch shares the moment of the cursor, it is the same moment in both. Otherwise only the time can be the same.
    pub(crate) fn same_moment_in(&self, other: &Branch) -> Moment {
        let now = self.moment();
        if now <= common(self.branch(), other) { now } else { Moment::after(now.at_us) }
    }

    /// Opens a branch at a moment, or at its head if it is shorter.
    pub(crate) fn open_at(&mut self, id: BranchId, moment: Moment) {
        match self.place_of(id) {
            Some(place) if place != self.current => {
                self.current = place;
                self.go(self.branch().cursor_at(self.branch().nearest(moment)));
            }
            _ => self.seek(moment),
        }
    }

    /// Renames a branch. An empty name deletes the old name.
    pub fn rename(&mut self, id: BranchId, name: &str) {
        if let Some(place) = self.place_of(id) {
            self.branches[place].rename(name);
        }
    }

    /// Deletes a branch, and returns whether it did. Branches that started from it then start from its
    /// parent. If the cursor is on this branch, it moves to the parent first. The last branch cannot be
    /// deleted.
    pub fn remove(&mut self, id: BranchId) -> bool {
        if self.branches.len() < 2 {
            return false;
        }
        let Some(place) = self.place_of(id) else { return false };
        let fork = self.branches[place].fork.clone();
        let began = self.branches[place].happenings.0;
        if place == self.current {
            let parent = fork.as_ref().map(|fork| fork.parent).filter(|&parent| self.get(parent).is_some());
            let other = || self.branches.iter().map(Branch::id).find(|&other| other != id);
            if let Some(to) = parent.or_else(other) {
                self.switch(to);
            }
        }
        for branch in &mut self.branches {
            branch.edits = branch.edits.among(|other| other != id);
            if branch.fork.as_ref().is_some_and(|fork| fork.parent == id) {
                branch.fork = match (&fork, branch.fork.take()) {
                    (Some(up), Some(own)) => Some(Fork { parent: up.parent, at: own.at.min(up.at), ..own }),
                    _ => None,
                };
                branch.happenings.0 = branch.happenings.0.min(began); // It now owns the shared part.
                branch.is_from_undo = false;
            }
        }
        self.branches.remove(place);
        self.current -= usize::from(place < self.current);
        self.share_checkpoints();
        true
    }

    #[must_use]
    pub fn get(&self, id: BranchId) -> Option<&Branch> {
        self.branches.iter().find(|branch| branch.id == id)
    }

    pub(crate) fn place_of(&self, id: BranchId) -> Option<usize> {
        self.branches.iter().position(|branch| branch.id == id)
    }

    fn share_checkpoints(&mut self) {
        let branches = self.branches.len();
        for branch in &mut self.branches {
            branch.checkpoints.share_among(branches);
        }
    }
}

/// The last moment up to which two branches are the same.
fn common(one: &Branch, other: &Branch) -> Moment {
    let limit = one.head.given.min(other.head.given);
    let same = one.commands.iter().zip(other.commands.iter()).take(limit).take_while(|(a, b)| a == b).count();
    let next_us = |branch: &Branch| branch.done(same).map_or(branch.head.at_us, |next| next.at_us);
    Moment { at_us: next_us(one).min(next_us(other)), given: same }
}
