//! Turns the messages of any program into those of a trace.
//!
//! The fields decide what a message is. Its name counts only where they say too little. A message that can mean two
//! things is *unclear*, because a wrong guess would become a false alarm.

use serde_json::Value;

use crate::event::{Entry, Message, MessageId, MessageKind, Node, Position, Term};
use crate::log::Log;
use crate::names::Names;
use crate::read::json::as_text;

use super::fields::{self, Fields, has_any, plain};

/// What the network knows about a message.
#[derive(Clone, Debug, Default)]
pub struct Envelope {
    /// What the program calls it.
    pub name: String,
    pub id: Option<String>,
    /// The id of the message to which it responds.
    pub in_reply_to: Option<String>,
}

impl Envelope {
    /// In Maelstrom's protocol, the body contains all this.
    #[must_use]
    pub fn of_maelstrom(body: &Value) -> Self {
        let text =
            |name| body.get(name).filter(|value| !value.is_null()).map(|value| as_text(value).to_string());
        Self {
            name: text("type").unwrap_or_else(|| "?".into()),
            id: text("msg_id"),
            in_reply_to: text("in_reply_to"),
        }
    }
}

/// What a message lacks, so that it is not understood.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    Term,
    /// A list of entries.
    Entries,
    PreviousIndex,
    SnapshotIndex,
    /// The yes or no of a response.
    Answer,
    /// Its fields fit no kind of message, or several.
    Kind,
}

impl Missing {
    fn of(fields: &Fields<'_>, name: &str) -> Self {
        let has_entries = fields.names_entries() || fields.previous().is_some();
        let is_append = has_entries || has_any(name, &["append", "heartbeat", "entr", "replicat"]);
        if fields.has_answer() {
            Self::Kind
        } else if is_response(name) {
            Self::Answer
        } else if fields.term().is_none() {
            Self::Term
        } else if is_append && fields.entries().is_none() {
            Self::Entries
        } else if is_append && fields.previous().is_none() {
            Self::PreviousIndex
        } else if name.contains("snapshot") && fields.snapshot().or_else(|| fields.last()).is_none() {
            Self::SnapshotIndex
        } else {
            Self::Kind
        }
    }
}

/// A request that can get a response.
#[derive(Clone, Debug)]
struct Call {
    number: MessageId,
    response: MessageKind,
    term: Option<Term>,
    until: Option<u64>,
}

/// What the earlier messages have shown about a program.
///
/// Programs count their entries from 0 or from 1, and some send a length in place of an index. The first messages of a
/// fresh cluster are about empty logs, so they show what a program writes for "no entry".
#[derive(Clone, Debug, Default)]
pub(crate) struct Dialect {
    /// Whether the first message comes from a cluster with empty logs.
    is_fresh: bool,
    /// The last index and term of an empty log in RequestVote.
    empty_last: Option<(i64, Option<i64>)>,
    /// The index before the first entry in AppendEntries.
    empty_previous: Option<i64>,
    /// The commit index while nothing is committed.
    empty_commit: Option<i64>,
    vote_name: Option<String>,
    ids: Names,
    calls: Vec<Call>,
    /// Whether two different requests had the same id. Then an id does not say what a response means.
    ids_repeat: bool,
    /// For each node: its latest term as leader, and the entries that it has sent in this term.
    sent: Vec<(Term, Log)>,
    /// About the first message that was not understood.
    pub(super) missing: Option<Missing>,
}

impl Dialect {
    pub(crate) fn of_fresh_cluster() -> Self {
        Self { is_fresh: true, ..Self::default() }
    }

    /// What the program adds to an index that is counted from 1.
    pub(crate) fn index_shift(&self) -> i64 {
        self.empty_previous.or(self.empty_last.map(|(index, _)| index)).unwrap_or(0)
    }

    /// Reads a message. Its response names it by `number`.
    pub(crate) fn read(
        &mut self,
        from: Node,
        to: Node,
        envelope: &Envelope,
        body: &Value,
        number: usize,
    ) -> Message {
        let other = match MessageKind::named(&fields::clipped(&envelope.name)) {
            other @ MessageKind::Other(_) => other,
            // In a file, it must not look like a message that is understood.
            _ => MessageKind::Other(format!("“{}”", fields::clipped(&envelope.name)).into()),
        };
        let mut message = Message::new(other.clone(), Some(from), Some(to), None);
        message.own = Some(fields::own_words(&envelope.name, body));
        if fields::is_for_clients(body) {
            return message;
        }
        let call = envelope.in_reply_to.as_ref().and_then(|id| self.call(to, from, id));
        let fields = Fields::of(body);
        let name = plain(&envelope.name);
        message.term = fields.term().map(Term::new);
        let is_understood = match call {
            // Some programs use one structure with all fields for all messages.
            _ if fields.has_answer() && fields.names_entries() => false,
            Some(call) if !fields.names_entries() => {
                self.response(&mut message, &fields, call);
                true
            }
            _ if fields.has_answer() => unpaired_response(&mut message, &fields, &name),
            _ if is_response(&name) => false,
            _ => self.request(&mut message, &fields, &name),
        };
        if !is_understood {
            self.missing.get_or_insert_with(|| Missing::of(&fields, &name));
            let Message { from, to, term, own, .. } = message;
            return Message { own, is_unclear: true, ..Message::new(other, from, to, term) };
        }
        let response = match message.kind {
            MessageKind::Vote => MessageKind::VoteResponse,
            MessageKind::PreVote => MessageKind::PreVoteResponse,
            MessageKind::Append | MessageKind::Snapshot => MessageKind::AppendResponse,
            _ => return message,
        };
        if let Some(id) = &envelope.id {
            let call = Call { number: MessageId(number), response, term: message.term, until: message.until };
            self.add_call(&call_key(from, to, id), call);
        }
        message
    }

