//! Crossing an epoch boundary: a node leaves the old cluster and enters the next epoch.
//!
//! Every node crosses in the same way, when it knows that the entry which ends its epoch has committed. It
//! keeps a [`Passed`] record, with which it helps lagging nodes and, after a merge, the other clusters. Then
//! it continues at `(new epoch, 0)` without a vote.
//!
//! Only one node can stay leader: the one that appended a split's `C_new`, if it is still leader in the same
//! term (ReCraft §IV; see also the crate's documentation).

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::config::{ConfigEntry, Configuration, MergeDecision, SplitPlan};
use crate::edition::Correction;
use crate::io::{Output, Timer};
use crate::log::{Entry, Log, Payload};
use crate::machine::Machine;
use crate::message::Body;
use crate::mistakes::Mistake;
use crate::node::state::configurations;
use crate::node::{Leading, Node};
use crate::observation::{Crossing, Leadership, Observation, StepDown};
use crate::snapshot::{Passed, Snapshot};
use crate::types::{ClusterId, Epoch, EpochTerm, LogId, NodeSet};

impl Node {
    /// Enters the new epoch after a split, in the subcluster that the node belongs to.
    pub(super) fn cross_split(&mut self, plan: &SplitPlan, how: Crossing, out: &mut Output) {
        let Some(sealed) = self.seal(None) else { return };
        let left = sealed.cluster;
        let boundary = sealed.last;
        let carries_term = self.is_leader() && self.settings.makes(Mistake::CarryTermAcrossBoundary);
        let at = EpochTerm::new(sealed.epoch + 1, if carries_term { self.durable.at.term } else { 0 });
        let leading = self.take_leader_state(out);
        let Some(own) = plan.sub_of(self.id) else {
            return self.cross_as_spare(&sealed, at, how, out);
        };
        let mut machine = (*sealed.machine).clone();
        machine.restrict(own.ranges.clone());
        Arc::make_mut(&mut machine.past).ancestors.insert(left);
        let base = Snapshot {
            cluster: own.cluster,
            epoch: at.epoch,
            last: boundary,
            config: Configuration::stable(own.members.clone(), own.ranges.clone()),
            machine: Arc::new(machine),
            start: boundary.index,
            siblings: plan.subs.iter().filter(|sub| sub.cluster != own.cluster).cloned().collect(),
        };
        self.enter(base, Log::after(boundary), at, out);
        let entered = Some(own.cluster);
        out.observations.push(Observation::EpochEntered { left, entered, at, boundary, how });
        if let Some(leading) = leading {
            self.notify_all(&sealed, out);
            let appended = leading.appended_boundary == Some(boundary) || carries_term;
            if appended && how == Crossing::Counted {
                self.stay_leader(*leading, boundary, out);
            } else {
                out.observations.push(Observation::SteppedDown { led: true, reason: StepDown::EpochEnded });
            }
        }
        if self.settings.makes(Mistake::DropBoundaryEarly) {
            self.release_boundary(left);
        }
        self.end_pull(how, out);
    }

    /// Stays leader in the new epoch, and now accepts the commands that had to wait for the end of the split.
    fn stay_leader(&mut self, leading: Leading, boundary: LogId, out: &mut Output) {
        self.become_leader(Leadership::CarriedAcross { boundary }, out);
        for command in leading.into_waiting_commands() {
            self.on_client(command, out);
        }
    }

    /// Creates the last snapshot of the old cluster, and enters the merged cluster. If the node is not a
    /// member there, it keeps the snapshot for the others.
    pub(super) fn cross_merge(&mut self, decision: &Arc<MergeDecision>, how: Crossing, out: &mut Output) {
        let Some(sealed) = self.seal(Some(decision.epoch)) else { return };
        let left = sealed.cluster;
        let boundary = sealed.last;
        out.observations.push(Observation::Sealed { cluster: left, last: boundary });
        let at = EpochTerm::new(decision.epoch, 0);
        let leading = self.take_leader_state(out);
        if decision.members.contains(self.id) {
            self.enter_merged(decision, at, out);
            let entered = Some(decision.into);
            out.observations.push(Observation::EpochEntered { left, entered, at, boundary, how });
        } else {
            self.durable.keeping = Some(decision.clone());
            self.volatile.served = NodeSet::new();
            self.cross_as_spare(&sealed, at, how, out);
            self.set_retry_timer(Timer::Merge, out);
        }
        if leading.is_some() {
            self.notify_all(&sealed, out);
            out.observations.push(Observation::SteppedDown { led: true, reason: StepDown::EpochEnded });
        }
        self.request_missing_parts(out);
        self.end_pull(how, out);
    }

