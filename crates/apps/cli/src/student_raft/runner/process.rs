//! The pipes of a node. Each has its own thread, so that a node that does not read or write cannot stop the others.

use std::collections::VecDeque;
use std::fs::File;
use std::io::{BufRead as _, BufReader, Read, Write as _};
use std::path::Path;
use std::process::{Child, ChildStdin};
use std::sync::mpsc::{Receiver, Sender, SyncSender, channel};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use recraft_trace::event::Node;

use crate::student_raft::race::FirstRace;
use crate::student_raft::report::printable;

/// The longest message, and the most error output that is saved, in bytes.
pub(super) const LINE_MAX: usize = 4_000_000;
const ERRORS_MAX: usize = 10_000_000;
/// How much of the end of the error output is shown.
const TAIL_BYTES: usize = 2_000;
const TAIL_LINES: usize = 12;

/// What comes from the standard output of a node.
pub(super) enum Output {
    /// A longer line than [`LINE_MAX`] is cut there.
    Line(Node, Vec<u8>),
    Closed(Node),
}

/// What is kept of the error output of a node.
#[derive(Default)]
struct Kept {
    tail: VecDeque<u8>,
    race: FirstRace,
}

pub(super) struct Process {
    input: Sender<Vec<u8>>,
    kept: Arc<Mutex<Kept>>,
    /// The thread that reads its error output.
    errors: JoinHandle<()>,
}

impl Process {
    /// `None` if the child has no pipes.
    pub(super) fn of(child: &mut Child, node: Node, output: SyncSender<Output>, log: &Path) -> Option<Self> {
        let stdin = child.stdin.take()?;
        let stdout = child.stdout.take()?;
        let stderr = child.stderr.take()?;

        let (input, lines) = channel();
        thread::spawn(move || write(stdin, &lines));
        thread::spawn(move || read(stdout, node, &output));

        let kept = Arc::<Mutex<Kept>>::default();
        let shared = Arc::clone(&kept);
        let log = log.to_owned();
        let errors = thread::spawn(move || keep_errors(stderr, &log, &shared));
        Some(Self { input, kept, errors })
    }

    pub(super) fn send(&self, mut line: Vec<u8>) {
        if !line.ends_with(b"\n") {
            line.push(b'\n');
        }
        let _ = self.input.send(line);
    }

    /// If it is ending, its last errors can still be on their way.
    fn wait_for_errors(&self) {
        for _ in 0..50 {
            if self.errors.is_finished() {
                break;
            }
            thread::sleep(Duration::from_millis(10));
        }
    }

    /// The beginning of the first report of a data race in its error output. Empty if there is none.
    pub(super) fn race(&self) -> Vec<String> {
        self.wait_for_errors();
        self.kept.lock().map_or_default(|kept| kept.race.report().to_vec())
    }

    /// The last lines of its error output.
    pub(super) fn last_errors(&self) -> Vec<String> {
        self.wait_for_errors();
        let bytes: Vec<u8> = self.kept.lock().map_or_default(|kept| kept.tail.iter().copied().collect());
        let lines: Vec<String> = String::from_utf8_lossy(&bytes).trim_end().lines().map(printable).collect();
        lines[lines.len().saturating_sub(TAIL_LINES)..].to_vec()
    }
}

/// A program that combines `select` with a buffered reader does not notice a second line. So each line waits until
/// the program has taken the one before.
fn write(mut stdin: ChildStdin, lines: &Receiver<Vec<u8>>) {
    let mut waiting = VecDeque::new();
    while let Some(line) = waiting.pop_front().or_else(|| lines.recv().ok()) {
        while has_unread(&stdin) {
            match lines.recv_timeout(Duration::from_millis(1)) {
                Ok(next) => waiting.push_back(next),
                Err(std::sync::mpsc::RecvTimeoutError::Timeout) => {}
                Err(_) => return,
            }
        }
        if stdin.write_all(&line).is_err() {
            return;
        }
    }
}

#[cfg(unix)]
fn has_unread(stdin: &ChildStdin) -> bool {
    rustix::io::ioctl_fionread(stdin).is_ok_and(|bytes| bytes > 0)
}

#[cfg(not(unix))]
const fn has_unread(_: &ChildStdin) -> bool {
    false
}

fn read(stdout: impl Read, node: Node, output: &SyncSender<Output>) {
    let mut stdout = BufReader::new(stdout);
    loop {
        let mut line = Vec::new();
        let Ok(1..) = stdout.by_ref().take(LINE_MAX as u64).read_until(b'\n', &mut line) else {
            let _ = output.send(Output::Closed(node));
            return;
        };
        if output.send(Output::Line(node, line)).is_err() {
            // The situation is over.
            return;
        }
    }
}

/// Saves the beginning of the error output in a file, and keeps its end. A node that prints nothing gets no file.
fn keep_errors(mut stderr: impl Read, log: &Path, kept: &Mutex<Kept>) {
    // The file of an earlier run must not look like the output of this one.
    let _ = std::fs::remove_file(log);
    let mut file = None;
    let mut saved = 0;
    let mut buffer = [0; 1 << 14];
    while let Ok(length @ 1..) = stderr.read(&mut buffer) {
        if saved < ERRORS_MAX
            && let Ok(file) = file.get_or_insert_with(|| File::create(log))
        {
            saved += length;
            let _ = file.write_all(&buffer[..length]);
        }
        let Ok(mut kept) = kept.lock() else { return };
        let Kept { tail, race } = &mut *kept;
        race.read(&buffer[..length]);
        tail.extend(&buffer[..length]);
        let too_much = tail.len().saturating_sub(TAIL_BYTES);
        tail.drain(..too_much);
    }
}
