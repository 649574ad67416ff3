//! Which nodes can work together at present. The quorums are those of the nodes themselves.
//!
//! Nothing here is a forecast: a message that is on its way can change each answer.

use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::Node;
use recraft_protocol::quorum::{Count, Quorum};
use recraft_protocol::rules::Rule;
use recraft_protocol::types::{ClientId, ClusterId, Index, LogId, NodeId, NodeSet};

use crate::flight::Endpoint;
use crate::server::Server;

use super::World;

/// The loss at which no message arrives.
pub const TOTAL_LOSS_PPM: u32 = 1_000_000;

impl World {
    /// The nodes that handle messages and timers: they are up, and not paused.
    pub fn active_nodes(&self) -> impl Iterator<Item = &Node> {
        self.servers().filter_map(Server::node).filter(|node| !self.is_paused(node.id()))
    }

    /// Whether a link is not cut, and does not lose all its messages.
    #[must_use]
    pub fn link_works(&self, from: NodeId, to: NodeId) -> bool {
        if from == to {
            return true;
        }
        let way = self.environment.way(Endpoint::Node(from), Endpoint::Node(to), self.network());
        self.can_reach(from, to) && way.loss_ppm < TOTAL_LOSS_PPM
    }

    /// Whether any messages of a client that is not placed arrive at a node. Cuts do not stop them, but loss does.
    #[must_use]
    pub fn clients_reach(&self, node: NodeId) -> bool {
        let any_client = Endpoint::Client(ClientId(1));
        self.environment.way(any_client, Endpoint::Node(node), self.network()).loss_ppm < TOTAL_LOSS_PPM
    }

    /// The active nodes that can exchange messages with this one, including itself.
    pub fn contacts(&self, node: NodeId) -> impl Iterator<Item = &Node> {
        self.active_nodes()
            .filter(move |other| self.link_works(node, other.id()) && self.link_works(other.id(), node))
    }

    /// Whether no rule is changed or switched off.
    #[must_use]
    pub fn follows_the_papers(&self) -> bool {
        self.rules.is_none() && self.settings.mistakes.is_empty()
    }

    /// Whether a reader has changed one of these rules.
    #[must_use]
    pub fn changes_any(&self, rules: &[Rule]) -> bool {
        self.changed_rules().is_some_and(|changed| changed.rules().any(|rule| rules.contains(&rule)))
    }

    /// Whether a changed rule decides how many votes a candidate needs.
    #[must_use]
    pub fn changes_election_quorum(&self) -> bool {
        self.changes_any(&[Rule::Wins, Rule::WinsDuringSplit])
    }

    /// Whether a changed rule decides how many nodes must have an entry.
    #[must_use]
    pub fn changes_commit_quorum(&self) -> bool {
        self.changes_any(&[Rule::Reached, Rule::CommitsDuringSplit])
    }

    /// The last index in the log of a cluster that any node has committed.
    #[must_use]
    pub fn committed_up_to(&self, cluster: ClusterId) -> Index {
        // A new cluster begins with entries that are committed from the start.
        self.nodes_in(cluster).map(Node::commit).fold(self.checker.ever_committed(cluster), Index::max)
    }

    /// The nodes that have entered a cluster and have not left it, up or down. Those that a forced recovery has
    /// [excluded](Self::is_excluded) do not count.
    pub fn nodes_in(&self, cluster: ClusterId) -> impl Iterator<Item = &Node> {
        self.servers()
            .map(Server::node_or_disk)
            .filter(move |node| node.cluster() == Some(cluster) && !self.is_excluded(node))
    }

    /// The nodes of a cluster that have all its committed entries, up or down. Only they may become leader.
    pub fn complete_nodes(&self, cluster: ClusterId) -> impl Iterator<Item = &Node> {
        let index = self.committed_up_to(cluster);
        let entry = self.checker.committed_entry(cluster, index);
        self.nodes_in(cluster)
            .filter(move |node| node.commit() >= index || entry.is_some_and(|entry| node.log().holds(entry)))
    }

    /// Whether a node is still in a cluster from which this one came, by any number of splits and merges.
    #[must_use]
    pub fn is_in_ancestor(&self, node: &Node, cluster: ClusterId) -> bool {
        node.cluster().is_some_and(|own| own != cluster && self.lineage.descendants(own).contains(&cluster))
    }

    /// Whether a node reaches enough voters whose logs are not ahead of its own. Members that have not entered the
    /// cluster yet count, because they vote as soon as they enter it.
    #[must_use]
    pub fn is_electable(&self, candidate: &Node, cluster: ClusterId) -> bool {
        self.is_electable_with(candidate, last_in(candidate, cluster), cluster)
    }

    /// Whether a node is electable, or will be when it has the entries of the leader that it follows.
    #[must_use]
    pub fn is_or_becomes_electable(&self, candidate: &Node, cluster: ClusterId) -> bool {
        if self.is_electable(candidate, cluster) {
            return true;
        }
        // A leader does not repair a log that has lost acknowledged entries. With another configuration, the quorum would change.
        let feeds = |leader: &&Node| {
            leader.is_leader()
                && (leader.cluster(), leader.at()) == (candidate.cluster(), candidate.at())
                && leader.configuration() == candidate.configuration()
                && !self.has_lost_data(candidate.id())
        };
        let Some(leader) = self.contacts(candidate.id()).find(feeds) else { return false };
        self.is_electable_with(candidate, last_in(leader, cluster), cluster)
    }

    /// Whether a node would be electable if its log ended with `last`.
    fn is_electable_with(&self, candidate: &Node, last: LogId, cluster: ClusterId) -> bool {
        let Some(quorum) = self.quorum_to_elect(candidate, cluster) else { return false };
        if self.changes_election_quorum() {
            return true;
        }
        let ignores_logs = self.settings.makes(Mistake::VoteForStaleLog) || self.changes_any(&[Rule::Vote]);
        let voters = quorum.voters();
        let mut votes = NodeSet::new();
        for voter in self.contacts(candidate.id()).filter(|voter| voters.contains(voter.id())) {
            if !self.has_other_seat(voter, cluster) && (ignores_logs || last_in(voter, cluster) <= last) {
                votes.insert(voter.id());
            }
        }
        quorum.is_met_by(&votes)
    }

    /// Whether a node belongs to an unrelated cluster. One that has only missed its removal from there can still come.
    fn has_other_seat(&self, node: &Node, cluster: ClusterId) -> bool {
        match node.cluster() {
            Some(own) if own != cluster && !self.is_in_ancestor(node, cluster) => {
                self.cluster(own).is_some_and(|view| !view.ended && view.configuration.includes(node.id()))
            }
            _ => false,
        }
    }

    /// `None` if the node cannot be a candidate in this cluster.
    fn quorum_to_elect(&self, candidate: &Node, cluster: ClusterId) -> Option<Quorum> {
        if candidate.cluster() == Some(cluster) {
            if candidate.configuration().learners.contains(candidate.id()) {
                return None;
            }
            return Some(candidate.election_quorum());
        }
        let first_members = &self.lineage.get(cluster)?.members;
        if first_members.contains(candidate.id()) && self.is_in_ancestor(candidate, cluster) {
            return Some(Quorum(vec![Count::majority(first_members)]));
        }
        None
    }
}

/// The last entry that a node has got in this cluster. The logs of different clusters cannot be compared.
fn last_in(node: &Node, cluster: ClusterId) -> LogId {
    let has_log = node.durable().base.as_ref().is_some_and(|base| base.cluster == cluster);
    if has_log && node.log().last().index > node.epoch_start() { node.log().last() } else { LogId::NONE }
}
