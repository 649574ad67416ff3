//! Turns the recorded calls and the output of the tests into one result for each test.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

use recraft_trace::wire::Recorder;

use crate::student_raft::report::{Ending, Report, Run, progress};

use super::output::Clues;
use super::records::Records;
use super::{Finished, advice, replay};

/// Returns how many groups of servers have made calls.
pub(super) fn judge(scratch: &Path, finished: &Finished, report: &mut Report<'_>) -> io::Result<usize> {
    let mut files: Vec<PathBuf> =
        fs::read_dir(scratch)?.filter_map(|entry| Some(entry.ok()?.path())).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "tap"));
    files.sort();
    let mut count = 0;
    let mut seen = BTreeSet::new();
    for file in &files {
        progress("Reading the calls");
        let mut records = Records::open(file)?;
        let networks = records.networks()?;
        for (number, network) in networks.iter().enumerate() {
            let test = network.test.clone().unwrap_or_else(|| format!("network-{}", number + 1));
            let place = Place {
                is_last: number + 1 == networks.len() && Some(file) == files.last(),
                is_repeated: networks.iter().filter(|other| other.test == network.test).count() > 1,
            };
            let groups = replay::groups(network);
            if groups.is_empty() {
                add_without_calls(&test, finished.ending(&test, place, 0), report);
            }
            for group in &groups {
                let name = if groups.len() > 1 {
                    format!("{test} {}", group.name.trim_end_matches('-'))
                } else {
                    test.clone()
                };
                progress(&format!("Judging {name}"));
                let mut recorder = group.recorder(network);
                let ending = if group.knows_callers(network) {
                    let calls = replay::replay(network, group, &mut records, &mut recorder)?;
                    finished.ending(&test, place, calls)
                } else {
                    Ending::NotTested("this tester does not show which server makes a call".into())
                };
                report.add(&Run { title: name.clone(), name, ending }, &mut recorder);
                count += 1;
            }
            seen.insert(test);
        }
    }
    for test in finished.output.failed.keys().filter(|test| !seen.contains(*test)) {
        add_without_calls(test, finished.ending(test, Place::default(), 0), report);
    }
    if seen.is_empty() && finished.output.aborted.is_some() {
        let place = Place { is_last: true, is_repeated: false };
        add_without_calls("go test", finished.ending("", place, 0), report);
    }
    Ok(count)
}

/// A test that passes without calls is not about Raft, and is left out.
fn add_without_calls(test: &str, ending: Ending, report: &mut Report<'_>) {
    if !matches!(ending, Ending::Played(_)) {
        let run = Run { name: test.to_owned(), title: test.to_owned(), ending };
        report.add(&run, &mut Recorder::new(Vec::new()));
    }
}

/// The place of a test among the others.
#[derive(Clone, Copy, Default)]
struct Place {
    is_last: bool,
    is_repeated: bool,
}

impl Finished {
    fn ending(&self, test: &str, place: Place, calls: usize) -> Ending {
        let held = format!("no rule was broken in {calls} {}", if calls == 1 { "call" } else { "calls" });
        let (what, clues): (&str, &Clues) = match (self.output.failed.get(test), &self.output.aborted) {
            (Some(clues), _) if place.is_repeated => ("one of the runs of this test failed", clues),
            (Some(clues), _) => ("the test failed", clues),
            _ if place.is_last && self.status.is_none() => return Ending::NotTested("you stopped it".into()),
            (None, Some(clues)) if place.is_last => ("the tests ended here with an error", clues),
            _ => return Ending::Played(held),
        };
        let text = if calls == 0 {
            format!("{what}, before a Raft server called another one")
        } else {
            format!("{what}, but {held}")
        };
        Ending::Failed(advice::failure(test, text, clues, self.output.lower_case_field.as_deref()))
    }
}
