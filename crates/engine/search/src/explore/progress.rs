//! Progress: while a majority of each cluster is up and connected, the clusters keep going.
//!
//! At the end of the quiet phase, every node is up, and nobody waits for data. So it cannot show a cluster that is only
//! slow, or that waits for a machine which is gone. In some runs, this phase follows. Clients go on, single nodes are
//! away for a while, and others are switched off for good. But each cluster always has a majority, and its leader does
//! not fail. So each client must get its response after a few round trips, and each node that returns must catch up.

use recraft_i18n::t;
use recraft_protocol::config::Stage;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet};
use recraft_sim::command::{Command, Part};
use recraft_sim::rng::Rng;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

use super::admin::cut_ranges;
use super::storm::one_of;
use super::{Explorer, Failure, LOOK_EVERY_US};

/// How many times a node is away.
const ABSENCES: u32 = 2;
/// After this time, a node that returns must have caught up, or must be getting entries. In microseconds.
const CATCH_UP_WITHIN_US: u64 = 20_000_000;
/// How long a node that is getting entries may be without a new one, in microseconds.
const NEXT_ENTRY_WITHIN_US: u64 = 1_000_000;
/// How long clients may wait while a cluster needs an election, in microseconds.
const ELECTED_WITHIN_US: u64 = 10_000_000;
/// How far a node that has caught up may be behind the leader, in entries.
const BEHIND_MAX: Index = 8;
/// Separates the random decisions of this phase from all others, so that the phases before it stay the same.
const SALT: u64 = 0x7072_6f67_7265_7373;

/// What must be true while this phase goes on.
pub(super) type Progress = Result<(), Failure>;

/// How long clients may wait.
#[derive(Clone, Copy)]
pub(super) struct Patience {
    wait_us: u64,
    /// Time before this moment does not count.
    since_us: u64,
    /// A client that asks this node gets no response, and has to search for the leader. This is not the cluster's fault.
    away: Option<NodeId>,
}

impl Patience {
    pub(super) const fn since(since_us: u64, wait_us: u64) -> Self {
        Self { wait_us, since_us, away: None }
    }
}

/// While a cluster needs an election.
const ELECTION: Patience = Patience { wait_us: ELECTED_WITHIN_US, since_us: 0, away: None };

/// While clients may know only machines that are gone.
pub(super) const ENDLESS: Patience = Patience { wait_us: u64::MAX, since_us: 0, away: None };

impl Explorer {
    /// Plays this phase. The run must have settled before.
    pub(super) fn keep_going(&mut self) -> Progress {
        self.rng = Rng::new(self.run.setup.seed ^ SALT);
        let pause_us = self.rng.between(1_000, 20_000);
        for _ in 0..ABSENCES {
            self.command(Command::Load { clients: 2, pause_us });
            // The clients first have to find the leaders.
            self.go_on_for(1_000_000, ELECTION)?;
            self.miss_a_node()?;
            // The next majority may need the node that has returned. Under load, it can stay some entries behind.
            self.command(Command::Load { clients: 0, pause_us });
            self.go_on_for(1_000_000, ELECTION)?;
        }
        self.command(Command::Load { clients: 2, pause_us });
        // Afterwards, clients still know the old nodes, and ask them first.
        self.outlive_a_generation()?;
        self.command(Command::Load { clients: 0, pause_us });
        Ok(())
    }

    /// While no election is necessary, a client waits for some round trips.
    const fn usual(&self, away: NodeId) -> Patience {
        let wait_us = 100_000 + 12 * self.world.network().latency.max_us;
        Patience { wait_us, since_us: self.world.now_us(), away: Some(away) }
    }

    /// Plays on, as long as no client waits too long.
    pub(super) fn go_on_for(&mut self, us: u64, patience: Patience) -> Progress {
        let until_us = self.world.now_us() + us;
        while self.world.now_us() < until_us && self.goes_on() {
            self.go_on_to(until_us.min(self.world.now_us() + LOOK_EVERY_US / 5));
            let now_us = self.world.now_us();
            let late = self.world.clients().find_map(|client| {
                let request = client.outstanding.as_ref()?;
                if Some(request.node) == patience.away {
                    self.searching.insert(client.client, request.seq);
                }
                let searches = self.searching.get(&client.client) == Some(&request.seq);
                let waited_us = now_us.saturating_sub(request.since_us.max(patience.since_us));
                let wait_us =
                    if searches { ELECTION.wait_us.max(patience.wait_us) } else { patience.wait_us };
                (waited_us > wait_us).then_some((client.client, waited_us))
            });
            if let Some((client, waited_us)) = late {
                return Err(Failure::Late(t!(
                    "{client} has waited {ms} ms for a response, although each cluster has a majority",
                    client,
                    ms = waited_us / 1000
                )));
            }
        }
        Ok(())
    }

