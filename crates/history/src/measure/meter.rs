//! Exact figures for any part of a run: the longest gap, the time without a leader, the elections, and the latency.
//!
//! - **Gap.** The keys are cut into pieces at every border that a cluster has had. A gap lasts while a request waits for
//!   a piece, and no request for this piece gets a response. It continues across a split or a merge.
//! - **Without a leader** is the time in which some cluster has no leader that can commit an entry.
//! - **Elections** are those that a node has won.
//! - **Latency** counts from the first attempt of a request. Requests without a response rank last.
//!
//! The start of a run is no outage. Gaps count from the first response for their piece, and the time without a leader
//! from the first moment at which all clusters have one. If a [fault](recraft_sim::command::Command::disturbs) comes
//! earlier, both count from there.
//!
//! A [`Meter`] looks at the state of the world after each step. So it needs no record of events.

use recraft_protocol::keys::Key;
use recraft_protocol::types::{ClientId, ClusterId};
use recraft_sim::server::Server;
use recraft_sim::world::World;
use serde::Serialize;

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

#[derive(Clone, Copy, Debug)]
struct Stretch {
    from_us: u64,
    until_us: u64,
}

/// Stretches of time, in the order in which they have ended.
#[derive(Clone, Debug, Default)]
struct Stretches {
    all: Vec<Stretch>,
    longest_us: u64,
}

impl Stretches {
    fn push(&mut self, from_us: u64, until_us: u64) {
        self.longest_us = self.longest_us.max(until_us - from_us);
        self.all.push(Stretch { from_us, until_us });
    }

