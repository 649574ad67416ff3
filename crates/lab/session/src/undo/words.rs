//! What the user has done, as an imperative: "crash n1".

use recraft_explain::words::outside::command_words;
use recraft_history::Note;
use recraft_history::undo::{Change, Direction, RunChange};
use recraft_i18n::{NodeNames, t};

/// How many characters of a note are quoted.
const QUOTED_MAX: usize = 40;

pub(super) fn report(direction: Direction, action: &str) -> String {
    match direction {
        Direction::Undo => t!("Undone: {action}.", action),
        Direction::Redo => t!("Redone: {action}.", action),
    }
}

pub(super) fn change(change: &Change, names: &NodeNames) -> String {
    match change {
        Change::Run { what, .. } => run_change(what, names),
        Change::Note { before, after } => note_change(before.as_ref(), after.as_ref()),
        Change::Rename { .. } => t!("rename a branch").into(),
        Change::Deletion { name, .. } => t!("delete the branch “{name}”", name),
    }
}

pub(super) fn run_change(what: &RunChange, names: &NodeNames) -> String {
    match what {
        RunChange::Command(command) | RunChange::Inferred(Some(command)) => command_words(command, names),
        RunChange::Move(pin) => t!("move “{pin}”", pin = command_words(pin, names)),
        RunChange::SwitchOn(pin) => t!("switch on “{pin}”", pin = command_words(pin, names)),
        RunChange::SwitchOff(pin) => t!("switch off “{pin}”", pin = command_words(pin, names)),
        RunChange::Removal(pin) => t!("remove “{pin}”", pin = command_words(pin, names)),
        RunChange::RandomFaults => t!("add random faults").into(),
        RunChange::Shortening => t!("shorten the run").into(),
        RunChange::Edit | RunChange::Inferred(None) => t!("the last edit").into(),
        RunChange::NewAttempt => t!("start again").into(),
    }
}

fn note_change(before: Option<&Note>, after: Option<&Note>) -> String {
    let note = after.or(before).map_or_default(beginning);
    match (before, after) {
        (None, _) => t!("add the note “{note}”", note),
        (_, None) => t!("remove the note “{note}”", note),
        (Some(before), Some(after)) if before.text == after.text => t!("move the note “{note}”", note),
        (Some(_), Some(_)) => t!("change the note “{note}”", note),
    }
}

fn beginning(note: &Note) -> String {
    let text = note.text.trim();
    match text.char_indices().nth(QUOTED_MAX) {
        Some((end, _)) => format!("{}…", text[..end].trim_end()),
        None => text.into(),
    }
}
