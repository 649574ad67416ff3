//! The content of a log, and what it says about each event. It does not change while you watch it.

use std::fmt;

use recraft_history::MarkKind;
use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::t;
use recraft_trace::event::{FileLine, MessageId, Node, Role, What};
use recraft_trace::incident::{Incident, incidents, main_incident};
use recraft_trace::read::phrases;
use recraft_trace::rules::{Broken, Finding, broken, suspected};
use recraft_trace::state::NodeState;
use recraft_trace::{Change, Report, Trace, words};
use recraft_worker::{LineStarts, LogFile, LogFiles, LogStory, ReadLog};

use super::marks::{Stretch, marks, stretches};

/// How many lines are shown before and after the current one.
const LINES_AROUND: usize = 60;

pub struct Log {
    pub trace: Trace,
    pub findings: Vec<Finding>,
    pub incidents: Vec<Incident>,
    pub story: LogStory,
    marks: Vec<(MarkKind, usize)>,
    stretches: Vec<Stretch>,
    files: Vec<LogFile>,
    starts: LineStarts,
}

/// Two logs are the same only if they are one value. So the page can compare large logs.
impl PartialEq for Log {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for Log {}

impl fmt::Debug for Log {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "log with {} events", self.trace.events().len())
    }
}

impl Log {
    /// The log in these files, as the worker has read it. `None` if the worker has sent something else.
    pub fn read(mut files: Vec<LogFile>, read: &ReadLog, phrases: &str) -> Option<Self> {
        let (Report { trace, findings }, story) = read.report()?;
        if read.with_phrases {
            files.iter_mut().for_each(|file| file.text = phrases::write(&file.text, phrases));
        }
        let evidence = broken(&findings).next().or_else(|| suspected(&findings).next());
        let evidence = evidence.map_or(&[][..], |broken| &broken.events);
        Some(Self {
            story,
            incidents: incidents(&trace),
            marks: marks(&trace, evidence),
            stretches: stretches(&trace),
            starts: LineStarts::of(&files, &trace),
            trace,
            findings,
            files,
        })
    }

