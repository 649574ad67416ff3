//! Plays pins one after the other, and notes what becomes of each.

use recraft_protocol::observation::Observation;
use recraft_protocol::types::ClusterId;
use recraft_sim::command::{CommandKind, TimedCommand};
use recraft_sim::event::{Event, What};
use recraft_sim::tracks::Tracks;
use recraft_sim::world::World;

use super::change::EditError;
use super::intent::Intent;
use super::ledger::Ledger;
use super::pin::{Made, Misfit, Pin, PinId};

/// A pin is tried on a copy of the world, which is about as much work as this many steps.
const STEPS_OF_PIN: u64 = 16;

pub(super) struct Replay {
    pub world: World,
    /// The pins up to the present moment of the world.
    pub pins: Vec<Pin>,
    /// If there are tracks, they follow the world.
    pub tracks: Option<Tracks>,
    ledger: Ledger,
    /// How many steps the run may have. A command can be a day ahead, and a run under load never rests.
    pub steps_max: u64,
}

impl Replay {
    /// `world` has had the `earlier` pins.
    pub(super) fn new(world: World, earlier: &[Pin], steps_max: u64) -> Self {
        Self { world, pins: earlier.to_vec(), tracks: None, ledger: Ledger::of(earlier), steps_max }
    }

    pub(super) fn run_until(&mut self, us: u64) -> Result<(), EditError> {
        let mut steps_left = u64::MAX;
        self.approach_pin(us, &mut steps_left).map(drop)
    }

    /// Plays towards the time of a pin, and counts the work down in `steps_left`. Returns whether it has arrived.
    pub(super) fn approach_pin(&mut self, us: u64, steps_left: &mut u64) -> Result<bool, EditError> {
        while self.world.next_event_us().is_some_and(|due_us| due_us <= us) {
            if self.world.statistics().events >= self.steps_max {
                return Err(EditError::TooLong);
            }
            if *steps_left == 0 {
                return Ok(false);
            }
            *steps_left -= 1;
            self.world.step();
            self.extend_tracks();
        }
        if *steps_left == 0 {
            return Ok(false);
        }
        *steps_left = steps_left.saturating_sub(STEPS_OF_PIN);
        self.world.run_until(us);
        self.extend_tracks();
        Ok(true)
    }

    fn extend_tracks(&mut self) {
        if let Some(tracks) = &mut self.tracks {
            tracks.follow(&self.world);
        }
    }

    /// The pin for a command that is given now.
    pub(super) fn new_pin(&self, id: PinId, timed: &TimedCommand) -> Pin {
        Pin::new(id, timed.at_us, Intent::of(&timed.command, &self.world, &self.ledger))
    }

    /// Plays to the time of a pin. Then it carries out what the pin means there, if the pin is on and works.
    pub(super) fn play(&mut self, pin: &Pin) -> Result<(), EditError> {
        self.run_until(pin.at_us)?;
        let mut pin = Pin { is_on: pin.is_on, ..Pin::new(pin.id, pin.at_us, pin.intent.clone()) };
        let is_translated = self.try_on_copy(&mut pin);
        if pin.is_on && is_translated && (pin.misfit.is_none() || pin.intent.was_refused) {
            self.carry_out(pin);
        } else {
            self.pins.push(pin);
        }
        Ok(())
    }

    /// Plays to a time, with those of `all` pins that it has not had yet.
    pub(super) fn play_until(&mut self, all: &[Pin], until_us: u64) -> Result<(), EditError> {
        for pin in all[self.pins.len()..].iter().take_while(|pin| pin.at_us <= until_us) {
            self.play(pin)?;
        }
        self.run_until(until_us)
    }

    /// Notes a pin that is not in the run, with the reason.
    pub(super) fn leave_out(&mut self, mut pin: Pin) {
        self.try_on_copy(&mut pin);
        self.pins.push(pin);
    }

    /// Carries out the command of a pin as it is.
    pub(super) fn carry_out(&mut self, mut pin: Pin) {
        let first_cluster = self.world.next_cluster();
        let txid = self.world.next_transaction();
        pin.misfit = give(&pin, &mut self.world).err();
        self.extend_tracks();
        pin.is_in_run = true;
        pin.made = Made {
            clusters: (first_cluster.0..self.world.next_cluster().0).map(ClusterId).collect(),
            merge: if self.world.next_transaction() == txid { None } else { Some(txid) },
        };
        self.ledger.note(&pin);
        self.pins.push(pin);
    }

    /// Translates the command of a pin, and sets its misfit if the pin is on. Returns whether there is a translation.
    fn try_on_copy(&self, pin: &mut Pin) -> bool {
        match pin.intent.command_in(&self.world, &self.ledger) {
            Ok(command) => {
                pin.command = command;
                if pin.is_on {
                    pin.misfit = give(pin, &mut self.world.clone()).err();
                }
                true
            }
            Err(misfit) => {
                if pin.is_on {
                    pin.misfit = Some(misfit);
                }
                false
            }
        }
    }
}

/// A leader that is paused, or waits for its disk, refuses a request later. Only the events of the run show that.
fn give(pin: &Pin, world: &mut World) -> Result<(), Misfit> {
    let seq = world.last_seq();
    world.command(pin.command.clone()).map_err(Misfit::Fails)?;
    if pin.command.kind() != CommandKind::AdminRequest {
        return Ok(());
    }
    let is_refusal = |event: &&Event| {
        matches!(event.what, What::Observed { observation: Observation::RequestRefused { .. }, .. })
    };
    match world.events_since(seq).find(is_refusal) {
        Some(refusal) => Err(Misfit::Refused(Box::new(refusal.clone()))),
        None => Ok(()),
    }
}
