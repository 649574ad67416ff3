//! The manager of the [baseline](crate::baseline) at work: it accepts commands and sends orders, and machines
//! carry them out.

use std::sync::Arc;

use recraft_checks::NodeView;
use recraft_checks::lineage::ClusterRecord;
use recraft_protocol::config::{Configuration, Stage, SubCluster};
use recraft_protocol::durable::Durable;
use recraft_protocol::io::{ClientReply, ClientResult};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::machine::Machine;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};

use crate::baseline::{self, Done, Hand, Job, JobId, Manager, Old, Order, Step, Stopped, Turn, size_of};
use crate::command::{CommandError, Part};
use crate::event::What;
use crate::flight::{Cargo, Endpoint};
use crate::queue::Happening;
use crate::setup::LONGEST_US;
use crate::world::World;

impl World {
    /// Whether the manager is splitting or merging the cluster with this configuration.
    pub(super) fn is_managed(&self, config: &Configuration) -> bool {
        let has_node = |job: &Job| !job.everyone().intersection(&config.everyone()).is_empty();
        self.manager.jobs.iter().any(|job| !job.is_published() && has_node(job))
    }

    #[must_use]
    pub const fn manager(&self) -> &Manager {
        &self.manager
    }

    pub(super) fn managed_split(&mut self, cluster: ClusterId, into: &[Part]) -> Result<(), CommandError> {
        let old = self.to_be_managed(cluster)?;
        let members: NodeSet = into.iter().flat_map(|part| part.members.iter()).collect();
        let ranges = into.iter().fold(KeyRanges::default(), |all, part| all.union(&part.ranges));
        let apart = into.iter().enumerate().all(|(place, one)| {
            let meets = |other: &Part| {
                one.ranges.overlaps(&other.ranges) || !one.members.intersection(&other.members).is_empty()
            };
            !one.members.is_empty() && !one.ranges.is_empty() && !into[..place].iter().any(meets)
        });
        if !apart || into.len() < 2 || members != old.members || ranges != old.ranges {
            return Err(CommandError::BadParts(cluster));
        }
        let subs = self.name_parts(into);
        self.begin_job(vec![old], subs);
        Ok(())
    }

    pub(super) fn managed_merge(
        &mut self,
        clusters: &[ClusterId],
        members: Option<&NodeSet>,
    ) -> Result<(), CommandError> {
        let named: SmallSet<ClusterId> = clusters.iter().copied().collect();
        let first = clusters.first().copied().unwrap_or(ClusterId(0));
        if named.len() < 2 || named.len() < clusters.len() {
            return Err(CommandError::BadParts(first));
        }
        let olds =
            named.iter().map(|&cluster| self.to_be_managed(cluster)).collect::<Result<Vec<Old>, _>>()?;
        let everyone: NodeSet = olds.iter().flat_map(|old| old.members.iter()).collect();
        let members = members.unwrap_or(&everyone).clone();
        if members.is_empty() || !members.is_subset(&everyone) {
            return Err(CommandError::BadParts(first));
        }
        let ranges = olds.iter().fold(KeyRanges::default(), |all, old| all.union(&old.ranges));
        let into = SubCluster { cluster: self.name_cluster(), members, ranges };
        self.begin_job(olds, vec![into]);
        Ok(())
    }

    /// The view of a cluster that the manager may split or merge.
    fn to_be_managed(&self, cluster: ClusterId) -> Result<Old, CommandError> {
        if !self.manager.is_up() {
            return Err(CommandError::ManagerDown);
        }
        let view = self.living(cluster)?;
        let config = view.configuration;
        if config.stage != Stage::Stable || self.is_managed(&config) {
            return Err(CommandError::ClusterBusy(cluster));
        }
        let members = config.members;
        let learners = config.learners;
        let ranges = config.ranges;
        Ok(Old { cluster, epoch: view.epoch, members, learners, ranges })
    }

    fn begin_job(&mut self, olds: Vec<Old>, into: Vec<SubCluster>) {
        self.manager.jobs_named += 1;
        let patience_us = 2 * self.settings.timing.election.max_us;
        let job = Job::new(JobId(self.manager.jobs_named), olds, into, patience_us);
        let nodes = job.everyone();
        self.manager.jobs.iter_mut().for_each(|earlier| earlier.leave(&nodes));
        self.manager.jobs.push(job);
        self.manager_turn();
    }

