//! Deliberate mistakes: rules of the protocol that you can switch off.
//!
//! They show a class that the checks find each violation, and the tests use them too. All are off by default.
//! Each mistake is one small change, next to the correct rule in the code.

use alloc::string::ToString;
use alloc::vec::Vec;
use core::fmt;

use serde::de::{DeserializeSeed, EnumAccess, Error, IntoDeserializer, Unexpected, VariantAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A rule of the protocol that a node can break. Shown as in scenarios and JSON, like `vote-for-stale-log`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Mistake {
    /// A leader commits an entry of an earlier term by counting acknowledgements (Raft §5.4.2, Figure 8).
    CommitOldTermByCounting,
    /// A node votes without checking that the candidate's log is up to date (Raft §5.4.1).
    VoteForStaleLog,
    /// A node forgets its vote when it restarts.
    ForgetVoteAtRestart,
    /// A node forgets its log when it restarts.
    ForgetLogAtRestart,
    /// Every quorum is one node too small.
    MajorityOffByOne,
    /// A leader changes the members before it has committed an entry of its term (P3). Raft's single-server
    /// change had this bug until 2015.
    ChangeBeforeCommitInTerm,
    /// Several nodes are added at once, but the quorum is only a majority (P2').
    AddWithoutLargerQuorum,
    /// After a split's `C_joint`, a quorum of the old cluster can elect a leader.
    ElectSplitWithOldQuorum,
    /// A split's `C_new` counts for elections as soon as it is appended, not only when it has committed.
    ElectByAppendedSplitNew,
    /// After a split's `C_joint`, a majority of one subcluster can commit entries.
    CommitJointWithOneSub,
    /// After a split, the leader stays leader and keeps its term, even if it did not append `C_new`.
    CarryTermAcrossBoundary,
    /// A leader appends `C_new` before `C_joint` has committed.
    LeaveJointEarly,
    /// After a split, a node also sends the entries after the epoch boundary to a lagging node.
    PullPastBoundary,
    /// A node votes for candidates of other epochs.
    VoteAcrossEpochs,
    /// A node accepts entries from leaders of later epochs.
    AppendAcrossEpochs,
    /// The merged cluster starts before its nodes have exchanged their data.
    ResumeWithoutExchange,
    /// A prepared cluster decides about the merge itself when it does not learn the outcome.
    DecideAlone,
    /// A cluster prepares for a second merge before the first one is decided.
    TwoMergesAtOnce,
    /// A node deletes the data that lagging nodes need as soon as it has crossed the epoch boundary itself.
    DropBoundaryEarly,
    /// A leader answers reads without checking that it is still leader.
    ReadFromDeposedLeader,
    /// A command that a client repeats is applied again.
    RetryWithoutSessions,
    /// A leader counts the entries that a node acknowledged before it left the cluster and returned.
    CountEarlierMembership,
    /// A leader keeps its lease while its process is paused, because it counts the time in heartbeats.
    KeepLeaseThroughPause,
    /// A leader that sends a snapshot to a follower sends it the snapshot again with each heartbeat, and no heartbeats.
    SnapshotsForHeartbeats,
    /// A cluster forgets from which clusters it comes, and which merges it has aborted. Only the nodes that were there
    /// know it.
    ForgetPast,
    /// A leader steps down if a node that was removed has a higher term.
    FollowRemovedNode,
    /// A leader deletes the entries that its followers still need, and sends them a snapshot instead.
    CompactWithoutFollowers,
}

impl Mistake {
    /// All mistakes, in the order of their declaration.
    pub const ALL: [Self; 27] = [
        Self::CommitOldTermByCounting,
        Self::VoteForStaleLog,
        Self::ForgetVoteAtRestart,
        Self::ForgetLogAtRestart,
        Self::MajorityOffByOne,
        Self::ChangeBeforeCommitInTerm,
        Self::AddWithoutLargerQuorum,
        Self::ElectSplitWithOldQuorum,
        Self::ElectByAppendedSplitNew,
        Self::CommitJointWithOneSub,
        Self::CarryTermAcrossBoundary,
        Self::LeaveJointEarly,
        Self::PullPastBoundary,
        Self::VoteAcrossEpochs,
        Self::AppendAcrossEpochs,
        Self::ResumeWithoutExchange,
        Self::DecideAlone,
        Self::TwoMergesAtOnce,
        Self::DropBoundaryEarly,
        Self::ReadFromDeposedLeader,
        Self::RetryWithoutSessions,
        Self::CountEarlierMembership,
        Self::KeepLeaseThroughPause,
        Self::SnapshotsForHeartbeats,
        Self::ForgetPast,
        Self::FollowRemovedNode,
        Self::CompactWithoutFollowers,
    ];

    /// The mistake with this name, or `None`.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|mistake| mistake.to_string() == name)
    }
}

