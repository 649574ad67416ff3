//! Limits for what the nodes write. The recorder keeps every message, so a flood would fill the memory.

use std::time::Duration;

use super::process::LINE_MAX;
use super::trouble::Trouble;

/// More than this in one second is a flood.
const LINES_MAX: usize = 5_000;
const BYTES_MAX: usize = 30_000_000;
/// The same for one situation, or for each minute of random faults.
const ALL_LINES_MAX: usize = 100_000;
/// The same for responses for which no client waits.
const UNASKED_MAX: usize = 1_000;

/// What all nodes together have written.
#[derive(Default)]
pub(super) struct Load {
    all_lines: usize,
    responses: usize,
    /// The present second since the start, and what was written in it.
    second: usize,
    lines: usize,
    bytes: usize,
}

impl Load {
    pub(super) fn count_line(&mut self, line: &[u8], now: Duration) -> Result<(), Trouble> {
        let second = now.as_secs() as usize;
        if self.second != second {
            self.second = second;
            self.lines = 0;
            self.bytes = 0;
        }
        self.all_lines += 1;
        self.lines += 1;
        self.bytes += line.len();
        if line.len() >= LINE_MAX {
            return Err(Trouble::LongLine);
        }
        let minutes = 1 + second / 60;
        if self.lines > LINES_MAX || self.bytes > BYTES_MAX || self.all_lines > ALL_LINES_MAX * minutes {
            return Err(Trouble::TooManyMessages);
        }
        Ok(())
    }

    /// Counts a message to a client. The requests so far explain up to `expected` of them.
    pub(super) fn count_response(&mut self, expected: usize) -> Result<(), Trouble> {
        self.responses += 1;
        if self.responses > UNASKED_MAX + expected {
            return Err(Trouble::TooManyResponses);
        }
        Ok(())
    }
}
