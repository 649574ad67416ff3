//! How a scenario names nodes: by number, by name, by role, or as a choice of the seed.

use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use super::Condition;

/// The nodes to which a scenario has given each name.
pub type Names = Table<String, NodeSet>;

/// A node as the scenario names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Who {
    Node(NodeId),
    /// A name that the scenario gave to a node.
    Named(String),
    /// The leader of the cluster at that time.
    LeaderOf(ClusterId),
    /// The first running node of the cluster that is not the leader.
    FollowerOf(ClusterId),
    /// The node whose log is the most up to date. If there are several, the first one.
    LatestOf(ClusterId),
    /// Nodes that the seed chooses.
    Picked(Pick),
}

/// Nodes that the seed of the run chooses from the running nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pick {
    /// The smallest and the largest number of nodes. All nodes if `None`.
    pub count: Option<(u32, u32)>,
    pub of: Pool,
    /// Whether they are beside each other in their circle on the stage.
    pub neighbours: bool,
    /// The nodes to leave out.
    pub except: Group,
    /// Only nodes that meet this condition. It calls the node [`IT`].
    pub that: Option<Box<Condition>>,
}

pub type Group = Vec<Who>;

/// Several nodes, from which a condition or an order takes some.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pool {
    NodesOf(ClusterId),
    These(Group),
}

/// The name of the node that a condition about several nodes looks at.
pub(crate) const IT: &str = "it";
/// The names that a question gives to the nodes among its choices.
pub(crate) const RIGHT: &str = "right";
pub(crate) const WRONG: &str = "wrong";

/// One item of a line `names`: what pictures and sentences call a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeName {
    pub node: NodeId,
    pub name: String,
}
