//! Computes lines that separate groups of nodes, and the area on each side.
//!
//! If a straight line can separate two groups, the best line is the one that is farthest from both.
//! Otherwise, the border is half-way between the nodes of different groups: the edges of a Voronoi diagram.
//! So any groups can be separated. Nodes that stand in blocks have tiles, and a border can follow their edges.

use std::f32::consts::PI;

use recraft_sim::order::Order;

use crate::geometry::{Point, Rect, limited, pt};

/// The number of directions that are tried for a straight line.
const DIRECTIONS: u32 = 48;

/// A line from one point to another. An endless line is stored as two of its points.
pub(super) type Line = (Point, Point);

/// The place of a node, and the number of its group.
#[derive(Clone, Copy, Debug)]
pub(super) struct Site {
    pub(super) at: Point,
    pub(super) side: usize,
}

/// The share of the stage that a node has, and the number of its group.
#[derive(Clone, Copy, Debug)]
pub(super) struct Tile {
    pub(super) frame: Rect,
    pub(super) side: usize,
}

#[derive(Clone, Debug)]
pub(super) enum Parting {
    Straight(Vec<Line>),
    /// The border is half-way between the nodes of different groups.
    Between(Vec<Site>),
    Tiled(Vec<Tile>),
}

impl Parting {
    /// The best way to separate these groups. If the user's own lines in `drawn` still separate them, they
    /// are used, and only move away from nodes.
    pub(super) fn of(sites: Vec<Site>, drawn: &[Line], clear: f32) -> Self {
        drawn_lines(drawn, &sites, clear)
            .or_else(|| straight(&sites, clear).map(|line| vec![line]))
            .map_or(Self::Between(sites), Self::Straight)
    }

    /// The lines inside a frame.
    pub(super) fn lines(&self, frame: Rect) -> Vec<Line> {
        match self {
            Self::Straight(lines) => {
                lines.iter().filter_map(|&line| inside(whole(line), &frame.corners())).collect()
            }
            Self::Between(sites) => borders(sites, frame),
            Self::Tiled(tiles) => common_edges(tiles),
        }
    }

    /// Whether each group is in one piece: the eye can go from node to node through all of it, and stays `clear` of the lines.
    pub(super) fn keeps_groups_whole(&self, sites: &[Site], frame: Rect, clear: f32) -> bool {
        if let Self::Straight(_) = self {
            return true;
        }
        let lines = self.lines(frame);
        let is_open = |way: Line| lines.iter().all(|line| gap(*line, way) > clear);
        let mut left = sites.to_vec();
        while let Some(first) = left.pop() {
            let mut reached = vec![first];
            while let Some(site) = reached.pop() {
                reached.extend(
                    left.extract_if(.., |next| next.side == site.side && is_open((site.at, next.at))),
                );
            }
            if left.iter().any(|site| site.side == first.side) {
                return false;
            }
        }
        true
    }

    /// The parts of a convex outline on the side of these nodes, which are in one group.
    pub(super) fn region(&self, outline: &[Point], group: &[Site]) -> Vec<Vec<Point>> {
        match self {
            Self::Straight(lines) => {
                let Some(first) = group.first() else { return Vec::new() };
                let clipped = lines.iter().fold(outline.to_vec(), |outline, line| {
                    let from = line.0;
                    let across = line.1.minus(line.0).left();
                    let towards =
                        if first.at.minus(from).dot(across) > 0.0 { across } else { across.times(-1.0) };
                    clipped(&outline, from, towards)
                });
                vec![clipped]
            }
            Self::Between(sites) => {
                let cell = |site: &Site| {
                    let others = sites.iter().filter(|other| other.side != site.side);
                    others.fold(outline.to_vec(), |outline, other| {
                        clipped(&outline, site.at.towards(other.at, 0.5), site.at.minus(other.at))
                    })
                };
                group.iter().map(cell).filter(|cell| cell.len() > 2).collect()
            }
            Self::Tiled(tiles) => {
                let own =
                    tiles.iter().filter(|tile| group.first().is_some_and(|site| site.side == tile.side));
                let part = |tile: &Tile| {
                    edges(&tile.frame.corners())
                        .fold(outline.to_vec(), |part, (at, inwards)| clipped(&part, at, inwards))
                };
                own.map(part).filter(|part| part.len() > 2).collect()
            }
        }
    }
}

