//! A node: it receives inputs and returns outputs.
//!
//! All inputs come through [`Node::handle`]. The module `dispatch` looks at the kind of input, and at the
//! sender's cluster and epoch. Then it calls the module for this role or reconfiguration.

mod across;
mod append;
mod boundary;
mod catch_up;
mod client;
mod commit;
mod compaction;
mod dispatch;
mod earlier;
mod early;
mod election;
mod exchange;
mod install;
mod join;
mod merge;
mod participant;
mod progress;
mod quorums;
mod read;
mod reconfigure;
mod release;
mod replication;
mod send_snapshot;
mod state;
mod transfer;

pub use progress::{FollowerState, Progress};
pub use state::{
    AskedToPrepare, Coordination, Leading, PendingRead, Prepared, Pulling, Rare, Reading, Role, Sending,
    Transfer, Volatile,
};

use alloc::sync::Arc;

use serde::Serialize;

use crate::config::{Configuration, MergeDecision};
use crate::durable::Durable;
use crate::edition::Edition;
use crate::io::{Output, Timer};
use crate::log::Log;
use crate::machine::Machine;
use crate::message::Message;
use crate::mistakes::{AnyMistake, Mistake};
use crate::observation::{Crossing, Observation};
use crate::rules::{Fact, Me, Rule};
use crate::settings::Settings;
use crate::snapshot::Snapshot;
use crate::table::SmallSet;
use crate::types::{ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet, TxId};

/// One server, with its data on disk and in memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Node {
    id: NodeId,
    settings: Settings,
    #[serde(skip)]
    edition: Edition,
    durable: Durable,
    volatile: Volatile,
    /// The merges whose abort this node has acknowledged, although its cluster has not prepared for them. A late request
    /// to prepare is refused. This is only in memory: after a crash, the coordinator announces the abort again.
    #[serde(skip_serializing_if = "SmallSet::is_empty")]
    heard_aborts: SmallSet<TxId>,
    /// If the node wins this term, it appends no no-op entry. This is only in memory.
    #[serde(skip_serializing_if = "Option::is_none")]
    without_no_op: Option<EpochTerm>,
}

/// How many snapshots of a merge a node has collected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exchange<'a> {
    /// The decision to merge.
    pub decision: &'a Arc<MergeDecision>,
    /// The number of snapshots that the node has.
    pub held: usize,
    /// The number of snapshots that the node needs.
    pub of: usize,
}

impl Node {
    /// Creates a member of a cluster that exists from the beginning of the run.
    #[must_use]
    pub fn member(id: NodeId, cluster: ClusterId, config: Configuration, settings: Settings) -> Self {
        let base = Snapshot {
            cluster,
            epoch: 0,
            last: LogId::NONE,
            machine: Arc::new(Machine::new(config.ranges.clone())),
            config,
            start: 0,
            siblings: alloc::vec::Vec::new(),
        };
        Self::from_disk(id, Durable { base: Some(Arc::new(base)), ..Durable::default() }, settings)
    }

    /// Creates a node that does not belong to any cluster.
    #[must_use]
    pub fn spare(id: NodeId, settings: Settings) -> Self {
        Self::from_disk(id, Durable { spare: true, ..Durable::default() }, settings)
    }

    /// Creates a node from the data on its disk, as after a crash. Call [`Node::start`] next.
    #[must_use]
    pub fn from_disk(id: NodeId, durable: Durable, settings: Settings) -> Self {
        let volatile = Volatile::recover(&durable);
        Self {
            id,
            settings,
            edition: Edition::LATEST,
            durable,
            volatile,
            heard_aborts: SmallSet::new(),
            without_no_op: None,
        }
    }

    /// Lets the node follow an earlier edition of the protocol. Call [`Node::start`] next.
    #[must_use]
    pub const fn in_edition(mut self, edition: Edition) -> Self {
        self.edition = edition;
        self
    }

    /// The edition of the protocol that the node follows.
    #[must_use]
    pub const fn edition(&self) -> Edition {
        self.edition
    }

    /// Whether the node makes this mistake, deliberately or because its edition does.
    const fn makes(&self, mistake: Mistake) -> bool {
        self.settings.makes(mistake) || self.edition.makes(mistake)
    }

