//! Writes commands as lines of a scenario.

use recraft_protocol::keys::KeyRanges;
use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_sim::command::{Command, Part};
use recraft_sim::turn::Answer;

use crate::model::Present;

use super::pieces::{list, operation, quoted, ranges, set, time};
use super::{Detail, settings};

/// A command as a line of a scenario. `present` has the settings before the command.
pub fn command(command: &Command, present: &mut Present) -> String {
    let before = *present;
    present.note(command);
    match command {
        Command::Crash { node } => format!("crash {node}"),
        Command::Restart { node } => format!("restart {node}"),
        Command::Pause { node } => format!("pause {node}"),
        Command::Resume { node } => format!("resume {node}"),
        Command::SkipNoOp { node } => format!("{node} skips its next no-op"),
        Command::LoseDisk { node } => format!("{node} loses its disk"),
        Command::LoseEntries { node, count: 1 } => format!("{node} loses its last entry"),
        Command::LoseEntries { node, count } => format!("{node} loses its last {count} entries"),
        Command::Compact { node, up_to: None } => format!("compact {node}"),
        Command::Compact { node, up_to: Some(index) } => format!("compact {node} up to index {index}"),
        Command::Timeout { node } => format!("{node} times out"),
        Command::Partition { groups } => partition(groups),
        Command::Heal => "heal".into(),
        Command::CutLink { from, to } => format!("cut {from} -> {to}"),
        Command::MendLink { from, to } => format!("restore {from} -> {to}"),
        Command::Drop { flight } => format!("drop {flight}"),
        Command::Delay { flight, by_us } => format!("delay {flight} by {}", time(*by_us)),
        Command::Duplicate { flight } => format!("duplicate {flight}"),
        Command::Catch { flight } => format!("hold {flight}"),
        Command::Arrive { flight } => format!("deliver {flight} now"),
        Command::SetNetwork { network } => {
            format!("set {}", settings::network(&before.network, network, Detail::Full))
        }
        Command::Hold => "hold everything".into(),
        Command::Release => "release everything".into(),
        Command::Deliver { flight, up_to: None } => format!("deliver {flight}"),
        Command::Deliver { flight, up_to: Some(index) } => format!("deliver {flight} up to index {index}"),
        Command::FireTimer { node, timer } => format!("fire {timer} timer of {node}"),
        Command::Request { client, operation: asked } => format!("{client} {}", operation(asked)),
        Command::RequestAt { client, node, operation: asked } => {
            format!("{client} {} at {node}", operation(asked))
        }
        Command::Load { clients, pause_us } => format!("load {clients} clients, pausing {}", time(*pause_us)),
        Command::PlaceClients { clients, beside: Some(node) } => format!("place {clients} beside {node}"),
        Command::PlaceClients { clients, beside: None } => format!("place {clients} anywhere"),
        Command::AddSpare { node } => format!("add spare {node}"),
        Command::ChangeMembers { cluster, add, remove } => change("members", *cluster, add, remove),
        Command::ChangeLearners { cluster, add, remove } => change("learners", *cluster, add, remove),
        Command::Promote { cluster, learners, if_caught_up } => {
            let condition = if *if_caught_up { " if caught up" } else { "" };
            format!("promote {} in {cluster}{condition}", set(learners))
        }
        Command::Split { cluster, into } => split(*cluster, into),
        Command::ManagedSplit { cluster, into } => format!("stop and {}", split(*cluster, into)),
        Command::ManagedMerge { clusters, members } => {
            format!("stop and merge {}{}", list(clusters), keeping(members.as_ref()))
        }
        Command::CrashManager => "crash the manager".into(),
        Command::RestartManager => "restart the manager".into(),
        Command::Merge { coordinator, others, members } => {
            format!("merge {coordinator} with {}{}", list(others), keeping(members.as_ref()))
        }
        Command::CancelMerge { cluster, txid } => format!("cancel merge {txid} of {cluster}"),
        Command::ForceMembers { cluster, members } => {
            format!("force members of {cluster} to {}", set(members))
        }
        Command::TransferLeadership { cluster, to } => format!("transfer leadership of {cluster} to {to}"),
        Command::SetRules { text } if text.is_empty() => "rules of the papers".into(),
        Command::SetRules { text } => format!("rules {}", quoted(text)),
        Command::SetClock { node, speed_ppm } => {
            format!("set {node} clock {}%", settings::percentage(*speed_ppm))
        }
        Command::SetElectionTimeout { node, timeout } => {
            let timeout = timeout.map_or_else(|| "like the others".into(), settings::delay);
            format!("set {node} election timeout {timeout}")
        }
        Command::SetEnvironment { change } => super::environment::change(change),
        Command::CrashRegion { region } => format!("crash region {region}"),
        Command::RestartRegion { region } => format!("restart region {region}"),
        Command::DecideAtTimer { node, timer, answer } => {
            format!("decide at {timer} timer of {node}: {}", decision(*answer))
        }
        Command::Decide { flight, answer } => format!("decide {flight}: {}", decision(*answer)),
        Command::SetSettings { settings } => {
            let mut said = settings::settings(&before.settings, settings);
            if said.is_empty() {
                said.push(format!("heartbeat {}", time(settings.timing.heartbeat_us)));
            }
            format!("set {}", said.join(", "))
        }
    }
}

fn decision(answer: Answer) -> String {
    let (question, yes) = match answer {
        Answer::Keep(index) => return format!("keep {index}"),
        Answer::Vote(yes) => ("vote", yes),
        Answer::Accept(yes) => ("accept", yes),
        Answer::Commit(yes) => ("commit", yes),
        Answer::Lead(yes) => ("lead", yes),
        Answer::Alone(yes) => ("alone", yes),
        Answer::Start(yes) => ("start", yes),
    };
    format!("{question} {}", if yes { "yes" } else { "no" })
}

fn keeping(members: Option<&NodeSet>) -> String {
    members.map_or_else(String::new, |members| format!(" keeping {}", set(members)))
}

fn partition(groups: &[NodeSet]) -> String {
    let sets: Vec<String> = groups.iter().map(set).collect();
    format!("partition {}", if sets.is_empty() { "nothing".into() } else { sets.join(" | ") })
}

fn change(what: &str, cluster: ClusterId, add: &NodeSet, remove: &NodeSet) -> String {
    let add = (!add.is_empty()).then(|| format!(" add {}", set(add)));
    let remove = (!remove.is_empty()).then(|| format!(" remove {}", set(remove)));
    let changes: Vec<String> = [add, remove].into_iter().flatten().collect();
    format!("change {what} of {cluster}:{}", changes.join(","))
}

fn split(cluster: ClusterId, into: &[Part]) -> String {
    let part = |members: &NodeSet, keys: &KeyRanges| format!("{} with {}", set(members), ranges(keys));
    let parts: Vec<String> = into.iter().map(|into| part(&into.members, &into.ranges)).collect();
    format!("split {cluster} into {}", if parts.is_empty() { "nothing".into() } else { parts.join(" | ") })
}
