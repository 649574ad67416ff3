//! What a trace still proves after some of its events or fields were [dropped](crate::read::Dropped).

use crate::event::{Role, Vote};
use crate::rules::Rule;
use crate::trace::Trace;

/// Whether something that was left out can make this rule only look broken at the event `at`.
///
/// Most rules compare an event with a state that earlier lines have built. For example, a commit index may decrease after a
/// restart whose line was dropped. But no further line can excuse two lines that each name a leader of term 3.
pub(crate) fn can_explain(trace: &Trace, rule: Rule, earlier: &[usize], at: usize) -> bool {
    if !trace.is_uncertain_at(at) {
        return false;
    }
    match rule {
        Rule::ReadsSeeWrites | Rule::OnceOnly => true,
        // The rules about messages are only checked as far as a damaged trace allows.
        _ if trace.only_messages => false,
        // These also depend on nodes that the evidence does not name.
        Rule::ElectedByMajority | Rule::CommittedByMajority => true,
        _ if !earlier.iter().chain([&at]).any(|&event| lacks_lines(trace, event)) => false,
        Rule::OneLeader | Rule::OneVote | Rule::TermNeverDecreases => {
            !earlier.iter().chain([&at]).all(|&event| is_self_contained(trace, event))
        }
        _ => true,
    }
}

/// Whether something that was left out can be about the node of this event.
fn lacks_lines(trace: &Trace, index: usize) -> bool {
    let Some(dropped) = trace.dropped() else { return false };
    dropped.anonymous_from.is_some_and(|first| first <= index)
        || dropped.nodes.binary_search(&trace.events()[index].node).is_ok()
}

/// Whether an event needs neither its term nor its cluster from an earlier line.
fn is_self_contained(trace: &Trace, index: usize) -> bool {
    let facts = &trace.events()[index].facts;
    let needs_term = facts.role == Some(Role::Leader) || matches!(facts.vote, Some(Vote::For(_)));
    let has_cluster = facts.cluster.is_some() || trace.clusters().len() <= 1;
    has_cluster && (facts.term.is_some() || !needs_term)
}
