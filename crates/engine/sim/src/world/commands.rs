//! How the world carries out commands.

use std::sync::Arc;

use recraft_protocol::io::{AdminRequest, Input, Timer};
use recraft_protocol::node::Node;
use recraft_protocol::rules::Rules;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_rules::{ChangedRules, Flaw};

use crate::command::{Command, CommandError};
use crate::event::What;
use crate::flight::{Fate, FlightId, Loss};
use crate::network::Network;
use crate::server::Server;
use crate::setup::{LONGEST_US, bad_timing};
use crate::steps::Steps;
use crate::world::{Load, MAX_NODES, World};

impl World {
    /// Carries out a command at the present time, after everything that is due by now. The events show what
    /// it did, or why it failed.
    ///
    /// # Errors
    /// Says why the command cannot be carried out. Nothing has changed then. If an administrator's request
    /// reaches a leader, the command succeeds, even if the leader refuses the request. An observation then
    /// gives the leader's reason.
    pub fn command(&mut self, command: Command) -> Result<(), CommandError> {
        self.run_until(self.now_us);
        let seq = self.last_seq;
        self.record(|| What::Commanded { command: command.clone() });
        self.steps.count_command();
        let result = self.carry_out(&command);
        self.note_broken_assumptions();
        self.changes += 1;
        self.update_steps(Steps::review_all);
        if result.is_ok() && self.first_disturbed_us.is_none() && command.disturbs() {
            self.first_disturbed_us = Some(self.now_us);
        }
        if let Err(error) = &result {
            debug_assert_eq!(self.last_seq, seq + 1, "a failed command does nothing");
            self.events.pop();
            self.last_seq = seq;
            self.record(|| What::CommandFailed { command, error: error.clone() });
        }
        result
    }

