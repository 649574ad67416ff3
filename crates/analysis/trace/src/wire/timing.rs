//! The times between the events of a trace. No verdict rests on them, only questions and explanations.

use crate::event::{MessageKind, Node, What};
use crate::trace::Trace;

/// The shortest election timeout that the Raft paper recommends.
const TIMEOUT_US: u64 = 150_000;

/// The time from one event to a later one. It is 0 in a trace without times.
pub(crate) fn elapsed_us(trace: &Trace, from: usize, until: usize) -> u64 {
    let time = |event: usize| trace.events()[event].time_us;
    time(from).zip(time(until)).map_or(0, |(from, until)| until.saturating_sub(from))
}

/// The time from an event to the end of the trace.
pub(crate) fn age_us(trace: &Trace, event: usize) -> u64 {
    elapsed_us(trace, event, trace.events().len() - 1)
}

/// Whether the heartbeats of a leader still reached a node at the end of these events.
pub(crate) fn still_hears(trace: &Trace, node: Node, leader: Node, events: std::ops::Range<usize>) -> bool {
    let now = events.end;
    let mut arrivals = Vec::new();
    let mut missing = 0;
    for at in events.rev() {
        let Some(message) = trace.message_at(at) else { continue };
        let is_from_leader = message.from == Some(leader) && message.to == Some(node);
        if !is_from_leader || !matches!(message.kind, MessageKind::Append | MessageKind::Snapshot) {
            continue;
        }
        match trace.events()[at].what {
            What::Received(_) => arrivals.push(at),
            What::Sent(_) if arrivals.is_empty() => missing += 1,
            _ => {}
        }
        if arrivals.len() == 2 {
            break;
        }
    }
    let Some(&last) = arrivals.first() else { return false };
    let interval_us = arrivals.get(1).map_or(0, |&before| elapsed_us(trace, before, last));
    let is_overdue = elapsed_us(trace, last, now) >= TIMEOUT_US.max(interval_us.saturating_mul(2));
    // One message can still be on its way.
    missing < 2 && !is_overdue
}
