//! The events and the members of one Raft group.

use std::collections::{BTreeMap, BTreeSet};

use super::Span;
use crate::event::{Cluster, Connection, Event, Node, NodeSet, What};
use crate::trace::Trace;

/// A log with more groups has no timelines. No reader looks at so many pictures.
const GROUPS_MAX: usize = 32;

pub(super) struct Group<'a> {
    pub(super) trace: &'a Trace,
    pub(super) cluster: Option<Cluster>,
    pub(super) span: Span,
    /// In the order of their names.
    pub(super) members: Vec<Node>,
    /// Only those with a time.
    pub(super) events: Vec<Timed<'a>>,
    /// Whether the log would show a start, or a member that is missing. Then a quiet log is a good sign.
    pub(super) is_watchful: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Timed<'a> {
    /// Its place in the trace.
    pub(super) at: usize,
    pub(super) time_us: u64,
    pub(super) event: &'a Event,
}

impl<'a> Group<'a> {
    pub(super) fn all(trace: &'a Trace) -> Vec<Self> {
        let Some(span) = whole_span(trace) else { return Vec::new() };
        if !trace.is_excerpt() || span.length_us() == 0 || trace.clusters().len() > GROUPS_MAX {
            return Vec::new();
        }
        let has_several = trace.clusters().len() > 1;
        let mut events: BTreeMap<Option<Cluster>, Vec<Timed<'a>>> = BTreeMap::new();
        for (at, event) in trace.events().iter().enumerate() {
            let Some(time_us) = event.time_us else { continue };
            let cluster = if has_several {
                let Some(cluster) = event.facts.cluster.or(trace.first_cluster(event.node)) else { continue };
                Some(cluster)
            } else {
                trace.clusters().first().map(|_| Cluster(0))
            };
            events.entry(cluster).or_default().push(Timed { at, time_us, event });
        }
        // A log without any such line may have been filtered.
        let is_watchful = trace.presence.is_watchful && trace.events().iter().any(is_about_presence);
        let mut groups = Vec::new();
        for (cluster, events) in events {
            let nodes = if has_several {
                named(trace, &events)
            } else {
                (0..trace.nodes().len() as u32).map(Node).collect()
            };
            if nodes.len() <= NodeSet::MAX {
                let mut by_name = BTreeSet::new();
                by_name.extend(nodes.into_iter().map(|node| (trace.name(node), node)));
                let members = by_name.into_iter().map(|(_, node)| node).collect();
                groups.push(Self { trace, cluster, span, members, events, is_watchful });
            }
        }
        groups
    }

    /// Whether an election or a gap of this cluster belongs to the group.
    pub(super) fn has(&self, cluster: Option<Cluster>) -> bool {
        self.trace.clusters().len() <= 1 || cluster == self.cluster
    }
}

fn is_about_presence(event: &Event) -> bool {
    let is_about_peer = event.facts.connection.is_some_and(|it| it != Connection::LeaderClosed);
    is_about_peer || event.facts.miss.is_some() || event.what == What::Restarted
}

/// From the first line of the log to the last one.
fn whole_span(trace: &Trace) -> Option<Span> {
    let events = trace.events().iter().filter_map(|event| event.time_us).map(Span::at);
    let of_events = events.reduce(Span::with)?;
    Some(trace.presence.lines.values().flatten().copied().fold(of_events, Span::with))
}

fn named(trace: &Trace, events: &[Timed<'_>]) -> BTreeSet<Node> {
    let mut nodes = BTreeSet::new();
    for &Timed { at, event, .. } in events {
        let facts = &event.facts;
        nodes.insert(event.node);
        nodes.extend(facts.leader);
        nodes.extend(facts.old_leader.map(|(node, _)| node));
        if let Some(Some(config)) = &facts.config {
            nodes.extend(config.voters.iter().chain(&config.learners));
        }
        if let Some(message) = trace.message_at(at) {
            nodes.extend(message.from.into_iter().chain(message.to));
        }
    }
    nodes
}