/// The edges at which tiles of different groups touch. Edges that continue each other are one line.
fn common_edges(tiles: &[Tile]) -> Vec<Line> {
    let mut pieces: Vec<Line> = Vec::new();
    for one in tiles {
        for other in tiles.iter().filter(|other| other.side != one.side) {
            let (a, b) = (one.frame, other.frame);
            let from = pt(a.x.max(b.x), a.y.max(b.y));
            let to = pt(a.right().min(b.right()), a.bottom().min(b.bottom()));
            if (a.right() - b.x).abs() < 1.0 && to.y > from.y + 1.0 {
                pieces.push((from, pt(from.x, to.y)));
            } else if (a.bottom() - b.y).abs() < 1.0 && to.x > from.x + 1.0 {
                pieces.push((from, pt(to.x, from.y)));
            }
        }
    }
    pieces.order_by(|a, b| (a.0.x + a.0.y).total_cmp(&(b.0.x + b.0.y)));
    let is_upright = |line: &Line| (line.1.x - line.0.x).abs() < 1.0;
    let mut lines: Vec<Line> = Vec::new();
    for piece in pieces {
        match lines
            .iter_mut()
            .find(|line| line.1.distance(piece.0) < 1.0 && is_upright(line) == is_upright(&piece))
        {
            Some(line) => line.1 = piece.1,
            None => lines.push(piece),
        }
    }
    lines
}

/// The part of a convex outline on one side of a line. The line goes through `from`, and is perpendicular to
/// `towards`.
fn clipped(outline: &[Point], from: Point, towards: Point) -> Vec<Point> {
    let beyond = |at: Point| at.minus(from).dot(towards);
    let mut kept = Vec::with_capacity(outline.len() + 2);
    for (i, &at) in outline.iter().enumerate() {
        let next = outline[(i + 1) % outline.len()];
        let (here, there) = (beyond(at), beyond(next));
        if here >= 0.0 {
            kept.push(at);
        }
        if (here > 0.0 && there < 0.0) || (here < 0.0 && there > 0.0) {
            kept.push(at.towards(next, here / (here - there)));
        }
    }
    kept
}

/// The part of a line on the inner side of some borders, as two shares of its length. Each border has one
/// of its points, and the direction inwards.
fn within((from, to): Line, borders: impl IntoIterator<Item = (Point, Point)>) -> Option<(f32, f32)> {
    let way = to.minus(from);
    let (mut low, mut high) = (0.0_f32, 1.0_f32);
    for (at, inwards) in borders {
        let here = from.minus(at).dot(inwards);
        let by = way.dot(inwards);
        if by.abs() < 1e-6 {
            if here < 0.0 {
                return None;
            }
        } else if by > 0.0 {
            low = low.max(-here / by);
        } else {
            high = high.min(-here / by);
        }
    }
    (low < high).then_some((low, high))
}

/// The borders of a convex outline. Its points are clockwise on the screen.
fn edges(outline: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    let next = outline.iter().cycle().skip(1);
    outline.iter().zip(next).map(|(&at, next)| (at, next.minus(at).left().times(-1.0)))
}

/// The part of a line inside a convex outline.
pub(super) fn inside((from, to): Line, outline: &[Point]) -> Option<Line> {
    let (low, high) = within((from, to), edges(outline))?;
    Some((from.towards(to, low), from.towards(to, high)))
}

