//! Checks the conditions of a scenario. If a condition is not met, the check says what is true instead.

mod chance;
mod cluster;
mod node;
mod past;
mod reasons;
mod request;

use recraft_explain::words::rules::wrong_rule;
use recraft_explain::words::{refusals, violations};
use recraft_history::settled::why_unsettled;
use recraft_i18n::punctuation::{signs, without_full_stop};
use recraft_i18n::t;
use recraft_protocol::config::Outcome;
use recraft_protocol::node::Node;
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClusterId, NodeId, TxId};
use recraft_protocol::value::Value;
use recraft_sim::flight::{Endpoint, Fate, Flight};
use recraft_sim::order::Order;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

use crate::grammar::names::kind_of;
use crate::model::{Amount, Condition, End, IT, Names, NodeFact, Pool, Who};
use crate::write;

pub(crate) use chance::account;
use chance::prospects;
use cluster::check_cluster;
use node::check_node;
pub(crate) use node::describe_role;
pub(crate) use reasons::reasons;
pub(crate) use request::{Refused, is_request, last_refusal};
use request::{check_client, check_refused, last_response};

/// `Ok` if the condition is met. Otherwise a sentence that says what is true instead.
type Met = Result<(), String>;

/// The names that a condition can use.
#[derive(Clone, Copy)]
struct Scope<'a> {
    names: &'a Names,
    /// The node that a condition about several nodes looks at now.
    it: Option<NodeId>,
    /// The follower that a goal looks at now.
    follower: Option<NodeId>,
    /// The state that the reader sees beside an explanation. It can be later than the state that is explained.
    shown: Option<&'a World>,
}

impl<'a> Scope<'a> {
    const fn of(names: &'a Names) -> Self {
        Self { names, it: None, follower: None, shown: None }
    }
}

/// Whether a condition is met. `names` are the names that the scenario has given to nodes.
#[must_use]
pub fn holds(world: &World, names: &Names, condition: &Condition) -> bool {
    check(world, names, condition).is_ok()
}

pub(crate) fn check(world: &World, names: &Names, condition: &Condition) -> Met {
    is_met(world, Scope::of(names), condition)
}

/// The node that the scenario names.
pub(crate) fn node(world: &World, names: &Names, who: &Who) -> Result<NodeId, String> {
    the_node(world, Scope::of(names), who)
}

/// The nodes that the scenario names, each of them once.
pub(crate) fn nodes(world: &World, names: &Names, group: &[Who]) -> Result<Vec<NodeId>, String> {
    the_nodes(world, Scope::of(names), group)
}

/// Checks a condition about this node, which it calls [`IT`].
pub(crate) fn check_of(world: &World, names: &Names, it: NodeId, condition: &Condition) -> Met {
    is_met(world, Scope { it: Some(it), ..Scope::of(names) }, condition)
}

/// The nodes in a pool.
pub(crate) fn nodes_of(world: &World, names: &Names, pool: &Pool) -> Result<Vec<NodeId>, String> {
    pool_of(world, Scope::of(names), pool)
}

fn pool_of(world: &World, names: Scope<'_>, pool: &Pool) -> Result<Vec<NodeId>, String> {
    match pool {
        Pool::NodesOf(cluster) => Ok(view(world, *cluster)?.nodes.iter().collect()),
        Pool::These(group) => the_nodes(world, names, group),
    }
}

