//! Editions of the protocol. A correction changes what nodes do, so a saved run could end differently. Each correction
//! therefore belongs to an edition, and a node can still follow an earlier one. [`Correction`] lists them.
//!
//! The editions differ in how long a cluster can wait. The one known exception is [`Correction::NeverJoinAncestor`]: without
//! it, a node can cross the end of a cluster twice. This violates the property that epochs and terms never go back.
//!
//! The code in `node` is the latest edition. What nodes did before is in the folder `node/earlier`, which you can skip. For
//! the next correction, add an edition and a row to the table below, and move the present behaviour into this folder. If
//! only one condition differs, leave the code where it is, and guard it with `Node::lacks`.

use core::fmt;

use serde::{Deserialize, Serialize};

use crate::mistakes::Mistake;

/// Makes an enum of the table of corrections. Each row has the edition, the name, and what a node does from then on.
macro_rules! corrections {
    ($($edition:literal $name:ident $rule:literal)*) => {
        /// A correction of the protocol.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum Correction {
            $(#[doc = concat!("Edition ", $edition, ": ", $rule)] $name,)*
        }

        impl Correction {
            /// The first edition with this correction.
            #[must_use]
            pub const fn edition(self) -> Edition {
                match self {
                    $(Self::$name => Edition($edition),)*
                }
            }
        }
    };
}

corrections! {
    2 HeartbeatsBesideSnapshot       "A follower gets heartbeats while its snapshot is on its way."
    2 KeepEntriesForFollowers        "A leader does not compact the entries that its followers need."
    2 RememberPast                   "A cluster remembers from which clusters it comes, and which merges it has aborted."
    2 LeaderIgnoresRemovedNode       "The term of a removed node does not depose a leader."
    3 AcknowledgeSnapshotAgain       "The answer to a heartbeat replaces a lost answer to a snapshot."
    3 LimitSnapshotPause             "The pause before a leader repeats a snapshot has a limit."
    3 PresentDataAfterMerge          "A member that does not get the snapshots of a merge gets the present data."
    3 FreedNodeJoins                 "A node that a merge has freed can join a cluster while it still keeps its snapshot."
    3 RepeatAborts                   "The aborts of merges are announced in turn, and again. A node remembers that it has heard one."
    4 EntriesWaitOnlyForAnswers      "Entries never wait for a heartbeat, or for the answer to one."
    4 KeepMoreForSlowSnapshots       "A leader keeps more entries after a large or slow snapshot."
    4 DoubtLateRequests              "One late request for a snapshot does not cost a second snapshot."
    4 AskLeaderAfterMerge            "A member also asks its leader for the snapshots of a merge. No time limit ends the exchange."
    4 KeepEarlyRequest               "A node handles a request again if it came too early for the new cluster."
    4 NoteAddition                   "A new member does not leave because of an entry from before its addition."
    4 FormerLeaderIgnoresRemovedNode "A former leader does not pass on the term of a removed node."
    5 FollowerStates                 "A follower is in one state. A silence does not end the transfer of its snapshot."
    5 OneLogLimit                    "The log of a leader has one limit, whatever its followers do."
    5 RefusalNamesEntry              "Late refusals do not cost a snapshot. A node that has lost its log names the entry that it lacks."
    5 KeepLatestRequest              "Of several early requests, a node keeps the one with the latest epoch and term."
    5 PullAfterEachCrossing          "A node that is still behind pulls again, however it has crossed the last boundary."
    5 NeverJoinAncestor              "A node that has joined a cluster, or has seen its end, ignores late snapshots of its ancestors."
    6 RefusalIsAnswer                "A refusal is a sign of life, even if it may be old. The leader believes a follower that keeps refusing."
    6 SnapshotAfterAnswer            "A snapshot begins only if the follower has answered since its entries were compacted."
    7 ProbeIgnoresOldAcknowledgement "With pipelining, an old acknowledgement does not end probing, and causes no message."
    7 FullWindowGetsNoEntries        "Reads and heartbeats carry no entries to a follower whose window is full."
    8 KeepEarlyMergeMessages         "A node handles a message about the snapshots of a merge again if it came too early."
    8 NameNextLeader                 "A node that was asked to prepare tells the coordinator of the next leader, which commits its no-op before it votes."
    8 PullSkipsOwnTurn               "After an answer that cannot help, a node that pulls does not wait for an answer of its own."
    8 WindowCountsOnlyEntries        "Reads and heartbeats take no room in the window of pipelining."
    8 ReportTurnedAwayRequests       "A leader that steps down reports its responses to the clients that still wait."
}

/// An edition of the protocol. The default is the latest one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "u32", into = "u32")]
pub struct Edition(u8);

impl Edition {
    /// Edition 1.
    pub const FIRST: Self = Self(1);
    /// Edition 2: clusters keep going during slow snapshots, and without their first members.
    pub const PROGRESS: Self = Self(2);
    /// Edition 3: the present members help a node that waits.
    pub const RECOVERY: Self = Self(3);
    /// Edition 4: slow does not mean gone, and nothing waits for a timer if an answer has come.
    pub const PATIENCE: Self = Self(4);
    /// Edition 5: a leader has one state for each follower, and one limit for its log.
    pub const FOLLOWER_STATES: Self = Self(5);
    /// Edition 6: a leader judges its followers by their answers.
    pub const ANSWERS: Self = Self(6);
    /// Edition 7: with pipelining, the number of messages in flight does not grow with a follower's backlog. In the simulator, a
    /// forced recovery can drop the plan of a split or a merge.
    pub const FLOW_CONTROL: Self = Self(7);
    /// Edition 8: a message that comes too early for a merge costs no retry, and entries do not wait for reads.
    pub const NO_IDLING: Self = Self(8);
    /// The edition with all corrections.
    pub const LATEST: Self = Self::NO_IDLING;

    /// The editions before this one, the latest first.
    pub fn earlier(self) -> impl Iterator<Item = Self> {
        (Self::FIRST.0..self.0).rev().map(Self)
    }

    /// Whether this edition has the correction.
    #[must_use]
    pub const fn has(self, correction: Correction) -> bool {
        self.0 >= correction.edition().0
    }

    /// Whether this edition behaves like a node with this deliberate mistake.
    pub(crate) const fn makes(self, mistake: Mistake) -> bool {
        let correction = match mistake {
            Mistake::SnapshotsForHeartbeats => Correction::HeartbeatsBesideSnapshot,
            Mistake::CompactWithoutFollowers => Correction::KeepEntriesForFollowers,
            Mistake::ForgetPast => Correction::RememberPast,
            Mistake::FollowRemovedNode => Correction::LeaderIgnoresRemovedNode,
            _ => return false,
        };
        !self.has(correction)
    }
}

impl Default for Edition {
    fn default() -> Self {
        Self::LATEST
    }
}

/// Writes the number.
impl fmt::Display for Edition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl From<Edition> for u32 {
    fn from(edition: Edition) -> Self {
        edition.0.into()
    }
}

impl TryFrom<u32> for Edition {
    type Error = UnknownEdition;

    fn try_from(number: u32) -> Result<Self, UnknownEdition> {
        let edition = u8::try_from(number).ok().map(Self);
        edition.filter(|edition| (Self::FIRST..=Self::LATEST).contains(edition)).ok_or(UnknownEdition(number))
    }
}

/// There is no edition with this number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnknownEdition(pub u32);

impl fmt::Display for UnknownEdition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "there is no edition {} of the protocol; the editions are 1 to {}", self.0, Edition::LATEST)
    }
}

impl core::error::Error for UnknownEdition {}
