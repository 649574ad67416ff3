//! The words for pins, and for edits that are not possible.

use recraft_explain::words::lists::all_clauses;
use recraft_explain::words::outside::{command_error, command_words};
use recraft_explain::words::pins::pin_label;
use recraft_explain::words::sentence;
use recraft_history::edit::{EditError, Pin};
use recraft_history::{BRANCHES_MAX, Misfit};
use recraft_i18n::punctuation::signs;
use recraft_i18n::{NodeNames, t};
use recraft_scene::lanes::NamedPin;
use recraft_sim::command::{Command, CommandError};

use super::companions::hidden_pins;
use crate::branches::{network_changes, protocol_changes};

pub fn named(pins: &[Pin], names: &NodeNames) -> Vec<NamedPin> {
    let hidden = hidden_pins(pins);
    pins.iter().map(|pin| NamedPin { is_hidden: hidden.contains(&pin.id), ..name(pin, names) }).collect()
}

/// All that an edit of the first of these pins takes along, such as "cut both directions between n1 and n5".
pub fn group_words(group: &[&NamedPin], names: &NodeNames) -> String {
    if let [first, _] = group
        && let Command::CutLink { from, to } = first.pin.command
    {
        let [one, other] = [from.min(to), from.max(to)].map(|node| names.of(node));
        return t!("cut both directions between {one} and {other}", one, other);
    }
    all_clauses(group.iter().filter(|named| !named.is_hidden).map(|named| named.title.clone()))
}

fn name(pin: &Pin, names: &NodeNames) -> NamedPin {
    let with =
        |label: &str, title| NamedPin { pin: pin.clone(), label: label.into(), title, is_hidden: false };
    let mut changes = Vec::new();
    if let Some((old, new)) = pin.settings_change() {
        changes = protocol_changes(old, new);
    } else if let Some((old, new)) = pin.network_change() {
        changes = network_changes(old, new);
    }
    if !changes.is_empty() {
        let changes = changes.join(signs().comma);
        return with(&changes, changes.clone());
    }
    match pin.cuts_off().zip(pin.node()) {
        Some((true, node)) => with(t!(in "pin": "cut off"), t!("cut {node} off", node = names.of(node))),
        Some((false, node)) => with(t!(in "pin": "reconnect"), t!("reconnect {node}", node = names.of(node))),
        None => with(&pin_label(&pin.command, names), command_words(&pin.command, names)),
    }
}

/// Why a pin has no effect. `None` if it works.
pub fn why_idle(pin: &Pin, names: &NodeNames) -> Option<String> {
    if !pin.is_on {
        return Some(t!("This command is switched off.").into());
    }
    Some(t!("It does not work here: {reason}.", reason = reason(pin.misfit.as_ref()?, names)))
}

fn reason(misfit: &Misfit, names: &NodeNames) -> String {
    match misfit {
        Misfit::NoSuchMessage => t!("this message does not exist here").into(),
        Misfit::NoSuchCluster(cluster) => {
            t!("the split or merge that created {cluster} is missing here", cluster)
        }
        Misfit::NoSuchMerge => t!("this merge does not exist here").into(),
        Misfit::AlreadyCutOff(node) => t!("{node} is already cut off", node = names.of(node)),
        Misfit::NotCutOff(node) => t!("{node} is not cut off", node = names.of(node)),
        Misfit::Fails(CommandError::UnknownCluster(cluster)) => t!("{cluster} does not exist here", cluster),
        // After the semicolon comes advice for a command that you give now.
        Misfit::Fails(error) => command_error(error, names).split(';').next().unwrap_or_default().into(),
        Misfit::Refused(event) => sentence(event, names).text,
    }
}

pub fn edit_error(error: EditError) -> String {
    let text = match error {
        EditError::UnknownPin(_) => t!("This command is no longer in the run."),
        EditError::TiedToMessage => {
            t!("This command belongs to one message, so you cannot move it. You can switch it off.")
        }
        EditError::NoNode => t!("This command does not belong to one node. You can only move it in time."),
        EditError::TimeOutOfRange => {
            t!("The command or its repair would be outside the run. Choose another time.")
        }
        EditError::TooLong => t!("This run is too long to edit. Start a new run."),
        EditError::InTask => t!("Close the lesson or the task first."),
        EditError::TooManyBranches => {
            return t!(
                "There are already {limit} branches with names. Delete one first.",
                limit = BRANCHES_MAX
            );
        }
    };
    text.into()
}
