//! Decides which function handles an input.
//!
//! For most inputs, this depends only on their kind. For Raft's own messages, it also depends on the sender's
//! epoch and cluster (ReCraft §III–V):
//! - Same epoch, another cluster: the node ignores the message.
//! - Earlier epoch: the node refuses the request and sends its own epoch, so the sender learns that it is
//!   lagging. If the message is only an answer, the node sends a `NotifyCommit` for the epoch boundary.
//! - Later epoch: the node never votes and never accepts entries. It pulls the entries that it needs. It
//!   enters an epoch only by committing the entry that ends its own. Then it handles the request again (`early`).
//!
//! Pulls and messages about a merge name their cluster themselves, so these rules do not apply to them.

use crate::durable::Left;
use crate::edition::Correction;
use crate::io::{Input, Output, Timer};
use crate::message::{AppendRefusal, Body, Message, VoteRefusal};
use crate::mistakes::{AnyMistake, Mistake};
use crate::node::append::Echo;
use crate::node::election::TimerEvent;
use crate::node::{Node, Role};
use crate::observation::{Observation, StepDown};
use crate::rules::Append;
use crate::types::{Index, LogId, NodeId, NodeSet};

impl Node {
    /// Handles one input. The durable state must be on disk before the messages in `out` are sent.
    pub fn handle(&mut self, input: Input, out: &mut Output) {
        match input {
            Input::Message(message) => self.receive(&message, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Client(command) => self.on_client(command, out),
            Input::Admin(request) => self.on_admin(request, out),
            Input::Compact(up_to) => self.compact(up_to.unwrap_or(Index::MAX), out),
        }
    }

    /// Handles a message like [`Node::handle`], but the caller keeps it.
    pub fn receive(&mut self, message: &Message, out: &mut Output) {
        if message.to != self.id || message.from == self.id || !message.could_be() {
            return;
        }
        if self.lacks(Correction::FollowerStates) {
            return self.earlier_receive(message, out);
        }
        let epoch = self.durable.at.epoch;
        let pulling = self.volatile.pulling;
        self.keep_if_early_for_merge(message);
        self.on_message(message, out);
        if self.durable.at.epoch > epoch {
            self.pull_again_if_behind(message, pulling, out);
        }
        self.handle_early_merge_messages(out);
        self.handle_early_request(out);
        self.name_next_leader(out);
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Output) {
        if self.lacks(Correction::FollowerStates) {
            self.earlier_before_timer(timer);
        }
        if matches!(timer, Timer::Election | Timer::Pull | Timer::Merge) {
            self.volatile.referred_by = LogId::NONE; // A new round of questions begins.
        }
        match timer {
            Timer::Election => self.on_election_timeout(out),
            Timer::Heartbeat => self.on_heartbeat_due(out),
            Timer::Pull => self.on_pull_due(out),
            Timer::Merge => self.on_merge_due(out),
            Timer::LeaderAlive => self.volatile.hears_leader = false,
        }
        // The only member of a cluster becomes its leader without any message.
        self.name_next_leader(out);
    }

    pub(super) fn on_message(&mut self, message: &Message, out: &mut Output) {
        let from = message.from;
        match message.body {
            Body::NotifyCommit { .. } => self.on_notify_commit(message, out),
            Body::PullLog { cluster, from: first, has_state } => {
                self.on_pull_log(from, cluster, first, has_state, out);
            }
            Body::PulledLog { cluster, ref entries } => self.on_pulled_log(from, cluster, entries, out),
            Body::PulledSnapshot { ref snapshot } => self.on_pulled_snapshot(message, snapshot, out),
            Body::PullUnknown { cluster } => self.on_pull_unknown(cluster, out),
            Body::Removed(ref left) => self.on_removed(message.cluster, left.clone(), out),
            Body::Prepare2PC { cluster, ref plan } => self.on_prepare(from, cluster, plan, out),
            Body::MergeVote { txid, cluster, ref vote } => {
                self.on_merge_vote(from, txid, cluster, vote.clone(), out);
            }
            Body::Commit2PC { txid, ref outcome } => self.on_outcome(from, txid, outcome, out),
            Body::Commit2PCAck { txid, cluster } => self.on_outcome_acknowledged(from, txid, cluster, out),
            Body::MergeRedirect { txid, cluster, leader } => {
                self.on_merge_redirect(from, message.at, txid, cluster, leader, out);
            }
            Body::QueryOutcome { txid, coordinator } => {
                self.on_query_outcome(from, txid, coordinator, out);
            }
            Body::PullSnapshot { part, ref decision } => self.on_pull_part(from, part, decision, out),
            Body::PartSnapshot { txid, ref snapshot } => self.on_part(txid, snapshot.clone(), out),
            Body::HoldsEveryPart { txid } => self.on_holds_every_part(from, txid, out),
            Body::AskThese(ref left) => self.on_ask_these(message.cluster, left.clone(), out),
            Body::AskPassed { cluster, until } => self.on_ask_passed(from, cluster, until, out),
            Body::HavePassed { cluster } => self.on_have_passed(from, cluster, out),
            Body::ReleaseBoundary { cluster } => self.on_release_boundary(cluster, out),
            Body::AppendRefused { reason: AppendRefusal::NeedsSnapshot } => self.on_needs_snapshot(from, out),
            _ => self.on_raft_message(message, out),
        }
    }

    /// Handles Raft's own messages: RequestVote, AppendEntries, InstallSnapshot and their answers.
    fn on_raft_message(&mut self, message: &Message, out: &mut Output) {
        if matches!(self.volatile.role, Role::Spare) {
            self.on_message_as_spare(message, out);
        } else if message.cluster != self.cluster()
            && message.at.epoch >= self.durable.at.epoch
            && (self.answers_for_ended_epoch(message, out) || self.answers_for_left_cluster(message, out))
        {
            // The sender is still in a cluster that this node has left, and whose epoch is not earlier than
            // its own. The node was removed from that cluster, or from a merge, and then added to another
            // cluster.
        } else if message.at.epoch != self.durable.at.epoch && self.answers_across_epochs(message, out) {
            // This was a deliberate mistake.
        } else if message.at.epoch > self.durable.at.epoch {
            self.on_message_of_later_epoch(message, out);
        } else if message.at.epoch < self.durable.at.epoch {
            self.on_message_of_earlier_epoch(message, out);
        } else if message.cluster == self.cluster() {
            self.on_message_of_own_cluster(message, out);
        }
    }

    /// Plain Raft: first the rules about terms, which are the same for all messages, and then the handler.
    pub(super) fn on_message_of_own_cluster(&mut self, message: &Message, out: &mut Output) {
        if self.turns_away_removed_node(message, out) {
            return;
        }
        if matches!(message.body, Body::RequestVote { how, .. } if self.sticks_to_leader(how)) {
            return self.refuse_vote(message.from, VoteRefusal::LeaderAlive { leader: self.leader() }, out);
        }
        self.raise_term(message.at, message.from, out);
        if message.at < self.durable.at && !self.settings.mistakes.has(AnyMistake::AcceptLowerTerm) {
            return self.refuse(message, VoteRefusal::StaleTerm, AppendRefusal::StaleTerm, out);
        }
        let from = message.from;
        match message.body {
            Body::RequestVote { last, how } => self.on_request_vote(from, last, how, out),
            Body::PreVoteGranted => self.on_pre_vote_granted(from, out),
            Body::TimeoutNow => self.on_timeout_now(from, out),
            Body::VoteGranted => self.on_vote_granted(from, out),
            Body::VoteRefused { .. } => self.on_vote_refused(from),
            Body::Append { previous, ref entries, commit, round, membership } => {
                self.keep_if_early(message);
                self.on_append(from, Append { previous, entries, commit }, Echo { round, membership }, out);
            }
            Body::AppendAccepted { matched, round, membership } => {
                self.on_append_accepted(from, matched, Echo { round, membership }, out);
            }
            Body::AppendRefused { reason } => self.on_append_refused(from, reason, out),
            Body::InstallSnapshot { .. } => self.on_install_snapshot(message, out),
            Body::ChunkAccepted { last, next } => self.on_chunk_accepted(from, last, next, out),
            Body::SnapshotTaken { last } => self.on_snapshot_taken(from, last.index, out),
            _ => {}
        }
    }

    /// A node that missed its own removal starts elections. Its term must not disturb the cluster, so it is told
    /// of its removal instead. Returns whether the message was from such a node.
    pub(super) fn turns_away_removed_node(&mut self, message: &Message, out: &mut Output) -> bool {
        let from = message.from;
        if let Body::RequestVote { last, .. } = message.body {
            let Some(left) = self.has_removed(from, last) else { return false };
            let reason = VoteRefusal::Removed { by: left.by };
            out.observations.push(Observation::VoteRefused { to: from, reason });
            self.send(from, Body::Removed(left), out);
            return true;
        }
        // A former leader can get a late answer, too. It would pass the term on to the present leader.
        let would_depose = message.at > self.durable.at;
        let is_refusal = matches!(message.body, Body::AppendRefused { .. });
        if !would_depose || !is_refusal || self.makes(Mistake::FollowRemovedNode) {
            return false;
        }
        let Some(left) = self.has_removed(from, LogId::NONE) else { return false };
        self.stop_tracking(from);
        self.send(from, Body::Removed(left), out);
        true
    }

    /// Refuses a request of a candidate or a leader. Other messages do not get an answer.
    fn refuse(&self, message: &Message, vote: VoteRefusal, append: AppendRefusal, out: &mut Output) {
        match message.body {
            Body::RequestVote { .. } => self.refuse_vote(message.from, vote, out),
            Body::Append { .. } | Body::InstallSnapshot { .. } => {
                self.restart_election_timer(TimerEvent::HeardFromOldLeader, out);
                self.refuse_append(message.from, append, out);
            }
            _ => {}
        }
    }

    fn on_message_of_later_epoch(&mut self, message: &Message, out: &mut Output) {
        let mine = self.durable.at.epoch;
        match &message.body {
            Body::AppendRefused { .. } if !self.configuration().includes(message.from) => {
                return self.stop_tracking(message.from); // It has left, and is already in another cluster.
            }
            Body::AppendRefused { reason: AppendRefusal::LowerEpoch } => {
                self.step_down_unless_follower(
                    StepDown::LaterEpochSeen { from: message.from, at: message.at },
                    out,
                );
            }
            _ => {
                let vote = VoteRefusal::HigherEpoch { mine };
                let append = AppendRefusal::HigherEpoch { mine };
                self.refuse(message, vote, append, out);
                self.keep_if_early(message);
            }
        }
        self.start_pull(message.from, message.at, out);
    }

    fn on_message_of_earlier_epoch(&mut self, message: &Message, out: &mut Output) {
        match &message.body {
            Body::RequestVote { .. } | Body::Append { .. } | Body::InstallSnapshot { .. } => {
                self.refuse(message, VoteRefusal::LowerEpoch, AppendRefusal::LowerEpoch, out);
            }
            Body::AppendRefused { .. } if !self.configuration().includes(message.from) => {
                self.stop_tracking(message.from); // It has left, and is already in another cluster.
                self.notify_of_boundary(message.from, message.cluster, out);
            }
            _ => self.notify_of_boundary(message.from, message.cluster, out),
        }
    }

    fn on_message_as_spare(&mut self, message: &Message, out: &mut Output) {
        if self.answers_for_ended_epoch(message, out) {
            return;
        }
        if let Body::RequestVote { last, how } = message.body {
            return self.vote_as_spare(message, last, how, out);
        }
        match message.body {
            Body::Append { .. } if self.can_rejoin(message) => self.rejoin(message, out),
            Body::Append { .. } => self.refuse_append_as_spare(message, out),
            Body::InstallSnapshot { .. } => self.join_by_chunk(message, out),
            _ => {}
        }
    }

    /// Whether the committed configuration excludes `node`. If so, returns the last entry that is known to be
    /// committed, and the members that stayed.
    ///
    /// `last` is the last entry in the node's log. If it is newer, the log may contain a later configuration
    /// that adds the node again.
    pub(super) fn has_removed(&self, node: NodeId, last: LogId) -> Option<Left> {
        let commit = self.volatile.certainly_committed();
        let committed = &self.volatile.configuration_at(commit).1;
        let by = self.durable.log.id(commit)?;
        let out = self.volatile.leaves_out_since(commit, node);
        (out && (last <= by || self.durable.log.holds(last)))
            .then(|| Left { by, members: committed.everyone() })
    }

    pub(super) fn send(&self, to: NodeId, body: Body, out: &mut Output) {
        if to != self.id {
            let from = self.id;
            let cluster = self.cluster();
            let at = self.durable.at;
            out.messages.push(Message { from, to, cluster, at, body });
        }
    }

    pub(super) fn send_to_all(&self, nodes: &NodeSet, body: &Body, out: &mut Output) {
        nodes.iter().for_each(|node| self.send(node, body.clone(), out));
    }
}
