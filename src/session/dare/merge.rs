//! The reader tries to leave a merge stuck. It plays slowly, and a crash happens at the moment of the click.

use recraft_protocol::config::Stage;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::quorum::majority;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::session::Session;

/// So many simulated microseconds pass in a real millisecond. Then the reader can aim at a moment.
const SLOW: f64 = 40.0;
/// How long the reader watches the rest at most after a fault, in real milliseconds.
const WATCH_MS: f64 = 7_000.0;
/// A merge that does not end within so many microseconds is stuck. This is enough for more than ten elections.
const PATIENCE_US: u64 = 4_000_000;
/// How much of a stuck merge the reader sees: more than one election timeout.
const STUCK_US: u64 = 400_000;
/// The end of a merge is looked for in steps of so many microseconds.
const STEP_US: u64 = 5_000;

/// A merge that has been started in the dare.
#[derive(Clone, Copy, Debug)]
pub struct MergeAttempt {
    pub coordinator: ClusterId,
    began_us: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MergeEnd {
    /// This new cluster answers clients.
    Merged(ClusterId),
    /// The merge was cancelled, or its first promise was lost. The old clusters answer clients.
    CalledOff,
}

impl MergeAttempt {
    /// `None` as long as the merge is open.
    pub fn end(self, world: &World) -> Option<MergeEnd> {
        let running = || world.servers().filter_map(Server::node);
        let answers = |cluster: ClusterId| {
            let mut own = running().filter(|node| node.cluster() == Some(cluster));
            own.any(|node| node.is_leader() && node.has_committed_in_term() && world.can_commit(node.id()))
        };
        if let Some(merged) = world.lineage().children(self.coordinator).next() {
            return if answers(merged.cluster) { Some(MergeEnd::Merged(merged.cluster)) } else { None };
        }
        let is_free = |node: &Node| {
            node.configuration().stage == Stage::Stable
                && node.committed_configuration().stage == Stage::Stable
        };
        let is_over = running().all(is_free) && world.lineage().live().all(|old| answers(old.cluster));
        if is_over { Some(MergeEnd::CalledOff) } else { None }
    }

    /// When the merge ends if the reader does nothing more. This plays a copy of the world. `None` if it is stuck.
    pub fn ends_us(self, world: &World) -> Option<u64> {
        let mut future = world.clone();
        while self.end(&future).is_none() {
            if future.now_us() >= world.now_us() + PATIENCE_US {
                return None;
            }
            future.run_until(future.now_us() + STEP_US);
        }
        Some(future.now_us())
    }

    /// The latest leader that the coordinator has elected during the merge.
    pub fn next_leader(self, world: &World) -> Option<NodeId> {
        let coordinator = world.lineage().get(self.coordinator)?;
        let mut events = world.events().rev().take_while(|event| event.at_us > self.began_us);
        events.find_map(|event| {
            let What::Observed { node, observation: Observation::BecameLeader { at, .. } } = &event.what
            else {
                return None;
            };
            let is_in_time = coordinator.ended_us.is_none_or(|ended_us| event.at_us < ended_us);
            let leads_coordinator = at.epoch == coordinator.epoch && coordinator.members.contains(*node);
            if is_in_time && leads_coordinator { Some(*node) } else { None }
        })
    }

    /// A cluster on the stage of which too few members are running.
    pub fn without_majority(world: &World) -> Option<ClusterId> {
        let lacking = world.clusters().into_iter().find(|view| {
            let members = &view.configuration.members;
            let running = members.iter().filter(|node| is_up(world, *node)).count();
            running < majority(members.len())
        });
        lacking.map(|view| view.cluster)
    }
}

impl Session {
    /// `None` until the merge has been started.
    pub fn merge_attempt(&self) -> Option<MergeAttempt> {
        let player = self.player.as_ref()?;
        let before = player.moment_of(player.reading.place).given;
        let mut own = self.history.branch().commands().take(self.history.moment().given).skip(before);
        own.find_map(|timed| match timed.command {
            Command::Merge { coordinator, .. } => Some(MergeAttempt { coordinator, began_us: timed.at_us }),
            _ => None,
        })
    }

    pub(super) fn play_merge(&mut self) {
        let goes_on = self.open_merge().is_some_and(|attempt| attempt.ends_us(self.world()).is_some());
        if !goes_on {
            self.begin_merge();
        }
        self.watch_merge(f64::INFINITY);
    }

    pub(super) fn crash_or_restart(&mut self, node: NodeId) {
        let is_running = is_up(self.world(), node);
        self.disturb_merge(if is_running { Command::Crash { node } } else { Command::Restart { node } });
    }

    /// A fault before or after a merge hits a new one, in its first moment.
    pub(super) fn disturb_merge(&mut self, fault: Command) {
        let mends = matches!(fault, Command::Restart { .. } | Command::Heal | Command::MendLink { .. });
        if self.open_merge().is_none() {
            self.begin_merge();
            if mends {
                // The new merge has no fault yet.
                return self.watch_merge(f64::INFINITY);
            }
        }
        self.give(fault);
        self.watch_merge(WATCH_MS);
    }

    fn open_merge(&self) -> Option<MergeAttempt> {
        self.merge_attempt().filter(|attempt| attempt.end(self.world()).is_none())
    }

    /// Goes back to the caption, and starts the merge with which the story goes on.
    fn begin_merge(&mut self) {
        self.come_back();
        if let Some(merge) = self.lesson().and_then(|card| card.next_command().cloned()) {
            self.give(merge);
            self.forget_later();
        }
    }

    fn watch_merge(&mut self, at_most_ms: f64) {
        let Some(attempt) = self.merge_attempt() else { return };
        let from_us = self.world().now_us();
        let to_us = attempt.ends_us(self.world()).unwrap_or(from_us + STUCK_US);
        let slowly_ms = (to_us - from_us) as f64 / SLOW;
        self.playback.glide_within(from_us, to_us, slowly_ms.clamp(1.0, at_most_ms));
    }
}

fn is_up(world: &World, node: NodeId) -> bool {
    world.server(node).is_some_and(Server::is_up)
}
