//! Sorts the events of several machines.
//!
//! The time in a node's own line is the best fact about when something happened there. It is corrected only if it
//! cannot be true, because the node has received a message before this message was sent. Most logs do not number
//! their messages, and a node can send equal ones. So only a message that exists once can prove this.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use crate::event::{Message, MessageKind};
use crate::read::{Format, Found, Notice, Record, Records};

/// A larger step back in time means that the clock was set, or that another part of the file begins.
const JITTER_US: u64 = 1_000_000;

/// A program can write its line so much later than it has sent the message.
const WRITING_US: u64 = 100_000;

/// The places of the event that sent a message, and of an event that received it.
#[derive(Clone, Copy, Debug)]
struct Delivery {
    sent: usize,
    received: usize,
}

/// Sorts the events if necessary. The events of each node stay sorted by their times, and afterwards no time is earlier
/// than the one before it. If the times are exact, the result does not depend on the order of the lines or files.
pub(super) fn order(out: &mut Records, format: Format, is_exact: bool) {
    let slack_us = match format {
        Format::Production if !out.has_whole_seconds => WRITING_US,
        _ => JITTER_US + WRITING_US,
    };
    let messages = out.messages.list.len();
    let certain =
        if format.is_ordered() { in_turn(&out.list, messages, None) } else { votes(&out.list, messages) };
    if certain.iter().any(|delivery| lateness(&out.list, *delivery) > slack_us) {
        out.notice(Notice::ClocksDiffer);
        correct_clocks(&mut out.list, &certain, out.nodes.list.len());
    }
    let mut causes = vec![None; out.list.len()];
    for delivery in in_turn(&out.list, messages, Some(slack_us)).into_iter().chain(certain) {
        causes[delivery.received] = Some(delivery.sent);
    }
    if !is_in_order(&out.list, &causes, if is_exact { 0 } else { JITTER_US }) {
        sort(&mut out.list, &causes, out.nodes.list.len());
    }
    let mut latest_us = 0;
    for time_us in out.list.iter_mut().filter_map(|record| record.time_us.as_mut()) {
        latest_us = latest_us.max(*time_us);
        *time_us = latest_us;
    }
}

/// By how much the line of the sender is later than the line of the receiver.
fn lateness(records: &[Record], delivery: Delivery) -> u64 {
    let (sender, receiver) = (&records[delivery.sent], &records[delivery.received]);
    match (sender.time_us, receiver.time_us) {
        (Some(sent_us), Some(received_us)) if sender.node != receiver.node => {
            sent_us.saturating_sub(received_us)
        }
        _ => 0,
    }
}

/// Equal messages arrive in the order in which they were sent. If the next one was sent more than `slack_us` too
/// late, the receiver has got another one, whose line is missing.
fn in_turn(records: &[Record], messages: usize, slack_us: Option<u64>) -> Vec<Delivery> {
    let mut waiting: Vec<VecDeque<usize>> = vec![VecDeque::new(); messages];
    for (place, record) in records.iter().enumerate() {
        if let Found::Sent(_, number) = record.what {
            waiting[number].push_back(place);
        }
    }
    let mut deliveries = Vec::new();
    for (received, record) in records.iter().enumerate() {
        let Found::Received(_, number) = record.what else { continue };
        let Some(&sent) = waiting[number].front() else { continue };
        let delivery = Delivery { sent, received };
        if slack_us.is_none_or(|slack_us| lateness(records, delivery) <= slack_us) {
            waiting[number].pop_front();
            deliveries.push(delivery);
        }
    }
    deliveries
}

/// The votes that were granted, and their requests. A node has one vote in a term, so these exist only once. A
/// refusal proves nothing: its line has the term of the voter, and the request can be from any earlier term.
fn votes(records: &[Record], messages: usize) -> Vec<Delivery> {
    let is_granted = |message: &Message| {
        message.kind == MessageKind::VoteResponse && message.ok == Some(true) && message.term.is_some()
    };
    let is_granted_in_line = |place: usize| {
        records.get(place + 1).is_some_and(|next| {
            next.line == records[place].line
                && matches!(&next.what, Found::Sent(response, _) if is_granted(response))
        })
    };
    // If lines repeat, the first sending and the last receiving are the pair that demands the least from the clocks.
    let mut first_sent = vec![None; messages];
    let mut last_received = vec![None; messages];
    for (place, record) in records.iter().enumerate() {
        match &record.what {
            Found::Sent(message, number) if message.kind == MessageKind::Vote || is_granted(message) => {
                first_sent[*number].get_or_insert(place);
            }
            Found::Received(message, number)
                if is_granted(message)
                    || (message.kind == MessageKind::Vote && is_granted_in_line(place)) =>
            {
                last_received[*number] = Some(place);
            }
            _ => {}
        }
    }
    let pairs = first_sent.into_iter().zip(last_received);
    pairs.filter_map(|(sent, received)| Some(Delivery { sent: sent?, received: received? })).collect()
}

