//! Writes a run in the log formats of etcd and of students.

use std::fmt::Write as _;

use recraft_trace::event::{Config, Entry, Event, Message, MessageKind, Node, Role, Vote, What};
use recraft_trace::{Source, Trace, open};
use serde_json::json;

/// The state that a program has when it writes a line.
#[derive(Clone, Default)]
struct State {
    role: Option<Role>,
    term: u64,
    vote: Option<Node>,
    commit: u64,
    last: u64,
    log: Vec<Entry>,
    config: Config,
}

impl State {
    fn learn(&mut self, event: &Event) {
        let facts = &event.facts;
        self.role = facts.role.or(self.role);
        self.term = facts.term.map_or(self.term, |term| term.term);
        if let Some(vote) = facts.vote {
            self.vote = if let Vote::For(node) = vote { Some(node) } else { None };
        }
        self.commit = facts.commit.unwrap_or(self.commit);
        if let Some(last) = facts.last {
            self.last = last.index;
            let first = facts.log.first().map_or(last.index + 1, |entry| entry.index);
            self.log.retain(|entry| entry.index < first);
            self.log.extend(facts.log.iter().cloned());
        }
        if let Some(Some(config)) = &facts.config {
            self.config = Config::clone(config);
        }
    }
}

/// Calls `write` for each event of a trace, with the state of the node after it, and with its message.
fn each(text: &str, mut write: impl FnMut(&Trace, &Event, &State, Option<&Message>)) {
    let trace = open(&[Source { name: "run", text }]).expect("the lab has written it");
    let mut states = vec![State::default(); trace.nodes().len()];
    for event in trace.events() {
        let state = &mut states[event.node.place()];
        state.learn(event);
        let message = match event.what {
            What::Sent(id) | What::Received(id) => Some(trace.message(id)),
            _ => None,
        };
        write(&trace, event, state, message);
    }
}

/// The number of a node: `n3` is 3.
fn number(trace: &Trace, node: Node) -> &str {
    trace.name(node).trim_start_matches('n')
}

pub(crate) fn etcd(text: &str) -> String {
    let mut out = String::new();
    each(text, |trace, event, state, message| {
        let number = |node: Node| number(trace, node);
        let numbers = |nodes: &[Node]| nodes.iter().map(|&node| number(node)).collect::<Vec<_>>();
        let role = match state.role {
            Some(Role::Leader) => "StateLeader",
            Some(Role::Candidate) => "StateCandidate",
            _ => "StateFollower",
        };
        let name = match event.what {
            What::Sent(_) => "SendMessage",
            What::Received(_) => "ReceiveMessage",
            What::Restarted => "InitState",
            What::Changed => "BecomeFollower",
            _ => return,
        };
        let mut line = json!({
            "name": name, "nid": number(event.node), "role": role, "log": state.last,
            "conf": [numbers(&state.config.voters), numbers(&state.config.outgoing)],
            "state": { "term": state.term, "vote": state.vote.map_or("0", number), "commit": state.commit }
        });
        if let Some(message) = message {
            let kind = match message.kind {
                MessageKind::Vote => "MsgVote",
                MessageKind::VoteResponse => "MsgVoteResp",
                MessageKind::Append => "MsgApp",
                MessageKind::AppendResponse => "MsgAppResp",
                _ => return,
            };
            let position = message.previous.or(message.last);
            line["msg"] = json!({
                "type": kind, "from": message.from.map(number), "to": message.to.map(number),
                "term": message.term.map_or(0, |term| term.term),
                "entries": message.entries.as_ref().map_or(0, Vec::len), "commit": message.commit.unwrap_or(0),
                "logTerm": position.and_then(|position| position.term).map_or(0, |term| term.term),
                "index": position.map(|position| position.index).or(message.matched).unwrap_or(0),
                "reject": message.ok == Some(false)
            });
        }
        let _ = writeln!(out, "{}", json!({ "tag": "trace", "event": line }));
    });
    out
}

pub(crate) fn lab(text: &str) -> String {
    let mut out = String::new();
    each(text, |trace, event, state, message| {
        let (node, time) = (number(trace, event.node), event.time_us.unwrap_or(0) / 100);
        let mut write = |topic: &str, text: String| {
            let _ = writeln!(out, "{time:06} {topic} S{node} {text}");
        };
        let list = |entries: &[Entry]| -> String {
            let one = |entry: &Entry| {
                format!("{{{} {}}}", entry.index + 100, entry.term.map_or(0, |term| term.term))
            };
            entries.iter().map(one).collect::<Vec<_>>().join(" ")
        };
        if event.what == What::Changed {
            let term = state.term;
            if event.facts.last.is_some() {
                let start = state.log.first().map_or(0, |entry| entry.index - 1);
                write("LOG2", format!("Saved Log ({start}, 0) [{}]", list(&state.log)));
            }
            match event.facts.role {
                Some(Role::Candidate) => {
                    write("TIMR", format!("Converting to Candidate, calling election T:{term}"));
                }
                Some(Role::Leader) => {
                    write("LEAD", format!("Achieved Majority for T{term}, converting to Leader"));
                }
                _ => {}
            }
            if event.facts.commit.is_some() {
                write("CMIT", format!("updated commitIndex to {}", state.commit));
            }
        }
        let (What::Sent(_), Some(message)) = (&event.what, message) else { return };
        let to = number(trace, message.to.expect("a receiver"));
        let term = message.term.map_or(0, |term| term.term);
        let position = message.previous.or(message.last);
        let index = position.map_or(0, |last| last.index);
        let last_term = position.and_then(|last| last.term).map_or(0, |term| term.term);
        match message.kind {
            MessageKind::Vote => {
                write("VOTE", format!("-> S{to} Requesting vote LLI: {index} LLT: {last_term} T{term}"));
            }
            MessageKind::VoteResponse if message.ok == Some(true) => {
                write("VOTE", format!("Granting Vote to S{to} at T{term}"));
            }
            MessageKind::Append => {
                let entries = message.entries.as_deref().unwrap_or_default();
                let (count, commit, list) = (entries.len(), message.commit.unwrap_or(0), list(entries));
                write(
                    "LOG1",
                    format!(
                        "-> S{to} Sending PLI: {index} PLT: {last_term} N: {count} LC: {commit} - [{list}]"
                    ),
                );
            }
            _ => {}
        }
    });
    out
}
