//! Places clients at the door of the cluster that they ask: in a row above its hull.

use recraft_protocol::types::ClientId;
use recraft_sim::order::Order;

use crate::geometry::{Point, pt};
use crate::hit::inside;

use super::{Home, Places, Plan};

/// Who stands at a door, or beside a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Guest {
    One(ClientId),
    /// All clients at this door for whom there is no room. The number is that of the group of nodes.
    Crowd(usize),
    /// All clients of a load that stands beside its node.
    Load,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    pub guest: Guest,
    /// The number of the group of nodes that the client asks.
    pub group: usize,
    /// The middle of the client's symbol.
    pub at: Point,
    /// The width for the client and for what it says.
    pub room: f32,
    /// Whether this width is on the left of the symbol. At a door, it is on the right.
    pub speaks_to_left: bool,
}

/// The width that a client needs, relative to its text size.
const SPEECH: f32 = 12.9;
/// Two clients manage with this width each. Many captions are about both, and a narrow phone has no more.
pub(super) const BRIEF_SPEECH: f32 = 11.2;
/// The width that it uses if there is room.
const LONG_SPEECH: f32 = 18.0;
/// The clients that speak at one door.
const SPEAKERS_MAX: usize = 3;

/// The places of all clients that are not `seated` yet. If there are too many, those with the latest requests speak.
pub(super) fn seats(plan: &Plan, places: &Places, seated: &[Guest]) -> Vec<Seat> {
    let is_seated = |guest: Guest| seated.contains(&guest);
    let head = places.head;
    let voice = places.voice();
    let mut seats = Vec::new();
    for (group, home) in places.homes.iter().enumerate() {
        let row = home.cell;
        let mut here: Vec<ClientId> =
            plan.clients.iter().filter(|(_, door)| *door == group).map(|(client, _)| *client).collect();
        here.retain(|&client| !is_seated(Guest::One(client)));
        let has_load = match plan.node_beside(Guest::Load) {
            Some(node) => plan.group_of(node) == group && !is_seated(Guest::Load),
            None => plan.loaded,
        };
        let is_oval = home.is_oval;
        let fewest = if row.w >= 2.0 * BRIEF_SPEECH * voice { 2 } else { 1 };
        let most =
            ((row.w / (SPEECH * voice)) as usize).clamp(fewest, if is_oval { 2 } else { SPEAKERS_MAX });
        // Clients that have their answer just leave if there is no room for them.
        let is_crowded = has_load || here.iter().skip(most).any(|client| plan.waiting.contains(client));
        // A crowd needs a place in the row, too, except below the corner of an oval.
        let below = is_oval && has_free_corners(places);
        here.truncate(if is_crowded && !below { (most - 1).max(1) } else { most });
        let corners =
            (is_oval && most == 2 && (below || !is_crowded)).then(|| corners(&here, plan, home, places));
        if corners.is_none() {
            // Placed clients stand in the order of their nodes, so that their lines do not cross.
            let node_x =
                |client: ClientId| Some(places.spot(plan.node_beside(Guest::One(client))?)?.at.x as i32);
            here.order_by_key(|&client| (node_x(client), client));
        }
        let count = here.len() + usize::from(is_crowded && !below);
        let slot = row.w / count.max(1) as f32;
        let room = slot.min(LONG_SPEECH * voice);
        let y = row.y + head.key + 0.5 * head.state;
        let left = |place: usize| {
            // The second client of an oval is at its right corner.
            if is_oval && place == 1 { row.right() - room } else { row.x + place as f32 * slot }
        };
        let seat =
            |guest, x: f32, y, room| Seat { guest, group, at: pt(x + voice, y), room, speaks_to_left: false };
        let mut spoken: Vec<_> = here.iter().enumerate().collect();
        spoken.order_by_key(|(_, client)| **client);
        seats.extend(spoken.into_iter().map(|(place, &client)| {
            let room = if is_oval { room } else { slot };
            seat(Guest::One(client), left(corners.map_or(place, |corners| corners[place])), y, room)
        }));
        if is_crowded && below && !here.is_empty() {
            seats.push(seat(Guest::Crowd(group), row.x, y + head.state, 0.6 * room));
        } else if is_crowded {
            seats.push(seat(Guest::Crowd(group), left(here.len()), y, room));
        }
    }
    seats
}

/// The corners of an oval for its two clients: 0 is left, and 1 is right. A client stands near the node that was chosen for
/// it, so that no cut is between them. Any other client always prefers the same corner.
fn corners(clients: &[ClientId], plan: &Plan, home: &Home, places: &Places) -> [usize; 2] {
    let near = |client: &ClientId| {
        let (_, node) = plan.named.iter().find(|(own, _)| own == client)?;
        let aside = places.spot(*node)?.at.x - home.frame.centre().x;
        (aside.abs() > 1.0).then_some(usize::from(aside > 0.0))
    };
    let usual = |client: &ClientId| usize::from(client.0.is_multiple_of(2));
    let of_second =
        |wish: &dyn Fn(&ClientId) -> Option<usize>| clients.get(1).and_then(wish).map(|it| 1 - it);
    let first = clients.first().and_then(near).or_else(|| of_second(&near));
    let first = first
        .or_else(|| of_second(&|client| Some(usual(client))))
        .or(clients.first().map(usual))
        .unwrap_or(0);
    [first, 1 - first]
}

/// Whether there is room for clients beside the top of an oval.
pub(super) fn has_free_corners(places: &Places) -> bool {
    let (Some(home), Some(outline)) = (places.homes.first(), places.outlines.first()) else { return true };
    let row = home.cell;
    let room = (LONG_SPEECH * places.voice()).min(row.w / 2.0);
    let bottom = row.y + places.head.total();
    places.head.state == 0.0
        || ![row.x + room, row.right() - room].iter().any(|&x| inside(&outline.points, pt(x, bottom)))
}

/// The part of the stage for the key line and the clients of an oval. It reaches a little beyond the oval.
pub(super) fn above_oval(home: &Home, voice: f32) -> crate::geometry::Rect {
    let area = home.cell;
    let hull = home.frame;
    let beyond = 0.8 * LONG_SPEECH * voice;
    let left = (hull.x - beyond).max(area.x);
    let right = (hull.right() + beyond).min(area.right());
    crate::geometry::Rect { x: left, w: right - left, ..area }
}
