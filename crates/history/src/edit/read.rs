//! Finds the pins of a branch. It has saved those of its last edit, but it may have gained and lost commands since.

use recraft_sim::command::TimedCommand;

use super::change::EditError;
use super::pin::{Pin, PinId};
use super::replay::Replay;
use super::saved::SavedPin;
use crate::{Branch, Moment};

/// The pins of a branch in order of time, and the first id that is still free.
pub(super) fn pins_of(branch: &Branch, steps_max: u64) -> Result<(Vec<Pin>, PinId), EditError> {
    let start = branch.checkpoints.at(0).world.clone().without_checks();
    let mut reader =
        Reader { branch, replay: Replay::new(start, &[], steps_max), given: 0, next_id: branch.pins.next_id };
    let mut saved = branch.pins.list.iter().peekable();
    for timed in branch.commands() {
        // A command that was given after the edit comes after all saved pins of its time.
        while let Some(other) = saved.next_if(|pin| pin.at_us <= timed.at_us && !pin.is_of(timed)) {
            reader.read_pin_without_command(other)?;
        }
        reader.read_command(timed, saved.next_if(|pin| pin.is_of(timed)))?;
    }
    for other in saved {
        reader.read_pin_without_command(other)?;
    }
    Ok((reader.replay.pins, reader.next_id))
}

struct Reader<'a> {
    branch: &'a Branch,
    replay: Replay,
    /// How many commands have been read.
    given: usize,
    next_id: PinId,
}

impl Reader<'_> {
    fn read_command(&mut self, timed: &TimedCommand, saved: Option<&SavedPin>) -> Result<(), EditError> {
        self.go_to(timed.at_us)?;
        self.given += 1;
        if let Some(saved) = saved {
            self.replay.carry_out(Pin { command: timed.command.clone(), ..saved.to_pin() });
            return Ok(());
        }
        self.replay.carry_out(self.replay.new_pin(self.next_id, timed));
        self.next_id.0 += 1;
        if let Some(pin) = self.replay.pins.last_mut() {
            pin.intent.was_refused = pin.misfit.is_some();
        }
        Ok(())
    }

    fn read_pin_without_command(&mut self, saved: &SavedPin) -> Result<(), EditError> {
        if saved.given.is_some() {
            // Undo or a command in the past has left this command on the parent branch.
            return Ok(());
        }
        self.go_to(saved.at_us)?;
        self.replay.leave_out(saved.to_pin());
        Ok(())
    }

    /// Plays to a time before the next command, from a checkpoint if that is closer.
    fn go_to(&mut self, at_us: u64) -> Result<(), EditError> {
        let checkpoints = &self.branch.checkpoints;
        let checkpoint = checkpoints.at(checkpoints.place_before(Moment { at_us, given: self.given }));
        if checkpoint.world.now_us() > self.replay.world.now_us() {
            self.replay.world = checkpoint.world.clone().without_checks();
        }
        self.replay.run_until(at_us)
    }
}
