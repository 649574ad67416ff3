//! Tries edits of one branch, without changing it.

use recraft_sim::command::TimedCommand;
use recraft_sim::order::Order;
use recraft_sim::tracks::Tracks;
use recraft_sim::world::World;

use super::change::{Edit, EditError, check_time, find, move_in_time, move_to_node};
use super::pin::{Pin, PinId};
use super::read::pins_of;
use super::replay::Replay;
use crate::forecast::FORECAST_STEPS;
use crate::{Branch, Moment};

/// How far a preview plays beyond the edited pin, in microseconds.
pub const PREVIEW_US: u64 = 2_000_000;

/// A copy of a branch with its pins. Each preview begins with these pins, so the way that a drag takes does not matter.
#[derive(Clone, Debug)]
pub struct Editor {
    pub(super) branch: Branch,
    pins: Vec<Pin>,
    next_id: PinId,
    steps_max: u64,
}

/// An edited run at some time.
#[derive(Clone, Debug)]
pub struct Preview {
    pub world: World,
    /// The pins up to this time. Later ones have not been tried.
    pub pins: Vec<Pin>,
}

/// What follows from an edit.
#[derive(Clone, Debug)]
pub struct Outlook {
    /// The world at the time of the edited pin.
    pub world: World,
    pub tracks: Tracks,
    /// All pins. Those after the end of the tracks have not been tried again.
    pub pins: Vec<Pin>,
}

/// Like a [`Moment`], but it also counts the pins that are not in the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Position {
    at_us: u64,
    pub pins_before: usize,
}

impl Editor {
    pub(super) fn new(branch: &Branch, steps_max: u64) -> Result<Self, EditError> {
        let (pins, next_id) = pins_of(branch, steps_max)?;
        Ok(Self { branch: branch.clone(), pins, next_id, steps_max })
    }

    /// All pins in order of time, also those that are hollow or off.
    #[must_use]
    pub fn pins(&self) -> &[Pin] {
        &self.pins
    }

    /// The pin that an edit changes or adds.
    #[must_use]
    pub fn edited_pin(&self, edit: &Edit) -> PinId {
        match edit {
            Edit::Move { pin, .. } | Edit::Switch { pin, .. } => *pin,
            Edit::Add(_) | Edit::AddAll(_) => self.next_id,
            Edit::Remove(pins) => pins.first().copied().unwrap_or(self.next_id),
            Edit::All(edits) => edits.first().map_or(self.next_id, |first| self.edited_pin(first)),
        }
    }

    /// The edited run, [`PREVIEW_US`] after the edited pin.
    ///
    /// # Errors
    /// Says why the edit is not possible.
    pub fn preview(&self, edit: &Edit) -> Result<Preview, EditError> {
        let mut wanted = self.pins_after(edit)?;
        let at_us = find(&mut wanted, self.edited_pin(edit))?.at_us;
        self.play(&wanted, at_us.saturating_add(PREVIEW_US))
    }

    /// The edited run at any time, such as that of the cursor.
    ///
    /// # Errors
    /// Says why the edit is not possible.
    pub fn preview_at(&self, edit: &Edit, at_us: u64) -> Result<Preview, EditError> {
        check_time(at_us)?;
        self.play(&self.pins_after(edit)?, at_us)
    }

    /// Plays the edited run to its pin, and then towards `until_us` as far as a [forecast](Branch::forecast) would.
    ///
    /// # Errors
    /// Says why the edit is not possible.
    pub fn outlook(&self, edit: &Edit, until_us: u64) -> Result<Outlook, EditError> {
        let mut pins = self.pins_after(edit)?;
        let at_us = find(&mut pins, self.edited_pin(edit))?.at_us;
        // The tracks of the branch end at its head.
        let latest_start = self.position_after(at_us.min(self.branch.head.at_us));
        let start =
            self.first_difference(&pins).map_or(latest_start, |difference| difference.min(latest_start));
        let mut replay = self.replay_at(start)?;
        replay.tracks = Some(self.branch.tracks.until(&replay.world));
        replay.play_until(&pins, at_us)?;
        let world = replay.world.clone();

        replay.steps_max = world.statistics().events + FORECAST_STEPS;
        // If the steps run out, the tracks end earlier.
        _ = replay.play_until(&pins, until_us);
        pins[..replay.pins.len()].clone_from_slice(&replay.pins);
        Ok(Outlook { world, tracks: replay.tracks.unwrap_or_default(), pins })
    }

