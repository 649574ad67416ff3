//! A part of a log that probably comes from one server, and what shows whether this is true.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::Role;
use crate::read::meaning::Meaning;
use crate::read::production::nodes::makes_a_node;
use crate::read::production::roster::is_any_address;
use crate::read::sentence::{Hole, Said};
use crate::timeline::{CLOSE_US, Span};

/// The lines of one server are not exactly in order. A larger step back in time means that another log begins.
const JITTER_US: u64 = 2_000_000;

/// The lines of one machine in one file, until the time jumps back.
#[derive(Clone, Debug, Default)]
pub(super) struct Part {
    pub(super) first_line: u32,
    /// The names that its lines give their writer, in the order of their first use.
    pub(super) names: Vec<OwnName>,
    known_names: BTreeSet<OwnName>,
    /// The members that it complains about.
    missed: BTreeSet<String>,
    /// Whether its lines show that it takes part in Raft.
    pub(super) is_writer: bool,
    pub(super) has_groups: bool,
    /// Whether it is a client agent of Consul. It hears of leaders, but is no member.
    pub(super) is_client: bool,
    /// Whether it has a role of Raft at some time.
    pub(super) has_role: bool,
    /// Whether its events name their writer.
    pub(super) has_named_events: bool,
    /// Whether it waits for a leader while it is leader or candidate itself.
    has_two_roles: bool,
    role: Option<Role>,
    /// How many of its starts still wait for the first server that is found.
    starts: usize,
    /// The first server that it has found after each start. Nearly always, a server finds itself first.
    found_first: BTreeSet<String>,
    /// The servers that it has lost as its leader, or has reached. It is none of them.
    others: BTreeSet<String>,
    /// From its first to its last line about Raft.
    pub(super) span: Option<Span>,
    last_us: Option<u64>,
    /// When each [sender](super::envelope::Envelope::sender) has written lines, and the senders of lines about Raft.
    lines: BTreeMap<String, Vec<Span>>,
    pub(super) servers: BTreeSet<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct OwnName {
    /// In each Raft group, a server can have another name.
    group: String,
    pub(super) name: String,
}

impl Part {
    pub(super) fn at(first_line: u32) -> Self {
        Self { first_line, ..Self::default() }
    }

    /// Whether a line with this time belongs to another log.
    pub(super) fn ends_before(&self, time_us: u64) -> bool {
        self.last_us.is_some_and(|last_us| time_us.saturating_add(JITTER_US) < last_us)
    }

    pub(super) fn add_time(&mut self, sender: &str, time_us: u64) {
        self.last_us = Some(time_us);
        if !self.lines.contains_key(sender) {
            self.lines.insert(sender.to_owned(), Vec::new());
        }
        let Some(spans) = self.lines.get_mut(sender) else { return };
        let line = Span::at(time_us);
        match spans.last_mut() {
            Some(last) if last.distance_us(line) <= CLOSE_US => *last = last.with(line),
            _ => spans.push(line),
        }
    }

