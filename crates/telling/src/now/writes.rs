//! What becomes of the writes of the user's clients.

use recraft_protocol::log::Payload;
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::rules::Rule;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_sim::world::World;
use recraft_words::t;

use crate::facts::{ClusterFacts, Facts, NodeFacts};
use crate::waiting::holders;

use super::{Now, changes_any, follows_the_papers};

/// The rules that decide whether a leader commits an entry.
const COMMIT_RULES: [Rule; 2] = [Rule::Reached, Rule::Commits];

/// A request: its client, and the client's number for it.
type Sent = (ClientId, u64);

/// The requests of the user's clients that this cluster has not answered yet.
fn requests<'a>(world: &'a World, cluster: &'a ClusterFacts) -> impl Iterator<Item = (&'a Operation, Sent)> {
    let clients = world.clients().filter(|client| !client.under_load);
    let open = clients.filter_map(|client| Some((client.client, client.outstanding.as_ref()?)));
    let own = open.filter(|(_, open)| cluster.configuration.ranges.contains(open.operation.key()));
    own.map(|(client, open)| (&open.operation, (client, open.seq)))
}

/// The latest write of the user that this leader has in its log and has not committed.
pub(super) fn in_log(world: &World, facts: &Facts, cluster: &ClusterFacts, leader: NodeId) -> Option<String> {
    let log = facts.node(leader)?.node?.log();
    let commit = facts.node(leader)?.node?.commit();
    let is_open = |sent: Sent| requests(world, cluster).any(|(_, open)| open == sent);
    log.slice(commit + 1, log.last().index).rev().find_map(|entry| match &entry.payload {
        Payload::Command(command) if is_open((command.client, command.seq)) => written(&entry.payload),
        _ => None,
    })
}

/// What becomes of the user's write while nothing can be committed.
pub(super) fn waiting(world: &World, facts: &Facts, cluster: &ClusterFacts) -> Option<String> {
    if let Some(leader) = cluster.leader {
        let written = in_log(world, facts, cluster, leader)?;
        return Some(t!("{written} waits in the log of {leader}.", written, leader = facts.names.of(leader)));
    }
    let written = requests(world, cluster).find_map(|(operation, _)| change_of(operation))?;
    Some(t!("{written} waits for a leader.", written))
}

/// A client has asked a node that is down, or it repeats its request, because no response has helped.
pub(super) fn retry(world: &World) -> Option<Now> {
    let is_down = |node| world.server(node).is_some_and(|server| !server.is_up());
    let (client, node) = world.clients().filter(|client| !client.under_load).find_map(|client| {
        let request = client.outstanding.as_ref().filter(|it| it.attempt > 1 || is_down(it.node))?;
        Some((client.client, request.node))
    })?;
    if is_down(node) {
        return Some(Now::new(
            t!("Client {client} gets no response from {node}", client, node = world.names().of(node)),
            t!("{node} is down. Soon, the client will ask another node.", node = world.names().of(node)),
        ));
    }
    let why = if follows_the_papers(world) {
        t!("This is normal. A client repeats its request until it gets a response from the leader.")
    } else {
        t!("A client repeats its request until it gets a response from the leader.")
    };
    Some(Now::new(
        t!("Client {client} sends its request again, to {node}", client, node = world.names().of(node)),
        why,
    ))
}

/// The leader knows that a quorum has an entry of its term, but a changed rule does not let it commit this entry.
pub(super) fn held_back(world: &World, leader: &Node) -> Option<Now> {
    // Under load, a rule that is only slower would change the headline all the time.
    if !changes_any(world, &COMMIT_RULES) || world.load().clients > 0 {
        return None;
    }
    let quorum = leader.commit_quorum();
    let open = leader.log().slice(leader.commit() + 1, leader.log().last().index);
    let mut own = open.filter(|entry| entry.id.at == leader.at());
    let index = own.next()?.id.index;
    let have = holders(leader, index).intersection(&quorum.voters());
    if !quorum.is_met_by(&have) {
        return None;
    }
    Some(Now::new(
        t!("{leader} has not committed entry {index}", leader = world.names().of(leader.id()), index),
        t!(
            "It knows that {have} of {of} nodes have the entry. Without a changed rule, that would have been enough.",
            have = have.len(),
            of = quorum.voters().len()
        ),
    ))
}

/// The leader replicates a client's write to a majority.
pub(super) fn replicates(world: &World, leader: &Node, members: &[&NodeFacts]) -> Option<Now> {
    if world.load().clients > 0 {
        return None;
    }
    let open = leader.log().slice(leader.commit() + 1, leader.log().last().index);
    let (id, written) = open.rev().find_map(|entry| Some((entry.id, written(&entry.payload)?)))?;
    let holds = |node: &&&NodeFacts| node.node.is_some_and(|node| node.log().holds(id));
    let holders: NodeSet = members.iter().filter(holds).map(|node| node.id).collect();
    let quorum = leader.commit_quorum();
    let have = holders.len();
    let of = quorum.voters().len();
    let need: usize = quorum.0.iter().map(|count| count.need).sum();
    let why = if changes_any(world, &COMMIT_RULES) {
        t!("{have} of {of} nodes have it. A changed rule decides when it is committed.", have, of)
    } else if quorum.is_met_by(&holders) {
        t!(
            "{have} of {of} nodes have it. {leader} commits it when it knows that {need} have it.",
            have,
            of,
            leader = world.names().of(leader.id()),
            need
        )
    } else {
        t!("{have} of {of} nodes have it. It is committed when {need} have it.", have, of, need)
    };
    Some(Now::new(
        t!("{leader} sends {written} to the others", leader = world.names().of(leader.id()), written),
        why,
    ))
}

/// The change that a client's entry makes, such as "apple = 1".
pub(super) fn written(payload: &Payload) -> Option<String> {
    let Payload::Command(command) = payload else { return None };
    change_of(&command.operation)
}

fn change_of(operation: &Operation) -> Option<String> {
    match operation {
        Operation::Get { .. } => None,
        Operation::Put { key, value } | Operation::CompareAndSet { key, value, .. } => {
            Some(format!("{key} = {value}"))
        }
        operation @ (Operation::Append { .. } | Operation::Delete { .. }) => Some(format!("“{operation}”")),
    }
}
