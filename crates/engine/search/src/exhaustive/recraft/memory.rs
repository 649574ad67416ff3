//! What a state must remember of its past. This is as little as the properties need, so that different ways
//! lead to the same state as often as possible.

use std::sync::Arc;

use recraft_checks::Property;
use recraft_protocol::config::{ConfigEntry, MergeDecision};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, Index, LogId, NodeId, TxId};
use serde::Serialize;

use crate::exhaustive::model::Breach;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Vote {
    pub node: NodeId,
    /// The cluster in which the node voted.
    pub cluster: ClusterId,
    pub at: EpochTerm,
    pub to: NodeId,
}

/// Something that the memory must know.
#[derive(Clone, Debug, Serialize)]
pub enum Fact {
    Led {
        node: NodeId,
        cluster: ClusterId,
        at: EpochTerm,
    },
    Voted(Vote),
    /// A node no longer shows its vote.
    Forgotten(Vote),
    /// A node knows that these entries are committed.
    Committed {
        cluster: ClusterId,
        /// The epoch and term of the node. If it is the first node that knows, it is the leader that counted
        /// the acknowledgements.
        at: EpochTerm,
        entries: Vec<Arc<Entry>>,
    },
    /// A node left a cluster at its epoch boundary.
    Crossed {
        node: NodeId,
        left: ClusterId,
        entered: Option<ClusterId>,
        /// The position of the epoch boundary.
        boundary: LogId,
        /// The epoch boundary itself, if the node still has it.
        entry: Option<Arc<Entry>>,
    },
    /// A client got the response that its write is done.
    Acknowledged {
        cluster: ClusterId,
        index: Index,
    },
    /// A client sends a read request.
    Asked {
        client: ClientId,
        seq: u64,
    },
    /// A client gets the response to its read request.
    Read {
        client: ClientId,
        seq: u64,
        cluster: ClusterId,
        /// The last entry in the data from which the response came.
        index: Index,
    },
    /// A node has committed the entry that ends a merge.
    Ended {
        txid: TxId,
        /// The decision of the merge, or `None` if it was aborted.
        decision: Option<Arc<MergeDecision>>,
    },
}

impl Fact {
    /// Whether the fact only matters in worlds in which clients read.
    pub(super) const fn is_for_readers(&self) -> bool {
        matches!(self, Self::Acknowledged { .. } | Self::Asked { .. } | Self::Read { .. })
    }

    /// The fact about the end of a merge, if this committed entry ends one.
    pub(super) fn ending(entry: &ConfigEntry) -> Option<Self> {
        match entry {
            ConfigEntry::MergeNew(decision) => {
                Some(Self::Ended { txid: decision.txid, decision: Some(decision.clone()) })
            }
            ConfigEntry::MergeAbort { txid, .. } => Some(Self::Ended { txid: *txid, decision: None }),
            _ => None,
        }
    }
}

#[derive(Clone, Debug, Serialize)]
pub(super) struct Commit {
    pub(super) id: LogId,
    /// The epoch and term of the leader that counted the acknowledgements.
    pub(super) at: EpochTerm,
    /// The client's request in the entry.
    pub(super) request: Option<(ClientId, u64)>,
}

/// A cluster that a split or a merge has created.
#[derive(Clone, Debug, Serialize)]
struct Child {
    parents: Vec<ClusterId>,
    ranges: KeyRanges,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Memory {
    leaders: Table<(ClusterId, EpochTerm), NodeId>,
    pub(super) committed: Table<(ClusterId, Index), Commit>,
    /// Votes that the nodes themselves no longer show.
    votes: Table<(NodeId, ClusterId), Vote>,
    boundaries: Table<ClusterId, LogId>,
    merges: Table<TxId, Option<Arc<MergeDecision>>>,
    children: Table<ClusterId, Child>,
    /// For each cluster, the last write that a client knows to be done. Only used if clients read.
    acknowledged: Table<ClusterId, Index>,
    /// For each read without a response, a copy of `acknowledged` from the time of its request.
    reads: Table<(ClientId, u64), Table<ClusterId, Index>>,
}

fn breach(property: Property, detail: String) -> Breach {
    Breach { property, detail }
}

impl Memory {
    /// The parents of `cluster`, and all their ancestors.
    pub(super) fn ancestors(&self, cluster: ClusterId) -> SmallSet<ClusterId> {
        let mut ancestors = SmallSet::new();
        let mut next = vec![cluster];
        while let Some(child) = next.pop().and_then(|cluster| self.children.get(&cluster)) {
            next.extend(child.parents.iter().filter(|parent| ancestors.insert(**parent)));
        }
        ancestors
    }

    pub(super) fn learn(&mut self, fact: &Fact) -> Result<(), Breach> {
        match fact {
            Fact::Led { node, cluster, at } => self.learn_leader(*node, *cluster, *at),
            Fact::Voted(vote) => self.learn_vote(*vote),
            Fact::Forgotten(vote) => {
                self.votes.insert((vote.node, vote.cluster), *vote);
                Ok(())
            }
            Fact::Committed { cluster, at, entries } => {
                entries.iter().try_for_each(|entry| self.learn_commit(*cluster, *at, entry))
            }
            Fact::Crossed { node, left, entered, boundary, entry } => {
                self.learn_crossing(*node, *left, *entered, *boundary, entry.as_deref())
            }
            Fact::Acknowledged { cluster, index } => {
                let last = self.acknowledged.or_default(*cluster);
                *last = (*last).max(*index);
                Ok(())
            }
            Fact::Asked { client, seq } => {
                self.reads.or_insert_with((*client, *seq), || self.acknowledged.clone());
                Ok(())
            }
            Fact::Read { client, seq, cluster, index } => self.learn_read(*client, *seq, *cluster, *index),
            Fact::Ended { txid, decision } => self.learn_ending(*txid, decision.as_ref()),
        }
    }

