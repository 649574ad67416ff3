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
        /// The node names a leader, because its timer has not run out yet. This leader can have failed since.
        RemembersLeader = "remembers leader",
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
        /// The same in `HashiCorp`'s library, where all timers follow from the lease of the leader.
        HasLease = "has lease",
        /// The line contains the address at which the other servers reach this one.
        Listens = "listens",
        /// The line contains the name and the address of a server.
        FindsServer = "finds server",
        /// The leader lists the members, because they change.
        ChangesMembers = "changes members",
        /// The line contains the addresses of the first members.
        HasPeers = "has peers",
        /// The next start of this server has a list of members that an operator has forced.
        IsForced = "is forced",
        /// See [`Miss`](crate::event::Miss).
        MissesPeer = "misses peer",
        /// The same in a periodic check.
        MissedPeer = "missed peer",
        /// See [`Connection`](crate::event::Connection).
        GetsConnection = "gets connection",
        LosesConnection = "loses connection",
        PeerClosesConnection = "peer closes connection",
        LeaderClosesConnection = "leader closes connection",
        /// The line has words about leaders, but is usual in a healthy cluster. It is no event.
        Usual = "usual",
    }
}

impl Meaning {
    pub(super) const fn is_miss(self) -> bool {
        matches!(self, Self::MissesPeer | Self::MissedPeer)
    }

    /// Whether the line says only how the writer gets on with another server.
    pub(super) const fn is_about_connection(self) -> bool {
        self.is_miss()
            || matches!(self, Self::GetsConnection | Self::LosesConnection | Self::PeerClosesConnection)
    }

    /// Whether the line says who a server is, or how it is set up. Such a line is no event.
    pub(super) const fn is_about_setup(self) -> bool {
        matches!(
            self,
            Self::HasName
                | Self::HasId
                | Self::HasTimers
                | Self::HasLease
                | Self::Listens
                | Self::FindsServer
                | Self::ChangesMembers
                | Self::HasPeers
                | Self::IsForced
        )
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
