//! Reads plain logs of systems in production, as users paste them into bug reports: etcd, TiKV, Consul, Nomad, Vault,
//! Kafka, NATS and others. Their sentences are in the folder `formats`. This says which events they mean.
//!
//! The lines can be inside JSON, or have a prefix from a container or from the system log.
//!
//! First, the [`survey`] finds out who the servers are. Then [`text`] unwraps each line. For each known sentence,
//! [`calendar`] finds its time and [`nodes`] its writer. It becomes an event in [`messages`], [`state`] or [`connections`].

mod calendar;
mod chronology;
mod connections;
pub(super) mod envelope;
mod groups;
mod identity;
pub(super) mod lease;
mod members;
mod messages;
mod nodes;
mod part;
mod process;
mod programs;
mod roster;
pub(super) mod servers;
mod settings;
mod state;
mod survey;
pub(super) mod text;
pub(super) mod time;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::event::{Node, Position, Role, Term};
use crate::read::meaning::{Interpretation, Meaning};
use crate::read::phrases::{PREFIX, Phrases};
use crate::read::sentence::{self, Hole, Said, Values, words_of};
use crate::read::unread::is_about_leaders;
use crate::read::{Notice, Problem, ReadLine, Records, Source, unpack};

use calendar::note_clock;
pub(crate) use calendar::{Undated, Zone};
use envelope::Envelope;
use groups::Groups;
pub(in crate::read) use identity::{Identities, Nickname};
use nodes::{Start, Writer, peer};
pub(crate) use settings::Settings;
pub(in crate::read) use survey::{ProgramId, Survey};

#[derive(Clone, Debug, Default)]
pub(crate) struct Production {
    /// What users say about their words. This comes first.
    own: Arc<Phrases>,
    /// The programs that write to the log, each with the node that it last was.
    programs: BTreeMap<ProgramId, Node>,
    /// The Raft groups that each program has named so far.
    groups: BTreeMap<ProgramId, Groups>,
    /// The programs whose next start is forced.
    forced: BTreeSet<ProgramId>,
    memories: Vec<Memory>,
    /// Whether most times in the file have a year.
    is_dated: bool,
    /// The last two nodes that wrote a line, the latest first.
    writers: [Option<Node>; 2],
    unclaimed_start: Option<Start>,
    /// See [`Said::mark`].
    mark: Option<&'static str>,
}

/// What a node has said before.
#[derive(Clone, Copy, Debug, Default)]
struct Memory {
    is_known: bool,
    /// Its last term, for lines without a term.
    term: Option<Term>,
    role: Option<Role>,
    /// The candidate that has asked for its vote, and the term.
    asked: Option<(Node, Option<Term>)>,
    /// Whether it has said that it has lost its leader, since it last became a follower.
    has_timed_out: bool,
    /// Whether its last start was forced.
    is_forced: bool,
    /// When it has last started, or has found out that it is no longer leader.
    returned_us: Option<u64>,
}

impl Memory {
    fn has_just_returned(self, now_us: Option<u64>) -> bool {
        const JUST_US: u64 = 1_000_000;
        self.returned_us.zip(now_us).is_some_and(|(then, now)| then.abs_diff(now) < JUST_US)
    }
}

/// A line that fits a sentence.
#[derive(Clone, Copy)]
struct Sentence<'a> {
    said: &'a Said<'a>,
    /// The line without its JSON, and the whole line.
    text: &'a str,
    line: &'a str,
    program: ProgramId,
}

/// What most kinds of sentences name.
#[derive(Clone, Copy)]
struct Subject {
    /// The node that wrote the line.
    me: Node,
    peer: Option<Node>,
    term: Option<Term>,
    /// The end of the writer's log.
    last: Option<Position>,
}

const ETCD_STARTS: &str = "starting an etcd server";

