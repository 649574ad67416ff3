//! The phase of a cluster: what it is doing at present.

use recraft_protocol::config::{ConfigEntry, MembershipStep, Stage};
use recraft_protocol::node::{FollowerState, Node, Role};
use recraft_protocol::rules::Rule;
use recraft_protocol::types::{ClusterId, EpochTerm, Index, NodeId, NodeSet};
use recraft_rules::book::Line;

use crate::world::World;

/// What a cluster is doing. It is in exactly one phase at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// It has no leader, and no candidate that reaches a quorum.
    Leaderless,
    /// A node that reaches a quorum asks for pre-votes.
    PreVote,
    /// A node that reaches a quorum asks for votes.
    Election {
        at: EpochTerm,
    },
    /// No leader has a quorum, and no node [is or becomes electable](World::is_or_becomes_electable).
    Stuck,
    /// The leader is paused or has no quorum, but a node is or becomes electable.
    Stalled {
        leader: NodeId,
    },
    /// The cluster has come from a merge, and too few of its members have all the data.
    Exchange,
    Leading {
        leader: NodeId,
    },
    /// The leader hands its leadership over.
    Transfer {
        leader: NodeId,
        to: NodeId,
    },
    /// A step of a reconfiguration. `index` is that of its entry, or of the snapshot that has replaced the entry.
    Reconfiguring {
        leader: NodeId,
        step: Reconfiguration,
        index: Index,
    },
    /// The cluster has split or merged. Lagging nodes can still be in it.
    Ended,
}

/// A step of a membership change, a split or a merge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reconfiguration {
    /// An entry changes the members or the quorum.
    Membership(MembershipStep),
    /// An entry starts joint consensus.
    Joint,
    /// An entry changes the learners, or a snapshot has replaced the entry of a membership change.
    Members,
    /// A split's `C_joint`.
    SplitPlan,
    /// A split's `C_new`.
    SplitEnd,
    /// A merge's `C_TX`, until it is committed.
    Promise,
    /// The promise is committed. The coordinator waits for votes, and any other cluster for the decision.
    Promised,
    /// A merge's `C_new`.
    Decision,
    /// A merge's `C_abort`.
    Abort,
}

impl Phase {
    #[must_use]
    pub fn of(world: &World, cluster: ClusterId) -> Self {
        if world.lineage().has_ended(cluster) {
            return Self::Ended;
        }
        if let Some(phase) = Self::under_leader(world, cluster) {
            return phase;
        }
        let parents = world.lineage().get(cluster).map_or(&[][..], |record| &record.parents);
        if parents.iter().any(|parent| !world.lineage().has_ended(*parent)) {
            return Self::Exchange;
        }
        if !world.active_nodes().any(|node| world.is_or_becomes_electable(node, cluster)) {
            return Self::Stuck;
        }
        let leader = latest_leader(world, cluster);
        let mut is_pre_vote = false;
        let mut election = None;
        for candidate in contenders(world, cluster) {
            if matches!(candidate.role(), Role::PreCandidate { .. }) {
                is_pre_vote = true;
            } else if leader.is_none_or(|leader| leader.at() < candidate.at()) {
                election = election.max(Some(candidate.at()));
            }
        }
        if let Some(at) = election {
            return Self::Election { at };
        }
        if is_pre_vote {
            return Self::PreVote;
        }
        if let Some(leader) = leader {
            return Self::Stalled { leader: leader.id() };
        }
        let has_data = |node: &Node| node.cluster() == Some(cluster) && node.exchange().is_none();
        if parents.len() > 1 && !world.active_nodes().any(has_data) {
            Self::Exchange
        } else {
            Self::Leaderless
        }
    }

    /// The leader, if it has a quorum. Without one, the cluster cannot carry out any request.
    #[must_use]
    pub const fn working_leader(self) -> Option<NodeId> {
        match self {
            Self::Leading { leader } | Self::Transfer { leader, .. } | Self::Reconfiguring { leader, .. } => {
                Some(leader)
            }
            _ => None,
        }
    }

    /// Whether the leader would append a write at once, and could commit it. It holds writes back during a transfer, and as soon as it
    /// has appended the N of a split or a merge.
    #[must_use]
    pub const fn takes_writes(self) -> bool {
        match self {
            Self::Leading { .. } => true,
            Self::Reconfiguring { step, .. } => {
                !matches!(step, Reconfiguration::SplitEnd | Reconfiguration::Decision)
            }
            _ => false,
        }
    }

    /// The phase of a cluster whose leader reaches a quorum. `None` if it has no such leader.
    #[must_use]
    pub fn under_leader(world: &World, cluster: ClusterId) -> Option<Self> {
        Self::under(latest_leader(world, cluster)?, world, cluster)
    }

