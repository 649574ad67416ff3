//! Compares the verdicts with searches that try every step of Raft, and share no code with them.

mod complete;
mod histories;
mod safety;

use recraft_log_solver::Log;

/// `1 1 / 1 / empty`
fn logs(text: &str) -> Vec<Log> {
    text.split('/').map(|row| row.split_whitespace().filter_map(|word| word.parse().ok()).collect()).collect()
}
