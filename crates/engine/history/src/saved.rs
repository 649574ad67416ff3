//! A whole history as plain data, and the way back from it.
//!
//! A saved history has no states, only what decides them: the setup, and the commands of each branch. So saving is
//! cheap, and restoring plays every branch again. `recraft_share::stored` writes it as text.

use recraft_i18n::NodeNames;
use recraft_sim::codec::{Codec, LASTS_US_MAX, Reader, Unreadable, read_commands, write_commands};
use recraft_sim::codec_of_record;
use recraft_sim::command::TimedCommand;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;

use super::edit::{EditLinks, SavedPins};
use super::{BRANCHES_MAX, Branch, BranchId, Fork, History, MarkKinds, Moment, SPACING, StopReason, Watch};

/// Ids above this come from damage. Adding to them could overflow.
const NUMBER_MAX: u32 = 1 << 30;

/// All branches of a run with their names, the open branch, and the moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedHistory {
    setup: Setup,
    /// At least one, and at most [`BRANCHES_MAX`].
    branches: Vec<SavedBranch>,
    /// The position of the open branch in `branches`.
    current: usize,
    pub at: Moment,
}

/// A branch as plain data, without the states that follow from its commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedBranch {
    pub(crate) id: BranchId,
    pub(crate) name: Option<String>,
    pub(crate) fork: Option<Fork>,
    pub(crate) is_from_undo: bool,
    pub(crate) edits: EditLinks,
    pub(crate) commands: Commands,
    pub(crate) head_us: u64,
    pub(crate) pins: SavedPins,
}

/// Commands in order of time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Commands(pub Vec<TimedCommand>);

impl Branch {
    #[must_use]
    pub fn save(&self) -> SavedBranch {
        SavedBranch {
            id: self.id,
            name: self.name.clone(),
            fork: self.fork.clone(),
            is_from_undo: self.is_from_undo,
            edits: self.edits,
            commands: Commands(self.commands().cloned().collect()),
            head_us: self.head.at_us,
            pins: self.pins.clone(),
        }
    }
}

impl History {
    /// Saves all branches. This plays nothing.
    #[must_use]
    pub fn save(&self) -> SavedHistory {
        self.save_where(|_| true)
    }

    /// Saves the present branch and one other.
    #[must_use]
    pub fn save_with(&self, other: BranchId) -> SavedHistory {
        self.save_where(|id| id == other)
    }

    fn save_where(&self, is_wanted: impl Fn(BranchId) -> bool) -> SavedHistory {
        let open = self.branch().id;
        let wanted = self.branches().filter(|branch| branch.id == open || is_wanted(branch.id));
        let branches: Vec<SavedBranch> = wanted.map(Branch::save).collect();
        let current = branches.iter().position(|branch| branch.id == open).unwrap_or(0);
        SavedHistory { setup: self.setup.clone(), branches, current, at: self.moment() }
    }

    /// Starts a branch with the commands and pins of a saved one, and opens it. It begins on the branch with which it has most in
    /// common, so that both share their past again.
    pub(crate) fn start_saved_branch(&mut self, saved: &SavedBranch) {
        let shared = self.branches().map(|branch| saved.same_until(branch)).zip(0..);
        let (at, base) = shared.max().unwrap_or_default();
        self.current = base;
        self.go(self.branch().cursor_at(at));
        self.push_branch(None);
        let branch = &mut self.branches[self.current];
        branch.set_commands(saved.commands.0.iter().cloned());
        branch.pins = saved.pins.clone();
    }
}

impl SavedHistory {
    /// One branch, played up to this moment.
    #[must_use]
    pub fn of(run: Run, at: Moment) -> Self {
        let id = BranchId(1);
        let commands = Commands(run.commands);
        let branch = SavedBranch {
            id,
            name: None,
            fork: None,
            is_from_undo: false,
            edits: EditLinks::default(),
            commands,
            head_us: at.at_us,
            pins: SavedPins::default(),
        };
        Self { setup: run.setup, branches: vec![branch], current: 0, at }
    }

    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    pub fn set_names(&mut self, names: NodeNames) {
        self.setup.names = names;
    }

