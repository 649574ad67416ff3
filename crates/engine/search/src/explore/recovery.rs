//! Recovery: a merge must not leave a node behind that waits for a certain machine, or for a single message.
//!
//! This phase follows when a run has settled. Two clusters merge while one member is dead, and one kind of message is lost
//! for a while. Then the other members are replaced and switched off, and the dead one returns. Or the dead one is removed,
//! and the machines that the merge has freed are added. Each cluster always has a majority, so each node that is up must
//! catch up.

use std::mem::discriminant;

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::{Command, Part};
use recraft_sim::flight::{Cargo, Flight};
use recraft_sim::rng::Rng;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;

use super::admin::cut_ranges;
use super::progress::{ENDLESS, Progress};
use super::storm::one_of;
use super::{Explorer, Failure, LOOK_EVERY_US};

/// Separates the random decisions of this phase from all others, so that the phases before it stay the same.
const SALT: u64 = 0x7265_636f_7665_7279;
/// How long a merge may take until a member collects the snapshots, in microseconds.
const EXCHANGE_WITHIN_US: u64 = 2_000_000;

impl Explorer {
    /// Plays this phase. The run must have settled before.
    pub(super) fn recover(&mut self) -> Progress {
        self.rng = Rng::new(self.run.setup.seed ^ SALT);
        self.command(Command::Load { clients: 1, pause_us: 50_000 });
        self.prepare_two_clusters()?;
        let Some((home, dead)) = self.some_follower(3) else { return Ok(()) };
        let others = self.live_clusters().into_iter().filter(|view| view.cluster != home.cluster);
        let Some(other) = one_of(&mut self.rng, others) else { return Ok(()) };
        let frees = self.rng.percent(50);
        let Some(merged) = self.merge_with_a_dead_member(&home, other.cluster, dead, frees)? else {
            return Ok(());
        };
        if frees && self.rng.percent(70) {
            self.change(merged, NodeSet::new(), NodeSet::from_iter([dead]), ENDLESS)?;
            for freed in other.configuration.members.iter().take(2) {
                self.change(merged, NodeSet::from_iter([freed]), NodeSet::new(), ENDLESS)?;
            }
        } else {
            self.replace_all_but(merged, dead)?;
            self.command(Command::Restart { node: dead });
        }
        self.lose_one_kind_of_message();
        self.pause_and_catch_up()
    }

    pub(super) fn live_clusters(&self) -> Vec<ClusterView> {
        self.world.clusters().into_iter().filter(|view| !view.ended).collect()
    }

    pub(super) fn pause_and_catch_up(&mut self) -> Progress {
        self.go_on_for(LOOK_EVERY_US, ENDLESS)?;
        self.catch_up(ENDLESS)
    }

    /// A machine that has never been in a cluster.
    pub(super) fn new_machine(&mut self) -> NodeId {
        let node = NodeId(self.world.everyone().iter().map(|node| node.0).max().unwrap_or(0) + 1);
        self.command(Command::AddSpare { node });
        node
    }

    /// A merge needs two clusters without learners. One of them must have three members, so that one can be dead.
    pub(super) fn prepare_two_clusters(&mut self) -> Progress {
        let views = self.live_clusters();
        for view in views.iter().filter(|view| !view.configuration.learners.is_empty()) {
            let remove = view.configuration.learners.clone();
            self.command(Command::ChangeLearners { cluster: view.cluster, add: NodeSet::new(), remove });
            self.pause_and_catch_up()?;
        }
        let Some(largest) = views.iter().max_by_key(|view| view.configuration.members.len()) else {
            return Ok(());
        };
        let cluster = largest.cluster;
        let size = if views.len() == 1 { 4 } else { 3 };
        for _ in largest.configuration.members.len()..size {
            let add = NodeSet::from_iter([self.new_machine()]);
            self.change(cluster, add, NodeSet::new(), ENDLESS)?;
        }
        if let [only] = &self.live_clusters()[..]
            && let Some(ranges) = cut_ranges(&mut self.rng, only.ranges(), 2)
        {
            let members = &only.configuration.members;
            let groups = [members.iter().take(3).collect(), members.iter().skip(3).collect()];
            let into = groups.into_iter().zip(ranges).map(|(members, ranges)| Part { members, ranges });
            self.command(Command::Split { cluster, into: into.collect() });
        }
        self.pause_and_catch_up()
    }

