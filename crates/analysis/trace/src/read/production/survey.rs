//! Finds out who the servers are, from the lines of all files, before the first event is read.
//!
//! A name can be ambiguous: containers call themselves `[::]:8201`, and each Raft group of a program can have a
//! node 1. A later line, or another file, shows this. [`Roster`] joins the names of a server, and
//! [`programs`](super::programs) joins its lines.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::FileLine;
use crate::read::Source;
use crate::read::meaning::Meaning;
use crate::read::production::calendar::Undated;
use crate::read::production::chronology::{Chronology, Entry};
use crate::read::production::envelope::Envelope;
use crate::read::production::identity::Identities;
use crate::read::production::part::{Guesses, Part, overlap};
use crate::read::production::programs::{Origin, Sorter};
use crate::read::production::roster::{Alias, Roster, is_any_address};
use crate::read::production::text::unwrap;
use crate::read::production::{Production, is_only_group, own_name};
use crate::read::sentence::{Hole, Said};
use crate::timeline::{CLOSE_US, Span, joined};

/// A running program, as its place in the survey.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::read) struct ProgramId(usize);

#[derive(Clone, Debug, Default)]
struct Server {
    placeholder: String,
    /// The names that it uses for itself. Only some of its lines contain one.
    names: Vec<String>,
    senders: BTreeSet<String>,
    is_writer: bool,
    is_mixed: bool,
    is_client: bool,
    has_groups: bool,
    signs_of_life: Vec<Span>,
}

/// What NATS has logged at its start: first its name, and then its id.
#[derive(Clone, Debug, Default)]
struct Start {
    name: String,
    /// How many names wait for their id. If several servers start at once, their lines cannot be paired.
    waiting: usize,
    is_confused: bool,
}

#[derive(Clone, Debug, Default)]
pub(in crate::read) struct Survey {
    roster: Roster,
    file_names: BTreeMap<u32, String>,
    parts: BTreeMap<Origin, Vec<Part>>,
    undated: Undated,
    /// The files that have the latest line first.
    reversed: BTreeSet<u32>,
    /// The times of the sentences that have only the stamp of a tool. A line of a web page can have several sentences.
    converted_times: BTreeMap<FileLine, BTreeMap<String, u64>>,
    servers: Vec<Server>,
    reading_places: BTreeMap<u32, (u32, u64)>,
    /// For each origin, the program from each of these lines on.
    programs: BTreeMap<Origin, BTreeMap<u32, ProgramId>>,
    /// How many programs use each name for themselves.
    users: BTreeMap<String, usize>,
    has_unnamed_writer: bool,
    starts: BTreeMap<Origin, Start>,
    /// Other names of a server that its own lines show: its id, or the address on which it listens.
    own_aliases: BTreeMap<String, String>,
    /// For each machine, the name that etcd has logged there at its start.
    logged_names: BTreeMap<String, String>,
    /// The machines whose lines come from a system log.
    hosts: BTreeSet<String>,
    identities: Identities,
    /// The term of the last candidacy of each node.
    candidacies: BTreeMap<(Origin, String), String>,
    /// Whether HashiCorp's servers ask with Pre-Vote before they start an election.
    pub(super) has_pre_vote: bool,
    /// Whether they say that they have timed out before they ask for votes.
    pub(super) logs_timeouts: bool,
    groups: BTreeSet<String>,
    /// The machines that use a short id for themselves.
    owners: BTreeMap<String, BTreeSet<String>>,
}

/// Reads the files.
impl Survey {
    pub(super) fn add(&mut self, reader: &Production, file: u32, Source { name, text }: Source<'_>) {
        self.file_names.insert(file, name.to_owned());
        let chronology = Chronology::of(text, reader);
        if chronology.is_reversed {
            self.reversed.insert(file);
        }
        for entry in &chronology.entries {
            self.add_line(reader, file, entry);
        }
    }

