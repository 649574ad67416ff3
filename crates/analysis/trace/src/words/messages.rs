//! The sentences about a cluster of which only the messages are known. Indexes are those of the program.

use recraft_i18n::punctuation::{signs, two_sentences, with_colon};
use recraft_i18n::{t, tn};

use crate::event::{Message, MessageId, MessageKind, Node, NodeSet, Operation, Request, Response, What};
use crate::rules::{Broken, Rule};
use crate::trace::Trace;
use crate::{wire, words};

/// An event in one sentence, without a full stop.
#[must_use]
pub fn said(trace: &Trace, at: usize) -> String {
    let Some(event) = trace.events().get(at) else { return String::new() };
    let node = trace.name(event.node);
    match &event.what {
        What::Sent(id) => sent(trace, trace.message(*id)),
        What::Received(id) => received(trace, *id),
        What::Lost(id) => {
            let message = trace.message(*id);
            let (from, to) = ends(trace, trace.message(*id));
            t!("{message} from {from} to {to} is lost", message = name(message), from, to)
        }
        What::Crashed => t!("{node} stops", node),
        What::Restarted => t!("{node} starts again", node),
        What::Asked(request) => asked(request, node),
        What::Answered(response) => answered(response, node),
        What::Changed | What::Noted => match event.facts.cut {
            Some(cut) if cut.is_empty() => t!("{node} can reach all nodes again", node),
            Some(cut) => t!("{node} cannot reach {others}", node, others = names(trace, cut)),
            None if event.facts.config.is_some() => t!("{node} starts", node),
            None => t!("{node}: no change", node),
        },
    }
}

#[must_use]
pub fn names(trace: &Trace, nodes: NodeSet) -> String {
    nodes.nodes().map(|node| trace.name(node)).collect::<Vec<_>>().join(signs().list)
}

fn ends<'a>(trace: &'a Trace, message: &Message) -> (&'a str, &'a str) {
    let name = |node: Option<Node>| node.map_or("?", |node| trace.name(node));
    (name(message.from), name(message.to))
}

/// A response is not called a vote or an acknowledgement unless it is one.
fn name(message: &Message) -> String {
    match message.kind {
        MessageKind::VoteResponse | MessageKind::AppendResponse if message.ok == Some(false) => {
            t!("a refusal").into()
        }
        MessageKind::VoteResponse | MessageKind::AppendResponse if message.ok.is_none() => {
            t!("a response").into()
        }
        _ => words::message(&message.kind),
    }
}

fn sent(trace: &Trace, message: &Message) -> String {
    let (node, to) = ends(trace, message);
    let request = trace.request_of(message);
    let term = message.term_of_sender(request).unwrap_or_default();
    let own = |index| trace.own_index(index);
    let acknowledged = request.and_then(|request| request.until).filter(|until| *until > 0);
    match (&message.kind, message.ok, message.last, acknowledged) {
        (MessageKind::Vote, _, Some(last), _) if last.index > 0 => t!(
            "{node} asks {to} for a vote in term {term}, with a log that ends with entry {last}",
            node,
            to,
            term,
            last = own(last.index)
        ),
        (MessageKind::Vote, ..) => t!("{node} asks {to} for a vote in term {term}", node, to, term),
        (MessageKind::VoteResponse, Some(true), ..) => {
            t!("{node} votes for {to} in term {term}", node, to, term)
        }
        (MessageKind::VoteResponse, Some(false), ..) => t!("{node} refuses to vote for {to}", node, to),
        (MessageKind::AppendResponse, Some(true), _, Some(until)) => {
            t!("{node} acknowledges entries up to {last} to {to}", node, last = own(until), to)
        }
        (MessageKind::AppendResponse, Some(false), ..) => {
            t!("{node} refuses an AppendEntries of {to}", node, to)
        }
        (MessageKind::Append, ..) => {
            let count = message.count();
            let last = own(message.until.unwrap_or(0));
            let sends = match count {
                0 => t!("{node} sends a heartbeat of term {term} to {to}", node, term, to),
                _ => tn!(
                    count,
                    "{node} sends {count} entry to {to} in term {term}: entry {last}",
                    "{node} sends {count} entries to {to} in term {term}, up to entry {last}",
                    node,
                    to,
                    term,
                    last
                ),
            };
            match message.commit.filter(|commit| *commit > 0) {
                Some(commit) => t!("{sends} (commit index {commit})", sends, commit = own(commit)),
                None => sends,
            }
        }
        (MessageKind::Snapshot, _, Some(last), _) => {
            t!("{node} sends a snapshot up to entry {last} to {to}", node, last = own(last.index), to)
        }
        _ => t!("{node} sends {message} to {to}", node, message = name(message), to),
    }
}

fn received(trace: &Trace, id: MessageId) -> String {
    let message = trace.message(id);
    let (from, node) = ends(trace, message);
    let request = trace.request_of(message);
    let term = message.term_of_sender(request).unwrap_or_default();
    let until = request.unwrap_or(message).until.map(|until| trace.own_index(until));
    match (&message.kind, message.ok, until) {
        (MessageKind::Append, _, Some(last)) if trace.is_late(id) => t!(
            "{node} receives an older AppendEntries from {from}, which ends with entry {last}",
            node,
            from,
            last
        ),
        (MessageKind::Append, _, Some(last)) => t!(
            "{node} receives an AppendEntries of term {term} from {from}, which ends with entry {last}",
            node,
            term,
            from,
            last
        ),
        (MessageKind::VoteResponse, Some(true), _) => {
            t!("{node} receives the vote of {from} for term {term}", node, from, term)
        }
        (MessageKind::AppendResponse, Some(true), Some(last)) => {
            t!("{node} learns that {from} has the entries up to {last}", node, from, last)
        }
        (MessageKind::Vote, ..) => {
            t!("{node} receives a RequestVote of term {term} from {from}", node, term, from)
        }
        _ => t!("{node} receives {message} from {from}", node, message = name(message), from),
    }
}

