//! A pin: a command as a thing that you can edit.

use recraft_protocol::config::ConfigEntry;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClusterId, NodeId, TxId};
use recraft_sim::command::{Command, CommandError, TimedCommand};
use recraft_sim::event::Event;
use recraft_sim::setup::NetworkSetup;

use super::intent::{Context, Intent};

/// Identifies a pin across edits. Pins with the same time are carried out in the order of their ids.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PinId(pub u32);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pin {
    pub id: PinId,
    pub at_us: u64,
    /// The command, with the numbers of this run. If what it names does not exist here, it has its original numbers.
    pub command: Command,
    pub is_on: bool,
    /// Whether the run has the command. A command that was refused from the beginning stays in the run, because a refused split
    /// or merge uses up numbers.
    pub is_in_run: bool,
    /// Why the command does not work, although the pin is on.
    pub misfit: Option<Misfit>,
    pub(super) intent: Intent,
    pub(super) made: Made,
}

/// What is known of a pin without a replay. It is enough to find the pin in another branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PinOutline {
    pub id: PinId,
    pub at_us: u64,
    /// The command with the numbers that it had when it was given.
    pub command: Command,
    pub is_in_run: bool,
}

/// The numbers that a split or a merge has taken in this run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Made {
    pub clusters: Vec<ClusterId>,
    pub merge: Option<TxId>,
}

/// Why a command does not work in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Misfit {
    /// No message with the same sender, receiver and content is on its way at that time.
    NoSuchMessage,
    /// The split or merge that made this cluster has not been requested by then. Another cluster may have its number.
    NoSuchCluster(ClusterId),
    /// The merge that the command cancels has not been requested by then.
    NoSuchMerge,
    AlreadyCutOff(NodeId),
    NotCutOff(NodeId),
    Fails(CommandError),
    /// The leader refuses the request, as this event says.
    Refused(Box<Event>),
}

impl Pin {
    /// A pin that is on, and has not been tried yet.
    pub(super) fn new(id: PinId, at_us: u64, intent: Intent) -> Self {
        Self {
            id,
            at_us,
            command: intent.command.clone(),
            is_on: true,
            is_in_run: false,
            misfit: None,
            intent,
            made: Made::default(),
        }
    }

    /// The node on which the pin acts, if a move can replace it by another one.
    #[must_use]
    pub fn node(&self) -> Option<NodeId> {
        self.intent.clone().node_mut().copied()
    }

    /// Whether the run has the command, and carries it out.
    #[must_use]
    pub const fn works(&self) -> bool {
        self.is_in_run && self.misfit.is_none()
    }

    /// Whether the entry belongs to the split or the merge that this pin has requested.
    #[must_use]
    pub fn has_planned(&self, entry: &ConfigEntry) -> bool {
        match entry {
            ConfigEntry::SplitJoint(plan) | ConfigEntry::SplitNew(plan) => {
                plan.subs.iter().any(|sub| self.made.clusters.contains(&sub.cluster))
            }
            ConfigEntry::MergePrepare(plan) => self.made.merge == Some(plan.txid),
            ConfigEntry::MergeNew(decision) => self.made.merge == Some(decision.txid),
            ConfigEntry::MergeAbort { txid, .. } => self.made.merge == Some(*txid),
            _ => false,
        }
    }

    /// A pin for a single message cannot move, because this message is on its way only for a moment.
    #[must_use]
    pub fn can_move(&self) -> bool {
        !self.intent.names_message()
    }

    /// The fault that takes this pin along when it moves. For example, a restart has its crash here.
    #[must_use]
    pub const fn fault(&self) -> Option<PinId> {
        self.intent.fault
    }

    /// Whether the pin cuts its node off (`true`) or lets it return (`false`). `None` for other commands.
    pub const fn cuts_off(&self) -> Option<bool> {
        if let Context::Isolation { cuts_off, .. } = self.intent.context { Some(cuts_off) } else { None }
    }

    /// The settings before and after the command, when it was given. The pin means only their difference.
    pub const fn settings_change(&self) -> Option<(&Settings, &Settings)> {
        match (&self.intent.context, &self.intent.command) {
            (Context::Settings(old), Command::SetSettings { settings }) => Some((old, settings)),
            _ => None,
        }
    }

    /// The same for the behaviour of the network.
    pub const fn network_change(&self) -> Option<(NetworkSetup, NetworkSetup)> {
        match (&self.intent.context, &self.intent.command) {
            (Context::Network(old), Command::SetNetwork { network }) => Some((*old, *network)),
            _ => None,
        }
    }

    #[must_use]
    pub fn timed(&self) -> TimedCommand {
        TimedCommand { at_us: self.at_us, command: self.command.clone() }
    }
}

/// The commands of the run that has these pins.
pub(crate) fn commands_of(pins: &[Pin]) -> impl Iterator<Item = TimedCommand> {
    pins.iter().filter(|pin| pin.is_in_run).map(Pin::timed)
}