    fn lines(&self) -> LogFiles<'_> {
        LogFiles { files: &self.files, starts: &self.starts }
    }

    /// The event that breaks the first rule or seems to, or else the beginning of a long time without a leader: the
    /// first one of a test, or the main one of a real cluster.
    pub fn first_trouble(&self) -> Option<usize> {
        // A test makes times without a leader on purpose. If it fails, the trouble is at its end.
        let gaps = if self.trace.is_recording() { &[] } else { self.trace.gaps() };
        let gap = || {
            if self.trace.is_test() {
                return gaps.iter().find(|gap| gap.is_long()).map(|gap| gap.from);
            }
            let main = main_incident(&self.incidents, |incident| incident.gap.is_long())?;
            Some(self.incidents[main].gap.from)
        };
        self.verdict().or(self.suspicion()).map(Broken::at).or_else(gap)
    }

    /// The place of the last incident that has begun at this event, or else of the first one.
    pub fn incident_at(&self, event: usize) -> usize {
        self.incidents.partition_point(|incident| incident.gap.from <= event).saturating_sub(1)
    }

    /// The beginning of the outage that the command line would play.
    pub fn playable_outage(&self) -> Option<usize> {
        let main = main_incident(&self.incidents, |incident| incident.failover().is_ok())?;
        Some(self.incidents[main].gap.from)
    }

    /// The marks on the timeline, each with its event.
    pub fn marks(&self) -> &[(MarkKind, usize)] {
        &self.marks
    }

    /// The leaders on the timeline.
    pub fn stretches(&self) -> &[Stretch] {
        &self.stretches
    }

    pub fn last(&self) -> usize {
        self.trace.events().len().saturating_sub(1)
    }

    pub fn nodes(&self) -> impl Iterator<Item = Node> {
        (0..self.trace.nodes().len() as u32).map(Node)
    }

    /// The next event in this direction. With a node, only its events count.
    pub fn step(&self, from: usize, onward: bool, node: Option<Node>) -> Option<usize> {
        let counts = |event: &usize| {
            self.trace.events().get(*event).is_some_and(|event| node.is_none_or(|node| event.node == node))
        };
        if onward { (from + 1..=self.last()).find(counts) } else { (0..from).rev().find(counts) }
    }

    /// The rule that was broken first.
    pub fn verdict(&self) -> Option<&Broken> {
        broken(&self.findings).next()
    }

    /// The first rule that looks broken, if the meaning of some lines was guessed correctly.
    pub fn suspicion(&self) -> Option<&Broken> {
        suspected(&self.findings).next()
    }

    /// The name of its first file.
    pub fn name(&self) -> &str {
        self.files.first().map_or("", |file| &file.name)
    }

    pub fn files(&self) -> impl Iterator<Item = &LogFile> {
        self.files.iter()
    }

    /// The text of the log, if it has only one file.
    pub fn text(&self) -> Option<&str> {
        if let [file] = &self.files[..] { Some(&file.text) } else { None }
    }

    pub fn line_of(&self, event: usize) -> FileLine {
        self.trace.events().get(event).map_or(FileLine { file: 0, number: 1 }, |event| event.line)
    }

    /// The line of an event in words. With several files, it includes the file name.
    pub fn place(&self, event: usize) -> String {
        self.lines().place(self.line_of(event))
    }

    /// The text of the line `number`, in the file that contains the event.
    pub fn line(&self, event: usize, number: usize) -> &str {
        self.lines().text(FileLine { number: number as u32, ..self.line_of(event) })
    }

    pub fn lines_around(&self, event: usize) -> std::ops::Range<usize> {
        let FileLine { file, number } = self.line_of(event);
        let number = number as usize;
        let last = self.lines().count_of_lines(file as usize);
        number.saturating_sub(LINES_AROUND).max(1)..(number + LINES_AROUND).min(last + 1)
    }

    /// The event in the line `number`, or else the last one before it. The line is in the same file as the
    /// event `shown`.
    pub fn event_at(&self, shown: usize, number: usize) -> Option<usize> {
        let number = u32::try_from(number).ok()?;
        self.trace.event_at_line(FileLine { number, ..self.line_of(shown) })
    }

    /// Describes an event in a few words.
    pub fn said(&self, event: usize) -> String {
        let Some(found) = self.trace.events().get(event) else { return String::new() };
        let node = self.trace.name(found.node);
        let mut said = match &found.what {
            _ if self.trace.only_messages => words::messages::said(&self.trace, event),
            What::Sent(message) => {
                let (kind, _, to) = self.message(*message);
                t!("{node} sends {message} to {to}", node, message = kind, to)
            }
            What::Received(message) => {
                let (kind, from, _) = self.message(*message);
                t!("{node} receives {message} from {from}", node, message = kind, from)
            }
            What::Lost(message) => {
                let (kind, from, to) = self.message(*message);
                t!("{message} from {from} to {to} is lost", message = kind, from, to)
            }
            What::Crashed => t!("{node} stops", node),
            What::Restarted => match self.trace.change(event) {
                Change::ShorterLog { from, to } => t!(
                    "{node} starts again. Its log ends with entry {to}. Before, it ended with entry {from}",
                    node,
                    to,
                    from
                ),
                _ => t!("{node} starts again", node),
            },
            What::Asked(request) => t!("{client} sends a request to {node}", client = request.client, node),
            What::Answered(response) => {
                t!("{client} gets a response from {node}", client = response.client, node)
            }
            What::Changed | What::Noted => self.changed(node, self.trace.change(event)),
        };
        if let Some(time) = self.time(event) {
            said = with_brackets(said, time);
        }
        said
    }

    /// The message of an event, in the words of its program.
    pub fn own_words(&self, event: usize) -> Option<String> {
        Some(self.trace.message_at(event)?.own.as_deref()?.to_owned())
    }

    /// The time of day of an event. If the log has no time of day, the time since its
    /// beginning.
    pub fn time(&self, event: usize) -> Option<String> {
        self.lines().time(&self.trace, event)
    }

    /// The event at the other end of a message: where it was sent or received, with the text of a link to it.
    pub fn other_end(&self, event: usize) -> Option<(usize, String)> {
        let (other, is_cause) = match self.trace.events().get(event)?.what {
            What::Sent(message) => (self.trace.message(message).received?, false),
            What::Received(message) | What::Lost(message) => (self.trace.message(message).sent?, true),
            _ => return None,
        };
        let place = self.place(other);
        let words = if is_cause { t!("Sent in {place}", place) } else { t!("Received in {place}", place) };
        Some((other, words))
    }

    fn changed(&self, node: &str, change: Change) -> String {
        let name = |node| self.trace.name(node);
        match change {
            Change::Role(Role::Leader) => t!("{node} becomes leader", node),
            Change::Role(Role::Candidate) => t!("{node} becomes a candidate", node),
            Change::Role(Role::PreCandidate) => t!("{node} asks whether it would win an election", node),
            Change::Role(Role::Follower) => t!("{node} becomes a follower", node),
            Change::Role(Role::Learner) => t!("{node} becomes a learner", node),
            Change::Role(Role::NotMember) => t!("{node} leaves the cluster", node),
            Change::Vote(other) => t!("{node} votes for {other}", node, other = name(other)),
            Change::Leader(leader) => t!("{node} follows {leader}", node, leader = name(leader)),
            Change::Term(term) => t!("{node} enters term {term}", node, term),
            Change::Commit(index) => t!("{node} commits entry {index}", node, index),
            Change::LongerLog(index) => t!("{node} adds entry {index} to its log", node, index),
            Change::ShorterLog { from, to } => t!(
                "The log of {node} now ends with entry {to}. Before, it ended with entry {from}",
                node,
                to,
                from
            ),
            Change::Config => t!("{node} has a new configuration", node),
            Change::None => t!("{node}: no change", node),
        }
    }

    /// The name of a message, its sender and its receiver.
    fn message(&self, id: MessageId) -> (String, &str, &str) {
        let message = self.trace.message(id);
        let name = |node: Option<_>| node.map_or("?", |node| self.trace.name(node));
        (words::message(&message.kind), name(message.from), name(message.to))
    }
}

