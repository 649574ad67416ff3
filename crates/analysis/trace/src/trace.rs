//! A trace: its events in order, and the state of the cluster after each of them.

use std::collections::VecDeque;
use std::sync::{Arc, OnceLock};

use crate::change::Change;
use crate::clock::{clock, exact_clock, shown};
use crate::event::{Cluster, Event, FileLine, Ground, Message, MessageId, Node, What};
use crate::leadership::{Crowns, Election, Gap, Leadership, Timers};
use crate::read::{Format, Found, Notice, Record, Records, System, Unread};
use crate::state::{Edit, NodeState};
use crate::timeline::{Presence, Timeline};
use crate::wire::Picture;

/// The messages with the same number that have not been received yet, and the last one that has.
#[derive(Clone, Debug, Default)]
struct Same {
    waiting: VecDeque<MessageId>,
    received: Option<MessageId>,
    sent: Option<MessageId>,
}

/// A time in which a node logged nothing before it started again. So it had stopped at some moment.
#[derive(Clone, Copy, Debug)]
struct Silence {
    node: Node,
    /// Its last event before.
    after: usize,
    /// The event at which it starts again.
    until: usize,
}

impl Silence {
    /// Whether the node is silent after this many events of the trace.
    const fn includes(&self, events: usize) -> bool {
        self.after < events && events <= self.until
    }
}

/// The largest number of checkpoints. If there are more, every second one is removed.
const CHECKPOINTS: usize = 256;

/// The events of a cluster: see the module's documentation.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    pub format: Format,
    /// The program that wrote the log, if the log shows it.
    pub system: Option<System>,
    /// The nodes that the header of the trace lists. Some of them can be without any event.
    pub listed: Vec<Node>,
    /// Whether every change of a node's term, vote, log and commit index is in the trace.
    pub complete: bool,
    /// Whether the facts about a node are also on its disk.
    pub durable: bool,
    /// Whether some messages are missing, because their lines are damaged.
    pub is_damaged: bool,
    /// Whether only the messages are known, and the facts about the nodes follow from them.
    pub only_messages: bool,
    /// What the program adds to an index that is counted from 1.
    pub index_shift: i64,
    /// Whether some lines have a time without a fraction of a second.
    pub has_whole_seconds: bool,
    /// What the log adds to [`Event::time_us`] for its times of day, because of its time zone.
    pub zone_us: Option<u64>,
    pub timers: Option<Timers>,
    /// Whether the timers differ between servers, or between two starts of a server.
    pub has_mixed_timers: bool,
    /// Whether Pre-Vote is on, if the log names this setting, and always the same one.
    pub pre_vote: Option<bool>,
    /// Notes for the user about how the trace was read.
    pub notices: Vec<Notice>,
    pub lines_ignored: usize,
    pub unread: Unread,
    /// One for each Raft group. Only the log of a server has them, and only if its lines have times.
    pub timelines: Vec<Timeline>,
    /// For each file that is one long line of JSON, the byte offsets of its entries. Each entry counts as a line. For other
    /// files, the list is empty.
    pub entry_starts: Vec<Vec<usize>>,
    /// Only the analysis needs this, so a restored trace does not have it.
    pub(crate) presence: Presence,
    nodes: Vec<Arc<str>>,
    /// The names of the nodes with their machines, or with their ids.
    full_names: Vec<Arc<str>>,
    clusters: Vec<Arc<str>>,
    /// The first cluster that the trace names for each node.
    homes: Vec<Option<Cluster>>,
    events: Vec<Event>,
    /// The most important change in each event.
    changes: Vec<Change>,
    silences: Vec<Silence>,
    messages: Vec<Message>,
    same: Vec<Same>,
    picture: Picture,
    /// Empty until it is needed, because a recording grows by one event after the other.
    leadership: OnceLock<Leadership>,
    /// What fills it. This is a value, so that a program without readers does not contain the analysis.
    analyse: Option<fn(&Self) -> Leadership>,
    /// Only for an excerpt.
    crowns: Option<Crowns>,
    /// The state after the last event.
    now: ClusterState,
    /// The state after some of the events, each with the number of these events.
    checkpoints: Vec<(usize, ClusterState)>,
    spacing: usize,
}

/// The cluster after an event.
#[derive(Clone, Debug, Default)]
pub struct ClusterState {
    /// Its nodes, in the order of [`Trace::nodes`].
    pub nodes: Vec<NodeState>,
    /// The messages in flight, in the order in which they were sent.
    pub flights: Vec<MessageId>,
}

