//! Checks whether the browser tests use every control that they find. The tests write notes about both
//! (`crates/tools/e2e/src/controls.rs`), and this module compares them.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use crate::failure::{Failure, OrFail, Outcome};
use crate::progress::HINT;
use crate::project;
use crate::setup::Browser;

/// The start of a line that names a control on a checked page.
pub const MET: &str = "met";
/// The start of a line that names a control that a test has used.
pub const USED: &str = "used";

/// The file with the notes of the tests in a browser.
pub fn notes(browser: Browser) -> PathBuf {
    project::root().join(format!("target/e2e/controls-{}.txt", browser.name()))
}

/// Deletes the notes of an earlier run.
pub fn forget(browser: Browser) {
    // The file may not exist.
    let _ = fs::remove_file(notes(browser));
}

/// Lists the controls that no test has used. Fails if the tests have found no controls at all, because then
/// the notes are broken.
pub fn report_unused(browser: Browser) -> Outcome {
    let notes = fs::read_to_string(notes(browser)).or_fail("the notes on controls cannot be read")?;
    let unused = unused(&notes).map_err(|failure| failure.at(browser))?;
    for control in unused {
        println!("{HINT}no story uses this control in {browser}: {control}");
    }
    Ok(())
}

fn unused(notes: &str) -> Outcome<Vec<&str>> {
    let all = |how: &str| -> BTreeSet<&str> {
        notes.lines().filter_map(|line| line.strip_prefix(how)?.strip_prefix(' ')).collect()
    };
    let met = all(MET);
    if met.is_empty() {
        return Err(Failure::new("the stories met no control"));
    }
    Ok(met.difference(&all(USED)).copied().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_unused_control_is_listed_once() {
        let notes = "met #play\nmet #next\nused #play\nmet #next\nused key Space\nmet key N\n";
        assert_eq!(unused(notes).unwrap(), ["#next", "key N"]);
        assert_eq!(unused("met #play\nused #play\n").unwrap(), [""; 0]);
    }

    #[test]
    fn notes_without_any_visible_control_are_an_error() {
        assert!(unused("used #play\n").is_err());
    }
}