    fn add_line(&mut self, reader: &Production, file: u32, entry: &Entry<'_>) {
        let &Entry { number, line, .. } = entry;
        self.has_pre_vote |= line.contains("pre-vote");
        let is_likely = reader.can_say(line);
        // Most lines are not about Raft, and it takes long to unwrap them.
        let needs_unwrapping = is_likely || ["oter", "Suffrage"].iter().any(|word| line.contains(word));
        let (text, time) = if needs_unwrapping { unwrap(line) } else { ("".into(), None) };
        let envelope = Envelope::around(&text, line);
        let mut said = if is_likely { reader.said(&text) } else { None };
        if said.is_some()
            && entry.is_converted
            && let Some(time_us) = entry.server_time_us
        {
            self.converted_times
                .entry(FileLine { file, number })
                .or_default()
                .insert(line.to_owned(), time_us);
        }
        said.take_if(|said| is_only_group(said));
        let time_us = match (&said, &time) {
            _ if entry.server_time_us.is_some() => entry.server_time_us,
            (None, None) => reader.time_of_other_line(line, envelope, &mut self.undated),
            _ => reader.time(&text, time.as_deref(), line, &mut self.undated),
        };
        self.roster.read(&text);
        if !envelope.machine.is_empty()
            && let Some(name) = own_name(line)
        {
            self.logged_names.entry(envelope.machine.to_owned()).or_insert(name);
        }
        let origin = origin(envelope, file);
        if let Some(said) = &said {
            self.add_names(said, &origin, line);
            if !envelope.sender.is_empty() {
                self.hosts.insert(origin.machine.clone());
            }
        }
        let parts = self.parts.entry(origin).or_default();
        if parts.last().is_none_or(|part| time_us.is_some_and(|time_us| part.ends_before(time_us))) {
            parts.push(Part::at(number));
        }
        let Some(part) = parts.last_mut() else { return };
        part.is_client |= line.contains("agent.client");
        let sender = envelope.sender;
        if let Some(time_us) = time_us {
            part.add_time(sender, time_us);
        }
        if let Some(said) = &said {
            part.add_sentence(said, sender, time_us);
        }
    }

    fn add_names(&mut self, said: &Said<'_>, origin: &Origin, line: &str) {
        let values = &said.values;
        let meaning = said.interpretation.meaning;
        self.logs_timeouts |= meaning == Meaning::LosesLeader && line.contains("last-leader");
        if let Some(group) = values.get(Hole::Group) {
            self.groups.insert(group.to_owned());
        }
        if meaning == Meaning::FindsServer
            && let (Some(name), Some(address)) = (values.get(Hole::Peer), values.get(Hole::Address))
        {
            self.roster.add(Alias::Name, name, address);
        }
        if meaning == Meaning::Listens
            && let (Some(address), Some(start)) = (values.get(Hole::Address), self.starts.get(origin))
            && !start.is_confused
            && !is_any_address(address)
        {
            self.own_aliases.insert(address.to_owned(), start.name.clone());
        }
        if meaning == Meaning::PerhapsCandidate
            && let Some(term) = values.get(Hole::Term)
        {
            // Pre-Vote does not raise the term, so the same term appears again. Without a name, it can be another node.
            if let Some(me) = values.get(Hole::Me) {
                let before = self.candidacies.insert((origin.clone(), me.to_owned()), term.to_owned());
                self.has_pre_vote |= before.as_deref() == Some(term);
            }
        }
        let Some(me) = values.get(Hole::Me) else { return };
        match meaning {
            Meaning::HasName => {
                let start = self.starts.entry(origin.clone()).or_default();
                start.is_confused = start.waiting > 0 && (start.is_confused || start.name != me);
                start.waiting = if start.name == me { start.waiting.max(1) } else { start.waiting + 1 };
                me.clone_into(&mut start.name);
            }
            Meaning::HasId => {
                let Some(start) = self.starts.get_mut(origin) else { return };
                start.waiting = start.waiting.saturating_sub(1);
                if !start.is_confused {
                    self.own_aliases.insert(me.to_owned(), start.name.clone());
                }
            }
            Meaning::Leader | Meaning::Candidate | Meaning::Follower
                if said.has_id && is_short(me) && values.get(Hole::Region).is_none() =>
            {
                let machine = match Envelope::of(line).machine {
                    "" => stem(&self.file_names[&origin.file]),
                    machine => machine,
                };
                self.owners.entry(me.to_owned()).or_default().insert(machine.to_owned());
            }
            _ => {}
        }
    }

