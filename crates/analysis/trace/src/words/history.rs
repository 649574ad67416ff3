//! The sentences about servers that begin a new history.

use recraft_i18n::punctuation::{two_sentences, with_full_stop};
use recraft_i18n::{t, tn};

use crate::event::{NewHistory, Node};
use crate::leadership::Reason;
use crate::trace::Trace;
use crate::words::leaders::reason;
use crate::words::members::with_and;

/// Says who has begun a new history, once for each kind. `when` names the moment of an event.
pub(super) fn beginnings(trace: &Trace, when: &dyn Fn(usize) -> String) -> Vec<String> {
    let mut said = Vec::new();
    for kind in [NewHistory::Alone, NewHistory::Restored, NewHistory::Forced] {
        let events = trace.events();
        let Some(first) = events.iter().position(|event| event.facts.new_history == Some(kind)) else {
            continue;
        };
        let starts = events.iter().filter(|event| event.facts.new_history == Some(kind));
        let mut nodes: Vec<Node> = starts.map(|event| event.node).collect();
        nodes.sort_unstable();
        nodes.dedup();
        let meaning = t!("A new history begins at {time}.", time = when(first));
        said.push(two_sentences(beginning(trace, kind, &nodes), meaning));
    }
    if let Some((old, why)) =
        trace.elections().iter().filter_map(|it| it.replaced).rfind(|(_, why)| *why == Reason::LeftBehind)
    {
        said.push(with_full_stop(&reason(trace.name(old), why)));
    }
    said
}

fn beginning(trace: &Trace, kind: NewHistory, nodes: &[Node]) -> String {
    let count = nodes.len();
    let nodes = with_and(trace, nodes);
    match kind {
        NewHistory::Alone => {
            tn!(count, "{count} new server first started alone.", "{count} new servers first started alone.")
        }
        NewHistory::Restored => {
            tn!(
                count,
                "{nodes} was restored from a snapshot.",
                "{nodes} were restored from a snapshot.",
                nodes
            )
        }
        NewHistory::Forced => {
            tn!(
                count,
                "{nodes} was forced to start a new cluster.",
                "{nodes} were forced to start a new cluster.",
                nodes
            )
        }
    }
}

/// What can break a rule in the log of a server, although the server has no bug. `None` for other traces.
#[must_use]
pub fn innocent_explanations(trace: &Trace) -> Option<&'static str> {
    if !trace.is_excerpt() {
        return None;
    }
    Some(t!(
        "This need not be a bug. Was data restored or deleted, was a new cluster forced, or are the logs from different clusters?"
    ))
}
