//! The inputs and outputs of nodes, and the way of each message.

use recraft_checks::{NodeView, Violation};
use recraft_protocol::io::{Input, Output, Timer};
use recraft_protocol::mistakes::AnyMistake;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::rules::Rule;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{ClusterId, NodeId};

use crate::event::What;
use crate::flight::{Cargo, Endpoint, Fate, Flight, FlightId, Loss};
use crate::network::{Aloft, Flights};
use crate::queue::Happening;
use crate::rng::Rng;
use crate::server::{Server, TIMERS};
use crate::setup::{LONGEST_US, NetworkSetup};
use crate::steps::Steps;
use crate::traffic::{End, Timestamp};
use crate::world::World;
use crate::world::environment::ready_in;
use crate::world::hold::is_between_nodes;
use crate::world::right_step::RightStep;

impl World {
    /// Starts a new node, or a node that was down.
    pub(super) fn start(&mut self, node: NodeId, restarted: bool) {
        self.changes += 1;
        let right = self.without_mistakes(node, &|right, out| right.start(restarted, out));
        self.run_node(node, &right, |server, _, out| server.start(restarted, out));
    }

    /// Gives a node an input, if it is up. If its process is paused, or its disk takes time, the input may wait.
    pub(super) fn feed(&mut self, node: NodeId, input: Input) {
        if let Some(waiting) = self.paused.get_mut(&node) {
            return waiting.push(input);
        }
        if self.has_slow_disk(node) {
            self.feed_through_disk(node, input);
        } else {
            self.handle_now(node, input);
        }
    }

    pub(super) fn handle_now(&mut self, node: NodeId, input: Input) {
        if self.comes_to_followed(node, &input) {
            self.record_handling(Some(node), |world| world.handle(node, input));
        } else {
            self.handle(node, input);
        }
    }

    fn handle(&mut self, node: NodeId, input: Input) {
        if self.handle_with_answers(node, &input) {
            return;
        }
        let right = self.without_mistakes(node, &|right, out| right.handle(input.clone(), out));
        self.run_node(node, &right, |server, _, out| server.handle(input, out));
    }

    pub(super) fn run_node(
        &mut self,
        id: NodeId,
        right: &[RightStep],
        run: impl FnOnce(&mut Node, &Flights, &mut Output),
    ) {
        let Some(server) = self.servers.get_mut(id).filter(|server| server.is_up()) else { return };
        let cluster = server.node.cluster();
        let ready = self.environment.first_election_at_once.then(|| ready_in(&server.node));
        let mut out = self.out.take().unwrap_or_default();
        out.terse = !self.recording;
        let applied = server.node.applied();
        run(&mut server.node, &self.flights, &mut out);
        self.applied += server.node.applied().saturating_sub(applied);
        // Most steps are heartbeats and their answers, which leave nothing to check or to record.
        if !out.observations.is_empty() || (self.checking && !self.checker.has_seen(&server.node)) {
            let acted = right.iter().find_map(|right| right.first_difference(&server.node, &out));
            let seq = self.last_seq;
            self.look_at(id, cluster, &mut out.observations, (&out.overruled, acted));
            self.update_steps(|steps, world| steps.follow(world, cluster, seq, &out.messages));
        }
        self.pass_on(id, &mut out);
        self.out = Some(out);
        if let Some(before) = ready {
            self.hurry_first_election(id, before);
        }
    }

    /// Sets the timers of a node, and sends its messages and responses.
    fn pass_on(&mut self, id: NodeId, out: &mut Output) {
        self.statistics.commits += std::mem::take(&mut out.commits_counted);
        out.overruled.clear();
        self.note_timers(&out.timers);
        for &(timer, delay) in &out.timers {
            self.set_timer(id, timer, delay);
        }
        out.timers.clear();
        self.keep_appends(id, &out.messages);
        for message in out.messages.drain(..) {
            self.counted.note_departure(&message);
            let (from, to) = (Endpoint::Node(message.from), Endpoint::Node(message.to));
            self.send(from, to, Cargo::Message(message));
        }
        while !out.replies.is_empty() {
            let reply = out.replies.remove(0);
            let (from, to) = (Endpoint::Node(id), Endpoint::Client(reply.client));
            self.send(from, to, Cargo::Reply(reply));
        }
    }