    /// The run of the open branch.
    #[must_use]
    pub fn run(&self) -> Run {
        Run { setup: self.setup.clone(), commands: self.branches[self.current].commands.0.clone() }
    }

    /// The branches that are not open.
    pub fn others(&self) -> impl Iterator<Item = BranchId> {
        let open = self.branches[self.current].id;
        self.branches.iter().map(|branch| branch.id).filter(move |&id| id != open)
    }
}

/// A saved history that is being played again. This takes as long as the runs are, so a page does it in pieces.
#[derive(Debug)]
pub struct Restoring {
    saved: SavedHistory,
    history: History,
}

impl Restoring {
    /// A watcher is not saved. If the history had one, give a new one here.
    #[must_use]
    pub fn new(saved: SavedHistory, watcher: Option<Box<dyn Watch>>) -> Self {
        let run = Run { setup: saved.setup.clone(), commands: saved.branches[0].commands.0.clone() };
        let mut restoring = Self { history: History::of(run, SPACING, watcher), saved };
        restoring.describe_branch();
        restoring
    }

    /// Plays about this many steps. Returns whether all branches are there. At the limit of
    /// [`KEPT_MAX`](crate::KEPT_MAX), a branch ends earlier, and its other commands are still to come.
    pub fn go_on(&mut self, steps: u64) -> bool {
        let end = self.history.kept().saturating_add(steps);
        loop {
            let place = self.history.current;
            let left = end.saturating_sub(self.history.kept());
            match self.history.play(self.saved.branches[place].head_us, left, MarkKinds::NONE) {
                StopReason::Interrupted => return false,
                StopReason::MarkReached if left == 0 => return false,
                StopReason::MarkReached => {}
                StopReason::TimeReached | StopReason::Full if place + 1 == self.saved.branches.len() => {
                    return true;
                }
                StopReason::TimeReached | StopReason::Full => self.start_branch(place + 1),
            }
        }
    }

    /// How much of the simulated time of all branches has been played, in percent.
    #[must_use]
    pub fn percent(&self) -> u64 {
        let played: u64 = self.history.branches().map(|branch| branch.head.at_us).sum();
        played * 100 / self.saved.branches.iter().map(|branch| branch.head_us).sum::<u64>().max(1)
    }

    /// Plays the rest, and returns the history with its cursor where it was.
    #[must_use]
    pub fn finish(mut self) -> History {
        while !self.go_on(u64::MAX) {}
        self.history.switch(self.saved.branches[self.saved.current].id);
        self.history.seek(self.saved.at);
        self.history
    }

    fn start_branch(&mut self, place: usize) {
        self.history.start_saved_branch(&self.saved.branches[place]);
        self.describe_branch();
    }

    /// Gives the latest branch its id, its name and its origin.
    fn describe_branch(&mut self) {
        let all = &self.saved.branches;
        let history = &mut self.history;
        let saved = &all[history.current];
        let branch = &mut history.branches[history.current];
        (branch.id, branch.fork) = (saved.id, saved.fork.clone());
        branch.rename(saved.name.as_deref().unwrap_or_default());
        branch.pins = saved.pins.clone();
        // A link can have a branch without its parent.
        let has_parent = saved.fork.as_ref().is_some_and(|fork| all.iter().any(|one| one.id == fork.parent));
        branch.is_from_undo = has_parent && saved.is_from_undo;
        branch.edits = saved.edits.among(|id| id != saved.id && all.iter().any(|one| one.id == id));
        history.named = all.iter().map(|one| one.id.0).max().unwrap_or(1);
    }
}

impl SavedBranch {
    /// Whether a branch has the same commands and pins.
    pub(crate) fn has_run_of(&self, branch: &Branch) -> bool {
        self.pins == branch.pins && self.commands.0.iter().eq(branch.commands())
    }

