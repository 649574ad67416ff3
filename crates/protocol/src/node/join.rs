//! How a node joins or leaves a cluster, and what a spare node does.

use alloc::sync::Arc;

use crate::durable::Left;
use crate::io::{Output, Timer};
use crate::log::Log;
use crate::message::{AppendRefusal, Body, Candidacy, Message, VoteRefusal};
use crate::node::{Node, Role};
use crate::observation::Observation;
use crate::snapshot::Snapshot;
use crate::types::{ClusterId, EpochTerm, LogId, NodeId};

impl Node {
    /// A spare node joins the cluster whose leader sent the snapshot, and becomes a follower.
    ///
    /// It may have been in this cluster before. Then its logical time must not go back, and it must not lose
    /// entries that it may have acknowledged. So it keeps its log if the log contains the snapshot's last
    /// entry. If its term is later than the leader's, the leader will step down.
    pub(super) fn join(&mut self, message: &Message, snapshot: &Arc<Snapshot>, out: &mut Output) {
        let Message { from, at, .. } = *message;
        let last = snapshot.last;
        let back = self.durable.base.as_ref().is_some_and(|base| base.cluster == snapshot.cluster);
        let has_it = self.durable.log.holds(last) || last.index < self.durable.log.base().index;
        let keeps = back && has_it && !self.lacks_merged_data();
        if let (Some(base), false) = (&self.durable.base, back) {
            self.durable.ballots.insert(base.cluster, (self.durable.at, self.durable.voted_for));
        }
        if !back || at > self.durable.at {
            self.durable.at = at;
            self.durable.voted_for = None;
        }
        self.restore_vote(snapshot.cluster);
        self.volatile.role = Role::Follower { leader: Some(from) };
        self.durable.spare = false;
        self.durable.added_after = None;
        self.note_end_of_ancestors(snapshot);
        // If a merge has freed it, it stops offering its snapshot. It still has it, and sends it to whoever asks.
        self.durable.keeping = None;
        out.observations.push(Observation::Joined { cluster: snapshot.cluster, last, from });
        if !keeps {
            self.volatile.commit = 0;
            self.restore(snapshot, Log::after(last));
        }
        self.volatile.pulling = None;
        self.set_election_timer(out);
    }

    /// Restores the vote that the node gave in this cluster while it was not a member. It must not vote twice
    /// in a term.
    pub(super) fn restore_vote(&mut self, cluster: ClusterId) {
        if let Some((time, candidate)) = self.durable.ballots.remove(&cluster)
            && time >= self.durable.at
        {
            self.durable.at = time;
            self.durable.voted_for = candidate;
        }
    }

    /// The entry that removed the node from its present cluster, if it was in this cluster before. If not,
    /// [`LogId::NONE`].
    pub(super) fn removed_by(&self) -> LogId {
        let left = self.durable.base.as_ref().and_then(|base| self.durable.left.get(&base.cluster));
        left.map_or(LogId::NONE, |left| left.by)
    }

    /// Whether the log reaches the entry that removed the node earlier ([`Left::by`]). True if it was never removed.
    pub(super) fn has_log_up_to_removal(&self) -> bool {
        self.durable.log.last() >= self.removed_by()
    }

    /// Whether this spare node still has a log and data of the sender's cluster.
    pub(super) fn can_rejoin(&self, message: &Message) -> bool {
        let back = self.durable.base.as_ref().is_some_and(|base| Some(base.cluster) == message.cluster);
        back && message.at.epoch == self.durable.at.epoch && !self.lacks_merged_data()
    }

    /// A leader of the spare node's last cluster has sent entries. If they add the node again, it becomes a
    /// follower with the log that it still has.
    pub(super) fn rejoin(&mut self, message: &Message, out: &mut Output) {
        self.durable.spare = false;
        self.volatile.role = Role::Follower { leader: None };
        let from = message.from;
        if let Some(cluster) = message.cluster {
            self.restore_vote(cluster);
        }
        self.on_message_of_own_cluster(message, out);
        if self.configuration().includes(self.id) {
            if let Some(cluster) = self.cluster() {
                let last = self.durable.log.last();
                out.observations.push(Observation::Joined { cluster, last, from });
                self.set_election_timer(out); // The message may be old, with no other after it.
            }
        } else if !matches!(self.volatile.role, Role::Spare) {
            self.durable.spare = true;
            self.volatile.role = Role::Spare;
            out.timers.push((Timer::Election, None));
        }
    }

