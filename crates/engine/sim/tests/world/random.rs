//! Some random runs, as many as the tests have time for. `recraft explore` plays many more.

use recraft_protocol::edition::Edition;
use recraft_search::explore::summary::Summary;
use recraft_search::explore::{Campaign, Failure, Knobs, explore, seed_of};
use recraft_soak as soak;

#[test]
fn random_runs_are_safe_and_settle() {
    let mut summary = Summary::default();
    let seed = soak::seed(2026);
    let runs = soak::size(150, 1_000);
    for nth in 0..runs {
        let outcome = explore(seed_of(seed, nth));
        assert_eq!(outcome.failure, None, "explore --seed {seed} --only {nth} --verbose");
        summary.add(nth, &outcome);
    }
    let counts = summary.counts();
    let count = |wanted: &str| counts.iter().find(|(name, _)| *name == wanted).map_or(0, |(_, count)| *count);
    for name in [
        "elections",
        "splits_completed",
        "merges_completed",
        "merges_aborted",
        "membership_changes_completed",
    ] {
        assert!(count(name) > runs / 20, "{name}: {}", count(name));
    }
}

#[test]
fn the_same_seed_gives_the_same_replayable_run() {
    let (one, other) = (explore(seed_of(1, 5)), explore(seed_of(1, 5)));
    let ended_us = one.world.now_us();
    assert_eq!((&one.run, ended_us), (&other.run, other.world.now_us()));
    let replayed = one.run.play(ended_us);
    assert_eq!(replayed.statistics(), one.world.statistics());
}

#[test]
#[ignore = "slow"]
fn random_runs_of_the_baseline_are_safe_and_settle() {
    let campaign = Campaign { seed: 14, runs: 200, knobs: Knobs::of_baseline() };
    let mut summary = Summary::default();
    for nth in 0..campaign.runs {
        let outcome = campaign.explore(nth);
        assert_eq!(outcome.failure, None, "explore --baseline --seed 14 --only {nth} --verbose");
        summary.add(nth, &outcome);
    }
    let counts = summary.counts();
    let count = |wanted: &str| counts.iter().find(|(name, _)| *name == wanted).map_or(0, |(_, count)| *count);
    for name in ["deeds_managed_split", "deeds_managed_merge", "deeds_hit_manager", "deeds_crash"] {
        assert!(count(name) > 50, "{name}: {}", count(name));
    }
}

/// The single member of a new cluster can commit and compact entries in the step in which it enters the
/// cluster. The checks once reported such entries as not committed.
#[test]
fn the_checks_accept_entries_compacted_in_a_clusters_first_step() {
    let campaign = Campaign { knobs: Knobs::default().without_pauses(), ..Campaign::new(7, 1) };
    for nth in [239_069, 400_815] {
        let outcome = campaign.explore(nth);
        assert_eq!(outcome.world.checks().violations().count(), 0, "{:?}", outcome.failure);
    }
}

#[test]
#[ignore = "slow"]
fn clusters_recover_after_merges_but_not_in_edition_2() {
    let campaign = |edition| Campaign {
        seed: 1,
        runs: 100,
        knobs: Knobs { recovery: true, edition, ..Knobs::default() },
    };
    let (latest, earlier) = (campaign(None), campaign(Some(Edition::PROGRESS)));
    for nth in 0..latest.runs {
        assert_eq!(latest.explore(nth).failure, None, "explore --recovery --only {nth} --verbose");
    }
    let failed: Vec<_> =
        (0..30).map(|nth| earlier.explore(nth)).filter(|outcome| outcome.failure.is_some()).collect();
    let (mut collects, mut is_freed) = (false, false);
    for world in failed.iter().map(|outcome| &outcome.world) {
        for node in world.servers().filter_map(|server| server.node()) {
            let is_added =
                world.clusters().iter().any(|view| !view.ended && view.configuration.includes(node.id()));
            collects |= node.exchange().is_some();
            is_freed |= is_added && !node.keeps_snapshot_for().is_empty();
        }
    }
    assert!(collects, "no member waits for the snapshots of a merge");
    assert!(is_freed, "no freed machine waits to join");
}

#[test]
#[ignore = "slow"]
fn slow_links_and_long_timers_delay_nothing_more_than_necessary_but_they_do_in_edition_3() {
    let campaign =
        |edition| Campaign { seed: 1, runs: 60, knobs: Knobs { waits: true, edition, ..Knobs::default() } };
    let (latest, earlier) = (campaign(None), campaign(Some(Edition::RECOVERY)));
    let mut found = Vec::new();
    for nth in 0..latest.runs {
        assert_eq!(latest.explore(nth).failure, None, "explore --waits --only {nth} --verbose");
        if let Some(Failure::Late(what)) = earlier.explore(nth).failure {
            found.push(what);
        }
    }
    for fault in ["from before it was added", "does not catch up", "was only slow", "has waited"] {
        assert!(found.iter().any(|what| what.contains(fault)), "{fault}: {found:?}");
    }
}

/// In these runs, each message carries one entry. A new member gets entries hardly faster than clients write.
#[test]
fn a_node_that_gets_entries_is_not_late() {
    let campaign = Campaign {
        knobs: Knobs { edition: Some(Edition::RECOVERY), ..Knobs::default() },
        ..Campaign::new(1, 1)
    };
    for nth in [13_216, 55_025] {
        let outcome = campaign.explore(nth);
        assert_eq!((outcome.run.setup.settings.extensions.batch, outcome.failure), (1, None), "run {nth}");
    }
}

#[test]
fn random_runs_notice_that_a_merge_of_edition_7_waits_for_the_retry_timer() {
    let failure = |edition, nth| {
        let knobs = Knobs { edition: Some(edition), waits: true, ..Knobs::default() };
        Campaign { seed: 5, runs: 2, knobs }.explore(nth).failure
    };
    for nth in 0..2 {
        let earlier = failure(Edition::FLOW_CONTROL, nth);
        assert!(matches!(&earlier, Some(Failure::Late(what)) if what.contains("retry timer")), "{earlier:?}");
        assert_eq!(failure(Edition::LATEST, nth), None);
    }
}
