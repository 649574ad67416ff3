//! Finds the [turn](crate::turn) of a person, and carries out their answers.

use std::borrow::Cow;
use std::sync::Arc;

use recraft_protocol::io::Input;
use recraft_protocol::message::Message;
use recraft_protocol::types::NodeId;

use crate::command::CommandError;
use crate::flight::{Cargo, Endpoint, Fate, Flight, FlightId};
use crate::queue::Happening;
use crate::turn::{Answer, Answered, Turn};
use crate::world::World;

/// The answers for one message. They wait with it, also for a disk or a paused process.
#[derive(Clone, Debug, Hash)]
pub(super) struct Decided {
    flight: FlightId,
    message: Message,
    answers: Vec<Answer>,
    has_arrived: bool,
}

impl World {
    /// The first open question of the messages that reach this node in the next microsecond. A command comes after all events of
    /// its time, so this is the last moment for an answer.
    #[must_use]
    pub fn next_turn(&self, node: NodeId) -> Option<Turn> {
        let due_us = self.next_event_us().filter(|due_us| *due_us == self.now_us + 1)?;
        let arrives = |flight: &&Flight| {
            (flight.to, flight.due_us, flight.fate) == (Endpoint::Node(node), due_us, Fate::Arrives)
        };
        let mut world = Cow::Borrowed(self);
        let mut open = self.flights().filter(arrives).count();
        while open > 0 && world.next_event_us() == Some(due_us) {
            if let Some(Happening::Flight(id)) = world.queue.peek()
                && let Some(flight) = world.flight(id).filter(arrives)
            {
                let turn = world.turn(node, flight);
                open -= 1;
                if turn.is_some() || open == 0 {
                    return turn;
                }
            }
            world.to_mut().step();
        }
        None
    }

    fn turn(&self, node: NodeId, flight: &Flight) -> Option<Turn> {
        // A node that waits will be in another state when it reads the message.
        if self.is_paused(node) || self.is_writing(node) {
            return None;
        }
        let me = self.server(node)?.node()?;
        let Cargo::Message(message) = &flight.cargo else { return None };
        let decided = self.decided.iter().find(|decided| decided.flight == flight.id);
        let given = decided.map_or(&[][..], |decided| &decided.answers);
        // After a wrong answer, the later questions of the papers are not those of this node.
        let mut open =
            Turn::all(flight.id, message, me).into_iter().filter(|turn| !given.contains(&turn.right));
        open.next().filter(|turn| !given.iter().any(|answer| answer.is_like(turn.right)))
    }

    pub(super) fn decide(&mut self, flight: FlightId, answer: Answer) -> Result<(), CommandError> {
        let Some(Cargo::Message(message)) = self.flights.unsettled(flight).map(|aloft| &aloft.flight.cargo)
        else {
            return Err(CommandError::UnknownFlight(flight));
        };
        let mut own = Decided { flight, message: message.clone(), answers: vec![answer], has_arrived: false };
        for earlier in self.decided.extract_if(.., |earlier| earlier.flight == flight) {
            own.answers.extend(earlier.answers.into_iter().filter(|earlier| !earlier.is_like(answer)));
        }
        self.decided.push(own);
        Ok(())
    }

    /// Notes that a message has reached its node. Returns whether it has answers.
    pub(super) fn has_answers(decided: &mut [Decided], flight: FlightId) -> bool {
        decided
            .iter_mut()
            .find(|decided| decided.flight == flight)
            .map(|own| own.has_arrived = true)
            .is_some()
    }

    /// Forgets the answers of a message that is lost.
    pub(super) fn forget_answers(&mut self, flight: FlightId) {
        self.decided.retain(|decided| decided.flight != flight);
    }

    /// Forgets the answers of the messages that wait in a node that goes down.
    pub(super) fn forget_answers_in(&mut self, node: NodeId) {
        self.decided.retain(|decided| !decided.has_arrived || decided.message.to != node);
    }

    /// Lets a node handle a message with the answers of a person. Returns `false` if there are none.
    pub(super) fn handle_with_answers(&mut self, node: NodeId, input: &Input) -> bool {
        let is_meant =
            |own: &Decided| own.has_arrived && matches!(input, Input::Message(it) if *it == own.message);
        let Some(place) = self.decided.iter().position(is_meant) else { return false };
        let Decided { message, answers, .. } = self.decided.remove(place);
        let others = self.out.get_or_insert_default().rules.take();
        self.decide_by(Some(Arc::new(Answered { answers, others: others.clone() })));
        self.is_deciding = true;
        self.run_node(node, &[], |node, _, out| node.receive(&message, out));
        self.is_deciding = false;
        // A changed rule that has failed stays away.
        let rules = &mut self.out.get_or_insert_default().rules;
        *rules = rules.take().and(others);
        true
    }
}
