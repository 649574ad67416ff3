//! Where the leaders and the times without one are on the clock.

use std::collections::BTreeMap;

use super::group::{Group, Timed};
use super::lives::Lives;
use super::{CLOSE_US, Span, WithoutLeader};
use crate::event::{Connection, Event, Ground, MessageKind, Node, Role, What};
use crate::leadership::{GapKind, LATE_US, Reason, Tenure, timeout_us};

/// A time in which one member leads.
#[derive(Clone, Copy, Debug)]
pub(super) struct Office {
    pub(super) leader: Node,
    pub(super) event: usize,
    pub(super) span: Span,
    /// Whether the leader itself says so.
    pub(super) is_own: bool,
    /// From this moment on, it certainly does not work as leader. `None` if the log does not show this.
    pub(super) ended_us: Option<u64>,
    /// The event that shows this.
    pub(super) end: Option<usize>,
    /// When the leader says that it has left, or another line shows this. Until then, it is not known to follow.
    pub(super) left_us: Option<u64>,
}

impl Office {
    /// Leaves its end open until the leader says that it has left. The leader of a new history does not replace it.
    fn outlast(&mut self, later: &[Timed<'_>]) {
        self.left_us = Some(leaves_us(self.leader, later));
        self.ended_us = None;
        self.end = None;
    }
}

pub(super) struct Leaders {
    /// In the order of time.
    pub(super) offices: Vec<Office>,
    pub(super) without_leader: Vec<WithoutLeader>,
    /// The certain parts of these times.
    pub(super) leaderless: Vec<Span>,
    /// The times in which a node is the second leader of a term.
    pub(super) rivals: BTreeMap<Node, Vec<Span>>,
}

impl Leaders {
    /// `None` if a line that matters has no time.
    pub(super) fn of(group: &Group<'_>, lives: &Lives) -> Option<Self> {
        let trace = group.trace;
        let mut gaps = BTreeMap::new();
        for (index, _) in trace.gaps().iter().enumerate().filter(|(_, gap)| group.has(gap.cluster)) {
            gaps.insert(index, Placed::of(group, lives, index)?);
        }
        let position = |event: usize| group.events.binary_search_by_key(&event, |timed| timed.at).ok();
        let mut rivals: BTreeMap<Node, Vec<Span>> = BTreeMap::new();
        let mut offices: Vec<Office> = Vec::new();
        for tenure in Tenure::all(trace).into_iter().filter(|tenure| group.has(tenure.election.cluster)) {
            if let (Some((_, Reason::LeftBehind)), Some(old)) = (tenure.election.replaced, offices.last_mut())
            {
                old.outlast(&group.events[position(tenure.from)?..]);
            }
            for &(rival, event) in &tenure.election.rivals {
                let Some(first) = position(event) else { continue };
                let later = &group.events[first..];
                rivals.entry(rival).or_default().push(Span::new(later[0].time_us, leaves_us(rival, later)));
            }
            let end = match tenure.next {
                Some(next) => position(next)?,
                None => group.events.len(),
            };
            let events = &group.events[position(tenure.from)?..end];
            let era =
                Era { group, lives, leader: tenure.leader, events, next: group.events.get(end).copied() };
            let gap = tenure.gap.and_then(|index| gaps.get_mut(&index));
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
        Some(Self { offices, without_leader, leaderless, rivals })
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

/// The events from the first sign of one leader to that of the next one.
#[derive(Clone, Copy)]
struct Era<'a> {
    group: &'a Group<'a>,
    lives: &'a Lives,
    leader: Node,
    /// Never empty.
    events: &'a [Timed<'a>],
    next: Option<Timed<'a>>,
}

impl Era<'_> {
    /// `gap` is the time without a leader at its end. `measured_us` is the earliest moment at which the story lets it begin.
    fn offices(&self, gap: Option<&WithoutLeader>, measured_us: Option<u64>) -> Vec<Office> {
        let trace = self.group.trace;
        let first = self.events[0];
        let shown = gap.map(|gap| trace.gaps()[gap.gap].from);
        let is_own =
            first.event.facts.role == Some(Role::Leader) && first.event.ground(self.leader) == Ground::Own;
        let mut office = Office {
            leader: self.leader,
            event: first.at,
            span: Span::at(first.time_us),
            is_own,
            ended_us: self.next.map(|next| next.time_us),
            end: self.next.map(|next| next.at),
            left_us: self.first_end(shown).map(|end| end.time_us),
        };
        if let Some(certain) = gap.and_then(|gap| gap.certain) {
            office.ended_us = Some(certain.from_us);
            office.end = shown;
        }
        let mut spans =
            if is_own { vec![self.own_span(shown, measured_us)] } else { self.believed_spans(shown) };
        if spans.is_empty() {
            spans.push(office.span);
        }
        let limit =
            Span::new(first.time_us, measured_us.or(office.ended_us).unwrap_or(u64::MAX).max(first.time_us));
        spans.into_iter().map(|span| Office { span: span.within(limit), ..office }).collect()
    }

