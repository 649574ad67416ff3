//! The later commands, which a change in the past leaves behind on the old branch, and how the new branch takes them over.

use recraft_sim::command::TimedCommand;

use super::edit::{Misfit, commands_of, take_over};
use super::{Branch, History, Moment, NotDone};

/// What has become of the later commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Kept {
    /// How many are now to come on the present branch.
    pub count: usize,
    /// The others, in order of time.
    pub misfits: Vec<(TimedCommand, Misfit)>,
}

impl History {
    /// The commands that the parent had carried out after the fork, and that the present branch does not have. Those that
    /// undo has taken back are not among them.
    pub fn left_out(&self) -> impl Iterator<Item = &TimedCommand> {
        let parent = self.parent();
        let places = self.branch().left_out.clone();
        places.map_while(move |place| parent?.done(place))
    }

    /// The present branch stays without the later commands.
    pub fn forget_left_out(&mut self) {
        self.branches[self.current].left_out = 0..0;
    }

    fn parent(&self) -> Option<&Branch> {
        self.get(self.branch().fork.as_ref()?.parent)
    }

    /// Adds the commands that were [left out](Self::left_out), each at its old time, if it still fits then. If the
    /// present branch has been played beyond the first one, it stays as it is. Then a copy of it gets the commands, and
    /// the cursor goes there.
    ///
    /// # Errors
    /// If there are too many branches.
    pub fn keep_left_out(&mut self) -> Result<Kept, NotDone> {
        let (Some(parent), Some(first)) = (self.parent(), self.left_out().next()) else {
            return Ok(Kept::default());
        };
        let own = self.branch();
        let start_us = first.at_us.min(own.head.at_us);
        let start = Moment {
            at_us: start_us,
            given: own.commands().take_while(|timed| timed.at_us <= start_us).count().min(own.head.given),
        };
        // This cannot fail, because its replays have no limit for their steps.
        let Ok((pins, kept)) = take_over(own, parent, start_us) else { return Ok(Kept::default()) };
        let to_come: Vec<TimedCommand> = own.commands.iter_from(own.head.given).cloned().collect();

        if start < own.head {
            self.make_room()?;
            self.forget_left_out();
            self.seek(start);
            let fork = self.branch().fork.clone();
            self.push_branch(None);
            self.branches[self.current].fork = fork;
        }
        let now = self.moment();
        let branch = &mut self.branches[self.current];
        (branch.undone, branch.left_out) = (0, 0..0);
        if branch.pins.is_empty() {
            let mut commands: Vec<TimedCommand> = commands_of(&pins).chain(to_come).collect();
            commands.sort_by_key(|timed| timed.at_us);
            branch.set_commands(commands);
        } else {
            branch.set_pins(&pins);
        }
        // The head of a branch is after all commands of its time.
        self.seek(start);
        self.play_to(start.at_us);
        if now < start {
            self.seek(now);
        }
        Ok(kept)
    }
}