    /// Those that end after `from_us` and begin before `until_us`.
    fn touching(&self, from_us: u64, until_us: u64) -> impl Iterator<Item = &Stretch> {
        let first = self.all.partition_point(|stretch| stretch.until_us <= from_us);
        let last_us = until_us.saturating_add(self.longest_us);
        let near = self.all[first..].iter().take_while(move |stretch| stretch.until_us <= last_us);
        near.filter(move |stretch| stretch.from_us < until_us)
    }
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
    /// The key of its open request, and when it began.
    waits: Option<(Key, u64)>,
}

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
    requests: Stretches,
    leaderless: Stretches,
    leaderless_since_us: Option<u64>,
    has_had_leaders: bool,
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
            gaps: Stretches::default(),
            requests: Stretches::default(),
            leaderless: Stretches::default(),
            leaderless_since_us: Some(0),
            has_had_leaders: false,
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
        if std::mem::replace(&mut self.requests_and_answers, counted) != counted {
            self.look_at_clients(world);
        }
    }

    #[must_use]
    pub const fn now_us(&self) -> u64 {
        self.now_us
    }

    /// Whether each cluster has a leader that can commit.
    #[must_use]
    pub const fn has_leaders(&self) -> bool {
        self.leaderless_since_us.is_none()
    }

    fn look_at_clusters(&mut self, world: &World) {
        (self.changes, self.disturbed_us) = (Some(world.changes()), world.first_disturbed_us());
        self.elections_us.resize(world.statistics().elections as usize, self.now_us);
        for range in world.lineage().live().flat_map(|record| record.ranges.ranges()) {
            [Some(&range.start), range.end.as_ref()]
                .into_iter()
                .flatten()
                .for_each(|border| self.cut_at(border));
        }
        if !world.lineage().live().all(|record| has_working_leader(world, record.cluster)) {
            self.leaderless_since_us.get_or_insert(self.now_us);
        } else if let Some(since_us) = self.leaderless_since_us.take() {
            if let Some(from_us) = self.after_start(since_us, self.has_had_leaders) {
                self.leaderless.push(from_us, self.now_us);
            }
            self.has_had_leaders = true;
        }
    }

    /// When an outage that began at this time starts to count. `None` if it is only the start of the run.
    fn after_start(&self, since_us: u64, has_started: bool) -> Option<u64> {
        if has_started { Some(since_us) } else { self.disturbed_us.map(|us| us.max(since_us)) }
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
        for part in [place, place + 1] {
            let waits = self.clients.iter().filter_map(|client| client.waits.as_ref());
            let asked = waits.filter(|(key, _)| self.piece_of(key) == part).map(|&(_, since_us)| since_us);
            let (waiting, first_us) = (asked.clone().count() as u32, asked.min());
            let piece = &mut self.pieces[part];
            (piece.waiting, piece.since_us) = (waiting, first_us.and(first_us.max(piece.since_us)));
        }
    }

    fn look_at_clients(&mut self, world: &World) {
        for (place, view) in world.clients().enumerate() {
            if self.clients.get(place).is_none_or(|known| known.id != view.client) {
                self.clients.insert(place, Client { id: view.client, asked: 0, answered: 0, waits: None });
            }
            let known = &mut self.clients[place];
            let has_asked = std::mem::replace(&mut known.asked, view.asked) != view.asked;
            if std::mem::replace(&mut known.answered, view.answered) != view.answered
                && let Some((key, since_us)) = known.waits.take()
            {
                self.answered(&key, since_us);
            }
            if let Some(request) = view.outstanding.as_ref().filter(|_| has_asked) {
                let (key, piece) = (request.operation.key(), self.piece_of(request.operation.key()));
                self.clients[place].waits = Some((key.clone(), request.since_us));
                self.pieces[piece].waiting += 1;
                self.pieces[piece].since_us.get_or_insert(request.since_us);
            }
        }
    }

    fn answered(&mut self, key: &str, asked_us: u64) {
        self.requests.push(asked_us, self.now_us);
        let place = self.piece_of(key);
        let Piece { since_us, has_served, .. } = self.pieces[place];
        if let Some(from_us) = since_us.and_then(|since_us| self.after_start(since_us, has_served)) {
            self.gaps.push(from_us, self.now_us);
        }
        let piece = &mut self.pieces[place];
        piece.waiting -= 1;
        (piece.since_us, piece.has_served) = ((piece.waiting > 0).then_some(self.now_us), true);
    }

    fn asked_us(&self) -> impl Iterator<Item = u64> {
        self.clients.iter().filter_map(|client| Some(client.waits.as_ref()?.1))
    }

    /// Whether a request, a gap or a time without a leader has begun before this time, and is not over yet.
    #[must_use]
    pub fn is_open_before(&self, until_us: u64) -> bool {
        self.asked_us().chain(self.leaderless_since_us).any(|since_us| since_us < until_us)
    }

    /// The figures from one time up to another, as far as they are known.
    #[must_use]
    pub fn between(&self, from_us: u64, until_us: u64) -> Figures {
        let over = |stretch: &Stretch| Lasted {
            is_open: false,
            us: stretch.until_us - stretch.from_us.max(from_us),
        };
        let open =
            |since_us: u64| Lasted { is_open: true, us: self.now_us.saturating_sub(since_us.max(from_us)) };
        let open_gaps = self.pieces.iter().filter_map(|piece| piece.since_us).filter(|&us| us < until_us);
        let longest_gap = self.gaps.touching(from_us, until_us).map(over).chain(open_gaps.map(open)).max();
        let open_leaderless = self.leaderless_since_us.filter(|&us| us < until_us).map(open);
        let leaderless = self.leaderless.touching(from_us, until_us).map(over).chain(open_leaderless);
        let answered = self.requests.touching(from_us, until_us).filter(|request| request.from_us >= from_us);
        let waiting = self.asked_us().filter(|us| (from_us..until_us).contains(us));
        let mut latencies: Vec<Lasted> = answered.map(over).chain(waiting.map(open)).collect();
        let count = latencies.len();
        let mut latency =
            |percent| (count > 0).then(|| *latencies.select_nth_unstable(rank(count, percent)).1);
        Figures {
            from_us,
            until_us,
            longest_gap,
            without_leader: Lasted {
                is_open: open_leaderless.is_some(),
                us: leaderless.map(|one| one.us).sum(),
            },
            elections: self.elections_us.iter().filter(|&&us| us > from_us && us <= until_us).count() as u64,
            requests: count as u64,
            latency_50: latency(50),
            latency_99: latency(99),
        }
    }

    /// The figures from a time up to the present. There, some request is nearly always on its way. So a wait counts as open
    /// only if it is already longer than those that are over.
    #[must_use]
    pub fn so_far(&self, from_us: u64, until_us: u64) -> Figures {
        let mut figures = self.between(from_us, until_us);
        let gaps = self.gaps.touching(from_us, until_us).map(|gap| gap.until_us - gap.from_us.max(from_us));
        let answered = self.requests.touching(from_us, until_us).filter(|request| request.from_us >= from_us);
        let settle = |figure: &mut Option<Lasted>, longest_us: Option<u64>| {
            if let (Some(open @ Lasted { is_open: true, .. }), Some(us)) = (*figure, longest_us) {
                *figure = Some(if open.us > us { open } else { Lasted { is_open: false, us } });
            }
        };
        settle(&mut figures.longest_gap, gaps.max());
        settle(&mut figures.latency_99, answered.map(|request| request.until_us - request.from_us).max());
        figures
    }
}

/// Whether a leader of this cluster reaches a quorum of running nodes that would accept its entries.
fn has_working_leader(world: &World, cluster: ClusterId) -> bool {
    let mut nodes = world.servers().filter_map(Server::node);
    nodes.any(|node| node.is_leader() && node.cluster() == Some(cluster) && world.can_commit(node.id()))
}