    /// A spare node asks for a snapshot. But a heartbeat after an entry means that the leader takes it for a follower with
    /// this entry, as after a lost disk. Then it names the entry, so that the leader knows that the refusal is new.
    pub(super) fn refuse_append_as_spare(&self, message: &Message, out: &mut Output) {
        let Message { from, cluster, at, ref body, .. } = *message;
        match (cluster, body) {
            (Some(cluster), Body::Append { previous, .. }) if body.is_heartbeat() && previous.index > 0 => {
                let reason = AppendRefusal::Mismatch { at: previous.index, try_after: 0 };
                out.observations.push(Observation::AppendRefused { from, reason });
                self.send_for_cluster(from, cluster, at, Body::AppendRefused { reason }, out);
            }
            _ => self.refuse_append(from, AppendRefusal::NeedsSnapshot, out),
        }
    }

    /// A candidate asks a spare node for its vote. A new configuration counts this node's vote even before it
    /// has joined.
    ///
    /// If the node has never been in this cluster, it has no log to compare with. But it votes only once in
    /// each term.
    pub(super) fn vote_as_spare(&mut self, message: &Message, last: LogId, how: Candidacy, out: &mut Output) {
        let Message { from, cluster: Some(cluster), at, .. } = *message else { return };
        let known = self.durable.base.as_ref().is_some_and(|base| base.cluster == cluster);
        let mut removed = self.knows_removed(from, cluster).filter(|left| last <= left.by);
        if removed.is_none() && known {
            removed = self.has_removed(from, last);
        }
        if let Some(left) = removed {
            return self.say_removed(from, cluster, left, out);
        }
        // A Pre-Vote is about the next term, in which the election would take place.
        let said = at;
        let asks = how == Candidacy::PreVote;
        let at = if asks { EpochTerm::new(at.epoch, at.term.saturating_add(1)) } else { at };
        let own = known.then_some((self.durable.at, self.durable.voted_for));
        let (time, vote) = own.max(self.durable.ballots.get(&cluster).copied()).unwrap_or_default();
        let left = self.durable.left.get(&cluster).map_or(LogId::NONE, |left| left.by);
        let mine = if known { self.durable.log.last().max(left) } else { left };
        let reason = match vote {
            _ if at < time => Some(VoteRefusal::StaleTerm),
            Some(voted_for) if at == time && voted_for != from => {
                Some(VoteRefusal::AlreadyVoted { voted_for })
            }
            _ if last < mine => Some(VoteRefusal::LogBehind { mine, theirs: last }),
            _ => None,
        };
        let body = match reason {
            None if asks => {
                out.observations.push(Observation::PreVoteGranted { to: from });
                Body::PreVoteGranted
            }
            None => {
                self.durable.ballots.insert(cluster, (at, Some(from)));
                out.observations.push(Observation::VoteGranted { to: from, at });
                Body::VoteGranted
            }
            Some(reason) => {
                out.observations.push(Observation::VoteRefused { to: from, reason });
                if matches!(reason, VoteRefusal::LogBehind { .. }) {
                    // A lagging candidate may have been removed without knowing which nodes to ask about it.
                    self.refer_to_remaining_members(from, cluster, out);
                }
                Body::VoteRefused { reason }
            }
        };
        let answered_at = if matches!(body, Body::PreVoteGranted) { said } else { time.max(said) };
        self.send_for_cluster(from, cluster, answered_at, body, out);
    }

    /// How the node left `cluster`. `None` if it is in this cluster now, or knows that the cluster has ended.
    fn has_left(&self, cluster: ClusterId) -> Option<&Left> {
        let over = self.durable.passed.contains_key(&cluster);
        if over || self.cluster() == Some(cluster) {
            return None;
        }
        self.durable.left.get(&cluster)
    }

    /// The committed entry that removed `node` from `cluster`, if this node knows it. This node is in that
    /// cluster, or has left it.
    pub(super) fn knows_removed(&self, node: NodeId, cluster: ClusterId) -> Option<Left> {
        if self.cluster() == Some(cluster) {
            return self.has_removed(node, LogId::NONE);
        }
        self.has_left(cluster).filter(|left| !left.members.contains(node)).cloned()
    }

    /// A spare node keeps the log of its last cluster. The last configuration in it may exclude the node,
    /// without the node knowing whether it has committed. Even so, the members of this configuration are the
    /// best ones to ask.
    fn left_out_by_log(&self, cluster: ClusterId) -> Option<Left> {
        self.durable.base.as_ref().filter(|base| base.cluster == cluster)?;
        let (index, config) = self.volatile.configs.last()?;
        let by = self.durable.log.id(*index)?;
        let left_out = self.durable.spare && !config.includes(self.id);
        left_out.then(|| Left { by, members: config.everyone() })
    }