    fn carry_out(&mut self, command: &Command) -> Result<(), CommandError> {
        match command {
            Command::Crash { node } => self.crash(*node),
            Command::Restart { node } => self.restart(*node),
            Command::Pause { node } => self.pause(*node),
            Command::Resume { node } => self.resume(*node),
            Command::LoseDisk { node } => self.lose_disk(*node),
            Command::LoseEntries { node, count } => self.lose_entries(*node, *count),
            Command::ForceMembers { cluster, members } => self.force_members(*cluster, members),
            Command::Compact { node, up_to } => self.give_input(*node, Input::Compact(*up_to)),
            Command::Timeout { node } => self.give_input(*node, Input::Timer(Timer::Election)),
            Command::Partition { groups } => {
                let named: Vec<NodeId> = groups.iter().flat_map(NodeSet::iter).collect();
                let everyone = self.everyone();
                self.change_network(&named, |links| links.partition(groups, &everyone))
            }
            Command::Heal => self.change_network(&[], Network::heal),
            Command::CutLink { from, to } => {
                self.change_network(&[*from, *to], |links| links.cut(*from, *to))
            }
            Command::MendLink { from, to } => {
                self.change_network(&[*from, *to], |links| links.mend(*from, *to))
            }
            Command::SetNetwork { network } => self.change_network(&[], |links| links.behaviour = *network),
            Command::Drop { flight } => self.drop_flight(*flight, Loss::Dropped),
            Command::Delay { flight, by_us } => self.delay_flight(*flight, *by_us),
            Command::Duplicate { flight } => self.duplicate_flight(*flight),
            Command::Catch { flight } => self.catch(*flight),
            Command::Arrive { flight } => self.arrive(*flight),
            Command::SkipNoOp { node } => self.skip_no_op(*node),
            Command::Hold => self.hold(),
            Command::Release => self.release(),
            Command::Deliver { flight, up_to } => self.deliver(*flight, *up_to),
            Command::FireTimer { node, timer } => self.fire_timer(*node, *timer),
            Command::Request { client, operation } => self.request(*client, operation, None),
            Command::RequestAt { client, node, operation } => self.request(*client, operation, Some(*node)),
            Command::Load { clients, pause_us } => {
                self.set_load(Load { clients: *clients, pause_us: *pause_us })
            }
            Command::AddSpare { node } => self.add_spare(*node),
            Command::PlaceClients { clients, beside } => self.place_clients(*clients, *beside),
            Command::ChangeMembers { cluster, add, remove } => {
                let add = add.clone();
                let remove = remove.clone();
                self.ask_leader(*cluster, AdminRequest::ChangeMembers { add, remove })
            }
            Command::Split { cluster, into } => self.split(*cluster, into),
            Command::Merge { coordinator, others, members } => {
                self.merge(*coordinator, others, members.as_ref())
            }
            Command::ManagedSplit { cluster, into } => self.managed_split(*cluster, into),
            Command::ManagedMerge { clusters, members } => self.managed_merge(clusters, members.as_ref()),
            Command::CrashManager => self.set_manager(false),
            Command::RestartManager => self.set_manager(true),
            Command::CancelMerge { cluster, txid } => {
                self.ask_leader(*cluster, AdminRequest::CancelMerge { txid: *txid })
            }
            Command::TransferLeadership { cluster, to } => {
                self.ask_leader(*cluster, AdminRequest::TransferLeadership { to: *to })
            }
            Command::ChangeLearners { cluster, add, remove } => {
                let add = add.clone();
                let remove = remove.clone();
                self.ask_leader(*cluster, AdminRequest::ChangeLearners { add, remove })
            }
            Command::Promote { cluster, learners, if_caught_up } => {
                self.promote(*cluster, learners, *if_caught_up)
            }
            Command::SetSettings { settings } => self.set_settings(settings),
            Command::SetRules { text } => self.set_rules(text),
            Command::SetClock { node, speed_ppm } => self.set_clock(*node, *speed_ppm),
            Command::SetElectionTimeout { node, timeout } => self.set_election_timeout(*node, *timeout),
            Command::SetEnvironment { change } => self.set_environment(change),
            Command::CrashRegion { region } => self.switch_region(region, false),
            Command::RestartRegion { region } => self.switch_region(region, true),
            Command::Decide { flight, answer } => self.decide(*flight, *answer),
            Command::DecideAtTimer { node, timer, answer } => self.decide_at_timer(*node, *timer, *answer),
        }
    }

    pub(super) fn existing(&self, node: NodeId) -> Result<&Server, CommandError> {
        self.servers.get(node).ok_or(CommandError::UnknownNode(node))
    }

    pub(super) fn crash(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.check_crash(node)?;
        self.take_down(node);
        self.statistics.crashes += 1;
        self.record(|| What::Crashed { node });
        Ok(())
    }

    pub(super) fn check_crash(&self, node: NodeId) -> Result<(), CommandError> {
        if !self.existing(node)?.is_up() {
            return Err(CommandError::NodeDown(node));
        }
        Ok(())
    }

    /// Stops a node, so that it keeps only its disk.
    pub(super) fn take_down(&mut self, node: NodeId) {
        self.stop_timers(node);
        self.paused.remove(&node);
        self.abandon_write(node);
        self.forget_answers_in(node);
        self.note_unread(node);
        self.changes += 1;
        if let Some(server) = self.servers.get_mut(node) {
            server.go_down();
        }
    }

    pub(super) fn restart(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.check_restart(node)?;
        if let Some(server) = self.servers.get_mut(node) {
            server.come_up();
        }
        let last = self.existing(node)?.node.log().last();
        self.start(node, true);
        // With a broken rule, a node can forget its log.
        if self.existing(node)?.node.log().last() < last {
            self.counted.note_lost_disk(node);
        }
        Ok(())
    }

    pub(super) fn check_restart(&self, node: NodeId) -> Result<(), CommandError> {
        if self.existing(node)?.is_up() {
            return Err(CommandError::NodeUp(node));
        }
        if self.manager.has_stopped(node) {
            return Err(CommandError::NodeStopped(node));
        }
        Ok(())
    }

