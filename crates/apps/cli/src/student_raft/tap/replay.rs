//! Gives the calls of a test to a [`Recorder`].

use std::collections::BTreeSet;
use std::io;

use recraft_trace::event::{MessageId, Node, NodeSet};
use recraft_trace::wire::{Envelope, Recorder};

use super::gob;
use super::records::{Network, Payload, Records, Step};

/// A tester needs at most this long to stop all servers at the end of a test.
const TIDYING_US: u64 = 300_000;

/// The servers of one Raft. They call each other, or their names differ only in the number at their end.
pub(super) struct Group {
    pub(super) name: String,
    servers: Vec<usize>,
    /// Whether the numbers in the names are those of the servers.
    is_numbered: bool,
}

fn stem(name: &str) -> &str {
    name.trim_end_matches(|c: char| c.is_ascii_digit())
}

/// The groups that have made calls. A test of a sharded service has several.
pub(super) fn groups(network: &Network) -> Vec<Group> {
    let used: BTreeSet<usize> = network.calls.iter().filter_map(|call| call.end).collect();
    let ends = || used.iter().map(|end| &network.ends[*end]);
    let mut labels: Vec<&str> = network.servers.iter().map(|name| stem(name)).collect();
    // Each server begins in the group of its name. A call joins the groups of its two servers.
    for end in ends() {
        let Some(caller) = end.owner.map(|owner| network.instances[owner]) else { continue };
        let old = labels[end.server];
        let new = labels[caller];
        for label in &mut labels {
            if *label == old {
                *label = new;
            }
        }
    }
    let group = |label: &str| {
        let mut servers: Vec<usize> = (0..labels.len()).filter(|server| labels[*server] == label).collect();
        let is_numbered = servers.iter().all(|server| stem(&network.servers[*server]) == label);
        if is_numbered {
            servers.sort_by_key(|server| (network.servers[*server].len(), &network.servers[*server]));
        }
        let name = if is_numbered { label } else { label.split('-').next().unwrap_or(label) };
        Group { name: name.to_owned(), servers, is_numbered }
    };
    ends().map(|end| labels[end.server]).collect::<BTreeSet<_>>().into_iter().map(group).collect()
}

impl Group {
    fn node(&self, server: usize) -> Option<Node> {
        self.servers.iter().position(|own| *own == server).map(|place| Node(place as u32))
    }

    pub(super) fn recorder(&self, network: &Network) -> Recorder {
        let mut names = Vec::new();
        for (place, &server) in self.servers.iter().enumerate() {
            let name = if self.is_numbered {
                format!("S{}", &network.servers[server][self.name.len()..])
            } else {
                format!("S{place}")
            };
            names.push(name.into());
        }
        Recorder::new(names)
    }

    /// Whether each call has a known caller. Otherwise a verdict could blame the wrong server.
    pub(super) fn knows_callers(&self, network: &Network) -> bool {
        let used: BTreeSet<usize> =
            network.calls.iter().filter(|call| call.is_handled).filter_map(|call| call.end).collect();
        let mut links = BTreeSet::new();
        for end in used {
            let end = &network.ends[end];
            if self.node(end.server).is_none() {
                continue;
            }
            let is_member = end.owner.is_some_and(|owner| self.node(network.instances[owner]).is_some());
            // An instance has one end for each peer. With two, it was given the ends of another server.
            if !is_member || !links.insert((end.owner, end.server)) {
                return false;
            }
        }
        true
    }
}

struct Replay<'a> {
    network: &'a Network,
    group: &'a Group,
    records: &'a mut Records,
    recorder: &'a mut Recorder,
    /// The instance of each node that the tester regards as alive.
    alive: Vec<Option<usize>>,
    /// The ends that are enabled.
    enabled: BTreeSet<usize>,
    has_new_links: bool,
    /// For each call: its latest message that is on its way.
    in_flight: Vec<Option<MessageId>>,
    calls: usize,
}

/// Returns the number of calls.
pub(super) fn replay(
    network: &Network,
    group: &Group,
    records: &mut Records,
    recorder: &mut Recorder,
) -> io::Result<usize> {
    let mut replay = Replay {
        network,
        group,
        records,
        recorder,
        alive: vec![None; group.servers.len()],
        enabled: BTreeSet::new(),
        has_new_links: false,
        in_flight: vec![None; network.calls.len()],
        calls: 0,
    };
    let begin_us = network.steps.first().map_or(0, |(time_us, _)| *time_us);
    let steps = without_tidying(network);
    let crashes = crashes(network, steps);
    for (place, (time_us, step)) in steps.iter().enumerate() {
        replay.recorder.now_us = time_us.saturating_sub(begin_us);
        match *step {
            Step::Gone { server } if crashes[server] == Some(place) => replay.set_alive(server, None),
            step => replay.step(step)?,
        }
    }
    Ok(replay.calls)
}

/// For each server: the step from which on its process is gone. One that replies later was only not ready yet.
fn crashes(network: &Network, steps: &[(u64, Step)]) -> Vec<Option<usize>> {
    let mut crashes = vec![None; network.servers.len()];
    for (place, (_, step)) in steps.iter().enumerate() {
        match *step {
            Step::Gone { server } => _ = crashes[server].get_or_insert(place),
            Step::Reply { call, .. } => {
                if let Some(end) = network.calls[call].end {
                    crashes[network.ends[end].server] = None;
                }
            }
            _ => {}
        }
    }
    crashes
}

