//! The reader of the common format: see [`crate::format`].

use std::sync::Arc;

use serde_json::Value;

use crate::event::{
    Config, Entry, Facts, Kind, Message, MessageId, Node, NodeSet, Operation, Position, Request, Response,
    Role, Term, Vote, What,
};
use crate::format::VERSION;
use crate::read::{Found, Problem, ReadLine, Records, json};

#[derive(Clone, Debug)]
pub(crate) struct Common {
    /// The unit of times, in microseconds.
    unit_us: f64,
}

impl Default for Common {
    fn default() -> Self {
        Self { unit_us: 1.0 }
    }
}

impl ReadLine for Common {
    fn line(&mut self, line: &str, out: &mut Records) -> Result<(), Problem> {
        let line = json::parse(line)?;
        if let Some(version) = json::number(&line, &["raft-trace"]) {
            return self.header(&line, version, out);
        }
        let mut line = Fields { line: &line, wrong: None };
        let node = line.name("node").ok_or_else(|| json::missing("node"))?;
        let event = line.name("event").ok_or_else(|| json::missing("event"))?;
        out.time_us = json::micros(line.line.get("t"), self.unit_us);
        let node = out.node(&node);
        let mut facts = Facts::default();
        let what = match &*event {
            "send" | "receive" => {
                let sends = *event == *"send";
                let (message, number) = line.message(node, sends, out);
                Found::message(sends, message, number)
            }
            "lose" => Found::Lost(line.message(node, true, out).1),
            "request" => Found::Other(line.request()),
            "response" => Found::Other(line.response()),
            _ => {
                facts = line.facts(out);
                Found::Other(match &*event {
                    "state" => What::Changed,
                    "crash" => What::Crashed,
                    "restart" => What::Restarted,
                    _ => What::Noted,
                })
            }
        };
        if let Some(name) = line.wrong {
            return Err(Problem::Field(name.to_owned()));
        }
        *out.push(node, what) = facts;
        Ok(())
    }
}

impl Common {
    fn header(&mut self, line: &Value, version: u64, out: &mut Records) -> Result<(), Problem> {
        if version > VERSION.into() {
            return Err(Problem::Version(version));
        }
        self.unit_us = match line["unit"].as_str() {
            Some("s") => 1e6,
            Some("ms") => 1e3,
            Some("ns") => 1e-3,
            _ => 1.0,
        };
        out.complete = line["complete"] == true;
        out.durable = out.complete;
        out.only_messages = line["only-messages"] == true;
        out.index_shift = line["first-index"].as_i64().map_or(0, |first| first.saturating_sub(1));
        for name in json::items(line.get("nodes")).iter().filter_map(name) {
            let node = out.node(&name);
            out.listed.insert(node);
        }
        Ok(())
    }
}

/// The fields of a line. A missing field is unknown.
struct Fields<'a> {
    line: &'a Value,
    /// The last field with a value that is not valid.
    wrong: Option<&'static str>,
}