    /// The first event that shows that the leader is gone. `shown` is the event that shows the gap.
    fn first_end(&self, shown: Option<usize>) -> Option<Timed<'_>> {
        let is_end = |timed: &&Timed<'_>| {
            Some(timed.at) == shown || (timed.event.node == self.leader && is_leaving(timed.event))
        };
        self.events[1..].iter().find(is_end).copied().or(self.next)
    }

    fn own_span(&self, shown: Option<usize>, measured_us: Option<u64>) -> Span {
        let from_us = self.events[0].time_us;
        let Some(end) = self.first_end(shown) else {
            return Span::new(from_us, self.group.span.until_us);
        };
        let is_own_end = end.event.ground(self.leader) == Ground::Own;
        // It can have been frozen until it has left. Only the log of the next leader would show that.
        let has_witness =
            self.lives.len() > 1 && (measured_us.is_some() || self.lives.len() == self.group.members.len());
        let was_perhaps_frozen = is_own_end && !has_witness && !self.leaves_on_purpose(end);
        if let Some(measured_us) = measured_us
            && Some(end.at) >= shown
            && !was_perhaps_frozen
        {
            return Span::new(from_us, measured_us);
        }
        let is_sign = |timed: &&Timed<'_>| {
            timed.event.ground(self.leader) == Ground::Own
                && timed.time_us.saturating_add(CLOSE_US) < end.time_us
        };
        let worked_us = self.events.iter().rfind(is_sign).map_or(from_us, |sign| sign.time_us);
        let until_us = match end.event.what {
            What::Restarted if end.event.node == self.leader => worked_us,
            _ if was_perhaps_frozen => worked_us,
            _ if is_own_end => end.time_us,
            _ => self.heard_until_us(end).max(worked_us),
        };
        Span::new(from_us, until_us)
    }

    /// Whether the leader hands over its role in this moment, or is asked to stop.
    fn leaves_on_purpose(&self, end: Timed<'_>) -> bool {
        let life = self.lives.get(&self.leader).and_then(|own| own.life_at(end.time_us));
        let stops = life.is_some_and(|life| {
            life.stop.is_some() && life.span.until_us.saturating_sub(end.time_us) <= LATE_US
        });
        let hands_over = |timed: &Timed<'_>| {
            let message = self.group.trace.message_at(timed.at);
            timed.time_us.abs_diff(end.time_us) <= LATE_US
                && message.is_some_and(|message| {
                    message.kind == MessageKind::TimeoutNow && message.from == Some(self.leader)
                })
        };
        stops || self.events.iter().any(hands_over)
    }

    /// A follower times out soon after its leader has failed. So the leader works from each line that names it, until shortly
    /// before a follower misses it.
    fn believed_spans(&self, shown: Option<usize>) -> Vec<Span> {
        let mut spans = Vec::new();
        let mut open: Option<Span> = None;
        for &timed in self.events {
            let event = timed.event;
            if event.facts.leader == Some(self.leader) && event.ground(self.leader) != Ground::Guess {
                let now = Span::at(timed.time_us);
                open = Some(open.map_or(now, |span| span.with(now)));
            } else if (Some(timed.at) == shown || is_doubt(event))
                && let Some(span) = open.take()
            {
                spans.push(Span::new(span.from_us, span.until_us.max(self.heard_until_us(timed))));
            }
        }
        let until_us = self.next.map_or(self.group.span.until_us, |next| self.heard_until_us(next));
        spans.extend(open.map(|span| Span::new(span.from_us, span.until_us.max(until_us))));
        spans
    }

    /// Until when the writer of this event has heard from the leader. 0 if the event does not show it.
    fn heard_until_us(&self, Timed { time_us, event, .. }: Timed<'_>) -> u64 {
        if matches!(event.facts.connection, Some(Connection::Closed(_) | Connection::LeaderClosed)) {
            return time_us;
        }
        let trace = self.group.trace;
        let heard_us = time_us.saturating_sub(timeout_us(trace).max(trace.presence.slow_start_us));
        // A member that has just started does not know what was before.
        let life = self.lives.get(&event.node).and_then(|own| own.life_at(time_us));
        let is_new = life.is_none_or(|life| {
            life.has_start && life.span.from_us > self.events[0].time_us && life.span.from_us >= heard_us
        });
        if is_new { 0 } else { heard_us }
    }
}

/// When a leader says in these events that it has left, or `u64::MAX`.
fn leaves_us(leader: Node, events: &[Timed<'_>]) -> u64 {
    let leaves = events.iter().find(|timed| timed.event.node == leader && is_leaving(timed.event));
    leaves.map_or(u64::MAX, |timed| timed.time_us)
}

/// Whether a leader is no longer leader after this event of its own.
fn is_leaving(event: &Event) -> bool {
    let facts = &event.facts;
    let follows_another = facts.leader.is_some_and(|leader| leader != event.node) && !facts.is_guessed;
    is_doubt(event) || follows_another || facts.role.is_some_and(|role| role != Role::Leader)
}

/// Whether a member has no leader after this event.
fn is_doubt(event: &Event) -> bool {
    event.facts.has_lost_leader
        || matches!(event.what, What::Restarted | What::Crashed)
        || matches!(event.facts.role, Some(Role::PreCandidate | Role::Candidate))
}
