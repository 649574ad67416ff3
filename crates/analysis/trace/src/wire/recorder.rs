//! Records the messages of a cluster while it runs, and writes them in the common format.

use std::io::{self, Write};
use std::sync::Arc;

use serde_json::Value;

use crate::event::{
    Config, Event, FileLine, LoggedFacts, MessageId, MessageKind, Node, NodeSet, Operation, Position,
    Request, Response, Role, What,
};
use crate::format::{self, Header, VERSION};
use crate::leadership::Leadership;
use crate::read::Format;
use crate::rules::{Checker, Finding};
use crate::trace::Trace;

use super::{Dialect, Envelope, Missing};

/// A network that sees every message of a cluster, from its start with empty logs.
#[derive(Clone, Debug)]
pub struct Recorder {
    trace: Trace,
    dialect: Dialect,
    checker: Checker,
    /// The time of the next events. No rule depends on it.
    pub now_us: u64,
}

impl Recorder {
    #[must_use]
    pub fn new(names: Vec<Arc<str>>) -> Self {
        let voters: Vec<Node> = (0..names.len() as u32).map(Node).collect();
        let mut trace = Trace::new(Format::Common);
        trace.only_messages = true;
        trace.restore([names.clone(), names, Vec::new()], Vec::new(), Vec::new(), Leadership::default());
        let mut recorder =
            Self { trace, dialect: Dialect::of_fresh_cluster(), checker: Checker::default(), now_us: 0 };
        let start = LoggedFacts {
            role: Some(Role::Follower),
            last: Some(Position { index: 0, term: None }),
            config: Some(Some(Arc::new(Config { voters: voters.clone(), ..Config::default() }))),
            ..LoggedFacts::default()
        };
        for node in voters {
            recorder.add(node, What::Changed, start.clone());
        }
        recorder
    }

    #[must_use]
    pub const fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Why the first message that is not understood is unclear.
    #[must_use]
    pub const fn missing(&self) -> Option<Missing> {
        self.dialect.missing
    }

    /// The results for all rules so far.
    pub fn findings(&mut self) -> Vec<Finding> {
        self.checker.check_new_events(&self.trace);
        self.checker.findings()
    }

    fn add(&mut self, node: Node, what: What, facts: LoggedFacts) {
        // The header is the first line.
        let line = FileLine { file: 0, number: self.trace.events().len() as u32 + 2 };
        self.trace.record(Event { line, time_us: Some(self.now_us), node, what, facts });
    }

    pub fn send(&mut self, from: Node, to: Node, envelope: &Envelope, body: &Value) -> MessageId {
        let message = self.dialect.read(from, to, envelope, body, self.trace.messages().len());
        self.trace.index_shift = self.dialect.index_shift();
        let id = self.trace.add_message(message);
        self.add(from, What::Sent(id), LoggedFacts::default());
        id
    }

    /// Call this before the receiver can read the message.
    pub fn deliver(&mut self, id: MessageId) {
        self.add(self.trace.message(id).to.unwrap_or_default(), What::Received(id), LoggedFacts::default());
    }

    pub fn lose(&mut self, id: MessageId) {
        self.add(self.trace.message(id).from.unwrap_or_default(), What::Lost(id), LoggedFacts::default());
    }

    pub fn crash(&mut self, node: Node) {
        self.add(node, What::Crashed, LoggedFacts::default());
    }

    pub fn restart(&mut self, node: Node) {
        self.add(node, What::Restarted, LoggedFacts::default());
    }

    /// From now on, the messages of this node do not reach these others.
    pub fn cut(&mut self, node: Node, others: NodeSet) {
        if self.trace.last_state().nodes[node.place()].cut != others {
            self.add(node, What::Changed, LoggedFacts { cut: Some(others), ..LoggedFacts::default() });
        }
    }

    /// Each value must be written only once.
    pub fn request(&mut self, node: Node, request: Request) {
        self.add(node, What::Asked(request.into()), LoggedFacts::default());
    }

    pub fn response(&mut self, node: Node, response: Response) {
        self.add(node, What::Answered(response.into()), LoggedFacts::default());
    }

