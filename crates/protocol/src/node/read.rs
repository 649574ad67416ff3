//! Reads that do not go through the log (Ongaro's dissertation, §6.4).
//!
//! A leader can answer a read from its own data if it was still leader when the read arrived, and if its
//! commit index was up to date then. So it must have committed an entry of its term. It notes its commit
//! index, and then waits for answers from a quorum.
//!
//! Each message to a follower contains the number of a *round*, and each answer repeats it. When a quorum has
//! answered a round, the leader can answer all reads that arrived before this round began.
//!
//! With a *lease*, the leader does not need a new round. Followers that receive messages from a leader do not
//! vote for another node until the shortest election timeout has passed. During this time, no other node can
//! become leader. A node has no clock, so it counts heartbeats, and ends its lease one heartbeat early. After
//! a leader has started to transfer its leadership, it has no lease in this term. After a pause, the lease
//! has ended ([`Node::note_pause`]).
//!
//! When a leader has appended the entry that ends its epoch, it does not answer reads. It first needs to know
//! which cluster owns the key.

use alloc::vec::Vec;

use crate::config::Stage;
use crate::io::{ClientReply, ClientResult, Output};
use crate::machine::{Command, Operation};
use crate::mistakes::Mistake;
use crate::node::{Node, PendingRead, Role};
use crate::observation::{Observation, ReadGround};
use crate::rules::{Fact, Rule};
use crate::settings::Reads;
use crate::types::{Index, NodeId};

/// The number of unanswered rounds that a leader remembers. Older rounds could not renew the lease any more.
const ROUNDS_REMEMBERED: usize = 16;

impl Node {
    /// Whether the command is a read that does not need to go through the log.
    pub(super) fn bypasses_log(&self, command: &Command) -> bool {
        let besides = self.settings.extensions.reads != Reads::ThroughLog
            || self.settings.makes(Mistake::ReadFromDeposedLeader);
        besides && matches!(command.operation, Operation::Get { .. })
    }

    /// Handles a read as leader. The epoch must not be ending.
    pub(super) fn on_read(&mut self, command: Command, out: &mut Output) {
        let index = self.has_committed_in_term().then_some(self.volatile.commit);
        if self.may_read_at_once(index, out) {
            return self.answer_read(&command, out);
        }
        let Some(leading) = self.leading() else { return };
        leading.reads.round = leading.reads.round.saturating_add(1);
        let round = leading.reads.round;
        leading.reads.pending.push(PendingRead { command, index, round });
        self.send_to_peers(|_| true, out);
        self.confirm_reads(out);
    }

    /// Only a leader with a lease does not have to ask a quorum first. `index` is that of [`PendingRead`].
    fn may_read_at_once(&self, index: Option<Index>, out: &mut Output) -> bool {
        if self.settings.makes(Mistake::ReadFromDeposedLeader) {
            return true;
        }
        if let Some(index) = index
            && self.has_lease()
        {
            out.observations.push(Observation::LeadershipConfirmed { index, how: ReadGround::Lease });
        }
        self.may_read(self.has_lease(), out)
    }

    /// A leader answers from its own data if it has committed an entry of its term, and is `confirmed` as leader.
    fn may_read(&self, confirmed: bool, out: &mut Output) -> bool {
        let committed = self.has_committed_in_term();
        out.decide(Rule::MayRead, committed && confirmed, || {
            [Fact::Reader { committed_in_term: committed, confirmed_by_quorum: confirmed }]
        })
    }

    /// Begins a new round with each heartbeat. If a quorum answers it, the lease is renewed.
    pub(super) fn begin_lease_round(&mut self) {
        let leases = self.uses_leases();
        let Some(leading) = self.leading() else { return };
        if leases && !leading.reads.lease_given_up {
            leading.reads.round = leading.reads.round.saturating_add(1);
            leading.reads.begun.push((leading.reads.round, leading.beats));
            let surplus = leading.reads.begun.len().saturating_sub(ROUNDS_REMEMBERED);
            leading.reads.begun.drain(..surplus);
        }
    }

