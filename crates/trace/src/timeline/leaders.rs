//! Where the leaders and the times without one are on the clock.

use std::collections::BTreeMap;

use super::group::Group;
use super::lives::Lives;
use super::offices::{Era, Office};
use super::{Span, WithoutLeader};
use crate::elections::Sign;
use crate::gap::GapKind;

pub(super) struct Leaders {
    /// In the order of time.
    pub(super) offices: Vec<Office>,
    pub(super) without_leader: Vec<WithoutLeader>,
    /// The certain parts of these times.
    pub(super) leaderless: Vec<Span>,
}

impl Leaders {
    /// `None` if a line that matters has no time.
    pub(super) fn of(group: &Group<'_>, lives: &Lives) -> Option<Self> {
        let trace = group.trace;
        // Each leader by the place of its first event in the group.
        let mut begins = BTreeMap::new();
        for election in trace.elections().iter().filter(|it| group.has(it.cluster) && it.sign != Sign::Past) {
            if let Some((leader, event)) = election.leader {
                begins.insert(group.events.binary_search_by_key(&event, |timed| timed.at).ok()?, leader);
            }
        }
        let mut gaps = BTreeMap::new();
        for (place, gap) in trace.gaps().iter().enumerate().filter(|(_, gap)| group.has(gap.cluster)) {
            gaps.insert((gap.until.unwrap_or(usize::MAX), place), Placed::of(group, lives, place)?);
        }
        let mut offices = Vec::new();
        for (&first, &leader) in &begins {
            let next = begins.range(first + 1..).next().map(|(next, _)| *next);
            let events = &group.events[first..next.unwrap_or(group.events.len())];
            let era = Era { group, lives, leader, events, next: next.map(|next| group.events[next]) };
            // A gap that ends with the first event of a leader is before this leader.
            let ends = (events[0].at + 1, 0)..=(era.next.map_or(usize::MAX, |next| next.at), usize::MAX);
            let gap = gaps.range_mut(ends).next().map(|(_, gap)| gap);
            offices.extend(
                era.offices(gap.as_ref().map(|gap| &gap.time), gap.as_ref().and_then(|gap| gap.measured_us)),
            );
            if let (Some(gap), Some(last)) = (gap, offices.last())
                && gap.measured_us.is_none()
            {
                gap.time.possible.from_us = gap.time.possible.from_us.min(last.span.until_us);
            }
        }
        let without_leader: Vec<WithoutLeader> = gaps.into_values().map(|gap| gap.time).collect();
        let leaderless = without_leader.iter().filter_map(|time| time.certain).collect();
        Some(Self { offices, without_leader, leaderless })
    }
}

struct Placed {
    time: WithoutLeader,
    /// The earliest moment at which it can have begun, if the story has an upper bound for its length.
    measured_us: Option<u64>,
}

impl Placed {
    fn of(group: &Group<'_>, lives: &Lives, place: usize) -> Option<Self> {
        let trace = group.trace;
        let gap = &trace.gaps()[place];
        let length = gap.length?;
        let shown_us = trace.time_us(gap.from)?;
        let until_us = match gap.until {
            Some(until) => trace.time_us(until)?,
            None => group.span.until_us,
        };
        let since = |from_us| Span::new(from_us, until_us).within(group.span);
        let mut time = WithoutLeader { gap: place, certain: None, possible: since(shown_us) };
        let mut measured_us = None;
        // A member without a log can have become leader, and not each follower would say so.
        let has_all_logs = lives.len() == group.members.len() && lives.len() > 1;
        if gap.kind == GapKind::Sure && gap.until.is_some() {
            measured_us = length.max_us.map(|max_us| until_us.saturating_sub(max_us));
            let certain = since(until_us.saturating_sub(length.min_us));
            time.certain = Some(certain);
            time.possible = measured_us.map_or(certain, since);
        } else if gap.kind == GapKind::Sure && has_all_logs {
            time.certain = Some(time.possible);
        }
        Some(Self { time, measured_us })
    }
}
