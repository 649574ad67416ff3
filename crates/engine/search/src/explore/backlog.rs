//! Backlog: with pipelining, the number of messages in flight depends on the window, and not on how much a follower lacks.
//!
//! Too many messages break no rule, and the follower even catches up sooner. So no other phase notices them. In this one, a
//! follower returns after it has missed many entries, and gets them one by one.

use recraft_i18n::t;
use recraft_protocol::settings::{Extensions, Settings};
use recraft_protocol::types::{Index, NodeId};
use recraft_sim::command::Command;
use recraft_sim::flight::{Endpoint, Flight};
use recraft_sim::rng::Rng;

use super::progress::{ENDLESS, Progress};
use super::{Explorer, Failure, LOOK_EVERY_US};

/// Separates the random decisions of this phase from all others, so that the phases before it stay the same.
const SALT: u64 = 0x6261_636b_6c6f_6721;
/// How many entries the follower misses.
const BACKLOG: Index = 200;
/// How long clients write at most to make the backlog, and how long the catch-up is watched at most. In microseconds.
const STEP_WITHIN_US: u64 = 20_000_000;
/// How often the messages in flight are counted, in microseconds.
const COUNT_EVERY_US: u64 = 5_000;

/// How many messages may be on their way to and from one follower, whatever its backlog is.
///
/// Each acknowledgement of a window can end a probe, and refill the window. So a correct leader reaches two or three times the
/// square of the window.
const fn messages_max(window: u32) -> u64 {
    let window = window as u64;
    (window * window).saturating_mul(6).saturating_add(32)
}

impl Explorer {
    /// A broken rule can cause any number of messages, and that is not what people search for with it.
    pub(super) fn can_check_backlog(&self) -> bool {
        self.world.settings().extensions.window > 1 && self.world.follows_the_papers()
    }

    /// Plays this phase. The run must have settled before.
    pub(super) fn work_off_backlog(&mut self) -> Progress {
        self.rng = Rng::new(self.run.setup.seed ^ SALT);
        let Some((view, follower)) = self.some_follower(3) else { return Ok(()) };
        let goal = view.commit + BACKLOG;
        self.keep_log_and_set_batch(Extensions::default().batch);
        self.command(Command::Crash { node: follower });
        self.command(Command::Load { clients: 6, pause_us: 1_000 });
        let until_us = self.world.now_us() + STEP_WITHIN_US;
        while self.world.committed_up_to(view.cluster) < goal && self.goes_on_before(until_us) {
            self.go_on_for(LOOK_EVERY_US, ENDLESS)?;
        }
        self.command(Command::Load { clients: 0, pause_us: 1_000 });
        self.keep_log_and_set_batch(1);
        self.command(Command::Restart { node: follower });
        self.watch_catch_up(follower, self.world.committed_up_to(view.cluster))
    }

    /// Without compaction, the follower gets entries and not a snapshot.
    fn keep_log_and_set_batch(&mut self, batch: u32) {
        let settings = *self.world.settings();
        let extensions = Extensions { batch, compact_after: None, ..settings.extensions };
        self.command(Command::SetSettings { settings: Settings { extensions, ..settings } });
    }

    /// Counts the messages of a follower until it has the entries up to `last`.
    fn watch_catch_up(&mut self, follower: NodeId, last: Index) -> Progress {
        let window = self.world.settings().extensions.window;
        let end = Endpoint::Node(follower);
        let is_its_own = |flight: &&Flight| flight.from == end || flight.to == end;
        let until_us = self.world.now_us() + STEP_WITHIN_US;
        while self.node(follower).is_some_and(|node| node.commit() < last) && self.goes_on_before(until_us) {
            self.go_on_to(self.world.now_us() + COUNT_EVERY_US);
            let messages = self.world.flights().filter(is_its_own).count() as u64;
            if messages > messages_max(window) {
                return Err(Failure::Flood(t!(
                    "{messages} messages to and from {node} are in flight, although the window is only {window}",
                    messages,
                    node = self.world.names().of(follower),
                    window
                )));
            }
        }
        Ok(())
    }

    fn goes_on_before(&self, until_us: u64) -> bool {
        self.goes_on() && self.world.now_us() < until_us
    }
}
