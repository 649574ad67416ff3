//! Disks that take time. A write is a [pause](super::pause) before the step that causes it.
//!
//! The world tries the waiting inputs on a copy of the node. If they change what the node stores, the node stands still
//! for one write, and handles them afterwards. Inputs that arrive meanwhile share the next write. So nothing leaves a node
//! before it is stored, and a crash loses only inputs. Heartbeats wait, too, unless they may skip the disk. Then the
//! leader's last message to each follower is sent again. For the protocol, that is only a duplicate.

use recraft_protocol::durable::Durable;
use recraft_protocol::io::{Input, Output, Timer};
use recraft_protocol::message::{Body, Message};
use recraft_protocol::table::Table;
use recraft_protocol::types::NodeId;

use crate::event::What;
use crate::flight::{Cargo, Endpoint};
use crate::queue::{Happening, Ticket};
use crate::server::Server;
use crate::world::World;
use crate::world::traffic::draw;

/// What the disks are doing.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Disks {
    writes: Table<NodeId, Write>,
    /// The last `Append` from each node to each other node, for heartbeats that skip the disk.
    last_appends: Table<(NodeId, NodeId), Message>,
}

/// A write in progress.
#[derive(Clone, Debug, Hash)]
struct Write {
    /// The inputs that cause it.
    inputs: Vec<Waiting>,
    /// The inputs that have arrived since it began.
    later: Vec<Waiting>,
    done: Ticket,
    /// The next heartbeat that skips the disk.
    beat: Option<Ticket>,
}

#[derive(Clone, Debug, Hash)]
struct Waiting {
    input: Input,
    /// Whether it is a timer that has run out. That counts only if no earlier input sets the timer again.
    has_run_out: bool,
}

impl Disks {
    pub(super) fn waiting(&self, node: NodeId) -> usize {
        self.writes.get(&node).map_or(0, |write| write.later.len())
    }

    /// All inputs that wait for the disk of a node.
    pub(super) fn inputs(&self, node: NodeId) -> impl Iterator<Item = &Input> {
        let write = self.writes.get(&node).into_iter();
        write.flat_map(|write| write.inputs.iter().chain(&write.later)).map(|waiting| &waiting.input)
    }
}

/// Whether both disks have the same content. Two logs of one node with the same ends are the same, so this does not read
/// them.
fn is_same(one: &Durable, other: &Durable) -> bool {
    let Durable {
        at,
        voted_for,
        base,
        log,
        ballots,
        left,
        added_after,
        ended,
        spare,
        exchange,
        keeping,
        passed,
        parts,
    } = one;
    (at, voted_for, log.base(), log.last())
        == (&other.at, &other.voted_for, other.log.base(), other.log.last())
        && (base, ballots, left, added_after, ended, spare)
            == (&other.base, &other.ballots, &other.left, &other.added_after, &other.ended, &other.spare)
        && (exchange, keeping, passed, parts)
            == (&other.exchange, &other.keeping, &other.passed, &other.parts)
}

impl World {
    /// Whether a node waits for its disk.
    #[must_use]
    pub fn is_writing(&self, node: NodeId) -> bool {
        self.disks.writes.contains_key(&node)
    }

    /// Whether a request of an administrator waits for a disk. Its effect on the members is still open.
    #[must_use]
    pub fn has_admin_request_at_disk(&self) -> bool {
        let mut waiting = self.disks.writes.keys().flat_map(|&node| self.disks.inputs(node));
        waiting.any(|input| matches!(input, Input::Admin(_)))
    }

    /// When the write ends for which a node waits.
    #[must_use]
    pub fn write_ends_us(&self, node: NodeId) -> Option<u64> {
        self.disks.writes.get(&node).map(|write| write.done.due_us)
    }

    /// Whether the inputs of this node may have to wait for its disk.
    #[inline]
    pub(super) fn has_slow_disk(&self, node: NodeId) -> bool {
        self.environment.disk_of(node).is_some() || self.is_writing(node)
    }

    pub(super) fn feed_through_disk(&mut self, node: NodeId, input: Input) {
        let has_run_out = matches!(input, Input::Timer(timer) if !self.is_timer_set(node, timer));
        let waiting = Waiting { input, has_run_out };
        match self.disks.writes.get_mut(&node) {
            Some(write) => write.later.push(waiting),
            None => self.write_or_handle(node, vec![waiting]),
        }
    }

