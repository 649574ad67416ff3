//! What the logs of a cluster say about its past and its future. Can they occur, and by which events ([`decide`])? Which
//! of their entries can never be overwritten ([`safe_entries`])?
//!
//! # The model
//!
//! This is the Raft of Figure 2, with fixed members. A leader need not append anything, and may send any prefix of its log.
//! Terms may pass without a leader. So the events can be sorted by term: an election, new entries, and deliveries.
//!
//! A log is the list of the terms of its entries. A node is its place in the list of logs, from 0.
//!
//! # Start states
//!
//! A start state also gives each [`Member`] a term, a vote and a commit index. Ask in this order:
//!
//! 1. Does it contradict itself ([`Contradiction`])? Then the simulator refuses it.
//! 2. Can correct rules violate safety from there ([`dangers`])?
//! 3. Do any events lead to it ([`decide`])? Only this needs a search, which has limits.
//!
//! # How [`decide`] works
//!
//! 1. `reason` looks for what is wrong in every term. This needs no search.
//! 2. `search` undoes the terms from the last to the first, until all logs are empty.
//! 3. If this fails, it also tries *ghosts*: entries that were later overwritten everywhere.
//! 4. `history` plays each plan forwards. So each “yes” has its proof.
//!
//! A “no” has an argument, but no formal proof. The last change of a log made it a prefix of a leader's log, so the
//! earlier log matters only as a vote, and an empty log votes for everybody. Each useful term after the last entry
//! removes a log that another one contains, which bounds the number of terms. That ghosts of such late terms never help
//! is only tested. The tests compare the verdicts with a complete search of small clusters.

mod contradiction;
mod danger;
mod history;
mod log;
mod member;
mod reason;
mod safety;
mod search;

use recraft_protocol::quorum::majority;
use recraft_protocol::types::Term;

pub use contradiction::{Contradiction, Election, NotLeader, check_alone, check_leader, check_pair};
pub use danger::{Danger, NotCommitted, dangers};
pub use history::{Delivery, History, Reign};
pub use log::{Log, can_win, common, tips, would_vote};
pub use member::{Member, least_term};
pub use reason::{Cell, LostElection, Reason};
pub use safety::{Safety, Threat, safe_entries};

use search::{Budget, Ghosts, Outcome, Search};

/// The search takes at most so many nodes, entries in a log, and terms.
pub const NODES_MAX: usize = 9;
pub const ENTRIES_MAX: usize = 100;
pub const TERMS_MAX: Term = 100;

/// What is known about a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    pub logs: Vec<Log>,
    /// The leader of the latest term, if it is known.
    pub leader: Option<usize>,
    /// The last entry that is known to be committed.
    pub committed: Option<Cell>,
    /// The cluster is in this term, or in a later one.
    pub least_term: Term,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Verdict {
    Possible(History),
    Impossible(Reason),
    /// The state is too large, or the search has used up its steps.
    #[default]
    Unknown,
}

/// Whether a cluster can reach this state. The number of steps is bounded, so you can call this for each typed key.
#[must_use]
pub fn decide(state: &State) -> Verdict {
    if !state.can_be_searched() {
        return Verdict::Unknown;
    }
    if let Some(reason) = reason::without_search(state) {
        return Verdict::Impossible(reason);
    }
    let mut searches: Vec<Search<'_>> =
        state.proofs_of_commit().into_iter().map(|proof| Search::new(state, proof)).collect();
    let mut budget = Budget::default();
    let mut has_doubt = false;
    let first = state.first_term();
    for term in first..=first + state.logs.len() as Term + 1 {
        let is_lowest = !has_doubt;
        for ghosts in [Ghosts::Without, Ghosts::With] {
            for search in &mut searches {
                match search.run(term, ghosts, &mut budget) {
                    Outcome::Found(reigns) => return Verdict::Possible(History { reigns, term, is_lowest }),
                    Outcome::Doubt => has_doubt = true,
                    Outcome::Nothing => {}
                }
            }
        }
    }
    if has_doubt {
        return Verdict::Unknown;
    }
    if let Some(entry) = state.committed {
        return match decide(&State { committed: None, ..state.clone() }) {
            Verdict::Impossible(reason) => Verdict::Impossible(reason),
            Verdict::Possible(_) | Verdict::Unknown => Verdict::Impossible(Reason::NotCommitted(entry)),
        };
    }
    match searches.pop().and_then(Search::into_obstacle) {
        Some(election) => Verdict::Impossible(Reason::ArrivedTooEarly(election)),
        None => Verdict::Unknown,
    }
}

impl State {
    fn can_be_searched(&self) -> bool {
        let has =
            |cell: Cell| self.logs.get(cell.node).is_some_and(|log| (1..=log.len()).contains(&cell.index));
        (1..=NODES_MAX).contains(&self.logs.len())
            && self.logs.iter().all(|log| log.len() <= ENTRIES_MAX)
            && self.first_term() <= TERMS_MAX
            && self.leader.is_none_or(|leader| leader < self.logs.len())
            && self.committed.is_none_or(has)
    }

    fn highest_term(&self) -> Term {
        self.logs.iter().map(|log| log::rank(log).term).max().unwrap_or(0)
    }

    /// The first term that is worth a search. Term 0 has no leader.
    fn first_term(&self) -> Term {
        self.highest_term().max(self.least_term).max(Term::from(self.leader.is_some()))
    }

    /// A leader commits an entry when a majority has it, or a later one, from the leader's own term (§5.4.2 of the Raft
    /// paper). These are the logs up to each entry that can have done this. The first such entry of each term is enough.
    fn proofs_of_commit(&self) -> Vec<Log> {
        let Some(Cell { node, index }) = self.committed else { return vec![Log::default()] };
        let committed = &self.logs[node][..index];
        let mut proofs = Vec::new();
        for log in self.logs.iter().filter(|log| log.starts_with(committed)) {
            for length in index..=log.len() {
                let is_first = length == index || log[length - 1] != log[length - 2];
                let proof = Log::from(&log[..length]);
                let holders = self.logs.iter().filter(|other| other.starts_with(&proof)).count();
                if is_first && holders >= majority(self.logs.len()) && !proofs.contains(&proof) {
                    proofs.push(proof);
                }
            }
        }
        proofs
    }
}
