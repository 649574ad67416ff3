//! A search that runs in the background, in a worker of the page or in its own thread.
//!
//! A [`SearchJob`] is a [hunt](crate::explore::hunt) through random runs, an [exhaustive search](crate::exhaustive) of
//! a small world, or a [check of changed rules](crate::explore::rule_check).
//! All searches and their reports have a [codec](recraft_sim::codec), so that they can be sent as
//! bytes. This module does not use a clock. [`SearchJob::play`] reports its progress after each small piece
//! of work, and the caller chooses how often to display it. To stop a search, end its worker.

use recraft_checks::Property;
use recraft_protocol::mistakes::Mistakes;
use recraft_sim::run::Run;

use crate::exhaustive::recraft::{Recraft, worlds};
use crate::exhaustive::search::Search;
use crate::explore::hunt::{Find, Found, Hunt};
use crate::explore::rule_check::RuleCheck;

/// How many states of a small world are searched between two reports.
const SLICE: usize = 500;
/// How long a run continues after the last step, in microseconds, so that the checks of the simulated world
/// find the violation.
const AFTERWARDS_US: u64 = 5_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchJob {
    Hunt(Hunt),
    /// An exhaustive search of a small world.
    Search {
        /// The position of the world in [`worlds::NAMED`].
        world: u32,
        /// The deliberate mistakes of the nodes.
        mistakes: Mistakes,
        /// After how many states the search stops.
        states_max: u64,
        /// The property that you want to see violated, or `None` for any property. The search ends at the
        /// first violation, which may be of another property.
        property: Option<Property>,
    },
    RuleCheck(RuleCheck),
}

/// A progress report or a result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::large_enum_variant, reason = "a report is sent at once, and never kept in a list")]
pub enum Report {
    /// How many random runs have been played so far, without a result.
    Looked(u64),
    /// A run was found, and the search makes it shorter.
    Shrinking {
        /// How many shorter runs have been tried.
        replays: u32,
        /// How many commands are left.
        commands: u64,
    },
    /// The progress of a search in a small world.
    Searched {
        /// How many states have been reached.
        states: u64,
        /// How many states wait for their successors.
        waiting: u64,
        /// The search has seen all states that this many steps can reach.
        depth: u32,
    },
    Found {
        find: Find,
        /// Whether this is the final result. Otherwise, the search is still making the run shorter.
        last: bool,
    },
    /// The search has found a violation, but the simulated world cannot follow the steps, or its checks do
    /// not see the violation. An example is a node that waits for ever.
    Untold { steps: u64 },
    Nothing {
        /// Whether the search has seen every state, so that there is nothing to find.
        all: bool,
    },
}

impl Report {
    /// Whether this is the last report.
    #[must_use]
    pub const fn is_last(&self) -> bool {
        match self {
            Self::Found { last, .. } => *last,

            Self::Untold { .. } | Self::Nothing { .. } => true,
            Self::Looked(_) | Self::Shrinking { .. } | Self::Searched { .. } => false,
        }
    }
}

impl SearchJob {
    /// Carries out the search, and reports its progress with `tell`. The final report is the
    /// [last](Report::is_last) one.
    pub fn play(&self, tell: &mut dyn FnMut(Report)) {
        let last = match *self {
            Self::Hunt(ref hunt) => result_of_random_runs(hunt.play(tell)),
            Self::RuleCheck(ref check) => result_of_random_runs(check.play(tell)),
            Self::Search { world, mistakes, states_max, property } => {
                search(world, mistakes, (states_max, property), tell)
            }
        };
        tell(last);
    }
}

fn result_of_random_runs(find: Option<Find>) -> Report {
    match find {
        Some(find) => Report::Found { find, last: true },
        None => Report::Nothing { all: false },
    }
}

fn search(
    world: u32,
    mistakes: Mistakes,
    (states_max, property): (u64, Option<Property>),
    tell: &mut dyn FnMut(Report),
) -> Report {
    let Some((_, scope)) = worlds::NAMED.get(world as usize) else { return Report::Nothing { all: false } };
    let mut scope = scope();
    scope.setup.settings.mistakes = mistakes;
    let mut search = Search::new(Recraft::new(scope.clone()));
    loop {
        let now = search.advance(SLICE);
        let states = now.states as u64;
        let waiting = now.waiting as u64;
        tell(Report::Searched { states, waiting, depth: now.depth });
        if now.done || states >= states_max {
            let Some(trace) = search.found() else { return Report::Nothing { all: now.done } };
            let steps = trace.actions.len() as u64;
            let find = trace.run(&scope).and_then(|run| told(run, property));
            return find.map_or(Report::Untold { steps }, |find| Report::Found { find, last: true });
        }
    }
}

/// Plays the steps of the search as a run, and returns the violation that the checks find. If the requested
/// property is violated, it returns this violation, otherwise the first one.
fn told(run: Run, property: Option<Property>) -> Option<Find> {
    let played = run.play(run.last_command_us() + AFTERWARDS_US);
    let asked = property.and_then(|property| played.checks().status(property).violations.first());
    let violation = asked.or_else(|| played.checks().first_violation())?;
    Some(Find { nth: None, at_us: violation.at_us, what: Found::Violated(violation.property), run })
}
