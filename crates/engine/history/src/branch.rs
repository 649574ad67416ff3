//! A branch: one version of a run.

use std::cell::RefCell;
use std::rc::Rc;

use recraft_checks::lineage::Lineage;
use recraft_checks::shared_vec::SharedVec;
use recraft_protocol::types::NodeId;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::tracks::Tracks;

use super::checkpoints::Checkpoints;
use super::cursor::Cursor;
use super::edit::{EditLinks, Pin, SavedPins, commands_of};
use super::marks::TimelineMarks;
use super::{HAPPENINGS_SHOWN, Moment, WINDOW};

/// The longest name of a branch, in characters.
const NAME_MAX: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fork {
    pub parent: BranchId,
    /// The moment at which the branches separate. Up to here, both are the same.
    pub at: Moment,
    /// The first command that only the new branch has.
    pub with: Option<Command>,
    /// The first command that only the parent has.
    pub without: Option<Command>,
}

/// One version of a run, and how far it has been played.
#[derive(Clone, Debug)]
pub struct Branch {
    pub(super) id: BranchId,
    pub(super) name: Option<String>,
    pub(super) fork: Option<Fork>,
    /// Whether Undo has started this branch, and it has no command of its own yet.
    pub(super) is_from_undo: bool,
    pub(super) edits: EditLinks,
    pub(super) commands: SharedVec<TimedCommand>,
    pub(super) pins: SavedPins,
    /// What the last replay has found out about the pins. Those before the first change need no new one.
    pub(super) known_pins: RefCell<Rc<[Pin]>>,
    /// How far the branch has been played.
    pub(super) head: Moment,
    /// How many steps the run had at the start of this branch, and how many up to its head.
    pub(super) happenings: (u64, u64),
    /// The number of the last event of the branch so far.
    pub(super) noted_seq: u64,
    pub(super) marks: TimelineMarks,
    pub(super) tracks: Tracks,
    pub(super) checkpoints: Checkpoints,
}

impl Branch {
    /// The first branch of a run, at the start of the run.
    pub(super) fn first(commands: SharedVec<TimedCommand>, cursor: &Cursor, spacing: u64) -> Self {
        Self {
            id: BranchId(1),
            name: None,
            fork: None,
            is_from_undo: false,
            edits: EditLinks::default(),
            commands,
            pins: SavedPins::default(),
            known_pins: RefCell::default(),
            head: Moment::default(),
            happenings: (0, 0),
            noted_seq: 0,
            marks: TimelineMarks::default(),
            tracks: Tracks::new(&cursor.world),
            checkpoints: Checkpoints::new(cursor, spacing),
        }
    }

    #[must_use]
    pub const fn id(&self) -> BranchId {
        self.id
    }

    /// The name that you gave the branch.
    #[must_use]
    pub fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    /// Where the branch separated from its parent, or `None` if it started with the run.
    #[must_use]
    pub const fn fork(&self) -> Option<&Fork> {
        self.fork.as_ref()
    }

    /// The commands of the branch, also those that are still to come.
    pub fn commands(&self) -> impl DoubleEndedIterator<Item = &TimedCommand> {
        self.commands.iter()
    }

    /// The command with this number, if it was already carried out.
    pub(super) fn done(&self, given: usize) -> Option<&TimedCommand> {
        if given < self.head.given { self.commands.get(given) } else { None }
    }

    /// The moment of the played part that is closest to this one.
    pub(super) fn nearest(&self, moment: Moment) -> Moment {
        let mut to = moment.min(self.head);
        // A moment before a command cannot be later than the command.
        to.at_us = self.commands.get(to.given).map_or(to.at_us, |next| next.at_us.min(to.at_us));
        to
    }

    /// How far the branch has been played.
    #[must_use]
    pub const fn head(&self) -> Moment {
        self.head
    }

