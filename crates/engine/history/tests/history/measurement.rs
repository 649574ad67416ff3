//! Tests that a branch is measured without the cursor.

use recraft_history::measure::{Meter, Series};
use recraft_history::{History, Measurement, Moment};
use recraft_sim::command::Command;

use crate::{random_runs, scenario};

const BUCKET_US: u64 = 25_000;

/// The measurements of a second world that plays the same run.
fn expected_series(history: &History) -> Series {
    let run = history.run();
    let head_us = history.branch().head().at_us;
    let mut series = Series::new(BUCKET_US);
    series.read(&Meter::of(&run, head_us), run.play(head_us).lineage());
    series
}

fn advance_to_the_head(measurement: &mut Measurement, history: &History, slice: u64) {
    while !measurement.advance(history, slice) {}
    assert!(measurement.has_arrived(history));
}

#[test]
fn a_branch_is_measured_in_slices_of_any_size() {
    let mut history = History::new(scenario());
    history.play_to(3_000_000);
    for slice in [1, 700, u64::MAX] {
        let mut measurement = Measurement::new(&history, BUCKET_US);
        assert!(!measurement.has_arrived(&history));
        advance_to_the_head(&mut measurement, &history, slice);
        assert_eq!(*measurement.series(), expected_series(&history), "{slice}");
        assert_eq!(measurement.world().events().count(), 0, "it keeps no record");
        let mut later = history.clone();
        later.act(Command::Load { clients: 9, pause_us: 5_000 }).unwrap();
        later.play_to(6_000_000);
        assert!(!measurement.has_arrived(&later));
        advance_to_the_head(&mut measurement, &later, slice);
        assert_eq!(measurement.world().full_hash(), later.world().full_hash(), "{slice}");
        assert_eq!(measurement.series().between(0, 6_000_000), expected_series(&later).between(0, 6_000_000));
    }
}

#[test]
fn a_measurement_ignores_the_position_of_the_cursor() {
    for (run, ended_us) in random_runs(6) {
        let mut history = History::new(run);
        history.play_to(ended_us);
        let mut measurement = Measurement::new(&history, BUCKET_US);
        history.seek(Moment::after(ended_us / 2));
        advance_to_the_head(&mut measurement, &history, 5_000);
        assert_eq!(measurement.series().now_us(), ended_us);
        if history.act(Command::Heal).is_ok() {
            assert!(!measurement.has_arrived(&history), "another branch is watched now");
        }
    }
}
