//! When one member missed another one.

use std::collections::{BTreeMap, BTreeSet};

use super::group::{Group, Timed};
use super::lives::Lives;
use super::span::touching;
use super::{CLOSE_US, Span, joined};
use crate::event::{Connection, MessageKind, Miss, Node, Role, What};
use crate::leadership::LATE_US;
use crate::read::System;

/// A member repeats a complaint within this time, as long as it is true.
pub(crate) const REPEAT_US: u64 = 11_000_000;

/// The same for the program of this log. NATS tries every second, and the lab knows no line about its success.
fn repeat_us(group: &Group<'_>) -> u64 {
    if group.trace.system == Some(System::Nats) { 3_000_000 } else { REPEAT_US }
}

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
    /// Whether these are only requests for votes without a response. A healthy voter can ignore them on purpose.
    pub(super) is_request: bool,
    /// The part in which the machine of the peer refused the connection.
    pub(super) refused: Option<Span>,
}

impl Complaint {
    const fn new(link: Link, span: Span, event: usize) -> Self {
        Self {
            witness: link.witness,
            span,
            event,
            has_beginning: false,
            back_us: None,
            is_request: false,
            refused: None,
        }
    }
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
    /// The times of all complaints, in order.
    by_all: Vec<Span>,
    /// The times in which connections were refused, in order.
    refused: Vec<Span>,
}

impl About {
    pub(super) fn is_missed_in(&self, span: Span) -> bool {
        !touching(&self.by_all, span, |it| *it).is_empty()
    }

    /// When a member that has stopped at this moment is reached again, or `u64::MAX`. Its last messages do not count, because
    /// they can arrive a little later.
    pub(super) fn next_reached_us(&self, stopped_us: u64) -> u64 {
        let later = self.reached_us.partition_point(|us| *us <= stopped_us.saturating_add(CLOSE_US));
        self.reached_us.get(later).copied().unwrap_or(u64::MAX)
    }

    /// Until when the machine of a member that has stopped at this moment refuses connections.
    pub(super) fn refused_until_us(&self, stopped_us: u64) -> u64 {
        let soon = Span::new(stopped_us, stopped_us.saturating_add(LATE_US));
        let until_us = touching(&self.refused, soon, |it| *it).first().map_or(0, |span| span.until_us);
        until_us.max(stopped_us.saturating_add(CLOSE_US))
    }

    fn sort(&mut self, repeat_us: u64) {
        self.refused = joined(self.complaints.iter().filter_map(|complaint| complaint.refused), repeat_us);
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
    /// Whether the last attempt was refused.
    is_refused: bool,
    /// The longest time between two of its lines.
    longest_pause_us: u64,
}

struct Reader<'a> {
    group: &'a Group<'a>,
    lives: &'a Lives,
    found: Complaints,
    open: BTreeMap<Link, Open>,
    /// The requests for votes that have had no response so far.
    requests: BTreeMap<Link, Complaint>,
    connected: BTreeSet<Link>,
    /// When each member has started, or was reached, for the last time.
    seen_us: BTreeMap<Node, u64>,
    /// Whether the program logs the responses to its requests for votes.
    logs_responses: bool,
}

