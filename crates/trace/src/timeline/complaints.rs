//! When one member missed another one.

use std::collections::{BTreeMap, BTreeSet};

use super::group::{Group, Timed};
use super::lives::Lives;
use super::span::touching;
use super::{CLOSE_US, Span, joined};
use crate::event::{Connection, Kind, Miss, Node, What};

/// A member repeats a complaint within this time, as long as it is true.
pub(super) const REPEAT_US: u64 = 11_000_000;

/// A time in which one member has missed another one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Complaint {
    /// `None` if the lines do not show who wrote them.
    pub(super) witness: Option<Node>,
    pub(super) span: Span,
    pub(super) event: usize,
    /// Whether the log shows the moment at which it began.
    pub(super) has_beginning: bool,
    /// When the member has started again, or the witness has reached it.
    pub(super) back_us: Option<u64>,
}

/// No program listened at the address of a member, or its machine has closed a connection.
#[derive(Clone, Copy, Debug)]
pub(super) struct Refusal {
    pub(super) time_us: u64,
    pub(super) event: usize,
}

/// What the others say about one member.
#[derive(Debug, Default)]
pub(super) struct About {
    pub(super) complaints: Vec<Complaint>,
    /// In the order of time, like the next list.
    pub(super) refusals: Vec<Refusal>,
    /// When another member has reached it.
    pub(super) reached_us: Vec<u64>,
    /// The times of the complaints of each witness, and of all of them, in order.
    by_witness: BTreeMap<Node, Vec<Span>>,
    by_all: Vec<Span>,
}

impl About {
    pub(super) fn is_missed_by(&self, witness: Node, span: Span) -> bool {
        self.by_witness.get(&witness).is_some_and(|spans| !touching(spans, span, |it| *it).is_empty())
    }

    pub(super) fn is_missed_in(&self, span: Span) -> bool {
        !touching(&self.by_all, span, |it| *it).is_empty()
    }

    fn sort(&mut self) {
        for complaint in &self.complaints {
            if let Some(witness) = complaint.witness {
                self.by_witness.entry(witness).or_default().push(complaint.span);
            }
        }
        for spans in self.by_witness.values_mut() {
            *spans = joined(spans.iter().copied(), 0);
        }
        self.by_all = joined(self.complaints.iter().map(|complaint| complaint.span), 0);
    }
}

#[derive(Debug, Default)]
pub(super) struct Complaints(pub(super) BTreeMap<Node, About>);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Link {
    peer: Node,
    witness: Option<Node>,
}

/// A complaint that a later line can continue.
#[derive(Clone, Copy)]
struct Open {
    complaint: Complaint,
    /// The witness has lost its connection, and will say when it is back.
    is_held: bool,
}

struct Reader<'a> {
    group: &'a Group<'a>,
    lives: &'a Lives,
    found: Complaints,
    open: BTreeMap<Link, Open>,
    connected: BTreeSet<Link>,
    /// When each member has started, or was reached, for the last time.
    seen_us: BTreeMap<Node, u64>,
    /// Whether the program logs the responses to its requests for votes.
    logs_responses: bool,
}

impl Complaints {
    pub(super) fn of(group: &Group<'_>, lives: &Lives) -> Self {
        let is_response = |timed: &Timed<'_>| matches!(timed.event.what, What::Received(id) if matches!(group.trace.message(id).kind, Kind::VoteResponse | Kind::PreVoteResponse));
        let mut reader = Reader {
            group,
            lives,
            found: Self::default(),
            open: BTreeMap::new(),
            connected: BTreeSet::new(),
            seen_us: BTreeMap::new(),
            logs_responses: group.events.iter().any(is_response),
        };
        for &timed in &group.events {
            reader.read(timed);
        }
        for link in reader.links(|_| true) {
            reader.close(link, reader.last_known_us(link, group.span.until_us), false);
        }
        reader.found.0.values_mut().for_each(About::sort);
        reader.found
    }
}

