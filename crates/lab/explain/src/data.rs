//! The data that a run is for: what clients ask, what they are told, and what each node keeps of it. The stage, the
//! panels and the list for screen readers all use these facts.

use std::cmp::Reverse;

use recraft_checks::{Contradiction, Property};
use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::t;
use recraft_protocol::keys::Key;
use recraft_protocol::log::Payload;
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::snapshot::Snapshot;
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, LogId, NodeId};
use recraft_protocol::value::Value;
use recraft_sim::order::Order;
use recraft_sim::requests::Request;

use crate::facts::{Facts, NodeFacts, Standing};
use crate::words::lists::duration;

/// A node shows at most this many keys.
pub const KEYS_MAX: usize = 4;
/// If a client waits longer than this, all clients say how long they waited, in microseconds.
pub const LONG_US: u64 = 100_000;
/// How many entries are searched for a value that the node has not carried out.
const ENTRIES_MAX: usize = 100;
/// Longer values are abridged in sentences.
const VALUE_MAX: usize = 40;

/// What a node has of a key.
#[derive(Clone, Debug, PartialEq)]
pub enum Held<'a> {
    /// The node has carried out this value.
    Kept(&'a Value),
    /// The node's log has this value, but the node has not carried it out.
    Logged(&'a Text),
    /// The leader has a value, or it comes in a merge. The node has none yet.
    Coming,
    /// The key had a value, and has none now.
    Gone,
}

/// What is wrong with an answer, as the checks have found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The key had this value before.
    Old,
    /// The client was told that its write is saved, but the write is lost.
    Lost,
    Wrong,
}

/// What a client says.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientStatus<'a> {
    pub client: ClientId,
    pub request: &'a Request,
    /// How long it has waited. `None` as long as nobody waits long.
    pub waited_us: Option<u64>,
    /// Whether it still waits, and has done so for a long time.
    pub is_late: bool,
    pub fault: Option<Fault>,
}

