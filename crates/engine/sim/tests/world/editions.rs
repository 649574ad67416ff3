//! A short form of `recraft explore --against`: a correction must not harm other runs.

use recraft_protocol::edition::Edition;
use recraft_search::editions::{Circumstance, Circumstances, Comparison, Finding, Measure, Pair, findings};
use recraft_sim::chance::Chance;
use recraft_soak as soak;

fn compare(earlier: Edition, later: Edition, runs: u64) -> Vec<Finding> {
    // The seed is fixed, because the findings are statistical: another seed can have one by chance.
    let comparison = Comparison { earlier, later, seed: 1, chance: Chance::Shared };
    let pairs: Vec<Pair> = (0..runs).map(|nth| comparison.play(nth)).collect();
    findings(&pairs)
}

#[test]
#[ignore = "soak"]
fn the_comparison_finds_that_edition_4_harms_clients_with_dead_strangers() {
    let found = compare(Edition::RECOVERY, Edition::PATIENCE, 800);
    let is_it = |finding: &Finding| {
        finding.measure == Measure::LongestGap && finding.kind.has(Circumstance::DeadStrangers)
    };
    assert!(found.iter().any(is_it), "{found:#?}");
}

/// To save time, this plays only the runs of the kind that the whole comparison names.
#[test]
#[ignore = "slow"]
fn the_comparison_finds_that_only_edition_5_is_slow_after_lost_entries() {
    let kind = Circumstances::default()
        .with(Circumstance::LostEntries)
        .with(Circumstance::Compaction)
        .with(Circumstance::LikeEtcd);
    let is_slower = |later| {
        let comparison = Comparison { earlier: Edition::PATIENCE, later, seed: 1, chance: Chance::Shared };
        let numbers = (0..3_000).filter(|&nth| comparison.plan(nth).circumstances.includes(kind));
        let pairs: Vec<Pair> = numbers.map(|nth| comparison.play(nth)).collect();
        findings(&pairs).iter().any(|finding| finding.measure == Measure::CatchUp)
    };
    assert!(is_slower(Edition::FOLLOWER_STATES));
    assert!(!is_slower(Edition::LATEST));
}

/// docs/protocol.md states the price: a leader keeps more entries for a follower that is away.
#[test]
#[ignore = "slow"]
fn the_latest_edition_has_no_other_price_than_a_longer_log() {
    let runs = soak::size(80, 400);
    for earlier in Edition::LATEST.earlier().take(2) {
        let mut found = compare(earlier, Edition::LATEST, runs);
        found.retain(|finding| finding.measure != Measure::LongestLog);
        assert_eq!(found, [], "explore --against {earlier} --runs {runs}");
    }
}

#[test]
fn a_plan_gives_a_run_that_can_be_replayed() {
    let comparison =
        Comparison { earlier: Edition::PATIENCE, later: Edition::LATEST, seed: 1, chance: Chance::Shared };
    for nth in 0..5 {
        let played = comparison.plan(nth).play(Edition::LATEST);
        assert_eq!(played.run.play(played.ended_us).snapshots_sent(), played.measured.snapshots_sent);
        assert_eq!(comparison.play(nth).later, played.measured);
    }
}