impl Reader<'_> {
    fn read(&mut self, timed: Timed<'_>) {
        let Timed { time_us, event, .. } = timed;
        let witness = if event.facts.has_guessed_author { None } else { Some(event.node) };
        let link = |peer| Link { peer, witness };
        match event.what {
            What::Restarted => self.restart(event.node, time_us),
            What::Received(id) => {
                if let Some(peer) = self.group.trace.message(id).from {
                    self.reach(link(peer), time_us);
                }
            }
            What::Sent(id) => {
                let message = self.group.trace.message(id);
                if let (Kind::Vote | Kind::PreVote, Some(peer)) = (&message.kind, message.to)
                    && self.stays_unanswered(peer, time_us)
                {
                    // The witness would log a response, so the silence goes on.
                    let written_us = self.lives.get(&peer).and_then(|own| own.next_line_us(time_us));
                    let known_us =
                        self.last_known_us(link(peer), time_us).min(time_us.saturating_add(REPEAT_US));
                    let span = &mut self.complain(link(peer), timed, 0).complaint.span;
                    span.until_us = span.until_us.max(written_us.unwrap_or(u64::MAX).min(known_us));
                }
            }
            _ => {}
        }
        match event.facts.connection {
            Some(Connection::Opened(peer)) => {
                self.reach(link(peer), time_us);
                self.connected.insert(link(peer));
            }
            Some(Connection::Lost(peer)) => self.lose(link(peer), timed, false),
            Some(Connection::Closed(peer)) => self.lose(link(peer), timed, true),
            _ => {}
        }
        if let Some(miss) = event.facts.miss {
            self.miss(link(miss.peer), timed, miss);
        }
    }

    /// A request without a response counts only if the log of the peer shows that it did nothing. A voter that runs can
    /// ignore a request on purpose.
    fn stays_unanswered(&self, peer: Node, time_us: u64) -> bool {
        let around = Span::new(time_us, time_us.saturating_add(CLOSE_US));
        self.logs_responses
            && around.until_us <= self.group.span.until_us
            && self.lives.get(&peer).is_some_and(|own| own.lines_in(around).is_empty())
    }

    fn miss(&mut self, link: Link, timed: Timed<'_>, miss: Miss) {
        let was_just_seen =
            self.seen_us.get(&link.peer).is_some_and(|us| timed.time_us.saturating_sub(*us) <= REPEAT_US);
        if miss.is_late && (was_just_seen || self.connected.contains(&link)) {
            return;
        }
        self.connected.remove(&link);
        if miss.is_refused {
            self.refuse(link.peer, timed);
        }
        let waited_us = u64::from(miss.for_ms) * 1_000;
        self.complain(
            link,
            timed,
            if self.was_awake(link, timed.time_us, waited_us) { waited_us } else { 0 },
        );
    }

    /// A member that was frozen says at once that all others were silent for this time.
    fn was_awake(&self, link: Link, time_us: u64, waited_us: u64) -> bool {
        // A leader that runs complains just after half a timeout.
        let is_lease =
            self.group.trace.timers.is_some_and(|timers| waited_us <= timers.shortest_timeout_us / 5 * 3);
        let middle =
            Span::new(time_us.saturating_sub(waited_us / 4 * 3), time_us.saturating_sub(waited_us / 4));
        let own = link.witness.and_then(|witness| self.lives.get(&witness));
        is_lease || own.is_some_and(|own| !own.lines_in(middle).is_empty())
    }

    fn lose(&mut self, link: Link, timed: Timed<'_>, is_closed: bool) {
        self.connected.remove(&link);
        if is_closed {
            self.refuse(link.peer, timed);
        }
        let open = self.complain(link, timed, 0);
        open.is_held = true;
        open.complaint.has_beginning |= is_closed && open.complaint.event == timed.at;
    }

    fn refuse(&mut self, peer: Node, timed: Timed<'_>) {
        self.found
            .0
            .entry(peer)
            .or_default()
            .refusals
            .push(Refusal { time_us: timed.time_us, event: timed.at });
    }

    /// `waited_us` is for how long the peer has been silent already.
    fn complain(&mut self, link: Link, Timed { at, time_us, .. }: Timed<'_>, waited_us: u64) -> &mut Open {
        let seen_us = self.seen_us.get(&link.peer).copied().unwrap_or(0);
        let span = Span::new(time_us.saturating_sub(waited_us).max(seen_us).min(time_us), time_us);
        if self
            .open
            .get(&link)
            .is_some_and(|open| !open.is_held && open.complaint.span.distance_us(span) > REPEAT_US)
        {
            self.close(link, time_us, false);
        }
        let complaint =
            Complaint { witness: link.witness, span, event: at, has_beginning: false, back_us: None };
        let open = self.open.entry(link).or_insert(Open { complaint, is_held: false });
        open.complaint.has_beginning |= waited_us > 0;
        open.complaint.span = open.complaint.span.with(span);
        open
    }

    fn reach(&mut self, link: Link, time_us: u64) {
        self.seen_us.insert(link.peer, time_us);
        self.found.0.entry(link.peer).or_default().reached_us.push(time_us);
        self.close(link, time_us, true);
    }

    fn restart(&mut self, node: Node, time_us: u64) {
        self.seen_us.insert(node, time_us);
        self.connected.retain(|link| link.witness != Some(node));
        for link in self.links(|link| link.witness == Some(node)) {
            self.close(link, self.last_known_us(link, time_us.saturating_sub(1)), false);
        }
        for link in self.links(|link| link.peer == node) {
            self.close(link, time_us, true);
        }
    }

    fn links(&self, is_it: impl Fn(&Link) -> bool) -> Vec<Link> {
        self.open.keys().copied().filter(is_it).collect()
    }

    /// Until when the witness has certainly run, in the life that it has at this moment.
    fn last_known_us(&self, link: Link, until_us: u64) -> u64 {
        let own = link.witness.and_then(|witness| self.lives.get(&witness));
        own.and_then(|own| own.life_at(until_us)).map_or(0, |life| life.span.until_us)
    }

    /// `is_back` means that the peer is there again at this moment.
    fn close(&mut self, link: Link, time_us: u64, is_back: bool) {
        let Some(Open { mut complaint, is_held }) = self.open.remove(&link) else { return };
        if is_held {
            complaint.span.until_us = complaint.span.until_us.max(time_us);
        }
        if is_back {
            complaint.span.until_us = complaint.span.until_us.min(time_us);
            complaint.back_us = Some(time_us);
        }
        self.found.0.entry(link.peer).or_default().complaints.push(complaint);
    }
}