    /// Decides who the servers are, after all files were added.
    pub(in crate::read) fn finish(&mut self) {
        self.roster.settle();
        let parts = std::mem::take(&mut self.parts);
        let mut servers = Vec::new();
        let mut programs: BTreeMap<Origin, BTreeMap<u32, ProgramId>> = BTreeMap::new();
        let sorter =
            Sorter { parts: &parts, file_names: &self.file_names, usual: &|name| self.usual_name(name) };
        let mut reading_places = BTreeMap::new();
        let mut guessed: BTreeMap<&str, Vec<(usize, Vec<&Part>)>> = BTreeMap::new();
        for program in sorter.programs() {
            let own = sorter.parts_of(&program);
            for ((origin, _), part) in program.parts.iter().zip(&own) {
                programs.entry(origin.clone()).or_default().insert(part.first_line, ProgramId(servers.len()));
            }
            for ((origin, _), part) in program.parts.iter().zip(&own) {
                if let Some(span) = part.span {
                    reading_places.entry(origin.file).or_insert((program.parts[0].0.file, span.from_us));
                }
            }
            let mut server = Server {
                placeholder: program.placeholder,
                senders: own.iter().flat_map(|part| &part.servers).cloned().collect(),
                is_writer: own.iter().any(|part| part.is_writer),
                is_mixed: program.is_mixed,
                is_client: own.iter().any(|part| part.is_client) && !own.iter().any(|part| part.has_role),
                has_groups: own.iter().any(|part| part.has_groups),
                ..Server::default()
            };
            if !program.is_mixed {
                server.names = own.iter().flat_map(|part| &part.names).map(|own| own.name.clone()).collect();
                server.signs_of_life = joined(own.iter().flat_map(|part| part.signs_of_life()), CLOSE_US);
            }
            if server.names.is_empty()
                && !program.is_mixed
                && let Some(name) = Guesses::of(&own, sorter.usual).possible.first()
            {
                guessed.entry(name).or_default().push((servers.len(), own));
            }
            servers.push(server);
        }
        // Two servers that run at the same time cannot both be right.
        for (name, guessers) in guessed {
            if !overlap(&guessers.iter().flat_map(|(_, parts)| parts.iter().copied()).collect::<Vec<_>>()) {
                for (place, _) in guessers {
                    servers[place].names.push(name.to_owned());
                }
            }
        }
        // Without a server, the log of a client is all that is known.
        let has_server = servers.iter().any(|server| server.is_writer && !server.is_client);
        for server in &mut servers {
            server.is_client &= has_server;
            server.is_writer &= !server.is_client;
        }
        self.servers = servers;
        self.reading_places = reading_places;
        self.programs = programs;
        self.join_own_names();
        self.look_for_unnamed();
    }

    /// All names that a program uses for itself mean the same server.
    fn join_own_names(&mut self) {
        for server in &self.servers {
            let mut names = BTreeSet::new();
            names.extend(&server.names);
            for name in names {
                *self.users.entry(name.clone()).or_default() += 1;
            }
        }
        let mut aliases = Vec::new();
        // In Raft groups, a server can have many ids.
        for server in self.servers.iter().filter(|server| !server.has_groups) {
            let names =
                || server.names.iter().filter(|name| self.is_name(name)).map(|name| self.usual_name(name));
            let Some(usual) = names().find(|name| self.roster.usual_name(name).is_some()).or(names().next())
            else {
                continue;
            };
            let others = names().filter(|name| name.contains(':') != usual.contains(':'));
            aliases.extend(others.map(|name| (name.to_owned(), usual.to_owned())));
        }
        self.own_aliases.extend(aliases);
    }