/// The role of a node in a log, in one word.
pub fn role_words(node: &NodeState) -> &'static str {
    match (node.up, node.role) {
        (Some(false), _) => t!("down"),
        (_, Some(Role::Leader)) => t!("leader"),
        (_, Some(Role::Candidate | Role::PreCandidate)) => t!("candidate"),
        (_, Some(Role::Follower)) => t!("follower"),
        (_, Some(Role::Learner)) => t!("learner"),
        (_, Some(Role::NotMember)) => t!("none"),
        (_, None) => t!("unknown"),
    }
}

/// A log with these files, read as a worker reads it.
#[cfg(test)]
pub fn log_of(files: &[(&str, &str)]) -> Log {
    let file = |(name, text): &(&str, &str)| LogFile { name: (*name).into(), text: (*text).into() };
    let files: Vec<LogFile> = files.iter().map(file).collect();
    match recraft_worker::read_log(&files, "") {
        recraft_worker::Answer::LogRead(read) => Log::read(files, &read, "").unwrap(),
        other => panic!("{other:?}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOG: &str = r#"{"raft-trace":1,"nodes":["n1","n2","n3"],"unit":"us"}
{"t":0,"node":"n1","event":"state","role":"leader","term":2}
{"t":5,"node":"n2","event":"state","role":"follower","term":2}
{"t":9,"node":"n3","event":"state","role":"leader","term":2}
"#;

    #[test]
    fn each_node_can_have_its_own_file() {
        let files = [
            ("a1.log", "2026-01-01T00:00:00.100Z a1 became leader at term 4\n"),
            (
                "b2.log",
                "2026-01-01T00:00:00.050Z b2 became leader at term 3\n2026-01-01T00:00:00.200Z b2 became leader at term 4\n",
            ),
        ];
        let log = log_of(&files);
        let broken = log.verdict().unwrap();
        let places: Vec<String> = broken.events.iter().map(|&event| log.place(event)).collect();
        assert_eq!(places, ["a1.log, line 1", "b2.log, line 2"]);
        let last = broken.at();
        assert!(log.line(last, 1).ends_with("term 3") && log.event_at(last, 1) < log.event_at(last, 2));
    }

    #[test]
    fn the_first_broken_rule_is_named_with_its_lines() {
        let log = log_of(&[("run.jsonl", LOG)]);
        let broken = log.verdict().unwrap();
        assert_eq!(broken.what, "n1 and n3 were both leader in term 2.");
        let lines: Vec<u32> =
            broken.events.iter().map(|&event| log.trace.events()[event].line.number).collect();
        assert_eq!(lines, [2, 4]);
        assert_eq!(log.event_at(0, 4), Some(2));
        assert!(log.line(0, 4).contains("n3") && log.line(0, 99).is_empty());
    }

    #[test]
    fn a_time_needs_no_date() {
        let text = "11:42:24 [broker-1] took the crown\nphrase: [{me}] took the crown = leader\n";
        let log = log_of(&[("broker.log", text)]);
        assert_eq!(log.story.answer, ["The leader is broker-1, since 11:42:24."]);
    }

    #[test]
    fn a_step_can_skip_the_events_of_other_nodes() {
        let log = log_of(&[("run.jsonl", LOG)]);
        assert_eq!((log.step(0, true, None), log.step(0, true, Some(Node(2)))), (Some(1), Some(2)));
        assert_eq!((log.step(2, false, Some(Node(0))), log.step(0, false, None)), (Some(0), None));
        assert_eq!(log.step(1, true, Some(Node(0))), None);
    }
}
