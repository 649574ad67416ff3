//! The messages of the lanes.

use recraft_history::edit::PinId;
use recraft_scene::hand::{Phase, Pointer};
use recraft_scene::lanes::{Bar, Detail, Lane};

use super::Tab;

#[derive(Clone, Debug)]
pub enum LanesMsg {
    Point(Phase, Pointer),
    /// The user has dragged along a chart to this simulated time, in microseconds.
    Scrub(u64),
    /// Move the window this many pixels to the right.
    Scroll(f32),
    Show(Detail),
    /// Open the card of an item, and give it the keyboard focus.
    Open(LaneItem),
    Close,
    /// Open a view at this time.
    View(Tab, u64),
}

/// Something in the lanes that has a card.
#[derive(Clone, Debug, PartialEq)]
pub enum LaneItem {
    Pin(PinId),
    Lane(Lane),
    Step(Bar),
}
