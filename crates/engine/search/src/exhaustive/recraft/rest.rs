//! Finds nodes that can never continue, in a state in which nothing can happen any more.
//!
//! A node may still be in a cluster whose epoch has ended, or it may lack a part of a merge. It then needs
//! data that other nodes keep for it. If another node keeps this data, or can still get it, there is no
//! problem. The node only has to ask again, even if the limits of the search do not allow this.

use recraft_checks::Property;
use recraft_protocol::node::Node;
use recraft_protocol::types::ClusterId;

use crate::exhaustive::model::Breach;

use super::host::Host;

/// Finds a node that needs data that all nodes have deleted.
pub(super) fn left_behind(hosts: &[&Host]) -> Option<Breach> {
    let nodes = || hosts.iter().map(|host| &host.node);
    let breach = |node: &Node, cluster: ClusterId, what: &str| Breach {
        property: Property::NothingLost,
        detail: format!("{} needs {what} {cluster}, which nobody keeps any more", node.id()),
    };
    nodes().find_map(|node| {
        let lacks = |cluster: ClusterId| {
            !nodes().any(|other| keeps(other, cluster) || other.cluster() == Some(cluster))
        };
        if let Some(exchange) = node.exchange() {
            // A member that has all data can become leader, and then sends it.
            if nodes().any(|other| other.cluster() == node.cluster() && other.exchange().is_none()) {
                return None;
            }
            let mut parts = exchange.decision.participants.iter().map(|part| part.cluster);
            return parts.find(|&part| lacks(part)).map(|part| breach(node, part, "the state of"));
        }
        let cluster = node.cluster()?;
        let alone =
            nodes().all(|other| !keeps(other, cluster)) && nodes().any(|other| has_ended_for(other, node));
        alone.then(|| breach(node, cluster, "the end of"))
    })
}

/// Whether `other` has left the cluster of `node` at an entry that `node` does not have.
fn has_ended_for(other: &Node, node: &Node) -> bool {
    let passed = node.cluster().and_then(|cluster| other.durable().passed.get(&cluster));
    passed
        .map(|passed| &passed.snapshot)
        .is_some_and(|sealed| sealed.config.includes(node.id()) && !node.log().holds(sealed.last))
}

/// Whether a node has the final data of `cluster` and can send it to others.
fn keeps(node: &Node, cluster: ClusterId) -> bool {
    let durable = node.durable();
    durable.passed.get(&cluster).is_some_and(|passed| !passed.released)
        || durable.parts.contains_key(&cluster)
}