impl Trace {
    #[must_use]
    pub fn new(format: Format) -> Self {
        Self { analyse: Some(Leadership::of), ..Self::to_restore(format) }
    }

    /// An empty trace that gets its events and its leaders from [`Self::restore`]. It cannot find the leaders itself.
    #[must_use]
    pub fn to_restore(format: Format) -> Self {
        Self { format, spacing: 256, ..Self::default() }
    }

    /// The names of the nodes.
    #[must_use]
    pub fn nodes(&self) -> &[Arc<str>] {
        &self.nodes
    }

    #[must_use]
    pub fn name(&self, node: Node) -> &str {
        self.nodes.get(node.place()).map_or("?", |name| name)
    }

    #[must_use]
    pub fn full_names(&self) -> &[Arc<str>] {
        &self.full_names
    }

    /// The name of a node with its machine or its id, if both are known: `etcd-1 (8e9e05c52164694d)`
    #[must_use]
    pub fn full_name(&self, node: Node) -> &str {
        self.full_names.get(node.place()).map_or("?", |name| name)
    }

    /// The names of the clusters. There are none if the log does not name them.
    #[must_use]
    pub fn clusters(&self) -> &[Arc<str>] {
        &self.clusters
    }

    #[must_use]
    pub fn cluster(&self, cluster: Cluster) -> &Arc<str> {
        &self.clusters[cluster.0 as usize]
    }

    /// The first cluster of a node. It is also known before the event that names it.
    #[must_use]
    pub fn first_cluster(&self, node: Node) -> Option<Cluster> {
        self.homes.get(node.place()).copied().flatten()
    }

    #[must_use]
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    #[must_use]
    pub fn leadership(&self) -> &Leadership {
        self.leadership.get_or_init(|| self.analyse.map_or_default(|analyse| analyse(self)))
    }

    /// The elections, in the order in which they began.
    #[must_use]
    pub fn elections(&self) -> &[Election] {
        &self.leadership().elections
    }

    /// The times without a leader.
    #[must_use]
    pub fn gaps(&self) -> &[Gap] {
        &self.leadership().gaps
    }

    pub(crate) fn time_us(&self, event: usize) -> Option<u64> {
        self.events.get(event)?.time_us
    }

    pub(crate) fn time_between(&self, first: usize, second: usize) -> Option<u64> {
        Some(self.time_us(second)?.saturating_sub(self.time_us(first)?))
    }

    /// Whether the log of a node goes on after this event.
    pub(crate) fn has_later_event(&self, node: Node, event: usize) -> bool {
        self.now.nodes[node.place()].event > Some(event)
    }

    /// The time of day of an event, written as in its line. The logs of all servers use one clock and one time zone for this.
    #[must_use]
    pub fn clock(&self, event: usize, line: &str) -> Option<String> {
        match (self.time_us(event), self.zone_us) {
            // In JSON, the time can come after a long sentence.
            (Some(time_us), Some(zone_us)) => {
                Some(shown(time_us.saturating_add(zone_us), exact_clock(line).unwrap_or("00:00:00.000")))
            }
            _ => clock(line).map(ToOwned::to_owned),
        }
    }

    #[must_use]
    pub fn message(&self, message: MessageId) -> &Message {
        &self.messages[message.0]
    }

    #[must_use]
    pub fn messages(&self) -> &[Message] {
        &self.messages
    }

    /// Whether a node logs nothing from before this event until it starts again.
    #[must_use]
    pub fn is_silent(&self, node: Node, event: usize) -> bool {
        self.silences.iter().any(|silence| silence.node == node && silence.includes(event))
    }

    /// The most important change of the node in an event.
    #[must_use]
    pub fn change(&self, event: usize) -> Change {
        self.changes.get(event).copied().unwrap_or(Change::None)
    }

    /// Whether the trace contains every message from the start of the cluster, and when it arrived.
    #[must_use]
    pub fn is_recording(&self) -> bool {
        self.only_messages && self.format == Format::Common && !self.is_damaged
    }

    /// An index as the program counts it.
    #[must_use]
    pub const fn own_index(&self, index: u64) -> i64 {
        self.index_shift.saturating_add_unsigned(index)
    }

    /// The message that an event sends, receives or loses.
    #[must_use]
    pub fn message_at(&self, event: usize) -> Option<&Message> {
        match self.events.get(event)?.what {
            What::Sent(id) | What::Received(id) | What::Lost(id) => Some(self.message(id)),
            _ => None,
        }
    }

    #[must_use]
    pub fn request_of(&self, response: &Message) -> Option<&Message> {
        request_of(&self.messages, response)
    }

