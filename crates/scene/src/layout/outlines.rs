//! Shapes one outline for each cluster, around exactly the nodes that are in it now.
//!
//! An outline is the rounded union of the [`rooms`](super::rooms) of its nodes. If nodes of another cluster stand between
//! them, a straight lane passes these nodes. If this does not help, the cluster has several outlines. No node moves for them.

use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId};

use crate::contour::{rounded, sides};
use crate::geometry::{Point, Rect, limited};
use crate::hit::inside;
use crate::order::Order;

use super::clearance::corner_radius;
use super::patchwork::{Patch, Patchwork};
use super::{Places, Reach, Spot};

#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    pub cluster: ClusterId,
    /// A closed line, clockwise.
    pub points: Vec<Point>,
    /// The box around it.
    pub frame: Rect,
    /// Its upper edges, as boxes without a height. A title stands below one of them. The highest comes first.
    pub ledges: Vec<Rect>,
}

impl Outline {
    /// A round outline, which has no place for a title.
    pub(super) fn of(cluster: ClusterId, points: Vec<Point>) -> Self {
        Self { cluster, frame: Rect::around(&points), points, ledges: Vec::new() }
    }
}

/// Half of the gap between two outlines in one block, if there is room for it. A cut fits into the gap.
const INSET_MAX: f32 = 11.0;
/// The narrowest lane, and the distance between a node and its outline beside a lane. In pixels.
const LANE: f32 = 7.0;
const CLEAR: f32 = 3.0;
/// The further distance between a log and its outline, if a lane can afford it. In radii.
const BELOW_LOG: f32 = 0.3;
/// At most this many pairs of rooms are tried for a lane.
const PAIRS_MAX: usize = 12;

/// What outlines are made of.
pub(super) struct Shaper<'a> {
    /// The cluster in which each node is now.
    pub(super) clusters: &'a Table<NodeId, ClusterId>,
    pub(super) rooms: &'a [Rect],
    /// The same rooms in sets. No outline reaches from one set into another.
    pub(super) districts: &'a [Vec<Rect>],
    pub(super) reach: Reach,
}

/// A node in its room.
#[derive(Clone, Copy)]
struct Tenant {
    room: Patch,
    /// The area that a lane must avoid.
    body: Rect,
}

/// The borders of all clusters.
struct Shapes {
    borders: Vec<(ClusterId, Vec<Point>)>,
}

impl Shapes {
    /// The number of borders too many. A cluster has one for each further piece, and for each hole.
    fn surplus(&self) -> usize {
        self.borders.windows(2).filter(|pair| pair[0].0 == pair[1].0).count()
    }

    fn are_in_one_piece(&self, one: &Patch, other: &Patch) -> bool {
        let holds = |border: &[Point], room: &Patch| inside(border, room.frame.centre());
        let mut own = self.borders.iter().filter(|(cluster, _)| *cluster == one.cluster);
        own.any(|(_, border)| holds(border, one) && holds(border, other))
    }
}

impl Shaper<'_> {
    /// Adds the outlines to `places`.
    pub(super) fn shape(&self, places: &mut Places) {
        let of_district = |rooms: &Vec<Rect>| self.shapes(rooms, places).borders;
        let shapes = Shapes { borders: self.districts.iter().flat_map(of_district).collect() };
        if self.reach == Reach::FULL {
            for (_, border) in &shapes.borders {
                places.clearance.add(border, &places.spots);
                // All outlines have the same radius, because they lie in each other's corners.
                places.corner = corner_radius(border, &places.spots, places.corner);
            }
        }
        let pieces = shapes.borders.into_iter().filter(|(_, border)| is_clockwise(border));
        let outline = |(cluster, border): (ClusterId, Vec<Point>)| Outline {
            ledges: ledges(&border),
            ..Outline::of(cluster, rounded(&border, places.corner))
        };
        let mut outlines: Vec<Outline> = pieces.map(outline).collect();
        if self.reach == Reach::FULL {
            for outline in &outlines {
                places.clearance.add_corners(&outline.points, &places.spots);
            }
        }
        let first_seat = |outline: &Outline| {
            self.rooms.iter().position(|room| inside(&outline.points, room.centre())).unwrap_or(usize::MAX)
        };
        outlines.sort_by_cached_key(first_seat);
        places.outlines = outlines;
    }

    fn shapes(&self, district: &[Rect], places: &Places) -> Shapes {
        let spots = &places.spots;
        let slack = |spot: &Spot| {
            let room = self.rooms.iter().find(|room| room.holds(spot.at))?;
            let node = self.reach.footprint(spot.at, spot.radius);
            Some(((room.w - node.w) / 2.0).min(room.bottom() - node.bottom()))
        };
        let inset = limited(spots.iter().filter_map(slack).fold(f32::MAX, f32::min) - CLEAR, 2.0, INSET_MAX);
        let tenant = |spot: &Spot| {
            let frame = *district.iter().find(|room| room.holds(spot.at))?;
            let body = self.reach.footprint(spot.at, spot.radius).grown(inset + CLEAR);
            Some(Tenant { room: Patch { frame, cluster: *self.clusters.get(&spot.node)? }, body })
        };
        let tenants: Vec<Tenant> = spots.iter().filter_map(tenant).collect();
        let rooms: Vec<Patch> = tenants.iter().map(|tenant| tenant.room).collect();
        let mut clusters: Vec<ClusterId> = rooms.iter().map(|room| room.cluster).collect();
        clusters.sort_unstable();
        clusters.dedup();
        let with = |lanes: &[Patch]| {
            let patchwork = Patchwork::of(&rooms, lanes);
            let of = |&own: &ClusterId| patchwork.borders(own, inset).into_iter().map(move |it| (own, it));
            Shapes { borders: clusters.iter().flat_map(of).collect() }
        };

        let mut lanes: Vec<Patch> = Vec::new();
        let mut shapes = with(&lanes);
        while shapes.surplus() > 0 {
            let candidates = possible_lanes(&tenants, &shapes, places, LANE + inset);
            let mut tried = candidates.into_iter().map(|lane| (lane, with(&[&lanes[..], &[lane]].concat())));
            let Some((lane, better)) = tried.find(|(_, it)| it.surplus() < shapes.surplus()) else {
                break;
            };
            lanes.push(lane);
            shapes = better;
        }
        shapes
    }
}

