//! Reads the traces that etcd's Raft library writes with the build tag `with_tla`. Each line is a JSON
//! object.

use std::sync::Arc;

use serde_json::Value;

use crate::event::{
    Config, Entry, LoggedFacts, Message, MessageKind, Node, Position, Role, Term, Vote, What,
};
use crate::read::dropped::Loss;
use crate::read::{Found, Problem, ReadLine, Records, json};

/// More entries than this in one message are a sign of a damaged line.
const ENTRIES_MAX: u64 = 100_000;

#[derive(Clone, Debug, Default)]
pub(crate) struct EtcdTrace {
    /// The nodes that have logged something.
    seen: Vec<Node>,
    /// Nodes that have not loaded their state yet. Between `InitState` and the first `BecomeFollower`, their
    /// lines contain only zeros.
    loading: Vec<Node>,
}

impl ReadLine for EtcdTrace {
    fn line(&mut self, line: &str, out: &mut Records) -> Result<(), Problem> {
        let line = json::parse(line)?;
        let event = line.get("event").ok_or_else(|| json::missing("event"))?;
        let name = json::text(event, "name").ok_or_else(|| json::missing("name"))?;
        let node = out.node(json::text(event, "nid").ok_or_else(|| json::missing("nid"))?);
        out.complete = true;
        out.time_us = json::micros(line.get("ts"), 1e6);
        let is_known = self.seen.contains(&node);
        let mut what = Found::Other(What::Changed);
        match name {
            "InitState" => {
                self.loading.push(node);
                if is_known {
                    what = Found::Other(What::Restarted);
                }
            }
            "BecomeFollower" => self.loading.retain(|other| *other != node),
            _ => {}
        }
        if !is_known {
            self.seen.push(node);
        }
        let facts = facts(event, self.loading.contains(&node), out);
        let sends = name.starts_with("Send");
        if let Some(msg) = event.get("msg")
            && (sends || name.starts_with("Receive"))
        {
            let message = message(msg, out)?;
            // Messages have no ids. Equal messages arrive in the order in which they were sent.
            what = Found::message(sends, message, out.messages.number(&json::as_text(msg)));
        }
        check(&event["state"], &["term", "commit"], is_number, out);
        check(&event["state"], &["vote"], Value::is_string, out);
        check(event, &["log"], is_number, out);
        check(event, &["role"], |name| role(name).is_some(), out);
        check(event, &["state"], Value::is_object, out);
        check(event, &["conf"], Value::is_array, out);
        *out.push(node, what) = facts;
        Ok(())
    }

    fn looks_like_event(&self, line: &str) -> bool {
        match json::parse(line) {
            Ok(object) => object["event"].is_object(),
            Err(_) => json::is_fragment(line, "nid"),
        }
    }
}

/// Reports those of the fields that have an invalid value. Returns whether there are none.
fn check(object: &Value, fields: &[&str], is_valid: fn(&Value) -> bool, out: &mut Records) -> bool {
    let mut are_valid = true;
    for field in fields {
        if !object[field].is_null() && !is_valid(&object[field]) {
            out.drop_field(field, Loss::Field);
            are_valid = false;
        }
    }
    are_valid
}

fn is_number(value: &Value) -> bool {
    json::unsigned(value).is_some()
}

fn role(name: &Value) -> Option<Role> {
    match name.as_str()? {
        "StateFollower" => Some(Role::Follower),
        "StatePreCandidate" => Some(Role::PreCandidate),
        "StateCandidate" => Some(Role::Candidate),
        "StateLeader" => Some(Role::Leader),
        _ => None,
    }
}

fn facts(event: &Value, loading: bool, out: &mut Records) -> LoggedFacts {
    let mut facts = LoggedFacts { last: json::position(event, &["log"], &[]), ..LoggedFacts::default() };
    if loading {
        return facts;
    }
    facts.role = role(&event["role"]);
    let state = &event["state"];
    facts.term = json::term(state, &["term"]);
    facts.commit = json::number(state, &["commit"]);
    facts.vote = json::text(state, "vote")
        .map(|vote| if vote == "0" { Vote::NotYet } else { Vote::For(out.node(vote)) });
    // The voters. In joint consensus, the previous voters follow.
    if let [voters, outgoing] = json::items(event.get("conf")) {
        let mut nodes = |ids| out.nodes(json::items(Some(ids)).iter().filter_map(Value::as_str));
        let config = Config { voters: nodes(voters), outgoing: nodes(outgoing), ..Config::default() };
        facts.config = Some((!config.voters.is_empty()).then(|| Arc::new(config)));
    }
    facts
}

fn message(msg: &Value, out: &mut Records) -> Result<Message, Problem> {
    let mut node = |name| json::text(msg, name).map(|id| out.node(id)).ok_or_else(|| json::missing(name));
    let (from, to) = (node("from")?, node("to")?);
    let kind = json::text(msg, "type").ok_or_else(|| json::missing("type"))?;
    let has_valid_numbers = check(msg, &["term", "index", "logTerm", "entries", "commit"], is_number, out);
    let has_valid_answer = check(msg, &["reject"], |reject| json::boolean(reject).is_some(), out);
    if !has_valid_numbers || !has_valid_answer {
        // The defaults below would invent the content of this message.
        return Ok(Message::new(MessageKind::Other(kind.into()), Some(from), Some(to), None));
    }
    let number = |name| json::number(msg, &[name]).unwrap_or(0);
    let index = number("index");
    let entries = number("entries");
    let accepted = json::boolean(&msg["reject"]) != Some(true);
    let position = Some(Position { index, term: Some(Term::new(number("logTerm"))) });
    let term = Some(Term::new(number("term")));
    let mut message = Message::new(MessageKind::Other(kind.into()), Some(from), Some(to), term);
    match kind {
        "MsgVote" => {
            message.kind = MessageKind::Vote;
            message.last = position;
        }
        "MsgPreVote" => {
            message.kind = MessageKind::PreVote;
            message.last = position;
        }
        "MsgVoteResp" => {
            message.kind = MessageKind::VoteResponse;
            message.ok = Some(accepted);
        }
        "MsgPreVoteResp" => {
            message.kind = MessageKind::PreVoteResponse;
            message.ok = Some(accepted);
        }
        "MsgApp" | "MsgHeartbeat" => {
            message.kind = MessageKind::Append;
            message.previous = if kind == "MsgApp" { position } else { None };
            message.commit = Some(number("commit"));
            let indexes = index.saturating_add(1)..=index.saturating_add(entries.min(ENTRIES_MAX));
            message.entries = Some(indexes.map(|index| Entry { index, term: None, value: None }).collect());
        }
        "MsgAppResp" => {
            message.kind = MessageKind::AppendResponse;
            message.ok = Some(accepted);
            message.matched = accepted.then_some(index);
        }
        "MsgHeartbeatResp" => message.kind = MessageKind::AppendResponse,
        "MsgTimeoutNow" => message.kind = MessageKind::TimeoutNow,
        // Here `entries` is the index of the last entry in the snapshot.
        "MsgSnap" => {
            message.kind = MessageKind::Snapshot;
            message.last = Some(Position { index: entries, term: None });
        }
        _ => {}
    }
    Ok(message)
}
