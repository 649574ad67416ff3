//! A run: a setup and a list of timed commands. Nothing else is needed to repeat it, bit for bit.

use recraft_i18n::NodeNames;
use serde::{Deserialize, Serialize};

use crate::chance::Chance;
use crate::command::TimedCommand;
use crate::setup::Setup;
use crate::world::World;

/// A place in a branch: after everything that happens up to and including a time, and after a number of
/// commands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment {
    /// The simulated time, in microseconds.
    pub at_us: u64,
    /// How many of the branch's commands have been carried out. Several commands can have the same time.
    pub given: usize,
}

impl Moment {
    /// The moment after all events and commands up to and including a time.
    #[must_use]
    pub const fn after(at_us: u64) -> Self {
        Self { at_us, given: usize::MAX }
    }
}

/// A run in the form in which it is saved, shared and replayed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Run {
    pub setup: Setup,
    /// The commands, in order of time. Commands with the same time are carried out in the order of this list,
    /// after everything else that happens at this time.
    pub commands: Vec<TimedCommand>,
}

impl Run {
    /// A run without commands.
    #[must_use]
    pub const fn new(setup: Setup) -> Self {
        Self { setup, commands: Vec::new() }
    }

    /// The same setup and commands, with this kind of chance.
    #[must_use]
    pub const fn with_chance(mut self, chance: Chance) -> Self {
        self.setup.chance = chance;
        self
    }

    /// The same run without the names of its nodes. Hashes and hand-ins use it, so an author can change names at any time.
    #[must_use]
    pub fn without_names(&self) -> Self {
        let mut run = self.clone();
        run.setup.names = NodeNames::new();
        run
    }

    /// The world at `until_us`, after all commands up to then. A command that failed before fails again in
    /// the same way.
    #[must_use]
    pub fn play(&self, until_us: u64) -> World {
        self.world_at(Moment::after(until_us))
    }

    /// The world at a moment, which can be between two commands with the same time.
    #[must_use]
    pub fn world_at(&self, moment: Moment) -> World {
        let mut world = World::new(self.setup.clone());
        self.play_to(&mut world, 0, moment);
        world
    }

    /// Continues to play a world up to `until_us`. `done` is the number of commands that were already carried
    /// out. Returns the new number.
    pub fn play_on(&self, world: &mut World, done: usize, until_us: u64) -> usize {
        self.play_to(world, done, Moment::after(until_us))
    }

    /// Continues to play a world up to a moment, which can be between two commands with the same time. See
    /// [`Self::play_on`].
    pub fn play_to(&self, world: &mut World, mut done: usize, to: Moment) -> usize {
        let Moment { at_us: until_us, given } = to;
        while let Some(next) = self.commands.get(done).filter(|next| next.at_us <= until_us && done < given) {
            world.run_until(next.at_us);
            let _ = world.command(next.command.clone());
            done += 1;
        }
        world.run_until(until_us);
        done
    }

    /// The time of the last command.
    #[must_use]
    pub fn last_command_us(&self) -> u64 {
        self.commands.iter().map(|timed| timed.at_us).max().unwrap_or(0)
    }
}
