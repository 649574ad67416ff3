//! What the workers of the page do: what takes too long for the page's own thread.
//!
//! A worker runs [searches](recraft_search::search_job). It checks, plays and writes
//! [scenarios](recraft_scenario), and reads the [logs](recraft_trace) of other clusters, and gives [marks](recraft_grading). The browser runs it as a Web Worker.
//!
//! Page and worker send each other bytes, in the [compact code](recraft_sim::codec) of runs. The page sends
//! one [`Request`]. The worker sends [`Answer`]s, of which the last [says so](Answer::is_last). Then the next
//! request may come. A worker that is busy does not read messages: to stop it, the page ends it.
//!
//! Several workers can share a search through random runs, or the runs of an experiment: see [`Team`].
//!
//! This crate does not name the browser, and is tested natively.

mod ask;
mod check;
mod exam;
mod line;
mod log;
mod log_files;
mod log_story;
mod marking;
mod report;
mod serve;
mod team;
mod what_if;

pub use ask::{Answer, Flaw, PlayedScenario, Request};
pub use log::{LogFile, ReadLog, read_log};
pub use log_files::{LineStarts, LogFiles};
pub use log_story::{LogStory, PeriodLine};
pub use marking::{Marked, Marking, Subject};
pub use recraft_grading::exam::Exam;
pub use recraft_grading::tally::{Share, Tally};
pub use recraft_grading::{Gradebook, Piece, Reading};
pub use recraft_scenario::Completion;
pub use serve::{Program, serve, serve_logs, serve_many_runs};
pub use team::Team;
pub use what_if::{Finding, WhatIf};
