//! The clock of the page: how much simulated time passes in a given real time.

use super::speed::Speed;

/// A hidden tab, a breakpoint or a slow frame must not make the run jump. So longer real times are cut to
/// this.
const REAL_MS_MAX: f64 = 50.0;
/// A step to the next event takes about this long, so that you can see what happens on the way.
const GLIDE_MS: f64 = 260.0;
/// Skipping to the next important event takes at most this long.
const SKIP_MS: f64 = 2400.0;

/// After an election, time almost stops for this many milliseconds, so that you can see the new leader.
const REST_MS: f64 = 600.0;
const REST: f64 = 0.001;

/// Whether time passes, and how fast.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Playback {
    mode: Mode,
    pub speed: Speed,
    /// The automatic speed, in simulated seconds per real second. `None` if the user has chosen a speed.
    pub auto: Option<f64>,
    /// For how many more real milliseconds time almost stops.
    rest_ms: f64,
    carry_us: f64,
}

#[derive(Clone, Debug, Default, PartialEq)]
enum Mode {
    #[default]
    Paused,
    /// Paused because the memory is full.
    Full,
    Playing,
    Gliding {
        to_us: u64,
        us_per_ms: f64,
    },
}

impl Playback {
    /// Paused, with this speed.
    pub fn with(speed: Speed) -> Self {
        Self { speed, ..Self::default() }
    }

    /// Whether time passes until the user pauses it.
    pub fn is_playing(&self) -> bool {
        self.mode == Mode::Playing
    }

    /// Whether time passes at all: playing, or moving to an event.
    pub fn is_moving(&self) -> bool {
        !matches!(self.mode, Mode::Paused | Mode::Full)
    }

    /// Whether the run has stopped because the memory is full.
    pub fn is_full(&self) -> bool {
        self.mode == Mode::Full
    }

    pub fn play(&mut self) {
        self.mode = Mode::Playing;
        self.carry_us = 0.0;
    }

    pub fn pause(&mut self) {
        self.mode = Mode::Paused;
    }

    pub fn stop_full(&mut self) {
        self.mode = Mode::Full;
    }

    /// The current speed, in simulated seconds per real second.
    pub fn factor(&self) -> f64 {
        match self.auto {
            Some(_) if self.rest_ms > 0.0 => REST,
            Some(pace) => pace,
            None => self.speed.factor(),
        }
    }

    /// Almost stops time for a moment, if the speed is automatic.
    pub const fn rest(&mut self) {
        self.rest_ms = REST_MS;
    }

    /// Moves from `now_us` to `to_us` in a short time, and stops there.
    pub fn glide(&mut self, now_us: u64, to_us: u64) {
        self.glide_within(now_us, to_us, GLIDE_MS);
    }

    /// Moves from `now_us` to `to_us` at the chosen speed, or faster if this would take too long. Stops
    /// there.
    pub fn skip(&mut self, now_us: u64, to_us: u64) {
        let at_speed_ms = to_us.saturating_sub(now_us) as f64 / (self.speed.factor() * 1000.0);
        self.glide_within(now_us, to_us, at_speed_ms.clamp(GLIDE_MS, SKIP_MS));
    }

    /// Moves from `now_us` to `to_us` in this many real milliseconds, and stops there.
    pub fn glide_within(&mut self, now_us: u64, to_us: u64, real_ms: f64) {
        let us_per_ms = (to_us.saturating_sub(now_us) as f64 / real_ms).max(1.0);
        self.mode = Mode::Gliding { to_us, us_per_ms };
        self.carry_us = 0.0;
    }

    /// Sets how many simulated microseconds pass in a real millisecond of the current glide.
    pub const fn pace(&mut self, pace: f64) {
        if let Mode::Gliding { us_per_ms, .. } = &mut self.mode {
            *us_per_ms = pace;
        }
    }

    /// Where the current glide ends.
    pub fn glides_to(&self) -> Option<u64> {
        match self.mode {
            Mode::Gliding { to_us, .. } => Some(to_us),
            Mode::Paused | Mode::Full | Mode::Playing => None,
        }
    }

    /// The simulated time after `real_ms` more of real time. Pauses when a glide arrives.
    pub fn advance(&mut self, now_us: u64, real_ms: f64) -> u64 {
        let real_ms = real_ms.clamp(0.0, REAL_MS_MAX);
        let (us_per_ms, end_us) = match self.mode {
            Mode::Paused | Mode::Full => return now_us,
            Mode::Playing => (self.factor() * 1000.0, u64::MAX),
            Mode::Gliding { to_us, us_per_ms } => (us_per_ms, to_us),
        };
        self.rest_ms = (self.rest_ms - real_ms).max(0.0);
        let passed_us = real_ms * us_per_ms + self.carry_us;
        self.carry_us = passed_us.fract();
        let then_us = now_us.saturating_add(passed_us as u64);
        if then_us < end_us {
            return then_us;
        }
        self.pause();
        end_us.max(now_us)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_does_not_pass_while_paused() {
        assert_eq!(Playback::default().advance(7, 1000.0), 7);
    }

    #[test]
    fn time_passes_exactly_at_the_chosen_speed() {
        let mut playback = Playback { speed: Speed::nearest(0.005), ..Playback::default() };
        playback.play();
        let end = (0..1000).fold(0, |now, _| playback.advance(now, 1.0 / 3.0));
        assert!((1665..=1667).contains(&end), "{end}");
    }

    #[test]
    fn only_the_automatic_speed_slows_down_for_a_moment() {
        let mut playback = Playback { speed: Speed::nearest(1.0), auto: Some(0.2), ..Playback::default() };
        playback.play();
        playback.rest();
        let rested = (0..12).fold(0, |now, _| playback.advance(now, 50.0));
        assert_eq!(rested, 600);
        assert_eq!(playback.advance(rested, 50.0), rested + 10_000);
        playback.auto = None;
        playback.rest();
        assert_eq!(playback.advance(0, 50.0), 50_000);
    }

    #[test]
    fn time_does_not_jump_after_the_tab_was_hidden() {
        let mut playback = Playback { speed: Speed::nearest(1.0), ..Playback::default() };
        playback.play();
        assert_eq!(playback.advance(0, 3_600_000.0), 50_000);
    }

    #[test]
    fn a_glide_ends_exactly_at_its_event_and_stops() {
        let mut playback = Playback::default();
        playback.glide(1_000, 40_000);
        let mut now_us = 1_000;
        for _ in 0..40 {
            now_us = playback.advance(now_us, 16.0);
        }
        assert_eq!(now_us, 40_000);
        assert!(!playback.is_moving());
    }

    #[test]
    fn a_skip_has_the_chosen_speed_and_a_time_limit() {
        let mut playback = Playback { speed: Speed::nearest(1.0), ..Playback::default() };
        for (to_us, frames) in [(1_000_000, 62), (60_000_000, 150)] {
            playback.skip(0, to_us);
            let mut now_us = 0;
            let taken = (0..1000).take_while(|_| {
                now_us = playback.advance(now_us, 16.0);
                playback.is_moving()
            });
            let taken = taken.count();
            assert!(taken.abs_diff(frames) <= 2, "{taken}");
            assert_eq!(now_us, to_us);
        }
    }

    #[test]
    fn a_glide_to_the_current_time_ends_immediately() {
        let mut playback = Playback::default();
        playback.glide(5, 5);
        assert_eq!(playback.advance(5, 16.0), 5);
        assert!(!playback.is_moving());
    }
}