    /// Sets the commit index to `commit`, but not beyond the end of the log. Call [`Node::start`] next.
    ///
    /// The disk does not contain the commit index. This is for scenarios that start in the middle of a run.
    #[must_use]
    pub fn knowing_committed(mut self, commit: Index) -> Self {
        self.volatile.commit = self.volatile.commit.max(commit.min(self.durable.log.last().index));
        self
    }

    /// Makes the node the leader of its term, without an election and without a no-op entry. Call [`Node::start`] next.
    ///
    /// This is for scenarios that start in the middle of a run. It is safe only if a quorum has voted for the node.
    #[must_use]
    pub fn in_office(mut self) -> Self {
        self.take_office();
        self
    }

    /// If the node wins the next term, it appends no no-op entry. Figure 2 of the Raft paper does not demand one, and some
    /// logs can occur only without it. This is safe, but the leader commits nothing until a client writes.
    pub const fn skip_next_no_op(&mut self) {
        let at = self.durable.at;
        self.without_no_op = Some(EpochTerm::new(at.epoch, at.term.saturating_add(1)));
    }

    /// Sets the first timers. After a restart, it also reports the data that the node had on disk.
    pub fn start(&mut self, restarted: bool, out: &mut Output) {
        if restarted {
            self.survive_restart(out);
            let at = self.durable.at;
            let last = self.durable.log.last();
            out.observations.push(Observation::Restarted { at, last });
        }
        if self.durable.keeping.is_some() {
            self.set_retry_timer(Timer::Merge, out);
        }
        if self.durable.spare {
            return;
        }
        self.apply_committed(Crossing::Counted, out);
        self.request_missing_parts(out);
        if !restarted && self.is_leader() {
            return self.set_heartbeat_timer(out);
        }
        self.set_election_timer(out);
        if restarted && self.uses_leases() {
            self.note_leader_alive(out); // Its answers may have renewed a lease just before the crash.
        }
    }

    /// The term, the vote and the log survive a restart. A deliberate mistake or a changed rule can lose them.
    fn survive_restart(&mut self, out: &mut Output) {
        let mut survives = |field, is_saved| out.decide(Rule::Survives, is_saved, || [Fact::Word(field)]);
        if !survives("term", true) {
            self.durable.at = EpochTerm::new(self.durable.at.epoch, 0).max(self.durable.log.last().at);
        }
        if !survives("votedFor", !self.settings.makes(Mistake::ForgetVoteAtRestart)) {
            self.durable.voted_for = None;
        }
        if !survives("log", !self.settings.makes(Mistake::ForgetLogAtRestart)) {
            self.durable.log = Log::after(self.durable.base.as_ref().map_or(LogId::NONE, |base| base.last));
            self.volatile = Volatile::recover(&self.durable);
        }
    }

    /// The id of the node.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// The settings of the node.
    #[must_use]
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Changes the settings. Timers that already run keep their time.
    ///
    /// A leader loses its lease, because the lease depends on the timing.
    pub fn set_settings(&mut self, settings: Settings) {
        self.settings = settings;
        self.end_lease();
    }

    /// The same node if it did not make this deliberate mistake. Give both the same input to see whether the mistake acts.
    #[must_use]
    pub fn without_mistake(&self, mistake: Mistake) -> Self {
        self.without_any_mistake(mistake.into())
    }

    /// Like [`Self::without_mistake`], for any mistake.
    #[must_use]
    pub fn without_any_mistake(&self, mistake: AnyMistake) -> Self {
        let mut node = self.clone();
        node.settings.mistakes = node.settings.mistakes.switched(mistake, false);
        node
    }

    /// Tells the node that time has passed which its timers did not measure. Call this after the process was
    /// paused, and before the next input. A program notices this by its clock: a timer runs out much too
    /// late.
    ///
    /// A leader counts the time of its lease in heartbeats. During a pause it sends none, but the lease runs
    /// out.
    pub fn note_pause(&mut self) {
        if !self.settings.makes(Mistake::KeepLeaseThroughPause) {
            self.end_lease();
        }
    }

    /// The cluster that the node belongs to. `None` if it is a spare node.
    #[must_use]
    pub fn cluster(&self) -> Option<ClusterId> {
        if self.durable.spare { None } else { self.durable.base.as_ref().map(|base| base.cluster) }
    }

    /// The latest logical time of the node. In Figure 2: `currentTerm`.
    #[must_use]
    pub const fn at(&self) -> EpochTerm {
        self.durable.at
    }