    /// Plays on until every node that is up has caught up.
    ///
    /// A correct node can stay behind for any time, if clients write as fast as it gets entries. So the time limit asks
    /// only for progress. If there is progress, the clients pause until the node has caught up.
    pub(super) fn catch_up(&mut self, patience: Patience) -> Progress {
        let began_us = self.world.now_us();
        let load = self.world.load();
        while let Some(what) = behind(&self.world, BEHIND_MAX)
            && self.goes_on()
        {
            if self.world.now_us() - began_us <= CATCH_UP_WITHIN_US {
                self.go_on_for(LOOK_EVERY_US, patience)?;
            } else if !self.lagging_nodes_get_entries(patience)? {
                return Err(Failure::Late(what));
            } else if self.world.load().clients > 0 {
                self.command(Command::Load { clients: 0, pause_us: load.pause_us });
            }
        }
        if self.world.load() != load {
            self.command(Command::Load { clients: load.clients, pause_us: load.pause_us });
        }
        Ok(())
    }

    /// Plays on for a moment. Returns whether some nodes were behind, and each of them has applied more entries. A new
    /// snapshot does not count: a node that needs one after the other never catches up.
    fn lagging_nodes_get_entries(&mut self, patience: Patience) -> Result<bool, Failure> {
        let state = |world: &World, node: NodeId| {
            let applied = world.server(node).and_then(Server::node).map_or(0, Node::applied);
            (applied, world.snapshots_received(node))
        };
        let views = self.world.clusters();
        let lagging = views.iter().flat_map(|view| lagging_nodes(&self.world, view, BEHIND_MAX));
        let before: Vec<_> = lagging.map(|node| (node, state(&self.world, node))).collect();
        self.go_on_for(NEXT_ENTRY_WITHIN_US, patience)?;
        let got_entries = |&(node, (applied, snapshots)): &(NodeId, (Index, u64))| {
            let (applied_now, snapshots_now) = state(&self.world, node);
            applied_now > applied && snapshots_now == snapshots
        };
        Ok(!before.is_empty() && before.iter().all(got_entries))
    }

    /// A cluster with at least this number of members, which are all up, and one of its followers.
    pub(super) fn some_follower(&mut self, members: usize) -> Option<(ClusterView, NodeId)> {
        let is_up = |node: NodeId| self.world.server(node).is_some_and(Server::is_up);
        let is_whole = |view: &ClusterView| {
            !view.ended && view.leader.is_some() && view.configuration.members.iter().all(is_up)
        };
        let views = self.world.clusters().into_iter().filter(is_whole);
        let large = views.filter(|view| view.configuration.members.len() >= members).collect::<Vec<_>>();
        let view = one_of(&mut self.rng, large.into_iter())?;
        let followers = view.configuration.members.iter().filter(|&node| Some(node) != view.leader);
        let follower = one_of(&mut self.rng, followers)?;
        Some((view, follower))
    }

    /// A follower crashes or is cut off. A node that is cut off is also removed, so that its term does not count. When
    /// it returns, it joins again.
    fn miss_a_node(&mut self) -> Progress {
        let Some((view, away)) = self.some_follower(3) else { return Ok(()) };
        let cluster = view.cluster;
        let this = NodeSet::from_iter([away]);
        let patience = self.usual(away);
        let none = NodeSet::new();
        let cut_off = self.rng.percent(50);
        self.command(if cut_off {
            Command::Partition { groups: vec![this.clone()] }
        } else {
            Command::Crash { node: away }
        });
        if cut_off {
            self.command(Command::ChangeMembers { cluster, add: none.clone(), remove: this.clone() });
        }
        let away_us = self.rng.between(300_000, 2_000_000);
        self.go_on_for(away_us, patience)?;
        self.command(if cut_off { Command::Heal } else { Command::Restart { node: away } });
        self.catch_up(patience)?;
        if cut_off {
            // It still has its higher term, so the cluster needs an election.
            self.change(cluster, this, none, ELECTION)?;
            self.go_on_for(1_000_000, ELECTION)?;
        }
        Ok(())
    }

