//! Where the dots and marks of a row are. The page and the SVG file only write this out, each in its own way.

use std::fmt::Write as _;
use std::ops::Range;

use recraft_scenario::model::Observed;

use crate::{Chart, Real, Row, Sample, Value};

/// The largest distance between two dots of a stack. They are closer if the highest stack needs it.
const PITCH_MAX: f32 = 4.0;

/// The room for the dots of a row, in the units of an SVG picture. There, y grows downwards.
#[derive(Clone, Copy, Debug)]
pub struct Frame {
    /// The ends of the axis.
    pub left: f32,
    pub right: f32,
    /// Where the first dot of a stack is, and where the highest stack must end.
    pub bottom: f32,
    pub top: f32,
    /// Into how many steps the axis is divided. Dots on the same step form a stack.
    pub steps: u16,
    /// More crosses would only cover each other. The figures of the row have their number.
    pub crosses_max: usize,
}

impl Frame {
    /// The x of a [share](crate::Axis::share) of the axis.
    #[must_use]
    pub fn x(&self, share: f32) -> f32 {
        self.left + (self.right - self.left) * share
    }
}

/// Where a value is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Position {
    /// See [`Axis::share`](crate::Axis::share).
    OnAxis(f32),
    /// Beside the axis, with the runs that do not recover in time.
    Never,
}

/// What a row shows besides its dots. [`Chart::legend`] explains these to the reader.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ChartMark {
    /// A run that violates a safety property.
    Cross(Position),
    Published(Position),
    /// The real outage, between two shares of the axis. If they are equal, the bar is a circle.
    Observed {
        low: f32,
        high: f32,
    },
    /// The median time without a leader.
    WithoutLeader(Position),
    /// The 95 % interval of the median.
    Interval {
        low: Position,
        high: Position,
    },
    Median(Position),
    P95(Position),
}

/// Dots with nearly the same value, on top of each other.
#[derive(Clone, Debug)]
struct Stack {
    share: f32,
    /// Their places in [`Row::dots`].
    dots: Range<usize>,
}

/// The picture of one row.
#[derive(Clone, Debug)]
pub struct Strip {
    frame: Frame,
    stacks: Vec<Stack>,
    /// The distance between two dots of a stack.
    pitch: f32,
    /// A later mark covers an earlier one.
    pub marks: Vec<ChartMark>,
}

impl Strip {
    #[must_use]
    pub fn of(chart: &Chart, row: &Row, frame: Frame) -> Self {
        let on_axis = &row.dots[..row.dots.len() - row.never];
        Self { marks: marks(chart, row, frame.crosses_max), ..Self::of_dots(chart, on_axis, frame) }
    }

    fn of_dots(chart: &Chart, dots: &[Sample], frame: Frame) -> Self {
        let stacks = stacks(chart, dots, frame.steps);
        let highest = stacks.iter().map(|stack| stack.dots.len()).max().unwrap_or(1);
        let pitch = ((frame.bottom - frame.top) / highest as f32).min(PITCH_MAX);
        Self { frame, stacks, pitch, marks: Vec::new() }
    }

    /// All dots as one SVG path, for a line with round ends. A row can have thousands of them.
    #[must_use]
    pub fn dots_path(&self) -> String {
        let mut path = String::new();
        for stack in &self.stacks {
            let x = self.frame.x(stack.share);
            if self.pitch < 1.0 {
                // Dots that are so close look like a line.
                let _ = write!(path, "M{x:.1} {:.1}V{:.1}", self.y(0), self.y(stack.dots.len() - 1));
            } else {
                for level in 0..stack.dots.len() {
                    let _ = write!(path, "M{x:.1} {:.1}v.01", self.y(level));
                }
            }
        }
        path
    }

    /// The x and the y of the dot that has this place in [`Row::dots`]. `None` if it is not on the axis.
    #[must_use]
    pub fn dot(&self, place: usize) -> Option<(f32, f32)> {
        let stack = self.stacks.iter().find(|stack| stack.dots.contains(&place))?;
        Some((self.frame.x(stack.share), self.y(place - stack.dots.start)))
    }

    fn y(&self, level: usize) -> f32 {
        self.frame.bottom - self.pitch * level as f32
    }
}

/// The row of the real outages, as two SVG paths for lines with round ends.
#[derive(Clone, Debug)]
pub struct RealStrip {
    pub dots: String,
    /// One for each outage of which only bounds are known, above each other.
    pub bars: String,
}

impl RealStrip {
    #[must_use]
    pub fn of(chart: &Chart, real: &Real, frame: Frame) -> Self {
        let bounded: Vec<&Observed> = real.all.iter().filter(|outage| !outage.is_exact()).collect();
        let pitch = ((frame.bottom - frame.top) / bounded.len().max(1) as f32).min(PITCH_MAX);
        let mut bars = String::new();
        for (level, outage) in bounded.into_iter().enumerate() {
            let [low, high] = shares(chart, *outage).map(|share| frame.x(share));
            let _ = write!(bars, "M{low:.1} {:.1}H{high:.1}", frame.bottom - pitch * level as f32);
        }
        Self { dots: Strip::of_dots(chart, &real.samples(), frame).dots_path(), bars }
    }
}

/// Where the bounds of a real outage are. Without an upper bound, it reaches the end of the axis.
fn shares(chart: &Chart, outage: Observed) -> [f32; 2] {
    [Value::Is(outage.min_us), outage.max_us.map_or(Value::Never, Value::Is)].map(|end| chart.axis.share(end))
}

/// The dots have numbers and are sorted, so the dots of a stack follow each other.
fn stacks(chart: &Chart, dots: &[Sample], steps: u16) -> Vec<Stack> {
    let steps = f32::from(steps);
    let mut stacks: Vec<Stack> = Vec::new();
    for (place, dot) in dots.iter().enumerate() {
        let share = (chart.axis.share(dot.value) * steps).round() / steps;
        match stacks.last_mut() {
            Some(stack) if stack.share >= share => stack.dots.end = place + 1,
            _ => stacks.push(Stack { share, dots: place..place + 1 }),
        }
    }
    stacks
}

fn marks(chart: &Chart, row: &Row, crosses_max: usize) -> Vec<ChartMark> {
    let position = |value: Value| match value {
        Value::Never => Position::Never,
        value => Position::OnAxis(chart.axis.share(value)),
    };
    let violated = row.dots.iter().filter(|dot| row.violated.binary_search(&dot.nth).is_ok());
    let mut marks: Vec<ChartMark> =
        violated.take(crosses_max).map(|dot| ChartMark::Cross(position(dot.value))).collect();
    for &(_, us) in &row.published {
        marks.push(ChartMark::Published(position(Value::Is(us))));
    }
    if let Some(outage) = row.observed {
        let [low, high] = shares(chart, outage);
        marks.push(ChartMark::Observed { low, high });
    }
    if let Some(us) = row.without_leader_us {
        marks.push(ChartMark::WithoutLeader(position(Value::Is(us))));
    }
    let Some(figures) = row.figures else { return marks };
    if let Some([low, high]) = figures.interval {
        marks.push(ChartMark::Interval { low: position(low), high: position(high) });
    }
    marks.push(ChartMark::Median(position(figures.median)));
    if let Some(p95 @ Value::Is(_)) = figures.p95 {
        marks.push(ChartMark::P95(position(p95)));
    }
    marks
}
