//! The table of the lines.

use recraft_protocol::mistakes::{AnyMistake, Mistake};
use recraft_protocol::rules::Rule;

/// A page of the rulebook.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Part {
    #[default]
    Raft,
    Recraft,
    /// What a real implementation needs besides the core of the papers.
    More,
}

impl Part {
    pub const ALL: [Self; 3] = [Self::Raft, Self::Recraft, Self::More];

    pub fn groups(self) -> impl Iterator<Item = Group> {
        Group::ALL.into_iter().filter(move |group| group.part() == self)
    }
}

/// Lines that share a heading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    OnDisk,
    EveryNode,
    RequestVote,
    AppendEntries,
    Followers,
    Leader,
    BeforeChange,
    Membership,
    Split,
    Merge,
    Epochs,
    Clients,
    Snapshots,
    Lagging,
}

impl Group {
    pub const ALL: [Self; 14] = [
        Self::OnDisk,
        Self::EveryNode,
        Self::RequestVote,
        Self::AppendEntries,
        Self::Followers,
        Self::Leader,
        Self::BeforeChange,
        Self::Membership,
        Self::Split,
        Self::Merge,
        Self::Epochs,
        Self::Clients,
        Self::Snapshots,
        Self::Lagging,
    ];

    #[must_use]
    pub const fn part(self) -> Part {
        match self {
            Self::OnDisk
            | Self::EveryNode
            | Self::RequestVote
            | Self::AppendEntries
            | Self::Followers
            | Self::Leader => Part::Raft,
            Self::BeforeChange | Self::Membership | Self::Split | Self::Merge | Self::Epochs => Part::Recraft,
            Self::Clients | Self::Snapshots | Self::Lagging => Part::More,
        }
    }

    pub fn lines(self) -> impl Iterator<Item = Line> {
        Line::ALL.into_iter().filter(move |line| line.group() == self)
    }
}

/// What the run without a line shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    /// A safety property is violated.
    Safety,
    /// The cluster stays safe, but something does not finish.
    Progress,
    /// Everything finishes, only later.
    Time,
}

/// How a line is switched off.
#[derive(Clone, Copy)]
pub(super) enum Switch {
    None,
    Mistake(AnyMistake),
    /// Its function is replaced: see [`Line::edit`].
    Code,
    SameTimeouts,
    RareHeartbeats,
}

const fn mistake(mistake: Mistake) -> Switch {
    Switch::Mistake(AnyMistake::Listed(mistake))
}

