//! A short run in a few sentences, as a teacher would tell it: the faults, the requests, the elections and the commits.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::observation::{CommitEvidence, Observation};
use recraft_protocol::settings::{Extensions, Reads};
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::world::World;

use super::lists::{all_of, sentence, time};
use super::outside::command_words;

/// With more sentences, a run is easier to follow in the list of events.
const SENTENCES_MAX: usize = 24;

/// What has happened in this world, in its order. It is empty if too much has happened.
#[must_use]
pub fn recap(world: &World) -> Vec<String> {
    let names = world.names();
    let mut sentences = conditions(world.settings().extensions);
    // The node whose election the last sentence tells.
    let mut candidate = None;
    for event in world.events() {
        let (text, is_about) = match &event.what {
            What::Commanded { command } => (commanded(command, names), None),
            What::Observed { node, observation } => {
                let text = observed(&names.of(node), observation);
                let stands = matches!(observation, Observation::StoodForElection { .. });
                let wins = matches!(observation, Observation::BecameLeader { .. });
                // Its victory, or its next election, says all that matters about the earlier one.
                if (stands || wins) && candidate == Some(*node) {
                    sentences.pop();
                }
                (text, if stands { Some(*node) } else { None })
            }
            _ => continue,
        };
        let Some(text) = text else { continue };
        sentences.push(text);
        candidate = is_about;
        if sentences.len() > SENTENCES_MAX {
            return Vec::new();
        }
    }
    sentences
}

/// The extensions that an example can need. Without them, a reader could not repeat it.
fn conditions(extensions: Extensions) -> Vec<String> {
    let mut sentences = Vec::new();
    if extensions.batch == 1 {
        sentences.push(t!("Each message has at most one entry.").to_owned());
    }
    if extensions.fast_backup {
        sentences.push(t!("The nodes use fast log backtracking.").to_owned());
    }
    if extensions.reads != Reads::ThroughLog {
        sentences.push(t!("Reads do not go through the log.").to_owned());
    }
    sentences
}

fn commanded(command: &Command, names: &NodeNames) -> Option<String> {
    Some(match command {
        // The node reports its election itself.
        Command::SetRules { .. } | Command::Timeout { .. } => return None,
        Command::Crash { node } => t!("{node} crashes.", node = names.of(node)),
        Command::Restart { node } => t!("{node} restarts.", node = names.of(node)),
        Command::Partition { groups } if groups.len() == 1 => {
            t!("A partition cuts off only {nodes}.", nodes = all_of(names.each(groups[0].iter())))
        }
        Command::Heal => t!("The network heals.").to_owned(),
        Command::Delay { .. } => t!("A message is delayed.").to_owned(),
        Command::RequestAt { node, operation, .. } => {
            t!("A client sends “{operation}” to {node}.", operation, node = names.of(node))
        }
        other => sentence(&command_words(other, names), names),
    })
}

fn observed(node: &str, observation: &Observation) -> Option<String> {
    Some(match observation {
        Observation::StoodForElection { at, .. } => {
            t!("{node} asks for votes in {time}.", node, time = time(*at))
        }
        Observation::BecameLeader { at, .. } => t!("{node} wins {time}.", node, time = time(*at)),
        Observation::Committed { index, how: CommitEvidence::Counted { .. } } => {
            t!("{node} commits entry {index}.", node, index)
        }
        _ => return None,
    })
}