/// The parts of a line that are outside a box. There are at most two.
pub(super) fn outside((from, to): Line, room: &Rect) -> impl Iterator<Item = Line> {
    let (low, high) = within((from, to), edges(&room.corners())).unwrap_or((1.0, 1.0));
    let parts = [(from, from.towards(to, low)), (from.towards(to, high), to)];
    parts.into_iter().filter(|(from, to)| from.distance(*to) > 1.0)
}

/// The user's own lines, moved away from the nodes, if they separate the groups. If the last lines do not do
/// this any more, only the first ones are used.
fn drawn_lines(lines: &[Line], sites: &[Site], clear: f32) -> Option<Vec<Line>> {
    let beyond = |line: &Line, site: &Site| offset(line, site.at) > 0.0;
    let parts = |lines: &[Line]| {
        let place = |site: &Site| lines.iter().map(|line| beyond(line, site)).collect::<Vec<bool>>();
        let places: Vec<(usize, Vec<bool>)> = sites.iter().map(|site| (site.side, place(site))).collect();
        places.iter().enumerate().all(|(i, (side, place))| {
            places[i + 1..].iter().all(|(other, elsewhere)| (side == other) == (place == elsewhere))
        })
    };
    let count = (1..=lines.len()).rev().find(|&count| parts(&lines[..count]))?;
    let moved = |line: &Line| {
        let offsets = || sites.iter().map(|site| offset(line, site.at));
        let low = offsets().filter(|&offset| offset <= 0.0).fold(f32::MIN, f32::max);
        let high = offsets().filter(|&offset| offset > 0.0).fold(f32::MAX, f32::min);
        let margin = clear.min((high - low) / 2.0);
        shifted(*line, limited(0.0, low + margin, high - margin))
    };
    Some(lines[..count].iter().map(moved).collect())
}

/// The straight line between two groups that is farthest from both. `None` if it would touch a node.
fn straight(sites: &[Site], clear: f32) -> Option<Line> {
    let first = sites.first()?;
    let two = sites.iter().find(|site| site.side != first.side)?.side;
    if sites.iter().any(|site| site.side != first.side && site.side != two) {
        return None;
    }
    let mut widest: Option<(f32, Line)> = None;
    for turn in 0..2 * DIRECTIONS {
        let line = (first.at, first.at.plus(Point::unit(PI * turn as f32 / DIRECTIONS as f32)));
        let of = |side: usize| {
            sites.iter().filter(move |site| site.side == side).map(|site| offset(&line, site.at))
        };
        let (low, high) = (of(first.side).fold(f32::MIN, f32::max), of(two).fold(f32::MAX, f32::min));
        if high - low > widest.map_or(2.0 * clear, |(gap, _)| gap) {
            widest = Some((high - low, shifted(line, (low + high) / 2.0)));
        }
    }
    widest.map(|(_, line)| line)
}

/// The distance of a point from a line. It is positive on the left side.
fn offset((from, to): &Line, at: Point) -> f32 {
    at.minus(*from).dot(to.minus(*from).direction().left())
}

/// The distance of a point from the nearest point between the ends of a line.
pub(super) fn distance((from, to): Line, at: Point) -> f32 {
    let way = to.minus(from);
    let share = at.minus(from).dot(way) / way.dot(way).max(1e-6);
    from.towards(to, share.clamp(0.0, 1.0)).distance(at)
}

/// The least distance between two lines, from end to end. It is 0 if they cross.
fn gap(one: Line, other: Line) -> f32 {
    let parts = |line: &Line, ends: Line| (offset(line, ends.0) > 0.0) != (offset(line, ends.1) > 0.0);
    if parts(&one, other) && parts(&other, one) {
        return 0.0;
    }
    distance(one, other.0).min(distance(one, other.1)).min(distance(other, one.0)).min(distance(other, one.1))
}

/// Moves a line to its left.
fn shifted((from, to): Line, by: f32) -> Line {
    let aside = to.minus(from).direction().left().times(by);
    (from.plus(aside), to.plus(aside))
}

