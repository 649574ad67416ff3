//! Describes the present state in two sentences: what is true now, and why.
//!
//! Both come from the state of the nodes, not from the last event. Problems come first: a broken rule, a
//! missing majority, a split vote. An election and a change come next, then normal work.

mod writes;

use recraft_protocol::config::{Configuration, Stage};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::quorum::Count;
use recraft_protocol::rules::Rule;
use recraft_protocol::types::{ClusterId, Index, LogId, NodeId, NodeSet};
use recraft_sim::world::World;
use recraft_words::punctuation::two_sentences;
use recraft_words::{Argument, NodeNames, t, tn};

use crate::facts::{ClusterFacts, Facts, NodeFacts, Standing};
use crate::managing::Managing;
use crate::reach::Obstacle;
use crate::situation::{Candidate, Situation, members};
use crate::waiting::waiting_for;
use crate::words::lists::{all_clauses, all_of, attempt, duration, entries, missing, sentence, time};
use crate::words::{checks, violations};

/// If there are more voters than this, the text gives their number instead of their names.
const VOTERS_NAMED: usize = 5;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Now {
    /// The state, in a few words without a full stop.
    pub what: String,
    /// The reason, or the next step.
    pub why: String,
}

/// The importance of a state. The text describes the cluster with the most important one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Works,
    Changes,
    Elects,
    Stuck,
}

impl Now {
    fn new(what: impl Into<String>, why: impl Into<String>) -> Self {
        Self { what: what.into(), why: why.into() }
    }

    /// Describes this world.
    #[must_use]
    pub fn of(world: &World) -> Self {
        let facts = Facts::of(world);
        if let Some(now) =
            lost_entries(&facts).or_else(|| broken_rule(world)).or_else(|| stopped(world, &facts))
        {
            return now;
        }
        let going_on: Vec<&ClusterFacts> =
            facts.clusters.iter().filter(|cluster| !facts.lineage.has_ended(cluster.id)).collect();
        let is_one = going_on.len() == 1 && world.lineage().iter().count() == 1;
        if is_one && facts.nodes.iter().all(|node| node.at.term == 0) {
            return beginning(&facts);
        }
        let told = going_on.iter().map(|cluster| (cluster, of_cluster(world, &facts, cluster)));
        let heaviest = told.reduce(|one, other| if other.1.0 > one.1.0 { other } else { one });
        match heaviest {
            None => between_clusters(&facts),
            Some((_, (Weight::Works, _))) if going_on.len() > 1 => several(&facts, &going_on),
            Some((_, (_, now))) if is_one => now,
            Some((_, (Weight::Changes, now))) if going_on.len() > 1 => now,
            Some((cluster, (weight, now))) => {
                let first = if weight == Weight::Works { first_with_leader(&facts, cluster) } else { None };
                first.unwrap_or_else(|| {
                    Self::new(t!("{cluster}: {what}", cluster = cluster.id, what = now.what), now.why)
                })
            }
        }
    }
}

/// Whether all nodes decide as in the papers. Only then can a text promise what they will do.
fn follows_the_papers(world: &World) -> bool {
    world.changed_rules().is_none() && world.settings().mistakes.is_empty()
}

fn changes_any(world: &World, rules: &[Rule]) -> bool {
    world.changed_rules().is_some_and(|changed| changed.rules().any(|rule| rules.contains(&rule)))
}

fn broken_rule(world: &World) -> Option<Now> {
    let first = world.checks().violations().min_by_key(|violation| violation.at_us)?;
    let rule = checks::title(first.property);
    let mut why = sentence(&violations::detail(&first.what, world.names()), world.names());
    // The stage shows the present, in which the nodes may have other roles.
    if world.now_us() > first.at_us {
        why = t!("At {time}: {what}", time = duration(first.at_us), what = why);
    }
    Some(Now::new(t!("A rule is broken: {rule}", rule), why))
}

fn lost_entries(facts: &Facts) -> Option<Now> {
    let (cluster, lost) = facts.lost_entries()?;
    let entries = entries(*lost.start(), *lost.end());
    let what = t!("Lost for ever: {entries} of {cluster}", entries, cluster);
    Some(Now::new(what, t!("This part of the log was committed, but no disk has it any more.")))
}

