//! The outlines of clusters that are just merging. Each old cluster keeps its place, until the outlines close their gaps.

use recraft_protocol::types::{ClusterId, NodeSet};

use crate::contour::rounded;
use crate::geometry::Rect;
use crate::hit::inside;

use super::{Outline, Places};

/// Outlines that have closed their gap stay this far from its middle, so that their lines do not cross. In pixels.
const CLEAR: f32 = 0.5;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Apart {
    /// No outline reaches from one of these sets of nodes to another.
    pub(crate) parts: Vec<NodeSet>,
    /// The cluster whose outlines have grown until they meet.
    pub(crate) closing: Option<ClusterId>,
}

impl Apart {
    /// Divides the rooms by the part to which their block belongs.
    pub(super) fn districts(&self, rooms: &[Rect], places: &Places) -> Vec<Vec<Rect>> {
        let mut districts = vec![Vec::new(); self.parts.len().max(1)];
        for block in &places.blocks {
            let mut own = places.spots.iter().filter(|spot| block.holds(spot.at));
            let part = own.find_map(|spot| self.parts.iter().position(|part| part.contains(spot.node)));
            districts[part.unwrap_or(0)].extend(rooms.iter().filter(|room| block.holds(room.centre())));
        }
        districts
    }
}

/// Grows the outlines of a cluster until they meet, unless another cluster is between them.
pub(super) fn close_gaps(cluster: ClusterId, places: &mut Places) {
    let (own, others): (Vec<&Outline>, Vec<&Outline>) =
        places.outlines.iter().partition(|outline| outline.cluster == cluster);
    let Some(whole) = own.iter().map(|outline| outline.frame).reduce(|a, b| a.joined(&b)) else { return };
    if others.iter().any(|other| other.frame.overlaps(&whole)) {
        return;
    }
    for outline in places.outlines.iter_mut().filter(|outline| outline.cluster == cluster) {
        let tiles = places.tiles.iter().filter(|tile| inside(&outline.points, tile.centre()));
        let share = tiles.fold(outline.frame, |share, tile| share.joined(tile)).grown(-CLEAR);
        let (x, y) = (share.x.max(whole.x), share.y.max(whole.y));
        let (right, bottom) = (share.right().min(whole.right()), share.bottom().min(whole.bottom()));
        outline.frame = Rect::new(x, y, right - x, bottom - y);
        outline.points = rounded(&outline.frame.corners(), places.corner);
    }
}
