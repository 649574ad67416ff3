//! The history of a run: you can return to every moment, and try something different.
//!
//! [`measure`] is what clients notice of a run. A run has [`settled`] when nothing is left in progress.
//!
//! # The idea
//!
//! A run is its setup and its timed commands. A replay gives the same states, bit for bit. So the history
//! does not need to store every moment. A [`Moment`] is a simulated time and the number of commands up to
//! then. To return to it, the history replays the run from the last *checkpoint* before it. A checkpoint is a
//! copy of the world. Nothing in this module can change what happens in a run.
//!
//! A [`History`] is a tree of [branches](Branch). Each branch is a whole run: its commands, and how far it
//! has been played. The end of the played part is its *head*. A *cursor* is at one moment of one branch. At
//! the head, playing adds new events. Before the head, playing repeats the old events. A command at the head
//! becomes a part of the branch. A command in the past would change the later events, so it starts a new
//! branch. The new branch shares the past up to there, and the old branch keeps its future.
//!
//! The events after the fork belong to the old branch alone, and so do the commands that it has carried out since.
//! Commands that were still to come, for example
//! those of a preset or a scenario, are still to come in both branches.
//!
//! An [edit] changes one command, keeps all others, and starts a branch, too.
//!
//! [`History::save`] turns all branches into plain data, and [`Restoring`] plays them again.
//!
//! An [undo stack](undo) takes commands, edits and changes to notes and branches back. At the limit of branches, the oldest one
//! without a name goes.
//!
//! # What it costs
//!
//! The distance between checkpoints is not measured in time, but in the work to play from one to the next.
//! This work is the steps, and the entries that restarted nodes apply again. A branch has at most
//! [`CHECKPOINTS_MAX`] checkpoints. At first, their distance is [`SPACING`] steps. If there are too many,
//! every second one is deleted and the distance doubles. So a seek replays about one distance at most, which
//! grows with the run. In a run of a million steps, this is at most 16,384 steps and the [`WINDOW`], and
//! takes about ten milliseconds. Branches share the checkpoints of their common past. With more branches,
//! each keeps fewer checkpoints (about [`ALL_CHECKPOINTS_MAX`] in total). There are at most [`BRANCHES_MAX`]
//! branches.
//!
//! Copies of a world share what does not change: entries, and the full chunks of logs and of the checks'
//! records. For five nodes with a hundred keys, each checkpoint has about 100 to 250 kB of its own data. The
//! number of checkpoints is limited. But the state itself grows all the time. Logs grow unless nodes compact
//! them, and the checks store data about each committed entry. Under steady load (five nodes, eight clients),
//! the page uses 50 MB after two million steps. After twelve million steps, which are nearly four hours of
//! the run, it uses 250 MB. (`cargo xtask bench` measures a history
//! in the page.) So there is a limit. After [`KEPT_MAX`] steps, you cannot
//! play any further until you delete a branch. The page stops earlier if its memory is full.
//!
//! A checkpoint does not keep events, unless there are only a few. A seek replays at least the last
//! [`WINDOW`] events before the moment, or all if there are fewer. It also replays the last
//! [`HAPPENINGS_SHOWN`] steps. So [`World::events`] and [`World::traffic`] can show what led to the moment.
//! [`History::story`] always has the last [`STORY_KEPT`] important events, even if they are old. [`TimelineMarks`]
//! show where the important events of a branch are, also after the cursor. Long lists of marks are thinned.
//! The exact events are then found by a replay.

mod branch;
mod checkpoints;
mod cursor;
pub mod edit;
mod fate;
mod forecast;
mod fork;
mod marks;
pub mod measure;
mod measurement;
mod note;
mod revision;
mod saved;
mod search;
pub mod settled;
pub mod undo;
mod watch;

use std::any::Any;
use std::sync::Arc;

