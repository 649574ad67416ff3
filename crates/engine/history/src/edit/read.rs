//! Finds the pins of a branch. It has saved those of its last edit, but it may have gained and lost commands since.

use std::collections::VecDeque;

use recraft_sim::command::TimedCommand;

use super::change::EditError;
use super::pin::{Pin, PinId, PinOutline};
use super::replay::Replay;
use super::saved::SavedPin;
use crate::{Branch, Moment};

/// A pin as the branch has it, before a replay has tried it.
enum Untried {
    /// A command that was given after the last edit.
    New(PinId, TimedCommand),
    /// A pin of the last edit. It is in the run if it has a command there.
    Saved(Box<Pin>),
}

/// Replays a branch up to its last pin, in slices. Then the branch knows its pins, so its editor needs no replay.
pub struct PinReader {
    untried: VecDeque<Untried>,
    replay: Replay,
    /// How many of the pins so far are in the run.
    given: usize,
}

/// The pins of a branch in order of time, and the first id that is still free.
pub(super) fn pins_of(branch: &Branch, steps_max: u64) -> Result<(Vec<Pin>, PinId), EditError> {
    if let Some(mut reader) = PinReader::new(branch, steps_max) {
        reader.go_on(branch, u64::MAX)?;
    }
    let (all, next_id) = untried_pins(branch);
    Ok((branch.known_pins.borrow()[..all.len()].to_vec(), next_id))
}

impl Branch {
    /// The pins that are on, in order of time. Unlike an editor, this needs no replay.
    #[must_use]
    pub fn pin_outlines(&self) -> Vec<PinOutline> {
        let mut outlines = Vec::new();
        for untried in untried_pins(self).0 {
            match untried {
                Untried::New(id, TimedCommand { at_us, command }) => {
                    outlines.push(PinOutline { id, at_us, command, is_in_run: true });
                }
                Untried::Saved(pin) if pin.is_on => {
                    let Pin { id, at_us, is_in_run, intent, .. } = *pin;
                    outlines.push(PinOutline { id, at_us, command: intent.command, is_in_run });
                }
                Untried::Saved(_) => {}
            }
        }
        outlines
    }
}

impl PinReader {
    /// `None` if the branch knows all its pins.
    pub(super) fn new(branch: &Branch, steps_max: u64) -> Option<Self> {
        let (all, _) = untried_pins(branch);
        let known = branch.known_pins.borrow().clone();
        let same = all.iter().zip(known.iter()).take_while(|(untried, pin)| untried.is(pin)).count();
        // There are no checkpoints beyond the head.
        let start_us = all.get(same)?.at_us().min(branch.head.at_us);
        let known = &known[..known[..same].partition_point(|pin| pin.at_us <= start_us)];

        let given = known.iter().filter(|pin| pin.is_in_run).count();
        let start = branch.cursor_at(Moment { at_us: start_us, given });
        let replay = Replay::new(start.world.without_checks(), known, steps_max);
        Some(Self { untried: all.into_iter().skip(known.len()).collect(), replay, given })
    }

    /// Plays about this many steps of the branch, whose commands must not have changed. Returns whether it has found all pins.
    ///
    /// # Errors
    /// If the last command is too far ahead.
    pub fn go_on(&mut self, branch: &Branch, mut steps: u64) -> Result<bool, EditError> {
        while let Some(at_us) = self.untried.front().map(Untried::at_us) {
            self.skip_to_checkpoint(branch, Moment { at_us, given: self.given });
            if !self.replay.approach_pin(at_us, &mut steps)? {
                return Ok(false);
            }
            self.try_next_pin();
        }
        branch.known_pins.replace(self.replay.pins.as_slice().into());
        Ok(true)
    }

    #[must_use]
    pub fn percent(&self) -> u64 {
        let Some(last) = self.untried.back() else { return 100 };
        self.replay.world.now_us() * 100 / last.at_us().max(1)
    }

    fn skip_to_checkpoint(&mut self, branch: &Branch, before: Moment) {
        let checkpoint = branch.checkpoints.at(branch.checkpoints.place_before(before));
        if checkpoint.world.now_us() > self.replay.world.now_us() {
            self.replay.world = checkpoint.world.clone().without_checks();
        }
    }

    fn try_next_pin(&mut self) {
        let replay = &mut self.replay;
        match self.untried.pop_front() {
            None => {}
            Some(Untried::Saved(pin)) if !pin.is_in_run => replay.leave_out(*pin),
            Some(Untried::Saved(pin)) => {
                replay.carry_out(*pin);
                self.given += 1;
            }
            Some(Untried::New(id, timed)) => {
                replay.carry_out(replay.new_pin(id, &timed));
                self.given += 1;
                if let Some(pin) = replay.pins.last_mut() {
                    pin.intent.was_refused = pin.misfit.is_some();
                }
            }
        }
    }
}

fn untried_pins(branch: &Branch) -> (Vec<Untried>, PinId) {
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
            all.push(Untried::New(next_id, timed.clone()));
            next_id.0 += 1;
        }
    }
    all.extend(saved.filter_map(without_command));
    (all, next_id)
}

/// `None` if the pin had a command, which undo or a command in the past has left on the parent branch.
fn without_command(saved: &SavedPin) -> Option<Untried> {
    if saved.given.is_some() { None } else { Some(Untried::Saved(Box::new(saved.to_pin()))) }
}

impl Untried {
    const fn at_us(&self) -> u64 {
        match self {
            Self::New(_, timed) => timed.at_us,
            Self::Saved(pin) => pin.at_us,
        }
    }

    /// Whether a replay would turn it into this pin, if all earlier pins are the same.
    fn is(&self, known: &Pin) -> bool {
        match self {
            Self::New(id, timed) => known.id == *id && known.is_in_run && known.timed() == *timed,
            Self::Saved(pin) => {
                let facts = |pin: &Pin| (pin.id, pin.at_us, pin.is_on, pin.is_in_run);
                facts(pin) == facts(known)
                    && pin.intent == known.intent
                    && (!pin.is_in_run || pin.command == known.command)
            }
        }
    }
}
