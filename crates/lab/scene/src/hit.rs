//! Finds the item under the pointer.

use recraft_protocol::types::{ClusterId, NodeId};

use crate::geometry::{Point, Rect, pt};
use crate::hand::nearest;
use crate::scene::{Face, FlightState, Link, Mark, Scene};
use crate::view::Target;

/// Every item can be pressed within at least this radius, so that fingers can hit it (44 pixels in diameter).
const TOUCH: f32 = 22.0;
/// You can catch a message from this distance. If several messages are near, the nearest counts.
const CATCH: f32 = 18.0;

/// The same distance for a finger, which covers the message.
const CATCH_TOUCH: f32 = 30.0;
const LINK_REACH: f32 = 9.0;
/// The longest stroke that cuts a single link, in radii of a node.
const SNIP_MAX: f32 = 2.5;

/// The item at this point. Messages come first, then nodes, clients and clusters. If there are several, the
/// nearest counts.
#[must_use]
pub fn hit(scene: &Scene, x: f32, y: f32) -> Option<Target> {
    find(scene, pt(x, y), CATCH)
}

/// The item under a finger. This is like [`hit`], but messages can be farther away.
#[must_use]
pub fn touch(scene: &Scene, x: f32, y: f32) -> Option<Target> {
    find(scene, pt(x, y), CATCH_TOUCH)
}

fn find(scene: &Scene, p: Point, catch: f32) -> Option<Target> {
    let nearest = |found: &mut dyn Iterator<Item = (Target, f32, f32)>| {
        found
            .filter(|(_, distance, reach)| distance <= reach)
            .min_by(|a, b| a.1.total_cmp(&b.1))
            .map(|(it, ..)| it)
    };
    let on_disc =
        scene.nodes().find(|node| node.at.distance(p) < 0.7 * node.radius).map(|node| Target::Node(node.id));
    let signs = scene.flights().filter(|flight| matches!(flight.fare, FlightState::Flying));
    let signs = signs.map(|flight| (flight.id, flight.at, flight.size.max(catch)));
    let specks = scene.specks().map(|speck| (speck.id, speck.at, catch));
    let mut flights = signs.chain(specks).map(|(id, at, reach)| (Target::Flight(id), at.distance(p), reach));
    let mut nodes = scene
        .nodes()
        .map(|node| (Target::Node(node.id), node.at.distance(p), (node.radius * 1.05).max(TOUCH)));
    let mut clients = scene
        .clients()
        .map(|client| (Target::Client(client.id), client.at.distance(p), (client.size * 1.4).max(TOUCH)));
    // The centre of a node always selects the node, even if a message passes over it.
    on_disc
        .or_else(|| nearest(&mut flights))
        .or_else(|| nearest(&mut nodes))
        .or_else(|| scene.target_on_board(p))
        .or_else(|| log_cell_at(scene, p).map(|(node, _)| Target::Node(node)))
        .or_else(|| nearest(&mut clients))
        .or_else(|| {
            scene.clients().find(|client| client.area().holds(p)).map(|client| Target::Client(client.id))
        })
        .or_else(|| island(scene, p))
        .or_else(|| cluster(scene, p))
}

/// The leader whose crown is at this point of a ring.
#[must_use]
pub fn crown_at(scene: &Scene, p: Point) -> Option<NodeId> {
    let mut leaders = scene.nodes().filter(|node| matches!(node.face, Face::Leader { .. }));
    let leader = leaders.find(|node| {
        let r = node.radius;
        Rect::new(node.at.x - 0.55 * r, node.at.y - 1.55 * r, 1.1 * r, 0.75 * r).holds(p)
    })?;
    Some(leader.id)
}

/// The node and the index of the log cell at this point of a ring.
pub fn log_cell_at(scene: &Scene, p: Point) -> Option<(NodeId, u64)> {
    scene.strips().find_map(|strip| {
        let cell = strip
            .cells
            .iter()
            .find(|cell| Rect::new(cell.x, strip.y, cell.w, strip.h).grown(2.0).holds(p))?;
        Some((strip.node, cell.index))
    })
}

/// The ends of the nearest line between two nodes, if it passes this point.
pub fn link_at(scene: &Scene, p: Point) -> Option<(NodeId, NodeId)> {
    let distances = links(scene).map(|link| (link.ends, link.path.at(nearest(&link.path, p)).distance(p)));
    let near = distances.filter(|(_, distance)| *distance <= LINK_REACH);
    near.min_by(|one, other| one.1.total_cmp(&other.1)).map(|(ends, _)| ends)
}

