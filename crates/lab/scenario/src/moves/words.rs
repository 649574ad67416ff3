//! The words of each press. The lab writes the instruction, so it always fits the targets.

use recraft_explain::words::lists::{all_of, sentence};
use recraft_explain::words::outside::command_words;
use recraft_i18n::punctuation::without_full_stop;
use recraft_i18n::{NodeNames, t, tn};
use recraft_lesson::{Press, Spot, Verb};
use recraft_protocol::machine::Operation;
use recraft_sim::command::Command;
use recraft_sim::world::World;

/// Who chooses what the reader presses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// The script has chosen.
    Guided,
    /// The reader chooses. `tool` is what a press usually does.
    Free { tool: Option<Verb> },
}

/// The name of the button of a press.
#[must_use]
pub fn label(press: &Press, world: &World) -> String {
    let names = world.names();
    match (press.verb, press.spot, &press.command) {
        (Verb::Crash, Spot::Node(node), _) => t!("Crash {node}", node = names.of(node)),
        (Verb::Restart, Spot::Node(node), _) => t!("Restart {node}", node = names.of(node)),
        (Verb::EndTimer, Spot::Node(node), _) => t!("Force a timeout on {node}", node = names.of(node)),
        (Verb::CutOff, Spot::Node(node), _) => t!("Cut {node} off", node = names.of(node)),
        (Verb::Reconnect, Spot::Node(node), _) => t!("Connect {node} again", node = names.of(node)),
        (Verb::Add, Spot::Node(node), _) => t!("Add {node}", node = names.of(node)),
        (Verb::Remove, Spot::Node(node), _) => t!("Remove {node}", node = names.of(node)),
        (Verb::Heal, ..) => t!("Heal the cut").into(),
        (Verb::SwitchRule, spot, Command::SetSettings { settings }) => {
            let now = world.settings();
            // A challenge offers the same command to take the switch back.
            let turns_off = settings.mistakes.iter_all().any(|mistake| !now.mistakes.has(mistake));
            match (spot == Spot::And, turns_off) {
                (true, true) => t!("Switch the AND off"),
                (true, false) => t!("Switch the AND on"),
                (false, true) => t!("Switch the rule off"),
                (false, false) => t!("Switch the rule on"),
            }
            .into()
        }
        (.., command) => without_full_stop(&sentence(&command_words(command, names), names)).to_string(),
    }
}

/// What to press on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Instruction {
    pub verb: Verb,
    pub text: String,
}

/// `None` if nothing on the stage can be pressed.
#[must_use]
pub fn instruction(presses: &[Press], choice: Choice, names: &NodeNames) -> Option<Instruction> {
    let on_stage = || presses.iter().filter(|press| press.spot != Spot::Button);
    // Of a node that is up and one that is down, the instruction is about the first kind.
    let usual = match choice {
        Choice::Free { tool } => tool,
        Choice::Guided => None,
    };
    let first = on_stage().find(|press| Some(press.verb) == usual).or_else(|| on_stage().next())?;
    let verb = first.verb;
    let name = |press: &Press| match press.spot {
        Spot::Node(node) => names.of(node).to_string(),
        Spot::Client(client) => client.to_string(),
        _ => t!("the manager").into(),
    };
    let is_any_node = choice != Choice::Guided && matches!(first.spot, Spot::Node(_));
    let mut targets: Vec<String> = on_stage().filter(|press| press.verb == verb).map(name).collect();
    targets.dedup();
    if is_any_node {
        let has_manager = on_stage().any(|press| press.verb == verb && press.spot == Spot::Manager);
        targets = vec![if has_manager { t!("a node or the manager") } else { t!("a node") }.into()];
    }
    let count = targets.len();
    let what = all_of(targets);
    let text = match (verb, &first.command) {
        (Verb::Send, Command::RequestAt { operation, .. }) if is_any_node => request(operation),
        (Verb::Add | Verb::Remove, _) if is_any_node => t!("Press a node to add or remove it").into(),
        (Verb::Crash, _) => tn!(count, "Press {what} to crash it", "Press {what} to crash them", what),
        (Verb::Restart, _) => tn!(count, "Press {what} to restart it", "Press {what} to restart them", what),
        (Verb::Pause, _) => tn!(count, "Press {what} to pause it", "Press {what} to pause them", what),
        (Verb::Resume, _) => {
            tn!(count, "Press {what} to let it continue", "Press {what} to let them continue", what)
        }
        (Verb::EndTimer, _) => {
            tn!(count, "Press {what} to force a timeout", "Press {what} to force timeouts", what)
        }
        (Verb::CutOff, _) => tn!(count, "Press {what} to cut it off", "Press {what} to cut them off", what),
        (Verb::Reconnect, _) => {
            tn!(count, "Press {what} to connect it again", "Press {what} to connect them again", what)
        }
        (Verb::Add, _) => tn!(count, "Press {what} to add it", "Press {what} to add them", what),
        (Verb::Remove, _) => tn!(count, "Press {what} to remove it", "Press {what} to remove them", what),
        (Verb::Send, _) => {
            tn!(count, "Press {what} to send its request", "Press {what} to send their requests", what)
        }
        (Verb::Drop, _) => t!("Press a message to drop it").into(),
        (Verb::Heal, _) => t!("Press the cut to heal it").into(),
        (Verb::SwitchRule, _) => t!("Press the AND to switch it").into(),
        (Verb::Other, _) => return None,
    };
    if is_any_node && on_stage().any(|press| matches!(press.spot, Spot::Client(_))) {
        return Some(Instruction { verb, text: t!("{press}. You can also press a client", press = text) });
    }
    Some(Instruction { verb, text })
}

fn request(operation: &Operation) -> String {
    match operation {
        Operation::Put { key, value } => t!("Press a node to write {key} = {value}", key, value),
        other => t!("Press a node to read {key}", key = other.key()),
    }
}
