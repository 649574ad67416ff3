//! Exactly once, and nothing lost: checks the data of nodes against the committed entries.
//!
//! The checks have their own store. They carry out each entry when the first node reports it as committed, if
//! the cluster owns the key then. A command of a client's session takes effect only once, even if several
//! clusters commit copies of it. The ledger stores the value of the key after each entry. So the checks can
//! compare:
//! - Every node that applies an entry must have this value, whether the data came from the log, a snapshot, a
//!   split or a merge.
//! - A node that enters a cluster or installs a snapshot must have everything that the cluster has committed.
//! - If a client knows that its write is done, the write must be in the store.
//!
//! If a value is wrong after a copy of a command was applied, this violates *exactly once*. All other wrong
//! values violate *nothing lost*.

use std::num::NonZeroU64;
use std::sync::Arc;

use recraft_protocol::keys::Key;
use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::machine::{Command, Operation, Response};
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::{ClientId, ClusterId, Index};
use recraft_protocol::value::Value as StoreValue;

use super::findings::{Findings, Witness};
use super::ledger::Ledgers;
use super::lineage::Lineage;
use super::register::{Returned, Value, carry_out, digest};
use super::{Contradiction, NodeView, Property, Seen};

/// The effect of a committed entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Effect {
    /// The hash of the key's value after the entry. `None` if the entry does not change a key of its cluster.
    pub(super) after: Option<NonZeroU64>,
    /// Whether the entry was a copy of a command that had already taken effect.
    pub(super) copy: bool,
    /// Whether the entry was a compare-and-set that found another value.
    pub(super) failed: bool,
}

/// The latest request of a client that has taken effect.
#[derive(Clone, Copy, Debug, Default)]
struct Newest {
    seq: u64,
    by: Witness,
}

/// The correct value of a key.
#[derive(Clone, Debug, Default)]
struct Held {
    value: Value,
    /// The node that reported the last write as committed first.
    by: Witness,
}

/// How many entries a node usually applies at once, at most.
const APPLIED_AT_ONCE: Index = 64;

/// Whether an entry after `from` and up to `to` was a copy of a command for `key` that had already taken
/// effect.
fn copied(log: &Log, cluster: ClusterId, from: Index, to: Index, key: &Key, ledgers: &Ledgers) -> bool {
    let is_copy = |entry: &Entry| {
        matches!(&entry.payload, Payload::Command(command) if command.operation.key() == key)
            && ledgers.effect(cluster, entry.id).is_some_and(|(effect, _)| effect.copy)
    };
    (from + 1..=to).filter_map(|index| log.get(index)).any(|entry| is_copy(entry))
}

/// The correct data, according to the committed entries.
#[derive(Clone, Debug, Default)]
pub(super) struct Store {
    held: Table<Key, Held>,
    sessions: Table<ClientId, Newest>,
}

impl Store {
    /// All keys with their correct values.
    pub(super) fn values(&self) -> impl Iterator<Item = (&str, &StoreValue)> {
        self.held.iter().filter_map(|(key, held)| Some((key.as_str(), held.value.as_ref()?)))
    }

    fn value(&self, key: &str) -> Option<&StoreValue> {
        self.held.get(key)?.value.as_ref()
    }

    /// Carries out an entry that `cluster` has committed.
    pub(super) fn carry_out(
        &mut self,
        payload: &Payload,
        cluster: ClusterId,
        lineage: &Lineage,
        by: Witness,
    ) -> Effect {
        let Payload::Command(Command { client, seq, operation }) = payload else { return Effect::default() };
        let owned = lineage.get(cluster).is_some_and(|record| record.ranges.contains(operation.key()));
        if !owned {
            return Effect::default();
        }
        let newest = self.sessions.or_insert_with(*client, Newest::default);
        if *seq <= newest.seq {
            return Effect { after: Some(digest(self.value(operation.key()))), copy: true, failed: false };
        }
        *newest = Newest { seq: *seq, by };
        let held = match self.held.get_mut(operation.key()) {
            Some(held) => held,
            None => self.held.or_insert_with(operation.key().clone(), Held::default),
        };
        let failed = matches!(carry_out(&mut held.value, operation), Returned::Unchanged(_));
        if operation.is_write() {
            held.by = by;
        }
        Effect { after: Some(digest(held.value.as_ref())), copy: false, failed }
    }

    /// Takes the requests in these entries out of the sessions, so that they can take effect again. The session of a client
    /// that has gone on in another cluster stays as it is.
    pub(super) fn forget_requests(&mut self, entries: &[Arc<Entry>]) {
        let mut rewound = SmallSet::new();
        for entry in entries.iter().rev() {
            let Payload::Command(Command { client, seq, .. }) = &entry.payload else { continue };
            let Some(newest) = self.sessions.get_mut(client) else { continue };
            if newest.seq == *seq || rewound.contains(client) {
                newest.seq = seq.saturating_sub(1);
                rewound.insert(*client);
            }
        }
    }

