//! The kinds of edits, and what they do to a list of pins.

use recraft_protocol::types::NodeId;
use recraft_sim::codec::LASTS_US_MAX;
use recraft_sim::command::TimedCommand;

use super::pin::{Pin, PinId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Move a pin to this time, and perhaps to another node. A fault takes its repair along. A repair can move in time by itself,
    /// but both always act on the same node.
    Move {
        pin: PinId,
        at_us: u64,
        node: Option<NodeId>,
    },
    Switch {
        pin: PinId,
        on: bool,
    },
    /// Add a command after all others of its time. It can name the clusters and messages that the run has at this time.
    Add(TimedCommand),
    /// Add commands, which must be in order of time. Each one gets its meaning in the run that has those before it.
    AddAll(Vec<TimedCommand>),
    Remove(Vec<PinId>),
    /// Several edits as one. The first one counts as the edited pin.
    All(Vec<Self>),
}

/// Why an edit is not possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditError {
    UnknownPin(PinId),
    /// The pin is for a single message: see [`Pin::can_move`].
    TiedToMessage,
    /// The pin does not act on a single node: see [`Pin::node`].
    NoNode,
    /// The pin or its repair would come before the start of the run, or after its longest duration.
    TimeOutOfRange,
    /// The replay would take more steps than a history can keep.
    TooLong,
    /// A judge watches the run, and an edit would get around its rules.
    InTask,
    /// There are already [`BRANCHES_MAX`](crate::BRANCHES_MAX) branches with names.
    TooManyBranches,
}

pub(super) fn find(pins: &mut [Pin], id: PinId) -> Result<&mut Pin, EditError> {
    pins.iter_mut().find(|pin| pin.id == id).ok_or(EditError::UnknownPin(id))
}

pub(super) const fn check_time(us: u64) -> Result<(), EditError> {
    if us > LASTS_US_MAX { Err(EditError::TimeOutOfRange) } else { Ok(()) }
}

pub(super) fn move_in_time(pins: &mut [Pin], id: PinId, to_us: u64) -> Result<(), EditError> {
    check_time(to_us)?;
    let moved = find(pins, id)?;
    if !moved.can_move() {
        return Err(EditError::TiedToMessage);
    }
    let from_us = moved.at_us;
    for pin in with_its_repair(pins, id) {
        pin.at_us = pin.at_us.saturating_add(to_us).checked_sub(from_us).ok_or(EditError::TimeOutOfRange)?;
        check_time(pin.at_us)?;
    }
    Ok(())
}

pub(super) fn move_to_node(pins: &mut [Pin], id: PinId, to: NodeId) -> Result<(), EditError> {
    let moved = find(pins, id)?;
    if moved.node().is_none() {
        return Err(EditError::NoNode);
    }
    let fault = moved.fault().unwrap_or(id);
    for pin in with_its_repair(pins, fault) {
        if let Some(node) = pin.intent.node_mut() {
            *node = to;
        }
    }
    Ok(())
}

fn with_its_repair(pins: &mut [Pin], id: PinId) -> impl Iterator<Item = &mut Pin> {
    pins.iter_mut().filter(move |pin| pin.id == id || pin.fault() == Some(id))
}
