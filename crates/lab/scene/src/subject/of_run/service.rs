//! What each group of nodes means for its clients: whether it answers, and the values of its keys.

use recraft_protocol::keys::{Key, KeyRanges};
use recraft_protocol::node::Node;
use recraft_protocol::types::ClusterId;

use crate::facts::SceneFacts;
use crate::subject::{Group, KeyValue, Service};
use crate::thing::{Presence, Thing};
use crate::view::View;

/// At most this many keys of a group are named.
const KEYS_MAX: usize = 8;

pub(super) fn add_to<'a>(groups: &mut [Group<'a>], facts: &'a SceneFacts<'a>, view: &View) {
    for group in groups {
        let cluster = group.nodes.shell;
        let is_served = group.proposed.is_none() && is_served(facts, cluster, view);
        let mut service = Service { cluster, is_served, values: Vec::new(), stored: 0 };
        if let Some(ranges) = &group.keys {
            add_values(&mut service, facts, owner_of_data(facts, group), ranges);
        }
        group.service = Some(service);
    }
}

/// Whether a cluster answers the requests for its keys.
fn is_served(facts: &SceneFacts, cluster: ClusterId, view: &View) -> bool {
    let Some(cluster) = facts.cluster(cluster) else { return false };
    // In a question, the reader must find out whether it has a leader with a quorum.
    let can_commit = view.asks || cluster.leader.is_some_and(|leader| facts.can_commit(leader));
    can_commit && !cluster.configuration.is_leaving()
}

/// A cluster that no node has entered has the data of the one in which its nodes still are.
fn owner_of_data(facts: &SceneFacts, group: &Group) -> ClusterId {
    let own = group.nodes.shell;
    if facts.cluster(own).is_some() {
        return own;
    }
    group.nodes.nodes().find_map(|node| facts.node(node)?.cluster).unwrap_or(own)
}

/// Adds the keys in these ranges, as the best informed node of a cluster has them.
fn add_values<'a>(service: &mut Service<'a>, facts: &SceneFacts<'a>, cluster: ClusterId, ranges: &KeyRanges) {
    if facts.asked.is_empty() {
        return;
    }
    let members = facts.nodes.iter().filter(|node| node.cluster == Some(cluster));
    let running: Vec<&'a Node> = members.filter_map(|node| node.node).collect();
    let best = running.iter().copied().max_by_key(|node| (node.is_leader(), node.at(), node.applied()));
    let Some(best) = best else { return };
    let data = &best.machine().data;

    let mut keys: Vec<&Key> = facts.asked.iter().copied().filter(|key| ranges.contains(key)).collect();
    // The keys of the load would only hide those that the reader follows.
    if !facts.is_under_load() {
        let stored = || data.keys().filter(|key| ranges.contains(key));
        service.stored = stored().count();
        keys.extend(stored().filter(|key| !facts.asked.contains(key)).take(KEYS_MAX));
    }
    keys.truncate(KEYS_MAX);

    let agreed = |key: &Key| {
        let value = data.get(key)?;
        // If two leaders have different values, no one knows which is right.
        let leaders = running.iter().filter(|node| node.is_leader());
        if leaders.filter_map(|leader| leader.machine().data.get(key)).any(|other| other != value) {
            return None;
        }
        Some(Thing::of_value(facts.requests, key, value, Presence::Kept))
    };
    let key_value = |key| KeyValue { key, has_value: data.contains_key(key), value: agreed(key) };
    service.values = keys.into_iter().map(key_value).collect();
}
