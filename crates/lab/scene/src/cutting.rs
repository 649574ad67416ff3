//! Partitions by hand. This computes the groups after a cut across the stage, or after you move a node.
//!
//! The preview and the final command use the same functions, so they always agree.

use recraft_protocol::types::{NodeId, NodeSet};

use crate::geometry::Point;
use crate::motion::Motion;

type Stand = (NodeId, Point);

/// If you drop a node this near to another node, it joins the other node's group. In radii.
const NEAR: f32 = 3.2;
/// If you drop a node this near to its own place, nothing changes. In radii.
const HOME: f32 = 2.0;

/// The result of dropping a node at a new place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Landing {
    /// Nothing changes.
    Back,
    /// It joins the group of this node.
    With(NodeId),
    /// It is cut off from all other nodes.
    Alone,
}

impl Motion {
    /// The sides of a partition after a cut along the line through two points. `None` if the line does not
    /// separate any nodes.
    #[must_use]
    pub fn divided(&self, partition: Option<&[NodeSet]>, line: (Point, Point)) -> Option<Vec<NodeSet>> {
        let stands = self.stands();
        divided(&sides(partition, &stands), &stands, line)
    }

    /// The nodes on the left side of the line through two points.
    #[must_use]
    pub fn beyond(&self, line: (Point, Point)) -> NodeSet {
        beyond(&self.stands(), line)
    }

    /// The result of dropping `node` at a point, and the sides of the partition after that. `None` if the sides
    /// do not change.
    #[must_use]
    pub fn dropped(
        &self,
        partition: Option<&[NodeSet]>,
        node: NodeId,
        at: Point,
    ) -> (Landing, Option<Vec<NodeSet>>) {
        let Some(home) = self.home_of(node) else { return (Landing::Back, None) };
        let stands = self.stands();
        let landing = landing(&stands, node, (home, at), self.seen().radius);
        (landing, moved(&sides(partition, &stands), node, landing))
    }

    /// The places of all nodes, without the changes from dragging.
    fn stands(&self) -> Vec<Stand> {
        self.seen().spots.iter().map(|spot| (spot.node, spot.at)).collect()
    }
}

/// The sides of a partition. Without a partition, all nodes are on one side.
fn sides(groups: Option<&[NodeSet]>, stands: &[Stand]) -> Vec<NodeSet> {
    groups.map_or_else(|| vec![stands.iter().map(|&(node, _)| node).collect()], <[NodeSet]>::to_vec)
}

/// The sides after a cut along the line through two points. The line separates nodes that were on the same
/// side before. `None` if it does not separate any nodes.
fn divided(sides: &[NodeSet], stands: &[Stand], line: (Point, Point)) -> Option<Vec<NodeSet>> {
    parted(sides, &beyond(stands, line))
}

fn beyond(stands: &[Stand], line: (Point, Point)) -> NodeSet {
    stands.iter().filter(|(_, at)| is_beyond(*at, line)).map(|&(node, _)| node).collect()
}

/// Whether a point is on the left side of the line through two points.
pub(crate) fn is_beyond(at: Point, (from, to): (Point, Point)) -> bool {
    at.minus(from).dot(to.minus(from).left()) > 0.0
}

/// The sides after these nodes have been separated from all others. `None` if nothing changes.
fn parted(sides: &[NodeSet], apart: &NodeSet) -> Option<Vec<NodeSet>> {
    let mut parts: Vec<NodeSet> =
        sides.iter().flat_map(|side| [side.without(apart), side.intersection(apart)]).collect();
    parts.retain(|part| !part.is_empty());
    (parts.len() > sides.len()).then_some(parts)
}

/// The result of dropping `node` at `at`. Its own place is `home`, and `unit` is the radius of a node.
fn landing(stands: &[Stand], node: NodeId, (home, at): (Point, Point), unit: f32) -> Landing {
    if home.distance(at) < HOME * unit {
        return Landing::Back;
    }
    let others = stands.iter().filter(|&&(other, _)| other != node);
    let nearest = others.min_by(|a, b| a.1.distance(at).total_cmp(&b.1.distance(at)));
    match nearest {
        Some(&(other, stand)) if stand.distance(at) < NEAR * unit => Landing::With(other),
        _ => Landing::Alone,
    }
}

/// The sides after a node has been dropped. `None` if nothing changes.
fn moved(sides: &[NodeSet], node: NodeId, landing: Landing) -> Option<Vec<NodeSet>> {
    let own = sides.iter().position(|side| side.contains(node))?;
    let target = match landing {
        Landing::Back => return None,
        Landing::With(other) => Some(sides.iter().position(|side| side.contains(other))?),
        Landing::Alone => None,
    };
    if target == Some(own) || (target.is_none() && sides[own].len() == 1) {
        return None;
    }
    let mut after = sides.to_vec();
    after[own].remove(node);
    match target {
        Some(side) => {
            after[side].insert(node);
        }
        None => after.push(NodeSet::from_iter([node])),
    }
    after.retain(|side| !side.is_empty());
    Some(after)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::pt;

    /// n1 to n5 in a row, with a distance of 100 pixels.
    fn row() -> Vec<Stand> {
        (1..=5).map(|n| (NodeId(n), pt(100.0 * n as f32, 50.0))).collect()
    }

    #[test]
    fn even_a_short_line_separates_the_nodes_on_its_two_sides() {
        let stands = row();
        let whole = sides(None, &stands);
        let cut = divided(&whole, &stands, (pt(250.0, 60.0), pt(250.0, 70.0))).unwrap();
        assert_eq!(cut, [NodeSet::from([1, 2]), NodeSet::from([3, 4, 5])]);
        let again = divided(&cut, &stands, (pt(450.0, 70.0), pt(450.0, 0.0))).unwrap();
        assert_eq!(again.len(), 3);
        assert!(again.contains(&NodeSet::from([3, 4])) && again.contains(&NodeSet::from([5])));
    }

    #[test]
    fn a_line_with_all_nodes_on_one_side_does_nothing() {
        let stands = row();
        assert_eq!(divided(&sides(None, &stands), &stands, (pt(0.0, 90.0), pt(600.0, 90.0))), None);
    }

    #[test]
    fn a_moved_node_joins_a_nearby_group_or_forms_its_own() {
        let stands = row();
        let groups = [NodeSet::from([1, 2]), NodeSet::from([3, 4, 5])];
        let land = |at| landing(&stands, NodeId(2), (pt(200.0, 50.0), at), 20.0);
        assert_eq!(land(pt(210.0, 60.0)), Landing::Back);
        assert_eq!(land(pt(390.0, 80.0)), Landing::With(NodeId(4)));
        assert_eq!(land(pt(200.0, 300.0)), Landing::Alone);
        let joined = moved(&groups, NodeId(2), Landing::With(NodeId(4))).unwrap();
        assert_eq!(joined, [NodeSet::from([1]), NodeSet::from([2, 3, 4, 5])]);
        let alone = moved(&groups, NodeId(2), Landing::Alone).unwrap();
        assert_eq!(alone.len(), 3);
        assert_eq!(moved(&alone, NodeId(2), Landing::Alone), None);
        assert_eq!(moved(&groups, NodeId(2), Landing::With(NodeId(1))), None);
        let healed = moved(&alone, NodeId(2), Landing::With(NodeId(1))).unwrap();
        assert_eq!(healed, groups);
    }
}
