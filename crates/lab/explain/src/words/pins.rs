//! A word or two for each command, as its pin shows them. The lane already says which node or client it is for.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::machine::Operation;
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;

pub fn pin_label(command: &Command, names: &NodeNames) -> String {
    let label = match command {
        Command::CutLink { to, .. } => return t!("cut → {to}", to = names.of(to)),
        Command::MendLink { to, .. } => return t!("restore → {to}", to = names.of(to)),
        Command::PlaceClients { clients: Clients::One(_), beside: Some(node) } => {
            return t!("beside {node}", node = names.of(node));
        }
        Command::PlaceClients { clients: Clients::Load, beside: Some(node) } => {
            return t!("load beside {node}", node = names.of(node));
        }
        Command::PlaceClients { clients: Clients::One(_), beside: None } => t!(in "pin": "anywhere"),
        Command::PlaceClients { clients: Clients::Load, beside: None } => t!(in "pin": "load anywhere"),
        Command::Crash { .. } | Command::CrashRegion { .. } | Command::CrashManager => t!(in "pin": "crash"),
        Command::Restart { .. } | Command::RestartRegion { .. } | Command::RestartManager => {
            t!(in "pin": "restart")
        }
        Command::Pause { .. } => t!(in "pin": "pause"),
        Command::Resume { .. } => t!(in "pin": "resume"),
        Command::LoseDisk { .. } | Command::LoseEntries { .. } => t!(in "pin": "data loss"),
        Command::Compact { .. } => t!(in "pin": "compact"),
        Command::Timeout { .. } | Command::FireTimer { .. } => t!(in "pin": "timer"),
        Command::Partition { .. } => t!(in "pin": "partition"),
        Command::Heal => t!(in "pin": "heal"),
        Command::Drop { .. } => t!(in "pin": "drop"),
        Command::Delay { .. } => t!(in "pin": "delay"),
        Command::Duplicate { .. } => t!(in "pin": "duplicate"),
        Command::Catch { .. } | Command::Hold => t!(in "pin": "hold"),
        Command::Arrive { .. } | Command::Deliver { .. } => t!(in "pin": "deliver"),
        Command::Release => t!(in "pin": "release"),
        Command::Request { operation, .. } | Command::RequestAt { operation, .. } => match operation {
            Operation::Get { .. } => t!(in "pin": "read"),
            _ => t!(in "pin": "write"),
        },
        Command::Load { .. } => t!(in "pin": "load"),
        Command::AddSpare { .. } => t!(in "pin": "new"),
        Command::ChangeMembers { .. } | Command::Promote { .. } => t!(in "pin": "members"),
        Command::ForceMembers { .. } => t!(in "pin": "recovery"),
        Command::ChangeLearners { .. } => t!(in "pin": "learners"),
        Command::Split { .. } | Command::ManagedSplit { .. } => t!(in "pin": "split"),
        Command::Merge { .. } | Command::ManagedMerge { .. } => t!(in "pin": "merge"),
        Command::CancelMerge { .. } => t!(in "pin": "cancel"),
        Command::TransferLeadership { .. } => t!(in "pin": "transfer"),
        Command::Decide { .. } | Command::DecideAtTimer { .. } => t!(in "pin": "decision"),
        Command::SetRules { .. } => t!(in "pin": "rules"),
        Command::SetClock { .. } => t!(in "pin": "clock"),
        Command::SetSettings { .. }
        | Command::SetNetwork { .. }
        | Command::SetElectionTimeout { .. }
        | Command::SetEnvironment { .. }
        | Command::SkipNoOp { .. } => t!(in "pin": "setting"),
    };
    label.into()
}