/// Only the manager can restart the nodes that it has stopped, so the usual advice would be wrong.
fn stopped(world: &World, facts: &Facts) -> Option<Now> {
    if !facts.nodes.iter().any(|node| node.stopped) {
        return None;
    }
    let why = t!("The nodes that it has stopped do nothing until it starts them.");
    Some(Now::new(Managing::of(world).headline(), why))
}

fn beginning(facts: &Facts) -> Now {
    let count = facts.nodes.iter().filter(|node| node.cluster.is_some()).count();
    let what = match count {
        3 => t!("Raft: three computers keep the same data").to_owned(),
        5 => t!("Raft: five computers keep the same data").to_owned(),
        7 => t!("Raft: seven computers keep the same data").to_owned(),
        9 => t!("Raft: nine computers keep the same data").to_owned(),
        _ => {
            tn!(count, "Raft: {count} computer keeps the data", "Raft: {count} computers keep the same data")
        }
    };
    Now::new(what, t!("Each ring is a timer. The first to run out asks the others for their votes."))
}

/// The old clusters have ended, but no node has reached a new one.
fn between_clusters(facts: &Facts) -> Now {
    let waits = facts.clusters.first().map_or_else(String::new, |cluster| next_step(facts, cluster));
    Now::new(t!("The nodes move to a new cluster"), waits)
}

/// After a split, the cluster of the old leader serves its clients, while the others have no leader yet.
fn first_with_leader(facts: &Facts, cluster: &ClusterFacts) -> Option<Now> {
    let leads = |id: ClusterId| facts.cluster(id).is_some_and(|cluster| cluster.leader.is_some());
    let waiting: Vec<ClusterId> =
        facts.lineage.live().map(|record| record.cluster).filter(|&id| !leads(id)).collect();
    if waiting.is_empty() {
        return None;
    }
    let leader = cluster.leader?;
    let what =
        t!("{cluster} already has a leader: {leader}", cluster = cluster.id, leader = facts.names.of(leader));
    Some(Now::new(what, t!("{clusters} must elect one first.", clusters = all_of(waiting))))
}

/// What a cluster waits for, as a sentence.
fn next_step(facts: &Facts, cluster: &ClusterFacts) -> String {
    waiting_for(facts, cluster.id).map_or_else(String::new, |waiting| sentence(&waiting.text, facts.names))
}

fn several(facts: &Facts, clusters: &[&ClusterFacts]) -> Now {
    let led = |cluster: &&ClusterFacts| {
        Some(t!("{leader} leads {cluster}", leader = facts.names.of(cluster.leader?), cluster = cluster.id))
    };
    let leaders: Vec<String> = clusters.iter().filter_map(led).collect();
    let count = clusters.len();
    let what = tn!(count, "{count} cluster shares the keys", "{count} clusters share the keys");
    let behind: NodeSet = facts
        .clusters
        .iter()
        .filter(|cluster| facts.lineage.has_ended(cluster.id))
        .flat_map(|cluster| cluster.nodes.iter())
        .collect();
    let why = if behind.is_empty() {
        t!(
            "{leaders}. Each cluster has its own keys, its own log and its own epoch.",
            leaders = all_clauses(leaders)
        )
    } else {
        let nodes = all_of(facts.names.each(behind.iter()));
        tn!(
            behind.len(),
            "{nodes} has not moved to its new cluster yet.",
            "{nodes} have not moved to their new clusters yet.",
            nodes
        )
    };
    Now::new(what, why)
}

