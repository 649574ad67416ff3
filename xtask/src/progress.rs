//! Turns the output of a part of the tests into one line: what the part does now, and later how it has ended.

use std::collections::BTreeMap;
use std::io::{self, IsTerminal as _};
use std::time::{Duration, Instant};

/// Begins a line that a part only reports, such as a missing translation.
pub const HINT: &str = "hint: ";

/// Begins a line with the time of a browser test: `took: 2.5 s chromium smoke::the_page_opens`.
pub const TOOK: &str = "took:";

/// How many of a part's slowest tests are listed, and from which time on.
const SLOWEST_MAX: usize = 10;
const SLOW_S: f64 = 1.0;

/// A longer line would wrap in a small terminal, and could not be written again.
const COLUMNS: usize = 79;
/// Without a terminal, a line cannot be written again. It grows by one step in this time.
const STEP: Duration = Duration::from_secs(30);

/// What the output of a part has said so far.
#[derive(Debug, Default)]
pub struct Progress {
    /// The crate that Cargo has begun last, unless tests have begun since then.
    compiling: Option<String>,
    announced_tests: usize,
    /// The tests that have ended. Ignored ones do not count.
    pub tests: usize,
    pub hints: usize,
    /// The seconds of each test. Only cargo-nextest and the browser tests report them.
    times: BTreeMap<String, f64>,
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
            ["PASS" | "LEAK", .., program, test] => {
                self.tests += 1;
                let seconds = line.split(['[', ']']).nth(1).unwrap_or_default();
                self.add_time(program, test, seconds.trim_matches([' ', 's']));
            }
            [TOOK, seconds, "s", browser, test] => self.add_time(browser, test, seconds),
            ["test", .., "...", "ok"] => self.tests += 1,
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

    /// A browser test reports a time for each page that it opens, so the times add up.
    fn add_time(&mut self, program: &str, test: &str, seconds: &str) {
        *self.times.entry(format!("{program} {test}")).or_default() += seconds.parse().unwrap_or(0.0);
    }

    /// The slowest tests with their seconds, the slowest one first.
    pub fn slowest_tests(&self) -> Vec<(&str, f64)> {
        let mut tests: Vec<(&str, f64)> =
            self.times.iter().map(|(name, &seconds)| (&**name, seconds)).collect();
        tests.retain(|&(_, seconds)| seconds >= SLOW_S);
        tests.sort_by(|one, other| other.1.total_cmp(&one.1));
        tests.truncate(SLOWEST_MAX);
        tests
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
        let compiling = "   Compiling serde v1.0.2\n    Checking recraft-sim v0.1.0 (crates/engine/sim)\n";
        assert_eq!(after(compiling), ("compiling recraft-sim".to_owned(), Vec::new()));
        let nextest = "    Starting 30 tests across 4 binaries (2 tests skipped)\n        PASS [   0.004s] ( 1/30) a b::c\n";
        assert_eq!(after(&format!("{compiling}{nextest}")), ("1 of 30 tests".to_owned(), Vec::new()));
        let browser = "[firefox] running 3 tests\n[firefox] test a::b ... ok\n[firefox] test a::c ... ignored, needs Go\n";
        assert_eq!(after(browser), ("1 of 2 tests".to_owned(), Vec::new()));
    }

    #[test]
    fn the_ten_slowest_tests_are_listed() {
        let mut progress = Progress::default();
        for line in [
            "        PASS [   0.004s] ( 1/30) sim a::quick",
            "        PASS [ 104.250s] (12/30) sim::world a::long",
            "took: 1.5 s firefox b::twice",
            "took: 2.0 s firefox b::twice",
            "took: 1.0 s chromium b::twice",
        ] {
            assert!(!progress.read(line), "{line}");
        }
        let expected =
            [("sim::world a::long", 104.25), ("firefox b::twice", 3.5), ("chromium b::twice", 1.0)];
        assert_eq!(progress.slowest_tests(), expected);
        for nth in 0..20 {
            progress.read(&format!("took: 2.0 s chromium c::{nth}"));
        }
        assert_eq!(progress.slowest_tests().len(), 10);
        assert_eq!(progress.slowest_tests()[..2], expected[..2]);
    }

    #[test]
    fn everything_about_a_failure_is_kept() {
        let failure = "test a::b ... FAILED\n        FAIL [   0.004s] ( 1/30) a b::c\nerror[E0308]: mismatched types\n  left: ok\n\
                       Checking the logs has failed\ntest result: FAILED. 3 passed; 1 failed";
        assert_eq!(after(failure), ("running".to_owned(), failure.lines().collect()));
    }
}