/// Takes a line out of the function of the papers.
#[derive(Clone, Copy)]
pub(super) enum Edit {
    /// Turns the statement that begins like this into a comment.
    CommentOut(&'static str),
    /// Turns the last statement into a comment, and adds this one.
    LastStatement(&'static str),
    /// Makes this condition false.
    Never(&'static str),
    Replace(&'static str, &'static str),
}

struct Row {
    name: &'static str,
    group: Group,
    switch: Switch,
    function: Option<Rule>,
    harm: Option<Harm>,
}

/// Defines the lines in their order. Each has its name, its group, its switch, its function and its harm.
macro_rules! lines {
    ($($line:ident $name:literal $group:ident $switch:expr, $function:expr, $harm:expr;)*) => {
        /// A line of the rulebook.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Line {
            $($line,)*
        }

        const ROWS: &[Row] =
            &[$(Row { name: $name, group: Group::$group, switch: $switch, function: $function, harm: $harm },)*];

        impl Line {
            pub const ALL: [Self; ROWS.len()] = [$(Self::$line),*];
        }
    };
}

lines! {
    KeepTerm "keep-term" OnDisk Switch::Code, Some(Rule::Survives), Some(Harm::Safety);
    KeepVote "keep-vote" OnDisk mistake(Mistake::ForgetVoteAtRestart), Some(Rule::Survives), Some(Harm::Safety);
    KeepLog "keep-log" OnDisk mistake(Mistake::ForgetLogAtRestart), Some(Rule::Survives), Some(Harm::Safety);
    StepDown "step-down" EveryNode Switch::Mistake(AnyMistake::LeadInHigherTerm), None, Some(Harm::Safety);
    FreshVote "fresh-vote" EveryNode Switch::Code, Some(Rule::ForgetsVote), Some(Harm::Progress);
    OldTerm "old-term" EveryNode Switch::Mistake(AnyMistake::AcceptLowerTerm), None, Some(Harm::Safety);
    Apply "apply" EveryNode Switch::None, None, None;
    OneVote "one-vote" RequestVote Switch::Code, Some(Rule::Vote), Some(Harm::Safety);
    LastTerm "last-term" RequestVote Switch::Code, Some(Rule::Vote), Some(Harm::Safety);
    LastIndex "last-index" RequestVote Switch::Code, Some(Rule::Vote), Some(Harm::Safety);
    PreviousEntry "previous-entry" AppendEntries Switch::Code, Some(Rule::Accepts), Some(Harm::Safety);
    DeleteConflicts "delete-conflicts" AppendEntries Switch::Code, Some(Rule::Keep), Some(Harm::Safety);
    KeepMatches "keep-matches" AppendEntries Switch::Code, Some(Rule::Keep), Some(Harm::Safety);
    CommitLimit "commit-limit" AppendEntries Switch::Code, Some(Rule::LearnsCommit), Some(Harm::Safety);
    RandomTimeout "random-timeout" Followers Switch::SameTimeouts, None, Some(Harm::Progress);
    HearLeader "hear-leader" Followers Switch::Code, Some(Rule::RestartsTimer), Some(Harm::Progress);
    WaitAfterVote "wait-after-vote" Followers Switch::Code, Some(Rule::RestartsTimer), Some(Harm::Time);
    MajorityVotes "majority-votes" Followers Switch::Code, Some(Rule::Wins), Some(Harm::Safety);
    GiveWay "give-way" Followers Switch::None, None, None;
    Heartbeats "heartbeats" Leader Switch::RareHeartbeats, None, Some(Harm::Progress);
    Answer "answer" Leader Switch::None, None, None;
    StepBack "step-back" Leader Switch::Code, Some(Rule::RetryAfter), Some(Harm::Progress);
    MatchIndex "match-index" Leader Switch::Code, Some(Rule::Acknowledges), Some(Harm::Safety);
    MajorityCopies "majority-copies" Leader Switch::Code, Some(Rule::Reached), Some(Harm::Safety);
    OwnTerm "own-term" Leader mistake(Mistake::CommitOldTermByCounting), Some(Rule::Commits), Some(Harm::Safety);
    OneChange "one-change" BeforeChange Switch::Code, Some(Rule::MayReconfigure), Some(Harm::Safety);
    CommitFirst "commit-first" BeforeChange mistake(Mistake::ChangeBeforeCommitInTerm), Some(Rule::MayReconfigure), Some(Harm::Safety);
    LargerQuorum "larger-quorum" Membership mistake(Mistake::AddWithoutLargerQuorum), Some(Rule::QuorumAfterAdding), Some(Harm::Safety);
    JointCommit "joint-commit" Split mistake(Mistake::CommitJointWithOneSub), Some(Rule::CommitsDuringSplit), Some(Harm::Safety);
    JointElection "joint-election" Split mistake(Mistake::ElectSplitWithOldQuorum), Some(Rule::WinsDuringSplit), Some(Harm::Safety);
    JointFirst "joint-first" Split mistake(Mistake::LeaveJointEarly), None, Some(Harm::Safety);
    StayJoint "stay-joint" Split mistake(Mistake::ElectByAppendedSplitNew), Some(Rule::WinsDuringSplit), Some(Harm::Safety);
    OwnSide "own-side" Split Switch::Code, Some(Rule::CommitsDuringSplit), Some(Harm::Progress);
    KeepPromise "keep-promise" Merge mistake(Mistake::TwoMergesAtOnce), None, Some(Harm::Safety);
    AllYes "all-yes" Merge Switch::Code, Some(Rule::DecidesMerge), Some(Harm::Progress);
    NeverAlone "never-alone" Merge mistake(Mistake::DecideAlone), Some(Rule::DecidesMerge), Some(Harm::Safety);
    AllSnapshots "all-snapshots" Merge mistake(Mistake::ResumeWithoutExchange), Some(Rule::StartsMerged), Some(Harm::Safety);
    TermZero "term-zero" Epochs mistake(Mistake::CarryTermAcrossBoundary), None, Some(Harm::Safety);
    EpochVotes "epoch-votes" Epochs mistake(Mistake::VoteAcrossEpochs), None, Some(Harm::Safety);
    EpochEntries "epoch-entries" Epochs mistake(Mistake::AppendAcrossEpochs), None, Some(Harm::Safety);
    PullLimit "pull-limit" Epochs mistake(Mistake::PullPastBoundary), Some(Rule::PullsUpTo), Some(Harm::Safety);
    ApplyOnce "apply-once" Clients mistake(Mistake::RetryWithoutSessions), Some(Rule::Applies), Some(Harm::Safety);
    ConfirmRead "confirm-read" Clients mistake(Mistake::ReadFromDeposedLeader), Some(Rule::MayRead), Some(Harm::Safety);
    EndLease "end-lease" Clients mistake(Mistake::KeepLeaseThroughPause), None, Some(Harm::Safety);
    KeepEntries "keep-entries" Snapshots mistake(Mistake::CompactWithoutFollowers), None, Some(Harm::Progress);
    SnapshotHeartbeats "snapshot-heartbeats" Snapshots mistake(Mistake::SnapshotsForHeartbeats), None, Some(Harm::Progress);
    IgnoreRemoved "ignore-removed" Lagging mistake(Mistake::FollowRemovedNode), None, Some(Harm::Time);
    FreshMember "fresh-member" Lagging mistake(Mistake::CountEarlierMembership), None, Some(Harm::Safety);
    KeepBoundary "keep-boundary" Lagging mistake(Mistake::DropBoundaryEarly), None, Some(Harm::Progress);
    RememberPast "remember-past" Lagging mistake(Mistake::ForgetPast), None, Some(Harm::Progress);
}

impl Line {
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|line| line.name() == name)
    }

