//! Plays a run again without some of its pins, one step at a time.

use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::world::World;

use super::replay::Replay;
use super::{Editor, Pin, PinId};

pub struct Rerun {
    replay: Replay,
    /// All pins. Those that are left out are switched off.
    wanted: Vec<Pin>,
}

/// What a step of a rerun was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Played {
    /// A message or a timer, with the node that has handled it.
    Event(Option<NodeId>),
    Pin(PinId),
}

impl Editor {
    /// Starts at a checkpoint before `from_us` and before the pins that are left out. This plays nothing yet.
    #[must_use]
    pub fn rerun(&self, without: &[PinId], mut from_us: u64) -> Rerun {
        let mut wanted = self.pins().to_vec();
        for pin in wanted.iter_mut().filter(|pin| without.contains(&pin.id)) {
            pin.is_on = false;
            from_us = from_us.min(pin.at_us);
        }
        let start = self.branch.checkpoints.last_where(|cursor| cursor.world.now_us() < from_us);
        let mut given = 0;
        let mut earlier = 0;
        for pin in &wanted {
            if given == start.given && pin.at_us >= start.world.now_us() {
                break;
            }
            given += usize::from(pin.is_in_run);
            earlier += 1;
        }
        Rerun { replay: Replay::new(start.world.clone(), &wanted[..earlier], u64::MAX), wanted }
    }

    /// A time before something happens, or 0. `has_happened` must stay true from then on.
    #[must_use]
    pub fn time_before(&self, has_happened: impl Fn(&World) -> bool) -> u64 {
        self.branch
            .checkpoints
            .last_where(|cursor| !has_happened(&cursor.world))
            .world
            .now_us()
            .saturating_sub(1)
    }
}

impl Rerun {
    #[must_use]
    pub const fn world(&self) -> &World {
        &self.replay.world
    }

    /// The command of a pin, if it has been played and has worked.
    #[must_use]
    pub fn command_of(&self, id: PinId) -> Option<&Command> {
        let pin = self.replay.pins.iter().rfind(|pin| pin.id == id)?;
        if pin.works() { Some(&pin.command) } else { None }
    }

    /// The time of the next pin that is on.
    #[must_use]
    pub fn next_pin_us(&self) -> Option<u64> {
        self.wanted[self.replay.pins.len()..].iter().find(|pin| pin.is_on).map(|pin| pin.at_us)
    }

    /// Plays the next event or pin. If there is none up to `until_us`, it moves the clock there and returns `None`.
    pub fn step(&mut self, until_us: u64) -> Option<Played> {
        let event_us = self.world().next_event_us();
        if let Some(pin) = self.wanted.get(self.replay.pins.len())
            && pin.at_us <= until_us
            && event_us.is_none_or(|event_us| pin.at_us < event_us)
        {
            self.replay.play(pin).ok()?;
            return Some(Played::Pin(pin.id));
        }
        let world = &mut self.replay.world;
        if event_us.is_none_or(|event_us| event_us > until_us) {
            world.run_until(until_us);
            return None;
        }
        let node = world.next_node();
        world.step();
        Some(Played::Event(node))
    }

    /// Gives a command that the run does not have. If it fails, nothing changes.
    pub fn give(&mut self, command: Command) {
        _ = self.replay.world.command(command);
    }

    /// Stops the clients that read and write all the time, because a run with them never comes to rest.
    pub fn stop_load(&mut self) {
        let load = self.world().load();
        self.give(Command::Load { clients: 0, pause_us: load.pause_us });
    }
}
