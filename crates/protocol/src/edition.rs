//! Editions of the protocol. A correction changes what nodes do, so a saved run could end differently. Each correction
//! therefore belongs to an edition, and a node can still follow an earlier one.
//!
//! | Edition | What it corrects |
//! | --- | --- |
//! | 1 | |
//! | 2 | A follower gets heartbeats while its snapshot is on its way, and the leader keeps the entries after it. A cluster remembers its past. The term of a removed node does not depose a leader |
//! | 3 | A node does not wait for a certain machine or a single message if the present members can help |
//! | 4 | A slow transfer is not given up while it makes progress. Entries do not wait for a heartbeat. A request that comes too early for a new cluster is handled later. A new member does not leave because of an older entry |
//!
//! All editions are safe. They differ only in how long a cluster can wait.
//!
//! For the next correction, add an edition, and keep the earlier behaviour behind a comparison with it.

use core::fmt;

use serde::{Deserialize, Serialize};

use crate::mistakes::Mistake;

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
    /// The edition with all corrections.
    pub const LATEST: Self = Self::PATIENCE;

    /// The editions before this one, the latest first.
    pub fn earlier(self) -> impl Iterator<Item = Self> {
        (Self::FIRST.0..self.0).rev().map(Self)
    }

    /// Whether this edition behaves like a node with this deliberate mistake.
    pub(crate) const fn makes(self, mistake: Mistake) -> bool {
        self.0 < Self::PROGRESS.0
            && matches!(
                mistake,
                Mistake::SnapshotsForHeartbeats
                    | Mistake::ForgetPast
                    | Mistake::FollowRemovedNode
                    | Mistake::CompactWithoutFollowers
            )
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
