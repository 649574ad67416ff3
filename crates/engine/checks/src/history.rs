//! Checks that the history of the clients is linearizable, separately for each key.
//!
//! # The idea
//!
//! In a linearizable history, each operation takes effect at one moment between its request and its response.
//! If a simple store carries out all operations in the order of these moments, every client gets the same
//! response as in the run. Operations on different keys do not affect each other, so each key can be checked
//! alone (Herlihy and Wing's locality). It does not matter which cluster owns the key, so this check does not
//! know about clusters.
//!
//! For one key, this is Wing and Gong's search with Lowe's improvements, changed so that it works during the
//! run. The check keeps every *configuration* that is still possible. A configuration is a possible value of
//! the key, and the pending operations that have already taken effect, with their responses. Equal
//! configurations are stored once (Lowe's memoisation). Operations take effect *just in time*. Only when a
//! response arrives, the check searches for the pending operations that may have taken effect before it. If
//! no configuration is left, no order can explain the response, and this is a violation.
//!
//! An operation without a response may take effect at any later time, or never. If no operation is pending,
//! only the possible values of the key are left from its past. So the check does not need the old history any
//! more.
//!
//! # Its limit
//!
//! Many operations on one key at the same time can have very many orders. If more than [`CONFIGURATIONS_MAX`]
//! are possible, the check stops for this key. It continues when an operation is alone on the key and shows
//! its value. This is counted, but it is not a violation. The check also stops after a violation, because it
//! would report the same violation again and again.

use std::sync::Arc;

use recraft_protocol::keys::Key;
use recraft_protocol::machine::{Command, Operation, Response};
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::ClientId;

use super::findings::{Findings, Witness};
use super::register::{Returned, Value, carry_out};
use super::{Contradiction, Property};

/// How many configurations are followed for one key.
pub const CONFIGURATIONS_MAX: usize = 3000;

/// How many possible values a violation keeps.
const POSSIBLE_KEPT: usize = 4;

/// How many of the last writes to a key are named if no order can explain a response.
const WRITES_NAMED: usize = 2;

/// Interner an operation: the client, and the number of its request.
type Ask = (ClientId, u64);

#[derive(Clone, Debug)]
struct Pending {
    ask: Ask,
    operation: Operation,
    /// The event of the first request.
    seq: u64,
    /// Whether no other operation on the key was pending at the same time.
    alone: bool,
}

/// One possible state of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Configuration {
    value: Value,
    /// The pending operations that have already taken effect, ordered by client and number.
    done: Vec<(Ask, Returned)>,
}

impl Configuration {
    /// The configuration after `pending` has taken effect.
    fn after(&self, pending: &Pending) -> (Self, Returned) {
        let mut next = self.clone();
        let answer = carry_out(&mut next.value, &pending.operation);
        let place = next.done.partition_point(|(ask, _)| *ask < pending.ask);
        next.done.insert(place, (pending.ask, answer.clone()));
        (next, answer)
    }

    /// The configuration after the response to `ask`. The operation is no longer needed.
    fn without(mut self, ask: Ask) -> Self {
        self.done.retain(|(other, _)| *other != ask);
        self
    }

    fn answer(&self, ask: Ask) -> Option<&Returned> {
        self.done.iter().find(|(other, _)| *other == ask).map(|(_, answer)| answer)
    }
}

/// The history of one key, as far as it is still needed.
#[derive(Clone, Debug)]
struct KeyHistory {
    pending: Vec<Pending>,
    /// All possible states, in order. Empty while the check has stopped for this key.
    possible: Vec<Configuration>,
    /// The events in which the last writes were requested and acknowledged, or zeros without a write.
    writes: [[u64; 2]; WRITES_NAMED],
}

impl Default for KeyHistory {
    fn default() -> Self {
        Self { pending: Vec::new(), possible: vec![Configuration::default()], writes: [[0; 2]; WRITES_NAMED] }
    }
}

/// Replaces a value by an equal copy from a response. The data of a long value is then shared with the
/// cluster. So the next comparison only needs to look at the new part.
fn adopt(value: &mut Value, answer: &Returned) {
    if let Returned::Read(read) = answer {
        value.clone_from(read);
    }
}

impl KeyHistory {
    fn ask(&mut self, ask: Ask, operation: &Operation, seq: u64) {
        let alone = self.pending.is_empty();
        self.pending.iter_mut().for_each(|pending| pending.alone = false);
        self.pending.push(Pending { ask, operation: operation.clone(), seq, alone });
    }