/// The name that etcd logs when it starts: `embed: name = n1`, `"msg":"starting an etcd server",…,"name":"n1"`
pub(super) fn own_name(log: &str) -> Option<String> {
    let name = name_in_plain_line(log).or_else(|| name_in_json(log))?;
    // An escape can stand for a line break, or for a character that controls a terminal.
    Some(name.replace(char::is_control, "\u{fffd}"))
}

fn name_in_plain_line(log: &str) -> Option<String> {
    const WORDS: &str = "embed: name = ";
    let (_, line) = unpack::lines(log).find(|(_, line)| line.contains(WORDS))?;
    // A container can have put JSON around the line.
    let (text, _) = text::unwrap(line);
    let (_, rest) = text.split_once(WORDS)?;
    rest.split_whitespace().next().map(str::to_owned)
}

fn name_in_json(log: &str) -> Option<String> {
    let (_, line) = unpack::lines(log).find(|(_, line)| line.contains(ETCD_STARTS))?;
    // A collector can have put its own JSON around the line.
    let inner =
        serde_json::from_str::<String>(&format!("\"{}\"", Envelope::of(line).content)).unwrap_or_default();
    name_after_start(&inner).or_else(|| name_after_start(line))
}

fn name_after_start(line: &str) -> Option<String> {
    let (_, rest) = line.split_once(ETCD_STARTS)?;
    let quote = rest.find("\"name\":\"")? + "\"name\":".len();
    // Only the string is read, because the rest of this long line can be cut off.
    serde_json::Deserializer::from_str(&rest[quote..]).into_iter().next()?.ok()
}

/// Whether a line near the beginning is a sentence that only a known system writes. Students also write those of etcd.
pub(super) fn names_a_system(text: &str) -> bool {
    const LINES: usize = 2_000;
    let is_sure = |said: Said<'_>| {
        !said.has_id && said.values.get(Hole::Me).and(said.values.get(Hole::Group)).is_some()
    };
    let mut likely = text.lines().take(LINES).filter(|line| sentence::is_likely(words_of(line)));
    likely.any(|line| sentence::read(line).is_some_and(is_sure))
}

impl ReadLine for Production {
    fn survey(&mut self, source: Source<'_>, file: u32, out: &mut Records) {
        self.prepare(source.text, out);
        out.survey.add(self, file, source);
    }

    fn prepare(&mut self, text: &str, _out: &mut Records) {
        const SAMPLE: usize = 1_000;
        let lines = || unpack::lines(text).map(|(_, line)| line).take(SAMPLE);
        let is_dated = |line: &&str| {
            let (text, time) = text::unwrap(line);
            time.as_deref().and_then(time::dated).or_else(|| time::dated(&text)).is_some()
        };
        let dated = lines().filter(is_dated).count();
        let undated = lines().filter(|line| time::undated(line, time::YEAR).is_some()).count();
        self.is_dated = dated * 2 > undated;
    }

    fn line(&mut self, line: &str, out: &mut Records) -> Result<(), Problem> {
        let read = self.known_line(line, out);
        let is_of_raft = || self.mark.is_none_or(|mark| line.contains(mark)) && !line.starts_with(PREFIX);
        if read.is_err() && is_about_leaders(line) && is_of_raft() {
            out.skip(out.time_us);
        }
        read
    }
}

