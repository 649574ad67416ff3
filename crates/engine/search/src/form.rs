//! The settings of a search, as a user chooses them.

use recraft_checks::Property;
use recraft_protocol::settings::Settings;

use crate::explore::Shard;
use crate::explore::hunt::{Faults, Goal, Hunt};
use crate::search_job::SearchJob;

/// The limits to choose from: how many random runs to try, or how many states of a small world.
pub const EFFORTS: [(u64, u64); 3] = [(100, 20_000), (1_000, 200_000), (10_000, 1_000_000)];
/// How many smaller runs are tried to make a found run shorter.
const REPLAYS_MAX: u32 = 600;

/// The settings of the next search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Form {
    pub goal: Goal,
    /// The small world whose every possible run is checked. `None` means random runs.
    pub world: Option<u32>,
    /// The limit, as its place in [`EFFORTS`].
    pub effort: usize,
    /// Which faults may happen.
    pub faults: Faults,
    /// Whether to use the extensions of the page. Otherwise the search chooses extensions that make a result
    /// more likely.
    pub as_here: bool,
}

impl Default for Form {
    fn default() -> Self {
        Self { goal: Goal::AnythingWrong, world: None, effort: 1, faults: Faults::ALL, as_here: false }
    }
}

impl Form {
    /// The small world to search, if there is one. A situation needs random runs, because small worlds only show
    /// failures.
    pub fn small_world(&self) -> Option<u32> {
        if matches!(self.goal, Goal::Situation(_)) { None } else { self.world }
    }

    /// The safety property that the search should violate.
    pub const fn property(&self) -> Option<Property> {
        match self.goal {
            Goal::Violation(property) => Some(property),
            Goal::AnythingWrong | Goal::Situation(_) => None,
        }
    }

    /// The request to the worker, with the protocol settings of the page. Only random runs can use its changed `rules`.
    pub fn search_job(&self, settings: Settings, rules: String, seed: u64) -> SearchJob {
        let (runs, states_max) = EFFORTS[self.effort.min(EFFORTS.len() - 1)];
        let mistakes = settings.mistakes;
        match self.small_world() {
            Some(world) => SearchJob::Search { world, mistakes, states_max, property: self.property() },
            None => SearchJob::Hunt(Hunt {
                goal: self.goal,
                seed,
                runs,
                shard: Shard::WHOLE,
                faults: self.faults,
                mistakes,
                rules,
                extensions: self.as_here.then_some(settings.extensions),
                replays_max: REPLAYS_MAX,
            }),
        }
    }
}
