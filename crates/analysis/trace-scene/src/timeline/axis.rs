//! The clock times below a timeline.

use recraft_trace::timeline::Span;
use recraft_trace::wall_clock::WallClock;

use super::share;

const SECOND_MS: u64 = 1_000;
const MINUTE_MS: u64 = 60 * SECOND_MS;
const HOUR_MS: u64 = 60 * MINUTE_MS;
const DAY_MS: u64 = 24 * HOUR_MS;

/// A view has at most this many steps.
const STEPS_MAX: u64 = 7;

/// Each unit, with the multiples that are round times.
const STEPS: [(u64, &[u64]); 4] = [
    (1, &[1, 2, 5, 10, 20, 50, 100, 200, 500]),
    (SECOND_MS, &[1, 2, 5, 10, 15, 30]),
    (MINUTE_MS, &[1, 2, 5, 10, 15, 30]),
    (HOUR_MS, &[1, 2, 3, 6, 12]),
];

#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// From 0 to 1.
    pub at: f32,
    pub label: String,
}

/// Round times in the log's own time zone. Midnight has the date of the new day.
pub(super) fn ticks(clock: WallClock, view: Span) -> Vec<Tick> {
    let step_ms = step_ms(view.length_us() / 1_000);
    let step_us = step_ms * 1_000;
    let like = match step_ms {
        ..100 => "00:00:00.000",
        100..SECOND_MS => "00:00:00.0",
        SECOND_MS..MINUTE_MS => "00:00:00",
        _ => "00:00",
    };
    let until_first_us = (step_us - clock.local_us(view.from_us) % step_us) % step_us;
    let mut ticks = Vec::new();
    for step in 0..=STEPS_MAX {
        let time_us = view.from_us.saturating_add(until_first_us).saturating_add(step * step_us);
        if time_us > view.until_us {
            break;
        }
        let is_midnight = clock.local_us(time_us).is_multiple_of(DAY_MS * 1_000);
        let date = if is_midnight { clock.date(time_us) } else { None };
        ticks.push(Tick {
            at: share(view, time_us),
            label: date.unwrap_or_else(|| clock.time_like(time_us, like)),
        });
    }
    ticks
}

fn step_ms(length_ms: u64) -> u64 {
    let least_ms = length_ms.div_ceil(STEPS_MAX);
    for (unit_ms, multiples) in STEPS {
        if let Some(multiple) = multiples.iter().find(|multiple| *multiple * unit_ms >= least_ms) {
            return multiple * unit_ms;
        }
    }
    least_ms.next_multiple_of(DAY_MS)
}
