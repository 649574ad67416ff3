//! Reads files, and turns them into a trace.
//!
//! [`open`] finds out the format of a file. Each format has its own reader, which reads line by line.
//! Unreadable lines are skipped and counted, so that damaged files are read as far as possible.

mod checker;
mod common;
mod dropped;
mod etcd;
pub(crate) mod json;
mod lab;
mod maelstrom;
mod meaning;
mod order;
pub mod phrases;
mod production;
mod sentence;
mod system;
mod table;
mod tokens;
mod unpack;
mod unread;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Serialize;

use crate::event::{Cluster, FileLine, LoggedFacts, Message, Node, What};
use crate::names::Names;
use crate::read::phrases::Phrases;
use crate::read::production::{
    Identities, Nickname, ProgramId, Settings, Survey, Undated, Zone, lease, servers,
};
use crate::read::unpack::{full_width_sign, lines, unpack};
use crate::timeline::{self, Presence};
use crate::trace::Trace;

pub use dropped::Dropped;
pub use system::System;
pub use unread::Unread;

/// A syntax that can be read. Its name in JSON is the same in every language.
///
/// To learn what the events prove, ask [`Trace::is_test`] and [`Trace::is_excerpt`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Format {
    /// The common format: see [`crate::format`].
    #[default]
    Common,
    /// The trace of etcd's Raft library, which it writes with the build tag `with_tla`.
    EtcdTrace,
    /// The output of a student's program.
    Lab,
    /// The sentences that servers such as etcd write for people.
    Production,
    Maelstrom,
    /// The counterexample of a model checker.
    ModelChecker,
}

impl Format {
    /// In the order in which they are tried.
    pub const ALL: [Self; 6] =
        [Self::Common, Self::EtcdTrace, Self::Lab, Self::Production, Self::Maelstrom, Self::ModelChecker];

    /// Whether the lines of each node are always in the right order.
    #[must_use]
    pub const fn is_ordered(self) -> bool {
        !matches!(self, Self::Lab | Self::Production)
    }

    /// Whether the file shows the entries of the nodes. Plain logs show them only when a node starts.
    #[must_use]
    pub const fn shows_entries(self) -> bool {
        !matches!(self, Self::Production)
    }

    /// Whether its reader can guess which leader a node follows. In the log of a course, it guesses only the meaning of words.
    pub(crate) const fn guesses_leaders(self) -> bool {
        matches!(self, Self::Production)
    }

    /// `None` if such a file is a single document, which cannot be read line by line.
    fn reader(self, own: &Arc<Phrases>) -> Option<Box<dyn ReadLine>> {
        Some(match self {
            Self::Common => Box::new(common::Common::default()),
            Self::EtcdTrace => Box::new(etcd::EtcdTrace::default()),
            Self::Lab => Box::new(lab::Lab::new(own.clone())),
            Self::Production => Box::new(production::Production::new(own.clone())),
            Self::Maelstrom => Box::new(maelstrom::Maelstrom::default()),
            Self::ModelChecker => return None,
        })
    }
}

/// Why a line cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// This field is missing, or its value is not valid.
    Field(String),
    /// The file has a later version of the common format.
    Version(u64),
    /// The states of a specification have no variable that looks like a term.
    Variables,
    /// It is not a line of this format.
    Other,
}

/// What a user should know about how a trace was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// The file with this name has no line about Raft.
    Skipped(Arc<str>),
    /// The file does not say when messages arrive. They are shown as if they arrived at once.
    ArrivalUnknown,
    /// The clocks of the machines differ: a message was received before it was sent. The times were corrected.
    ClocksDiffer,
    /// Some events or fields could not be read.
    Dropped(Dropped),
    /// The log of NATS contains only the leader of the metadata, and no elections.
    OnlyLeader,
    /// The log uses other words for elections. This is the number of lines that are not understood, and one of
    /// them.
    NotUnderstood(usize, String),
    /// This phrase has no known meaning, or there are too many before it.
    UnusedPhrase(String),
    /// The log has this full-width sign where a server writes a plain one.
    FullWidth(String),
    /// The file with this name has the lines of several servers, and some of them do not show who wrote them.
    Merged(Arc<str>),
    /// The file with this name was left out, because another file has all its lines.
    Copy(Arc<str>),
    /// A server's own lines do not name it, and other lines name a server without a log. These can be the same one.
    PerhapsTwice,
    /// The file with this name is one long line of JSON, so its entries count as lines.
    OneLine(Arc<str>),
    /// So many rows of a table were left out, because they have too few or too many cells. The first one is in this line.
    DamagedRows { name: Arc<str>, rows: usize, line: usize },
    /// The log reports the end of programs that do not have the name of the server. This is the first one.
    OtherProcess(String),
}

