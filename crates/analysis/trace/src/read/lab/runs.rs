//! The runs of tests in a lab log. Each run starts its own servers, so it is a cluster of its own.

use crate::event::{Cluster, Node, Term};
use crate::read::Records;

/// The beginnings of the lines after a test.
const ENDS: [&str; 5] = ["PASS", "FAIL", "ok ", "--- ", "... Passed"];

/// If the clock of a server goes back by more than this, another run begins.
const BACK_US: u64 = 1_000_000;

/// Servers of the last run can still log for so long.
const KILLED_US: u64 = 10_000_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Runs {
    /// Whether the file names the runs, or shows where they end.
    pub(super) has_borders: bool,
    /// The present run.
    run: Option<Cluster>,
    /// Whether a test has given the present run its name.
    is_named: bool,
    /// The name of the last test.
    test: String,
    /// Whether the next event belongs to a new run.
    is_over: bool,
    /// The time to add to the clock of this run, so that it begins after the run before.
    ahead_us: u64,
    /// The time of the first event in the run.
    begin_us: u64,
    /// The servers that have logged something in this run, each with its last time and its last term.
    known: Vec<(Node, u64, Option<Term>)>,
    /// The highest terms of this run and of the one before.
    highest: Option<Term>,
    highest_before: Option<Term>,
}

fn is_test(line: &str) -> bool {
    line.starts_with("Test ") || line.starts_with("=== RUN")
}

fn is_end(line: &str) -> bool {
    ENDS.iter().any(|end| line.starts_with(end))
}

impl Runs {
    pub(super) fn of(text: &str) -> Self {
        let has_borders = text.lines().map(str::trim).any(|line| is_test(line) || is_end(line));
        Self { has_borders, ..Self::default() }
    }

    /// Handles a line between two runs. Returns `false` for all other lines.
    pub(super) fn border(&mut self, line: &str, out: &mut Records) -> bool {
        if is_test(line) {
            line.trim_start_matches("=== RUN").trim_matches(['.', ' ']).clone_into(&mut self.test);
            let last_us = self.known.iter().map(|(_, time, _)| *time).max().unwrap_or(0);
            let is_young = last_us.saturating_sub(self.begin_us) < BACK_US;
            // The servers start before the test writes its name.
            match self.run {
                Some(run) if !self.is_over && !self.is_named && is_young => {
                    let name = self.free_name(out);
                    out.clusters.rename(run.0 as usize, &name);
                    self.is_named = true;
                }
                _ => self.is_over = true,
            }
            return true;
        }
        if is_end(line) {
            self.is_over |= !self.known.is_empty();
            self.test.clear();
            return true;
        }
        false
    }

    /// Sets the time and the cluster of the next event, and begins a new run if necessary. Returns whether this is
    /// the first event of the server in a run. `None` if it comes from a server of the last run.
    pub(super) fn event(
        &mut self,
        node: Node,
        time_us: Option<u64>,
        term: Option<Term>,
        out: &mut Records,
    ) -> Option<bool> {
        let time = time_us.unwrap_or(0);
        let last = self.known.iter().find(|(known, ..)| *known == node).map_or(0, |(_, last, _)| *last);
        if self.is_over || time.saturating_add(BACK_US) < last || (self.run.is_none() && self.has_borders) {
            self.begin(time, out);
        }
        out.time_us = time_us.map(|time| time.saturating_add(self.ahead_us));
        out.cluster = self.run;
        if self.is_killed(node, time, term) {
            return None;
        }
        self.highest = self.highest.max(term);
        match self.known.iter_mut().find(|(known, ..)| *known == node) {
            Some((_, last, known_term)) => {
                *last = time;
                *known_term = term.or(*known_term);
                Some(false)
            }
            None => {
                self.known.push((node, time, term));
                Some(self.run.is_some())
            }
        }
    }

    /// Whether the line comes from a server of the last run, which goes on until it notices that it was stopped. A
    /// new server does not begin with such a high term.
    fn is_killed(&self, node: Node, time: u64, term: Option<Term>) -> bool {
        const LOW: Term = Term::new(2);
        let (Some(term), Some(before)) = (term, self.highest_before) else { return false };
        let known = self.known.iter().find(|(known, ..)| *known == node).and_then(|(.., term)| *term);
        let next = Term::new(known.unwrap_or_default().term + 1);
        before > LOW && term >= before && term > next && time < self.begin_us.saturating_add(KILLED_US)
    }

    fn begin(&mut self, time: u64, out: &mut Records) {
        const NEAR_END: usize = 1_000;
        let name = self.free_name(out);
        self.run = Some(out.cluster(&name));
        let last = out.list.iter().rev().take(NEAR_END).filter_map(|record| record.time_us).max();
        self.ahead_us = last.filter(|last| *last > time).map_or(0, |last| last - time + BACK_US);
        self.is_over = false;
        self.is_named = !self.test.is_empty();
        self.begin_us = time;
        self.highest_before = self.highest.take();
        self.known.clear();
    }

    /// A name for the next run. The same test can run many times.
    fn free_name(&self, out: &Records) -> String {
        let first = out.clusters.list.len() + 1;
        let numbered = |number: usize| match &*self.test {
            "" => format!("run {number}"),
            test => format!("{test} ({number})"),
        };
        let mut names = std::iter::once(self.test.clone()).chain((first..).map(numbered));
        names.find(|name| !name.is_empty() && out.clusters.find(name).is_none()).unwrap_or_default()
    }
}
