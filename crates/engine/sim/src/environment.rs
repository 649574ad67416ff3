//! The environment of the nodes: regions, single links, disks, and the place and the patience of clients.
//!
//! A run starts in the [usual](Environment::default) environment, and commands [change](Change) it. The usual environment
//! draws no random numbers, so a run without these commands does not depend on this module.

use recraft_protocol::settings::Delay;
use recraft_protocol::table::Table;
use recraft_protocol::types::{NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use crate::client::PATIENCE_US;
use crate::flight::Endpoint;
use crate::setup::NetworkSetup;

/// The stage has room for this many regions.
pub const REGIONS_MAX: usize = 5;
/// The longest name of a region, in characters.
pub const NAME_MAX: usize = 32;

/// Nodes in the same place, which can fail together.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Region {
    pub name: String,
    pub nodes: NodeSet,
}

/// One end of a link.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Site {
    Node(NodeId),
    Region(String),
}

/// How a link differs from the rest of the network. `None` is no difference.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LinkSetup {
    pub latency: Option<Delay>,
    pub loss_ppm: Option<u32>,
    pub bytes_per_second: Option<u64>,
}

impl LinkSetup {
    /// This setup, with the values of `other` where it has none.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        Self {
            latency: self.latency.or(other.latency),
            loss_ppm: self.loss_ppm.or(other.loss_ppm),
            bytes_per_second: self.bytes_per_second.or(other.bytes_per_second),
        }
    }

    /// The setup after a change. A change without any value removes all differences.
    fn after(self, change: Self) -> Self {
        if change == Self::default() { change } else { change.or(self) }
    }
}

/// A directed link that differs from the rest of the network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    pub from: Site,
    pub to: Site,
    pub setup: LinkSetup,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Change {
    /// Put these nodes into these regions. Other regions stay. An empty list removes all regions.
    Regions { regions: Vec<Region> },
    /// Change the values that `setup` names. If it names none, the link is like the others again.
    Link { from: Site, to: Site, both: bool, setup: LinkSetup },
    /// The same for all links from one region to another.
    BetweenRegions { setup: LinkSetup },
    /// How long a write takes on the disk of one node, or on all disks that have no time of their own. `None` means no
    /// time for all disks, and the time of the others for one.
    Disk { node: Option<NodeId>, write: Option<Delay> },
    /// Whether a leader that waits for its disk still sends heartbeats.
    HeartbeatsSkipDisk { on: bool },
    /// Where all clients are. Without a region, their messages take the general latency.
    Clients { region: Option<String> },
    /// How long a client waits for a response before it sends the request again.
    Patience { us: u64 },
    /// Whether a new cluster without a leader starts its first election without waiting for a timer.
    FirstElectionAtOnce { on: bool },
    /// Undo all these changes.
    Usual,
}