impl Notice {
    /// Whether the verdict misleads without this notice. Even the shortest output then shows it beside the verdict.
    #[must_use]
    pub const fn limits_verdict(&self) -> bool {
        matches!(self, Self::Dropped(_) | Self::Skipped(_) | Self::Merged(_) | Self::DamagedRows { .. })
    }
}

trait ReadLine {
    /// Looks at a file before the first event of any file is read. So names that are ambiguous are known.
    fn survey(&mut self, _source: Source<'_>, _file: u32, _out: &mut Records) {}

    /// Reads the whole file first, for formats in which the meaning of a line can depend on later lines.
    fn prepare(&mut self, _text: &str, _out: &mut Records) {}

    /// Reads a line, and adds its events.
    fn line(&mut self, line: &str, out: &mut Records) -> Result<(), Problem>;

    /// Whether a line that cannot be read was meant as an event. Programs also print other things.
    fn looks_like_event(&self, _line: &str) -> bool {
        false
    }
}

/// The content of an event before [`Trace`] has matched sent and received messages.
#[derive(Clone, Debug)]
pub(crate) enum Found {
    /// The node sent a message. It has the same number when it is received.
    Sent(Box<Message>, usize),
    Received(Box<Message>, usize),
    /// A message that the node had sent was lost.
    Lost(usize),
    /// An event that is not about a message.
    Other(What),
}

impl Found {
    fn message(sends: bool, message: Message, number: usize) -> Self {
        if sends { Self::Sent(message.into(), number) } else { Self::Received(message.into(), number) }
    }
}

/// An event before it becomes part of the trace.
#[derive(Clone, Debug)]
pub(crate) struct Record {
    pub(crate) line: FileLine,
    pub(crate) time_us: Option<u64>,
    pub(crate) node: Node,
    pub(crate) what: Found,
    pub(crate) facts: LoggedFacts,
}

/// The result of a reader so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Records {
    pub(crate) nodes: Names,
    pub(crate) clusters: Names,
    /// The names that connect the sending of a message with its receiving.
    pub(crate) messages: Names,
    /// The events, in the order of the file.
    pub(crate) list: Vec<Record>,
    pub(crate) notices: Vec<Notice>,
    /// See [`Trace::complete`].
    pub(crate) complete: bool,
    /// Names for users, instead of the ids in the log.
    pub(crate) labels: Vec<(Node, Arc<str>)>,
    /// The machine of each node, if its lines name it. `None` if they name several.
    pub(crate) machines: BTreeMap<Node, Option<Arc<str>>>,
    /// See [`Trace::listed`].
    pub(crate) listed: BTreeSet<Node>,
    /// See [`Trace::durable`].
    pub(crate) durable: bool,
    /// Whether some messages are missing, because their lines are damaged.
    pub(crate) is_damaged: bool,
    /// See [`Trace::only_messages`].
    pub(crate) only_messages: bool,
    /// See [`Trace::index_shift`].
    pub(crate) index_shift: i64,
    /// See [`Trace::has_whole_seconds`].
    pub(crate) has_whole_seconds: bool,
    pub(crate) zone: Option<Zone>,
    pub(crate) settings: Settings,
    pub(crate) presence: Presence,
    /// The nodes whose lines never name them, each with its program.
    nameless: BTreeMap<Node, ProgramId>,
    /// The nodes that have certainly written lines of each program.
    writers: BTreeMap<ProgramId, BTreeSet<Node>>,
    lease_complaints: Vec<lease::Complaint>,
    nicknames: Vec<Nickname>,
    /// The line that is being read.
    pub(crate) line: FileLine,
    pub(crate) time_us: Option<u64>,
    /// The node of the present line, if the reader has found it.
    writer: Option<Node>,
    /// The cluster of the present line.
    cluster: Option<Cluster>,
    /// If the names of nodes are unique only in a part of the file, the name of this part.
    scope: Option<Arc<str>>,
    file_name: Arc<str>,
    /// See [`Trace::entry_starts`].
    entry_starts: Vec<Vec<usize>>,
    system: Option<System>,
    survey: Survey,
    undated: Undated,
    /// The lines about leaders that were not understood.
    skipped: Vec<unread::Skipped>,
    omissions: Vec<dropped::Omission>,
    clock: Clock,
}

