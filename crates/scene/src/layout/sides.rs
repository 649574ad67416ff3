//! Lets nodes change their seats, so that one line separates the two sides of a partition.

use std::f32::consts::TAU;

use recraft_protocol::types::{NodeId, NodeSet};

use crate::geometry::Point;

use super::{NodeGroup, Spot};

/// The number of directions that are tried.
const DIRECTIONS: u32 = 24;

/// Sorts the nodes of each block by their side, unless a straight line separates the sides already. Nodes keep their seats
/// if these are on the right side.
pub(super) fn sort(spots: &mut Vec<Spot>, groups: &[NodeGroup], sides: &[NodeSet; 2]) {
    let directions = || (0..DIRECTIONS).map(|turn| Point::unit(TAU * turn as f32 / DIRECTIONS as f32));
    let gap = |spots: &[Spot], along: Point| {
        let of = |side: usize| {
            spots.iter().filter(move |it| sides[side].contains(it.node)).map(|it| it.at.dot(along))
        };
        of(1).fold(f32::MAX, f32::min) - of(0).fold(f32::MIN, f32::max)
    };
    // Among several groups, a cut without room follows the rooms of the nodes instead. It could then cut a side into pieces.
    let least_gap = if groups.len() > 1 { spots.first().map_or(1.0, |spot| spot.radius) } else { 1.0 };
    if directions().any(|along| gap(spots, along) > least_gap) {
        return;
    }
    let mut best = (f32::MIN, spots.clone());
    for along in directions() {
        let mut sorted = spots.clone();
        for block in groups.iter().flat_map(|group| &group.blocks) {
            sort_block(&mut sorted, &block.nodes, sides, along);
        }
        if gap(&sorted, along) > best.0 + 1.0 {
            best = (gap(&sorted, along), sorted);
        }
    }
    *spots = best.1;
}

/// Swaps seats until those of the first side come first in this direction.
fn sort_block(spots: &mut [Spot], nodes: &[NodeId], sides: &[NodeSet; 2], along: Point) {
    loop {
        let of = |side: usize| {
            let is_own = move |spot: &Spot| nodes.contains(&spot.node) && sides[side].contains(spot.node);
            spots
                .iter()
                .enumerate()
                .filter(move |(_, spot)| is_own(spot))
                .map(|(place, spot)| (spot.at.dot(along), place))
        };
        let (last, first) =
            (of(0).max_by(|a, b| a.0.total_cmp(&b.0)), of(1).min_by(|a, b| a.0.total_cmp(&b.0)));
        let Some(((_, one), (_, other))) = last.zip(first).filter(|(last, first)| last.0 > first.0) else {
            return;
        };
        (spots[one].at, spots[other].at) = (spots[other].at, spots[one].at);
    }
}
