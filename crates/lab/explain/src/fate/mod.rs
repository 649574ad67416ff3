//! What the receiver of a message does with it, and which field decides this.
//!
//! A [`Reaction`] is a claim about the recorded [step](Handling) of the receiver. It never applies the rules of the protocol
//! again, so it stays true if a rule is changed or switched off.

mod cause;
pub mod fields;
mod refusal;

use recraft_protocol::io::Timer;
use recraft_protocol::message::{AppendRefusal, Body, Message};
use recraft_protocol::mistakes::AnyMistake;
use recraft_protocol::node::{Node, Progress, Role};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClusterId, Index, NodeId};
use recraft_sim::delivery::{Handling, Transition};
use recraft_sim::event::{Event, What};
use recraft_sim::flight::{Cargo, Endpoint};

use crate::words::papers::Variable;

pub use cause::last_change;
pub use refusal::{Comparison, Reason};

/// What a receiver does with a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reaction {
    Refuses {
        reason: Reason,
        /// The values that explain the reason, if there are such values.
        comparison: Option<Comparison>,
        /// Whether the node keeps the request, to handle it again later.
        keeps_it: bool,
    },
    /// It grants its vote, or says that it would (Pre-Vote).
    Votes,
    /// It answers an AppendEntries with success.
    Accepts,
    /// It does something that the event list reports.
    Acts,
    /// It only sends messages.
    Sends,
    /// Only its state or a timer changes.
    Notes,
    Ignores(Option<Irrelevance>),
    /// The receiver is not a running node, so only its events and messages are known.
    Receives,
}

/// Why a message changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Irrelevance {
    OlderTerm,
    OtherCluster,
    /// It answers a request for votes, but the election is over for the receiver.
    NoCandidate,
    /// It answers entries or a snapshot, but the receiver does not lead.
    NoLeader,
    /// It acknowledges entries, but the leader knows that the sender has those up to this index.
    KnownEntries(Index),
    /// It is from an epoch that has ended for the receiver.
    OlderEpoch,
    /// The receiver is in no cluster.
    Spare,
    /// It would help the receiver to leave this cluster, which it has already left.
    LeftCluster(ClusterId),
}

/// A change of a node that no event reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    MatchIndex {
        from: Index,
        to: Index,
    },
    NextIndex {
        from: Index,
        to: Index,
    },
    /// A node that asks for Pre-Votes now has this many.
    PreVotes(usize),
    /// A candidate now has this many refusals.
    Refusals(usize),
    ElectionTimer,
}

impl Reaction {
    #[must_use]
    pub fn of(cargo: &Cargo, handling: &Handling) -> Self {
        let Some(Transition { before, after }) = &handling.node else { return Self::Receives };
        if let Cargo::Message(message) = cargo
            && let Some(answer) = Self::answer(message, handling)
        {
            return answer;
        }
        if let Cargo::Request(request) = cargo
            && let Some(reason) = Reason::of_response(request, handling)
        {
            return Self::Refuses { reason, comparison: None, keeps_it: false };
        }
        if !handling.events.is_empty() {
            Self::Acts
        } else if !handling.sent.is_empty() {
            Self::Sends
        } else if before != after || !handling.timers.is_empty() {
            Self::Notes
        } else if let Cargo::Message(message) = cargo {
            Self::Ignores(Irrelevance::of(message, before))
        } else {
            Self::Ignores(None)
        }
    }

    /// The answer to a request that the receiver can grant or refuse.
    ///
    /// It is read from the reply, because some refusals have no observation. Only the first reply counts: in the same
    /// step, a node may also answer a request that it had kept.
    fn answer(request: &Message, handling: &Handling) -> Option<Self> {
        replies(request.from, handling).find_map(|reply| match (&request.body, &reply.body) {
            (Body::RequestVote { .. }, Body::VoteGranted | Body::PreVoteGranted) => Some(Self::Votes),
            (Body::Append { .. }, Body::AppendAccepted { .. }) => Some(Self::Accepts),
            // The installation is in the events. This only keeps a later reply from counting.
            (Body::InstallSnapshot { .. }, Body::AppendAccepted { .. }) if !handling.events.is_empty() => {
                Some(Self::Acts)
            }
            _ => {
                let reason = Reason::of(request, reply, handling)?;
                let Transition { before, after } = handling.node.as_ref()?;
                let comparison = Comparison::of(&reason, request, reply, before);
                Some(Self::Refuses { reason, comparison, keeps_it: after.early_request() == Some(request) })
            }
        })
    }
}

impl Irrelevance {
    fn of(message: &Message, node: &Node) -> Option<Self> {
        if let Body::NotifyCommit { cluster, .. }
        | Body::PulledLog { cluster, .. }
        | Body::PullUnknown { cluster } = message.body
            && node.durable().passed.contains_key(&cluster)
        {
            return Some(Self::LeftCluster(cluster));
        }
        if !obeys_terms(&message.body) || message.at.epoch > node.at().epoch {
            return None;
        }
        if node.cluster().is_none() {
            return Some(Self::Spare);
        }
        if message.at.epoch < node.at().epoch {
            return Some(Self::OlderEpoch);
        }
        if message.cluster != node.cluster() {
            return Some(Self::OtherCluster);
        }
        if message.at < node.at() && !node.settings().mistakes.has(AnyMistake::AcceptLowerTerm) {
            return Some(Self::OlderTerm);
        }
        let is_in_election = matches!(node.role(), Role::Candidate { .. } | Role::PreCandidate { .. });
        match message.body {
            Body::VoteGranted | Body::VoteRefused { .. } | Body::PreVoteGranted if !is_in_election => {
                Some(Self::NoCandidate)
            }
            Body::AppendAccepted { .. }
            | Body::AppendRefused { .. }
            | Body::ChunkAccepted { .. }
            | Body::SnapshotTaken { .. }
                if !node.is_leader() =>
            {
                Some(Self::NoLeader)
            }
            Body::AppendAccepted { matched, .. } => {
                let known = progress(node, message.from)?.matched;
                if matched <= known { Some(Self::KnownEntries(known)) } else { None }
            }
            _ => None,
        }
    }
}

