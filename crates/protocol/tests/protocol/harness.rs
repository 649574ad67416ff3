//! A small test bench: some nodes, and the messages between them. Each test decides which messages arrive,
//! and when a timer runs out.

use std::collections::BTreeMap;
use std::sync::Arc;

use recraft_protocol::config::{Configuration, Participant, SubCluster};
use recraft_protocol::io::{AdminRequest, ClientReply, ClientResult, Input, Output, Timer};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::{Command, Operation};
use recraft_protocol::message::Message;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::rules::Rules;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet, TxId};

/// The nodes, the messages that have not arrived yet, and everything that the nodes reported.
pub(crate) struct Bench {
    pub nodes: BTreeMap<NodeId, Node>,
    pub messages: Vec<Message>,
    pub observations: Vec<(NodeId, Observation)>,
    pub replies: Vec<ClientReply>,
    /// All messages from and to these nodes are lost.
    pub silent: NodeSet,
    /// All messages that were ever sent.
    pub sent: Vec<Message>,
    /// Rules that replace those of the papers, on all nodes.
    pub rules: Option<Arc<dyn Rules>>,
    seq: u64,
}

pub(crate) fn n(id: u32) -> NodeId {
    NodeId(id)
}

pub(crate) fn c(id: u32) -> ClusterId {
    ClusterId(id)
}

pub(crate) fn ranges(start: &str, end: &str) -> KeyRanges {
    KeyRanges::of([KeyRange::new(start, end)])
}

pub(crate) fn sub(cluster: u32, members: impl Into<NodeSet>, start: &str, end: &str) -> SubCluster {
    SubCluster { cluster: c(cluster), members: members.into(), ranges: ranges(start, end) }
}

impl Bench {
    /// Creates the cluster `c1`, which has `members` nodes and owns all keys, and `spares` spare nodes.
    pub(crate) fn new(members: u32, spares: u32) -> Self {
        Self::with_settings(members, spares, Settings::default())
    }

    /// Does the same as `new`, with these settings for every node.
    pub(crate) fn with_settings(members: u32, spares: u32, settings: Settings) -> Self {
        let config = Configuration::stable((1..=members).map(NodeId).collect(), KeyRanges::everything());
        let member = |id| Node::member(NodeId(id), c(1), config.clone(), settings);
        let spare = |id| Node::spare(NodeId(id), settings);
        let nodes = (1..=members).map(member).chain((members + 1..=members + spares).map(spare));
        let mut bench = Self {
            nodes: nodes.map(|node| (node.id(), node)).collect(),
            messages: Vec::new(),
            observations: Vec::new(),
            replies: Vec::new(),
            silent: NodeSet::new(),
            sent: Vec::new(),
            rules: None,
            seq: 0,
        };
        let ids: Vec<NodeId> = bench.nodes.keys().copied().collect();
        for id in ids {
            bench.with(id, |node, out| node.start(false, out));
        }
        bench
    }

    fn with(&mut self, id: NodeId, act: impl FnOnce(&mut Node, &mut Output)) {
        let mut out = Output { rules: self.rules.clone(), ..Output::default() };
        act(self.nodes.get_mut(&id).expect("the node exists"), &mut out);
        self.sent.extend(out.messages.iter().cloned());
        let silent = &self.silent;
        let arrives = |message: &Message| !silent.contains(message.from) && !silent.contains(message.to);
        self.messages.extend(out.messages.into_iter().filter(arrives));
        self.observations.extend(out.observations.into_iter().map(|observation| (id, observation)));
        self.replies.extend(out.replies);
    }

    pub(crate) fn node(&self, id: u32) -> &Node {
        &self.nodes[&NodeId(id)]
    }

    pub(crate) fn input(&mut self, id: u32, input: Input) {
        self.with(NodeId(id), |node, out| node.handle(input, out));
    }

    /// Delivers the oldest message for which `choose` returns true.
    pub(crate) fn deliver_one(&mut self, choose: impl Fn(&Message) -> bool) -> bool {
        let Some(place) = self.messages.iter().position(choose) else { return false };
        let message = self.messages.remove(place);
        if !self.silent.contains(message.to) {
            self.with(message.to, |node, out| node.handle(Input::Message(message), out));
        }
        true
    }

    /// Delivers all messages, until the nodes do not send new ones.
    pub(crate) fn settle(&mut self) {
        for _ in 0..100_000 {
            if !self.deliver_one(|_| true) {
                return;
            }
        }
        panic!("the nodes never stop talking: {:?}", &self.messages[..5.min(self.messages.len())]);
    }

    /// Drops the messages for which `choose` returns true.
    pub(crate) fn lose(&mut self, mut choose: impl FnMut(&Message) -> bool) {
        self.messages.retain(|message| !choose(message));
    }

