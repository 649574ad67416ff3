//! Finds out what becomes of each pin after an edit. This takes a replay up to the last pin, which can be done in slices.

use super::editor::Position;
use super::replay::Replay;
use super::{EditError, Editor, Pin};

pub(crate) struct Resolution {
    wanted: Vec<Pin>,
    /// Before this position, the wanted pins are those of the editor.
    start: Position,
    replay: Replay,
}

impl Resolution {
    pub(super) fn new(editor: &Editor, wanted: Vec<Pin>, start: Position) -> Result<Self, EditError> {
        // There are no checkpoints beyond the head.
        let first = start.min(editor.position_after(editor.branch.head.at_us));
        let mut replay = editor.replay_at(first)?;
        replay.pins.clone_from_slice(&wanted[..first.pins_before]);
        Ok(Self { wanted, start, replay })
    }

    /// Plays about this many steps. Returns whether all pins have been tried.
    pub(crate) fn go_on(&mut self, steps: &mut u64) -> Result<bool, EditError> {
        while let Some(pin) = self.wanted.get(self.replay.pins.len()) {
            if !self.replay.approach_pin(pin.at_us, steps)? {
                return Ok(false);
            }
            if self.replay.pins.len() >= self.start.pins_before {
                self.replay.play(pin)?;
            } else if pin.is_in_run {
                self.replay.carry_out(pin.clone());
            } else {
                self.replay.pins.push(pin.clone());
            }
        }
        Ok(true)
    }

    /// Plays the rest, and returns all pins.
    pub(super) fn finish(mut self) -> Result<Vec<Pin>, EditError> {
        let mut steps = u64::MAX;
        self.go_on(&mut steps)?;
        Ok(self.replay.pins)
    }

    pub(crate) fn wanted(&self) -> &[Pin] {
        &self.wanted
    }

    /// How much simulated time is still to be played.
    pub(crate) fn left_us(&self) -> u64 {
        self.wanted.last().map_or(0, |last| last.at_us).saturating_sub(self.replay.world.now_us())
    }
}