/// Writes the name in scenarios, on the command line and in JSON, such as `vote-for-stale-log`.
impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

/// Any deliberate mistake. Programs rely on the variants of [`Mistake`] being complete, so further mistakes are added here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum AnyMistake {
    /// One of [`Mistake::ALL`]. That list cannot grow, because programs rely on its length.
    Listed(Mistake),
    /// A leader that sees a higher term adopts it, and stays leader (Raft §5.1).
    LeadInHigherTerm,
    /// A node handles messages from a lower term like those of its own (Raft §5.1).
    AcceptLowerTerm,
}

impl AnyMistake {
    /// All mistakes, beginning with [`Mistake::ALL`].
    pub fn all() -> impl Iterator<Item = Self> {
        Mistake::ALL.into_iter().map(Self::Listed).chain([Self::LeadInHigherTerm, Self::AcceptLowerTerm])
    }

    /// The mistake with this name, or `None`.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|mistake| mistake.to_string() == name)
    }

    /// Its position in [`Self::all`]. Saved runs contain this number, so it never changes.
    #[must_use]
    pub const fn number(self) -> u32 {
        match self {
            Self::Listed(mistake) => mistake as u32,
            Self::LeadInHigherTerm => 27,
            Self::AcceptLowerTerm => 28,
        }
    }
}

impl From<Mistake> for AnyMistake {
    fn from(mistake: Mistake) -> Self {
        Self::Listed(mistake)
    }
}

/// Writes the name, as for [`Mistake`].
impl fmt::Display for AnyMistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

/// It is written like a further variant of [`Mistake`], also in formats that have only the numbers of variants.
impl Serialize for AnyMistake {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let name = match self {
            Self::Listed(mistake) => return mistake.serialize(serializer),
            Self::LeadInHigherTerm => "lead-in-higher-term",
            Self::AcceptLowerTerm => "accept-lower-term",
        };
        serializer.serialize_unit_variant("Mistake", self.number(), name)
    }
}

impl<'de> Deserialize<'de> for AnyMistake {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_enum("Mistake", &[], Variant)
    }
}

/// Reads a mistake from the name or the number of its variant.
struct Variant;

impl<'de> DeserializeSeed<'de> for Variant {
    type Value = AnyMistake;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<AnyMistake, D::Error> {
        deserializer.deserialize_identifier(self)
    }
}

impl<'de> Visitor<'de> for Variant {
    type Value = AnyMistake;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the name of a mistake")
    }

    fn visit_enum<A: EnumAccess<'de>>(self, data: A) -> Result<AnyMistake, A::Error> {
        let (mistake, content) = data.variant_seed(self)?;
        content.unit_variant()?;
        Ok(mistake)
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<AnyMistake, E> {
        let found = AnyMistake::all().find(|mistake| u64::from(mistake.number()) == number);
        found.ok_or_else(|| E::invalid_value(Unexpected::Unsigned(number), &self))
    }

    fn visit_str<E: Error>(self, name: &str) -> Result<AnyMistake, E> {
        match AnyMistake::named(name) {
            Some(mistake) => Ok(mistake),
            // This error lists the names.
            None => Mistake::deserialize(name.into_deserializer()).map(AnyMistake::Listed),
        }
    }
}

/// A set of mistakes.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Mistakes(u32);