    /// The number of the last event up to the head.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.noted_seq
    }

    /// The important moments up to the head.
    #[must_use]
    pub const fn marks(&self) -> &TimelineMarks {
        &self.marks
    }

    /// All clusters up to the head.
    #[must_use]
    pub const fn lineage(&self) -> &Lineage {
        self.tracks.lineage()
    }

    /// The run in outline, up to the head.
    pub const fn tracks(&self) -> &Tracks {
        &self.tracks
    }

    #[must_use]
    pub fn checkpoints(&self) -> usize {
        self.checkpoints.len()
    }

    /// Adds the events of the cursor's last step, if the branch does not have them yet.
    pub(super) fn note(&mut self, cursor: &Cursor) {
        for event in cursor.fresh() {
            if event.seq > self.noted_seq {
                self.noted_seq = event.seq;
                let cluster = |node: NodeId| {
                    cursor.world.server(node).and_then(|server| server.node_or_disk().cluster())
                };
                self.marks.note(event, cluster);
            }
        }
        self.tracks.follow(&cursor.world);
        if cursor.moment() > self.head {
            self.checkpoints.offer(cursor);
        }
    }

    /// Moves the head to the cursor, if the cursor is further.
    pub(super) fn reach(&mut self, cursor: &Cursor) {
        self.head = self.head.max(cursor.moment());
        self.tracks.follow(&cursor.world);
        self.happenings.1 = self.happenings.1.max(cursor.happenings());
    }

    /// How many steps this branch has after its fork.
    pub(super) const fn grown(&self) -> u64 {
        self.happenings.1 - self.happenings.0
    }

    /// Call this before a new command is given. A branch that Undo has started is then named after this command.
    pub(super) fn begin_command(&mut self, command: &Command) {
        if std::mem::take(&mut self.is_from_undo)
            && let Some(fork) = self.fork.as_mut().filter(|fork| fork.at == self.head)
        {
            fork.with = Some(command.clone());
        }
    }

    /// An empty name deletes the old name.
    pub(super) fn rename(&mut self, name: &str) {
        self.name =
            Some(name.trim().chars().take(NAME_MAX).collect()).filter(|name: &String| !name.is_empty());
    }

    /// Replaces all commands. Those up to the head must stay the same.
    pub(super) fn set_commands(&mut self, commands: impl IntoIterator<Item = TimedCommand>) {
        self.commands = SharedVec::default();
        commands.into_iter().for_each(|timed| self.commands.push(timed));
    }

    /// Replaces all commands by those of these pins, and keeps the pins. The commands up to the head must stay the same.
    pub(super) fn set_pins(&mut self, pins: &[Pin]) {
        self.set_commands(commands_of(pins));
        self.pins.replace(pins);
        self.known_pins.replace(pins.into());
    }

    /// Inserts a command at `place`.
    pub(super) fn insert(&mut self, place: usize, timed: TimedCommand) {
        let mut later = Vec::new();
        while self.commands.len() > place {
            later.extend(self.commands.pop());
        }
        self.commands.push(timed);
        later.into_iter().rev().for_each(|timed| self.commands.push(timed));
    }

    /// Deletes the commands and pins after the head.
    pub(super) fn forget_future(&mut self) {
        self.pins.forget_after(self.head.at_us);
        while self.commands.len() > self.head.given {
            self.commands.pop();
        }
    }

    /// A cursor at a moment. It has played at least the last [`WINDOW`] events before it.
    pub(super) fn cursor_at(&self, to: Moment) -> Cursor {
        self.replay(self.checkpoints.place_before(to), |cursor| cursor.run_to(&self.commands, to))
    }

    /// A cursor at the moment of an event. It has played at least the last [`WINDOW`] events before it.
    pub(super) fn cursor_at_event(&self, seq: u64) -> Cursor {
        self.replay(self.checkpoints.place_before_event(seq), |cursor| {
            cursor.run_to_event(&self.commands, seq);
        })
    }

    /// The last checkpoint before an event.
    pub(super) fn checkpoint_before_event(&self, seq: u64) -> &Cursor {
        self.checkpoints.at(self.checkpoints.place_before_event(seq))
    }

    fn replay(&self, from: usize, run: impl Fn(&mut Cursor)) -> Cursor {
        let start = self.checkpoints.at(from);
        let mut cursor = start.clone();
        run(&mut cursor);
        let events = cursor.world.events().count() as u64;
        if from > 0
            && (events < WINDOW.min(cursor.world.last_seq())
                || cursor.happenings() - start.happenings() < HAPPENINGS_SHOWN)
        {
            // The checkpoint is too close: the cursor would not have the events that led to this moment.
            cursor = self.checkpoints.at(from - 1).clone();
            run(&mut cursor);
        }
        cursor
    }
}
