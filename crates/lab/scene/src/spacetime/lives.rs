//! The history of each node: its cluster, its time, whether it was leader, and whether it was running.
//! Important events also get a symbol. Everything comes from the events of the run, and is updated step by
//! step.

use std::collections::VecDeque;

use recraft_protocol::observation::{CommitEvidence, Observation};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, NodeId};
use recraft_sim::command::Command;
use recraft_sim::event::{Event, What};
use recraft_sim::server::Server;
use recraft_sim::traffic::Timestamp;
use recraft_sim::world::World;

/// The number of states that are kept for each node. Older ones are deleted.
pub const STRETCHES_KEPT: usize = 500;
/// The number of symbols that are kept for all nodes together. Older ones are deleted.
pub const SIGNS_KEPT: usize = 6_000;

/// The state of a node, until it changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct State {
    pub cluster: Option<ClusterId>,
    /// Its epoch and term.
    pub at: EpochTerm,
    pub up: bool,
    pub leads: bool,
}

/// A time in which the state of a node does not change. It ends where the next one begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from_us: u64,
    pub state: State,
}

/// The meaning of a symbol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    Stood,
    Won,
    /// The node was leader, and committed an entry by counting.
    Committed,
    /// The node has committed a configuration entry.
    Configured,
    /// The node has entered another epoch or cluster.
    Crossed,
    Crashed,
    Restarted,
    /// The node is involved in a violation.
    Violated,
    /// Another event of a log.
    Noted,
}

/// An event with a symbol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Happening {
    /// The time, and the number of the event.
    pub at: Timestamp,
    pub node: NodeId,
    pub sign: Sign,
}

/// The histories of all nodes, as far as the events are still stored.
#[derive(Clone, Debug, Default)]
pub struct Lives {
    now_us: u64,
    last: Option<Event>,
    lives: Table<NodeId, VecDeque<Stretch>>,
    signs: VecDeque<Happening>,
}

impl Lives {
    /// Deletes everything. Call this when the world jumps to another time, or is replaced.
    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// Adds the latest events. If the world has gone back in time, or if some events are missing, this reads
    /// all events again.
    pub fn take(&mut self, world: &World) {
        // The last known event must still be there and be the same. Otherwise, the past has changed, or some
        // events were missed.
        let known =
            self.last.as_ref().is_none_or(|last| world.events_since(last.seq - 1).next() == Some(last));
        if world.now_us() < self.now_us || !known {
            self.clear();
        }
        if self.lives.is_empty() {
            let begun_us = world.events().next().filter(|event| event.seq > 1).map_or(0, |event| event.at_us);
            for server in world.servers() {
                if let Some(state) = at_first(server, world) {
                    self.lives.insert(server.id(), [Stretch { from_us: begun_us, state }].into());
                }
            }
        }
        let last_seq = self.last.as_ref().map_or(0, |last| last.seq);
        for event in world.events_since(last_seq) {
            self.take_event(event);
        }
        self.now_us = world.now_us();
        if world.last_seq() > last_seq {
            self.last = world.events().next_back().cloned();
        }
        while self.signs.len() > SIGNS_KEPT {
            self.signs.pop_front();
        }
    }

    /// The states of a node, the oldest first.
    pub(crate) fn of(&self, node: NodeId) -> impl DoubleEndedIterator<Item = &Stretch> {
        self.lives.get(&node).into_iter().flatten()
    }

    /// The state of a node at this time.
    pub(crate) fn state(&self, node: NodeId, us: u64) -> Option<State> {
        let life = self.lives.get(&node)?;
        let place = life.partition_point(|stretch| stretch.from_us <= us);
        life.get(place.checked_sub(1)?).map(|stretch| stretch.state)
    }

    /// The symbols between two times, the oldest first.
    pub(crate) fn signs(&self, from_us: u64, to_us: u64) -> impl DoubleEndedIterator<Item = &Happening> {
        let first = self.signs.partition_point(|sign| sign.at.us < from_us);
        let end = self.signs.partition_point(|sign| sign.at.us <= to_us);
        self.signs.range(first..end.max(first))
    }

    fn take_event(&mut self, event: &Event) {
        let sign = |node, sign| Happening { at: Timestamp { us: event.at_us, seq: event.seq }, node, sign };
        match &event.what {
            What::Observed { node, observation } => {
                self.change(*node, event.at_us, |state| observed(state, observation));
                self.signs.extend(sign_of(observation).map(|it| sign(*node, it)));
            }
            What::Crashed { node } => {
                self.change(*node, event.at_us, |state| (state.up, state.leads) = (false, false));
                self.signs.push_back(sign(*node, Sign::Crashed));
            }
            What::Commanded { command: Command::AddSpare { node } } => {
                let life = self.lives.or_default(*node);
                if life.is_empty() {
                    let state = State { up: true, ..State::default() };
                    life.push_back(Stretch { from_us: event.at_us, state });
                }
            }
            What::Violated { violation } => {
                self.signs.extend(violation.nodes.iter().map(|&node| sign(node, Sign::Violated)));
            }
            _ => {}
        }
    }

    fn change(&mut self, node: NodeId, us: u64, change: impl FnOnce(&mut State)) {
        let Some(life) = self.lives.get_mut(&node) else { return };
        let Some(last) = life.back_mut() else { return };
        let mut state = last.state;
        change(&mut state);
        if state == last.state {
            return;
        }
        if last.from_us == us {
            last.state = state;
        } else {
            life.push_back(Stretch { from_us: us, state });
            if life.len() > STRETCHES_KEPT {
                life.pop_front();
            }
        }
    }
}