use recraft_checks::shared_vec::SharedVec;
use recraft_rules::{RuleCall, Witness};
use recraft_sim::command::{Command, CommandError, TimedCommand};
use recraft_sim::event::Event;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use cursor::Cursor;

pub use branch::{Branch, BranchId, Fork};
pub use checkpoints::{ALL_CHECKPOINTS_MAX, CHECKPOINTS_MAX, SPACING};
pub use cursor::STORY_KEPT;
pub use edit::Misfit;
pub use fate::MessageFate;
pub use forecast::Forecast;
pub use fork::BRANCHES_MAX;
pub use marks::{MARKS_MAX, MarkKind, MarkKinds, Reign, TimelineMark, TimelineMarks, is_step, kind_of};
pub use measurement::Measurement;
pub use note::Note;
pub use revision::Revision;
pub use saved::{Restoring, SavedBranch, SavedHistory};
pub use search::Stop;
pub use watch::{After, Watch};

/// For how many steps before the cursor you can see the messages after a seek, if there were so many steps.
pub const HAPPENINGS_SHOWN: u64 = 512;

/// How many steps are played at most. Steps that branches share count once. At 20 bytes for each step, all of
/// them need less than 256 MB. A caller that knows how much memory it has may stop earlier.
pub const KEPT_MAX: u64 = 12_000_000;

pub use recraft_sim::run::Moment;

/// How many events before the cursor you can see after a seek, if there were so many events.
pub const WINDOW: u64 = 1_000;

/// Why a command was not carried out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotDone {
    Refused(CommandError),
    /// The command would start a new branch, but there are already [`BRANCHES_MAX`] with names. You must delete one
    /// first.
    TooManyBranches,
}

/// Why playing stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// It reached the requested time.
    TimeReached,
    /// It reached the first event of a kind that stops it.
    MarkReached,
    /// It played the maximum number of steps.
    Interrupted,
    /// It did not play, because the history is full ([`KEPT_MAX`]).
    Full,
}

/// A run with all its branches, and a cursor.
#[derive(Clone, Debug)]
pub struct History {
    setup: Setup,
    branches: Vec<Branch>,
    /// The position of the cursor's branch in `branches`.
    current: usize,
    cursor: Cursor,
    named: u32,
    leaps: u64,
    kept_max: u64,
}

impl History {
    /// The history of a run that has not been played yet. If commands are not in order of time, a command
    /// with an earlier time is carried out right after the one before it.
    #[must_use]
    pub fn new(run: Run) -> Self {
        Self::with_spacing(run, SPACING)
    }

    /// Like [`Self::new`], but with another distance between checkpoints at first, in steps. For short runs
    /// in which you often go back and forth, and for tests.
    #[must_use]
    pub fn with_spacing(run: Run, spacing: u64) -> Self {
        Self::of(run, spacing, None)
    }

    /// The history of a run with a watcher, which looks at it from its beginning.
    #[must_use]
    pub fn watched(run: Run, watcher: Box<dyn Watch>) -> Self {
        Self::of(run, SPACING, Some(watcher))
    }

    fn of(run: Run, spacing: u64, watcher: Option<Box<dyn Watch>>) -> Self {
        let mut cursor = Cursor::new(World::new(run.setup.clone()));
        cursor.watcher = watcher;
        let mut latest_us = 0;
        let mut commands = SharedVec::default();
        for timed in run.commands {
            latest_us = timed.at_us.max(latest_us);
            commands.push(TimedCommand { at_us: latest_us, ..timed });
        }
        let branch = Branch::first(commands, &cursor, spacing.max(1));
        let mut history = Self {
            setup: run.setup,
            branches: vec![branch],
            current: 0,
            cursor,
            named: 1,
            leaps: 0,
            kept_max: KEPT_MAX,
        };
        history.play_to(0);
        history
    }

    #[must_use]
    pub const fn world(&self) -> &World {
        &self.cursor.world
    }

    #[must_use]
    pub fn moment(&self) -> Moment {
        self.cursor.moment()
    }