fn is_met(world: &World, names: Scope<'_>, condition: &Condition) -> Met {
    let node_names = world.names();
    match condition {
        Condition::Not(condition) => match is_met(world, names, condition) {
            Ok(()) if let Condition::Node { node, fact: NodeFact::CanCommit } = &**condition => {
                Err(t!("{node} can commit entries", node = node_names.of(the_node(world, names, node)?)))
            }
            Ok(()) => Err(t!("the condition after `not` is true").into()),
            Err(_) => Ok(()),
        },
        Condition::All(all) => all.iter().try_for_each(|condition| is_met(world, names, condition)),
        Condition::Any(any) => {
            let mut reasons = Vec::new();
            for condition in any {
                match is_met(world, names, condition) {
                    Ok(()) => return Ok(()),
                    Err(reason) if reasons.contains(&reason) => {}
                    Err(reason) => reasons.push(reason),
                }
            }
            Err(reasons.join(signs().semicolon))
        }
        Condition::Node { node: who, fact } => {
            let id = the_node(world, names, who)?;
            let server = world.server(id).ok_or_else(|| t!("there is no {id}", id = node_names.of(id)))?;
            check_node(world, names, server, fact)
        }
        Condition::Among { every, nodes, of_it } => {
            let nodes = pool_of(world, names, nodes)?;
            let mut reasons = Vec::new();
            for node in nodes {
                match is_met(world, Scope { it: Some(node), ..names }, of_it) {
                    Ok(()) if !every => return Ok(()),
                    Err(reason) if *every => return Err(reason),
                    Ok(()) => {}
                    Err(reason) => reasons.push(reason),
                }
            }
            if *every { Ok(()) } else { Err(reasons.join(signs().semicolon)) }
        }
        Condition::Cluster { cluster, fact } => check_cluster(world, names, *cluster, fact),
        Condition::Clusters(expected) => {
            let mut expected = expected.clone();
            expected.order_by(Ord::cmp);
            let live: Vec<ClusterId> = world.lineage().live().map(|record| record.cluster).collect();
            equal(&live, &expected, |live| t!("the clusters are {clusters}", clusters = write::list(live)))
        }
        Condition::Key { key, value, cluster } => {
            check_key(speaker(world, *cluster)?, &cluster.to_string(), key, value.as_deref())
        }
        Condition::Client { client, fact } => check_client(world, *client, fact),
        Condition::Sends { from, kind, to } => check_sends(world, names, from, kind, to.as_ref()),
        Condition::Merge { txid, committed, cluster } => check_outcome(world, *cluster, *txid, *committed),
        Condition::NoViolation => match world.checks().violations().next() {
            Some(violation) => Err(violations::with_name(violation, node_names)),
            None => Ok(()),
        },
        Condition::Violation(property) => match world.checks().status(*property).violations {
            [] => Err(t!("{property} has held so far", property = property.to_string())),
            _ => Ok(()),
        },
        Condition::Refused(name) => check_refused(world, name.as_deref()),
        Condition::Accepted => last_response(world)?
            .map_err(|Refused { name, reason, .. }| t!("it was refused ({name}): {reason}", name, reason)),
        Condition::Entry { entry, is_lost } => {
            let prospects = prospects(world, names, entry)?;
            let possible = if *is_lost { &prospects.lose } else { &prospects.keep };
            if possible.is_empty() { Err(prospects.account(node_names)) } else { Ok(()) }
        }
        // The player looks at the other choices.
        Condition::Otherwise => Err(t!("another choice is right").into()),
        Condition::NewClustersServe if world.new_clusters_serve() => Ok(()),
        Condition::NewClustersServe => {
            Err(t!("not every new cluster has a leader that has committed an entry").into())
        }
        Condition::Settled => why_unsettled(world).map_or(Ok(()), Err),
        Condition::Rule(rule) => match world.changed_rules().and_then(|rules| rules.likeness(*rule)) {
            // Like all reasons here, it has no full stop at the end.
            Some(likeness) => {
                wrong_rule(*rule, likeness).map_or(Ok(()), |why| Err(without_full_stop(&why).to_owned()))
            }
            None if let Some(none) = world.failed_rule() => Err(t!(
                "the rule `{rule}` had no answer: {why}",
                rule = none.rule.name(),
                why = without_full_stop(&none.what)
            )),
            None => Err(t!("the run has no own text of the rule `{rule}`", rule = rule.name())),
        },
    }
}

fn check_outcome(world: &World, cluster: ClusterId, txid: TxId, committed: bool) -> Met {
    match speaker(world, cluster)?.machine().outcomes.get(&txid) {
        None => Err(t!("{cluster} does not know how {txid} ended", cluster, txid)),
        Some(Outcome::Committed(_)) if committed => Ok(()),
        Some(Outcome::Aborted(_)) if !committed => Ok(()),
        Some(Outcome::Committed(_)) => Err(t!("{txid} was committed", txid)),
        Some(Outcome::Aborted(reason)) => Err(t!(
            "{txid} was aborted: {reason}",
            txid,
            reason = refusals::abort_reason(reason, world.names())
        )),
    }
}

/// Checks the data of a node. `place` is the node or its cluster, as the scenario names it.
fn check_key(node: &Node, place: &str, key: &str, value: Option<&str>) -> Met {
    let found = node.machine().data.get(key).map(Value::text);
    equal(&found, &value.map(Text::from), |found| match found {
        Some(found) => t!("in {cluster}, {key} = {found}", cluster = place, key, found),
        None => t!("in {cluster}, {key} is absent", cluster = place, key),
    })
}

/// Checks a goal of a task, or what must never happen. Two conditions mean more here than in the steps of a scenario,
/// because the reader can do anything:
///
/// - `key x is absent in c1` is about what a client reads. A new leader does not know yet which entries are committed.
/// - `a follower of c1` is any follower. In a step, it is a certain one.
pub(crate) fn check_goal(world: &World, names: &Names, condition: &Condition) -> Met {
    for part in condition.parts() {
        if let Condition::Key { cluster, .. } = part {
            let leader = world.server(leader(world, *cluster)?).and_then(Server::node);
            if !leader.is_some_and(Node::has_committed_in_term) {
                return Err(t!("the leader of {cluster} cannot answer clients yet", cluster));
            }
        }
    }
    let clusters = condition.nodes().into_iter().filter_map(|who| match who {
        Who::FollowerOf(cluster) => Some(*cluster),
        _ => None,
    });
    let Some(cluster) = clusters.min() else { return check(world, names, condition) };
    let view = view(world, cluster)?;
    let is_met = |node| is_met(world, Scope { follower: Some(node), ..Scope::of(names) }, condition).is_ok();
    if view.nodes.iter().filter(|node| Some(*node) != view.leader).any(is_met) {
        return Ok(());
    }
    Err(t!("this is not true for any follower of {cluster}", cluster))
}