/// Whether the receiver first compares the cluster, epoch and term of this message with its own. The other messages name
/// their cluster themselves, and count in any term.
const fn obeys_terms(body: &Body) -> bool {
    match body {
        Body::AppendRefused { reason } => !matches!(reason, AppendRefusal::NeedsSnapshot),
        Body::RequestVote { .. }
        | Body::PreVoteGranted
        | Body::TimeoutNow
        | Body::VoteGranted
        | Body::VoteRefused { .. }
        | Body::Append { .. }
        | Body::AppendAccepted { .. }
        | Body::InstallSnapshot { .. }
        | Body::ChunkAccepted { .. }
        | Body::SnapshotTaken { .. } => true,
        Body::NotifyCommit { .. }
        | Body::PullLog { .. }
        | Body::PulledLog { .. }
        | Body::PulledSnapshot { .. }
        | Body::PullUnknown { .. }
        | Body::Prepare2PC { .. }
        | Body::MergeVote { .. }
        | Body::Commit2PC { .. }
        | Body::Commit2PCAck { .. }
        | Body::MergeRedirect { .. }
        | Body::QueryOutcome { .. }
        | Body::PullSnapshot { .. }
        | Body::PartSnapshot { .. }
        | Body::Removed(_)
        | Body::AskThese(_)
        | Body::AskPassed { .. }
        | Body::HavePassed { .. }
        | Body::ReleaseBoundary { .. }
        | Body::HoldsEveryPart { .. } => false,
    }
}

impl Change {
    /// The main change that a message causes without an event.
    #[must_use]
    pub fn of(cargo: &Cargo, handling: &Handling) -> Option<Self> {
        let Cargo::Message(message) = cargo else { return None };
        let Transition { before, after } = handling.node.as_ref()?;
        if let (Some(old), Some(new)) = (progress(before, message.from), progress(after, message.from))
            && before.at() == after.at()
        {
            if old.matched != new.matched {
                return Some(Self::MatchIndex { from: old.matched, to: new.matched });
            }
            if old.next != new.next {
                return Some(Self::NextIndex { from: old.next, to: new.next });
            }
        }
        match (before.role(), after.role()) {
            (Role::PreCandidate { votes: old }, Role::PreCandidate { votes }) if old != votes => {
                return Some(Self::PreVotes(votes.len()));
            }
            (Role::Candidate { refusals: old, .. }, Role::Candidate { refusals, .. })
                if old.len() < refusals.len() =>
            {
                return Some(Self::Refusals(refusals.len()));
            }
            _ => {}
        }
        let last_setting = handling.timers.iter().rfind(|(timer, _)| *timer == Timer::Election);
        if matches!(last_setting, Some((_, Some(_)))) { Some(Self::ElectionTimer) } else { None }
    }
}

/// The variable that decides what the receiver does, if a single one does.
#[must_use]
pub fn deciding_variable(cargo: &Cargo, handling: &Handling) -> Option<Variable> {
    match Reaction::of(cargo, handling) {
        Reaction::Refuses { comparison, .. } => return comparison.map(Comparison::field),
        Reaction::Ignores(Some(Irrelevance::OlderTerm)) => return Some(Variable::Term),
        Reaction::Ignores(Some(Irrelevance::OlderEpoch)) => return Some(Variable::Epoch),
        // A later term only makes the receiver step down. Its log and its vote must still agree.
        Reaction::Votes | Reaction::Accepts => return None,
        _ => {}
    }
    if observations(handling).any(|(_, observation)| matches!(observation, Observation::SteppedDown { .. }))
        && let Cargo::Message(message) = cargo
        && let Some(Transition { before, .. }) = &handling.node
        && obeys_terms(&message.body)
        && message.at > before.at()
    {
        return Some(if message.at.epoch > before.at().epoch { Variable::Epoch } else { Variable::Term });
    }
    match Change::of(cargo, handling)? {
        Change::MatchIndex { .. } => Some(Variable::MatchIndex),
        Change::NextIndex { .. } => Some(Variable::NextIndex),
        Change::PreVotes(_) | Change::Refusals(_) | Change::ElectionTimer => None,
    }
}

/// The messages that the receiver sends to a node in this step.
fn replies(to: NodeId, handling: &Handling) -> impl Iterator<Item = &Message> {
    let to_sender = handling.sent.iter().filter(move |flight| flight.to == Endpoint::Node(to));
    to_sender
        .filter_map(|flight| if let Cargo::Message(message) = &flight.cargo { Some(message) } else { None })
}

/// The receiver's own events in this step.
pub(crate) fn observations(handling: &Handling) -> impl Iterator<Item = (&Event, &Observation)> {
    handling.events.iter().filter_map(|event| match &event.what {
        What::Observed { observation, .. } => Some((event, observation)),
        _ => None,
    })
}

/// What a leader knows about the log of a peer.
fn progress(node: &Node, peer: NodeId) -> Option<&Progress> {
    let Role::Leader(leading) = node.role() else { return None };
    leading.progress.get(&peer)
}
