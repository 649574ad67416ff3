//! Steps by hand. In each step, a timer runs out, and chosen messages arrive one by one. All others are
//! dropped.

use recraft_i18n::{NUMBERS, t};
use recraft_protocol::io::Timer;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{Index, NodeId};
use recraft_sim::command::Command;
use recraft_sim::flight::{Endpoint, Flight, FlightId};

use crate::check::describe_role;
use crate::grammar::names::kind_of;
use crate::model::Who;

use super::Player;

/// After this many rounds of messages, the step fails.
pub(super) const ROUNDS_MAX: usize = 400;

impl Player<'_> {
    pub(super) fn elect(&mut self, node: NodeId, reaching: &[Who]) -> Result<(), String> {
        let reaching = self.nodes(reaching)?;
        let since = self.begin()?;
        let before = self.world.server(node).map(|server| server.durable().at);
        self.give(Command::FireTimer { node, timer: Timer::Election })?;
        let Some(server) = self.world.server(node) else { return Ok(()) };
        let asks_first = matches!(server.node_or_disk().role(), Role::PreCandidate { .. });
        if Some(server.durable().at) == before && !asks_first {
            return Err(t!(
                "{node} does not start an election: {why}",
                node = NUMBERS.of(node),
                why = describe_role(server, NUMBERS)
            ));
        }
        for _ in 0..self.rounds_max {
            let votes = self.standing(since, |flight| {
                let kind = kind_of(&flight.cargo);
                is_between(flight, node, &reaching) && kind.contains("vote") && !kind.starts_with("merge")
            });
            if self.leads(node) || votes.is_empty() {
                break;
            }
            self.let_through(votes, None)?;
        }
        self.drop_rest(since)
    }

    pub(super) fn replicate(&mut self, from: &Who, to: &[Who], up_to: Option<Index>) -> Result<(), String> {
        let from = self.node(from)?;
        let to: Vec<NodeId> = self.nodes(to)?.into_iter().filter(|&to| to != from).collect();
        let since = self.begin()?;
        if !self.leads(from) {
            return Err(t!("{from} is not the leader", from = NUMBERS.of(from)));
        }
        if let Some(other) = to.iter().find(|&&to| self.matched(from, to).is_none()) {
            return Err(t!(
                "{from} does not replicate its log to {other}: it is not in its cluster",
                from = NUMBERS.of(from),
                other = NUMBERS.of(other)
            ));
        }
        for _ in 0..self.rounds_max {
            let none_left = self.standing(since, |flight| is_between(flight, from, &to)).is_empty();
            if none_left {
                self.give(Command::FireTimer { node: from, timer: Timer::Heartbeat })?;
            }
            let sent = self.standing(since, |flight| {
                flight.from == Endpoint::Node(from) && is_between(flight, from, &to)
            });
            self.let_through(sent, up_to)?;
            let answers = self
                .standing(since, |flight| flight.to == Endpoint::Node(from) && is_between(flight, from, &to));
            self.let_through(answers, None)?;
            if !self.leads(from) || to.iter().all(|&follower| self.has(from, follower, up_to)) {
                return self.drop_rest(since);
            }
        }
        self.drop_rest(since)?;
        Err(t!("{from} cannot replicate the log that far", from = NUMBERS.of(from)))
    }

    pub(super) fn talk(&mut self, group: &[Who]) -> Result<(), String> {
        let nodes = self.nodes(group)?;
        self.begin()?;
        // The second heartbeat tells the followers what has been committed.
        for _ in 0..2 {
            for node in nodes.iter().copied() {
                if self.leads(node) {
                    self.give(Command::FireTimer { node, timer: Timer::Heartbeat })?;
                }
            }
            self.exchange(&nodes)?;
        }
        Ok(())
    }

    fn exchange(&mut self, nodes: &[NodeId]) -> Result<(), String> {
        let among = |end: Endpoint| matches!(end, Endpoint::Node(node) if nodes.contains(&node));
        for _ in 0..self.rounds_max {
            let said = self.standing(FlightId(0), |flight| among(flight.from) && among(flight.to));
            if said.is_empty() {
                return Ok(());
            }
            self.let_through(said, None)?;
        }
        Err(t!("they never stop sending messages").into())
    }

    /// The latest message before this step.
    fn begin(&self) -> Result<FlightId, String> {
        if !self.world.is_held() {
            return Err(t!("this command needs `hold everything` before it").into());
        }
        Ok(FlightId(self.world.messages_sent()))
    }

    fn leads(&self, node: NodeId) -> bool {
        self.world.server(node).and_then(|server| server.node()).is_some_and(Node::is_leader)
    }

    /// Whether the leader knows that the follower has its log. This is also true after the leader has removed
    /// the follower, because then it sends nothing more.
    fn has(&self, leader: NodeId, follower: NodeId, up_to: Option<Index>) -> bool {
        let target = self.last_index(leader).min(up_to.unwrap_or(Index::MAX));
        let Some(matched) = self.matched(leader, follower) else { return true };
        // The leader never lowers `matchIndex`, so it still counts entries that the follower's disk has lost.
        let lacks_lost_entries = self.world.has_lost_entries(follower) && self.last_index(follower) < target;
        matched >= target && !lacks_lost_entries
    }

    fn last_index(&self, node: NodeId) -> Index {
        self.world.server(node).map_or(0, |server| server.node_or_disk().log().last().index)
    }

    /// The last index at which the leader knows that the follower has the same log. `None` if the leader does
    /// not send its log to this node.
    fn matched(&self, leader: NodeId, follower: NodeId) -> Option<Index> {
        let Role::Leader(leading) = self.world.server(leader)?.node()?.role() else { return None };
        leading.progress.get(&follower).map(|progress| progress.matched)
    }

    /// The held messages after `since` for which `is_meant` is true.
    pub(super) fn standing(&self, since: FlightId, is_meant: impl Fn(&Flight) -> bool) -> Vec<FlightId> {
        let is_new = |flight: &&Flight| flight.id > since && flight.is_held();
        self.world
            .flights()
            .filter(is_new)
            .filter(|flight| is_meant(flight))
            .map(|flight| flight.id)
            .collect()
    }

    /// Releases messages, and waits until they have arrived.
    pub(super) fn let_through(&mut self, flights: Vec<FlightId>, up_to: Option<Index>) -> Result<(), String> {
        let mut arrived_us = self.world.now_us();
        for flight in flights {
            self.give(Command::Deliver { flight, up_to })?;
            arrived_us = arrived_us.max(self.world.flight(flight).map_or(0, Flight::settles_us));
        }
        self.pass(arrived_us, |_| false).map(|_| ())
    }

    fn drop_rest(&mut self, since: FlightId) -> Result<(), String> {
        self.standing(since, |_| true).into_iter().try_for_each(|flight| self.give(Command::Drop { flight }))
    }
}

/// Whether a message goes from the node to one of the others, or back.
fn is_between(flight: &Flight, node: NodeId, others: &[NodeId]) -> bool {
    let (Endpoint::Node(from), Endpoint::Node(to)) = (flight.from, flight.to) else { return false };
    (from == node && others.contains(&to)) || (to == node && others.contains(&from))
}
