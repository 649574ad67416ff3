//! Followers that start elections although the heartbeats arrive on time.
//!
//! A node restarts its timer between the arrival of a heartbeat and its response. A busy machine only makes the time
//! from this arrival to the next election longer. So a short time proves that the timer was not restarted, or that it
//! had already run out. The second reason is gone if the heartbeats before were on time, too.

use std::collections::BTreeMap;

use recraft_i18n::t;

use crate::event::{Message, MessageKind, Term, What};
use crate::trace::Trace;
use crate::wire::timing::elapsed_us;

use super::{Question, Stall, milliseconds};

/// So many elections make a pattern.
const ELECTIONS: usize = 3;

/// Heartbeats that a node has accepted without a long pause between them.
#[derive(Clone, Copy)]
struct Streak {
    term: Term,
    /// The response to the first one.
    began: usize,
    /// The arrival of the last one, and the response to it.
    received: usize,
    answered: usize,
}

pub(super) fn not_restarted(trace: &Trace) -> Option<Question> {
    let interval_us = heartbeat_interval_us(trace)?;
    let mut streaks: Vec<Option<Streak>> = vec![None; trace.nodes().len()];
    let mut elections = Vec::new();
    for (at, event) in trace.events().iter().enumerate() {
        let streak = &mut streaks[event.node.place()];
        let message = match event.what {
            What::Sent(id) | What::Received(id) => trace.message(id),
            What::Crashed => {
                *streak = None;
                continue;
            }
            _ => continue,
        };
        match (&event.what, &message.kind) {
            (What::Sent(_), MessageKind::AppendResponse) => {
                let Some(mut new) = accepted(trace, message, at) else { continue };
                if let Some(old) = streak
                    && old.term == new.term
                    && elapsed_us(trace, old.received, at) <= 2 * interval_us
                {
                    new.began = old.began;
                }
                *streak = Some(new);
            }
            (What::Sent(_), MessageKind::Vote) => {
                let Some(streak) = streak.take() else { continue };
                let was_steady = elapsed_us(trace, streak.began, at) >= 2 * interval_us;
                let is_early = elapsed_us(trace, streak.received, at) <= interval_us;
                if message.term > Some(streak.term) && was_steady && is_early {
                    elections.push([streak.received, streak.answered, at]);
                }
            }
            // These start an election without a timeout, or long after it.
            (What::Sent(_), MessageKind::PreVote) | (What::Received(_), MessageKind::TimeoutNow) => {
                *streak = None;
            }
            _ => {}
        }
    }
    if elections.len() < ELECTIONS {
        return None;
    }
    let [received, _, asked] = elections[0];
    let what = t!(
        "{node} asked for votes only {time} ms after a heartbeat that it had accepted. {count} elections began like this.",
        node = trace.name(trace.events()[asked].node),
        time = milliseconds(elapsed_us(trace, received, asked)),
        count = elections.len()
    );
    Some(Question { stall: Stall::TimerNotRestarted, what, events: elections[0].to_vec() })
}

/// The streak of this one response, if it accepts an AppendEntries.
fn accepted(trace: &Trace, response: &Message, at: usize) -> Option<Streak> {
    let request = trace.request_of(response)?;
    if request.kind != MessageKind::Append || response.ok != Some(true) {
        return None;
    }
    Some(Streak { term: request.term?, began: at, received: request.received?, answered: at })
}

/// The time between two heartbeats that the program intends. A busy machine makes many of them longer, so this is
/// the lower quartile.
fn heartbeat_interval_us(trace: &Trace) -> Option<u64> {
    let mut latest = BTreeMap::new();
    let mut intervals = Vec::new();
    for message in trace.messages().iter().filter(|message| message.kind == MessageKind::Append) {
        let link = (message.from, message.to, message.term);
        if message.count() > 0 {
            latest.remove(&link);
        } else if let Some(sent) = message.sent
            && let Some(before) = latest.insert(link, sent)
        {
            intervals.push(elapsed_us(trace, before, sent));
        }
    }
    intervals.sort_unstable();
    let interval_us = *intervals.get(intervals.len() / 4)?;
    if (1..u64::MAX / 2).contains(&interval_us) { Some(interval_us) } else { None }
}