impl Production {
    fn known_line(&mut self, line: &str, out: &mut Records) -> Result<(), Problem> {
        out.cluster = None;
        out.scope = None;
        if !self.can_say(line) {
            out.time_us = time::dated(line);
            return Err(Problem::Other);
        }
        let (text, time) = text::unwrap(line);
        let converted_us = out.survey.converted_time(line, out.line);
        out.time_us = converted_us.or_else(|| self.time(&text, time.as_deref(), line, &mut out.undated));
        let said = self.said(&text).ok_or(Problem::Other)?;
        self.mark = said.mark.or(self.mark);
        out.presence.is_watchful |= said.is_watchful;
        let program = out.survey.program(&text, line, out.line);
        let sentence = Sentence { said: &said, text: &text, line, program };
        if let Some(name) = process::other_that_stops(sentence, out) {
            if !out.notices.iter().any(|notice| matches!(notice, Notice::OtherProcess(_))) {
                out.notice(Notice::OtherProcess(name.replace(char::is_control, "\u{fffd}")));
            }
            return Err(Problem::Other);
        }
        match said.interpretation.meaning {
            _ if out.survey.is_client(program) => {}
            Meaning::HasTimers => out.settings.add(&said.values),
            Meaning::IsForced => _ = self.forced.insert(program),
            Meaning::HasLease => add_lease(&said, out),
            Meaning::ChangesMembers | Meaning::HasPeers => {
                if let Some(writer) = self.writer(&said, program, line, out) {
                    members::add_list(&said, &text, writer, false, out);
                }
            }
            // Without other lines about this group, it would only take the node out of its cluster.
            _ if is_only_group(&said) && !out.survey.has_groups(program) && out.survey.is_writer(program) => {
            }
            meaning if meaning.is_about_setup() || meaning == Meaning::Usual => {}
            Meaning::RecentElection if said.values.get(Hole::Leader).is_none() => repeats_election(out),
            _ => {
                note_clock(line, out);
                return self.read_in_groups(sentence, out).ok_or(Problem::Other);
            }
        }
        Ok(())
    }

    /// A line about the whole server counts for each of its Raft groups.
    fn read_in_groups(&mut self, sentence: Sentence<'_>, out: &mut Records) -> Option<()> {
        if !out.survey.has_many_groups() {
            return self.read_line(sentence, out);
        }
        let said = sentence.said;
        let has_groups = out.survey.has_groups(sentence.program);
        let groups = self.groups.entry(sentence.program).or_default();
        match said.values.get(Hole::Group) {
            Some(group) => groups.add(group),
            None if has_groups && is_about_server(said.interpretation.meaning) => {
                for group in groups.news_for(said.interpretation.meaning) {
                    self.read_line(Sentence { said: &said.clone().in_group(&group), ..sentence }, out)?;
                }
                return Some(());
            }
            // It would become a node of its own, in no group.
            None if has_groups && groups.is_empty() => return Some(()),
            _ => {}
        }
        self.read_line(sentence, out)
    }

    fn read_line(&mut self, sentence: Sentence<'_>, out: &mut Records) -> Option<()> {
        let before = out.list.len();
        let read = self.read(sentence, out);
        if let Some(record) = out.list[before..].last()
            && !record.facts.has_guessed_author
        {
            let node = record.node;
            self.memory(node).is_known |= !connections::is_note(sentence.said.interpretation.meaning);
            match Envelope::of(sentence.line).machine {
                "" => {}
                machine => out.place(node, machine),
            }
        }
        out.scope = None;
        read
    }
}

/// Whether a sentence says only that its writer is in some Raft group.
fn is_only_group(said: &Said<'_>) -> bool {
    let Interpretation { meaning, cause, .. } = said.interpretation;
    meaning == Meaning::Nothing && cause.is_none() && said.values.get(Hole::Group).is_some()
}

const fn is_about_server(meaning: Meaning) -> bool {
    matches!(meaning, Meaning::Starts | Meaning::Stops) || meaning.is_about_connection()
}

/// After its start, Vault waits three times as long for a leader, and for up to twice that time.
fn add_lease(said: &Said<'_>, out: &mut Records) {
    const LEASES_OF_SLOW_START: u64 = 2 * 3 * 2;
    let Some(lease_us) = said.values.get(Hole::Lease).and_then(settings::duration_us) else { return };
    out.settings.add_lease(lease_us);
    out.presence.slow_start_us =
        out.presence.slow_start_us.max(lease_us.saturating_mul(LEASES_OF_SLOW_START));
}

/// The line repeats the result of an election. If no other line has just named a leader, some lines are missing.
fn repeats_election(out: &mut Records) {
    let follows_leader = out.list.last().is_some_and(|last| last.facts.role == Some(Role::Leader));
    if out.time_us.is_some() || !follows_leader {
        out.skip(out.time_us.map(|time_us| time_us.saturating_sub(identity::RECENT_US)));
    }
}

