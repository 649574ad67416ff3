//! Each scenario in `tests/regressions` shows a bug that has been fixed. All of them must pass.

use std::fs;
use std::path::Path;

use recraft_protocol::edition::Edition;
use recraft_scenario::{parse, play};

use crate::{err, out, recraft};

#[test]
#[ignore = "slow"]
fn all_regression_scenarios_pass() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/regressions");
    let files = fs::read_dir(folder).expect("the folder is there").map(|file| file.expect("a file").path());
    let mut files: Vec<String> = files.map(|file| file.display().to_string()).collect();
    files.sort();
    assert!(!files.is_empty());
    let names_edition =
        |file: &&str| fs::read_to_string(file).expect("it can be read").contains("\nedition ");
    let (named, others): (Vec<&str>, Vec<&str>) = files.iter().map(String::as_str).partition(names_edition);
    for arguments in
        [[&["run"], &named[..]].concat(), [&["run", "--edition", "latest"], &others[..]].concat()]
    {
        let output = recraft(&arguments);
        assert!(output.status.success(), "{}{}", out(&output), err(&output));
    }
}

fn assert_fails_in_edition(name: &str, edition: &str) {
    let file = format!("{}/tests/regressions/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
    let output = recraft(&["run", "--edition", edition, &file]);
    assert_eq!(output.status.code(), Some(1), "{name}: {}{}", out(&output), err(&output));
    assert!(out(&output).contains(&format!("uses edition {edition} of the protocol")), "{}", out(&output));
}

#[test]
fn edition_8_corrects_its_faults_with_each_seed() {
    for name in [
        "a-freed-node-hears-too-early",
        "a-merge-before-the-first-election",
        "a-merge-while-the-other-leader-leaves",
        "a-new-leader-is-asked-too-early",
        "a-pull-waits-for-its-own-node",
        "a-request-for-a-merge-snapshot-comes-early",
        "reads-fill-the-window",
    ] {
        let file = format!("{}/tests/regressions/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
        let text = fs::read_to_string(file).expect("it can be read");
        for seed in 1..=20 {
            let scenario = parse(&text.replacen('\n', &format!("\nseed {seed}\n"), 1)).expect("it is valid");
            assert!(play(&scenario).passed(), "{name}, seed {seed}");
            assert!(!play(&scenario.in_edition(Edition::FLOW_CONTROL)).passed(), "{name}, seed {seed}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn edition_7_corrects_its_faults_with_each_seed() {
    for name in [
        "a-cancelled-merge-blocks-a-recovery",
        "a-flood-after-ten-seconds",
        "a-lost-plan-blocks-a-recovery",
        "a-read-carries-entries",
        "an-old-answer-ends-the-probe",
    ] {
        let file = format!("{}/tests/regressions/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
        let mut scenario = parse(&fs::read_to_string(file).expect("it can be read")).expect("it is valid");
        for seed in 1..=20 {
            scenario.setup.seed = seed;
            assert!(play(&scenario).passed(), "{name}, seed {seed}");
        }
        assert_fails_in_edition(name, "6");
    }
}

#[test]
fn edition_6_corrects_its_faults_with_each_seed() {
    for name in [
        "a-snapshot-for-a-node-that-is-down",
        "a-write-waits-for-lost-entries",
        "answers-count-as-silence",
        "promoted-without-an-answer",
    ] {
        let file = format!("{}/tests/regressions/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
        let mut scenario = parse(&fs::read_to_string(file).expect("it can be read")).expect("it is valid");
        for seed in 1..=20 {
            scenario.setup.seed = seed;
            assert!(play(&scenario).passed(), "{name}, seed {seed}");
            assert!(!play(&scenario.in_edition(Edition::FOLLOWER_STATES)).passed(), "{name}, seed {seed}");
        }
    }
}

#[test]
fn the_faults_that_edition_5_corrects_are_still_in_edition_4() {
    for name in [
        "a-log-without-a-limit",
        "a-notice-ends-the-pull",
        "a-notice-from-a-later-epoch",
        "a-pause-every-five-seconds",
        "a-short-silence-wastes-a-snapshot",
        "an-old-request-replaces-the-kept-one",
        "late-mismatches",
        "late-snapshot-of-an-ancestor",
        "many-late-refusals",
        "members-between-dead-strangers",
        "one-lost-request-and-dead-strangers",
        "the-only-member-is-asked-again",
        "two-late-refusals",
    ] {
        assert_fails_in_edition(name, "4");
    }
}

#[test]
fn the_faults_that_edition_4_corrects_are_still_in_edition_3() {
    for name in [
        "client-in-a-circle",
        "entries-and-answers-overtake-each-other",
        "first-entry-overtakes-the-merge-snapshot",
        "first-entry-overtakes-the-notice",
        "late-answer-of-a-removed-node",
        "new-member-leaves-again",
        "removal-from-before-the-joining",
        "slow-exchange",
        "slow-snapshot-is-given-up",
        "snapshot-arrives-too-late",
        "voters-have-not-split-yet",
        "write-waits-for-the-next-heartbeat",
    ] {
        assert_fails_in_edition(name, "3");
    }
}

#[test]
fn the_faults_that_edition_3_corrects_are_still_in_edition_2() {
    for name in [
        "crash-in-the-exchange",
        "dead-removed-node",
        "freed-machine-waits",
        "late-prepare-and-new-members",
        "lost-answer-to-a-snapshot",
        "pause-between-snapshots",
        "snapshot-that-does-not-end",
        "two-cancelled-merges",
    ] {
        assert_fails_in_edition(name, "2");
    }
}

#[test]
#[ignore = "slow"]
fn the_tasks_of_the_course_work_in_the_latest_edition() {
    for file in crate::scenarios_in("content/tasks").into_iter().chain(crate::scenarios_in("content/lessons"))
    {
        let output = recraft(&["check", file.to_str().expect("a path")]);
        assert!(output.status.success() && !err(&output).contains("edition"), "{}", err(&output));
    }
}

#[test]
fn a_solution_that_needs_an_earlier_edition_is_reported() {
    // Only edition 1 repeats a snapshot so soon.
    let old = "recraft scenario 1\nnodes 3\nn1 starts with log 1(x = 1), committed 1\n\
               n2 starts with log 1(x = 1), committed 1\ncompact n1\nn1 times out\nuntil n1 sends install-snapshot\n\
               task \"Lose it.\"\nallow drop\ngoal n3 has a snapshot\nsolution\n\
               drop install-snapshot\nuntil n3 has a snapshot within 200ms\n";
    let output = recraft(&["check", &crate::file("old-solution", old)]);
    assert!(
        output.status.code() == Some(1) && err(&output).contains("add the line `edition 1`"),
        "{}",
        err(&output)
    );
    let output =
        recraft(&["check", &crate::file("named-solution", &old.replace("nodes 3", "edition 1\nnodes 3"))]);
    assert!(output.status.success() && !err(&output).contains("edition"), "{}", err(&output));
}
