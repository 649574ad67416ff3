//! The cause that an engineer looks for: who was missing, so that there was no majority.

use std::collections::BTreeSet;

use recraft_i18n::punctuation::{two_sentences, with_full_stop};
use recraft_i18n::{t, tn};

use crate::event::{Event, Ground, Node, What};
use crate::leadership::{Gap, Length};
use crate::timeline::{Span, Status, Timeline, WithoutMajority};
use crate::trace::Trace;
use crate::words::leaders::length;
use crate::words::members::with_and;

/// Why this gap lasted, if too many members were missing in it.
pub(super) fn in_gap(trace: &Trace, gap: &Gap) -> Option<String> {
    let timeline = timeline_of(trace, gap)?;
    let until_us = gap.until.map_or(Some(timeline.span.until_us), |until| trace.time_us(until))?;
    let span = Span::new(trace.time_us(gap.from)?, until_us);
    let times = &timeline.without_majority;
    let later = &times[times.partition_point(|time| time.span.until_us <= span.from_us)..];
    let during = later.iter().take_while(|time| time.span.from_us < span.until_us);
    match during.max_by_key(|time| time.span.within(span).length_us()) {
        Some(time) => Some(cause(trace, timeline, time)),
        None => many_down(trace, timeline, span).or_else(|| restarts(trace, timeline, gap)),
    }
}

pub(super) fn timeline_of<'a>(trace: &'a Trace, gap: &Gap) -> Option<&'a Timeline> {
    trace.timelines.iter().find(|timeline| trace.clusters().len() <= 1 || timeline.cluster == gap.cluster)
}

/// Names the members if several were down in the middle of a gap. Without known voters, the lab can say no more.
fn many_down(trace: &Trace, timeline: &Timeline, gap: Span) -> Option<String> {
    let middle_us = gap.from_us.midpoint(gap.until_us);
    let down = timeline.bars.iter().filter(|bar| bar.status_at(middle_us) == Status::Down);
    let down: Vec<Node> = down.map(|bar| bar.node).collect();
    if down.len() < 2 || down.len() * 2 < timeline.bars.len() {
        return None;
    }
    Some(with_full_stop(&tn!(
        down.len(),
        "{nodes} was down",
        "{nodes} were down",
        nodes = with_and(trace, &down)
    )))
}

/// If all members stop at once, none of them can log this. Only their starts show it.
fn restarts(trace: &Trace, timeline: &Timeline, gap: &Gap) -> Option<String> {
    gap.onset?;
    let mut started = BTreeSet::new();
    let until = gap.until?;
    let earliest_us = trace.time_us(until)?.saturating_sub(gap.length?.max_us?);
    for (at, event) in trace.events()[..until].iter().enumerate().rev() {
        if event.time_us.is_some_and(|us| us <= earliest_us) {
            break;
        }
        let is_member = timeline.bars.iter().any(|bar| bar.node == event.node);
        let is_start = event.what == What::Restarted && event.ground(event.node) == Ground::Own;
        if is_member && is_start && has_run_before(trace, event.node, at) {
            started.insert(event.node);
        }
    }
    if started.len() < 2 || started.len() * 2 < timeline.bars.len() {
        return None;
    }
    Some(t!("{nodes} had stopped, and started again.", nodes = with_and(trace, &Vec::from_iter(started))))
}

/// The first start in a log does not show that the node had stopped.
fn has_run_before(trace: &Trace, node: Node, at: usize) -> bool {
    let shows_life = |event: &Event| {
        event.node == node && event.what != What::Restarted && event.ground(node) == Ground::Own
    };
    trace.events()[..at].iter().any(shows_life)
}

/// The time without a majority that has not ended, or else the longest one. `when` names the moment of an event.
pub(super) fn main_time(trace: &Trace, when: &dyn Fn(usize) -> String) -> Option<String> {
    let [timeline] = &trace.timelines[..] else { return None };
    let times = &timeline.without_majority;
    let chosen = times
        .iter()
        .max_by_key(|time| (time.span.until_us == timeline.span.until_us, time.span.length_us()))?;
    let is_before = |at: usize| trace.time_us(at).is_none_or(|us| us < chosen.span.from_us);
    let first = (0..trace.events().len()).find(|at| !is_before(*at))?;
    let time = length(Length { min_us: chosen.span.length_us(), max_us: None })?;
    let lasted = if chosen.span.until_us == timeline.span.until_us {
        t!("This lasts from {moment} until the end of the log.", moment = when(first))
    } else {
        t!("This lasted {time}, and the log shows it first at {moment}.", time, moment = when(first))
    };
    let said = two_sentences(cause(trace, timeline, chosen), lasted);
    if times.len() == 1 {
        return Some(said);
    }
    Some(two_sentences(said, t!("In all, there was no majority {count} times.", count = times.len())))
}

fn cause(trace: &Trace, timeline: &Timeline, time: &WithoutMajority) -> String {
    let missing = missing(trace, time);
    // The bars alone would show a majority.
    if (time.down.len() + time.silent.len()) * 2 < timeline.bars.len() {
        let voters = t!(
            "Only {voters} of the {members} members had a vote.",
            voters = time.voters,
            members = timeline.bars.len()
        );
        return two_sentences(missing, voters);
    }
    missing
}

fn missing(trace: &Trace, time: &WithoutMajority) -> String {
    let (down, silent) = (with_and(trace, &time.down), with_and(trace, &time.silent));
    match (time.down.len(), time.silent.len()) {
        (count, 0) => tn!(
            count,
            "{down} was down, so there was no majority.",
            "{down} were down, so there was no majority.",
            down
        ),
        (0, count) => tn!(
            count,
            "{silent} was silent, so there was no majority.",
            "{silent} were silent, so there was no majority.",
            silent
        ),
        (down_count, silent_count) => t!(
            "{down} and {silent}, so there was no majority.",
            down = tn!(down_count, "{nodes} was down", "{nodes} were down", nodes = down),
            silent = tn!(silent_count, "{nodes} was silent", "{nodes} were silent", nodes = silent)
        ),
    }
}
