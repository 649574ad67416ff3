//! Shapes one convex outline for each cluster. Its members stand together, so a box with round corners is enough.
//! Only during a merge can another cluster stand between them. Then each side has a box.

use recraft_protocol::types::{ClusterId, NodeSet};

use crate::contour::rounded;
use crate::geometry::{Point, Rect};

use super::clearance::corner_radius;
use super::{NodeGroup, Places, Reach};

#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    pub cluster: ClusterId,
    pub nodes: NodeSet,
    /// A closed line, clockwise.
    pub points: Vec<Point>,
    /// The box around it.
    pub frame: Rect,
}

impl Outline {
    pub(super) fn of(cluster: ClusterId, nodes: NodeSet, points: Vec<Point>) -> Self {
        Self { cluster, nodes, frame: Rect::around(&points), points }
    }
}

/// Adds a box around the groups of each cluster, and measures the room that it leaves for logs.
pub(super) fn add_boxes(groups: &[NodeGroup], reach: Reach, places: &mut Places) {
    let mut boxes = Vec::new();
    let mut homes = places.homes.iter();
    for own in groups.chunk_by(|one, next| one.shell == next.shell) {
        let frames = homes.by_ref().take(own.len()).map(|home| home.frame);
        let corners = frames.reduce(|a, b| a.joined(&b)).unwrap_or_default().corners();
        if reach == Reach::FULL {
            places.clearance.add(&corners, &places.spots);
            places.corner = corner_radius(&corners, &places.spots, places.corner);
        }
        boxes.push((own, corners));
    }
    // Only now is the radius known that suits all boxes.
    for (own, corners) in boxes {
        let points = rounded(&corners, places.corner);
        if reach == Reach::FULL {
            places.clearance.add_corners(&points, &places.spots);
        }
        places.outlines.push(Outline::of(
            own[0].shell,
            own.iter().flat_map(NodeGroup::nodes).collect(),
            points,
        ));
    }
}
