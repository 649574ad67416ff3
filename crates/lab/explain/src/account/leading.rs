//! The account of a cluster whose leader has a quorum.

use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::Leadership;
use recraft_protocol::types::NodeId;
use recraft_sim::flight::Endpoint;

use crate::claims::{Claim, Note, Topic};
use crate::diagnosis::cut_off_clients;

use super::election::refusals;
use super::entries::{confirmed, is_repetition};
use super::shortfall::need_to_elect;
use super::{Account, Cluster, about};

impl<'a> Cluster<'a> {
    pub(super) fn leading(&self, leader: &Node) -> Account {
        if leader.log().last().at < leader.at() {
            return self.leads(leader);
        }
        let replicates =
            || self.replicates(leader).filter(|account| !account.is_about_cut_off_client(self.world));
        self.held_back(leader)
            .or_else(replicates)
            .or_else(|| self.cut_off_clients(leader))
            .or_else(|| self.two_leaders(leader))
            .or_else(|| self.retry())
            .or_else(|| self.challenge(leader))
            .unwrap_or_else(|| self.leads(leader))
    }

    pub(super) fn transfer(&self, leader: &Node, to: NodeId) -> Account {
        if let Some(successor) = self.node(to)
            && is_challenger(successor, leader)
        {
            return self.candidacy_against(leader, successor);
        }
        let mut claims = vec![Claim::Note(Note::TransferHoldsRequests)];
        claims.extend(self.absences(leader.id()));
        self.says(Topic::Transfer { leader: leader.id(), to }, claims)
    }

    fn held_back(&self, leader: &Node) -> Option<Account> {
        // Under load, a rule that is only slower would change the headline all the time.
        if !self.changes_commit_rule() || (self.world.load().clients > 0 && !self.is_stuck) {
            return None;
        }
        let mut open = leader.log().slice(leader.commit() + 1, leader.log().last().index);
        let entry = open.find(|entry| entry.id.at == leader.at())?.id;
        // A node can lose its disk after it has confirmed the entry.
        let holders = self.among(&confirmed(leader, entry.index), |node| node.log().holds(entry));
        if !leader.commit_quorum().is_met_by(&holders) {
            return None;
        }
        let claims = vec![self.copies(entry), Claim::Note(Note::EnoughByThePapers)];
        Some(self.says(Topic::HeldBack { leader: leader.id(), index: entry.index }, claims))
    }

    pub(super) fn replicates(&self, leader: &Node) -> Option<Account> {
        let entry = self.open_entry(leader)?;
        let mut claims = vec![if is_repetition(leader, entry) {
            Claim::Note(Note::Repetition)
        } else {
            self.copies(entry.id)
        }];
        claims.extend(self.to_commit(leader, entry.id.index));
        Some(self.says(Topic::Replicates { leader: leader.id(), entry: entry.clone() }, claims))
    }

    /// A request waits because of the side on which its client is.
    fn cut_off_clients(&self, leader: &Node) -> Option<Account> {
        // With changed rules or lost entries, a leader without a quorum gets this account, too. Then every client waits.
        if !self.world.can_commit(leader.id())
            || !leader.commit_quorum().is_met_by(&self.contacts(leader.id()))
        {
            return None;
        }
        let placements = self.world.placements();
        let client = cut_off_clients(self.world, leader.id()).next()?;
        let clients = placements.group_of(client);
        let node = placements.beside(client)?;
        let mut claims = vec![Claim::Beside { clients, node }];
        if self.world.link_works(node, leader.id()) {
            claims.push(Claim::Note(Note::OnlyResponsesAreLost));
        }
        claims.extend(self.other_leader().map(|other| self.about_other_leader(other)));
        Some(self.says(Topic::CutOffClients { clients, leader: leader.id() }, claims))
    }

    fn two_leaders(&self, leader: &Node) -> Option<Account> {
        let other = self.other_leader()?;
        let claim = self.about_other_leader(other);
        let is_replaced =
            other.at() < leader.at() && matches!(claim, Claim::OtherLeader { is_powerless: true, .. });
        let (leader, other) = (leader.id(), other.id());
        let topic = if is_replaced {
            Topic::TwoLeaders { leader, other }
        } else {
            Topic::RivalLeaders { leader, other }
        };
        Some(self.says(topic, vec![claim]))
    }