    /// Counts, checks and records what a node did in a step that began in `cluster`.
    fn look_at(
        &mut self,
        id: NodeId,
        mut cluster: Option<ClusterId>,
        observations: &mut Vec<Observation>,
        (overruled, acted): (&[Rule], Option<(usize, AnyMistake)>),
    ) {
        for observation in &*observations {
            self.changes += u64::from(!matches!(observation, Observation::Proposed { .. }));
            self.note(id, &mut cluster, observation);
        }
        let violations = self.check(id, observations);
        let mut split = None;
        for observation in &*observations {
            split = self.ballots.see(cluster, id, observation).or(split);
        }
        if !self.recording {
            // The observations only need their numbers then, and to take each one out would copy it.
            self.last_seq += observations.len() as u64;
            observations.clear();
        }
        for (place, observation) in observations.drain(..).enumerate() {
            let is_behind = |rule: &Rule| {
                Rule::behind(&observation).is_some_and(|it| it.outside_split() == rule.outside_split())
            };
            let is_overruled = overruled.iter().any(is_behind);
            let mistake = acted.filter(|(at, _)| *at == place).map(|(_, mistake)| mistake);
            self.record_decision((is_overruled, mistake), || What::Observed { node: id, observation });
        }
        for violation in violations {
            self.record(|| What::Violated { violation });
        }
        if let Some(vote) = split {
            self.record(|| What::VoteSplit { vote });
        }
    }

    fn check(&mut self, id: NodeId, observations: &[Observation]) -> Vec<Violation> {
        if !self.checking {
            return Vec::new();
        }
        let Some(server) = self.servers.get(id) else { return Vec::new() };
        let mut sight = NodeView::of(&server.node, observations, self.last_seq + 1);
        sight.is_excluded = self.is_excluded(&server.node);
        self.checker.look(&sight, &self.lineage, self.now_us)
    }

    pub(super) fn set_timer(&mut self, node: NodeId, timer: Timer, delay: Option<Delay>) {
        if let Some(delay) = delay {
            let at = self.servers.get(node).map_or_default(|server| server.node.at());
            let min_us = self.by_clock(node, delay.min_us);
            let after_us = draw(delay, self.dice.for_timer(node, timer, at, self.now_us, min_us));
            return self.run_timer(node, timer, self.by_clock(node, after_us));
        }
        let earlier = self.servers.get_mut(node).and_then(|server| server.set_timer(timer, None));
        self.queue.cancel(earlier);
        if let Some(held) = &mut self.held {
            held.timers.remove(&(node, timer));
        }
    }

    /// Sets a timer to run out after this time, and replaces its earlier time. While the world is held, the
    /// timer waits.
    pub(super) fn run_timer(&mut self, node: NodeId, timer: Timer, after_us: u64) {
        if let Some(held) = &mut self.held {
            held.timers.insert((node, timer), after_us);
            return;
        }
        let Some(server) = self.servers.get_mut(node) else { return };
        let due_us = self.now_us.saturating_add(after_us);
        self.queue.cancel(server.ticket(timer));
        let ticket = self.queue.push(due_us, Happening::Timer(node, timer));
        server.set_timer(timer, Some((self.now_us, ticket)));
    }

    /// Whether a timer runs, or will run when the world is released.
    pub(super) fn is_timer_set(&self, node: NodeId, timer: Timer) -> bool {
        let held = self.held.as_ref().is_some_and(|held| held.timers.contains_key(&(node, timer)));
        held || self.servers.get(node).is_some_and(|server| server.ticket(timer).is_some())
    }

    pub(super) fn stop_timers(&mut self, node: NodeId) {
        for timer in TIMERS {
            self.set_timer(node, timer, None);
        }
    }

