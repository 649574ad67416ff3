//! Plays a whole experiment on threads. The page has no threads: its workers share the runs instead.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::{Design, Experiment, Results};

#[derive(Clone, Copy)]
pub struct PlayOptions {
    pub threads: usize,
    /// Whether to end early. The runs that are finished stay.
    pub should_stop: fn() -> bool,
    /// Hears how many runs have begun, and of how many.
    pub on_progress: fn(usize, usize),
}

impl Default for PlayOptions {
    /// All cores, to the end, in silence.
    fn default() -> Self {
        Self {
            threads: std::thread::available_parallelism().map_or(1, usize::from),
            should_stop: || false,
            on_progress: |_, _| (),
        }
    }
}

impl Experiment {
    /// Plays all runs. `design` must be its own.
    #[must_use]
    pub fn play_all(&self, design: &Design, options: PlayOptions) -> Results {
        let cases = self.case_count();
        let runs = cases * self.seeds as usize;
        let next_run = AtomicUsize::new(0);
        let results = Mutex::new(Results::new(design));
        // Each thread takes the next run. All cases of a seed come before the next seed, so an early end leaves whole seeds.
        let work = || {
            let mut experiment = self.clone();
            loop {
                let run = next_run.fetch_add(1, Ordering::Relaxed);
                if run >= runs {
                    return;
                }
                (options.on_progress)(run, runs);
                let Some(dot) = experiment.play(run % cases, (run / cases) as u32, options.should_stop)
                else {
                    return;
                };
                if let Ok(mut results) = results.lock() {
                    results.add(dot);
                }
            }
        };
        std::thread::scope(|scope| {
            for _ in 0..options.threads.clamp(1, runs) {
                scope.spawn(work);
            }
        });
        results.into_inner().unwrap_or_default()
    }
}
