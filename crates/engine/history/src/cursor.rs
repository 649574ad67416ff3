//! A cursor: a world at one moment of a branch, with the events that led to it.

use recraft_checks::shared_vec::SharedVec;
use recraft_protocol::types::NodeId;
use recraft_sim::command::{CommandError, TimedCommand};
use recraft_sim::event::Event;
use recraft_sim::world::World;

use super::Moment;
use super::marks::is_step;
use super::watch::{After, Watch};

/// How many important events are kept at least.
pub const STORY_KEPT: usize = 200;

/// What a cursor did in one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// Something happened without a command. If a message arrived, this is the node that received it.
    Happening(Option<NodeId>),
    Command,
    /// The watcher has looked at the run, because it wanted to look at this time.
    Look,
}

/// The last important events. Every checkpoint has a copy. Copies share all full chunks, but not the last
/// one.
pub(super) type Story = SharedVec<Event, 16>;

/// A world that plays the events of a branch.
#[derive(Clone, Debug)]
pub(super) struct Cursor {
    pub(super) world: World,
    /// How many of the branch's commands have been carried out.
    pub(super) given: usize,
    /// The last important events, oldest first.
    pub(super) story: Story,
    /// The number of the last event before the latest step.
    before: u64,
    /// How many named steps had begun by then.
    steps_before: u64,
    pub(super) watcher: Option<Box<dyn Watch>>,
    /// Whether the watcher wants the run to stop after the latest step.
    pub(super) stops: bool,
}

impl Cursor {
    pub(super) fn new(world: World) -> Self {
        Self {
            before: 0,
            steps_before: 0,
            given: 0,
            story: Story::default(),
            world,
            watcher: None,
            stops: false,
        }
    }

    /// A copy for a checkpoint, which keeps only its last events.
    pub(super) fn with_events(&self, keep: usize) -> Self {
        let mut copy = self.clone();
        copy.world.forget_record(keep);
        copy
    }

    pub(super) fn moment(&self) -> Moment {
        Moment { at_us: self.world.now_us(), given: self.given }
    }

    /// How many steps there were since the start, without commands.
    pub(super) fn happenings(&self) -> u64 {
        self.world.statistics().events
    }

    /// How much work it was to reach this moment, in steps.
    pub(super) const fn effort(&self) -> u64 {
        self.world.effort()
    }

    /// The events of the latest step.
    pub(super) fn fresh(&self) -> impl Iterator<Item = &Event> {
        self.world.events_since(self.before)
    }

    /// Whether the latest step has begun a [named step](recraft_sim::steps) of a cluster.
    pub(super) const fn has_begun_named_step(&self) -> bool {
        self.world.steps().count() > self.steps_before
    }

    const fn begin_step(&mut self) {
        self.before = self.world.last_seq();
        self.steps_before = self.world.steps().count();
    }

    /// When the next step or command is due.
    pub(super) fn next_us(&self, commands: &SharedVec<TimedCommand>) -> Option<u64> {
        let command_us = commands.get(self.given).map(|timed| timed.at_us);
        self.world.next_event_us().into_iter().chain(command_us).min()
    }

    /// Plays the next step or command, if it is not after the moment `until`. Returns what it was.
    pub(super) fn step(&mut self, commands: &SharedVec<TimedCommand>, until: Moment) -> Option<Step> {
        let due_us = self.world.next_event_us().unwrap_or(u64::MAX);
        let command_us = commands.get(self.given).map(|timed| timed.at_us.max(self.world.now_us()));
        // At the same time, events come first, then looks, then commands.
        if let Some(look_us) = self.watcher.as_ref().and_then(|watcher| watcher.due_us())
            && look_us < due_us
            && look_us <= command_us.unwrap_or(u64::MAX).min(until.at_us)
        {
            self.world.run_until(look_us);
            self.begin_step();
            self.look(After::Time);
            return Some(Step::Look);
        }
        let commanded = command_us.filter(|&us| us < due_us && us <= until.at_us && self.given < until.given);
        if commanded.is_some() {
            // A command that failed before fails again in the same way.
            let _ = self.give(commands);
            return Some(Step::Command);
        }
        if due_us > until.at_us || due_us == u64::MAX || command_us.is_some_and(|us| us < due_us) {
            return None;
        }
        let arrives = self.world.next_arrival();
        self.begin_step();
        self.world.step();
        self.tell();
        self.look(After::Event);
        Some(Step::Happening(arrives))
    }

    pub(super) fn give(&mut self, commands: &SharedVec<TimedCommand>) -> Result<(), CommandError> {
        let Some(timed) = commands.get(self.given).cloned() else { return Ok(()) };
        self.given += 1;
        self.world.run_until(timed.at_us);
        self.begin_step();
        let result = self.world.command(timed.command.clone());
        self.tell();
        self.look(After::Command(self.given, result.is_ok().then_some(&timed.command)));
        result
    }

    /// Plays on to a moment.
    pub(super) fn run_to(&mut self, commands: &SharedVec<TimedCommand>, to: Moment) {
        while self.step(commands, to).is_some() {}
        self.world.run_until(to.at_us);
    }

    /// Plays until the event with the number `seq` has happened, and to the end of that moment.
    pub(super) fn run_to_event(&mut self, commands: &SharedVec<TimedCommand>, seq: u64) {
        while self.world.last_seq() < seq && self.step(commands, Moment::after(u64::MAX)).is_some() {}
        self.run_to(commands, self.moment());
    }

    fn look(&mut self, after: After) {
        self.stops = self.watcher.as_mut().is_some_and(|watcher| watcher.look(&self.world, after));
    }

    /// Keeps the important events of the latest step.
    fn tell(&mut self) {
        for event in self.world.events_since(self.before) {
            if is_step(&event.what) {
                self.story.push(event.clone());
            }
        }
        self.story.drop_front(STORY_KEPT);
    }
}
