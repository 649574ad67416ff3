//! Boxes that belong to clusters, and the border around all boxes of a cluster.

use recraft_protocol::types::ClusterId;

use crate::geometry::{Point, Rect, pt};
use crate::order::Order;

/// Edges that are nearer to each other than this are the same edge. In pixels.
const SAME: f32 = 1.0;

#[derive(Clone, Copy, Debug)]
pub(super) struct Patch {
    pub(super) frame: Rect,
    pub(super) cluster: ClusterId,
}

/// A grid whose lines are the edges of all patches.
pub(super) struct Patchwork {
    xs: Vec<f32>,
    ys: Vec<f32>,
    /// The owner of each cell, row by row.
    owners: Vec<Vec<Option<ClusterId>>>,
}

/// A crossing of the grid's lines, or the cell below and to the right of it: its column and its row.
type Crossing = (isize, isize);

/// Right, down, left and up. Each is a right turn after the one before.
const HEADINGS: [Crossing; 4] = [(1, 0), (0, 1), (-1, 0), (0, -1)];

/// One side of a cell. The cell is at its right hand.
#[derive(Clone, Copy)]
struct Edge {
    from: Crossing,
    /// Its place in [`HEADINGS`].
    heading: usize,
    /// Whether another cluster is at its left hand.
    has_neighbour: bool,
}

impl Patchwork {
    /// The gap between two rooms of a cluster belongs to it, too. Lanes lie on top of the rooms.
    pub(super) fn of(rooms: &[Patch], lanes: &[Patch]) -> Self {
        let frames = || rooms.iter().chain(lanes).map(|patch| patch.frame);
        let xs = lines(frames().flat_map(|frame| [frame.x, frame.right()]));
        let ys = lines(frames().flat_map(|frame| [frame.y, frame.bottom()]));
        let owners = vec![vec![None; xs.len()]; ys.len()];
        let mut patchwork = Self { xs, ys, owners };
        for room in rooms {
            patchwork.add(room);
        }
        for row in &mut patchwork.owners {
            close_gaps(row.iter_mut().collect());
        }
        for column in 0..patchwork.xs.len() {
            close_gaps(patchwork.owners.iter_mut().map(|row| &mut row[column]).collect());
        }
        for lane in lanes {
            patchwork.add(lane);
        }
        patchwork
    }

    fn add(&mut self, &Patch { frame, cluster }: &Patch) {
        let place = |lines: &[f32], at: f32| lines.partition_point(|line| *line < at - SAME);
        for row in place(&self.ys, frame.y)..place(&self.ys, frame.bottom()) {
            for column in place(&self.xs, frame.x)..place(&self.xs, frame.right()) {
                self.owners[row][column] = Some(cluster);
            }
        }
    }

    fn owner(&self, (column, row): Crossing) -> Option<ClusterId> {
        *self.owners.get(usize::try_from(row).ok()?)?.get(usize::try_from(column).ok()?)?
    }

    /// The corners of each closed border of a cluster: clockwise around a piece, and the other way around a hole. Where
    /// two clusters touch, both step back by `inset`.
    pub(super) fn borders(&self, cluster: ClusterId, inset: f32) -> Vec<Vec<Point>> {
        let mut edges = self.edges(cluster);
        let mut borders = Vec::new();
        while !edges.is_empty() {
            borders.push(self.corners(&take_border(&mut edges), inset));
        }
        borders
    }

    fn edges(&self, cluster: ClusterId) -> Vec<Edge> {
        let mut edges = Vec::new();
        for (y, row) in (0..).zip(&self.owners) {
            for (x, _) in (0..).zip(row).filter(|(_, owner)| **owner == Some(cluster)) {
                let starts = [(x, y), (x + 1, y), (x + 1, y + 1), (x, y + 1)];
                for (heading, from) in starts.into_iter().enumerate() {
                    let outwards = HEADINGS[(heading + 3) % 4];
                    let neighbour = self.owner((x + outwards.0, y + outwards.1));
                    if neighbour != Some(cluster) {
                        edges.push(Edge { from, heading, has_neighbour: neighbour.is_some() });
                    }
                }
            }
        }
        edges
    }

    fn corners(&self, border: &[Edge], inset: f32) -> Vec<Point> {
        let mut sides: Vec<Edge> = Vec::new();
        for edge in border {
            match sides.last_mut().filter(|side| side.heading == edge.heading) {
                Some(side) => side.has_neighbour |= edge.has_neighbour,
                None => sides.push(*edge),
            }
        }
        let step_back = |side: &Edge| {
            let (x, y) = HEADINGS[(side.heading + 1) % 4];
            pt(x as f32, y as f32).times(if side.has_neighbour { inset } else { 0.0 })
        };
        let line = |lines: &[f32], place: isize| lines.get(place.unsigned_abs()).copied().unwrap_or(0.0);
        let before = sides.iter().cycle().skip(sides.len() - 1);
        let corner = |(side, before): (&Edge, &Edge)| {
            let at = pt(line(&self.xs, side.from.0), line(&self.ys, side.from.1));
            at.plus(step_back(side)).plus(step_back(before))
        };
        sides.iter().zip(before).map(corner).collect()
    }
}

fn lines(edges: impl Iterator<Item = f32>) -> Vec<f32> {
    let mut lines: Vec<f32> = edges.collect();
    lines.order_by(f32::total_cmp);
    lines.dedup_by(|line, before| *line - *before <= SAME);
    lines
}

/// Gives the free cells between two cells of the same owner to this owner.
fn close_gaps(mut cells: Vec<&mut Option<ClusterId>>) {
    let owned: Vec<usize> = (0..cells.len()).filter(|&place| cells[place].is_some()).collect();
    for pair in owned.windows(2) {
        let owner = *cells[pair[0]];
        if owner == *cells[pair[1]] {
            for cell in &mut cells[pair[0]..pair[1]] {
                **cell = owner;
            }
        }
    }
}

/// Follows the first edge until the border is closed, and removes its edges. The border begins at a corner.
fn take_border(edges: &mut Vec<Edge>) -> Vec<Edge> {
    let mut last = edges.remove(0);
    let mut border = vec![last];
    loop {
        let step = HEADINGS[last.heading];
        let end = (last.from.0 + step.0, last.from.1 + step.1);
        if end == border[0].from {
            break;
        }
        // Where two cells touch only with their corners, a right turn stays with the same cell.
        let next = [1, 0, 3].into_iter().find_map(|turn| {
            edges.iter().position(|edge| edge.from == end && edge.heading == (last.heading + turn) % 4)
        });
        let Some(next) = next else { break };
        last = edges.remove(next);
        border.push(last);
    }
    let corner = border.iter().position(|edge| edge.heading != last.heading).unwrap_or(0);
    border.rotate_left(corner);
    border
}
