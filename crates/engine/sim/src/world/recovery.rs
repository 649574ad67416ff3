//! The operator's last resort after a lost quorum: forcing new members on the survivors.
//!
//! It follows `peers.json` of HashiCorp's Raft. A snapshot of the whole log replaces the log of each stopped survivor, and has the
//! new members. The cluster keeps its id. The protocol knows nothing of this, and neither do the *excluded* nodes.
//!
//! Unlike there, all survivors get the snapshot of the most up-to-date one. Our followers never replace committed entries, so
//! survivors with conflicting snapshots would not agree again.
//!
//! `recovery_plans` decides what becomes of a split or a merge that is in progress.

use std::sync::Arc;

use recraft_checks::NodeView;
use recraft_protocol::config::{AbortReason, Configuration};
use recraft_protocol::durable::Durable;
use recraft_protocol::log::Log;
use recraft_protocol::node::Node;
use recraft_protocol::settings::Reads;
use recraft_protocol::snapshot::Snapshot;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use crate::baseline::with_whole_log_applied;
use crate::command::{CommandError, Obstacle};
use crate::event::What;
use crate::flight::{Cargo, Flight, FlightId, Loss};
use crate::world::World;
use crate::world::recovery_plans::splits_or_merges;

impl World {
    pub(super) fn force_members(
        &mut self,
        cluster: ClusterId,
        members: &NodeSet,
    ) -> Result<(), CommandError> {
        let source = self.recovery_source(cluster, members)?;
        for node in members.iter() {
            if self.existing(node)?.is_up() {
                return Err(CommandError::NotStopped(node));
            }
        }
        let source = with_whole_log_applied(source.id(), source.durable(), self.settings);
        let Some(base) = &source.durable().base else {
            return Err(CommandError::NoDataOf { node: source.id(), cluster });
        };
        let mut machine = source.machine().clone();
        for plan in self.merges_to_abort(cluster) {
            if !machine.outcomes.contains_key(&plan.txid) {
                let txid = plan.txid;
                let own_plan = if plan.coordinator == cluster { Some(plan) } else { None };
                machine.abort(txid, AbortReason::Cancelled, own_plan);
            }
        }
        let snapshot = Arc::new(Snapshot {
            last: source.log().last(),
            config: Configuration::stable(members.clone(), base.config.ranges.clone()),
            machine: Arc::new(machine),
            ..Snapshot::clone(base)
        });
        for node in members.iter() {
            if let Some(server) = self.servers.get_mut(node) {
                server.change_disk(|disk| rewritten(disk, &snapshot));
            }
        }
        self.recovered.insert(cluster, members.clone());
        if self.checking {
            let view = NodeView::of(&source, &[], self.last_seq + 1);
            for violation in self.checker.force_members(cluster, members, &view, &self.lineage, self.now_us) {
                self.record(|| What::Violated { violation });
            }
        }
        self.lose_messages_to(members);
        Ok(())
    }

    /// A real recovery takes longer than any message. Here it takes no time, so old entries could still arrive, and undo it.
    fn lose_messages_to(&mut self, survivors: &NodeSet) {
        let is_for_survivor = |flight: &&Flight| matches!(&flight.cargo, Cargo::Message(message) if survivors.contains(message.to));
        let flights: Vec<FlightId> = self.flights().filter(is_for_survivor).map(|flight| flight.id).collect();
        for flight in flights {
            // This fails only for a message that is already lost.
            let _ = self.drop_flight(flight, Loss::ReceiverDown);
        }
    }

    /// The survivor whose log a forced recovery would keep. The survivors need not be stopped yet.
    ///
    /// # Errors
    /// Says why these members cannot be forced.
    pub fn recovery_source(&self, cluster: ClusterId, members: &NodeSet) -> Result<&Node, CommandError> {
        self.check_recovery(cluster)?;
        let mut survivors = Vec::new();
        for node in members.iter() {
            self.check_disk_fault(node)?;
            let survivor = self.existing(node)?.node_or_disk();
            if self.is_in_ancestor(survivor, cluster) || survivor.exchange().is_some() {
                return Err(CommandError::SurvivorInSplitOrMerge(node));
            }
            if survivor.cluster() != Some(cluster) {
                return Err(CommandError::NoDataOf { node, cluster });
            }
            survivors.push(survivor);
        }
        self.check_nodes(cluster, members, &NodeSet::new())?;
        let latest = survivors.into_iter().rev().max_by_key(|survivor| survivor.log().last());
        let source = latest.ok_or(CommandError::NoSurvivors)?;
        let obstacle = if self.drops_plans() {
            self.running_node_with_plan(cluster, members)
        } else if splits_or_merges(&source.configuration().stage, cluster) {
            Some(Obstacle::Edition)
        } else {
            None
        };
        if let Some(by) = obstacle {
            return Err(CommandError::RecoveryBlocked { cluster, by });
        }
        if source.configuration().is_leaving() {
            return Err(CommandError::SurvivorInSplitOrMerge(source.id()));
        }
        Ok(source)
    }

