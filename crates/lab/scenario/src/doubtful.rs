//! Logs for the question “Can these logs occur?”. They come from a cluster in which any node can lead, without votes.
//!
//! Hand-ins store only the seed, so the same seed must always give the same logs.

use recraft_log_solver::{Log, tips};
use recraft_protocol::quorum::majority;
use recraft_protocol::table::Table;
use recraft_protocol::types::{NodeId, NodeSet, Term};
use recraft_sim::rng::Rng;
use recraft_sim::stage::{NodeStage, StagedEntry};

/// Longer logs are hard to read on the stage.
const ENTRIES_MAX: usize = 6;
/// After so many tries, the last one counts.
const TRIES: usize = 100;

pub(crate) fn logs(members: &NodeSet, terms: Term, rng: &mut Rng) -> Table<NodeId, NodeStage> {
    let mut logs = Vec::new();
    for _ in 0..TRIES {
        logs = without_elections(members.len(), terms, rng);
        // Impossible logs have many branches. If possible ones had fewer, readers would only need to count them.
        let has_branches = tips(&logs).len() > majority(members.len());
        if has_branches && logs.iter().all(|log| log.len() <= ENTRIES_MAX) {
            break;
        }
    }
    let stage = |log: &Log| NodeStage {
        term: terms.max(1),
        log: log.iter().map(|&term| StagedEntry { term, operation: None }).collect(),
        ..NodeStage::default()
    };
    members.iter().zip(logs.iter().map(stage)).collect()
}

fn without_elections(nodes: usize, terms: Term, rng: &mut Rng) -> Vec<Log> {
    let mut logs = vec![vec![1]; nodes];
    let everyone: Vec<usize> = (0..nodes).collect();
    for term in 1..=terms {
        let Some(&leader) = rng.pick(&everyone) else { break };
        logs[leader].extend(std::iter::repeat_n(term, rng.between(1, 2) as usize));
        let log = logs[leader].clone();
        for own in &mut logs {
            let sent = &log[..rng.between(1, log.len() as u64) as usize];
            if rng.percent(60) && !own.starts_with(sent) {
                *own = sent.to_vec();
            }
        }
    }
    logs.into_iter().map(Log::from).collect()
}
