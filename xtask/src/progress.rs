//! Turns the output of a part of the tests into one line: what the part does now, and later how it has ended.

use std::io::{self, IsTerminal as _};
use std::time::{Duration, Instant};

/// Begins a line that a part only reports, such as a missing translation.
pub const HINT: &str = "hint: ";

/// A longer line would wrap in a small terminal, and could not be written again.
const COLUMNS: usize = 79;
/// Without a terminal, a line cannot be written again. It grows by one step in this time.
const STEP: Duration = Duration::from_secs(30);

/// What the output of a part has said so far.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The crate that Cargo has begun last, unless tests have begun since then.
    compiling: Option<String>,
    announced_tests: usize,
    /// The tests that have ended. Ignored ones do not count.
    pub tests: usize,
    pub hints: usize,
}

impl Progress {
    /// Takes in a line from Cargo, cargo-nextest or a test program. Returns whether it can help to explain a failure.
    pub fn read(&mut self, line: &str) -> bool {
        let words: Vec<&str> = line.split_whitespace().collect();
        // The lines of browser tests begin with their browser.
        let words = match &words[..] {
            [browser, rest @ ..] if browser.starts_with('[') && browser.ends_with(']') => rest,
            all => all,
        };
        match words {
            ["Compiling" | "Checking", name, version, ..] if version.starts_with('v') => {
                self.compiling = Some((*name).to_owned());
            }
            ["Starting" | "running", count, "test" | "tests", ..] => {
                self.compiling = None;
                self.announced_tests += count.parse().unwrap_or(0);
            }
            ["PASS" | "LEAK", ..] | ["test", .., "...", "ok"] => self.tests += 1,
            ["test", _, "...", "ignored" | "ignored,", ..] => {
                self.announced_tests = self.announced_tests.saturating_sub(1);
            }
            ["test", "result:", "ok.", ..]
            | ["all", "doctests", "ran", ..]
            | ["Downloaded" | "Finished" | "Executable" | "Doc-tests", ..] => {}
            _ => {
                self.hints += usize::from(line.starts_with(HINT));
                return true;
            }
        }
        false
    }

    fn doing(&self) -> String {
        match &self.compiling {
            Some(name) => format!("compiling {name}"),
            None if self.announced_tests > 0 => format!("{} of {} tests", self.tests, self.announced_tests),
            None => "running".to_owned(),
        }
    }
}

/// The line of one part.
pub struct Line {
    part: String,
    is_terminal: bool,
    begin: Instant,
    last_step: Instant,
}

impl Line {
    pub fn begin(part: String) -> Self {
        eprint!("{part:<12}");
        Self {
            part,
            is_terminal: io::stderr().is_terminal(),
            begin: Instant::now(),
            last_step: Instant::now(),
        }
    }

    pub fn show(&mut self, progress: &Progress) {
        if self.is_terminal {
            let line = self.with(&progress.doing());
            eprint!("\r{line:<COLUMNS$.COLUMNS$}");
        } else if self.last_step.elapsed() >= STEP {
            self.last_step = Instant::now();
            eprint!("{} … ", progress.doing());
        }
    }

    pub fn end(self, result: &str) {
        if self.is_terminal {
            eprintln!("\r{:<COLUMNS$}", self.with(result));
        } else {
            eprintln!("{result} ({} s)", self.begin.elapsed().as_secs());
        }
    }

    fn with(&self, text: &str) -> String {
        format!("{:<12}{:>4} s  {text}", self.part, self.begin.elapsed().as_secs())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What the line says after this output, and the lines that a failure would print.
    fn after(output: &str) -> (String, Vec<&str>) {
        let mut progress = Progress::default();
        let kept = output.lines().filter(|line| progress.read(line)).collect();
        (progress.doing(), kept)
    }

    #[test]
    fn the_line_follows_cargo_and_both_test_runners() {
        let compiling = "   Compiling serde v1.0.2\n    Checking recraft-sim v0.1.0 (crates/sim)\n";
        assert_eq!(after(compiling), ("compiling recraft-sim".to_owned(), Vec::new()));
        let nextest = "    Starting 30 tests across 4 binaries (2 tests skipped)\n        PASS [   0.004s] ( 1/30) a b::c\n";
        assert_eq!(after(&format!("{compiling}{nextest}")), ("1 of 30 tests".to_owned(), Vec::new()));
        let browser = "[firefox] running 3 tests\n[firefox] test a::b ... ok\n[firefox] test a::c ... ignored, needs Go\n";
        assert_eq!(after(browser), ("1 of 2 tests".to_owned(), Vec::new()));
    }

    #[test]
    fn everything_about_a_failure_is_kept() {
        let failure = "test a::b ... FAILED\n        FAIL [   0.004s] ( 1/30) a b::c\nerror[E0308]: mismatched types\n  left: ok\n\
                       Checking the logs has failed\ntest result: FAILED. 3 passed; 1 failed";
        assert_eq!(after(failure), ("running".to_owned(), failure.lines().collect()));
    }
}