    /// The candidate that the node voted for in this term.
    #[must_use]
    pub const fn voted_for(&self) -> Option<NodeId> {
        self.durable.voted_for
    }

    /// The role of the node, with the data that belongs to it.
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.volatile.role
    }

    /// The log of the node. It starts after the node's last snapshot.
    #[must_use]
    pub const fn log(&self) -> &Log {
        &self.durable.log
    }

    /// The data that survives a crash.
    #[must_use]
    pub const fn durable(&self) -> &Durable {
        &self.durable
    }

    /// Takes the data that survives a crash, and discards the rest.
    #[must_use]
    pub fn into_durable(self) -> Durable {
        self.durable
    }

    /// The highest index that the node knows to be committed. In Figure 2: `commitIndex`.
    #[must_use]
    pub const fn commit(&self) -> Index {
        self.volatile.commit
    }

    /// The highest index that the node has applied. In Figure 2: `lastApplied`.
    #[must_use]
    pub const fn applied(&self) -> Index {
        self.volatile.applied
    }

    /// When the present epoch began, the entries up to this index were already committed.
    #[must_use]
    pub fn epoch_start(&self) -> Index {
        self.durable.base.as_ref().map_or(0, |base| base.start)
    }

    /// The present configuration: that of the last configuration entry in the log, even if it has not
    /// committed yet.
    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        &self.volatile.last_configuration().1
    }

    /// The configuration at the start of the log, and one for each configuration entry, with its index.
    #[must_use]
    pub fn configurations(&self) -> &[(Index, Configuration)] {
        &self.volatile.configs
    }

    /// The last configuration that the node knows to be committed.
    #[must_use]
    pub fn committed_configuration(&self) -> &Configuration {
        &self.volatile.configuration_at(self.volatile.commit).1
    }

    /// The key-value store after the last applied entry.
    #[must_use]
    pub const fn machine(&self) -> &Machine {
        &self.volatile.machine
    }

    /// The leader, if the node knows it. It can be the node itself.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        match &self.volatile.role {
            Role::Leader(_) => Some(self.id),
            Role::Follower { leader } => *leader,
            Role::Spare | Role::PreCandidate { .. } | Role::Candidate { .. } => None,
        }
    }

    /// Whether the node is the leader.
    #[must_use]
    pub const fn is_leader(&self) -> bool {
        matches!(self.volatile.role, Role::Leader(_))
    }

    /// The request for missing entries that the node waits for, if any.
    #[must_use]
    pub const fn pulling(&self) -> Option<&Pulling> {
        self.volatile.pulling.as_ref()
    }

    /// The request that arrived too early after a split or a merge, and that the node keeps to handle it again.
    #[must_use]
    pub fn early_request(&self) -> Option<&Message> {
        self.volatile.early_request.as_deref()
    }

    /// Whether this message about the snapshots of a merge arrived too early, and the node keeps it to handle it again.
    #[must_use]
    pub fn keeps_merge_message(&self, message: &Message) -> bool {
        self.volatile.early_merge_messages.get(&message.from) == Some(message)
    }

    /// The merge whose snapshots the node is still collecting, if any.
    #[must_use]
    pub fn exchange(&self) -> Option<Exchange<'_>> {
        let decision = self.durable.exchange.as_ref()?;
        let held = decision.participants.iter().filter(|part| self.holds_part(part.cluster)).count();
        Some(Exchange { decision, held, of: decision.participants.len() })
    }

    /// After a merge that has freed this node: the members of the new cluster that may still need its snapshot.
    #[must_use]
    pub fn keeps_snapshot_for(&self) -> NodeSet {
        let members = self.durable.keeping.as_ref().map(|decision| &decision.members);
        members.map_or_else(NodeSet::new, |members| members.without(&self.volatile.served))
    }

    /// What a rule can know about this node.
    fn me(&self) -> Me<'_> {
        Me {
            id: self.id,
            at: self.durable.at,
            voted_for: self.durable.voted_for,
            commit: self.volatile.commit,
            last: self.durable.log.last(),
            configuration: self.volatile.last_configuration().0,
            log: &self.durable.log,
        }
    }

    /// All other nodes in the configuration, with the learners.
    fn peers(&self) -> NodeSet {
        let mut peers = self.configuration().everyone();
        peers.remove(self.id);
        peers
    }
}
