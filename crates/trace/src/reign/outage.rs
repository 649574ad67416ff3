//! When the time without a leader began.
//!
//! A leader that steps down says so. A process that is killed says nothing, but its machine closes the connections. A
//! leader that freezes or is cut off leaves no such line. Then it has failed after its last sign, and before the next
//! leader missed it.

use super::{Doubt, End, EndKind, IN_FLIGHT_US, Reign, Successor};
use crate::event::Node;
use crate::gap::{Gap, GapKind, Length};
use crate::read::Format;
use crate::trace::Trace;

/// A time without a leader, and the first event that can belong to it.
pub(crate) struct Outage {
    pub(crate) gap: Gap,
    pub(crate) first_event: usize,
}

impl Outage {
    fn since(trace: &Trace, from: usize, next: Successor) -> Self {
        let mut gap = Gap::new(trace, from, Some(next.event), GapKind::Sure);
        if let (Some(from_us), Some(until_us)) = (trace.time_us(from), trace.time_us(next.event)) {
            gap.length = Some(Length::between(trace, Some(from_us), from_us, until_us));
        }
        Self { gap, first_event: from }
    }
}

impl Reign {
    /// The time without a leader from this leader to the end of the trace.
    pub(crate) fn last_gap(&self, trace: &Trace) -> Option<Gap> {
        if let Some(end) = self.end {
            return Some(Gap::new(trace, end.event, None, GapKind::Sure));
        }
        // In a test, a later term alone is usual.
        let counts = |doubt: &&Doubt| {
            !self.cut_off.contains(&doubt.node) && (!doubt.is_only_term || trace.format == Format::Production)
        };
        let doubt = self.doubts.iter().find(counts)?;
        Some(Gap::new(trace, doubt.event, None, GapKind::Doubtful))
    }

    /// The time without a leader from this leader to the next one.
    pub(crate) fn outage(&self, trace: &Trace, next: Successor) -> Option<Outage> {
        let witness = trace.events()[next.event].node;
        if trace.format == Format::Production && witness != next.node {
            return self.outage_for(trace, witness, next);
        }
        if let Some(event) = self.transfer_to(trace, next).or_else(|| self.killed(next.node)) {
            return Some(Outage::since(trace, self.ended_at().map_or(event, |end| end.min(event)), next));
        }
        let doubts = self.doubts_in_silence(trace, next);
        let first = doubts.first().map(|doubt| doubt.event);
        let of_winner = doubts.iter().find(|doubt| doubt.node == next.node).map(|doubt| doubt.event);
        let is_restarted = self.end.is_some_and(|end| end.kind == EndKind::Restarted);
        if trace.format != Format::Production && !is_restarted {
            // These logs come from tests, which show their faults or take only moments.
            return Some(Outage::since(trace, self.ended_at().or(of_winner).or(first)?, next));
        }
        let failure = match self.end {
            Some(End { event, kind: EndKind::SteppedDown | EndKind::Crashed }) => {
                let had_timed_out = self.has_lost_majority && trace.timers.is_some();
                if first.is_none_or(|first| first >= event) && !had_timed_out {
                    return Some(Outage::since(trace, event, next));
                }
                Failure {
                    shown: event,
                    is_timeout: had_timed_out,
                    first_timeout: first.filter(|first| *first < event),
                }
            }
            Some(End { event, .. }) => {
                let doubt = of_winner.or(first).filter(|doubt| *doubt < event);
                Failure { shown: doubt.unwrap_or(event), is_timeout: doubt.is_some(), first_timeout: first }
            }
            None => Failure {
                shown: of_winner.unwrap_or(next.event),
                is_timeout: of_winner.is_some(),
                first_timeout: first,
            },
        };
        self.bounded(trace, failure, next)
    }

