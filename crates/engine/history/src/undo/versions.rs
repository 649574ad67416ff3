//! Many versions of branches in little space. Each one has only the commands and pins in which it differs from the one before.

use recraft_sim::codec::{Codec, Reader, Unreadable};
use recraft_sim::codec_of_record;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::order::Order;

use crate::edit::SavedPin;
use crate::{BranchId, SavedBranch};

/// Unused versions are dropped when there are this many more than used ones. So this work is rare.
const SPARE: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VersionId(usize);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Versions {
    list: Vec<Version>,
    /// The last one in full, so that the next one does not need all patches.
    last: Option<Box<SavedBranch>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Version {
    /// The branch without its commands and pins.
    shell: SavedBranch,
    commands: Patch<Command>,
    pins: Patch<SavedPin>,
}

/// An item of a list that is in order of time.
type Timed<T> = (u64, T);

/// Turns one such list into another.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Patch<T> {
    /// Indexes in the old list, in ascending order.
    removed: Vec<usize>,
    /// Items with their indexes in the new list, in ascending order.
    added: Vec<(usize, Timed<T>)>,
}

impl<T: Clone + PartialEq> Patch<T> {
    fn between(old: &[&Timed<T>], new: Vec<Timed<T>>) -> Self {
        let mut patch = Self { removed: Vec::new(), added: Vec::new() };
        let mut next_old = 0;
        for (index, item) in new.into_iter().enumerate() {
            while old.get(next_old).is_some_and(|old| old.0 <= item.0 && **old != item) {
                patch.removed.push(next_old);
                next_old += 1;
            }
            if old.get(next_old) == Some(&&item) {
                next_old += 1;
            } else {
                patch.added.push((index, item));
            }
        }
        patch.removed.extend(next_old..old.len());
        patch
    }

    fn apply<'a>(&'a self, old: Vec<&'a Timed<T>>) -> Vec<&'a Timed<T>> {
        if self.removed.is_empty() && self.added.is_empty() {
            return old;
        }
        let mut removed = self.removed.iter().peekable();
        let mut kept = old.into_iter().enumerate().filter(|(index, _)| removed.next_if_eq(&index).is_none());
        let mut new = Vec::new();
        for (index, item) in &self.added {
            let missing = index.saturating_sub(new.len());
            new.extend(kept.by_ref().take(missing).map(|(_, item)| item));
            new.push(item);
        }
        new.extend(kept.map(|(_, item)| item));
        new
    }
}

/// The commands and pins of one version.
#[derive(Clone, Default)]
struct Lists<'a> {
    commands: Vec<&'a Timed<Command>>,
    pins: Vec<&'a Timed<SavedPin>>,
}

impl<'a> Lists<'a> {
    fn followed_by(self, next: &'a Version) -> Self {
        Self { commands: next.commands.apply(self.commands), pins: next.pins.apply(self.pins) }
    }

    /// The version that turns these lists into those of a branch.
    fn version_for(&self, mut branch: SavedBranch) -> Version {
        let commands = branch.commands.0.drain(..).map(|timed| (timed.at_us, timed.command)).collect();
        let pins = branch.pins.list.drain(..).map(|pin| (pin.at_us, pin)).collect();
        branch.commands.0.shrink_to_fit();
        branch.pins.list.shrink_to_fit();
        Version {
            shell: branch,
            commands: Patch::between(&self.commands, commands),
            pins: Patch::between(&self.pins, pins),
        }
    }

    fn branch_in(&self, shell: &SavedBranch) -> SavedBranch {
        let mut branch = shell.clone();
        let timed =
            |(at_us, command): &&Timed<Command>| TimedCommand { at_us: *at_us, command: command.clone() };
        branch.commands.0 = self.commands.iter().map(timed).collect();
        branch.pins.list = self.pins.iter().map(|(_, pin)| pin.clone()).collect();
        branch
    }
}

impl Versions {
    pub(super) const fn has(&self, id: VersionId) -> bool {
        id.0 < self.list.len()
    }

    pub(super) fn add(&mut self, branch: &SavedBranch) -> VersionId {
        let last =
            self.last.replace(Box::new(branch.clone())).map(|last| Lists::default().version_for(*last));
        let version = last.iter().fold(Lists::default(), Lists::followed_by).version_for(branch.clone());
        self.list.push(version);
        VersionId(self.list.len() - 1)
    }

    pub(super) fn get(&self, id: VersionId) -> SavedBranch {
        let lists = self.list[..=id.0].iter().fold(Lists::default(), Lists::followed_by);
        lists.branch_in(&self.list[id.0].shell)
    }

    pub(super) fn highest_branch(&self) -> BranchId {
        self.list.iter().map(|version| version.shell.id).max().unwrap_or(BranchId(0))
    }

    /// Drops the versions that are not used, if they are many. The others get new ids.
    pub(super) fn drop_unused(&mut self, mut used: Vec<&mut VersionId>) {
        if self.list.len() <= used.len() + used.len() / 2 + SPARE {
            return;
        }
        used.order_by_key(|id| id.0);
        let mut kept = Vec::new();
        let mut last_kept = Lists::default();
        let mut lists = Lists::default();
        let mut applied = 0;
        for id in used {
            lists = self.list[..=id.0].iter().skip(applied).fold(lists, Lists::followed_by);
            applied = id.0 + 1;
            kept.push(last_kept.version_for(lists.branch_in(&self.list[id.0].shell)));
            last_kept = lists.clone();
            id.0 = kept.len() - 1;
        }
        *self = Self::of(kept);
    }

    fn of(list: Vec<Version>) -> Self {
        let lists = list.iter().fold(Lists::default(), Lists::followed_by);
        let last = list.last().map(|version| Box::new(lists.branch_in(&version.shell)));
        Self { list, last }
    }
}

impl Codec for Versions {
    fn write(&self, out: &mut Vec<u8>) {
        self.list.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Codec::read(from).map(Self::of)
    }
}

codec_of_record!(Version { shell, commands, pins });

impl<T: Codec> Codec for Patch<T> {
    fn write(&self, out: &mut Vec<u8>) {
        self.removed.write(out);
        self.added.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok(Self { removed: Codec::read(from)?, added: Codec::read(from)? })
    }
}

impl Codec for VersionId {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        usize::read(from).map(Self)
    }
}