    pub(crate) fn fire(&mut self, id: u32, timer: Timer) {
        self.input(id, Input::Timer(timer));
    }

    /// Makes the node start an election, which it must win.
    pub(crate) fn elect(&mut self, id: u32) {
        self.fire(id, Timer::Election);
        self.settle();
        assert!(self.node(id).is_leader(), "n{id} should lead: {:?}", self.node(id).role());
    }

    /// Makes every leader send heartbeats, so that the followers learn the commit index.
    pub(crate) fn beat(&mut self) {
        let leaders: Vec<u32> =
            self.nodes.values().filter(|node| node.is_leader()).map(|node| node.id().0).collect();
        for leader in leaders {
            self.fire(leader, Timer::Heartbeat);
        }
        self.settle();
    }

    /// Makes all nodes repeat their unanswered requests.
    pub(crate) fn ask_again(&mut self) {
        let all: Vec<u32> = self.nodes.keys().map(|id| id.0).collect();
        for id in all {
            self.fire(id, Timer::Pull);
            self.fire(id, Timer::Merge);
        }
        self.settle();
    }

    pub(crate) fn crash_and_restart(&mut self, id: u32) {
        let node = self.nodes.remove(&NodeId(id)).expect("the node exists");
        let settings = *node.settings();
        let node = Node::from_disk(NodeId(id), node.into_durable(), settings);
        self.nodes.insert(NodeId(id), node);
        self.with(NodeId(id), |node, out| node.start(true, out));
    }

    /// Each write uses a new client, so that client sessions do not affect it.
    pub(crate) fn put(&mut self, id: u32, key: &str, value: &str) {
        self.seq += 1;
        let operation = Operation::Put { key: key.into(), value: value.into() };
        let client = ClientId(u32::try_from(self.seq).unwrap());
        self.input(id, Input::Client(Command { client, seq: 1, operation }));
    }

    pub(crate) fn last_reply(&self) -> &ClientResult {
        &self.replies.last().expect("a reply").result
    }

    pub(crate) fn admin(&mut self, id: u32, request: AdminRequest) {
        self.input(id, Input::Admin(request));
    }

    pub(crate) fn split(&mut self, id: u32, subs: Vec<SubCluster>) {
        self.admin(id, AdminRequest::Split { subs });
    }

    pub(crate) fn change(&mut self, id: u32, add: impl Into<NodeSet>, remove: impl Into<NodeSet>) {
        self.admin(id, AdminRequest::ChangeMembers { add: add.into(), remove: remove.into() });
    }

    /// Asks node `id` to merge its cluster with the clusters of the nodes `others`.
    pub(crate) fn merge(&mut self, id: u32, txid: u32, into: u32, others: &[u32], members: Option<NodeSet>) {
        let others = others.iter().map(|&other| self.contact(other)).collect();
        self.admin(id, AdminRequest::Merge { txid: TxId(txid), into: c(into), others, members });
    }

    pub(crate) fn contact(&self, id: u32) -> Participant {
        let node = self.node(id);
        Participant {
            cluster: node.cluster().expect("a member"),
            epoch: node.at().epoch,
            members: node.configuration().members.clone(),
            ranges: node.configuration().ranges.clone(),
        }
    }

    pub(crate) fn saw(&self, id: u32, matches: impl Fn(&Observation) -> bool) -> bool {
        self.observations.iter().any(|(node, observation)| node.0 == id && matches(observation))
    }

    pub(crate) fn leaders_of(&self, cluster: u32) -> Vec<u32> {
        let leads = |node: &&Node| node.is_leader() && node.cluster() == Some(c(cluster));
        self.nodes.values().filter(leads).map(|node| node.id().0).collect()
    }

    /// Checks that exactly these nodes are in `cluster`, and that they are in this epoch.
    pub(crate) fn assert_cluster(&self, cluster: u32, epoch: u32, members: impl Into<NodeSet>) {
        let members = members.into();
        for (&id, node) in &self.nodes {
            if members.contains(id) {
                assert_eq!((node.cluster(), node.at().epoch), (Some(c(cluster)), epoch), "{id}");
            } else {
                assert_ne!(node.cluster(), Some(c(cluster)), "{id}");
            }
        }
    }
}

impl Bench {
    /// Does the same as `ask_again`, but the timers of one node do not run out.
    pub(crate) fn ask_again_for_all_but(&mut self, except: u32) {
        let others: Vec<u32> = self.nodes.keys().map(|id| id.0).filter(|&id| id != except).collect();
        for id in others {
            self.fire(id, Timer::Pull);
            self.fire(id, Timer::Merge);
        }
        self.settle();
    }
}
