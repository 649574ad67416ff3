//! A server: a node of the protocol, whether it is up, and its timers.

use recraft_protocol::durable::Durable;
use recraft_protocol::io::Timer;
use recraft_protocol::node::Node;
use recraft_protocol::types::NodeId;
use serde::Serialize;

use crate::queue::Ticket;

/// All timers.
pub const TIMERS: [Timer; 5] =
    [Timer::Election, Timer::Heartbeat, Timer::Pull, Timer::Merge, Timer::LeaderAlive];

/// A machine that runs a node.
///
/// While the server is down, it has only its disk. `node` is then the node as it would restart from this
/// disk, so that other code can read both in the same way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub(crate) node: Node,
    up: bool,
    /// When each timer was set, and its place in the queue.
    timers: [Option<(u64, Ticket)>; TIMERS.len()],
}

/// A timer that is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct TimerView {
    pub set_us: u64,
    pub due_us: u64,
}

impl Server {
    pub(crate) fn new(node: Node) -> Self {
        Self { node, up: true, timers: [None; TIMERS.len()] }
    }

    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.node.id()
    }

    #[must_use]
    pub const fn is_up(&self) -> bool {
        self.up
    }

    /// The node, or `None` if it is down.
    #[must_use]
    pub fn node(&self) -> Option<&Node> {
        self.up.then_some(&self.node)
    }

    /// The node. If it is down, this is the node as it would restart.
    #[must_use]
    pub const fn node_or_disk(&self) -> &Node {
        &self.node
    }

    /// The disk of the node, up or down.
    #[must_use]
    pub const fn durable(&self) -> &Durable {
        self.node.durable()
    }

    /// When a timer was set and when it runs out, or `None` if it is not set.
    #[must_use]
    pub fn timer(&self, timer: Timer) -> Option<TimerView> {
        self.timers[timer as usize].map(|(set_us, ticket)| TimerView { set_us, due_us: ticket.due_us })
    }

    /// The place of a timer in the queue, or `None` if it is not set.
    pub(crate) fn ticket(&self, timer: Timer) -> Option<Ticket> {
        self.timers[timer as usize].map(|(_, ticket)| ticket)
    }

    /// Stores when a timer was set and its place in the queue, or `None` if it was stopped. Returns its old
    /// place.
    pub(crate) fn set_timer(&mut self, timer: Timer, set: Option<(u64, Ticket)>) -> Option<Ticket> {
        std::mem::replace(&mut self.timers[timer as usize], set).map(|(_, ticket)| ticket)
    }

    /// Deletes everything that is not on the disk.
    pub(crate) fn go_down(&mut self) {
        self.change_disk(|disk| disk);
        self.up = false;
    }

    /// Replaces the disk of the node, and deletes everything that is not on it.
    pub(crate) fn change_disk(&mut self, change: impl FnOnce(Durable) -> Durable) {
        let id = self.node.id();
        let settings = *self.node.settings();
        let edition = self.node.edition();
        let disk = std::mem::replace(&mut self.node, Node::spare(id, settings)).into_durable();
        self.node = Node::from_disk(id, change(disk), settings).in_edition(edition);
    }

    /// Marks the server as up. The caller must start the node next.
    pub(crate) fn come_up(&mut self) {
        self.up = true;
    }
}
