//! Three nodes in one process. They elect a leader, split into two clusters, and merge again.
//!
//! The library decides what a node does. This program has the rest: the network, the timers and the disks. To
//! use the library in a server, replace these three.
//!
//! `cargo run -p recraft-protocol --example one_process`

use std::collections::BTreeMap;

use recraft_protocol::config::{Configuration, Participant, SubCluster};
use recraft_protocol::durable::Durable;
use recraft_protocol::io::{AdminRequest, Input, Output, Timer};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::{Command, Operation};
use recraft_protocol::node::Node;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet, TxId};

/// A message needs one millisecond.
const NETWORK_US: u64 = 1_000;

#[derive(Default)]
struct Process {
    now_us: u64,
    nodes: BTreeMap<NodeId, Node>,
    disks: BTreeMap<NodeId, Durable>,
    /// What will happen: the time, a number that keeps the order, the node and its input.
    queue: BTreeMap<(u64, u64), (NodeId, Input)>,
    timers: BTreeMap<(NodeId, Timer), (u64, u64)>,
    count: u64,
}

impl Process {
    fn schedule(&mut self, after_us: u64, node: NodeId, input: Input) -> (u64, u64) {
        self.count += 1;
        let key = (self.now_us + after_us, self.count);
        self.queue.insert(key, (node, input));
        key
    }

    /// Does what a node wants to have done.
    fn carry_out(&mut self, node: NodeId, out: &mut Output) {
        // First the disk: a message must not promise anything that a crash could undo.
        self.disks.insert(node, self.nodes[&node].durable().clone());
        for message in out.messages.drain(..) {
            self.schedule(NETWORK_US, message.to, Input::Message(message));
        }
        for (timer, delay) in out.timers.drain(..) {
            if let Some(old) = self.timers.remove(&(node, timer)) {
                self.queue.remove(&old);
            }
            if let Some(delay) = delay {
                // A server chooses a random time in this range, so that elections seldom collide.
                let after_us = delay.min_us + (delay.max_us - delay.min_us) * u64::from(node.0) / 4;
                let key = self.schedule(after_us, node, Input::Timer(timer));
                self.timers.insert((node, timer), key);
            }
        }
        for reply in out.replies.drain(..) {
            println!("{:>8} µs  {} gets {:?}", self.now_us, reply.client, reply.result);
        }
        out.clear();
    }

    /// Runs until a condition is true.
    fn run_until(&mut self, what: &str, is_true: impl Fn(&Self) -> bool) {
        let mut out = Output::default();
        while !is_true(self) {
            let ((now_us, _), (node, input)) = self.queue.pop_first().expect("nodes always have a timer");
            self.now_us = now_us;
            self.nodes.get_mut(&node).expect("it exists").handle(input, &mut out);
            self.carry_out(node, &mut out);
        }
        println!("{:>8} µs  {what}", self.now_us);
    }

    fn leader(&self, cluster: ClusterId) -> Option<NodeId> {
        let leads = |node: &&Node| node.cluster() == Some(cluster) && node.is_leader();
        self.nodes.values().find(leads).map(Node::id)
    }

    /// Sends a request to the leader of a cluster.
    fn ask(&mut self, cluster: ClusterId, input: Input) {
        let leader = self.leader(cluster).expect("the cluster has a leader");
        self.schedule(NETWORK_US, leader, input);
    }
}

fn main() {
    let [all, left, right, merged] = [1, 2, 3, 4].map(ClusterId);
    let keys = |from, to| KeyRanges::of([KeyRange::new(from, to)]);
    let mut process = Process::default();
    for node in [1, 2, 3].map(NodeId) {
        let config = Configuration::stable(NodeSet::from([1, 2, 3]), KeyRanges::everything());
        let mut member = Node::member(node, all, config, Settings::default());
        let mut out = Output::default();
        member.start(false, &mut out);
        process.nodes.insert(node, member);
        process.carry_out(node, &mut out);
    }
    process.run_until("the cluster has a leader", |process| process.leader(all).is_some());

    let operation = Operation::Put { key: "a".into(), value: "1".into() };
    process.ask(all, Input::Client(Command { client: ClientId(1), seq: 1, operation }));
    let stored = |node: &Node| node.commit() >= 2;
    process.run_until("the write is on all nodes", |process| process.nodes.values().all(stored));

    let sub = |cluster, members: NodeSet, ranges| SubCluster { cluster, members, ranges };
    let subs = vec![sub(left, [1, 2].into(), keys("", "m")), sub(right, [3].into(), keys("m", ""))];
    process.ask(all, Input::Admin(AdminRequest::Split { subs }));
    let split = |process: &Process| process.leader(left).is_some() && process.leader(right).is_some();
    process.run_until("there are two clusters, each with a leader", split);

    // The coordinator of a merge must have committed an entry in its term.
    let operation = Operation::Put { key: "b".into(), value: "2".into() };
    process.ask(left, Input::Client(Command { client: ClientId(1), seq: 2, operation }));
    process.run_until("a write in the first one", |process| process.nodes[&NodeId(1)].commit() >= 6);

    let others = vec![Participant { cluster: right, epoch: 1, members: [3].into(), ranges: keys("m", "") }];
    let merge = AdminRequest::Merge { txid: TxId(1), into: merged, others, members: None };
    process.ask(left, Input::Admin(merge));
    process.run_until("they are one cluster again", |process| process.leader(merged).is_some());

    // A server that starts again continues with what its disk contains.
    let node = Node::from_disk(NodeId(1), process.disks[&NodeId(1)].clone(), Settings::default());
    println!("             on the disk of {}: b = {:?}", node.id(), node.machine().read("b"));
}