    /// The request with this id, if ids can be trusted.
    fn call(&self, from: Node, to: Node, id: &str) -> Option<Call> {
        if self.ids_repeat {
            return None;
        }
        let place = self.ids.find(&call_key(from, to, id))?;
        Some(self.calls[place].clone())
    }

    /// A program may send a request again with the same id. That does no harm if a response means the same for both.
    fn add_call(&mut self, key: &str, call: Call) {
        match self.calls.get(self.ids.number(key)) {
            Some(old) => {
                let is_same =
                    old.response == call.response && old.term == call.term && old.until == call.until;
                self.ids_repeat |= !is_same;
            }
            None => self.calls.push(call),
        }
    }

    fn response(&self, message: &mut Message, fields: &Fields<'_>, call: Call) {
        message.kind = call.response;
        message.request = Some(call.number);
        message.ok = fields.ok();
        // A follower can say that it has taken only some of the entries.
        let matched = fields.matched().map(|matched| self.index(matched).unwrap_or(0));
        if message.ok == Some(true) && matched.is_some_and(|matched| Some(matched) < call.until) {
            message.ok = None;
        }
    }

    /// Fills in a message that is no response. Returns whether it is understood, like the functions that it calls.
    fn request(&mut self, message: &mut Message, fields: &Fields<'_>, name: &str) -> bool {
        let Some(term) = message.term else { return false };
        let has = |parts: &[&str]| fields.any(&|name, _| has_any(name, parts));
        let says_append = has_any(name, &["append", "heartbeat"]);
        let says_vote = name.contains("vote") || has(&["candidate"]);
        let has_previous = fields.previous().is_some();
        let has_entries = fields.names_entries() || (has_previous && fields.commit().is_some());
        if says_vote && !has_entries && !says_append {
            return self.vote(message, fields, name);
        }
        if has_entries || (says_append && (has(&["leader"]) || has_previous)) {
            // A snapshot inside of an AppendEntries changes a log in a way that the entries do not show.
            if fields.snapshot().is_some_and(|index| index > self.index_shift()) {
                return false;
            }
            // Other messages can carry a log, too.
            if name.contains("vote") || !(says_append || has_previous) {
                return false;
            }
            return self.append(message, fields, term);
        }
        if fields.snapshot().is_some() || name.contains("snapshot") {
            return self.snapshot(message, fields);
        }
        // The name says nothing. Only a candidate sends the end of its log, and nothing else.
        if fields.last().is_some() && !says_append && !has(&["leader", "data", "snapshot"]) {
            return self.vote(message, fields, name);
        }
        false
    }

    fn snapshot(&self, message: &mut Message, fields: &Fields<'_>) -> bool {
        let last = fields.snapshot().or_else(|| fields.last());
        let Some(index) = last.and_then(|last| self.index(last)) else { return false };
        message.kind = MessageKind::Snapshot;
        message.until = Some(index);
        message.last = Some(Position { index, term: None });
        true
    }

    fn vote(&mut self, message: &mut Message, fields: &Fields<'_>, name: &str) -> bool {
        let is_set = |value: &Value| *value == true;
        let says_pre =
            |name: &str, value: &Value| is_set(value) && name.trim_start_matches("is").starts_with("pre");
        if name.contains("prevote") || name.starts_with("pre") || fields.any(&says_pre) {
            message.kind = MessageKind::PreVote;
        } else {
            // This can be a Pre-Vote under another name, in which a node may vote twice.
            let has_kinds =
                fields.any(&|name, value| is_set(value) || has_any(name, &["type", "kind", "phase", "mode"]));
            if has_kinds || self.vote_name.get_or_insert_with(|| name.to_owned()) != name {
                return false;
            }
            message.kind = MessageKind::Vote;
        }
        self.end_of_log(message, fields);
        true
    }

