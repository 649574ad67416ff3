//! How fast the run of a lesson or a replay plays from one beat to the next.

use recraft_sim::flight::Fate;

use crate::Session;
use crate::speed::Speed;

/// The slowest speed of a lesson, relative to real time. The reader can follow a message of 15 ms.
const SLOWEST: f64 = 1.0 / 40.0;
/// Playing from one beat to the next takes about this long at most, in real milliseconds.
pub(super) const STRETCH_MS: f64 = 7_000.0;
/// How much faster a lesson plays while no message is in flight.
const QUIET: f64 = 3.0;
/// If the reader presses Next again on the way, the next beat is reached after this many real milliseconds.
pub(super) const HURRY_MS: f64 = 600.0;
/// A replay stands still for this many real milliseconds after each step.
const REPLAY_REST_MS: f64 = 900.0;
/// How many simulated microseconds pass in a real millisecond while a replay stands still.
const REPLAY_REST: f64 = 0.5;

/// The way from one beat to the next, in simulated time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Stretch {
    pub(super) from_us: u64,
    pub(super) to_us: u64,
}

impl Session {
    /// How many simulated microseconds pass in a real millisecond while the run plays to the next beat. It is
    /// slow while messages are in flight, and faster otherwise. It is never so slow that the reader waits
    /// long. In a replay, it stands still after each step.
    pub(crate) fn lesson_pace(&mut self, real_ms: f64) -> Option<f64> {
        let player = self.player.as_mut()?;
        let Stretch { from_us, to_us } = player.stretch?;
        if let Some(rests_ms) = player.replay_rests_ms.as_mut().filter(|rests_ms| **rests_ms > 0.0) {
            *rests_ms -= real_ms;
            return Some(REPLAY_REST);
        }
        let wish = self.playback.speed.factor() / Speed::default().factor();
        let slowest = (SLOWEST * wish * 1000.0).max(to_us.saturating_sub(from_us) as f64 / STRETCH_MS * wish);
        let world = self.world();
        let flies = world.flights().any(|flight| {
            !flight.is_held() && matches!(flight.fate, Fate::Arrives) && flight.due_us > world.now_us()
        });
        Some(if flies { slowest } else { slowest * QUIET })
    }

    /// Lets a replay stand still, and then go on to its next step.
    pub(crate) fn continue_replay(&mut self) {
        while !self.playback.is_moving()
            && let Some(rests_ms) = self.player.as_mut().and_then(|player| player.replay_rests_ms.as_mut())
        {
            *rests_ms = REPLAY_REST_MS;
            self.play_to_next_beat();
        }
    }
}