impl Change {
    /// The single nodes that the change is about. This leaves out the nodes of regions.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeId> {
        let node = |site: &Site| if let Site::Node(node) = site { Some(*node) } else { None };
        match self {
            Self::Link { from, to, .. } => node(from).into_iter().chain(node(to)).collect(),
            Self::Disk { node, .. } => node.iter().copied().collect(),
            _ => Vec::new(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Environment {
    /// In the order in which they were first named.
    pub regions: Vec<Region>,
    pub links: Vec<Link>,
    pub between_regions: LinkSetup,
    /// The time of a write on the disks that are not in `disks`.
    pub disk: Option<Delay>,
    pub disks: Table<NodeId, Delay>,
    pub heartbeats_skip_disk: bool,
    /// The region of the clients.
    pub clients: Option<String>,
    pub patience_us: u64,
    pub first_election_at_once: bool,
}

impl Default for Environment {
    fn default() -> Self {
        Self {
            regions: Vec::new(),
            links: Vec::new(),
            between_regions: LinkSetup::default(),
            disk: None,
            disks: Table::new(),
            heartbeats_skip_disk: false,
            clients: None,
            patience_us: PATIENCE_US,
            first_election_at_once: false,
        }
    }
}

/// Whether a region can have this name: a letter, then letters and digits, with `-`, `_` or `.` between them.
#[must_use]
pub fn is_region_name(name: &str) -> bool {
    name.starts_with(char::is_alphabetic)
        && name.ends_with(char::is_alphanumeric)
        && name.chars().all(|c| c.is_alphanumeric() || matches!(c, '-' | '_' | '.'))
        && name.chars().count() <= NAME_MAX
}

impl Environment {
    #[must_use]
    pub fn region(&self, name: &str) -> Option<&Region> {
        self.regions.iter().find(|region| region.name == name)
    }

    #[must_use]
    pub fn region_of(&self, node: NodeId) -> Option<&Region> {
        self.regions.iter().find(|region| region.nodes.contains(node))
    }

    /// How long a write takes on the disk of this node. `None` if it takes no time.
    #[must_use]
    #[inline]
    pub fn disk_of(&self, node: NodeId) -> Option<Delay> {
        self.disks.get(&node).copied().or(self.disk)
    }

    /// What was set for exactly this link.
    #[must_use]
    pub fn link(&self, from: &Site, to: &Site) -> LinkSetup {
        let link = self.links.iter().find(|link| link.from == *from && link.to == *to);
        link.map_or_default(|link| link.setup)
    }

    /// How the network behaves for a message. Each value comes from the most specific link that has it: two nodes, a
    /// node and a region, two regions, any two regions, and then the `general` network.
    #[must_use]
    #[inline]
    pub fn way(&self, from: Endpoint, to: Endpoint, general: NetworkSetup) -> NetworkSetup {
        if self.links.is_empty() && self.regions.is_empty() {
            general
        } else {
            self.own_way(from, to, general)
        }
    }

    fn own_way(&self, from: Endpoint, to: Endpoint, general: NetworkSetup) -> NetworkSetup {
        let region = |end: Endpoint| match end {
            Endpoint::Node(node) => self.region_of(node).map(|region| region.name.as_str()),
            Endpoint::Client(_) => self.clients.as_deref(),
            Endpoint::Manager => None,
        };
        let (here, there) = (region(from), region(to));
        // Whether the site is this end, and if so, whether it is only its region.
        let rank = |site: &Site, end: Endpoint, region: Option<&str>| match site {
            Site::Node(node) => (end == Endpoint::Node(*node)).then_some(0),
            Site::Region(name) => (region == Some(name)).then_some(1),
        };
        let mut ranked = [LinkSetup::default(); 5];
        for link in &self.links {
            if let (Some(start), Some(end)) = (rank(&link.from, from, here), rank(&link.to, to, there)) {
                ranked[2 * start + end] = link.setup;
            }
        }
        if here.is_some() && there.is_some() && here != there {
            ranked[4] = self.between_regions;
        }
        let own = ranked.into_iter().fold(LinkSetup::default(), LinkSetup::or);
        NetworkSetup {
            latency: own.latency.unwrap_or(general.latency),
            loss_ppm: own.loss_ppm.unwrap_or(general.loss_ppm),
            bytes_per_second: own.bytes_per_second.or(general.bytes_per_second),
            ..general
        }
    }

    /// Makes a change, without a check.
    pub(crate) fn apply(&mut self, change: &Change) {
        match change {
            Change::Regions { regions } if regions.is_empty() => {
                self.regions.clear();
                self.links.retain(|link| matches!((&link.from, &link.to), (Site::Node(_), Site::Node(_))));
                self.clients = None;
            }
            Change::Regions { regions } => regions.iter().for_each(|region| self.put_region(region)),
            Change::Link { from, to, both, setup } => {
                self.put_link(from, to, *setup);
                if *both {
                    self.put_link(to, from, *setup);
                }
            }
            Change::BetweenRegions { setup } => self.between_regions = self.between_regions.after(*setup),
            Change::Disk { node: None, write } => self.disk = *write,
            Change::Disk { node: Some(node), write: Some(write) } => _ = self.disks.insert(*node, *write),
            Change::Disk { node: Some(node), write: None } => _ = self.disks.remove(node),
            Change::HeartbeatsSkipDisk { on } => self.heartbeats_skip_disk = *on,
            Change::Clients { region } => self.clients.clone_from(region),
            Change::Patience { us } => self.patience_us = *us,
            Change::FirstElectionAtOnce { on } => self.first_election_at_once = *on,
            Change::Usual => *self = Self::default(),
        }
    }

    fn put_region(&mut self, new: &Region) {
        for region in &mut self.regions {
            region.nodes = region.nodes.without(&new.nodes);
        }
        match self.regions.iter_mut().find(|region| region.name == new.name) {
            Some(region) => region.nodes = region.nodes.union(&new.nodes),
            None => self.regions.push(new.clone()),
        }
    }

    fn put_link(&mut self, from: &Site, to: &Site, change: LinkSetup) {
        let setup = self.link(from, to).after(change);
        self.links.retain(|link| link.from != *from || link.to != *to);
        if setup != LinkSetup::default() {
            self.links.push(Link { from: from.clone(), to: to.clone(), setup });
        }
    }
}