/// The ends of the only link that a short stroke crosses. A longer stroke means a partition.
pub fn snipped(scene: &Scene, from: Point, to: Point) -> Option<(NodeId, NodeId)> {
    if from.distance(to) > SNIP_MAX * scene.unit {
        return None;
    }
    let separates = |(start, end): (Point, Point), (one, other): (Point, Point)| {
        let is_left = |p: Point| p.minus(start).dot(end.minus(start).left()) > 0.0;
        is_left(one) != is_left(other)
    };
    let is_crossed = |link: &&Link| {
        let at = |step: u8| link.path.at(f32::from(step) / 16.0);
        let mut pieces = (0..16).map(|step| (at(step), at(step + 1)));
        pieces.any(|piece| separates(piece, (from, to)) && separates((from, to), piece))
    };
    let mut crossed = links(scene).filter(is_crossed).map(|link| link.ends);
    let (one, other) = crossed.next()?;
    if crossed.all(|ends| ends == (one, other) || ends == (other, one)) { Some((one, other)) } else { None }
}

fn links(scene: &Scene) -> impl Iterator<Item = &Link> {
    scene.marks.iter().filter_map(|mark| if let Mark::Link(link) = mark { Some(link) } else { None })
}

/// The key on the key line at this point.
#[must_use]
pub fn key_at(scene: &Scene, p: Point) -> Option<&str> {
    let mut keys = scene.keys().flat_map(|keys| keys.things.iter().enumerate().map(move |one| (keys, one)));
    let (_, (_, own)) =
        keys.find(|(keys, (place, _))| keys.room_of(*place).contains(&Rect::square(p, 0.0), 0.0))?;
    Some(&own.key)
}

/// Whether the manager is at this point.
#[must_use]
pub fn is_manager_at(scene: &Scene, p: Point) -> bool {
    scene.manager().is_some_and(|manager| manager.frame.holds(p))
}

/// A part of the stage that the user can drag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handle {
    /// The border with this number, on the key line of a planned split.
    Border(usize),
    /// The title of a cluster. The user can drop it on another cluster, to merge them.
    Title(ClusterId),
}

/// The handle at this point. A single cluster has none.
#[must_use]
pub fn handle(scene: &Scene, p: Point) -> Option<Handle> {
    let holds =
        |room: &Rect| (room.x..=room.right()).contains(&p.x) && (room.y..=room.bottom()).contains(&p.y);
    let near = |room: Rect| holds(&room.grown((TOUCH - room.h / 2.0).max(0.0)));
    let border = scene.keys().find_map(|keys| {
        let (grip, (_, plate)) = (keys.grip?, keys.plate()?);
        near(plate).then_some(Handle::Border(grip.border))
    });
    let title = || {
        let titles = scene.titles().map(|title| (title.cluster, title.room().grown(0.6 * title.size)));
        let keys = scene.keys().map(|keys| (keys.cluster, keys.frame));
        let has_nodes =
            |cluster: ClusterId| scene.hulls().any(|hull| hull.cluster == cluster && !hull.is_unknown);
        let all: Vec<_> = titles.chain(keys).filter(|(cluster, _)| has_nodes(*cluster)).collect();
        let several = all.iter().any(|(cluster, _)| *cluster != all[0].0);
        all.iter().find(|(_, room)| several && holds(room)).map(|(cluster, _)| Handle::Title(*cluster))
    };
    border.or_else(title)
}

/// The cluster whose outline is around this point.
#[must_use]
pub fn cluster_at(scene: &Scene, p: Point) -> Option<ClusterId> {
    match cluster(scene, p) {
        Some(Target::Cluster(cluster)) => Some(cluster),
        _ => None,
    }
}

/// An island is all that the picture has of an old cluster, so it selects this cluster.
fn island(scene: &Scene, p: Point) -> Option<Target> {
    scene.islands().find(|island| island.frame.holds(p)).map(|island| Target::Cluster(island.cluster))
}

fn cluster(scene: &Scene, p: Point) -> Option<Target> {
    let title = scene.titles().find(|title| {
        let room = title.room();
        let half = (room.w / 2.0).max(TOUCH);
        (title.at.x - p.x).abs() < half && (room.y..room.bottom()).contains(&p.y)
    });
    let hull = || scene.hulls().filter(|hull| inside(&hull.outline, p)).last();
    title.map(|title| title.cluster).or_else(|| hull().map(|hull| hull.cluster)).map(Target::Cluster)
}

/// Whether a point is inside a closed outline.
#[must_use]
pub fn inside(outline: &[Point], p: Point) -> bool {
    let mut within = false;
    for (i, a) in outline.iter().enumerate() {
        let b = outline[(i + 1) % outline.len()];
        if (a.y > p.y) != (b.y > p.y) && p.x < (b.x - a.x) * (p.y - a.y) / (b.y - a.y) + a.x {
            within = !within;
        }
    }
    within
}
