//! Claims about one entry: which nodes have it, and what its commit needs.

use std::sync::Arc;

use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::rules::Rule;
use recraft_protocol::types::{ClientId, Index, LogId, NodeSet};
use recraft_sim::client::{FIRST_LOAD_CLIENT, Outstanding};
use recraft_sim::steps::Answer;

use crate::claims::{Claim, Note, Spread};

use super::Cluster;
use super::shortfall::need_to_commit;

/// How far back the first entry of a repeated request is searched.
const ENTRIES_SEARCHED: usize = 256;

impl<'a> Cluster<'a> {
    /// The requests of the user's clients for the keys of this cluster that have no response yet.
    pub(super) fn requests(&self) -> impl Iterator<Item = (ClientId, &'a Outstanding)> {
        let record = self.world.lineage().get(self.id);
        let clients = self.world.clients().filter(|client| client.client < FIRST_LOAD_CLIENT);
        let open = clients.filter_map(|client| Some((client.client, client.outstanding.as_ref()?)));
        open.filter(move |(_, request)| {
            record.is_some_and(|record| record.ranges.contains(request.operation.key()))
        })
    }

    /// The latest entry of the user's clients in the leader's log that is not committed.
    pub(super) fn open_entry<'n>(&self, leader: &'n Node) -> Option<&'n Arc<Entry>> {
        // A leader that a recovery has excluded can have committed more than its cluster has kept.
        let committed = self.world.committed_up_to(self.id).max(leader.commit());
        let open = leader.log().slice(committed + 1, leader.log().last().index);
        open.rev().find(
            |entry| matches!(&entry.payload, Payload::Command(command) if command.client < FIRST_LOAD_CLIENT),
        )
    }

    /// What has become of the user's request while the cluster has no quorum.
    pub(super) fn waiting_write(&self) -> Option<Claim> {
        if let Some(leader) = self.leader
            && let Some(entry) = self.open_entry(leader)
            && !is_repetition(leader, entry)
        {
            return Some(Claim::Uncommitted { leader: leader.id(), entry: entry.clone() });
        }
        let (_, request) = self.requests().next()?;
        Some(Claim::Unanswered { operation: request.operation.clone() })
    }

    pub(super) fn changes_commit_rule(&self) -> bool {
        self.world.changes_commit_quorum() || self.world.changes_any(&[Rule::Commits])
    }

    /// What the leader needs until its commit index reaches `index` and its own term.
    pub(super) fn to_commit(&self, leader: &Node, index: Index) -> Vec<Claim> {
        if self.changes_commit_rule() {
            return vec![Claim::Note(Note::ChangedCommitRule)];
        }
        let log = leader.log();
        let mut claims = Vec::new();
        let counts_any_term = self.world.settings().makes(Mistake::CommitOldTermByCounting);
        if let Some(entry) = log.get(index)
            && entry.id.at < leader.at()
            && index > self.world.committed_up_to(self.id)
            && !counts_any_term
        {
            claims.push(Claim::OldTerm { leader: leader.id(), entry: entry.clone(), at: leader.at() });
        }
        let mut open = log.slice(index.max(leader.commit() + 1), log.last().index);
        if let Some(entry) = open.find(|entry| counts_any_term || entry.id.at == leader.at()) {
            let need = need_to_commit(leader);
            let confirmed = confirmed(leader, entry.id.index);
            let more = need.quorum.missing(&confirmed);
            claims.push(Claim::Confirmations {
                leader: leader.id(),
                entry: entry.clone(),
                need,
                confirmed,
                more,
            });
        } else if log.last().at < leader.at() {
            claims.push(Claim::NoOwnEntry { leader: leader.id() });
        }
        claims
    }

    pub(super) fn copies(&self, entry: LogId) -> Claim {
        let holders =
            self.among(&self.members, |node| node.cluster() == Some(self.id) && node.log().holds(entry));
        Claim::Copies { entry, holders, members: self.members.len() }
    }

    pub(super) fn answered(&self, leader: &Node, answer: &Answer) -> Claim {
        let entry = answer.entry;
        let members = self.members.len();
        let holders = self.among(&self.members, |node| {
            node.cluster() == Some(self.id)
                && (node.log().holds(entry) || entry.index < node.log().base().index)
        });
        let applied = self.among(&holders, |node| self.is_up(node.id()) && node.applied() >= entry.index);
        let spread = match self.world.retried(leader.log(), entry) {
            Some(attempt) => Spread::Retried(attempt),
            None if members > 1 && applied.len() == members => Spread::AppliedByAll { members },
            None => Spread::Stored { holders: holders.len(), members },
        };
        Claim::Answered { answer: answer.clone(), spread }
    }
}

/// Whether the leader has an earlier entry with the same request, in its log or in its data.
pub(super) fn is_repetition(leader: &Node, entry: &Entry) -> bool {
    let Payload::Command(command) = &entry.payload else { return false };
    let mut recent = leader.log().slice(1, entry.id.index - 1).rev().take(ENTRIES_SEARCHED);
    recent.any(|earlier| earlier.payload == entry.payload)
        || leader.machine().sessions.get(&command.client).is_some_and(|session| session.seq >= command.seq)
}

/// The voters that have the entry at `index`, as far as the leader knows.
pub(super) fn confirmed(leader: &Node, index: Index) -> NodeSet {
    let Role::Leader(leading) = leader.role() else { return NodeSet::new() };
    let others =
        leading.progress.iter().filter(|(_, progress)| progress.matched >= index).map(|(&node, _)| node);
    others.chain([leader.id()]).collect::<NodeSet>().intersection(&leader.commit_quorum().voters())
}
