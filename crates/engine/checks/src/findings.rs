//! The results of the checks: violations with their evidence, and how often each property was checked.

use std::collections::BinaryHeap;
use std::sync::Arc;

use recraft_protocol::types::{NodeId, NodeSet};

use super::recovery::{Causes, RecoveryBlame};
use super::{Contradiction, Property};

/// A safety property that was violated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub property: Property,
    /// When the checks found it, in simulated microseconds.
    pub at_us: u64,
    /// The nodes that are involved.
    pub nodes: Vec<NodeId>,
    /// The numbers of the events that prove the violation, in order. These few events contradict each other.
    pub events: Vec<u64>,
    pub what: Arc<Contradiction>,
    /// Whether a forced recovery has caused it. `None` if there was none before it.
    pub recovery: Option<RecoveryBlame>,
}

#[derive(Clone, Copy, Debug)]
pub struct Status<'a> {
    /// How often the property was checked, for example for a leader, a vote, an entry, a commit or a
    /// response.
    pub checked: u64,
    /// The violations of the property, or an empty list if it always held.
    pub violations: &'a [Violation],
}

/// A node or a client that showed something, and the event in which it did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Witness {
    /// The node, or `None` for a client.
    pub(super) node: Option<NodeId>,
    pub(super) seq: u64,
}

impl Witness {
    pub(super) const fn new(node: NodeId, seq: u64) -> Self {
        Self { node: Some(node), seq }
    }

    pub(super) const fn client(seq: u64) -> Self {
        Self { node: None, seq }
    }

    /// The node. A client has no node, and is never named.
    pub(super) fn node(self) -> NodeId {
        self.node.unwrap_or(NodeId(0))
    }
}

/// How many violations of one property are kept. After a first error, a run may violate the property at every
/// step.
const VIOLATIONS_KEPT: usize = 50;

#[derive(Clone, Debug, Default)]
pub(super) struct Findings {
    pub(super) now_us: u64,
    pub(super) causes: Causes,
    checked: [u64; Property::ALL.len()],
    violations: [Vec<Violation>; Property::ALL.len()],
    fresh: Vec<Violation>,
    /// Whether there is a violation. A search asks this after each step.
    has_any: bool,
}

impl Findings {
    /// Counts a check.
    pub(super) const fn count(&mut self, property: Property) {
        self.checked[property as usize] += 1;
    }

    /// Counts a check. If `holds` is false, stores a violation.
    pub(super) fn expect(
        &mut self,
        property: Property,
        holds: bool,
        witnesses: &[Witness],
        what: impl FnOnce() -> Contradiction,
    ) {
        self.count(property);
        if !holds {
            self.add(property, witnesses, what());
        }
    }

    fn add(&mut self, property: Property, witnesses: &[Witness], what: Contradiction) {
        let nodes: NodeSet = witnesses.iter().filter_map(|witness| witness.node).collect();
        let mut events: Vec<u64> =
            witnesses.iter().map(|witness| witness.seq).filter(|&seq| seq > 0).collect();
        let recovery = self.causes.blame(&what);
        if recovery == Some(RecoveryBlame::Certain) {
            events.extend(&self.causes.recoveries);
        }
        // A heap sorts with much less code than a slice does, and the page must load that code.
        let mut events = BinaryHeap::from(events).into_sorted_vec();
        events.dedup();
        let nodes = nodes.iter().collect();
        let violation =
            Violation { property, at_us: self.now_us, nodes, events, what: Arc::new(what), recovery };
        let known = &mut self.violations[property as usize];
        let is_known =
            known.iter().any(|other| other.what == violation.what && other.nodes == violation.nodes);
        if !is_known && known.len() < VIOLATIONS_KEPT {
            known.push(violation.clone());
            self.fresh.push(violation);
            self.has_any = true;
        }
    }

    pub(super) fn status(&self, property: Property) -> Status<'_> {
        let place = property as usize;
        Status { checked: self.checked[place], violations: &self.violations[place] }
    }

    pub(super) const fn has_any(&self) -> bool {
        self.has_any
    }

    pub(super) fn first(&self) -> Option<&Violation> {
        self.all().min_by_key(|violation| (violation.at_us, violation.events.last().copied()))
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Violation> {
        self.violations.iter().flatten()
    }

    /// Returns all violations since the last call.
    pub(super) fn take_fresh(&mut self) -> Vec<Violation> {
        std::mem::take(&mut self.fresh)
    }
}
