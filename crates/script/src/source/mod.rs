//! A scenario as it is written, for programs that show or change its text.

mod outline;

pub use outline::{Block, CASES_MAX, Case, Outline, RUNS_MAX, is_empty, no_measure, too_many};
