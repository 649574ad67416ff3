//! How a run can fail.

use std::fmt;

use recraft_checks::{Property, Violation};
use serde::{Deserialize, Serialize};

/// Why a run failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failure {
    /// A safety property was violated. This is the first violation that was found.
    Unsafe(Violation),
    /// After the run has settled, the data does not match the committed entries and the responses to clients.
    Lost(String),
    /// The run has not settled in the quiet phase.
    Stuck(String),
    /// A client or a node has waited too long, although a majority of each cluster was up and connected.
    Late(String),
    /// Far more messages are in flight than the window of pipelining explains.
    Flood(String),
}

/// The kind of a failure. It must stay the same while a run is made shorter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FailureKind {
    /// This property was violated first.
    Unsafe(Property),
    /// Something was lost or duplicated.
    Lost,
    /// The run did not settle.
    Stuck,
    /// A client or a node waited too long.
    Late,
    /// Too many messages were in flight.
    Flood,
}

impl Failure {
    #[must_use]
    pub const fn kind(&self) -> FailureKind {
        match self {
            Self::Unsafe(violation) => FailureKind::Unsafe(violation.property),
            Self::Lost(_) => FailureKind::Lost,
            Self::Stuck(_) => FailureKind::Stuck,
            Self::Late(_) => FailureKind::Late,
            Self::Flood(_) => FailureKind::Flood,
        }
    }
}

impl fmt::Display for FailureKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unsafe(property) => write!(f, "{property}"),
            Self::Lost => f.write_str("lost"),
            Self::Stuck => f.write_str("stuck"),
            Self::Late => f.write_str("late"),
            Self::Flood => f.write_str("flood"),
        }
    }
}
