//! What each group of nodes means for its clients: what it does, whether it answers, and the values of its keys.

use recraft_protocol::keys::{Key, KeyRanges};
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_telling::doing::Doing;

use crate::facts::Facts;
use crate::subject::{Group, KeyValue, Service};
use crate::thing::{Presence, Thing};
use crate::view::View;

/// At most this many keys of a group are named.
const KEYS_MAX: usize = 8;

pub(super) fn add_to<'a>(groups: &mut [Group<'a>], facts: &'a Facts<'a>, view: &View) {
    let members: Vec<(ClusterId, NodeSet)> =
        groups.iter().map(|group| (speaks_for(facts, group), group.nodes.nodes().collect())).collect();
    let doings = if view.asks { vec![Doing::Hidden; groups.len()] } else { Doing::of_all(facts, &members) };
    for (group, doing) in groups.iter_mut().zip(doings) {
        let mut service = Service {
            cluster: speaks_for(facts, group),
            is_served: is_served(facts, group, &doing, view),
            doing,
            values: Vec::new(),
            stored: 0,
        };
        if let Some(ranges) = &group.keys {
            add_values(&mut service, facts, owner_of_data(facts, group), ranges);
        }
        group.service = Some(service);
    }
}

/// The cluster that a title is about. A leader serves its clients as soon as it is in its new cluster, even if the
/// others are still in the old one.
fn speaks_for(facts: &Facts, group: &Group) -> ClusterId {
    let own = group.nodes.cluster;
    let has_leader = facts.cluster(own).is_some_and(|cluster| cluster.leader.is_some());
    if has_leader { own } else { group.resident }
}

/// Whether a group answers the requests for its own keys.
fn is_served(facts: &Facts, group: &Group, doing: &Doing, view: &View) -> bool {
    let can_commit = |cluster| {
        let leader = facts.cluster(cluster).and_then(|cluster| cluster.leader);
        // In a question, the reader must find out whether the leader has a quorum.
        leader.is_some_and(|leader| view.asks || facts.can_commit(leader))
    };
    if group.proposed.is_some() {
        return false;
    }
    if group.is_future {
        let old = facts.cluster(group.nodes.shell);
        return old.is_some_and(|old| can_commit(old.id) && !old.configuration.is_leaving());
    }
    match doing {
        Doing::Hidden | Doing::Answers | Doing::VotesYes | Doing::AsksToMerge => true,
        Doing::WaitsFor { serves, .. } => *serves,
        Doing::VotesNo => can_commit(group.nodes.cluster),
        Doing::Joint | Doing::Lags(_) | Doing::Stores { .. } | Doing::Elects | Doing::ClientsWait => false,
    }
}

/// A future cluster has the data of the old one.
fn owner_of_data(facts: &Facts, group: &Group) -> ClusterId {
    if facts.cluster(group.nodes.cluster).is_some() { group.nodes.cluster } else { group.nodes.shell }
}

/// Adds the keys in these ranges, as the best informed node of a cluster has them.
fn add_values<'a>(service: &mut Service<'a>, facts: &Facts<'a>, cluster: ClusterId, ranges: &KeyRanges) {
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
