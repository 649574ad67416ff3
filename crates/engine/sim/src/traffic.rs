//! The record of messages: what was sent, and whether it arrived. So you can see later which node sent what
//! and when, and what could have influenced what.
//!
//! Messages are numbered in the order in which they were sent. So it is fast to find one message, or all
//! messages of a time range. A point in time is a [`Timestamp`]. If two things have the same microsecond, the
//! number of events shows which was first.

use recraft_checks::shared_vec::SharedVec;
use serde::Serialize;

use crate::flight::{Cargo, Endpoint, Flight, FlightId, Loss};

/// The record keeps at least this many messages. It may forget older ones.
pub const MESSAGES_KEPT: usize = 20_000;

/// A point in a run: the time, and the number of events up to then.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Timestamp {
    /// The simulated time, in microseconds.
    pub us: u64,
    /// The number of the last event before this moment.
    pub seq: u64,
}

/// How the way of a message ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum End {
    /// The message arrived. Its effects come after this moment.
    Arrived(Timestamp),
    Lost {
        at: Timestamp,
        /// How much of its way the message had behind it, in thousandths.
        way_permille: u16,
        why: Loss,
    },
}

/// A message that was sent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Sent {
    pub id: FlightId,
    pub from: Endpoint,
    pub to: Endpoint,
    /// When the message was sent. Its causes came before this moment.
    pub at: Timestamp,
    pub cargo: Cargo,
    /// How its way ended, or `None` while it is on its way.
    pub end: Option<End>,
}

impl Sent {
    /// When the message arrived, or `None` if it has not arrived.
    #[must_use]
    pub const fn arrived(&self) -> Option<Timestamp> {
        match self.end {
            Some(End::Arrived(at)) => Some(at),
            _ => None,
        }
    }
}

/// The messages of a run, in the order in which they were sent.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    sent: SharedVec<Sent>,
    /// How many of the first messages were forgotten.
    forgotten: u64,
    longest_us: u64,
}

impl Traffic {
    /// A message, or `None` if it was forgotten.
    #[must_use]
    pub fn get(&self, id: FlightId) -> Option<&Sent> {
        self.sent.get(self.place(id)?)
    }

    /// All messages in the record, in the order in which they were sent.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Sent> + Clone {
        self.sent.iter()
    }

    /// The messages that were sent at `us` or later.
    pub fn since(&self, us: u64) -> impl DoubleEndedIterator<Item = &Sent> + Clone {
        let (mut low, mut high) = (0, self.sent.len());
        while low < high {
            let middle = usize::midpoint(low, high);
            if self.sent.get(middle).is_some_and(|sent| sent.at.us < us) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        self.sent.iter_from(low)
    }

    /// The longest time that any message has been on its way so far, in microseconds. To find all messages
    /// that were on their way at some time, you need not look further back.
    #[must_use]
    pub const fn longest_us(&self) -> u64 {
        self.longest_us
    }

    fn place(&self, id: FlightId) -> Option<usize> {
        usize::try_from(id.0.checked_sub(self.forgotten + 1)?).ok()
    }

    pub(crate) fn send(&mut self, flight: &Flight, seq: u64) {
        self.sent.push(Sent {
            id: flight.id,
            from: flight.from,
            to: flight.to,
            at: Timestamp { us: flight.sent_us, seq },
            cargo: flight.cargo.clone(),
            end: None,
        });
        self.forgotten += self.sent.drop_front(MESSAGES_KEPT) as u64;
    }

    pub(crate) fn forget_before(&mut self, id: FlightId) {
        if let Some(place) = self.place(id) {
            let place = place.min(self.sent.len());
            self.sent = self.sent.from_place(place);
            self.forgotten += place as u64;
        }
    }

    pub(crate) fn end(&mut self, id: FlightId, end: End) {
        let Some(place) = self.place(id) else { return };
        if let Some(sent) = self.sent.get_mut(place) {
            let (End::Arrived(at) | End::Lost { at, .. }) = end;
            self.longest_us = self.longest_us.max(at.us.saturating_sub(sent.at.us));
            sent.end = Some(end);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Command;
    use crate::event::What;
    use crate::presets::Preset;
    use crate::world::World;

    fn run(us: u64) -> World {
        let mut world = World::new(Preset::Five.run(7).setup);
        world.run_until(us);
        world
    }

    #[test]
    fn every_message_is_recorded_with_its_outcome() {
        let mut world = run(1_000_000);
        let isolated = recraft_protocol::types::NodeSet::from([1]);
        let _ = world.command(Command::Partition { groups: vec![isolated] });
        world.run_until(2_000_000);
        assert_eq!(world.traffic().iter().count() as u64, world.messages_sent());
        let count = |lost: bool| {
            let ended = world.traffic().iter().filter_map(|sent| sent.end);
            ended.filter(|end| matches!(end, End::Lost { .. }) == lost).count() as u64
        };
        assert_eq!(count(false), world.statistics().deliveries);
        assert_eq!(count(true), world.statistics().messages_lost);
        assert!(count(true) > 0);
        for sent in world.traffic().iter() {
            assert_eq!(world.traffic().get(sent.id), Some(sent));
            assert!(
                sent.arrived()
                    .is_none_or(|at| at > sent.at && at.us - sent.at.us <= world.traffic().longest_us())
            );
        }
    }

    #[test]
    fn recent_messages_are_found_and_old_messages_are_forgotten() {
        let mut world = run(0);
        let _ = world.command(Command::Load { clients: 32, pause_us: 1_000 });
        world.run_until(16_000_000);
        let kept = world.traffic().iter().count();
        assert!(world.messages_sent() > kept as u64 && kept >= MESSAGES_KEPT, "{kept}");
        assert_eq!(world.traffic().get(FlightId(1)), None);
        let from_us = 15_900_000;
        let expected = world.traffic().iter().filter(|sent| sent.at.us >= from_us).count();
        assert_eq!(world.traffic().since(from_us).count(), expected);
        assert!(expected > 0 && expected < kept);
    }

    #[test]
    fn the_effects_of_a_message_are_recorded_after_its_arrival() {
        let world = run(1_000_000);
        for sent in world.traffic().iter() {
            let Some(at) = sent.arrived() else { continue };
            if let Some(event) = world.events_since(at.seq).next().filter(|event| event.at_us == at.us)
                && let What::Observed { node, .. } = event.what
            {
                assert_eq!(Endpoint::Node(node), sent.to);
            }
        }
    }
}