/// Whether the times in a file rise or fall.
#[derive(Clone, Debug, Default)]
struct Clock {
    last_us: Option<u64>,
    /// How many lines are earlier than the line before them.
    falls: usize,
    /// How many lines are later than the line before them.
    rises: usize,
}

impl Records {
    fn node(&mut self, name: &str) -> Node {
        Node(match &self.scope {
            Some(scope) => self.nodes.number(&format!("{name} {scope}")),
            None => self.nodes.number(name),
        } as u32)
    }

    /// Gives a node a name for users, unless it has one or another node has the same.
    fn label(&mut self, node: Node, name: Arc<str>) {
        let is_free = |(other, known): &(Node, Arc<str>)| *other != node && *known != name;
        if self.find(&name).is_none() && self.labels.iter().all(is_free) {
            self.labels.push((node, name));
        }
    }

    /// The present line of a node comes from this machine.
    fn place(&mut self, node: Node, machine: &str) {
        let known = self.machines.entry(node).or_insert_with(|| Some(machine.into()));
        if known.as_deref() != Some(machine) {
            *known = None;
        }
    }

    /// The node with this name, or `None` if the name is new.
    fn find(&self, name: &str) -> Option<Node> {
        self.nodes.find(name).map(|number| Node(number as u32))
    }

    /// The nodes with these names, without duplicates, sorted by their numbers.
    fn nodes<'a>(&mut self, names: impl Iterator<Item = &'a str>) -> Vec<Node> {
        let mut nodes = Vec::new();
        for name in names {
            let node = self.node(name);
            if let Err(place) = nodes.binary_search(&node) {
                nodes.insert(place, node);
            }
        }
        nodes
    }

    fn cluster(&mut self, name: &str) -> Cluster {
        Cluster(self.clusters.number(name) as u32)
    }

    /// Adds an event for the present line. Returns its facts, so that the reader can add more.
    fn push(&mut self, node: Node, what: Found) -> &mut LoggedFacts {
        let facts = LoggedFacts { cluster: self.cluster, ..LoggedFacts::default() };
        self.list.push(Record { line: self.line, time_us: self.time_us, node, what, facts });
        let last = self.list.len() - 1;
        &mut self.list[last].facts
    }

    /// Adds an event for a sent or received message that has no name in the log.
    fn message(&mut self, sends: bool, message: Message) -> &mut LoggedFacts {
        let node = if sends { message.from } else { message.to };
        let number = self.unnamed(&message);
        self.push(node.unwrap_or(Node(0)), Found::message(sends, message, number))
    }

    /// The number of a message without a name. Equal messages arrive in the order in which they were sent.
    fn unnamed(&mut self, message: &Message) -> usize {
        let node = |node: Option<Node>| node.map_or(u32::MAX, |node| node.0);
        let (from, to) = (node(message.from), node(message.to));
        let term = message.term.unwrap_or_default();
        let cluster = self.cluster.map_or(u32::MAX, |cluster| cluster.0);
        self.messages.number(&format!("{cluster} {from} > {to} {:?} {term}", message.kind))
    }

    fn notice(&mut self, notice: Notice) {
        if !self.notices.contains(&notice) {
            self.notices.push(notice);
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    pub name: &'a str,
    pub text: &'a str,
}

/// A format that was tried, and why it does not fit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    pub format: Format,
    /// The first line that does not fit the format.
    pub line: u32,
    pub problem: Problem,
}

