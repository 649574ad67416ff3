//! Commands for the [environment](crate::environment), and the first election of a new cluster.

use std::sync::Arc;

use recraft_protocol::io::Timer;
use recraft_protocol::node::Node;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{ClusterId, NodeId};

use crate::command::CommandError;
use crate::environment::{Change, Environment, REGIONS_MAX, Region, Site, is_region_name};
use crate::server::Server;
use crate::setup::{TimeSetting, is_bad};
use crate::world::World;

/// The cluster in which a node can start an election. After a merge, it first needs all data.
pub(super) fn ready_in(node: &Node) -> Option<ClusterId> {
    if node.durable().exchange.is_some() { None } else { node.cluster() }
}

impl World {
    #[must_use]
    pub fn environment(&self) -> &Environment {
        &self.environment
    }

    pub(super) fn set_environment(&mut self, change: &Change) -> Result<(), CommandError> {
        self.check_change(change)?;
        let mut changed = Environment::clone(&self.environment);
        changed.apply(change);
        if changed.regions.len() > REGIONS_MAX {
            return Err(CommandError::BadRegions);
        }
        self.environment = Arc::new(changed);
        if *change == (Change::HeartbeatsSkipDisk { on: true }) {
            self.send_heartbeats_to_repeat();
        }
        Ok(())
    }

    pub(super) fn check_change(&self, change: &Change) -> Result<(), CommandError> {
        let time = |delay: Option<Delay>, what| {
            if delay.is_some_and(is_bad) { Err(CommandError::BadTiming(what)) } else { Ok(()) }
        };
        change.nodes().into_iter().try_for_each(|node| self.existing(node).map(|_| ()))?;
        match change {
            Change::Regions { regions } if !regions.iter().all(|region| is_region_name(&region.name)) => {
                Err(CommandError::BadRegions)
            }
            Change::Regions { regions } => {
                let mut nodes = regions.iter().flat_map(|region| region.nodes.iter());
                nodes.try_for_each(|node| self.existing(node).map(|_| ()))
            }
            Change::Link { from, to, setup, .. } => {
                for site in [from, to] {
                    if let Site::Region(name) = site {
                        self.region(name)?;
                    }
                }
                time(setup.latency, TimeSetting::Latency)
            }
            Change::BetweenRegions { setup } => time(setup.latency, TimeSetting::Latency),
            Change::Disk { write, .. } => time(*write, TimeSetting::Disk),
            Change::Clients { region: Some(name) } => self.region(name).map(|_| ()),
            Change::Patience { us } => time(Some(Delay::exactly(*us)), TimeSetting::Patience),
            _ => Ok(()),
        }
    }

    fn region(&self, name: &str) -> Result<&Region, CommandError> {
        self.environment.region(name).ok_or_else(|| CommandError::UnknownRegion(name.to_owned()))
    }

    /// Crashes all nodes of a region that are up, or restarts all that are down. It fails only if that changes nothing.
    pub(super) fn switch_region(&mut self, name: &str, up: bool) -> Result<(), CommandError> {
        let nodes = self.region(name)?.nodes.clone();
        let mut result = Err(CommandError::EmptyRegion(name.to_owned()));
        for node in nodes.iter() {
            let switched = if up { self.restart(node) } else { self.crash(node) };
            result = result.or(switched);
        }
        result
    }

    /// Whether a region has nodes, and all of them are down.
    #[must_use]
    pub fn is_down(&self, region: &Region) -> bool {
        !region.nodes.is_empty()
            && !region.nodes.iter().any(|node| self.server(node).is_some_and(Server::is_up))
    }

    /// A node has taken a step, before which it was [ready in](ready_in) the cluster `before`. If it is the highest
    /// member of a new cluster without a leader, its election timer runs out.
    pub(super) fn hurry_first_election(&mut self, node: NodeId, before: Option<ClusterId>) {
        let now = self.servers.get(node).and_then(|server| ready_in(&server.node));
        if now == before {
            return;
        }
        let Some(record) = now.and_then(|cluster| self.lineage.get(cluster)) else {
            return;
        };
        let is_first = !record.parents.is_empty() && record.members.iter().max() == Some(node);
        if is_first && self.cluster(record.cluster).is_some_and(|view| view.leader.is_none()) {
            self.run_timer(node, Timer::Election, 1);
        }
    }
}
