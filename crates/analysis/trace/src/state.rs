//! The state of a node after an event, as far as the trace shows it.

use std::sync::Arc;

use crate::event::{
    Cluster, Config, Entry, Event, LoggedFacts, Message, MessageId, MessageKind, Node, NodeSet, Role, Term,
    Vote, What,
};
use crate::log::Log;

/// The state of a node at one moment. `None` means that the trace does not contain it.
#[derive(Clone, Debug, Default)]
pub struct NodeState {
    pub up: Option<bool>,
    pub cluster: Option<Cluster>,
    pub role: Option<Role>,
    pub term: Option<Term>,
    pub vote: Option<Vote>,
    /// The leader that it follows. A leader names itself.
    pub leader: Option<Node>,
    pub log: Log,
    /// The highest index that it knows is committed.
    pub commit: Option<u64>,
    pub config: Option<Arc<Config>>,
    /// The nodes that its messages do not reach.
    pub cut: NodeSet,
    /// The last event of this node, as its place in [`Trace::events`](crate::Trace::events).
    pub event: Option<usize>,
    /// A message with entries. The trace has not shown yet whether the node accepted them.
    arrived: Option<MessageId>,
}

/// The changes that an event made to the log of its node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Edit {
    /// The indexes of the entries that the event names.
    pub(crate) written: Vec<u64>,
    /// The old entries that were deleted or overwritten.
    pub(crate) deleted: Vec<Entry>,
}

/// If a log grows by more entries than this in one event, their terms stay unknown.
const GROWTH_MAX: u64 = 10_000;

impl NodeState {
    /// Applies an event of this node. `at` is the place of the event in the trace.
    /// If a node names all its entries (`logs_all`), messages cannot add anything to its log.
    pub(crate) fn apply(&mut self, at: usize, event: &Event, messages: &[Message], logs_all: bool) -> Edit {
        let mut edit = Edit::default();
        if event.facts.has_guessed_author {
            return edit;
        }
        if event.facts.fresh {
            *self = Self::default();
        }
        self.event = Some(at);
        let restarted =
            event.what == What::Restarted || (self.up == Some(false) && event.what != What::Crashed);
        self.up = Some(event.what != What::Crashed);
        if restarted || event.what == What::Crashed {
            self.forget_role();
        }
        match event.what {
            What::Received(id) => {
                let message = &messages[id.0];
                // A node ignores messages from older terms.
                let is_current = message.term.is_none() || message.term >= self.term;
                match message.kind {
                    MessageKind::Append if is_current => self.arrived = Some(id),
                    MessageKind::Snapshot if is_current => {
                        self.arrived = None;
                        self.forget_uncommitted(0);
                    }
                    _ => {}
                }
            }
            What::Sent(id) if !logs_all => {
                let message = &messages[id.0];
                if message.kind == MessageKind::Append
                    && self.role == Some(Role::Leader)
                    && message.term == self.term
                {
                    self.take_in(message, &mut edit); // A leader sends entries from its own log.
                }
                self.respond(message, messages, &mut edit);
            }
            _ => {}
        }
        let facts = &event.facts;
        let led = self.role == Some(Role::Leader) && facts.term.is_none_or(|term| Some(term) == self.term);
        self.learn(event.node, facts);
        if restarted {
            self.role = self.role.or(Some(Role::Follower)); // Every node starts as a follower.
        }
        let leads = led && self.role == Some(Role::Leader);
        self.write(facts, leads, messages, &mut edit);
        // Only now, because the new commit index says nothing about the entries that the log had before. After a
        // restart, the node learns it again from the leader.
        if restarted || facts.commit.is_some() {
            self.commit = facts.commit;
        }
        edit
    }

    /// Applies an event of a trace that has only messages. Its facts already contain all that the messages show. A
    /// message can still arrive or be lost while its node is down.
    pub(crate) fn show(&mut self, at: usize, event: &Event) {
        let facts = &event.facts;
        self.event = Some(at);
        match event.what {
            What::Crashed => self.stop(),
            What::Restarted => {
                self.up = Some(true);
                self.role = Some(Role::Follower);
                self.commit = None;
            }
            _ => self.up = self.up.or(Some(true)),
        }
        self.learn(event.node, facts);
        for entry in &facts.log {
            self.log.write(entry);
        }
        if let Some(last) = facts.last {
            self.log.end_at(last.index);
            let term = if last.index > 0 { last.term } else { None };
            let entry = Entry { index: last.index, term, value: None };
            self.log.write(&entry);
        }
        self.commit = facts.commit.or(self.commit);
    }

    /// A copy that contains the end of the log, but no entries. So it costs little.
    pub(crate) fn without_entries(&self) -> Self {
        Self { log: self.log.without_entries(), config: self.config.clone(), ..*self }
    }

    pub(crate) fn stop(&mut self) {
        self.up = Some(false);
        self.forget_role();
    }

    fn forget_role(&mut self) {
        self.role = None;
        self.leader = None;
        self.arrived = None;
    }

