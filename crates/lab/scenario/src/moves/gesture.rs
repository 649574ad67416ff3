//! Which presses give a command.

use recraft_lesson::{Press, Spot, Verb};
use recraft_protocol::io::Timer;
use recraft_protocol::mistakes::{AnyMistake, Mistake};
use recraft_protocol::settings::Settings;
use recraft_protocol::types::NodeSet;
use recraft_sim::command::Command;
use recraft_sim::world::World;

/// The presses that give a command in this state. Empty if it has no gesture.
#[must_use]
pub fn presses(command: &Command, world: &World) -> Vec<Press> {
    let press = |verb, spot| Press { verb, spot, command: command.clone() };
    let on_each =
        |verb, nodes: &NodeSet| nodes.iter().map(|node| press(verb, Spot::Node(node))).collect::<Vec<_>>();
    let one = match command {
        Command::Crash { node } => press(Verb::Crash, Spot::Node(*node)),
        Command::Restart { node } => press(Verb::Restart, Spot::Node(*node)),
        Command::Pause { node } => press(Verb::Pause, Spot::Node(*node)),
        Command::Resume { node } => press(Verb::Resume, Spot::Node(*node)),
        Command::Timeout { node } | Command::FireTimer { node, timer: Timer::Election } => {
            press(Verb::EndTimer, Spot::Node(*node))
        }
        Command::CrashManager => press(Verb::Crash, Spot::Manager),
        Command::RestartManager => press(Verb::Restart, Spot::Manager),
        Command::Request { client, .. } | Command::RequestAt { client, .. } => {
            press(Verb::Send, Spot::Client(*client))
        }
        Command::Drop { flight } => press(Verb::Drop, Spot::Message(*flight)),
        Command::Heal => {
            let apart = apart(world.partition().unwrap_or_default(), world);
            press(Verb::Heal, apart.iter().next().map_or(Spot::Button, Spot::Cut))
        }
        Command::Partition { groups } => {
            let before = apart(world.partition().unwrap_or_default(), world);
            let after = apart(groups, world);
            let mut all = on_each(Verb::CutOff, &after.without(&before));
            all.extend(on_each(Verb::Reconnect, &before.without(&after)));
            return all;
        }
        Command::ChangeMembers { add, remove, .. } => {
            let mut all = on_each(Verb::Add, add);
            all.extend(on_each(Verb::Remove, remove));
            return all;
        }
        Command::SetSettings { settings } => match switched_rule(world.settings(), settings) {
            Some(AnyMistake::Listed(Mistake::ElectSplitWithOldQuorum)) => press(Verb::SwitchRule, Spot::And),
            Some(_) => press(Verb::SwitchRule, Spot::Button),
            None => return Vec::new(),
        },
        Command::LoseDisk { .. }
        | Command::LoseEntries { .. }
        | Command::Compact { .. }
        | Command::CutLink { .. }
        | Command::MendLink { .. }
        | Command::Load { .. }
        | Command::PlaceClients { .. }
        | Command::Split { .. }
        | Command::Merge { .. }
        | Command::CancelMerge { .. }
        | Command::ManagedSplit { .. }
        | Command::ManagedMerge { .. }
        | Command::TransferLeadership { .. }
        | Command::ChangeLearners { .. }
        | Command::Promote { .. }
        | Command::ForceMembers { .. }
        | Command::CrashRegion { .. }
        | Command::RestartRegion { .. } => press(Verb::Other, Spot::Button),
        _ => return Vec::new(),
    };
    vec![one]
}

/// The command that puts these nodes on a side of their own. They are its first group. Earlier cuts stay.
#[must_use]
pub fn cut_around(nodes: NodeSet, world: &World) -> Command {
    let earlier = world.partition().unwrap_or_default().iter().map(|side| side.without(&nodes));
    let earlier: Vec<NodeSet> = earlier.filter(|side| !side.is_empty()).collect();
    let mut groups = vec![nodes];
    groups.extend(earlier);
    Command::Partition { groups }
}

/// The nodes outside the largest side. Of two equal sides, the one that the command names is apart.
fn apart(groups: &[NodeSet], world: &World) -> NodeSet {
    let everyone = world.everyone();
    let rest = groups.iter().fold(everyone.clone(), |rest, group| rest.without(group));
    let largest = groups.iter().chain([&rest]).max_by_key(|side| side.len()).unwrap_or(&rest);
    everyone.without(largest)
}

/// The mistake in which two settings differ, if they differ in nothing else.
fn switched_rule(before: &Settings, after: &Settings) -> Option<AnyMistake> {
    if *before != (Settings { mistakes: before.mistakes, ..*after }) {
        return None;
    }
    let differs = |mistake: &AnyMistake| before.mistakes.has(*mistake) != after.mistakes.has(*mistake);
    let switched: Vec<AnyMistake> = AnyMistake::all().filter(differs).collect();
    if let [mistake] = switched[..] { Some(mistake) } else { None }
}
