//! Groups of nodes that a caption outlines, such as two quorums that overlap.

use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::codec_of_record;

use super::Shown;

/// Some members of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    pub nodes: NodeSet,
    /// How many members the list has.
    pub of: u32,
}

/// One node of a group. A [`Shown`] is copied often, so it cannot contain a whole set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grouped {
    /// The same for all nodes of one group.
    pub group: u32,
    pub node: NodeId,
    pub of: u32,
}

codec_of_record!(Grouped { group, node, of });

impl Group {
    /// The groups among these things, in their order.
    #[must_use]
    pub fn all_in(shows: &[Shown]) -> Vec<Self> {
        let mut groups: Vec<Self> = Vec::new();
        let mut latest = None;
        for shown in shows {
            let Shown::Grouped(Grouped { group, node, of }) = *shown else { continue };
            if latest != Some(group) {
                latest = Some(group);
                groups.push(Self { nodes: NodeSet::new(), of });
            }
            if let Some(last) = groups.last_mut() {
                last.nodes.insert(node);
            }
        }
        groups
    }
}