    fn learn_leader(&mut self, node: NodeId, cluster: ClusterId, at: EpochTerm) -> Result<(), Breach> {
        let leader = *self.leaders.or_insert_with((cluster, at), || node);
        if leader == node {
            return Ok(());
        }
        Err(breach(Property::ElectionSafety, format!("{leader} and {node} both lead {cluster} at {at}")))
    }

    fn learn_vote(&mut self, vote: Vote) -> Result<(), Breach> {
        let Vote { node, cluster, at, to } = vote;
        let Some(&Vote { at: then, to: first, .. }) = self.votes.get(&(node, cluster)) else { return Ok(()) };
        if at > then {
            self.votes.remove(&(node, cluster));
        } else if at == then && first != to {
            let detail = format!("{node} voted for {first} and for {to} in {cluster} at {at}");
            return Err(breach(Property::NoDoubleVote, detail));
        }
        Ok(())
    }

    fn learn_commit(&mut self, cluster: ClusterId, at: EpochTerm, entry: &Entry) -> Result<(), Breach> {
        let id = entry.id;
        if let Some(first) = self.committed.get(&(cluster, id.index)) {
            if first.id == id {
                return Ok(());
            }
            let detail = format!("in {cluster} both {} and {id} have committed", first.id);
            return Err(breach(Property::StateMachineSafety, detail));
        }
        if let Some(boundary) = self.boundaries.get(&cluster).filter(|boundary| id.index > boundary.index) {
            let detail = format!("{id} has committed in {cluster}, which ended with {boundary}");
            return Err(breach(Property::BoundaryAgreement, detail));
        }
        let parents = self.children.get(&cluster).map_or(&[][..], |child| &child.parents);
        if let Some(parent) = parents.iter().find(|parent| !self.boundaries.contains_key(parent)) {
            let detail =
                format!("{id} has committed in {cluster}, while {parent}, which it comes from, goes on");
            return Err(breach(Property::RangeOwnership, detail));
        }
        let request = match &entry.payload {
            Payload::Command(command) => Some((command.client, command.seq)),
            _ => None,
        };
        self.committed.insert((cluster, id.index), Commit { id, at, request });
        Ok(())
    }

    fn learn_crossing(
        &mut self,
        node: NodeId,
        left: ClusterId,
        entered: Option<ClusterId>,
        boundary: LogId,
        entry: Option<&Entry>,
    ) -> Result<(), Breach> {
        let first = *self.boundaries.or_insert_with(left, || boundary);
        if first != boundary {
            let detail = format!("{left} was left at {first}, and by {node} at {boundary}");
            return Err(breach(Property::BoundaryAgreement, detail));
        }
        let to = match entry.and_then(Entry::config) {
            Some(ConfigEntry::SplitNew(plan)) => {
                for sub in &plan.subs {
                    let child = Child { parents: vec![plan.parent], ranges: sub.ranges.clone() };
                    self.children.or_insert_with(sub.cluster, || child);
                }
                plan.sub_of(node).map(|sub| sub.cluster)
            }
            Some(ConfigEntry::MergeNew(merge)) => {
                let parents = merge.participants.iter().map(|part| part.cluster).collect();
                let child = Child { parents, ranges: merge.ranges.clone() };
                self.children.or_insert_with(merge.into, || child);
                merge.members.contains(node).then_some(merge.into)
            }
            _ => return Ok(()),
        };
        if entered != to {
            let detail = format!("{boundary} of {left} sends {node} elsewhere than it went");
            return Err(breach(Property::BoundaryAgreement, detail));
        }
        self.check_ranges()
    }

    /// Checks that clusters that have not ended own different keys. A cluster can overlap with its parents.
    fn check_ranges(&self) -> Result<(), Breach> {
        let live = || self.children.iter().filter(|(cluster, _)| !self.boundaries.contains_key(cluster));
        for (one, child) in live() {
            for (other, rival) in live().take_while(|(other, _)| *other < one) {
                let related = child.parents.contains(other) || rival.parents.contains(one);
                if !related && child.ranges.overlaps(&rival.ranges) {
                    let detail = format!("{one} ({}) and {other} ({}) overlap", child.ranges, rival.ranges);
                    return Err(breach(Property::RangeOwnership, detail));
                }
            }
        }
        Ok(())
    }

    /// *Linearizability* of reads: a response must not be older than the writes that were done before the
    /// request. Other checks make sure that all nodes have the same data after the same entry.
    fn learn_read(
        &mut self,
        client: ClientId,
        seq: u64,
        cluster: ClusterId,
        index: Index,
    ) -> Result<(), Breach> {
        let done = self.reads.remove(&(client, seq)).and_then(|done| done.get(&cluster).copied());
        let Some(done) = done.filter(|&done| done > index) else { return Ok(()) };
        let detail = format!(
            "{client} was answered from the state up to {index}, though the write at {done} had been acknowledged before it asked"
        );
        Err(breach(Property::Linearizability, detail))
    }

    fn learn_ending(&mut self, txid: TxId, decision: Option<&Arc<MergeDecision>>) -> Result<(), Breach> {
        let first = self.merges.or_insert_with(txid, || decision.cloned());
        if first.as_ref() == decision {
            return Ok(());
        }
        let detail = format!("{txid} has ended differently for different participants");
        Err(breach(Property::TwoPhaseAgreement, detail))
    }
}
