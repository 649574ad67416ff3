//! A watcher looks at the run while it plays, for example to judge it. What it remembers belongs to the moment, like the
//! world: after a jump, it remembers the same as without a jump.

use std::any::Any;
use std::fmt;

use recraft_sim::command::Command;
use recraft_sim::world::World;

pub trait Watch: Any {
    /// Looks at the world. Returns whether the run should stop here.
    fn look(&mut self, world: &World, after: After) -> bool;

    /// When it has to look again even if nothing happens. This must be later than its last look.
    fn due_us(&self) -> Option<u64>;

    fn copy(&self) -> Box<dyn Watch>;
}

/// A bound on the trait would link the debug output of each watcher into the page, and with it that of the whole scenario language.
impl fmt::Debug for dyn Watch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Watch").field("due_us", &self.due_us()).finish_non_exhaustive()
    }
}

impl Clone for Box<dyn Watch> {
    fn clone(&self) -> Self {
        (**self).copy()
    }
}

/// What has happened just before a look.
#[derive(Clone, Copy, Debug)]
pub enum After<'a> {
    Event,
    /// A command, with the number of commands so far. `None` if it was not possible.
    Command(usize, Option<&'a Command>),
    /// Nothing, but the watcher wanted to look at this time.
    Time,
}
