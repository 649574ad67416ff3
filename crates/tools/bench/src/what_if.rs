//! An experiment beside the random search. Both play many short runs with all checks, on one thread.

use recraft_experiment::{Experiment, PlayOptions};
use recraft_search::explore::Campaign;

/// Plays the three cases of `what-if.scenario` with this many seeds, and returns the number of events.
#[must_use]
pub fn experiment(seeds: u32) -> u64 {
    let Ok(mut experiment) = Experiment::read(include_str!("../what-if.scenario")) else { return 0 };
    if experiment.set_seeds(seeds).is_err() {
        return 0;
    }
    let results =
        experiment.play_all(&experiment.design(), PlayOptions { threads: 1, ..PlayOptions::default() });
    results.dots().map(|dot| dot.events).sum()
}

/// Plays this many runs as `recraft explore` does, and returns the number of events.
#[must_use]
pub fn explore(runs: u64) -> u64 {
    let campaign = Campaign::new(1, runs);
    (0..runs).map(|nth| campaign.explore(nth).world.statistics().events).sum()
}