    /// Adds what the events of a first reading have shown.
    pub(in crate::read) fn identify(&mut self, identities: Identities) {
        self.identities = identities;
        self.look_for_unnamed();
    }

    fn look_for_unnamed(&mut self) {
        let is_unnamed = |(place, server): (usize, &Server)| {
            server.is_writer && !server.is_mixed && self.name_of(ProgramId(place)).is_none()
        };
        self.has_unnamed_writer = self.servers.iter().enumerate().any(is_unnamed);
    }
}

/// Answers the questions of the reader.
impl Survey {
    /// The program that wrote a line. `text` is the line without its JSON.
    pub(super) fn program(&self, text: &str, line: &str, at: FileLine) -> ProgramId {
        let parts = self.programs.get(&origin(Envelope::around(text, line), at.file));
        let part = parts.and_then(|parts| {
            if self.is_reversed(at.file) {
                parts.range(at.number..).next()
            } else {
                parts.range(..=at.number).next_back()
            }
        });
        // While the format of a file is recognised, there is no survey yet.
        part.map_or(ProgramId(self.servers.len()), |(_, program)| *program)
    }

    /// Whether a file has the latest line first.
    pub(in crate::read) fn is_reversed(&self, file: u32) -> bool {
        self.reversed.contains(&file)
    }

    /// The time on the server's clock of a sentence that has only the stamp of a tool.
    pub(super) fn converted_time(&self, line: &str, at: FileLine) -> Option<u64> {
        self.converted_times.get(&at)?.get(line).copied()
    }

    /// The place of a file in the order of reading. The files of one log follow each other, from the oldest one on.
    pub(in crate::read) fn reading_place(&self, file: u32) -> (u32, u64) {
        self.reading_places.get(&file).copied().unwrap_or((file, 0))
    }

    pub(super) fn placeholder(&self, program: ProgramId) -> &str {
        self.servers.get(program.0).map_or("", |server| &server.placeholder)
    }

    /// Whether the lines of several servers are mixed here.
    pub(super) fn is_mixed(&self, program: ProgramId) -> bool {
        self.servers.get(program.0).is_some_and(|server| server.is_mixed)
    }

    pub(super) fn is_client(&self, program: ProgramId) -> bool {
        self.servers.get(program.0).is_some_and(|server| server.is_client)
    }

    /// Whether its lines show that it takes part in Raft.
    pub(super) fn is_writer(&self, program: ProgramId) -> bool {
        self.servers.get(program.0).is_some_and(|server| server.is_writer)
    }

    pub(super) fn has_groups(&self, program: ProgramId) -> bool {
        self.servers.get(program.0).is_some_and(|server| server.has_groups)
    }

    /// The names under which the system log has its lines about Raft.
    pub(super) fn senders(&self, program: ProgramId) -> Option<&BTreeSet<String>> {
        self.servers.get(program.0).map(|server| &server.senders)
    }

    /// When the program has written lines of any kind.
    pub(super) fn signs_of_life(&self, program: ProgramId) -> &[Span] {
        self.servers.get(program.0).map_or(&[], |server| &server.signs_of_life)
    }

    /// Whether a new name can mean a server that already is a node, without a name.
    pub(super) const fn has_unnamed_writer(&self) -> bool {
        self.has_unnamed_writer
    }

    /// The one name that the trace uses for a server with several.
    pub(super) fn usual_name<'a>(&'a self, name: &'a str) -> &'a str {
        let name = self.roster.usual_name(name).unwrap_or(name);
        self.own_aliases
            .get(name)
            .or_else(|| self.identities.nicknames.get(name))
            .map_or(name, String::as_str)
    }

