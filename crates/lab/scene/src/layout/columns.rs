//! Places clusters next to each other, in the order of their keys. Each cluster is a column that fills the stage
//! from top to bottom. A tall stage can have several rows of columns.
//!
//! All places are the same before and after a split, or a merge of neighbours. Only the outlines are different.

use crate::geometry::{Point, Rect, limited, pt};

use super::groups::{Block, NodeGroup};
use super::{Head, Home, ISLAND_LABEL, Places, Reach, Spot};

/// The room for columns, and the sizes that they need.
#[derive(Clone, Copy)]
pub(super) struct Columns {
    pub(super) area: Rect,
    /// Whether two blocks are always above each other. Otherwise they could turn whenever the stage changes its height a
    /// little: for the preview of a split, and again after it.
    pub(super) stacks: bool,
    pub(super) spacing: Spacing,
    /// The height of the key line and of the row of clients, above each block.
    pub(super) head: Head,
    /// The height of the caption below each block.
    pub(super) foot: f32,
    /// The distance between the sides of a block and the area of its nodes.
    pub(super) margin: f32,
    /// The height between two rows of nodes. The label of an island can stand there.
    pub(super) between_rows: f32,
    /// The largest radius of a node's ring.
    pub(super) most: f32,
    pub(super) reach: Reach,
}

/// The free room around the nodes.
#[derive(Clone, Copy, Default)]
pub(super) struct Spacing {
    /// The distances between blocks side by side, and above each other. The arrow of a merge is there.
    pub(super) gap: Point,
    /// The height for the title, above the nodes.
    pub(super) title: f32,
    /// The height below the nodes, for a word at a log.
    pub(super) below: f32,
}

/// Half the width of a long log with the dots before it, in radii.
const LOG: f32 = 1.45;
/// How far the nodes of a narrow column are from its middle, in radii. So a line can pass beside them.
const ASIDE: f32 = 0.75;
/// The same distance in a wide column, as a share of its width.
const ASIDE_WIDE: f32 = 0.17;
/// How far each second node of a single row is below its neighbours, in radii. Less than the least would look like a mistake.
const STAGGER: f32 = 2.7;
const LEAST_STAGGER: f32 = 0.8;
/// A height in pixels that counts for little beside any distance between two columns.
const TIE_HEIGHT: f32 = 2.0;
/// One row is easier to read. So use more rows only if the nodes become clearly larger.
const WORTH_A_ROW: f32 = 1.08;
/// On a narrow stage, only a block that has a whole row has room for its title. That is worth smaller nodes.
const WORTH_A_STACK: f32 = 0.8;

/// The part of the stage that belongs to a block.
#[derive(Clone, Copy, Debug)]
struct Cell {
    row: usize,
    room: Rect,
}

impl Columns {
    /// The places of all clusters.
    pub(super) fn places(&self, groups: &[NodeGroup]) -> Places {
        let mut best: (f32, Vec<Vec<Cell>>) = (0.0, Vec::new());
        // The number of rows depends only on the blocks. So it is the same before, during and after a merge.
        let blocks: usize = groups.iter().map(|group| group.blocks.len()).sum();
        let fewest = if self.stacks && blocks == 2 { 2 } else { 1 };
        for rows in fewest..=blocks {
            let cells = self.cells(groups, rows);
            if !are_apart(groups, &cells) {
                continue;
            }
            let seated = groups.iter().zip(&cells).flat_map(|(group, own)| group.blocks.iter().zip(own));
            let radius = seated
                .map(|(block, cell)| self.largest(block.nodes.len(), self.field(cell)))
                .fold(self.most, f32::min);
            let worth = if self.stacks && rows == blocks { WORTH_A_STACK } else { WORTH_A_ROW };
            if radius > best.0 * worth {
                best = (radius, cells);
            }
        }
        let (radius, cells) = best;
        let Spacing { title, below, .. } = self.spacing;
        let corner = (0.72 * radius).min(2.0 * below + 6.0);
        let mut places = Places {
            radius,
            head: self.head,
            title_band: title,
            between_rows: self.between_rows,
            corner,
            ..Places::default()
        };
        let blocks = groups.iter().zip(&cells).flat_map(|(group, own)| group.blocks.iter().zip(own));
        for (number, (block, cell)) in blocks.enumerate() {
            let seats = self.seats(block.nodes.len(), self.field(cell), radius, number % 2 == 1);
            // A straight row is read from left to right.
            let is_straight = seats.iter().all(|seat| seat.y == seats[0].y);
            let seats = if is_straight { seats } else { self.nearest(block, seats) };
            let spot = |(&node, at)| Spot { node, at, radius };
            places.spots.extend(block.nodes.iter().zip(seats).map(spot));
            places.blocks.push(self.frame(cell.room));
        }
        for (group, own) in groups.iter().zip(&cells) {
            let cell = own.iter().map(|cell| cell.room).reduce(|a, b| a.joined(&b)).unwrap_or_default();
            places.homes.push(Home { cluster: group.cluster, cell, frame: self.frame(cell), is_oval: false });
        }
        places
    }

    /// Divides the area into rows, and the rows into cells. There is the same distance between all blocks.
    fn cells(&self, groups: &[NodeGroup], rows: usize) -> Vec<Vec<Cell>> {
        let gap = self.spacing.gap;
        let height = (self.area.h - gap.y * (rows as f32 - 1.0)) / rows as f32;
        let blocks: Vec<&Block> = groups.iter().flat_map(|group| &group.blocks).collect();
        let mut rest = &blocks[..];
        let mut cells = Vec::with_capacity(blocks.len());
        for row in 0..rows {
            let (line, after) = rest.split_at(rest.len().div_ceil(rows - row));
            rest = after;
            let total: f32 = line.iter().map(|block| weight(block)).sum();
            let wide = self.area.w - gap.x * (line.len() as f32 - 1.0);
            let (mut x, y) = (self.area.x, self.area.y + row as f32 * (height + gap.y));
            for block in line {
                let room = Rect::new(x, y, (wide * weight(block) / total).max(0.0), height.max(0.0));
                x = room.right() + gap.x;
                cells.push(Cell { row, room });
            }
        }
        let mut cells = cells.into_iter();
        groups.iter().map(|group| cells.by_ref().take(group.blocks.len()).collect()).collect()
    }

