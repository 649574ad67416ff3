//! The committed entry that a node has lost, if the log proves it.

use recraft_protocol::types::NodeSet;
use recraft_scene::face::CellFace;
use recraft_scene::subject::Harm;
use recraft_trace::event::Entry;
use recraft_trace::rules::Rule;
use recraft_trace::state::NodeState;

use super::{LogSource, id};

pub(super) fn lost_entry(source: &LogSource<'_>) -> Option<Harm> {
    let (trace, broken) = (source.moment.trace, source.moment.broken?);
    if broken.rule != Rule::CommittedStays || source.moment.event < broken.at() {
        return None;
    }
    let node = trace.events().get(broken.at())?.node;
    let (before, after) = (trace.state(broken.at().checked_sub(1)?), trace.state(broken.at()));
    let (had, has) = (before.nodes.get(node.place())?, after.nodes.get(node.place())?);
    let mut deleted = had.log.entries().rev().filter(|entry| entry.term.is_some() && lacks(has, entry));
    let is_committed = |entry: &&Entry| {
        let knows = |other: &NodeState| other.commit >= Some(entry.index) && holds(other, entry);
        before.nodes.iter().any(|other| other.cluster == had.cluster && knows(other))
    };
    let entry = deleted.find(is_committed)?;
    let is_still_lost = lacks(source.state.nodes.get(node.place())?, entry);
    let keepers = source.states().filter(|(_, other)| other.cluster == had.cluster && holds(other, entry));
    let term = entry.term?.term.try_into().ok()?;
    Some(Harm {
        index: entry.index,
        face: entry.value.as_ref().map_or(CellFace::Term(term), |value| CellFace::Value(value.to_string())),
        lost_by: if is_still_lost { NodeSet::from_iter([id(node)]) } else { NodeSet::new() },
        kept_by: keepers.map(|(node, _)| id(node)).collect(),
        // A log rarely shows all entries of all nodes.
        is_last_copy: false,
    })
}

fn holds(node: &NodeState, entry: &Entry) -> bool {
    node.log.term(entry.index) == entry.term
}

/// Whether it is known that the node has no entry there, or another one.
fn lacks(node: &NodeState, entry: &Entry) -> bool {
    let is_too_short = node.log.last().is_some_and(|last| last < entry.index);
    is_too_short || node.log.term(entry.index).is_some_and(|term| Some(term) != entry.term)
}
