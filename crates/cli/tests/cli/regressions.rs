//! Each scenario in `tests/regressions` shows a bug that has been fixed. All of them must pass.

use std::fs;
use std::path::Path;

use crate::{err, out, recraft};

#[test]
fn all_regression_scenarios_pass() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/regressions");
    let files = fs::read_dir(folder).expect("the folder is there").map(|file| file.expect("a file").path());
    let mut files: Vec<String> = files.map(|file| file.display().to_string()).collect();
    files.sort();
    assert!(!files.is_empty());
    let arguments: Vec<&str> =
        ["run", "--edition", "latest"].into_iter().chain(files.iter().map(String::as_str)).collect();
    let output = recraft(&arguments);
    assert!(output.status.success(), "{}{}", out(&output), err(&output));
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
        let file = format!("{}/tests/regressions/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
        let output = recraft(&["run", "--edition", "2", &file]);
        assert_eq!(output.status.code(), Some(1), "{name}: {}{}", out(&output), err(&output));
        assert!(out(&output).contains("uses edition 2 of the protocol"), "{}", out(&output));
    }
}
