//! Places the nodes by their regions. Each region is a column, and each cluster is a band across all of them.

use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::environment::Environment;

use crate::geometry::{Rect, pt};

use super::groups::NodeGroup;
use super::{Home, Places, Reach, Spot};

/// The height of the names below the columns, in small words.
pub(crate) const FOOT: f32 = 3.2;
/// With less height for each cluster, its nodes would vanish. Then the picture leaves out the regions.
pub(super) const LEAST_BAND: f32 = 140.0;
/// The distance between two bands, and between a hull and its nodes.
const GAP: f32 = 8.0;

/// The nodes of each column: those of each region, and then the members that are in none. Empty without regions.
pub(crate) fn of(environment: &Environment, groups: &[NodeGroup]) -> Vec<NodeSet> {
    let mut columns: Vec<NodeSet> = environment.regions.iter().map(|region| region.nodes.clone()).collect();
    let members = groups.iter().flat_map(NodeGroup::nodes);
    let rest: NodeSet = members.filter(|&node| environment.region_of(node).is_none()).collect();
    if !columns.is_empty() && !rest.is_empty() {
        columns.push(rest);
    }
    columns
}

/// The part of a band that is in the column with this place.
pub(crate) fn column(band: Rect, place: usize, count: usize) -> Rect {
    let width = (band.w - 2.0 * GAP).max(0.0) / count as f32;
    Rect::new(band.x + GAP + width * place as f32, band.y, width, band.h)
}

/// The room for bands, and the sizes that they need.
pub(super) struct Bands {
    pub(super) area: Rect,
    /// The height of what is above and below each hull.
    pub(super) head: f32,
    pub(super) below: f32,
    /// The height for the title, above the nodes.
    pub(super) title: f32,
    /// The size of small words.
    pub(super) word: f32,
    /// The largest radius of a node's ring.
    pub(super) most: f32,
    pub(super) reach: Reach,
}

impl Bands {
    pub(super) fn places(&self, groups: &[NodeGroup], columns: &[NodeSet]) -> Places {
        let height = ((self.area.h - FOOT * self.word + GAP) / groups.len().max(1) as f32 - GAP).max(0.0);
        let mut places = Places { title_band: self.title, corner: 0.4 * self.most, ..Places::default() };
        let mut cells: Vec<(Vec<NodeId>, Rect)> = Vec::new();
        for (row, group) in groups.iter().enumerate() {
            let cell = Rect { y: self.area.y + row as f32 * (height + GAP), h: height, ..self.area };
            let band = Rect { y: cell.y + self.head, h: (cell.h - self.head - self.below).max(0.0), ..cell };
            for (place, nodes) in columns.iter().enumerate() {
                let field = column(band, place, columns.len());
                let field = Rect::new(
                    field.x + GAP,
                    field.y + self.title + GAP / 2.0,
                    (field.w - 2.0 * GAP).max(0.0),
                    (field.h - self.title - GAP).max(0.0),
                );
                cells.push((group.nodes().filter(|&node| nodes.contains(node)).collect(), field));
            }
            places.homes.push(Home { cluster: group.cluster, cell, frame: band, is_oval: false });
            places.blocks.push(band);
        }
        cells.retain(|(nodes, _)| !nodes.is_empty());
        let radius =
            cells.iter().map(|(nodes, field)| self.arranged(nodes.len(), *field).0).fold(self.most, f32::min);
        for (nodes, field) in &cells {
            let across = nodes.len().div_ceil(self.arranged(nodes.len(), *field).1);
            let rows = nodes.len().div_ceil(across) as f32;
            for (row, line) in nodes.chunks(across).enumerate() {
                let middle = field.y + field.h * (row as f32 + 0.5) / rows
                    - (self.reach.down - self.reach.up) * radius / 2.0;
                // In one straight row, messages would pass behind the nodes between their ends. So it is a zigzag.
                let spare = (field.h - (self.reach.up + self.reach.down) * radius) / 2.0;
                let aside = if rows > 1.0 { 0.0 } else { spare.clamp(0.0, 1.3 * radius) };
                let before = places.spots.len();
                let y =
                    |place: usize| middle + if (before + place).is_multiple_of(2) { -aside } else { aside };
                let x = |place: usize| field.x + field.w * (place as f32 + 0.5) / line.len() as f32;
                places.spots.extend(line.iter().enumerate().map(|(place, &node)| Spot {
                    node,
                    at: pt(x(place), y(place)),
                    radius,
                }));
            }
        }
        Places { radius, has_regions: true, ..places }
    }

    /// The largest radius at which this number of nodes fits, and the number of rows that it needs.
    fn arranged(&self, count: usize, field: Rect) -> (f32, usize) {
        let with = |rows: usize| {
            let (wide, high) = (
                2.4 * self.reach.side * count.div_ceil(rows) as f32,
                (self.reach.up + self.reach.down) * rows as f32,
            );
            ((field.w / wide).min(field.h / high), rows)
        };
        (1..=count).map(with).fold((0.0, 1), |best, other| if other.0 > best.0 { other } else { best })
    }
}