    fn write_or_handle(&mut self, node: NodeId, inputs: Vec<Waiting>) {
        let time = match self.environment.disk_of(node) {
            Some(time) if self.would_write(node, &inputs) => time,
            _ => return self.handle_all(node, inputs),
        };
        let due_us = self.now_us.saturating_add(draw(time, self.dice.for_disk(node)));
        let done = self.queue.push(due_us, Happening::Written(node));
        let beat = self.next_beat(node);
        self.disks.writes.insert(node, Write { inputs, later: Vec::new(), done, beat });
    }

    fn would_write(&self, node: NodeId, inputs: &[Waiting]) -> bool {
        let Some(own) = self.servers.get(node).and_then(Server::node) else { return false };
        // Not the rules of `self.out`: they may be watched, and this step does not really happen.
        let rules = self.rules.clone().map(|rules| rules as _);
        let mut copy = own.clone();
        let mut out = Output { terse: true, rules, ..Output::default() };
        inputs.iter().any(|waiting| {
            let is_set =
                |timer| self.is_timer_set(node, timer) || out.timers.iter().any(|set| set.0 == timer);
            if !matches!(waiting.input, Input::Timer(timer) if waiting.has_run_out && is_set(timer)) {
                copy.handle(waiting.input.clone(), &mut out);
            }
            !is_same(copy.durable(), own.durable())
        })
    }

    fn handle_all(&mut self, node: NodeId, inputs: Vec<Waiting>) {
        for Waiting { input, has_run_out } in inputs {
            if let Input::Admin(request) = &input
                && let Some((command, error)) = self.comes_too_late(node, request)
            {
                self.record(|| What::CommandFailed { command, error });
            } else if !matches!(input, Input::Timer(timer) if has_run_out && self.is_timer_set(node, timer)) {
                self.handle_now(node, input);
            }
        }
    }

    pub(super) fn finish_write(&mut self, node: NodeId) {
        let Some(Write { inputs, later, beat, .. }) = self.disks.writes.remove(&node) else { return };
        self.queue.cancel(beat);
        if let Some(paused) = self.paused.get_mut(&node) {
            paused.splice(..0, inputs.into_iter().chain(later).map(|waiting| waiting.input));
            return;
        }
        if let Some(server) = self.servers.get_mut(node) {
            server.node.note_pause();
        }
        self.handle_all(node, inputs);
        if !later.is_empty() {
            self.write_or_handle(node, later);
        }
    }

    /// The node goes down, and the inputs that wait for its disk are lost.
    pub(super) fn abandon_write(&mut self, node: NodeId) {
        if let Some(write) = self.disks.writes.remove(&node) {
            self.queue.cancel(Some(write.done));
            self.queue.cancel(write.beat);
        }
    }

    fn leads(&self, node: NodeId) -> bool {
        self.servers.get(node).is_some_and(|server| server.is_up() && server.node.is_leader())
    }

    fn next_beat(&mut self, node: NodeId) -> Option<Ticket> {
        let due_us = self.now_us.saturating_add(self.by_clock(node, self.settings.timing.heartbeat_us));
        let beats = self.environment.heartbeats_skip_disk && self.leads(node);
        beats.then(|| self.queue.push(due_us, Happening::Beat(node)))
    }

    /// A leader that waits for its disk repeats its last message to each follower.
    pub(super) fn beat_while_writing(&mut self, node: NodeId) {
        let at =
            if self.is_paused(node) { None } else { self.servers.get(node).map(|server| server.node.at()) };
        let own = |message: &&Message| message.from == node && Some(message.at) == at;
        for message in self.disks.last_appends.values().filter(own).cloned().collect::<Vec<_>>() {
            self.send(Endpoint::Node(node), Endpoint::Node(message.to), Cargo::Message(message));
        }
        let beat = self.next_beat(node);
        if let Some(write) = self.disks.writes.get_mut(&node) {
            write.beat = beat;
        }
    }

    /// Keeps what a node sends, if it may have to repeat it.
    #[inline]
    pub(super) fn keep_appends(&mut self, node: NodeId, messages: &[Message]) {
        if self.environment.heartbeats_skip_disk || self.environment.disk_of(node).is_some() {
            for message in messages.iter().filter(|message| matches!(message.body, Body::Append { .. })) {
                self.disks.last_appends.insert((node, message.to), message.clone());
            }
        }
    }

    /// Nothing was kept of leaders whose disks took no time. They send a heartbeat, so that there is one to repeat.
    pub(super) fn send_heartbeats_to_repeat(&mut self) {
        for node in self.everyone().iter() {
            if self.leads(node) && !self.is_paused(node) {
                self.set_timer(node, Timer::Heartbeat, None);
                self.feed(node, Input::Timer(Timer::Heartbeat));
            }
        }
    }
}
