//! Where the rows, bars and pins are, and what is under a pointer.

use std::ops::Range;

use recraft_explain::words::lists::duration;
use recraft_sim::order::Order as _;

use super::axis::Fit;
use super::{Axis, Bar, Fill, Lane, PinKey, PinMark, Row, SMALL_LETTERS, Window};
use crate::geometry::{Point, Rect};
use crate::text::width;

/// The width of the column with the names.
const NAMES_PX: f32 = 68.0;
/// The height of the line with the times.
pub(super) const TIMES_PX: f32 = 15.0;
pub(super) const CROWN_PX: f32 = 20.0;
const LEVEL_PX_MAX: f32 = 30.0;
/// The gap between the rows of two runs.
const RUN_GAP_PX: f32 = 5.0;
/// How far the axis may shrink before it scrolls. Open lanes keep their words, and a slim row shows as much as it can.
const SQUEEZE_OPEN: f32 = 0.9;
const SQUEEZE_SLIM: f32 = 0.25;
/// The side column takes about a quarter of the width, so open lanes shrink further beside it.
const SQUEEZE_BESIDE_COLUMN: f32 = 0.65;
/// In a narrower row, no step would keep its name.
const NARROW_PX: f32 = 400.0;

/// The room for a picture.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Space {
    pub width: f32,
    pub height: f32,
    /// The least height of a lane. If the lanes need more room, the picture is higher. `None` is a slim row without names.
    pub lane_px: Option<f32>,
    /// Whether the side column has taken some of the width.
    pub is_beside_column: bool,
    /// Whether the whole time must be in view, however little room each step then gets.
    pub fits_whole_time: bool,
}

impl Space {
    fn squeeze(self) -> f32 {
        if self.fits_whole_time {
            0.0
        } else if self.lane_px.is_none() && self.width >= NARROW_PX {
            SQUEEZE_SLIM
        } else if self.is_beside_column {
            SQUEEZE_BESIDE_COLUMN
        } else {
            SQUEEZE_OPEN
        }
    }
}

/// The aids for a pin that is being dragged.
#[derive(Clone, Debug, PartialEq)]
pub struct Drag {
    /// Where the pin was.
    pub origin: Rect,
    /// The times to which it snaps.
    pub targets_us: Vec<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub width: f32,
    pub height: f32,
    pub is_slim: bool,
    pub axis: Axis,
    /// Each row with its frame, which leaves out the name.
    pub rows: Vec<(Row, Rect)>,
    pub selected: Option<PinKey>,
    pub drag: Option<Drag>,
}

impl Default for Picture {
    fn default() -> Self {
        Self::new(Vec::new(), &(0..1), Space::default(), Window::default())
    }
}

impl Picture {
    pub fn new(rows: Vec<Row>, time: &Range<u64>, space: Space, window: Window) -> Self {
        let is_slim = space.lane_px.is_none();
        let plot = plot(space.width, is_slim);
        let fit = Fit { squeeze: space.squeeze(), has_durations: !is_slim };
        let axis = Axis::fitted(&rows, time, &plot, fit, window);

        let levels = rows.iter().map(|row| row.levels).sum::<usize>().max(1) as f32;
        let rows_before = rows.iter().filter(|row| row.is_before).count();
        let gap = if rows_before > 0 { RUN_GAP_PX } else { 0.0 };
        let reserved = gap + if is_slim { 0.0 } else { TIMES_PX };
        let level_px =
            ((space.height - reserved) / levels).min(LEVEL_PX_MAX).max(space.lane_px.unwrap_or(0.0));
        let needed = levels * level_px + reserved;

        let mut y = if is_slim { (space.height - needed) / 2.0 } else { 0.0 };
        let mut placed = Vec::new();
        for (index, row) in rows.into_iter().enumerate() {
            if index == rows_before {
                y += gap;
            }
            let frame = Rect::new(plot.start, y, plot.end - plot.start, row.levels as f32 * level_px);
            y = frame.bottom();
            placed.push((row, frame));
        }
        let height = needed.round().max(space.height);
        Self { width: space.width, height, is_slim, axis, rows: placed, selected: None, drag: None }
    }

