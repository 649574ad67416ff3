//! Compares two branches: where they first differ, and the world at the end of each.

use std::collections::VecDeque;

use recraft_sim::command::TimedCommand;
use recraft_sim::event::{Event, What};
use recraft_sim::run::Run;
use recraft_sim::world::World;

use crate::measure::{Figures, Meter};

use super::branch::{Branch, BranchId};
use super::cursor::Cursor;
use super::{History, Moment};

/// How many steps after the fork the search for the first different event ends.
const HAPPENINGS_MAX: u64 = 20_000;

#[derive(Clone, Debug)]
pub struct Comparison {
    /// The last moment up to which both branches are the same.
    pub same_until: Moment,
    /// The first command of each branch that differs from the other branch.
    pub commands: [Option<TimedCommand>; 2],
    /// The first events that differ, without the commands themselves. `None` for a branch in which nothing
    /// more happens.
    pub events: [Option<Event>; 2],
    /// The world at the end of each branch, as far as it has been played.
    pub ends: [World; 2],
    /// The figures of each branch, from where they differ to its end.
    pub figures: [Figures; 2],
}

impl History {
    /// Compares two branches. Returns `None` if one of them does not exist.
    #[must_use]
    pub fn compare(&self, one: BranchId, other: BranchId) -> Option<Comparison> {
        let branches = [self.get(one)?, self.get(other)?];
        let same_until = common(branches[0], branches[1]);
        Some(Comparison {
            same_until,
            commands: branches.map(|branch| branch.done(same_until.given).cloned()),
            events: first_difference(branches, same_until),
            ends: branches.map(|branch| branch.cursor_at(branch.head).world),
            figures: branches.map(|branch| {
                let run = Run {
                    setup: self.setup.clone(),
                    commands: branch.commands.iter().take(branch.head.given).cloned().collect(),
                };
                Meter::of(&run, branch.head.at_us).so_far(same_until.at_us, branch.head.at_us)
            }),
        })
    }
}

/// The last moment up to which two branches are the same.
pub(super) fn common(one: &Branch, other: &Branch) -> Moment {
    let limit = one.head.given.min(other.head.given);
    let same = one.commands.iter().zip(other.commands.iter()).take(limit).take_while(|(a, b)| a == b).count();
    let next_us = |branch: &Branch| branch.done(same).map_or(branch.head.at_us, |next| next.at_us);
    Moment { at_us: next_us(one).min(next_us(other)), given: same }
}

/// Reads the events of a branch one after the other.
struct Reader<'a> {
    branch: &'a Branch,
    cursor: Cursor,
    waiting: VecDeque<Event>,
    end: u64,
}

impl Iterator for Reader<'_> {
    type Item = Event;

    /// The next event that is not a command.
    fn next(&mut self) -> Option<Event> {
        while self.waiting.is_empty() {
            if self.cursor.happenings() >= self.end {
                return None;
            }
            self.cursor.step(&self.branch.commands, self.branch.head)?;
            let command =
                |event: &&Event| !matches!(event.what, What::Commanded { .. } | What::CommandFailed { .. });
            self.waiting.extend(self.cursor.fresh().filter(command).cloned());
        }
        self.waiting.pop_front()
    }
}

fn first_difference(branches: [&Branch; 2], from: Moment) -> [Option<Event>; 2] {
    let [mut one, mut other] = branches.map(|branch| {
        let cursor = branch.cursor_at(from);
        Reader { end: cursor.happenings() + HAPPENINGS_MAX, waiting: VecDeque::new(), cursor, branch }
    });
    loop {
        let (a, b) = (one.next(), other.next());
        let same = match (&a, &b) {
            (Some(a), Some(b)) => (a.at_us, &a.what) == (b.at_us, &b.what),
            // Either both branches have ended, or the other one has not been played this far. Then the
            // difference is unknown.
            (Some(only), None) if other.cursor.next_us(&other.branch.commands) > Some(only.at_us) => false,
            (None, Some(only)) if one.cursor.next_us(&one.branch.commands) > Some(only.at_us) => false,
            _ => return [None, None],
        };
        if !same {
            return [a, b];
        }
    }
}
