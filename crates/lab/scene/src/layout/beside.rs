//! Finds room for placed clients beside their nodes. If not even its symbol fits there, a client stands at the door of its node's cluster.

use recraft_protocol::types::NodeId;

use crate::geometry::{Point, Rect, pt};
use crate::hit::inside;

use super::clearance::LOG_WITH_TERMS;
use super::doors::{self, BRIEF_SPEECH};
use super::{Guest, Home, ISLAND_LABEL, Places, Plan, Reach, Seat};

/// The widths that a client tries, its height, and the gap to another one. Relative to its text size.
const WIDTHS: [f32; 2] = [15.0, BRIEF_SPEECH];
const HEIGHT: f32 = 2.0;
const GAP: f32 = 0.2;
/// The width of its symbol alone.
const SYMBOL: f32 = 2.0;
/// How far a client may be from the middle of its node, sideways and up or down. In radii.
const FARTHEST: f32 = 3.0;
/// A cut runs halfway between two nodes. It misses a symbol that is this much closer to its own node than to any other. In text sizes.
const LEAD: f32 = 3.0;
/// Half of the width that stays free for the log of a node, in radii.
const LOG_ASIDE: f32 = 1.7;

/// The seats of all clients. Placed ones stay inside this area.
pub(super) fn all_seats(plan: &Plan, places: &Places, area: Rect) -> Vec<Seat> {
    if plan.placed.is_empty() || !plan.uses.clients {
        return doors::seats(plan, places, &[]);
    }
    let voice = places.voice();
    let placed: Vec<Guest> = plan.placed.iter().map(|(guest, _)| *guest).collect();
    let mut at_doors = doors::seats(plan, places, &placed);
    let room_of = |seat: &Seat| Rect::new(seat.at.x - voice, seat.at.y - voice, seat.room, HEIGHT * voice);
    let mut beside_nodes = seats(plan, places, area, at_doors.iter().map(room_of).collect());
    if beside_nodes.len() < placed.len() {
        // Some must go to the doors after all, where they can need the whole row.
        let row_of = |home: &Home| {
            let row_of_crowd = if home.is_oval && plan.loaded { places.head.state } else { 0.0 };
            Rect { h: places.head.total() + row_of_crowd, ..home.cell }
        };
        beside_nodes = seats(plan, places, area, places.homes.iter().map(row_of).collect());
        let seated: Vec<Guest> = beside_nodes.iter().map(|seat| seat.guest).collect();
        at_doors = doors::seats(plan, places, &seated);
    }
    at_doors.extend(beside_nodes);
    at_doors
}

/// The seats of those placed clients that find room beside their nodes, and outside the boxes that are `taken`.
fn seats(plan: &Plan, places: &Places, area: Rect, mut taken: Vec<Rect>) -> Vec<Seat> {
    let voice = places.voice();
    taken.extend(obstacles(plan, places));
    let mut seats = Vec::new();
    for &(guest, node) in &plan.placed {
        let is_free =
            |room: &Rect| area.contains(room, 0.0) && !taken.iter().any(|other| other.overlaps(room));
        let outlines_at =
            |room: &Rect| places.outlines.iter().filter(|outline| touches(&outline.points, room)).count();
        let is_outside = |room: &Rect| is_free(room) && outlines_at(room) == 0;
        let is_on_one_outline = |room: &Rect| is_free(room) && outlines_at(room) <= 1;
        let find = |fits: &dyn Fn(&Rect) -> bool| {
            WIDTHS.into_iter().find_map(|width| nearest_room(node, width * voice, places, fits))
        };
        // On a small stage, the right side of a cut matters more than a large bubble.
        let room = find(&is_outside)
            .or_else(|| find(&is_on_one_outline))
            .or_else(|| nearest_room(node, SYMBOL * voice, places, &is_on_one_outline));
        let Some(room) = room else { continue };
        taken.push(room.frame.grown(GAP * voice));
        seats.push(Seat {
            guest,
            group: plan.group_of(node),
            at: room.symbol,
            room: room.frame.w.max(BRIEF_SPEECH * voice),
            speaks_to_left: room.speaks_to_left,
        });
    }
    seats
}