impl<'a> Facts<'a> {
    /// All keys that the user's clients have asked for. The latest comes first.
    #[must_use]
    pub fn asked_keys(&self) -> Vec<&'a Key> {
        let mut keys: Vec<(&Key, u64)> = self.requests.keys().collect();
        keys.order_by_key(|(_, since_us)| Reverse(*since_us));
        keys.into_iter().map(|(key, _)| key).collect()
    }

    /// The same for a reader who is this node. If no client has asked for a key, these are the keys that the node has.
    #[must_use]
    pub fn keys_for(&self, you: NodeId) -> Vec<&'a Key> {
        let asked = self.asked_keys();
        let is_under_load = self.clients.iter().any(|client| client.under_load);
        match self.node(you).and_then(|node| node.node) {
            Some(node) if asked.is_empty() && !is_under_load => {
                node.machine().data.keys().take(KEYS_MAX).collect()
            }
            _ => asked,
        }
    }

    /// What a running node has of the first of these keys, in the order of the keys: see [`Facts::asked_keys`]. In a merge,
    /// other keys fill the free places.
    #[must_use]
    pub fn held(&self, node: &NodeFacts<'a>, asked: &[&'a Key]) -> Vec<(&'a Key, Held<'a>)> {
        if node.standing == Standing::Spare || asked.is_empty() {
            return Vec::new();
        }
        let Some(running) = node.node else { return Vec::new() };
        let gathers = is_gathering(node);
        let own = asked.iter().copied().filter(|key| gathers || running.machine().ranges.contains(key));
        let sources = if gathers { &self.nodes[..] } else { &[] };
        let parts = sources.iter().flat_map(snapshots);
        let mut held: Vec<(&Key, Held)> = Vec::new();
        for key in own.chain(parts.flat_map(|part| part.machine.data.keys().take(KEYS_MAX))) {
            if held.len() == KEYS_MAX {
                break;
            }
            if held.iter().all(|(other, _)| *other != key) {
                held.extend(self.of_key(node, key).map(|it| (key, it)));
            }
        }
        held.order_by_key(|(key, _)| *key);
        held
    }

    /// Of how many of these keys a node has a value for which there is no room in `held`.
    #[must_use]
    pub fn held_besides(&self, node: &NodeFacts<'a>, asked: &[&'a Key], held: &[(&Key, Held)]) -> usize {
        let is_hidden =
            |key: &&&Key| held.iter().all(|(shown, _)| shown != *key) && value(node, key).is_some();
        if held.is_empty() { 0 } else { asked.iter().filter(is_hidden).count() }
    }

    /// What a node has of one key. `None` if the key never had a value.
    fn of_key(&self, node: &NodeFacts<'a>, key: &Key) -> Option<Held<'a>> {
        if let Some(value) = value(node, key) {
            return Some(Held::Kept(value));
        }
        if let Some(text) = logged(node, key) {
            return Some(Held::Logged(text));
        }
        let leader = node.cluster.and_then(|cluster| self.cluster(cluster)?.leader);
        let knows = |other: &&NodeFacts| match leader {
            Some(leader) => other.id == leader,
            None => other.cluster == node.cluster || is_gathering(node),
        };
        let has = |other: &NodeFacts| value(other, key).is_some();
        if self.nodes.iter().filter(knows).any(has) {
            return Some(Held::Coming);
        }
        // The snapshot with this key can be on a node that is down.
        if is_gathering(node) && self.nodes.iter().any(|other| other.node.is_none()) {
            return Some(Held::Coming);
        }
        let had = !self.requests.written(key).is_empty() || self.nodes.iter().any(has);
        // After a restart, a value is only in the logs, but it is not gone.
        let is_logged = self.nodes.iter().filter(knows).any(|other| logged(other, key).is_some());
        // A node that has missed the end of its cluster knows nothing about later keys.
        let is_behind = node.cluster.is_some_and(|cluster| self.lineage.has_ended(cluster));
        (had && !is_behind).then_some(if is_logged { Held::Coming } else { Held::Gone })
    }

    /// What the user's clients say, by id.
    #[must_use]
    pub fn says(&self) -> Vec<ClientStatus<'a>> {
        let waited = |request: &Request| {
            let until = request.answer.as_ref().map_or(self.now_us, |answer| answer.at_us);
            until.saturating_sub(request.since_us)
        };
        // Then the broken rule is visible, and both answers were right for the nodes that gave them.
        let torn = self.torn(&self.asked_keys()).map(|(key, _)| key);
        let times = self.requests.iter().any(|(_, request)| waited(request) > LONG_US);
        let says = |(client, request): (ClientId, &'a Request)| ClientStatus {
            client,
            request,
            waited_us: times.then(|| waited(request)),
            is_late: request.answer.is_none() && waited(request) > LONG_US,
            fault: if torn == Some(request.operation.key()) { None } else { self.fault(client, request) },
        };
        self.requests.iter().map(says).collect()
    }

    /// What the checks have found wrong about the answer to this request.
    fn fault(&self, client: ClientId, request: &Request) -> Option<Fault> {
        let answer = request.answer.as_ref()?;
        if self.lost_entry(client, request).is_some() || self.is_lost_in_recovery(client) {
            return Some(Fault::Lost);
        }
        // An earlier violation is about an earlier request, even if the client has asked the same again.
        let mut violations = self.checks.violations().filter(|violation| violation.at_us >= answer.at_us);
        violations.find_map(|violation| match &*violation.what {
            Contradiction::NotCommitted { client: of, operation }
                if (*of, operation) == (client, &request.operation) =>
            {
                Some(Fault::Lost)
            }
            Contradiction::Unexplained { client: of, operation, .. }
                if (*of, operation) == (client, &request.operation) =>
            {
                let Response::Value(Some(value)) = &answer.response else { return Some(Fault::Wrong) };
                let written = self.requests.written(operation.key());
                let before = written.split_last().map_or(&[][..], |(_, before)| before);
                let is_old = before.iter().any(|old| *value == *old.value.as_str());
                Some(if is_old { Fault::Old } else { Fault::Wrong })
            }
            _ => None,
        })
    }

    /// Whether a forced recovery has lost the latest request of a client.
    fn is_lost_in_recovery(&self, client: ClientId) -> bool {
        let Some(view) = self.world.client(client) else { return false };
        self.checks.violations().any(|violation| match &*violation.what {
            Contradiction::LostInRecovery { writes, .. } => {
                writes.iter().any(|write| (write.client, write.seq) == (client, view.asked))
            }
            _ => false,
        })
    }

    /// The entry of a write that the client was told is saved, if a leader lacks it, and no running node of its cluster has
    /// it any more.
    #[must_use]
    pub fn lost_entry(&self, client: ClientId, request: &Request) -> Option<LogId> {
        request.answer.as_ref().filter(|answer| answer.response == Response::Done)?;
        let sent = self.clients.iter().find(|view| view.client == client)?.asked;
        self.checks.violations().find_map(|violation| {
            let Contradiction::LeaderLacksCommitted { cluster, entry, content, .. } = &*violation.what else {
                return None;
            };
            let is_own =
                matches!(content, Some(Payload::Command(it)) if (it.client, it.seq) == (client, sent));
            let mut running =
                self.nodes.iter().filter(|node| node.node.is_some() && node.cluster == Some(*cluster));
            (is_own && !running.any(|node| node.log.holds(*entry))).then_some(*entry)
        })
    }

    /// A key for which two leaders have carried out different values, although a rule forbids it.
    #[must_use]
    pub fn torn(&self, asked: &[&'a Key]) -> Option<(&'a Key, [(NodeId, &'a Value); 2])> {
        let is_violated = |property| self.checks.violations().any(|violation| violation.property == property);
        let commits_differ = is_violated(Property::StateMachineSafety);
        if !commits_differ && !is_violated(Property::ElectionSafety) {
            return None;
        }
        // Two leaders of one term give their entries the same ids, so their commits look alike.
        let are_rivals =
            |a: &NodeFacts, b: &NodeFacts| (a.cluster, a.at, a.commit) == (b.cluster, b.at, b.commit);
        let leaders = || self.nodes.iter().filter(|node| node.standing == Standing::Leader);
        leaders().enumerate().find_map(|(place, one)| {
            leaders().take(place).filter(|other| commits_differ || are_rivals(one, other)).find_map(|other| {
                asked.iter().find_map(|&key| {
                    let values = (value(other, key)?, value(one, key)?);
                    (values.0 != values.1).then_some((key, [(other.id, values.0), (one.id, values.1)]))
                })
            })
        })
    }
}

/// Whether a node has not yet combined the data of the clusters that have merged. A reader who is this node can wait with all of it.
const fn is_gathering(node: &NodeFacts) -> bool {
    node.parts.is_some()
}

/// The data of the merged clusters that a node has, until it combines them.
fn snapshots<'a>(node: &NodeFacts<'a>) -> impl Iterator<Item = &'a Snapshot> {
    let disk = node.disk;
    let decision = if is_gathering(node) { disk.exchange.as_ref() } else { None };
    let own = move |cluster| disk.passed.get(cluster).filter(|passed| !passed.released);
    let parts = decision.into_iter().flat_map(|decision| &decision.participants);
    parts.filter_map(move |part| {
        let own = own(&part.cluster).map(|passed| &*passed.snapshot);
        own.or_else(|| disk.parts.get(&part.cluster).map(AsRef::as_ref))
    })
}