    /// Shows other content for the present run. The axis and the lanes stay where they are, so nothing moves under a drag.
    pub fn refill(&mut self, mut rows: Vec<Row>) {
        for (row, _) in self.rows.iter_mut().filter(|(row, _)| !row.is_before) {
            let name = std::mem::take(&mut row.name);
            *row = match rows.iter().position(|new| new.lane == row.lane) {
                Some(index) => Row { name, ..rows.swap_remove(index) },
                None => Row::new(row.lane, name),
            };
        }
    }

    /// The left and right edge of the window.
    pub fn plot(&self) -> Range<f32> {
        plot(self.width, self.is_slim)
    }

    pub fn time_in_view(&self) -> Range<u64> {
        self.axis.time_at(self.plot().start)..self.axis.time_at(self.plot().end)
    }

    /// Whether there is more to the left of the window, and to its right.
    pub fn hides(&self) -> [bool; 2] {
        [self.axis.x(0) < self.plot().start - 1.0, self.axis.x(u64::MAX) > self.plot().end + 1.0]
    }

    /// The window after scrolling this many pixels to the right.
    pub fn scrolled(&self, by: f32) -> Window {
        let plot = self.plot();
        Window { at_us: self.axis.time_at(plot.start.midpoint(plot.end) + by), share: 0.5 }
    }