/// The lanes that could join two pieces of a cluster, the best first. The best ones leave room for a title above the nodes
/// that they pass, and for large cells below them.
fn possible_lanes(tenants: &[Tenant], shapes: &Shapes, places: &Places, narrowest: f32) -> Vec<Patch> {
    let mut pairs: Vec<(Patch, Patch)> = Vec::new();
    for (place, one) in tenants.iter().enumerate() {
        let own = tenants[..place].iter().filter(|other| other.room.cluster == one.room.cluster);
        let apart = own.filter(|other| !shapes.are_in_one_piece(&one.room, &other.room));
        pairs.extend(apart.map(|other| (one.room, other.room)));
    }
    pairs.order_by_key(|(one, other)| one.frame.centre().distance(other.frame.centre()) as i32);
    pairs.truncate(PAIRS_MAX);

    let mut lanes = Vec::new();
    // The gap between two rows of blocks takes nothing from another cluster.
    for &(Patch { frame, cluster }, other) in &pairs {
        let gaps = free_rows(frame.joined(&other.frame), &[frame, other.frame], 2.0 * narrowest);
        let is_free = |gap: &Rect| !tenants.iter().any(|it| it.room.frame.overlaps(&gap.grown(-1.0)));
        lanes.extend(gaps.into_iter().filter(is_free).map(|frame| Patch { frame, cluster }));
    }
    for title in [places.title_band, 0.0] {
        for &(Patch { frame, cluster }, other) in &pairs {
            let both = frame.joined(&other.frame);
            let is_in_the_way =
                |it: &&Tenant| it.room.cluster != cluster && it.room.frame.overlaps(&both.grown(-1.0));
            let with_title =
                |Tenant { body, .. }: &Tenant| Rect { y: body.y - title, h: body.h + title, ..*body };
            let bodies: Vec<Rect> = tenants.iter().filter(is_in_the_way).map(with_title).collect();
            let mut strips = free_rows(both, &bodies, narrowest);
            for strip in strips.iter_mut().filter(|strip| strip.y > both.y) {
                let spare = limited(strip.h - narrowest, 0.0, BELOW_LOG * places.radius);
                *strip = Rect { y: strip.y + spare, h: strip.h - spare, ..*strip };
            }
            let turned_bodies: Vec<Rect> = bodies.iter().copied().map(turned).collect();
            strips.extend(free_rows(turned(both), &turned_bodies, narrowest).into_iter().map(turned));
            lanes.extend(strips.into_iter().map(|frame| Patch { frame, cluster }));
        }
    }
    lanes
}

/// The strips across a box that touch none of the bodies and have at least this height. The highest comes first.
fn free_rows(frame: Rect, bodies: &[Rect], height: f32) -> Vec<Rect> {
    let mut bodies = bodies.to_vec();
    bodies.push(Rect { y: frame.bottom(), ..frame });
    bodies.order_by(|a, b| a.y.total_cmp(&b.y));
    let (mut strips, mut y) = (Vec::new(), frame.y);
    for body in bodies {
        let h = body.y.min(frame.bottom()) - y;
        if h >= height {
            strips.push(Rect { y, h, ..frame });
        }
        y = y.max(body.bottom());
    }
    strips.order_by(|a, b| b.h.total_cmp(&a.h));
    strips
}

/// The box with x and y swapped.
const fn turned(Rect { x, y, w, h }: Rect) -> Rect {
    Rect::new(y, x, h, w)
}

fn is_clockwise(border: &[Point]) -> bool {
    sides(border).map(|(from, to)| from.x * to.y - to.x * from.y).sum::<f32>() > 0.0
}

fn ledges(border: &[Point]) -> Vec<Rect> {
    let upper = sides(border).filter(|(from, to)| to.x > from.x + 1.0);
    let mut ledges: Vec<Rect> =
        upper.map(|(from, to)| Rect::new(from.x, from.y, to.x - from.x, 0.0)).collect();
    ledges.order_by_key(|ledge| (ledge.y as i32, ledge.x as i32));
    ledges
}
