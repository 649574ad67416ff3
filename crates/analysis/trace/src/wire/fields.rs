//! The fields of a message. Programs spell them in many ways: `prev_log_index`, `PreLogIdx`, `prevLog`.

use std::fmt::Write as _;
use std::sync::Arc;

use serde_json::Value;

use crate::read::json::as_text;

/// The fields that Maelstrom puts into each body.
const ENVELOPE: [&str; 3] = ["type", "msg_id", "in_reply_to"];
/// The longest value that is shown, and the most fields, in a message and in an entry.
const TEXT_MAX: usize = 24;
const FIELDS_MAX: usize = 16;

/// Only the letters of a name, in lower case.
pub(super) fn plain(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphabetic).map(|letter| letter.to_ascii_lowercase()).collect()
}

pub(super) fn has_any(name: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| name.contains(part))
}

/// Whether a name consists of one choice from each list.
fn spells(name: &str, parts: &[&[&str]]) -> bool {
    let Some((choices, rest)) = parts.split_first() else { return name.is_empty() };
    choices.iter().any(|choice| name.strip_prefix(choice).is_some_and(|name| spells(name, rest)))
}

const PREVIOUS: &[&str] = &["pre", "prev", "previous"];
const LAST: &[&str] = &["last", "candidatelast"];
const LOG: &[&str] = &["", "log", "entry", "logentry"];
const INDEX: &[&str] = &["index", "idx", "ind"];
const SNAPSHOT: &[&str] = &["lastincluded", "lastinclude", "snapshot", "lastsnapshot", "snapshotlast"];
/// The parts of a long name for the term of the sender. Any other word can mean the term of an entry.
const SENDER: &[&str] = &[
    "",
    "my",
    "own",
    "sender",
    "sending",
    "request",
    "requester",
    "requesting",
    "response",
    "responder",
    "responding",
    "reply",
    "replying",
    "leader",
    "leaders",
    "candidate",
    "candidates",
    "follower",
    "followers",
    "voter",
];
const NODE: &[&str] = &["", "peer", "server", "node"];
const CURRENT: &[&str] = &["", "current", "cur", "curr"];

/// The fields of a message by their plain names. The fields of an object inside have both names.
pub(super) struct Fields<'a>(Vec<(String, &'a Value)>);

impl<'a> Fields<'a> {
    pub(super) fn of(body: &'a Value) -> Self {
        let mut fields = Vec::new();
        for (name, value) in own_fields(body) {
            let name = plain(name);
            let inner = value.as_object().into_iter().flatten();
            fields.extend(inner.map(|(inner, value)| (name.clone() + &plain(inner), value)));
            fields.push((name, value));
        }
        Self(fields)
    }

    pub(super) fn any(&self, fits: &dyn Fn(&str, &Value) -> bool) -> bool {
        self.0.iter().any(|(name, value)| fits(name, value))
    }

    /// The value of the fields that fit. If they differ, it is not known which one is meant.
    fn one(&self, fits: &dyn Fn(&str, &Value) -> bool) -> Option<&'a Value> {
        let mut values = self.0.iter().filter(|(name, value)| fits(name, value)).map(|(_, value)| *value);
        let first = values.next()?;
        if values.all(|other| other == first) { Some(first) } else { None }
    }

    fn number(&self, parts: &[&[&str]]) -> Option<i64> {
        // So large a number is no index, and sums of the others cannot overflow.
        let number = self.one(&|name, value| value.is_i64() && spells(name, parts))?.as_i64();
        number.filter(|number| number.unsigned_abs() < 1 << 53)
    }

    pub(super) fn term(&self) -> Option<u64> {
        let whose = &["current", "cur", "curr", "leader", "candidate", "reply", "follower"];
        let plain = self.number(&[&["term"]]).or_else(|| self.number(&[whose, &["term"]]));
        let long = || self.number(&[SENDER, NODE, CURRENT, &["term"], &["", "id", "num", "number"]]);
        plain.or_else(long)?.try_into().ok()
    }

    pub(super) fn previous(&self) -> Option<i64> {
        self.number(&[PREVIOUS, LOG, INDEX]).or_else(|| self.number(&[&["prevlog"]]))
    }

    pub(super) fn previous_term(&self) -> Option<i64> {
        self.number(&[PREVIOUS, LOG, &["term"]])
    }

    pub(super) fn last(&self) -> Option<i64> {
        self.number(&[LAST, LOG, INDEX])
    }

    pub(super) fn last_term(&self) -> Option<i64> {
        self.number(&[LAST, LOG, &["term"]])
    }

    pub(super) fn snapshot(&self) -> Option<i64> {
        self.number(&[SNAPSHOT, LOG, INDEX])
    }

    pub(super) fn commit(&self) -> Option<i64> {
        self.number(&[
            &["", "leader", "leaders"],
            &["commit", "committed", "commited"],
            &["", "index", "idx"],
        ])
    }

    pub(super) fn matched(&self) -> Option<i64> {
        self.number(&[&["match", "matched"], &["", "index", "idx"]])
    }

    /// Whether the request was granted. Another flag can take a yes back, so then it is not known.
    pub(super) fn ok(&self) -> Option<bool> {
        let ok = self.one(&|name, value| value.is_boolean() && is_answer(name))?.as_bool()?;
        let objects = |name: &str, value: &Value| {
            let is_bad = has_any(name, &["conflict", "reject", "fail", "outdate", "stale", "expire"]);
            !is_answer(name) && value.as_bool() == Some(is_bad)
        };
        if ok && self.any(&objects) { None } else { Some(ok) }
    }

    pub(super) fn has_answer(&self) -> bool {
        self.any(&|name, value| value.is_boolean() && is_answer(name))
    }

    pub(super) fn names_entries(&self) -> bool {
        self.any(&|name, _| is_entries(name))
    }

    /// The entries of an AppendEntries. `None` if it may contain entries in a form that is not understood.
    pub(super) fn entries(&self) -> Option<&'a [Value]> {
        let named = self.one(&|name, value| is_entries(name) && value.is_array());
        let are_objects = |_: &str, value: &Value| value.get(0).is_some_and(Value::is_object);
        if let Some(entries) = named.or_else(|| self.one(&are_objects)) {
            return entries.as_array().map(Vec::as_slice);
        }
        let hides_entries = |name: &str, value: &Value| match value {
            Value::Null | Value::Bool(_) => false,
            Value::Array(items) => !items.is_empty(),
            Value::Object(_) => !name.starts_with("pre"),
            _ => is_entries(name) || has_any(name, &["command", "cmd", "data", "value"]),
        };
        if self.any(&hides_entries) { None } else { Some(&[]) }
    }
}

