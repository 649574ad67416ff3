//! The replicated state machine: a key-value store, of which each cluster owns a range of keys.
//!
//! Apart from the data, all nodes must agree on two more things. The *sessions* contain each client's latest
//! request and its response, so that a repeated command takes effect only once. The *outcomes* record how
//! merge transactions ended, so that nodes that ask later can still learn it (ReCraft §V).
//!
//! After a split, each new cluster has both. A merge combines them.
//!
//! The store checks the key range when it applies a command, not only when the leader proposes it. The range
//! may have changed in between.

use alloc::sync::Arc;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::config::{AbortReason, MergePlan, Outcome};
use crate::keys::{Key, KeyRanges};
use crate::past::Past;
use crate::table::Table;
use crate::text::Text;
use crate::types::{ClientId, TxId};
use crate::value::Value;

/// A client's request to the store. Each operation is about one key.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Operation {
    /// Read the value of a key.
    Get {
        /// The key to read.
        key: Key,
    },
    /// Set the value of a key.
    Put {
        /// The key to set.
        key: Key,
        /// The new value.
        value: Text,
    },
    /// Append to the value of a key. If the key has no value yet, this sets the value.
    Append {
        /// The key whose value grows.
        key: Key,
        /// The string to append.
        value: Text,
    },
    /// Delete a key and its value.
    Delete {
        /// The key to delete.
        key: Key,
    },
    /// Set the value of a key, but only if the present value is the expected one.
    CompareAndSet {
        /// The key to set.
        key: Key,
        /// The expected value. `None` means that the key must not have a value.
        expected: Option<Text>,
        /// The new value.
        value: Text,
    },
}

impl Operation {
    /// The key that this operation is about.
    #[must_use]
    pub const fn key(&self) -> &Key {
        match self {
            Self::Get { key }
            | Self::Put { key, .. }
            | Self::Append { key, .. }
            | Self::Delete { key }
            | Self::CompareAndSet { key, .. } => key,
        }
    }

    /// Whether this operation can change the store.
    #[must_use]
    pub const fn is_write(&self) -> bool {
        !matches!(self, Self::Get { .. })
    }
}

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Get { key } => write!(f, "get {key}"),
            Self::Put { key, value } => write!(f, "put {key} = {value}"),
            Self::Append { key, value } => write!(f, "append {value} to {key}"),
            Self::Delete { key } => write!(f, "delete {key}"),
            Self::CompareAndSet { key, expected, value } => {
                write!(f, "if {key} is {} set {value}", expected.as_deref().unwrap_or("absent"))
            }
        }
    }
}

/// An operation in the log, with the client that sent it and the number of the request.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Command {
    /// The client that sent the request.
    pub client: ClientId,
    /// The number that the client gave to this request. If the client repeats the request, it uses the same
    /// number.
    pub seq: u64,
    /// The operation on the store.
    pub operation: Operation,
}

/// The response of the store.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Response {
    /// The operation has changed the store.
    Done,
    /// The value that was read. `None` if the key has no value.
    Value(Option<Value>),
    /// The compare-and-set has not changed anything. Contains the present value.
    Unchanged(Option<Value>),
    /// The key belongs to another cluster.
    WrongShard,
    /// The store has already applied a newer request of the same client. This one is a late copy.
    Superseded,
}

/// The latest request of a client that was applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Session {
    /// The number that the client gave to this request.
    pub seq: u64,
    /// The response to this request.
    pub response: Response,
}

/// The state that all nodes of a cluster replicate.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Machine {
    /// The keys that the cluster owns.
    pub ranges: KeyRanges,
    /// The keys and values. Copies share them until one copy changes them.
    pub data: Arc<Table<Key, Value>>,
    /// The latest request of each client.
    pub sessions: Table<ClientId, Session>,
    /// The outcome of each merge transaction that the cluster knows.
    pub outcomes: Table<TxId, Outcome>,
    /// What the cluster remembers of its past.
    #[serde(skip)]
    pub past: Arc<Past>,
}

impl Machine {
    /// Creates an empty store for the keys in `ranges`.
    #[must_use]
    pub fn new(ranges: KeyRanges) -> Self {
        Self { ranges, ..Self::default() }
    }

