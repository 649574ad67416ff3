//! The account of something that has just happened in a cluster.

use recraft_protocol::config::ConfigEntry;
use recraft_protocol::node::Role;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::steps::{News, Phase, Reconfiguration};

use crate::claims::{Claim, Note, Topic};

use super::shortfall::need_to_commit;
use super::{Account, Cluster};

impl Cluster<'_> {
    fn is_changing_quorum(&self) -> bool {
        matches!(self.phase, Phase::Reconfiguring { step, .. } if step != Reconfiguration::Promised)
    }

    pub(super) fn refused_pre_vote(&self, candidate: NodeId, voters: NodeSet) -> Account {
        let claims = vec![Claim::Note(Note::LeaderWasAlive), Claim::Note(Note::PreVoteKeepsTerm)];
        self.says(Topic::RefusedPreVote { candidate, voters }, claims)
    }

    pub(super) fn news(&self, news: &News) -> Option<Account> {
        let working_leader = || self.node(self.phase.working_leader()?);
        let with_note = |topic, note| Some(self.says(topic, vec![Claim::Note(note)]));
        match news.clone() {
            // The next step of a reconfiguration can change the quorum before a later entry is committed.
            News::Request { .. } if self.is_changing_quorum() => None,
            News::Request { .. } => {
                let mut account = self.replicates(working_leader()?)?;
                account.claims.extend(self.delays());
                Some(account)
            }
            News::Answer(_) => Some(self.leads(working_leader()?)),
            News::TransferFailed { leader, to } => {
                Some(self.says(Topic::TransferFailed { leader, to }, self.absences(leader)))
            }
            News::SplitVote => Some(self.account()),
            News::Challenge { .. } => self.challenge(working_leader()?),
            News::Overwrite { nodes, first } if self.world.follows_the_papers() => {
                with_note(Topic::Overwrite { nodes, first }, Note::Conflict)
            }
            News::Overwrite { nodes, first } => {
                Some(self.says(Topic::Overwrite { nodes, first }, Vec::new()))
            }
            News::CatchUp { nodes } => with_note(Topic::CatchUp { nodes }, Note::MissedEntries),
            // The step that needs these nodes goes on, so its count stays.
            News::Snapshot { nodes } => {
                let mut claims = self.account().claims;
                claims.retain(|claim| matches!(claim, Claim::Confirmations { .. } | Claim::HaveData { .. }));
                Some(self.says(Topic::Snapshot { nodes }, claims))
            }
            News::Pull { node } => {
                with_note(Topic::Pull { node, from: self.node(node)?.pulling()?.from }, Note::MissedEpoch)
            }
            News::Pulled { node, from, left } => {
                with_note(Topic::Pulled { node, from, left }, Note::MissedEpoch)
            }
            News::Notified { node, by, left } => {
                with_note(Topic::Notified { node, by, left }, Note::HadBoundary)
            }
            News::RefusedPreVote { candidate, voters } => {
                let Role::PreCandidate { votes } = self.node(candidate)?.role() else { return None };
                if !votes.intersection(&voters).is_empty() {
                    return None;
                }
                Some(self.refused_pre_vote(candidate, voters))
            }
            News::Completion { step: Reconfiguration::Abort } => {
                let leader = working_leader()?;
                let entry = leader.log().get(leader.configurations().last()?.0)?;
                let Some(ConfigEntry::MergeAbort { reason, .. }) = entry.config() else { return None };
                Some(self.says(Topic::MergeAborted, vec![Claim::AbortReason(*reason)]))
            }
            News::Completion { .. } => {
                let leader = working_leader()?;
                let members = Claim::Members {
                    need: need_to_commit(leader),
                    learners: leader.configuration().learners.clone(),
                };
                Some(self.says(Topic::MembersChanged, vec![members]))
            }
        }
    }
}