    /// Sends a message. The network may duplicate it at random.
    #[inline(always)]
    pub(super) fn send(&mut self, from: Endpoint, to: Endpoint, cargo: Cargo) {
        let duplication_ppm = self.network.behaviour.duplication_ppm;
        if self.held.is_none()
            && duplication_ppm > 0
            && self.dice.for_duplication(from, to, &cargo).chance_ppm(duplication_ppm)
        {
            self.send_copy(from, to, &cargo);
        }
        self.dispatch(from, to, cargo, false);
    }

    #[cold]
    pub(super) fn send_copy(&mut self, from: Endpoint, to: Endpoint, cargo: &Cargo) {
        self.statistics.messages_duplicated += 1;
        self.dispatch(from, to, cargo.clone(), true);
    }

    /// Sends a message without a duplicate. It is inlined, so that the large cargo is written straight to its place.
    #[inline(always)]
    fn dispatch(&mut self, from: Endpoint, to: Endpoint, cargo: Cargo, is_copy: bool) {
        let placements = &self.network.placements;
        let way = self.environment.way(
            placements.end_of_link(from),
            placements.end_of_link(to),
            self.network.behaviour,
        );
        let extra_us = self.extra_us(&cargo, way.bytes_per_second);
        let id = self.flights.insert(from, to, self.now_us, cargo);
        self.launch(id, &way, extra_us, is_copy);
    }

    /// Draws how long a new message takes, and whether it is lost.
    fn launch(&mut self, id: FlightId, way: &NetworkSetup, extra_us: u64, is_copy: bool) {
        let Some(Aloft { flight, ticket, held }) = self.flights.unsettled(id) else { return };
        flight.is_copy = is_copy;
        let rng = self.dice.for_flight(flight.from, flight.to, &flight.cargo, is_copy);
        let way_us = draw(way.latency, rng).saturating_add(extra_us);
        flight.due_us = self.now_us.saturating_add(way_us);
        if self.held.is_some() && is_between_nodes(flight) {
            flight.stand(self.now_us);
        } else {
            if self.held.is_none() && rng.chance_ppm(way.loss_ppm) {
                let at_us = self.now_us + rng.between(way_us / 4, way_us - way_us / 4);
                flight.fate = Fate::Lost { at_us, why: Loss::Chance };
            }
            if !self.network.is_open(flight.from, flight.to) {
                flight.judge(false, self.now_us);
            }
            *ticket = Some(self.queue.push(flight.settles_us(), Happening::Flight(id)));
            *held = false;
        }
        if self.recording {
            self.traffic.send(flight, self.last_seq);
        }
    }

    /// The present moment. All events from now on come after it.
    const fn moment(&self) -> Timestamp {
        Timestamp { us: self.now_us, seq: self.last_seq }
    }

    /// Decides again which messages on their way arrive, after links were cut or restored.
    pub(super) fn judge_flights(&mut self) {
        for id in self.flights.all_unsettled() {
            let Some(aloft) = self.flights.unsettled(id).filter(|aloft| !aloft.held) else { continue };
            let before = aloft.flight.fate;
            let open = self.network.is_open(aloft.flight.from, aloft.flight.to);
            aloft.flight.judge(open, self.now_us);
            if aloft.flight.fate != before {
                self.reschedule(id);
            }
        }
    }

    /// Puts a message into the queue again, after its fate or its time has changed.
    pub(super) fn reschedule(&mut self, id: FlightId) {
        let Some(aloft) = self.flights.unsettled(id).filter(|aloft| !aloft.held) else { return };
        let earlier = aloft.ticket.replace(self.queue.push(aloft.flight.settles_us(), Happening::Flight(id)));
        self.queue.cancel(earlier);
    }

