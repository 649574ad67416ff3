//! A cut of both directions of a link consists of two commands. For the user it is one fault, so edits take both.
//! The same holds for a drawn cut, and the placements of clients that it has made. Edits also take a forced recovery together with
//! the crashes and restarts of its survivors.

use recraft_history::edit::{Edit, Pin, PinId};
use recraft_sim::command::{Command, TimedCommand};

fn are_twins(one: &TimedCommand, other: &TimedCommand) -> bool {
    let reverse = match one.command {
        Command::CutLink { from, to } => Command::CutLink { from: to, to: from },
        Command::MendLink { from, to } => Command::MendLink { from: to, to: from },
        _ => return false,
    };
    one.at_us == other.at_us && reverse == other.command
}

const fn is_placement(command: &Command) -> bool {
    matches!(command, Command::PlaceClients { .. })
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

/// The pins that an edit of this one takes along: its twin, the placements that came with a partition, or the rest of a recovery.
pub(crate) fn companions_of(id: PinId, pins: &[Pin]) -> Vec<PinId> {
    let Some(position) = pins.iter().position(|pin| pin.id == id) else { return Vec::new() };
    let own = &pins[position];
    if matches!(own.command, Command::ForceMembers { .. }) {
        return parts_of_recovery(position, pins).map(|pin| pin.id).collect();
    }
    if !matches!(own.command, Command::Partition { .. }) {
        return twin_of(id, pins).into_iter().collect();
    }
    let belongs = |pin: &&Pin| pin.at_us == own.at_us && is_placement(&pin.command);
    let first = position - pins[..position].iter().rev().take_while(belongs).count();
    let last = position + pins[position + 1..].iter().take_while(belongs).count();
    // A placement that is off while the cut is on has no part in it, and the other way round.
    let companions = pins[first..=last].iter().filter(|pin| pin.id != id && pin.is_on == own.is_on);
    companions.map(|pin| pin.id).collect()
}

/// The crashes of the survivors just before the pin of a forced recovery, and their restarts just after it.
fn parts_of_recovery(position: usize, pins: &[Pin]) -> impl Iterator<Item = &Pin> {
    let own = &pins[position];
    let is_near =
        move |pin: &&Pin| pin.at_us == own.at_us && !matches!(pin.command, Command::ForceMembers { .. });
    let earlier = pins[..position].iter().rev().take_while(is_near);
    let later = pins[position + 1..].iter().take_while(is_near);
    let crashes = earlier.filter(|pin| stops_survivor(&pin.command, &own.command));
    let restarts = later.filter(|pin| starts_survivor(&pin.command, &own.command));
    crashes.chain(restarts).filter(|pin| pin.is_on == own.is_on)
}

fn stops_survivor(command: &Command, recovery: &Command) -> bool {
    matches!((command, recovery), (Command::Crash { node }, Command::ForceMembers { members, .. }) if members.contains(*node))
}

fn starts_survivor(command: &Command, recovery: &Command) -> bool {
    matches!((command, recovery), (Command::Restart { node }, Command::ForceMembers { members, .. }) if members.contains(*node))
}

/// The pins for which that of a recovery stands. If the recovery does not work, a crash or a restart that does is in sight.
pub(crate) fn hidden_pins(pins: &[Pin]) -> Vec<PinId> {
    let mut hidden = Vec::new();
    for (position, own) in pins.iter().enumerate() {
        if matches!(own.command, Command::ForceMembers { .. }) {
            let parts = parts_of_recovery(position, pins).filter(|part| own.works() || !part.works());
            hidden.extend(parts.map(|part| part.id));
        }
    }
    hidden
}

fn twin_of(id: PinId, pins: &[Pin]) -> Option<PinId> {
    let own = pins.iter().find(|pin| pin.id == id)?.timed();
    // In a pause, a link can be cut several times at the same moment.
    let earlier = pins.iter().filter(|pin| pin.id < id && pin.timed() == own).count();
    pins.iter().filter(|pin| pin.id != id && are_twins(&own, &pin.timed())).nth(earlier).map(|pin| pin.id)
}

/// A pin, its companions, and their repairs.
pub(crate) fn with_repairs(id: PinId, pins: &[Pin]) -> Vec<PinId> {
    let mut faults = companions_of(id, pins);
    faults.push(id);
    pins.iter()
        .filter(|pin| faults.iter().any(|&fault| pin.id == fault || pin.fault() == Some(fault)))
        .map(|pin| pin.id)
        .collect()
}
