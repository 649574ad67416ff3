//! The safety properties that the checks watch.

use std::fmt;

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Property {
    /// At most one leader in each cluster, epoch and term (Raft §5.2).
    ElectionSafety,
    /// A leader never changes or deletes an entry of its log (Raft §5.3).
    LeaderAppendOnly,
    /// Entries with the same index and term are the same, and so are all entries before them (Raft §5.3).
    LogMatching,
    /// Every later leader has all committed entries in its log (Raft §5.4).
    LeaderCompleteness,
    /// Two nodes never apply different entries at the same index (Raft §5.4.3).
    StateMachineSafety,
    /// A node's epoch and term never go back.
    TimeNeverGoesBack,
    /// All nodes that leave a cluster leave it at the same entry.
    BoundaryAgreement,
    /// For each key, at most one cluster at a time can commit a write, and no key is lost.
    RangeOwnership,
    /// A merge ends in the same way for all its clusters: either all commit it or all abort it (ReCraft §V).
    TwoPhaseAgreement,
    /// A node votes at most once in each cluster, epoch and term (Raft §5.2).
    NoDoubleVote,
    /// A single store could give the same responses to clients. It carries out one operation at a time, each
    /// between its request and its response.
    Linearizability,
    /// Each command of a client's session takes effect once, even if it is sent and committed several times
    /// (Raft §8).
    ExactlyOnce,
    /// Later data always contains everything that was committed, and every write that a client knows to be
    /// done.
    NothingLost,
    /// When a leader commits an entry, a quorum of its configuration has it (Raft §5.3).
    CommittedOnQuorum,
}

/// Writes the name in scenarios, on the command line and in JSON, such as `log-matching`.
impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

impl Property {
    /// All properties, in the order in which the page shows them.
    pub const ALL: [Self; 14] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::TimeNeverGoesBack,
        Self::BoundaryAgreement,
        Self::RangeOwnership,
        Self::TwoPhaseAgreement,
        Self::NoDoubleVote,
        Self::Linearizability,
        Self::ExactlyOnce,
        Self::NothingLost,
        Self::CommittedOnQuorum,
    ];
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_property_has_the_same_name_in_json() {
        for (place, property) in Property::ALL.into_iter().enumerate() {
            assert_eq!(property as usize, place);
            assert_eq!(serde_json::to_string(&property).unwrap(), format!("\"{property}\""));
        }
    }
}