/// A file that none of the readers can read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    pub name: String,
    /// The first line that is not empty.
    pub line: String,
    /// The formats that were tried. Empty if the file is empty.
    pub attempts: Vec<Attempt>,
    /// How to get a log that can be read, if the program is known.
    pub hint: Option<Hint>,
}

/// A program that can write a log of its elections, but has not done so.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hint {
    /// It has this full-width sign where a server writes a plain one.
    FullWidth(char),
    Etcd,
    HashiCorp,
    Kafka,
    /// The file has the lines of several servers, and none of them shows who wrote it.
    Merged,
    Nats,
    Tlc,
    /// The file is compressed.
    Packed,
}

impl Hint {
    /// Words that only the logs of one program contain.
    const WORDS: [(&str, Self); 13] = [
        ("TLC2 Version", Self::Tlc),
        ("State 1: <", Self::Tlc),
        ("KafkaRaftClient", Self::Kafka),
        ("RaftManager", Self::Kafka),
        ("(kafka.", Self::Kafka),
        ("org.apache.kafka", Self::Kafka),
        ("JetStream", Self::Nats),
        ("nats-server", Self::Nats),
        ("etcdserver", Self::Etcd),
        ("etcdmain", Self::Etcd),
        ("agent.server", Self::HashiCorp),
        ("[INFO]  agent: ", Self::HashiCorp),
        ("[INFO]  core: ", Self::HashiCorp),
    ];

    fn of(text: &str) -> Option<Self> {
        // The first bytes of zip, bzip2, zstd and xz, as text.
        if ["PK\u{3}\u{4}", "BZh", "(\u{fffd}/\u{fffd}", "\u{fffd}7zXZ"]
            .iter()
            .any(|start| text.starts_with(start))
        {
            return Some(Self::Packed);
        }
        Self::WORDS.into_iter().find(|(words, _)| text.contains(words)).map(|(_, hint)| hint)
    }
}

/// The format of a file is recognised from at most this many lines.
const SAMPLE: usize = 100_000;

/// The first format that finds an event in the file.
fn recognise(source: Source<'_>, own: &Arc<Phrases>) -> Result<Format, Unreadable> {
    // Lines that only a user can explain come from a course if there are results of tests among them.
    let is_course = !own.is_empty() && lab::has_tests(source.text);
    let mut attempts = Vec::new();
    // The nodes of a known system can have names like those in a course: `s0`.
    let is_system = || !is_course && production::names_a_system(source.text);
    for format in Format::ALL.into_iter().filter(|format| *format != Format::Lab || !is_system()) {
        let own = if format == Format::Lab && !is_course { Arc::default() } else { own.clone() };
        match first_event(format, source.text, &own) {
            Ok(()) => return Ok(format),
            Err(attempt) => attempts.extend(attempt),
        }
    }
    let line = lines(source.text).next().map_or_else(String::new, |(_, line)| line.to_owned());
    Err(Unreadable { name: source.name.to_owned(), line, attempts, hint: Hint::of(source.text) })
}

/// Reads up to the first event.
fn first_event(format: Format, text: &str, own: &Arc<Phrases>) -> Result<(), Option<Attempt>> {
    let mut out = Records::default();
    let Some(mut reader) = format.reader(own) else {
        let read = checker::read(text, &mut out);
        let line = out.line.number.max(1);
        return read
            .map_err(|problem| (!text.trim().is_empty()).then_some(Attempt { format, line, problem }));
    };
    let mut first = None;
    for (number, line) in lines(text).take(SAMPLE) {
        if let Err(problem) = reader.line(line, &mut out) {
            first.get_or_insert(Attempt { format, line: number, problem });
        }
        if !out.list.is_empty() {
            return Ok(());
        }
    }
    Err(first)
}

