//! Chooses the [claims](crate::claims) that describe the present step of one cluster.
//!
//! The headline, the cards, the trays and the lines below the clusters all show this account. So they cannot contradict each
//! other.

mod election;
mod entries;
mod faults;
mod leading;
mod news;
mod reconfiguration;
mod shortfall;

use recraft_i18n::NodeNames;
use recraft_i18n::punctuation::paragraph;
use recraft_protocol::log::Payload;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::client::Outstanding;
use recraft_sim::server::Server;
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::steps::{News, Phase};
use recraft_sim::world::World;

use crate::claims::{Claim, Note, Topic};
use crate::diagnosis::Diagnosis;
use crate::managing::Managing;

pub use reconfiguration::yes_votes;
pub(crate) use reconfiguration::{leaders, left_behind};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    pub cluster: ClusterId,
    pub phase: Phase,
    pub topic: Topic,
    pub claims: Vec<Claim>,
}

impl Account {
    /// The account without any forecast or advice. It is cheap enough for each frame.
    #[must_use]
    pub fn of(world: &World, cluster: ClusterId) -> Self {
        Cluster::new(world, cluster, false).account()
    }

    /// The whole account. If the cluster is stuck, it also says why, and what helps.
    #[must_use]
    pub fn diagnosed(world: &World, cluster: ClusterId, diagnosis: &Diagnosis) -> Self {
        let cluster = Cluster::new(world, cluster, diagnosis.is_stuck(cluster));
        let mut account = cluster.account();
        account.claims.extend(about(cluster.excluded(), |nodes| Claim::Excluded { nodes }));
        if let Some(remedy) = diagnosis.remedy(cluster.id) {
            cluster.add_remedy(&mut account, remedy);
        } else if world.is_held() {
            account.claims.push(Claim::Note(Note::Held));
        } else if account.phase != Phase::Ended {
            account.claims.extend(cluster.delays());
            account.warn_of_restart(cluster.risky_restarts());
            if let Topic::CutOffClients { clients, leader } = account.topic {
                account.claims.extend(diagnosis.advice_for_clients(clients, leader));
            }
        }
        account
    }

    /// `None` if the account of the phase tells this news, or if it no longer holds.
    pub(crate) fn of_news(world: &World, cluster: ClusterId, news: &News) -> Option<Self> {
        Cluster::new(world, cluster, false).news(news)
    }

    /// The account of a refusal. Unlike the news, it still holds when the candidate has given up.
    pub(crate) fn of_refused_pre_vote(
        world: &World,
        cluster: ClusterId,
        candidate: NodeId,
        voters: NodeSet,
    ) -> Self {
        Cluster::new(world, cluster, false).refused_pre_vote(candidate, voters)
    }

    /// Whether this tells how a leader carries out a request whose response cannot reach its client.
    pub(crate) fn is_about_cut_off_client(&self, world: &World) -> bool {
        let is_cut_off = |client| world.leader_out_of_reach(client).is_some();
        if let Topic::Replicates { entry, .. } = &self.topic {
            return matches!(&entry.payload, Payload::Command(command) if is_cut_off(command.client));
        }
        let mut waiting = world
            .clients()
            .filter(|view| is_cut_off(view.client))
            .filter_map(|view| view.outstanding.as_ref());
        let is_told = |request: &Outstanding| {
            let is_its_answer = |claim: &Claim| matches!(claim, Claim::Answered { answer, .. } if answer.operation == request.operation);
            self.claims.iter().any(is_its_answer)
        };
        waiting.any(is_told)
    }

    /// The sentences below the topic.
    #[must_use]
    pub fn sentences(&self, names: &NodeNames) -> String {
        paragraph(&self.claims.iter().map(|claim| claim.words(names)).collect::<Vec<_>>())
    }
}

/// Why it is dangerous to let this node run with the disk that it has. `None` if it is not.
#[must_use]
pub fn caution(node: NodeId, world: &World) -> Option<Claim> {
    let nodes = NodeSet::from_iter([node]);
    if world.is_excluded(world.server(node)?.node_or_disk()) {
        return Some(Claim::Excluded { nodes });
    }
    if !world.has_lost_data(node) {
        return None;
    }
    let mut clusters = world.lineage().live().map(|record| Cluster::new(world, record.cluster, false));
    if clusters.any(|cluster| cluster.risky_restarts().contains(node)) {
        Some(Claim::RiskyRestart { nodes })
    } else {
        None
    }
}

/// The cluster that an account is about.
struct Cluster<'a> {
    world: &'a World,
    id: ClusterId,
    phase: Phase,
    leader: Option<&'a Node>,
    /// The voting members, whether they have entered the cluster or not.
    members: NodeSet,
    /// Whether a diagnosis has found it stuck.
    is_stuck: bool,
}

impl<'a> Cluster<'a> {
    fn new(world: &'a World, id: ClusterId, is_stuck: bool) -> Self {
        let members = match speaker(world, id) {
            Some(node) => node.configuration().members.clone(),
            None => world.lineage().get(id).map_or_default(|record| record.members.clone()),
        };
        Self { world, id, phase: Phase::of(world, id), leader: latest_leader(world, id), members, is_stuck }
    }

    fn account(&self) -> Account {
        if self.phase != Phase::Ended
            && self.members.iter().any(|node| self.world.manager().has_stopped(node))
        {
            let topic = Topic::Manager(Managing::of(self.world));
            return self.says(topic, vec![Claim::Note(Note::OnlyManagerStarts)]);
        }
        match (self.phase, self.leader) {
            (Phase::Ended, _) => self.ended(),
            (Phase::Stuck, _) => self.stuck(),
            (Phase::Exchange, _) => self.exchange(),
            (Phase::PreVote | Phase::Election { .. }, _) => self.election(),
            (Phase::Leaderless, _) | (_, None) => self.leaderless(),
            (Phase::Stalled { .. }, Some(leader)) => self.stalled(leader),
            (Phase::Leading { .. }, Some(leader)) => self.leading(leader),
            (Phase::Transfer { to, .. }, Some(leader)) => self.transfer(leader, to),
            (Phase::Reconfiguring { step, index, .. }, Some(leader)) => {
                self.reconfiguring(leader, step, index)
            }
        }
    }

    const fn says(&self, topic: Topic, claims: Vec<Claim>) -> Account {
        Account { cluster: self.id, phase: self.phase, topic, claims }
    }

    /// The node, or its disk if it is down.
    fn node(&self, id: NodeId) -> Option<&'a Node> {
        self.world.server(id).map(Server::node_or_disk)
    }

    /// Those of these nodes that meet a condition.
    fn among(&self, nodes: &NodeSet, condition: impl Fn(&Node) -> bool) -> NodeSet {
        nodes.iter().filter(|&id| self.node(id).is_some_and(&condition)).collect()
    }

    fn is_up(&self, id: NodeId) -> bool {
        self.world.server(id).is_some_and(Server::is_up)
    }

    fn contacts(&self, id: NodeId) -> NodeSet {
        self.world.contacts(id).map(Node::id).collect()
    }
}

/// The node whose configuration counts as that of the cluster: its leader, or else the node with the most up-to-date log.
fn speaker(world: &World, cluster: ClusterId) -> Option<&Node> {
    latest_leader(world, cluster).or_else(|| world.nodes_in(cluster).max_by_key(|node| node.log().last()))
}

/// A claim about these nodes, unless there are none.
fn about(nodes: NodeSet, claim: impl FnOnce(NodeSet) -> Claim) -> Option<Claim> {
    if nodes.is_empty() { None } else { Some(claim(nodes)) }
}
