//! The complaints that prove nothing about their peer. They are shown on the member that complains, because it may be
//! the one that is cut off.

use std::collections::BTreeMap;

use super::complaints::Complaints;
use super::span::touching;
use super::{Bar, CLOSE_US, Span, Unanswered};
use crate::event::Node;

/// A part of one complaint.
#[derive(Clone, Copy)]
struct Part {
    span: Span,
    peer: Node,
    event: usize,
    asks_for_votes: bool,
}

/// Gives each bar those complaints of its member that the bars do not explain already.
pub(super) fn add(bars: &mut [Bar], complaints: &Complaints) {
    let mut by_witness: BTreeMap<Node, Vec<Part>> = BTreeMap::new();
    for bar in bars.iter() {
        let Some(about) = complaints.0.get(&bar.node) else { continue };
        for complaint in &about.complaints {
            let Some(witness) = complaint.witness else { continue };
            let Some(own) = bars.iter().find(|bar| bar.node == witness) else { continue };
            let unexplained = without_absences(bar, complaint.span);
            for span in unexplained.into_iter().flat_map(|span| without_absences(own, span)) {
                let asks_for_votes = complaint.is_request;
                let part = Part { span, peer: bar.node, event: complaint.event, asks_for_votes };
                by_witness.entry(witness).or_default().push(part);
            }
        }
    }
    for bar in bars {
        bar.unanswered = merged(by_witness.remove(&bar.node).unwrap_or_default());
    }
}

/// The parts of a span in which a member is neither down nor silent.
fn without_absences(bar: &Bar, span: Span) -> Vec<Span> {
    let stretches = touching(&bar.stretches, span, |stretch| stretch.span);
    span.without(stretches.iter().filter(|stretch| stretch.status.is_missing()).map(|stretch| stretch.span))
}

/// Turns parts that overlap into a sequence. Each item names only the peers that were missed during all of its time.
fn merged(mut parts: Vec<Part>) -> Vec<Unanswered> {
    parts.sort_by_key(|part| part.span);
    let mut moments: Vec<u64> =
        parts.iter().flat_map(|part| [part.span.from_us, part.span.until_us]).collect();
    moments.sort_unstable();
    let mut coming = parts.into_iter().peekable();
    let mut open: Vec<Part> = Vec::new();
    let mut times: Vec<Unanswered> = Vec::new();
    for pair in moments.windows(2) {
        let span = Span::new(pair[0], pair[1]);
        while let Some(part) = coming.next_if(|part| part.span.from_us <= span.from_us) {
            open.push(part);
        }
        open.retain(|part| part.span.until_us > span.from_us);
        let Some(first) = open.first() else { continue };
        let mut peers: Vec<Node> = open.iter().map(|part| part.peer).collect();
        peers.sort_unstable();
        peers.dedup();
        let asks_for_votes = open.iter().any(|part| part.asks_for_votes);
        match times.last_mut() {
            Some(last) if last.span.until_us == span.from_us && last.peers == peers => {
                last.span.until_us = span.until_us;
                last.asks_for_votes |= asks_for_votes;
            }
            _ => times.push(Unanswered { span, peers, asks_for_votes, event: first.event }),
        }
    }
    // Each start and each election has some shorter ones.
    times.retain(|time| time.span.length_us() >= CLOSE_US);
    times
}
