//! Waits: slow must not be taken for gone, and nothing may wait for a timer if an answer has come.
//!
//! The other phases cannot show such faults. Their snapshots are small, and their timers are so short that a wait for
//! a heartbeat looks like a round trip. This phase follows when a run has settled, and plays one of four situations.

use recraft_i18n::t;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::settings::{Extensions, Settings};
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::baseline::size_of;
use recraft_sim::command::{Command, Part};
use recraft_sim::environment::{Change, LinkSetup, Site};
use recraft_sim::like::Like;
use recraft_sim::rng::Rng;
use recraft_sim::setup::NetworkSetup;
use recraft_sim::view::ClusterView;

use super::admin::cut_ranges;
use super::progress::{ENDLESS, Patience, Progress};
use super::storm::one_of;
use super::{Explorer, Failure, LOOK_EVERY_US};

/// Separates the random decisions of this phase from all others, so that the phases before it stay the same.
const SALT: u64 = 0x7761_6974_696e_6721;
const SECOND_US: u64 = 1_000_000;
/// The size of each value that makes the data large.
const VALUE_BYTES: usize = 6_000;
/// The client that writes these values.
const WRITER: ClientId = ClientId(9);
/// How long a client may wait with the timers of TiKV. Its heartbeats are two seconds apart.
const WITHOUT_TIMER_US: u64 = 1_500_000;

impl Explorer {
    /// Plays this phase. The run must have settled before.
    pub(super) fn try_waits(&mut self) -> Progress {
        self.rng = Rng::new(self.run.setup.seed ^ SALT);
        let network = NetworkSetup { bytes_per_second: None, ..self.world.network() };
        self.command(Command::SetNetwork { network });
        self.prepare_two_clusters()?;
        let Some((home, follower)) = self.some_follower(3) else { return Ok(()) };
        let others = self.live_clusters().into_iter().filter(|view| view.cluster != home.cluster);
        let Some(other) = one_of(&mut self.rng, others) else { return Ok(()) };
        match self.rng.below(4) {
            0 => self.crash_leader_of_new_member(&home, &other),
            1 => self.send_slow_snapshot(&home),
            2 => self.exchange_slowly(&home, &other, follower),
            _ => self.split_with_long_timers(&home),
        }
    }

    /// A merge frees machines, and one of them is added again. The leader crashes as soon as it has joined. The new
    /// member may leave only because of an entry after its addition.
    fn crash_leader_of_new_member(&mut self, home: &ClusterView, other: &ClusterView) -> Progress {
        let Some(new) = one_of(&mut self.rng, other.configuration.members.iter()) else { return Ok(()) };
        let members = Some(home.configuration.members.clone());
        self.command(Command::Merge { coordinator: home.cluster, others: vec![other.cluster], members });
        self.pause_and_catch_up()?;
        self.go_on_for(LOOK_EVERY_US, ENDLESS)?;
        let is_merged = |view: &ClusterView| view.configuration.members == home.configuration.members;
        let Some(merged) = self.live_clusters().into_iter().find(is_merged) else { return Ok(()) };
        let (cluster, Some(leader)) = (merged.cluster, merged.leader) else { return Ok(()) };
        let Some(before) = self.node(leader).map(|node| node.log().last()) else { return Ok(()) };
        for to in merged.configuration.members.iter() {
            if to != leader && self.rng.percent(30) {
                self.command(Command::CutLink { from: leader, to });
            }
        }
        self.command(Command::ChangeMembers {
            cluster,
            add: NodeSet::from_iter([new]),
            remove: NodeSet::new(),
        });
        let until_us = self.world.now_us() + 2 * SECOND_US;
        while self.node(new).and_then(Node::cluster) != Some(cluster) && self.step_before(until_us) {}
        self.command(Command::Crash { node: leader });
        self.go_on_for(2 * SECOND_US, ENDLESS)?;
        let left = self.node(new).and_then(|node| node.durable().left.get(&cluster));
        if left.is_some_and(|left| left.by <= before) {
            return Err(Failure::Late(t!(
                "{node} has left {cluster} because of an entry from before it was added",
                node = self.world.names().of(new),
                cluster
            )));
        }
        self.command(Command::Heal);
        self.command(Command::Restart { node: leader });
        self.pause_and_catch_up()
    }

    /// A new member needs a snapshot that takes many election timeouts. Meanwhile, clients write, and the leader compacts.
    fn send_slow_snapshot(&mut self, home: &ClusterView) -> Progress {
        let settings = *self.world.settings();
        let compact_after = Some(self.rng.between(8, 64) as u32);
        let batch = Extensions::default().batch;
        let extensions = Extensions { compact_after, batch, ..settings.extensions };
        self.command(Command::SetSettings { settings: Settings { extensions, ..settings } });
        self.command(Command::SetNetwork { network: NetworkSetup::default() });
        let new = self.new_machine();
        let transfer_us = self.rng.between(2 * SECOND_US, 12 * SECOND_US);
        self.make_slow_for(new, home, transfer_us)?;
        self.command(Command::Load { clients: 16, pause_us: 10_000 });
        let add = NodeSet::from_iter([new]);
        self.command(Command::ChangeMembers { cluster: home.cluster, add, remove: NodeSet::new() });
        // The first snapshot may arrive too late, because the leader cannot know that it is only slow.
        self.go_on_for(transfer_us, ENDLESS)?;
        self.catch_up(ENDLESS)
    }

