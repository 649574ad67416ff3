//! Requests from clients and administrators: the leader accepts them, or says why not.

use crate::config::Stage;
use crate::io::{AdminRequest, ClientReply, ClientResult, Output};
use crate::log::Payload;
use crate::machine::{Command, Response};
use crate::node::Node;
use crate::node::election::TimerEvent;
use crate::observation::Observation;
use crate::types::{ClusterId, LogId, NodeSet};

impl Node {
    /// The leader appends the command of a client to its log. It responds when it has applied the entry.
    pub(super) fn on_client(&mut self, command: Command, out: &mut Output) {
        let client = command.client;
        let seq = command.seq;
        let config = self.configuration();
        let refusal = if !self.is_leader() {
            self.restart_election_timer(TimerEvent::ClientRequest, out);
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
                out.observations.push(Observation::RequestAccepted { request, id: self.next_id() });
                self.propose(Payload::Config(entry), out);
                self.leave_joint_early(out);
            }
            Err(reason) => out.observations.push(Observation::RequestRefused { request, reason }),
        }
    }
}