/// The line through two points, longer than any stage.
fn whole((from, to): Line) -> Line {
    let along = to.minus(from).direction().times(1e4);
    (from.minus(along), from.plus(along))
}

fn borders(sites: &[Site], stage: Rect) -> Vec<Line> {
    let mut lines = Vec::new();
    for (i, a) in sites.iter().enumerate() {
        for (j, b) in sites.iter().enumerate().skip(i + 1) {
            if a.side != b.side {
                lines.extend(border(sites, (i, a.at), (j, b.at), stage));
            }
        }
    }
    lines
}

/// The border between the cells of two sites. These are the points inside the stage that are equally far from
/// both, and not nearer to a third site.
fn border(sites: &[Site], (i, a): (usize, Point), (j, b): (usize, Point), stage: Rect) -> Option<Line> {
    let middle = a.towards(b, 0.5);
    let (from, to) = whole((middle, middle.plus(b.minus(a).left())));
    let others = sites.iter().enumerate().filter(|(k, _)| *k != i && *k != j);
    let nearer = others.map(|(_, site)| (a.towards(site.at, 0.5), a.minus(site.at)));
    let (low, high) = within((from, to), nearer.chain(edges(&stage.corners())))?;
    let border = (from.towards(to, low), from.towards(to, high));
    (border.0.distance(border.1) > 0.5).then_some(border)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// n1 and n2 are at the top, n3 and n4 at the bottom.
    fn square(sides: [usize; 4]) -> Vec<Site> {
        let places = [pt(0.0, 0.0), pt(100.0, 0.0), pt(0.0, 100.0), pt(100.0, 100.0)];
        places.into_iter().zip(sides).map(|(at, side)| Site { at, side }).collect()
    }

    fn area(outline: &[Point]) -> f32 {
        let next = |i: usize| outline[(i + 1) % outline.len()];
        outline
            .iter()
            .enumerate()
            .map(|(i, at)| (at.x * next(i).y - next(i).x * at.y) / 2.0)
            .sum::<f32>()
            .abs()
    }

    #[test]
    fn each_group_gets_its_own_side_of_the_line() {
        let frame = Rect::new(-50.0, -50.0, 200.0, 200.0);
        let sites = square([0, 0, 1, 1]);
        let parting = Parting::of(sites.clone(), &[], 10.0);
        let [(from, to)] = parting.lines(frame)[..] else { panic!("one line") };
        assert!((from.y - 50.0).abs() < 1e-3 && (to.y - 50.0).abs() < 1e-3);
        let upper = parting.region(&frame.corners(), &sites[..2]);
        assert!((area(&upper[0]) - 20_000.0).abs() < 1.0 && upper[0].iter().all(|at| at.y < 50.1));
    }

    #[test]
    fn groups_that_no_single_line_separates_get_equal_areas() {
        let frame = Rect::new(-50.0, -50.0, 200.0, 200.0);
        let sites = square([0, 1, 1, 0]);
        let parting = Parting::of(sites.clone(), &[], 10.0);
        assert_eq!(parting.lines(frame).len(), 4);
        let own = [sites[0], sites[3]];
        let regions = parting.region(&frame.corners(), &own);
        assert!((regions.iter().map(|one| area(one)).sum::<f32>() - 20_000.0).abs() < 1.0);
    }

    #[test]
    fn a_line_ends_at_the_outline() {
        let outline = Rect::new(0.0, 0.0, 100.0, 60.0).corners();
        let line = inside((pt(50.0, -500.0), pt(50.0, 500.0)), &outline).expect("it crosses");
        assert!(line.0.distance(pt(50.0, 0.0)) < 1e-2 && line.1.distance(pt(50.0, 60.0)) < 1e-2, "{line:?}");
        assert_eq!(inside((pt(-9.0, -500.0), pt(-9.0, 500.0)), &outline), None);
    }
}
