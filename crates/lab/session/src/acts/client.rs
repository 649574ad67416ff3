//! What clients can do.

use recraft_i18n::t;
use recraft_protocol::keys::KeyRanges;
use recraft_sim::order::Order;
use recraft_sim::view::ClusterView;

use super::Act;
use crate::{Action, Session};

/// Writes an example key to a cluster. `is_one_of_many` says whether the run has other clusters.
pub fn write(session: &Session, view: Option<&ClusterView>, is_one_of_many: bool) -> Act {
    match view {
        Some(view) if is_one_of_many => {
            let key = key_in(view.ranges());
            let value = session.next_value(&key);
            let title = t!("Write {key} = {value} in {cluster}", key, value, cluster = view.cluster);
            let about = t!("Each cluster owns a share of the keys and commits its own entries.");
            Act::new(title, about, Action::Write { key, value, at: None }).named(t!("Write"))
        }
        Some(view) => write_among(session, view.ranges()),
        None => write_among(session, &KeyRanges::everything()),
    }
}

/// A write for each cluster, in the order of their keys.
pub fn writes(session: &Session) -> Vec<Act> {
    let mut clusters: Vec<ClusterView> =
        session.world().clusters().into_iter().filter(|view| !view.ended).collect();
    clusters.order_by_key(|view| key_in(view.ranges()));
    clusters.iter().map(|view| session.checked(write(session, Some(view), clusters.len() > 1))).collect()
}

/// Writes an example key that is among these keys.
pub fn write_among(session: &Session, keys: &KeyRanges) -> Act {
    let key = key_in(keys);
    let value = session.next_value(&key);
    let title = t!("Write {key} = {value}", key, value);
    let about =
        t!("Watch the entry travel. Its cell is outlined until the entry is committed, and then filled.");
    Act::new(title, about, Action::Write { key, value, at: None }).named(t!("Write"))
}

/// Example keys, one for each letter. A key must not look like the name of a node or a cluster.
const THINGS: [&str; 26] = [
    "apple", "banana", "cherry", "date", "elder", "fig", "grape", "hazel", "iris", "jasmine", "kiwi",
    "lemon", "mango", "nut", "orange", "plum", "quince", "raisin", "sage", "thyme", "ume", "vanilla",
    "walnut", "xylem", "yam", "zest",
];

/// An example key within the ranges.
pub fn key_in(ranges: &KeyRanges) -> String {
    let start = ranges.ranges().first().map_or("", |range| range.start.as_str());
    let thing = THINGS.into_iter().find(|&key| key >= start && ranges.contains(key));
    thing.unwrap_or(start).to_owned()
}