fn is_answer(name: &str) -> bool {
    let yes = &["granted", "grant", "vote", "voted", "success", "sucess", "succeeded", "ok", "accepted"];
    spells(name, &[&["", "is"], &["", "vote"], yes, &["", "infavour", "infavor"]])
}

fn is_entries(name: &str) -> bool {
    spells(name, &[&["", "new"], &["entries", "entry", "log", "logs", "logentries"]])
}

fn own_fields(body: &Value) -> impl Iterator<Item = (&String, &Value)> {
    body.as_object().into_iter().flatten().filter(|(name, _)| !ENVELOPE.contains(&name.as_str()))
}

/// The first object that fits, at any depth.
fn inside<'a>(value: &'a Value, fits: &dyn Fn(&Value) -> bool) -> Option<&'a Value> {
    match value {
        Value::Object(_) if fits(value) => Some(value),
        Value::Object(fields) => fields.values().find_map(|value| inside(value, fits)),
        Value::Array(items) => items.iter().find_map(|value| inside(value, fits)),
        _ => None,
    }
}

fn field<'a>(object: &'a Value, name: &str) -> Option<&'a Value> {
    object.as_object()?.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value)
}

/// Whether a message only forwards the request of a client, or the response to it.
pub(super) fn is_for_clients(body: &Value) -> bool {
    let has_term = |object: &Value| own_fields(object).any(|(name, _)| plain(name).contains("term"));
    let is_operation = |object: &Value| {
        let name = object["type"].as_str().unwrap_or_default().trim_end_matches("_ok");
        matches!(name, "read" | "write" | "cas" | "error") || field(object, "key").is_some()
    };
    inside(body, &has_term).is_none() && inside(body, &is_operation).is_some()
}

/// The term of an entry in a message of this term.
pub(super) fn term_of_entry(entry: &Value, message_term: u64) -> Option<u64> {
    let possible = |value: &Value| value.as_u64().filter(|term| (1..=message_term).contains(term));
    if let Some(term) = field(entry, "term") {
        return possible(term);
    }
    let named = own_fields(entry).filter(|(name, _)| plain(name).contains("term")).map(|(_, value)| value);
    // In a tuple, the term is the only number that can be one.
    let mut terms = named.chain(entry.as_array().into_iter().flatten()).filter_map(possible);
    let first = terms.next()?;
    if terms.next().is_none() { Some(first) } else { None }
}

/// What an entry contains, in a few characters.
pub(super) fn label(entry: &Value) -> Option<Arc<str>> {
    let filled = |object, name| field(object, name).filter(|value| !value.is_null()).map(short);
    let Some(operation) = inside(entry, &|object| field(object, "key").is_some()) else {
        return ["command", "cmd", "op", "value"].iter().find_map(|name| filled(entry, name)).map(Arc::from);
    };
    let key = filled(operation, "key")?;
    let name = filled(operation, "type");
    Some(match (filled(operation, "value"), name) {
        (Some(value), name) if name.as_deref() != Some("read") => format!("{key} = {value}").into(),
        (_, Some(name)) => format!("{name} {key}").into(),
        _ => key.into(),
    })
}

fn short(value: &Value) -> String {
    let text = match value {
        Value::Array(items) if items.is_empty() => return "[]".into(),
        Value::Array(items) => return format!("[{} ×]", items.len()),
        other => as_text(other),
    };
    clipped(&text)
}

/// Text from a program, short and without the characters that control a terminal.
pub(super) fn clipped(text: &str) -> String {
    let mut letters = text.chars().filter(|letter| !letter.is_control());
    let short: String = letters.by_ref().take(TEXT_MAX).collect();
    if letters.next().is_some() { short + "…" } else { short }
}

/// A message in the words of its program: `AppendEntries {Entries: [2 ×], PrevLogIndex: 4, Term: 1}`.
pub(super) fn own_words(name: &str, body: &Value) -> Arc<str> {
    let mut text = clipped(name) + " {";
    for (place, (name, value)) in own_fields(body).take(FIELDS_MAX).enumerate() {
        let comma = if place == 0 { "" } else { ", " };
        let _ = write!(text, "{comma}{}: {}", clipped(name), short(value));
    }
    (text + "}").into()
}
