//! Where a violation has done harm: the committed entries that it is about, the logs that lost them, and those that still have them.

use std::sync::Arc;

use recraft_checks::{Contradiction, Property, Violation};
use recraft_i18n::t;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet};
use recraft_sim::order::Order;

use crate::facts::{Facts, NodeFacts};
use crate::node_log::{NodeLog, brief_content};

/// Under load, one violation can cost hundreds of entries. Only so many are told.
const ENTRIES_MAX: usize = 8;

/// A committed entry that a later leader lacks, or in whose place another entry was committed.
#[derive(Clone, Debug)]
pub struct HarmedEntry {
    pub cluster: ClusterId,
    pub entry: Arc<Entry>,
    /// The nodes that had it after it was committed, and no longer have it.
    pub lost_by: NodeSet,
    /// The nodes that have it in their logs.
    pub kept_by: NodeSet,
    /// Whether some log has lost it, and only one disk still has it.
    pub is_last_copy: bool,
}

/// Names the violation that a text beside the picture tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Told {
    pub property: Property,
    /// It is the first violation of the property from this time on.
    pub since_us: u64,
}

impl Facts<'_> {
    /// Alarms the nodes that the sentence about this violation names, and no others. Before it happens, no node is alarmed.
    pub fn tell(&mut self, told: Told) {
        let all = self.checks.status(told.property).violations;
        self.alarmed = match all.iter().find(|violation| violation.at_us >= told.since_us) {
            None => NodeSet::default(),
            Some(violation) => match *violation.what {
                // The node that committed the entry is only a witness.
                Contradiction::LeaderLacksCommitted { leader, .. } => [leader].into_iter().collect(),
                Contradiction::WrongValueAtStart { node, .. } => [node].into_iter().collect(),
                _ => violation.nodes.iter().copied().collect(),
            },
        };
    }

    /// The entries that violations name, and those that were deleted together with them. Entries with a value come first.
    #[must_use]
    pub fn harmed_entries(&self) -> Vec<HarmedEntry> {
        let named: Vec<(ClusterId, Index)> = self.checks.violations().filter_map(place_of).collect();
        let deletions = self.checks.deletions().iter();
        // A deleted entry that the node has got again is not harmed. The last ones are the most likely to be lost.
        let beside = deletions
            .filter(|deletion| named.iter().any(|&(cluster, index)| deletion.includes(cluster, index)))
            .flat_map(|deletion| {
                (deletion.first..=deletion.last)
                    .rev()
                    .take(ENTRIES_MAX)
                    .map(|index| (deletion.cluster, index))
            });
        let mut harmed: Vec<HarmedEntry> = Vec::new();
        let mut seen = Vec::new();
        for place in named.iter().copied().chain(beside) {
            if harmed.len() == ENTRIES_MAX {
                break;
            }
            if seen.contains(&place) {
                continue;
            }
            seen.push(place);
            let found = self.harmed_entry(place.0, place.1);
            harmed.extend(found.filter(|entry| named.contains(&place) || !entry.lost_by.is_empty()));
        }
        harmed.order_by_key(|harmed| harmed.entry.payload == Payload::Noop);
        harmed
    }

    /// `None` if no log shows anything of it.
    fn harmed_entry(&self, cluster: ClusterId, index: Index) -> Option<HarmedEntry> {
        let id = self.checks.committed_entry(cluster, index)?;
        let entry = self.checks.entry(cluster, id)?;
        let (mut lost_by, mut kept_by) = (NodeSet::default(), NodeSet::default());
        let mut may_be_in_snapshot = false;
        for node in &self.nodes {
            let log = NodeLog::of(node.disk);
            if log.at(index).is_some_and(|page| page.cluster == cluster && page.entry.id == id) {
                kept_by.insert(node.id);
            } else if self.has_deleted(node, cluster, &entry) {
                lost_by.insert(node.id);
            } else if index < log.first()
                || node.disk.passed.contains_key(&cluster) && log.at(index).is_none()
            {
                may_be_in_snapshot = true;
            }
        }
        if lost_by.is_empty() && kept_by.is_empty() {
            return None;
        }
        let is_last_copy = kept_by.len() == 1 && !lost_by.is_empty() && !may_be_in_snapshot;
        Some(HarmedEntry { cluster, entry, lost_by, kept_by, is_last_copy })
    }

    fn has_deleted(&self, node: &NodeFacts, cluster: ClusterId, entry: &Entry) -> bool {
        let id = entry.id;
        // After a merge, the index means a place in another log.
        let is_same_log = node.cluster.is_none_or(|own| self.owner(own, id.at.epoch) == cluster);
        // A snapshot that it has got since then may contain the entry again.
        let is_compacted = id.index < NodeLog::of(node.disk).first();
        let mut own = self.checks.deletions().iter().filter(|deletion| deletion.node == node.id);
        is_same_log && !is_compacted && own.any(|deletion| deletion.includes(cluster, id.index))
    }
}

/// The place of the committed entry that a violation is about.
fn place_of(violation: &Violation) -> Option<(ClusterId, Index)> {
    match *violation.what {
        Contradiction::LeaderLacksCommitted { cluster, entry, .. }
        | Contradiction::DifferentCommits { cluster, entries: [entry, _], .. } => {
            Some((cluster, entry.index))
        }
        _ => None,
    }
}

impl HarmedEntry {
    /// What has become of the entry in the log of this node. `None` if the node has nothing to do with it.
    #[must_use]
    pub fn words(&self, node: NodeId) -> Option<String> {
        let index = self.entry.id.index;
        let what = match self.entry.payload {
            Payload::Noop => t!("term {term}", term = self.entry.id.at.term),
            _ => brief_content(&self.entry),
        };
        if self.lost_by.contains(node) {
            Some(t!("has lost the committed entry {index} ({what})", index, what))
        } else if !self.kept_by.contains(node) {
            None
        } else if self.is_last_copy {
            Some(t!("has the last copy of the committed entry {index} ({what})", index, what))
        } else {
            Some(t!("still has the committed entry {index} ({what})", index, what))
        }
    }
}
