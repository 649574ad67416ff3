//! Who waits for what at the end of a recording. If a test has only run out of time, no rule explains it, but these
//! facts show where to look.

use recraft_words::{t, tn};

use crate::event::{Kind, Message, Node, NodeSet, Role, Term, What};
use crate::state::NodeState;
use crate::trace::Trace;

use super::messages::names;

/// The last few messages can still be on their way, so fewer than this say nothing.
const SEVERAL: usize = 3;

/// `when` names the moment of an event.
#[must_use]
pub fn waiting(trace: &Trace, when: &dyn Fn(usize) -> String) -> Vec<String> {
    let mut said = Vec::new();
    if !trace.is_recording() || trace.nodes().len() > NodeSet::MAX {
        return said;
    }
    for (node, state) in (0..).map(Node).zip(&trace.last_state().nodes) {
        let name = trace.name(node);
        if state.up == Some(false) {
            said.push(t!("At the end, {node} is down.", node = name));
            continue;
        }
        if state.cut.len() + 1 == trace.nodes().len() {
            said.push(t!("At the end, {node} cannot reach any other node.", node = name));
        }
        said.extend(unanswered(trace, node, when));
        said.extend(refusals(trace, node, when));
        said.extend(match (state.role, state.term) {
            (Some(Role::Candidate), Some(term)) => Some(votes(trace, node, term)),
            (Some(Role::Leader), Some(term)) => commit(trace, node, term, state),
            _ => None,
        });
    }
    let count = |is: fn(&What) -> bool| trace.events().iter().filter(|event| is(&event.what)).count();
    let open = count(|what| matches!(what, What::Asked(_)))
        .saturating_sub(count(|what| matches!(what, What::Answered(_))));
    said.extend((open > 0).then(|| {
        tn!(
            open,
            "{count} request of a client got no response.",
            "{count} requests of clients got no response."
        )
    }));
    said
}

fn sent_by(trace: &Trace, node: Node) -> impl Iterator<Item = &Message> {
    trace.messages().iter().rev().filter(move |message| message.from == Some(node))
}

/// The requests that a node has got since its last response.
fn unanswered(trace: &Trace, node: Node, when: &dyn Fn(usize) -> String) -> Option<String> {
    let is_request = |message: &Message| matches!(message.kind, Kind::Vote | Kind::Append | Kind::Snapshot);
    let answered = sent_by(trace, node).find(|message| !is_request(message)).and_then(|message| message.sent);
    let requests = trace.messages().iter().filter(|message| message.to == Some(node) && is_request(message));
    let arrivals = requests.filter_map(|message| message.received).filter(|event| Some(*event) > answered);
    let (count, first) = (arrivals.clone().count(), arrivals.min()?);
    (count >= SEVERAL).then(|| {
        t!(
            "Since {time}, {node} has received {count} requests, and has not answered any. Check whether it waits for a lock.",
            time = when(first),
            node = trace.name(node),
            count
        )
    })
}

fn refusals(trace: &Trace, node: Node, when: &dyn Fn(usize) -> String) -> Option<String> {
    let responses = sent_by(trace, node).filter(|message| message.kind == Kind::AppendResponse);
    let (last, first) = responses.take_while(|message| message.ok == Some(false)).enumerate().last()?;
    let (count, time) = (last + 1, when(first.sent?));
    (count >= SEVERAL).then(|| {
        t!(
            "Since {time}, {node} has refused all {count} AppendEntries.",
            time,
            node = trace.name(node),
            count
        )
    })
}

/// The responses with a yes that a node has got in a term, each with its request.
fn granted(
    trace: &Trace,
    node: Node,
    term: Term,
    kind: Kind,
) -> impl Iterator<Item = (Node, Option<&Message>)> {
    trace.messages().iter().filter_map(move |message| {
        let request = trace.request_of(message);
        let fits = message.to == Some(node) && message.kind == kind && message.ok == Some(true);
        let counts = fits && message.received.is_some() && message.term_of_sender(request) == Some(term);
        Some((message.from.filter(|from| counts && *from != node)?, request))
    })
}

fn votes(trace: &Trace, node: Node, term: Term) -> String {
    let voters = granted(trace, node, term, Kind::VoteResponse).map(|(voter, _)| voter);
    let votes = voters.fold(NodeSet::default().with(node), NodeSet::with).len();
    let (node, needed) = (trace.name(node), trace.nodes().len() / 2 + 1);
    if votes < needed {
        t!(
            "{node} waits for votes in term {term}. It has {votes}, and needs {needed}.",
            node,
            term,
            votes,
            needed
        )
    } else {
        t!(
            "{node} has got the votes of a majority in term {term}, but has not sent an AppendEntries.",
            node,
            term
        )
    }
}

fn commit(trace: &Trace, node: Node, term: Term, state: &NodeState) -> Option<String> {
    let last = state.log.last().filter(|last| state.commit.is_some_and(|commit| commit < *last))?;
    let mut have = NodeSet::default().with(node);
    for (follower, request) in granted(trace, node, term, Kind::AppendResponse) {
        // A response without its request does not say what the follower has.
        if request?.until >= Some(last) {
            have = have.with(follower);
        }
    }
    let (node, index) = (trace.name(node), trace.own_index(last));
    Some(if have.len() <= trace.nodes().len() / 2 {
        t!(
            "{node} waits for a majority for entry {index}. It knows of a copy only on {nodes}.",
            node,
            index,
            nodes = names(trace, have)
        )
    } else if state.log.term(last).is_some_and(|entry| entry < term) {
        t!(
            "A majority has entry {index}, but it is from an earlier term. {node} must wait for an entry of its own term.",
            index,
            node
        )
    } else {
        t!(
            "A majority has acknowledged entry {index}, but no message of {node} says that it is committed.",
            index,
            node
        )
    })
}
