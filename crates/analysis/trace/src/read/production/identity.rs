//! Finds out which names mean the same server.
//!
//! Some programs never write their own name, and others know a server by its address and by its name. An election shows
//! the connection: one line says "I am the leader", and other lines name the leader of the same term or the same moment.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Cluster, Node, Role, Term};
use crate::read::production::survey::ProgramId;
use crate::read::{Record, Records};

/// Followers name a new leader within this time, before or after its own line.
const EARLY_US: u64 = 100_000;
const FOLLOWERS_US: u64 = 1_000_000;

/// Programs repeat the result of an election within this time.
pub(super) const RECENT_US: u64 = 5_000_000;

/// A line names the leader of a recent election, but not in the way of the Raft library.
#[derive(Clone, Debug)]
pub(in crate::read) struct Nickname {
    pub(super) name: String,
    pub(super) time_us: u64,
}

/// The names that the events have shown.
#[derive(Clone, Debug, Default)]
pub(in crate::read) struct Identities {
    /// The name of each program that does not write it.
    pub(super) programs: BTreeMap<ProgramId, String>,
    /// The usual name for each nickname.
    pub(super) nicknames: BTreeMap<String, String>,
    /// Whether another nickname can mean a server that the log knows by its usual name.
    pub(super) has_unclear_nicknames: bool,
}

/// How often an unknown server and a name have appeared together.
type Counts<'a, Server> = BTreeMap<(Server, &'a str), usize>;

impl Identities {
    /// The events must still be in the order in which they were read.
    pub(in crate::read) fn of(out: &Records) -> Self {
        let mut known = BTreeMap::new();
        known
            .extend(winners(&nicknames(out)).into_iter().map(|(nickname, name)| (nickname.to_owned(), name)));
        let has_unclear_nicknames = has_unclear_nicknames(out, &known);
        Self { programs: winners(&programs(out)), nicknames: known, has_unclear_nicknames }
    }

    pub(in crate::read) fn is_empty(&self) -> bool {
        self.programs.is_empty() && self.nicknames.is_empty() && !self.has_unclear_nicknames
    }
}

/// The name of a node without its group.
fn server(out: &Records, node: Node) -> &str {
    out.nodes.list[node.place()].split(' ').next().unwrap_or_default()
}

/// The lines in which nodes say that they lead.
#[derive(Default)]
struct Leaders {
    by_term: BTreeMap<(Option<Cluster>, Term), Node>,
    by_time: BTreeMap<(Option<Cluster>, u64), (Node, Option<Term>)>,
}

impl Leaders {
    fn of(records: &[Record]) -> Self {
        let mut leaders = Self::default();
        for Record { node, time_us, facts, .. } in records {
            if facts.role != Some(Role::Leader) {
                continue;
            }
            if let Some(term) = facts.term {
                leaders.by_term.insert((facts.cluster, term), *node);
            }
            if let Some(time_us) = time_us {
                leaders.by_time.insert((facts.cluster, *time_us), (*node, facts.term));
            }
        }
        leaders
    }

    fn last_before(&self, Record { time_us, facts, .. }: &Record) -> Option<Node> {
        let earlier = (facts.cluster, 0)..(facts.cluster, (*time_us)?);
        self.by_time.range(earlier).next_back().map(|(_, (node, _))| *node)
    }

    /// The node that a line means when it names the leader.
    fn meant_by(&self, Record { time_us, facts, .. }: &Record) -> Option<Node> {
        if let Some(node) = facts.term.and_then(|term| self.by_term.get(&(facts.cluster, term))) {
            return Some(*node);
        }
        let time_us = (*time_us)?;
        let from = (facts.cluster, time_us.saturating_sub(FOLLOWERS_US));
        let until = (facts.cluster, time_us.saturating_add(EARLY_US));
        let (_, &(node, term)) = self.by_time.range(from..=until).next_back()?;
        if term.is_some() && facts.term.is_some() { None } else { Some(node) }
    }
}

