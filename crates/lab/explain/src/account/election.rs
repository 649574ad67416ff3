//! The account of a cluster that is between two leaders.

use std::cmp::Reverse;

use recraft_protocol::message::{Body, Candidacy};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{EpochTerm, NodeSet};
use recraft_sim::flight::{Cargo, Flight};
use recraft_sim::order::Order;
use recraft_sim::steps::phase::contenders;
use recraft_sim::steps::{Phase, TenureEnd};

use crate::claims::{Claim, Note, Topic};

use super::shortfall::need_to_elect;
use super::{Account, Cluster, about};

/// The votes of at most this many candidates are told.
const CANDIDATES_TOLD: usize = 3;

impl Cluster<'_> {
    pub(super) fn leaderless(&self) -> Account {
        if self.is_at_beginning() {
            return self.says(Topic::Beginning { nodes: self.members.len() }, vec![Claim::Note(Note::Rings)]);
        }
        let mut topic = Topic::NoLeader;
        let mut claims = Vec::new();
        if let Some(tenure) = self.world.steps().tenure(self.id) {
            let leader = tenure.leader;
            let is_excluded =
                self.world.server(leader).is_some_and(|server| self.world.is_excluded(server.node_or_disk()));
            match tenure.end {
                None if !self.is_up(leader) && !is_excluded => {
                    topic = Topic::LeaderDown { leader };
                    if !self.is_stuck
                        && !self.world.flights().any(starts_election)
                        && self
                            .world
                            .active_nodes()
                            .any(|node| node.at() == tenure.at && node.leader() == Some(leader))
                    {
                        claims.push(Claim::Note(Note::NoticeByTimer));
                    }
                }
                Some(TenureEnd::SteppedDown(reason)) if !self.is_stuck => {
                    claims.push(Claim::SteppedDown { leader, reason });
                }
                _ => {}
            }
        }
        claims.extend(self.other_leader().map(|other| self.about_other_leader(other)));
        claims.extend(self.not_entered());
        claims.extend(self.to_elect());
        self.says(topic, claims)
    }

    fn is_at_beginning(&self) -> bool {
        let is_new = |node: &&Node| node.cluster().is_some() && node.at() == EpochTerm::default();
        !self.is_stuck
            && self.world.lineage().iter().count() == 1
            && self.world.active_nodes().filter(is_new).count() == self.members.len()
    }

    /// What a new leader needs. If an entry that is not committed changes this, the claim is about the nodes that have it.
    pub(super) fn to_elect(&self) -> Option<Claim> {
        if self.world.changes_election_quorum() {
            return None;
        }
        let committed = self.world.committed_up_to(self.id);
        let index_of_configuration =
            |node: &Node| node.configurations().last().map_or(0, |(index, _)| *index);
        let node = self
            .world
            .complete_nodes(self.id)
            .max_by_key(|node| (index_of_configuration(node) > committed, node.log().last()))?;
        let need = need_to_elect(node);
        if self.world.complete_nodes(self.id).all(|other| other.election_quorum() == need.quorum) {
            return Some(Claim::ToElect { need, entry: None });
        }
        let entry = node.log().get(index_of_configuration(node))?.config()?;
        Some(Claim::ToElect { need, entry: Some(entry.clone()) })
    }

    pub(super) fn election(&self) -> Account {
        // Its attempts fail again and again. The reason is the leader that the others still follow.
        if self.is_stuck
            && let Some(leader) = self.leader
        {
            return self.stalled(leader);
        }
        let mut candidates: Vec<&Node> = contenders(self.world, self.id).collect();
        candidates.retain(|node| match (self.phase, node.role()) {
            (Phase::Election { at }, Role::Candidate { .. }) => node.at() == at,
            (Phase::PreVote, Role::PreCandidate { .. }) => true,
            _ => false,
        });
        candidates.order_by_key(|node| Reverse(votes_of(node).len()));
        let Some(&best) = candidates.first() else { return self.leaderless() };
        let told = if self.is_stuck { 1 } else { CANDIDATES_TOLD };
        let mut claims: Vec<Claim> = candidates.iter().take(told).map(|node| self.votes(node)).collect();
        if self.phase == Phase::PreVote {
            if candidates.len() == 1 && !self.is_stuck {
                claims.push(Claim::Note(Note::PreVoteKeepsTerm));
            }
            return self.says(Topic::PreVote { candidate: best.id() }, claims);
        }
        if candidates.len() > 1 && self.is_split(best.at()) {
            claims.push(Claim::Note(Note::NextElection));
            return self.says(Topic::SplitVote { at: best.at() }, claims);
        }
        if claims.len() == 1 {
            claims.splice(..0, self.cause_of_election(best));
            claims.extend(refusals(best));
            claims.extend(about(self.among(&self.members, |node| !self.is_up(node.id())), Claim::Down));
        }
        self.says(Topic::Election { candidate: best.id(), at: best.at() }, claims)
    }

    /// Whether so many voters are down or have chosen another node that no node can win this term.
    fn is_split(&self, at: EpochTerm) -> bool {
        let has_chance = |candidate: &Node| {
            let may_vote = |voter: &Node| match voter.voted_for() {
                Some(chosen) if voter.at() == at && voter.cluster() == Some(self.id) => {
                    chosen == candidate.id()
                }
                // A node in a later term may have sent its vote before.
                _ => self.is_up(voter.id()) || voter.at() > at,
            };
            let quorum = candidate.election_quorum();
            quorum.is_met_by(&self.among(&quorum.voters(), may_vote).union(&votes_of(candidate)))
        };
        self.world.follows_the_papers() && !self.world.nodes_in(self.id).any(has_chance)
    }

    pub(super) fn votes(&self, candidate: &Node) -> Claim {
        let need = need_to_elect(candidate);
        let votes = votes_of(candidate);
        let more =
            if self.world.changes_election_quorum() { None } else { Some(need.quorum.missing(&votes)) };
        let is_pre_vote = matches!(candidate.role(), Role::PreCandidate { .. });
        Claim::Votes { candidate: candidate.id(), need, votes, more, is_pre_vote }
    }

    pub(super) fn cause_of_election(&self, node: &Node) -> Option<Claim> {
        let candidate = node.id();
        let may_be_hurried = self.world.environment().first_election_at_once && node.at().term == 1;
        match self.world.steps().candidacy(candidate)? {
            Candidacy::HandedOver => Some(Claim::HandedOver { candidate }),
            Candidacy::Timeout if !may_be_hurried => Some(Claim::TimedOut { candidate }),
            Candidacy::Timeout | Candidacy::PreVote => None,
        }
    }
}

/// The votes that have arrived and count. A candidate that is being removed does not count its own.
fn votes_of(node: &Node) -> NodeSet {
    match node.role() {
        Role::PreCandidate { votes } | Role::Candidate { votes, .. } => {
            votes.intersection(&node.election_quorum().voters())
        }
        _ => NodeSet::new(),
    }
}

pub(super) fn refusals(node: &Node) -> Option<Claim> {
    let Role::Candidate { votes, refusals } = node.role() else { return None };
    about(refusals.without(votes), |voters| Claim::Refused { candidate: node.id(), voters })
}

fn starts_election(flight: &Flight) -> bool {
    matches!(&flight.cargo, Cargo::Message(message) if message.body == Body::TimeoutNow)
}
