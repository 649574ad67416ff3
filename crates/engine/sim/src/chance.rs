//! Where the random numbers of a run come from.
//!
//! With *shared* chance, all draws come from one generator. One more message then shifts every later draw, even in another
//! cluster. With *keyed* chance, a draw depends only on the seed and on its purpose. So a small edit changes a run only a little.
//!
//! | Draw | Its key, besides the seed |
//! | --- | --- |
//! | a timeout | the node, the timer, the epoch, the term, and how often the timer has run for its minimum time |
//! | the latency and the loss of a message, and whether it is duplicated | the link, the kind of message, the epoch, the term, and a count |
//! | the time of a write to a disk | the node, and a count |
//! | a choice of a client | the client, and a count |
//!
//! Saved runs depend on these keys, so they must never change.

use std::hash::Hasher;

use recraft_protocol::io::Timer;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, EpochTerm, NodeId};
use serde::{Deserialize, Serialize};

use crate::flight::{Cargo, Endpoint};
use crate::hash::StableHasher;
use crate::rng::Rng;

/// How a run draws its random numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Chance {
    /// All draws come from one generator. A run has this unless it names the other kind.
    #[default]
    Shared,
    /// Each draw depends only on the seed and on its purpose.
    Keyed,
}

impl Chance {
    pub const ALL: [Self; 2] = [Self::Shared, Self::Keyed];

    /// Its name in scenarios, in URLs and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Shared => "shared",
            Self::Keyed => "keyed",
        }
    }

    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|chance| chance.name() == name)
    }

    #[must_use]
    pub const fn is_shared(&self) -> bool {
        matches!(self, Self::Shared)
    }
}

/// What a draw is for. The numbers are a part of the keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Purpose {
    Timeout = 1,
    Flight = 2,
    FlightOfCopy = 3,
    Duplication = 4,
    Disk = 5,
    Client = 6,
}

/// Hands out the generator for each draw of a world.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Dice {
    chance: Chance,
    seed: u64,
    /// With keyed chance, it starts again for each key.
    rng: Rng,
    timeouts: Table<(NodeId, Timer), Timeout>,
    senders: Table<Endpoint, Sender>,
    /// How often each disk and each client has drawn.
    counts: Table<(Purpose, u32), u64>,
}

/// The latest draw for a timer.
#[derive(Clone, Copy, Debug, Hash)]
struct Timeout {
    at: EpochTerm,
    /// How many earlier draws the timer has had in this term.
    count: u64,
    /// When the timer would run out with the shortest timeout.
    earliest_us: u64,
}

/// What a sender has sent in its latest term.
#[derive(Clone, Debug, Default, Hash)]
struct Sender {
    at: EpochTerm,
    /// The number of draws, by a hash of their purpose, the link and the kind of message.
    counts: Table<u64, u64>,
}

impl Dice {
    pub(crate) fn new(chance: Chance, seed: u64) -> Self {
        Self {
            chance,
            seed,
            rng: Rng::new(seed),
            timeouts: Table::new(),
            senders: Table::new(),
            counts: Table::new(),
        }
    }

    /// For a timer that a node starts now, in the epoch and term `at`, and that runs for at least `min_us`.
    ///
    /// With keyed chance, a timer that restarts before its minimum time keeps its timeout. So it does not matter how many
    /// messages restart it. This timeout has had no effect yet, so it is as good as a new one. After the minimum time, the timer
    /// needs a new one. Otherwise a lucky node would survive every late heartbeat of its term.
    pub(crate) fn for_timer(
        &mut self,
        node: NodeId,
        timer: Timer,
        at: EpochTerm,
        now_us: u64,
        min_us: u64,
    ) -> &mut Rng {
        if self.chance == Chance::Keyed {
            let count = match self.timeouts.get(&(node, timer)) {
                Some(last) if last.at == at && now_us < last.earliest_us => last.count,
                Some(last) if last.at == at => last.count + 1,
                _ => 0,
            };
            self.timeouts
                .insert((node, timer), Timeout { at, count, earliest_us: now_us.saturating_add(min_us) });
            self.start(&[
                Purpose::Timeout as u64,
                node.0.into(),
                timer_key(timer),
                at.epoch.into(),
                at.term.into(),
                count,
            ]);
        }
        &mut self.rng
    }

    /// For the latency and the loss of a message. Copies are counted separately, so that they do not shift other messages.
    pub(crate) fn for_flight(
        &mut self,
        from: Endpoint,
        to: Endpoint,
        cargo: &Cargo,
        is_copy: bool,
    ) -> &mut Rng {
        if self.chance == Chance::Keyed {
            let purpose = if is_copy { Purpose::FlightOfCopy } else { Purpose::Flight };
            self.start_for_message(purpose, from, to, cargo);
        }
        &mut self.rng
    }