    fn skip_no_op(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.running(node)?;
        if let Some(server) = self.servers.get_mut(node) {
            server.node.skip_next_no_op();
        }
        Ok(())
    }

    fn give_input(&mut self, node: NodeId, input: Input) -> Result<(), CommandError> {
        self.running(node)?;
        self.feed(node, input);
        Ok(())
    }

    fn set_settings(&mut self, settings: &Settings) -> Result<(), CommandError> {
        if let Some(what) = bad_timing(&settings.timing) {
            return Err(CommandError::BadTiming(what));
        }
        self.settings = *settings;
        for node in self.everyone().iter() {
            let settings = self.settings_of(node);
            if let Some(server) = self.servers.get_mut(node) {
                server.node.set_settings(settings);
            }
        }
        Ok(())
    }

    fn set_rules(&mut self, text: &str) -> Result<(), CommandError> {
        let read = || ChangedRules::read(text).map(Arc::new);
        let rules = if text.trim().is_empty() { None } else { Some(read().map_err(bad_rules)?) };
        self.rules = rules;
        self.decide_by(self.rules.clone().map(|rules| rules as Arc<dyn Rules>));
        Ok(())
    }

    /// Lets all nodes ask these rules. This is not a part of the run: use it to watch how the rules decide.
    pub fn decide_by(&mut self, rules: Option<Arc<dyn Rules>>) {
        self.out.get_or_insert_default().rules = rules;
    }

    fn add_spare(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.check_spare(node)?;
        self.add_server(Node::spare(node, self.settings));
        self.network.join_rest(node);
        self.start(node, false);
        Ok(())
    }

    pub(super) fn check_spare(&self, node: NodeId) -> Result<(), CommandError> {
        if self.servers.contains(node) {
            return Err(CommandError::NodeExists(node));
        }
        if self.servers.len() >= MAX_NODES as usize {
            return Err(CommandError::TooManyNodes { limit: MAX_NODES });
        }
        Ok(())
    }

    /// Changes the network, if all nodes exist that the command names.
    fn change_network(
        &mut self,
        named: &[NodeId],
        change: impl FnOnce(&mut Network),
    ) -> Result<(), CommandError> {
        self.check_all_exist(named)?;
        change(&mut self.network);
        self.judge_flights();
        Ok(())
    }

    pub(super) fn check_all_exist(&self, named: &[NodeId]) -> Result<(), CommandError> {
        for &node in named {
            self.existing(node)?;
        }
        Ok(())
    }

    pub(super) fn drop_flight(&mut self, id: FlightId, why: Loss) -> Result<(), CommandError> {
        let aloft = self.flights.unsettled(id).ok_or(CommandError::UnknownFlight(id))?;
        aloft.flight.go_on(self.now_us);
        aloft.flight.fate = Fate::Lost { at_us: self.now_us, why };
        self.queue.cancel(aloft.ticket);
        self.lose(id, why);
        Ok(())
    }

    fn delay_flight(&mut self, id: FlightId, by_us: u64) -> Result<(), CommandError> {
        let aloft = self.flights.unsettled(id).ok_or(CommandError::UnknownFlight(id))?;
        aloft.flight.hold(self.now_us, by_us.min(LONGEST_US));
        self.reschedule(id);
        Ok(())
    }

    fn duplicate_flight(&mut self, id: FlightId) -> Result<(), CommandError> {
        let flight = &self.flights.unsettled(id).ok_or(CommandError::UnknownFlight(id))?.flight;
        let from = flight.from;
        let to = flight.to;
        let cargo = flight.cargo.clone();
        self.send_copy(from, to, &cargo);
        Ok(())
    }
}

fn bad_rules(flaw: Flaw) -> CommandError {
    CommandError::BadRules { from: flaw.at.from, what: flaw.what }
}