impl Fields<'_> {
    /// The value of a field, unless the field is missing or null.
    fn get<T>(&mut self, field: &'static str, read: impl FnOnce(&Value) -> Option<T>) -> Option<T> {
        let value = self.line.get(field).filter(|value| !value.is_null())?;
        let read = read(value);
        if read.is_none() {
            self.wrong = Some(field);
        }
        read
    }

    fn name(&mut self, field: &'static str) -> Option<Arc<str>> {
        self.get(field, name)
    }

    fn number(&mut self, field: &'static str) -> Option<u64> {
        self.get(field, Value::as_u64)
    }

    fn position(&mut self, field: &'static str) -> Option<Position> {
        self.get(field, entry).map(|entry| Position { index: entry.index, term: entry.term })
    }

    fn entries(&mut self, field: &'static str) -> Option<Vec<Entry>> {
        self.get(field, |list| list.as_array()?.iter().map(entry).collect())
    }

    /// Whether a field is present and null.
    fn is_null(&self, field: &str) -> bool {
        self.line.get(field).is_some_and(Value::is_null)
    }

    fn facts(&mut self, out: &mut Records) -> Facts {
        let vote = self.name("vote").map(|name| Vote::For(out.node(&name)));
        let config = self.get("config", |value| config(value, out)).map(Arc::new);
        Facts {
            cluster: self.name("cluster").map(|name| out.cluster(&name)),
            role: self.get("role", |role| Role::named(role.as_str()?)),
            term: self.get("term", term),
            vote: vote.or(self.is_null("vote").then_some(Vote::NotYet)),
            leader: self.name("leader").map(|name| out.node(&name)),
            log: self.entries("log").unwrap_or_default(),
            last: self.position("last"),
            commit: self.number("commit"),
            snapshot: self.position("snapshot"),
            config: (config.is_some() || self.is_null("config")).then_some(config),
            cut: self.get("cut", |list| {
                let others = list.as_array()?.iter().filter_map(name);
                Some(others.fold(NodeSet::default(), |cut, other| cut.with(out.node(&other))))
            }),
            ..Facts::default()
        }
    }

    /// The message that a node sends or receives, and its number.
    fn message(&mut self, node: Node, sends: bool, out: &mut Records) -> (Message, usize) {
        let other = self.name(if sends { "to" } else { "from" }).map(|name| out.node(&name));
        let (from, to) = if sends { (Some(node), other) } else { (other, Some(node)) };
        let kind = Kind::named(&self.name("type").unwrap_or_else(|| "?".into()));
        let message = Message {
            previous: self.position("prev"),
            entries: self.entries("entries"),
            last: self.position("last").or_else(|| self.position("snapshot")),
            commit: self.number("commit"),
            ok: self.get("ok", Value::as_bool),
            matched: self.number("match"),
            until: self.number("until"),
            request: self.name("in-reply-to").and_then(|id| out.messages.find(&id)).map(MessageId),
            is_unclear: self.line["unclear"] == true,
            own: self.name("own"),
            ..Message::new(kind, from, to, self.get("term", term))
        };
        let id = self.name("id").map(|id| out.messages.number(&id));
        let id = id.unwrap_or_else(|| out.unnamed(&message));
        (message, id)
    }

    fn request(&mut self) -> What {
        let (Some(client), Some(id)) = (self.name("client"), self.name("request")) else {
            return What::Noted;
        };
        let value = self.name("value").unwrap_or_default();
        let operation = match &*self.name("op").unwrap_or_else(|| "?".into()) {
            "read" => Operation::Read,
            "write" => Operation::Write(value),
            "append" => Operation::Append(value),
            "delete" => Operation::Delete,
            other => Operation::Other(other.into()),
        };
        What::Asked(Box::new(Request { client, id, key: self.name("key"), operation }))
    }

    fn response(&mut self) -> What {
        let (Some(client), Some(id)) = (self.name("client"), self.name("request")) else {
            return What::Noted;
        };
        let value = self.name("value");
        let value = (value.is_some() || self.is_null("value")).then_some(value);
        What::Answered(Box::new(Response { client, id, ok: self.get("ok", Value::as_bool), value }))
    }
}

/// The name of a node, a client or a request. It can also be a number.
fn name(value: &Value) -> Option<Arc<str>> {
    match value {
        Value::String(name) => Some(name.as_str().into()),
        Value::Bool(_) => Some(json::as_text(value)),
        _ => {
            let whole = value.as_u64().map(|number| number.to_string());
            Some(whole.or_else(|| Some(value.as_f64()?.to_string()))?.into())
        }
    }
}

/// A term is a number, or a string such as "1.3" with an epoch.
fn term(value: &Value) -> Option<Term> {
    let name = name(value)?;
    let (epoch, term) = name.split_once('.').unwrap_or(("0", &name));
    Some(Term { epoch: epoch.parse().ok()?, term: term.parse().ok()? })
}

fn entry(value: &Value) -> Option<Entry> {
    let mut fields = Fields { line: value, wrong: None };
    let index = fields.number("index")?;
    let term = fields.get("term", term);
    let value = fields.name("value");
    fields.wrong.is_none().then_some(Entry { index, term, value })
}

/// The members of a cluster: a list of nodes, or an object with more details.
fn config(value: &Value, out: &mut Records) -> Option<Config> {
    let mut nodes = |list: Option<&Value>| {
        let names: Vec<Arc<str>> = json::items(list).iter().filter_map(name).collect();
        out.nodes(names.iter().map(|name| &**name))
    };
    if value.is_array() {
        return Some(Config { voters: nodes(Some(value)), ..Config::default() });
    }
    let voters = value.get("voters")?;
    Some(Config {
        voters: nodes(Some(voters)),
        outgoing: nodes(value.get("outgoing")),
        learners: nodes(value.get("learners")),
        quorum: value["quorum"].as_u64().and_then(|quorum| usize::try_from(quorum).ok()),
    })
}