    fn play(&self, wanted: &[Pin], until_us: u64) -> Result<Preview, EditError> {
        let end = self.position_after(until_us);
        let start = self.first_difference(wanted).map_or(end, |difference| difference.min(end));
        let mut replay = self.replay_at(start)?;
        replay.play_until(wanted, until_us)?;
        Ok(Preview { world: replay.world, pins: replay.pins })
    }

    /// The list that an edit makes. Only a replay can tell what becomes of its pins.
    pub(super) fn pins_after(&self, edit: &Edit) -> Result<Vec<Pin>, EditError> {
        let mut pins = self.pins.clone();
        self.apply(edit, &mut pins)?;
        sort(&mut pins);
        Ok(pins)
    }

    fn apply(&self, edit: &Edit, pins: &mut Vec<Pin>) -> Result<(), EditError> {
        match edit {
            Edit::Move { pin, at_us, node } => {
                move_in_time(pins, *pin, *at_us)?;
                if let Some(node) = node {
                    move_to_node(pins, *pin, *node)?;
                }
            }
            Edit::Switch { pin, on } => find(pins, *pin)?.is_on = *on,
            Edit::Add(timed) => self.add(std::slice::from_ref(timed), pins)?,
            Edit::AddAll(commands) => self.add(commands, pins)?,
            Edit::Remove(removed) => pins.retain(|pin| !removed.contains(&pin.id)),
            Edit::All(edits) => edits.iter().try_for_each(|edit| self.apply(edit, pins))?,
        }
        Ok(())
    }

    fn add(&self, commands: &[TimedCommand], pins: &mut Vec<Pin>) -> Result<(), EditError> {
        commands.iter().try_for_each(|timed| check_time(timed.at_us))?;
        let Some(first) = commands.first() else { return Ok(()) };
        let start = self.position_after(first.at_us);
        let mut replay = self.replay_at(start)?;
        let mut later = self.pins[start.pins_before..].iter().peekable();
        let free_id = pins.iter().map(|pin| pin.id.0 + 1).fold(self.next_id.0, u32::max);
        for (id, timed) in (free_id..).zip(commands) {
            while let Some(pin) = later.next_if(|pin| pin.at_us <= timed.at_us) {
                replay.play(pin)?;
            }
            replay.run_until(timed.at_us)?;
            let pin = replay.new_pin(PinId(id), timed);
            replay.play(&pin)?;
            pins.push(pin);
        }
        Ok(())
    }

    /// Where a run with the `wanted` pins can begin to differ. `None` if they are the pins of the editor.
    pub(super) fn first_difference(&self, wanted: &[Pin]) -> Option<Position> {
        let pins_before = self.pins.iter().zip(wanted).take_while(|(own, other)| own == other).count();
        let differing = self.pins.get(pins_before).into_iter().chain(wanted.get(pins_before));
        let at_us = differing.map(|pin| pin.at_us).min()?;
        Some(Position { at_us, pins_before })
    }

    pub(super) fn position_after(&self, at_us: u64) -> Position {
        Position { at_us, pins_before: self.pins.partition_point(|pin| pin.at_us <= at_us) }
    }

    pub(super) fn moment_of(&self, position: Position) -> Moment {
        let given = self.pins[..position.pins_before].iter().filter(|pin| pin.is_in_run).count();
        Moment { at_us: position.at_us, given }
    }

    pub(super) fn replay_at(&self, position: Position) -> Result<Replay, EditError> {
        let moment = self.moment_of(position);
        // Up to the head and up to the last pin, the run is known to be short enough.
        let known_us = self.pins.last().map_or(0, |pin| pin.at_us).max(self.branch.head.at_us);
        let cursor = self.branch.cursor_at(Moment { at_us: moment.at_us.min(known_us), ..moment });
        let mut replay = Replay::new(cursor.world, &self.pins[..position.pins_before], self.steps_max);
        replay.run_until(moment.at_us)?;
        Ok(replay)
    }
}

fn sort(pins: &mut [Pin]) {
    pins.order_by_key(|pin| (pin.at_us, pin.id));
}