    /// The part of a cell that is inside outlines.
    fn frame(&self, cell: Rect) -> Rect {
        Rect { y: cell.y + self.head.total(), h: (cell.h - self.head.total() - self.foot).max(0.0), ..cell }
    }

    /// The area for the nodes of a cell.
    fn field(&self, cell: &Cell) -> Rect {
        let frame = self.frame(cell.room);
        let Spacing { title, below, .. } = self.spacing;
        let (w, h) = (frame.w - 2.0 * self.margin, frame.h - title - below);
        Rect::new(frame.x + self.margin, frame.y + title, w.max(0.0), h.max(0.0))
    }

    /// The largest radius at which this number of nodes fits into so many rows.
    fn radius_in(&self, rows: usize, count: usize, field: Rect) -> f32 {
        let wide = 2.0 * self.reach.side * count.div_ceil(rows) as f32;
        let high = (self.reach.up + self.reach.down) * rows as f32;
        (field.w / wide).min((field.h - self.between_rows * (rows - 1) as f32) / high)
    }

    fn largest(&self, count: usize, field: Rect) -> f32 {
        (1..=count.max(1)).map(|rows| self.radius_in(rows, count, field)).fold(0.0, f32::max)
    }

    /// The places for nodes, in as few rows as possible. In one row, each node has a column of its own, for its ballot. A
    /// single column is a zigzag, and its neighbours are mirrored.
    fn seats(&self, count: usize, field: Rect, radius: f32, mirrored: bool) -> Vec<Point> {
        let rows = (1..=count).find(|&rows| self.radius_in(rows, count, field) >= radius).unwrap_or(1);
        let across = field.w / count.div_ceil(rows).max(1) as f32;
        let down = (field.h + self.between_rows) / rows as f32;
        let lift = ((self.reach.down - self.reach.up) * radius + self.between_rows) / 2.0;
        let room = (field.w / 2.0 - LOG * radius).max(0.0);
        let aside = if rows == count && count > 1 {
            (ASIDE * radius).max(ASIDE_WIDE * field.w).min(room)
        } else {
            0.0
        };
        // In a straight row, the lines between the outer nodes must bend around the others.
        let spare = field.h - (self.reach.up + self.reach.down) * radius;
        let staggers = rows == 1 && count > 2 && !self.stacks && spare > LEAST_STAGGER * radius;
        let stagger = if staggers {
            limited(spare - 2.0 * ISLAND_LABEL, LEAST_STAGGER * radius, STAGGER * radius)
        } else {
            0.0
        };
        let mut seats = Vec::with_capacity(count);
        for row in 0..rows {
            let here = (count - seats.len()).div_ceil(rows - row);
            let side = if (row % 2 == 1) == mirrored { -1.0 } else { 1.0 };
            let y = field.y + down * (row as f32 + 0.5) - lift - stagger / 2.0;
            let left = field.centre().x + side * aside - (here as f32 - 1.0) / 2.0 * across;
            seats.extend(
                (0..here).map(|place| pt(left + place as f32 * across, y + stagger * (place % 2) as f32)),
            );
        }
        seats
    }

    /// Gives each node of a ring a near seat, so that few ways cross.
    fn nearest(&self, block: &Block, mut seats: Vec<Point>) -> Vec<Point> {
        let middle = self.area.centre();
        // In one row, the height only settles ties. Otherwise two nodes could swap when a longer caption makes the stage lower.
        let is_one_row = seats.is_sorted_by(|left, right| left.x < right.x) && seats.len() > 2;
        let half = pt(self.area.w / 2.0, if is_one_row { TIE_HEIGHT } else { self.area.h / 2.0 });
        let from: Vec<Point> =
            block.before.iter().map(|at| middle.plus(pt(at.x * half.x, at.y * half.y))).collect();
        let way = |node: usize, seat: Point| {
            let way = from[node].minus(seat);
            way.dot(way)
        };
        let mut swapped = !from.is_empty();
        while swapped {
            swapped = false;
            for one in 0..seats.len() {
                for other in 0..one {
                    let (a, b) = (seats[one], seats[other]);
                    if way(one, b) + way(other, a) + 1.0 < way(one, a) + way(other, b) {
                        seats.swap(one, other);
                        swapped = true;
                    }
                }
            }
        }
        seats
    }
}

/// Whether each cluster that has several rows has them for itself. Otherwise, its box would cover another cluster.
fn are_apart(groups: &[NodeGroup], cells: &[Vec<Cell>]) -> bool {
    let mut rows = Vec::new();
    for (group, own) in groups.iter().zip(cells) {
        rows.extend(own.iter().map(|cell| (group.shell, cell.row)));
    }
    rows.chunk_by(|one, next| one.0 == next.0).all(|own| {
        let (cluster, first) = own[0];
        let (_, last) = own[own.len() - 1];
        first == last || rows.iter().all(|(other, row)| *other == cluster || !(first..=last).contains(row))
    })
}

/// The width of a block, relative to one with three nodes.
fn weight(block: &Block) -> f32 {
    libm::powf(block.nodes.len() as f32 / 3.0, 0.75).max(1.0)
}
