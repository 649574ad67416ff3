//! Says what each cluster does, in a few words. Such a status never runs ahead of what is committed.

use recraft_i18n::{t, tn};
use recraft_protocol::config::{ConfigEntry, Stage};
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::steps::Phase;

use crate::facts::{ClusterFacts, Facts, Standing};
use crate::waiting::{Tally, tallies};

/// The status of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doing {
    /// Its clients get responses.
    Answers,
    /// Its leader has not yet committed an entry of its own term, so it has not answered any client.
    HasLeader,
    LacksLeader,
    /// A rule is broken, and two of its nodes lead the same term.
    HasTwoLeaders,
    /// It has a leader, but this leader cannot answer.
    ClientsWait,
    /// `C_joint` is not committed yet.
    PlansSplit,
    Splits,
    /// Its promise to merge is not committed yet.
    IsPromising,
    HasPromised,
    /// It has promised, and this coordinator has no leader that could decide.
    WaitsFor(ClusterId),
    /// It has just voted against a merge.
    VotesNo,
    /// It has come from a merge, and no node can lead before it has all data.
    Collects,
    /// A committed entry has created it, but none of its members has entered it.
    IsUnknown,
    /// It has come from a split, and at most half of its members have entered it.
    IsKnownToFew {
        entered: usize,
        members: usize,
    },
    /// It has come from a merge, but this old cluster has not ended yet.
    AwaitsEndOf(ClusterId),
    /// A rule is broken, and its nodes disagree on whether it has ended.
    IsDisputed,
    /// The manager has stopped all its nodes.
    IsStopped,
}

impl Doing {
    /// The status of a cluster to which some nodes [belong](crate::membership).
    #[must_use]
    pub fn of(facts: &Facts, cluster: ClusterId) -> Self {
        let Some(cluster) = facts.cluster(cluster) else { return Self::IsUnknown };
        if facts.is_end_disputed(cluster.id) {
            return Self::IsDisputed;
        }
        if has_two_leaders(facts, cluster) {
            return Self::HasTwoLeaders;
        }
        if facts.refused.contains(&cluster.id) {
            return Self::VotesNo;
        }
        if cluster.nodes.iter().filter_map(|node| facts.node(node)).all(|node| node.stopped) {
            return Self::IsStopped;
        }
        if let Some(doing) = at_its_start(facts, cluster) {
            return doing;
        }
        if cluster.leader.is_none() {
            return without_leader(facts, cluster);
        }
        if Phase::of(facts.world, cluster.id).working_leader().is_none() {
            return Self::ClientsWait;
        }
        match &cluster.configuration.stage {
            Stage::SplitEntering(_) | Stage::SplitLeaving(_) if !has_agreed_to_split(facts, cluster) => {
                Self::PlansSplit
            }
            Stage::SplitEntering(_) | Stage::SplitLeaving(_) => Self::Splits,
            Stage::MergePrepared(_) if !has_promised(facts, cluster) => Self::IsPromising,
            Stage::MergePrepared(plan) => match facts.cluster(plan.coordinator) {
                Some(coordinator)
                    if coordinator.leader.is_none() && !facts.lineage.has_ended(coordinator.id) =>
                {
                    Self::WaitsFor(coordinator.id)
                }
                _ => Self::HasPromised,
            },
            _ if cluster.configuration.is_leaving() => Self::ClientsWait,
            _ if !has_committed_in_own_term(facts, cluster) => Self::HasLeader,
            _ => Self::Answers,
        }
    }

    /// The texts that say this. The longest comes first.
    #[must_use]
    pub fn texts(&self) -> Vec<String> {
        let all = |texts: &[&str]| texts.iter().map(|&text| text.to_owned()).collect();
        match *self {
            Self::Answers => all(&[t!("answers clients"), t!("answers")]),
            Self::HasLeader => all(&[t!("has a leader")]),
            Self::LacksLeader => all(&[t!("has no leader"), t!("no leader")]),
            Self::HasTwoLeaders => all(&[t!(in "status": "has two leaders"), t!(in "status": "two leaders")]),
            Self::ClientsWait => all(&[t!("clients wait")]),
            Self::PlansSplit => all(&[t!("plans a split")]),
            Self::Splits => all(&[t!("is splitting")]),
            Self::IsPromising => all(&[t!("is promising")]),
            Self::HasPromised => all(&[t!("has promised")]),
            Self::WaitsFor(cluster) => {
                vec![t!("has promised, waits for {cluster}", cluster), t!("has promised").to_owned()]
            }
            Self::VotesNo => all(&[t!("has voted no")]),
            Self::Collects => all(&[t!("collects its data")]),
            Self::IsUnknown => all(&[t!("no node knows yet"), t!(in "status": "not known yet")]),
            Self::IsKnownToFew { entered, members } => {
                vec![tn!(entered, "{count} of {members} knows", "{count} of {members} know", members)]
            }
            Self::AwaitsEndOf(cluster) => vec![t!("waits for {cluster}", cluster)],
            Self::IsDisputed => all(&[t!("nodes disagree")]),
            Self::IsStopped => all(&[t!("is stopped")]),
        }
    }
}