    /// For the decision whether the network duplicates a message.
    pub(crate) fn for_duplication(&mut self, from: Endpoint, to: Endpoint, cargo: &Cargo) -> &mut Rng {
        if self.chance == Chance::Keyed {
            self.start_for_message(Purpose::Duplication, from, to, cargo);
        }
        &mut self.rng
    }

    pub(crate) fn for_disk(&mut self, node: NodeId) -> &mut Rng {
        self.for_next(Purpose::Disk, node.0)
    }

    pub(crate) fn for_client(&mut self, client: ClientId) -> &mut Rng {
        self.for_next(Purpose::Client, client.0)
    }

    fn for_next(&mut self, purpose: Purpose, owner: u32) -> &mut Rng {
        if self.chance == Chance::Keyed {
            let count = count_up(self.counts.or_default((purpose, owner)));
            self.start(&[purpose as u64, owner.into(), count]);
        }
        &mut self.rng
    }

    fn start_for_message(&mut self, purpose: Purpose, from: Endpoint, to: Endpoint, cargo: &Cargo) {
        let sender = self.senders.or_default(from);
        // Only a later term restarts the counts. A node can answer for two clusters in turn, and would otherwise repeat the
        // same draws. A message that is lost once would then be lost each time.
        if let Cargo::Message(message) = cargo
            && message.at > sender.at
        {
            sender.at = message.at;
            sender.counts.clear();
        }
        let mut hasher = hasher_of(&[purpose as u64, endpoint_key(from), endpoint_key(to)]);
        hasher.write(kind_key(cargo).as_bytes());
        let series = hasher.finish();
        let count = count_up(sender.counts.or_default(series));
        let EpochTerm { epoch, term } = sender.at;
        self.start(&[series, epoch.into(), term.into(), count]);
    }

    fn start(&mut self, key: &[u64]) {
        let mut hasher = hasher_of(key);
        hasher.write_u64(self.seed);
        self.rng = Rng::new(hasher.finish());
    }
}

const fn count_up(count: &mut u64) -> u64 {
    *count += 1;
    *count
}

/// Keys do not use a derived `Hash`, because it can change with the compiler, or with a new variant.
fn hasher_of(words: &[u64]) -> StableHasher {
    let mut hasher = StableHasher::default();
    for &word in words {
        hasher.write_u64(word);
    }
    hasher
}

const fn timer_key(timer: Timer) -> u64 {
    match timer {
        Timer::Election => 0,
        Timer::Heartbeat => 1,
        Timer::Pull => 2,
        Timer::Merge => 3,
        Timer::LeaderAlive => 4,
    }
}

fn endpoint_key(endpoint: Endpoint) -> u64 {
    match endpoint {
        Endpoint::Node(node) => u64::from(node.0),
        Endpoint::Client(client) => (1 << 32) | u64::from(client.0),
        Endpoint::Manager => 2 << 32,
    }
}

/// Heartbeats are a kind of their own, so that a write does not shift them.
fn kind_key(cargo: &Cargo) -> &'static str {
    match cargo {
        Cargo::Message(message) if message.body.is_heartbeat() => "Heartbeat",
        Cargo::Message(message) => message.body.name(),
        // Each of their links carries only one kind.
        Cargo::Request(_) | Cargo::Reply(_) | Cargo::Order(..) | Cargo::Done(..) => "",
    }
}

#[cfg(test)]
mod tests {
    use recraft_protocol::message::{Body, Message};

    use super::*;

    fn draw_in(term: u32, dice: &mut Dice) -> u64 {
        let at = EpochTerm { epoch: 0, term };
        let message = Message { from: NodeId(1), to: NodeId(2), cluster: None, at, body: Body::VoteGranted };
        dice.for_flight(
            Endpoint::Node(message.from),
            Endpoint::Node(message.to),
            &Cargo::Message(message),
            false,
        )
        .next_u64()
    }

    #[test]
    fn a_term_does_not_depend_on_the_messages_before_it() {
        let mut busy = Dice::new(Chance::Keyed, 1);
        draw_in(1, &mut busy);
        assert_eq!(draw_in(2, &mut busy), draw_in(2, &mut Dice::new(Chance::Keyed, 1)));
    }

    #[test]
    fn a_sender_that_uses_two_terms_in_turn_repeats_no_draw() {
        let mut dice = Dice::new(Chance::Keyed, 1);
        let draws: std::collections::BTreeSet<u64> =
            [1, 2, 1, 2, 1, 2].into_iter().map(|term| draw_in(term, &mut dice)).collect();
        assert_eq!(draws.len(), 6);
    }
}
