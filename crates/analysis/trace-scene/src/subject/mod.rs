//! Fills the subject with what the log of any Raft cluster shows. All that the log does not prove stays unknown.

mod clients;
mod elections;
mod harm;
mod messages;

use recraft_i18n::short::short;
use recraft_protocol::types::{ClusterId, Index, NodeId};
use recraft_scene::kin::hue_of_first;
use recraft_scene::layout::NodeGroup;
use recraft_scene::subject::{Cluster, Entry, Group, Log, Node, Origin, Role, Subject};
use recraft_scene::view::View;
use recraft_trace::event::{self as log, Vote};
use recraft_trace::rules::Broken;
use recraft_trace::state::NodeState;
use recraft_trace::{ClusterState, Trace};

use crate::board;

pub(crate) use messages::glyph;

/// How many characters of a name fit into a node.
const NAME_MAX: usize = 10;

/// A moment of a log.
#[derive(Clone, Copy, Debug)]
pub struct Logged<'a> {
    pub trace: &'a Trace,
    /// The last event, as its place in [`Trace::events`].
    pub event: usize,
    /// The progress to the next event, from 0 to 1.
    pub share: f32,
    /// The selected node. If there is none, the node of the event is marked.
    pub selected: Option<log::Node>,
    /// The first broken rule. From the event that proves it, the nodes in the proof are marked.
    pub broken: Option<&'a Broken>,
}

/// A log at one moment. It keeps what the subject refers to.
pub(crate) struct LogSource<'a> {
    pub moment: Logged<'a>,
    /// The state of the cluster after the last event.
    pub state: ClusterState,
    /// The cluster of each node.
    pub homes: Vec<Option<ClusterId>>,
    /// The short name of each node.
    pub names: Vec<String>,
}

const fn id(node: log::Node) -> NodeId {
    NodeId(node.0)
}

impl<'a> LogSource<'a> {
    pub(crate) fn new(moment: Logged<'a>) -> Self {
        let trace = moment.trace;
        let state = trace.state(moment.event);
        let homes = (0..state.nodes.len() as u32).map(|node| home(trace, &state, log::Node(node))).collect();
        Self { moment, state, homes, names: short(trace.nodes(), NAME_MAX) }
    }