    /// Writes the first `events` events.
    ///
    /// # Errors
    /// If `out` fails.
    pub fn write(&self, events: usize, out: &mut dyn Write) -> io::Result<()> {
        let header = Header {
            version: VERSION,
            nodes: self.trace.nodes().to_vec(),
            unit: "us",
            only_messages: true,
            first_index: Some(self.trace.index_shift + 1).filter(|first| *first != 1),
            ..Header::default()
        };
        serde_json::to_writer(&mut *out, &header)?;
        for event in self.trace.events().iter().take(events) {
            out.write_all(b"\n")?;
            serde_json::to_writer(&mut *out, &self.line(event))?;
        }
        out.write_all(b"\n")?;
        out.flush()
    }

    fn line(&self, event: &Event) -> format::EventRecord {
        let name = |node: Node| self.trace.nodes()[node.place()].clone();
        let id = |id: MessageId| Arc::from(id.0.to_string());
        let of = |kind| format::EventRecord {
            t: event.time_us,
            ..format::EventRecord::new(name(event.node), kind)
        };
        match &event.what {
            What::Sent(sent) => {
                let message = self.trace.message(*sent);
                format::EventRecord {
                    id: Some(id(*sent)),
                    to: message.to.map(name),
                    kind: Some(kind_name(&message.kind)),
                    term: message.term,
                    prev: message.previous,
                    entries: message.entries.clone(),
                    last: message.last,
                    commit: message.commit,
                    ok: message.ok,
                    until: message.until,
                    in_reply_to: message.request.map(id),
                    unclear: message.is_unclear,
                    own: message.own.clone(),
                    ..of(format::EventKind::Send)
                }
            }
            What::Received(message) => {
                format::EventRecord { id: Some(id(*message)), ..of(format::EventKind::Receive) }
            }
            What::Lost(message) => {
                format::EventRecord { id: Some(id(*message)), ..of(format::EventKind::Lose) }
            }
            What::Crashed => of(format::EventKind::Crash),
            What::Restarted => of(format::EventKind::Restart),
            What::Asked(request) => {
                let (op, value) = match &request.operation {
                    Operation::Read => ("read".into(), None),
                    Operation::Write(value) => ("write".into(), Some(Some(value.clone()))),
                    Operation::Append(value) => ("append".into(), Some(Some(value.clone()))),
                    Operation::Delete => ("delete".into(), None),
                    Operation::Other(name) => (name.clone(), None),
                };
                let Request { client, id, key, .. } = (**request).clone();
                format::EventRecord {
                    client: Some(client),
                    request: Some(id),
                    key,
                    op: Some(op),
                    value,
                    ..of(format::EventKind::Request)
                }
            }
            What::Answered(response) => {
                let Response { client, id, ok, value } = (**response).clone();
                format::EventRecord {
                    client: Some(client),
                    request: Some(id),
                    ok,
                    value,
                    ..of(format::EventKind::Response)
                }
            }
            What::Changed | What::Noted => {
                let voters = self.trace.nodes().to_vec();
                let config =
                    format::Config { voters, outgoing: Vec::new(), learners: Vec::new(), quorum: None };
                format::EventRecord {
                    role: event.facts.role,
                    last: event.facts.last,
                    config: if event.facts.config.is_some() { Some(Some(config)) } else { None },
                    cut: event.facts.cut.map(|cut| cut.nodes().map(name).collect()),
                    ..of(format::EventKind::State)
                }
            }
        }
    }
}

fn kind_name(kind: &MessageKind) -> Arc<str> {
    match kind {
        MessageKind::Vote => "vote".into(),
        MessageKind::VoteResponse => "vote-response".into(),
        MessageKind::PreVote => "pre-vote".into(),
        MessageKind::PreVoteResponse => "pre-vote-response".into(),
        MessageKind::Append => "append".into(),
        MessageKind::AppendResponse => "append-response".into(),
        MessageKind::Snapshot => "snapshot".into(),
        MessageKind::TimeoutNow => "timeout-now".into(),
        MessageKind::Other(name) => name.clone(),
    }
}
