//! Lets the island of a node shrink away when the node enters its cluster. An island appears at once, because it is what remains of
//! the old outline.

use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId};

use crate::subject::Subject;
use crate::travel::Travel;

#[derive(Clone, Debug, Default)]
pub(super) struct Islands(Table<NodeId, (ClusterId, Travel<1>)>);

impl Islands {
    /// Lets `dt` seconds pass. Returns whether all islands are at rest.
    pub(super) fn advance(&mut self, subject: &Subject, dt: f32) -> bool {
        let before = std::mem::take(&mut self.0);
        let mut are_at_rest = true;
        for node in &subject.nodes {
            if let Some(cluster) = node.island() {
                self.0.insert(node.id, (cluster, Travel::at([1.0])));
            } else if let Some(&(cluster, mut size)) = before.get(&node.id) {
                let is_gone = size.advance([0.0], dt);
                if !is_gone {
                    self.0.insert(node.id, (cluster, size));
                    are_at_rest = false;
                }
            }
        }
        are_at_rest
    }

    pub(super) fn of(&self, node: NodeId) -> Option<(ClusterId, f32)> {
        self.0.get(&node).map(|(cluster, size)| (*cluster, size.now()[0]))
    }
}