    /// Applies a committed command. If it is a copy of the client's latest request, it only returns the first
    /// response again.
    pub fn apply(&mut self, command: &Command) -> &Response {
        let newest = self.sessions.get(&command.client).map(|session| session.seq);
        if newest.is_some_and(|newest| command.seq < newest) {
            return &Response::Superseded;
        }
        if newest != Some(command.seq) && !self.ranges.contains(command.operation.key()) {
            return &Response::WrongShard;
        }
        let nothing = || Session { seq: 0, response: Response::Done };
        let session = self.sessions.or_insert_with(command.client, nothing);
        if newest != Some(command.seq) {
            *session = Session { seq: command.seq, response: execute(&mut self.data, &command.operation) };
        }
        &session.response
    }

    /// Applies an operation each time, even if the client has repeated the request. This is how a store
    /// without sessions works.
    pub fn apply_without_session(&mut self, operation: &Operation) -> Response {
        if self.ranges.contains(operation.key()) {
            execute(&mut self.data, operation)
        } else {
            Response::WrongShard
        }
    }

    /// Notes that a merge was aborted. `plan` is its plan, if this cluster has coordinated it.
    pub fn abort(&mut self, txid: TxId, reason: AbortReason, plan: Option<Arc<MergePlan>>) {
        self.outcomes.insert(txid, Outcome::Aborted(reason));
        if let Some(plan) = plan {
            Arc::make_mut(&mut self.past).aborted.insert(txid, plan);
        }
    }

    /// Reads the value of a key, without going through the log.
    #[must_use]
    pub fn read(&self, key: &str) -> Response {
        if self.ranges.contains(key) {
            Response::Value(self.data.get(key).cloned())
        } else {
            Response::WrongShard
        }
    }

    /// Keeps only the keys in `ranges`. A subcluster uses this when a split ends.
    pub fn restrict(&mut self, ranges: KeyRanges) {
        Arc::make_mut(&mut self.data).retain(|key, _| ranges.contains(key));
        self.ranges = ranges;
    }

    /// Adds the state of another cluster in a merge.
    ///
    /// The clusters own different keys, so their data cannot conflict. For each client, the latest request
    /// wins. This is correct because a client waits for each response before it sends the next request.
    pub fn unite(&mut self, part: &Self) {
        self.ranges = self.ranges.union(&part.ranges);
        Arc::make_mut(&mut self.data).extend(copies(part.data.iter()));
        for (&client, theirs) in part.sessions.iter() {
            if self.sessions.get(&client).is_none_or(|ours| ours.seq < theirs.seq) {
                self.sessions.insert(client, theirs.clone());
            }
        }
        for (&tx, outcome) in part.outcomes.iter() {
            self.outcomes.or_insert_with(tx, || outcome.clone());
        }
        Arc::make_mut(&mut self.past).unite(&part.past);
    }

    /// The number of keys, sessions and outcomes. Snapshots are cut into chunks of these items.
    #[must_use]
    pub fn items(&self) -> usize {
        self.data.len() + self.sessions.len() + self.outcomes.len()
    }

    /// Returns `count` items, starting at the item `offset`. The data comes first, then the sessions, then
    /// the outcomes.
    #[must_use]
    pub fn slice(&self, offset: usize, count: usize) -> Self {
        let data: Table<_, _> = copies(self.data.iter().skip(offset).take(count)).collect();
        let offset = offset.saturating_sub(self.data.len());
        let count = count - data.len();
        let sessions: Table<_, _> = copies(self.sessions.iter().skip(offset).take(count)).collect();
        let offset = offset.saturating_sub(self.sessions.len());
        let count = count - sessions.len();
        let outcomes = copies(self.outcomes.iter().skip(offset).take(count)).collect();
        Self {
            ranges: self.ranges.clone(),
            data: Arc::new(data),
            sessions,
            outcomes,
            past: self.past.clone(),
        }
    }

    /// Adds a slice from [`Machine::slice`] of the same state.
    pub fn absorb(&mut self, slice: &Self) {
        Arc::make_mut(&mut self.data).extend(copies(slice.data.iter()));
        self.sessions.extend(copies(slice.sessions.iter()));
        self.outcomes.extend(copies(slice.outcomes.iter()));
    }
}