/// Opens a trace, and finds out its format. Several files, one for each machine, become one trace.
///
/// # Errors
///
/// If no file has a known format.
pub fn open(sources: &[Source<'_>]) -> Result<Trace, Unreadable> {
    let mut out = Records::default();
    let mut refused = None;
    let mut texts = Vec::new();
    for source in sources {
        texts.push(unpack_file(*source, &mut out));
    }
    let (own, unused) = Phrases::in_logs(sources);
    let own = Arc::new(own);
    out.notices.extend(unused.map(Notice::UnusedPhrase));
    let mut files = Vec::new();
    for (file, (source, text)) in (0..).zip(sources.iter().zip(&texts)) {
        let source = Source { name: source.name, text };
        match recognise(source, &own) {
            // Its lines would look like those of a second server that does the same.
            Ok(Format::Production) if is_copy(file as usize, &texts) => {
                out.notice(Notice::Copy(source.name.into()));
            }
            Ok(format) => {
                if let Some(mut reader) = format.reader(&own) {
                    reader.survey(source, file, &mut out);
                }
                files.push(File { number: file, source, format });
            }
            Err(unreadable) => {
                out.notice(Notice::Skipped(source.name.into()));
                refused.get_or_insert(unreadable);
            }
        }
    }
    let first = files.first().map(|file| file.format);
    if let Some(sign) = sources.iter().find_map(|source| full_width_sign(source.text)) {
        out.notice(Notice::FullWidth(sign.into()));
        if let Some(refused) = &mut refused
            && refused.hint != Some(Hint::Packed)
        {
            refused.hint = Some(Hint::FullWidth(sign));
        }
    }
    if let (None, Some(refused)) = (first, refused) {
        return Err(refused);
    }
    out.system = System::of(&files);
    out.survey.finish();
    files.sort_by_key(|file| out.survey.reading_place(file.number));
    let mut blank = out.clone();
    let mut ignored = read_files(&files, &own, sources.len() > 1, &mut out);
    let identities = Identities::of(&out);
    if !identities.is_empty() {
        // Some servers have become two nodes. With their names, they become one.
        blank.survey.identify(identities);
        out = blank;
        ignored = read_files(&files, &own, sources.len() > 1, &mut out);
    }
    let format = first.unwrap_or_default();
    if let Some(refused) = only_merged(&out) {
        return Err(refused);
    }
    servers::label(&mut out);
    servers::label_by_machine(&mut out);
    servers::look_for_doubles(&mut out);
    lease::settle(&mut out);
    let unread = unread::after_last_leader(&out, &texts);
    order::order(&mut out, format, files.len() > 1 || format == Format::Production);
    servers::add_signs_of_life(&mut out);
    let mut trace = Trace::new(format);
    trace.lines_ignored = ignored;
    trace.unread = unread;
    trace.system = out.system;
    trace.entry_starts = std::mem::take(&mut out.entry_starts);
    trace.take(&mut out);
    trace.notices.extend(Dropped::of(&out.omissions, sources, trace.events()).map(Notice::Dropped));
    trace.timelines = timeline::of(&trace);
    Ok(trace)
}

/// The log lines of a file. Also notes how they differ from the lines of the file.
fn unpack_file<'a>(source: Source<'a>, out: &mut Records) -> Cow<'a, str> {
    let unpacked = unpack(source.text);
    if !unpacked.entry_starts.is_empty() {
        out.notice(Notice::OneLine(source.name.into()));
    }
    if let Some(&line) = unpacked.damaged_rows.first() {
        out.notice(Notice::DamagedRows { name: source.name.into(), rows: unpacked.damaged_rows.len(), line });
    }
    out.entry_starts.push(unpacked.entry_starts);
    unpacked.text
}

/// Whether another file has all lines of this one. Of two equal files, the first one counts.
fn is_copy(file: usize, texts: &[Cow<'_, str>]) -> bool {
    let text = texts[file].trim();
    texts.iter().map(|other| other.trim()).enumerate().any(|(place, other)| {
        (other.len() > text.len() || place < file) && (other.starts_with(text) || other.ends_with(text))
    })
}

/// The refusal of a merged file in which no line shows who wrote it.
fn only_merged(out: &Records) -> Option<Unreadable> {
    if !out.list.is_empty() {
        return None;
    }
    out.notices.iter().find_map(|notice| match notice {
        Notice::Merged(name) => Some(Unreadable {
            name: name.to_string(),
            line: String::new(),
            attempts: Vec::new(),
            hint: Some(Hint::Merged),
        }),
        _ => None,
    })
}

/// A file with a known format.
#[derive(Clone, Copy)]
struct File<'a> {
    number: u32,
    source: Source<'a>,
    format: Format,
}

