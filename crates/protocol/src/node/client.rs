//! Requests from clients and administrators: the leader accepts them, or says why not.

use crate::config::Stage;
use crate::io::{AdminRequest, ClientReply, ClientResult, Output, Refusal};
use crate::log::Payload;
use crate::machine::{Command, Response};
use crate::mistakes::Mistake;
use crate::node::{Node, Role};
use crate::observation::Observation;
use crate::rules::{Fact, Rule};
use crate::types::{ClusterId, LogId, NodeSet};

impl Node {
    pub(super) fn on_client(&mut self, command: Command, out: &mut Output) {
        let (client, seq) = (command.client, command.seq);
        let config = self.configuration();
        let refusal = if !self.is_leader() {
            self.restart_election_timer(false, "client request", out);
            Some(ClientResult::NotLeader { leader: self.leader() })
        } else if !config.ranges.contains(command.operation.key()) {
            Some(ClientResult::WrongShard { owner: self.owner_of(command.operation.key()) })
        } else if matches!(config.stage, Stage::MergeLeaving(_)) {
            Some(ClientResult::Merging)
        } else {
            None
        };
        if let Some(result) = refusal {
            return self.reply(ClientReply { client, seq, result }, out);
        }
        let splits = matches!(config.stage, Stage::SplitLeaving(_));
        let needs_log = !self.bypasses_log(&command);
        let next = self.durable.log.last().index + 1;
        let Some(leading) = self.leading() else { return };
        if splits || leading.transfer.is_some() {
            // The command waits until the split has ended, or until the transfer of leadership has ended.
            leading.held.push(command);
        } else if needs_log {
            leading.waiting.insert(next, (client, seq));
            self.propose(Payload::Command(command), out);
        } else {
            self.on_read(command, out);
        }
    }

    /// Sends the response of the store to the client. `entry` is the last entry that the store has applied.
    pub(super) fn answer(&self, command: &Command, response: Response, entry: LogId, out: &mut Output) {
        let result = match response {
            Response::WrongShard => {
                ClientResult::WrongShard { owner: self.owner_of(command.operation.key()) }
            }
            response => ClientResult::Applied { response, entry },
        };
        self.reply(ClientReply { client: command.client, seq: command.seq, result }, out);
    }

    pub(super) fn reply(&self, reply: ClientReply, out: &mut Output) {
        out.observe(|| Observation::ClientAnswered(reply.clone()));
        out.replies.push(reply);
    }

    /// The cluster from the same split that owns `key`, with its members.
    pub(super) fn owner_of(&self, key: &str) -> Option<(ClusterId, NodeSet)> {
        let base = self.durable.base.as_ref()?;
        let sibling = base.siblings.iter().find(|sibling| sibling.ranges.contains(key))?;
        Some((sibling.cluster, sibling.members.clone()))
    }

    pub(super) fn on_admin(&mut self, request: AdminRequest, out: &mut Output) {
        let first_entry = match &request {
            AdminRequest::ChangeMembers { add, remove } => self.plan_membership_change(add, remove, out),
            AdminRequest::Split { subs } => self.plan_split(subs, out),
            AdminRequest::Merge { txid, into, others, members } => {
                self.plan_merge(*txid, *into, others, members.as_ref(), out)
            }
            AdminRequest::CancelMerge { txid } => self.plan_cancel(*txid, out),
            AdminRequest::ChangeLearners { add, remove } => self.plan_learners(add, remove, out),
            AdminRequest::TransferLeadership { to } => match self.may_transfer(*to) {
                Ok(()) => return self.begin_transfer(*to, request, out), // This does not need an entry.
                Err(reason) => Err(reason),
            },
        };
        match first_entry {
            Ok(entry) => {
                // This observation comes first, because the entry can cause others.
                let id = LogId { at: self.durable.at, index: self.durable.log.last().index + 1 };
                out.observations.push(Observation::RequestAccepted { request, id });
                self.propose(Payload::Config(entry), out);
                if let Stage::SplitEntering(plan) = &self.configuration().stage
                    && self.settings.makes(Mistake::LeaveJointEarly)
                {
                    self.append_split_new(&plan.clone(), out);
                }
            }
            Err(reason) => out.observations.push(Observation::RequestRefused { request, reason }),
        }
    }

    /// Checks that this node is the leader, and that the preconditions P1 and P3 of each reconfiguration are
    /// met (ReCraft §III). Each kind of reconfiguration checks P2' itself: old and new quorums must overlap.
    pub(super) fn may_reconfigure(&self, out: &mut Output) -> Result<(), Refusal> {
        let Role::Leader(leading) = &self.volatile.role else {
            return Err(Refusal::NotLeader { leader: self.leader() });
        };
        if let Some(transfer) = leading.transfer {
            return Err(Refusal::TransferInProgress { to: transfer.to });
        }
        let (index, config) = &self.volatile.configs[self.volatile.configs.len() - 1];
        let may = self.has_committed_in_term() || self.settings.makes(Mistake::ChangeBeforeCommitInTerm);
        let in_term = if may { Ok(()) } else { Err(Refusal::NothingCommittedInTerm) };
        let uncommitted = Err(Refusal::UncommittedConfiguration { index: *index });
        let verdict = match &config.stage {
            Stage::MergePrepared(_) if self.settings.makes(Mistake::TwoMergesAtOnce) => return in_term,
            Stage::MergePrepared(plan) => return Err(Refusal::MergeInProgress { txid: plan.txid }),
            Stage::MergeLeaving(decision) => return Err(Refusal::MergeInProgress { txid: decision.txid }),
            Stage::Stable | Stage::Changing { .. } if *index > self.volatile.commit => uncommitted,
            _ if *index > self.volatile.commit => return uncommitted,
            Stage::Stable => in_term,
            _ => return Err(Refusal::ReconfigurationInProgress),
        };
        let may = out.decide(Rule::MayReconfigure, verdict.is_ok(), || [Fact::Me(self.me())]);
        if may { Ok(()) } else { verdict.and(Err(Refusal::ChangedRule)) }
    }
}
