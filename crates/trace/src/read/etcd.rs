//! Reads the traces that etcd's Raft library writes with the build tag `with_tla`. Each line is a JSON
//! object.

use std::sync::Arc;

use serde_json::Value;

use crate::event::{Config, Entry, Facts, Kind, Message, Node, Position, Role, Term, Vote, What};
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
        *out.push(node, what) = facts;
        Ok(())
    }
}

fn facts(event: &Value, loading: bool, out: &mut Records) -> Facts {
    let mut facts = Facts { last: json::position(event, &["log"], &[]), ..Facts::default() };
    if loading {
        return facts;
    }
    facts.role = match json::text(event, "role") {
        Some("StateFollower") => Some(Role::Follower),
        Some("StatePreCandidate") => Some(Role::PreCandidate),
        Some("StateCandidate") => Some(Role::Candidate),
        Some("StateLeader") => Some(Role::Leader),
        _ => None,
    };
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
    let number = |name| json::number(msg, &[name]).unwrap_or(0);
    let index = number("index");
    let entries = number("entries");
    let accepted = msg["reject"] != true;
    let position = Some(Position { index, term: Some(Term::new(number("logTerm"))) });
    let term = Some(Term::new(number("term")));
    let mut message = Message::new(Kind::Other(kind.into()), Some(from), Some(to), term);
    match kind {
        "MsgVote" => {
            message.kind = Kind::Vote;
            message.last = position;
        }
        "MsgPreVote" => {
            message.kind = Kind::PreVote;
            message.last = position;
        }
        "MsgVoteResp" => {
            message.kind = Kind::VoteResponse;
            message.ok = Some(accepted);
        }
        "MsgPreVoteResp" => {
            message.kind = Kind::PreVoteResponse;
            message.ok = Some(accepted);
        }
        "MsgApp" | "MsgHeartbeat" => {
            message.kind = Kind::Append;
            message.previous = if kind == "MsgApp" { position } else { None };
            message.commit = Some(number("commit"));
            let indexes = index.saturating_add(1)..=index.saturating_add(entries.min(ENTRIES_MAX));
            message.entries = Some(indexes.map(|index| Entry { index, term: None, value: None }).collect());
        }
        "MsgAppResp" => {
            message.kind = Kind::AppendResponse;
            message.ok = Some(accepted);
            message.matched = accepted.then_some(index);
        }
        "MsgHeartbeatResp" => message.kind = Kind::AppendResponse,
        "MsgTimeoutNow" => message.kind = Kind::TimeoutNow,
        // Here `entries` is the index of the last entry in the snapshot.
        "MsgSnap" => {
            message.kind = Kind::Snapshot;
            message.last = Some(Position { index: entries, term: None });
        }
        _ => {}
    }
    Ok(message)
}
