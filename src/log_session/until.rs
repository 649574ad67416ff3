//! Conditions about a log: a few of the scenario language, with the names of nodes in the log.

use recraft_i18n::t;
use recraft_trace::event::{Cluster, FileLine, Node, Role};
use recraft_trace::state::NodeState;

use super::Log;

/// Whether something is true of a node.
type Fact = fn(&NodeState) -> bool;

/// What a condition says about a node.
const NODE_FACTS: [(&str, Fact); 6] = [
    (" leads", |node| node.role == Some(Role::Leader)),
    (" follows", |node| node.role == Some(Role::Follower)),
    (" is a candidate", |node| node.role == Some(Role::Candidate)),
    (" is a pre-candidate", |node| node.role == Some(Role::PreCandidate)),
    (" is down", |node| node.up == Some(false)),
    (" is up", |node| node.up == Some(true)),
];

/// The first event from `from` on after which a condition is true. A line can also be before `from`.
///
/// # Errors
/// If the condition is unknown, or is not true until the end of the log.
pub fn find(log: &Log, from: usize, condition: &str) -> Result<usize, String> {
    // The limit of a run has no meaning in a log, which has an end.
    let condition = condition.split_once(" within ").map_or(condition, |(condition, _)| condition).trim();
    let event = if let Some(number) = condition.strip_prefix("line ") {
        let number = number.trim().parse().map_err(|_| unknown(log))?;
        log.trace.event_at_line(FileLine { number, file: log.line_of(from).file })
    } else if condition == "violation" {
        log.verdict().map(|broken| broken.at().max(from))
    } else if let Some(cluster) = condition.strip_suffix(" has a leader") {
        let cluster = cluster_named(log, cluster).ok_or_else(|| unknown(log))?;
        let leads = |node: &NodeState| {
            node.role == Some(Role::Leader) && (cluster.is_none() || node.cluster == cluster)
        };
        log.trace.first(from, &|nodes| nodes.iter().any(leads))
    } else {
        let (node, is_so) = node_fact(log, condition).ok_or_else(|| unknown(log))?;
        log.trace.first(from, &|nodes| nodes.get(node.place()).is_some_and(is_so))
    };
    event.ok_or_else(|| t!("“{condition}” is not true until the end of the log.", condition))
}

fn node_fact(log: &Log, condition: &str) -> Option<(Node, Fact)> {
    let (name, is_so) =
        NODE_FACTS.iter().find_map(|(words, is_so)| Some((condition.strip_suffix(words)?, *is_so)))?;
    Some((log.nodes().find(|&node| log.trace.name(node) == name.trim_matches('"'))?, is_so))
}

/// The cluster with this name. A log with a single cluster may not name it, so `c1` also stands for all nodes.
fn cluster_named(log: &Log, name: &str) -> Option<Option<Cluster>> {
    let place = log.trace.clusters().iter().position(|cluster| **cluster == *name);
    match place {
        Some(place) => Some(Some(Cluster(place as u32))),
        None if name == "c1" && log.trace.clusters().len() < 2 => Some(None),
        None => None,
    }
}

fn unknown(log: &Log) -> String {
    let node = log.nodes().next().map_or("n1", |node| log.trace.name(node));
    t!(
        "This condition is not known for a log. Write “{node} leads”, “{node} follows”, “{node} is a candidate”, “{node} is down”, “c1 has a leader”, “violation” or “line 12”.",
        node
    )
}
