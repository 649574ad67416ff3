//! Tests that a follower measures a branch without the cursor.

use recraft_history::measure::{Meter, Series};
use recraft_history::{Follower, History, Moment};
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

fn follow_to_the_head(follower: &mut Follower, history: &History, slice: u64) {
    while !follower.follow(history, slice) {}
    assert!(follower.has_arrived(history));
}

#[test]
fn a_follower_measures_its_branch_in_slices_of_any_size() {
    let mut history = History::new(scenario());
    history.play_to(3_000_000);
    for slice in [1, 700, u64::MAX] {
        let mut follower = Follower::new(&history, BUCKET_US);
        assert!(!follower.has_arrived(&history));
        follow_to_the_head(&mut follower, &history, slice);
        assert_eq!(*follower.series(), expected_series(&history), "{slice}");
        assert_eq!(follower.world().events().count(), 0, "it keeps no record");
        let mut later = history.clone();
        later.act(Command::Load { clients: 9, pause_us: 5_000 }).unwrap();
        later.play_to(6_000_000);
        assert!(!follower.has_arrived(&later));
        follow_to_the_head(&mut follower, &later, slice);
        assert_eq!(follower.world().full_hash(), later.world().full_hash(), "{slice}");
        assert_eq!(follower.series().between(0, 6_000_000), expected_series(&later).between(0, 6_000_000));
    }
}

#[test]
fn a_follower_ignores_the_position_of_the_cursor() {
    for (run, ended_us) in random_runs(6) {
        let mut history = History::new(run);
        history.play_to(ended_us);
        let mut follower = Follower::new(&history, BUCKET_US);
        history.seek(Moment::after(ended_us / 2));
        follow_to_the_head(&mut follower, &history, 5_000);
        assert_eq!(follower.series().now_us(), ended_us);
        if history.act(Command::Heal).is_ok() {
            assert!(!follower.has_arrived(&history), "another branch is watched now");
        }
    }
}
