//! Exact figures for any part of a run: the longest gap, downtime, the time without a leader, elections and latency.
//!
//! - **Gap.** The keys are cut into pieces at every border that a cluster has had. A gap lasts while a request waits for
//!   a piece, and no request for this piece gets a response. It continues across a split or a merge.
//! - **Downtime** is the time in which [some keys cannot be written](recraft_sim::downtime), as in the lanes.
//! - **Without a leader** is the time in which some cluster has no leader that can commit an entry.
//! - **Elections** are those that a node has won.
//! - **Latency** counts from the first attempt of a request. Requests without a response rank last.
//!
//! The start of a run is no outage. Gaps count from the first response for their piece, and the other times from the first
//! moment at which all clusters have a leader. If a [fault](recraft_sim::command::Command::disturbs) comes earlier, they all
//! count from there.
//!
//! A [`Meter`] looks at the state of the world after each step. So it needs no record of events.

use recraft_protocol::keys::{Key, KeyRanges};
use recraft_protocol::types::{ClientId, ClusterId};
use recraft_sim::command::TimedCommand;
use recraft_sim::order::Order as _;
use recraft_sim::server::Server;
use recraft_sim::world::World;
use serde::Serialize;

use super::outages::{Outages, after_start};
use super::stretches::{Stretch, Stretches};

/// A duration that may not be over.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Lasted {
    /// Whether it still continues. Then it ranks above all that are over.
    pub is_open: bool,
    pub us: u64,
}

/// The figures for a part of a run. What begins in this part counts until it ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Figures {
    pub from_us: u64,
    pub until_us: u64,
    /// `None` if no client has waited.
    pub longest_gap: Option<Lasted>,
    pub downtime: Lasted,
    pub without_leader: Lasted,
    pub elections: u64,
    /// The requests that began in this part.
    pub requests: u64,
    /// `None` without requests.
    pub latency_50: Option<Lasted>,
    pub latency_99: Option<Lasted>,
}

/// The place of a quantile among `count` sorted values, by the nearest rank.
#[must_use]
pub const fn rank(count: usize, percent: usize) -> usize {
    (count * percent).div_ceil(100).saturating_sub(1)
}

/// The longest time without any response, whether clients have waited or not.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Silence {
    /// When it started, in simulated microseconds.
    pub from_us: u64,
    pub us: u64,
}

/// The keys from one border to the next.
#[derive(Clone, Debug, Default)]
struct Piece {
    start: String,
    waiting: u32,
    /// When its present gap began.
    since_us: Option<u64>,
    has_served: bool,
}

#[derive(Clone, Debug)]
struct Client {
    id: ClientId,
    asked: u64,
    answered: u64,
    waits: Option<OpenRequest>,
}

#[derive(Clone, Debug)]
struct OpenRequest {
    key: Key,
    since_us: u64,
}

/// Watches one run, and notes its requests, gaps, elections and times without a leader.
#[derive(Clone, Debug)]
pub struct Meter {
    now_us: u64,
    /// The counters of the world at the last look. While they stay the same, nothing has changed.
    requests_and_answers: u64,
    changes: Option<u64>,
    disturbed_us: Option<u64>,
    clients: Vec<Client>,
    pieces: Vec<Piece>,
    gaps: Stretches,
    /// Those that have a response, each with its key.
    requests: Stretches<Key>,
    leaderless: Outages,
    downtimes: Outages,
    elections_us: Vec<u64>,
}

impl Default for Meter {
    fn default() -> Self {
        Self {
            now_us: 0,
            requests_and_answers: 0,
            changes: None,
            disturbed_us: None,
            clients: Vec::new(),
            pieces: vec![Piece::default()],
            gaps: Stretches::new(),
            requests: Stretches::new(),
            leaderless: Outages::new(),
            downtimes: Outages::new(),
            elections_us: Vec::new(),
        }
    }
}

impl Meter {
    /// Call this after each step and each command of a run, from its beginning.
    #[inline]
    pub fn look(&mut self, world: &World) {
        self.now_us = world.now_us();
        if self.changes != Some(world.changes()) {
            self.look_at_clusters(world);
        }
        let counted = world.statistics().client_requests + world.statistics().client_answers;
        if self.requests_and_answers != counted {
            self.requests_and_answers = counted;
            self.look_at_clients(world);
        }
    }

    /// Lets the world run up to this time, and looks after each step.
    pub fn play_until(&mut self, world: &mut World, until_us: u64) {
        while world.next_event_us().is_some_and(|due_us| due_us <= until_us) {
            world.step();
            self.look(world);
        }
        world.run_until(until_us);
        self.look(world);
    }

    /// Lets the world run up to the time of a command, and gives it. A command that fails changes nothing.
    pub fn play_command(&mut self, world: &mut World, timed: &TimedCommand) {
        self.play_until(world, timed.at_us);
        let _ = world.command(timed.command.clone());
        self.look(world);
    }

    #[must_use]
    pub const fn now_us(&self) -> u64 {
        self.now_us
    }