/// Some testers stop all servers at the end. The last picture must show the test, not this.
///
/// It is tidying if all servers stop, and nothing is started or connected afterwards.
fn without_tidying(network: &Network) -> &[(u64, Step)] {
    let steps = &network.steps[..];
    let is_mending =
        |(_, step): &(u64, Step)| matches!(step, Step::Start { .. } | Step::Enable { is_enabled: true, .. });
    let after = steps.iter().rposition(is_mending).map_or(0, |place| place + 1);
    let is_stop = |(_, step): &&(u64, Step)| matches!(step, Step::Stop { .. });
    let Some((end_us, _)) = steps[after..].iter().rfind(is_stop) else { return steps };
    if steps[after..].iter().filter(is_stop).count() < network.servers.len() {
        return steps;
    }
    let is_tidying = |(time_us, step): &(u64, Step)| {
        matches!(step, Step::Stop { .. } | Step::Enable { .. }) && time_us + TIDYING_US >= *end_us
    };
    steps[after..].iter().position(is_tidying).map_or(steps, |place| &steps[..after + place])
}

impl Replay<'_> {
    fn step(&mut self, step: Step) -> io::Result<()> {
        match step {
            Step::Start { instance } => self.set_alive(self.network.instances[instance], Some(instance)),
            Step::Stop { server } => self.set_alive(server, None),
            Step::Enable { end, is_enabled } => {
                self.has_new_links |=
                    if is_enabled { self.enabled.insert(end) } else { self.enabled.remove(&end) };
            }
            Step::Call { call, arguments } => self.call(call, arguments)?,
            Step::Handle { call } => self.deliver(call),
            Step::Reply { call, is_alive, reply } => self.reply(call, is_alive, reply)?,
            Step::Return { call } if self.network.calls[call].has_succeeded == Some(true) => {
                self.deliver(call);
            }
            Step::Return { .. } | Step::Gone { .. } => {}
        }
        Ok(())
    }

    /// The request or the reply of a call arrives. A call of another group has no message.
    fn deliver(&mut self, call: usize) {
        if let Some(id) = self.in_flight[call] {
            self.recorder.deliver(id);
        }
    }

    /// A new instance replaces the old one, so a restart is also a crash.
    fn set_alive(&mut self, server: usize, instance: Option<usize>) {
        let Some(node) = self.group.node(server) else { return };
        if std::mem::replace(&mut self.alive[node.place()], instance).is_some() {
            self.recorder.crash(node);
        }
        if instance.is_some() && self.recorder.trace().last_state().nodes[node.place()].up == Some(false) {
            self.recorder.restart(node);
        }
        self.has_new_links = true;
    }

    /// A tester changes the links one by one. Only the result is an event.
    fn show_links(&mut self) {
        for (node, instance) in (0..).map(Node).zip(&self.alive) {
            if instance.is_none() {
                continue;
            }
            let mut reached = NodeSet::default();
            for &end in &self.enabled {
                let end = &self.network.ends[end];
                if end.owner == *instance
                    && let Some(other) = self.group.node(end.server)
                {
                    reached = reached.with(other);
                }
            }
            // A node that is down is not also cut off.
            let mut cut = NodeSet::default();
            for (other, instance) in (0..).map(Node).zip(&self.alive) {
                if other != node && instance.is_some() && !reached.contains(other) {
                    cut = cut.with(other);
                }
            }
            self.recorder.cut(node, cut);
        }
    }

    fn call(&mut self, number: usize, arguments: Payload) -> io::Result<()> {
        let network = self.network;
        let call = &network.calls[number];
        let Some(end) = call.end.map(|end| &network.ends[end]) else { return Ok(()) };
        let from = end.owner.and_then(|owner| self.group.node(network.instances[owner]));
        let (Some(from), Some(to)) = (from, self.group.node(end.server)) else { return Ok(()) };
        // A server that was killed keeps running in Go.
        if self.alive[from.place()] != end.owner && !call.is_handled {
            return Ok(());
        }
        if std::mem::take(&mut self.has_new_links) {
            self.show_links();
        }
        let envelope =
            Envelope { name: call.method.to_string(), id: Some(number.to_string()), in_reply_to: None };
        let body = gob::read(&self.records.read(arguments)?).unwrap_or_default();
        let id = self.recorder.send(from, to, &envelope, &body);
        self.calls += 1;
        // The caller learns this only seconds later.
        if !call.is_handled && call.has_succeeded.is_some() {
            self.recorder.lose(id);
        } else {
            self.in_flight[number] = Some(id);
        }
        Ok(())
    }

    fn reply(&mut self, number: usize, is_alive: bool, reply: Payload) -> io::Result<()> {
        let call = &self.network.calls[number];
        let Some(request) = self.in_flight[number].take().map(|id| self.recorder.trace().message(id)) else {
            return Ok(());
        };
        let (Some(to), Some(from)) = (request.from, request.to) else { return Ok(()) };
        // What a killed server answers is not on its disk, and promises nothing.
        if !is_alive && call.has_succeeded != Some(true) {
            return Ok(());
        }
        let envelope = Envelope { name: "Reply".into(), id: None, in_reply_to: Some(number.to_string()) };
        let body = gob::read(&self.records.read(reply)?).unwrap_or_default();
        let id = self.recorder.send(from, to, &envelope, &body);
        self.in_flight[number] = Some(id);
        if call.has_succeeded == Some(false) {
            self.recorder.lose(id);
        }
        Ok(())
    }
}
