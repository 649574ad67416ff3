//! Three processes, with this program as their network and their clients.
//!
//! A node writes each message as a line. The cluster records it, and asks its [`Policy`] what to do with it. Until the
//! message is delivered or lost, it is either in `arrivals` or in `held`, never in both.
//!
//! The nodes run all the time, but the network moves only in [`Cluster::run_for`]. So a situation can change the policy
//! between two waits, and no message slips through in between.

use std::collections::{BTreeSet, HashMap};
use std::path::Path;
use std::process::Stdio;
use std::sync::mpsc::{Receiver, sync_channel};
use std::time::{Duration, Instant};

use recraft_trace::event::{Message, MessageId, MessageKind, Node, NodeSet, Term};
use recraft_trace::rules::broken;
use recraft_trace::wire::{Envelope, Recorder};
use serde_json::{Value, json};

use crate::interrupt;
use crate::student_raft::invocation::Invocation;
use crate::student_raft::process_group::ProcessGroup;
use crate::student_raft::report::progress;

use super::clients::{Access, Clients, NewRequest, Status};
use super::load::Load;
use super::process::{Output, Process};
use super::trouble::Trouble;

pub(super) const NODES: [Node; 3] = [Node(0), Node(1), Node(2)];
const NAMES: [&str; 3] = ["n1", "n2", "n3"];

/// Each message takes this long, so that a leader that answers each response does not use a whole core.
const LATENCY: Duration = Duration::from_millis(4);
/// While the nodes are silent, the cluster still looks this often whether the user wants to stop.
const POLL: Duration = Duration::from_millis(50);
/// A node that writes more lines than the cluster takes has to wait, and cannot fill the memory.
const OUTPUTS_MAX: usize = 16;

/// Why a situation ends early.
pub(super) enum Stop {
    /// The messages show a broken rule.
    Broken,
    Interrupted,
    /// What did not happen in time. That proves nothing, and is never a failure.
    NotReached(String),
    /// The timers of the nodes ran out in another order than the situation needs. A fresh cluster gets another try.
    Missed,
    Trouble(Node, Trouble),
}

pub(super) type RunResult<T = ()> = Result<T, Stop>;

/// What the network does with a message.
pub(super) enum Action {
    Pass,
    Delay(Duration),
    Hold,
    Lose,
}

/// It gets a message, and the number of messages that are held.
pub(super) type Policy = Box<dyn FnMut(&Message, usize) -> Action>;

pub(super) struct Cluster {
    pub(super) recorder: Recorder,
    pub(super) policy: Policy,
    /// The messages that wait for [`Self::release`], in the order in which they were sent.
    pub(super) held: Vec<MessageId>,
    /// How long each step may take. If there is none, it depends on the timeouts of the program.
    patience: Option<Duration>,
    situation: String,
    /// Its children are in the order of the nodes, like `processes`.
    process_group: ProcessGroup,
    processes: Vec<Process>,
    outputs: Receiver<Output>,
    began: Instant,
    /// The messages that have not arrived, as their senders wrote them. The receiver gets the same bytes.
    lines: HashMap<MessageId, Vec<u8>>,
    /// The messages on their way, by the time at which they are due.
    arrivals: BTreeSet<(Duration, MessageId)>,
    clients: Clients,
    /// The nodes that have written anything.
    heard: NodeSet,
    /// The time of the first request for votes.
    first_election: Option<Duration>,
    load: Load,
}

/// A cluster whose processes have ended.
pub(super) struct Ended {
    pub(super) recorder: Recorder,
    pub(super) race: Option<Race>,
}

/// A data race that a node has printed.
pub(super) struct Race {
    pub(super) node: Node,
    /// The first lines of its report.
    pub(super) report: Vec<String>,
}

pub(super) const fn name(node: Node) -> &'static str {
    NAMES[node.place()]
}

