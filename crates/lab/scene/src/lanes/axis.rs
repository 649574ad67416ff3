//! The time axis. It is linear between its knots, which are where steps begin and pins stand.

use recraft_sim::order::Order as _;

use std::ops::Range;

use super::{Fill, LETTERS, PinMark, Row};
use crate::text::width;

/// A fault hides the steps that would have followed it. These knots after it keep room to drag it there.
const AFTER_FAULT_US: [u64; 2] = [30_000, 80_000];
/// A short run is stretched by at most this factor. The rest of the width is for the time after its last step.
const STRETCH_MAX: f32 = 2.5;
/// A run gets room for the durations of its steps if it then needs to shrink only this far.
const TIMED_SQUEEZE: f32 = 0.85;
const NAMED_REGIONS_MAX: usize = 6;

/// Which part of a long run is in view: this time is at this share of the width, as far as the ends of the run allow.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Window {
    pub at_us: u64,
    pub share: f32,
}

/// How an axis may be fitted into its plot.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fit {
    /// How far it may shrink before it shows only the window.
    pub squeeze: f32,
    /// Whether spare room is for the durations of the steps.
    pub has_durations: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// At least two, in order of time.
    knots: Vec<Knot>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Knot {
    us: u64,
    x: f32,
}

/// A time that needs at least this width.
struct Demand {
    time: Range<u64>,
    width: f32,
}

impl Axis {
    pub fn linear(time: &Range<u64>, plot: &Range<f32>) -> Self {
        let end_us = time.end.max(time.start + 1);
        Self { knots: vec![Knot { us: time.start, x: plot.start }, Knot { us: end_us, x: plot.end }] }
    }

    /// An axis for these rows.
    pub fn fitted(rows: &[Row], time: &Range<u64>, plot: &Range<f32>, fit: Fit, window: Window) -> Self {
        let time = time.start..time.end.max(time.start + 1);
        let room = plot.end - plot.start;
        let mut squeeze = fit.squeeze;
        let mut axis = Self::natural(rows, &time, false);
        if fit.has_durations && axis.x(u64::MAX) <= room {
            let timed = Self::natural(rows, &time, true);
            if timed.x(u64::MAX) * TIMED_SQUEEZE <= room {
                axis = timed;
                squeeze = squeeze.min(TIMED_SQUEEZE);
            }
        }
        let natural = axis.x(u64::MAX);
        let scale = (room / natural).clamp(squeeze, STRETCH_MAX);
        let hidden = (natural * scale - room).max(0.0);
        let scrolled = (axis.x(window.at_us) * scale - window.share * room).clamp(0.0, hidden);
        for knot in &mut axis.knots {
            knot.x = plot.start + knot.x * scale - scrolled;
        }
        if let Some(last) = axis.knots.last_mut() {
            last.x = last.x.max(plot.end);
        }
        axis
    }

    /// The axis with as much room as everything needs, from 0 on.
    fn natural(rows: &[Row], time: &Range<u64>, has_durations: bool) -> Self {
        let demands: Vec<Demand> =
            rows.iter().flat_map(|row| demands_of(row, time.end, has_durations)).collect();
        let mut times = vec![time.start, time.end];
        times.extend(demands.iter().flat_map(|demand| [demand.time.start, demand.time.end]));
        for fault in rows.iter().flat_map(|row| &row.pins).filter(|pin| pin.is_fault) {
            times.extend(AFTER_FAULT_US.map(|after_us| time.end.min(fault.at_us + after_us)));
        }
        times.order_by(Ord::cmp);
        times.dedup();

        let mut widths: Vec<f32> = times.windows(2).map(|pair| width_of(pair[1] - pair[0])).collect();
        let index_of = |us: u64| times.partition_point(|&other| other < us);
        for demand in &demands {
            let parts = &mut widths[index_of(demand.time.start)..index_of(demand.time.end)];
            let factor = (demand.width / parts.iter().sum::<f32>()).max(1.0);
            for part in parts {
                *part *= factor;
            }
        }

        let mut knots = vec![Knot { us: times[0], x: 0.0 }];
        let mut x = 0.0;
        for (&us, width) in times[1..].iter().zip(widths) {
            x += width;
            knots.push(Knot { us, x });
        }
        Self { knots }
    }

    /// The position of a time. It can be outside the window.
    pub fn x(&self, us: u64) -> f32 {
        let (left, right) = self.around(self.knots.partition_point(|knot| knot.us <= us));
        let share = (us.clamp(left.us, right.us) - left.us) as f32 / (right.us - left.us) as f32;
        left.x + share * (right.x - left.x)
    }

    pub fn time_at(&self, x: f32) -> u64 {
        let (left, right) = self.around(self.knots.partition_point(|knot| knot.x <= x));
        let share = f64::from(((x - left.x) / (right.x - left.x)).clamp(0.0, 1.0));
        left.us + (share * (right.us - left.us) as f64).round() as u64
    }

    fn around(&self, knots_before: usize) -> (Knot, Knot) {
        let right = knots_before.clamp(1, self.knots.len() - 1);
        (self.knots[right - 1], self.knots[right])
    }
}

/// The width of a time in which nothing happens. It is 32 pixels for 25 ms, and 190 pixels for a minute.
fn width_of(us: u64) -> f32 {
    21.0 * libm::log1pf(us as f32 / 7_000.0)
}

fn demands_of(row: &Row, end_us: u64, has_durations: bool) -> Vec<Demand> {
    let mut demands = Vec::new();
    for bar in &row.bars {
        let Some(label) = bar.labels.first() else { continue };
        // A bar that still grows must not move the axis all the time.
        let is_open = bar.until_us >= row.end_us;
        let time = bar.from_us..if is_open { end_us } else { bar.until_us };
        if bar.fill.is_step() {
            let timed = if has_durations { bar.timed_label() } else { None };
            demands
                .push(Demand { time, width: 1.15 * width(timed.as_ref().unwrap_or(label), LETTERS) + 14.0 });
        } else if bar.fill == Fill::Request {
            demands.push(Demand { time, width: 110.0 });
        }
    }
    for region in &row.regions {
        let time = region.from_us..region.until_us;
        let pins: f32 = row.pins.iter().filter(|pin| time.contains(&pin.at_us)).map(PinMark::width).sum();
        let label = region.labels.last().map_or(0.0, |label| width(label, LETTERS));
        // With shared chance, a row can have many tiny regions.
        if row.regions.len() <= NAMED_REGIONS_MAX {
            demands.push(Demand { time, width: 1.15 * (pins + label) + 14.0 });
        }
    }
    let mut groups = row.pins.chunk_by(|one, other| one.at_us == other.at_us).peekable();
    while let Some(group) = groups.next() {
        let until_us = groups.peek().map_or(end_us, |next| next[0].at_us);
        let width = group.iter().map(|pin| 1.1 * pin.width() + 2.0).sum();
        demands.push(Demand { time: group[0].at_us..until_us, width });
    }
    demands
}