    /// Takes the data of this node as the correct data of its cluster.
    pub(super) fn adopt(&mut self, view: &NodeView<'_>) {
        self.held.retain(|key, _| !view.ranges.contains(key));
        for (key, value) in view.data.iter() {
            self.held.insert(key.clone(), Held { value: Some(value.clone()), by: view.witness() });
        }
    }

    /// Checks a client's response that says that its write is done.
    pub(super) fn check_answer(
        &self,
        (client, nth): (ClientId, u64),
        operation: &Operation,
        response: &Response,
        seq: u64,
        findings: &mut Findings,
    ) {
        if !operation.is_write() || matches!(response, Response::Superseded | Response::WrongShard) {
            return;
        }
        let newest = self.sessions.get(&client).copied().unwrap_or_default();
        let witnesses = [newest.by, Witness::client(seq)];
        findings.expect(Property::NothingLost, nth <= newest.seq, &witnesses, || {
            Contradiction::NotCommitted { client, operation: operation.clone() }
        });
    }

    /// Checks the data of a node that has applied entries.
    pub(super) fn check_state(
        &self,
        view: &NodeView<'_>,
        cluster: ClusterId,
        before: &Seen,
        ledgers: &Ledgers,
        findings: &mut Findings,
    ) {
        let goes_on = before.cluster == Some(cluster)
            && before.applied >= view.start
            && view.applied >= before.applied
            && view.log.base().index <= before.applied;
        if goes_on {
            self.check_applied(view, cluster, before.applied, ledgers, findings);
        } else if view.applied >= view.start.max(ledgers.committed(cluster)) {
            self.check_everything(view, cluster, findings);
        }
    }

    /// Checks the keys of the entries that the node has applied after `from`.
    fn check_applied(
        &self,
        view: &NodeView<'_>,
        cluster: ClusterId,
        from: Index,
        ledgers: &Ledgers,
        findings: &mut Findings,
    ) {
        // Usually, there are only a few entries. Then it takes longer to count the keys that are left.
        let counts = view.applied - from > APPLIED_AT_ONCE;
        let (mut seen, mut left): (Table<&Key, ()>, usize) = (Table::new(), self.held.len());
        for index in (from + 1..=view.applied).rev() {
            let Some(entry) = view.log.get(index) else { break };
            let Payload::Command(Command { operation, .. }) = &entry.payload else { continue };
            let key = operation.key();
            if seen.contains_key(key) {
                continue; // A later entry has changed this key.
            }
            if left == 0 {
                break; // All keys are checked. A restarted node applies its whole log at once.
            }
            if index > from + 1 {
                seen.insert(key, ());
            }
            left -= usize::from(counts && self.held.contains_key(key));
            let Some((effect, by)) = ledgers.effect(cluster, entry.id) else { continue };
            let Some(after) = effect.after else { continue };
            let held = view.data.get(key);
            let is_right = digest(held) == after;
            let copied = match index - from {
                1 => effect.copy,
                2..=APPLIED_AT_ONCE => copied(view.log, cluster, from, index, key, ledgers),
                _ => !is_right && copied(view.log, cluster, from, index, key, ledgers),
            };
            let property = if copied { Property::ExactlyOnce } else { Property::NothingLost };
            let witnesses = [by, view.witness_of_commit()];
            findings.expect(property, is_right, &witnesses, || {
                let node = view.node;
                let entry = entry.id;
                let key = key.clone();
                let value = held.cloned();
                if copied {
                    Contradiction::AppliedTwice { node, cluster, entry, key, value }
                } else {
                    Contradiction::WrongValue { node, cluster, entry, key, value }
                }
            });
        }
    }

    /// Compares all data of the node with everything that its cluster has committed.
    fn check_everything(&self, view: &NodeView<'_>, cluster: ClusterId, findings: &mut Findings) {
        // Nearly always, everything is right. Both tables are sorted, so this needs no searches.
        let present = self.held.iter().filter_map(|(key, held)| Some((key, held.value.as_ref()?)));
        let is_right = present.filter(|(key, _)| view.ranges.contains(key)).eq(view.data.iter());
        let wrong = if is_right { None } else { self.wrong_key(view) };
        let by = wrong.and_then(|key| self.held.get(key)).map(|held| held.by);
        let witnesses = [by.unwrap_or_default(), view.witness()];
        findings.expect(Property::NothingLost, wrong.is_none(), &witnesses, || {
            let key = wrong.unwrap_or_default();
            let values = [view.data.get(key).cloned(), self.value(key).cloned()];
            Contradiction::WrongValueAtStart { node: view.node, cluster, key: key.into(), values }
        });
    }

    /// The first key of the node's cluster that has another value than the committed entries give it.
    fn wrong_key<'a>(&'a self, view: &NodeView<'a>) -> Option<&'a str> {
        let must = self.values().map(|(key, _)| key);
        must.chain(view.data.keys().map(Key::as_str))
            .filter(|key| view.ranges.contains(key))
            .find(|key| self.value(key) != view.data.get(*key))
    }
}