impl Complaints {
    pub(super) fn of(group: &Group<'_>, lives: &Lives) -> Self {
        let is_response = |timed: &Timed<'_>| matches!(timed.event.what, What::Received(id) if matches!(group.trace.message(id).kind, MessageKind::VoteResponse | MessageKind::PreVoteResponse));
        let mut reader = Reader {
            group,
            lives,
            found: Self::default(),
            open: BTreeMap::new(),
            requests: BTreeMap::new(),
            connected: BTreeSet::new(),
            seen_us: BTreeMap::new(),
            logs_responses: group.events.iter().any(is_response),
        };
        for &timed in &group.events {
            reader.read(timed);
        }
        // The log can end between two attempts.
        for open in reader.open.values_mut().filter(|open| open.is_refused) {
            let span = &mut open.complaint.span;
            if group.span.until_us.saturating_sub(span.until_us)
                <= open.longest_pause_us.clamp(CLOSE_US, REPEAT_US)
            {
                span.until_us = group.span.until_us;
            }
        }
        for link in reader.links(|_| true) {
            reader.close(link, group.span.until_us, false);
        }
        reader.end_requests(|_| true);
        reader.found.0.values_mut().for_each(|about| about.sort(repeat_us(group)));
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
                if let (MessageKind::Vote | MessageKind::PreVote, Some(peer)) = (&message.kind, message.to)
                    && self.logs_responses
                {
                    self.request(link(peer), timed);
                }
            }
            _ => {}
        }
        if event.facts.role == Some(Role::Leader) {
            self.end_requests(|link| link.witness == witness);
        } else if let Some(leader) = event.facts.leader
            && !event.facts.is_guessed
        {
            // The member's own word that it hears its leader ends the complaint of this leader.
            self.close(Link { peer: event.node, witness: Some(leader) }, time_us, true);
            self.end_requests(|link| link.witness == witness);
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

    fn request(&mut self, link: Link, Timed { at, time_us, .. }: Timed<'_>) {
        let now = Span::at(time_us);
        if self.requests.get(&link).is_some_and(|open| open.span.distance_us(now) > REPEAT_US) {
            self.end_requests(|other| *other == link);
        }
        let first = Complaint { is_request: true, ..Complaint::new(link, now, at) };
        self.requests.entry(link).or_insert(first).span.until_us = time_us;
    }

    /// Ends these series of requests. A single request is no complaint if its peer has done something just after it.
    fn end_requests(&mut self, is_it: impl Fn(&Link) -> bool) {
        let links: Vec<Link> = self.requests.keys().copied().filter(is_it).collect();
        for link in links {
            let Some(complaint) = self.requests.remove(&link) else { continue };
            let span = complaint.span;
            let after = Span::new(span.from_us, span.until_us.saturating_add(CLOSE_US));
            let is_quiet = after.until_us <= self.group.span.until_us
                && self.lives.get(&link.peer).is_some_and(|own| own.lines_in(after).is_empty());
            if is_quiet || span.length_us() >= CLOSE_US {
                self.found.0.entry(link.peer).or_default().complaints.push(complaint);
            }
        }
    }

    fn miss(&mut self, link: Link, timed: Timed<'_>, miss: Miss) {
        let was_just_seen =
            self.seen_us.get(&link.peer).is_some_and(|us| timed.time_us.saturating_sub(*us) <= REPEAT_US);
        if miss.is_late && (was_just_seen || self.connected.contains(&link)) {
            return;
        }
        self.connected.remove(&link);
        let mut waited_us = u64::from(miss.for_ms) * 1_000;
        if !self.was_awake(link, timed.time_us, waited_us) {
            waited_us = 0;
        }
        self.complain(link, timed, waited_us).is_refused = false;
        if miss.is_refused {
            self.refuse(link, timed);
        }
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
        let open = self.complain(link, timed, 0);
        open.is_held = true;
        open.complaint.has_beginning |= is_closed && open.complaint.event == timed.at;
        if is_closed {
            self.refuse(link, timed);
        }
    }

    fn refuse(&mut self, link: Link, Timed { at, time_us, .. }: Timed<'_>) {
        self.found.0.entry(link.peer).or_default().refusals.push(Refusal { time_us, event: at });
        if let Some(open) = self.open.get_mut(&link) {
            open.is_refused = true;
            open.complaint.refused.get_or_insert(Span::at(time_us)).until_us = time_us;
        }
    }

    /// `waited_us` is for how long the peer has been silent already.
    fn complain(&mut self, link: Link, Timed { at, time_us, .. }: Timed<'_>, waited_us: u64) -> &mut Open {
        let seen_us = self.seen_us.get(&link.peer).copied().unwrap_or(0);
        let span = Span::new(time_us.saturating_sub(waited_us).max(seen_us).min(time_us), time_us);
        if self.open.get(&link).is_some_and(|open| {
            !open.is_held && open.complaint.span.distance_us(span) > repeat_us(self.group)
        }) {
            self.close(link, time_us, false);
        }
        let complaint = Complaint::new(link, span, at);
        let open = self.open.entry(link).or_insert(Open {
            complaint,
            is_held: false,
            is_refused: false,
            longest_pause_us: 0,
        });
        open.longest_pause_us = open.longest_pause_us.max(open.complaint.span.distance_us(span));
        open.complaint.has_beginning |= waited_us > 0;
        open.complaint.span = open.complaint.span.with(span);
        open
    }

    fn reach(&mut self, link: Link, time_us: u64) {
        self.seen_us.insert(link.peer, time_us);
        self.found.0.entry(link.peer).or_default().reached_us.push(time_us);
        self.close(link, time_us, true);
        self.end_requests(|other| *other == link);
    }

    fn restart(&mut self, node: Node, time_us: u64) {
        self.end_requests(|link| link.witness == Some(node) || link.peer == node);
        self.seen_us.insert(node, time_us);
        self.connected.retain(|link| link.witness != Some(node));
        for link in self.links(|link| link.witness == Some(node)) {
            self.close(link, time_us, false);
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
        let Some(Open { mut complaint, is_held, is_refused, .. }) = self.open.remove(&link) else { return };
        if is_held {
            // A complaint ends with its witness.
            let held_us = self.last_known_us(link, complaint.span.until_us).min(time_us);
            complaint.span.until_us = complaint.span.until_us.max(held_us);
        }
        if is_back {
            complaint.span.until_us = complaint.span.until_us.min(time_us);
            complaint.back_us = Some(time_us);
        }
        if is_refused && let Some(refused) = &mut complaint.refused {
            refused.until_us = complaint.span.until_us;
        }
        self.found.0.entry(link.peer).or_default().complaints.push(complaint);
    }
}