/// Adds to the times of each node as little as is needed to receive each message after it was sent. If a clock was set
/// in the meantime, no such amounts exist, and the times stay.
fn correct_clocks(records: &mut [Record], deliveries: &[Delivery], nodes: usize) {
    let mut behind_us = vec![0_u64; nodes];
    for _ in 0..=nodes {
        let mut has_changed = false;
        for delivery in deliveries {
            let (sender, receiver) = (&records[delivery.sent], &records[delivery.received]);
            let (Some(sent_us), Some(received_us)) = (sender.time_us, receiver.time_us) else { continue };
            let needed_us =
                sent_us.saturating_add(behind_us[sender.node.place()]).saturating_sub(received_us);
            if sender.node != receiver.node && needed_us > behind_us[receiver.node.place()] {
                behind_us[receiver.node.place()] = needed_us;
                has_changed = true;
            }
        }
        if !has_changed {
            return shift(records, deliveries, &behind_us);
        }
    }
}

/// Most clocks are probably right, so the one in the middle stays. So do those of nodes without any such message.
fn shift(records: &mut [Record], deliveries: &[Delivery], behind_us: &[u64]) {
    let mut is_known = vec![false; behind_us.len()];
    for place in deliveries.iter().flat_map(|delivery| [delivery.sent, delivery.received]) {
        is_known[records[place].node.place()] = true;
    }
    let mut known: BinaryHeap<u64> =
        (0..behind_us.len()).filter(|node| is_known[*node]).map(|node| behind_us[node]).collect();
    for _ in 0..known.len() / 2 {
        known.pop();
    }
    let middle_us = known.pop().unwrap_or(0);
    for record in records.iter_mut().filter(|record| is_known[record.node.place()]) {
        let behind_us = behind_us[record.node.place()];
        record.time_us = record.time_us.map(|us| us.saturating_add(behind_us).saturating_sub(middle_us));
    }
}

/// Whether the events are already in a good order: times do not decrease, and each message is sent before it
/// is received.
fn is_in_order(records: &[Record], causes: &[Option<usize>], jitter_us: u64) -> bool {
    let mut latest = 0;
    records.iter().zip(causes).enumerate().all(|(place, (record, cause))| {
        let time = record.time_us.unwrap_or(latest);
        let fits = time.saturating_add(jitter_us) >= latest;
        latest = latest.max(time);
        fits && cause.is_none_or(|cause| cause < place)
    })
}

/// `causes` has, for each event that receives a message, the place of the event that sent it.
fn sort(records: &mut Vec<Record>, causes: &[Option<usize>], nodes: usize) {
    // The events of each node, the earliest first.
    let mut queues = vec![BinaryHeap::new(); nodes];
    let mut last = vec![0; nodes];
    for (place, record) in records.iter().enumerate() {
        let node = record.node.place();
        last[node] = record.time_us.unwrap_or(last[node]);
        queues[node].push(Reverse((last[node], place)));
    }
    let mut old: Vec<Option<Record>> = std::mem::take(records).into_iter().map(Some).collect();
    while records.len() < old.len() {
        // Take the earliest event whose cause is already in the list. If all events wait for each other, a
        // line is missing or in the wrong place. Then take the earliest event.
        let heads = queues.iter().enumerate().filter_map(|(node, queue)| {
            let &Reverse((time, place)) = queue.peek()?;
            let waits = causes[place].is_some_and(|cause| old[cause].is_some());
            Some((waits, time, place, node))
        });
        let Some((_, _, place, node)) = heads.min() else { break };
        queues[node].pop();
        records.extend(old[place].take());
    }
}