impl Cluster {
    /// Starts the program once for each node, and tells it which node it is. Its error output is saved in `folder`.
    pub(super) fn start(
        program: &Invocation,
        situation: &str,
        folder: &Path,
        patience: Option<Duration>,
    ) -> Result<Self, String> {
        let (sender, outputs) = sync_channel(OUTPUTS_MAX);
        let mut process_group = ProcessGroup::new()?;
        let mut processes = Vec::new();
        for node in NODES {
            let mut command = program.command();
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
            let child = process_group.start(&mut command)?;
            let log = folder.join(format!("{situation}.{}.log", name(node)));
            let process =
                Process::of(child, node, sender.clone(), &log).ok_or("the program has no input or output")?;
            let body = json!({ "type": "init", "msg_id": 1, "node_id": name(node), "node_ids": NAMES });
            process.send(json!({ "src": "c0", "dest": name(node), "body": body }).to_string().into());
            processes.push(process);
        }
        Ok(Self {
            recorder: Recorder::new(NAMES.map(Into::into).to_vec()),
            policy: Box::new(|_, _| Action::Pass),
            held: Vec::new(),
            patience,
            situation: situation.to_owned(),
            process_group,
            processes,
            outputs,
            began: Instant::now(),
            lines: HashMap::new(),
            arrivals: BTreeSet::new(),
            clients: Clients::default(),
            heard: NodeSet::default(),
            first_election: None,
            load: Load::default(),
        })
    }

