//! What clients see after a crash must not depend on the name of the leader.

use recraft_experiment::{Chart, Experiment, PlayOptions, Value};

/// The 95 % interval of the median gap after the crash of each of five leaders.
fn intervals(settings: &str) -> Vec<[u64; 2]> {
    let case = |nth| format!("case \"n{nth}\" n{nth} times out\nuntil n{nth} leads\n");
    let cases = (1..=5).map(case).collect::<Vec<_>>().concat();
    let text = format!(
        "recraft scenario 1\nnodes 5\n{settings}\nvary \"First leader\"\n{cases}end\nload 3 clients, pausing 30ms\n\
         after 1s to 1.05s\nmeasure longest gap within 3s\ncrash the leader of c1\n"
    );
    let experiment = Experiment::read(&text).unwrap_or_else(|errors| panic!("{}", errors[0]));
    let design = experiment.design();
    let results = experiment.play_all(&design, PlayOptions { threads: 2, ..PlayOptions::default() });
    let chart = Chart::of(&design, &results, design.quantity);
    let intervals = chart.rows.iter().map(|row| match row.figures.and_then(|figures| figures.interval) {
        Some([Value::Is(from), Value::Is(to)]) => [from, to],
        other => panic!("{}: {other:?}", row.label),
    });
    intervals.collect()
}

fn overlap(intervals: &[[u64; 2]]) -> bool {
    intervals.iter().all(|[from, _]| intervals.iter().all(|[_, to]| from <= to))
}

#[test]
#[ignore = "slow"]
fn the_gap_after_a_crash_is_the_same_for_every_leader() {
    // With longer timers, the gaps differ more, so the medians need more seeds.
    for settings in ["", "seeds 400\nset like etcd"] {
        let intervals = intervals(settings);
        assert!(intervals.len() == 5 && overlap(&intervals), "{settings}: {intervals:?}");
    }
}

#[test]
#[ignore = "slow"]
fn in_edition_3_the_name_of_the_leader_decides() {
    assert!(!overlap(&intervals("edition 3")));
}