    /// The last moment up to which this branch is the same as the played part of another.
    pub(crate) fn same_until(&self, other: &Branch) -> Moment {
        let end_us = self.head_us.min(other.head.at_us);
        let both = self.commands.0.iter().zip(other.commands());
        let given = both.take_while(|(own, theirs)| own == theirs && own.at_us <= end_us).count();
        let next = self.commands.0.get(given).into_iter().chain(other.commands.get(given));
        Moment { at_us: next.fold(end_us, |us, timed| us.min(timed.at_us)), given }
    }
}

/// A flag in the number whose lower 32 bits say whether Undo has started the branch. It says that the branch ends with its pins.
/// Old codes do not have it, so they can still be read.
const HAS_PINS: u64 = 1 << 32;
/// The same for the links to other edits, which come after the pins.
const HAS_EDITS: u64 = 1 << 33;
/// Two numbers that old codes have, and that no longer mean anything.
type Unused = (u32, u32);

impl Codec for SavedBranch {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { id, name, fork, is_from_undo, edits, commands, head_us, pins } = self;
        id.write(out);
        name.write(out);
        fork.write(out);
        let pins_flag = if pins.is_empty() { 0 } else { HAS_PINS };
        let edits_flag = if *edits == EditLinks::default() { 0 } else { HAS_EDITS };
        (u64::from(*is_from_undo) | pins_flag | edits_flag).write(out);
        Unused::default().write(out);
        commands.write(out);
        head_us.write(out);
        if !pins.is_empty() {
            pins.write(out);
        }
        if edits_flag != 0 {
            edits.write(out);
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let id = Codec::read(from)?;
        let name = Codec::read(from)?;
        let fork = Codec::read(from)?;
        let number = from.number()?;
        let is_from_undo =
            u32::try_from(number & !(HAS_PINS | HAS_EDITS)).map_err(|_| Unreadable::Number)? > 0;
        Unused::read(from)?;
        let commands = Codec::read(from)?;
        let head_us = Codec::read(from)?;
        let pins = if number & HAS_PINS == 0 { SavedPins::default() } else { Codec::read(from)? };
        let edits = if number & HAS_EDITS == 0 { EditLinks::default() } else { Codec::read(from)? };
        Ok(Self { id, name, fork, is_from_undo, edits, commands, head_us, pins })
    }
}

codec_of_record!(Fork { parent, at, with, without });

impl Codec for BranchId {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        u32::read(from).map(Self)
    }
}

impl Codec for Commands {
    fn write(&self, out: &mut Vec<u8>) {
        write_commands(&self.0, 0, out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        read_commands(0, from).map(Self)
    }
}

impl Codec for SavedHistory {
    fn write(&self, out: &mut Vec<u8>) {
        self.setup.write(out);
        self.branches.write(out);
        (self.current as u32, self.at).write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let setup = Setup::read(from)?;
        setup.check().map_err(Unreadable::Setup)?;
        let branches = Vec::<SavedBranch>::read(from)?;
        let (current, at): (u32, Moment) = Codec::read(from)?;
        let is_valid = |(place, branch): (usize, &SavedBranch)| {
            let is_older = |fork: &Fork| fork.parent < branch.id && fork.at.at_us <= branch.head_us;
            branch.id.0 <= NUMBER_MAX
                && branch.head_us <= LASTS_US_MAX
                && branch.fork.as_ref().is_none_or(is_older)
                && branches[..place].iter().all(|earlier| earlier.id != branch.id)
        };
        let has_cursor = branches.get(current as usize).is_some_and(|open| at.at_us <= open.head_us);
        if has_cursor && branches.len() <= BRANCHES_MAX && branches.iter().enumerate().all(is_valid) {
            Ok(Self { setup, branches, current: current as usize, at })
        } else {
            Err(Unreadable::Number)
        }
    }
}