    /// A node sleeps while its cluster splits. All other nodes are replaced, and then switched off for good.
    fn outlive_a_generation(&mut self) -> Progress {
        let spares = self.world.servers().filter(|server| server.is_up() && server.durable().spare);
        let spares: Vec<NodeId> = spares.map(Server::id).collect();
        let (Some((view, away)), [first, second, third, ..]) = (self.some_follower(4), &spares[..]) else {
            return Ok(());
        };
        let others: Vec<NodeId> = view.configuration.members.iter().filter(|&node| node != away).collect();
        let Some(ranges) = cut_ranges(&mut self.rng, view.ranges(), 2) else { return Ok(()) };
        let (with_it, apart) = others.split_at(2);
        let groups = [with_it.iter().copied().chain([away]).collect(), apart.iter().copied().collect()];
        let into = groups.into_iter().zip(ranges).map(|(members, ranges)| Part { members, ranges });
        self.command(Command::Crash { node: away });
        self.command(Command::Split { cluster: view.cluster, into: into.collect() });
        self.go_on_for(LOOK_EVERY_US, ELECTION)?;
        self.catch_up(ELECTION)?;
        self.replace(with_it, &[*first, *second], ELECTION)?;
        self.replace(apart, &[*third], ELECTION)?;
        // If a request was refused, the old members are still necessary.
        let views = self.world.clusters();
        let needs = |node| views.iter().any(|view| !view.ended && view.configuration.members.contains(node));
        if !others.iter().any(|&node| needs(node)) {
            for node in others {
                self.command(Command::Crash { node });
            }
        }
        self.command(Command::Restart { node: away });
        self.go_on_for(LOOK_EVERY_US, ELECTION)?;
        self.catch_up(ELECTION)?;
        self.go_on_for(1_000_000, ELECTION)
    }

    /// Adds the new nodes to the cluster of the old ones. If this succeeds, it removes the old ones.
    pub(super) fn replace(&mut self, old: &[NodeId], new: &[NodeId], patience: Patience) -> Progress {
        let home = |node: &NodeId| self.world.server(*node)?.node()?.cluster();
        let Some(cluster) = old.first().and_then(home) else { return Ok(()) };
        for &node in new {
            self.change(cluster, [node].into_iter().collect(), NodeSet::new(), patience)?;
        }
        let members = self.world.cluster(cluster).map(|view| view.configuration.members);
        if members.is_none_or(|members| !new.iter().all(|&node| members.contains(node))) {
            return Ok(());
        }
        for &node in old {
            self.change(cluster, NodeSet::new(), [node].into_iter().collect(), patience)?;
        }
        Ok(())
    }

    pub(super) fn change(
        &mut self,
        cluster: ClusterId,
        add: NodeSet,
        remove: NodeSet,
        patience: Patience,
    ) -> Progress {
        self.command(Command::ChangeMembers { cluster, add, remove });
        self.go_on_for(LOOK_EVERY_US, patience)?;
        self.catch_up(patience)
    }
}

/// The members and learners of a cluster that are up, and lack more than `entries_max` committed entries.
fn lagging_nodes(world: &World, view: &ClusterView, entries_max: Index) -> Vec<NodeId> {
    let Some(leader) = view.leader.and_then(|leader| world.server(leader)?.node()) else { return Vec::new() };
    let members = view.configuration.everyone();
    let up = members.iter().filter_map(|node| world.server(node)?.node());
    up.filter(|node| node.applied() + entries_max < leader.commit()).map(Node::id).collect()
}

/// What the clusters still lack, although a majority of each is up: a leader, the end of a reconfiguration, or a node
/// that is up and has all but the latest `entries_max` entries.
pub(crate) fn behind(world: &World, entries_max: Index) -> Option<String> {
    for view in world.clusters() {
        let cluster = view.cluster;
        let up: Vec<&Node> = view.nodes.iter().filter_map(|node| world.server(node)?.node()).collect();
        if let (true, Some(node)) = (view.ended, up.first()) {
            return Some(t!(
                "{node} is still in {cluster}, which has ended",
                node = world.names().of(node.id()),
                cluster
            ));
        }
        if view.leader.and_then(|leader| world.server(leader)?.node()).is_none() {
            if up.is_empty() {
                continue;
            }
            return Some(t!("{cluster} has no leader", cluster));
        }
        if view.configuration.stage != Stage::Stable {
            return Some(t!("a reconfiguration of {cluster} is in progress", cluster));
        }
        let members = view.configuration.everyone();
        let is_up = |&node: &NodeId| world.server(node).is_some_and(Server::is_up);
        let strange = up.iter().map(|node| node.id()).find(|&node| !members.contains(node));
        let missing = members.iter().filter(is_up).find(|&node| !view.nodes.contains(node));
        let slow = lagging_nodes(world, &view, entries_max).first().copied();
        if let Some(node) = strange.or(missing).or(slow) {
            return Some(t!(
                "{node} does not catch up with {cluster}",
                node = world.names().of(node),
                cluster
            ));
        }
    }
    None
}
