//! Measures the run for the charts, a little in each frame.

use recraft_history::Follower;

use super::Session;

/// About how many steps of the simulator are replayed in a frame.
const HAPPENINGS_A_FRAME: u64 = 4_000;
/// The length of the first measuring intervals, in microseconds.
const BUCKET_US: u64 = 25_000;

impl Session {
    /// The measurement of the current branch, as far as it has come.
    pub fn follower(&self) -> Option<&Follower> {
        self.record.follower.as_deref().filter(|follower| follower.branch() == self.history.branch().id())
    }

    /// The start and the end of the range that the user has chosen in the charts, in microseconds.
    pub const fn summed_up(&self) -> Option<(u64, u64)> {
        self.record.summed_up
    }

    /// Whether the current branch has been measured completely.
    pub fn is_measured(&self) -> bool {
        self.record.follower.as_ref().is_some_and(|follower| follower.has_arrived(&self.history))
    }

    /// Measures a little more of the current branch. Returns whether there is more to measure.
    pub fn measure_on(&mut self) -> bool {
        let history = &self.history;
        let follows = |follower: &&mut Box<Follower>| follower.branch() == history.branch().id();
        match self.record.follower.as_mut().filter(follows) {
            Some(follower) => !follower.follow(history, HAPPENINGS_A_FRAME),
            None => {
                self.record.follower = Some(Box::new(Follower::new(history, BUCKET_US)));
                true
            }
        }
    }
}
