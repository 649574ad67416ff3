//! Finds the report of a data race in what a program prints.
//!
//! The program goes on after such a report. If it is then stopped from outside, no exit status shows the race.

use super::report::printable;

/// How the first line of a report ends in Go. Another process can have printed half a line before it.
const OF_GO: &str = "WARNING: DATA RACE";
/// What it contains in C, C++ and Rust.
const OF_SANITIZER: &str = "WARNING: ThreadSanitizer: data race";
/// Enough for the top of both stacks.
const LINES_MAX: usize = 12;
/// Only the beginning of a longer line is read, in bytes.
const LINE_MAX: usize = 20_000;

/// The warning, if a report begins in this line.
pub(super) fn warning(line: &str) -> Option<&'static str> {
    if line.ends_with(OF_GO) {
        Some(OF_GO)
    } else if line.contains(OF_SANITIZER) {
        Some(OF_SANITIZER)
    } else {
        None
    }
}

/// Keeps the beginning of the first report.
#[derive(Default)]
pub(super) struct FirstRace {
    /// The line that is not complete yet.
    line: Vec<u8>,
    report: Vec<String>,
    is_complete: bool,
}

impl FirstRace {
    /// Takes the next bytes of the output. They can end anywhere.
    pub(super) fn read(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            if self.is_complete {
                return;
            }
            if byte == b'\n' {
                let line = std::mem::take(&mut self.line);
                self.read_line(String::from_utf8_lossy(&line).trim_end());
            } else if self.line.len() < LINE_MAX {
                self.line.push(byte);
            }
        }
    }

    fn read_line(&mut self, line: &str) {
        if self.report.is_empty() {
            self.report.extend(warning(line).map(str::to_owned));
        } else if line.starts_with("=====") || self.report.len() == LINES_MAX {
            self.is_complete = true;
        } else if !line.is_empty() {
            self.report.push(printable(line));
        }
    }

    /// Empty if there was no race.
    pub(super) fn report(&self) -> &[String] {
        &self.report
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_report_is_found_in_pieces_of_any_size() {
        let output =
            "a word\nhalf a lineWARNING: DATA RACE\nWrite at 0x1\n\n======\nWARNING: DATA RACE\nRead\n";
        for size in [1, 7, 1_000] {
            let mut race = FirstRace::default();
            for piece in output.as_bytes().chunks(size) {
                race.read(piece);
            }
            assert_eq!(race.report(), ["WARNING: DATA RACE", "Write at 0x1"]);
        }
    }

    #[test]
    fn a_command_that_looks_for_the_warning_is_no_report() {
        assert_eq!(warning("go test -race | grep 'WARNING: DATA RACE'"), None);
        assert!(warning("WARNING: ThreadSanitizer: data race (pid=7)").is_some());
    }
}
