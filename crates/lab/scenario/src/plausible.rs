//! Logs that a real cluster can have after some terms. The seed of the run chooses them.

use recraft_log_solver::{can_win, common};
use recraft_protocol::machine::Operation;
use recraft_protocol::quorum::majority;
use recraft_protocol::table::Table;
use recraft_protocol::types::{NodeId, NodeSet, Term};
use recraft_sim::rng::Rng;
use recraft_sim::stage::{NodeStage, StagedEntry};

/// Longer logs are hard to read on the stage.
const ENTRIES_MAX: usize = 6;
/// After this many histories that are too long, the last one counts.
const TRIES: usize = 100;

/// Lets a cluster live for this many terms, by the rules of Raft. Returns what is on the disks of its members.
pub(crate) fn logs(members: &NodeSet, terms: Term, rng: &mut Rng) -> Table<NodeId, NodeStage> {
    let mut history = History::new(members, rng);
    for _ in 0..TRIES {
        (2..=terms).for_each(|term| history.live(term, rng));
        if history.logs.iter().all(|log| log.len() <= ENTRIES_MAX) {
            break;
        }
        history = History::new(members, rng);
    }
    let stage = |log: &Vec<Term>| NodeStage {
        term: terms.max(1),
        vote: None,
        log: (0..log.len()).map(|place| entry(log, place)).collect(),
        commit: common(log, &history.committed) as u64,
        leads: false,
    };
    members.iter().zip(history.logs.iter().map(stage)).collect()
}

/// The logs of a cluster, as the terms of their entries.
struct History {
    logs: Vec<Vec<Term>>,
    committed: Vec<Term>,
}

impl History {
    fn new(members: &NodeSet, rng: &mut Rng) -> Self {
        let committed = vec![1; rng.between(1, 2) as usize];
        Self { logs: vec![committed.clone(); members.len()], committed }
    }

    /// One term: usually a node wins an election, writes a few entries, and sends them to some of the others.
    fn live(&mut self, term: Term, rng: &mut Rng) {
        let quorum = majority(self.logs.len());
        let able: Vec<usize> =
            (0..self.logs.len()).filter(|&node| can_win(&self.logs[node], &self.logs)).collect();
        let has_winner = !rng.percent(15);
        // This draws a number even without a winner. Saved runs depend on the order of the numbers.
        let Some(&leader) = rng.pick(&able) else { return };
        if !has_winner {
            return;
        }
        let more = rng.between(1, 2) as usize;
        self.logs[leader].extend(std::iter::repeat_n(term, more));
        let log = self.logs[leader].clone();
        let mut others: Vec<usize> = (0..self.logs.len()).filter(|&node| node != leader).collect();
        rng.shuffle(&mut others);
        others.truncate(rng.between(0, 3) as usize);
        for follower in others {
            let sent = &log[..rng.between(log.len() as u64 - 1, log.len() as u64) as usize];
            let own = &mut self.logs[follower];
            // A follower deletes entries only if one of them conflicts with what it gets.
            if common(own, sent) < own.len().min(sent.len()) || own.len() < sent.len() {
                *own = sent.to_vec();
            }
        }
        let is_committed = |&length: &usize| {
            let has = |own: &&Vec<Term>| own.starts_with(&log[..length]);
            log[length - 1] == term && self.logs.iter().filter(has).count() >= quorum
        };
        if let Some(length) = (self.committed.len() + 1..=log.len()).rev().find(is_committed) {
            self.committed = log[..length].to_vec();
        }
    }
}

/// The first entry of a term is the no-op entry of its leader. Clients have written the others.
fn entry(log: &[Term], place: usize) -> StagedEntry {
    let term = log[place];
    let is_first = place == 0 || log[place - 1] != term;
    let write = || Operation::Put { key: "x".into(), value: format!("{term}.{}", place + 1).into() };
    StagedEntry { term, operation: (!is_first).then(write) }
}

#[cfg(test)]
mod tests {
    use recraft_sim::setup::Setup;

    use super::*;

    #[test]
    fn each_history_is_possible_and_most_differ() {
        let mut seen = std::collections::BTreeSet::new();
        for seed in 0..500 {
            let mut setup = Setup::one_cluster(3 + seed as u32 % 4, seed);
            setup.stage = logs(&setup.clusters[0].members, 3 + seed as u32 % 3, &mut Rng::new(seed));
            assert_eq!(setup.check(), Ok(()), "{seed}");
            assert!(setup.stage.values().all(|node| node.log.len() <= ENTRIES_MAX), "{seed}");
            seen.insert(format!("{:?}", setup.stage));
        }
        assert!(seen.len() > 450, "{}", seen.len());
    }
}