    /// Ends the lease. Answers to earlier heartbeats do not renew it.
    pub(super) fn end_lease(&mut self) {
        if let Some(leading) = self.leading() {
            leading.reads.lease = None;
            leading.reads.begun.clear();
        }
    }

    pub(super) const fn uses_leases(&self) -> bool {
        matches!(self.settings.extensions.reads, Reads::Lease)
    }

    /// Whether the leader has a lease, so that no other leader can be elected yet.
    ///
    /// The lease must last until the next heartbeat. It starts with the last round that a quorum has
    /// answered, and lasts for the shortest election timeout.
    #[must_use]
    pub fn has_lease(&self) -> bool {
        let Role::Leader(leading) = &self.volatile.role else { return false };
        let timing = self.settings.timing;
        let within = |beat: u32| {
            let beats = u64::from(leading.beats.saturating_sub(beat)) + 1;
            beats.saturating_mul(timing.heartbeat_us) <= timing.election.min_us
        };
        self.uses_leases() && !leading.reads.lease_given_up && leading.reads.lease.is_some_and(within)
    }

    /// `peer` has answered a message of this round.
    pub(super) fn note_answered_round(&mut self, peer: NodeId, round: u32) {
        let Some(leading) = self.leading() else { return };
        if let Some(progress) = leading.progress.get_mut(&peer) {
            progress.round = progress.round.max(round.min(leading.reads.round));
        }
    }

    /// Finds the latest round that a quorum has answered, and answers the reads that waited for it.
    pub(super) fn confirm_reads(&mut self, out: &mut Output) {
        let Role::Leader(leading) = &self.volatile.role else { return };
        if leading.reads.begun.is_empty() && leading.reads.pending.is_empty() {
            return;
        }
        let own = leading.reads.round;
        let round = |node| match leading.progress.get(&node) {
            _ if node == self.id => u64::from(own),
            Some(progress) => u64::from(progress.round),
            None => 0,
        };
        let reached = self.reached_by_commit_quorum(round).min(u64::from(own)) as u32;
        let Some(leading) = self.leading() else { return };
        if let Some(&(_, beat)) = leading.reads.begun.iter().rev().find(|(round, _)| *round <= reached) {
            leading.reads.lease = Some(beat);
            leading.reads.begun.retain(|(round, _)| *round > reached);
        }
        let ready = leading.reads.pending.extract_if(.., |read| read.round <= reached).collect();
        self.answer_confirmed(ready, reached, out);
    }

    fn answer_confirmed(&mut self, reads: Vec<PendingRead>, round: u32, out: &mut Output) {
        if reads.is_empty() {
            return;
        }
        if !self.may_read(true, out) {
            // It is still leader, but its commit index may be out of date. The reads wait until its no-op
            // entry has committed.
            if let Some(leading) = self.leading() {
                leading.reads.pending.extend(reads);
            }
            return;
        }
        let index = self.volatile.commit;
        out.observations.push(Observation::LeadershipConfirmed { index, how: ReadGround::Round(round) });
        for read in reads {
            self.answer_or_hold(read, out);
        }
    }

    /// Answers the read, unless the epoch has started to end since the read arrived.
    fn answer_or_hold(&mut self, read: PendingRead, out: &mut Output) {
        match self.configuration().stage {
            Stage::SplitLeaving(_) => {
                if let Some(leading) = self.leading() {
                    leading.held.push(read.command);
                }
            }
            Stage::MergeLeaving(_) => {
                let client = read.command.client;
                let seq = read.command.seq;
                self.reply(ClientReply { client, seq, result: ClientResult::Merging }, out);
            }
            _ => self.answer_read(&read.command, out),
        }
    }

    fn answer_read(&self, command: &Command, out: &mut Output) {
        let response = self.volatile.machine.read(command.operation.key());
        let entry = self.durable.log.id(self.volatile.applied).unwrap_or_default();
        self.answer(command, response, entry, out);
    }
}
