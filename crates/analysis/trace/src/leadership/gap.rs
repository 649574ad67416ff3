//! A time without a leader, and how long it took.

use crate::event::{Cluster, Node, Term};
use crate::trace::Trace;

/// A time without a leader, between two events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gap {
    pub cluster: Option<Cluster>,
    /// The first event that shows it. The leader can have failed earlier.
    pub from: usize,
    /// The first event that shows a new leader. `None` if the trace ends before.
    pub until: Option<usize>,
    pub kind: GapKind,
    /// How many elections no node won in this time.
    pub elections: usize,
    /// `None` if the trace has no times.
    pub length: Option<Length>,
    /// What bounds the length, if timers can make these bounds narrower.
    pub failure: Option<Failure>,
    /// The terms of the leaders before and after it.
    pub term_before: Option<Term>,
    pub term_after: Option<Term>,
    /// `None` unless the log shows the leaders before and after it, and the moment from which its length counts.
    pub onset: Option<Onset>,
}

/// How a time without a leader began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Onset {
    pub leader: Node,
    pub kind: OnsetKind,
    /// The first event at which a follower times out, after the leader has stopped logging. `None` without the leader's log.
    pub first_timeout: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnsetKind {
    /// The process of the leader ended.
    Stop,
    /// Nothing arrived from the leader any more. It can have crashed or frozen, or it was cut off.
    Silence,
    /// The leader still ran, but a majority did not respond to it.
    LostMajority,
    /// The leader told another node to take over.
    Transfer,
    /// The leader still ran, and gave up its role.
    StepDown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GapKind {
    /// There was no leader from its beginning to its end.
    Sure,
    /// A node knew no leader. Perhaps it was only cut off from a leader that worked.
    Doubtful,
}

/// How long there was no leader. A leader that crashes or freezes writes no line about it, so often there are only bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Length {
    pub min_us: u64,
    /// `None` if the trace does not contain the beginning or the end of this time.
    pub max_us: Option<u64>,
}

/// The times around the failure of a leader whose moment is not in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The last line that shows that the leader works.
    pub worked_us: Option<u64>,
    /// At most one election timeout earlier, the leader has worked.
    pub first_timeout_us: Option<u64>,
    /// The leader has certainly failed.
    pub shown_us: u64,
    /// If a timeout shows the failure: how long the leader had its role until then. Its silence cannot be longer.
    pub led_us: Option<u64>,
    /// The next leader begins.
    pub until_us: u64,
}

impl Failure {
    /// The time from the failure to the next leader.
    pub(crate) fn length(self, trace: &Trace, timers: Option<Timers>) -> Length {
        let mut earliest_us = self.worked_us;
        let mut silence_us = 0;
        if let Some(timers) = timers {
            if let Some(timeout_us) = self.first_timeout_us {
                let heard_us = timeout_us.saturating_sub(timers.longest_timeout_us).min(self.shown_us);
                earliest_us = earliest_us.max(Some(heard_us));
            }
            if let Some(led_us) = self.led_us {
                silence_us = timers.least_silence_us().min(led_us);
            }
        }
        Length::between(trace, earliest_us, self.shown_us, self.until_us).at_least(silence_us)
    }
}

/// The settings of the nodes, if the log names them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timers {
    pub heartbeat_us: u64,
    /// The bounds of the random election timeout.
    pub shortest_timeout_us: u64,
    pub longest_timeout_us: u64,
}

impl Timers {
    /// When a node times out, the leader has failed at least so long ago. The leader can have worked for one more
    /// heartbeat after its last message, and a timer that counts heartbeats can run out one heartbeat early.
    pub(crate) const fn least_silence_us(self) -> u64 {
        self.shortest_timeout_us.saturating_sub(self.heartbeat_us.saturating_mul(2))
    }
}

impl Length {
    pub(crate) const fn exactly(us: u64) -> Self {
        Self { min_us: us, max_us: Some(us) }
    }

    /// The length from a moment between `earliest_us` and `latest_us` to `until_us`.
    pub(crate) fn between(trace: &Trace, earliest_us: Option<u64>, latest_us: u64, until_us: u64) -> Self {
        const SECOND_US: u64 = 1_000_000;
        // If a line has only whole seconds, its event can be almost a second later.
        let last_moment = |us: u64| {
            let is_rounded = trace.has_whole_seconds && us.is_multiple_of(SECOND_US);
            if is_rounded { us.saturating_add(SECOND_US) } else { us }
        };
        let min_us = until_us.saturating_sub(last_moment(latest_us));
        let max_us = earliest_us.map(|earliest_us| last_moment(until_us).saturating_sub(earliest_us));
        Self { min_us, max_us: max_us.map(|max_us| max_us.max(min_us)) }
    }

    /// Makes the lower bound longer, but not longer than the upper one.
    pub(crate) fn at_least(self, more_us: u64) -> Self {
        let min_us = self.min_us.saturating_add(more_us);
        Self { min_us: self.max_us.map_or(min_us, |max_us| min_us.min(max_us)), ..self }
    }
}

impl Gap {
    /// A gap whose length is the time between its events.
    pub(crate) fn new(trace: &Trace, from: usize, until: Option<usize>, kind: GapKind) -> Self {
        let end_us = match until {
            Some(until) => trace.time_us(until),
            None => trace.events().iter().rev().find_map(|last| last.time_us),
        };
        let length = trace.time_us(from).zip(end_us).map(|(from_us, end_us)| match until {
            Some(_) => Length::exactly(end_us.saturating_sub(from_us)),
            None => Length { min_us: end_us.saturating_sub(from_us), max_us: None },
        });
        Self {
            cluster: None,
            from,
            until,
            kind,
            elections: 0,
            length,
            failure: None,
            term_before: None,
            term_after: None,
            onset: None,
        }
    }

    /// Whether clients can notice it.
    #[must_use]
    pub fn is_long(&self) -> bool {
        const LONG_US: u64 = 100_000;
        let is_long = |length: Length| length.max_us.unwrap_or(length.min_us) >= LONG_US;
        self.until.is_none() || self.length.is_none_or(is_long)
    }

    /// Whether the log ends while the last leader perhaps still works.
    #[must_use]
    pub fn is_open_doubt(&self) -> bool {
        self.until.is_none() && self.kind == GapKind::Doubtful
    }

    /// Whether an election for this term cannot have failed in this time, because the term has a leader or is over.
    pub(crate) fn is_decided(&self, term: Option<Term>) -> bool {
        term.is_some() && (term <= self.term_before || term == self.term_after)
    }
}
