//! Says what each cluster waits for, which is the next thing that must happen. The text names the nodes that
//! have responded, the nodes that have not, and how many are needed. The stage also shows this as rows of
//! votes.
//!
//! This comes from the state of the nodes, such as a leader's progress for its followers or a candidate's
//! votes. The quorums come from the protocol code.

use recraft_protocol::config::{ConfigEntry, MergePlan, Stage};
use recraft_protocol::edition::Correction;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::quorum::Quorum;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet};
use recraft_words::punctuation::signs;
use recraft_words::{NodeNames, t, tn};

use crate::doing::Doing;
use crate::facts::{ClusterFacts, Facts, NodeFacts, Standing};
use crate::reach::Obstacle;
use crate::situation::{Candidate, Situation, candidates, members, running};
use crate::words::lists::{all_clauses, all_of, any_of, missing, still_asked};
use crate::words::reconfiguration::config_on_stage;

/// If there are more votes than this, the stage shows only those of one candidate.
const ROW_MAX: usize = 30;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    pub of: NodeSet,
    pub have: NodeSet,
    pub need: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    /// A text such as "waiting for C_joint: 2 of 3 hold it, …".
    pub text: String,
    /// The votes that the cluster collects, if any.
    pub tallies: Vec<Tally>,
    pub awaited: Awaited,
}

/// What the tallies of a [`Waiting`] count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    /// The votes for candidates. The text counts them, too.
    Votes,
    /// The votes in an election that no candidate can win. The text says why.
    LostElection,
    /// The nodes that have an entry, or nothing at all.
    Other,
}

impl Waiting {
    fn plain(text: impl Into<String>) -> Self {
        Self { text: text.into(), tallies: Vec::new(), awaited: Awaited::Other }
    }
}

/// What `cluster` waits for. `None` if it is idle.
#[must_use]
pub fn waiting_for(facts: &Facts, cluster: ClusterId) -> Option<Waiting> {
    let names = facts.names;
    let cluster = facts.cluster(cluster)?;
    let members = members(facts, cluster);
    Some(match Situation::of(facts, cluster) {
        Situation::Ended => left_behind(facts, cluster, &members),
        Situation::AllDown if Doing::of(facts, cluster) == Doing::IsStopped => {
            Waiting::plain(t!("stopped by the manager"))
        }
        Situation::AllDown => Waiting::plain(t!("every node is down: restart one")),
        Situation::NoQuorum(obstacle) => {
            let reason = overcome(facts, &obstacle);
            Waiting::plain(match cluster.leader {
                Some(leader) => {
                    t!("{leader} cannot commit anything: {reason}", leader = names.of(leader), reason)
                }
                None => t!("no node can become leader: {text}", text = reason),
            })
        }
        Situation::Gathering => gathering(&members, names)?,
        Situation::Powerless { leader, is_heard: true } => Waiting::plain(t!(
            "{leader} does not reach a quorum, but the other nodes still get its heartbeats and keep it; heal the network",
            leader = names.of(leader)
        )),
        Situation::Powerless { leader, is_heard: false } => Waiting::plain(t!(
            "{leader} does not reach a quorum, so it cannot commit anything: the other nodes can elect a new leader",
            leader = names.of(leader)
        )),
        Situation::Electing(candidates) | Situation::Undecided(candidates) => {
            votes_for(facts, &members, &candidates)?
        }
        Situation::Leaderless { .. } => Waiting::plain(match next_timer(&members) {
            Some(node) => {
                t!("waiting for an election: {node}'s timer runs out first", node = names.of(node))
            }
            None => t!("{cluster} has no leader", cluster = cluster.id),
        }),
        Situation::Changing { leader } | Situation::Working { leader } => {
            under_a_leader(facts, cluster, &members, leader)
                .or_else(|| superseded(facts, cluster, &members))
                .or_else(|| votes_for(facts, &members, &candidates(facts, &members)))?
        }
    })
}

/// The node whose election timer runs out first.
fn next_timer(members: &[&NodeFacts]) -> Option<NodeId> {
    let timed = members.iter().filter(|node| node.timer.is_some());
    timed.min_by_key(|node| node.due_us).map(|node| node.id)
}

