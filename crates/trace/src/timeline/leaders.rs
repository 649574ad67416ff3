//! Where the leaders and the times without one are on the clock.

use std::collections::BTreeMap;

use super::group::Group;
use super::lives::Lives;
use super::{Span, WithoutLeader};
use crate::elections::Sign;
use crate::event::{Connection, Ground, Node, Role, What};
use crate::gap::{Gap, GapKind};
use crate::reign::timeout_us;
use crate::trace::Trace;

/// The time of one leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct Office {
    pub(super) leader: Node,
    pub(super) event: usize,
    /// In this time, it leads.
    pub(super) span: Span,
    /// Whether the leader itself says so.
    pub(super) is_own: bool,
    /// From this moment on, it certainly does not work as leader. `None` if the log does not show this.
    pub(super) ended_us: Option<u64>,
    /// The event that shows this.
    pub(super) end: Option<usize>,
}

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
        let mut begins = BTreeMap::new();
        for election in trace.elections().iter().filter(|it| group.has(it.cluster) && it.sign != Sign::Past) {
            begins.extend(election.leader.map(|(leader, event)| (event, (leader, election.sign))));
        }
        let mut gaps = BTreeMap::new();
        for (place, gap) in trace.gaps().iter().enumerate().filter(|(_, gap)| group.has(gap.cluster)) {
            gaps.insert((gap.until.unwrap_or(usize::MAX), place), gap);
        }
        let mut without_leader = Vec::new();
        // The time without a leader that follows the leader who begins with this event.
        let mut after = BTreeMap::new();
        for (&(until, place), gap) in &gaps {
            let before = begins.range(..until.min(gap.from.saturating_add(1))).next_back();
            let mut time =
                place_gap(group, place, gap, before.map(|(&event, &(leader, _))| (leader, event)))?;
            // A member without a log can have become leader, and not each follower would say so.
            if gap.until.is_none() && (lives.len() < group.members.len() || lives.len() < 2) {
                time.certain = None;
            }
            if let Some((&event, _)) = before {
                after.entry(event).or_insert(time);
            }
            without_leader.push(time);
        }
        let mut offices = Vec::new();
        for (&event, &(leader, sign)) in &begins {
            let next = begins.range(event + 1..).next().map(|(next, _)| *next);
            let gap = after.get(&event);
            let office = office(group, Beginning { leader, event, sign }, next, gap)?;
            offices.push(office);
        }
        let leaderless = without_leader.iter().filter_map(|time| time.certain).collect();
        Some(Self { offices, without_leader, leaderless })
    }
}

#[derive(Clone, Copy)]
struct Beginning {
    leader: Node,
    event: usize,
    sign: Sign,
}

/// `next` is the event at which the next leader begins, and `gap` the time between the two.
fn office(
    group: &Group<'_>,
    beginning: Beginning,
    next: Option<usize>,
    gap: Option<&WithoutLeader>,
) -> Option<Office> {
    let trace = group.trace;
    let Beginning { leader, event, sign } = beginning;
    let from_us = trace.time_us(event)?;
    let first = &trace.events()[event];
    let is_own = first.facts.role == Some(Role::Leader) && first.ground(leader) == Ground::Own;
    let next_us = match next {
        Some(next) => Some(trace.time_us(next)?),
        None => None,
    };
    let until_us = match (gap, next) {
        _ if sign != Sign::Begins => from_us,
        (Some(gap), _) => gap.possible.from_us,
        (None, Some(next)) => worked_until_us(trace, leader, event, next)?,
        (None, None) => group.span.until_us,
    };
    let certain = gap.and_then(|gap| gap.certain);
    Some(Office {
        leader,
        event,
        span: Span::new(from_us, until_us.max(from_us)),
        is_own,
        ended_us: certain.map(|span| span.from_us).or(next_us),
        end: if certain.is_some() { gap.map(|gap| trace.gaps()[gap.gap].from) } else { next },
    })
}

/// `before` is the leader before the gap, with its first event.
fn place_gap(
    group: &Group<'_>,
    place: usize,
    gap: &Gap,
    before: Option<(Node, usize)>,
) -> Option<WithoutLeader> {
    let trace = group.trace;
    let shown_us = trace.time_us(gap.from)?;
    let until_us = match gap.until {
        Some(until) => trace.time_us(until)?,
        None => group.span.until_us,
    };
    let length = gap.length?;
    let is_measured = gap.kind == GapKind::Sure && gap.until.is_some();
    let certain_us = if is_measured { until_us.saturating_sub(length.min_us) } else { shown_us };
    let possible_us = match (length.max_us, before) {
        (Some(max_us), _) if is_measured => until_us.saturating_sub(max_us),
        (_, Some((leader, event))) => worked_until_us(trace, leader, event, gap.from)?,
        (_, None) => certain_us,
    };
    let span = |from_us| Span::new(from_us, until_us).within(group.span);
    let certain = if gap.kind == GapKind::Sure { Some(span(certain_us)) } else { None };
    Some(WithoutLeader { gap: place, certain, possible: span(possible_us.min(certain_us)) })
}

/// Until when a leader has worked that began with the event `began`, if the event `missed` shows that it is gone.
fn worked_until_us(trace: &Trace, leader: Node, began: usize, missed: usize) -> Option<u64> {
    let missed_us = trace.time_us(missed)?;
    let event = &trace.events()[missed];
    let has_left = event.ground(leader) == Ground::Own && event.what != What::Restarted;
    let is_closed = matches!(event.facts.connection, Some(Connection::Closed(_) | Connection::LeaderClosed));
    if has_left || is_closed {
        return Some(missed_us);
    }
    let own = trace.events()[began..missed].iter().rfind(|event| event.ground(leader) == Ground::Own);
    let known_us = own.and_then(|own| own.time_us).or(trace.time_us(began))?;
    let longest_us = timeout_us(trace).max(trace.presence.slow_start_us);
    Some(known_us.max(missed_us.saturating_sub(longest_us)))
}