    /// Whether a later message between the same nodes arrived before this one.
    #[must_use]
    pub fn is_late(&self, id: MessageId) -> bool {
        let this = self.message(id);
        let mut later = self.messages[id.0 + 1..].iter().take_while(|other| other.sent < this.received);
        later.any(|other| {
            (other.from, other.to) == (this.from, this.to)
                && other.received.is_some()
                && other.received < this.received
        })
    }

    /// The state after the last event. Its messages can have arrived already.
    #[must_use]
    pub const fn last_state(&self) -> &ClusterState {
        &self.now
    }

    /// How many messages were received, and how many were sent but never received.
    #[must_use]
    pub fn deliveries(&self) -> (usize, usize) {
        let count = |is: fn(&Message) -> bool| self.messages.iter().filter(|message| is(message)).count();
        let missing = count(|message| message.sent.is_some() && message.received.is_none());
        (count(|message| message.received.is_some()), missing)
    }

    /// The event from this line of a file, or the last event before it.
    #[must_use]
    pub fn event_at_line(&self, line: FileLine) -> Option<usize> {
        let before = self
            .events
            .iter()
            .enumerate()
            .filter(|(_, event)| event.line.file == line.file && event.line <= line);
        before.max_by_key(|(place, event)| (event.line, std::cmp::Reverse(*place))).map(|(place, _)| place)
    }

    /// The byte offsets at which the lines of a file begin, as the events count them.
    #[must_use]
    pub fn line_starts(&self, file: usize, text: &str) -> Vec<usize> {
        match self.entry_starts.get(file) {
            Some(starts) if !starts.is_empty() => starts.clone(),
            _ => std::iter::once(0).chain(text.match_indices('\n').map(|(offset, _)| offset + 1)).collect(),
        }
    }

    /// Adds what a reader has found.
    pub(crate) fn take(&mut self, records: &mut Records) {
        self.complete = records.complete;
        self.listed = records.listed.iter().copied().collect();
        self.durable = records.durable;
        self.only_messages =
            records.only_messages && matches!(self.format, Format::Common | Format::Maelstrom);
        self.index_shift = records.index_shift;
        self.has_whole_seconds = records.has_whole_seconds;
        self.zone_us = records.zone.map(|zone| zone.offset_us);
        self.timers = records.settings.timers();
        self.has_mixed_timers = records.settings.has_mixed_timers;
        self.pre_vote = records.settings.pre_vote();
        let has_holes = self.only_messages && self.format == Format::Common && self.lines_ignored > 0;
        self.is_damaged = records.is_damaged || has_holes;
        self.notices.clone_from(&records.notices);
        self.nodes.clone_from(&records.nodes.list);
        self.full_names.clone_from(&self.nodes);
        let machines = records.machines.iter().filter_map(|(node, machine)| Some((node, machine.as_ref()?)));
        for (node, name) in machines.chain(records.labels.iter().map(|(node, name)| (node, name))) {
            let id = &records.nodes.list[node.place()];
            // An id with a space is our own.
            let is_id = !id.contains(&**name) && !id.contains(' ');
            self.full_names[node.place()] =
                if is_id { format!("{name} ({id})").into() } else { name.clone() };
        }
        for (node, name) in &records.labels {
            self.nodes[node.place()] = name.clone();
        }
        self.presence = std::mem::take(&mut records.presence);
        self.presence.has_lease = records.settings.has_lease;
        self.clusters.clone_from(&records.clusters.list);
        self.make_room();
        self.same.resize_with(records.messages.list.len(), Same::default);
        for record in records.list.drain(..) {
            self.push(record);
        }
        self.crown();
    }

    fn crown(&mut self) {
        if self.is_excerpt() {
            self.crowns = Some(Crowns::of(self));
        }
    }

    fn make_room(&mut self) {
        self.now.nodes.resize_with(self.nodes.len(), NodeState::default);
        self.homes.resize(self.nodes.len(), None);
    }

    /// Adds what another trace contains: the names, the full names and the clusters, the messages, the events, and who
    /// led in them.
    pub fn restore(
        &mut self,
        names: [Vec<Arc<str>>; 3],
        messages: Vec<Message>,
        events: Vec<Event>,
        leadership: Leadership,
    ) {
        [self.nodes, self.full_names, self.clusters] = names;
        self.messages = messages;
        self.make_room();
        for event in events {
            self.add(event);
        }
        self.leadership = OnceLock::from(leadership);
        self.crown();
    }

