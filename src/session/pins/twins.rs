//! A cut of both directions of a link consists of two commands. For the user it is one fault, so edits and Undo take both.

use recraft_history::edit::{Edit, Pin, PinId};
use recraft_sim::command::{Command, TimedCommand};

pub fn are_twins(one: &TimedCommand, other: &TimedCommand) -> bool {
    let reverse = match one.command {
        Command::CutLink { from, to } => Command::CutLink { from: to, to: from },
        Command::MendLink { from, to } => Command::MendLink { from: to, to: from },
        _ => return false,
    };
    one.at_us == other.at_us && reverse == other.command
}

/// The same edit for a pin and for its twin, if it has one.
pub(super) fn with_twin(edit: &Edit, pins: &[Pin]) -> Edit {
    let mut second = edit.clone();
    if let Edit::Move { pin, .. } | Edit::Switch { pin, .. } = &mut second
        && let Some(twin) = twin_of(*pin, pins)
    {
        *pin = twin;
        return Edit::All(vec![edit.clone(), second]);
    }
    second
}

pub fn twin_of(id: PinId, pins: &[Pin]) -> Option<PinId> {
    let own = pins.iter().find(|pin| pin.id == id)?.timed();
    // In a pause, a link can be cut several times at the same moment.
    let earlier = pins.iter().filter(|pin| pin.id < id && pin.timed() == own).count();
    pins.iter().filter(|pin| pin.id != id && are_twins(&own, &pin.timed())).nth(earlier).map(|pin| pin.id)
}

/// A pin, its twin, and the repairs of both.
pub fn with_repairs(id: PinId, pins: &[Pin]) -> Vec<PinId> {
    let faults = [id, twin_of(id, pins).unwrap_or(id)];
    pins.iter()
        .filter(|pin| faults.iter().any(|&fault| pin.id == fault || pin.fault() == Some(fault)))
        .map(|pin| pin.id)
        .collect()
}