fn of_cluster(world: &World, facts: &Facts, cluster: &ClusterFacts) -> (Weight, Now) {
    let names = facts.names;
    let members = members(facts, cluster);
    match Situation::of(facts, cluster) {
        Situation::Ended => (Weight::Works, between_clusters(facts)),
        Situation::AllDown => (
            Weight::Stuck,
            Now::new(
                t!("All nodes are down"),
                t!("Everything committed is still on their disks. Restart them."),
            ),
        ),
        Situation::NoQuorum(obstacle) => {
            let why = match writes::waiting(world, facts, cluster) {
                Some(waits) => two_sentences(waits, lack(facts, &obstacle)),
                None => lack(facts, &obstacle),
            };
            let needs = cluster.configuration.election_quorum();
            let what = match &needs.0[..] {
                [count] if *count == Count::majority(&count.of) => {
                    t!("No majority: nothing can be committed")
                }
                _ => t!("No quorum: nothing can be committed"),
            };
            (Weight::Stuck, Now::new(what, why))
        }
        Situation::Powerless { leader, is_heard } => {
            let what = t!("{node} still leads, but cannot commit anything", node = names.of(leader));
            if is_heard {
                let why = t!(
                    "It does not reach a majority, but the others still get its heartbeats. So they do not elect a new leader."
                );
                (Weight::Stuck, Now::new(what, why))
            } else if world.changed_rules().is_some() {
                let why = t!(
                    "It does not reach a majority. With changed rules, the other nodes may not elect a new leader."
                );
                (Weight::Elects, Now::new(what, why))
            } else if world.is_paused(leader) {
                (Weight::Elects, Now::new(what, t!("It is paused. The other nodes will elect a new leader.")))
            } else {
                let why = match writes::in_log(world, facts, cluster, leader) {
                    Some(written) => t!(
                        "{written} is in its log, but can still be lost. The other nodes will elect a new leader.",
                        written
                    ),
                    None => {
                        t!("It does not reach a majority. The other nodes will elect a new leader.").into()
                    }
                };
                (Weight::Elects, Now::new(what, why))
            }
        }
        Situation::Electing(candidates) | Situation::Undecided(candidates) => {
            (Weight::Elects, election(world, facts, &candidates))
        }
        Situation::Gathering => {
            (Weight::Elects, Now::new(t!("The merged cluster collects its data"), next_step(facts, cluster)))
        }
        Situation::Leaderless { lost: Some(leader) } => (
            Weight::Elects,
            Now::new(
                t!("{leader}, the leader, is down", leader = names.of(leader)),
                if world.changed_rules().is_some() {
                    t!("The others notice it when a timer runs out.")
                } else {
                    t!("The others notice it when a timer runs out. Then they elect a new leader.")
                },
            ),
        ),
        Situation::Leaderless { lost: None } => (
            Weight::Elects,
            Now::new(
                t!("There is no leader"),
                t!("The first node whose timer runs out asks the others for their votes."),
            ),
        ),
        Situation::Changing { .. } => (Weight::Changes, change(facts, cluster)),
        Situation::Working { leader } => {
            let now = two_leaders(facts, leader, &members)
                .or_else(|| writes::held_back(world, leader))
                .or_else(|| writes::retry(world))
                .or_else(|| election_under_a_leader(leader, &members, names))
                .or_else(|| without_own_entry(leader, &members, names))
                .or_else(|| writes::replicates(world, leader, &members))
                .unwrap_or_else(|| works(world, leader, &members));
            (Weight::Works, now)
        }
    }
}

/// What is needed for a quorum, and how the user can help.
fn lack(facts: &Facts, obstacle: &Obstacle) -> String {
    match obstacle {
        Obstacle::Down(count) => {
            let is_up = |id: &NodeId| facts.node(*id).is_some_and(|node| node.node.is_some());
            tn!(
                count.of.iter().filter(is_up).count(),
                "{count} of {of} nodes is up, and {need} are needed. Restart one.",
                "{count} of {of} nodes are up, and {need} are needed. Restart one.",
                of = count.of.len(),
                need = count.need
            )
        }
        Obstacle::Paused(nodes) => tn!(
            nodes.len(),
            "{nodes} is paused, and the others are too few. Resume it.",
            "{nodes} are paused, and the others are too few. Resume them.",
            nodes = all_of(facts.names.each(nodes.iter()))
        ),
        Obstacle::Partition { count, largest } => t!(
            "The largest part of the network has {largest} of {of} nodes, and {need} are needed. Heal the network.",
            largest,
            of = count.of.len(),
            need = count.need
        ),
        Obstacle::Apart => {
            t!("The partition separates the majorities that are needed. Heal the network.").to_owned()
        }
        Obstacle::Links => {
            t!("Too many links are cut, so no node can get enough votes. Heal the network.").to_owned()
        }
    }
}

