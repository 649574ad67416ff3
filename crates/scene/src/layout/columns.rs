//! Places clusters next to each other, in the order of their keys. Each cluster is a column that fills the stage
//! from top to bottom. A tall stage can have several rows of columns.
//!
//! All places are the same before and after clusters part or join. Only the outlines are different.

use crate::contour::Contour;
use crate::geometry::{Point, Rect, limited, pt};

use super::groups::{Block, NodeGroup};
use super::{Home, Joins, Places, Reach, Spot};

/// The room for columns, and the sizes that they need.
pub(super) struct Columns {
    pub(super) area: Rect,
    /// Whether two blocks are always above each other. Otherwise they could turn whenever the stage changes its height a
    /// little: for the preview of a split, and again after it.
    pub(super) stacks: bool,
    /// The distance between hulls.
    pub(super) gap: f32,
    /// The height of the key line and of the row of states, above each hull.
    pub(super) head: f32,
    /// The height of the caption below each hull.
    pub(super) foot: f32,
    /// The distance between a hull and the area of its nodes.
    pub(super) margin: f32,
    /// The largest radius of a node's ring.
    pub(super) most: f32,
    pub(super) reach: Reach,
}

/// Half the width of a long log with the dots before it, in radii.
const LOG: f32 = 1.45;
/// How far the nodes of a narrow column are from its middle, in radii. So a line can pass beside them.
const ASIDE: f32 = 0.75;
/// The same distance in a wide column, as a share of its width.
const ASIDE_WIDE: f32 = 0.17;
/// The radius of a hull's corners, as a share of its shorter side.
const CORNER: f32 = 0.22;
/// One row is easier to read. So use more rows only if the nodes become clearly larger.
const WORTH_A_ROW: f32 = 1.08;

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
            if !are_apart(&cells) {
                continue;
            }
            let blocks = groups.iter().zip(&cells).flat_map(|(group, own)| group.blocks.iter().zip(own));
            let radius = blocks
                .map(|(block, cell)| self.arranged(block.nodes.len(), self.field(cell)).0)
                .fold(self.most, f32::min);
            if radius > best.0 * WORTH_A_ROW {
                best = (radius, cells);
            }
        }
        let (radius, cells) = best;
        let mut places = Places { radius, ..Places::default() };
        let blocks = groups.iter().zip(&cells).flat_map(|(group, own)| group.blocks.iter().zip(own));
        for (number, (block, cell)) in blocks.enumerate() {
            let seats = self.seats(block.nodes.len(), self.field(cell), radius, number % 2 == 1);
            let seats = self.nearest(block, seats);
            let spot = |(&node, at)| Spot { node, at, radius };
            places.spots.extend(block.nodes.iter().zip(seats).map(spot));
        }
        places.homes = (0..cells.len()).map(|place| self.home(groups, &cells, place)).collect();
        places
    }

    /// Divides the area into rows, and the rows into cells. There is the same distance between all blocks.
    fn cells(&self, groups: &[NodeGroup], rows: usize) -> Vec<Vec<Cell>> {
        let height = (self.area.h - self.gap * (rows as f32 - 1.0)) / rows as f32;
        let blocks: Vec<&Block> = groups.iter().flat_map(|group| &group.blocks).collect();
        let mut rest = &blocks[..];
        let mut cells = Vec::with_capacity(blocks.len());
        for row in 0..rows {
            let (line, after) = rest.split_at(rest.len().div_ceil(rows - row));
            rest = after;
            let total: f32 = line.iter().map(|block| weight(block)).sum();
            let wide = self.area.w - self.gap * (line.len() as f32 - 1.0);
            let (mut x, y) = (self.area.x, self.area.y + row as f32 * (height + self.gap));
            for block in line {
                let room = Rect::new(x, y, (wide * weight(block) / total).max(0.0), height.max(0.0));
                x = room.right() + self.gap;
                cells.push(Cell { row, room });
            }
        }
        let mut cells = cells.into_iter();
        groups.iter().map(|group| cells.by_ref().take(group.blocks.len()).collect()).collect()
    }

    /// The area for the nodes of a cell.
    fn field(&self, cell: &Cell) -> Rect {
        let room = cell.room;
        let margin = self.margin;
        let high = room.h - self.head - self.foot - 2.0 * margin;
        Rect::new(
            room.x + margin,
            room.y + self.head + margin,
            (room.w - 2.0 * margin).max(0.0),
            high.max(0.0),
        )
    }

    /// The largest radius at which this number of nodes fits, and the number of rows that it needs.
    fn arranged(&self, count: usize, field: Rect) -> (f32, usize) {
        let with = |rows: usize| {
            let wide = 2.0 * self.reach.side * count.div_ceil(rows) as f32;
            let high = (self.reach.up + self.reach.down) * rows as f32;
            ((field.w / wide).min(field.h / high), rows)
        };
        let larger = |best: (f32, usize), other: (f32, usize)| if other.0 > best.0 { other } else { best };
        (1..=count.max(1)).map(with).fold((0.0, 1), larger)
    }

    /// The places for nodes in rows. A single column is a zigzag. Neighbours are mirrored, so there is room for
    /// a bridge between them.
    fn seats(&self, count: usize, field: Rect, radius: f32, mirrored: bool) -> Vec<Point> {
        // In one row, the lines between the outer nodes would pass behind the others.
        let has_two = field.h >= 2.0 * (self.reach.up + self.reach.down) * radius;
        let rows = self.arranged(count, field).1.max(if count > 2 && has_two { 2 } else { 1 });
        let (across, down) = (field.w / count.div_ceil(rows).max(1) as f32, field.h / rows as f32);
        let lift = (self.reach.down - self.reach.up) * radius / 2.0;
        let room = (field.w / 2.0 - LOG * radius).max(0.0);
        let aside = if rows == count && count > 1 {
            (ASIDE * radius).max(ASIDE_WIDE * field.w).min(room)
        } else {
            0.0
        };
        let mut seats = Vec::with_capacity(count);
        for row in 0..rows {
            let here = (count - seats.len()).div_ceil(rows - row);
            let side = if (row % 2 == 1) == mirrored { -1.0 } else { 1.0 };
            let y = field.y + down * (row as f32 + 0.5) - lift;
            let middle = field.centre().x + side * aside;
            seats.extend(
                (0..here).map(|place| pt(middle + (place as f32 - (here as f32 - 1.0) / 2.0) * across, y)),
            );
        }
        seats
    }

    /// Gives each node of a ring a near seat, so that few ways cross.
    fn nearest(&self, block: &Block, mut seats: Vec<Point>) -> Vec<Point> {
        let middle = self.area.centre();
        let half = pt(self.area.w / 2.0, self.area.h / 2.0);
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

    /// The hull of a group. It touches its neighbours if they have a common shell.
    fn home(&self, groups: &[NodeGroup], cells: &[Vec<Cell>], place: usize) -> Home {
        let row = |place: usize| cells[place].first().map_or(0, |cell| cell.row);
        let shares = |other: usize| groups[other].shell == groups[place].shell;
        let neighbour = |other: Option<usize>| {
            other.is_some_and(|other| other < groups.len() && row(other) == row(place) && shares(other))
        };
        // Rows touch only if nothing else is in them.
        let rows = |other: Option<usize>| {
            other.is_some_and(|other| {
                let mut both = (0..groups.len()).filter(|&one| row(one) == other || row(one) == row(place));
                both.clone().any(|one| row(one) == other) && both.all(shares)
            })
        };
        let joins = Joins {
            left: neighbour(place.checked_sub(1)),
            right: neighbour(Some(place + 1)),
            up: rows(row(place).checked_sub(1)),
            down: rows(Some(row(place) + 1)),
        };
        let rooms = cells[place].iter().map(|cell| cell.room);
        let cell = rooms.reduce(|a, b| a.joined(&b)).unwrap_or_default();
        let half = |joined: bool, more: f32| if joined { self.gap / 2.0 + more } else { 0.0 };
        let left = half(joins.left, 0.0);
        let up = half(joins.up, self.head);
        let own = Rect::new(cell.x, cell.y + self.head, cell.w, (cell.h - self.head - self.foot).max(0.0));
        let frame = Rect::new(
            own.x - left,
            own.y - up,
            own.w + left + half(joins.right, 0.0),
            own.h + up + half(joins.down, self.foot),
        );
        let round = |square: bool| if square { 0.0 } else { 1.0 };
        let corners = [
            round(joins.right || joins.down),
            round(joins.left || joins.down),
            round(joins.left || joins.up),
            round(joins.right || joins.up),
        ];
        let corner = limited(CORNER * own.w.min(own.h), 0.0, 1.4 * self.most);
        let contour = Contour::plate(frame, corner, corners);
        Home { cluster: groups[place].cluster, shell: groups[place].shell, cell, contour, joins }
    }
}

/// Whether no group is in several rows together with another group.
fn are_apart(cells: &[Vec<Cell>]) -> bool {
    let rows = |own: &[Cell]| (own.first().map_or(0, |cell| cell.row), own.last().map_or(0, |cell| cell.row));
    cells.iter().enumerate().all(|(place, own)| {
        let (first, last) = rows(own);
        let others = cells.iter().enumerate().filter(|(other, _)| *other != place);
        first == last || others.flat_map(|(_, other)| other).all(|cell| cell.row < first || cell.row > last)
    })
}

/// The width of a block, relative to one with three nodes.
fn weight(block: &Block) -> f32 {
    (block.nodes.len() as f32 / 3.0).powf(0.75).max(1.0)
}
