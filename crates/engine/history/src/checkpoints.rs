//! Checkpoints: copies of the world. To show an earlier moment, the page replays the run from the checkpoint
//! before it.

use std::rc::Rc;

use super::cursor::Cursor;
use super::{Moment, WINDOW};

/// How much work lies between two checkpoints at first, in steps.
pub const SPACING: u64 = 4096;
/// How many checkpoints a branch keeps at most.
pub const CHECKPOINTS_MAX: usize = 128;
/// How many checkpoints all branches keep together at most, unless each branch has only [`CHECKPOINTS_MIN`].
pub const ALL_CHECKPOINTS_MAX: usize = 256;
/// How many checkpoints each branch may always keep.
const CHECKPOINTS_MIN: usize = 16;

/// The checkpoints of a branch, in order. The first is the start of the run.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    kept: Vec<Rc<Cursor>>,
    spacing: u64,
    limit: usize,
}

impl Checkpoints {
    pub(super) fn new(beginning: &Cursor, spacing: u64) -> Self {
        Self { kept: vec![Rc::new(beginning.clone())], spacing, limit: CHECKPOINTS_MAX }
    }

    /// Keeps a copy of the cursor if the last checkpoint is far enough back.
    pub(super) fn offer(&mut self, cursor: &Cursor) {
        let (effort, seq) = self.kept.last().map_or((0, 0), |last| (last.effort(), last.world.last_seq()));
        if cursor.effort() >= effort + self.spacing {
            // Usually, a replay from the checkpoint before finds the last events. Where little happens, that
            // checkpoint may not reach far enough back. So this one keeps its events. They are few, and
            // copies share them.
            let few = cursor.world.last_seq() - seq < WINDOW;
            self.kept.push(Rc::new(cursor.with_events(if few { WINDOW as usize } else { 0 })));
            self.thin();
        }
    }

    /// Sets the limit of this branch when there are this many branches.
    pub(super) fn share_among(&mut self, branches: usize) {
        self.limit = (ALL_CHECKPOINTS_MAX / branches.max(1)).clamp(CHECKPOINTS_MIN, CHECKPOINTS_MAX);
        self.thin();
    }

    fn thin(&mut self) {
        while self.kept.len() > self.limit {
            let mut place = 0;
            self.kept.retain(|_| {
                place += 1;
                place % 2 == 1
            });
            self.spacing *= 2;
        }
    }

    /// The checkpoints up to a moment.
    pub(super) fn until(&self, moment: Moment) -> Self {
        let kept = self.kept[..=self.place_before(moment)].to_vec();
        Self { kept, ..*self }
    }

    /// Whether a checkpoint lies after the first moment, and not after the second.
    pub(super) fn any_between(&self, after: Moment, until: Moment) -> bool {
        self.kept[self.place_before(until)].moment() > after
    }

    /// The place of the last checkpoint at or before a moment.
    pub(super) fn place_before(&self, moment: Moment) -> usize {
        self.kept.partition_point(|checkpoint| checkpoint.moment() <= moment).saturating_sub(1)
    }

    /// The place of the last checkpoint before an event.
    pub(super) fn place_before_event(&self, seq: u64) -> usize {
        self.kept.partition_point(|checkpoint| checkpoint.world.last_seq() < seq).saturating_sub(1)
    }

    /// The last checkpoint that meets a condition, or else the first one. The condition must hold up to some moment, and never after it.
    pub(super) fn last_where(&self, condition: impl Fn(&Cursor) -> bool) -> &Cursor {
        self.at(self.kept.partition_point(|checkpoint| condition(checkpoint)).saturating_sub(1))
    }

    /// The checkpoint at a place, or the last one if there are fewer.
    pub(super) fn at(&self, place: usize) -> &Cursor {
        &self.kept[place.min(self.kept.len() - 1)]
    }

    pub(super) fn len(&self) -> usize {
        self.kept.len()
    }
}
