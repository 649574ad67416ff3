//! The description of a small world: its nodes and its start, what can happen, and how often.

use recraft_protocol::io::AdminRequest;
use recraft_protocol::machine::Command;
use recraft_protocol::types::{ClusterId, NodeId, Term};
use recraft_sim::setup::Setup;
use serde::{Deserialize, Serialize};

use crate::exhaustive::fingerprint::{Renaming, fingerprint, permutations};

/// How often each thing can happen on one way through the world. These limits and the limited lists of
/// commands and requests make the world finite.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Bounds {
    /// The last possible term. Election timers do not run out in this term or later.
    pub last_term: Term,
    /// How many election timers can run out.
    pub elections: u8,
    /// How many heartbeat timers can run out.
    pub heartbeats: u8,
    /// How many other timers can run out. These timers repeat pulls and the messages of merges.
    pub retries: u8,
    /// How many crashes there can be. A crashed node can restart at any time.
    pub crashes: u8,
    /// How many messages can be lost. A message never has to arrive, so losses do not add new violations.
    /// They make a way easier to read, but the world larger.
    pub losses: u8,
    pub duplications: u8,
}

/// An administrator's request to the leader of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Request {
    pub cluster: ClusterId,
    pub request: AdminRequest,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Scope {
    /// The nodes and their settings. The seed, the behaviour of the network and the lengths of timers have no
    /// effect here.
    pub setup: Setup,
    /// These nodes are elected one after the other before the search starts. All their messages arrive, and
    /// each sends one heartbeat.
    pub opening: Vec<NodeId>,
    /// The requests of clients. They come in this order, each once, and any leader can get them.
    pub commands: Vec<Command>,
    /// The requests of administrators. They come in this order, each once, and any leader of the cluster can
    /// get them. A refused request does not count.
    pub requests: Vec<Request>,
    pub bounds: Bounds,
    /// Whether states that differ only in the names of nodes count as one. Names can be exchanged only if the
    /// setup, the opening and the requests treat these nodes in the same way.
    ///
    /// This is exact if the nodes also treat each other in the same way. There is one exception. When a node
    /// repeats a pull or a message of a merge, the order of names decides which node it asks next. So with
    /// [`Bounds::retries`], the search may miss a few states that need another order.
    pub symmetry: bool,
}

impl Scope {
    /// All nodes, in the order of their positions.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeId> {
        let members = self.setup.clusters.iter().flat_map(|cluster| cluster.members.iter());
        let mut nodes: Vec<NodeId> = members.chain(self.setup.spares.iter()).collect();
        nodes.sort_unstable();
        nodes.dedup();
        nodes
    }

    /// Whether an epoch can end in this world.
    #[must_use]
    pub fn has_epochs(&self) -> bool {
        let ends = |request: &Request| {
            matches!(request.request, AdminRequest::Split { .. } | AdminRequest::Merge { .. })
        };
        self.requests.iter().any(ends)
    }

    /// All renamings that do not change the world. The first one keeps all names.
    #[must_use]
    pub fn renamings(&self) -> Vec<Renaming> {
        let nodes = self.nodes();
        if !self.symmetry || nodes.len() > MOST_PERMUTED {
            return vec![Renaming::none()];
        }
        let as_it_is = self.print(&Renaming::none());
        let all = permutations(&nodes).into_iter().map(|order| Renaming::of(&nodes, &order));
        all.filter(|renaming| self.print(renaming) == as_it_is).collect()
    }

    fn print(&self, renaming: &Renaming) -> u64 {
        let clusters = self.setup.clusters.iter().map(|cluster| fingerprint(0, cluster, renaming));
        let spares = fingerprint(0, &(&self.setup.spares, &self.setup.stage), renaming);
        let rest = fingerprint(0, &(&self.opening, &self.requests), renaming);
        fingerprint(0, &(clusters.collect::<Vec<_>>(), spares, rest), &Renaming::none())
    }
}

/// In worlds with more nodes, names are never exchanged, because there would be too many renamings to
/// compare.
const MOST_PERMUTED: usize = 6;