    /// Whether each cluster has a leader that can commit.
    #[must_use]
    pub const fn has_leaders(&self) -> bool {
        !self.leaderless.is_open_before(u64::MAX)
    }

    fn look_at_clusters(&mut self, world: &World) {
        self.changes = Some(world.changes());
        self.disturbed_us = world.first_disturbed_us();
        self.elections_us.resize(world.statistics().elections as usize, self.now_us);
        for range in world.lineage().live().flat_map(|record| record.ranges.ranges()) {
            self.cut_at(&range.start);
            if let Some(end) = &range.end {
                self.cut_at(end);
            }
        }
        let has_leaders = world.lineage().live().all(|record| has_working_leader(world, record.cluster));
        self.leaderless.note(!has_leaders, self.now_us, self.disturbed_us);
        self.downtimes.note(world.has_downtime(), self.now_us, self.disturbed_us);
    }

    fn piece_of(&self, key: &str) -> usize {
        self.pieces.partition_point(|piece| piece.start.as_str() <= key) - 1
    }

    fn cut_at(&mut self, border: &str) {
        let place = self.piece_of(border);
        let whole = &self.pieces[place];
        if whole.start == border {
            return;
        }
        self.pieces.insert(place + 1, Piece { start: border.to_owned(), ..whole.clone() });
        // Each part keeps its own requests. Its gap begins with the first of them, but not before that of the whole.
        for part in [place, place + 1] {
            let own = self.open_requests().filter(|request| self.piece_of(&request.key) == part);
            let asked_us: Vec<u64> = own.map(|request| request.since_us).collect();
            let piece = &mut self.pieces[part];
            let whole_since_us = piece.since_us.unwrap_or(0);
            piece.waiting = asked_us.len() as u32;
            piece.since_us = asked_us.iter().min().map(|&first_us| first_us.max(whole_since_us));
        }
    }

    /// Compares the counters of each client with those at the last look. The world lists its clients in a fixed order.
    fn look_at_clients(&mut self, world: &World) {
        for (place, view) in world.clients().enumerate() {
            if self.clients.get(place).is_none_or(|known| known.id != view.client) {
                self.clients.insert(place, Client { id: view.client, asked: 0, answered: 0, waits: None });
            }
            let known = &mut self.clients[place];
            let has_asked = known.asked != view.asked;
            let is_answered = known.answered != view.answered;
            known.asked = view.asked;
            known.answered = view.answered;
            if is_answered && let Some(request) = known.waits.take() {
                self.note_response(request);
            }
            if has_asked && let Some(request) = &view.outstanding {
                let key = request.operation.key().clone();
                let piece = self.piece_of(&key);
                self.pieces[piece].waiting += 1;
                self.pieces[piece].since_us.get_or_insert(request.since_us);
                self.clients[place].waits = Some(OpenRequest { key, since_us: request.since_us });
            }
        }
    }

    /// A response ends the gap of its piece. If other requests still wait there, the next gap begins at once.
    fn note_response(&mut self, request: OpenRequest) {
        let place = self.piece_of(&request.key);
        self.requests.push(request.since_us, self.now_us, request.key);
        let Piece { since_us, has_served, .. } = self.pieces[place];
        if let Some(from_us) =
            since_us.and_then(|since_us| after_start(since_us, has_served, self.disturbed_us))
        {
            self.gaps.push(from_us, self.now_us, ());
        }
        let piece = &mut self.pieces[place];
        piece.waiting -= 1;
        piece.since_us = if piece.waiting > 0 { Some(self.now_us) } else { None };
        piece.has_served = true;
    }

    fn open_requests(&self) -> impl Iterator<Item = &OpenRequest> {
        self.clients.iter().filter_map(|client| client.waits.as_ref())
    }

    /// The requests that have a response, in the order of their responses.
    pub(super) fn answered_requests(&self) -> &[Stretch<Key>] {
        self.requests.all()
    }

    /// The keys of the requests that were open just before this time.
    pub(super) fn keys_awaited_before(&self, at_us: u64) -> impl Iterator<Item = &Key> {
        let answered_since = self.requests.touching(at_us.saturating_sub(1), at_us);
        let still_open = self.open_requests().filter(move |request| request.since_us < at_us);
        answered_since.map(|request| &request.about).chain(still_open.map(|request| &request.key))
    }

    /// The requests that began in this time, and have a response.
    fn answered_between(&self, from_us: u64, until_us: u64) -> impl Iterator<Item = &Stretch<Key>> {
        self.requests.touching(from_us, until_us).filter(move |request| request.from_us >= from_us)
    }

    /// Whether a request, a gap or a time without a leader has begun before this time, and is not over yet.
    #[must_use]
    pub fn is_open_before(&self, until_us: u64) -> bool {
        self.leaderless.is_open_before(until_us)
            || self.open_requests().any(|request| request.since_us < until_us)
    }