    fn push(&mut self, record: Record) {
        let what = match record.what {
            Found::Sent(message, same) => What::Sent(self.send(*message, same)),
            Found::Received(message, same) => What::Received(self.receive(*message, same)),
            Found::Lost(same) => self.same[same].waiting.pop_front().map_or(What::Noted, What::Lost),
            Found::Other(what) => what,
        };
        let Record { line, time_us, node, facts, .. } = record;
        self.record(Event { line, time_us, node, what, facts });
    }

    /// Adds a new event, and what follows from it.
    pub(crate) fn record(&mut self, mut event: Event) {
        let place = Some(self.events.len());
        match event.what {
            What::Sent(id) => {
                self.messages[id.0].sent = place;
                if self.only_messages {
                    let message = &self.messages[id.0];
                    let request = request_of(&self.messages, message);
                    event.facts = self.picture.facts(&self.now.nodes[event.node.place()], message, request);
                }
            }
            What::Received(id) => self.messages[id.0].received = self.messages[id.0].received.or(place),
            What::Lost(id) => self.messages[id.0].lost = place,
            _ => {}
        }
        self.add(event);
    }

    /// Adds an event whose messages are already known.
    fn add(&mut self, event: Event) {
        self.leadership = OnceLock::new();
        let place = self.events.len();
        let node = event.node;
        let home = &mut self.homes[node.place()];
        *home = home.or(event.facts.cluster);
        if let What::Sent(message) = event.what {
            self.now.flights.push(message);
        }
        let state = &mut self.now.nodes[node.place()];
        if let (What::Restarted, Some(true), Some(after)) = (&event.what, state.up, state.event)
            && event.ground(node) == Ground::Own
        {
            self.silences.push(Silence { node, after, until: place });
        }
        let before = state.without_entries();
        if self.only_messages {
            state.show(place, &event);
        } else {
            state.apply(place, &event, &self.messages, self.durable);
        }
        self.changes.push(Change::between(&before, node, state));
        self.events.push(event);
        if self.events.len().is_multiple_of(self.spacing) {
            self.remember();
        }
    }

    pub(crate) fn add_message(&mut self, message: Message) -> MessageId {
        self.messages.push(message);
        MessageId(self.messages.len() - 1)
    }

    fn send(&mut self, mut message: Message, same: usize) -> MessageId {
        // A leader sends entries from its own log.
        if let (Some(from), Some(entries), false) = (message.from, &mut message.entries, self.only_messages) {
            let log = &self.now.nodes[from.place()].log;
            for entry in entries.iter_mut().filter(|entry| entry.term.is_none()) {
                entry.term = log.term(entry.index);
            }
        }
        message.request = message.request.and_then(|number| self.same.get(number.0)?.sent);
        let id = self.add_message(message);
        self.same[same].sent = Some(id);
        self.same[same].waiting.push_back(id);
        id
    }

    fn receive(&mut self, message: Message, same: usize) -> MessageId {
        let is_excerpt = self.is_excerpt();
        let same = &mut self.same[same];
        same.received = if is_excerpt {
            // Such a log has few messages and no numbers, and many requests go to nodes that are down.
            let fits = |id: &MessageId| self.messages[id.0].can_be(&message);
            let back = same.waiting.iter().rev().take(EQUAL_MAX).position(fits);
            back.and_then(|back| same.waiting.remove(same.waiting.len() - 1 - back))
        } else {
            same.waiting.pop_front().or(same.received)
        };
        let Some(id) = same.received else {
            return self.add_message(Message { request: None, ..message });
        };
        self.messages[id.0].fill_in(message);
        id
    }

    fn remember(&mut self) {
        let now = self.events.len();
        self.now.flights.retain(|id| {
            let message = &self.messages[id.0];
            message.received.or(message.lost).is_none_or(|end| end >= now)
        });
        self.checkpoints.push((self.events.len(), self.now.clone()));
        if self.checkpoints.len() > CHECKPOINTS {
            self.spacing *= 2;
            self.checkpoints.retain(|(events, _)| events.is_multiple_of(self.spacing));
        }
    }

    /// The state of the cluster after an event. If there are fewer events, the state at the end.
    #[must_use]
    pub fn state(&self, event: usize) -> ClusterState {
        let after = (event + 1).min(self.events.len());
        let next = self.checkpoints.partition_point(|(events, _)| *events <= after);
        let checkpoint = next.checked_sub(1).map(|place| self.checkpoints[place].clone());
        let (from, ClusterState { mut nodes, mut flights }) = checkpoint.unwrap_or_default();
        nodes.resize_with(self.nodes.len(), NodeState::default);
        for at in from..after {
            let event = &self.events[at];
            self.apply(at, &mut nodes[event.node.place()]);
            if let What::Sent(message) = event.what {
                flights.push(message);
            }
        }
        flights.retain(|&message| self.is_in_flight(message, after));
        self.stop_silent(after, &mut nodes);
        if let Some(crowns) = &self.crowns {
            crowns.show(after.saturating_sub(1), &mut nodes);
        }
        ClusterState { nodes, flights }
    }