fn copies<'a, K: Clone + 'a, V: Clone + 'a>(
    pairs: impl Iterator<Item = (&'a K, &'a V)>,
) -> impl Iterator<Item = (K, V)> {
    pairs.map(|(key, value)| (key.clone(), value.clone()))
}

/// Carries out an operation. The store must own its key.
fn execute(data: &mut Arc<Table<Key, Value>>, operation: &Operation) -> Response {
    if let Operation::Get { key } = operation {
        return Response::Value(data.get(key).cloned());
    }
    let data = Arc::make_mut(data);
    let present = data.get_mut(operation.key());
    match operation {
        Operation::Get { .. } => {}
        Operation::Delete { key } => drop(data.remove(key)),
        Operation::CompareAndSet { expected, .. }
            if present.as_deref() != expected.as_ref().map(Value::from).as_ref() =>
        {
            return Response::Unchanged(present.cloned());
        }
        Operation::Put { key, value } | Operation::CompareAndSet { key, value, .. } => match present {
            Some(present) => *present = value.into(),
            None => drop(data.insert(key.clone(), value.into())),
        },
        Operation::Append { key, value } => match present {
            Some(present) => present.append(value),
            None => drop(data.insert(key.clone(), value.into())),
        },
    }
    Response::Done
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::KeyRange;

    fn command(client: u32, seq: u64, operation: Operation) -> Command {
        Command { client: ClientId(client), seq, operation }
    }

    fn append(key: &str, value: &str) -> Operation {
        Operation::Append { key: key.into(), value: value.into() }
    }

    #[test]
    fn a_repeated_command_is_applied_once_and_gets_the_same_response() {
        let mut machine = Machine::new(KeyRanges::everything());
        let first = command(1, 1, append("x", "a"));
        let answer = machine.apply(&first).clone();
        assert_eq!(*machine.apply(&first), answer);
        assert_eq!(machine.data["x"], "a");
    }

    #[test]
    fn all_slices_together_give_the_whole_state() {
        let mut whole = Machine::new(KeyRanges::everything());
        for n in 1..=5 {
            whole.apply(&command(n, 1, append(&alloc::format!("k{n}"), "v")));
        }
        for size in 1..=11 {
            let mut copy = Machine::new(whole.ranges.clone());
            for offset in (0..whole.items()).step_by(size) {
                let slice = whole.slice(offset, size);
                assert_eq!(slice.items(), size.min(whole.items() - offset));
                copy.absorb(&slice);
            }
            assert_eq!(copy, whole);
        }
    }

    #[test]
    fn a_late_copy_of_an_older_request_is_not_applied() {
        let mut machine = Machine::new(KeyRanges::everything());
        machine.apply(&command(1, 1, append("x", "a")));
        machine.apply(&command(1, 2, append("x", "b")));
        assert_eq!(*machine.apply(&command(1, 1, append("x", "a"))), Response::Superseded);
        assert_eq!(machine.data["x"], "ab");
    }

    #[test]
    fn a_refused_command_outside_the_key_range_leaves_no_session() {
        let mut low = Machine::new(KeyRanges::of([KeyRange::new("", "m")]));
        let write = command(1, 1, append("x", "a"));
        assert_eq!(*low.apply(&write), Response::WrongShard);
        assert!(low.sessions.is_empty());
    }

    #[test]
    fn a_merge_keeps_the_latest_request_of_each_client() {
        let mut low = Machine::new(KeyRanges::of([KeyRange::new("", "m")]));
        let mut high = Machine::new(KeyRanges::of([KeyRange::new("m", "")]));
        low.apply(&command(1, 1, append("a", "1")));
        high.apply(&command(1, 2, append("x", "2")));
        low.unite(&high);
        assert_eq!(low.sessions[&ClientId(1)].seq, 2);
        assert_eq!((&low.data["a"], &low.data["x"]), (&"1".into(), &"2".into()));
        assert_eq!(low.ranges, KeyRanges::everything());
    }
}