/// An election is in progress. This says which nodes ask for votes, and whether any of them can still win.
fn election(world: &World, facts: &Facts, candidates: &[Candidate]) -> Now {
    let names = facts.names;
    let can_win = candidates.iter().filter(|candidate| candidate.can_win);
    let Some(best) = can_win.max_by_key(|candidate| candidate.votes.len()) else {
        let term = candidates.first().map_or(0, |candidate| candidate.at.term);
        let why = t!("The next timer that runs out starts term {next}.", next = term + 1);
        return match candidates {
            [Candidate { id: node, .. }] => {
                Now::new(t!("{node} cannot win term {term}", node = names.of(node), term), why)
            }
            _ => Now::new(t!("Split vote: no node has a majority"), why),
        };
    };
    let role = facts.node(best.id).and_then(|node| node.node).map(Node::role);
    if matches!(role, Some(Role::PreCandidate { .. })) {
        return Now::new(
            t!("{node} asks if it could win an election", node = names.of(best.id)),
            t!("It starts a new term only if a majority would vote for it."),
        );
    }
    let votes = tn!(best.votes.len(), "{count} vote", "{count} votes");
    let why = if changes_any(world, &[Rule::Wins, Rule::WinsDuringSplit]) {
        t!("Its timer ran out. It has {votes}. A changed rule decides how many it needs.", votes)
    } else {
        t!(
            "Its timer ran out. It has {votes} and needs {more} more.",
            votes,
            more = missing(best.quorum, best.votes)
        )
    };
    Now::new(t!("{node} asks for votes in {time}", node = names.of(best.id), time = time(best.at)), why)
}

fn change(facts: &Facts, cluster: &ClusterFacts) -> Now {
    let what = match &cluster.configuration.stage {
        Stage::Stable => t!("The merged cluster collects its data").to_owned(),
        Stage::SplitEntering(plan) | Stage::SplitLeaving(plan) => t!(
            "Joint phase: {cluster} splits into {parts}",
            cluster = plan.parent,
            parts = all_of(plan.subs.iter().map(|sub| sub.cluster))
        ),
        Stage::MergePrepared(plan) => merging(plan.participants.iter().map(|part| part.cluster)),
        Stage::MergeLeaving(decision) => merging(decision.participants.iter().map(|part| part.cluster)),
        Stage::Changing { .. } | Stage::Joint { .. } => t!("The cluster changes its members").to_owned(),
    };
    Now::new(what, next_step(facts, cluster))
}

fn merging<T: Argument>(clusters: impl Iterator<Item = T>) -> String {
    t!("{clusters} merge", clusters = all_of(clusters))
}

/// An old leader has not learned yet that there is a later term.
fn two_leaders(facts: &Facts, leader: &Node, members: &[&NodeFacts]) -> Option<Now> {
    let names = facts.names;
    let old = members.iter().find(|node| node.standing == Standing::Leader && node.id != leader.id())?;
    let node = leader.id();
    let other = old.id;
    let why = if facts.can_commit(other) {
        t!("Both can commit entries. That must never happen.").to_owned()
    } else {
        t!("Nothing that {other} appends can be committed.", other = names.of(other))
    };
    Some(Now::new(
        t!("{node} leads now. {other} does not know it yet", node = names.of(node), other = names.of(other)),
        why,
    ))
}

fn is_candidate(node: &NodeFacts) -> bool {
    matches!(node.standing, Standing::Candidate { .. })
}

/// A node starts an election, although the leader still works.
fn election_under_a_leader(leader: &Node, members: &[&NodeFacts], names: &NodeNames) -> Option<Now> {
    let other = members.iter().find(|node| is_candidate(node) && node.at > leader.at())?;
    Some(Now::new(
        t!("{node} asks for votes in {time}", node = names.of(other.id), time = time(other.at)),
        t!("Its timer ran out, although {leader} still leads.", leader = names.of(leader.id())),
    ))
}

