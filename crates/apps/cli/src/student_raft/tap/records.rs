//! Reads the file that `tap.go` has written. The arguments of the calls stay on disk until they are needed.

use std::collections::{BTreeMap, HashMap};
use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read as _};
use std::path::Path;
use std::rc::Rc;

/// A simulated network. Each test makes its own.
#[derive(Default)]
pub(super) struct Network {
    pub(super) test: Option<String>,
    /// The names of the servers.
    pub(super) servers: Vec<String>,
    /// The server of each instance. A restart makes a new instance, and the old one can still send.
    pub(super) instances: Vec<usize>,
    pub(super) ends: Vec<ClientEnd>,
    pub(super) calls: Vec<Call>,
    /// Each with its time in microseconds.
    pub(super) steps: Vec<(u64, Step)>,
    end_names: HashMap<String, usize>,
    /// For each goroutine: the ends that it has connected since it last added a server.
    unowned: BTreeMap<String, Vec<usize>>,
}

/// A connection to a server.
pub(super) struct ClientEnd {
    pub(super) server: usize,
    /// The instance that calls through it.
    pub(super) owner: Option<usize>,
}

pub(super) struct Call {
    /// `None` if it was never connected.
    pub(super) end: Option<usize>,
    pub(super) method: Rc<str>,
    pub(super) is_handled: bool,
    /// Whether the caller got the reply. `None` if the test ended before.
    pub(super) has_succeeded: Option<bool>,
}

/// Bytes in the file.
#[derive(Clone, Copy)]
pub(super) struct Payload {
    at: u64,
    length: u32,
}

#[derive(Clone, Copy)]
pub(super) enum Step {
    Start { instance: usize },
    Stop { server: usize },
    Enable { end: usize, is_enabled: bool },
    Call { call: usize, arguments: Payload },
    Handle { call: usize },
    Reply { call: usize, is_alive: bool, reply: Payload },
    Return { call: usize },
    Gone { server: usize },
}

pub(super) struct Records {
    file: BufReader<File>,
    at: u64,
}

impl Records {
    pub(super) fn open(path: &Path) -> io::Result<Self> {
        Ok(Self { file: BufReader::with_capacity(1 << 16, File::open(path)?), at: 0 })
    }

    /// The networks in the order of their tests. If the test was killed, the last record can be incomplete.
    pub(super) fn networks(&mut self) -> io::Result<Vec<Network>> {
        let size = self.file.get_ref().metadata()?.len();
        let mut networks = BTreeMap::<u64, Network>::new();
        let mut line = Vec::new();
        // A record is the line `NETWORK TIME WORDS… LENGTH`, and then so many bytes.
        loop {
            line.clear();
            self.at += self.file.read_until(b'\n', &mut line)? as u64;
            let text = String::from_utf8_lossy(&line);
            let words: Vec<&str> = text.strip_suffix('\n').unwrap_or_default().split(' ').collect();
            let [network, time, record @ .., length] = &words[..] else { break };
            let (Ok(network), Ok(time), Ok(length)) = (network.parse(), time.parse(), length.parse()) else {
                break;
            };
            let payload = Payload { at: self.at, length };
            let end = self.at + u64::from(length);
            if end > size {
                break;
            }
            self.go_to(end)?;
            let network = networks.entry(network).or_default();
            if let Some(step) = network.take(record, payload) {
                network.steps.push((time, step));
            }
        }
        Ok(networks.into_values().collect())
    }

    /// A relative step keeps the buffer.
    fn go_to(&mut self, at: u64) -> io::Result<()> {
        let distance = at.cast_signed() - self.at.cast_signed();
        self.at = at;
        self.file.seek_relative(distance)
    }

    pub(super) fn read(&mut self, Payload { at, length }: Payload) -> io::Result<Vec<u8>> {
        self.go_to(at)?;
        let mut bytes = vec![0; length as usize];
        self.file.read_exact(&mut bytes)?;
        self.at += u64::from(length);
        Ok(bytes)
    }
}

impl Network {
    /// The number of a server. A new name gets the next one.
    fn server(&mut self, name: &str) -> usize {
        if let Some(known) = self.servers.iter().position(|known| known == name) {
            return known;
        }
        self.servers.push(name.to_owned());
        self.servers.len() - 1
    }

    /// Takes the words of a record. `None` if it is no step: it only describes the network, or it is damaged.
    ///
    /// `labrpc` does not know who calls. But a tester connects the ends of a server just before it adds this server, in
    /// the same goroutine. That gives each end its owner.
    fn take(&mut self, record: &[&str], payload: Payload) -> Option<Step> {
        let calls = self.calls.len();
        let call = |number: &str| number.parse::<usize>().ok()?.checked_sub(1).filter(|call| *call < calls);
        Some(match *record {
            ["test", name] => {
                self.test = Some(name.to_owned());
                return None;
            }
            ["connect", goroutine, end, server] => {
                let server = self.server(server);
                self.end_names.insert(end.to_owned(), self.ends.len());
                self.unowned.entry(goroutine.to_owned()).or_default().push(self.ends.len());
                self.ends.push(ClientEnd { server, owner: None });
                return None;
            }
            ["add", goroutine, name] => {
                let server = self.server(name);
                let instance = self.instances.len();
                self.instances.push(server);
                for end in self.unowned.remove(goroutine).unwrap_or_default() {
                    self.ends[end].owner = Some(instance);
                }
                Step::Start { instance }
            }
            ["delete", name] => Step::Stop { server: self.server(name) },
            ["enable", end, is] => Step::Enable { end: *self.end_names.get(end)?, is_enabled: is == "true" },
            ["call", end, method] => {
                let end = self.end_names.get(end).copied();
                // Most calls have the method of the one before, and share its text.
                let method = match self.calls.last() {
                    Some(last) if *last.method == *method => Rc::clone(&last.method),
                    _ => method.into(),
                };
                self.calls.push(Call { end, method, is_handled: false, has_succeeded: None });
                Step::Call { call: calls, arguments: payload }
            }
            ["handle", number] => {
                self.calls[call(number)?].is_handled = true;
                Step::Handle { call: call(number)? }
            }
            ["reply", number, is] => {
                Step::Reply { call: call(number)?, is_alive: is == "true", reply: payload }
            }
            ["gone", number] => Step::Gone { server: self.ends[self.calls[call(number)?].end?].server },
            ["return", number, is] => {
                self.calls[call(number)?].has_succeeded = Some(is == "true");
                Step::Return { call: call(number)? }
            }
            _ => return None,
        })
    }
}
