//! What the pins of a run have done so far: which clusters and merges they have made, and which of their faults still last.

use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, TxId};
use recraft_sim::command::Command;
use recraft_sim::world::World;

use super::intent::{Context, Intent};
use super::pin::{Pin, PinId};

/// Names a cluster without its number: the split or merge that made it, and which of its new clusters it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Maker {
    pub pin: PinId,
    pub index: usize,
}

#[derive(Debug, Default)]
pub(super) struct Ledger {
    clusters: Table<ClusterId, Maker>,
    merges: Table<TxId, PinId>,
    /// The faults that have not been repaired, with the pins that began them.
    faults: Table<Fault, PinId>,
}

/// A fault that lasts until a command repairs it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Down(NodeId),
    Paused(NodeId),
    CutOff(NodeId),
    CutLink(NodeId, NodeId),
    Partition,
    RegionDown(String),
    ManagerDown,
    Held,
}

impl Fault {
    fn begun_by(intent: &Intent) -> Option<Self> {
        if let Context::Isolation { node, cuts_off } = intent.context {
            return if cuts_off { Some(Self::CutOff(node)) } else { None };
        }
        Some(match &intent.command {
            Command::Crash { node } | Command::LoseDisk { node } | Command::LoseEntries { node, .. } => {
                Self::Down(*node)
            }
            Command::Pause { node } => Self::Paused(*node),
            Command::CutLink { from, to } => Self::CutLink(*from, *to),
            Command::Partition { .. } => Self::Partition,
            Command::CrashRegion { region } => Self::RegionDown(region.clone()),
            Command::CrashManager => Self::ManagerDown,
            Command::Hold => Self::Held,
            _ => return None,
        })
    }

    fn is_repaired_by(&self, intent: &Intent) -> bool {
        match (self, &intent.command) {
            (Self::Down(own), Command::Restart { node }) | (Self::Paused(own), Command::Resume { node }) => {
                own == node
            }
            (Self::CutOff(node), Command::Partition { .. }) => {
                intent.context == Context::Isolation { node: *node, cuts_off: false }
            }
            (Self::CutLink(..), Command::MendLink { from, to }) => *self == Self::CutLink(*from, *to),
            (Self::RegionDown(own), Command::RestartRegion { region }) => own == region,
            (Self::CutOff(_) | Self::CutLink(..) | Self::Partition, Command::Heal)
            | (Self::ManagerDown, Command::RestartManager)
            | (Self::Held, Command::Release) => true,
            _ => false,
        }
    }
}

impl Ledger {
    pub(super) fn of(pins: &[Pin]) -> Self {
        let mut ledger = Self::default();
        for pin in pins {
            ledger.note(pin);
        }
        ledger
    }

    pub(super) fn note(&mut self, pin: &Pin) {
        for (index, &cluster) in pin.made.clusters.iter().enumerate() {
            self.clusters.insert(cluster, Maker { pin: pin.id, index });
        }
        if let Some(txid) = pin.made.merge {
            self.merges.insert(txid, pin.id);
        }
        if !pin.is_in_run || pin.misfit.is_some() {
            return;
        }
        self.faults.retain(|fault, _| !fault.is_repaired_by(&pin.intent));
        // The restart of a survivor belongs to its recovery, and must not move with an earlier crash.
        if let Command::ForceMembers { members, .. } = &pin.command {
            self.faults.retain(|fault, _| !matches!(fault, Fault::Down(node) if members.contains(*node)));
        }
        let Some(fault) = Fault::begun_by(&pin.intent) else { return };
        if fault == Fault::Partition {
            // It replaces all earlier groups.
            self.faults.retain(|earlier, _| !matches!(earlier, Fault::CutOff(_)));
        }
        self.faults.insert(fault, pin.fault().unwrap_or(pin.id));
    }

    /// The fault that a command repairs, if it repairs exactly one.
    /// Damage to the disk of a node that is down also belongs to its crash.
    pub(super) fn fault_of(&self, intent: &Intent, world: &World) -> Option<PinId> {
        if let Command::LoseDisk { node } | Command::LoseEntries { node, .. } = intent.command
            && !world.server(node)?.is_up()
        {
            return self.faults.get(&Fault::Down(node)).copied();
        }
        let mut repaired = self.faults.iter().filter(|(fault, _)| fault.is_repaired_by(intent));
        let (_, &pin) = repaired.next()?;
        if repaired.next().is_none() { Some(pin) } else { None }
    }

    pub(super) fn cut_off(&self) -> impl Iterator<Item = NodeId> {
        self.faults
            .keys()
            .filter_map(|fault| if let Fault::CutOff(node) = fault { Some(*node) } else { None })
    }

    pub(super) fn maker_of(&self, cluster: ClusterId) -> Option<Maker> {
        self.clusters.get(&cluster).copied()
    }

    /// The present number of the cluster that had the number `original` and this maker.
    pub(super) fn same_cluster(&self, original: ClusterId, maker: Option<Maker>) -> Option<ClusterId> {
        if self.maker_of(original) == maker {
            return Some(original);
        }
        self.clusters.iter().find(|(_, own)| Some(**own) == maker).map(|(cluster, _)| *cluster)
    }

    pub(super) fn pin_of_merge(&self, txid: TxId) -> Option<PinId> {
        self.merges.get(&txid).copied()
    }

    pub(super) fn merge_of(&self, pin: PinId) -> Option<TxId> {
        self.merges.iter().find(|(_, own)| **own == pin).map(|(txid, _)| *txid)
    }
}
