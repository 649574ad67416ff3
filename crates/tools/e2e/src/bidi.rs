//! WebDriver BiDi: a WebSocket for commands to a browser, and for its reports.
//!
//! A thread owns the socket. It stores the reports, and gives each response to the caller that waits for it.

use std::collections::{BTreeSet, HashMap};
use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpStream};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, Sender, TryRecvError};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

use serde_json::{Value, json};
use tungstenite::{Message, WebSocket};
use xtask::failure::{Failure, OrFail, Outcome};
use xtask::setup::Browser;

use crate::console::{CHROMIUM_LOG, Report};
use crate::controls::USED;

/// How long the thread waits for messages before it checks for new commands.
const LISTENS_FOR: Duration = Duration::from_millis(4);
const ANSWERS_WITHIN: Duration = Duration::from_secs(120);

/// The events that all browsers report.
const EVENTS: [&str; 4] =
    ["log.entryAdded", "network.responseStarted", "network.fetchError", "script.message"];

/// A connection to a browser. It closes when this is dropped.
pub(crate) struct Socket {
    commands: Sender<Pending>,
    next_id: AtomicU64,
    heard: Arc<Mutex<Heard>>,
}

/// What the browser has reported during a test.
#[derive(Default)]
struct Heard {
    reports: Vec<Report>,
    used_controls: BTreeSet<String>,
}

struct Pending {
    id: u64,
    text: String,
    answer: Sender<Value>,
}

impl Socket {
    pub(crate) fn open(port: u16) -> Outcome<Self> {
        let stream =
            TcpStream::connect((Ipv4Addr::LOCALHOST, port)).or_fail("the browser does not answer")?;
        let url = format!("ws://127.0.0.1:{port}/session");
        let (socket, _) = tungstenite::client(url, stream).or_fail("the browser refuses a WebSocket")?;
        socket.get_ref().set_read_timeout(Some(LISTENS_FOR)).or_fail("the WebSocket has no time limit")?;
        let heard = Arc::default();
        let (commands, receiver) = mpsc::channel();
        let listener =
            Listener { socket, commands: receiver, pending: HashMap::new(), heard: Arc::clone(&heard) };
        thread::spawn(move || listener.listen());
        Ok(Self { commands, next_id: AtomicU64::new(1), heard })
    }

    /// Asks for the events that [`Self::reports`] and [`Self::used_controls`] need.
    pub(crate) fn subscribe(&self, browser: Browser) -> Outcome {
        let own = if browser == Browser::Chromium { &[CHROMIUM_LOG][..] } else { &[] };
        let events = [&EVENTS[..], own].concat();
        self.command("session.subscribe", &json!({ "events": events })).map(drop)
    }

    /// Sends a command, and waits for its response.
    pub(crate) fn command(&self, method: &str, parameters: &Value) -> Outcome<Value> {
        let id = self.next_id.fetch_add(1, Ordering::Relaxed);
        let text = json!({ "id": id, "method": method, "params": parameters }).to_string();
        let (answer, receiver) = mpsc::channel();
        self.commands.send(Pending { id, text, answer }).or_fail("the browser has closed the WebSocket")?;
        let mut answer = receiver
            .recv_timeout(ANSWERS_WITHIN)
            .map_err(|error| Failure::new(format!("the browser does not answer “{method}”: {error}")))?;
        if answer["type"] == "error" {
            let error = &answer["error"];
            let message = &answer["message"];
            return Err(Failure::new(format!("the browser refuses “{method}”: {error}: {message}")));
        }
        Ok(answer["result"].take())
    }

    /// All reports since the last [`Self::forget`].
    pub(crate) fn reports(&self) -> Outcome<Vec<Report>> {
        // When the browser responds to this command, all earlier reports have arrived.
        self.command("session.status", &json!({}))?;
        Ok(self.heard().reports.clone())
    }

    /// The controls that have been used since the last [`Self::forget`].
    pub(crate) fn used_controls(&self) -> Vec<String> {
        self.heard().used_controls.iter().cloned().collect()
    }

    pub(crate) fn forget_reports(&self) {
        self.heard().reports.clear();
    }

    pub(crate) fn forget(&self) {
        *self.heard() = Heard::default();
    }

    fn heard(&self) -> MutexGuard<'_, Heard> {
        self.heard.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

struct Listener {
    socket: WebSocket<TcpStream>,
    commands: Receiver<Pending>,
    pending: HashMap<u64, Sender<Value>>,
    heard: Arc<Mutex<Heard>>,
}

impl Listener {
    fn listen(mut self) {
        while self.send_waiting_commands() && self.read_next_message() {}
    }

    /// Returns `false` when the connection has failed or is no longer needed.
    fn send_waiting_commands(&mut self) -> bool {
        loop {
            match self.commands.try_recv() {
                Ok(pending) => {
                    if !self.send(pending) {
                        return false;
                    }
                }
                Err(TryRecvError::Empty) => return true,
                Err(TryRecvError::Disconnected) => return false,
            }
        }
    }

    /// Returns `false` when the connection has failed.
    fn send(&mut self, pending: Pending) -> bool {
        self.pending.insert(pending.id, pending.answer);
        self.socket.send(Message::text(pending.text)).is_ok()
    }

    /// Sleeps until the next command, unless a response is missing. So an idle browser costs no time here. Its reports wait
    /// in the socket. Returns `false` when the connection has failed or is no longer needed.
    fn rest(&mut self) -> bool {
        if !self.pending.is_empty() {
            return true;
        }
        self.commands.recv().is_ok_and(|pending| self.send(pending))
    }

    /// Returns `false` when the connection is closed or is no longer needed.
    fn read_next_message(&mut self) -> bool {
        match self.socket.read() {
            Ok(Message::Text(text)) => {
                if let Ok(message) = serde_json::from_str(&text) {
                    self.take(message);
                }
                true
            }
            Ok(message) => !message.is_close(),
            Err(tungstenite::Error::Io(error)) => {
                matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut) && self.rest()
            }
            Err(_) => false,
        }
    }

    fn take(&mut self, message: Value) {
        if let Some(answer) = message["id"].as_u64().and_then(|id| self.pending.remove(&id)) {
            let _ = answer.send(message);
            return;
        }
        let mut heard = self.heard.lock().unwrap_or_else(PoisonError::into_inner);
        let method = message["method"].as_str().unwrap_or_default();
        let event = &message["params"];
        if event["channel"] == USED {
            let control = event["data"]["value"].as_str().unwrap_or_default().to_owned();
            heard.used_controls.insert(control);
        } else if let Some(report) = Report::from_event(method, event) {
            heard.reports.push(report);
        }
    }
}
