//! What a command meant when it was given, and which command means the same in another run.

use recraft_protocol::mistakes::AnyMistake;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_rules::book::Protocol;
use recraft_sim::command::Command;
use recraft_sim::environment::Change;
use recraft_sim::flight::{Cargo, Fate, Flight, FlightId};
use recraft_sim::hash::stable_hash;
use recraft_sim::setup::NetworkSetup;
use recraft_sim::world::World;

use super::ledger::{Ledger, Maker};
use super::pin::{Misfit, PinId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Intent {
    /// The command as it was given.
    pub command: Command,
    pub context: Context,
    /// For each cluster in the command, the pin that made it. The clusters of the setup have none.
    pub makers: Vec<Option<Maker>>,
    /// The fault that the command repairs. It is stored, so that the pair survives a move past another fault.
    pub fault: Option<PinId>,
    /// Whether the command was a part of the run although it did not work.
    pub was_refused: bool,
}

/// What you must know about the moment of a command, to understand it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Context {
    Nothing,
    /// The message that the command names.
    Message {
        digest: u64,
        sent_us: u64,
        is_copy: bool,
    },
    /// The pin that requested the merge which the command cancels.
    Merge(PinId),
    /// The settings before the command. It has all of them, but means only those that it changes.
    Settings(Settings),
    /// The same for the behaviour of the network.
    Network(NetworkSetup),
    /// The settings and the code before new code. The command means only the lines and functions that it changes.
    Protocol {
        settings: Settings,
        code: String,
    },
    /// The command has all groups of a partition, but only cuts this node off, or lets it return.
    Isolation {
        node: NodeId,
        cuts_off: bool,
    },
}

impl Intent {
    /// `world` and `ledger` are those just before the command.
    pub(super) fn of(command: &Command, world: &World, ledger: &Ledger) -> Self {
        let context = context_of(command, world, ledger).unwrap_or(Context::Nothing);
        let mut command = command.clone();
        let makers = clusters_in(&mut command).into_iter().map(|cluster| ledger.maker_of(*cluster)).collect();
        let mut intent = Self { command, context, makers, fault: None, was_refused: false };
        intent.fault = ledger.fault_of(&intent, world);
        intent
    }

    /// The command that has this meaning in `world`.
    pub(super) fn command_in(&self, world: &World, ledger: &Ledger) -> Result<Command, Misfit> {
        let mut command = self.command.clone();
        for (cluster, &maker) in clusters_in(&mut command).into_iter().zip(&self.makers) {
            *cluster = ledger.same_cluster(*cluster, maker).ok_or(Misfit::NoSuchCluster(*cluster))?;
        }
        if let Some(flight) = flight_in(&mut command) {
            *flight = self.same_message(*flight, world).ok_or(Misfit::NoSuchMessage)?;
        }
        match (&mut command, &self.context) {
            (Command::CancelMerge { txid, .. }, Context::Merge(pin)) => {
                *txid = ledger.merge_of(*pin).ok_or(Misfit::NoSuchMerge)?;
            }
            // The command named a merge that did not exist. It must not hit one now.
            (Command::CancelMerge { txid, .. }, _) if ledger.pin_of_merge(*txid).is_some() => {
                return Err(Misfit::NoSuchMerge);
            }
            (Command::SetSettings { settings }, Context::Settings(before)) => {
                keep_other_settings(settings, before, world.settings());
            }
            (Command::SetRules { text }, Context::Protocol { settings, code }) => {
                let before = Protocol { settings: *settings, code: code.clone() };
                *text = world.protocol().with_same_changes(&before, text);
            }
            (Command::SetNetwork { network }, Context::Network(before)) => {
                keep_rest_of_network(network, before, &world.network());
            }
            (_, &Context::Isolation { node, cuts_off }) => return isolation(node, cuts_off, world),
            _ => {}
        }
        Ok(command)
    }

    /// Of several equal messages, such as heartbeats, takes the one that was sent closest to the original.
    fn same_message(&self, original: FlightId, world: &World) -> Option<FlightId> {
        let Context::Message { digest, sent_us, is_copy } = self.context else {
            // The command named a message that did not exist. It must not hit one now.
            return if world.flight(original).is_none() { Some(original) } else { None };
        };
        let distance = |flight: &&Flight| {
            (flight.sent_us.abs_diff(sent_us), flight.is_copy != is_copy, flight.id != original)
        };
        world
            .flights()
            .filter(|flight| digest_of(flight) == digest)
            .min_by_key(distance)
            .map(|flight| flight.id)
    }

    pub(super) fn names_message(&self) -> bool {
        flight_in(&mut self.command.clone()).is_some()
    }

