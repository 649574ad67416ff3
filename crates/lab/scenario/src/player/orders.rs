//! Carries out orders: finds the nodes that they name, and gives the commands.

use recraft_i18n::{NUMBERS, t};
use recraft_protocol::config::Stage;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::edition::LabCorrection;
use recraft_sim::environment::{Change, Site};
use recraft_sim::flight::{Cargo, Endpoint, Flight, FlightId};

use crate::check::{is_in_flight, last_refusal};
use crate::grammar::PATIENCE_US;
use crate::grammar::names::kind_of;
use crate::model::{End, Handling, Link, Order, Place, Which, Who};
use crate::words::line_error;
use crate::write;

use super::Player;

impl Player<'_> {
    pub(super) fn carry_out(&mut self, order: &Order) -> Result<(), String> {
        match order {
            Order::Plain(command) => self.give(command.clone()),
            Order::Crash(group) => self.each(group, |node| Command::Crash { node }),
            Order::Restart(group) => self.each(group, |node| Command::Restart { node }),
            Order::Pause(group) => self.each(group, |node| Command::Pause { node }),
            Order::Resume(group) => self.each(group, |node| Command::Resume { node }),
            Order::SkipNoOp(group) => self.each(group, |node| Command::SkipNoOp { node }),
            Order::LoseDisk(group) => self.each(group, |node| Command::LoseDisk { node }),
            Order::LoseEntries { node, count } => {
                let node = self.node(node)?;
                self.give(Command::LoseEntries { node, count: *count })
            }
            Order::Compact { nodes, up_to } => {
                self.each(nodes, |node| Command::Compact { node, up_to: *up_to })
            }
            Order::TimeOut(group) => self.each(group, |node| Command::Timeout { node }),
            Order::DecideAtTimer { timer, node, answer } => {
                let node = self.node(node)?;
                self.give(Command::DecideAtTimer { node, timer: *timer, answer: *answer })
            }
            Order::Fire { timer, node } => {
                let node = self.node(node)?;
                self.give(Command::FireTimer { node, timer: *timer })
            }
            Order::Partition(groups) => {
                let sets = groups.iter().map(|group| self.set(group)).collect::<Result<_, _>>()?;
                self.give(Command::Partition { groups: sets })
            }
            Order::Isolate { nodes, cut_off } => {
                self.nodes(nodes)?.into_iter().try_for_each(|node| self.isolate(node, *cut_off))
            }
            Order::DropFor { which, for_us } => self.drop_for(which, *for_us),
            Order::Links { cut, links } => links.iter().try_for_each(|link| self.link(*cut, link)),
            Order::Clock { nodes, speed_ppm } => {
                self.each(nodes, |node| Command::SetClock { node, speed_ppm: *speed_ppm })
            }
            Order::ElectionTimeout { nodes, timeout } => {
                self.each(nodes, |node| Command::SetElectionTimeout { node, timeout: *timeout })
            }
            Order::SetLink { from, to, both, setup } => {
                let change =
                    Change::Link { from: self.site(from)?, to: self.site(to)?, both: *both, setup: *setup };
                self.give(Command::SetEnvironment { change })
            }
            Order::Disk { nodes, write } => self.each(nodes, |node| Command::SetEnvironment {
                change: Change::Disk { node: Some(node), write: *write },
            }),
            Order::Messages { handling, which } => self.handle(*handling, which),
            Order::AskAt { client, node, operation } => {
                let node = self.node(node)?;
                self.give(Command::RequestAt { client: *client, node, operation: operation.clone() })
            }
            Order::PlaceClients { clients, beside } => {
                let beside = Some(self.node(beside)?);
                self.give(Command::PlaceClients { clients: *clients, beside })
            }
            Order::Change { cluster, add, remove, learners } => {
                let cluster = *cluster;
                let add = self.set(add)?;
                let remove = self.set(remove)?;
                self.give(if *learners {
                    Command::ChangeLearners { cluster, add, remove }
                } else {
                    Command::ChangeMembers { cluster, add, remove }
                })
            }
            Order::Promote { cluster, nodes, if_caught_up, is_like_etcd } => {
                let nodes = self.set(nodes)?;
                if !self.world.has(LabCorrection::PromoteChecksLearners) && !if_caught_up {
                    let remove = NodeSet::new();
                    return self.give(Command::ChangeMembers { cluster: *cluster, add: nodes, remove });
                }
                self.promote(*cluster, nodes, *if_caught_up || *is_like_etcd)
            }
            Order::SetLikeEtcd { settings, like_etcd } => {
                let settings = like_etcd.settings_in(self.world.setup().edition, *settings);
                self.give(Command::SetSettings { settings })
            }
            Order::Demote { cluster, nodes } => self.demote(*cluster, nodes),
            Order::ForceMembers { cluster, members } => {
                self.give(Command::ForceMembers { cluster: *cluster, members: self.set(members)? })
            }
            Order::Transfer { cluster, to } => {
                let to = self.node(to)?;
                self.give(Command::TransferLeadership { cluster: *cluster, to })
            }
            Order::Elect { nodes, reaching, without_no_op } => {
                for node in self.nodes(nodes)? {
                    if *without_no_op {
                        self.give(Command::SkipNoOp { node })?;
                    }
                    self.elect(node, reaching)?;
                }
                Ok(())
            }
            Order::Replicate { from, to, up_to } => self.replicate(from, to, *up_to),
            Order::Talk(group) => self.talk(group),
        }
    }

    /// Before a promotion of learners that have caught up, waits until the leader knows this. Conditions such as
    /// `everything is settled` look at the logs, so they are met a moment too early.
    pub(super) fn wait_for_learners(&mut self, order: &Order) -> Result<(), String> {
        let &Order::Promote { cluster, ref nodes, if_caught_up, is_like_etcd } = order else { return Ok(()) };
        if !self.world.has(LabCorrection::PromoteWaitsForAcknowledgement) || !(if_caught_up || is_like_etcd) {
            return Ok(());
        }
        let learners = self.set(nodes)?;
        if learners.iter().all(|learner| self.world.can_acknowledge_catch_up(cluster, learner)) {
            let until_us = self.world.now_us() + PATIENCE_US;
            self.pass(until_us, |player| {
                learners.iter().all(|learner| player.world.is_known_to_have_caught_up(cluster, learner))
            })?;
        }
        Ok(())
    }

    fn promote(&mut self, cluster: ClusterId, learners: NodeSet, if_caught_up: bool) -> Result<(), String> {
        match self.try_to(Command::Promote { cluster, learners, if_caught_up }) {
            // The scenario may expect a refusal.
            Err(error) if last_refusal(&self.world).is_none() => Err(line_error(&error)),
            _ => Ok(()),
        }
    }

    /// This needs two changes. The leader accepts the second change only after it has committed the first. If
    /// the first change removes the leader, the next leader must also commit an entry of its own term (P3).
    fn demote(&mut self, cluster: ClusterId, nodes: &[Who]) -> Result<(), String> {
        let nodes = self.set(nodes)?;
        self.give(Command::ChangeMembers { cluster, add: NodeSet::new(), remove: nodes.clone() })?;
        if last_refusal(&self.world).is_some() {
            return Ok(());
        }
        let is_done = |player: &Self| {
            let world = &player.world;
            let leader = world.cluster(cluster).and_then(|view| world.server(view.leader?)?.node());
            leader.is_some_and(|leader| {
                let committed = leader.committed_configuration();
                let is_removed = committed.members.intersection(&nodes).is_empty();
                committed.stage == Stage::Stable && is_removed && leader.has_committed_in_term()
            })
        };
        if !self.pass(self.world.now_us() + PATIENCE_US, is_done)? {
            return Err(t!(
                "{cluster} did not remove {nodes} within {time}",
                cluster,
                nodes = write::set(&nodes),
                time = write::time(PATIENCE_US)
            ));
        }
        self.give(Command::ChangeLearners { cluster, add: nodes, remove: NodeSet::new() })
    }

    fn each(&mut self, group: &[Who], command: impl Fn(NodeId) -> Command) -> Result<(), String> {
        self.nodes(group)?.into_iter().try_for_each(|node| self.give(command(node)))
    }

    /// A name that the scenario has not given to a node is that of a region.
    fn site(&self, who: &Who) -> Result<Site, String> {
        match who {
            Who::Named(name)
                if self.world.environment().region(name).is_some() || !self.names.contains_key(name) =>
            {
                Ok(Site::Region(name.clone()))
            }
            who => self.node(who).map(Site::Node),
        }
    }

    fn set(&self, group: &[Who]) -> Result<NodeSet, String> {
        self.nodes(group).map(|nodes| nodes.into_iter().collect())
    }

    fn link(&mut self, cut: bool, Link { from, to, both }: &Link) -> Result<(), String> {
        let command = |from, to| {
            if cut { Command::CutLink { from, to } } else { Command::MendLink { from, to } }
        };
        let from = self.node(from)?;
        for to in self.nodes(to)?.into_iter().filter(|to| *to != from) {
            self.give(command(from, to))?;
            if *both {
                self.give(command(to, from))?;
            }
        }
        Ok(())
    }

    fn isolate(&mut self, node: NodeId, cut_off: bool) -> Result<(), String> {
        match (cut_off, self.world.is_isolated(node)) {
            (true, true) => Err(t!("{node} is already cut off", node = NUMBERS.of(node))),
            (false, false) => Err(t!("{node} is not cut off", node = NUMBERS.of(node))),
            _ => self.give(self.world.isolation(node)),
        }
    }

    /// A role such as `the leader of c1` means the node that has it now.
    fn drop_for(&mut self, which: &Which, for_us: u64) -> Result<(), String> {
        let mut which = which.clone();
        if let Which::All { from, to, .. } = &mut which {
            for end in [from, to].into_iter().flatten() {
                if let End::Node(who) = end {
                    *who = Who::Node(self.node(who)?);
                }
            }
        }
        self.dropping.push((which, self.world.now_us().saturating_add(for_us)));
        Ok(())
    }

    /// Drops the messages that a line `drop … for` still means.
    pub(super) fn drop_as_ordered(&mut self) {
        let now_us = self.world.now_us();
        self.dropping.retain(|(_, until_us)| now_us <= *until_us);
        let meant = |player: &Self| {
            player
                .dropping
                .iter()
                .find_map(|(which, _)| player.meant(Handling::Drop, which).ok()?.first().copied())
        };
        // A command first lets all other events of this moment happen, and they can send more messages.
        while let Some(flight) = meant(self) {
            if self.try_to(Command::Drop { flight }).is_err() {
                return;
            }
        }
    }

    fn handle(&mut self, handling: Handling, which: &Which) -> Result<(), String> {
        let flights = self.meant(handling, which)?;
        if flights.is_empty() {
            return Err(t!("no such message is in flight").into());
        }
        flights.into_iter().try_for_each(|flight| {
            self.give(match handling {
                Handling::Drop => Command::Drop { flight },
                Handling::Delay(by_us) => Command::Delay { flight, by_us },
                Handling::Duplicate => Command::Duplicate { flight },
                Handling::Catch => Command::Catch { flight },
                Handling::Arrive => Command::Arrive { flight },
                Handling::Deliver(up_to) => Command::Deliver { flight, up_to },
                Handling::Decide(answer) => Command::Decide { flight, answer },
            })
        })
    }

    fn meant(&self, handling: Handling, which: &Which) -> Result<Vec<FlightId>, String> {
        let (kind, from, to, place) = match which {
            Which::One(flight) => return Ok(vec![*flight]),
            Which::All { kind, from, to, place } => (kind, from, to, place),
        };
        let endpoint = |end: &End| end.endpoint(|who| self.node(who));
        let from = from.as_ref().map(endpoint).transpose()?;
        let to = to.as_ref().map(endpoint).transpose()?;
        let names_other_end = [from, to].iter().flatten().any(|end| !matches!(end, Endpoint::Node(_)));
        let is_meant = |flight: &&Flight| {
            let held = match handling {
                Handling::Deliver(_) => flight.is_held(),
                Handling::Catch => !flight.is_held(),
                _ => true,
            };
            let ends = from.is_none_or(|from| from == flight.from) && to.is_none_or(|to| to == flight.to);
            // Messages of clients and the manager match only if the scenario names their kind, or this sender or receiver.
            let is_meant = kind.as_ref().map_or_else(
                || names_other_end || matches!(flight.cargo, Cargo::Message(_)),
                |kind| *kind == kind_of(&flight.cargo),
            );
            is_in_flight(&self.world, flight) && held && ends && is_meant
        };
        let mut meant = self.world.flights().filter(is_meant).map(|flight| flight.id);
        Ok(match place {
            None => meant.collect(),
            Some(Place::After(others)) => meant.nth(*others).into_iter().collect(),
            Some(Place::Last) => meant.next_back().into_iter().collect(),
        })
    }
}