/// There are several leaders, and one of them is in an older term.
fn superseded(facts: &Facts, cluster: &ClusterFacts, members: &[&NodeFacts]) -> Option<Waiting> {
    let leads = |node: &&&NodeFacts| node.standing == Standing::Leader && Some(node.id) != cluster.leader;
    let stale = members.iter().find(leads)?;
    let latest = cluster.leader.and_then(|leader| facts.node(leader))?;
    let node = stale.id;
    let term = stale.at.term;
    let can_commit = facts.can_commit(stale.id);
    Some(Waiting::plain(if stale.at == latest.at {
        let nodes = all_of(facts.names.each(NodeSet::from_iter([node, latest.id]).iter()));
        if can_commit && facts.can_commit(latest.id) {
            t!("{nodes} are both leaders in term {term}, and both can commit entries", nodes, term)
        } else {
            t!("{nodes} are both leaders in term {term}", nodes, term)
        }
    } else if can_commit {
        t!(
            "{node} still believes that it is the leader in term {term}, and it can commit entries",
            node = facts.names.of(node),
            term
        )
    } else {
        t!(
            "{node} still believes that it is the leader, but its term {term} has ended: it cannot commit anything",
            node = facts.names.of(node),
            term
        )
    }))
}

/// The epoch has ended, but some nodes have not crossed its boundary. The status above this text says how far the end has come.
fn left_behind(facts: &Facts, cluster: &ClusterFacts, members: &[&NodeFacts]) -> Waiting {
    let count = cluster.nodes.len();
    let destination = |node| std::iter::successors(Some(cluster.id), |&from| facts.heir(from, node)).last();
    let to: SmallSet<ClusterId> = cluster.nodes.iter().filter_map(destination).collect();
    if count > 3 {
        return Waiting::plain(t!(
            "{count} nodes still have to leave {cluster}",
            count,
            cluster = cluster.id
        ));
    }
    let how = if members.iter().all(|node| node.standing == Standing::Down) {
        tn!(count, "restart it", "restart them")
    } else if members.iter().any(|node| node.pulling) {
        t!("the missing entries are being pulled").to_owned()
    } else {
        tn!(count, "it is waiting for a notice or a pull", "they are waiting for a notice or a pull")
    };
    Waiting::plain(tn!(
        count,
        "{nodes} still has to move from {cluster} to {heirs}; {how}",
        "{nodes} still have to move from {cluster} to {heirs}; {how}",
        nodes = all_of(facts.names.each(cluster.nodes.iter())),
        cluster = cluster.id,
        heirs = all_of(to.iter()),
        how
    ))
}

fn gathering(members: &[&NodeFacts], names: &NodeNames) -> Option<Waiting> {
    let lacking: Vec<String> = members
        .iter()
        .filter_map(|node| node.parts.filter(|(held, of)| held < of).map(|(held, of)| (node.id, held, of)))
        .map(|(id, held, of)| t!("{node} has {held} of {parts}", node = names.of(id), held, parts = of))
        .collect();
    if lacking.is_empty() {
        return None;
    }
    let complete = members.len() - lacking.len();
    let text = if lacking.len() > 3 {
        t!(
            "waiting for the merge snapshots: {complete} of {count} nodes have all of them",
            complete,
            count = members.len()
        )
    } else {
        t!("waiting for the merge snapshots: {lacking}", lacking = all_clauses(lacking))
    };
    Some(Waiting::plain(text))
}

/// The votes of the candidates in the latest term.
fn votes_for(facts: &Facts, members: &[&NodeFacts], candidates: &[Candidate]) -> Option<Waiting> {
    let names = facts.names;
    let first = candidates.first()?;
    let is_lost = !candidates.iter().any(|candidate| candidate.can_win);
    let node = first.id;
    let votes = first.votes;
    let quorum = first.quorum;
    let text = match candidates.len() {
        1 if is_lost => match first.will_not.intersection(&running(members)).without(votes) {
            lost if lost.is_empty() || lost.len() > 4 => {
                t!("{node} cannot win this election", node = names.of(node))
            }
            lost => {
                let nodes = all_of(names.each(lost.iter()));
                t!(
                    "{node} cannot win this election: {nodes} will not vote for it",
                    node = names.of(node),
                    nodes
                )
            }
        },
        _ if is_lost => t!("split vote: the next timer that runs out starts a new term").to_owned(),
        1 => match (missing(quorum, votes), asked(facts, quorum, votes, &first.will_not)) {
            (0, _) => t!("waiting for votes: {node} has the votes it needs", node = names.of(node)),
            (more, None) => {
                t!("waiting for votes: {node} needs {more} more", node = names.of(node), more)
            }
            (more, Some(nodes)) => {
                t!("waiting for votes: {node} needs {more} more: {nodes}", node = names.of(node), more, nodes)
            }
        },
        _ => {
            let needs = candidates.iter().map(|candidate| {
                let more = missing(candidate.quorum, candidate.votes);
                t!("{node} needs {more}", node = names.of(candidate.id), more)
            });
            t!("votes: {needs}", needs = needs.collect::<Vec<_>>().join(signs().comma))
        }
    };
    let mut tallies: Vec<Tally> =
        candidates.iter().flat_map(|candidate| tallies(candidate.quorum, candidate.votes)).collect();
    if tallies.iter().map(|tally| tally.of.len()).sum::<usize>() > ROW_MAX {
        // Show only the votes of the first candidate, because otherwise they would be too small.
        tallies.truncate(quorum.0.len());
    }
    let awaited = if is_lost { Awaited::LostElection } else { Awaited::Votes };
    Some(Waiting { text, tallies, awaited })
}

