//! Two deliberate mistakes: a node votes for candidates of other epochs, or accepts entries from them.
//!
//! The node answers as if it were in the sender's epoch, but it does not enter that epoch. So its stored term
//! and vote do not keep it from making a second, different promise.

use crate::io::Output;
use crate::message::{Body, Message, NO_ROUND};
use crate::mistakes::Mistake;
use crate::node::Node;
use crate::node::append::is_contiguous;
use crate::observation::{Crossing, Observation};
use crate::rules::Append;
use crate::types::{EpochTerm, LogId};

impl Node {
    /// Makes one of these mistakes, if the settings say so. Returns whether it has answered the message.
    pub(super) fn answers_across_epochs(&mut self, message: &Message, out: &mut Output) -> bool {
        let from = message.from;
        let at = message.at;
        let Some(cluster) = message.cluster else { return false };
        match &message.body {
            Body::RequestVote { last, .. }
                if self.settings.makes(Mistake::VoteAcrossEpochs) && *last >= self.durable.log.last() =>
            {
                out.observations.push(Observation::VoteGranted { to: from, at });
                self.send_for_cluster(from, cluster, at, Body::VoteGranted, out);
                true
            }
            Body::Append { previous, entries, commit, membership, .. }
                if self.takes_across_epochs(at, *previous) && is_contiguous(*previous, entries) =>
            {
                let message = Append { previous: *previous, entries, commit: *commit };
                self.append_new_entries(from, message, out);
                let matched = message.last_index().min(self.durable.log.last().index);
                let body = Body::AppendAccepted { matched, round: NO_ROUND, membership: *membership };
                self.send_for_cluster(from, cluster, at, body, out);
                self.commit_to((*commit).min(matched), Crossing::Told(from), out);
                true
            }
            _ => false,
        }
    }

    fn takes_across_epochs(&self, at: EpochTerm, previous: LogId) -> bool {
        self.settings.makes(Mistake::AppendAcrossEpochs)
            && at.epoch > self.durable.at.epoch
            && self.durable.exchange.is_none()
            && !self.is_leader()
            && self.durable.log.holds(previous)
    }
}