    /// The line whose switch sets this mistake. Of two such lines, it is the first.
    #[must_use]
    pub fn of_mistake(mistake: AnyMistake) -> Option<Self> {
        Self::ALL.into_iter().find(|&line| match line.switch() {
            Switch::Mistake(own) => own == mistake,
            _ => super::shared_mistake(line).is_some_and(|(shared, _)| mistake == shared.into()),
        })
    }

    /// Its name in links. Unlike its number, this never changes.
    #[must_use]
    pub const fn name(self) -> &'static str {
        ROWS[self as usize].name
    }

    #[must_use]
    pub const fn number(self) -> usize {
        self as usize + 1
    }

    #[must_use]
    pub const fn group(self) -> Group {
        ROWS[self as usize].group
    }

    /// The function that decides it, if readers can edit one.
    #[must_use]
    pub const fn function(self) -> Option<Rule> {
        ROWS[self as usize].function
    }

    /// The deliberate mistake that its switch sets.
    #[must_use]
    pub const fn mistake(self) -> Option<AnyMistake> {
        if let Switch::Mistake(mistake) = self.switch() { Some(mistake) } else { None }
    }

    /// `None` if it has no switch.
    #[must_use]
    pub const fn harm(self) -> Option<Harm> {
        ROWS[self as usize].harm
    }

    #[must_use]
    pub const fn has_switch(self) -> bool {
        !matches!(self.switch(), Switch::None)
    }

    pub(super) const fn switch(self) -> Switch {
        ROWS[self as usize].switch
    }

    /// Whether a node that makes its mistake does not ask its function.
    pub(super) const fn outranks_function(self) -> bool {
        matches!(
            self,
            Self::MajorityVotes
                | Self::MajorityCopies
                | Self::AllSnapshots
                | Self::ApplyOnce
                | Self::ConfirmRead
        )
    }

    /// How its function looks without it. The edits of one function can be combined.
    pub(super) const fn edit(self) -> Option<Edit> {
        Some(match self {
            Self::KeepTerm => Edit::Never("field === \"term\""),
            Self::KeepVote => Edit::Never("field === \"votedFor\""),
            Self::KeepLog => Edit::Never("field === \"log\""),
            Self::FreshVote => Edit::LastStatement("return false;"),
            Self::OneVote => Edit::CommentOut("if (me.votedFor"),
            Self::LastTerm => Edit::CommentOut("if (candidate.last.term"),
            Self::DeleteConflicts => Edit::CommentOut("if (me.log"),
            Self::KeepMatches => {
                Edit::LastStatement("return message.previous.index + message.entries.length;")
            }
            Self::CommitLimit => Edit::LastStatement("return Math.max(me.commit, message.commit);"),
            Self::HearLeader => Edit::Never("event === \"heard from leader\""),
            Self::WaitAfterVote => Edit::Never("event === \"granted vote\""),
            Self::MajorityVotes => Edit::LastStatement("return votes.length >= members.length / 2;"),
            Self::StepBack => Edit::LastStatement("return message.previous.index;"),
            Self::MatchIndex => Edit::LastStatement("return me.last.index;"),
            Self::MajorityCopies => Edit::LastStatement("return sorted[0];"),
            Self::OneChange => Edit::CommentOut("if (me.configuration"),
            Self::LargerQuorum => Edit::LastStatement("return majority;"),
            Self::JointCommit => Edit::Replace(
                "step === \"C_joint\" ? members : subcluster",
                "/* step === \"C_joint\" ? members : */ subcluster",
            ),
            Self::JointElection => Edit::Replace(
                "if (own.length <= members.length / 2) return false;\n  }\n  return true;",
                "// if (own.length <= members.length / 2) return false;\n  }\n  return votes.length > subclusters.reduce((all, members) => all + members.length, 0) / 2;",
            ),
            Self::OwnSide => Edit::Replace(
                "  return own.length",
                "  if (step === \"C_new\" && have.length <= members.length / 2) return false; // added\n  return own.length",
            ),
            Self::NeverAlone => Edit::Replace(
                "if (role !== \"coordinator\") return false;",
                "if (role !== \"coordinator\") return /* false */ true;",
            ),
            Self::PullLimit => Edit::LastStatement("return commit;"),
            Self::LastIndex
            | Self::PreviousEntry
            | Self::OwnTerm
            | Self::CommitFirst
            | Self::AllYes
            | Self::AllSnapshots
            | Self::ApplyOnce
            | Self::ConfirmRead => Edit::LastStatement("return true;"),
            _ => return None,
        })
    }
}
