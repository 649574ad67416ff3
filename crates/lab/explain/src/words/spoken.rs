//! The labels of messages in stories, levels and lessons: what the sender would say, in words that a beginner knows.
//!
//! The fields of a message are in [`messages::label`], in the inspector, and in the outline.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::config::Outcome;
use recraft_protocol::message::{AppendRefusal, Body, Candidacy, VoteRefusal};
use recraft_protocol::types::EpochTerm;
use recraft_sim::flight::Cargo;

use super::lists::entries;
use super::messages;
use super::reconfiguration::config_letter;

/// What the picture shows. A label does not speak of anything else.
#[derive(Clone, Copy, Debug)]
pub struct InSight {
    pub terms: bool,
    pub entries: bool,
    /// Whether the receiver is in another epoch than the message. Then a term alone would mislead.
    pub other_epoch: bool,
}

#[must_use]
pub fn label(cargo: &Cargo, in_sight: InSight, names: &NodeNames) -> String {
    let Cargo::Message(message) = cargo else { return messages::label(cargo, names) };
    let text = match &message.body {
        Body::RequestVote { how: Candidacy::PreVote, .. } => t!("would you vote for me?"),
        Body::RequestVote { .. } if in_sight.terms && in_sight.other_epoch => {
            let EpochTerm { epoch, term } = message.at;
            return t!("vote for me? epoch {epoch}, term {term}", epoch, term);
        }
        Body::RequestVote { .. } => t!("vote for me?"),
        Body::VoteRefused { reason: VoteRefusal::StaleTerm }
        | Body::AppendRefused { reason: AppendRefusal::StaleTerm }
            if !in_sight.terms =>
        {
            t!("no: you are behind")
        }
        Body::VoteRefused { reason: VoteRefusal::LogBehind { .. } } if !in_sight.entries => {
            t!("no: you are behind")
        }
        Body::VoteRefused { reason: VoteRefusal::LeaderAlive { .. } } => t!("no: we have a leader"),
        Body::AppendRefused { reason: AppendRefusal::Mismatch { .. } } => t!("no: it does not fit"),
        Body::Append { entries: list, .. } => match (list.first(), list.last()) {
            (Some(first), Some(last)) if in_sight.entries => {
                return t!("store {entries}", entries = entries(first.id.index, last.id.index));
            }
            (Some(_), _) => t!("store this"),
            _ => t!("I am still here"),
        },
        Body::AppendAccepted { matched, .. } if in_sight.entries && *matched > 0 => {
            return t!("I have entry {index}", index = matched);
        }
        Body::AppendAccepted { .. }
        | Body::ChunkAccepted { .. }
        | Body::SnapshotTaken { .. }
        | Body::Commit2PCAck { .. } => t!("OK"),
        Body::InstallSnapshot { offset: 0, done: true, .. } => t!("a copy of the data"),
        Body::InstallSnapshot { .. } => t!("a part of the data"),
        Body::NotifyCommit { cluster, .. } => return t!("{cluster} has ended", cluster),
        Body::PullLog { .. } => t!("what did I miss?"),
        Body::PulledLog { .. } | Body::PulledSnapshot { .. } => t!("you missed this"),
        Body::PullUnknown { .. } => t!("I do not know"),
        Body::AskPassed { cluster, .. } => return t!("have you left {cluster}?", cluster),
        Body::HavePassed { cluster } => return t!("I have left {cluster}", cluster),
        Body::Prepare2PC { .. } => t!("will you merge?"),
        Body::Commit2PC { outcome: Outcome::Committed(_), .. } => t!("we merge"),
        Body::Commit2PC { outcome: Outcome::Aborted(_), .. } => t!("we do not merge"),
        Body::QueryOutcome { .. } => t!("what is the decision?"),
        Body::PullSnapshot { part, .. } => return t!("send me the data of {cluster}", cluster = part),
        Body::PartSnapshot { snapshot, .. } => {
            return t!("the data of {cluster}", cluster = snapshot.cluster);
        }
        Body::HoldsEveryPart { .. } => t!("I have all the data"),
        _ => return messages::label(cargo, names),
    };
    text.to_owned()
}

/// The configuration change in a message, if any: the letter of its cell, but never a name from the papers.
#[must_use]
pub fn carried_change(cargo: &Cargo) -> Option<&'static str> {
    let change = messages::last_change(cargo)?;
    Some(config_letter(change).unwrap_or_else(|| t!("new configuration")))
}