    /// Fills in where the log of a candidate ends, if its request shows this.
    fn end_of_log(&mut self, message: &mut Message, fields: &Fields<'_>) {
        let Some(last) = fields.last() else { return };
        let term = fields.last_term();
        let has_had_leader = !self.sent.is_empty();
        if !has_had_leader && (self.is_fresh || term.is_some_and(|term| term <= 0)) {
            self.empty_last.get_or_insert((last, term));
        }
        let empty = self.empty_last.map_or_else(|| self.index_shift(), |(index, _)| index);
        let Ok(index) = u64::try_from(last - empty) else { return };
        let is_empty = index == 0 && (term <= Some(0) || self.empty_last == Some((last, term)));
        message.last =
            Some(Position { index, term: if is_empty { Some(Term::default()) } else { known(term) } });
        // If the two kinds of messages count differently, the number can be a length or an index.
        if !is_empty {
            message.until = self.index(last).filter(|other| *other > index);
        }
    }

    fn append(&mut self, message: &mut Message, fields: &Fields<'_>, term: Term) -> bool {
        let Some(entries) = fields.entries() else { return false };
        let Some(leader) = message.from.map(Node::place) else { return false };
        let previous = fields.previous();
        let previous_term = fields.previous_term();
        let is_at_start =
            previous_term <= Some(0) || previous.map(|index| (index, previous_term)) == self.empty_last;
        if self.sent.is_empty() && (self.is_fresh || is_at_start) {
            self.empty_commit = fields.commit();
        }
        if self.sent.len() <= leader {
            self.sent.resize_with(leader + 1, Default::default);
        }
        message.kind = MessageKind::Append;
        // Heartbeats often have fields that the program has not filled in, so only entries show where a log begins.
        if self.empty_previous.is_none() && is_at_start && !entries.is_empty() {
            self.empty_previous = previous;
        } else if !self.is_fresh && !is_at_start {
            self.empty_previous = Some(self.index_shift());
        }
        if let (Some(empty), Some(commit)) = (self.empty_previous, fields.commit()) {
            message.commit =
                Some((commit - empty.max(self.empty_commit.unwrap_or(empty))).try_into().unwrap_or(0));
        }
        let index = match (previous, self.empty_previous) {
            (Some(previous), Some(_)) => self.index(previous),
            _ => None,
        };
        let Some(index) = index else {
            // A heartbeat needs no place in the log, but entries do.
            message.entries = Some(Vec::new());
            return entries.is_empty();
        };
        let previous_term =
            if index > 0 { known(previous_term).filter(|known| *known <= term) } else { None };
        let previous = Position { index, term: previous_term };
        message.previous = Some(previous);
        message.until = Some(index + entries.len() as u64);
        message.entries = Some(self.new_entries(leader, term, previous, entries));
        true
    }

    /// The entries that this leader has not sent before. A lagging node gets the same ones thousands of times.
    fn new_entries(
        &mut self,
        leader: usize,
        term: Term,
        previous: Position,
        entries: &[Value],
    ) -> Vec<Entry> {
        let terms: Vec<_> =
            entries.iter().map(|entry| fields::term_of_entry(entry, term.term).map(Term::new)).collect();
        // The terms in a log never decrease. If these numbers do, they are something else.
        let are_terms = previous.term.iter().chain(terms.iter().flatten()).is_sorted();
        let (latest, sent) = &mut self.sent[leader];
        if *latest != term {
            *latest = term;
            *sent = Log::default();
        }
        let mut new = Vec::new();
        for ((index, raw), term) in (previous.index + 1..).zip(entries).zip(terms) {
            let term = if are_terms { term } else { None };
            if sent.get(index).is_none_or(|old| old.term != term) {
                let entry = Entry { index, term, value: fields::label(raw) };
                sent.write(&entry);
                if entry.term.is_some() || entry.value.is_some() {
                    new.push(entry);
                }
            }
        }
        new
    }

    /// An index of the program, counted from 1.
    fn index(&self, own: i64) -> Option<u64> {
        (own - self.index_shift()).try_into().ok()
    }
}

/// Each sender has its own ids, and can use the same one for each receiver.
fn call_key(from: Node, to: Node, id: &str) -> String {
    format!("{} {} {id}", from.0, to.0)
}

/// Programs write 0 or -1 if there is no term.
fn known(term: Option<i64>) -> Option<Term> {
    u64::try_from(term?).ok().filter(|term| *term > 0).map(Term::new)
}

fn is_response(name: &str) -> bool {
    ["res", "resp", "response", "ok", "reply", "result", "ack", "granted"]
        .iter()
        .any(|end| name.ends_with(end))
}

/// A response that does not name its request. Only names can say what it answers.
fn unpaired_response(message: &mut Message, fields: &Fields<'_>, name: &str) -> bool {
    let has = |parts: &[&str]| fields.any(&|name, value| value.is_boolean() && has_any(name, parts));
    message.ok = fields.ok();
    message.kind = if name.contains("prevote") || name.starts_with("pre") {
        MessageKind::PreVoteResponse
    } else if has(&["prevote"]) {
        return false;
    } else if name.contains("vote") || has(&["vote", "grant"]) {
        MessageKind::VoteResponse
    } else if has_any(name, &["append", "entries", "replicat", "heartbeat", "snapshot"]) {
        MessageKind::AppendResponse
    } else {
        return false;
    };
    true
}
