//! Plays a whole experiment on threads. The page has no threads: its workers share the runs instead.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::{Design, Experiment, Results};

/// How to play an experiment.
#[derive(Clone, Copy)]
pub struct Host {
    pub threads: usize,
    /// Whether to end early. The runs that are finished stay.
    pub stops: fn() -> bool,
    /// Hears how many runs have begun, and of how many.
    pub tells: fn(usize, usize),
}

impl Default for Host {
    /// All cores, to the end, in silence.
    fn default() -> Self {
        Self {
            threads: std::thread::available_parallelism().map_or(1, usize::from),
            stops: || false,
            tells: |_, _| (),
        }
    }
}

impl Experiment {
    /// Plays all runs, seed after seed. `design` must be its own.
    #[must_use]
    pub fn play_all(&self, design: &Design, host: Host) -> Results {
        let (next, results) = (AtomicUsize::new(0), Mutex::new(Results::new(design)));
        let (cases, runs) = (self.case_count(), self.case_count() * self.seeds as usize);
        std::thread::scope(|scope| {
            for _ in 0..host.threads.clamp(1, runs) {
                scope.spawn(|| {
                    let mut own = self.clone();
                    while let Some(run) = Some(next.fetch_add(1, Ordering::Relaxed)).filter(|&run| run < runs)
                    {
                        (host.tells)(run, runs);
                        let Some(dot) = own.play(run % cases, (run / cases) as u32, host.stops) else {
                            return;
                        };
                        if let Ok(mut results) = results.lock() {
                            results.add(dot);
                        }
                    }
                });
            }
        });
        results.into_inner().unwrap_or_default()
    }
}