    /// A node that believes that it leads, and is not the latest leader.
    pub(super) fn other_leader(&self) -> Option<&'a Node> {
        self.world
            .nodes_in(self.id)
            .find(|node| node.is_leader() && Some(node.id()) != self.leader.map(Node::id))
    }

    pub(super) fn about_other_leader(&self, node: &Node) -> Claim {
        let reaches_quorum = self.world.can_commit(node.id());
        let is_powerless = !reaches_quorum && !self.world.changes_commit_quorum();
        Claim::OtherLeader { node: node.id(), at: node.at(), is_powerless }
    }

    /// A client has asked a node that is down, or has had to repeat its request.
    fn retry(&self) -> Option<Account> {
        for (client, request) in self.requests() {
            if self.world.flights().any(|flight| flight.to == Endpoint::Client(client)) {
                continue;
            }
            let node = request.node;
            let repeats = Claim::Note(Note::ClientRepeats);
            if !self.is_up(node) {
                let down = Claim::Down([node].into_iter().collect());
                return Some(self.says(Topic::NoResponse { client, node }, vec![down, repeats]));
            }
            if request.attempt > 1 {
                return Some(self.says(Topic::Retry { client, node }, vec![repeats]));
            }
        }
        None
    }

    pub(super) fn challenge(&self, leader: &Node) -> Option<Account> {
        let challengers = self.world.active_nodes().filter(|node| is_challenger(node, leader));
        let candidate = challengers.max_by_key(|node| node.at())?;
        Some(self.candidacy_against(leader, candidate))
    }

    fn candidacy_against(&self, leader: &Node, candidate: &Node) -> Account {
        let mut claims: Vec<Claim> = self.cause_of_election(candidate).into_iter().collect();
        match self
            .not_member(candidate)
            .or_else(|| self.too_few_reached(candidate, &need_to_elect(candidate)))
        {
            Some(obstacle) if !self.world.changes_election_quorum() => claims.push(obstacle),
            _ => {
                claims.push(self.votes(candidate));
                claims.extend(refusals(candidate));
            }
        }
        claims.push(Claim::StillLeads { leader: leader.id() });
        self.says(Topic::Election { candidate: candidate.id(), at: candidate.at() }, claims)
    }

    pub(super) fn leads(&self, node: &Node) -> Account {
        let leader = node.id();
        let mut claims = Vec::new();
        let last = node.log().last();
        if last.at < node.at() {
            // A leader that a scenario starts with has no no-op entry.
            let longer = self.among(&self.members, |other| {
                other.log().last().index > last.index && other.log().holds(last)
            });
            claims.extend(about(longer, |nodes| Claim::ExtraEntries { leader, nodes }));
            claims.extend(self.to_commit(node, last.index));
        } else if self.is_stuck {
            claims.extend(self.to_commit(node, node.commit() + 1));
        } else {
            claims.extend(self.record_of(node));
            claims.extend(self.disk_loss());
        }
        let absences = self.absences(leader);
        let is_enough = !absences.is_empty() && !self.is_stuck && !self.changes_commit_rule();
        claims.extend(absences);
        if is_enough {
            claims.push(Claim::Enough { leader });
        }
        self.says(Topic::Leads { leader, at: node.at() }, claims)
    }

    /// The leader's latest response to the user, or else how it came into office.
    fn record_of(&self, node: &Node) -> Option<Claim> {
        let leader = node.id();
        let tenure = self.world.steps().tenure(self.id)?;
        if tenure.leader != leader || tenure.at != node.at() {
            return None;
        }
        if let Some(answer) = &tenure.answer {
            return Some(self.answered(node, answer));
        }
        match tenure.how.as_ref()? {
            Leadership::CarriedAcross { .. } => Some(Claim::CarriedAcross { leader }),
            Leadership::Elected { votes } => {
                let quorum = tenure.quorum.clone()?;
                Some(Claim::Elected { leader, votes: votes.intersection(&quorum.voters()), quorum })
            }
        }
    }
}

fn is_challenger(node: &Node, leader: &Node) -> bool {
    node.cluster() == leader.cluster()
        && matches!(node.role(), Role::Candidate { .. })
        && node.at() > leader.at()
}
