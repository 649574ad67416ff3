//! Which entries are safe?

use std::collections::BTreeSet;

use recraft_log_solver::{Safety, Threat, safe_entries};

use crate::complete::{Cluster, after_term, all_clusters, can_win, has, packed, unpacked};
use crate::logs;

#[test]
fn an_entry_can_be_lost_although_all_who_can_win_have_it() {
    let threat = Some(Threat { node: 3, victim: 0, can_win_now: false });
    assert_eq!(
        safe_entries(&logs("1 2 5 / 1 2 5 / 1 4 / 3 / empty")),
        Some(Safety { holder: 0, length: 0, threat })
    );
    assert_eq!(safe_entries(&logs("1 3 / 2 3")), None);
}

/// The logs with which nodes can win, after any number of terms. In the first `appending` terms, leaders can add entries.
fn future_leaders(cluster: &Cluster, appending: u32) -> BTreeSet<u32> {
    const FIRST: u32 = 10;
    let mut reached = BTreeSet::from([cluster.clone()]);
    for term in FIRST.. {
        let next = after_term(&reached, term, if term < FIRST + appending { 4 } else { 0 });
        if next == reached {
            break;
        }
        reached = next;
    }
    reached.iter().flat_map(|cluster| cluster.iter().copied().filter(|&log| can_win(log, cluster))).collect()
}

/// Compares each entry of each cluster with these logs. Returns how often a threat needs another leader first.
fn compare(rows: &str, nodes: usize, appending: u32) -> usize {
    let rows: Vec<u32> = logs(rows).iter().map(|log| packed(log)).collect();
    let mut indirect = 0;
    for cluster in all_clusters(&rows, nodes) {
        let logs = unpacked(&cluster);
        let Some(safety) = safe_entries(&logs) else { continue };
        let leaders = future_leaders(&cluster, appending);
        for entry in logs.iter().flat_map(|log| (1..=log.len()).map(|length| &log[..length])) {
            let is_safe = leaders.iter().all(|&leader| has(leader, packed(entry)));
            assert_eq!(
                logs[safety.holder][..safety.length].starts_with(entry),
                is_safe,
                "{entry:?} in {logs:?}"
            );
        }
        if let Some(Threat { node, victim, can_win_now }) = safety.threat {
            let entry = &logs[victim][..=safety.length];
            assert!(!logs[node].starts_with(entry), "{logs:?}");
            assert_eq!(can_win(packed(&logs[node]), &cluster), can_win_now, "{logs:?}");
        }
        indirect += usize::from(safety.threat.is_some_and(|threat| !threat.can_win_now));
    }
    indirect
}

const BRANCHES: &str = "/ 1 / 1 1 / 1 2 / 3 / 1 4 / 1 2 5 / 1 1 6 / 1 4 7 / 1 8";

#[test]
#[ignore = "slow"]
fn safe_entries_agree_with_a_complete_search() {
    assert!(compare(BRANCHES, 3, 2) > 0);
    assert!(compare("/ 3 / 1 2 5 / 1 4 / 1 1 6 / 1 4 7", 4, 1) > 0);
    assert!(compare("3 / 1 2 5 / 1 4 7 / 1 8", 5, 1) > 0);
}

#[test]
#[ignore = "soak"]
fn safe_entries_of_more_clusters_agree_with_a_complete_search() {
    assert!(compare(BRANCHES, 4, 2) > 0);
    assert!(compare(BRANCHES, 5, 1) > 0);
}
