//! The reader of the common format: see [`crate::format`].

use std::sync::Arc;

use serde_json::Value;

use crate::event::{
    Config, Entry, LoggedFacts, Message, MessageId, MessageKind, Node, NodeSet, Operation, Position, Request,
    Response, Role, Term, Vote, What,
};
use crate::format::VERSION;
use crate::read::dropped::Loss;
use crate::read::{Found, Problem, ReadLine, Records, json};

const EVENTS: [&str; 8] = ["state", "crash", "restart", "send", "receive", "lose", "request", "response"];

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
        let mut line = Fields::of(&line);
        let node = line.name("node").ok_or_else(|| json::missing("node"))?;
        out.writer = out.find(&node);
        let event = line.name("event").ok_or_else(|| json::missing("event"))?;
        out.time_us = line.get("t", |time| json::micros(Some(time), self.unit_us));
        let node = out.node(&node);
        out.writer = Some(node);
        let mut facts = LoggedFacts::default();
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
        line.report(out);
        *out.push(node, what) = facts;
        Ok(())
    }

    fn looks_like_event(&self, line: &str) -> bool {
        let Ok(object) = json::parse(line) else { return json::is_fragment(line, "event") };
        let has_any = |fields: &[&str]| json::field(&object, fields).is_some();
        if json::text(&object, "event").is_some_and(|event| EVENTS.contains(&event)) {
            return true;
        }
        // A structured logger can add the node and its term to each sentence.
        let has_facts = has_any(&["role", "term", "vote", "commit", "last"]) || object["log"].is_array();
        let mut texts =
            object.as_object().into_iter().flat_map(|fields| fields.values()).filter_map(Value::as_str);
        let names_event =
            has_any(&["event", "to", "from", "client"]) || texts.any(|text| EVENTS.contains(&text));
        let has_event = has_any(&["node"]) && names_event;
        (has_facts || has_event) && !has_any(&["msg", "message"])
    }
}

impl Common {
    fn header(&mut self, line: &Value, version: u64, out: &mut Records) -> Result<(), Problem> {
        if version > VERSION.into() {
            out.drop_field("raft-trace", Loss::HarmlessField);
            return Err(Problem::Version(version));
        }
        let mut line = Fields::of(line);
        self.unit_us = line.get("unit", unit_us).unwrap_or(1.0);
        out.complete = line.flag("complete");
        out.durable = out.complete;
        out.only_messages = line.flag("only-messages");
        out.index_shift = line.get("first-index", json::signed).map_or(0, |first| first.saturating_sub(1));
        for name in line.get("nodes", names).unwrap_or_default() {
            let node = out.node(&name);
            out.listed.insert(node);
        }
        line.report(out);
        Ok(())
    }
}

fn unit_us(unit: &Value) -> Option<f64> {
    match unit.as_str()? {
        "s" => Some(1e6),
        "ms" => Some(1e3),
        "us" | "µs" => Some(1.0),
        "ns" => Some(1e-3),
        _ => None,
    }
}

/// The fields of a line. A missing or invalid field is unknown.
struct Fields<'a> {
    line: &'a Value,
    invalid: Vec<&'static str>,
}

impl<'a> Fields<'a> {
    const fn of(line: &'a Value) -> Self {
        Self { line, invalid: Vec::new() }
    }

    /// Notes the invalid fields for the user.
    fn report(&self, out: &mut Records) {
        for field in &self.invalid {
            out.drop_field(field, self.loss(field));
        }
    }

    fn loss(&self, field: &str) -> Loss {
        match field {
            "t" | "unit" | "nodes" | "first-index" | "leader" | "cut" | "own" => Loss::HarmlessField,
            // It can mean “none” or “unknown”. Neither hides any progress.
            "commit" | "match" if self.is_minus_one(field) => Loss::HarmlessField,
            _ => Loss::Field,
        }
    }

    fn is_minus_one(&self, field: &str) -> bool {
        self.line.get(field).and_then(json::signed) == Some(-1)
    }

    fn flag(&mut self, field: &'static str) -> bool {
        self.get(field, json::boolean) == Some(true)
    }

    /// The node that a field names. Many programs write -1 for “no node”.
    fn node(&mut self, field: &'static str, out: &mut Records) -> Option<Node> {
        let name = self.name(field)?;
        if self.is_minus_one(field) { out.find(&name) } else { Some(out.node(&name)) }
    }

    /// A field that is only compared and shown, so it can be any JSON value.
    fn opaque(&mut self, field: &'static str) -> Option<Arc<str>> {
        self.get(field, |value| Some(name(value).unwrap_or_else(|| json::as_text(value))))
    }

