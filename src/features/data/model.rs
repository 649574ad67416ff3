//! The data of each cluster: which keys it owns, their values, and how much of the log each node has applied.

use recraft_explain::words::log::VALUE_SHOWN;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::node::Node;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClusterId, Index, NodeId};
use recraft_session::Session;
use recraft_sim::order::Order;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

/// How many keys of a cluster are shown at most.
const KEYS_MAX: usize = 60;

/// The keys of all clusters on one axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Data {
    /// The clusters that have not ended, sorted by their keys.
    pub clusters: Vec<Holding>,
    /// The keys at which a range starts.
    pub borders: SmallSet<String>,
    /// All shown keys and the ends of all ranges, in order. The distance between two keys has no meaning, so
    /// they have equal distances.
    axis: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Holding {
    pub id: ClusterId,
    pub hue: u16,
    pub ranges: KeyRanges,
    /// The data of the node that [`furthest`] finds. `None` if all nodes are down.
    pub copy: Option<(NodeId, Stored)>,
    /// How much of the log each node has applied.
    pub nodes: Vec<Applied>,
}

/// The first keys and values of a node's data.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stored {
    /// Sorted by key.
    pub pairs: Vec<(String, String)>,
    /// How many keys are not shown.
    pub more: usize,
}

/// How much of the log a node has applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    pub node: NodeId,
    /// The last applied index. `None` while the node is down.
    pub applied: Option<Index>,
    pub last: Index,
}

impl Data {
    pub fn of(session: &Session) -> Self {
        let views = session.world().clusters();
        let mut clusters: Vec<Holding> =
            views.iter().filter(|view| !view.ended).map(|view| holding(view, session)).collect();
        clusters.order_by(|a, b| a.ranges.cmp(&b.ranges).then(a.id.cmp(&b.id)));
        let ranges = || clusters.iter().flat_map(|holding| holding.ranges.ranges());
        let starts = ranges().map(|range| &range.start).filter(|start| !start.is_empty());
        let borders: SmallSet<String> = starts.cloned().collect();
        let ends = ranges().filter_map(|range| range.end.as_ref());
        let keys = clusters.iter().flat_map(Holding::pairs).map(|(key, _)| key);
        let axis: SmallSet<String> = borders.iter().chain(ends).chain(keys).cloned().collect();
        Self { axis: axis.into_vec(), borders, clusters }
    }

    /// The position of a key on the axis, from 0 to 1.
    pub fn at(&self, key: &str) -> f64 {
        if key.is_empty() {
            return 0.0;
        }
        let rank = self.axis.partition_point(|other| other.as_str() < key);
        (rank as f64 + 1.0) / (self.axis.len() as f64 + 1.0)
    }
}

impl Holding {
    /// The shown keys and values.
    pub fn pairs(&self) -> &[(String, String)] {
        self.copy.as_ref().map_or(&[], |(_, stored)| &stored.pairs)
    }
}

impl Stored {
    /// The data of a node, with this many keys at most.
    pub fn of(node: &Node, most: usize) -> Self {
        let data = &node.machine().data;
        let first = data.iter().take(most);
        Self {
            pairs: first.map(|(key, value)| (key.to_string(), value.abridged(VALUE_SHOWN))).collect(),
            more: data.len().saturating_sub(most),
        }
    }
}

/// The node whose data is shown: the leader, or else the running node that has applied most.
pub fn furthest<'a>(view: &ClusterView, world: &'a World) -> Option<&'a Node> {
    let up = |id: NodeId| world.server(id).and_then(Server::node);
    let most = || view.nodes.iter().filter_map(up).max_by_key(|node| node.applied());
    view.leader.and_then(up).or_else(most)
}

fn holding(view: &ClusterView, session: &Session) -> Holding {
    let world = session.world();
    let applied = |server: &Server| Applied {
        node: server.id(),
        applied: server.node().map(Node::applied),
        last: server.node_or_disk().log().last().index,
    };
    Holding {
        id: view.cluster,
        hue: session.hue_of(view.cluster),
        ranges: view.ranges().clone(),
        copy: furthest(view, world).map(|node| (node.id(), Stored::of(node, KEYS_MAX))),
        nodes: view.nodes.iter().filter_map(|id| world.server(id)).map(applied).collect(),
    }
}
