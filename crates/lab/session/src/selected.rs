//! The selected item, and what belongs to it.

use recraft_checks::lineage::Lineage;
use recraft_history::{History, MessageFate};
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, LogId, NodeId, NodeSet};
use recraft_sim::flight::FlightId;
use recraft_sim::world::World;

use super::{Editor, Selection};

#[derive(Default)]
pub(crate) struct Selected {
    pub item: Option<Selection>,
    /// The open editor of the selected cluster.
    pub editor: Option<Editor>,
    /// The nodes that are chosen in the editor of a forced recovery.
    pub survivors: NodeSet,
    /// The fate of the selected message. It takes too long to find it for each refresh of the panels.
    pub fate: Option<MessageFate>,
    /// Whether the selected cluster had not ended yet when it was selected.
    was_alive: bool,
}

impl Selected {
    pub(crate) fn new(item: Option<Selection>, world: &World) -> Self {
        Self { item, was_alive: is_alive(item, world), ..Self::default() }
    }

    /// The world has jumped to another moment. Clears the selection if the item does not exist there.
    pub(crate) fn leap(&mut self, world: &World) {
        if self.item.is_some_and(|item| !exists(item, world)) {
            *self = Self::default();
        }
        self.was_alive = is_alive(self.item, world);
    }

    /// Time has passed in the world.
    pub(crate) fn pass_time(&mut self, world: &World) {
        // The cluster is no longer on the stage. Select its successor, if there is exactly one.
        if let Some(Selection::Cluster(cluster)) = self.item
            && self.was_alive
            && world.lineage().has_ended(cluster)
        {
            self.item = heir(world.lineage(), cluster).map(Selection::Cluster);
            self.editor = None;
        }
    }

    /// Finds the fate of the selected message, unless the known one still holds.
    pub(crate) fn refresh(&mut self, history: &History) {
        if let Some(Selection::Flight(id)) = self.item
            && !self.fate.as_ref().is_some_and(|fate| fate.holds_for(history))
        {
            self.fate = history.fate(id);
        }
    }
}

fn is_alive(item: Option<Selection>, world: &World) -> bool {
    matches!(item, Some(Selection::Cluster(cluster)) if !world.lineage().has_ended(cluster))
}

fn exists(item: Selection, world: &World) -> bool {
    match item {
        Selection::Node(node) => world.server(node).is_some(),
        Selection::Cluster(cluster) | Selection::Entry(cluster, _) => world.lineage().get(cluster).is_some(),
        Selection::Flight(flight) => flight.0 <= world.messages_sent(),
        Selection::Client(client) => world.client(client).is_some(),
        Selection::Link(one, other) => world.server(one).is_some() && world.server(other).is_some(),
        Selection::Event(seq) => seq <= world.last_seq(),
    }
}

/// The successor of an ended cluster, if there is exactly one.
fn heir(lineage: &Lineage, ended: ClusterId) -> Option<ClusterId> {
    let mut children = lineage.children(ended);
    let heir = children.next()?.cluster;
    children.next().is_none().then_some(heir)
}

/// A selection as links and the browser's storage have it.
pub fn selection_numbers(selection: Option<Selection>) -> Vec<u32> {
    let long = |kind, number: u64| vec![kind, number as u32, (number >> 32) as u32];
    match selection {
        None => Vec::new(),
        Some(Selection::Node(node)) => vec![1, node.0],
        Some(Selection::Cluster(cluster)) => vec![2, cluster.0],
        Some(Selection::Client(client)) => vec![3, client.0],
        Some(Selection::Flight(flight)) => long(4, flight.0),
        Some(Selection::Link(one, other)) => vec![7, one.0, other.0],
        Some(Selection::Event(seq)) => long(5, seq),
        Some(Selection::Entry(cluster, id)) => {
            [long(6, id.index), vec![cluster.0, id.at.epoch, id.at.term]].concat()
        }
    }
}

/// Reads these numbers. Unknown ones select nothing.
pub fn selection_of(numbers: &[u32]) -> Option<Selection> {
    let long = |low: u32, high: u32| u64::from(low) | u64::from(high) << 32;
    match *numbers {
        [1, node] => Some(Selection::Node(NodeId(node))),
        [2, cluster] => Some(Selection::Cluster(ClusterId(cluster))),
        [3, client] => Some(Selection::Client(ClientId(client))),
        [4, low, high] => Some(Selection::Flight(FlightId(long(low, high)))),
        [5, low, high] => Some(Selection::Event(long(low, high))),
        [6, low, high, cluster, epoch, term] => {
            let id = LogId { at: EpochTerm::new(epoch, term), index: long(low, high) };
            Some(Selection::Entry(ClusterId(cluster), id))
        }
        [7, one, other] => Some(Selection::Link(NodeId(one), NodeId(other))),
        _ => None,
    }
}