fn under_a_leader(
    facts: &Facts,
    cluster: &ClusterFacts,
    members: &[&NodeFacts],
    leader: &Node,
) -> Option<Waiting> {
    let quorum = leader.commit_quorum();
    // Only look at entries that are not committed, because a log can be long.
    let open = leader.log().slice(leader.commit() + 1, leader.log().last().index);
    let change = open.rev().find_map(|entry| entry.config().map(|config| (entry.id.index, config)));
    if let Some(change) = change {
        return Some(entry_to_commit(facts, leader, change, &quorum));
    }
    match &leader.configuration().stage {
        Stage::MergePrepared(plan) => Some(prepared(cluster.id, leader, plan)),
        Stage::SplitEntering(_) => Some(Waiting::plain(t!("J is committed: N is next"))),
        Stage::Joint { new: target, .. } | Stage::Changing { target } => {
            Some(Waiting::plain(t!("next step: members {target}", target = facts.names.list(target))))
        }
        _ => gathering(members, facts.names),
    }
}

fn entry_to_commit(
    facts: &Facts,
    leader: &Node,
    (index, config): (Index, &ConfigEntry),
    quorum: &Quorum,
) -> Waiting {
    let holders = holders(leader, index);
    let name = config_on_stage(config);
    let have: usize = quorum.0.iter().map(|count| count.of.intersection(&holders).len()).sum();
    let need: usize = quorum.0.iter().map(|count| count.need).sum();
    let text = match missing(quorum, &holders) {
        0 => t!(
            "waiting for {entry}: enough nodes have it, but the leader can only commit it together with an entry of its own term",
            entry = name
        ),
        more => match asked(facts, quorum, &holders, &NodeSet::new()) {
            None => {
                t!(
                    "waiting for {entry}: {have} of {need} required nodes have answered, {more} more needed",
                    entry = name,
                    have,
                    need,
                    more
                )
            }
            Some(nodes) => t!(
                "waiting for {entry}: {have} of {need} required nodes have answered, {more} more needed: {nodes}",
                entry = name,
                have,
                need,
                more,
                nodes
            ),
        },
    };
    Waiting { text, tallies: tallies(quorum, &holders), awaited: Awaited::Other }
}

/// A text such as "n2, n4 or n5": the nodes that can still respond, without those that will refuse. `None` if
/// the list would be long.
fn asked(facts: &Facts, quorum: &Quorum, answered: &NodeSet, will_not: &NodeSet) -> Option<String> {
    let open = still_asked(quorum, answered).without(will_not);
    (open.len() <= 4).then(|| any_who_can(facts, &open))
}

/// A text such as "n2 or n5 (n4 is down)": the nodes that can still respond, and those that cannot.
fn any_who_can(facts: &Facts, open: &NodeSet) -> String {
    let is_down = |id: NodeId| facts.node(id).is_some_and(|node| node.standing == Standing::Down);
    let down: NodeSet = open.iter().filter(|&id| is_down(id)).collect();
    let up = open.without(&down);
    match (up.is_empty(), down.is_empty()) {
        (_, true) => any_of(facts.names.each(up.iter())),
        (true, false) => are_down(&down, facts.names),
        (false, false) => t!(
            "{nodes} ({others})",
            nodes = any_of(facts.names.each(up.iter())),
            others = are_down(&down, facts.names)
        ),
    }
}

fn prepared(cluster: ClusterId, leader: &Node, plan: &MergePlan) -> Waiting {
    if plan.coordinator != cluster {
        return Waiting::plain(t!(
            "prepared for merge {txid}: waiting for the decision of the coordinator, {coordinator}; a participant may not decide alone",
            txid = plan.txid,
            coordinator = plan.coordinator
        ));
    }
    let yes = yes_votes(leader);
    let (in_favour, open): (Vec<ClusterId>, Vec<ClusterId>) =
        plan.participants.iter().map(|part| part.cluster).partition(|&id| id == cluster || yes.contains(&id));
    if open.is_empty() {
        return Waiting::plain(t!(
            "merge {txid}: all clusters have voted yes; the decision is next",
            txid = plan.txid
        ));
    }
    Waiting::plain(t!(
        "merge {txid}: waiting for the vote of {open}; {in_favour} voted yes",
        txid = plan.txid,
        open = all_of(&open),
        in_favour = all_of(&in_favour)
    ))
}