impl Mistakes {
    /// No mistakes: the correct protocol.
    pub const NONE: Self = Self(0);

    /// The set of these mistakes.
    pub fn of(mistakes: impl IntoIterator<Item = AnyMistake>) -> Self {
        mistakes.into_iter().fold(Self::NONE, |set, mistake| set.switched(mistake, true))
    }

    /// A set with only this mistake.
    #[must_use]
    pub const fn only(mistake: Mistake) -> Self {
        Self(1 << mistake as u32)
    }

    /// Whether `mistake` is in the set.
    #[must_use]
    pub const fn contains(self, mistake: Mistake) -> bool {
        self.0 >> mistake as u32 & 1 == 1
    }

    /// Whether the set is empty.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// This set with `mistake` added.
    #[must_use]
    pub const fn with(self, mistake: Mistake) -> Self {
        Self(self.0 | 1 << mistake as u32)
    }

    /// This set without `mistake`.
    #[must_use]
    pub const fn without(self, mistake: Mistake) -> Self {
        Self(self.0 & !(1 << mistake as u32))
    }

    /// Like [`Self::contains`], for any mistake.
    #[must_use]
    pub const fn has(self, mistake: AnyMistake) -> bool {
        self.0 >> mistake.number() & 1 == 1
    }

    /// This set with `mistake` added or removed.
    #[must_use]
    pub const fn switched(self, mistake: AnyMistake, is_made: bool) -> Self {
        let bit = 1 << mistake.number();
        Self(if is_made { self.0 | bit } else { self.0 & !bit })
    }

    /// All mistakes in this set, in the order of [`AnyMistake::all`].
    pub fn iter_all(self) -> impl Iterator<Item = AnyMistake> {
        AnyMistake::all().filter(move |&mistake| self.has(mistake))
    }

    /// The mistakes of [`Mistake::ALL`] in this set, in that order. [`Self::iter_all`] also has the others.
    pub fn iter(self) -> impl Iterator<Item = Mistake> {
        Mistake::ALL.into_iter().filter(move |&mistake| self.contains(mistake))
    }
}

impl FromIterator<Mistake> for Mistakes {
    fn from_iter<I: IntoIterator<Item = Mistake>>(mistakes: I) -> Self {
        mistakes.into_iter().fold(Self::NONE, Self::with)
    }
}

impl fmt::Debug for Mistakes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let others = self.iter_all().filter(|mistake| !matches!(mistake, AnyMistake::Listed(_)));
        f.debug_set().entries(self.iter()).entries(others).finish()
    }
}

impl Serialize for Mistakes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter_all())
    }
}

impl<'de> Deserialize<'de> for Mistakes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::<AnyMistake>::deserialize(deserializer).map(Self::of)
    }
}

#[cfg(test)]
mod tests {
    use serde::de::value::{self, U32Deserializer};

    use super::*;

    #[test]
    fn every_mistake_can_be_found_by_its_name() {
        for (place, mistake) in Mistake::ALL.into_iter().enumerate() {
            assert_eq!(Mistake::named(&mistake.to_string()), Some(mistake));
            assert_eq!(mistake as usize, place);
        }
    }

    #[test]
    fn any_mistake_has_its_own_name_and_its_own_bit() {
        for (mistake, number) in AnyMistake::all().zip(0..) {
            assert_eq!(AnyMistake::named(&mistake.to_string()), Some(mistake));
            assert_eq!(mistake.number(), number);
            let by_number: U32Deserializer<value::Error> = number.into_deserializer();
            assert_eq!(AnyMistake::deserialize(by_number), Ok(mistake));
            assert!(Mistakes::of([mistake]).iter_all().eq([mistake]));
        }
    }

    #[test]
    fn a_set_contains_exactly_the_mistakes_that_were_added() {
        let set = Mistakes::only(Mistake::DecideAlone).with(Mistake::VoteForStaleLog);
        assert!(set.iter().eq([Mistake::VoteForStaleLog, Mistake::DecideAlone]));
        assert!(set.without(Mistake::DecideAlone).without(Mistake::VoteForStaleLog).is_empty());
    }
}
