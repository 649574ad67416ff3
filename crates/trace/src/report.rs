//! A log that has been read, and what it proves.

use crate::elections::{Election, elections};
use crate::gap::Gap;
use crate::rules::{Finding, check};
use crate::trace::Trace;

#[derive(Clone, Debug)]
pub struct Report {
    pub trace: Trace,
    pub findings: Vec<Finding>,
    pub elections: Vec<Election>,
    /// The times without a leader.
    pub gaps: Vec<Gap>,
}

impl Report {
    #[must_use]
    pub fn of(trace: Trace) -> Self {
        let findings = check(&trace);
        let (elections, gaps) = elections(&trace);
        Self { trace, findings, elections, gaps }
    }
}