    /// The member `dead` of `home` crashes before the merge, or while it collects the snapshots. If the merge `frees`
    /// machines, only the members of `home` stay. Returns the merged cluster, unless the merge was refused or aborted.
    fn merge_with_a_dead_member(
        &mut self,
        home: &ClusterView,
        other: ClusterId,
        dead: NodeId,
        frees: bool,
    ) -> Result<Option<ClusterId>, Failure> {
        let members = frees.then(|| home.configuration.members.clone());
        let (coordinator, participant) =
            if self.rng.percent(50) { (home.cluster, other) } else { (other, home.cluster) };
        self.command(Command::Merge { coordinator, others: vec![participant], members });
        if self.rng.percent(50) {
            let until_us = self.world.now_us() + EXCHANGE_WITHIN_US;
            let collects = |server: &Server| server.durable().exchange.is_some();
            while !self.world.server(dead).is_some_and(collects) && self.step_before(until_us) {}
        }
        self.command(Command::Crash { node: dead });
        self.lose_one_kind_of_message();
        self.pause_and_catch_up()?;
        let has_it = |view: &ClusterView| view.cluster != home.cluster && view.configuration.includes(dead);
        Ok(self.live_clusters().into_iter().find(has_it).map(|view| view.cluster))
    }

    /// Two new machines replace the other members. Then all spare machines are switched off.
    fn replace_all_but(&mut self, cluster: ClusterId, dead: NodeId) -> Progress {
        let members = self.world.cluster(cluster).map_or_default(|view| view.configuration.members);
        let old: Vec<NodeId> = members.iter().filter(|&node| node != dead).collect();
        let new = [self.new_machine(), self.new_machine()];
        self.replace(&old, &new, ENDLESS)?;
        let spares = self.world.servers().filter(|server| server.durable().spare).map(Server::id);
        for node in spares.collect::<Vec<_>>() {
            self.command(Command::Crash { node });
        }
        Ok(())
    }

    /// In half of the cases, the kind of a message that is on its way soon is lost for up to two seconds.
    fn lose_one_kind_of_message(&mut self) {
        if self.rng.percent(50) {
            return;
        }
        let kind_of = |flight: &Flight| match &flight.cargo {
            Cargo::Message(message) => Some(discriminant(&message.body)),
            _ => None,
        };
        let soon_us = self.world.now_us() + self.rng.between(0, 300_000);
        self.go_on_to(soon_us);
        // Each kind has the same chance, although most messages are heartbeats.
        let mut kinds = Vec::new();
        for kind in self.world.flights().filter_map(kind_of) {
            if !kinds.contains(&kind) {
                kinds.push(kind);
            }
        }
        let Some(kind) = self.rng.pick(&kinds).copied() else { return };
        let until_us = self.world.now_us() + self.rng.between(200_000, 2_000_000);
        loop {
            let lost = self.world.flights().filter(|flight| kind_of(flight) == Some(kind));
            for flight in lost.map(|flight| flight.id).collect::<Vec<_>>() {
                self.command(Command::Drop { flight });
            }
            if !self.step_before(until_us) {
                return;
            }
        }
    }

    /// Plays the events of the next moment, if it is before this time. Returns whether it did, and the run can continue.
    pub(super) fn step_before(&mut self, until_us: u64) -> bool {
        self.world.next_event_us().is_some_and(|due_us| due_us < until_us && self.go_on_to(due_us))
    }
}