    pub(super) fn set_manager(&mut self, up: bool) -> Result<(), CommandError> {
        if self.manager.is_up() == up {
            return Err(if up { CommandError::ManagerUp } else { CommandError::ManagerDown });
        }
        self.manager.down = !up;
        self.record(|| What::Managed { step: if up { Step::Restarted } else { Step::Crashed } });
        self.wake_manager(None);
        if up {
            self.manager_turn();
        }
        Ok(())
    }

    /// Sets the time of the manager's next turn.
    pub(super) fn wake_manager(&mut self, at_us: Option<u64>) {
        self.queue.cancel(self.manager.ticket.take());
        if let Some(held) = &mut self.held {
            held.manager = at_us.map(|at_us| at_us.saturating_sub(self.now_us));
        } else if let Some(at_us) = at_us {
            let due_us = at_us.max(self.now_us + 1);
            self.manager.ticket = Some(self.queue.push(due_us, Happening::Manager));
        }
    }

    /// The manager looks through its jobs, and does what is due.
    pub(super) fn manager_turn(&mut self) {
        if !self.manager.is_up() {
            return;
        }
        let now_us = self.now_us;
        let mut jobs = std::mem::take(&mut self.manager.jobs);
        jobs.retain_mut(|job| {
            let done = loop {
                match job.turn(now_us) {
                    Turn::End(sources) => self.end_clusters(job, &sources),
                    Turn::Publish => self.publish(job),
                    Turn::GiveUp(why) => self.record(|| What::Managed { step: Step::GaveUp { why } }),
                    Turn::Wait => break false,
                    Turn::Done => break true,
                }
            };
            self.send_orders(job);
            !done
        });
        let next_us = jobs.iter().filter_map(Job::next_us).min();
        self.manager.jobs = jobs;
        self.wake_manager(next_us);
    }

    /// Informs the clients about the new clusters.
    fn publish(&mut self, job: &Job) {
        let clusters: Vec<ClusterId> = job.into.iter().map(|sub| sub.cluster).collect();
        for record in clusters.iter().filter_map(|&cluster| self.lineage.get(cluster)) {
            self.directories.announce(record);
        }
        self.record(|| What::Managed { step: Step::Published { clusters } });
    }

    /// Ends the old clusters and starts the new ones. The logs of the nodes `sources` contain the last
    /// entries of the old clusters.
    fn end_clusters(&mut self, job: &Job, sources: &[NodeId]) {
        let parents: Vec<ClusterId> = job.olds.iter().map(|old| old.cluster).collect();
        let record = |sub| ClusterRecord::new(sub, job.epoch(), &parents, self.now_us);
        let born = job.into.iter().map(record).collect();
        let before = self.lineage.clone();
        self.lineage.replace(&parents, born, self.now_us);
        self.changes += 1;
        self.record(|| What::Managed { step: Step::Ended { clusters: parents } });
        if !self.checking {
            return;
        }
        let mut violations = Vec::new();
        for server in sources.iter().filter_map(|&node| self.servers.get(node)) {
            let sight = NodeView::of(&server.node, &[], self.last_seq + 1);
            violations.extend(self.checker.close(&sight, &before, &self.lineage, self.now_us));
        }
        for violation in violations {
            self.record(|| What::Violated { violation });
        }
    }

    fn send_orders(&mut self, job: &mut Job) {
        for (node, order) in job.orders(self.now_us) {
            let cargo = Cargo::Order(job.id, Box::new(order));
            job.note_told(node, self.now_us, self.extra_us(&cargo, self.network.behaviour.bytes_per_second));
            self.send(Endpoint::Manager, Endpoint::Node(node), cargo);
        }
    }

    /// How much longer a message takes than an ordinary one: the time to send its data, and the time to carry
    /// it out.
    pub(super) fn extra_us(&self, cargo: &Cargo, bytes_per_second: Option<u64>) -> u64 {
        let way_us = match bytes_per_second {
            Some(rate) => cargo.state_bytes().saturating_mul(1_000_000) / rate.max(1),
            None => 0,
        };
        let start_us = match cargo {
            Cargo::Order(_, order) if matches!(**order, Order::Begin { .. } | Order::Resume) => {
                self.setup.manager.start_us
            }
            _ => 0,
        };
        way_us.saturating_add(start_us).min(LONGEST_US)
    }

