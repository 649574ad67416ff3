//! The complete state of the selected node, and what its last event has changed.

use recraft_explain::words::lists::ranges;
use recraft_explain::words::outside::timer_words;
use recraft_explain::words::roles;
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::io::Timer;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{EpochTerm, Index, NodeId};
use recraft_sim::event::Event;
use recraft_sim::flight::Endpoint;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use super::past::place_of;
use super::{Selection, Session};

/// The name and the value of an epoch and term. Before the first split or merge, only the term of Raft is
/// shown.
pub fn time_fact(at: EpochTerm) -> (&'static str, String) {
    if at.epoch == 0 {
        (t!("Term"), at.term.to_string())
    } else {
        (t!("Epoch, term"), format!("{}, {}", at.epoch, at.term))
    }
}

/// A part of a node's state: its name, and its value in words.
pub type Part = (&'static str, String);

/// The variables of Figure 2 of the Raft paper, with the epoch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variables {
    pub at: EpochTerm,
    pub voted_for: Option<NodeId>,
    /// The index of the last entry.
    pub last: Index,
    /// `None` while the node is down.
    pub commit: Option<Index>,
    /// `None` while the node is down.
    pub applied: Option<Index>,
    /// Empty unless the node is a leader.
    pub followers: Vec<Follower>,
}

/// What a leader knows about the log of another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Follower {
    pub node: NodeId,
    pub next: Index,
    pub matched: Index,
}