fn asked(Request { client, key, operation, .. }: &Request, node: &str) -> String {
    match (operation, key) {
        (Operation::Write(value), Some(key)) => {
            t!("{client} asks {node} to write {key} = {value}", client, node, key, value)
        }
        (Operation::Read, Some(key)) => t!("{client} asks {node} to read {key}", client, node, key),
        _ => t!("{client} sends a request to {node}", client, node),
    }
}

fn answered(Response { client, ok, value, .. }: &Response, node: &str) -> String {
    match (ok, value) {
        (Some(false), _) => t!("{client} gets an error from {node}", client, node),
        (_, Some(Some(value))) => t!("{client} gets the value {value} from {node}", client, value, node),
        (_, Some(None)) => t!("{client} learns from {node} that the key has no value", client, node),
        (_, None) => t!("{client} gets a confirmation from {node}", client, node),
    }
}

/// The event in the evidence at which a late message arrives.
fn late_message(trace: &Trace, broken: &Broken) -> Option<usize> {
    let is_delivery = |event: &usize| matches!(trace.events()[*event].what, What::Received(_));
    if trace.only_messages { broken.events.iter().copied().find(is_delivery) } else { None }
}

/// The questions about progress, each with the moment of its example. `when` names the moment of an event.
pub(super) fn questions(trace: &Trace, when: &dyn Fn(usize) -> String) -> Vec<String> {
    let words = |found: &wire::Question| {
        with_colon(when(found.at()), two_sentences(&found.what, found.stall.question()))
    };
    wire::questions(trace).iter().map(words).collect()
}

/// Why a safe program can do this, too.
pub(super) fn doubt(broken: &Broken) -> &'static str {
    match broken.rule {
        Rule::OneVote => t!(
            "Would it count its own vote, too? A safe program can send a request after it has stepped down."
        ),
        Rule::AcknowledgedStays => {
            t!("Has it deleted entries? A safe program can also refuse for another reason.")
        }
        _ => t!(
            "Does it accept every heartbeat? That is safe only if no node counts or commits entries because of it."
        ),
    }
}

/// The most frequent reason, if the messages say more than the rule.
pub(super) fn cause(trace: &Trace, broken: &Broken) -> Option<&'static str> {
    let has = |what: &What| broken.events.iter().any(|event| trace.events()[*event].what == *what);
    let is_request = |message: &Message| message.kind != MessageKind::VoteResponse;
    let is_late = late_message(trace, broken).is_some();
    Some(match broken.rule {
        Rule::AcknowledgedStays | Rule::UpToDateCandidate if has(&What::Restarted) => t!(
            "The entry was gone when the node started again. Usually it was not on disk yet, or the node does not read its whole log from there."
        ),
        Rule::AcknowledgedStays if !is_late => t!(
            "No late message and no restart explains this. Check where the node shortens its log, and how it calculates its last index."
        ),
        // The proof is only the request and its response.
        Rule::ReadsSeeWrites if broken.events.len() <= 2 => {
            t!("Check how the node applies a write, and which value it puts into its response.")
        }
        Rule::UpToDateCandidate if is_late => {
            t!(
                "Either the late message has deleted entries, or the node does not compare the logs correctly."
            )
        }
        Rule::UpToDateCandidate => {
            t!(
                "Usually the node does not compare the logs, or compares their lengths before the terms of their last entries."
            )
        }
        Rule::ElectedByMajority | Rule::OneLeader if !is_late => t!(
            "Usually votes are counted incorrectly, or a former leader still sends heartbeats after its term has changed."
        ),
        Rule::OneVote
            if !has(&What::Restarted)
                && broken.events.iter().any(|event| trace.message_at(*event).is_some_and(is_request)) =>
        {
            t!(
                "Usually the node forgets its own vote, or a thread reads the term after the role has changed."
            )
        }
        Rule::OneVote if !has(&What::Restarted) => {
            t!("Usually the node forgets its vote, although its term has not changed.")
        }
        Rule::CommittedStays => {
            t!("Usually a node has lost entries before, or has voted for a log that is behind.")
        }
        _ => return None,
    })
}

/// Why a rule was not checked.
pub(super) fn unchecked(rule: Rule) -> &'static str {
    match rule {
        Rule::TermNeverDecreases
        | Rule::CommitNeverDecreases
        | Rule::LogsMatch
        | Rule::SameCommits
        | Rule::OnceOnly => {
            t!("Messages do not show this.")
        }
        _ => t!("These messages do not show enough."),
    }
}

/// Which nodes were judged only in part, and why.
#[must_use]
pub fn unclear(trace: &Trace) -> Option<String> {
    let unclear = || trace.messages().iter().filter(|message| message.is_unclear);
    let first = unclear().next()?;
    let ends = unclear().flat_map(|message| {
        let receiver = if message.received.is_some() { message.to } else { None };
        [message.from, receiver]
    });
    Some(t!(
        "This message was not understood: {message}. So only the rules about leaders and clients are checked for {nodes}.",
        message = first.own.as_deref().unwrap_or("?"),
        nodes = names(trace, ends.flatten().fold(NodeSet::default(), NodeSet::with))
    ))
}
