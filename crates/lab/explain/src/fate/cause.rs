//! Finds the event that gave the receiver the value which decides about a message.

use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::LogId;
use recraft_sim::delivery::Handling;
use recraft_sim::event::{Event, What};
use recraft_sim::flight::Cargo;

use super::{Comparison, Reaction, deciding_variable};
use crate::words::papers::Variable;

/// The last event before the step that changed the receiver's deciding value. `None` if no event has reported the
/// value, or if that is too long ago.
#[must_use]
pub fn last_change<'a>(cargo: &Cargo, handling: &'a Handling) -> Option<&'a Event> {
    let node = &handling.node.as_ref()?.before;
    let variable = deciding_variable(cargo, handling)?;
    let entry = match Reaction::of(cargo, handling) {
        Reaction::Refuses { comparison: Some(Comparison::PreviousEntry { own, .. }), .. } => own,
        Reaction::Refuses { comparison: Some(Comparison::RemovingEntry { .. }), .. } => return None,
        _ => node.log().last(),
    };
    for event in handling.earlier.iter().rev().filter(|event| event.node() == Some(node.id())) {
        let What::Observed { observation, .. } = &event.what else { continue };
        if let Some(has_set_it) = changes(observation, variable, entry, node) {
            return if has_set_it { Some(event) } else { None };
        }
    }
    None
}

/// `None` if an observation leaves the value alone. Otherwise, whether it has set the value that the node has now.
fn changes(observation: &Observation, variable: Variable, entry: LogId, node: &Node) -> Option<bool> {
    use {Observation as O, Variable as V};
    let is_about_log =
        matches!(variable, V::LastLogIndex | V::LastLogTerm | V::PrevLogIndex | V::PrevLogTerm);
    match (variable, observation) {
        // These replace the node's state, and do not say with what.
        (_, O::Joined { .. } | O::BecameSpare { .. }) => Some(false),
        (V::Epoch, O::EpochEntered { at, .. }) => Some(at.epoch == node.at().epoch),
        (
            V::Term,
            O::TermRaised { to: at, .. } | O::StoodForElection { at, .. } | O::EpochEntered { at, .. },
        ) => Some(*at == node.at()),
        (V::CandidateId, O::VoteGranted { to, .. }) => Some(node.voted_for() == Some(*to)),
        (V::CandidateId, O::StoodForElection { .. }) => Some(node.voted_for() == Some(node.id())),
        (_, O::EpochEntered { .. }) if is_about_log => Some(false),
        (_, O::Appended { first, last, .. }) if is_about_log && *first <= entry.index => {
            Some(*last == entry.index || (variable == V::PrevLogTerm && *last > entry.index))
        }
        (_, O::Proposed { entry: new }) if is_about_log && new.id.index <= entry.index => {
            Some(new.id == entry)
        }
        _ => None,
    }
}