    /// The downtime from one time up to another. If it has not ended in `world`, a copy plays on until it has, but not beyond
    /// `limit_us`. So this measure never makes a run longer.
    #[must_use]
    pub fn whole_downtime(&self, world: &World, from_us: u64, until_us: u64, limit_us: u64) -> Lasted {
        let mut downtimes = self.downtimes.clone();
        if world.now_us() < limit_us && downtimes.is_open_before(until_us) {
            let mut world = world.clone();
            while world.has_downtime() && world.next_event_us().is_some_and(|due_us| due_us <= limit_us) {
                world.step();
            }
            downtimes.note(world.has_downtime(), world.now_us(), self.disturbed_us);
        }
        downtimes.total(from_us, until_us, limit_us)
    }

    /// The figures from one time up to another, as far as they are known.
    #[must_use]
    pub fn between(&self, from_us: u64, until_us: u64) -> Figures {
        let over = |us: u64| Lasted { is_open: false, us };
        let open =
            |since_us: u64| Lasted { is_open: true, us: self.now_us.saturating_sub(since_us.max(from_us)) };

        let gaps = self.gaps.touching(from_us, until_us).map(|gap| over(gap.us_after(from_us)));
        let open_gaps = self.pieces.iter().filter_map(|piece| piece.since_us).filter(|&us| us < until_us);
        let longest_gap = gaps.chain(open_gaps.map(open)).max();

        let answered = self.answered_between(from_us, until_us).map(|request| over(request.us()));
        let asked_us = self.open_requests().map(|request| request.since_us);
        let waiting = asked_us.filter(|us| (from_us..until_us).contains(us)).map(open);
        let mut latencies: Vec<Lasted> = answered.chain(waiting).collect();
        latencies.order_by(Ord::cmp);

        Figures {
            from_us,
            until_us,
            longest_gap,
            downtime: self.downtimes.total(from_us, until_us, self.now_us),
            without_leader: self.leaderless.total(from_us, until_us, self.now_us),
            elections: self.elections_us.iter().filter(|&&us| us > from_us && us <= until_us).count() as u64,
            requests: latencies.len() as u64,
            latency_50: quantile(&latencies, 50),
            latency_99: quantile(&latencies, 99),
        }
    }

    /// The figures from a time up to the present. There, some request is nearly always on its way. So a wait counts as open
    /// only if it is already longer than those that are over.
    #[must_use]
    pub fn so_far(&self, from_us: u64, until_us: u64) -> Figures {
        let settled = |figure: Option<Lasted>, longest_us: Option<u64>| match (figure, longest_us) {
            (Some(wait), Some(us)) if wait.is_open && wait.us <= us => Some(Lasted { is_open: false, us }),
            _ => figure,
        };
        let figures = self.between(from_us, until_us);
        let longest_gap_us = self.gaps.touching(from_us, until_us).map(|gap| gap.us_after(from_us)).max();
        let longest_latency_us = self.answered_between(from_us, until_us).map(Stretch::us).max();
        Figures {
            longest_gap: settled(figures.longest_gap, longest_gap_us),
            latency_99: settled(figures.latency_99, longest_latency_us),
            ..figures
        }
    }

    /// The longest time without a response for these keys, from a time up to the present. Unlike a gap, it includes the
    /// time in which no client asks for them.
    #[must_use]
    pub fn longest_silence(&self, keys: &KeyRanges, from_us: u64) -> Silence {
        let requests =
            self.requests.touching(from_us, u64::MAX).filter(|request| keys.contains(&request.about));
        let mut longest = Silence { from_us, us: 0 };
        let mut last_us = from_us;
        for at_us in requests.map(|request| request.until_us).chain([self.now_us.max(from_us)]) {
            if at_us - last_us > longest.us {
                longest = Silence { from_us: last_us, us: at_us - last_us };
            }
            last_us = at_us;
        }
        longest
    }
}

/// `None` without values. They must be sorted.
fn quantile(values: &[Lasted], percent: usize) -> Option<Lasted> {
    if values.is_empty() {
        return None;
    }
    Some(values[rank(values.len(), percent)])
}

/// Whether a leader of this cluster reaches a quorum of running nodes that would accept its entries.
fn has_working_leader(world: &World, cluster: ClusterId) -> bool {
    let mut nodes = world.servers().filter_map(Server::node);
    nodes.any(|node| node.is_leader() && node.cluster() == Some(cluster) && world.can_commit(node.id()))
}

#[cfg(test)]
mod tests {
    use recraft_protocol::keys::KeyRange;

    use super::*;

    #[test]
    fn a_silence_is_measured_even_before_it_ends() {
        let mut meter = Meter::default();
        for (at_us, key) in [(10, "a"), (1_100, "a"), (1_200, "z"), (1_400, "b"), (1_500, "a")] {
            meter.requests.push(at_us - 5, at_us, key.into());
        }
        let keys = |start, end| KeyRanges::of([KeyRange::new(start, end)]);
        meter.now_us = 1_600;
        assert_eq!(meter.longest_silence(&keys("", "i"), 1_000), Silence { from_us: 1_100, us: 300 });
        meter.now_us = 1_900;
        assert_eq!(meter.longest_silence(&keys("", "i"), 1_000), Silence { from_us: 1_500, us: 400 });
        assert_eq!(meter.longest_silence(&keys("i", "k"), 1_000), Silence { from_us: 1_000, us: 900 });
    }
}
