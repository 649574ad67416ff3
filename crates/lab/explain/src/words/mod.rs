//! Texts about events. They are in plain English and in the present tense, and give the reason.
//!
//! The event list, captions and screen readers use the same sentence. All texts about the protocol are in
//! this module, so that you can find and compare them easily.
//!
//! [`sentence`] chooses the file for each kind of event: [`election`], [`log`], [`reconfiguration`],
//! [`merge`], [`catch_up`] and [`outside`]. [`refusals`] has the reasons of refusals. [`messages`] has the
//! names and meanings of messages. [`legend`] has the meaning of each mark on the stage.
//!
//! Rules: a sentence says what happened, and gives the reason after a colon. If the user can solve a problem,
//! it says how. It uses only the facts in its event, and never guesses.

mod advice;
pub mod catch_up;
pub mod causes;
pub mod checks;
mod claims;
pub mod downtime;
pub mod election;
pub mod environment;
mod extensions;
pub mod fate;
pub mod keys;
pub mod legend;
pub mod lists;
pub mod log;
mod manager;
pub mod merge;
pub mod messages;
pub mod outside;
pub mod papers;
pub mod past;
pub mod pins;
pub mod placement;
pub mod quorum;
pub mod recap;
pub mod reconfiguration;
pub mod recovery;
pub mod refusals;
pub mod roles;
pub mod rulebook;
pub mod rules;
mod run_rules;
pub mod settings;
pub mod spoken;
pub mod steps;
mod topics;
pub mod turn;
pub mod violations;
mod why;
pub mod worlds;

use recraft_i18n::{NodeNames, t};
use recraft_protocol::observation::{CommitEvidence, Observation};
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::event::{Event, What};

use run_rules::of_this_run;

/// The subject of a sentence. The event list has a filter for each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SentenceKind {
    Election,
    /// Changes of logs.
    Log,
    Commit,
    Config,
    Split,
    Merge,
    CatchUp,
    Client,
    /// Commands of the user, crashes, and lost messages.
    Fault,
    Check,
}

impl SentenceKind {
    /// Its name for programs and style sheets.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Log => "log",
            Self::Commit => "commit",
            Self::Config => "members",
            Self::Split => "split",
            Self::Merge => "merge",
            Self::CatchUp => "catch-up",
            Self::Client => "client",
            Self::Fault => "fault",
            Self::Check => "check",
        }
    }

    /// In the order of the filters.
    pub const ALL: [Self; 10] = [
        Self::Election,
        Self::Log,
        Self::Commit,
        Self::Config,
        Self::Split,
        Self::Merge,
        Self::CatchUp,
        Self::Client,
        Self::Fault,
        Self::Check,
    ];

    /// The name of the filter.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Election => t!("Elections"),
            Self::Log => t!("Logs"),
            Self::Commit => t!("Commits"),
            Self::Config => t!("Members"),
            Self::Split => t!("Splits"),
            Self::Merge => t!("Merges"),
            Self::CatchUp => t!("Catching up"),
            Self::Client => t!("Clients"),
            Self::Fault => t!("Faults"),
            Self::Check => t!("Checks"),
        }
    }
}

/// The importance of a sentence for a new user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Importance {
    /// An important event, which is always shown.
    Major,
    Minor,
    /// A detail for advanced users.
    Detail,
}

/// A sentence about one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    pub text: String,
    pub kind: SentenceKind,
    pub importance: Importance,
    /// The nodes that are involved. The node that acts comes first.
    pub nodes: Vec<NodeId>,
    /// The cluster, if the event names it.
    pub cluster: Option<ClusterId>,
}

impl Sentence {
    pub(crate) fn new(kind: SentenceKind, importance: Importance, nodes: Vec<NodeId>, text: String) -> Self {
        Self { text, kind, importance, nodes, cluster: None }
    }

    pub(crate) fn major(kind: SentenceKind, nodes: Vec<NodeId>, text: String) -> Self {
        Self::new(kind, Importance::Major, nodes, text)
    }

    pub(crate) fn minor(kind: SentenceKind, nodes: Vec<NodeId>, text: String) -> Self {
        Self::new(kind, Importance::Minor, nodes, text)
    }

    pub(crate) fn detail(kind: SentenceKind, nodes: Vec<NodeId>, text: String) -> Self {
        Self::new(kind, Importance::Detail, nodes, text)
    }

    pub(crate) fn of(mut self, cluster: ClusterId) -> Self {
        self.cluster = Some(cluster);
        self
    }
}

/// The sentence for an event.
#[must_use]
pub fn sentence(event: &Event, names: &NodeNames) -> Sentence {
    match &event.what {
        What::Observed { node, observation } => {
            of_this_run(observed(*node, observation, names), observation, event, names)
        }
        what => outside::sentence(what, names),
    }
}

/// The kind of an event that each follower has for each entry. Its [`sentence`] is a [detail](Importance::Detail), and this
/// says so without the work of writing it. `None` for all other events.
#[must_use]
pub fn routine_kind(event: &Event) -> Option<SentenceKind> {
    // A broken or changed rule makes any event important.
    if event.is_overruled || event.rules.acted.is_some() {
        return None;
    }
    let What::Observed { observation, .. } = &event.what else { return None };
    match observation {
        Observation::Appended { .. } => Some(SentenceKind::Log),
        Observation::Committed { how: CommitEvidence::ToldBy(_), .. } => Some(SentenceKind::Commit),
        _ => None,
    }
}

/// The sentence for an observation of `node`.
#[must_use]
pub fn observed(node: NodeId, observation: &Observation, names: &NodeNames) -> Sentence {
    use Observation as O;
    match observation {
        O::StoodForElection { .. }
        | O::VoteGranted { .. }
        | O::VoteRefused { .. }
        | O::VoteReceived { .. }
        | O::BecameLeader { .. }
        | O::SteppedDown { .. }
        | O::TermRaised { .. } => election::sentence(node, observation, names),
        O::Proposed { .. }
        | O::Appended { .. }
        | O::Truncated { .. }
        | O::AppendRefused { .. }
        | O::Committed { .. }
        | O::ClientAnswered { .. }
        | O::RuleFailed { .. }
        | O::Restarted { .. } => log::sentence(node, observation, names),
        O::ConfigurationAppended { .. }
        | O::ConfigurationCommitted { .. }
        | O::ConfigurationUndone { .. }
        | O::RequestAccepted { .. }
        | O::RequestRefused { .. } => reconfiguration::sentence(node, observation, names),
        O::EpochEntered { .. }
        | O::PullStarted { .. }
        | O::PullServed { .. }
        | O::PullUnknown { .. }
        | O::Notified { .. }
        | O::Joined { .. }
        | O::BecameSpare { .. } => catch_up::sentence(node, observation, names),
        O::MergeVoteRefused { .. }
        | O::MergeVotedYes { .. }
        | O::MergeVoteReceived { .. }
        | O::MergeDecided { .. }
        | O::OutcomeHeard { .. }
        | O::Sealed { .. }
        | O::PartReceived { .. }
        | O::MergeCompleted { .. } => merge::sentence(node, observation, names),
        O::AskedForPreVotes { .. }
        | O::PreVoteGranted { .. }
        | O::HeldBack { .. }
        | O::HandedOver { .. }
        | O::TransferGivenUp { .. }
        | O::LeadershipConfirmed { .. }
        | O::Compacted { .. }
        | O::ChunkReceived { .. }
        | O::BoundaryReleased { .. } => extensions::sentence(node, observation, names),
    }
}
