//! The stormy phase: one random action after the other.

use recraft_protocol::config::Stage;
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_sim::client::HOT_KEYS;
use recraft_sim::command::Command;
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_sim::rng::Rng;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::Load;

use crate::explore::Explorer;
use crate::explore::plan::Plan;
use crate::explore::random_action::RandomAction;

/// The number of clients that read from old leaders.
const READERS: u64 = 4;
/// How long an ambush waits for the end of a split, in microseconds.
const SPLIT_WITHIN_US: u64 = 300_000;

impl Explorer {
    pub(super) fn storm(&mut self, plan: &Plan) {
        let mut surroundings = plan.surroundings.clone();
        surroundings.iter_mut().for_each(|surroundings| surroundings.arrange(self));
        let Load { clients, pause_us } = plan.load;
        self.command(Command::Load { clients, pause_us });
        if self.rng.percent(80) {
            self.go_on_to(600_000);
        }
        let until_us = self.world.now_us() + plan.storm_us;
        while self.world.now_us() < until_us && self.goes_on() {
            if let Some(action) = plan.next_deed(&mut self.rng) {
                self.act(action, plan);
            }
            surroundings.iter_mut().for_each(|surroundings| surroundings.disturb(self));
            let pause_us = if self.rng.percent(20) { 1_000 } else { plan.pause_us };
            let pause_us = self.rng.between(100, pause_us);
            self.go_on_to(self.world.now_us() + pause_us);
        }
    }

    fn act(&mut self, action: RandomAction, plan: &Plan) {
        let command = match action {
            RandomAction::Crash => self.crash(plan),
            RandomAction::Restart => self.some_node(false).map(|node| Command::Restart { node }),
            RandomAction::Timeout => self.some_node(true).map(|node| Command::Timeout { node }),
            RandomAction::Partition => Some(self.partition()),
            RandomAction::Heal => Some(Command::Heal),
            RandomAction::CutLink => self.some_link().map(|(from, to)| Command::CutLink { from, to }),
            RandomAction::MendLink => {
                self.world.cut_links().next().map(|(from, to)| Command::MendLink { from, to })
            }
            RandomAction::Drop => self.some_flight().map(|flight| Command::Drop { flight }),
            RandomAction::Delay => self.delay(),
            RandomAction::Duplicate => self.some_flight().map(|flight| Command::Duplicate { flight }),
            RandomAction::ChangeMembers => self.change_members(),
            RandomAction::Split => self.split(),
            RandomAction::Merge => self.merge(),
            RandomAction::CancelMerge => self.cancel_merge(),
            RandomAction::Transfer => self.transfer(),
            RandomAction::ChangeLearners => self.change_learners(),
            RandomAction::Strike => self.strike(plan),
            RandomAction::Depose => self.depose(),
            RandomAction::Bounce => self.bounce(),
            RandomAction::Move => self.move_node(),
            RandomAction::DelayMoving => self.delay_moving(),
            RandomAction::Strand => self.strand(plan),
            RandomAction::Hurry => self.hurry(),
            RandomAction::Sever => self.sever(),
            RandomAction::Ambush => self.ambush(),
            RandomAction::ComeBack => self.come_back(),
            RandomAction::ManagedSplit => self.managed_split(),
            RandomAction::ManagedMerge => self.managed_merge(),
            RandomAction::HitManager => Some(self.hit_manager()),
            RandomAction::Pause => self.pause(plan),
            RandomAction::ReadFromOldLeader => self.read_from_old_leader(),
        };
        if let Some(command) = command
            && self.command(command)
        {
            *self.actions.or_default(action) += 1;
        }
    }

    pub(super) fn some_node(&mut self, up: bool) -> Option<NodeId> {
        let nodes = self.world.servers().filter(|server| server.is_up() == up);
        one_of(&mut self.rng, nodes.map(Server::id))
    }

    /// Crashes a node, unless too many nodes are already down. In half of the cases, it chooses a leader.
    pub(super) fn crash(&mut self, plan: &Plan) -> Option<Command> {
        if !self.may_crash(plan) {
            return None;
        }
        self.some_victim(50).map(|node| Command::Crash { node })
    }

    /// A node that is up. In this percentage of cases, it is a leader, if there is one.
    fn some_victim(&mut self, leader_percent: u64) -> Option<NodeId> {
        let leaders = self.world.clusters().into_iter().filter_map(|view| view.leader);
        let leader = if self.rng.percent(leader_percent) { one_of(&mut self.rng, leaders) } else { None };
        leader.or_else(|| self.some_node(true))
    }

    /// Pauses a node, or lets a paused node continue. In half of the cases, the paused node is also cut off. So it
    /// does not learn of the next leader when it continues.
    fn pause(&mut self, plan: &Plan) -> Option<Command> {
        let paused = self.world.servers().map(Server::id).filter(|&node| self.world.is_paused(node));
        if let Some(node) = one_of(&mut self.rng, paused)
            && self.rng.percent(60)
        {
            return Some(Command::Resume { node });
        }
        if !self.may_crash(plan) {
            return None;
        }
        let node = self.some_victim(70)?;
        if self.rng.percent(50) {
            self.command(Command::Partition { groups: vec![[node].into_iter().collect()] });
        }
        Some(Command::Pause { node })
    }