    /// The watcher, as it is at the cursor. `None` if there is none of this type.
    #[must_use]
    pub fn watcher<W: Watch>(&self) -> Option<&W> {
        let watcher: &dyn Any = self.cursor.watcher.as_deref()?;
        watcher.downcast_ref()
    }

    /// The branch with the cursor.
    #[must_use]
    pub fn branch(&self) -> &Branch {
        &self.branches[self.current]
    }

    pub fn branches(&self) -> impl DoubleEndedIterator<Item = &Branch> {
        self.branches.iter()
    }

    /// Whether the cursor is at the end of the played part.
    #[must_use]
    pub fn is_at_head(&self) -> bool {
        self.moment() >= self.branch().head
    }

    /// The run of the present branch: its setup and all its commands, also those that are still to come.
    #[must_use]
    pub fn run(&self) -> Run {
        Run { setup: self.setup.clone(), commands: self.branch().commands.iter().cloned().collect() }
    }

    /// The important events before the cursor, oldest first: at least the last [`STORY_KEPT`].
    pub fn story(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.cursor.story.iter()
    }

    /// How often the cursor has jumped to another place. After a jump, code that follows the events must
    /// start again.
    #[must_use]
    pub const fn leaps(&self) -> u64 {
        self.leaps
    }

    /// When the next step or command is due.
    #[must_use]
    pub fn next_us(&self) -> Option<u64> {
        self.cursor.next_us(&self.branch().commands)
    }

    /// Plays to the time `us`. Before the head, this repeats the old events. After it, the branch grows.
    pub fn play_to(&mut self, us: u64) {
        self.play(us, u64::MAX, MarkKinds::NONE);
    }

    /// How many steps have been played on all branches. Steps that branches share count once.
    #[must_use]
    pub fn kept(&self) -> u64 {
        self.branches.iter().map(Branch::grown).sum()
    }

    /// Sets how many steps are played at most, instead of [`KEPT_MAX`].
    pub const fn keep_at_most(&mut self, happenings: u64) {
        self.kept_max = happenings;
    }

    /// Plays to the time `us`, but stops at the first moment with an event of the kinds `stop`, where the watcher says so, and after
    /// about `happenings_max` steps. If the history is full, it does not play beyond the head.
    pub fn play(&mut self, us: u64, happenings_max: u64, stop: MarkKinds) -> StopReason {
        if self.is_at_head() && us > self.moment().at_us && self.kept() >= self.kept_max {
            return StopReason::Full;
        }
        let branch = &mut self.branches[self.current];
        let end = self.cursor.happenings().saturating_add(happenings_max);
        let mut played = StopReason::TimeReached;
        while self.cursor.step(&branch.commands, Moment::after(us)).is_some() {
            let stopped = self.cursor.stops || self.cursor.fresh().any(|event| stop.has(event));
            branch.note(&self.cursor);
            if stopped || self.cursor.happenings() >= end {
                played = if stopped { StopReason::MarkReached } else { StopReason::Interrupted };
                break;
            }
        }
        let until = if played == StopReason::TimeReached { Moment::after(us) } else { self.cursor.moment() };
        while self.cursor.step(&branch.commands, until).is_some() {
            branch.note(&self.cursor);
        }
        self.cursor.world.run_until(until.at_us);
        branch.reach(&self.cursor);
        played
    }

    /// Moves the cursor to a moment of the present branch, or to the head if the branch is shorter.
    pub fn seek(&mut self, to: Moment) {
        let branch = &self.branches[self.current];
        let to = branch.nearest(to);
        let now = self.cursor.moment();
        if now == to {
            return;
        }
        if now < to && !branch.checkpoints.any_between(now, to) {
            self.cursor.run_to(&branch.commands, to);
        } else {
            self.cursor = branch.cursor_at(to);
            self.leaps += 1;
        }
    }

