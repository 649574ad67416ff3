//! The result of the safety checks, with evidence for each violation.

use recraft_checks::{Property, Violation};
use recraft_session::feed::FeedLine;
use recraft_session::past::event;
use recraft_sim::world::World;

/// A safety property and its violations.
#[derive(Clone, Debug, PartialEq)]
pub struct CheckedProperty {
    pub property: Property,
    /// How often the property was checked.
    pub checked: u64,
    /// Empty while the property is true.
    pub violations: Vec<Proof>,
}

/// A violation and the events that prove it.
#[derive(Clone, Debug, PartialEq)]
pub struct Proof {
    pub violation: Violation,
    /// The events that contradict each other. Events that are no longer in the record are left out.
    pub evidence: Vec<FeedLine>,
}

/// How many violations of a property are shown with their evidence at most.
const PROOFS_MAX: usize = 20;

/// The state of every safety property.
pub fn checked_properties(world: &World) -> Vec<CheckedProperty> {
    let of = |property: Property| {
        let status = world.checks().status(property);
        let violations = status.violations.iter().take(PROOFS_MAX);
        CheckedProperty {
            property,
            checked: status.checked,
            violations: violations.map(|it| proof(it, world)).collect(),
        }
    };
    Property::ALL.into_iter().map(of).collect()
}

fn proof(violation: &Violation, world: &World) -> Proof {
    let kept = violation.events.iter().filter_map(|&seq| event(world, seq));
    Proof {
        violation: violation.clone(),
        evidence: kept.map(|event| FeedLine::of(event, world.names())).collect(),
    }
}