fn programs(out: &Records) -> Counts<'_, ProgramId> {
    let mut counts = Counts::new();
    if out.nameless.is_empty() {
        return counts;
    }
    let leaders = Leaders::of(&out.list);
    let mut writers = BTreeSet::new();
    // A server that follows a leader is not this leader.
    let mut followed = BTreeSet::new();
    let mut roles = vec![None; out.nodes.list.len()];
    for record in &out.list {
        let role = &mut roles[record.node.place()];
        *role = record.facts.role.or(*role);
        let program = out.nameless.get(&record.node);
        if program.is_none() && !record.facts.has_guessed_author {
            writers.insert(server(out, record.node));
        }
        // A follower has lost the leader that was elected last.
        if let Some((old, _)) = record.facts.old_leader
            && !record.facts.is_guessed
            && !out.nameless.contains_key(&old)
        {
            let last = leaders.last_before(record).filter(|last| *last != record.node);
            if let Some(last) = last.and_then(|last| out.nameless.get(&last)) {
                *counts.entry((*last, server(out, old))).or_default() += 1;
            }
            if let Some(program) = program {
                followed.insert((*program, server(out, old)));
            }
        }
        let Some(leader) = record.facts.leader else { continue };
        if record.facts.is_guessed || out.nameless.contains_key(&leader) {
            continue;
        }
        let name = server(out, leader);
        let meant = leaders.meant_by(record);
        if let Some(meant) = meant.and_then(|meant| out.nameless.get(&meant)) {
            *counts.entry((*meant, name)).or_default() += 1;
        }
        if let Some(program) = program
            && meant != Some(record.node)
            && *role != Some(Role::Leader)
        {
            followed.insert((*program, name));
        }
    }
    counts.retain(|pair, _| !followed.contains(pair) && !writers.contains(pair.1));
    counts
}

fn nicknames(out: &Records) -> Counts<'_, &str> {
    let mut counts = Counts::new();
    let mut nicknames: BTreeMap<u64, &str> = BTreeMap::new();
    nicknames.extend(out.nicknames.iter().map(|nickname| (nickname.time_us, nickname.name.as_str())));
    if nicknames.is_empty() {
        return counts;
    }
    let mut all = BTreeSet::new();
    all.extend(nicknames.values().copied());
    for record in &out.list {
        // A follower has lost the leader that was elected last.
        if let (Some((old, _)), Some(time_us)) = (record.facts.old_leader, record.time_us)
            && let Some((_, nickname)) = nicknames.range(..time_us).next_back()
            && !out.nameless.contains_key(&old)
        {
            *counts.entry((*nickname, server(out, old))).or_default() += 1;
        }
        let leader =
            if record.facts.role == Some(Role::Leader) { Some(record.node) } else { record.facts.leader };
        let (Some(leader), Some(time_us)) = (leader, record.time_us) else { continue };
        let name = server(out, leader);
        if all.contains(name) || out.nameless.contains_key(&leader) {
            continue;
        }
        let mut next = nicknames.range(time_us.saturating_sub(EARLY_US)..=time_us.saturating_add(RECENT_US));
        if let Some((_, nickname)) = next.next() {
            *counts.entry((*nickname, name)).or_default() += 1;
        }
    }
    counts
}

/// A server whose own lines are in the log would have said that it was elected. Any other one can have any nickname.
fn has_unclear_nicknames(out: &Records, known: &BTreeMap<String, String>) -> bool {
    if out.nicknames.iter().all(|nickname| known.contains_key(&nickname.name)) {
        return false;
    }
    let mut explained = BTreeSet::new();
    explained.extend(out.nicknames.iter().map(|nickname| nickname.name.as_str()));
    explained.extend(known.values().map(String::as_str));
    explained.extend(out.list.iter().map(|record| server(out, record.node)));
    (0..out.nodes.list.len() as u32).any(|node| !explained.contains(server(out, Node(node))))
}

/// The pairs that have appeared more often than each other pair with the same server or the same name.
fn winners<Server: Copy + Ord>(counts: &Counts<'_, Server>) -> BTreeMap<Server, String> {
    /// The highest count, and how many pairs have it.
    fn note<Key: Ord>(best: &mut BTreeMap<Key, (usize, usize)>, key: Key, count: usize) {
        let (highest, pairs) = best.entry(key).or_default();
        if count > *highest {
            *highest = count;
            *pairs = 1;
        } else if count == *highest {
            *pairs += 1;
        }
    }
    let mut of_servers = BTreeMap::new();
    let mut of_names = BTreeMap::new();
    for (&(server, name), &count) in counts {
        note(&mut of_servers, server, count);
        note(&mut of_names, name, count);
    }
    let mut winners = BTreeMap::new();
    for (&(server, name), &count) in counts {
        if of_servers[&server] == (count, 1) && of_names[name] == (count, 1) {
            winners.insert(server, name.to_owned());
        }
    }
    winners
}
