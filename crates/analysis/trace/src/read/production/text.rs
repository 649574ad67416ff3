//! Finds values in lines that were written for people.

use std::borrow::Cow;
use std::sync::Arc;

use serde_json::Value;

use crate::read::json;
use crate::read::sentence::value;

pub(in crate::read) const TEXT_FIELDS: &[&str] =
    &["msg", "message", "@message", "log", "MESSAGE", "line", "textPayload"];
const TIME_FIELDS: &[&str] = &["ts", "@timestamp", "timestamp", "time", "t", "__REALTIME_TIMESTAMP"];

/// Unpacks a line from one or more layers of JSON, which other tools have put around it. Also returns the
/// time if it has its own field.
pub(in crate::read) fn unwrap(line: &str) -> (Cow<'_, str>, Option<Arc<str>>) {
    let mut inner = Cow::Borrowed(line);
    let mut time = None;
    let mut others = String::new();
    for _ in 0..3 {
        if !inner.trim_end().ends_with('}') {
            break;
        }
        let Some(start) = inner.find('{') else { break };
        let Ok(fields) = serde_json::from_str::<Value>(&inner[start..]) else { break };
        // Elasticsearch puts its own fields around.
        let fields = fields.get("_source").cloned().unwrap_or(fields);
        let Some(text) = TEXT_FIELDS.iter().find_map(|name| json::text(&fields, name)) else { break };
        time = json::field(&fields, TIME_FIELDS).map(json::as_text).or(time);
        let text = text.trim_end();
        if let Some(plain) = hclog(&fields, text) {
            inner = Cow::Owned(plain);
            break;
        }
        others.insert_str(0, &other_fields(&fields));
        inner = Cow::Owned(text.to_owned());
    }
    (if others.is_empty() { inner } else { Cow::Owned(inner.into_owned() + &others) }, time)
}

/// The plain form of a line in the JSON of `HashiCorp`'s programs: `module: message: name=value`. So the same sentences
/// fit both forms.
fn hclog(fields: &Value, message: &str) -> Option<String> {
    fields.get("@message")?;
    let mut text = match json::text(fields, "@module") {
        Some(module) => format!("{module}: {message}:"),
        None => format!("{message}:"),
    };
    for (name, value) in fields.as_object()?.iter().filter(|(name, _)| !name.starts_with('@')) {
        let Some(value) = hclog_value(value) else { continue };
        let quote = if value.contains(' ') { "\"" } else { "" };
        text.push_str(&format!(" {name}={quote}{value}{quote}"));
    }
    Some(text)
}

/// `None` for a list or an object, unless it is a server or an address.
fn hclog_value(value: &Value) -> Option<String> {
    if let (Some(id), Some(address)) = (json::text(value, "ID"), json::text(value, "Address")) {
        let suffrage = if json::number(value, &["Suffrage"]) == Some(0) { "Voter" } else { "Nonvoter" };
        return Some(format!("{{{suffrage} {id} {address}}}"));
    }
    if let (Some(host), Some(port)) = (json::text(value, "IP"), json::number(value, &["Port"])) {
        return Some(if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") });
    }
    if value.is_object() || value.is_array() { None } else { Some(json::as_text(value).to_string()) }
}

/// The other fields as ` name=value`. The same programs use this form in plain lines.
fn other_fields(fields: &Value) -> String {
    let mut text = String::new();
    for (name, value) in fields.as_object().into_iter().flatten() {
        let is_known = TEXT_FIELDS.contains(&name.as_str()) || TIME_FIELDS.contains(&name.as_str());
        if !is_known && (value.is_string() || value.is_number() || value.is_boolean()) {
            let quote = if value.is_string() { "\"" } else { "" };
            text.push_str(&format!(" {name}={quote}{}{quote}", json::as_text(value)));
        }
    }
    text
}

/// The string or number in the first of these fields that a line of JSON has, at any depth. A string keeps its escapes.
///
/// The line is not parsed, because this is needed for each line of a log.
pub(in crate::read) fn json_field<'a>(line: &'a str, names: &[&str]) -> Option<&'a str> {
    let fields = line.match_indices(':').filter_map(|(colon, _)| {
        let (_, name) = line[..colon].trim_end().strip_suffix('"')?.rsplit_once('"')?;
        let rank = names.iter().position(|known| *known == name)?;
        let value = json_scalar(line[colon + 1..].trim_start());
        if value.is_empty() || value.contains(char::is_control) { None } else { Some((rank, value)) }
    });
    fields.min_by_key(|(rank, _)| *rank).map(|(_, value)| value)
}

/// The string or number at the beginning of a text. It is empty for any other value.
fn json_scalar(text: &str) -> &str {
    let Some(string) = text.strip_prefix('"') else {
        return text.split(|c: char| !c.is_ascii_digit() && c != '.').next().unwrap_or_default();
    };
    let mut bytes = string.bytes().enumerate();
    while let Some((index, byte)) = bytes.next() {
        match byte {
            b'"' => return &string[..index],
            b'\\' => _ = bytes.next(),
            _ => {}
        }
    }
    string
}

/// The value after `name`. It ends at a space, comma, bracket or quotation mark. A value in quotation marks
/// ends at its closing mark.
pub(super) fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let mut found = None;
    for (place, _) in text.match_indices(name) {
        // Do not find `term=` in `logterm=`.
        let before = text[..place].chars().next_back();
        if !before.is_some_and(|c| c.is_alphanumeric() || c == '_' || c == '-') {
            found = Some(&text[place + name.len()..]);
            break;
        }
    }
    // `leader= id=3` names no leader, but `term: 3` has a value.
    let value = value(if name.ends_with('=') { found? } else { found?.trim_start() });
    (!value.is_empty()).then_some(value)
}
