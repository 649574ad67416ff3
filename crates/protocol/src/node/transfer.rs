//! Transfer of leadership (Ongaro's dissertation, §3.10), and CheckQuorum (§6.2).
//!
//! The leader stops accepting commands. It sends the chosen member all missing entries, and then tells it to
//! start an election. If there is no new leader after an election timeout, the old leader continues and
//! accepts the commands that had to wait.

use crate::io::{AdminRequest, Output, Refusal};
use crate::message::{Body, Candidacy};
use crate::node::{Node, Role, Transfer};
use crate::observation::{Observation, TransferFailure};
use crate::types::NodeId;

impl Node {
    pub(super) fn may_transfer(&self, to: NodeId) -> Result<(), Refusal> {
        if !self.settings.extensions.transfer {
            return Err(Refusal::SwitchedOff);
        }
        let Role::Leader(leading) = &self.volatile.role else {
            return Err(Refusal::NotLeader { leader: self.leader() });
        };
        if let Some(transfer) = leading.transfer {
            return Err(Refusal::TransferInProgress { to: transfer.to });
        }
        if to == self.id {
            return Err(Refusal::NoChange);
        }
        if !self.configuration().members.contains(to) {
            return Err(Refusal::NotMember(to));
        }
        if self.configuration().is_leaving() {
            return Err(Refusal::ReconfigurationInProgress);
        }
        Ok(())
    }

    pub(super) fn begin_transfer(&mut self, to: NodeId, request: AdminRequest, out: &mut Output) {
        let beats_left = self.beats_in_an_election_timeout().saturating_add(1);
        if let Some(leading) = self.leading() {
            leading.transfer = Some(Transfer { to, beats_left, told: false });
        }
        let id = self.durable.log.last();
        out.observations.push(Observation::RequestAccepted { request, id });
        self.send_timeout_now_if_ready(to, out);
        if self.leading().and_then(|leading| leading.transfer).is_some_and(|transfer| !transfer.told) {
            self.send_append(to, out);
        }
    }

    pub(super) fn beats_in_an_election_timeout(&self) -> u32 {
        let timing = self.settings.timing;
        u32::try_from(timing.election.max_us.div_ceil(timing.heartbeat_us.max(1))).unwrap_or(u32::MAX)
    }

    /// When the chosen member has all entries, tells it to start an election.
    pub(super) fn send_timeout_now_if_ready(&mut self, peer: NodeId, out: &mut Output) {
        let last = self.durable.log.last().index;
        let Some(leading) = self.leading() else { return };
        let ready = leading.progress.get(&peer).is_some_and(|progress| progress.matched == last);
        let Some(transfer) =
            leading.transfer.as_mut().filter(|transfer| transfer.to == peer && !transfer.told && ready)
        else {
            return;
        };
        transfer.told = true;
        leading.reads.lease = None;
        leading.reads.lease_given_up = true;
        out.observations.push(Observation::HandedOver { to: peer });
        self.send(peer, Body::TimeoutNow, out);
    }

    /// Counts a heartbeat during a transfer, and stops the transfer if it takes too long.
    pub(super) fn give_up_late_transfer(&mut self, out: &mut Output) {
        let Some(leading) = self.leading() else { return };
        let Some(transfer) = &mut leading.transfer else { return };
        transfer.beats_left = transfer.beats_left.saturating_sub(1);
        if transfer.beats_left == 0 {
            self.give_up_transfer(TransferFailure::TimedOut, out);
        }
    }

    /// Stops the transfer if the configuration has changed and the chosen member is no longer a member.
    pub(super) fn give_up_transfer_to_non_member(&mut self, out: &mut Output) {
        let Role::Leader(leading) = &self.volatile.role else { return };
        if leading.transfer.is_some_and(|transfer| !self.configuration().members.contains(transfer.to)) {
            self.give_up_transfer(TransferFailure::NotMember, out);
        }
    }

    fn give_up_transfer(&mut self, why: TransferFailure, out: &mut Output) {
        let Some(leading) = self.leading() else { return };
        let Some(Transfer { to, .. }) = leading.transfer.take() else { return };
        let held = core::mem::take(&mut leading.held);
        out.observations.push(Observation::TransferGivenUp { to, why });
        for command in held {
            self.on_client(command, out);
        }
    }

    /// The leader transfers its leadership to this node, which starts an election immediately.
    pub(super) fn on_timeout_now(&mut self, from: NodeId, out: &mut Output) {
        let follows = matches!(self.volatile.role, Role::Follower { leader } if leader == Some(from));
        let may = self.configuration().members.contains(self.id)
            && self.durable.exchange.is_none()
            && self.has_log_up_to_removal();
        if follows && may {
            self.set_election_timer(out);
            self.start_election(Candidacy::HandedOver, out);
        }
    }

    /// CheckQuorum: whether no quorum has answered for an election timeout.
    pub(super) fn has_lost_its_quorum(&self) -> bool {
        if !self.settings.extensions.check_quorum {
            return false;
        }
        // An answer can take until the next heartbeat.
        let limit = self.beats_in_an_election_timeout().max(2);
        let quorum = self.commit_quorum();
        let answers = |&node: &NodeId| {
            node == self.id || self.progress(node).is_some_and(|progress| progress.silent_beats < limit)
        };
        !quorum.is_met_by(&quorum.voters().iter().filter(answers).collect())
    }
}
