//! Requests that arrive too early.
//!
//! After a split or a merge, the first request of the new cluster can overtake the notice that the old one has ended.
//! The node must refuse this request. But the sender would repeat it only after a heartbeat or an election timeout. So the
//! node keeps the request with the latest epoch and term, and handles it again when it is ready.
//!
//! The clusters of a merge reach its end at different times, and may have no leader when it begins. So messages about a merge
//! come too early, too, and their senders would wait for the retry timer. The node keeps the last one of each sender.
//!
//! This is safe, because the network can also deliver a copy of any message at any later time.

use alloc::boxed::Box;

use crate::config::Participant;
use crate::edition::Correction;
use crate::io::Output;
use crate::message::{Body, Message};
use crate::node::Node;

impl Node {
    /// Whether the node must first enter the epoch of this request, or collect the snapshots of a merge.
    pub(super) fn is_early(&self, message: &Message) -> bool {
        let is_of_later_epoch = message.at.epoch > self.durable.at.epoch && !self.durable.spare;
        let lacks_data = self.durable.exchange.is_some() && message.cluster == self.cluster();
        match message.body {
            Body::RequestVote { .. } | Body::InstallSnapshot { .. } => is_of_later_epoch,
            Body::Append { .. } => is_of_later_epoch || lacks_data,
            _ => false,
        }
    }

    pub(super) fn keep_if_early(&mut self, message: &Message) {
        let is_older = self.volatile.early_request.as_ref().is_some_and(|kept| message.at < kept.at);
        if self.is_early(message) && !is_older {
            self.volatile.early_request = Some(Box::new(message.clone()));
        }
    }

    /// Handles the request that the node has kept, if it is ready for it now.
    pub(super) fn handle_early_request(&mut self, out: &mut Output) {
        let Some(request) = self.volatile.early_request.take() else { return };
        if self.is_early(&request) {
            self.volatile.early_request = Some(request);
        } else {
            self.on_message(&request, out);
        }
    }

    /// Whether the node cannot act on this message about a merge yet, but will be able to.
    fn is_early_for_merge(&self, message: &Message) -> bool {
        let is_of_later_epoch = message.at.epoch > self.durable.at.epoch && !self.durable.spare;
        let has_this_node = |participant: &Participant| participant.members.contains(self.id);
        match &message.body {
            Body::Prepare2PC { cluster, .. } if self.cluster() == Some(*cluster) => self.leader().is_none(),
            Body::Prepare2PC { cluster, plan } => {
                plan.participant(*cluster).is_some_and(has_this_node)
                    && !self.durable.passed.contains_key(cluster)
            }
            Body::PullSnapshot { part, decision } => {
                is_of_later_epoch && decision.participant(*part).is_some_and(has_this_node)
            }
            Body::HoldsEveryPart { .. } => is_of_later_epoch,
            _ => false,
        }
    }

    pub(super) fn keep_if_early_for_merge(&mut self, message: &Message) {
        if self.is_early_for_merge(message) && !self.lacks(Correction::KeepEarlyMergeMessages) {
            self.volatile.early_merge_messages.insert(message.from, message.clone());
        }
    }

    /// Handles the messages about a merge that the node has kept, as far as it is ready for them now.
    pub(super) fn handle_early_merge_messages(&mut self, out: &mut Output) {
        // A new leader would vote no, until it has committed an entry of its term.
        let is_new_leader = self.is_leader() && !self.has_committed_in_term();
        if self.volatile.early_merge_messages.is_empty() || is_new_leader {
            return;
        }
        for (from, message) in core::mem::take(&mut self.volatile.early_merge_messages) {
            match &message.body {
                _ if self.is_early_for_merge(&message) => {
                    self.volatile.early_merge_messages.insert(from, message);
                }
                // The merge may have been cancelled since. So even a leader only names itself, and is asked again.
                Body::Prepare2PC { cluster, plan } if self.cluster() == Some(*cluster) => {
                    self.redirect_to_leader(from, plan.txid, *cluster, out);
                }
                _ => self.on_message(&message, out),
            }
        }
    }
}
