//! Claims about what delays or stops a cluster, and the advice.

use recraft_protocol::message::Body;
use recraft_protocol::node::Node;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::flight::{Cargo, Fate};
use recraft_sim::server::Server;
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use crate::claims::{Claim, Note, Topic};
use crate::diagnosis::{Fault, Remedy};

use super::{Account, Cluster, about};

/// At most this many cut links are named.
const LINKS_NAMED: usize = 4;

impl Cluster<'_> {
    pub(super) fn add_remedy(&self, account: &mut Account, remedy: &Remedy) {
        if *remedy == Remedy::Nothing {
            // In a merge, the data of another cluster can be what is missing.
            let nodes = self.among(&self.world.everyone(), |node| self.world.has_lost_data(node.id()));
            account.claims.extend(about(nodes, |nodes| Claim::DiskLoss { nodes }));
        } else {
            account.claims.extend(self.disk_loss());
        }
        if self.phase != Phase::Stuck {
            account.claims.extend(self.delays());
        }
        match remedy {
            Remedy::Repair(faults) => {
                let risky = self.risky_restarts();
                account.warn_of_restart(
                    risky.iter().filter(|&node| faults.contains(&Fault::Down(node))).collect(),
                );
                account.advise(self.world, faults);
            }
            Remedy::RiskyRepair(faults) => {
                account.advise(self.world, faults);
                account.claims.push(Claim::Note(Note::Risk));
            }
            Remedy::Nothing => account.claims.push(Claim::BeyondRepair),
            Remedy::Unknown => {}
        }
    }

    pub(super) fn disk_loss(&self) -> Option<Claim> {
        let lacking = self.members.without(&self.world.complete_nodes(self.id).map(Node::id).collect());
        about(self.among(&lacking, |node| self.world.has_lost_data(node.id())), |nodes| Claim::DiskLoss {
            nodes,
        })
    }

    /// The members that are down after a loss of data.
    pub(super) fn risky_restarts(&self) -> NodeSet {
        let Some(Claim::DiskLoss { nodes }) = self.disk_loss() else { return NodeSet::new() };
        self.among(&nodes, |node| !self.is_up(node.id()))
    }

    pub(super) fn excluded(&self) -> NodeSet {
        self.among(&self.world.everyone(), |node| {
            node.cluster() == Some(self.id) && self.world.is_excluded(node)
        })
    }

    /// What makes a step take much longer than usual.
    pub(super) fn delays(&self) -> Vec<Claim> {
        let timeout_us = self.world.settings().timing.election.max_us;
        let mut receivers = NodeSet::new();
        for flight in self.world.flights().filter(|flight| flight.fate == Fate::Arrives) {
            if let Cargo::Message(message) = &flight.cargo
                && matches!(message.body, Body::InstallSnapshot { .. } | Body::PartSnapshot { .. })
                && self.members.contains(message.to)
                && flight.way_us() > timeout_us
            {
                receivers.insert(message.to);
            }
        }
        let is_slow = |node: &Node| {
            self.world.environment().disk_of(node.id()).is_some_and(|write| write.max_us > timeout_us)
                || self
                    .world
                    .write_ends_us(node.id())
                    .is_some_and(|end_us| end_us > self.world.now_us() + timeout_us)
        };
        let snapshot = about(receivers, |nodes| Claim::SlowSnapshot { nodes });
        let disk = about(self.among(&self.members, is_slow), |nodes| Claim::SlowDisk { nodes });
        snapshot.into_iter().chain(disk).collect()
    }

    pub(super) fn not_member(&self, node: &Node) -> Option<Claim> {
        if self.members.contains(node.id()) { None } else { Some(Claim::NotMember { node: node.id() }) }
    }

    /// The members that do not take part.
    pub(super) fn absences(&self, leader: NodeId) -> Vec<Claim> {
        let absent = self.members.without(&self.contacts(leader));
        let down = self.among(&absent, |node| !self.is_up(node.id()));
        let paused = self.among(&absent, |node| self.world.is_paused(node.id()));
        let cut_off = absent.without(&down).without(&paused);
        let mut claims = Vec::new();
        claims.extend(about(down, Claim::Down));
        claims.extend(about(paused, Claim::Paused));
        claims.extend(about(cut_off, |nodes| Claim::OutOfReach { leader, nodes }));
        claims
    }
}

impl Account {
    /// Warns of the restart of nodes that have lost data. The warning also says that they have.
    pub(super) fn warn_of_restart(&mut self, nodes: NodeSet) {
        if !nodes.is_empty() {
            self.claims.retain(|claim| *claim != Claim::DiskLoss { nodes: nodes.clone() });
            self.claims.push(Claim::RiskyRestart { nodes });
        }
    }

    /// Adds the faults that no claim has named yet, and the advice.
    fn advise(&mut self, world: &World, faults: &[Fault]) {
        let mut down = NodeSet::new();
        let mut paused = NodeSet::new();
        let has_told_cut =
            self.claims.iter().any(|claim| matches!(claim, Claim::Reach { .. } | Claim::Partitioned { .. }));
        for &fault in faults {
            match fault {
                Fault::Down(node) => _ = down.insert(node),
                Fault::Paused(node) => _ = paused.insert(node),
                Fault::Cut { .. } if has_told_cut => {}
                Fault::Cut { .. }
                    if world.partition().is_none() && world.cut_links().count() <= LINKS_NAMED =>
                {
                    self.claims.push(Claim::CutLinks(world.cut_links().collect()));
                }
                Fault::ManagerDown if matches!(self.topic, Topic::Manager(_)) => {}
                _ => self.claims.push(Claim::Cause(fault)),
            }
        }
        // The advice needs only some of them, but a sentence that named only those would sound complete.
        down = with_peers(&down, world, |server| !server.is_up());
        paused = with_peers(&paused, world, |server| world.is_paused(server.id()));
        match self.topic {
            Topic::AllDown => down = NodeSet::new(),
            Topic::LeaderDown { leader } => _ = down.remove(leader),
            Topic::LeaderPaused { leader } => _ = paused.remove(leader),
            _ => {}
        }
        for claim in &self.claims {
            match claim {
                Claim::Up { need, .. } => down = down.without(&need.quorum.voters()),
                Claim::Down(nodes) => down = down.without(nodes),
                Claim::Paused(nodes) => paused = paused.without(nodes),
                _ => {}
            }
        }
        self.claims.extend(about(down, Claim::Down));
        self.claims.extend(about(paused, Claim::Paused));
        self.claims.push(Claim::Advice(faults.to_vec()));
    }
}

/// These nodes, and the others of their clusters that are in the same state.
fn with_peers(nodes: &NodeSet, world: &World, is_alike: impl Fn(&Server) -> bool) -> NodeSet {
    let mut all = nodes.clone();
    for cluster in nodes.iter().filter_map(|node| world.server(node)?.node_or_disk().cluster()) {
        let peers = world.nodes_in(cluster).map(Node::id);
        all = all.union(&peers.filter(|&peer| world.server(peer).is_some_and(&is_alike)).collect());
    }
    all
}
