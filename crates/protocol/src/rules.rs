//! Rules that replace decisions of a node.
//!
//! People learn Raft by changing one of its rules, and by looking at what happens. The right rules stay where they
//! are used, in [`node`](crate::node). There, the node asks [`Output::decide`](crate::io::Output::decide) or
//! [`Output::number`](crate::io::Output::number) whether another rule replaces its own answer. Usually there is none.
//!
//! A rule sees only plain values, and changes nothing. So a node stays plain data, and the same run always ends in
//! the same state.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt::Debug;

use serde::Serialize;

use crate::config::MembershipStep;
use crate::io::Refusal;
use crate::log::{Entry, Log};
use crate::message::{AppendRefusal, VoteRefusal};
use crate::observation::{CommitEvidence, Leadership, Observation};
use crate::types::{EpochTerm, Index, LogId, NodeId, NodeSet};

/// The decisions that can be replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Rule {
    /// Whether a node votes for a candidate (Raft §5.2 and §5.4.1).
    Vote,
    /// Whether the votes of a candidate are enough (§5.2).
    Wins,
    /// Whether a message makes a node forget its vote (§5.1).
    ForgetsVote,
    /// Whether an event restarts the election timer (§5.2).
    RestartsTimer,
    /// Whether the log of a follower fits the entries of the leader (§5.3).
    Accepts,
    /// The last entry of its own log that a follower keeps (§5.3).
    Keep,
    /// The entry after which the leader tries again (§5.3).
    RetryAfter,
    /// The last entry that a follower has in common with the leader, as it tells the leader (§5.3).
    Acknowledges,
    /// The commit index of a follower (§5.3).
    LearnsCommit,
    /// The highest index that a majority has (§5.3).
    Reached,
    /// Whether a leader commits an entry that a quorum has (§5.4.2).
    Commits,
    /// Whether something is still there after a restart (Figure 2).
    Survives,
    /// Whether the store applies a request of a client (§8).
    Applies,
    /// Whether a leader answers a read from its own data (Ongaro's dissertation, §6.4).
    MayRead,
    /// Whether votes are enough while the cluster splits (ReCraft §III).
    WinsDuringSplit,
    /// The quorum of a cluster to which nodes were added (ReCraft §IV).
    QuorumAfterAdding,
    /// Whether a leader starts a reconfiguration (ReCraft §III, P1 and P3).
    MayReconfigure,
    /// Whether the nodes that have an entry are enough to commit it, after `C_joint` and after `C_new` (ReCraft §III).
    CommitsDuringSplit,
    /// The last entry that a lagging node gets when it pulls (ReCraft §III).
    PullsUpTo,
    /// Whether a cluster decides the outcome of a merge (ReCraft §III).
    DecidesMerge,
    /// Whether a member of a merged cluster has enough snapshots to start (ReCraft §III).
    StartsMerged,
}

impl Rule {
    /// All rules, in the order of their declaration.
    pub const ALL: [Self; 21] = [
        Self::Vote,
        Self::Wins,
        Self::ForgetsVote,
        Self::RestartsTimer,
        Self::Accepts,
        Self::Keep,
        Self::RetryAfter,
        Self::Acknowledges,
        Self::LearnsCommit,
        Self::Reached,
        Self::Commits,
        Self::Survives,
        Self::Applies,
        Self::MayRead,
        Self::WinsDuringSplit,
        Self::QuorumAfterAdding,
        Self::MayReconfigure,
        Self::CommitsDuringSplit,
        Self::PullsUpTo,
        Self::DecidesMerge,
        Self::StartsMerged,
    ];

