//! Every step of Raft, for small clusters.

use std::collections::BTreeSet;

use recraft_log_solver::Log;

/// A log has one hexadecimal digit for each entry, so that many states are cheap. The logs are sorted.
pub(crate) type Cluster = Vec<u32>;

pub(crate) fn packed(log: &[u32]) -> u32 {
    log.iter().fold(0, |digits, term| digits << 4 | term)
}

pub(crate) fn unpacked(cluster: &Cluster) -> Vec<Log> {
    cluster.iter().map(|&log| (0..length(log)).rev().map(|place| log >> (4 * place) & 15).collect()).collect()
}

fn length(log: u32) -> u32 {
    (32 - log.leading_zeros()).div_ceil(4)
}

pub(crate) fn has(log: u32, prefix: u32) -> bool {
    length(log) >= length(prefix) && log >> (4 * (length(log) - length(prefix))) == prefix
}

pub(crate) fn can_win(log: u32, cluster: &Cluster) -> bool {
    let votes = cluster.iter().filter(|&&voter| (voter & 15, length(voter)) <= (log & 15, length(log)));
    2 * votes.count() > cluster.len()
}

/// All that can become of these clusters in one term. A leader appends entries until it has `longest`.
pub(crate) fn after_term(clusters: &BTreeSet<Cluster>, term: u32, longest: u32) -> BTreeSet<Cluster> {
    // During the term, the leader is the first node.
    let mut open = Vec::new();
    for cluster in clusters {
        for leader in (0..cluster.len()).filter(|&node| can_win(cluster[node], cluster)) {
            let mut led = cluster.clone();
            led.swap(0, leader);
            open.push(led);
        }
    }
    let mut seen = BTreeSet::new();
    let mut reached = clusters.clone();
    while let Some(mut cluster) = open.pop() {
        cluster[1..].sort_unstable();
        if !seen.insert(cluster.clone()) {
            continue;
        }
        let mut change = |node: usize, log| {
            let mut next = cluster.clone();
            next[node] = log;
            open.push(next);
        };
        if length(cluster[0]) < longest {
            change(0, cluster[0] << 4 | term);
        }
        for sent in (0..length(cluster[0])).map(|left_out| cluster[0] >> (4 * left_out)) {
            (1..cluster.len()).filter(|&node| !has(cluster[node], sent)).for_each(|node| change(node, sent));
        }
        cluster.sort_unstable();
        reached.insert(cluster);
    }
    reached
}

/// All clusters of this size with these logs.
pub(crate) fn all_clusters(logs: &[u32], nodes: usize) -> Vec<Cluster> {
    if nodes == 0 {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for smaller in all_clusters(logs, nodes - 1) {
        let later = logs.iter().filter(|&log| Some(log) >= smaller.last());
        all.extend(later.map(|&log| [&smaller[..], &[log]].concat()));
    }
    all
}
