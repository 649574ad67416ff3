//! The reader of Maelstrom's messages:
//! `{"src":"n1","dest":"n2","body":{"type":"append_entries","msg_id":9,"term":3}}`.
//!
//! Such a log contains each message once or, if both ends log it, twice. If it is there only once, the log
//! does not show when the message arrived. But a message with a response arrived before the response.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::Value;

use crate::event::{Message, Operation, Request, Response, What};
use crate::names::Names;
use crate::read::dropped::Loss;
use crate::read::json::{self, as_text};
use crate::read::{Found, Notice, Problem, ReadLine, Records};
use crate::wire::{Dialect, Envelope};

#[derive(Clone, Debug, Default)]
pub(crate) struct Maelstrom {
    dialect: Dialect,
    /// Whether both ends log the messages.
    twice: bool,
    /// If lines are torn: the messages that are there only once, although both ends log them.
    single: BTreeSet<Arc<str>>,
    /// The requests that have a response.
    answered: Names,
    /// For each of them: the message and its number, until the node sends its response.
    waiting: Vec<Option<(Message, usize)>>,
}

/// The fields that all programs for Maelstrom use.
struct Parts<'a> {
    src: &'a str,
    dest: &'a str,
    body: &'a Value,
}

fn is_client(name: &str) -> bool {
    name.starts_with('c')
}

/// There can be other text before the message.
fn parse(line: &str) -> Result<Value, Problem> {
    let mut message = json::parse(&line[line.find('{').ok_or(Problem::Other)?..])?;
    normalise_numbers(&mut message);
    Ok(message)
}

/// Turns terms and indexes such as `"1"` and `1.0` into integers, because [`Dialect`] also knows a field by its type.
fn normalise_numbers(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(normalise_numbers),
        Value::Object(fields) => {
            for (name, field) in fields {
                if (field.is_string() || field.is_f64())
                    && names_number(name)
                    && let Some(number) = json::signed(field)
                {
                    *field = number.into();
                }
                normalise_numbers(field);
            }
        }
        _ => {}
    }
}

fn names_number(field: &str) -> bool {
    let field = field.to_ascii_lowercase();
    ["term", "index", "idx", "commit", "match"].iter().any(|end| field.ends_with(end))
}

/// Reports the terms and indexes that [`normalise_numbers`] could not read.
fn report_invalid_numbers(body: &Value, out: &mut Records) {
    for (name, field) in body.as_object().into_iter().flatten() {
        if (field.is_string() || field.is_f64()) && names_number(name) {
            // The dialect marks a message as unclear if it needs the field.
            out.drop_field(name, Loss::HarmlessField);
        }
    }
}

fn parts(message: &Value) -> Result<Parts<'_>, Problem> {
    if json::field(message, &["src", "dest"]).is_none() {
        return Err(Problem::Other);
    }
    let name = |field| json::text(message, field).ok_or_else(|| json::missing(field));
    let body = &message["body"];
    if !body.is_object() {
        return Err(json::missing("body"));
    }
    Ok(Parts { src: name("src")?, dest: name("dest")?, body })
}

impl Parts<'_> {
    fn is_between_nodes(&self) -> bool {
        !is_client(self.src) && !is_client(self.dest)
    }

    /// The name of this message for its response.
    fn request(&self) -> String {
        format!("{} {} {}", self.src, self.dest, self.body["msg_id"])
    }

    /// The name of the message to which this is the response.
    fn responds_to(&self) -> Option<String> {
        Some(format!("{} {} {}", self.dest, self.src, self.body.get("in_reply_to")?))
    }

    fn name(&self) -> String {
        let field = |name: &str| as_text(&self.body[name]);
        let kind = field("type");
        let id = field("msg_id");
        let reply = field("in_reply_to");
        let term = field("term");
        if self.body["msg_id"].is_null() && self.body["in_reply_to"].is_null() {
            return format!("{} {} {}", self.src, self.dest, as_text(self.body));
        }
        format!("{} {} {kind} {id} {reply} {term}", self.src, self.dest)
    }
}

impl Maelstrom {
    /// The place for a request until its response, if there is one.
    fn waiting(&mut self, request: &str) -> Option<&mut Option<(Message, usize)>> {
        if self.twice {
            return None;
        }
        let place = self.answered.find(request)?;
        self.waiting.get_mut(place)
    }
}

