//! Follows a log entry until it is committed or overwritten.

use std::sync::Arc;

use recraft_protocol::log::Entry;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::Node;
use recraft_protocol::observation::{CommitEvidence, Observation};
use recraft_protocol::types::{ClusterId, EpochTerm, LogId, NodeId, NodeSet};
use recraft_sim::event::What;
use recraft_sim::server::Server;
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::world::World;

use super::cause::{self, Cause, Causes, suspects};
use super::{Finding, Observer, TimedFinding, Verdict, lacks_quorum, lacks_quorum_for};
use crate::claims::Claim;
use crate::node_log::NodeLog;

pub(super) struct Life {
    cluster: ClusterId,
    id: LogId,
    may_be_lost: bool,
    /// `None` until a node has it.
    entry: Option<Arc<Entry>>,
    holders: NodeSet,
    /// The latest term with a leader, and that leader while it has the entry.
    term: Option<EpochTerm>,
    leader: Option<NodeId>,
    lacks_quorum: bool,
    committed_us: Option<u64>,
    is_overwritten: bool,
    lines: Vec<TimedFinding>,
}

impl Life {
    pub(super) fn new(cluster: ClusterId, id: LogId, may_be_lost: bool, world: &World) -> Self {
        let mut life = Self {
            cluster,
            id,
            may_be_lost,
            entry: None,
            holders: NodeSet::new(),
            term: None,
            leader: None,
            lacks_quorum: false,
            committed_us: None,
            is_overwritten: false,
            lines: Vec::new(),
        };
        life.look(world);
        life
    }

    fn add(&mut self, finding: Finding, world: &World) {
        self.lines.push(TimedFinding { at_us: world.now_us(), finding });
    }

    fn entry_at<'a>(&self, node: &'a Node) -> Option<&'a Arc<Entry>> {
        let page = NodeLog::of(node.durable()).at(self.id.index)?;
        if page.entry.id == self.id && page.cluster == self.cluster { Some(page.entry) } else { None }
    }

    fn look(&mut self, world: &World) {
        let before = std::mem::take(&mut self.holders);
        let mut committer = None;
        for node in world.servers().map(Server::node_or_disk) {
            if let Some(entry) = self.entry_at(node) {
                self.entry = Some(entry.clone());
                self.holders.insert(node.id());
                if node.commit() >= self.id.index {
                    committer = Some(node.id());
                }
            }
        }
        if self.entry.is_none() || self.committed_us.is_some() {
            return;
        }
        if !self.holders.is_subset(&before) {
            self.lines.pop_if(|last| matches!(last.finding, Finding::Holders { .. }));
            self.add(Finding::Holders { nodes: self.holders.clone() }, world);
        }
        match committer {
            Some(node) => self.note_commit(Finding::Commits { node }, world),
            // The external manager takes the longest log of a stopped cluster as committed.
            None if world.checks().committed_entry(self.cluster, self.id.index) == Some(self.id) => {
                self.committed_us = Some(world.now_us());
                self.is_overwritten = false;
            }
            None => self.look_at_leader(world),
        }
    }

    fn note_commit(&mut self, finding: Finding, world: &World) {
        if self.committed_us.is_none() {
            self.committed_us = Some(world.now_us());
            self.is_overwritten = false;
            self.leader = None;
            self.add(finding, world);
        }
    }

    fn look_at_leader(&mut self, world: &World) {
        let leaders = world.nodes_in(self.cluster).filter(|node| node.is_leader() && node.at() >= self.id.at);
        let Some(node) = leaders.max_by_key(|node| node.at()) else {
            self.leader = None;
            return;
        };
        let leader = node.id();
        let at = node.at();
        if Some(at) > self.term {
            self.term = Some(at);
            self.lacks_quorum = false;
            self.leader = None;
            if let Some(entry) = self.entry_at(node) {
                self.leader = Some(leader);
                let has_term_rule = world.changed_rules().is_none()
                    && !world.settings().makes(Mistake::CommitOldTermByCounting);
                if at > self.id.at && has_term_rule {
                    self.add(Finding::Claim(Claim::OldTerm { leader, entry: entry.clone(), at }), world);
                }
            } else {
                self.add(Finding::LeadsWithout { leader, at }, world);
            }
        }
        if self.leader != Some(leader) {
            self.leader = None;
        } else if !self.lacks_quorum && lacks_quorum_for(self.id.index, node, world) {
            self.lacks_quorum = true;
            self.add(Finding::NoQuorum { leader }, world);
        }
    }

    /// What keeps the entry from being committed, or has let a committed one be overwritten.
    fn causes(&self, world: &World) -> Vec<Cause> {
        if self.is_overwritten && self.committed_us.is_some() {
            return cause::lost_data(&cause::voters(self.cluster, world), world).into_iter().collect();
        }
        if self.entry.is_none() || self.committed_us.is_some() || self.is_overwritten {
            return Vec::new();
        }
        let has_it = |node: &&Node| node.is_leader() && self.holders.contains(node.id());
        match world.nodes_in(self.cluster).filter(has_it).max_by_key(|node| node.at()) {
            // The acknowledgements have come before the faults.
            Some(leader)
                if lacks_quorum(leader, world) && !lacks_quorum_for(self.id.index, leader, world) =>
            {
                Vec::new()
            }
            Some(leader) => cause::of_leader(leader, world),
            None => cause::of_cluster(self.cluster, world),
        }
    }

    fn note_overwrite(&mut self, node: NodeId, events: &[&What], world: &World) {
        let leader = events.iter().find_map(|what| match what {
            What::Observed { observation: Observation::Appended { from, .. }, .. } => Some(*from),
            _ => None,
        });
        let mut nodes = NodeSet::from_iter([node]);
        // Each time gets its own line, because the card tells the past from what is still to come.
        if let Some(TimedFinding { at_us, finding: Finding::Overwritten { nodes: earlier, leader: same } }) =
            self.lines.last()
            && *at_us == world.now_us()
            && *same == leader
        {
            nodes = nodes.union(earlier);
            self.lines.pop();
        }
        self.is_overwritten = true;
        self.add(Finding::Overwritten { nodes, leader }, world);
    }

    fn note_observation(&mut self, node: NodeId, observation: &Observation, events: &[&What], world: &World) {
        let index = self.id.index;
        match observation {
            // Another cluster can have an entry with the same index and term.
            Observation::Proposed { entry }
                if entry.id == self.id
                    && self.entry.is_none()
                    && world.checks().entry(self.cluster, self.id).is_some() =>
            {
                self.entry = Some(entry.clone());
                self.holders.insert(node);
                self.add(Finding::Appends { leader: node, at: self.id.at }, world);
            }
            Observation::Truncated { first, .. }
                if *first <= index
                    && self.holders.contains(node)
                    && world
                        .server(node)
                        .is_some_and(|server| self.entry_at(server.node_or_disk()).is_none()) =>
            {
                self.holders.remove(node);
                self.note_overwrite(node, events, world);
            }
            // The node may compact the entry in the same step, so its log would not show the commit.
            Observation::Committed { index: commit, how }
                if *commit >= index
                    && self.holders.contains(node)
                    && world.checks().committed_entry(self.cluster, index) == Some(self.id) =>
            {
                let finding = match how.clone() {
                    CommitEvidence::Counted { holders, quorum } if !world.changes_commit_quorum() => {
                        Finding::Counts { leader: node, holders, quorum }
                    }
                    _ => Finding::Commits { node },
                };
                self.note_commit(finding, world);
            }
            // Delayed votes can still elect a leader of an earlier term, which need not have the entry.
            Observation::BecameLeader { at, .. }
                if self.committed_us.is_some()
                    && *at > self.id.at
                    && !self.holders.contains(node)
                    && world
                        .nodes_in(self.cluster)
                        .any(|own| own.id() == node && own.log().base().index < index) =>
            {
                self.add(Finding::LeadsWithout { leader: node, at: *at }, world);
            }
            _ => {}
        }
    }
}

