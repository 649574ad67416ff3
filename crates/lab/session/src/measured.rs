//! Measures the run for the charts, a little in each frame.

use recraft_history::Measurement;

use super::Session;

/// About how many steps of the simulator are replayed in a frame.
const HAPPENINGS_A_FRAME: u64 = 4_000;
/// The length of the first measuring intervals, in microseconds.
const BUCKET_US: u64 = 25_000;

impl Session {
    /// The measurement of the current branch, as far as it has come.
    pub fn measurement(&self) -> Option<&Measurement> {
        self.record
            .measurement
            .as_deref()
            .filter(|measurement| measurement.branch() == self.history.branch().id())
    }

    /// The start and the end of the range that the user has chosen in the charts, in microseconds.
    pub const fn summed_up(&self) -> Option<(u64, u64)> {
        self.record.summed_up
    }

    /// Whether the current branch has been measured completely.
    pub fn is_measured(&self) -> bool {
        self.record.measurement.as_ref().is_some_and(|measurement| measurement.has_arrived(&self.history))
    }

    /// Measures a little more of the current branch. Returns whether there is more to measure.
    pub fn measure_on(&mut self) -> bool {
        let history = &self.history;
        let is_of_branch =
            |measurement: &&mut Box<Measurement>| measurement.branch() == history.branch().id();
        match self.record.measurement.as_mut().filter(is_of_branch) {
            Some(measurement) => !measurement.advance(history, HAPPENINGS_A_FRAME),
            None => {
                self.record.measurement = Some(Box::new(Measurement::new(history, BUCKET_US)));
                true
            }
        }
    }
}