    /// Whether this is one of the names of a server whose own lines are in the log.
    pub(super) fn is_of_writer(&self, name: &str) -> bool {
        self.users.contains_key(name) || self.users.contains_key(self.usual_name(name))
    }

    pub(super) fn is_in_roster(&self, name: &str) -> bool {
        self.roster.usual_name(name).is_some()
    }

    /// The usual names of servers, each with its name for users.
    pub(super) fn labels(&self) -> impl Iterator<Item = (&str, &str)> {
        self.roster.labels()
    }

    /// The name that etcd has logged at its start on this machine.
    pub(super) fn logged_name(&self, machine: &str) -> Option<&str> {
        self.logged_names.get(machine).map(String::as_str)
    }

    /// Whether a machine has a system log. Such a host runs many programs, while a container is named after its server.
    pub(super) fn is_host(&self, machine: &str) -> bool {
        self.hosts.contains(machine)
    }

    /// Whether this nickname would perhaps make a second node of a known server.
    pub(super) fn is_unclear(&self, nickname: &str) -> bool {
        self.identities.has_unclear_nicknames
            && !self.identities.nicknames.contains_key(nickname)
            && !self.is_in_roster(nickname)
    }

    /// The name that a program uses for itself, if no other program has it, too.
    pub(super) fn name_of(&self, program: ProgramId) -> Option<&str> {
        let own = self.servers.get(program.0)?.names.iter().find(|name| self.is_name(name));
        own.or_else(|| self.identities.programs.get(&program)).map(String::as_str)
    }

    /// Whether only one server can have this address. Many containers call themselves `[::]:8201`.
    pub(super) fn is_name(&self, address: &str) -> bool {
        const LOCAL: [&str; 3] = ["127.0.0.1", "localhost", "[::1]"];
        if self.roster.is_reused(address) {
            return false;
        }
        let is_local = address.rsplit_once(':').is_some_and(|(host, _)| LOCAL.contains(&host));
        // If a list of members has a local address, all servers run on one machine.
        let can_be_shared = is_any_address(address) || (is_local && !self.is_in_roster(address));
        !can_be_shared || self.users.get(address).is_none_or(|users| *users < 2)
    }

    pub(super) fn has_many_groups(&self) -> bool {
        self.groups.len() > 1
    }

    /// The Raft group of a machine, if several groups use the same short ids: `alpha1` belongs to `alpha`.
    pub(super) fn group<'a>(&self, line: &'a str, file_name: &'a str) -> Option<(&'a str, &'a str)> {
        if self.owners.values().all(|owners| owners.len() < 2) {
            return None;
        }
        let machine = match Envelope::of(line).machine {
            "" => stem(file_name),
            machine => machine,
        };
        let group = group_of(machine);
        let is_ambiguous =
            |owners: &BTreeSet<String>| owners.iter().filter(|owner| group_of(owner) == group).count() > 1;
        Some((
            machine,
            if group.is_empty() || self.owners.values().any(is_ambiguous) { machine } else { group },
        ))
    }
}

fn origin(envelope: Envelope<'_>, file: u32) -> Origin {
    Origin { file, machine: envelope.machine.to_owned() }
}

/// The ids of etcd are long random numbers. Other programs count from 1.
fn is_short(id: &str) -> bool {
    id.len() < 8 && id.bytes().all(|c| c.is_ascii_hexdigit())
}

fn group_of(machine: &str) -> &str {
    machine.trim_end_matches(|c: char| c.is_ascii_digit()).trim_end_matches(['-', '_'])
}

/// The name of a file without its folder and its endings. Parts of one log have the same.
fn stem(name: &str) -> &str {
    let file = name.rsplit(['/', '\\']).next().unwrap_or(name);
    file.split('.').next().unwrap_or(file)
}
