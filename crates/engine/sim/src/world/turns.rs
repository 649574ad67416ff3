//! Finds the [turn](crate::turn) of a person, and carries out their answers.

use std::borrow::Cow;
use std::sync::Arc;

use recraft_protocol::config::Stage;
use recraft_protocol::io::{Input, Timer};
use recraft_protocol::message::Message;
use recraft_protocol::node::Node;
use recraft_protocol::types::{NodeId, TxId};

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

/// The answer for the next time that a timer runs out.
#[derive(Clone, Debug, Hash)]
pub(super) struct DecidedAtTimer {
    node: NodeId,
    timer: Timer,
    answer: Answer,
}

/// A node waits for something in a merge. Its timer runs out again and again, but asks a person only once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Wait {
    node: NodeId,
    timer: Timer,
    merge: TxId,
}

impl Wait {
    const TIMERS: [Timer; 2] = [Timer::Merge, Timer::Pull];

    fn of(node: &Node, timer: Timer) -> Option<Self> {
        let merge = match (timer, &node.configuration().stage) {
            (Timer::Merge, Stage::MergePrepared(plan)) => plan.txid,
            (Timer::Pull, _) => node.exchange()?.decision.txid,
            _ => return None,
        };
        Some(Self { node: node.id(), timer, merge })
    }
}

impl World {
    /// The first open question of this node in the next microsecond. A command comes after all events of its time, so this is the
    /// last moment for an answer. Questions about a merge come last, because a level can leave them out.
    #[must_use]
    pub fn next_turn(&self, node: NodeId) -> Option<Turn> {
        let due_us = self.next_event_us().filter(|due_us| *due_us == self.now_us + 1)?;
        let arrives = |flight: &&Flight| {
            (flight.to, flight.due_us, flight.fate) == (Endpoint::Node(node), due_us, Fate::Arrives)
        };
        let server = self.server(node)?;
        let timers = Wait::TIMERS.into_iter().filter_map(|timer| server.ticket(timer));
        let mut open =
            self.flights().filter(arrives).count() + timers.filter(|it| it.due_us == due_us).count();
        let mut world = Cow::Borrowed(self);
        let mut about_merge = None;
        while open > 0 && world.next_event_us() == Some(due_us) {
            let mut turn = None;
            let next = world.queue.peek()?;
            if let Happening::Flight(id) = next
                && let Some(flight) = world.flight(id).filter(arrives)
            {
                turn = world.turn(node, flight);
                open -= 1;
            } else if let Happening::Timer(owner, timer) = next
                && owner == node
                && Wait::TIMERS.contains(&timer)
            {
                turn = world.turn_at_timer(node, timer);
                open -= 1;
            }
            if turn.as_ref().is_some_and(|turn| !turn.right.is_about_merge()) {
                return turn;
            }
            about_merge = about_merge.or(turn);
            if open > 0 {
                world.to_mut().step();
            }
        }
        about_merge
    }

    /// The node, if it handles an input at once. A node that waits will be in another state when it gets to it.
    fn ready(&self, node: NodeId) -> Option<&Node> {
        if self.is_paused(node) || self.is_writing(node) {
            return None;
        }
        self.server(node)?.node()
    }

    fn turn_at_timer(&self, node: NodeId, timer: Timer) -> Option<Turn> {
        let me = self.ready(node)?;
        if self.answered_waits.contains(&Wait::of(me, timer)?) || self.place_of_answer(node, timer).is_some()
        {
            return None;
        }
        Turn::at_timer(timer, me)
    }

    fn place_of_answer(&self, node: NodeId, timer: Timer) -> Option<usize> {
        self.decided_at_timers.iter().position(|it| it.node == node && it.timer == timer)
    }

    pub(super) fn decide_at_timer(
        &mut self,
        node: NodeId,
        timer: Timer,
        answer: Answer,
    ) -> Result<(), CommandError> {
        self.running(node)?;
        match self.place_of_answer(node, timer) {
            Some(place) => self.decided_at_timers[place].answer = answer,
            None => self.decided_at_timers.push(DecidedAtTimer { node, timer, answer }),
        }
        Ok(())
    }

    fn turn(&self, node: NodeId, flight: &Flight) -> Option<Turn> {
        let me = self.ready(node)?;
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

    /// Forgets the answers of the messages and timers that wait in a node that goes down.
    pub(super) fn forget_answers_in(&mut self, node: NodeId) {
        self.decided.retain(|decided| !decided.has_arrived || decided.message.to != node);
        self.decided_at_timers.retain(|decided| decided.node != node);
    }

    fn take_answers(&mut self, node: NodeId, input: &Input) -> Option<Vec<Answer>> {
        match input {
            Input::Message(message) => {
                let place = self.decided.iter().position(|own| own.has_arrived && own.message == *message)?;
                Some(self.decided.remove(place).answers)
            }
            Input::Timer(timer) => {
                let place = self.place_of_answer(node, *timer)?;
                let wait = Wait::of(self.server(node)?.node()?, *timer);
                self.answered_waits.extend(wait);
                Some(vec![self.decided_at_timers.remove(place).answer])
            }
            _ => None,
        }
    }

    /// Lets a node handle a message or a timer with the answers of a person. Returns `false` if there are none.
    pub(super) fn handle_with_answers(&mut self, node: NodeId, input: &Input) -> bool {
        let Some(answers) = self.take_answers(node, input) else { return false };
        let others = self.out.get_or_insert_default().rules.take();
        self.decide_by(Some(Arc::new(Answered { answers, others: others.clone() })));
        self.is_deciding = true;
        self.run_node(node, &[], |node, _, out| node.handle(input.clone(), out));
        self.is_deciding = false;
        // A changed rule that has failed stays away.
        let rules = &mut self.out.get_or_insert_default().rules;
        *rules = rules.take().and(others);
        true
    }
}