    pub(super) fn say_removed(&self, to: NodeId, cluster: ClusterId, left: Left, out: &mut Output) {
        let later = self.left_out_by_log(cluster).filter(|later| later.by > left.by);
        self.send_for_cluster(to, cluster, self.durable.at, Body::Removed(left), out);
        // The other node may know of this removal, and may have returned to the cluster after it.
        if let Some(later) = later {
            self.send_for_cluster(to, cluster, self.durable.at, Body::AskThese(later), out);
        }
    }

    /// Names the members that stayed in a cluster that this node has left. Returns whether it knows them.
    pub(super) fn refer_to_remaining_members(
        &self,
        to: NodeId,
        cluster: ClusterId,
        out: &mut Output,
    ) -> bool {
        let Some(left) = self.has_left(cluster).cloned() else { return false };
        let latest = self.left_out_by_log(cluster).filter(|later| later.by > left.by).unwrap_or(left);
        self.send_for_cluster(to, cluster, self.durable.at, Body::AskThese(latest), out);
        true
    }

    /// A node that has left `cluster` names the members that stayed, and this node asks them.
    ///
    /// If it is this node's own cluster, it asks whether it is still a member. If it is a cluster of its
    /// merge, it repeats its question about the merge.
    ///
    /// Until its timer runs out, the node follows only an answer with a later entry than the ones before. So
    /// two nodes that have left and name each other cannot keep it busy for ever. The node that left last
    /// knows best, and its answer is always followed.
    pub(super) fn on_ask_these(&mut self, cluster: Option<ClusterId>, left: Left, out: &mut Output) {
        let Some(cluster) = cluster else { return };
        let by = left.by;
        let news = by > self.volatile.referred_by;
        let asked = if self.cluster() != Some(cluster) {
            let asked = news && self.ask_these_for_outcome(cluster, &left.members, out);
            self.ask_these_to_prepare(cluster, left, out);
            asked
        } else if news && !self.is_leader() {
            self.ask_all_for_log(&left.members, out);
            true
        } else {
            return self.on_pull_unknown(cluster, out);
        };
        if asked {
            self.volatile.referred_by = by;
        }
    }

    /// Answers a message from a cluster that the node does not belong to, in the name of that cluster.
    pub(super) fn send_for_cluster(
        &self,
        to: NodeId,
        cluster: ClusterId,
        at: EpochTerm,
        body: Body,
        out: &mut Output,
    ) {
        out.messages.push(Message { from: self.id, to, cluster: Some(cluster), at, body });
    }

    /// Whether the epoch of the sender's cluster has ended for this node. If so, it refuses the sender's
    /// request and says so.
    pub(super) fn answers_for_ended_epoch(&self, message: &Message, out: &mut Output) -> bool {
        let Some(passed) = message.cluster.and_then(|cluster| self.durable.passed.get(&cluster)) else {
            return false;
        };
        let body = match message.body {
            Body::RequestVote { .. } => Body::VoteRefused { reason: VoteRefusal::LowerEpoch },
            Body::Append { .. } | Body::InstallSnapshot { .. } => {
                Body::AppendRefused { reason: AppendRefusal::LowerEpoch }
            }
            _ => return true,
        };
        let at = EpochTerm::new(passed.snapshot.epoch + 1, 0);
        self.send_for_cluster(message.from, passed.snapshot.cluster, at, body, out);
        true
    }

    /// Answers a node of a cluster that this node has left for another one. A candidate learns which members
    /// stayed. A leader learns that it can stop sending entries.
    pub(super) fn answers_for_left_cluster(&self, message: &Message, out: &mut Output) -> bool {
        let Some(cluster) = message.cluster else { return false };
        match message.body {
            Body::RequestVote { .. } => self.refer_to_remaining_members(message.from, cluster, out),
            Body::Append { .. } if self.has_left(cluster).is_some() => {
                let body = Body::AppendRefused { reason: AppendRefusal::NeedsSnapshot };
                self.send_for_cluster(message.from, cluster, self.durable.at, body, out);
                true
            }
            _ => false,
        }
    }

    /// The node no longer belongs to a cluster. Its cluster has removed it, or has ended.
    pub(super) fn become_spare(&mut self, left: Option<Left>, out: &mut Output) {
        if let (Some(cluster), Some(left)) = (self.cluster(), left) {
            let known = self.durable.left.or_insert_with(cluster, || left.clone());
            if left.by > known.by {
                *known = left; // Keep the latest removal, even if an older report arrives late.
            }
        }
        self.durable.spare = true;
        self.durable.exchange = None;
        self.volatile.role = Role::Spare;
        self.volatile.pulling = None;
        for timer in [Timer::Election, Timer::Heartbeat, Timer::Pull, Timer::Merge] {
            out.timers.push((timer, None));
        }
        out.observations
            .push(Observation::BecameSpare { left: self.durable.base.as_ref().map(|base| base.cluster) });
    }
}