fn observed(state: &mut State, observation: &Observation) {
    match observation {
        Observation::StoodForElection { at, .. } => (state.at, state.leads) = (*at, false),
        Observation::BecameLeader { at, .. } => (state.at, state.leads) = (*at, true),
        Observation::SteppedDown { .. } => state.leads = false,
        Observation::TermRaised { to, .. } => state.at = *to,
        Observation::EpochEntered { entered, at, .. } => {
            state.cluster = *entered;
            state.at = *at;
            state.leads = false;
        }
        Observation::Joined { cluster, last, .. } => (state.cluster, state.at) = (Some(*cluster), last.at),
        Observation::BecameSpare { .. } => (state.cluster, state.leads) = (None, false),
        Observation::Restarted { at, .. } => (state.at, state.up) = (*at, true),
        _ => {}
    }
}

const fn sign_of(observation: &Observation) -> Option<Sign> {
    match observation {
        Observation::StoodForElection { .. } => Some(Sign::Stood),
        Observation::BecameLeader { .. } => Some(Sign::Won),
        Observation::Committed { how: CommitEvidence::Counted { .. }, .. } => Some(Sign::Committed),
        Observation::ConfigurationCommitted { .. } => Some(Sign::Configured),
        Observation::EpochEntered { .. } | Observation::Joined { .. } => Some(Sign::Crossed),
        Observation::Restarted { .. } => Some(Sign::Restarted),
        _ => None,
    }
}

/// The state of a node before the first stored event, as far as it is known. `None` if the node did not
/// exist.
fn at_first(server: &Server, world: &World) -> Option<State> {
    let id = server.id();
    let node = server.node_or_disk();
    let mut cluster = None;
    let mut at = None;
    let mut up = None;
    let mut leads = None;
    for event in world.events() {
        match &event.what {
            What::Commanded { command: Command::AddSpare { node } } if *node == id => return None,
            What::Crashed { node } if *node == id => up = up.or(Some(true)),
            What::Observed { node, observation } if *node == id => match observation {
                Observation::EpochEntered { left, .. } => cluster = cluster.or(Some(Some(*left))),
                Observation::Joined { .. } => cluster = cluster.or(Some(None)),
                Observation::BecameSpare { left } => cluster = cluster.or(Some(*left)),
                Observation::Restarted { at: then, .. } => {
                    up = up.or(Some(false));
                    at = at.or(Some(*then));
                }
                Observation::StoodForElection { at: then, .. } | Observation::TermRaised { to: then, .. } => {
                    let before = EpochTerm::new(then.epoch, then.term.saturating_sub(1));
                    at = at.or(Some(before));
                }
                Observation::BecameLeader { .. } => leads = leads.or(Some(false)),
                _ => {}
            },
            _ => {}
        }
        if cluster.is_some() && at.is_some() && leads.is_some() && up.is_some() {
            break;
        }
    }
    Some(State {
        cluster: cluster.unwrap_or(node.cluster()),
        at: at.unwrap_or(node.at()),
        up: up.unwrap_or(server.is_up()),
        leads: leads.unwrap_or(node.is_leader()),
    })
}

#[cfg(test)]
mod tests {
    use recraft_sim::presets::{Preset, figure_3_parts};

    use super::*;

    fn split() -> World {
        let mut world = World::new(Preset::Figure3.run(3).setup);
        world.run_until(1_600_000);
        let split = Command::Split { cluster: ClusterId(1), into: figure_3_parts() };
        assert!(world.command(split).is_ok());
        world.run_until(2_000_000);
        let _ = world.command(Command::Crash { node: NodeId(2) });
        world.run_until(3_000_000);
        world
    }

    #[test]
    fn the_last_recorded_state_matches_the_present_node() {
        let world = split();
        let mut lives = Lives::default();
        lives.take(&world);
        for server in world.servers() {
            let node = server.node_or_disk();
            let state = lives.state(server.id(), world.now_us());
            let now = State {
                cluster: node.cluster(),
                at: node.at(),
                up: server.is_up(),
                leads: server.is_up() && node.is_leader(),
            };
            assert_eq!(state, Some(now), "{}", server.id());
            assert_eq!(lives.state(server.id(), 0).map(|state| state.cluster), Some(Some(ClusterId(1))));
            assert!(lives.of(server.id()).count() >= 2);
        }
    }

    #[test]
    fn node_histories_do_not_depend_on_steps_or_rewinds() {
        let world = split();
        let mut rewound = Lives::default();
        rewound.take(&world);
        let run =
            recraft_sim::run::Run { commands: Preset::Figure3.run(3).commands, ..Preset::Figure3.run(3) };
        let mut again = World::new(run.setup);
        let mut in_steps = Lives::default();
        for us in (0..1_600_000).step_by(16_000) {
            again.run_until(us);
            in_steps.take(&again);
        }
        let mut early = World::new(Preset::Figure3.run(3).setup);
        early.run_until(1_584_000);
        let mut fresh = Lives::default();
        fresh.take(&early);
        rewound.take(&early);
        for &node in fresh.lives.keys() {
            assert!(fresh.of(node).eq(in_steps.of(node)), "{node}");
            assert!(fresh.of(node).eq(rewound.of(node)), "{node}");
        }
        assert!(fresh.signs(0, u64::MAX).eq(in_steps.signs(0, u64::MAX)));
        assert!(fresh.signs(0, u64::MAX).count() > 0);
    }
}
