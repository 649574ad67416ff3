//! Three processes, with this program as their network and their clients.

use std::collections::{BTreeSet, HashMap};
use std::path::Path;
use std::process::Stdio;
use std::sync::mpsc::{Receiver, sync_channel};
use std::time::{Duration, Instant};

use recraft_trace::event::{Kind, Message, MessageId, Node, NodeSet, Operation, Request, Response, Term};
use recraft_trace::rules::broken;
use recraft_trace::wire::{Envelope, Recorder};
use serde_json::{Value, json};

use crate::interrupt;
use crate::student_raft::invocation::Invocation;
use crate::student_raft::process_group::ProcessGroup;
use crate::student_raft::report::{printable, progress};

use super::process::{LINE_MAX, Output, Process};

pub(super) const NODES: [Node; 3] = [Node(0), Node(1), Node(2)];
const NAMES: [&str; 3] = ["n1", "n2", "n3"];

/// Each message takes this long, so that a leader that answers each response does not use a whole core.
const LATENCY: Duration = Duration::from_millis(4);
/// More than this in one second is a flood.
const LINES_MAX: usize = 5_000;
const BYTES_MAX: usize = 30_000_000;
/// The same for one situation, or for each minute of random faults.
const ALL_LINES_MAX: usize = 100_000;
/// The same for responses for which no client waits.
const UNASKED_MAX: usize = 1_000;

/// Clients use large numbers. So the term is the only small number in an entry that is a tuple.
const FIRST_KEY: usize = 501;
const FIRST_VALUE: usize = 1001;
const FIRST_ID: usize = 90_001;
/// Maelstrom's error for a key without a value.
const NO_SUCH_KEY: u64 = 20;

/// Why a situation ends early.
pub(super) enum Stop {
    Broken,
    Interrupted,
    /// What did not happen in time. That proves nothing, and is never a failure.
    NotReached(String),
    /// The timers of the nodes ran out in another order than the situation needs. A fresh cluster gets another try.
    Missed,
    /// What is wrong with the program, in one sentence.
    Trouble(Node, String),
}

pub(super) type Played<T = ()> = Result<T, Stop>;

/// What the network does with a message.
pub(super) enum Action {
    Pass,
    Delay(Duration),
    Hold,
    Lose,
}

/// It gets a message, and the number of messages that are held.
pub(super) type Policy = Box<dyn FnMut(&Message, usize) -> Action>;

struct Asked {
    is_read: bool,
    ok: Option<bool>,
}

/// What the nodes have written: in all, and in the present second.
#[derive(Default)]
struct Load {
    all_lines: usize,
    to_clients: usize,
    second: usize,
    lines: usize,
    bytes: usize,
}

pub(super) struct Cluster {
    pub(super) recorder: Recorder,
    pub(super) policy: Policy,
    pub(super) held: Vec<MessageId>,
    /// How long each step may take. If there is none, it depends on the timeouts of the program.
    patience: Option<Duration>,
    name: String,
    process_group: ProcessGroup,
    processes: Vec<Process>,
    outputs: Receiver<Output>,
    began: Instant,
    /// The lines of the messages that have not arrived.
    lines: HashMap<MessageId, Vec<u8>>,
    arrivals: BTreeSet<(Duration, MessageId)>,
    requests: Vec<Asked>,
    /// The nodes that have written anything.
    heard: NodeSet,
    /// The time of the first request for votes.
    first_election: Option<Duration>,
    load: Load,
}

pub(super) const fn name(node: Node) -> &'static str {
    NAMES[node.place()]
}