    /// The value of a field, unless the field is missing or null.
    fn get<T>(&mut self, field: &'static str, read: impl FnOnce(&Value) -> Option<T>) -> Option<T> {
        let value = self.line.get(field).filter(|value| !value.is_null())?;
        let read = read(value);
        if read.is_none() {
            self.invalid.push(field);
        }
        read
    }

    fn name(&mut self, field: &'static str) -> Option<Arc<str>> {
        self.get(field, name)
    }

    fn number(&mut self, field: &'static str) -> Option<u64> {
        self.get(field, json::unsigned)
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

    fn facts(&mut self, out: &mut Records) -> LoggedFacts {
        let vote = match self.node("vote", out) {
            Some(candidate) => Some(Vote::For(candidate)),
            None if self.is_null("vote") || self.is_minus_one("vote") => Some(Vote::NotYet),
            None => None,
        };
        let config = self.get("config", |value| config(value, out)).map(Arc::new);
        LoggedFacts {
            cluster: self.opaque("cluster").map(|name| out.cluster(&name)),
            role: self.get("role", |role| Role::named(&role.as_str()?.to_ascii_lowercase())),
            term: self.get("term", term),
            vote,
            leader: self.node("leader", out),
            log: self.entries("log").unwrap_or_default(),
            last: self.position("last"),
            commit: self.number("commit"),
            snapshot: self.position("snapshot"),
            config: (config.is_some() || self.is_null("config")).then_some(config),
            cut: self.get("cut", |list| {
                let others = names(list)?.into_iter();
                Some(others.fold(NodeSet::default(), |cut, other| cut.with(out.node(&other))))
            }),
            ..LoggedFacts::default()
        }
    }

    /// The message that a node sends or receives, and its number.
    fn message(&mut self, node: Node, sends: bool, out: &mut Records) -> (Message, usize) {
        let other = self.name(if sends { "to" } else { "from" }).map(|name| out.node(&name));
        let (from, to) = if sends { (Some(node), other) } else { (other, Some(node)) };
        let kind = MessageKind::named(&self.name("type").unwrap_or_else(|| "?".into()));
        let mut message = Message {
            previous: self.position("prev"),
            entries: self.entries("entries"),
            last: self.position("last").or_else(|| self.position("snapshot")),
            commit: self.number("commit"),
            ok: self.get("ok", json::boolean),
            matched: self.number("match"),
            until: self.number("until"),
            request: self.name("in-reply-to").and_then(|id| out.messages.find(&id)).map(MessageId),
            is_unclear: self.flag("unclear"),
            own: self.name("own"),
            ..Message::new(kind, from, to, self.get("term", term))
        };
        let id = self.name("id").map(|id| out.messages.number(&id));
        let id = id.unwrap_or_else(|| out.unnamed(&message));
        message.is_unclear |= self.invalid.iter().any(|field| self.loss(field) == Loss::Field);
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
        What::Answered(Box::new(Response { client, id, ok: self.get("ok", json::boolean), value }))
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

fn names(list: &Value) -> Option<Vec<Arc<str>>> {
    list.as_array()?.iter().map(name).collect()
}

/// A term is a number, or a string such as "1.3" with an epoch.
fn term(value: &Value) -> Option<Term> {
    let name = name(value)?;
    let (epoch, term) = name.split_once('.').unwrap_or(("0", &name));
    Some(Term { epoch: epoch.parse().ok()?, term: term.parse().ok()? })
}

fn entry(value: &Value) -> Option<Entry> {
    let mut fields = Fields::of(value);
    let index = fields.number("index")?;
    let term = fields.get("term", term);
    let value = fields.opaque("value");
    if fields.invalid.is_empty() { Some(Entry { index, term, value }) } else { None }
}

/// The members of a cluster: a list of nodes, or an object with more details.
fn config(value: &Value, out: &mut Records) -> Option<Config> {
    let mut nodes = |list: &Value| Some(out.nodes(names(list)?.iter().map(|name| &**name)));
    if value.is_array() {
        return Some(Config { voters: nodes(value)?, ..Config::default() });
    }
    let mut fields = Fields::of(value);
    let config = Config {
        voters: fields.get("voters", &mut nodes).unwrap_or_default(),
        outgoing: fields.get("outgoing", &mut nodes).unwrap_or_default(),
        learners: fields.get("learners", &mut nodes).unwrap_or_default(),
        quorum: fields.number("quorum").and_then(|quorum| usize::try_from(quorum).ok()),
    };
    if value.get("voters").is_some() && fields.invalid.is_empty() { Some(config) } else { None }
}
