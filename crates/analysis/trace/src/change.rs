//! The most important change of a node in an event. A user can read it in a few words.

use crate::event::{Node, Role, Term, Vote};
use crate::state::NodeState;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// The trace shows no change.
    None,
    Role(Role),
    Vote(Node),
    /// Its log has become shorter. These are the indexes of its last entry, before and after.
    ShorterLog {
        from: u64,
        to: u64,
    },
    Commit(u64),
    /// Its log has become longer. This is the index of its last entry.
    LongerLog(u64),
    Leader(Node),
    Term(Term),
    Config,
}

impl Change {
    /// The most important difference between two states of `node`.
    pub(crate) fn between(before: &NodeState, node: Node, after: &NodeState) -> Self {
        let has_new_role = after.role != before.role || after.term != before.term;
        let role = if has_new_role { after.role } else { None };
        match (role, after.vote) {
            (Some(role @ (Role::Leader | Role::Candidate | Role::PreCandidate)), _) => {
                return Self::Role(role);
            }
            (_, Some(Vote::For(candidate))) if after.vote != before.vote && candidate != node => {
                return Self::Vote(candidate);
            }
            _ => {}
        }
        match (before.log.last(), after.log.last(), after.commit) {
            (Some(from), Some(to), _) if to < from => return Self::ShorterLog { from, to },
            (.., Some(commit)) if after.commit != before.commit => return Self::Commit(commit),
            (from, Some(to), _) if from < Some(to) => return Self::LongerLog(to),
            _ => {}
        }
        match (after.leader, role, after.term) {
            (Some(leader), ..) if after.leader != before.leader => Self::Leader(leader),
            (_, Some(role), _) if after.role != before.role => Self::Role(role),
            (.., Some(term)) if after.term != before.term => Self::Term(term),
            _ if after.config.is_some() && before.config.is_none() => Self::Config,
            _ => Self::None,
        }
    }
}
