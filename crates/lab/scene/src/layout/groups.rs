//! Nodes that stand together.

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use super::ring::even;
use crate::geometry::Point;

/// The nodes of one cluster, or of a future one.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeGroup {
    pub cluster: ClusterId,
    /// A merged cluster has one block for each cluster from which it came.
    pub blocks: Vec<Block>,
    /// The cluster that plans to split into this one. Otherwise, it is the cluster itself.
    pub shell: ClusterId,
}

/// Nodes that stand together.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Block {
    pub nodes: Vec<NodeId>,
    /// Where each node stood in the ring of its old cluster, relative to the middle. Empty if it did not stand
    /// in a ring.
    pub(super) before: Vec<Point>,
}

impl Block {
    pub(crate) const fn of(nodes: Vec<NodeId>) -> Self {
        Self { nodes, before: Vec::new() }
    }

    /// Some of the nodes that stood in the ring of `everyone`.
    pub(crate) fn from_ring(nodes: Vec<NodeId>, everyone: &NodeSet) -> Self {
        let ring = even(everyone.len(), Point { x: 1.0, y: 1.0 });
        let place = |node: &NodeId| everyone.iter().position(|other| other == *node).map(|place| ring[place]);
        let before = nodes.iter().map(|node| place(node).unwrap_or_default()).collect();
        Self { nodes, before }
    }
}

impl NodeGroup {
    /// A cluster with these nodes.
    pub fn of(cluster: ClusterId, nodes: Vec<NodeId>) -> Self {
        Self { cluster, blocks: vec![Block::of(nodes)], shell: cluster }
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.blocks.iter().flat_map(|block| block.nodes.iter().copied())
    }

    pub(crate) fn len(&self) -> usize {
        self.blocks.iter().map(|block| block.nodes.len()).sum()
    }
}