    pub(super) fn add_sentence(&mut self, said: &Said<'_>, sender: &str, time_us: Option<u64>) {
        let values = &said.values;
        let meaning = said.interpretation.meaning;
        self.has_groups |= values.get(Hole::Group).is_some();
        self.has_role |= matches!(meaning, Meaning::Leader | Meaning::PerhapsCandidate | Meaning::Follower);
        if makes_a_node(said) {
            self.is_writer = true;
            self.has_named_events |= values.get(Hole::Me).is_some();
            self.servers.insert(sender.to_owned());
            if let Some(time_us) = time_us {
                let line = Span::at(time_us);
                self.span = Some(self.span.map_or(line, |span| span.with(line)));
            }
        }
        let name = values.get(Hole::Me);
        match meaning {
            Meaning::Starts => {
                self.starts += 1;
                self.role = None;
            }
            Meaning::FindsServer if self.starts > 0 => {
                self.starts -= 1;
                self.found_first.extend(values.get(Hole::Address).map(ToOwned::to_owned));
            }
            Meaning::GetsConnection => self.others.extend(values.get(Hole::Peer).map(ToOwned::to_owned)),
            Meaning::MissesPeer | Meaning::MissedPeer => {
                self.missed.extend(values.get(Hole::Peer).map(ToOwned::to_owned));
            }
            Meaning::Leader => self.role = Some(Role::Leader),
            Meaning::Candidate | Meaning::PerhapsCandidate => self.role = Some(Role::Candidate),
            Meaning::Follower | Meaning::Led | Meaning::LosesMajority | Meaning::Stops => self.role = None,
            Meaning::LosesLeader if values.get(Hole::OldLeader).is_some() => {
                self.has_two_roles |= self.role.is_some();
                self.others.extend(values.get(Hole::OldLeader).map(ToOwned::to_owned));
            }
            _ => {}
        }
        if let Some(name) = name {
            let group = values.get(Hole::Group).or(values.get(Hole::Region)).unwrap_or_default();
            let own = OwnName { group: group.to_owned(), name: name.to_owned() };
            if self.known_names.insert(own.clone()) {
                self.names.push(own);
            }
        }
    }

    /// When the server has written lines. Other programs of its machine do not count.
    pub(super) fn signs_of_life(&self) -> impl Iterator<Item = Span> {
        self.servers.iter().filter_map(|sender| self.lines.get(sender)).flatten().copied()
    }
}

/// Whether the lines of these parts cannot all come from one server. `usual` gives the one name of a server with several.
pub(super) fn are_mixed<'a>(parts: &[&'a Part], usual: &dyn Fn(&'a str) -> &'a str) -> bool {
    // An address and another name can mean the same server, even if no line says so.
    let mut names = BTreeMap::new();
    for OwnName { group, name } in parts.iter().flat_map(|part| &part.names) {
        if is_any_address(name) {
            continue;
        }
        let name = usual(name);
        if *names.entry((group, name.contains(':'))).or_insert(name) != name {
            return true;
        }
    }
    let mut own = BTreeSet::new();
    own.extend(names.into_values());
    if parts.iter().flat_map(|part| &part.missed).any(|missed| own.contains(usual(missed))) {
        return true;
    }
    if own.is_empty() {
        let Guesses { possible, refuted } = Guesses::of(parts, usual);
        if possible.len() > 1 || refuted.len() > 1 {
            return true;
        }
    }
    // Users often leave out lines, so this counts only if no better sign can exist.
    !parts.iter().any(|part| part.has_named_events) && parts.iter().any(|part| part.has_two_roles)
}

/// The names that a server probably has, if none of its lines names it.
pub(super) struct Guesses<'a> {
    pub(super) possible: BTreeSet<&'a str>,
    /// It speaks of these as of other servers.
    refuted: BTreeSet<&'a str>,
}

impl<'a> Guesses<'a> {
    pub(super) fn of(parts: &[&'a Part], usual: &dyn Fn(&'a str) -> &'a str) -> Self {
        let mut others = BTreeSet::new();
        others.extend(
            parts.iter().flat_map(|part| part.missed.iter().chain(&part.others)).map(|name| usual(name)),
        );
        let mut guesses = Self { possible: BTreeSet::new(), refuted: BTreeSet::new() };
        for name in parts.iter().flat_map(|part| &part.found_first).map(|name| usual(name)) {
            if others.contains(name) {
                guesses.refuted.insert(name);
            } else {
                guesses.possible.insert(name);
            }
        }
        guesses
    }
}

/// Whether two of the parts have lines about Raft from the same time. The parts of one log follow each other.
pub(super) fn overlap(parts: &[&Part]) -> bool {
    let mut spans = BTreeSet::new();
    spans.extend(parts.iter().zip(0..).filter_map(|(part, place)| Some((part.span?, place))));
    let mut until_us = 0;
    for (span, _) in spans {
        if span.from_us.saturating_add(JITTER_US) < until_us {
            return true;
        }
        until_us = until_us.max(span.until_us);
    }
    false
}