fn position(values: &Values<'_>, index: Hole, term: Hole) -> Option<Position> {
    Some(Position { index: values.number(index)?, term: values.number(term).map(Term::new) })
}

impl Production {
    pub(super) fn new(own: Arc<Phrases>) -> Self {
        Self { own, ..Self::default() }
    }

    /// Whether a line, which can be inside of JSON, needs a closer look. Most lines are not about Raft.
    fn can_say(&self, line: &str) -> bool {
        let mut words = words_of(line);
        // In JSON, a number stands for these words.
        if line.contains("Suffrage") {
            words |= words_of("Voter Nonvoter");
        }
        !line.starts_with(PREFIX) && (sentence::is_likely(words) || self.own.can_say(words))
    }

    fn said<'a>(&self, text: &'a str) -> Option<Said<'a>> {
        self.own.say(text).or_else(|| sentence::read(text))
    }

    fn memory(&mut self, node: Node) -> &mut Memory {
        self.memories.resize(self.memories.len().max(node.place() + 1), Memory::default());
        &mut self.memories[node.place()]
    }

    /// Adds the events that a sentence means. `None` if the line cannot be given to a node, and counts as not read.
    fn read(&mut self, sentence: Sentence<'_>, out: &mut Records) -> Option<()> {
        let Sentence { said, text, line, program } = sentence;
        let Said { interpretation: Interpretation { meaning, cause, .. }, values, .. } = said;
        let machine = Self::enter_group(said, line, out);
        let writer @ Writer { node: me, .. } = self.writer(said, program, line, out)?;
        if let Some(machine) = machine {
            out.label(me, machine);
        }
        let lacks_group = values.get(Hole::Group).is_none() && out.survey.has_groups(program);
        if text.contains("JetStream ") && *meaning != Meaning::Starts {
            if lacks_group {
                // The debug log of NATS has said the same, and more.
                return Some(());
            }
            out.notice(Notice::OnlyLeader);
        }
        if lacks_group && out.survey.has_many_groups() && cause.is_none() {
            // The line can be about any group. Only the end of a leader has no other line that names the group.
            match meaning {
                Meaning::Led | Meaning::LosesLeader => return None,
                Meaning::Leader | Meaning::State => return Some(()),
                _ => {}
            }
        }
        let peer = values.get(Hole::Peer).and_then(|name| peer(name, writer, out));
        if connections::is_note(*meaning) {
            connections::note(said, text, writer, peer, out);
            return Some(());
        }
        if *meaning == Meaning::Starts {
            let is_forced = self.forced.remove(&program);
            self.memory(me).is_forced = is_forced;
            members::add_list(said, text, writer, is_forced, out);
        }
        if let (Meaning::RecentElection, Some(name)) = (meaning, values.get(Hole::Leader)) {
            // A server that comes back to the gossip of the others hears their old news, too.
            if self.memory(me).has_just_returned(out.time_us) {
                return Some(());
            }
            if !out.survey.is_in_roster(name) {
                out.nicknames.extend(out.time_us.map(|time_us| Nickname { name: name.to_owned(), time_us }));
            }
            // Such a line can come late, so it does not change what the node has said about itself.
            if self.memory(me).role == Some(Role::Leader)
                || out.survey.is_unclear(name)
                || out.survey.usual_name(name) == &*out.nodes.list[me.place()]
            {
                repeats_election(out);
                return Some(());
            }
        }
        let raised = || values.number(Hole::TermBefore)?.checked_add(1);
        let term = values.number(Hole::Term).or_else(raised).map(Term::new);
        let last = position(values, Hole::Last, Hole::LastTerm);
        let subject = Subject { me, peer, term, last };
        if !self.message(said, subject, out) {
            self.change(said, subject, out);
        }
        if *meaning == Meaning::HasLeader {
            messages::ignored_request(said, subject, out);
        }
        Some(())
    }
}
