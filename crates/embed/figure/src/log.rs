//! Figures from the log of any Raft cluster, with the same stage as for runs of the lab.

use std::ops::Range;

use recraft_scene::animate::Animation;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_scene::spacetime::diagram::{AXIS, NAMES};
use recraft_scene::spacetime::{self, DiagramSettings};
use recraft_trace::Trace;
use recraft_trace::rules::Broken;
use recraft_trace_scene::{Logged, logged};

use crate::Style;

/// How long an animation shows each event, in milliseconds.
const EVENT_MS: u32 = 400;
/// The number of pictures for each event. Between two pictures, everything moves evenly.
const PICTURES: u32 = 2;
/// How long the last picture stays, in milliseconds.
const END_MS: u32 = 2_500;

/// The size of an event and of a node in a space-time diagram, in pixels.
const EVENT_PX: f32 = 24.0;
const NODE_PX: f32 = 46.0;

/// A space-time diagram of these events. Without a theme, it is light or dark, as the reader prefers.
#[must_use]
pub fn log_diagram(
    trace: &Trace,
    events: Range<usize>,
    broken: Option<&Broken>,
    theme: Option<Theme>,
) -> String {
    let event = broken.map_or_else(|| events.end.saturating_sub(1), Broken::at);
    let log = Logged { trace, event, share: 0.0, selected: None, broken };
    let look = DiagramSettings {
        width: NAMES + EVENT_PX * events.len() as f32,
        height: AXIS + NODE_PX * trace.nodes().len() as f32,
        theme: Theme::default(),
        // The symbol of the first event needs room, too.
        from_us: events.start as f64 - 0.5,
        span_us: events.len() as f64,
        selection: None,
        hover: None,
        cone: None,
        annotations: None,
    };
    spacetime::svg(&recraft_trace_scene::diagram(&log, 1.0, &look), theme)
}

/// A picture of the cluster after an event.
#[must_use]
pub fn log_picture(
    trace: &Trace,
    event: usize,
    broken: Option<&Broken>,
    title: &str,
    style: Style,
) -> String {
    Animation::still(&scene(trace, (event, 0.0), broken, style)).svg(1, title, style.theme)
}

/// An animation of the cluster during these events.
#[must_use]
pub fn log_animation(
    trace: &Trace,
    events: Range<usize>,
    broken: Option<&Broken>,
    title: &str,
    style: Style,
) -> String {
    let mut animation = Animation::new(style.size.0, style.size.1);
    let mut at_ms = 0;
    for event in events {
        for picture in 0..PICTURES {
            let share = picture as f32 / PICTURES as f32;
            animation.push(at_ms, &scene(trace, (event, share), broken, style));
            at_ms += EVENT_MS / PICTURES;
        }
    }
    animation.svg(at_ms + END_MS, title, style.theme)
}

fn scene(trace: &Trace, (event, share): (usize, f32), broken: Option<&Broken>, style: Style) -> Scene {
    logged(&Logged { trace, event, share, selected: None, broken }, &style.view())
}
