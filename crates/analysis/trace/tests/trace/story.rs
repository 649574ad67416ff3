//! What holds for the story of every log. The tests open all their logs with this module.

use std::collections::BTreeMap;

use recraft_trace::event::{Cluster, Node, Role};
use recraft_trace::read::Unreadable;
use recraft_trace::timeline::{Span, Status, Timeline};
use recraft_trace::words::leaders::{Period, periods};
use recraft_trace::{Election, Gap, GapKind, Sign, Source, Trace};

/// Opens a log, and panics if its story contradicts itself.
pub(crate) fn open(sources: &[Source<'_>]) -> Result<Trace, Unreadable> {
    let trace = recraft_trace::open(sources)?;
    let times = trace.events().iter().filter_map(|event| event.time_us);
    assert!(times.is_sorted(), "the time runs backwards");
    let mut clusters: BTreeMap<Option<Cluster>, Story<'_>> = BTreeMap::new();
    for election in trace.elections().iter().filter(|election| election.sign != Sign::Past) {
        if let Some((node, event)) = election.leader {
            clusters.entry(election.cluster).or_default().leaders.insert(event, (node, election));
        }
    }
    for gap in trace.gaps() {
        clusters.entry(gap.cluster).or_default().gaps.push(gap);
    }
    for (cluster, story) in clusters {
        story.outages_overlap_nothing(&trace);
        story.stage_agrees(&trace, cluster);
    }
    list_is_in_order(&trace);
    trace.timelines.iter().for_each(timeline_agrees);
    Ok(trace)
}

/// Of one cluster.
#[derive(Default)]
struct Story<'a> {
    /// By their first events.
    leaders: BTreeMap<usize, (Node, &'a Election)>,
    gaps: Vec<&'a Gap>,
}

impl Story<'_> {
    fn outages_overlap_nothing(&self, trace: &Trace) {
        for pair in self.gaps.windows(2) {
            assert!(pair[0].until.is_some_and(|until| until <= pair[1].from), "they overlap: {pair:?}");
        }
        let time_us = |event: usize| trace.events()[event].time_us;
        for gap in &self.gaps {
            let until = gap.until.unwrap_or(trace.events().len());
            assert!(gap.from <= until, "{gap:?}");
            let mut inside = self.leaders.range(gap.from..until).filter(|(event, _)| **event > gap.from);
            assert_eq!(inside.next(), None, "a leader begins in {gap:?}");
            let Some(length) = gap.length else { continue };
            assert!(length.max_us.is_none_or(|max_us| length.min_us <= max_us), "{gap:?}");
            let before = self.leaders.range(..until).next_back().and_then(|(event, _)| time_us(*event));
            if let (Some(before_us), Some(until_us)) = (before, gap.until.and_then(time_us)) {
                assert!(length.min_us <= until_us - before_us, "it begins before the last leader: {gap:?}");
            }
        }
    }

    /// The stage is compared at each line of the story, and at the end, which the heading is about.
    fn stage_agrees(&self, trace: &Trace, cluster: Option<Cluster>) {
        if self.leaders.values().any(|(_, election)| !election.rivals.is_empty()) {
            return;
        }
        let Some(last) = trace.events().len().checked_sub(1) else { return };
        // Other traces have all nodes. There, a leader that is cut off keeps its role until it learns of the next one.
        let mut events = vec![last];
        if trace.is_excerpt() {
            events.extend(self.leaders.keys());
            events.extend(self.gaps.iter().map(|gap| gap.from));
        }
        for event in events {
            let Some((_, &(leader, election))) = self.leaders.range(..=event).next_back() else { continue };
            let state = trace.state(event);
            if !trace.is_excerpt() && state.nodes[leader.place()].cluster != cluster {
                continue; // It has moved to another cluster, and can lead this one.
            }
            let is_crowned = |node: Node| state.nodes[node.place()].role == Some(Role::Leader);
            let is_now = |gap: &&&Gap| gap.from <= event && gap.until.is_none_or(|until| event < until);
            match self.gaps.iter().find(is_now) {
                Some(gap) if gap.kind == GapKind::Sure => {
                    assert!(!is_crowned(leader), "{leader:?} has a crown at {event}, in {gap:?}");
                }
                None if trace.is_excerpt() && election.sign == Sign::Begins => {
                    assert!(is_crowned(leader), "{leader:?} has no crown at {event}: {election:?}");
                }
                _ => {}
            }
            let is_other = |node: &Node| *node != leader && trace.first_cluster(*node) == cluster;
            let others = (0..state.nodes.len() as u32).map(Node).filter(is_other);
            if trace.is_excerpt() {
                assert_eq!(others.filter(|node| is_crowned(*node)).count(), 0, "a second crown at {event}");
            }
        }
    }
}

/// The bars have no holes, and at most one member leads at a time. None leads while there is certainly no leader.
fn timeline_agrees(timeline: &Timeline) {
    let mut exclusive: Vec<Span> = timeline.without_leader.iter().filter_map(|time| time.certain).collect();
    for bar in &timeline.bars {
        let mut from_us = timeline.span.from_us;
        for stretch in &bar.stretches {
            assert!(stretch.span.from_us == from_us && stretch.span.length_us() > 0, "{bar:?}");
            from_us = stretch.span.until_us;
        }
        assert_eq!(from_us, timeline.span.until_us, "{bar:?}");
        exclusive.extend(bar.stretches.iter().filter(|it| it.status == Status::Leads).map(|it| it.span));
    }
    exclusive.retain(|span| span.length_us() > 0);
    exclusive.sort();
    for pair in exclusive.windows(2) {
        assert!(pair[0].until_us <= pair[1].from_us, "they overlap: {pair:?} in {timeline:?}");
    }
}

/// In the list of a server log, the terms of a cluster rise, unless it has lost its data.
fn list_is_in_order(trace: &Trace) {
    if trace.is_test() || trace.events().iter().any(|event| event.facts.fresh) {
        return;
    }
    let mut terms = BTreeMap::new();
    for (_, period) in periods(trace) {
        if let Period::Leader(election, _) = period
            && let (Some(term), Sign::Begins) = (election.term, election.sign)
        {
            let before = terms.insert(election.cluster, term);
            assert!(before < Some(term), "term {term} comes after {before:?}");
        }
    }
}