    /// Starts a new log with the genesis entry. The data is complete when the node has all snapshots of the
    /// merge.
    fn enter_merged(&mut self, decision: &Arc<MergeDecision>, at: EpochTerm, out: &mut Output) {
        let id = LogId { at, index: 1 };
        let payload = Payload::Config(ConfigEntry::Genesis(decision.clone()));
        let mut log = Log::after(LogId::NONE);
        log.push(Arc::new(Entry { id, payload }));
        let base = Snapshot {
            cluster: decision.into,
            epoch: at.epoch,
            last: LogId::NONE,
            config: Configuration::stable(decision.members.clone(), decision.ranges.clone()),
            machine: Arc::new(Machine::new(decision.ranges.clone())),
            start: id.index,
            siblings: Vec::new(),
        };
        self.enter(base, log, at, out);
        let exchanges = !self.settings.makes(Mistake::ResumeWithoutExchange);
        self.durable.exchange = exchanges.then(|| decision.clone());
        self.volatile.rounds = 0;
    }

    /// Creates the last snapshot of the cluster, and keeps it together with the log. Returns `None` if the
    /// next epoch is not later, or is the highest possible one.
    fn seal(&mut self, next: Option<Epoch>) -> Option<Arc<Snapshot>> {
        let snapshot = Arc::new(self.snapshot()?);
        let next = next.unwrap_or(snapshot.epoch.saturating_add(1));
        if next <= snapshot.epoch || next == Epoch::MAX {
            return None;
        }
        let mut log = self.durable.log.clone();
        log.truncate(snapshot.last.index + 1);
        let passed = Passed { snapshot: snapshot.clone(), log, released: false };
        self.durable.passed.insert(snapshot.cluster, Arc::new(passed));
        self.note_end_of_ancestors(&snapshot);
        Some(snapshot)
    }

    /// The node has been in the cluster of this snapshot. A very late snapshot must not let it join a cluster from which this
    /// one comes. From there, it would enter this cluster again.
    pub(super) fn note_end_of_ancestors(&mut self, snapshot: &Snapshot) {
        if self.lacks(Correction::NeverJoinAncestor) {
            return;
        }
        for &ancestor in snapshot.machine.past.ancestors.iter() {
            if !self.durable.passed.contains_key(&ancestor) {
                self.durable.ended.insert(ancestor);
            }
        }
    }

    /// Deletes the data that lagging nodes of `cluster` would need. Only the epoch boundary and the outcomes
    /// of merges remain.
    pub(super) fn release_boundary(&mut self, cluster: ClusterId) {
        if let Some(passed) = self.durable.passed.get_mut(&cluster).filter(|passed| !passed.released) {
            *passed = Arc::new(passed.without_data());
        }
    }

    fn enter(&mut self, base: Snapshot, log: Log, at: EpochTerm, out: &mut Output) {
        let cluster = base.cluster;
        self.volatile.commit = base.start;
        self.restore(&Arc::new(base), log);
        // It may be a spare node now, because its own cluster has removed it. But it can still join the
        // merged cluster as a member of another participant.
        self.durable.spare = false;
        self.durable.at = at;
        self.durable.voted_for = None;
        // It may have joined the new cluster earlier from a snapshot, and have voted there.
        self.restore_vote(cluster);
        self.volatile.hears_leader = false;
        self.volatile.receiving = None;
        out.timers.push((Timer::Pull, None));
        self.set_election_timer(out);
    }

    /// Replaces the log and the data by a snapshot.
    pub(super) fn restore(&mut self, snapshot: &Arc<Snapshot>, log: Log) {
        self.volatile.configs = configurations(snapshot.last.index, &snapshot.config, &log);
        self.volatile.commit = self.volatile.commit.max(snapshot.last.index);
        self.volatile.applied = snapshot.last.index;
        self.volatile.machine = (*snapshot.machine).clone();
        self.durable.base = Some(snapshot.clone());
        self.durable.log = log;
        self.durable.exchange = None;
    }

    fn cross_as_spare(&mut self, sealed: &Snapshot, at: EpochTerm, how: Crossing, out: &mut Output) {
        self.durable.at = at;
        self.durable.voted_for = None;
        let left = sealed.cluster;
        let boundary = sealed.last;
        out.observations.push(Observation::EpochEntered { left, entered: None, at, boundary, how });
        self.become_spare(None, out);
    }

    /// ReCraft's notifyCommit: the leader that committed the epoch boundary tells all nodes of the old
    /// cluster.
    fn notify_all(&self, sealed: &Snapshot, out: &mut Output) {
        let cluster = sealed.cluster;
        let boundary = sealed.last;
        self.send_to_all(&sealed.config.members, &Body::NotifyCommit { cluster, boundary }, out);
    }

    fn end_pull(&mut self, how: Crossing, out: &mut Output) {
        if self.lacks(Correction::PullAfterEachCrossing) {
            return self.earlier_end_pull(how, out);
        }
        self.volatile.pulling = None;
    }
}