    /// Checks that a cluster can be recovered, whichever its survivors are.
    ///
    /// # Errors
    /// The cluster does not exist, or another cluster can depend on its split or merge.
    pub fn check_recovery(&self, cluster: ClusterId) -> Result<(), CommandError> {
        if self.lineage.has_ended(cluster) {
            return Err(CommandError::ClusterEnded(cluster));
        }
        if let Some(by) = self.obstacle_to_recovery(cluster) {
            return Err(CommandError::RecoveryBlocked { cluster, by });
        }
        if self.lineage.get(cluster).is_none() {
            return Err(CommandError::UnknownCluster(cluster));
        }
        Ok(())
    }

    /// Whether a node believes that it is in a cluster which a forced recovery has continued without it.
    #[must_use]
    pub fn is_excluded(&self, node: &Node) -> bool {
        let admitted = node.cluster().and_then(|cluster| self.recovered.get(&cluster));
        admitted.is_some_and(|admitted| !admitted.contains(node.id()))
    }

    /// An excluded node that leads with a quorum of the old members. It counts as the leader while the survivors have none.
    pub(crate) fn excluded_leader(&self, cluster: ClusterId) -> Option<&Node> {
        self.recovered.get(&cluster)?;
        let mut excluded = self.active_nodes().filter(|node| self.is_excluded(node));
        excluded.find(|node| node.cluster() == Some(cluster) && self.can_commit(node.id()))
    }

    /// Notes that the configuration of a node has changed. The nodes that the leader of a recovered cluster adds are not excluded.
    pub(super) fn admit_members_of(&mut self, node: NodeId) {
        let Some(server) = self.servers.get(node) else { return };
        let Some(admitted) = server.node.cluster().and_then(|cluster| self.recovered.get_mut(&cluster))
        else {
            return;
        };
        if !admitted.contains(node) || !server.node.is_leader() {
            return;
        }
        for added in server.node.configuration().everyone().without(admitted).iter() {
            admitted.insert(added);
            self.checker.check_again(added);
        }
    }

    /// Tells the checks if the run can be unsafe without a forced recovery, so that they do not blame one for everything.
    pub(super) fn note_broken_assumptions(&mut self) {
        let extensions = self.settings.extensions;
        let has_unsafe_lease = extensions.reads == Reads::Lease && !self.clocks.is_empty();
        let is_decided_by_hand = !self.decided.is_empty() || !self.decided_at_timers.is_empty();
        // A scenario can start with logs that no cluster can have.
        let has_given_logs = !self.setup.stage.is_empty();
        if !self.follows_the_papers()
            || !extensions.sessions
            || has_unsafe_lease
            || is_decided_by_hand
            || has_given_logs
        {
            self.checker.note_broken_assumption();
        }
    }

    /// The same for a disk that loses data. It is a part of a recovery to wipe the excluded nodes, so only members count.
    pub(super) fn note_damaged_disk(&mut self, node: NodeId) {
        if self.lineage.live().any(|record| self.checker.members().of(record).contains(node)) {
            self.checker.note_damaged_disk(node);
        }
    }
}

/// The disk of a survivor after the recovery. It keeps its term and its vote, unless the snapshot is from a later term.
fn rewritten(mut disk: Durable, snapshot: &Arc<Snapshot>) -> Durable {
    if disk.at < snapshot.last.at {
        disk.at = snapshot.last.at;
        disk.voted_for = None;
    }
    // Both can name entries that the cluster no longer has, and the node would wait for these.
    disk.left.remove(&snapshot.cluster);
    disk.added_after = None;
    disk.log = Log::after(snapshot.last);
    disk.base = Some(snapshot.clone());
    disk
}