/// The key line, the nodes with their logs, and the room for titles and for the labels of islands.
fn obstacles(plan: &Plan, places: &Places) -> Vec<Rect> {
    let mut boxes: Vec<Rect> =
        places.homes.iter().map(|home| Rect { h: places.head.key, ..home.cell }).collect();
    let label = if places.is_ring() { 0.0 } else { ISLAND_LABEL };
    for spot in &places.spots {
        let node = Reach::FULL.footprint(spot.at, spot.radius);
        let corner = spot.at.plus(pt(-LOG_ASIDE, 1.0).times(spot.radius));
        let log_height = (LOG_WITH_TERMS - 1.0) * spot.radius;
        boxes.push(Rect { y: node.y - label, h: node.h + label, ..node });
        boxes.push(Rect::new(corner.x, corner.y, 2.0 * LOG_ASIDE * spot.radius, log_height + label));
    }
    if plan.titled {
        boxes.extend(places.outlines.iter().map(|outline| title_area(outline.frame, places)));
    }
    boxes
}

/// Where the title of an outline is: in the middle of a ring, or else at the top.
fn title_area(frame: Rect, places: &Places) -> Rect {
    if places.is_ring() {
        Rect::centred(frame.centre(), 10.0 * places.title_size, 4.0 * places.title_size)
    } else {
        Rect { h: places.title_band, ..frame }
    }
}

/// The box for a client and its bubble, and where in it the client's symbol is.
#[derive(Clone, Copy)]
struct Room {
    frame: Rect,
    symbol: Point,
    speaks_to_left: bool,
}

/// Of the boxes with this width that fit, the one whose symbol is closest to a node. No other node may be closer to the symbol,
/// so that it is on the node's side of a cut. If there is a choice, the bubble points away from the other nodes.
fn nearest_room(node: NodeId, width: f32, places: &Places, fits: &dyn Fn(&Rect) -> bool) -> Option<Room> {
    let own = places.spot(node)?.at;
    let voice = places.voice();
    let middle = Point::mean(places.spots.iter().map(|spot| spot.at));
    let cost = |room: &Room| {
        let distance = room.symbol.distance(own);
        let others = places.spots.iter().filter(|spot| spot.node != node);
        let lead = others.map(|other| other.at.distance(room.symbol) - distance).fold(f32::MAX, f32::min);
        let crowding = (LEAD * voice - lead).max(0.0);
        distance + crowding - 0.2 * room.frame.centre().distance(middle)
    };
    let step = voice / 2.0;
    let steps = (FARTHEST * places.radius / step) as i32;
    let mut best: Option<Room> = None;
    let mut least_cost = f32::MAX;
    // The row of the doors is only just high enough, so the steps could miss it.
    let doors_y = places.homes.iter().map(|home| home.cell.y + places.head.key + places.head.state / 2.0);
    for y in doors_y.chain((-steps..=steps).map(|row| own.y + row as f32 * step)) {
        for column in -steps..=steps {
            let symbol = pt(own.x + column as f32 * step, y);
            if places.spots.iter().any(|other| other.at.distance(symbol) < own.distance(symbol)) {
                continue;
            }
            for speaks_to_left in [false, true] {
                let left = if speaks_to_left { symbol.x + voice - width } else { symbol.x - voice };
                let frame = Rect::new(left, symbol.y - HEIGHT * voice / 2.0, width, HEIGHT * voice);
                let room = Room { frame, symbol, speaks_to_left };
                let cost = cost(&room);
                if cost < least_cost && fits(&frame) {
                    (best, least_cost) = (Some(room), cost);
                }
            }
        }
    }
    best
}

fn touches(outline: &[Point], room: &Rect) -> bool {
    outline.iter().any(|&point| room.holds(point))
        || room.corners().iter().any(|&corner| inside(outline, corner))
}