    pub(crate) fn subject(&self, view: &View) -> Subject<'_> {
        let groups = self.groups();
        let cuts = |(node, state): (log::Node, &NodeState)| {
            state.cut.nodes().map(move |other| (id(node), id(other))).collect::<Vec<_>>()
        };
        Subject {
            nodes: self.states().map(|(node, state)| self.node(node, state)).collect(),
            clusters: groups.iter().map(|group| self.cluster(group.nodes.cluster)).collect(),
            groups,
            clients: clients::all(&self.moment),
            elections: elections::all(self),
            messages: messages::all(self),
            cut_links: self.states().flat_map(cuts).collect(),
            harm: harm::lost_entry(self).into_iter().collect(),
            board: view.board.is_some().then(|| board::of_log(self, view)),
            ..Subject::default()
        }
    }

    fn states(&self) -> impl Iterator<Item = (log::Node, &NodeState)> {
        (0..).map(log::Node).zip(&self.state.nodes)
    }

    fn home(&self, node: log::Node) -> Option<ClusterId> {
        self.homes.get(node.place()).copied().flatten()
    }

    /// The states of the nodes in a cluster, or of those in none.
    pub(crate) fn members(&self, cluster: Option<ClusterId>) -> impl Iterator<Item = &NodeState> {
        self.states().filter(move |(node, _)| self.home(*node) == cluster).map(|(_, state)| state)
    }

    /// One group for each cluster, in the order of their first nodes.
    fn groups(&self) -> Vec<Group<'_>> {
        let mut clusters: Vec<(ClusterId, Vec<NodeId>)> = Vec::new();
        for (node, _) in self.states() {
            let Some(home) = self.home(node) else { continue };
            match clusters.iter_mut().find(|(cluster, _)| *cluster == home) {
                Some((_, nodes)) => nodes.push(id(node)),
                None => clusters.push((home, vec![id(node)])),
            }
        }
        let group = |(cluster, nodes)| Group {
            nodes: NodeGroup::of(cluster, nodes),
            is_future: false,
            proposed: None,
            keys: None,
            service: None,
        };
        clusters.into_iter().map(group).collect()
    }

    fn cluster(&self, id: ClusterId) -> Cluster {
        let name = self.moment.trace.clusters().get(id.0 as usize).map(ToString::to_string);
        Cluster {
            log_end: Some(self.members(Some(id)).filter_map(log_end).max().unwrap_or(0)),
            ..Cluster::named(id, name.unwrap_or_default(), hue_of_first(id.0 as usize))
        }
    }

    fn node<'s>(&'s self, node: log::Node, state: &'s NodeState) -> Node<'s> {
        let Logged { trace, event, selected, .. } = self.moment;
        let of_the_event = trace.events().get(event).map(|event| event.node);
        Node {
            role: self.role(state),
            cluster: self.home(node),
            member_of: self.home(node),
            epoch: state.term.map_or(0, |term| term.epoch),
            term: state.term.map(|term| term.term),
            follows: self.follows(node, state),
            log: trace.format.shows_entries().then(|| self.log(node, state)),
            is_learner: state.role == Some(log::Role::Learner),
            is_alarmed: self.is_alarmed(node),
            is_in_focus: selected.or(of_the_event) == Some(node),
            ..Node::named(id(node), self.names.get(node.place()).cloned().unwrap_or_default())
        }
    }

    fn role(&self, state: &NodeState) -> Role {
        if state.up == Some(false) {
            return Role::Down;
        }
        match state.role {
            None => Role::Unknown,
            Some(log::Role::NotMember) => Role::NotMember,
            Some(log::Role::Follower) => Role::Follower,
            Some(log::Role::Learner) => Role::Learner,
            Some(role @ (log::Role::PreCandidate | log::Role::Candidate)) => {
                Role::Candidate { is_pre_vote: role == log::Role::PreCandidate }
            }
            Some(log::Role::Leader) if self.may_be_deposed(state) => Role::Unknown,
            Some(log::Role::Leader) => Role::Leader,
        }
    }

    /// Whether a leader may no longer be one, because another node leads a later term. A complete trace says
    /// when a leader steps down.
    fn may_be_deposed(&self, state: &NodeState) -> bool {
        let leads_later = |other: &NodeState| {
            other.role == Some(log::Role::Leader) && other.cluster == state.cluster && other.term > state.term
        };
        !self.moment.trace.complete && self.state.nodes.iter().any(leads_later)
    }

    fn follows(&self, node: log::Node, state: &NodeState) -> Option<NodeId> {
        let leader = state.leader?;
        let is_down = |state: &NodeState| state.up == Some(false);
        let is_leader_down = self.state.nodes.get(leader.place()).is_some_and(is_down);
        if leader == node || is_down(state) || is_leader_down || state.cut.contains(leader) {
            return None;
        }
        Some(id(leader))
    }

    fn is_alarmed(&self, node: log::Node) -> bool {
        let Logged { trace, event, broken, .. } = self.moment;
        let Some(broken) = broken else { return false };
        event >= broken.at() && broken.events.iter().any(|&proof| trace.events()[proof].node == node)
    }

    fn log<'s>(&'s self, node: log::Node, state: &'s NodeState) -> Log<'s> {
        let last = log_end(state).unwrap_or(0);
        let snapshot = state.log.start().min(last);
        let entry = move |index: Index| {
            if index <= snapshot || index > last {
                return None;
            }
            // The node has an entry there, even if no line has named it.
            Some(Entry { origin: self.origin(node, state.log.term(index)), ..Entry::default() })
        };
        Log { last, snapshot, commit: state.commit.unwrap_or(0), entry: Box::new(entry) }
    }

    /// The origin of an entry or a message of this node. A node without a cluster has the colour of the first one.
    fn origin(&self, node: log::Node, term: Option<log::Term>) -> Option<Origin> {
        Some(Origin { cluster: self.home(node).unwrap_or(ClusterId(0)), term: term?.term as u32 })
    }
}

/// The cluster with which a node is drawn. If the log does not name any clusters, all nodes are in one.
fn home(trace: &Trace, cluster: &ClusterState, node: log::Node) -> Option<ClusterId> {
    let state = cluster.nodes.get(node.place())?;
    if state.role == Some(log::Role::NotMember) || is_removed(cluster, node, state) {
        return None;
    }
    match state.cluster.or_else(|| trace.first_cluster(node)) {
        Some(cluster) => Some(ClusterId(cluster.0)),
        None if trace.clusters().is_empty() => Some(ClusterId(0)),
        None => None,
    }
}

/// Whether the leader of this node's cluster uses a configuration without the node.
fn is_removed(cluster: &ClusterState, node: log::Node, state: &NodeState) -> bool {
    let leaders = cluster.nodes.iter().filter(|other| {
        other.role == Some(log::Role::Leader) && other.cluster == state.cluster && other.term >= state.term
    });
    leaders.max_by_key(|leader| leader.term).and_then(|leader| leader.config.as_ref()).is_some_and(|config| {
        let groups = [&config.voters, &config.outgoing, &config.learners];
        !config.voters.is_empty() && !groups.iter().any(|group| group.contains(&node))
    })
}

/// The highest index with a known entry.
pub(crate) fn log_end(state: &NodeState) -> Option<Index> {
    state.log.last().or_else(|| state.log.entries().next_back().map(|entry| entry.index))
}

#[cfg(test)]
mod tests;