    /// In a merge, the snapshot of the other cluster is slow for one member. This member needs no other snapshot.
    fn exchange_slowly(&mut self, home: &ClusterView, other: &ClusterView, slow: NodeId) -> Progress {
        self.command(Command::SetNetwork { network: NetworkSetup::default() });
        let transfer_us = self.rng.between(SECOND_US, 8 * SECOND_US);
        self.make_slow_for(slow, other, transfer_us)?;
        let received = self.world.snapshots_received(slow);
        self.command(Command::Merge {
            coordinator: home.cluster,
            others: vec![other.cluster],
            members: None,
        });
        // A snapshot of the leader is as slow, and starts later.
        self.go_on_for(3 * transfer_us, ENDLESS)?;
        self.catch_up(ENDLESS)?;
        if self.world.snapshots_received(slow) > received {
            return Err(Failure::Late(t!(
                "{node} has received all data from its leader, although the snapshot of the merge was only slow",
                node = self.world.names().of(slow)
            )));
        }
        Ok(())
    }

    /// With the timers of TiKV, clients write, and a cluster splits. No client may wait for a heartbeat or a timeout.
    fn split_with_long_timers(&mut self, home: &ClusterView) -> Progress {
        let settings = *self.world.settings();
        let timing = Like::Tikv.settings(settings).timing;
        let extensions = Extensions { batch: Extensions::default().batch, ..settings.extensions };
        self.command(Command::SetSettings { settings: Settings { timing, extensions, ..settings } });
        self.command(Command::SetEnvironment { change: Change::FirstElectionAtOnce { on: true } });
        let pause_us = self.rng.between(50_000, 400_000);
        self.command(Command::Load { clients: 2, pause_us });
        // The clients first have to find the leaders.
        self.go_on_for(4 * SECOND_US, ENDLESS)?;
        let patience = Patience::since(self.world.now_us(), WITHOUT_TIMER_US);
        let before_us = self.rng.between(2 * SECOND_US, 6 * SECOND_US);
        self.go_on_for(before_us, patience)?;
        let Some(ranges) = cut_ranges(&mut self.rng, home.ranges(), 2) else { return Ok(()) };
        let mut members: Vec<NodeId> = home.configuration.members.iter().collect();
        self.rng.shuffle(&mut members);
        let cut = self.rng.between(1, members.len() as u64 - 1) as usize;
        let groups = [&members[..cut], &members[cut..]].map(|group| group.iter().copied().collect());
        let into = groups.into_iter().zip(ranges).map(|(members, ranges)| Part { members, ranges });
        self.command(Command::Split { cluster: home.cluster, into: into.collect() });
        self.go_on_for(4 * SECOND_US, patience)
    }

    /// Writes large data to a cluster. Then makes the links to `node` so slow that this data takes `transfer_us`.
    fn make_slow_for(&mut self, node: NodeId, view: &ClusterView, transfer_us: u64) -> Progress {
        for nth in 0..self.rng.between(10, 50) {
            self.write_large_value(view.ranges(), nth)?;
        }
        let bytes_per_second = Some((self.bytes_of(view.cluster) * SECOND_US / transfer_us).max(1));
        for from in self.world.everyone().iter().filter(|&from| from != node) {
            let setup = LinkSetup { bytes_per_second, ..LinkSetup::default() };
            let change = Change::Link { from: Site::Node(from), to: Site::Node(node), both: false, setup };
            self.command(Command::SetEnvironment { change });
        }
        Ok(())
    }

    fn write_large_value(&mut self, ranges: &KeyRanges, nth: u64) -> Progress {
        let Some(range) = ranges.ranges().first() else { return Ok(()) };
        // The first character keeps the key in the range, whose borders are letters and digits.
        let key = Text::from(format!("{}0large{nth}", range.start));
        let operation = Operation::Put { key, value: "d".repeat(VALUE_BYTES).into() };
        self.command(Command::Request { client: WRITER, operation });
        self.go_on_for(LOOK_EVERY_US / 2, ENDLESS)
    }

    fn bytes_of(&self, cluster: ClusterId) -> u64 {
        let leader = self.world.cluster(cluster).and_then(|view| self.node(view.leader?));
        leader.map_or(0, |leader| size_of(leader.machine()))
    }

    /// The node, if it is up.
    pub(super) fn node(&self, node: NodeId) -> Option<&Node> {
        self.world.server(node)?.node()
    }
}