/// The clusters that have voted for the merge that this leader coordinates.
pub fn yes_votes(leader: &Node) -> Vec<ClusterId> {
    let Role::Leader(leading) = leader.role() else { return Vec::new() };
    leading.coordination.iter().flat_map(|merge| merge.yes.keys().copied()).collect()
}

/// The nodes that have the entry at `index`, as far as the leader knows.
pub(crate) fn holders(leader: &Node, index: Index) -> NodeSet {
    let Role::Leader(leading) = leader.role() else { return NodeSet::new() };
    let others =
        leading.progress.iter().filter(|(_, progress)| progress.matched >= index).map(|(&node, _)| node);
    others.chain([leader.id()]).collect()
}

/// What these nodes give to each majority of a quorum.
#[must_use]
pub fn tallies(quorum: &Quorum, have: &NodeSet) -> Vec<Tally> {
    let tally = |count: &recraft_protocol::quorum::Count| Tally {
        of: count.of.clone(),
        have: have.intersection(&count.of),
        need: count.need,
    };
    quorum.0.iter().map(tally).collect()
}

/// What is needed, and how the user can help.
fn overcome(facts: &Facts, obstacle: &Obstacle) -> String {
    let count = match obstacle {
        Obstacle::Down(count) => count,
        Obstacle::Paused(nodes) => {
            return tn!(
                nodes.len(),
                "{nodes} is paused; resume it",
                "{nodes} are paused; resume them",
                nodes = all_of(facts.names.each(nodes.iter()))
            );
        }
        Obstacle::Partition { count, .. } => {
            return t!(
                "{need} of {nodes} are needed, but the partition separates them; heal the network",
                need = count.need,
                nodes = all_of(facts.names.each(count.of.iter()))
            );
        }
        Obstacle::Apart => {
            return t!("the partition separates the majorities that are needed; heal the network").into();
        }
        Obstacle::Links => return t!("too many links are cut; heal the network").into(),
    };
    let up: NodeSet =
        count.of.iter().filter(|&id| facts.node(id).is_some_and(|node| node.node.is_some())).collect();
    let need = count.need;
    let nodes = all_of(facts.names.each(count.of.iter()));
    if up.is_empty() {
        t!("{need} of {nodes} are needed, but none is up; restart one", need, nodes)
    } else {
        tn!(
            up.len(),
            "{need} of {nodes} are needed, but only {up} is up; restart one",
            "{need} of {nodes} are needed, but only {up} are up; restart one",
            need,
            nodes,
            up = all_of(facts.names.each(up.iter()))
        )
    }
}

fn are_down(nodes: &NodeSet, names: &NodeNames) -> String {
    tn!(nodes.len(), "{nodes} is down", "{nodes} are down", nodes = all_of(names.each(nodes.iter())))
}

/// The data that a node waits for, and who can give it. The documentation of `recraft_protocol` lists all such waits.
#[must_use]
pub fn node_waits_for(node: &Node, names: &NodeNames) -> Vec<String> {
    let pull = node.pulling().map(|pulling| {
        t!(
            "it has fallen behind and is waiting for the missing entries from {from}",
            from = names.of(pulling.from)
        )
    });
    let exchange = node.exchange().map(|exchange| {
        let held = exchange.held;
        let of = exchange.of;
        if !node.edition().has(Correction::PresentDataAfterMerge) {
            return t!("it has {held} of {of} merge snapshots, and asks the nodes of the old clusters in turn", held, of);
        }
        if node.edition().has(Correction::AskLeaderAfterMerge) {
            return t!(
                "it has {held} of {of} merge snapshots, and asks the nodes of the old clusters and its leader in turn",
                held,
                of
            );
        }
        t!(
            "it has {held} of {of} merge snapshots, and asks the nodes of the old clusters in turn. If none answers, a leader sends it the data",
            held,
            of
        )
    });
    let members = node.keeps_snapshot_for();
    let keeps = (!members.is_empty())
        .then(|| t!("it keeps the snapshot of its old cluster, and asks {members} again and again whether it is still needed", members = names.list(&members)));
    [pull, exchange, keeps].into_iter().flatten().collect()
}