    /// The bars of a row that are in view, cut to the window.
    pub fn bars<'a>(&'a self, row: &'a Row, frame: Rect) -> impl Iterator<Item = (&'a Bar, Rect)> {
        self.placed(&row.bars, row, frame)
    }

    /// The same for the regions of a fault map.
    pub fn regions<'a>(&'a self, row: &'a Row, frame: Rect) -> impl Iterator<Item = (&'a Bar, Rect)> {
        self.placed(&row.regions, row, frame)
    }

    fn placed<'a>(
        &'a self,
        bars: &'a [Bar],
        row: &'a Row,
        frame: Rect,
    ) -> impl Iterator<Item = (&'a Bar, Rect)> {
        bars.iter().filter_map(move |bar| {
            let left = self.axis.x(bar.from_us).max(frame.x);
            let right = self.axis.x(bar.until_us).min(frame.right());
            if left >= right {
                return None;
            }
            Some((bar, Rect { x: left, w: right - left, ..level(row, frame, bar.level) }))
        })
    }

    /// The pins of a row that are in view. A pin that would cover the one before it stands beside it.
    pub fn pins<'a>(&self, row: &'a Row, frame: Rect) -> Vec<(&'a PinMark, Rect)> {
        let mut line = level(row, frame, row.levels - 1);
        if !row.regions.is_empty() {
            // The map stays visible below a pin.
            line.h = (line.h - 5.0).max(13.0);
        }
        let height = (line.h - 1.0).min(22.0);
        let mut free_x = f32::MIN;
        let mut pins = Vec::new();
        for pin in &row.pins {
            let is_dragged = self.drag.is_some() && self.selected == Some(pin.id) && !row.is_before;
            let mut x = self.axis.x(pin.at_us);
            if !is_dragged {
                x = x.max(free_x);
                free_x = x + pin.width();
            }
            if x + pin.width() > frame.x && x < frame.right() {
                pins.push((pin, Rect::new(x, line.centre().y - height / 2.0, pin.width(), height)));
            }
        }
        pins
    }

    /// The pins of the present run that are in view.
    pub fn present_pins(&self) -> impl Iterator<Item = (&PinMark, Rect)> {
        self.rows.iter().filter(|(row, _)| !row.is_before).flat_map(|(row, frame)| self.pins(row, *frame))
    }

    /// The nearest pin of the present run within `reach` pixels.
    pub fn pin_at(&self, at: Point, reach: f32) -> Option<(&PinMark, Rect)> {
        let distance = |frame: &Rect| frame.nearest(at).distance(at);
        let near = self.present_pins().filter(|(_, frame)| distance(frame) <= reach);
        near.min_by(|(_, one), (_, other)| distance(one).total_cmp(&distance(other)))
    }

    pub fn row_at(&self, y: f32) -> Option<&Row> {
        self.rows.iter().find(|(_, frame)| (frame.y..frame.bottom()).contains(&y)).map(|(row, _)| row)
    }

    /// The lane of the present run at this height.
    pub fn lane_at(&self, y: f32) -> Option<Lane> {
        let row = self.row_at(y)?;
        if row.is_before { None } else { Some(row.lane) }
    }

    pub fn bar_at(&self, at: Point) -> Option<&Bar> {
        let mut bars =
            self.rows.iter().flat_map(|(row, frame)| self.regions(row, *frame).chain(self.bars(row, *frame)));
        bars.find(|(_, frame)| frame.holds(at)).map(|(bar, _)| bar)
    }

    /// The words for what is at this point, also if it has no room for them.
    #[must_use]
    pub fn words_at(&self, at: Point) -> Option<String> {
        let mut bars = self.rows.iter().flat_map(|(row, frame)| self.bars(row, *frame));
        let cut_off =
            bars.find(|(bar, frame)| bar.fill == Fill::CutOff && frame.holds(at)).map(|(bar, _)| bar);
        let below = self.bar_at(at)?;
        let bar = if matches!(below.fill, Fill::Region(_)) { below } else { cut_off.unwrap_or(below) };
        bar.timed_label().or_else(|| bar.labels.first().cloned())
    }

    /// The times at which steps begin, with their positions, as far as they have room beside the time of the right edge. The
    /// axis is uneven, so round times would say little.
    #[must_use]
    pub fn times(&self) -> Vec<(f32, String)> {
        let mut starts_us: Vec<u64> = self.steps().map(|step| step.from_us).collect();
        starts_us.order_by(Ord::cmp);
        let mut free = self.plot();
        free.end -= width(&duration(self.time_in_view().end), SMALL_LETTERS);
        let mut times = Vec::new();
        for at_us in starts_us {
            let x = self.axis.x(at_us);
            let text = if at_us == 0 { "0".into() } else { duration(at_us) };
            let right = x + width(&text, SMALL_LETTERS) + 28.0;
            if x >= free.start && right <= free.end {
                times.push((x, text));
                free.start = right;
            }
        }
        times
    }

    /// Whether the crown at the beginning of a leader's bar is at this point.
    #[must_use]
    pub fn has_crown_at(&self, at: Point) -> bool {
        self.bar_at(at).is_some_and(|bar| {
            bar.fill == Fill::Leader && at.x < self.axis.x(bar.from_us).max(self.plot().start) + CROWN_PX
        })
    }

    /// The steps of the present run, also those near the window.
    pub fn steps(&self) -> impl Iterator<Item = &Bar> {
        let rows = self.rows.iter().filter(|(row, _)| !row.is_before);
        rows.flat_map(|(row, _)| &row.bars).filter(|bar| bar.fill.is_step())
    }

    /// The nearest of the targets within `reach` pixels of `x`, or else the time there.
    pub fn snapped(&self, x: f32, targets_us: impl Iterator<Item = u64>, reach: f32) -> u64 {
        let x = x.clamp(self.plot().start, self.plot().end);
        let distance = |us: &u64| (self.axis.x(*us) - x).abs();
        let near = targets_us.filter(|us| distance(us) <= reach);
        near.min_by(|one, other| distance(one).total_cmp(&distance(other)))
            .unwrap_or_else(|| self.axis.time_at(x))
    }
}

fn plot(width: f32, is_slim: bool) -> Range<f32> {
    let left = if is_slim { 0.0 } else { NAMES_PX };
    left..width.max(left + 1.0)
}

pub(super) fn level(row: &Row, frame: Rect, level: usize) -> Rect {
    let h = frame.h / row.levels as f32;
    Rect { y: frame.y + level as f32 * h, h, ..frame }
}
