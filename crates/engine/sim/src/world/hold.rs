//! Hold and release: while the world is *held*, nothing moves until you release it.
//!
//! While the world is held, messages between nodes stop after a third of their way. Timers stop, and so does
//! the time that clients wait. The network does not lose or duplicate any messages at random. You deliver
//! ([`Command::Deliver`]) or drop each message, and let each timer run out. So a teacher can show a scenario
//! step by step, as on a blackboard. When you release the world, everything continues from where it stopped.
//!
//! You can also hold a single message ([`Command::Catch`]) while everything else continues. It stays where it
//! is until you release it.
//!
//! [`Command::Catch`]: crate::command::Command::Catch
//! [`Command::Deliver`]: crate::command::Command::Deliver

use recraft_protocol::io::{Input, Timer};
use recraft_protocol::message::Body;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, Index, NodeId};

use crate::command::CommandError;
use crate::flight::{Cargo, Endpoint, Fate, Flight, FlightId};
use crate::queue::{Happening, Ticket};
use crate::server::TIMERS;
use crate::world::World;

/// The timers that wait while the world is held, with the time that each has left, in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Held {
    pub(super) timers: Table<(NodeId, Timer), u64>,
    pub(super) clients: Table<ClientId, u64>,
    pub(super) manager: Option<u64>,
}

/// Whether a message is sent from node to node. Only such messages stop while the world is held.
pub(super) const fn is_between_nodes(flight: &Flight) -> bool {
    matches!((flight.from, flight.to), (Endpoint::Node(_), Endpoint::Node(_)))
}

impl World {
    /// Whether the world is held, or at least one message.
    #[must_use]
    pub fn holds_anything(&self) -> bool {
        self.is_held() || self.flights().any(Flight::is_held)
    }

    pub(super) fn hold(&mut self) -> Result<(), CommandError> {
        self.check_hold()?;
        let mut held = Held::default();
        let mut stop = |ticket: Ticket| {
            self.queue.cancel(Some(ticket));
            ticket.due_us - self.now_us
        };
        for server in self.servers.iter_mut() {
            let id = server.id();
            for timer in TIMERS {
                if let Some(ticket) = server.set_timer(timer, None) {
                    held.timers.insert((id, timer), stop(ticket));
                }
            }
        }
        for (&id, client) in self.clients.iter_mut() {
            if let Some(ticket) = client.ticket.take() {
                held.clients.insert(id, stop(ticket));
            }
        }
        held.manager = self.manager.ticket.take().map(stop);
        for id in self.flights.all_unsettled() {
            let Some(aloft) = self.flights.unsettled(id) else { continue };
            if is_between_nodes(&aloft.flight) && aloft.flight.fate == Fate::Arrives && !aloft.held {
                aloft.flight.stand(self.now_us);
                aloft.held = true;
                self.queue.cancel(aloft.ticket.take());
            }
        }
        self.held = Some(held);
        Ok(())
    }

    pub(super) fn check_hold(&self) -> Result<(), CommandError> {
        if self.held.is_some() {
            return Err(CommandError::HeldAlready);
        }
        Ok(())
    }

    pub(super) fn release(&mut self) -> Result<(), CommandError> {
        self.check_release()?;
        let held = self.held.take().unwrap_or_default();
        for ((id, timer), left_us) in held.timers {
            self.run_timer(id, timer, left_us);
        }
        for (id, left_us) in held.clients {
            self.wake(id, left_us);
        }
        if let Some(left_us) = held.manager {
            self.wake_manager(Some(self.now_us + left_us));
        }
        for id in self.flights.all_unsettled() {
            if self.flights.unsettled(id).is_some_and(|aloft| aloft.held) {
                self.go_on(id);
            }
        }
        Ok(())
    }

    pub(super) fn check_release(&self) -> Result<(), CommandError> {
        if !self.holds_anything() {
            return Err(CommandError::NothingHeld);
        }
        Ok(())
    }

    pub(super) fn deliver(&mut self, id: FlightId, up_to: Option<Index>) -> Result<(), CommandError> {
        let aloft = self.flights.unsettled(id).ok_or(CommandError::UnknownFlight(id))?;
        if !aloft.held {
            return Err(CommandError::NotHeld(id));
        }
        if let (Some(up_to), Cargo::Message(message)) = (up_to, &mut aloft.flight.cargo)
            && let Body::Append { entries, .. } = &mut message.body
        {
            entries.truncate(entries.partition_point(|entry| entry.id.index <= up_to));
        }
        self.go_on(id);
        Ok(())
    }

    pub(super) fn catch(&mut self, id: FlightId) -> Result<(), CommandError> {
        let aloft = self.flights.unsettled(id).ok_or(CommandError::UnknownFlight(id))?;
        if aloft.held {
            return Err(CommandError::CaughtAlready(id));
        }
        aloft.flight.stop(self.now_us);
        aloft.held = true;
        self.queue.cancel(aloft.ticket.take());
        Ok(())
    }

    pub(super) fn arrive(&mut self, id: FlightId) -> Result<(), CommandError> {
        let now_us = self.now_us;
        let aloft = self.flights.unsettled(id).ok_or(CommandError::UnknownFlight(id))?;
        let mut flight = aloft.flight.clone();
        flight.go_on(now_us);
        if !self.network.is_open(flight.from, flight.to) && flight.middle_us() >= now_us {
            return Err(CommandError::LinkIsCut(id));
        }
        flight.hasten(now_us);
        aloft.flight = flight;
        // The message is no longer held and no longer in the queue, so it must arrive here.
        aloft.held = false;
        self.queue.cancel(aloft.ticket.take());
        self.settle(id);
        Ok(())
    }

    pub(super) fn fire_timer(&mut self, node: NodeId, timer: Timer) -> Result<(), CommandError> {
        self.running(node)?;
        if timer == Timer::LeaderAlive {
            // The node may now vote, as if the shortest election timeout had passed. In this time, every lease
            // ends.
            self.servers.iter_mut().for_each(|server| server.node.note_pause());
        }
        self.set_timer(node, timer, None);
        self.feed(node, Input::Timer(timer));
        Ok(())
    }

    /// Releases a held message. It arrives only if the rest of its way is not cut.
    fn go_on(&mut self, id: FlightId) {
        let now_us = self.now_us;
        let Some(aloft) = self.flights.unsettled(id) else { return };
        aloft.held = false;
        aloft.flight.go_on(now_us);
        aloft.flight.fate = Fate::Arrives;
        aloft.flight.judge(self.network.is_open(aloft.flight.from, aloft.flight.to), now_us);
        let ticket = self.queue.push(aloft.flight.settles_us(), Happening::Flight(id));
        aloft.ticket = Some(ticket);
    }
}