    /// If a follower accepts entries, they are in its log.
    fn respond(&mut self, message: &Message, messages: &[Message], edit: &mut Edit) {
        if message.kind != MessageKind::AppendResponse || message.ok.is_none() {
            return;
        }
        let Some(arrived) = self.arrived.take().map(|id| &messages[id.0]) else { return };
        if message.term.is_some() && arrived.term.is_some() && message.term != arrived.term {
            return;
        }
        if message.ok == Some(false) {
            // The node may have deleted the entry that differs, and all entries after it.
            if let Some(previous) = arrived.previous {
                self.forget_uncommitted(previous.index.saturating_sub(1));
            }
            return;
        }
        let Some(last) = arrived.entries.iter().flatten().next_back() else { return };
        if message.matched.is_none_or(|matched| matched == last.index) {
            self.accept(arrived, edit);
        }
    }

    fn learn(&mut self, node: Node, facts: &LoggedFacts) {
        if facts.cluster.is_some() && facts.cluster != self.cluster {
            self.cluster = facts.cluster;
            self.role = None;
            self.vote = None;
            self.leader = None;
            self.commit = None;
        }
        if facts.term.is_some() && facts.term != self.term {
            // A new term resets the role, the vote and the leader of a node.
            self.term = facts.term;
            self.role = None;
            self.vote = None;
            self.leader = None;
        }
        if let Some(role) = facts.role {
            if self.role != Some(role) {
                self.leader = None;
            }
            self.role = Some(role);
            if role == Role::Leader {
                self.leader = Some(node);
            }
        }
        self.vote = facts.vote.or(self.vote);
        if matches!(facts.vote, Some(Vote::For(other)) if other != node) {
            // A node that votes for another one is a follower.
            self.role = self.role.or(Some(Role::Follower));
        }
        self.leader = facts.leader.or(self.leader);
        self.cut = facts.cut.unwrap_or(self.cut);
        if let Some(config) = &facts.config {
            self.config.clone_from(config);
        }
    }

    fn write(&mut self, facts: &LoggedFacts, leads: bool, messages: &[Message], edit: &mut Edit) {
        if let Some(snapshot) = facts.snapshot {
            self.log.start_after(snapshot);
        }
        self.write_entries(&facts.log, edit);
        let Some(last) = facts.last else {
            if let Some(last) = facts.log.last() {
                edit.deleted.extend(self.log.end_at(last.index));
            }
            return;
        };
        let before = self.log.last();
        if before.is_none_or(|before| before < last.index) && facts.log.is_empty() {
            self.grow(before, last.index, leads, messages, edit);
        }
        edit.deleted.extend(self.log.end_at(last.index));
        if last.term.is_some() && last.index > 0 {
            let entry = Entry { index: last.index, term: last.term, value: None };
            if self.log.term(last.index).is_some_and(|known| Some(known) != last.term) && facts.log.is_empty()
            {
                // The entries before it may have changed, too.
                self.forget_uncommitted(0);
            }
            self.write_entries(&[entry], edit);
        }
    }

    /// Handles a log that has grown, if the event does not name the new entries.
    fn grow(&mut self, before: Option<u64>, last: u64, leads: bool, messages: &[Message], edit: &mut Edit) {
        if leads {
            // A leader only appends entries of its own term.
            let Some(first) = before.map(|before| before + 1) else { return };
            if last - first < GROWTH_MAX {
                let term = self.term;
                let entries: Vec<Entry> =
                    (first..=last).map(|index| Entry { index, term, value: None }).collect();
                self.write_entries(&entries, edit);
            }
            return;
        }
        let arrived = self.arrived.take().map(|id| &messages[id.0]);
        let newest = arrived.and_then(|message| message.entries.iter().flatten().next_back());
        match arrived {
            Some(message) if newest.is_some_and(|entry| entry.index == last) => self.accept(message, edit),
            _ => self.forget_uncommitted(0),
        }
    }

    fn accept(&mut self, message: &Message, edit: &mut Edit) {
        let unknown = message.entries.iter().flatten().find(|entry| entry.term.is_none());
        if let Some(unknown) = unknown {
            // This entry may have replaced another one.
            self.forget_uncommitted(unknown.index.saturating_sub(1));
        }
        self.take_in(message, edit);
    }

    /// Writes the entries of a message to the log.
    fn take_in(&mut self, message: &Message, edit: &mut Edit) {
        let Some(entries) = &message.entries else { return };
        let deleted = edit.deleted.len();
        if let Some(previous) = message.previous.filter(|previous| previous.index > 0) {
            self.write_entries(&[Entry { index: previous.index, term: previous.term, value: None }], edit);
        }
        self.write_entries(entries, edit);
        if edit.deleted.len() > deleted
            && let Some(last) = entries.last()
        {
            edit.deleted.extend(self.log.end_at(last.index));
        }
    }

    fn write_entries(&mut self, entries: &[Entry], edit: &mut Edit) {
        for entry in entries {
            if let Some(old) = self.log.write(entry) {
                edit.deleted.push(old);
            }
            edit.written.push(entry.index);
        }
    }

    /// Forgets the entries after `keep` that the node may have replaced. It cannot replace committed entries.
    fn forget_uncommitted(&mut self, keep: u64) {
        _ = self.log.forget_after(self.commit.unwrap_or(0).max(self.log.start()).max(keep));
    }
}