impl Cluster {
    pub(super) fn start(
        program: &Invocation,
        situation: &str,
        folder: &Path,
        patience: Option<Duration>,
    ) -> Result<Self, String> {
        let ((output, outputs), mut process_group, mut processes) =
            (sync_channel(16), ProcessGroup::new()?, Vec::new());
        for node in NODES {
            let child = process_group.start(
                program.command().stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()),
            )?;
            let log = folder.join(format!("{situation}.{}.log", name(node)));
            let process =
                Process::of(child, node, output.clone(), &log).ok_or("the program has no input or output")?;
            let body = json!({ "type": "init", "msg_id": 1, "node_id": name(node), "node_ids": NAMES });
            process.send(json!({ "src": "c0", "dest": name(node), "body": body }).to_string().into());
            processes.push(process);
        }
        Ok(Self {
            recorder: Recorder::new(NAMES.map(Into::into).to_vec()),
            policy: Box::new(|_, _| Action::Pass),
            held: Vec::new(),
            patience,
            name: situation.to_owned(),
            process_group,
            processes,
            outputs,
            began: Instant::now(),
            lines: HashMap::new(),
            arrivals: BTreeSet::new(),
            requests: Vec::new(),
            heard: NodeSet::default(),
            first_election: None,
            load: Load::default(),
        })
    }

    /// Ends the processes.
    pub(super) fn end(self) -> Recorder {
        self.recorder
    }

    pub(super) fn clock(&self) -> Duration {
        self.began.elapsed()
    }

    pub(super) fn messages(&self) -> &[Message] {
        self.recorder.trace().messages()
    }

    /// The highest term that a node has shown.
    pub(super) fn term(&self, node: Node) -> Option<Term> {
        self.recorder.trace().last_state().nodes[node.place()].term
    }

    pub(super) fn is_quiet(&self) -> bool {
        self.arrivals.is_empty()
    }

    /// Whether a request was carried out. `None` if there is no response yet.
    pub(super) fn outcome(&self, request: usize) -> Option<bool> {
        self.requests[request].ok
    }

    pub(super) fn has_served(&self) -> bool {
        self.requests.iter().any(|request| request.ok == Some(true))
    }

    pub(super) fn last_errors(&self, node: Node) -> Vec<String> {
        self.processes[node.place()].last_errors()
    }

    /// Shows in the trace that only these nodes reach each other.
    pub(super) fn show_links(&mut self, group: &[Node]) {
        for node in NODES {
            let is_cut = |other: &Node| *other != node && !(group.contains(&node) && group.contains(other));
            self.recorder.cut(node, NODES.into_iter().filter(is_cut).fold(NodeSet::default(), NodeSet::with));
        }
    }

    pub(super) fn release(&mut self) {
        std::mem::take(&mut self.held).into_iter().for_each(|id| self.deliver(id));
    }

    /// Loses the held messages that do not fit.
    pub(super) fn keep_held(&mut self, fits: impl Fn(MessageId, &Message) -> bool) {
        for id in std::mem::take(&mut self.held) {
            if fits(id, &self.messages()[id.0]) { self.held.push(id) } else { self.recorder.lose(id) }
        }
    }

    fn deliver(&mut self, id: MessageId) {
        self.recorder.deliver(id);
        if let (Some(to), Some(line)) = (self.messages()[id.0].to, self.lines.remove(&id)) {
            self.processes[to.place()].send(line);
        }
    }

    pub(super) fn write(&mut self, node: Node, key: usize) -> usize {
        self.ask(node, key, Some(FIRST_VALUE + self.requests.len()))
    }

    pub(super) fn read(&mut self, node: Node, key: usize) -> usize {
        self.ask(node, key, None)
    }

    /// Each request has a client of its own, because a client waits for its response.
    fn ask(&mut self, node: Node, key: usize, value: Option<usize>) -> usize {
        let (number, key) = (self.requests.len(), FIRST_KEY + key);
        let (client, id) = (format!("c{}", number + 1), FIRST_ID + number);
        let body = match value {
            Some(value) => json!({ "type": "write", "msg_id": id, "key": key, "value": value }),
            None => json!({ "type": "read", "msg_id": id, "key": key }),
        };
        self.processes[node.place()]
            .send(json!({ "src": client, "dest": name(node), "body": body }).to_string().into());
        let operation = value.map_or(Operation::Read, |value| Operation::Write(value.to_string().into()));
        let (client, id, key) = (client.into(), id.to_string().into(), Some(key.to_string().into()));
        self.recorder.request(node, Request { client, id, key, operation });
        self.requests.push(Asked { is_read: value.is_none(), ok: None });
        number
    }

    fn respond(&mut self, node: Node, client: &str, body: &Value) -> Option<()> {
        let id = usize::try_from(body["in_reply_to"].as_u64()?).ok()?;
        let number = id.checked_sub(FIRST_ID).filter(|number| client == format!("c{}", number + 1))?;
        let asked = self.requests.get_mut(number).filter(|asked| asked.ok.is_none())?;
        let ok = if asked.is_read {
            body["type"] == "read_ok" || body["code"] == NO_SUCH_KEY
        } else {
            body["type"] == "write_ok"
        };
        asked.ok = Some(ok);
        // Programs say in many ways that a key has no value: null, 0, -1, an empty string.
        let value = body["value"]
            .as_f64()
            .or_else(|| body["value"].as_str()?.parse().ok())
            .filter(|value| *value > 0.0);
        let is_understood =
            body["code"] == NO_SUCH_KEY || value.is_some() || body.get("value").is_some_and(is_nothing);
        let value =
            (ok && asked.is_read && is_understood).then(|| value.map(|value| value.to_string().into()));
        self.recorder.response(
            node,
            Response { client: client.into(), id: id.to_string().into(), ok: Some(ok), value },
        );
        Some(())
    }

    /// Waits until something has happened.
    pub(super) fn wait_until(&mut self, what: &str, mut has_happened: impl FnMut(&Self) -> bool) -> Played {
        let began = self.clock();
        while !self.run_for(Duration::from_millis(500), &mut has_happened)? {
            progress(&format!("{} ({} s): waiting until {what}", self.name, self.clock().as_secs()));
            let is_quick = self.first_election.is_some_and(|time| time < Duration::from_secs(1));
            let patience = self.patience.unwrap_or(Duration::from_secs(if is_quick { 10 } else { 30 }));
            if self.clock() < began + patience {
                continue;
            }
            let seconds = patience.as_secs_f32();
            return Err(match NODES.into_iter().find(|node| !self.heard.contains(*node)) {
                Some(node) => Stop::Trouble(
                    node,
                    format!(
                        "did not answer `init` within {seconds} s. It must write each message as one line, and flush its output"
                    ),
                ),
                None => Stop::NotReached(format!("it took more than {seconds} s until {what}")),
            });
        }
        Ok(())
    }

    /// Lets time pass, and returns early if something has happened.
    pub(super) fn run_for(
        &mut self,
        time: Duration,
        mut has_happened: impl FnMut(&Self) -> bool,
    ) -> Played<bool> {
        let end = self.clock() + time;
        while !has_happened(self) {
            if interrupt::asked() {
                return Err(Stop::Interrupted);
            }
            let Some(left) = end.checked_sub(self.clock()) else { return Ok(false) };
            let next = self.arrivals.first().map_or(left, |(due, _)| due.saturating_sub(self.clock()));
            let output = self.outputs.recv_timeout(next.min(left).min(Duration::from_millis(50)));
            let now = self.clock();
            self.recorder.now_us = now.as_micros() as u64;
            if let Ok((node, line)) = output {
                let taken = match line {
                    Some(line) => self.take(node, line),
                    None => Err(self.ending(node)),
                };
                taken.map_err(|trouble| Stop::Trouble(node, trouble))?;
            }
            while let Some((due, id)) = self.arrivals.first().copied().filter(|(due, _)| *due <= now) {
                self.arrivals.remove(&(due, id));
                self.deliver(id);
            }
            if broken(&self.recorder.findings()).next().is_some() {
                return Err(Stop::Broken);
            }
        }
        Ok(true)
    }

    fn ending(&mut self, node: Node) -> String {
        self.recorder.crash(node);
        let child = &mut self.process_group.children[node.place()];
        let status = (0..100).find_map(|_| {
            std::thread::sleep(Duration::from_millis(10));
            child.try_wait().ok().flatten()
        });
        match status {
            Some(status) if status.success() => {
                "has ended. A node must keep reading its standard input".into()
            }
            Some(status) => format!("has crashed ({status})"),
            None => "has closed its standard output".into(),
        }
    }

    fn count(&mut self, line: &[u8]) -> Result<(), String> {
        let (second, load) = (self.clock().as_secs() as usize, &mut self.load);
        if load.second != second {
            (load.second, load.lines, load.bytes) = (second, 0, 0);
        }
        (load.all_lines, load.lines, load.bytes) =
            (load.all_lines + 1, load.lines + 1, load.bytes + line.len());
        if line.len() >= LINE_MAX {
            return Err(format!(
                "wrote a line of more than {} MB. Each message must end with a line break",
                LINE_MAX / 1_000_000
            ));
        }
        if load.lines > LINES_MAX
            || load.bytes > BYTES_MAX
            || load.all_lines > ALL_LINES_MAX * (1 + second / 60)
        {
            return Err(
                "floods the network. Check that it waits between heartbeats, and between elections".into()
            );
        }
        Ok(())
    }

    /// Takes a line that a node has written.
    fn take(&mut self, node: Node, line: Vec<u8>) -> Result<(), String> {
        self.count(&line)?;
        if line.trim_ascii().is_empty() {
            return Ok(());
        }
        self.heard = self.heard.with(node);
        let message: Value = serde_json::from_slice(&line).unwrap_or_default();
        let (Some(dest), body @ Value::Object(_)) = (message["dest"].as_str(), &message["body"]) else {
            return Err(not_a_message(&line));
        };
        // The sender is the process. A forwarded request can keep the client as its `src`.
        let Some(to) = NODES.into_iter().find(|other| name(*other) == dest) else {
            if !dest.starts_with('c') {
                return Err(format!(
                    "sent a message to “{}”, but there are only n1, n2, n3 and clients",
                    printable(dest)
                ));
            }
            self.load.to_clients += 1;
            if self.load.to_clients > UNASKED_MAX + NODES.len() * self.requests.len() {
                return Err("floods the network. It must answer each request of a client only once".into());
            }
            self.respond(node, dest, body);
            return Ok(());
        };
        let id = self.recorder.send(node, to, &Envelope::of_maelstrom(body), body);
        let (now, message) = (self.clock(), self.recorder.trace().message(id));
        if matches!(message.kind, Kind::Vote | Kind::PreVote) {
            self.first_election.get_or_insert(now);
        }
        match if to == node { Action::Pass } else { (self.policy)(message, self.held.len()) } {
            Action::Lose => {
                self.recorder.lose(id);
                return Ok(());
            }
            Action::Hold => self.held.push(id),
            Action::Pass => _ = self.arrivals.insert((now + LATENCY, id)),
            Action::Delay(delay) => _ = self.arrivals.insert((now + LATENCY + delay, id)),
        }
        self.lines.insert(id, line);
        Ok(())
    }
}

/// What is wrong with a line that is not one message.
fn not_a_message(line: &[u8]) -> String {
    let values = serde_json::Deserializer::from_slice(line).into_iter::<Value>();
    let messages = values.map_while(Result::ok).take_while(|value| value["body"].is_object());
    if messages.count() > 1 {
        return "wrote several messages on one line. Write each message together with its line break, under a lock"
            .into();
    }
    let text = printable(&String::from_utf8_lossy(line));
    format!(
        "printed “{text}”, which is not a message with `dest` and `body`. Print other text to the standard error"
    )
}

fn is_nothing(value: &Value) -> bool {
    value.is_null() || value == "" || value.as_f64().is_some_and(|number| number <= 0.0)
}
