//! What makes one run differ from another one: its settings, its environment and its faults.

use std::fmt;

use recraft_sim::rng::Rng;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Circumstance {
    Compaction,
    Chunks,
    Pipelining,
    LikeEtcd,
    LargeData,
    ManyClients,
    /// A snapshot takes seconds.
    SlowLinks,
    SlowDisks,
    LostMessages,
    OneLostRequest,
    /// Latencies differ much, and some messages arrive twice.
    LateMessages,
    /// Nodes outside the cluster are down.
    DeadStrangers,
    /// One follower is far away, and each message has only one entry.
    SlowFollower,
    FollowerCrash,
    FollowerPauses,
    FollowerCutOff,
    LostDisk,
    LeaderCrash,
    LeaderPause,
    /// A partition leaves the leader with a minority.
    LeaderCutOff,
    NewMember,
    ReplacedMembers,
    TwoSplits,
    Merge,
    /// A follower loses the entries after its snapshot, and restarts at once.
    LostEntries,
    /// So many other followers are down that the leader needs the one that the faults hit.
    BareQuorum,
}

/// The percentage of runs with each circumstance. Each one is drawn by itself.
const INDEPENDENT: [(Circumstance, u64); 20] = [
    (Circumstance::Compaction, 75),
    (Circumstance::Chunks, 25),
    (Circumstance::Pipelining, 40),
    (Circumstance::LikeEtcd, 15),
    (Circumstance::LargeData, 40),
    (Circumstance::ManyClients, 20),
    (Circumstance::SlowLinks, 45),
    (Circumstance::SlowDisks, 20),
    (Circumstance::LostMessages, 25),
    (Circumstance::OneLostRequest, 40),
    (Circumstance::LateMessages, 25),
    (Circumstance::DeadStrangers, 40),
    (Circumstance::SlowFollower, 10),
    (Circumstance::FollowerCrash, 30),
    (Circumstance::FollowerPauses, 25),
    (Circumstance::FollowerCutOff, 15),
    (Circumstance::LostDisk, 10),
    (Circumstance::LeaderCrash, 25),
    (Circumstance::LeaderPause, 10),
    (Circumstance::LeaderCutOff, 15),
];

/// The same for circumstances that have their own generator. So the runs of a series that lack them stay as they were.
const DRAWN_APART: [(Circumstance, u64); 2] =
    [(Circumstance::LostEntries, 20), (Circumstance::BareQuorum, 20)];

/// A run has at most one of these, because a leader would refuse a second one.
const RECONFIGURATIONS: [(Circumstance, u64); 4] = [
    (Circumstance::NewMember, 30),
    (Circumstance::ReplacedMembers, 10),
    (Circumstance::TwoSplits, 12),
    (Circumstance::Merge, 12),
];

impl Circumstance {
    pub fn all() -> impl Iterator<Item = Self> {
        INDEPENDENT
            .into_iter()
            .chain(RECONFIGURATIONS)
            .chain(DRAWN_APART)
            .map(|(circumstance, _)| circumstance)
    }

    /// The words after "runs with".
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Compaction => "compaction",
            Self::Chunks => "chunks",
            Self::Pipelining => "pipelining",
            Self::LikeEtcd => "settings like etcd",
            Self::LargeData => "large data",
            Self::ManyClients => "many clients",
            Self::SlowLinks => "slow links",
            Self::SlowDisks => "slow disks",
            Self::LostMessages => "lost messages",
            Self::OneLostRequest => "a lost request",
            Self::LateMessages => "late messages",
            Self::DeadStrangers => "dead strangers",
            Self::SlowFollower => "a slow follower",
            Self::FollowerCrash => "a crash of a follower",
            Self::FollowerPauses => "pauses of a follower",
            Self::FollowerCutOff => "a follower that is cut off",
            Self::LostDisk => "a lost disk",
            Self::LeaderCrash => "a crash of the leader",
            Self::LeaderPause => "a pause of the leader",
            Self::LeaderCutOff => "a leader that is cut off",
            Self::NewMember => "a new member",
            Self::ReplacedMembers => "replaced members",
            Self::TwoSplits => "two splits",
            Self::Merge => "a merge",
            Self::LostEntries => "lost entries",
            Self::BareQuorum => "a bare quorum",
        }
    }
}

/// The circumstances of one run, or those that all runs of a kind have.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Circumstances(u32);

impl Circumstances {
    pub(super) fn draw(rng: &mut Rng, apart: &mut Rng) -> Self {
        let mut drawn = Self::default();
        for (circumstance, percent) in DRAWN_APART {
            if apart.percent(percent) {
                drawn = drawn.with(circumstance);
            }
        }
        for (circumstance, percent) in INDEPENDENT {
            if rng.percent(percent) {
                drawn = drawn.with(circumstance);
            }
        }
        let mut number = rng.below(100);
        for (circumstance, percent) in RECONFIGURATIONS {
            if number < percent {
                return drawn.with(circumstance);
            }
            number -= percent;
        }
        drawn
    }

    #[must_use]
    pub const fn with(self, circumstance: Circumstance) -> Self {
        Self(self.0 | 1 << circumstance as u32)
    }

    #[must_use]
    pub const fn has(self, circumstance: Circumstance) -> bool {
        self.includes(Self(0).with(circumstance))
    }

    #[must_use]
    pub const fn includes(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }

    pub fn iter(self) -> impl Iterator<Item = Circumstance> {
        Circumstance::all().filter(move |&circumstance| self.has(circumstance))
    }
}

/// Writes the kind of runs, such as `runs with slow links and a new member`.
impl fmt::Display for Circumstances {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = self.iter().map(Circumstance::name).collect();
        match names.split_last() {
            None => f.write_str("all runs"),
            Some((only, [])) => write!(f, "runs with {only}"),
            Some((last, others)) => write!(f, "runs with {} and {last}", others.join(", ")),
        }
    }
}