    /// Moves the cursor to a time of the present branch, after everything that happens at that time. If the
    /// branch is shorter, the cursor moves to its head.
    pub fn seek_us(&mut self, us: u64) {
        self.seek(Moment::after(us));
    }

    /// Moves the cursor to the moment of an event, by its number. Returns whether the present branch has this
    /// event.
    pub fn seek_event(&mut self, seq: u64) -> bool {
        let branch = self.branch();
        if seq > branch.noted_seq {
            return false;
        }
        let cursor = branch.cursor_at_event(seq);
        self.go(cursor);
        true
    }

    /// How the rules decided in the step with this event: which were asked, with which values. Empty if the present
    /// branch does not have this event.
    #[must_use]
    pub fn decisions(&self, seq: u64) -> Vec<RuleCall> {
        let branch = self.branch();
        if seq > branch.noted_seq {
            return Vec::new();
        }
        let start = branch.checkpoint_before_event(seq);
        let mut steps = 0;
        let mut cursor = start.clone();
        while cursor.world.last_seq() < seq
            && cursor.step(&branch.commands, Moment::after(u64::MAX)).is_some()
        {
            steps += 1;
        }
        // Only the last step is watched, because this takes time.
        let mut cursor = start.clone();
        for _ in 1..steps {
            cursor.step(&branch.commands, Moment::after(u64::MAX));
        }
        let witness = Arc::new(Witness::new(cursor.world.changed_rules().cloned()));
        cursor.world.decide_by(Some(witness.clone()));
        cursor.step(&branch.commands, Moment::after(u64::MAX));
        witness.take()
    }

    fn go(&mut self, cursor: Cursor) {
        self.cursor = cursor;
        self.leaps += 1;
    }

    /// Carries out a command at the cursor. In the past, this starts a new branch and moves the cursor there.
    ///
    /// # Errors
    /// Says why the command cannot be carried out. Nothing has changed then.
    pub fn act(&mut self, command: Command) -> Result<(), NotDone> {
        self.cursor.world.clone().command(command.clone()).map_err(NotDone::Refused)?;
        if !self.is_at_head() {
            self.fork(Some(command.clone()))?;
        }
        let timed = TimedCommand { at_us: self.cursor.world.now_us(), command };
        let branch = &mut self.branches[self.current];
        branch.begin_command(&timed.command);
        branch.insert(self.cursor.given, timed);
        let result = self.cursor.give(&branch.commands);
        branch.note(&self.cursor);
        self.play_to(self.cursor.world.now_us());
        self.refit_later_pins(self.moment().at_us);
        result.map_err(NotDone::Refused)
    }

    /// Carries out a command at the cursor, and deletes all commands that are still to come. This always
    /// starts a new branch.
    ///
    /// # Errors
    /// Says why the command cannot be carried out. Nothing has changed then.
    pub fn act_instead(&mut self, command: Command) -> Result<(), NotDone> {
        self.cursor.world.clone().command(command.clone()).map_err(NotDone::Refused)?;
        self.fork(Some(command.clone()))?;
        self.branches[self.current].forget_future();
        self.act(command)
    }

    /// The moment just before the last command.
    #[must_use]
    pub fn before_last_command(&self) -> Option<Moment> {
        self.last_command().map(|last| Moment { at_us: last.at_us, given: self.cursor.given - 1 })
    }

    /// The moment just after the next command, if it was already carried out.
    #[must_use]
    pub fn after_next_command(&self) -> Option<Moment> {
        self.next_command().map(|next| Moment { at_us: next.at_us, given: self.cursor.given + 1 })
    }

    /// The latest command before the cursor.
    #[must_use]
    pub fn last_command(&self) -> Option<&TimedCommand> {
        self.branch().commands.get(self.cursor.given.checked_sub(1)?)
    }

    /// The next command of this branch, if it was already carried out.
    #[must_use]
    pub fn next_command(&self) -> Option<&TimedCommand> {
        self.branch().done(self.cursor.given)
    }
}
