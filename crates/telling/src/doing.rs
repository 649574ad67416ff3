//! Says what each group of nodes needs or does, in a few words. A group is a cluster, or a subcluster while a
//! split is in progress.

use recraft_protocol::config::{ConfigEntry, Stage};
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::flight::{Fate, Flight};
use recraft_words::t;

use crate::facts::{ClusterFacts, Facts, Standing};
use crate::glyph::Glyph;
use crate::situation::Situation;
use crate::waiting::{Tally, tallies, waiting_for, yes_votes};

/// What a group of nodes needs or does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doing {
    /// The reader must find out what it does.
    Hidden,
    /// Its clients get responses.
    Answers,
    /// It is a subcluster in the joint phase: see [`Joint`].
    Joint,
    /// Its nodes are still in this cluster, which has ended.
    Lags(ClusterId),
    /// The leader stores the last entry of the old cluster on these nodes.
    Stores {
        given: usize,
        of: usize,
    },
    /// It can elect a leader, and its clients wait until then.
    Elects,
    ClientsWait,
    /// It has voted for a merge, which only this coordinator can decide.
    WaitsFor {
        cluster: ClusterId,
        serves: bool,
    },
    /// It has just voted against a merge.
    VotesNo,
    /// It stores its promise to merge, or its vote is on the way to the coordinator.
    VotesYes,
    /// It coordinates a merge, and waits for the votes of the others.
    AsksToMerge,
}

impl Doing {
    /// What these groups do: the nodes of each, and the cluster that they are in.
    #[must_use]
    pub fn of_all(facts: &Facts, groups: &[(ClusterId, NodeSet)]) -> Vec<Self> {
        groups.iter().map(|(cluster, nodes)| of(facts, *cluster, nodes)).collect()
    }

    /// The texts that say this. The longest comes first. There is none if there is nothing special to say.
    #[must_use]
    pub fn texts(&self) -> Vec<String> {
        let all = |texts: &[&str]| texts.iter().map(|&text| text.to_owned()).collect();
        match *self {
            Self::Hidden | Self::Joint => Vec::new(),
            Self::Lags(cluster) => {
                vec![t!("still in {cluster}: clients wait", cluster), t!("still in {cluster}", cluster)]
            }
            Self::VotesYes => all(&[t!("prepares its vote: yes"), t!("votes yes")]),
            Self::AsksToMerge => all(&[t!("answers clients, asks to merge"), t!("asks to merge")]),
            Self::Answers => all(&[t!("answers clients"), t!("answers")]),
            Self::Stores { given, of, .. } => vec![
                t!("{have} of {count} have the last entry", have = given, count = of),
                t!("last entry").to_owned(),
            ],
            Self::Elects => all(&[t!("elects a leader"), t!("no leader")]),
            Self::ClientsWait => all(&[t!("clients wait")]),
            Self::WaitsFor { cluster, serves: true } => {
                vec![t!("answers clients, waits for {cluster}", cluster), t!("waits for {cluster}", cluster)]
            }
            Self::WaitsFor { cluster, serves: false } => vec![t!("waits for {cluster}", cluster)],
            Self::VotesNo => all(&[t!("votes no")]),
        }
    }
}

fn of(facts: &Facts, id: ClusterId, nodes: &NodeSet) -> Doing {
    let Some(cluster) = facts.cluster(id) else { return Doing::ClientsWait };
    let situation = Situation::of(facts, cluster);
    let serves = situation.leader().is_some() && !cluster.configuration.is_leaving();
    match &cluster.configuration.stage {
        _ if facts.refused.contains(&id) => return Doing::VotesNo,
        _ if facts.lineage.has_ended(id) => return Doing::Lags(id),
        Stage::SplitEntering(_) | Stage::SplitLeaving(_) => {
            if let Some(doing) = planned(facts, cluster, nodes) {
                return doing;
            }
        }
        Stage::MergePrepared(plan) if plan.coordinator != id => {
            let coordinator = facts.cluster(plan.coordinator).and_then(|it| facts.node(it.leader?)?.node);
            let counts = coordinator.filter(|it| matches!(it.configuration().stage, Stage::MergePrepared(_)));
            let is_sent = |flight: &&Flight| {
                flight.fate == Fate::Arrives && Glyph::of(&flight.cargo) == Glyph::MergeYes
            };
            let is_coming = !has_promised(facts, cluster) || facts.flights.iter().any(is_sent);
            if serves && is_coming && counts.is_some_and(|it| !yes_votes(it).contains(&id)) {
                return Doing::VotesYes;
            }
            return Doing::WaitsFor { cluster: plan.coordinator, serves };
        }
        Stage::MergePrepared(_) if serves => return Doing::AsksToMerge,
        _ => {}
    }
    match situation {
        _ if serves => Doing::Answers,
        Situation::Powerless { is_heard: false, .. }
        | Situation::Electing(_)
        | Situation::Undecided(_)
        | Situation::Leaderless { .. } => Doing::Elects,
        _ => Doing::ClientsWait,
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

/// What a future subcluster must do before the cluster can split.
fn planned(facts: &Facts, cluster: &ClusterFacts, nodes: &NodeSet) -> Option<Doing> {
    let leader = cluster.leader.and_then(|leader| facts.node(leader)?.node);
    // Some nodes may not know the plan yet.

    let running = || cluster.nodes.iter().filter_map(|node| facts.node(node)?.node);
    let speaker = leader.or_else(|| running().find(|node| splits(node)))?;
    let counted = waiting_for(facts, cluster.id).map(|waiting| waiting.tallies).unwrap_or_default();
    let tally = counted.iter().find(|tally| tally.of == *nodes);
    let given = tally.map_or(0, |tally| tally.have.len());
    if let (Some(leader), Stage::SplitLeaving(_), Some(_)) = (leader, &cluster.configuration.stage, tally)
        && nodes.contains(leader.id())
    {
        return Some(Doing::Stores { given, of: nodes.len() });
    }
    speaker.election_quorum().0.iter().any(|count| count.of == *nodes).then_some(Doing::Joint)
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