    /// A client that does not belong to the load reads one of the keys that the load uses most. It asks a
    /// node that is still leader in an earlier term than the present leader of its cluster.
    fn read_from_old_leader(&mut self) -> Option<Command> {
        let present: Vec<NodeId> = self.world.clusters().into_iter().filter_map(|view| view.leader).collect();
        let leaders = self.world.servers().filter_map(Server::node).filter(|node| node.is_leader());
        let old = leaders.map(Node::id).filter(|node| !present.contains(node));
        let node = one_of(&mut self.rng, old)?;
        if self.world.is_paused(node) {
            self.command(Command::Resume { node });
        }
        let key = self.changed_key(node).or_else(|| self.rng.pick(&HOT_KEYS).copied())?;
        let client = ClientId(self.rng.between(1, READERS) as u32);
        Some(Command::RequestAt { client, node, operation: Operation::Get { key: key.into() } })
    }

    /// One of the keys that the load uses most, if the present leader of this node's cluster has another value
    /// for it.
    fn changed_key(&mut self, old: NodeId) -> Option<&'static str> {
        let old = self.world.server(old)?.node()?;
        let leader = self.world.cluster(old.cluster()?)?.leader?;
        let new = self.world.server(leader)?.node()?.machine();
        let changed = HOT_KEYS.into_iter().filter(|key| new.read(key) != old.machine().read(key));
        one_of(&mut self.rng, changed)
    }

    /// Attacks the leader of a cluster in a reconfiguration. The leader crashes, or is cut off with some
    /// other nodes, or another node starts an election.
    fn strike(&mut self, plan: &Plan) -> Option<Command> {
        let view = self.some_changing_cluster()?;
        let leader = view.leader?;
        match self.rng.below(3) {
            0 if self.may_crash(plan) => Some(Command::Crash { node: leader }),
            1 => {
                let others: Vec<NodeId> =
                    self.world.everyone().iter().filter(|&node| node != leader).collect();
                let mut with_it = some_of(&mut self.rng, &others, others.len() as u64 / 2);
                with_it.insert(leader);
                Some(Command::Partition { groups: vec![with_it] })
            }
            _ => {
                let others = view.nodes.iter().filter(|&node| node != leader);
                one_of(&mut self.rng, others).map(|node| Command::Timeout { node })
            }
        }
    }

    /// Cuts a leader off with fewer than half of its cluster. Clients can still reach it. In half of the
    /// cases, all nodes of other clusters can reach it too.
    pub(super) fn depose(&mut self) -> Option<Command> {
        let led = self.world.clusters().into_iter().filter(|view| view.leader.is_some());
        let view = one_of(&mut self.rng, led)?;
        let leader = view.leader?;
        let others: Vec<NodeId> = view.nodes.iter().filter(|&node| node != leader).collect();
        let most = (view.nodes.len() as u64).saturating_sub(1) / 2;
        let mut with_it = some_of(&mut self.rng, &others, most.saturating_sub(1));
        with_it.insert(leader);
        if self.rng.percent(50) {
            with_it = with_it.union(&self.world.everyone().without(&view.nodes));
        }
        Some(Command::Partition { groups: vec![with_it] })
    }

    /// Crashes a node and restarts it at once. The node loses only its memory. Messages on their way to it
    /// still arrive.
    pub(super) fn bounce(&mut self) -> Option<Command> {
        let node = self.some_node(true)?;
        self.command(Command::Crash { node }).then_some(Command::Restart { node })
    }

    /// A node with uncommitted entries at the end of its log starts an election.
    pub(super) fn come_back(&mut self) -> Option<Command> {
        let nodes = self.world.servers().filter_map(Server::node);
        let holds = |node: &&Node| !node.is_leader() && node.log().last().index > node.commit();
        let node = one_of(&mut self.rng, nodes.filter(holds).map(Node::id))?;
        if self.rng.percent(50) {
            self.command(Command::Heal);
        }
        Some(Command::Timeout { node })
    }

    /// Separates the subclusters during a split with a partition.
    fn sever(&mut self) -> Option<Command> {
        let splits = self.world.clusters().into_iter().filter_map(|view| match view.stage() {
            Stage::SplitEntering(plan) | Stage::SplitLeaving(plan) => Some(plan.clone()),
            _ => None,
        });
        let plan = one_of(&mut self.rng, splits)?;
        Some(Command::Partition { groups: plan.subs.iter().map(|sub| sub.members.clone()).collect() })
    }

    /// Waits until the leader of a split has entered its subcluster. Then cuts its links to the other members there. They
    /// can still learn of the split from the other subclusters.
    fn ambush(&mut self) -> Option<Command> {
        let view = self.some_changing_cluster()?;
        let (Stage::SplitEntering(plan) | Stage::SplitLeaving(plan)) = view.stage() else { return None };
        let leader = view.leader?;
        let members = &plan.sub_of(leader)?.members;
        let mut cuts: Vec<Command> = members
            .iter()
            .filter(|&to| to != leader)
            .map(|to| Command::CutLink { from: leader, to })
            .collect();
        let until_us = self.world.now_us() + SPLIT_WITHIN_US;
        while self.node(leader)?.cluster() == Some(view.cluster) {
            if !self.step_before(until_us) {
                return None;
            }
        }
        let last = cuts.pop();
        for cut in cuts {
            self.command(cut);
        }
        last
    }

    fn may_crash(&self, plan: &Plan) -> bool {
        let all = self.world.servers().count() as u64;
        let is_down = |server: &&Server| !server.is_up() || self.world.is_paused(server.id());
        let down = self.world.servers().filter(is_down).count() as u64;
        (down + 1) * 100 <= all * plan.down_percent.max(34)
    }

    pub(super) fn partition(&mut self) -> Command {
        let mut nodes: Vec<NodeId> = self.world.everyone().iter().collect();
        self.rng.shuffle(&mut nodes);
        let groups = self.rng.between(1, 2) as usize;
        let cut = self.rng.between(1, nodes.len() as u64 - 1) as usize;
        let (some, rest) = nodes.split_at(cut);
        let parts = [some, if groups == 2 { &rest[..rest.len() / 2] } else { &[] }];
        Command::Partition { groups: parts.iter().map(|part| part.iter().copied().collect()).collect() }
    }

    fn some_link(&mut self) -> Option<(NodeId, NodeId)> {
        let nodes: Vec<NodeId> = self.world.everyone().iter().collect();
        let (from, to) = (*self.rng.pick(&nodes)?, *self.rng.pick(&nodes)?);
        (from != to).then_some((from, to))
    }

    fn some_flight(&mut self) -> Option<FlightId> {
        one_of(&mut self.rng, self.world.flights().map(|flight| flight.id))
    }

    fn delay(&mut self) -> Option<Command> {
        let flight = self.some_flight()?;
        let longest_us = if self.rng.percent(20) { 4_000_000 } else { 400_000 };
        Some(Command::Delay { flight, by_us: self.rng.between(1_000, longest_us) })
    }

    /// Delivers a copy of a message from the moving node much later. Often, the node has left its cluster and
    /// returned by then.
    fn delay_moving(&mut self) -> Option<Command> {
        let moving = Endpoint::Node(self.moving?);
        let sent = self.world.flights().filter(|flight| flight.from == moving);
        let flight = one_of(&mut self.rng, sent.map(|flight| flight.id))?;
        self.command(Command::Duplicate { flight });
        Some(Command::Delay { flight, by_us: self.rng.between(200_000, 3_000_000) })
    }

    /// Crashes the followers of a leader that has uncommitted entries.
    fn strand(&mut self, plan: &Plan) -> Option<Command> {
        let waits = |view: &ClusterView| {
            let leader = view.leader.and_then(|leader| self.world.server(leader)?.node());
            leader.is_some_and(|leader| leader.commit() < leader.log().last().index)
        };
        let view = one_of(&mut self.rng, self.world.clusters().into_iter().filter(waits))?;
        let mut followers: Vec<NodeId> =
            view.nodes.iter().filter(|&node| Some(node) != view.leader).collect();
        let last = followers.pop()?;
        for node in followers {
            if self.may_crash(plan) {
                self.command(Command::Crash { node });
            }
        }
        self.may_crash(plan).then_some(Command::Crash { node: last })
    }

    /// A random cluster that has a leader and is in a reconfiguration.
    pub(super) fn some_changing_cluster(&mut self) -> Option<ClusterView> {
        let changes = |view: &ClusterView| view.leader.is_some() && *view.stage() != Stage::Stable;
        one_of(&mut self.rng, self.world.clusters().into_iter().filter(changes))
    }

    /// A random cluster that has not ended. It has a leader, if any of these clusters has one.
    pub(super) fn some_cluster(&mut self) -> Option<ClusterView> {
        let live: Vec<ClusterView> = self.world.clusters().into_iter().filter(|view| !view.ended).collect();
        let led: Vec<ClusterView> = live.iter().filter(|view| view.leader.is_some()).cloned().collect();
        self.rng.pick(if led.is_empty() { &live } else { &led }).cloned()
    }
}

pub(super) fn one_of<T: Clone>(rng: &mut Rng, items: impl Iterator<Item = T>) -> Option<T> {
    let items: Vec<T> = items.collect();
    rng.pick(&items).cloned()
}

pub(super) fn some_of(rng: &mut Rng, nodes: &[NodeId], most: u64) -> NodeSet {
    let mut nodes = nodes.to_vec();
    rng.shuffle(&mut nodes);
    nodes.truncate(rng.between(0, most) as usize);
    nodes.into_iter().collect()
}
