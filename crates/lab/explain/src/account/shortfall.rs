//! The account of a leader or a cluster that lacks a quorum.

use recraft_protocol::node::Node;
use recraft_protocol::quorum::{Count, Quorum};
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::steps::phase::{is_in_later_term, is_stranded};

use crate::claims::{Claim, Need, Note, Topic};

use super::{Account, Cluster, about, speaker};

impl Cluster<'_> {
    pub(super) fn stuck(&self) -> Account {
        let is_any_up = |nodes: &NodeSet| nodes.iter().any(|node| self.is_up(node));
        let of_any_configuration: NodeSet =
            self.world.complete_nodes(self.id).flat_map(|node| node.configuration().members.iter()).collect();
        if !is_any_up(&self.members) && !is_any_up(&of_any_configuration) {
            let claims = self.kept_entries().into_iter().collect();
            return self.says(Topic::AllDown, claims);
        }
        let active_leader = match self.leader {
            Some(leader) if !self.world.is_paused(leader.id()) => Some(leader),
            _ => None,
        };
        let (need, mut claims) = match active_leader {
            Some(leader) => (need_to_commit(leader), self.shortfall_of_leader(leader)),
            None => self.shortfall_of_candidates(),
        };
        let voters = need.quorum.voters();
        let is_partitioned =
            self.world.partition().is_some_and(|sides| !sides.iter().any(|side| voters.is_subset(side)));
        if is_partitioned && matches!(claims.first(), Some(Claim::Up { .. })) {
            claims.push(Claim::Partitioned { voters: voters.clone() });
        }
        if matches!(claims.first(), Some(Claim::Reach { .. })) {
            claims.extend(about(self.among(&voters, |node| !self.is_up(node.id())), Claim::Down));
        }
        // The other nodes may lack the leader's configuration, and so need another quorum.
        if let Some(leader) = active_leader {
            let (other_need, other_claims) = self.shortfall_of_candidates();
            if other_need.quorum != leader.election_quorum() && other_need.quorum != need.quorum {
                claims.extend(other_claims);
            }
        }
        let mut hubs = NodeSet::new();
        for node in self.world.active_nodes().map(Node::id).filter(|node| voters.contains(*node)) {
            if need.quorum.is_met_by(&self.contacts(node)) {
                hubs.insert(node);
            }
        }
        let behind = self.among(&hubs, |hub| self.is_behind_a_contact(hub));
        claims.extend(about(behind, |nodes| Claim::Behind { nodes }));
        claims.extend(about(self.among(&voters, |node| self.world.is_paused(node.id())), Claim::Paused));
        claims.extend(self.waiting_write());
        let topic = if self.is_stuck && hubs.is_empty() {
            Topic::NoQuorum {
                is_majority: need.is_of_all_members && need.quorum.0.iter().all(Count::is_majority),
            }
        } else if let Some(leader) = self.leader {
            self.powerless(leader.id())
        } else if self.is_stuck {
            Topic::NoneElectable
        } else {
            Topic::NoLeader
        };
        self.says(topic, claims)
    }

    /// Which disks have the committed entries. It names them only if others have lost data.
    fn kept_entries(&self) -> Option<Claim> {
        let complete = self.world.complete_nodes(self.id).filter(|node| node.exchange().is_none());
        let nodes = self.members.intersection(&complete.map(Node::id).collect());
        if self.world.committed_up_to(self.id) == 0 || nodes.is_empty() {
            return None;
        }
        Some(if self.disk_loss().is_some() { Claim::Keepers { nodes } } else { Claim::Note(Note::OnDisks) })
    }

    pub(super) fn stalled(&self, leader: &Node) -> Account {
        let mut claims = Vec::new();
        if self.world.is_paused(leader.id()) {
            claims.extend(self.to_elect());
        } else {
            claims.extend(self.shortfall_of_leader(leader));
            let nodes = self.listeners(leader);
            // The picture shows who is on the leader's side. It does not show as well who hears it without being heard.
            if self.is_stuck || !nodes.is_subset(&self.contacts(leader.id())) {
                claims.extend(about(nodes, |nodes| Claim::Heard { leader: leader.id(), nodes }));
            }
        }
        claims.extend(self.waiting_write());
        self.says(self.powerless(leader.id()), claims)
    }

    fn powerless(&self, leader: NodeId) -> Topic {
        if self.world.is_paused(leader) {
            Topic::LeaderPaused { leader }
        } else {
            Topic::LeaderWithoutQuorum { leader }
        }
    }

    /// The followers that still get the messages of a leader.
    fn listeners(&self, leader: &Node) -> NodeSet {
        let hears = |node: &&Node| {
            !node.is_leader()
                && node.at() == leader.at()
                && node.leader() == Some(leader.id())
                && self.members.contains(node.id())
                && self.world.link_works(leader.id(), node.id())
        };
        self.world.active_nodes().filter(hears).map(Node::id).collect()
    }

    fn shortfall_of_leader(&self, leader: &Node) -> Vec<Claim> {
        let need = need_to_commit(leader);
        if let Some(claim) = self.too_few_up(&need).or_else(|| self.too_few_reached(leader, &need)) {
            return [claim].into_iter().chain(self.not_member(leader)).collect();
        }
        let nodes = self.among(&need.quorum.voters(), |node| is_in_later_term(node, leader));
        let reached = need.quorum.voters().intersection(&self.contacts(leader.id()));
        let stranded = self.among(&reached.without(&nodes), |node| is_stranded(node, leader, self.world));
        let leader = leader.id();
        let mut claims = Vec::from_iter(about(nodes, |nodes| Claim::LaterTerm { leader, nodes }));
        claims.extend(about(stranded, |nodes| Claim::Stranded { leader, nodes }));
        claims
    }

    /// What the node that is closest to winning needs and lacks. Nodes with different logs can need different quorums.
    fn shortfall_of_candidates(&self) -> (Need, Vec<Claim>) {
        let active: NodeSet = self.world.active_nodes().map(Node::id).collect();
        let mut candidates: Vec<&Node> = self.world.complete_nodes(self.id).collect();
        candidates.retain(|node| {
            active.contains(node.id())
                && Some(node.id()) != self.leader.map(Node::id)
                && node.configuration().members.contains(node.id())
                && !self.is_behind_a_contact(node)
        });
        let missing = |node: &Node, quorum: &Quorum| quorum.missing(&self.contacts(node.id()));
        let closest = candidates.iter().copied().min_by_key(|node| missing(node, &node.election_quorum()));
        let need = match closest.or_else(|| speaker(self.world, self.id)) {
            Some(node) => need_to_elect(node),
            None => Need::new(Quorum(vec![Count::majority(&self.members)]), &self.members),
        };
        if self.world.changes_election_quorum() {
            return (need, Vec::new());
        }
        if candidates.iter().all(|node| node.election_quorum() == need.quorum)
            && let Some(claim) = self.too_few_up(&need)
        {
            return (need, vec![claim]);
        }
        let voters = need.quorum.voters().intersection(&active);
        let closest = closest.or_else(|| {
            voters.iter().filter_map(|id| self.node(id)).min_by_key(|node| missing(node, &need.quorum))
        });
        let claims = closest.and_then(|node| self.too_few_reached(node, &need)).into_iter().collect();
        (need, claims)
    }

    fn too_few_up(&self, need: &Need) -> Option<Claim> {
        let up = self.among(&need.quorum.voters(), |node| self.is_up(node.id()));
        if need.quorum.is_met_by(&up) { None } else { Some(Claim::Up { need: need.clone(), up }) }
    }

    pub(super) fn too_few_reached(&self, node: &Node, need: &Need) -> Option<Claim> {
        let id = node.id();
        let voters = need.quorum.voters();
        let reached = self.contacts(id).intersection(&voters);
        if need.quorum.is_met_by(&reached) {
            return None;
        }
        let is_one_way = |other| self.world.link_works(id, other) != self.world.link_works(other, id);
        Some(Claim::Reach {
            node: id,
            need: need.clone(),
            reached,
            has_one_way_link: voters.iter().any(is_one_way),
        })
    }

    fn is_behind_a_contact(&self, node: &Node) -> bool {
        let is_ahead = |other: &Node| {
            other.cluster() == Some(self.id)
                && self.members.contains(other.id())
                && (node.cluster() != Some(self.id) || other.log().last() > node.log().last())
        };
        self.world.contacts(node.id()).any(is_ahead)
    }
}

pub(super) fn need_to_commit(leader: &Node) -> Need {
    Need::new(leader.commit_quorum(), &leader.configuration().members)
}

pub(super) fn need_to_elect(candidate: &Node) -> Need {
    Need::new(candidate.election_quorum(), &candidate.configuration().members)
}