    /// A response has arrived at the manager.
    pub(super) fn manager_hears(&mut self, node: NodeId, job: JobId, done: Done) {
        if let Done::State(cluster, machine) = &done {
            let step = Step::Collected { cluster: *cluster, bytes: size_of(machine) };
            self.record(|| What::Managed { step });
        }
        if let Some(job) = self.manager.jobs.iter_mut().find(|other| other.id == job) {
            job.hear(node, done);
        }
        self.manager_turn();
    }

    /// An order has arrived at a machine. Its node is up, or the manager has stopped it.
    pub(super) fn carry_out_order(&mut self, node: NodeId, job: JobId, order: Order) {
        let hand = self.manager.hands.get(&node).copied().unwrap_or_default();
        let late = job <= hand.finished || hand.stopped_by.is_some_and(|by| by > job);
        let done = match order {
            _ if late => Some(Done::Finished),
            Order::Stop => self.stop_node(node, job),
            Order::Send => self.state_of(node).map(|(cluster, machine)| Done::State(cluster, machine)),
            Order::Begin { into, sent, own } => {
                let cluster = into.own.cluster;
                let mine = if own { self.state_of(node).map(|(_, machine)| machine) } else { None };
                let states: Vec<Arc<Machine>> = sent.into_iter().chain(mine).collect();
                self.change_disk(node, |disk| baseline::begin(disk, &into, &states));
                self.finish_order(node, job, Step::NodeBegan { node, cluster }, false)
            }
            Order::Retire { from } => {
                self.change_disk(node, |disk| baseline::retire(disk, &from));
                self.finish_order(node, job, Step::NodeRetired { node }, false)
            }
            Order::Resume => {
                let step = Step::NodeResumed { node };
                self.finish_order(node, job, step, hand.stopped_by.is_some())
            }
        };
        if let Some(done) = done {
            let cargo = Cargo::Done(job, Box::new(done));
            self.send(Endpoint::Node(node), Endpoint::Manager, cargo);
        }
    }

    fn stop_node(&mut self, node: NodeId, job: JobId) -> Option<Done> {
        self.manager.hands.or_default(node).stopped_by = Some(job);
        let server = self.servers.get(node)?;
        if server.is_up() {
            for (client, seq) in waiting(&server.node) {
                self.refuse(node, client, seq);
            }
            self.record(|| What::Managed { step: Step::NodeStopped { node } });
            self.take_down(node);
        }
        let disk = self.servers.get(node)?.node_or_disk();
        Some(Done::Stopped(Stopped {
            cluster: disk.cluster(),
            last: disk.log().last(),
            configuration: disk.configuration().clone(),
            whole: disk.durable().exchange.is_none(),
        }))
    }

    /// The data of a stopped node after it has applied its whole log.
    fn state_of(&self, node: NodeId) -> Option<(ClusterId, Arc<Machine>)> {
        let disk = self.servers.get(node)?.node_or_disk();
        let machine = baseline::settled(node, disk.durable(), self.settings);
        disk.cluster().map(|cluster| (cluster, Arc::new(machine)))
    }

    fn change_disk(&mut self, node: NodeId, change: impl FnOnce(Durable) -> Durable) {
        self.take_down(node);
        if let Some(server) = self.servers.get_mut(node) {
            server.change_disk(change);
        }
    }

    /// Ends an order. The node starts, unless it is already up.
    fn finish_order(&mut self, node: NodeId, job: JobId, step: Step, restarted: bool) -> Option<Done> {
        self.manager.hands.insert(node, Hand { stopped_by: None, finished: job });
        self.record(|| What::Managed { step });
        let server = self.servers.get_mut(node)?;
        if !server.is_up() {
            server.come_up();
            self.start(node, restarted);
        }
        Some(Done::Finished)
    }

    /// The manager has stopped the node of this machine. The machine tells the client at once, so that the
    /// client does not wait.
    pub(super) fn refuse(&mut self, node: NodeId, client: ClientId, seq: u64) {
        let reply = ClientReply { client, seq, result: ClientResult::NotLeader { leader: None } };
        self.send(Endpoint::Node(node), Endpoint::Client(client), Cargo::Reply(reply));
    }
}

/// The clients that wait for a response from this node, with the numbers of their requests.
fn waiting(node: &Node) -> Vec<(ClientId, u64)> {
    match node.role() {
        Role::Leader(leading) => leading.waiting.values().copied().collect(),
        _ => Vec::new(),
    }
}
