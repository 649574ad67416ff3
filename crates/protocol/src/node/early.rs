//! Requests that arrive too early.
//!
//! After a split or a merge, the first request of the new cluster can overtake the notice that the old one has ended.
//! The node must refuse this request. But the sender would repeat it only after a heartbeat or an election timeout. So the
//! node keeps the request with the latest epoch and term, and handles it again when it is ready.
//!
//! This is safe, because the network can also deliver a copy of any message at any later time.

use alloc::boxed::Box;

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
}