/// The value that a node has carried out, or has in a snapshot of a merge.
fn value<'a>(node: &NodeFacts<'a>, key: &Key) -> Option<&'a Value> {
    let own = node.node?.machine().data.get(key);
    own.or_else(|| snapshots(node).find_map(|part| part.machine.data.get(key)))
}

/// The value that a node has only in its log.
fn logged<'a>(node: &NodeFacts<'a>, key: &Key) -> Option<&'a Text> {
    let open = node.log.slice(node.node?.applied() + 1, node.log.last().index).rev().take(ENTRIES_MAX);
    let mut writes = open.filter_map(|entry| match &entry.payload {
        Payload::Command(command) if command.operation.is_write() => Some(&command.operation),
        _ => None,
    });
    written(writes.find(|operation| operation.key() == key)?)
}

/// The value that an operation writes or appends.
#[must_use]
pub const fn written(operation: &Operation) -> Option<&Text> {
    match operation {
        Operation::Put { value, .. }
        | Operation::Append { value, .. }
        | Operation::CompareAndSet { value, .. } => Some(value),
        Operation::Get { .. } | Operation::Delete { .. } => None,
    }
}

impl Held<'_> {
    /// What a node has of this key, such as "apple = red".
    #[must_use]
    pub fn words(&self, key: &Key) -> String {
        match self {
            Self::Kept(value) => format!("{key} = {}", value.abridged(VALUE_MAX)),
            Self::Logged(value) => {
                t!("{key} = {value} only in its log", key, value = Value::from(*value).abridged(VALUE_MAX))
            }
            Self::Coming => t!("{key} has not arrived yet", key),
            Self::Gone => t!("{key} has no value", key),
        }
    }
}

impl ClientStatus<'_> {
    /// What the client wants and what it got, in one sentence.
    #[must_use]
    pub fn words(&self) -> String {
        let client = self.client;
        let operation = &self.request.operation;
        let Some(answer) = &self.request.answer else {
            if self.is_late
                && let Some(time) = self.waited_us
            {
                return t!(
                    "{client}: {request}. It has waited for {time}.",
                    client,
                    request = operation,
                    time = duration(time)
                );
            }
            return t!("{client}: {request}. It waits for an answer.", client, request = operation);
        };
        let told = match &answer.response {
            Response::Done => t!("done").to_owned(),
            Response::Value(Some(value)) | Response::Unchanged(Some(value)) => value.abridged(VALUE_MAX),
            Response::Value(None) | Response::Unchanged(None) => t!("no value").to_owned(),
            Response::WrongShard | Response::Superseded => t!("not done").to_owned(),
        };
        let time = duration(answer.at_us.saturating_sub(self.request.since_us));
        let said =
            t!("{client}: {request}. Answer after {time}: {told}.", client, request = operation, time, told);
        match self.fault {
            None => said,
            Some(fault) => two_sentences(said, fault.sentence()),
        }
    }
}

impl Fault {
    /// A word for the stage.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Old => t!("old!"),
            Self::Lost => t!("lost!"),
            Self::Wrong => t!("wrong!"),
        }
    }

    fn sentence(self) -> &'static str {
        match self {
            Self::Old => t!("This is an old value."),
            Self::Lost => t!("But this write is lost."),
            Self::Wrong => t!("This answer is wrong."),
        }
    }
}
