//! Places clients at the door of the cluster that they ask: in a row above its hull.

use recraft_protocol::types::ClientId;

use crate::geometry::{Point, pt};
use crate::hit::inside;

use super::{Home, Places, Plan};

/// Who stands at a door.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Guest {
    One(ClientId),
    /// All clients at this door for whom there is no room. The number is that of the group of nodes.
    Crowd(usize),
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
}

/// The width that a client needs, relative to its text size.
const SPEECH: f32 = 12.9;
/// The width that it uses if there is room.
const LONG_SPEECH: f32 = 18.0;
/// The clients that speak at one door.
const SPEAKERS_MAX: usize = 3;

/// The places of all clients. If there are too many, those with the latest requests speak.
pub(super) fn seats(plan: &Plan, places: &Places) -> Vec<Seat> {
    let (head, voice) = (places.head, places.voice());
    let mut seats = Vec::new();
    for (group, home) in places.homes.iter().enumerate() {
        let row = home.cell;
        let mut here: Vec<ClientId> =
            plan.clients.iter().filter(|(_, door)| *door == group).map(|(client, _)| *client).collect();
        let is_oval = home.contour.bend.x > 0.0;
        let most = ((row.w / (SPEECH * voice)) as usize).clamp(1, if is_oval { 2 } else { SPEAKERS_MAX });
        // Clients that have their answer just leave if there is no room for them.
        let is_crowded = plan.loaded || here.iter().skip(most).any(|client| plan.waiting.contains(client));
        // A crowd needs a place in the row, too, except below the corner of an oval.
        let below = is_oval && has_free_corners(home, places);
        here.truncate(if is_crowded && !below { (most - 1).max(1) } else { most });
        here.sort_unstable();
        let count = here.len() + usize::from(is_crowded && !below);
        let slot = row.w / count.max(if is_oval { most } else { 1 }) as f32;
        let room = slot.min(LONG_SPEECH * voice);
        let y = row.y + head.key + 0.5 * head.state;
        let left = |place: usize| {
            // The second client of an oval is at its right corner.
            if is_oval && place == 1 { row.right() - room } else { row.x + place as f32 * slot }
        };
        let seat = |guest, x: f32, y, room| Seat { guest, group, at: pt(x + voice, y), room };
        let spoken = here.iter().enumerate();
        seats.extend(spoken.map(|(place, &client)| {
            let room = if is_oval { room } else { slot };
            seat(Guest::One(client), left(place), y, room)
        }));
        if is_crowded && below && !here.is_empty() {
            seats.push(seat(Guest::Crowd(group), row.x, y + head.state, 0.6 * room));
        } else if is_crowded {
            seats.push(seat(Guest::Crowd(group), left(here.len()), y, room));
        }
    }
    seats
}

/// Whether there is room for clients beside the top of an oval.
pub(super) fn has_free_corners(home: &Home, places: &Places) -> bool {
    let (row, outline, room) = (home.cell, home.contour.outline(), SPEECH * places.voice());
    let bottom = row.y + places.head.total();
    ![row.x + room, row.right() - room].iter().any(|&x| inside(&outline, pt(x, bottom)))
}

/// The part of the stage for the key line and the clients of an oval. It reaches a little beyond the oval.
pub(super) fn above_oval(home: &Home, voice: f32) -> crate::geometry::Rect {
    let (area, hull, beyond) = (home.cell, home.contour.frame, 0.7 * SPEECH * voice);
    let left = (hull.x - beyond).max(area.x);
    let right = (hull.right() + beyond).min(area.right());
    crate::geometry::Rect { x: left, w: right - left, ..area }
}
