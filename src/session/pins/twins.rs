//! A cut of both directions of a link consists of two commands. For the user it is one fault, so edits and Undo take both.
//! The same holds for a drawn cut, and the placements of clients that it has made.

use recraft_history::edit::{Edit, Pin, PinId};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::placement::Clients;

fn are_twins(one: &TimedCommand, other: &TimedCommand) -> bool {
    let reverse = match one.command {
        Command::CutLink { from, to } => Command::CutLink { from: to, to: from },
        Command::MendLink { from, to } => Command::MendLink { from: to, to: from },
        _ => return false,
    };
    one.at_us == other.at_us && reverse == other.command
}

/// Whether Undo and Redo take these two successive commands together: they are twins, or the first one places clients for
/// the second.
pub fn are_one_step(first: &TimedCommand, second: &TimedCommand) -> bool {
    let Command::PlaceClients { clients, beside: Some(_) } = first.command else {
        return are_twins(first, second);
    };
    let is_for_second = match second.command {
        Command::Partition { .. } => true,
        Command::PlaceClients { clients: others, .. } => others != clients,
        Command::Load { .. } => clients == Clients::Load,
        _ => second.command.client().map(Clients::One) == Some(clients),
    };
    first.at_us == second.at_us && is_for_second
}

/// The same edit for a pin and for its companions.
pub(super) fn with_companions(edit: &Edit, pins: &[Pin]) -> Edit {
    let (Edit::Move { pin: id, .. } | Edit::Switch { pin: id, .. }) = *edit else { return edit.clone() };
    let mut edits = vec![edit.clone()];
    for pin in companions_of(id, pins) {
        edits.push(match *edit {
            // A placement keeps its own node.
            Edit::Move { at_us, .. } => Edit::Move { pin, at_us, node: None },
            _ => Edit::Switch { pin, on: matches!(edit, Edit::Switch { on: true, .. }) },
        });
    }
    if edits.len() == 1 { edit.clone() } else { Edit::All(edits) }
}

/// The pins that an edit of this one takes along: its twin, or the placements that came with a partition.
pub fn companions_of(id: PinId, pins: &[Pin]) -> Vec<PinId> {
    let Some(position) = pins.iter().position(|pin| pin.id == id) else { return Vec::new() };
    let own = &pins[position];
    if !matches!(own.command, Command::Partition { .. }) {
        return twin_of(id, pins).into_iter().collect();
    }
    let is_placement =
        |pin: &&Pin| pin.at_us == own.at_us && matches!(pin.command, Command::PlaceClients { .. });
    let before = pins[..position].iter().rev().take_while(is_placement);
    let after = pins[position + 1..].iter().take_while(is_placement);
    before.chain(after).map(|pin| pin.id).collect()
}

pub fn twin_of(id: PinId, pins: &[Pin]) -> Option<PinId> {
    let own = pins.iter().find(|pin| pin.id == id)?.timed();
    // In a pause, a link can be cut several times at the same moment.
    let earlier = pins.iter().filter(|pin| pin.id < id && pin.timed() == own).count();
    pins.iter().filter(|pin| pin.id != id && are_twins(&own, &pin.timed())).nth(earlier).map(|pin| pin.id)
}

/// A pin, its companions, and their repairs.
pub fn with_repairs(id: PinId, pins: &[Pin]) -> Vec<PinId> {
    let mut faults = companions_of(id, pins);
    faults.push(id);
    pins.iter()
        .filter(|pin| faults.iter().any(|&fault| pin.id == fault || pin.fault() == Some(fault)))
        .map(|pin| pin.id)
        .collect()
}
