//! The account of a membership change, a split or a merge.

use recraft_protocol::config::{ConfigEntry, MergePlan, Stage};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{ClusterId, Index, NodeSet};
use recraft_sim::steps::Reconfiguration;
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::world::World;

use crate::claims::{Claim, Note, Topic};

use super::shortfall::need_to_commit;
use super::{Account, Cluster, about, speaker};

impl Cluster<'_> {
    pub(super) fn reconfiguring(&self, leader: &Node, step: Reconfiguration, index: Index) -> Account {
        let stage = &leader.configuration().stage;
        if let (Reconfiguration::Promised, Stage::MergePrepared(plan)) = (step, stage) {
            return self.promised(leader, plan, index);
        }
        let mut claims = self.to_commit(leader, index);
        let Some(entry) = leader.log().get(index).and_then(|entry| entry.config()) else {
            // A snapshot has replaced the entry.
            return self.says(Topic::Leads { leader: leader.id(), at: leader.at() }, claims);
        };
        match entry {
            ConfigEntry::MergePrepare(plan) => claims.extend(self.coordinator(plan)),
            ConfigEntry::MergeAbort { reason, .. } => claims.push(Claim::AbortReason(*reason)),
            _ => claims.extend(self.not_member(leader)),
        }
        claims.extend(self.absences(leader.id()));
        self.says(Topic::Reconfigures { cluster: self.id, entry: entry.clone() }, claims)
    }

    fn promised(&self, node: &Node, plan: &MergePlan, index: Index) -> Account {
        let cluster = self.id;
        if plan.coordinator == cluster {
            let leader = node.id();
            let clusters: Vec<ClusterId> = plan.participants.iter().map(|part| part.cluster).collect();
            let yes = yes_votes(node);
            let open =
                clusters.iter().copied().filter(|other| *other != cluster && !yes.contains(other)).collect();
            let is_successor = node.log().id(index).is_some_and(|promise| promise.at < node.at());
            let claims = if node.has_committed_in_term() {
                vec![Claim::MergeVotes { leader, open }]
            } else {
                self.to_commit(node, index)
            };
            return self.says(Topic::Coordinates { leader, clusters, is_successor }, claims);
        }
        let mut claims = Vec::new();
        if self.world.follows_the_papers() {
            claims.push(Claim::Note(Note::NotAlone));
        }
        let is_aborted = self.world.is_aborted(plan.txid);
        if is_aborted || self.world.lineage().get(plan.into).is_some() {
            return self.says(Topic::MissesOutcome { cluster, txid: plan.txid, is_aborted }, claims);
        }
        claims.extend(self.coordinator(plan));
        self.says(Topic::AwaitsDecision { cluster, coordinator: plan.coordinator }, claims)
    }

    /// Which node coordinates a merge, as long as it is undecided.
    fn coordinator(&self, plan: &MergePlan) -> Option<Claim> {
        if self.world.lineage().has_ended(plan.coordinator) {
            return None;
        }
        let Some(leader) = latest_leader(self.world, plan.coordinator) else {
            return Some(Claim::WithoutLeader(vec![plan.coordinator]));
        };
        match &leader.configuration().stage {
            Stage::MergePrepared(own) if own.txid == plan.txid => {
                Some(Claim::Coordinator { leader: leader.id() })
            }
            _ => None,
        }
    }

    pub(super) fn exchange(&self) -> Account {
        let nodes =
            self.among(&self.members, |node| node.cluster() == Some(self.id) && node.exchange().is_none());
        let mut claims = vec![Claim::HaveData { nodes, members: self.members.len() }];
        if let Some(leader) = self.leader {
            claims.push(Claim::NeedsData { leader: leader.id(), need: need_to_commit(leader) });
        }
        claims.extend(self.not_entered());
        self.says(Topic::Exchange, claims)
    }

    pub(super) fn not_entered(&self) -> Option<Claim> {
        let nodes = self.among(&self.members, |node| self.world.is_in_ancestor(node, self.id));
        about(nodes, |nodes| Claim::NotEntered { nodes, cluster: self.id })
    }

    pub(super) fn ended(&self) -> Account {
        let cluster = self.id;
        let children: Vec<ClusterId> =
            self.world.lineage().children(cluster).map(|child| child.cluster).collect();
        let mut claims = Vec::new();
        let topic = if let [into] = children[..] {
            Topic::Merged { cluster, into }
        } else {
            claims.extend(leaders(self.world, &children));
            // The number on the crown has just dropped.
            if children
                .iter()
                .filter_map(|child| latest_leader(self.world, *child))
                .any(|leader| leader.at().term == 0)
            {
                claims.push(Claim::Note(Note::TermsRestart));
            }
            Topic::Split { cluster, into: children }
        };
        claims.extend(left_behind(self.world, &self.world.nodes_in(cluster).map(Node::id).collect()));
        self.says(topic, claims)
    }
}

/// Which of these clusters have a leader, and which have none. Those that have ended are left out.
pub(crate) fn leaders(world: &World, clusters: &[ClusterId]) -> Vec<Claim> {
    let mut led = Vec::new();
    let mut others = Vec::new();
    for &cluster in clusters.iter().filter(|cluster| !world.lineage().has_ended(**cluster)) {
        match latest_leader(world, cluster) {
            Some(leader) => led.push((leader.id(), cluster)),
            None => others.push(cluster),
        }
    }
    let mut claims = Vec::new();
    if !led.is_empty() {
        claims.push(Claim::Leaders(led));
    }
    if !others.is_empty() {
        claims.push(Claim::WithoutLeader(others));
    }
    claims
}

/// What becomes of these nodes, which are still in clusters that have ended.
pub(crate) fn left_behind(world: &World, nodes: &NodeSet) -> Vec<Claim> {
    let mut seated = NodeSet::new();
    for record in world.lineage().live() {
        seated = match speaker(world, record.cluster) {
            Some(node) => seated.union(&node.configuration().everyone()),
            None => seated.union(&record.members),
        };
    }
    let moving = about(nodes.intersection(&seated), |nodes| Claim::NotLeft { nodes });
    let removed = about(nodes.without(&seated), |nodes| Claim::Removed { nodes });
    moving.into_iter().chain(removed).collect()
}

/// The clusters that have voted for the merge that this leader coordinates.
#[must_use]
pub fn yes_votes(leader: &Node) -> Vec<ClusterId> {
    let Role::Leader(leading) = leader.role() else { return Vec::new() };
    leading.coordination.iter().flat_map(|merge| merge.yes.keys().copied()).collect()
}