    /// The name of the function that replaces it.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Vote => "vote",
            Self::Wins => "wins",
            Self::ForgetsVote => "forgetsVote",
            Self::RestartsTimer => "restartsTimer",
            Self::Accepts => "accepts",
            Self::Keep => "keep",
            Self::RetryAfter => "retryAfter",
            Self::Acknowledges => "acknowledges",
            Self::LearnsCommit => "learnsCommit",
            Self::Reached => "reached",
            Self::Commits => "commits",
            Self::Survives => "survives",
            Self::Applies => "applies",
            Self::MayRead => "mayRead",
            Self::WinsDuringSplit => "winsDuringSplit",
            Self::QuorumAfterAdding => "quorumAfterAdding",
            Self::MayReconfigure => "mayReconfigure",
            Self::CommitsDuringSplit => "commitsDuringSplit",
            Self::PullsUpTo => "pullsUpTo",
            Self::DecidesMerge => "decidesMerge",
            Self::StartsMerged => "startsMerged",
        }
    }

    /// The rule behind an observation, if there is one.
    #[must_use]
    pub const fn behind(observation: &Observation) -> Option<Self> {
        use Observation as O;
        Some(match observation {
            O::VoteGranted { .. }
            | O::PreVoteGranted { .. }
            | O::VoteRefused {
                reason:
                    VoteRefusal::AlreadyVoted { .. } | VoteRefusal::LogBehind { .. } | VoteRefusal::ChangedRule,
                ..
            } => Self::Vote,
            O::VoteReceived { quorum, .. } if quorum.0.len() > 1 => Self::WinsDuringSplit,
            O::VoteReceived { .. } | O::BecameLeader { how: Leadership::Elected { .. }, .. } => Self::Wins,
            O::TermRaised { .. } => Self::ForgetsVote,
            O::StoodForElection { .. } => Self::RestartsTimer,
            O::AppendRefused { reason: AppendRefusal::Mismatch { .. }, .. } => Self::Accepts,
            O::Appended { .. } | O::Truncated { .. } => Self::Keep,
            O::Committed { how: CommitEvidence::Counted { .. }, .. } => Self::Commits,
            O::Committed { how: CommitEvidence::ToldBy(_), .. } => Self::LearnsCommit,
            O::Restarted { .. } => Self::Survives,
            O::ClientAnswered(_) => Self::Applies,
            O::LeadershipConfirmed { .. } => Self::MayRead,
            O::ConfigurationAppended {
                entry: crate::config::ConfigEntry::Membership { step: MembershipStep::AddAndResize, .. },
                ..
            } => Self::QuorumAfterAdding,
            O::RequestAccepted { .. }
            | O::RequestRefused {
                reason:
                    Refusal::UncommittedConfiguration { .. }
                    | Refusal::NothingCommittedInTerm
                    | Refusal::ChangedRule,
                ..
            } => Self::MayReconfigure,
            O::PullServed { .. } => Self::PullsUpTo,
            O::MergeVoteReceived { .. } => Self::DecidesMerge,
            O::PartReceived { .. } | O::MergeCompleted { .. } => Self::StartsMerged,
            _ => return None,
        })
    }

    /// The rule that answers the same question while no split is in progress.
    #[must_use]
    pub const fn outside_split(self) -> Self {
        match self {
            Self::WinsDuringSplit => Self::Wins,
            Self::CommitsDuringSplit => Self::Commits,
            other => other,
        }
    }
}

/// What a node knows about itself.
#[derive(Clone, Copy, Debug)]
pub struct Me<'a> {
    /// The node.
    pub id: NodeId,
    /// Its epoch and term.
    pub at: EpochTerm,
    /// The candidate that it has voted for in this term.
    pub voted_for: Option<NodeId>,
    /// Its commit index.
    pub commit: Index,
    /// The last entry of its log.
    pub last: LogId,
    /// The index of the last configuration in its log.
    pub configuration: Index,
    /// Its log. The beginning can be missing.
    pub log: &'a Log,
}

/// The entries that a leader has sent.
#[derive(Clone, Copy, Debug)]
pub struct Append<'a> {
    /// The entry before the first one. In Figure 2: `prevLogIndex` and `prevLogTerm`.
    pub previous: LogId,
    /// The entries. There are none in a heartbeat.
    pub entries: &'a [Arc<Entry>],
    /// The leader's commit index. In Figure 2: `leaderCommit`.
    pub commit: Index,
}

impl Append<'_> {
    /// The index of the last entry. In a heartbeat, that of `previous`.
    pub(crate) const fn last_index(&self) -> Index {
        self.previous.index + self.entries.len() as Index
    }
}

/// Something that a rule can use for its decision: one argument of its function.
#[derive(Clone, Debug)]
pub enum Fact<'a> {
    /// The node that decides.
    Me(Me<'a>),
    /// A node that asks for a vote, and the last entry in its log.
    Candidate(NodeId, LogId),
    /// A message with entries.
    Append(Append<'a>),
    /// The epoch and term of a message.
    Time(EpochTerm),
    /// An entry of a log.
    Entry(LogId),
    /// Some nodes.
    Nodes(NodeSet),
    /// Several groups of nodes.
    Groups(Vec<NodeSet>),
    /// The last entry that each node has.
    Indexes(Vec<Index>),
    /// A number.
    Number(u64),
    /// One of several possible words.
    Word(&'static str),
    /// A leader that could answer a read.
    Reader {
        /// Whether it has committed an entry of its term.
        committed_in_term: bool,
        /// Whether a quorum has confirmed that it is still leader.
        confirmed_by_quorum: bool,
    },
}

/// The answer of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(untagged)]
pub enum Decision {
    /// Yes or no.
    Is(bool),
    /// An index, or a number of nodes.
    Number(u64),
}

/// Why a rule has no answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct NoAnswer {
    /// The rule.
    pub rule: Rule,
    /// Where its text is wrong, in bytes.
    pub from: u32,
    /// Where this part of the text ends.
    pub to: u32,
    /// What is wrong, for the reader.
    pub what: String,
}

/// Rules that can replace those of the papers.
pub trait Rules: Debug + Send + Sync {
    /// Whether this rule may be replaced. If not, a node does not collect the facts for it.
    fn replaces(&self, _rule: Rule) -> bool {
        true
    }

    /// The answer of a rule. `own` is the answer of the papers, which counts if this rule is not replaced.
    ///
    /// # Errors
    /// If the rule is replaced, but has no answer.
    fn decide(&self, rule: Rule, own: Decision, facts: &[Fact<'_>]) -> Result<Decision, NoAnswer>;
}
