//! Lets each message start at a *port* beside its sender, so that you can see and press it at the moment it is sent.
//!
//! The ports lie on a ring around the sender. A message takes the free one that is nearest to its direction. So messages that
//! leave together stand side by side, and none has a head start: each is always at the true share of its path. A message keeps
//! its port from frame to frame, so it does not jump when the run pauses or plays. Clients and the manager stand between words,
//! so they have further rings around the first.

use recraft_protocol::table::Table;
use recraft_sim::flight::FlightId;

use crate::board::grid::WayEnd;
use crate::geometry::{Bow, Point, Rect};
use crate::scene::FlightMark;

use super::space::Space;

/// The distance between the sender's rim and a port, and between two symbols. In halves of a symbol's size.
const OUTSIDE: f32 = 1.5;
const APART: f32 = 2.5;
/// The angle between two ports, and the number of ports on each side of a message's direction. From a port that is farther
/// around, the path would cross the sender.
const ANGLE: f32 = 0.175;
const PORTS_ASIDE: i8 = 9;
/// The number of rings around a client or the manager. After the first two, they end at the middle of a message's way.
const RINGS: u8 = 6;
/// To touch another message is so many times worse than to touch anything else, because a press may then catch the wrong one.
const ON_MESSAGE: f32 = 8.0;
/// Among more messages, there is no free port.
const MESSAGES_MAX: usize = 150;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Port {
    /// The ring beside the sender is 0.
    ring: u8,
    /// The number of steps around the sender, from the direction of the message.
    aside: i8,
}

impl Port {
    /// The ports of a ring. The nearest to the direction of the message comes first.
    fn on_ring(ring: u8) -> impl Iterator<Item = Self> {
        (0..=PORTS_ASIDE).flat_map(|steps| [-steps, steps]).skip(1).map(move |aside| Self { ring, aside })
    }

    /// Moves the beginning of a path from the sender's rim to this port. `size` is half of the size of a symbol.
    pub(super) fn lead(self, path: Bow, sender: WayEnd, size: f32) -> Bow {
        let ahead = path.from.minus(sender.at).direction();
        let (sin, cos) = libm::sincosf(ANGLE * f32::from(self.aside));
        let outward = ahead.times(cos).plus(ahead.left().times(sin));
        let from = sender.at.plus(outward.times(sender.gap + distance_of(self.ring, size)));
        Bow { from, control: path.control.plus(from.minus(path.from).times(0.5)), to: path.to }
    }
}

/// The distance between the sender's rim and a ring.
fn distance_of(ring: u8, size: f32) -> f32 {
    (OUTSIDE + APART * f32::from(ring)) * size
}

/// A message that needs a port.
pub(super) struct Departure {
    pub id: FlightId,
    pub sender: WayEnd,
    pub is_from_node: bool,
    /// From the rim of the sender.
    pub path: Bow,
    pub share: f32,
}

impl Departure {
    /// The ports that it can take, the best first.
    fn ports(&self, size: f32) -> impl Iterator<Item = Port> {
        let count = if self.is_from_node { 1 } else { RINGS };
        let half_way = 0.5 * self.path.from.distance(self.path.to);
        let rings = (0..count).take_while(move |&ring| ring < 2 || distance_of(ring, size) < half_way);
        rings.flat_map(Port::on_ring)
    }

    /// Half of the side of the square that its symbol needs. The data of a client are larger than other symbols.
    fn reach(&self, size: f32) -> f32 {
        if self.is_from_node { 0.9 * size } else { 0.5 * FlightMark::THING * size }
    }
}

/// The ports of the last frame.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ports {
    now_us: u64,
    /// With each port, the place of the sender for which it was chosen.
    taken: Table<FlightId, (Port, Point)>,
}

/// Gives out the ports of one frame.
pub(super) struct Departures {
    before: Ports,
    ports: Ports,
    /// Half of the size of a symbol.
    size: f32,
    /// The messages that have their ports.
    symbols: Vec<Point>,
    /// It is made when the first message needs it. Most frames have no new message.
    space: Option<Space>,
}

impl Departures {
    pub(super) fn after(before: Ports, now_us: u64, size: f32) -> Self {
        Self { before, ports: Ports { now_us, taken: Table::new() }, size, symbols: Vec::new(), space: None }
    }

    /// The port of a message. If it `needs_room`, it looks for a free one: when it appears, when its sender gets another place,
    /// and when time goes back.
    pub(super) fn port(
        &mut self,
        departure: &Departure,
        needs_room: bool,
        space: impl FnOnce() -> Space,
    ) -> Port {
        let known = self.before.taken.get(&departure.id).copied();
        let is_settled =
            self.before.now_us <= self.ports.now_us && known.is_some_and(|(_, at)| at == departure.sender.at);
        let mut port = known.map_or_default(|(port, _)| port);
        if !is_settled && needs_room && self.symbols.len() < MESSAGES_MAX {
            let space = self.space.take().unwrap_or_else(space);
            port = self.best(departure, port, &space);
            self.space = Some(space);
        }
        self.symbols.push(self.symbol(departure, port));
        self.ports.taken.insert(departure.id, (port, departure.sender.at));
        port
    }

    pub(super) fn into_ports(self) -> Ports {
        self.ports
    }

    /// The first free port, beginning with `present`. If none is free, the one at which the message covers least.
    fn best(&self, departure: &Departure, present: Port, space: &Space) -> Port {
        let mut best = (present, f32::INFINITY);
        for port in std::iter::once(present).chain(departure.ports(self.size)) {
            let covered = self.covered(departure, port, space);
            if covered < best.1 {
                best = (port, covered);
            }
            if covered < 1.0 {
                break;
            }
        }
        best.0
    }

    fn symbol(&self, departure: &Departure, port: Port) -> Point {
        port.lead(departure.path, departure.sender, self.size).at(departure.share)
    }

    /// About how many square pixels a message with this port would hide or lose.
    fn covered(&self, departure: &Departure, port: Port, space: &Space) -> f32 {
        let at = self.symbol(departure, port);
        let apart = APART * self.size;
        let near = Rect::square(at, apart);
        let others = self.symbols.iter().filter(|other| near.holds(**other));
        let overlap: f32 = others.map(|other| (apart - other.distance(at)).max(0.0).powi(2)).sum();
        ON_MESSAGE * overlap + space.covered_by(&Rect::square(at, departure.reach(self.size)))
    }
}