impl ReadLine for Maelstrom {
    fn prepare(&mut self, text: &str, out: &mut Records) {
        out.only_messages = true;
        // Messages without an id can be equal, so they count only if there are no others.
        let mut counts = [(Names::default(), Vec::new()), (Names::default(), Vec::new())];
        let mut is_torn = false;
        for line in text.lines() {
            let message = parse(line).unwrap_or_default();
            let Ok(parts) = parts(&message) else {
                is_torn |= self.looks_like_event(line);
                continue;
            };
            if parts.is_between_nodes() {
                let response = parts.responds_to();
                let has_id = response.is_some() || parts.body.get("msg_id").is_some();
                let (names, copies) = &mut counts[usize::from(has_id)];
                let number = names.number(&parts.name());
                copies.resize(names.list.len(), 0_usize);
                copies[number] += 1;
                response.map(|request| self.answered.number(&request));
            }
        }
        let [without, with] = counts;
        let (names, copies) = if with.1.is_empty() { without } else { with };
        let all: usize = copies.iter().sum();
        // Many messages can be lost, and then they are there only once.
        self.twice = names.list.len() * 11 < all * 10;
        if is_torn && self.twice {
            let single = names.list.iter().zip(&copies).filter(|(_, copies)| **copies == 1);
            self.single.clear();
            self.single.extend(single.map(|(name, _)| name.clone()));
        }
        self.waiting.resize(self.answered.list.len(), None);
        if !self.twice && all > 0 {
            out.notice(Notice::ArrivalUnknown);
        }
    }

    fn looks_like_event(&self, line: &str) -> bool {
        match parse(line) {
            Ok(object) => {
                ["src", "dest", "body"].iter().filter(|field| object.get(field).is_some()).count() > 1
            }
            Err(_) => line.contains("\"src\"") || line.contains("\"body\""),
        }
    }

    fn line(&mut self, line: &str, out: &mut Records) -> Result<(), Problem> {
        let message = parse(line)?;
        let parts = parts(&message)?;
        if is_client(parts.src) {
            let node = out.node(parts.dest);
            out.push(node, Found::Other(asked(&parts)));
            return Ok(());
        }
        let src = out.node(parts.src);
        if is_client(parts.dest) {
            out.push(src, Found::Other(answered(&parts)));
            return Ok(());
        }
        let dest = out.node(parts.dest);
        let name = parts.name();
        if self.single.contains(name.as_str()) {
            out.push(src, Found::Other(What::Noted));
            return Ok(());
        }
        let second = self.twice && out.messages.find(&name).is_some();
        let id = out.messages.number(&name);
        let message = if second {
            Message { from: Some(src), to: Some(dest), ..Message::default() }
        } else {
            report_invalid_numbers(parts.body, out);
            self.dialect.read(src, dest, &Envelope::of_maelstrom(parts.body), parts.body, id)
        };
        out.index_shift = self.dialect.index_shift();
        if let Some((request, id)) = parts.responds_to().and_then(|name| self.waiting(&name)?.take()) {
            out.push(src, Found::message(false, request, id));
        }
        if !second {
            out.push(src, Found::message(true, message.clone(), id));
        }
        if let Some(waiting) = self.waiting(&parts.request()) {
            *waiting = Some((message, id));
        } else if second || !self.twice {
            out.push(dest, Found::message(false, message, id));
        }
        Ok(())
    }
}

fn asked(parts: &Parts<'_>) -> What {
    let text = |name: &str| parts.body.get(name).map(as_text);
    let value = || text("value").unwrap_or_default();
    let operation = match json::text(parts.body, "type") {
        Some("read") => Operation::Read,
        Some("write") => Operation::Write(value()),
        other => Operation::Other(other.unwrap_or("?").into()),
    };
    let id = text("msg_id").unwrap_or_default();
    What::Asked(Box::new(Request { client: parts.src.into(), id, key: text("key"), operation }))
}

fn answered(parts: &Parts<'_>) -> What {
    let id = parts.body.get("in_reply_to").map_or_default(as_text);
    let ok = Some(parts.body["type"] != "error");
    let value = parts.body.get("value").map(|value| (!value.is_null()).then(|| as_text(value)));
    What::Answered(Box::new(Response { client: parts.dest.into(), id, ok, value }))
}