    /// Ends the processes.
    pub(super) fn end(self) -> Ended {
        // Only then is their error output complete.
        drop(self.process_group);
        let mut races =
            NODES.into_iter().map(|node| Race { node, report: self.processes[node.place()].race() });
        let race = races.find(|race| !race.report.is_empty());
        Ended { recorder: self.recorder, race }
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

    /// Whether no message is on its way. Held messages do not count.
    pub(super) fn is_quiet(&self) -> bool {
        self.arrivals.is_empty()
    }

    pub(super) fn status(&self, request: usize) -> Status {
        self.clients.status(request)
    }

    pub(super) fn has_served(&self) -> bool {
        self.clients.is_any_served()
    }

    pub(super) fn last_errors(&self, node: Node) -> Vec<String> {
        self.processes[node.place()].last_errors()
    }

    /// Shows in the trace that only these nodes reach each other. It is the policy that cuts the links.
    pub(super) fn show_links(&mut self, group: &[Node]) {
        for node in NODES {
            let mut cut = NodeSet::default();
            for other in NODES {
                let is_linked = group.contains(&node) && group.contains(&other);
                if other != node && !is_linked {
                    cut = cut.with(other);
                }
            }
            self.recorder.cut(node, cut);
        }
    }

    /// Delivers the held messages at once, whatever the policy says now.
    pub(super) fn release(&mut self) {
        for id in std::mem::take(&mut self.held) {
            self.deliver(id);
        }
    }

    /// Loses the held messages that do not fit.
    pub(super) fn keep_held(&mut self, fits: impl Fn(MessageId, &Message) -> bool) {
        for id in std::mem::take(&mut self.held) {
            if fits(id, &self.messages()[id.0]) {
                self.held.push(id);
            } else {
                self.recorder.lose(id);
            }
        }
    }

    /// The trace has the arrival before the node can react to it. The rules depend on this order.
    fn deliver(&mut self, id: MessageId) {
        self.recorder.deliver(id);
        if let Some(line) = self.lines.remove(&id)
            && let Some(to) = self.messages()[id.0].to
        {
            self.processes[to.place()].send(line);
        }
    }

    /// Returns the number of the request, for [`Self::status`].
    pub(super) fn write(&mut self, node: Node, key: usize) -> usize {
        self.request(node, Access::Write, key)
    }

    /// Returns the number of the request, for [`Self::status`].
    pub(super) fn read(&mut self, node: Node, key: usize) -> usize {
        self.request(node, Access::Read, key)
    }

    /// Clients are outside the network: they also reach a node that is cut off.
    pub(super) fn request(&mut self, node: Node, access: Access, key: usize) -> usize {
        let NewRequest { number, message, request } = self.clients.request(name(node), access, key);
        self.processes[node.place()].send(message.to_string().into());
        self.recorder.request(node, request);
        number
    }

    /// Runs the network until something has happened. `what` says it to the user, after the word "until".
    pub(super) fn wait_until(
        &mut self,
        what: &str,
        mut has_happened: impl FnMut(&Self) -> bool,
    ) -> RunResult {
        let began = self.clock();
        while !self.run_for(Duration::from_millis(500), &mut has_happened)? {
            progress(&format!("{} ({} s): waiting until {what}", self.situation, self.clock().as_secs()));
            // The first election can come during this wait, and shorten the patience.
            let patience = self.patience();
            if self.clock() < began + patience {
                continue;
            }
            if let Some(silent) = NODES.into_iter().find(|node| !self.heard.contains(*node)) {
                return Err(Stop::Trouble(silent, Trouble::Silent(patience)));
            }
            let seconds = patience.as_secs_f32();
            return Err(Stop::NotReached(format!("it took more than {seconds} s until {what}")));
        }
        Ok(())
    }

    /// A step can need several elections. The time of the first one shows whether the program has short timeouts.
    fn patience(&self) -> Duration {
        if let Some(chosen) = self.patience {
            return chosen;
        }
        let has_short_timeouts = self.first_election.is_some_and(|time| time < Duration::from_secs(1));
        Duration::from_secs(if has_short_timeouts { 10 } else { 30 })
    }

    /// Runs the network for some time, or until something has happened. Returns whether it has.
    ///
    /// It asks after each line of a node. So the caller can change the policy before the next message is routed.
    pub(super) fn run_for(
        &mut self,
        time: Duration,
        mut has_happened: impl FnMut(&Self) -> bool,
    ) -> RunResult<bool> {
        let end = self.clock() + time;
        while !has_happened(self) {
            if interrupt::asked() {
                return Err(Stop::Interrupted);
            }
            let Some(left) = end.checked_sub(self.clock()) else { return Ok(false) };
            self.step(left.min(POLL))?;
        }
        Ok(true)
    }

    /// Waits for at most one line, and then delivers the messages that are due.
    fn step(&mut self, mut timeout: Duration) -> RunResult {
        if let Some((due, _)) = self.arrivals.first() {
            timeout = timeout.min(due.saturating_sub(self.clock()));
        }
        let output = self.outputs.recv_timeout(timeout);
        let now = self.clock();
        self.recorder.now_us = now.as_micros() as u64;
        match output {
            Ok(Output::Line(node, line)) => {
                self.take_line(node, line).map_err(|trouble| Stop::Trouble(node, trouble))?;
            }
            Ok(Output::Closed(node)) => {
                self.recorder.crash(node);
                return Err(Stop::Trouble(node, self.why_output_closed(node)));
            }
            Err(_) => {}
        }
        while let Some(&(due, id)) = self.arrivals.first()
            && due <= now
        {
            self.arrivals.pop_first();
            self.deliver(id);
        }
        // All that follows a broken rule may be only its effect.
        if broken(&self.recorder.findings()).next().is_some() {
            return Err(Stop::Broken);
        }
        Ok(())
    }

    /// A process closes its output a moment before it has an exit status. So this waits for up to a second.
    fn why_output_closed(&mut self, node: Node) -> Trouble {
        let child = &mut self.process_group.children[node.place()];
        for _ in 0..100 {
            std::thread::sleep(Duration::from_millis(10));
            if let Ok(Some(status)) = child.try_wait() {
                return Trouble::Exited(status);
            }
        }
        Trouble::ClosedOutput
    }

    /// Takes a line that a node has written.
    ///
    /// The sender is always the process. A forwarded request can keep the client as its `src`.
    fn take_line(&mut self, node: Node, line: Vec<u8>) -> Result<(), Trouble> {
        self.load.count_line(&line, self.clock())?;
        if line.trim_ascii().is_empty() {
            return Ok(());
        }
        self.heard = self.heard.with(node);
        let message: Value = serde_json::from_slice(&line).unwrap_or_default();
        let (Some(dest), body @ Value::Object(_)) = (message["dest"].as_str(), &message["body"]) else {
            return Err(Trouble::of_line(&line));
        };
        if let Some(to) = NODES.into_iter().find(|other| name(*other) == dest) {
            let id = self.recorder.send(node, to, &Envelope::of_maelstrom(body), body);
            self.route(id, line);
        } else if dest.starts_with('c') {
            // If a request is forwarded, each node may answer it.
            self.load.count_response(NODES.len() * self.clients.count())?;
            if let Some(response) = self.clients.receive(dest, body) {
                self.recorder.response(node, response);
            }
        } else {
            return Err(Trouble::UnknownReceiver(dest.to_owned()));
        }
        Ok(())
    }

    /// Does with a new message what the policy says.
    fn route(&mut self, id: MessageId, line: Vec<u8>) {
        let now = self.clock();
        let message = self.recorder.trace().message(id);
        if matches!(message.kind, MessageKind::Vote | MessageKind::PreVote) {
            self.first_election.get_or_insert(now);
        }
        // No partition separates a node from itself.
        let action =
            if message.from == message.to { Action::Pass } else { (self.policy)(message, self.held.len()) };
        match action {
            Action::Pass => _ = self.arrivals.insert((now + LATENCY, id)),
            Action::Delay(delay) => _ = self.arrivals.insert((now + LATENCY + delay, id)),
            Action::Hold => self.held.push(id),
            Action::Lose => {
                self.recorder.lose(id);
                return;
            }
        }
        self.lines.insert(id, line);
    }
}
