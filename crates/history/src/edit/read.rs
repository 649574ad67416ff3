//! Finds the pins of a branch. It has saved those of its last edit, but it may have gained and lost commands since.

use recraft_sim::command::TimedCommand;

use super::change::EditError;
use super::pin::{Pin, PinId};
use super::replay::Replay;
use super::saved::SavedPin;
use crate::{Branch, Moment};

/// A pin as the branch has it, before a replay has tried it.
enum Untried<'a> {
    /// A command that was given after the last edit.
    New(PinId, &'a TimedCommand),
    /// A pin of the last edit. It is in the run if it has a command there.
    Saved(Box<Pin>),
}

/// The pins of a branch in order of time, and the first id that is still free.
pub(super) fn pins_of(branch: &Branch, steps_max: u64) -> Result<(Vec<Pin>, PinId), EditError> {
    let (all, next_id) = untried_pins(branch);
    let known = branch.known_pins.borrow().clone();
    let same = all.iter().zip(known.iter()).take_while(|(untried, pin)| untried.is(pin)).count();
    let known = &known[..same];
    let Some(first) = all.get(same) else { return Ok((known.to_vec(), next_id)) };

    // Beyond the head and the known pins, only the replay limits the steps.
    let reached_us = branch.head.at_us.max(known.last().map_or(0, |pin| pin.at_us));
    let mut given = known.iter().filter(|pin| pin.is_in_run).count();
    let start = branch.cursor_at(Moment { at_us: first.at_us().min(reached_us), given });
    let mut replay = Replay::new(start.world.without_checks(), known, steps_max);
    for untried in all.into_iter().skip(same) {
        go_to(&mut replay, branch, Moment { at_us: untried.at_us(), given })?;
        match untried {
            Untried::Saved(pin) if !pin.is_in_run => replay.leave_out(*pin),
            Untried::Saved(pin) => {
                replay.carry_out(*pin);
                given += 1;
            }
            Untried::New(id, timed) => {
                replay.carry_out(replay.new_pin(id, timed));
                given += 1;
                if let Some(pin) = replay.pins.last_mut() {
                    pin.intent.was_refused = pin.misfit.is_some();
                }
            }
        }
    }
    branch.known_pins.replace(replay.pins.as_slice().into());
    Ok((replay.pins, next_id))
}

fn untried_pins(branch: &Branch) -> (Vec<Untried<'_>>, PinId) {
    let mut all = Vec::new();
    let mut next_id = branch.pins.next_id;
    let mut saved = branch.pins.list.iter().peekable();
    for timed in branch.commands() {
        // A command that was given after the edit comes after all saved pins of its time.
        while let Some(other) = saved.next_if(|pin| pin.at_us <= timed.at_us && !pin.is_of(timed)) {
            all.extend(without_command(other));
        }
        if let Some(pin) = saved.next_if(|pin| pin.is_of(timed)) {
            all.push(Untried::Saved(Box::new(Pin {
                command: timed.command.clone(),
                is_in_run: true,
                ..pin.to_pin()
            })));
        } else {
            all.push(Untried::New(next_id, timed));
            next_id.0 += 1;
        }
    }
    all.extend(saved.filter_map(without_command));
    (all, next_id)
}

/// `None` if the pin had a command, which undo or a command in the past has left on the parent branch.
fn without_command(saved: &SavedPin) -> Option<Untried<'_>> {
    if saved.given.is_some() { None } else { Some(Untried::Saved(Box::new(saved.to_pin()))) }
}

impl Untried<'_> {
    const fn at_us(&self) -> u64 {
        match self {
            Self::New(_, timed) => timed.at_us,
            Self::Saved(pin) => pin.at_us,
        }
    }

    /// Whether a replay would turn it into this pin, if all earlier pins are the same.
    fn is(&self, known: &Pin) -> bool {
        match self {
            Self::New(id, timed) => known.id == *id && known.is_in_run && known.timed() == **timed,
            Self::Saved(pin) => {
                let facts = |pin: &Pin| (pin.id, pin.at_us, pin.is_on, pin.is_in_run);
                facts(pin) == facts(known)
                    && pin.intent == known.intent
                    && (!pin.is_in_run || pin.command == known.command)
            }
        }
    }
}

/// Plays to a moment before the next command, from a checkpoint if that is closer.
fn go_to(replay: &mut Replay, branch: &Branch, moment: Moment) -> Result<(), EditError> {
    let checkpoint = branch.checkpoints.at(branch.checkpoints.place_before(moment));
    if checkpoint.world.now_us() > replay.world.now_us() {
        replay.world = checkpoint.world.clone().without_checks();
    }
    replay.run_until(moment.at_us)
}
