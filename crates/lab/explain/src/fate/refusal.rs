//! Why a node refuses a request, and which two values show it.

use recraft_protocol::io::{ClientResult, Refusal};
use recraft_protocol::machine::Command;
use recraft_protocol::message::{AppendRefusal, Body, MergeVote, Message, VoteRefusal};
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{Epoch, Index, LogId, NodeId, Term};
use recraft_sim::delivery::Handling;
use recraft_sim::flight::Cargo;

use super::observations;
use crate::words::papers::Variable;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    Vote(VoteRefusal),
    Append(AppendRefusal),
    Merge(Refusal),
    /// The node cannot serve a client, and says whom to ask or to try again.
    Client(ClientResult),
    /// The node stores the entries, but was in this cluster before and does not acknowledge any yet. Its reply looks like
    /// a mismatch.
    Returning,
}

impl Reason {
    /// The reason in the response to a client, if the node turns this request away at once.
    pub(super) fn of_response(request: &Command, handling: &Handling) -> Option<Self> {
        let result = handling.sent.iter().find_map(|flight| match &flight.cargo {
            Cargo::Reply(reply) if (reply.client, reply.seq) == (request.client, request.seq) => {
                Some(&reply.result)
            }
            _ => None,
        })?;
        if matches!(result, ClientResult::Applied { .. }) { None } else { Some(Self::Client(result.clone())) }
    }

    /// The reason in a reply, if the reply refuses this request.
    pub(super) fn of(request: &Message, reply: &Message, handling: &Handling) -> Option<Self> {
        let is_observed = |reason: &AppendRefusal| {
            observations(handling)
                .any(|(_, it)| *it == Observation::AppendRefused { from: request.from, reason: *reason })
        };
        match (&request.body, &reply.body) {
            (Body::RequestVote { .. }, Body::VoteRefused { reason }) => Some(Self::Vote(*reason)),
            (Body::RequestVote { .. }, Body::Removed(left)) => {
                Some(Self::Vote(VoteRefusal::Removed { by: left.by }))
            }
            (Body::Append { .. } | Body::InstallSnapshot { .. }, Body::AppendRefused { reason }) => {
                let is_mismatch = matches!(reason, AppendRefusal::Mismatch { .. });
                Some(if is_mismatch && !is_observed(reason) {
                    Self::Returning
                } else {
                    Self::Append(*reason)
                })
            }
            (Body::Prepare2PC { .. }, Body::MergeVote { vote: MergeVote::No(reason), .. }) => {
                Some(Self::Merge(reason.clone()))
            }
            _ => None,
        }
    }
}

/// A field of a refused request, beside the receiver's value that it was compared with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    Term {
        sent: Term,
        own: Term,
    },
    Epoch {
        sent: Epoch,
        own: Epoch,
    },
    /// The receiver knows that the sender's epoch has ended, although its own number is not higher. It has left that cluster.
    EndedEpoch {
        sent: Epoch,
    },
    Vote {
        candidate: NodeId,
        voted_for: NodeId,
    },
    /// The last entries of both logs.
    LastEntry {
        sent: LogId,
        own: LogId,
    },
    /// The receiver was in this cluster before, and compares with the entry that removed it instead of its log.
    RemovingEntry {
        sent: LogId,
        own: LogId,
    },
    /// The receiver has another entry at `prevLogIndex`.
    PreviousEntry {
        sent: LogId,
        own: LogId,
    },
    /// The receiver's log ends before `prevLogIndex`.
    ShortLog {
        previous: Index,
        last: Index,
    },
}

impl Comparison {
    /// `None` if no two values explain the reason, for example because a changed rule has decided.
    pub(super) fn of(reason: &Reason, request: &Message, reply: &Message, node: &Node) -> Option<Self> {
        use {AppendRefusal as A, Reason as R, VoteRefusal as V};
        let sent = request.at;
        match *reason {
            // A spare node has a term for each cluster that has asked for its vote. The reply has the right one.
            R::Vote(V::StaleTerm) | R::Append(A::StaleTerm) => {
                Some(Self::Term { sent: sent.term, own: reply.at.term })
            }
            R::Vote(V::LowerEpoch) | R::Append(A::LowerEpoch) => {
                if node.cluster().is_some() && node.at().epoch > sent.epoch {
                    Some(Self::Epoch { sent: sent.epoch, own: node.at().epoch })
                } else {
                    Some(Self::EndedEpoch { sent: sent.epoch })
                }
            }
            R::Vote(V::HigherEpoch { mine }) | R::Append(A::HigherEpoch { mine }) => {
                Some(Self::Epoch { sent: sent.epoch, own: mine })
            }
            R::Vote(V::AlreadyVoted { voted_for }) => Some(Self::Vote { candidate: request.from, voted_for }),
            R::Vote(V::LogBehind { mine, theirs }) => {
                if mine == node.log().last() {
                    Some(Self::LastEntry { sent: theirs, own: mine })
                } else {
                    Some(Self::RemovingEntry { sent: theirs, own: mine })
                }
            }
            R::Append(A::Mismatch { .. }) => Self::of_logs(request, node),
            R::Vote(V::LeaderAlive { .. } | V::Removed { .. } | V::ChangedRule)
            | R::Append(A::MissingParts { .. } | A::NeedsSnapshot)
            | R::Merge(_)
            | R::Client(_)
            | R::Returning => None,
        }
    }

    fn of_logs(request: &Message, node: &Node) -> Option<Self> {
        let Body::Append { previous, .. } = request.body else { return None };
        let last = node.log().last().index;
        // The log of a spare node can be from another cluster.
        if node.cluster() != request.cluster && last > 0 {
            return None;
        }
        if last < previous.index {
            return Some(Self::ShortLog { previous: previous.index, last });
        }
        let own = node.log().id(previous.index)?;
        if own == previous { None } else { Some(Self::PreviousEntry { sent: previous, own }) }
    }

    /// The field of the request.
    #[must_use]
    pub fn field(self) -> Variable {
        match self {
            Self::Term { .. } => Variable::Term,
            Self::Epoch { .. } | Self::EndedEpoch { .. } => Variable::Epoch,
            Self::Vote { .. } => Variable::CandidateId,
            Self::LastEntry { sent, own } | Self::RemovingEntry { sent, own } => {
                if sent.at == own.at {
                    Variable::LastLogIndex
                } else {
                    Variable::LastLogTerm
                }
            }
            Self::PreviousEntry { .. } => Variable::PrevLogTerm,
            Self::ShortLog { .. } => Variable::PrevLogIndex,
        }
    }
}