impl Observer for Life {
    fn observe(&mut self, events: &[&What], world: &World, causes: &mut Causes) -> Option<Verdict> {
        for what in events {
            match **what {
                What::Observed { node, ref observation } => {
                    self.note_observation(node, observation, events, world);
                }
                What::Crashed { node } if self.leader == Some(node) => {
                    self.add(Finding::LeaderCrashes { leader: node }, world);
                }
                _ => {}
            }
        }
        if !events.is_empty() {
            self.look(world);
            causes.note(world.now_us(), self.causes(world));
            if self.entry.is_some() && self.committed_us.is_none() && !self.is_overwritten {
                causes.suspect(world.now_us(), suspects::of_clusters(&[self.cluster], events, world));
            }
        }
        let is_final = self.committed_us.is_some() && !self.may_be_lost;
        let is_gone = self.is_overwritten && self.holders.is_empty();
        if is_final || is_gone { Some(self.verdict_at_end(world)) } else { None }
    }

    fn verdict_at_end(&self, world: &World) -> Verdict {
        let Some(entry) = self.entry.clone() else { return Verdict::Missing };
        // A node that still has the entry can bring it back, until its index is committed.
        let is_decided = self.holders.is_empty() || world.committed_up_to(self.cluster) >= self.id.index;
        // With a broken rule, a follower can delete a committed entry that its leader still has.
        let is_kept = self.committed_us.is_some()
            && latest_leader(world, self.cluster).is_some_and(|leader| self.holders.contains(leader.id()));
        match self.committed_us {
            _ if self.is_overwritten && is_decided && !is_kept => Verdict::Overwritten { entry },
            Some(at_us) => Verdict::Committed { entry, at_us },
            None => Verdict::Uncommitted { entry },
        }
    }

    fn lines(&self, _: u64) -> Vec<TimedFinding> {
        self.lines.clone()
    }
}
