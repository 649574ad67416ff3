//! When a member ran, by its own lines.

use std::collections::BTreeMap;

use super::group::{Group, Timed};
use super::span::touching;
use super::{CLOSE_US, Span, joined};
use crate::event::{Node, What};

/// One run of a server.
#[derive(Clone, Copy, Debug)]
pub(super) struct Life {
    /// From its first to its last event. Other lines do not count here, because a new process writes some before it says
    /// that it starts.
    pub(super) span: Span,
    pub(super) first_event: usize,
    /// Whether its first event is its start. Otherwise, the log begins while it runs.
    pub(super) has_start: bool,
    /// The event at which it says that it stops.
    pub(super) stop: Option<usize>,
}

/// What a member has written.
#[derive(Debug, Default)]
pub(super) struct Own {
    pub(super) lives: Vec<Life>,
    /// When it has written lines of any kind, in order.
    pub(super) lines: Vec<Span>,
    /// The first event that shows whether it is the leader.
    pub(super) first_role_us: Option<u64>,
}

/// Members without a log are missing.
pub(super) type Lives = BTreeMap<Node, Own>;

pub(super) fn of(group: &Group<'_>) -> Lives {
    let mut all = Lives::new();
    for &timed in group.events.iter().filter(|timed| !timed.event.facts.has_guessed_author) {
        all.entry(timed.event.node).or_default().add(timed);
    }
    for (node, own) in &mut all {
        let others = group.trace.presence.lines.get(node).into_iter().flatten();
        own.lines = joined(own.lines.iter().chain(others).copied(), CLOSE_US);
    }
    all
}

impl Own {
    fn add(&mut self, Timed { at, time_us, event }: Timed<'_>) {
        let now = Span::at(time_us);
        match self.lines.last_mut() {
            Some(last) if last.distance_us(now) <= CLOSE_US => *last = last.with(now),
            _ => self.lines.push(now),
        }
        let has_start = event.what == What::Restarted;
        let facts = &event.facts;
        if has_start || facts.role.is_some() || facts.leader.is_some() || facts.has_lost_leader {
            self.first_role_us.get_or_insert(time_us);
        }
        let stop = if event.what == What::Crashed { Some(at) } else { None };
        match self.lives.last_mut() {
            Some(life) if !has_start && life.stop.is_none() => {
                life.span.until_us = time_us;
                life.stop = stop;
            }
            // The parts of a program end one after the other, and can complain while they do.
            Some(life)
                if !has_start
                    && (life.span.distance_us(now) <= CLOSE_US
                        || event.what == What::Noted
                        || stop.is_some()) => {}
            _ => self.lives.push(Life { span: now, first_event: at, has_start, stop }),
        }
    }

    /// The times of its lines that touch this span.
    pub(super) fn lines_in(&self, span: Span) -> &[Span] {
        touching(&self.lines, span, |line| *line)
    }

    /// The first moment from this one on at which it writes.
    pub(super) fn next_line_us(&self, from_us: u64) -> Option<u64> {
        self.lines_in(Span::new(from_us, u64::MAX)).first().map(|line| line.from_us.max(from_us))
    }

    /// The last moment up to this one at which it writes.
    pub(super) fn last_line_us(&self, until_us: u64) -> Option<u64> {
        self.lines_in(Span::new(0, until_us)).last().map(|line| line.until_us.min(until_us))
    }

    /// The time between its lines before and after this moment. `None` outside of its log, where lines can be missing.
    pub(super) fn pause_at(&self, time_us: u64) -> Option<Span> {
        Some(Span::new(self.last_line_us(time_us)?, self.next_line_us(time_us)?))
    }

    /// The life that has begun last before this moment.
    pub(super) fn life_at(&self, time_us: u64) -> Option<&Life> {
        self.lives[..self.lives.partition_point(|life| life.span.from_us <= time_us)].last()
    }
}
