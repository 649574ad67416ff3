//! Finds the fate of a message by playing a copy of the run: from before its arrival, or on from the present.

use recraft_checks::shared_vec::SharedVec;
use recraft_rules::book::Rulebook;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::delivery::{Delivery, Receiver};
use recraft_sim::flight::{Flight, FlightId};

use crate::cursor::Cursor;
use crate::forecast::FORECAST_STEPS;
use crate::{History, Moment};

/// What becomes of a message on the present branch, before or after the cursor.
#[derive(Clone, Debug)]
pub struct MessageFate {
    /// The message as the copy last saw it.
    pub flight: Flight,
    pub delivery: Delivery,
    /// Whether the copy stopped at its limit, so that more may happen later.
    pub is_cut_short: bool,
    /// Whether it is held before a cut link, so that it cannot be delivered now.
    pub is_blocked: bool,
    /// The state of the receiver when the copy stopped. It explains why a message waits, or is lost on arrival.
    pub receiver: Receiver,
    /// The lines that did not apply when the copy stopped. That is right after the receiver has handled the message.
    pub rulebook: Rulebook,
    /// The progress at which the copy stopped.
    end: u64,
    /// The commands of the branch. The same commands give the same run.
    commands: SharedVec<TimedCommand>,
    /// For a held message: the moment at which the copy delivered it.
    delivered_at: Option<Moment>,
}

impl MessageFate {
    /// Whether the message is held, so that this is what would happen if you delivered it now.
    #[must_use]
    pub const fn is_if_delivered(&self) -> bool {
        self.delivered_at.is_some()
    }

    /// Whether the cursor has reached the last thing that is known about the message.
    #[must_use]
    pub fn has_happened(&self, history: &History) -> bool {
        !self.is_if_delivered() && progress(&history.cursor) >= self.end
    }

    /// Whether playing another copy would find nothing new.
    #[must_use]
    pub fn holds_for(&self, history: &History) -> bool {
        let could_see_further =
            matches!(self.delivery, Delivery::InFlight) && self.is_cut_short && self.has_happened(history);
        self.delivered_at == history.moment_if_held(self.flight.id)
            && !could_see_further
            && self.commands.iter().eq(history.branch().commands())
    }
}

/// The number of steps and commands that a cursor has played. Unlike the time, it orders all of them.
fn progress(cursor: &Cursor) -> u64 {
    cursor.happenings() + cursor.given as u64
}

impl History {
    /// The fate of a message, or `None` if it is not sent yet. The history does not change.
    ///
    /// The copy gets the later commands of the branch. A held message is delivered at once instead.
    #[must_use]
    pub fn fate(&self, id: FlightId) -> Option<MessageFate> {
        if id.0 == 0 || id.0 > self.world().messages_sent() {
            return None;
        }
        let branch = self.branch();
        let mut copy = if self.world().is_in_flight(id) {
            self.cursor.clone()
        } else {
            let is_before =
                |cursor: &Cursor| cursor.world.messages_sent() < id.0 || cursor.world.is_in_flight(id);
            branch.checkpoints.last_where(is_before).clone()
        };
        copy.world.follow(id);

        let delivered_at = self.moment_if_held(id);
        let mut until = Moment::after(u64::MAX);
        let mut is_blocked = false;
        if delivered_at.is_some() {
            // A command in the past starts a branch without the later ones, so the copy must not rely on them.
            until.given = copy.given;
            is_blocked = copy.world.command(Command::Arrive { flight: id }).is_err();
        }
        let is_cut_short = !is_blocked && !self.play_out(&mut copy, until);

        let (flight, delivery) = copy.world.followed()?;
        Some(MessageFate {
            flight: flight.clone(),
            delivery: delivery.clone(),
            is_blocked,
            is_cut_short,
            receiver: copy.world.receiver(flight.to),
            rulebook: Rulebook::of(copy.world.settings(), copy.world.changed_rules().map(AsRef::as_ref)),
            end: progress(&copy),
            commands: branch.commands.clone(),
            delivered_at,
        })
    }

    fn moment_if_held(&self, id: FlightId) -> Option<Moment> {
        let is_held = self.world().is_in_flight(id) && self.world().flight(id)?.is_held();
        if is_held { Some(self.moment()) } else { None }
    }

    /// Plays a copy until nothing more happens to the followed message. Returns `false` if it stops before it knows that.
    fn play_out(&self, copy: &mut Cursor, until: Moment) -> bool {
        let commands = &self.branch().commands;
        // The way to a past arrival is never longer than the distance between two checkpoints.
        let mut limit = progress(&self.cursor) + FORECAST_STEPS;
        let mut has_arrived = false;
        while progress(copy) < limit {
            if let Some((flight, delivery)) = copy.world.followed() {
                let is_waiting = matches!(delivery, Delivery::Waiting { .. });
                let needs_command = if is_waiting {
                    copy.world.receiver(flight.to) == Receiver::Paused
                } else {
                    flight.is_held()
                };
                let gets_commands = copy.given < until.given.min(commands.len());
                if delivery.is_final() || (needs_command && !gets_commands) {
                    return true;
                }
                if is_waiting && !has_arrived {
                    has_arrived = true;
                    limit = progress(copy) + FORECAST_STEPS;
                }
            }
            if copy.step(commands, until).is_none() {
                return false;
            }
        }
        copy.world.followed().is_some_and(|(_, delivery)| delivery.is_final())
    }
}