    /// The node that a move can replace.
    pub(super) const fn node_mut(&mut self) -> Option<&mut NodeId> {
        if let Context::Isolation { node, .. } = &mut self.context {
            return Some(node);
        }
        match &mut self.command {
            Command::Crash { node }
            | Command::Restart { node }
            | Command::Pause { node }
            | Command::Resume { node }
            | Command::LoseDisk { node }
            | Command::LoseEntries { node, .. }
            | Command::Compact { node, .. }
            | Command::Timeout { node }
            | Command::FireTimer { node, .. }
            | Command::DecideAtTimer { node, .. }
            | Command::RequestAt { node, .. }
            | Command::SkipNoOp { node }
            | Command::SetClock { node, .. }
            | Command::SetElectionTimeout { node, .. }
            | Command::SetEnvironment { change: Change::Disk { node: Some(node), .. } }
            | Command::PlaceClients { beside: Some(node), .. }
            | Command::TransferLeadership { to: node, .. } => Some(node),
            _ => None,
        }
    }
}

fn context_of(command: &Command, world: &World, ledger: &Ledger) -> Option<Context> {
    match command {
        Command::CancelMerge { txid, .. } => ledger.pin_of_merge(*txid).map(Context::Merge),
        Command::SetSettings { .. } => Some(Context::Settings(*world.settings())),
        Command::SetRules { .. } => {
            let Protocol { settings, code } = world.protocol();
            Some(Context::Protocol { settings, code })
        }
        Command::SetNetwork { .. } => Some(Context::Network(world.network())),
        Command::Partition { .. } => {
            // If two single nodes meet again, either could be the one that returns. So those that a pin has cut off come first.
            let everyone = world.everyone();
            let node =
                ledger.cut_off().chain(everyone.iter()).find(|&node| world.isolation(node) == *command)?;
            Some(Context::Isolation { node, cuts_off: !world.is_isolated(node) })
        }
        _ => {
            let flight = world.flight(*flight_in(&mut command.clone())?)?;
            Some(Context::Message {
                digest: digest_of(flight),
                sent_us: flight.sent_us,
                is_copy: flight.is_copy,
            })
        }
    }
}

fn clusters_in(command: &mut Command) -> Vec<&mut ClusterId> {
    match command {
        Command::ChangeMembers { cluster, .. }
        | Command::ChangeLearners { cluster, .. }
        | Command::Promote { cluster, .. }
        | Command::ForceMembers { cluster, .. }
        | Command::TransferLeadership { cluster, .. }
        | Command::Split { cluster, .. }
        | Command::ManagedSplit { cluster, .. }
        | Command::CancelMerge { cluster, .. } => vec![cluster],
        Command::Merge { coordinator, others, .. } => std::iter::once(coordinator).chain(others).collect(),
        Command::ManagedMerge { clusters, .. } => clusters.iter_mut().collect(),
        _ => Vec::new(),
    }
}

const fn flight_in(command: &mut Command) -> Option<&mut FlightId> {
    match command {
        Command::Drop { flight }
        | Command::Delay { flight, .. }
        | Command::Duplicate { flight }
        | Command::Catch { flight }
        | Command::Arrive { flight }
        | Command::Deliver { flight, .. }
        | Command::Decide { flight, .. } => Some(flight),
        _ => None,
    }
}

/// A hash of the sender, the receiver, the content, and whether the message will arrive. It leaves out the sender's cluster,
/// which can have another number after an edit.
fn digest_of(flight: &Flight) -> u64 {
    let content = match &flight.cargo {
        Cargo::Message(message) => stable_hash(&(message.at, &message.body)),
        other => stable_hash(other),
    };
    stable_hash(&(flight.from, flight.to, content, flight.fate == Fate::Arrives))
}

fn isolation(node: NodeId, cuts_off: bool, world: &World) -> Result<Command, Misfit> {
    match (cuts_off, world.is_isolated(node)) {
        (true, true) => Err(Misfit::AlreadyCutOff(node)),
        (false, false) => Err(Misfit::NotCutOff(node)),
        _ => Ok(world.isolation(node)),
    }
}

/// Gives the fields that a command did not change the values that they have now. Otherwise it would undo an edit before it.
macro_rules! keep_unchanged {
    ($wanted:expr, $before:expr, $now:expr; $($field:ident),+) => {$(
        if $wanted.$field == $before.$field {
            $wanted.$field = $now.$field;
        }
    )+};
}

fn keep_rest_of_network(wanted: &mut NetworkSetup, before: &NetworkSetup, now: &NetworkSetup) {
    keep_unchanged!(wanted, before, now; latency, loss_ppm, duplication_ppm, bytes_per_second);
}

fn keep_other_settings(wanted: &mut Settings, before: &Settings, now: &Settings) {
    keep_unchanged!(wanted.timing, before.timing, now.timing; election, heartbeat_us, retry_us);
    keep_unchanged!(wanted.extensions, before.extensions, now.extensions; fast_backup, window, batch,
        compact_after, chunk, sessions, reads, pre_vote, check_quorum, transfer, learners, membership);
    for mistake in AnyMistake::all() {
        if wanted.mistakes.has(mistake) == before.mistakes.has(mistake) {
            wanted.mistakes = wanted.mistakes.switched(mistake, now.mistakes.has(mistake));
        }
    }
}
