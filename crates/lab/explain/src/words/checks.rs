//! Texts about the safety properties.

use recraft_checks::Property;
use recraft_i18n::t;

/// The name of a property.
#[must_use]
pub fn title(property: Property) -> &'static str {
    match property {
        Property::ElectionSafety => t!("Election safety"),
        Property::LeaderAppendOnly => t!("Leader append-only"),
        Property::LogMatching => t!("Log matching"),
        Property::LeaderCompleteness => t!("Leader completeness"),
        Property::StateMachineSafety => t!("State-machine safety"),
        Property::TimeNeverGoesBack => t!("Epoch and term never decrease"),
        Property::BoundaryAgreement => t!("Boundary agreement"),
        Property::RangeOwnership => t!("Range ownership"),
        Property::TwoPhaseAgreement => t!("Two-phase agreement"),
        Property::NoDoubleVote => t!("No double vote"),
        Property::Linearizability => t!("Linearizability"),
        Property::ExactlyOnce => t!("Exactly once"),
        Property::NothingLost => t!("No lost writes"),
        Property::CommittedOnQuorum => t!("Committed on a quorum"),
    }
}

/// The statement that must always be true, in one sentence.
#[must_use]
pub fn meaning(property: Property) -> &'static str {
    match property {
        Property::ElectionSafety => {
            t!("In each cluster there is at most one leader for each epoch and term.")
        }
        Property::LeaderAppendOnly => {
            t!("A leader never overwrites or deletes entries in its own log; it only appends new ones.")
        }
        Property::LogMatching => {
            t!(
                "If two logs of a lineage have an entry with the same index, epoch and term, the logs are identical up to that entry."
            )
        }
        Property::LeaderCompleteness => t!("Every committed entry is in the log of every later leader."),
        Property::StateMachineSafety => {
            t!("No two nodes of a lineage apply different entries at the same index.")
        }
        Property::TimeNeverGoesBack => t!("A node's epoch and term never decrease."),
        Property::BoundaryAgreement => t!("All nodes that leave a cluster leave it at the same entry."),
        Property::RangeOwnership => {
            t!("At any time, at most one cluster can commit a write to a key, and every key has an owner.")
        }
        Property::TwoPhaseAgreement => {
            t!("All participants of a merge end it the same way: none commits while another aborts.")
        }
        Property::NoDoubleVote => t!("No node votes for two candidates in the same cluster, epoch and term."),
        Property::Linearizability => {
            t!(
                "Clients get the same responses as from a single copy of the data that handles one request at a time, in real-time order."
            )
        }
        Property::ExactlyOnce => {
            t!("A client's command takes effect exactly once, no matter how often it is sent or committed.")
        }
        Property::NothingLost => {
            t!("Nothing that was committed, or confirmed to a client, is ever lost.")
        }
        Property::CommittedOnQuorum => {
            t!("When a leader commits an entry, a quorum of the current members has it in their logs.")
        }
    }
}
