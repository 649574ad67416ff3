//! Start states: the election of a leader that a scenario starts with, and the words for states that no cluster can reach.
//!
//! `recraft_log_solver` decides which states these are.

use recraft_explain::safety::Rows;
use recraft_explain::words::past;
use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::{NUMBERS, t};
use recraft_log_solver::{
    Cell, Danger, Member, NotCommitted, Reason, State, Verdict, dangers, decide, least_term,
};
use recraft_protocol::table::Table;
use recraft_protocol::types::{Index, NodeId, NodeSet};
use recraft_sim::setup::Setup;
use recraft_sim::stage::{self, elect};

/// Gives each leader its votes. Nodes that are not in `with_term` enter the term of their leader.
pub fn elect_leaders(setup: &mut Setup, with_term: &NodeSet) {
    for cluster in &setup.clusters {
        let members = stage::members(&cluster.members, &setup.stage);
        let Some(leader) = members.iter().find(|member| member.leads) else { continue };
        if !with_term.contains(leader.id)
            && let Some(own) = setup.stage.get_mut(&leader.id)
        {
            own.term = least_term(&members);
        }
        elect(leader.id, &cluster.members, with_term, &mut setup.stage);
    }
}

/// Why a start state cannot exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Objection {
    pub why: String,
    /// The node whose line shows it.
    pub node: NodeId,
    /// The entries that cause it, at most one in each log.
    pub entries: Table<NodeId, Index>,
}

impl Objection {
    pub fn new(node: NodeId, why: String) -> Self {
        Self { why, node, entries: Table::new() }
    }

    pub fn at(mut self, node: NodeId, index: Index) -> Self {
        self.entries.insert(node, index);
        self
    }

    pub fn of_search(reason: &Reason, rows: &Rows) -> Self {
        let cells = reason.cells();
        Self {
            why: past::reason(reason, rows),
            node: rows.nodes[cells.last().map_or(0, |cell| cell.node)],
            entries: cells.iter().map(|cell| (rows.nodes[cell.node], cell.index as Index)).collect(),
        }
    }

    pub fn of_danger(danger: Danger, members: &[Member]) -> Self {
        let id = |cell: Cell| members[cell.node].id;
        match danger {
            Danger::SecondLeader { node, term, highest } => {
                let node = members[node].id;
                let why = t!(
                    "{node} can become a second leader of term {term}, which already has entries. Let all nodes start in term {highest}",
                    node = NUMBERS.of(node),
                    term,
                    highest
                );
                Self::new(node, why)
            }
            Danger::NotCommitted { entry, why } => {
                let index = entry.index as Index;
                Self::new(id(entry), not_committed(index, why, members)).at(id(entry), index)
            }
            Danger::TwoBeginnings { term, one, other } => {
                let why = t!(
                    "term {term} starts at index {first} on {other}, but at index {index} on {node}",
                    term,
                    first = one.index,
                    other = NUMBERS.of(id(one)),
                    index = other.index,
                    node = NUMBERS.of(id(other))
                );
                Self::new(id(other), why).at(id(one), one.index as Index).at(id(other), other.index as Index)
            }
        }
    }
}

fn not_committed(index: Index, why: NotCommitted, members: &[Member]) -> String {
    match why {
        NotCommitted::CanWin(node) => {
            t!(
                "entry {index} cannot be committed: {node} can win without it",
                index,
                node = NUMBERS.of(members[node].id)
            )
        }
        NotCommitted::NoMajority => t!("entry {index} cannot be committed: no majority has it", index),
        NotCommitted::LaterTerm(node) => t!(
            "entry {index} cannot be committed: {node} lacks it, but has an entry of a later term",
            index,
            node = NUMBERS.of(members[node].id)
        ),
    }
}

/// Why the start state cannot exist. `needs_history` is false if its logs are meant to be in doubt.
pub(crate) fn impossible(setup: &Setup, needs_history: bool) -> Vec<Objection> {
    let mut found = Vec::new();
    for cluster in &setup.clusters {
        let members = stage::members(&cluster.members, &setup.stage);
        let dangers = dangers(&members);
        if dangers.is_empty() && needs_history {
            found.extend(without_history(&members));
        }
        found.extend(dangers.into_iter().map(|danger| Objection::of_danger(danger, &members)));
    }
    found
}

pub fn rows(members: &[Member]) -> Rows {
    Rows {
        nodes: members.iter().map(|member| member.id).collect(),
        logs: members.iter().map(|member| member.log.clone()).collect(),
    }
}

fn without_history(members: &[Member]) -> Option<Objection> {
    let latest = members.iter().max_by_key(|member| member.term)?;
    match decide(&State::of(members, 0)) {
        Verdict::Impossible(reason) => Some(Objection::of_search(&reason, &rows(members))),
        Verdict::Possible(history) if history.is_lowest && history.term > latest.term => {
            let but = t!("But no node starts in a later term than {term}.", term = latest.term);
            Some(Objection::new(latest.id, two_sentences(past::from_term(&history), but)))
        }
        Verdict::Possible(_) | Verdict::Unknown => None,
    }
}