    /// Only a follower names the next leader, which can have begun long before.
    fn outage_for(&self, trace: &Trace, witness: Node, next: Successor) -> Option<Outage> {
        let of_witness = self.doubts.iter().find(|doubt| doubt.node == witness && doubt.event < next.event);
        let from = self.ended_at().into_iter().chain(of_witness.map(|doubt| doubt.event)).min()?;
        if from == next.event {
            return None;
        }
        Some(Outage { gap: Gap::new(trace, from, Some(next.event), GapKind::Doubtful), first_event: from })
    }

    /// The event that shows that the process of the leader has ended: its connections close, and it logs nothing more. If
    /// only the network had failed, the leader would complain, too.
    fn killed(&self, winner: Node) -> Option<usize> {
        let last_line = self.lines.last().copied();
        let is_proof = |(node, event): &(&Node, &usize)| {
            if self.is_own { Some(**event) > last_line } else { **node == winner }
        };
        let closed = self.closed.iter().filter(is_proof).map(|(_, event)| *event).min()?;
        // A leader that was missed earlier had frozen before it was killed.
        let was_missed =
            self.doubts.iter().any(|doubt| Some(doubt.event) > last_line && doubt.event < closed);
        if was_missed { None } else { Some(closed) }
    }

    /// The doubts that the leader has not outlived. Its last moment does not count, because a frozen leader that wakes up
    /// logs some lines before it learns of a later term.
    fn doubts_in_silence(&self, trace: &Trace, next: Successor) -> Vec<Doubt> {
        let end = self.ended_at().unwrap_or(next.event);
        let is_long_before =
            |line: &&usize| trace.time_between(**line, end).is_some_and(|us| us > IN_FLIGHT_US);
        let last_line = self.lines.iter().rev().find(is_long_before).copied();
        let (outlived, later) =
            self.doubts.split_at(self.doubts.partition_point(|doubt| Some(doubt.event) < last_line));
        let mut later = later.to_vec();
        if self.end.is_some_and(|end| end.kind == EndKind::SteppedDown) {
            // A node that was cut off has asked all the time. Perhaps it is the reason why the leader has stepped down.
            let mut cut_off = self.cut_off.clone();
            cut_off.extend(outlived.iter().map(|doubt| doubt.node));
            later.retain(|doubt| !cut_off.contains(&doubt.node));
        }
        later
    }

    fn bounded(&self, trace: &Trace, failure: Failure, next: Successor) -> Option<Outage> {
        let first_event = failure.first_timeout.map_or(failure.shown, |first| first.min(failure.shown));
        let mut gap = Gap::new(trace, failure.shown, Some(next.event), GapKind::Sure);
        let (Some(shown_us), Some(until_us)) = (trace.time_us(failure.shown), trace.time_us(next.event))
        else {
            return if failure.shown < next.event { Some(Outage { gap, first_event }) } else { None };
        };
        let last_sign = self.signs.iter().rev().find(|sign| **sign < first_event);
        let mut earliest_us = last_sign.and_then(|sign| trace.time_us(*sign));
        let mut silence_us = 0;
        if let Some(timers) = trace.timers {
            let timeout = failure.first_timeout.or(failure.is_timeout.then_some(failure.shown));
            if let Some(timeout_us) = timeout.and_then(|timeout| trace.time_us(timeout)) {
                let heard_us = timeout_us.saturating_sub(timers.longest_timeout_us).min(shown_us);
                earliest_us = earliest_us.max(Some(heard_us));
            }
            if failure.is_timeout {
                let led_us = trace.time_between(self.began, failure.shown).unwrap_or(0);
                silence_us = timers.least_silence_us().min(led_us);
            }
        }
        gap.length = Some(Length::between(trace, earliest_us, shown_us, until_us).at_least(silence_us));
        Some(Outage { gap, first_event })
    }
}

/// The failure of a leader whose moment is not in the log.
#[derive(Clone, Copy)]
struct Failure {
    /// The event at which the leader has certainly failed.
    shown: usize,
    /// Whether an election timeout has passed without a message before this event.
    is_timeout: bool,
    /// The first event at which a node misses the leader. At most one election timeout earlier, it has heard from it.
    first_timeout: Option<usize>,
}
