//! Says what the external manager does.

use recraft_i18n::t;
use recraft_sim::baseline::Phase;
use recraft_sim::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Managing {
    Idle,
    Stops,
    Collects,
    Starts,
    Down,
}

impl Managing {
    #[must_use]
    pub fn of(world: &World) -> Self {
        let manager = world.manager();
        if !manager.is_up() {
            return Self::Down;
        }
        match manager.unfinished() {
            None => Self::Idle,
            Some((_, Phase::Stopping)) => Self::Stops,
            Some((_, Phase::Collecting)) => Self::Collects,
            Some((_, Phase::Starting { .. } | Phase::Resuming)) => Self::Starts,
        }
    }

    /// The words below its name on the stage.
    #[must_use]
    pub fn status(self) -> &'static str {
        match self {
            Self::Idle => t!("has nothing to do"),
            Self::Stops => t!("stops the nodes"),
            Self::Collects => t!("collects the data"),
            Self::Starts => t!("starts the nodes"),
            Self::Down => t!("down"),
        }
    }

    #[must_use]
    pub fn headline(self) -> &'static str {
        match self {
            Self::Idle => t!("The manager has nothing to do"),
            Self::Stops => t!("The manager stops the nodes"),
            Self::Collects => t!("The manager collects the data"),
            Self::Starts => t!("The manager starts the nodes"),
            Self::Down => t!("The manager is down"),
        }
    }
}
