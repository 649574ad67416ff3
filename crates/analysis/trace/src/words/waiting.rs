//! Who waits for what at the end of a recording. If a test has only run out of time, no rule explains it, but these
//! facts show where to look.

use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::{t, tn};

use crate::event::{Message, MessageKind, Node, NodeSet, Role, Term, What};
use crate::leadership::Gap;
use crate::state::NodeState;
use crate::trace::Trace;
use crate::wire::ballots::{ballots, majority, tally};
use crate::wire::timing::age_us;

use super::messages::names;

/// The last few messages can still be on their way, so fewer than this say nothing.
const SEVERAL: usize = 3;
/// A test can end at any moment. What began less than this before its end can still be in progress.
const IN_PROGRESS_US: u64 = 250_000;
/// A busy machine can pause a node, but rarely for so long.
const BLOCKED_US: u64 = 1_000_000;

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
            (Some(Role::Candidate), Some(term)) => votes(trace, node, term),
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

/// Why a time without a leader lasts, if candidates have won in it.
pub(super) fn silent_winners(trace: &Trace, gap: &Gap) -> Option<String> {
    let winners = tally(trace, gap).silent_winners;
    if winners == 0 {
        return None;
    }
    let won = tn!(
        winners,
        "{count} candidate got the votes of a majority, but no heartbeat followed.",
        "{count} candidates got the votes of a majority, but no heartbeat followed."
    );
    if gap.elections <= winners {
        return Some(won);
    }
    Some(two_sentences(t!("{count} elections were started.", count = gap.elections), won))
}

/// The requests that a node has got since its last response, or since its start.
fn unanswered(trace: &Trace, node: Node, when: &dyn Fn(usize) -> String) -> Option<String> {
    let is_request = |message: &Message| {
        matches!(
            message.kind,
            MessageKind::Vote | MessageKind::PreVote | MessageKind::Append | MessageKind::Snapshot
        )
    };
    let answered = sent_by(trace, node).find(|message| !is_request(message)).and_then(|message| message.sent);
    let restarted =
        trace.events().iter().rposition(|event| event.node == node && event.what == What::Restarted);
    let since = answered.max(restarted);
    let requests = trace.messages().iter().filter(|message| message.to == Some(node) && is_request(message));
    let arrivals = requests.filter_map(|message| message.received).filter(|event| Some(*event) > since);
    let count = arrivals.clone().count();
    let first = arrivals.min()?;
    if count < SEVERAL || age_us(trace, first) < BLOCKED_US {
        return None;
    }
    // A node that still sends its own requests is not blocked. It can ignore others on purpose.
    let last_sent = sent_by(trace, node).find_map(|message| message.sent);
    let is_silent = last_sent.is_none_or(|sent| age_us(trace, sent) >= BLOCKED_US);
    let time = when(first);
    let node = trace.name(node);
    Some(if is_silent {
        t!(
            "Since {time}, {node} has received {count} requests, and has not answered any. Check whether it waits for a lock.",
            time,
            node,
            count
        )
    } else {
        t!("Since {time}, {node} has received {count} requests, and has not answered any.", time, node, count)
    })
}

fn refusals(trace: &Trace, node: Node, when: &dyn Fn(usize) -> String) -> Option<String> {
    let responses = sent_by(trace, node).filter(|message| message.kind == MessageKind::AppendResponse);
    // It is right to refuse a leader of an earlier term.
    let is_for_leader =
        |response: &&Message| trace.request_of(response).is_none_or(|it| it.term >= response.term);
    let refusals = responses.filter(is_for_leader).take_while(|message| message.ok == Some(false));
    let (last, first) = refusals.enumerate().last()?;
    let count = last + 1;
    let time = when(first.sent?);
    (count >= SEVERAL).then(|| {
        t!(
            "Since {time}, {node} has refused all {count} AppendEntries.",
            time,
            node = trace.name(node),
            count
        )
    })
}

/// Whether a node must wait, and does not merely have messages on their way.
fn has_waited<'a>(trace: &Trace, mut requests: impl Iterator<Item = &'a Message> + Clone) -> bool {
    let is_old = |request: &Message| request.sent.is_some_and(|sent| age_us(trace, sent) >= IN_PROGRESS_US);
    let is_in_vain = |request: &Message| {
        let is_cut = |(from, to): (Node, Node)| trace.last_state().nodes[from.place()].cut.contains(to);
        request.lost.is_some() || request.from.zip(request.to).is_some_and(is_cut)
    };
    requests.clone().any(is_old) || requests.all(is_in_vain)
}

fn votes(trace: &Trace, node: Node, term: Term) -> Option<String> {
    let ballot =
        ballots(trace).into_iter().rfind(|ballot| ballot.candidate == node && ballot.term == term)?;
    if ballot.outdated.is_some() {
        return None;
    }
    let name = trace.name(node);
    let requests = trace.messages().iter().filter(|message| {
        message.from == Some(node) && message.kind == MessageKind::Vote && message.term == Some(term)
    });
    // An AppendEntries can be among the messages that are not understood.
    let is_understood = || sent_by(trace, node).all(|message| !message.is_unclear);
    match ballot.won {
        None if has_waited(trace, requests) && is_understood() => Some(t!(
            "{node} waits for votes in term {term}. It has {votes}, and needs {needed}.",
            node = name,
            term,
            votes = ballot.voters.len(),
            needed = majority(trace)
        )),
        Some(won) if age_us(trace, won) >= IN_PROGRESS_US && is_understood() => Some(t!(
            "{node} has got the votes of a majority in term {term}, but has not sent an AppendEntries.",
            node = name,
            term
        )),
        _ => None,
    }
}

fn commit(trace: &Trace, node: Node, term: Term, state: &NodeState) -> Option<String> {
    let last = state.log.last().filter(|last| state.commit.is_some_and(|commit| commit < *last))?;
    let mut have = NodeSet::default().with(node);
    let mut completed = None;
    for response in trace.messages().iter().filter(|message| message.kind == MessageKind::AppendResponse) {
        let request = trace.request_of(response);
        let is_for_leader = response.to == Some(node) && response.term_of_sender(request) == Some(term);
        if !is_for_leader || response.ok != Some(true) || response.received.is_none() {
            continue;
        }
        // A response without its request does not say what the follower has.
        if request?.until >= Some(last) {
            have = have.with(response.from?);
        }
        if have.len() >= majority(trace) {
            completed = response.received;
            break;
        }
    }
    let requests = trace.messages().iter().filter(|message| {
        message.from == Some(node) && message.term == Some(term) && message.until >= Some(last)
    });
    let name = trace.name(node);
    let index = trace.own_index(last);
    match completed {
        None if has_waited(trace, requests) => Some(t!(
            "{node} waits for a majority for entry {index}. It knows of a copy only on {nodes}.",
            node = name,
            index,
            nodes = names(trace, have)
        )),
        Some(_) if state.log.term(last).is_some_and(|entry| entry < term) => Some(t!(
            "A majority has entry {index}, but it is from an earlier term. {node} must wait for an entry of its own term.",
            index,
            node = name
        )),
        Some(completed) if age_us(trace, completed) >= IN_PROGRESS_US => Some(t!(
            "A majority has acknowledged entry {index}, but no message of {node} says that it is committed.",
            index,
            node = name
        )),
        _ => None,
    }
}
