//! Places clients by hand: on the side of a cut where they stand, or beside the node to which you drag them.

use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_sim::placement::Clients;

use crate::cutting::is_beyond;
use crate::geometry::Point;
use crate::layout::{Guest, Seat};
use crate::motion::Motion;

/// If you drop a client this near to its own seat, nothing changes. Relative to its text size.
const HOME: f32 = 2.5;

impl Motion {
    /// Where the clients on the stage belong after a cut along the line through two points: each one beside the nearest node on
    /// its side of the line. This leaves out those that are on that side already. `partition` is the one before the cut.
    #[must_use]
    pub fn placements(&self, partition: Option<&[NodeSet]>, line: (Point, Point)) -> Vec<(Clients, NodeId)> {
        let mut placements: Vec<(Clients, NodeId)> = Vec::new();
        for seat in &self.seen().seats {
            let (clients, guest) = match seat.guest {
                Guest::One(client) => (Clients::One(client), seat.guest),
                Guest::Load => (Clients::Load, Guest::Load),
                Guest::Crowd(_) if self.is_load_affected_at(seat, line) => (Clients::Load, Guest::Load),
                Guest::Crowd(_) => continue,
            };
            let mut side = self.side_of(seat.at, line);
            if let Some(old) = self.node_beside(guest) {
                if side.contains(old) {
                    continue;
                }
                // A new cut never takes a client across an earlier one.
                if let Some(old_side) = partition.unwrap_or_default().iter().find(|group| group.contains(old))
                {
                    side = side.intersection(old_side);
                }
            }
            if let Some(node) = self.nearest_of(&side, seat.at)
                && placements.iter().all(|(other, _)| *other != clients)
            {
                placements.push((clients, node));
            }
        }
        placements
    }

    /// The node beside which a client is placed if you drop it at this point. `None` if it is still at its seat.
    #[must_use]
    pub fn dropped_client(&self, client: ClientId, at: Point) -> Option<NodeId> {
        let is_home = |seat: Point| seat.distance(at) < HOME * self.seen().voice();
        if self.client_at(client, None).is_some_and(is_home) {
            return None;
        }
        self.nearest_of(&self.seen().spots.iter().map(|spot| spot.node).collect(), at)
    }

    /// Whether a crowd stands for the load, and a cut parts it from a node of its cluster. A load that is not placed stands at
    /// every door. So a cut between two clusters leaves each crowd with its own nodes, and needs no placement.
    fn is_load_affected_at(&self, seat: &Seat, line: (Point, Point)) -> bool {
        let Some(group) = self.groups().get(seat.group) else { return false };
        if let Some(node) = self.node_beside(Guest::Load) {
            return self.guest_at(Guest::Load).is_none() && group.nodes().any(|own| own == node);
        }
        let side = self.side_of(seat.at, line);
        self.has_load() && !group.nodes().all(|node| side.contains(node))
    }

    /// The nodes on the same side of a line as this point.
    fn side_of(&self, at: Point, line: (Point, Point)) -> NodeSet {
        let beyond = self.beyond(line);
        if is_beyond(at, line) {
            return beyond;
        }
        self.seen().spots.iter().map(|spot| spot.node).filter(|&node| !beyond.contains(node)).collect()
    }

    fn nearest_of(&self, nodes: &NodeSet, to: Point) -> Option<NodeId> {
        let spots = self.seen().spots.iter().filter(|spot| nodes.contains(spot.node));
        spots.min_by(|a, b| a.at.distance(to).total_cmp(&b.at.distance(to))).map(|spot| spot.node)
    }
}