/// Whether such a message is in flight. So after `until n3 sends append`, there is a message that the next
/// line can hold or drop.
fn check_sends(world: &World, names: Scope<'_>, from: &End, kind: &str, to: Option<&End>) -> Met {
    let end = |end: &End| end.endpoint(|who| the_node(world, names, who));
    let (from, to) = (end(from)?, to.map(end).transpose()?);
    let is_meant = |flight: &Flight| {
        is_in_flight(world, flight)
            && flight.from == from
            && to.is_none_or(|to| flight.to == to)
            && kind_of(&flight.cargo) == kind
    };
    if world.flights().any(is_meant) {
        return Ok(());
    }
    let name = |end: Endpoint| match end {
        Endpoint::Node(node) => world.names().of(node),
        Endpoint::Client(client) => client.to_string(),
        Endpoint::Manager => t!("the manager").to_owned(),
    };
    Err(match to {
        Some(to) => {
            t!("no {kind} from {from} to {to} is in flight", kind, from = name(from), to = name(to))
        }
        None => t!("no {kind} from {from} is in flight", kind, from = name(from)),
    })
}

/// Whether a message has neither arrived nor been lost. The world also lists messages that were lost a short
/// time ago.
pub(crate) fn is_in_flight(world: &World, flight: &Flight) -> bool {
    !matches!(flight.fate, Fate::Lost { at_us, .. } if at_us <= world.now_us())
}

fn includes<T: PartialOrd>(found: &T, expected: &Amount<T>, say: impl Fn(&T) -> String) -> Met {
    if expected.includes(found) { Ok(()) } else { Err(say(found)) }
}

fn equal<T: PartialEq + ?Sized>(found: &T, expected: &T, say: impl Fn(&T) -> String) -> Met {
    if found == expected { Ok(()) } else { Err(say(found)) }
}

fn the_nodes(world: &World, names: Scope<'_>, group: &[Who]) -> Result<Vec<NodeId>, String> {
    let mut nodes = Vec::new();
    for who in group {
        match who {
            Who::Named(name) if names.names.contains_key(name) => nodes.extend(names.names[name].iter()),
            who => nodes.push(the_node(world, names, who)?),
        }
    }
    Ok(nodes)
}

fn the_node(world: &World, names: Scope<'_>, who: &Who) -> Result<NodeId, String> {
    match who {
        Who::Node(node) => Ok(*node),
        Who::Named(name) => {
            if name == IT
                && let Some(it) = names.it
            {
                return Ok(it);
            }
            let nodes = names.names.get(name).ok_or_else(|| t!("no node is called {name} yet", name))?;
            match nodes.first() {
                Some(node) if nodes.len() == 1 => Ok(node),
                _ => Err(t!("{name} is not one node, but {count}", name, count = nodes.len())),
            }
        }
        Who::LeaderOf(cluster) => leader(world, *cluster),
        Who::LatestOf(cluster) => {
            let last = |node: NodeId| world.server(node).map(|server| server.node_or_disk().log().last());
            let nodes = view(world, *cluster)?.nodes;
            let latest = nodes.iter().map(last).max().flatten();
            nodes
                .iter()
                .find(|&node| last(node) == latest)
                .ok_or_else(|| t!("{cluster} has no nodes left", cluster))
        }
        Who::Picked(_) => Err(t!("a condition cannot choose a node").into()),
        Who::FollowerOf(cluster) => {
            if let Some(node) = names.follower {
                return Ok(node);
            }
            let view = view(world, *cluster)?;
            let follows =
                |&node: &NodeId| Some(node) != view.leader && world.server(node).is_some_and(Server::is_up);
            let follower = view.nodes.iter().find(follows);
            follower.ok_or_else(|| t!("{cluster} has no follower that is running", cluster))
        }
    }
}

fn view(world: &World, cluster: ClusterId) -> Result<ClusterView, String> {
    world.cluster(cluster).ok_or_else(|| match world.lineage().get(cluster) {
        // Just after a split or merge, the members are still in the clusters that end.
        Some(record) if record.members.iter().any(|node| is_in_one_of(world, node, &record.parents)) => {
            t!("{cluster} has no nodes yet", cluster)
        }
        Some(_) => t!("{cluster} has no nodes left", cluster),
        None => t!("there is no {cluster}", cluster),
    })
}

fn is_in_one_of(world: &World, node: NodeId, clusters: &[ClusterId]) -> bool {
    let own = world.server(node).and_then(|server| server.node_or_disk().cluster());
    own.is_some_and(|own| clusters.contains(&own))
}

fn leader(world: &World, cluster: ClusterId) -> Result<NodeId, String> {
    view(world, cluster)?.leader.ok_or_else(|| t!("{cluster} has no leader", cluster))
}

/// A running node that can speak for the cluster.
fn speaker(world: &World, cluster: ClusterId) -> Result<&Node, String> {
    let view = view(world, cluster)?;
    world.running_speaker(&view).ok_or_else(|| t!("every node of {cluster} is down", cluster))
}