impl Variables {
    pub fn of(server: &Server) -> Self {
        let disk = server.node_or_disk();
        let followers = match server.node().map(Node::role) {
            Some(Role::Leader(leading)) => leading
                .progress
                .iter()
                .map(|(&node, progress)| Follower { node, next: progress.next, matched: progress.matched })
                .collect(),
            _ => Vec::new(),
        };
        Self {
            at: disk.at(),
            voted_for: disk.voted_for(),
            last: disk.log().last().index,
            commit: server.node().map(Node::commit),
            applied: server.node().map(Node::applied),
            followers,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
struct State {
    variables: Variables,
    parts: Vec<Part>,
}

/// The state of the selected node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeChanges {
    node: Option<NodeId>,
    last_seq: u64,
    before: State,
    now: State,
}

impl NodeChanges {
    /// The parts of the state. A part that the last event has changed comes with its previous value.
    pub fn parts(&self) -> impl Iterator<Item = (&Part, Option<&str>)> {
        self.now.parts.iter().map(|part| {
            let before =
                self.before.parts.iter().find(|(name, _)| *name == part.0).map(|(_, value)| value.as_str());
            (part, before.filter(|before| *before != part.1))
        })
    }

    /// The variables before the last event. `None` if this is the state of another node.
    pub fn variables_before(&self, node: NodeId) -> Option<&Variables> {
        (self.node == Some(node)).then_some(&self.before.variables)
    }

    fn take(&mut self, node: NodeId, last_seq: u64, now: State) {
        if self.node != Some(node) {
            *self = Self { node: Some(node), last_seq, before: now.clone(), now };
            return;
        }
        if self.last_seq != last_seq {
            self.last_seq = last_seq;
            self.before = std::mem::take(&mut self.now);
        }
        self.now = now;
    }
}

impl Session {
    /// The state of the selected node before and after its last event.
    pub const fn node_changes(&self) -> &NodeChanges {
        &self.record.node_changes
    }

    /// Updates the state of the selected node, so that the inspector can show what has changed.
    pub(crate) fn watch(&mut self) {
        let Some(Selection::Node(id)) = self.selected.item else {
            // Many events can pass until the node is selected again.
            self.record.node_changes = NodeChanges::default();
            return;
        };
        let world = self.world();
        let Some(server) = world.server(id) else { return };
        let own = |event: &&Event| place_of(event) == Some(Endpoint::Node(id));
        // This runs many times a second, so it searches only the latest events.
        let last_seq = world.events().rev().take(400).find(own).map_or(0, |event| event.seq);
        let now = State { variables: Variables::of(server), parts: parts(server, world) };
        self.record.node_changes.take(id, last_seq, now);
    }
}

fn parts(server: &Server, world: &World) -> Vec<Part> {
    let node = server.node_or_disk();
    let config = node.configuration();
    let log = node.log();
    let mut parts = vec![
        (t!("Role"), roles::title_of(server, world).to_owned()),
        time_fact(node.at()),
        (t!("Voted for"), node.voted_for().map_or_else(|| t!("none").into(), |to| world.names().of(to))),
        (t!("Cluster"), node.cluster().map_or_else(|| t!("none").into(), |cluster| cluster.to_string())),
        (t!("Members"), world.names().list(&config.members)),
        (t!("Quorum"), config.quorum.to_string()),
        (t!("Keys"), ranges(&config.ranges)),
        (t!("Log starts after"), log.base().to_string()),
        (t!("Last entry"), log.last().to_string()),
        (t!("Ended clusters it has left"), names(node.durable().passed.keys())),
    ];
    if !config.learners.is_empty() {
        parts.push((t!("Learners"), world.names().list(&config.learners)));
    }
    if let Some(stage) = recraft_explain::words::reconfiguration::stage(&config.stage, world.names()) {
        parts.push((t!("In progress"), stage));
    }
    if server.is_up() {
        in_memory(node, &mut parts);
        let timers = [Timer::Election, Timer::Heartbeat, Timer::Pull, Timer::Merge];
        parts.push((
            t!("Active timers"),
            names(timers.into_iter().filter(|timer| server.timer(*timer).is_some()).map(timer_words)),
        ));
    }
    parts
}

fn in_memory(node: &Node, parts: &mut Vec<Part>) {
    parts.push((t!("Committed"), node.commit().to_string()));
    parts.push((t!("Applied"), node.applied().to_string()));
    parts.push((t!("Sessions"), node.machine().sessions.len().to_string()));
}

fn names<T: ToString>(items: impl Iterator<Item = T>) -> String {
    let names: Vec<String> = items.map(|item| item.to_string()).collect();
    if names.is_empty() { t!("none").into() } else { names.join(signs().list) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Preset};

    #[test]
    fn changed_values_are_marked_until_the_next_event() {
        let node = NodeId(1);
        let mut node_changes = NodeChanges::default();
        let part = |value: &str| State { parts: vec![("Term", value.to_owned())], ..State::default() };
        let changed = |node_changes: &NodeChanges| {
            node_changes.parts().filter_map(|(_, before)| before.map(str::to_owned)).collect::<Vec<_>>()
        };
        node_changes.take(node, 1, part("1"));
        assert!(changed(&node_changes).is_empty());
        node_changes.take(node, 2, part("2"));
        node_changes.take(node, 2, part("2"));
        assert_eq!(changed(&node_changes), ["1"]);
        node_changes.take(node, 3, part("2"));
        assert!(changed(&node_changes).is_empty());
        node_changes.take(NodeId(2), 4, part("9"));
        assert!(changed(&node_changes).is_empty(), "another node is another node");
    }

    #[test]
    fn an_election_changes_the_term_vote_and_last_entry() {
        let mut session = Session::new(Preset::Three, 1);
        session.act(Action::Select(Some(Selection::Node(NodeId(1)))));
        let mut seen = Vec::new();
        for _ in 0..400 {
            session.act(Action::NextEvent);
            while session.advance(16.0) {}
            session.refresh();
            seen.extend(
                session.node_changes().parts().filter(|(_, before)| before.is_some()).map(|(part, _)| part.0),
            );
        }
        assert!(
            seen.contains(&"Voted for") && seen.contains(&"Last entry") && seen.contains(&"Term"),
            "{seen:?}"
        );
    }
}