    /// All configurations in which `asked` has taken effect with this response. `None` if too many are
    /// possible.
    fn explain(&self, asked: &Pending, answer: &Returned) -> Option<Vec<Configuration>> {
        if let ([now], [_]) = (&*self.possible, &*self.pending)
            && now.done.is_empty()
        {
            // No other operation is pending. This is the usual case.
            let mut value = now.value.clone();
            let told = carry_out(&mut value, &asked.operation);
            adopt(&mut value, answer);
            let after = Configuration { value, done: Vec::new() };
            return Some(if told == *answer { vec![after] } else { Vec::new() });
        }
        let mut found = SmallSet::new();
        let mut seen = SmallSet::new();
        let mut open = self.possible.clone();
        while let Some(configuration) = open.pop() {
            if let Some(told) = configuration.answer(asked.ask) {
                if told == answer {
                    found.insert(configuration.without(asked.ask));
                }
                continue;
            }
            for pending in &self.pending {
                if configuration.answer(pending.ask).is_some() {
                    continue;
                }
                let (mut next, told) = configuration.after(pending);
                if pending.ask == asked.ask {
                    if told == *answer {
                        adopt(&mut next.value, answer);
                        found.insert(next.without(asked.ask));
                    }
                } else if seen.insert(next.clone()) {
                    open.push(next);
                }
            }
            if seen.len() + found.len() > CONFIGURATIONS_MAX {
                return None;
            }
        }
        Some(found.into_vec())
    }

    /// Restarts a stopped check: an operation that was alone on the key shows its present value.
    fn learn(&mut self, asked: &Pending, answer: &Returned) {
        let value = match (&asked.operation, answer) {
            (_, Returned::Read(value) | Returned::Unchanged(value)) => value.clone(),
            (Operation::Put { value, .. } | Operation::CompareAndSet { value, .. }, Returned::Done) => {
                Some(value.into())
            }
            (Operation::Delete { .. }, Returned::Done) => None,
            (Operation::Append { .. } | Operation::Get { .. }, Returned::Done) => return,
        };
        self.possible = vec![Configuration { value, done: Vec::new() }];
    }

    fn remember_write(&mut self, asked: &Pending, seq: u64) {
        if asked.operation.is_write() {
            self.writes.rotate_left(1);
            self.writes[WRITES_NAMED - 1] = [asked.seq, seq];
        }
    }

    /// The events that contradict the response: the last writes, the other pending operations, and the
    /// operation itself.
    fn witnesses(&self, asked: &Pending, seq: u64) -> Vec<Witness> {
        let writes = self.writes.iter().flatten().copied().filter(|&seq| seq > 0);
        let others = self.pending.iter().map(|pending| pending.seq);
        writes.chain(others).chain([asked.seq, seq]).map(Witness::client).collect()
    }

    /// What is wrong with the answer, if nothing explains it.
    fn unexplained(&self, asked: &Pending, answer: &Returned) -> Contradiction {
        let mut possible: Vec<Value> = self.possible.iter().map(|state| state.value.clone()).collect();
        possible.dedup();
        possible.truncate(POSSIBLE_KEPT);
        Contradiction::Unexplained {
            client: asked.ask.0,
            operation: asked.operation.clone(),
            answer: answer.clone(),
            possible,
            others: self.pending.len() - 1,
        }
    }
}

/// The history of all keys, as far as it is still needed.
#[derive(Clone, Debug, Default)]
pub(super) struct Histories {
    of: Table<Key, Arc<KeyHistory>>,
    /// How often the check of a key stopped, because there were too many possible configurations.
    given_up: u64,
}

impl Histories {
    pub(super) const fn given_up(&self) -> u64 {
        self.given_up
    }

    /// Whether the client still waits for the response to this request.
    pub(super) fn is_pending(&self, request: &Command) -> bool {
        let Some(key) = self.of.get(request.operation.key()) else { return false };
        key.pending.iter().any(|pending| pending.ask == (request.client, request.seq))
    }

    /// Carries out an operation that took effect before the start of the run.
    pub(super) fn assume(&mut self, operation: &Operation) {
        let key = Arc::make_mut(self.of.or_insert_with(operation.key().clone(), Arc::default));
        if let Some(now) = key.possible.first_mut() {
            carry_out(&mut now.value, operation);
        }
    }

    /// A client sends a request for the first time.
    pub(super) fn asked(&mut self, client: ClientId, nth: u64, operation: &Operation, seq: u64) {
        let key = match self.of.get_mut(operation.key()) {
            Some(key) => key,
            None => self.of.or_insert_with(operation.key().clone(), Arc::default),
        };
        Arc::make_mut(key).ask((client, nth), operation, seq);
    }

    /// A client gets a response.
    pub(super) fn answered(
        &mut self,
        ask: Ask,
        operation: &Operation,
        response: &Response,
        seq: u64,
        findings: &mut Findings,
    ) {
        let Some(key) = self.of.get_mut(operation.key()) else { return };
        let key = Arc::make_mut(key);
        let (Some(place), Some(answer)) =
            (key.pending.iter().position(|pending| pending.ask == ask), Returned::of(response))
        else {
            return; // This response does not show whether the operation has taken effect.
        };
        let asked = key.pending[place].clone();
        if key.possible.is_empty() {
            if asked.alone {
                key.learn(&asked, &answer);
            }
        } else if let Some(found) = key.explain(&asked, &answer) {
            let holds = !found.is_empty();
            let witnesses = if holds { Vec::new() } else { key.witnesses(&asked, seq) };
            let what = || key.unexplained(&asked, &answer);
            findings.expect(Property::Linearizability, holds, &witnesses, what);
            key.possible = found;
        } else {
            self.given_up += 1;
            key.possible.clear();
        }
        key.pending.remove(place);
        key.remember_write(&asked, seq);
    }
}