    fn under(node: &Node, world: &World, cluster: ClusterId) -> Option<Self> {
        let leader = node.id();
        if world.is_paused(leader) {
            return None;
        }
        if !world.changes_commit_quorum() {
            let followers = followers(node, world);
            if !world.commits_with(node, &followers) {
                return None;
            }
            let collects = |other: &&Node| other.cluster() == Some(cluster) && other.exchange().is_some();
            let collecting: NodeSet = world.contacts(leader).filter(collects).map(Node::id).collect();
            if !world.commits_with(node, &followers.without(&collecting)) {
                return Some(Self::Exchange);
            }
        }
        if let Role::Leader(leading) = node.role()
            && let Some(transfer) = leading.transfer
        {
            return Some(Self::Transfer { leader, to: transfer.to });
        }
        let index = node.configurations().last()?.0;
        let is_committed = index <= world.committed_up_to(cluster);
        let step = match node.configuration().stage {
            Stage::Stable if is_committed => return Some(Self::Leading { leader }),
            Stage::Stable | Stage::Changing { .. } => {
                match node.log().get(index).and_then(|entry| entry.config()) {
                    Some(ConfigEntry::MergeAbort { .. }) => Reconfiguration::Abort,
                    Some(ConfigEntry::Membership { step, .. }) => Reconfiguration::Membership(*step),
                    _ => Reconfiguration::Members,
                }
            }
            Stage::Joint { .. } => Reconfiguration::Joint,
            Stage::SplitEntering(_) => Reconfiguration::SplitPlan,
            Stage::SplitLeaving(_) => Reconfiguration::SplitEnd,
            Stage::MergePrepared(_) if is_committed => Reconfiguration::Promised,
            Stage::MergePrepared(_) => Reconfiguration::Promise,
            Stage::MergeLeaving(_) => Reconfiguration::Decision,
        };
        Some(Self::Reconfiguring { leader, step, index })
    }
}

/// The nodes that are in contact with a leader and accept its entries, at the latest when they have caught up. It is one of them.
#[must_use]
pub fn followers(leader: &Node, world: &World) -> NodeSet {
    let accepts = |node: &&Node| !is_in_later_term(node, leader) && !is_stranded(node, leader, world);
    world.contacts(leader.id()).filter(accepts).map(Node::id).collect()
}

/// Whether a node refuses a leader's entries for good, because the leader cannot step back to where their logs agree, or because the
/// node leads the same term itself. This needs a broken rule or lost data.
#[must_use]
pub fn is_stranded(node: &Node, leader: &Node, world: &World) -> bool {
    let Role::Leader(leading) = leader.role() else { return false };
    let Some(progress) = leading.progress.get(&node.id()) else { return false };
    if node.cluster() != leader.cluster() {
        return false;
    }
    if node.is_leader() && node.at() == leader.at() {
        return true;
    }
    if world.changes_any(&[Rule::Accepts]) || node.exchange().is_some() {
        return false;
    }
    let lacks = |index: Index| {
        index >= node.log().base().index && leader.log().id(index).is_some_and(|id| !node.log().holds(id))
    };
    let previous = progress.next.saturating_sub(1);
    if world.changes_any(&[Rule::RetryAfter]) {
        // What a function of the reader's own does is not known.
        let never_steps_back =
            world.changed_rules().is_some_and(|code| code.rulebook().off.contains(Line::StepBack));
        return never_steps_back && progress.state == FollowerState::Probing && lacks(previous);
    }
    // A follower never lets its leader step back behind its commit index.
    (previous.min(node.commit())..=previous).all(lacks)
}

/// Whether a node of the leader's cluster refuses its entries because of their term.
#[must_use]
pub fn is_in_later_term(node: &Node, leader: &Node) -> bool {
    node.cluster() == leader.cluster() && node.at() > leader.at()
}

/// The leader of a cluster, unless a log shows that a later term has had a leader. If a broken rule has let several nodes win the
/// same term, it is one that takes writes, or else one with a quorum.
#[must_use]
pub fn latest_leader(world: &World, cluster: ClusterId) -> Option<&Node> {
    let service = |node: &Node| Phase::under(node, world, cluster).map(Phase::takes_writes);
    let by_rank = |one: &&Node, other: &&Node| {
        one.at().cmp(&other.at()).then_with(|| service(one).cmp(&service(other)))
    };
    let Some(leader) = world.nodes_in(cluster).filter(|node| node.is_leader()).max_by(by_rank) else {
        return world.excluded_leader(cluster);
    };
    if world.nodes_in(cluster).any(|node| node.log().last().at > leader.at()) {
        return None;
    }
    Some(leader)
}

/// The nodes that ask for votes or pre-votes, and reach a quorum. A node that has already voted need not be reachable any more.
pub fn contenders(world: &World, cluster: ClusterId) -> impl Iterator<Item = &Node> {
    world.active_nodes().filter(move |node| {
        let (Role::PreCandidate { votes } | Role::Candidate { votes, .. }) = node.role() else {
            return false;
        };
        if node.cluster() != Some(cluster) {
            return false;
        }
        let has_voted = |voter: &&Node| voter.at() == node.at() && voter.voted_for() == Some(node.id());
        let mut voters: NodeSet = world.contacts(node.id()).map(Node::id).chain(votes.iter()).collect();
        if matches!(node.role(), Role::Candidate { .. }) {
            voters = voters.union(&world.nodes_in(cluster).filter(has_voted).map(Node::id).collect());
        }
        world.changes_election_quorum() || node.election_quorum().is_met_by(&voters)
    })
}
