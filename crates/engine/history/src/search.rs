//! Finds the next or the previous event of a kind.

use std::cell::Cell;

use recraft_checks::shared_vec::SharedVec;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::NodeId;
use recraft_sim::command::TimedCommand;
use recraft_sim::event::{Event, What};

use super::cursor::{Cursor, Step};
use super::marks::{MarkKind, MarkKinds};
use super::{History, Moment};

/// How far the search goes beyond the played part, in simulated microseconds and in steps.
const AHEAD_US: u64 = 10_000_000;
const AHEAD_HAPPENINGS: u64 = 20_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// Stops at every step and command.
    Anything,
    /// Stops where a [named step](recraft_sim::steps) begins, and where a rule is violated.
    NamedStep,
    /// Stops at events of these kinds.
    At(MarkKinds),
    /// Stops when a message arrives at this node.
    ArrivalAt(NodeId),
}

impl Stop {
    fn is_at(self, step: Step, cursor: &Cursor) -> bool {
        match self {
            Self::Anything => step != Step::Look,
            Self::NamedStep => {
                cursor.has_begun_named_step() || Self::At(MarkKinds::VIOLATIONS).is_at(step, cursor)
            }
            Self::At(kinds) => cursor.fresh().any(|event| kinds.has(event)),
            Self::ArrivalAt(node) => step == Step::Happening(Some(node)),
        }
    }
}

impl History {
    /// The next moment of this kind after the cursor. Beyond the played part, it is the moment that will come
    /// if you do nothing. `None` if there is none within ten simulated seconds after the head.
    #[must_use]
    pub fn next(&self, stop: Stop) -> Option<Moment> {
        let known = self.known_next(stop).map(|seq| self.branch().checkpoint_before_event(seq));
        let start = known.filter(|checkpoint| checkpoint.moment() > self.moment()).unwrap_or(&self.cursor);
        let end_us = self.branch().head.max(self.moment()).at_us.saturating_add(AHEAD_US);
        self.look_ahead(start, end_us, &|step, cursor| stop.is_at(step, cursor))
    }

    /// The next moment after the cursor with an event for which `looked_for` is true. The search ends after
    /// `within_us` simulated microseconds. See also [`Self::next`].
    #[must_use]
    pub fn next_event(&self, within_us: u64, looked_for: &dyn Fn(&Event) -> bool) -> Option<Moment> {
        let end_us = self.moment().at_us.saturating_add(within_us);
        self.look_ahead(&self.cursor, end_us, &|_, cursor| cursor.fresh().any(looked_for))
    }

    /// Follows the commands of a run to their end: the next moment at which one is given, a leader commits or a client gets its
    /// answer, or else the last one at which a follower learns of a commit. `None` if nothing of this is to come.
    #[must_use]
    pub fn next_completion(&self) -> Option<Moment> {
        let is_answer = |event: &Event| matches!(event.what, What::ClientAnswered { .. });
        let is_applied = |event: &Event| {
            matches!(event.what, What::Observed { observation: Observation::Committed { .. }, .. })
        };
        let end_us = self.moment().at_us.saturating_add(AHEAD_US);
        let last_applied = Cell::new(None);
        let next = self.look_ahead(&self.cursor, end_us, &|step, cursor| {
            if cursor.fresh().any(is_applied) {
                last_applied.set(Some(cursor.moment()));
            }
            step == Step::Command
                || cursor.fresh().any(|event| MarkKinds::COMMITS.has(event) || is_answer(event))
        });
        next.or(last_applied.get())
    }

    fn look_ahead(&self, start: &Cursor, end_us: u64, hit: &dyn Fn(Step, &Cursor) -> bool) -> Option<Moment> {
        let from = self.moment();
        let branch = self.branch();
        let mut ahead = start.clone();
        let mut beyond = 0;
        while beyond < AHEAD_HAPPENINGS
            && let Some(step) = ahead.step(&branch.commands, Moment::after(end_us))
        {
            if hit(step, &ahead) && ahead.moment() > from {
                return Some(ahead.moment());
            }
            beyond += u64::from(ahead.moment() > branch.head.max(from));
        }
        None
    }

    /// The last moment of this kind before the cursor.
    #[must_use]
    pub fn previous(&self, stop: Stop) -> Option<Moment> {
        let to = self.moment();
        let branch = self.branch();
        let mut until = to;
        let mut place = branch.checkpoints.place_before(to);
        loop {
            let start = branch.checkpoints.at(place);
            let found = last_between(start, &branch.commands, until, to, stop);
            if found.is_some() || place == 0 {
                return found;
            }
            until = start.moment();
            place = self.place_to_look(stop, place - 1, until);
        }
    }

    /// The number of the first event after the cursor that is marked with one of these kinds.
    fn known_next(&self, stop: Stop) -> Option<u64> {
        let Stop::At(kinds) = stop else { return None };
        let seq = self.world().last_seq();
        let marks = self.branch().marks();
        let next = |kind: &MarkKind| {
            let track = marks.of(*kind);
            let mark = track.get(track.partition_point(|mark| mark.last_seq <= seq))?;
            Some(mark.first_seq.max(seq + 1))
        };
        kinds.0.iter().filter_map(next).min()
    }

    /// The position of the latest checkpoint after which the searched event can be, before `until`. It is not
    /// after `place`.
    fn place_to_look(&self, stop: Stop, place: usize, until: Moment) -> usize {
        let branch = self.branch();
        let kinds = match stop {
            Stop::At(kinds) => kinds,
            Stop::NamedStep => {
                // Between two checkpoints with the same counts, there is nothing to find.
                let counts = |place| {
                    let world = &branch.checkpoints.at(place).world;
                    (world.steps().count(), world.checks().violations().count())
                };
                return (0..=place).rev().find(|&place| counts(place) != counts(place + 1)).unwrap_or(0);
            }
            Stop::Anything | Stop::ArrivalAt(_) => return place,
        };
        let latest = |kind: &MarkKind| {
            let track = branch.marks.of(*kind);
            let before = track.partition_point(|mark| mark.first_us <= until.at_us);
            before.checked_sub(1).map(|nth| track[nth].last_seq)
        };
        let seq = kinds.0.iter().filter_map(latest).max();
        seq.map_or(0, |seq| branch.checkpoints.place_before_event(seq)).min(place)
    }
}

/// The last moment of this kind between `start` and `until`. It is before `before`.
fn last_between(
    start: &Cursor,
    commands: &SharedVec<TimedCommand>,
    until: Moment,
    before: Moment,
    stop: Stop,
) -> Option<Moment> {
    let mut cursor = start.clone();
    let mut last = None;
    while let Some(step) = cursor.step(commands, until) {
        let moment = cursor.moment();
        if moment >= before {
            break;
        }
        if stop.is_at(step, &cursor) {
            last = Some(moment);
        }
    }
    last
}
