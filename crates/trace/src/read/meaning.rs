//! What a sentence in a log means. Users and the files in `formats` use the same names.

use crate::event::Cause;

/// An enum whose variants have names in files.
macro_rules! named {
    ($(#[$about:meta])* $type:ident { $($(#[$note:meta])* $variant:ident = $name:literal,)* }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum $type { $($(#[$note])* $variant,)* }

        impl $type {
            pub(crate) const NAMES: &[(&str, Self)] = &[$(($name, Self::$variant)),*];

            pub(crate) fn named(name: &str) -> Option<Self> {
                Self::NAMES.iter().find(|(known, _)| *known == name).map(|(_, it)| *it)
            }
        }
    };
}
pub(super) use named;

named! {
    /// What a node does or says. The meanings up to `stops` are also for the phrases of users.
    Meaning {
        Nothing = "nothing",
        Candidate = "candidate",
        Leader = "leader",
        Follower = "follower",
        AsksForVote = "asks for vote",
        Votes = "votes",
        RefusesVote = "refuses vote",
        GetsVote = "gets vote",
        /// The node sends entries or a heartbeat.
        SendsEntries = "sends entries",
        /// The node receives entries or a heartbeat.
        GetsEntries = "gets entries",
        /// The line contains the commit index of the node.
        Commits = "commits",
        /// The line contains the term, the vote or the leader of the node.
        State = "state",
        /// The line contains the log of the node.
        Log = "log",
        /// The node starts its election timer again.
        ResetsTimer = "resets timer",
        /// The node knows no leader at the moment.
        HasNoLeader = "has no leader",
        /// The node starts, for the first time or after a crash.
        Starts = "starts",
        Stops = "stops",
        PreCandidate = "pre-candidate",
        /// A candidate, or only a node that asks for pre-votes: other lines show which.
        PerhapsCandidate = "perhaps candidate",
        /// The node hears from another one. The line does not say what.
        GetsMessage = "gets message",
        GetsRequest = "gets request",
        GetsRefusal = "gets refusal",
        /// The node has heard from a leader, so it ignores a candidate.
        HasLeader = "has leader",
        /// The node no longer has a leader.
        LosesLeader = "loses leader",
        /// The node was leader until now, because a majority does not respond.
        LosesMajority = "loses majority",
        /// The node was leader until now.
        Led = "led",
        /// A leader was elected a moment ago. If the line names it, this can be another name than in other lines.
        RecentElection = "recent election",
        HandsOver = "hands over",
        TakesOver = "takes over",
        /// A test has found several leaders in one term.
        SeveralLeaders = "several leaders",
        Members = "members",
        /// The same, with decimal numbers as names.
        DecimalMembers = "decimal members",
        /// The line contains the name of the server, or the id that other lines use instead of this name.
        HasName = "has name",
        HasId = "has id",
        /// The line contains timers. The election timeout is random, between this value and its double.
        HasTimers = "has timers",
        /// See [`Connection`](crate::event::Connection).
        GetsConnection = "gets connection",
        LosesConnection = "loses connection",
        PeerClosesConnection = "peer closes connection",
        LeaderClosesConnection = "leader closes connection",
        /// The line has words about leaders, but is usual in a healthy cluster. It is no event.
        Usual = "usual",
    }
}

const CAUSES: [(&str, Cause); 8] = [
    ("lost log", Cause::LostLog),
    ("slow disk", Cause::SlowDisk),
    ("other clock", Cause::OtherClock),
    ("bad certificate", Cause::BadCertificate),
    ("other cluster", Cause::OtherCluster),
    ("removed member", Cause::RemovedMember),
    ("no memory", Cause::NoMemory),
    ("no connection", Cause::NoConnection),
];

/// What is behind the `=` of a sentence: `leader`, `votes + pre-vote`, `stops + no memory`
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Interpretation {
    pub(super) meaning: Meaning,
    pub(super) is_pre_vote: bool,
    pub(super) cause: Option<Cause>,
}

impl Interpretation {
    pub(super) fn named(names: &str) -> Option<Self> {
        let mut interpretation = Self { meaning: Meaning::Nothing, is_pre_vote: false, cause: None };
        for name in names.split(" + ").map(str::trim) {
            let cause = CAUSES.into_iter().find(|(known, _)| *known == name).map(|(_, cause)| cause);
            match (name, cause) {
                ("pre-vote", _) => interpretation.is_pre_vote = true,
                (_, Some(_)) => interpretation.cause = cause,
                _ => interpretation.meaning = Meaning::named(name)?,
            }
        }
        Some(interpretation)
    }
}

/// The names of the meanings that a phrase of a user can have.
pub fn meanings() -> impl Iterator<Item = &'static str> {
    Meaning::NAMES.iter().take(Meaning::Stops as usize + 1).map(|(name, _)| *name)
}
