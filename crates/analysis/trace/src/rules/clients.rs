//! The rules about what clients observe.

use recraft_i18n::t;

use crate::event::{Operation, Request, Response, What};
use crate::names::Names;
use crate::rules::{Checker, Rule, Step};
use crate::trace::Trace;

/// A request: the events at which the client sent it and, if there is one, received its response.
#[derive(Clone, Copy, Debug)]
struct RequestSpan {
    from: usize,
    until: Option<usize>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    names: Names,
    asked: Vec<RequestSpan>,
    keys: Names,
    /// For each key, the requests that can change it.
    writes: Vec<Vec<usize>>,
}

/// A request that can change the key that was read.
struct Write<'a> {
    asked: RequestSpan,
    operation: &'a Operation,
}

impl<'a> Write<'a> {
    /// The text that it writes or appends.
    fn text(&self) -> Option<&'a str> {
        match self.operation {
            Operation::Write(text) | Operation::Append(text) => Some(text),
            _ => None,
        }
    }
}

impl Checker {
    pub(super) fn check_clients(&mut self, step: &Step<'_>) {
        match &step.event.what {
            What::Asked(request) => self.clients.ask(request, step.at),
            What::Answered(response) => self.check_response(response, step),
            _ => {}
        }
    }

    fn check_response(&mut self, response: &Response, step: &Step<'_>) {
        let clients = &mut self.clients;
        let Some(place) = clients.names.find(&name(&response.client, &response.id)) else { return };
        let asked = &mut clients.asked[place];
        if response.ok == Some(false) || asked.until.is_some() {
            return; // It is unknown whether a request that failed was carried out.
        }
        asked.until = Some(step.at);
        let read = *asked;
        if let Some(Request { operation: Operation::Read, key: Some(key), .. }) = request(step.trace, read)
            && let Some(value) = &response.value
        {
            self.check_read(read, key, value.as_deref(), step);
        }
    }

    fn check_read(&mut self, read: RequestSpan, key: &str, value: Option<&str>, step: &Step<'_>) {
        let writes = self.clients.writes(key, step.trace);
        self.checked(Rule::ReadsSeeWrites);
        if let Some((write, written)) = lost(&writes, read, value) {
            let what = match value {
                Some(read) => t!(
                    "A client read {key} = {read}, although {written} had been written and acknowledged before.",
                    key,
                    read,
                    written
                ),
                None => t!(
                    "A client read {key} and found no value, although {written} had been written and acknowledged before.",
                    key,
                    written
                ),
            };
            let events = [write.from, write.until.unwrap_or(write.from), read.from];
            self.broken(Rule::ReadsSeeWrites, what, &events, step);
        }
        let Some(parts) = value.and_then(|value| parts(&writes, value)) else { return };
        for write in &writes {
            let Operation::Append(text) = write.operation else { continue };
            self.checked(Rule::OnceOnly);
            let times = parts.iter().filter(|&&part| part == &**text).count();
            if times > writes.iter().filter(|other| other.text() == Some(text)).count() {
                let what =
                    t!("{value} was appended to {key} once, but it is there twice.", value = text, key);
                self.broken(Rule::OnceOnly, what, &[write.asked.from], step);
            }
        }
    }
}

/// The writes that together gave this value. `None` if there is not exactly one possibility.
fn parts<'a>(writes: &[Write<'a>], mut value: &str) -> Option<Vec<&'a str>> {
    if writes.iter().any(|write| matches!(write.operation, Operation::Other(_))) {
        return None;
    }
    let mut parts = Vec::new();
    while !value.is_empty() {
        let texts = writes.iter().filter_map(Write::text);
        let mut fitting = texts.filter(|text| !text.is_empty() && value.starts_with(text));
        let part = fitting.next()?;
        if fitting.any(|other| other != part) {
            return None;
        }
        parts.push(part);
        value = &value[part.len()..];
    }
    Some(parts)
}

/// A name for a request. When the client sends the request again, the name stays the same.
fn name(client: &str, id: &str) -> String {
    format!("{client} {id}")
}

fn request(trace: &Trace, asked: RequestSpan) -> Option<&Request> {
    match &trace.events()[asked.from].what {
        What::Asked(request) => Some(request),
        _ => None,
    }
}

impl Clients {
    /// The event at which the client sent the request.
    pub(super) fn asked_at(&self, response: &Response) -> Option<usize> {
        Some(self.asked[self.names.find(&name(&response.client, &response.id))?].from)
    }

    fn ask(&mut self, request: &Request, at: usize) {
        let place = self.names.number(&name(&request.client, &request.id));
        if place < self.asked.len() {
            return; // The client sends the same request again.
        }
        self.asked.push(RequestSpan { from: at, until: None });
        if let (Some(key), false) = (&request.key, request.operation == Operation::Read) {
            let key = self.keys.number(key);
            self.writes.resize_with(self.keys.list.len(), Vec::new);
            self.writes[key].push(place);
        }
    }

    fn writes<'a>(&self, key: &str, trace: &'a Trace) -> Vec<Write<'a>> {
        let places = self.keys.find(key).map_or(&[][..], |key| &self.writes[key]);
        let write = |&place: &usize| {
            let asked = self.asked[place];
            Some(Write { asked, operation: &request(trace, asked)?.operation })
        };
        places.iter().filter_map(write).collect()
    }
}

/// A write that was acknowledged before the read began, but that the read did not see.
fn lost<'a>(writes: &[Write<'a>], read: RequestSpan, value: Option<&str>) -> Option<(RequestSpan, &'a str)> {
    let ended_before = |write: RequestSpan, at: usize| write.until.is_some_and(|until| until < at);
    if writes.iter().all(|write| matches!(write.operation, Operation::Append(_))) {
        return writes.iter().find_map(|write| match write.operation {
            Operation::Append(text)
                if ended_before(write.asked, read.from) && !value.unwrap_or_default().contains(&**text) =>
            {
                Some((write.asked, &**text))
            }
            _ => None,
        });
    }
    // The value of the key after each write. After other operations, the value is unknown.
    let written = |write: &Write<'a>| match write.operation {
        Operation::Write(text) => Some((write.asked, Some(&**text))),
        Operation::Delete => Some((write.asked, None)),
        _ => None,
    };
    let written: Vec<(RequestSpan, Option<&str>)> = writes.iter().map(written).collect::<Option<_>>()?;
    let replaced = |source: Option<RequestSpan>| {
        written.iter().find(|(write, text)| {
            ended_before(*write, read.from)
                && *text != value
                && source.is_none_or(|source| ended_before(source, write.from))
        })
    };
    // The writes that can explain the value that was read. If the key had no value from the beginning, there
    // are none.
    let is_source = |(write, text): &&(RequestSpan, Option<&str>)| {
        write.from < read.until.unwrap_or(usize::MAX) && *text == value
    };
    let mut lost = if value.is_none() { replaced(None) } else { None };
    for (source, _) in written.iter().filter(is_source) {
        lost = Some(replaced(Some(*source))?);
    }
    lost.map(|(write, text)| (*write, text.unwrap_or_default()))
}
