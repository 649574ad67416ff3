//! Recordings of a part of the run. A video takes as long as playing it. An animation is a short series of
//! pictures.

use recraft_session::{Session, Speed};

/// How much time can be recorded, in simulated microseconds.
pub const SPANS_US: [u64; 7] = [100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000];
const VIDEO_MS_MAX: u64 = 180_000;
/// The length of the shortest and of the longest animation. Animations are short because they repeat.
const ANIMATION_MS: (u64, u64) = (2_000, 12_000);
const PICTURES_A_SECOND: u64 = 10;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Span {
    /// Its start, in simulated microseconds.
    pub from_us: u64,
    pub span_us: u64,
    pub speed: Speed,
}

impl Span {
    /// Half a second from the present moment, with the speed of the session.
    pub fn of(session: &Session) -> Self {
        Self { from_us: session.world().now_us(), span_us: 500_000, speed: session.playback().speed }
    }

    pub const fn end_us(self) -> u64 {
        self.from_us + self.span_us
    }

    /// How long it takes to play, in milliseconds.
    pub fn plays_ms(self) -> u64 {
        (self.span_us as f64 / 1000.0 / self.speed.factor()).round() as u64
    }

    pub fn is_too_long(self) -> bool {
        self.plays_ms() > VIDEO_MS_MAX
    }

    /// How many pictures an animation of it has, and how many milliseconds each picture is shown.
    pub fn pictures(self) -> (u32, u32) {
        let animation_ms = self.plays_ms().clamp(ANIMATION_MS.0, ANIMATION_MS.1);
        let count = animation_ms * PICTURES_A_SECOND / 1000;
        (count as u32, (animation_ms / count) as u32)
    }

    /// The simulated time of this picture of an animation.
    pub fn picture_us(self, place: u32) -> u64 {
        let last = u64::from(self.pictures().0 - 1);
        self.from_us + self.span_us * u64::from(place).min(last) / last
    }

    /// The progress of the recording in percent.
    pub fn percent(self, now_us: u64) -> u64 {
        (now_us.saturating_sub(self.from_us) * 100 / self.span_us.max(1)).min(100)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn span(span_us: u64, rung: usize) -> Span {
        Span { from_us: 7_000, span_us, speed: Speed::rung(rung) }
    }

    #[test]
    fn an_animation_covers_its_time_span_in_equal_steps() {
        for rung in 0..Speed::COUNT {
            for span_us in SPANS_US {
                let span = span(span_us, rung);
                let (count, picture_ms) = span.pictures();
                assert!((20..=120).contains(&count) && (50..=200).contains(&picture_ms));
                assert_eq!((span.picture_us(0), span.picture_us(count - 1)), (7_000, span.end_us()));
                let steps: Vec<u64> =
                    (1..count).map(|place| span.picture_us(place) - span.picture_us(place - 1)).collect();
                assert!(steps.iter().max().unwrap() - steps.iter().min().unwrap() <= 1);
            }
        }
    }

    #[test]
    fn a_video_is_as_long_as_the_playback() {
        assert_eq!(span(500_000, 5).plays_ms(), 10_000);
        assert!(!span(5_000_000, 5).is_too_long() && span(10_000_000, 5).is_too_long());
        assert_eq!((span(1_000_000, 5).percent(7_000), span(1_000_000, 5).percent(507_000)), (0, 50));
        assert_eq!(span(1_000_000, 5).percent(9_000_000), 100);
    }
}
