//! The messages of the lanes.

use recraft_history::edit::PinId;
use recraft_protocol::types::NodeId;
use recraft_scene::hand::{Phase, Pointer};
use recraft_scene::lanes::{Bar, Detail, Lane, PinKey};
use recraft_session::PinAction;
use recraft_session::aids::FaultKind;

use super::Tab;

#[derive(Clone, Debug)]
pub enum LanesMsg {
    Point(Phase, Pointer),
    /// The user has dragged along a chart to this simulated time, in microseconds.
    Scrub(u64),
    /// Move the window this many pixels to the right.
    Scroll(f32),
    /// Fit the whole run into the lanes, or give the steps their room again.
    Fit(bool),
    Show(Detail),
    /// Open the lanes at this pin.
    ShowPin(PinId),
    /// Open the card of an item, and give it the keyboard focus.
    Open(LaneItem),
    Close,
    /// Open a view at this time.
    View(Tab, u64),
    /// Pause at this time, which can be in the pale future.
    GoTo(u64),
    /// Open the card of a request with this fault map, or without any.
    Map(PinId, Option<FaultKind>),
    /// Choose this node and time in the map of a request.
    Aim(Option<NodeId>, u64),
    /// An edit whose button disappears with it. The keyboard focus must not fall on another button that edits.
    Edit(PinAction),
    RandomFaults,
    AddNote,
    WriteNote(u32, String),
    MoveNote(u32, u64),
    RemoveNote(u32),
}

/// Something in the lanes that has a card.
#[derive(Clone, Debug, PartialEq)]
pub enum LaneItem {
    Pin(PinId),
    Note(u32),
    Lane(Lane),
    Step(Bar),
    /// The keys that cannot be written at this time.
    Downtime(u64),
}

impl From<PinKey> for LaneItem {
    fn from(key: PinKey) -> Self {
        match key {
            PinKey::Command(id) => Self::Pin(id),
            PinKey::Note(id) => Self::Note(id),
        }
    }
}