    pub(super) fn settle(&mut self, id: FlightId) {
        let Some(flight) = self.flights.get(id) else { return };
        if let Fate::Lost { why, .. } = flight.fate {
            return self.lose(id, why);
        }
        if !self.is_there(flight) {
            self.lose(id, Loss::ReceiverDown);
            self.flights.remove(id);
            return;
        }
        self.statistics.deliveries += 1;
        if self.recording {
            self.traffic.end(id, End::Arrived(self.moment()));
        }
        if let (Endpoint::Node(node), Cargo::Message(message)) = (flight.to, &flight.cargo) {
            self.counted.note_arrival(node, message);
            let has_answers = Self::has_answers(&mut self.decided, id);
            let may_wait = self.paused.contains_key(&node) || self.has_slow_disk(node);
            if !has_answers && !may_wait && !self.follows(id) {
                // This is nearly every step. A message is large, so the node reads it where it is.
                let right = self.without_mistakes(node, &|right, out| {
                    if let Some(Flight { cargo: Cargo::Message(message), .. }) = self.flights.get(id) {
                        right.receive(message, out);
                    }
                });
                self.run_node(node, &right, |node, flights, out| {
                    if let Some(Flight { cargo: Cargo::Message(message), .. }) = flights.get(id) {
                        node.receive(message, out);
                    }
                });
                return self.flights.remove(id);
            }
        }
        let Some(flight) = self.flights.take(id) else { return };
        if self.follows(id) {
            self.hand_over_followed(flight);
        } else {
            self.hand_over(flight);
        }
    }

    /// Gives a message that has arrived to its receiver.
    pub(super) fn hand_over(&mut self, flight: Flight) {
        match (flight.from, flight.to, flight.cargo) {
            (_, Endpoint::Node(node), Cargo::Message(message)) => self.feed(node, Input::Message(message)),
            (_, Endpoint::Node(node), Cargo::Request(command)) if self.manager.has_stopped(node) => {
                self.refuse(node, command.client, command.seq);
            }
            (_, Endpoint::Node(node), Cargo::Request(command)) => self.feed(node, Input::Client(command)),
            (_, Endpoint::Node(node), Cargo::Order(job, order)) => {
                self.carry_out_order(node, job, *order);
                self.update_steps(Steps::review_all);
            }
            (Endpoint::Node(from), Endpoint::Manager, Cargo::Done(job, done)) => {
                self.manager_hears(from, job, *done);
                self.update_steps(Steps::review_all);
            }
            (Endpoint::Node(from), Endpoint::Client(client), Cargo::Reply(reply)) => {
                self.answer(client, from, reply);
            }
            _ => {}
        }
    }

    /// Whether the receiver can accept a message. A node must be up. If the manager has stopped a node, its
    /// machine still accepts orders and the requests of clients.
    fn is_there(&self, flight: &Flight) -> bool {
        match flight.to {
            Endpoint::Node(node) => {
                let machine = matches!(flight.cargo, Cargo::Order(..) | Cargo::Request(_));
                (self.servers.get(node).is_some_and(Server::is_up) && !self.is_clogged(node))
                    || (machine && self.manager.has_stopped(node))
            }
            Endpoint::Manager => self.manager.is_up(),
            Endpoint::Client(_) => true,
        }
    }

    /// A message is lost now. It stays visible until the time at which it would have arrived.
    pub(super) fn lose(&mut self, id: FlightId, why: Loss) {
        let Some(flight) = self.flights.get(id) else { return };
        let (from, to) = (flight.from, flight.to);
        if self.recording {
            let way_us = flight.way_us().max(1);
            let way_permille = (flight.travelled_us(self.now_us) * 1000 / way_us).min(1000) as u16;
            self.traffic.end(id, End::Lost { at: self.moment(), way_permille, why });
        }
        self.note_loss(id, why);
        self.flights.keep_broken(id);
        self.forget_answers(id);
        self.statistics.messages_lost += 1;
        self.record(|| What::MessageLost { flight: id, from, to, why });
    }
}

/// Draws a delay between its bounds. It is never 0, so that time passes.
pub(super) fn draw(delay: Delay, rng: &mut Rng) -> u64 {
    rng.between(delay.min_us, delay.max_us).clamp(1, LONGEST_US)
}
