//! A log that has been read, and what it proves.

use crate::rules::{Finding, check};
use crate::trace::Trace;

#[derive(Clone, Debug)]
pub struct Report {
    pub trace: Trace,
    pub findings: Vec<Finding>,
}

impl Report {
    #[must_use]
    pub fn of(trace: Trace) -> Self {
        let findings = check(&trace);
        Self { trace, findings }
    }
}