/// The status of a new cluster that still waits for its members. `None` for any other cluster.
fn at_its_start(facts: &Facts, cluster: &ClusterFacts) -> Option<Doing> {
    let record = facts.lineage.get(cluster.id)?;
    if let Some(parent) = record.parents.iter().find(|parent| !facts.lineage.has_ended(**parent)) {
        return Some(Doing::AwaitsEndOf(*parent));
    }
    let entered = cluster.nodes.len();
    let members = record.members.len();
    let has_committed = facts.checks.ever_committed(cluster.id) > 0;
    if record.parents.len() == 1 && !has_committed && 2 * entered <= members {
        return Some(Doing::IsKnownToFew { entered, members });
    }
    None
}

fn has_two_leaders(facts: &Facts, cluster: &ClusterFacts) -> bool {
    let running = cluster.nodes.iter().filter_map(|node| facts.node(node)?.node);
    let terms: Vec<_> = running.filter(|node| node.is_leader()).map(Node::at).collect();
    terms.iter().enumerate().any(|(index, term)| terms[..index].contains(term))
}

fn has_committed_in_own_term(facts: &Facts, cluster: &ClusterFacts) -> bool {
    let Some(leader) = cluster.leader.and_then(|leader| facts.node(leader)) else { return false };
    leader.log.id(leader.commit).is_some_and(|entry| entry.at == leader.at)
}

fn without_leader(facts: &Facts, cluster: &ClusterFacts) -> Doing {
    let mut nodes = cluster.nodes.iter().filter_map(|node| facts.node(node));
    if nodes.any(|node| matches!(node.standing, Standing::Candidate { .. })) {
        Doing::LacksLeader
    } else if cluster.gathering.is_some() {
        Doing::Collects
    } else {
        Doing::LacksLeader
    }
}

/// Whether the split of a cluster is certain: `C_joint` is committed. Without a leader, any node counts.
#[must_use]
pub fn has_agreed_to_split(facts: &Facts, cluster: &ClusterFacts) -> bool {
    // `C_new` proves it, unless a deliberate mistake lets the leader append it early.
    let has_proof = matches!(cluster.configuration.stage, Stage::SplitLeaving(_))
        && !facts.world.settings().makes(Mistake::LeaveJointEarly);
    if facts.has_heirs(cluster.id) || has_proof {
        return true;
    }
    let has_committed = |id| {
        let Some(node) = facts.node(id).and_then(|node| node.node) else { return false };
        matches!(node.committed_configuration().stage, Stage::SplitEntering(_) | Stage::SplitLeaving(_))
    };
    match cluster.leader {
        Some(leader) => has_committed(leader),
        None => cluster.nodes.iter().any(has_committed),
    }
}

/// Whether the promise of a prepared cluster is committed, so that it cannot be undone.
#[must_use]
pub fn has_promised(facts: &Facts, cluster: &ClusterFacts) -> bool {
    let committed = facts.committed_up_to(cluster.id);
    let logs = cluster.nodes.iter().filter_map(|node| Some(facts.node(node)?.log));
    let mut open = logs.flat_map(|log| log.slice(committed + 1, log.last().index));
    !open.any(|entry| matches!(entry.config(), Some(ConfigEntry::MergePrepare(_))))
}

fn splits(node: &Node) -> bool {
    matches!(node.configuration().stage, Stage::SplitEntering(_) | Stage::SplitLeaving(_))
}

/// The joint phase of a split: a new leader needs a majority of each subcluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Joint {
    /// The latest candidate. Its votes count even while an old leader is still there.
    pub candidate: Option<NodeId>,
    /// For each subcluster, the votes that are needed, and those that the candidate has.
    pub tallies: Vec<Tally>,
    /// Whether all running nodes have `C_joint`. The others still follow the old rule.
    pub is_known: bool,
}

impl Joint {
    /// `None` if the cluster is not in the joint phase. After its end, only a lagging candidate still is.
    #[must_use]
    pub fn of(facts: &Facts, cluster: &ClusterFacts) -> Option<Self> {
        let nodes = cluster.nodes.iter().filter_map(|node| facts.node(node));
        let asking =
            nodes.filter(|node| node.node.is_some_and(splits)).filter_map(|node| match &node.standing {
                Standing::Candidate { votes, quorum } => Some((node, votes, quorum)),
                _ => None,
            });
        let running = || cluster.nodes.iter().filter_map(|node| facts.node(node)?.node);
        let is_known = running().all(splits);
        let joint = match asking.max_by_key(|(node, votes, _)| (node.at, votes.len())) {
            Some((node, votes, quorum)) => {
                Self { candidate: Some(node.id), tallies: tallies(quorum, votes), is_known }
            }
            None if facts.lineage.has_ended(cluster.id) => return None,
            None => {
                let quorum = running().find(|node| splits(node))?.election_quorum();
                Self { candidate: None, tallies: tallies(&quorum, &NodeSet::new()), is_known }
            }
        };
        (joint.tallies.len() > 1).then_some(joint)
    }
}
