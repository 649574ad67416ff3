//! Reads the plain state of the nodes and the events. It uses neither the steps nor anything that `explain` computes.

use recraft_protocol::io::{Input, Output, Timer};
use recraft_protocol::machine::{Command as ClientCommand, Operation};
use recraft_protocol::message::{AppendRefusal, Body, Message};
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::Observation;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{ClientId, ClusterId, Index, LogId, NodeId, NodeSet};
use recraft_sim::client::ClientView;
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::flight::Endpoint;
use recraft_sim::placement::Clients;
use recraft_sim::server::Server;
use recraft_sim::world::World;

pub(super) struct Witness<'a> {
    pub(super) world: &'a World,
    pub(super) cluster: ClusterId,
    /// Varies the copies of the world that run on.
    pub(super) seed: u64,
}

impl Witness<'_> {
    pub(super) fn node(&self, id: NodeId) -> &Node {
        self.world.server(id).unwrap().node_or_disk()
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.world.servers().map(Server::node_or_disk).filter(|node| node.cluster() == Some(self.cluster))
    }

    pub(super) fn all(&self, nodes: &NodeSet, condition: impl Fn(&Node) -> bool) -> bool {
        !nodes.is_empty() && nodes.iter().all(|id| condition(self.node(id)))
    }

    pub(super) fn among(&self, nodes: &NodeSet, condition: impl Fn(&Node) -> bool) -> NodeSet {
        nodes.iter().filter(|&id| condition(self.node(id))).collect()
    }

    pub(super) fn is_up(&self, id: NodeId) -> bool {
        self.world.server(id).unwrap().is_up()
    }

    pub(super) fn is_active(&self, id: NodeId) -> bool {
        self.is_up(id) && !self.world.is_paused(id)
    }

    pub(super) fn leads(&self, id: NodeId) -> bool {
        self.node(id).is_leader() && self.node(id).cluster() == Some(self.cluster)
    }

    /// The node that leads, unless a later term has had a leader.
    pub(super) fn leader(&self) -> Option<&Node> {
        self.nodes()
            .filter(|node| node.is_leader() && self.nodes().all(|other| other.log().last().at <= node.at()))
            .max_by_key(|node| (node.at(), self.has_quorum(node.id())))
    }

    pub(super) fn about(&self, cluster: ClusterId) -> Self {
        Self { cluster, ..*self }
    }

    pub(super) fn members(&self) -> NodeSet {
        match self.leader().or_else(|| self.nodes().max_by_key(|node| node.log().last())) {
            Some(node) => node.configuration().members.clone(),
            None => self.world.lineage().get(self.cluster).unwrap().members.clone(),
        }
    }

    pub(super) fn sends(&self, from: NodeId, to: NodeId) -> bool {
        let way =
            self.world.environment().way(Endpoint::Node(from), Endpoint::Node(to), self.world.network());
        from == to || (self.world.can_reach(from, to) && way.loss_ppm < 1_000_000)
    }

    pub(super) fn reached_by(&self, id: NodeId) -> NodeSet {
        self.world
            .everyone()
            .iter()
            .filter(|&other| self.is_active(other) && self.sends(id, other) && self.sends(other, id))
            .collect()
    }

    fn followers(&self, leader: NodeId) -> NodeSet {
        let own = self.node(leader);
        self.among(&self.reached_by(leader), |node| {
            node.cluster() != own.cluster() || (node.at() <= own.at() && !self.refuses_for_good(node, leader))
        })
    }

    /// Whether a copy of the node answers with a mismatch, however often a copy of the leader tries again.
    pub(super) fn refuses_for_good(&self, node: &Node, leader: NodeId) -> bool {
        if self.world.follows_the_papers() && self.world.checks().violations().next().is_none() {
            return false;
        }
        if node.id() != leader && node.is_leader() && node.at() == self.node(leader).at() {
            return true;
        }
        let output = || Output {
            rules: self.world.changed_rules().cloned().map(|rules| rules as _),
            ..Output::default()
        };
        let mut pair = [self.node(leader).clone(), node.clone()];
        let mut has_refused = false;
        for _ in 0..pair[0].log().last().index + 10 {
            let [mut sent, mut replies] = [output(), output()];
            // The leader does not step down while it tries.
            let mut settings = *pair[0].settings();
            settings.extensions.check_quorum = false;
            pair[0].set_settings(settings);
            pair[0].handle(Input::Timer(Timer::Heartbeat), &mut sent);
            sent.messages.iter().for_each(|message| pair[1].receive(message, &mut replies));
            for reply in &replies.messages {
                match reply.body {
                    Body::AppendAccepted { .. } => return false,
                    Body::AppendRefused { reason: AppendRefusal::Mismatch { .. } } => has_refused = true,
                    _ => {}
                }
                pair[0].receive(reply, &mut output());
            }
        }
        has_refused && pair[1].log() == node.log()
    }

    pub(super) fn has_quorum(&self, leader: NodeId) -> bool {
        self.is_active(leader) && self.is_enough(self.node(leader), &self.followers(leader))
    }

    /// Whether these followers are a quorum, at the latest when the leader has their answers and those that are on their way.
    fn is_enough(&self, leader: &Node, followers: &NodeSet) -> bool {
        if leader.commit_quorum().is_met_by(followers) {
            return true;
        }
        let later = self.after_answers(leader, followers);
        // A subcluster of one node commits N at once, but an N that was already there leads to no further entry of this cluster.
        later.is_leader()
            && !leader.configuration().is_leaving()
            && later.commit_quorum().is_met_by(followers)
    }

    /// Whether a leader has a quorum, or has collected enough acknowledgements for this entry before it lost that.
    pub(super) fn can_commit_entry(&self, leader: NodeId, index: Index) -> bool {
        let later = self.after_answers(self.node(leader), &self.followers(leader));
        self.has_quorum(leader) || (self.is_active(leader) && later.commit() >= index)
    }

    /// A copy of a leader that has got all acknowledgements in flight, and one of its whole log from each of these followers.
    fn after_answers(&self, leader: &Node, followers: &NodeSet) -> Node {
        let mut copy = leader.clone();
        let Role::Leader(leading) = leader.role() else { return copy };
        for message in self.world.messages_due(leader.id()) {
            if matches!(message.body, Body::AppendAccepted { .. }) && message.at == leader.at() {
                copy.handle(Input::Message(message.clone()), &mut Output::default());
            }
        }
        for (&from, progress) in leading.progress.iter().filter(|(node, _)| followers.contains(**node)) {
            let matched = leader.log().last().index;
            let body =
                Body::AppendAccepted { matched, round: progress.round, membership: progress.membership };
            let message = Message { from, to: leader.id(), cluster: leader.cluster(), at: leader.at(), body };
            copy.handle(Input::Message(message), &mut Output::default());
        }
        copy
    }

    /// Whether a leader with a quorum appends a write in the very step in which it gets it. A changed rule can have any quorum.
    pub(super) fn takes_writes(&self) -> bool {
        let key = self.world.lineage().get(self.cluster).unwrap().ranges.ranges()[0].start.as_str();
        // Removed nodes would refuse a leader whose successor has already appended entries.
        let is_replaced = |leader: &Node| self.nodes().any(|node| node.log().last().at > leader.at());
        let mut leaders =
            self.nodes().filter(|node| node.is_leader() && self.is_active(node.id()) && !is_replaced(node));
        leaders.any(|leader| {
            let operation = Operation::Delete { key: key.into() };
            let mut out = Output::default();
            leader
                .clone()
                .handle(Input::Client(ClientCommand { client: ClientId(60), seq: 1, operation }), &mut out);
            let appends =
                out.observations.iter().any(|report| matches!(report, Observation::Proposed { .. }));
            let has_data = |node: &Node| node.cluster() != leader.cluster() || node.exchange().is_none();
            let with_data = self.among(&self.followers(leader.id()), has_data);
            appends && (self.world.changes_commit_quorum() || self.is_enough(leader, &with_data))
        })
    }

    pub(super) fn is_committed(&self, entry: LogId) -> bool {
        self.world.checks().committed_entry(self.cluster, entry.index) == Some(entry)
    }

    /// After a violation, a node can commit an entry at an index that already had a committed one.
    pub(super) fn is_committed_by_any_node(&self, entry: LogId) -> bool {
        let has_committed = |node: &Node| node.commit() >= entry.index && node.log().holds(entry);
        self.is_committed(entry)
            || (self.world.checks().first_violation().is_some() && self.nodes().any(has_committed))
    }

    pub(super) fn holders(&self, entry: LogId) -> NodeSet {
        let has = |node: &&Node| {
            node.log().holds(entry) || (self.is_committed(entry) && node.log().base().index > entry.index)
        };
        self.nodes().filter(has).map(Node::id).collect::<NodeSet>().intersection(&self.members())
    }

    pub(super) fn has_lost_data(&self, id: NodeId) -> bool {
        self.world.events().rev().any(|event| match event.what {
            What::Commanded { command: Command::LoseDisk { node } | Command::LoseEntries { node, .. } } => {
                node == id
            }
            What::Observed { node, observation: Observation::Restarted { last, .. } } if node == id => {
                last.index == 0 && self.world.settings().makes(Mistake::ForgetLogAtRestart)
            }
            _ => false,
        })
    }

    /// The node beside which the latest command has put these clients.
    pub(super) fn last_placement(&self, clients: Clients) -> Option<NodeId> {
        self.world.events().rev().find_map(|event| match event.what {
            What::Commanded { command: Command::PlaceClients { clients: own, beside } } if own == clients => {
                Some(beside)
            }
            _ => None,
        })?
    }

    /// One of these clients that has an open request for a key of the cluster.
    pub(super) fn waiting(&self, clients: Clients) -> Option<&ClientView> {
        let ranges = &self.world.lineage().get(self.cluster).unwrap().ranges;
        self.world.clients().find(|view| {
            let is_meant =
                clients == Clients::One(view.client) || (clients == Clients::Load && view.client.0 > 100);
            is_meant
                && view.outstanding.as_ref().is_some_and(|request| ranges.contains(request.operation.key()))
        })
    }

    /// What a node has reported, the latest first.
    pub(super) fn reports(&self, id: NodeId) -> impl Iterator<Item = &Observation> {
        self.world.events().rev().filter_map(move |event| match &event.what {
            What::Observed { node, observation } if *node == id => Some(observation),
            _ => None,
        })
    }

    /// Whether a node has reported this. In a very long run, the world may have forgotten it.
    pub(super) fn has_reported(&self, id: NodeId, is_meant: impl Fn(&Observation) -> bool) -> bool {
        self.reports(id).any(is_meant) || self.world.events().next().is_some_and(|first| first.seq > 1)
    }

    /// What a copy of a node reports when each of `senders` sends it a message.
    pub(super) fn reaction(
        &self,
        to: NodeId,
        senders: &NodeSet,
        body: impl Fn(NodeId) -> Body,
    ) -> Vec<Observation> {
        let mut node = self.node(to).clone();
        let (cluster, at) = (node.cluster(), node.at());
        let mut out = Output::default();
        for from in senders.iter() {
            node.handle(Input::Message(Message { from, to, cluster, at, body: body(from) }), &mut out);
        }
        out.observations
    }
}

/// A smallest set of further voters that completes a quorum. It is found by trying all sets.
pub(super) fn smallest_addition(quorum: &Quorum, have: &NodeSet) -> NodeSet {
    let open: Vec<NodeId> = quorum.voters().without(have).iter().collect();
    let mut best: NodeSet = open.iter().copied().collect();
    let mut size = best.len();
    for mask in 0..1_u32 << open.len() {
        if (mask.count_ones() as usize) < size {
            let added: NodeSet =
                (0..open.len()).filter(|bit| mask >> bit & 1 == 1).map(|bit| open[bit]).collect();
            if quorum.is_met_by(&have.union(&added)) {
                size = added.len();
                best = added;
            }
        }
    }
    best
}
