//! The later commands, which a change in the past leaves behind on the old branch, and how the new branch takes them over.

use recraft_protocol::observation::Observation;
use recraft_sim::command::{Command, CommandError, TimedCommand};
use recraft_sim::event::{Event, What};
use recraft_sim::flight::{Fate, Flight, FlightId};
use recraft_sim::world::World;

use super::{Branch, History, Moment, NotDone};

/// What has become of the later commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Kept {
    /// How many are now to come on the present branch.
    pub count: usize,
    /// The others, in order of time.
    pub misfits: Vec<(TimedCommand, Misfit)>,
}

/// Why a command does not fit the new branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Misfit {
    /// No message with the same sender, receiver and content is on its way at that time.
    NoSuchMessage,
    Fails(CommandError),
    /// The leader refuses the request, as this event says.
    Refused(Box<Event>),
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
        let from = self.branch().left_out.start;
        let mut sources = [
            own.cursor_at(Moment::after(first.at_us).min(own.head)),
            parent.cursor_at(Moment { at_us: first.at_us, given: from }),
        ];
        let start = sources[0].moment();
        let mut world = sources[0].world.clone().without_checks();
        // The own commands after the start meet another state, too.
        let own_later = own.commands().zip(0..own.head.given).skip(start.given).map(|later| (0, later));
        let mut later: Vec<_> =
            own_later.chain(self.left_out().zip(from..).map(|later| (1, later))).collect();
        later.sort_by_key(|(_, (timed, _))| timed.at_us);

        let mut commands: Vec<TimedCommand> = own.commands().take(start.given).cloned().collect();
        let mut kept = Kept::default();
        for (source, (timed, given)) in later {
            let at_us = timed.at_us;
            sources[source].run_to(&[own, parent][source].commands, Moment { at_us, given });
            world.run_until(at_us);
            match give(&timed.command, &sources[source].world, &mut world) {
                Ok(command) => {
                    commands.push(TimedCommand { at_us, command });
                    kept.count += 1;
                }
                Err(why) => kept.misfits.push((timed.clone(), why)),
            }
        }
        commands.extend(own.commands.iter_from(own.head.given).cloned());
        commands.sort_by_key(|timed| timed.at_us);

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
        branch.set_commands(commands);
        // The head of a branch is after all commands of its time.
        self.seek(start);
        self.play_to(start.at_us);
        if now < start {
            self.seek(now);
        }
        Ok(kept)
    }
}

/// Gives `world` the command that means there what `command` has meant in the world `then`, and returns it.
fn give(command: &Command, then: &World, world: &mut World) -> Result<Command, Misfit> {
    let command = translated(command.clone(), then, world).ok_or(Misfit::NoSuchMessage)?;
    let mut tried = world.clone();
    tried.command(command.clone()).map_err(Misfit::Fails)?;
    let is_refusal = |event: &&Event| {
        matches!(event.what, What::Observed { observation: Observation::RequestRefused { .. }, .. })
    };
    if let Some(refusal) = tried.events_since(world.last_seq()).find(is_refusal) {
        return Err(Misfit::Refused(Box::new(refusal.clone())));
    }
    *world = tried;
    Ok(command)
}

/// A command has all settings, also those that it does not change. These must not undo the change in the past.
macro_rules! keep_unchanged {
    ($wanted:expr, $then:expr, $now:expr; $($field:ident),+) => {$(
        if $wanted.$field == $then.$field {
            $wanted.$field = $now.$field;
        }
    )+};
}

/// `None` if the command names a message that does not exist `now`.
fn translated(mut command: Command, then: &World, now: &World) -> Option<Command> {
    match &mut command {
        Command::Drop { flight }
        | Command::Delay { flight, .. }
        | Command::Duplicate { flight }
        | Command::Catch { flight }
        | Command::Arrive { flight }
        | Command::Deliver { flight, .. } => *flight = same_message(then.flight(*flight)?, now)?,
        Command::SetNetwork { network } => {
            keep_unchanged!(network, then.network(), now.network(); latency, loss_ppm, duplication_ppm, bytes_per_second);
        }
        Command::SetSettings { settings } => {
            let (then, now) = (then.settings(), now.settings());
            keep_unchanged!(settings.timing, then.timing, now.timing; election, heartbeat_us, retry_us);
            keep_unchanged!(settings.extensions, then.extensions, now.extensions; fast_backup, window, batch,
                compact_after, chunk, sessions, reads, pre_vote, check_quorum, transfer, learners, membership);
            let wanted = settings.mistakes;
            let before = then.mistakes;
            let stay =
                now.mistakes.iter().filter(|&mistake| wanted.contains(mistake) || !before.contains(mistake));
            settings.mistakes =
                stay.chain(wanted.iter().filter(|&mistake| !before.contains(mistake))).collect();
        }
        _ => {}
    }
    Some(command)
}

/// Messages are numbered in the order in which they are sent. So after a change, the same number is another message.
fn same_message(old: &Flight, now: &World) -> Option<FlightId> {
    let is_same = |new: &&Flight| {
        (new.from, new.to, &new.cargo, new.fate == Fate::Arrives)
            == (old.from, old.to, &old.cargo, old.fate == Fate::Arrives)
    };
    let distance = |new: &&Flight| (new.sent_us.abs_diff(old.sent_us), new.id != old.id);
    now.flights().filter(is_same).min_by_key(distance).map(|new| new.id)
}
