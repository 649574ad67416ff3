//! Follows one message to its receiver, and records its [delivery](crate::delivery). This never changes the run.

use recraft_protocol::io::{Input, Timer};
use recraft_protocol::settings::Delay;
use recraft_protocol::types::NodeId;

use crate::delivery::{Delivery, Handling, Receiver, Transition};
use crate::flight::{Cargo, Endpoint, Flight, FlightId, Loss};
use crate::server::Server;
use crate::world::World;

#[derive(Clone, Debug)]
pub(super) struct Followed {
    id: FlightId,
    /// The message as it arrived or was lost.
    flight: Option<Flight>,
    delivery: Delivery,
    /// The running node that has received it. An order of the manager goes to the machine instead, and never waits.
    reader: Option<NodeId>,
    was_paused: bool,
    /// How many messages the node handles before this one. A copy has the same content, so only the order identifies it.
    ahead: usize,
    /// The timers of the latest step of any node.
    timers: Vec<(Timer, Option<Delay>)>,
}

/// Whether an input came over the network. A node handles these in the order of their arrival, and skips none.
const fn is_from_network(input: &Input) -> bool {
    matches!(input, Input::Message(_) | Input::Client(_))
}

impl World {
    /// Records from now on what becomes of a message that is in flight, or is not sent yet.
    pub fn follow(&mut self, id: FlightId) {
        let followed = Followed {
            id,
            flight: None,
            delivery: Delivery::InFlight,
            reader: None,
            was_paused: false,
            ahead: 0,
            timers: Vec::new(),
        };
        self.followed = Some(Box::new(followed));
    }

    /// The followed message, and how far it has come. `None` until it is sent.
    #[must_use]
    pub fn followed(&self) -> Option<(&Flight, &Delivery)> {
        let followed = self.followed.as_deref()?;
        let flight = followed.flight.as_ref().or_else(|| self.flight(followed.id))?;
        Some((flight, &followed.delivery))
    }

    /// Whether a message is sent, and has neither arrived nor been lost.
    #[must_use]
    pub fn is_in_flight(&self, id: FlightId) -> bool {
        self.flights.is_unsettled(id)
    }

    #[must_use]
    pub fn receiver(&self, end: Endpoint) -> Receiver {
        match end {
            Endpoint::Node(node) if self.is_paused(node) => Receiver::Paused,
            Endpoint::Node(node) if !self.server(node).is_some_and(Server::is_up) => Receiver::Down,
            Endpoint::Manager if !self.manager.is_up() => Receiver::Down,
            Endpoint::Node(_) | Endpoint::Manager | Endpoint::Client(_) => Receiver::Running,
        }
    }

    #[inline]
    pub(super) fn follows(&self, id: FlightId) -> bool {
        self.followed.as_ref().is_some_and(|followed| followed.id == id)
    }

    /// Gives the followed message to its receiver.
    #[cold]
    pub(super) fn hand_over_followed(&mut self, flight: Flight) {
        let reader = match (flight.to, &flight.cargo) {
            (Endpoint::Node(node), Cargo::Message(_)) => Some(node),
            (Endpoint::Node(node), Cargo::Request(_)) if !self.manager.has_stopped(node) => Some(node),
            _ => None,
        };
        let ahead = reader.map_or(0, |node| self.messages_waiting_in(node));
        let was_paused = reader.is_some_and(|node| self.is_paused(node));
        let arrived_us = self.now_us;
        if let Some(followed) = &mut self.followed {
            followed.flight = Some(flight.clone());
            followed.delivery = Delivery::Waiting { arrived_us };
            followed.ahead = ahead;
            followed.reader = reader;
            followed.was_paused = was_paused;
        }
        if reader.is_some() {
            self.hand_over(flight);
        } else {
            self.record_handling(None, |world| world.hand_over(flight));
        }
    }

    fn messages_waiting_in(&self, node: NodeId) -> usize {
        let paused = self.paused.get(&node).into_iter().flatten();
        paused.chain(self.disks.inputs(node)).filter(|input| is_from_network(input)).count()
    }

    /// The followed message, if it waits in this node.
    fn followed_in(&mut self, node: NodeId) -> Option<&mut Followed> {
        let followed = self.followed.as_deref_mut()?;
        let is_waiting = matches!(followed.delivery, Delivery::Waiting { .. });
        if is_waiting && followed.reader == Some(node) { Some(followed) } else { None }
    }

    /// Notes that a node is about to handle an input. Returns whether this is the followed message.
    pub(super) fn comes_to_followed(&mut self, node: NodeId, input: &Input) -> bool {
        let Some(followed) = self.followed_in(node) else { return false };
        if !is_from_network(input) {
            return false;
        }
        if followed.ahead > 0 {
            followed.ahead -= 1;
            return false;
        }
        true
    }

    /// Takes the step in which the followed message is handled, and records it.
    #[cold]
    pub(super) fn record_handling(&mut self, node: Option<NodeId>, step: impl FnOnce(&mut Self)) {
        let state = |world: &Self| world.servers.get(node?)?.node().cloned();
        let before = state(self);
        let earlier = self.events.clone();
        let last_seq = self.last_seq;
        let last_sent = self.flights.sent();
        self.note_timers(&[]);
        step(self);

        let node = before.zip(state(self)).map(|(before, after)| Transition { before, after });
        let events = self.events_since(last_seq).cloned().collect();
        let sent =
            self.flights().filter(|flight| flight.id.0 > last_sent && !flight.is_copy).cloned().collect();
        let at_us = self.now_us;
        if let Some(followed) = &mut self.followed
            && let Delivery::Waiting { arrived_us } = followed.delivery
        {
            let timers = std::mem::take(&mut followed.timers);
            let handling = Handling {
                arrived_us,
                at_us,
                was_paused: followed.was_paused,
                node,
                events,
                timers,
                sent,
                earlier,
            };
            followed.delivery = Delivery::Handled(Box::new(handling));
        }
    }

    #[inline]
    pub(super) fn note_timers(&mut self, timers: &[(Timer, Option<Delay>)]) {
        if let Some(followed) = &mut self.followed {
            timers.clone_into(&mut followed.timers);
        }
    }

    pub(super) fn note_loss(&mut self, id: FlightId, why: Loss) {
        if let Some(followed) = &mut self.followed
            && followed.id == id
        {
            followed.flight = self.flights.get(id).cloned();
            followed.delivery = Delivery::Lost { at_us: self.now_us, why };
        }
    }

    /// Notes that a node goes down, and loses the messages that wait in it.
    pub(super) fn note_unread(&mut self, node: NodeId) {
        let down_us = self.now_us;
        if let Some(followed) = self.followed_in(node)
            && let Delivery::Waiting { arrived_us } = followed.delivery
        {
            followed.delivery = Delivery::Unread { arrived_us, down_us };
        }
    }
}