/// Normal work: which node is the leader, and why.
/// A leader that a scenario starts with has no no-op entry. So it can neither commit entries nor remove extra ones yet.
fn without_own_entry(leader: &Node, members: &[&NodeFacts], names: &NodeNames) -> Option<Now> {
    let node = leader.id();
    let last = leader.log().last();
    if last.at >= leader.at() {
        return None;
    }
    let has_more = |member: &&&NodeFacts| member.log.last().index > last.index && member.log.holds(last);
    let longer: NodeSet = members.iter().filter(has_more).map(|member| member.id).collect();
    let why = match longer.len() {
        0 => t!(
            "{node} commits nothing until it has an entry of its own term. Write something.",
            node = names.of(node)
        ),
        count => tn!(
            count,
            "{nodes} keeps its extra entries until {node} appends one. Write something.",
            "{nodes} keep their extra entries until {node} appends one. Write something.",
            nodes = all_of(names.each(longer.iter())),
            node = names.of(node)
        ),
    };
    Some(Now::new(t!("{leader} leads {time}", leader = names.of(node), time = time(leader.at())), why))
}

fn works(world: &World, leader: &Node, members: &[&NodeFacts]) -> Now {
    let names = world.names();
    let what = t!("{leader} leads {time}", leader = names.of(leader.id()), time = time(leader.at()));
    let latest = leader.log().slice(1, leader.commit()).rev().take(8);
    let mut own = latest.filter(|entry| entry.id.at == leader.at());
    let write = own.find_map(|entry| Some((entry.id, writes::written(&entry.payload)?)));
    let down: NodeSet = members.iter().filter(|node| node.node.is_none()).map(|node| node.id).collect();
    let why = match (write, down.is_empty()) {
        (Some((id, written)), true) => match world.retried(leader.log(), id) {
            Some(number) => t!(
                "{written} is committed at {attempt}: the client had sent it again.",
                written,
                attempt = attempt(number)
            ),
            None if members.len() > 1 && members.iter().all(|node| has_applied(node, id.index)) => t!(
                "{written} is committed, and all {count} nodes have carried it out.",
                written,
                count = members.len()
            ),
            None if has_lost_quorum(world, leader, members, id) => {
                t!("{written} is committed, but a disk has lost it. Too few nodes have it now.", written)
            }
            None => t!("{written} is committed: a majority has it in its log.", written),
        },
        (None, true) => voters(world, leader, members),
        (Some(_), false) => {
            let nodes = all_of(names.each(down.iter()));
            tn!(
                down.len(),
                "{nodes} is down. The other nodes are still a majority.",
                "{nodes} are down. The other nodes are still a majority.",
                nodes
            )
        }
        (None, false) => {
            let nodes = all_of(names.each(down.iter()));
            let voters = voters(world, leader, members);
            tn!(down.len(), "{voters} {nodes} is down.", "{voters} {nodes} are down.", voters, nodes)
        }
    };
    Now::new(what, why)
}

/// Whether disks have lost so many copies of this committed entry that no quorum has it.
fn has_lost_quorum(world: &World, leader: &Node, members: &[&NodeFacts], entry: LogId) -> bool {
    if !members.iter().any(|node| world.has_lost_entries(node.id)) {
        return false;
    }
    let has = |node: &&&NodeFacts| node.log.holds(entry) || entry.index < node.log.base().index;
    let holders: NodeSet = members.iter().filter(has).map(|node| node.id).collect();
    !leader.commit_quorum().is_met_by(&holders)
}

fn has_applied(node: &NodeFacts, index: Index) -> bool {
    node.node.is_some_and(|node| node.applied() >= index)
}

fn voters(world: &World, leader: &Node, members: &[&NodeFacts]) -> String {
    let voted = |node: &&&NodeFacts| {
        node.at == leader.at() && node.node.and_then(Node::voted_for) == Some(leader.id())
    };
    let voters: NodeSet = members.iter().filter(voted).map(|node| node.id).collect();
    let config: &Configuration = leader.configuration();
    let need = config.quorum;
    let of = config.members.len();
    if voters.len() < need || changes_any(world, &[Rule::Wins]) {
        return t!("The other nodes follow it and copy its log.").to_owned();
    }
    let who = if voters.len() > VOTERS_NAMED {
        t!("{count} nodes", count = voters.len())
    } else {
        all_of(world.names().each(voters.iter()))
    };
    t!("{who} voted for it: {need} of {of} are enough.", who, need, of)
}