/// Returns how many lines cannot be read. `are_several` means that the user has named more than one file.
fn read_files(files: &[File<'_>], own: &Arc<Phrases>, are_several: bool, out: &mut Records) -> usize {
    let mut ignored = 0;
    let mut earlier = None;
    for &File { number, source, format } in files {
        out.line = FileLine { file: number, number: 0 };
        out.time_us = None;
        out.cluster = None;
        out.clock = Clock::default();
        out.file_name = source.name.into();
        // The reader of a rotated log goes on with what it knows from the file before.
        let (log, _) = out.survey.reading_place(number);
        let reader = match earlier.take() {
            Some((earlier_log, reader)) if earlier_log == log => Some(reader),
            _ => format.reader(own),
        };
        let Some(mut reader) = reader else {
            // This document has been read before without an error.
            ignored += usize::from(checker::read(source.text, out).is_err());
            continue;
        };
        let before = out.list.len();
        reader.prepare(source.text, out);
        if out.survey.is_reversed(number) {
            ignored += read_backwards(&mut *reader, source.text, out);
        } else {
            ignored += read_lines(&mut *reader, &mut lines(source.text), out);
            turn(format, source.text, own, before, out);
        }
        label(source, before, are_several, out);
        earlier = Some((log, reader));
    }
    ignored
}

/// Reads lines with these numbers. Returns how many of them cannot be read.
fn read_lines(
    reader: &mut dyn ReadLine,
    lines: &mut dyn Iterator<Item = (u32, &str)>,
    out: &mut Records,
) -> usize {
    let mut ignored = 0;
    for (number, line) in lines {
        out.line.number = number;
        out.writer = None;
        if let Err(problem) = reader.line(line, out) {
            ignored += 1;
            if reader.looks_like_event(line) {
                out.drop_event(problem);
            }
        }
        if let Some(time_us) = out.time_us {
            let last_us = out.clock.last_us.replace(time_us).unwrap_or(time_us);
            out.clock.falls += usize::from(time_us < last_us);
            out.clock.rises += usize::from(time_us > last_us);
        }
    }
    ignored
}

/// If a file contains the events of a single node with a long id, the node gets the name that etcd logs at its
/// start. With several files, it can also get the name of the file.
fn label(source: Source<'_>, before: usize, has_others: bool, out: &mut Records) {
    let Some(node) = out.list.get(before).map(|record| record.node) else { return };
    let is_id = servers::is_long_id(&out.nodes.list[node.place()]);
    if !is_id || out.list[before..].iter().any(|record| record.node != node) {
        return;
    }
    let stem = || {
        let file = source.name.rsplit(['/', '\\']).next()?;
        Some(file.split('.').next()?.to_owned()).filter(|stem| has_others && !stem.is_empty())
    };
    if let Some(name) = production::own_name(source.text).or_else(stem) {
        out.label(node, name.into());
    }
}

/// Some tools list the latest line first. Then this reads the file again, from its end. `before` is the number
/// of events before this file.
fn turn(format: Format, text: &str, own: &Arc<Phrases>, before: usize, out: &mut Records) {
    // In a lab log, the clock starts again with each test.
    let is_reversed = format != Format::Lab && out.clock.falls > 2 * out.clock.rises;
    if !is_reversed {
        return;
    }
    let Some(mut reader) = format.reader(own) else { return };
    out.list.truncate(before);
    out.skipped.retain(|skipped| skipped.line.file != out.line.file);
    out.omissions.retain(|omission| omission.line.file != out.line.file);
    reader.prepare(text, out);
    read_backwards(&mut *reader, text, out);
}

/// Reads a file from its last line to its first one. Returns how many lines cannot be read.
fn read_backwards(reader: &mut dyn ReadLine, text: &str, out: &mut Records) -> usize {
    let lines: Vec<(u32, &str)> = lines(text).collect();
    read_lines(reader, &mut lines.into_iter().rev(), out)
}
