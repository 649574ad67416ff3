//! Requests that arrive too early.
//!
//! After a split or a merge, the first request of the new cluster can overtake the notice that the old one has ended.
//! The node must refuse this request. But the sender would repeat it only after a heartbeat or an election timeout. So the
//! node keeps the request with the latest epoch and term, and handles it again when it is ready.
//!
//! The clusters of a merge reach its end at different times. So messages about its snapshots come too early, too, and their
//! senders would wait for the retry timer. The node keeps the last one of each sender.
//!
//! This is safe, because the network can also deliver a copy of any message at any later time.

use alloc::boxed::Box;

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

    /// Whether the node must first reach the end of the merge that this message is about.
    fn is_early_for_merge(&self, message: &Message) -> bool {
        let is_of_later_epoch = message.at.epoch > self.durable.at.epoch;
        match &message.body {
            Body::PullSnapshot { part, decision } => {
                let is_member = decision.participant(*part).is_some_and(|old| old.members.contains(self.id));
                // A spare node can be a new member, whose first snapshot is still on its way.
                is_member
                    && !self.durable.passed.contains_key(part)
                    && (is_of_later_epoch || self.durable.spare)
            }
            Body::HoldsEveryPart { .. } => is_of_later_epoch && !self.durable.spare,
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
        if self.volatile.early_merge_messages.is_empty() {
            return;
        }
        for (from, message) in core::mem::take(&mut self.volatile.early_merge_messages) {
            if self.is_early_for_merge(&message) {
                self.volatile.early_merge_messages.insert(from, message);
            } else {
                self.on_message(&message, out);
            }
        }
    }
}