    /// The first event from `from` on after which this is true of the nodes.
    #[must_use]
    pub fn first(&self, from: usize, is_so: &dyn Fn(&[NodeState]) -> bool) -> Option<usize> {
        let mut nodes = self.state(from).nodes;
        if is_so(&nodes) {
            return Some(from);
        }
        (from + 1..self.events.len()).find(|&at| {
            self.apply(at, &mut nodes[self.events[at].node.place()]);
            is_so(&nodes)
        })
    }

    /// Applies an event to the state of its node.
    pub fn apply(&self, at: usize, state: &mut NodeState) {
        _ = self.edit(at, state);
    }

    /// The same, and returns the changes of the node's log.
    pub(crate) fn edit(&self, at: usize, state: &mut NodeState) -> Edit {
        if self.only_messages {
            state.show(at, &self.events[at]);
            return Edit::default();
        }
        state.apply(at, &self.events[at], &self.messages, self.durable)
    }

    /// Logs rarely say that a node crashes. If a node logs nothing until it starts again, and the others have
    /// moved on to a later term without it, it has stopped.
    fn stop_silent(&self, after: usize, nodes: &mut [NodeState]) {
        for silence in self.silences.iter().filter(|silence| silence.includes(after)) {
            let NodeState { cluster, term, .. } = nodes[silence.node.place()];
            if nodes.iter().any(|other| other.cluster == cluster && other.term > term) {
                nodes[silence.node.place()].stop();
            }
        }
    }

    /// Whether a message was in flight after this many events. A message that is never received is shown
    /// until a later one between the same nodes arrives.
    fn is_in_flight(&self, id: MessageId, after: usize) -> bool {
        let message = self.message(id);
        let end = message.received.or(message.lost);
        if end.is_none() && self.is_excerpt() && !self.is_just_sent(message, after) {
            return false;
        }
        end.or_else(|| self.overtaken(id)).is_none_or(|end| end >= after)
    }

    /// A server logs few of the messages that it receives. So a message without such a line has probably arrived soon.
    fn is_just_sent(&self, message: &Message, after: usize) -> bool {
        const FLIGHT_US: u64 = 100_000;
        const FLIGHT_EVENTS: usize = 16;
        let Some(sent) = message.sent else { return false };
        let passed_us = self.time_between(sent, after.saturating_sub(1)).unwrap_or(0);
        after <= sent + FLIGHT_EVENTS && passed_us <= FLIGHT_US
    }

    /// The event at which a later message between the same nodes was received.
    fn overtaken(&self, message: MessageId) -> Option<usize> {
        let this = self.message(message);
        let later = self.messages[message.0 + 1..].iter().take(OVERTAKEN_WITHIN);
        let mut on_same_way = later.filter(|other| (other.from, other.to) == (this.from, this.to));
        on_same_way.find_map(|other| other.received)
    }
}

fn request_of<'a>(messages: &'a [Message], response: &Message) -> Option<&'a Message> {
    messages
        .get(response.request?.0)
        .filter(|request| (request.from, request.to) == (response.to, response.from))
}

/// To find it, at most this many later messages are checked.
const OVERTAKEN_WITHIN: usize = 2_000;

/// A received message is compared with at most this many equal ones that were sent.
const EQUAL_MAX: usize = 8;

impl Message {
    /// Whether another line can be about the same message, because nothing differs that both lines name.
    fn can_be(&self, other: &Self) -> bool {
        let has_other_last = self.last.zip(other.last).is_some_and(|(one, other)| one.index != other.index);
        let has_other_answer = self.ok.zip(other.ok).is_some_and(|(one, other)| one != other);
        !has_other_last && !has_other_answer
    }

    /// Adds what another line says about the same message.
    fn fill_in(&mut self, other: Self) {
        self.from = self.from.or(other.from);
        self.to = self.to.or(other.to);
        self.term = self.term.or(other.term);
        self.previous = self.previous.or(other.previous);
        self.entries = self.entries.take().or(other.entries);
        self.last = self.last.or(other.last);
        self.commit = self.commit.or(other.commit);
        self.ok = self.ok.or(other.ok);
        self.matched = self.matched.or(other.matched);
    }
}
