//! Computes the places of everything in a space-time diagram.

use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::flight::{Endpoint, Fate, Flight, FlightId};
use recraft_sim::traffic::{End, Sent};
use recraft_sim::world::World;
use recraft_telling::order::Order as _;
use recraft_words::t;

use crate::geometry::{Point, pt};
use crate::kin::Kin;
use crate::palette::{Theme, step_of_term};
use crate::view::Target;
use recraft_telling::glyph::Glyph;

use super::cone::Cone;
use super::lives::{Lives, Sign, State, Stretch};

/// The settings of a diagram.
#[derive(Clone)]
pub struct Look<'a> {
    /// In CSS pixels.
    pub width: f32,
    pub height: f32,
    pub theme: Theme,
    /// The time at the left edge, in microseconds.
    pub from_us: f64,
    /// The length of time that the diagram shows, in microseconds.
    pub span_us: f64,
    pub selection: Option<Target>,
    pub hover: Option<Target>,
    /// The past and the future of the selected item. Everything else is pale.
    pub cone: Option<&'a Cone>,
}

/// The width of the area with the names of the lanes.
pub const NAMES: f32 = 58.0;
/// The height of the time axis.
pub const AXIS: f32 = 20.0;
/// The largest number of messages that are drawn.
pub const LINES_MAX: usize = 1_200;

#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The node, or `None` for the lane of all clients.
    pub node: Option<NodeId>,
    pub name: String,
    /// The middle of its height.
    pub y: f32,
    pub selected: bool,
    /// The hue and the shade of the node at the right edge.
    pub hue: Option<(u16, u8)>,
    /// The cluster, if this is the first lane of its group.
    pub group: Option<ClusterId>,
}

/// A part of a lane, in which the state of the node does not change.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Band {
    pub from: Point,
    /// The right end, at the same height.
    pub to: f32,
    /// The hue and the shade. `None` for a spare node.
    pub hue: Option<(u16, u8)>,
    pub leads: bool,
    pub up: bool,
    /// Whether it is outside the cone.
    pub dim: bool,
}

/// The importance of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Heartbeats, acknowledgements, and messages of clients.
    Routine,
    Entries,
    /// Messages that change something, such as votes, snapshots, pulls and merges.
    Story,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Line {
    pub id: FlightId,
    pub glyph: Glyph,
    pub from: Point,
    /// The place at which it arrived or was lost, or its present place.
    pub to: Point,
    /// The place at which it will arrive, if it is in flight.
    pub onward: Option<Point>,
    pub lost: bool,
    /// The hue and the shade of the sender at that time.
    pub hue: Option<(u16, u8)>,
    pub weight: Weight,
    /// Whether it is selected or under the pointer.
    pub chosen: bool,
    /// Whether it is outside the cone.
    pub dim: bool,
}

/// The symbol of an event on a lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SignMark {
    pub seq: u64,
    pub at: Point,
    pub sign: Sign,
    /// The hue and the shade of the node at that time.
    pub hue: Option<(u16, u8)>,
    /// Whether its event is selected or under the pointer.
    pub chosen: bool,
    /// Whether it is outside the cone.
    pub dim: bool,
}

/// A line of the time axis, with its label.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    pub x: f32,
    pub label: String,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Diagram {
    /// In CSS pixels.
    pub width: f32,
    pub height: f32,
    pub theme: Theme,
    pub ticks: Vec<Tick>,
    pub lanes: Vec<Lane>,
    pub bands: Vec<Band>,
    pub lines: Vec<Line>,
    pub signs: Vec<SignMark>,
    /// The place of the present, if it is visible.
    pub now_x: Option<f32>,
    /// The number of messages that are not drawn, because there are too many.
    pub left_out: usize,
}

impl Diagram {
    #[must_use]
    pub fn of(world: &World, lives: &Lives, look: &Look) -> Self {
        let plan = Plan::new(world, lives, look);
        let mut diagram = Self {
            width: look.width,
            height: look.height,
            theme: look.theme,
            ticks: plan.ticks(),
            lanes: plan.lanes(),
            ..Self::default()
        };
        let now_x = plan.x(world.now_us());
        diagram.now_x = (now_x <= look.width).then_some(now_x);
        diagram.bands = plan.order.iter().flat_map(|&node| plan.bands(node)).collect();
        plan.messages(&mut diagram);
        diagram.signs = plan.signs();
        diagram
    }
}

/// The order of the lanes. Nodes are sorted by their present cluster. Spare nodes are last.
fn order(world: &World) -> Vec<NodeId> {
    let mut nodes: Vec<(Option<ClusterId>, NodeId)> =
        world.servers().map(|server| (server.node_or_disk().cluster(), server.id())).collect();
    nodes.order_by_key(|&(cluster, node)| (cluster.is_none(), cluster, node));
    nodes.into_iter().map(|(_, node)| node).collect()
}

struct Plan<'a> {
    world: &'a World,
    lives: &'a Lives,
    look: &'a Look<'a>,
    kin: Table<ClusterId, Kin>,
    order: Vec<NodeId>,
    heights: Table<Endpoint, f32>,
    clients_y: Option<f32>,
    scale: f64,
}

impl<'a> Plan<'a> {
    fn new(world: &'a World, lives: &'a Lives, look: &'a Look<'a>) -> Self {
        let order = order(world);
        let clients = world.clients().next().is_some();
        let count = (order.len() + usize::from(clients)).max(1);
        let step = (look.height - AXIS) / count as f32;
        let y = |place: usize| (place as f32 + 0.5) * step;
        let heights =
            order.iter().enumerate().map(|(place, &node)| (Endpoint::Node(node), y(place))).collect();
        let clients_y = clients.then(|| y(order.len()));
        let scale = f64::from(look.width - NAMES) / look.span_us.max(1.0);
        Self { world, lives, look, kin: Kin::of_all(world.lineage()), order, heights, clients_y, scale }
    }

    fn x(&self, us: u64) -> f32 {
        let x = (us as f64 - self.look.from_us) * self.scale;
        // Limit places far outside the diagram, but keep the direction of lines.
        NAMES + x.clamp(-1e6, 1e6) as f32
    }

    fn y(&self, end: Endpoint) -> Option<f32> {
        match end {
            Endpoint::Node(_) => self.heights.get(&end).copied(),
            Endpoint::Client(_) => self.clients_y,
            Endpoint::Manager => None,
        }
    }

    fn hue(&self, state: State) -> Option<(u16, u8)> {
        Some((self.kin.get(&state.cluster?)?.hue(), step_of_term(state.at.term)))
    }

    fn is_chosen(&self, target: Target) -> bool {
        self.look.selection == Some(target) || self.look.hover == Some(target)
    }

    fn ticks(&self) -> Vec<Tick> {
        let room = f64::from((self.look.width - NAMES).max(1.0));
        let step_us = step(self.look.span_us * 90.0 / room);
        let first = (self.look.from_us.max(0.0) / step_us).ceil() as u64;
        let last = ((self.look.from_us + self.look.span_us) / step_us).floor().max(0.0) as u64;
        (first..=last.min(first + 60))
            .map(|tick| {
                let us = tick as f64 * step_us;
                Tick { x: self.x(us as u64), label: time(us, step_us) }
            })
            .collect()
    }

    fn lanes(&self) -> Vec<Lane> {
        let end_us = (self.look.from_us + self.look.span_us).clamp(0.0, self.world.now_us() as f64) as u64;
        let mut group = None;
        let mut lane = |&node: &NodeId| {
            let state = self.lives.state(node, end_us);
            let cluster = self.world.server(node).and_then(|server| server.node_or_disk().cluster());
            let begins = cluster.filter(|_| group != cluster);
            group = cluster;
            Lane {
                node: Some(node),
                name: node.to_string(),
                y: self.heights.get(&Endpoint::Node(node)).copied().unwrap_or_default(),
                selected: self.is_chosen(Target::Node(node))
                    || cluster.is_some_and(|cluster| self.is_chosen(Target::Cluster(cluster))),
                hue: state.and_then(|state| self.hue(state)),
                group: begins,
            }
        };
        let mut lanes: Vec<Lane> = self.order.iter().map(&mut lane).collect();
        lanes.extend(self.clients_y.map(|y| Lane {
            node: None,
            name: t!("clients").into(),
            y,
            selected: false,
            hue: None,
            group: None,
        }));
        lanes
    }

    fn bands(&self, node: NodeId) -> Vec<Band> {
        let place = Endpoint::Node(node);
        let Some(y) = self.y(place) else { return Vec::new() };
        let life: Vec<&Stretch> = self.lives.of(node).collect();
        let end_us = self.look.from_us + self.look.span_us;
        let mut bands = Vec::new();
        for (nth, stretch) in life.iter().enumerate() {
            let until_us = life.get(nth + 1).map_or(self.world.now_us(), |next| next.from_us);
            if (until_us as f64) < self.look.from_us || stretch.from_us as f64 > end_us {
                continue;
            }
            let band = |from_us: u64, to_us: u64, dim| Band {
                from: pt(self.x(from_us).max(NAMES), y),
                to: self.x(to_us).min(self.look.width),
                hue: self.hue(stretch.state),
                leads: stretch.state.leads,
                up: stretch.state.up,
                dim,
            };
            let whole = (stretch.from_us, until_us);
            match self.look.cone {
                None => bands.push(band(whole.0, whole.1, false)),
                Some(cone) => {
                    let (past, future) = cone.at(place);
                    let lit = (past.unwrap_or(0), future.unwrap_or(u64::MAX));
                    bands.extend(in_cone(whole, lit).map(|(from, to, dim)| band(from, to, dim)));
                }
            }
        }
        bands
    }

    fn messages(&self, diagram: &mut Diagram) {
        let traffic = self.world.traffic();
        let (from_us, to_us) =
            (self.look.from_us.max(0.0) as u64, (self.look.from_us + self.look.span_us) as u64);
        let shown = || {
            let near = traffic.since(from_us.saturating_sub(traffic.longest_us()));
            near.take_while(move |sent| sent.at.us <= to_us).filter(move |sent| ended_us(sent) >= from_us)
        };
        let mut counts = [0_usize; 3];
        for sent in shown() {
            counts[weight(Glyph::of(&sent.cargo)) as usize] += 1;
        }
        // If there are too many messages, first leave out routine messages, then entries. If there are still
        // too many, draw only every second one, every third one, and so on.
        let all: usize = counts.iter().sum();
        let (least, count) = if all <= LINES_MAX {
            (Weight::Routine, all)
        } else if counts[1] + counts[2] <= LINES_MAX {
            (Weight::Entries, counts[1] + counts[2])
        } else {
            (Weight::Story, counts[2])
        };
        let every = count.div_ceil(LINES_MAX).max(1);
        let kept = shown().filter(|sent| {
            weight(Glyph::of(&sent.cargo)) >= least || self.is_chosen(Target::Flight(sent.id))
        });
        let kept = kept
            .enumerate()
            .filter(|(nth, sent)| nth % every == 0 || self.is_chosen(Target::Flight(sent.id)));
        diagram.lines.extend(kept.filter_map(|(_, sent)| self.line(sent)));
        diagram.left_out = all.saturating_sub(diagram.lines.len());
        // Sort lines by their look, so that similar ones are drawn together. The selected line is on top.
        diagram.lines.order_by_key(|line| (line.chosen, !line.dim, line.weight, line.hue, line.id));
    }

    fn line(&self, sent: &Sent) -> Option<Line> {
        let (from_y, to_y) = (self.y(sent.from)?, self.y(sent.to)?);
        let from = pt(self.x(sent.at.us), from_y);
        let way = |us: u64, share: f32| pt(self.x(us), from_y + (to_y - from_y) * share);
        let (to, onward, lost) = match sent.end {
            Some(End::Arrived(at)) => (way(at.us, 1.0), None, false),
            Some(End::Lost { at, way_permille, .. }) => {
                (way(at.us, f32::from(way_permille) / 1000.0), None, true)
            }
            None => match self.world.flight(sent.id) {
                Some(flight) => self.aloft(flight, &way),
                None => (from, None, false),
            },
        };
        let glyph = Glyph::of(&sent.cargo);
        let state = match sent.from {
            Endpoint::Node(node) => self.lives.state(node, sent.at.us),
            Endpoint::Client(_) | Endpoint::Manager => None,
        };
        let chosen = self.is_chosen(Target::Flight(sent.id));
        Some(Line {
            id: sent.id,
            glyph,
            from,
            to,
            onward,
            lost,
            hue: state.and_then(|state| self.hue(state)),
            weight: weight(glyph),
            chosen,
            dim: !chosen && self.look.cone.is_some_and(|cone| !cone.carries(sent)),
        })
    }

    /// A message in flight: its present place, and the place at which it will arrive.
    fn aloft(&self, flight: &Flight, way: &impl Fn(u64, f32) -> Point) -> (Point, Option<Point>, bool) {
        let now_us = self.world.now_us();
        let share = flight.travelled_us(now_us) as f32 / flight.way_us().max(1) as f32;
        let lost = matches!(flight.fate, Fate::Lost { at_us, .. } if at_us <= now_us);
        let onward = (!lost && !flight.is_held()).then(|| way(flight.due_us, 1.0));
        (way(now_us, share), onward, lost)
    }

    fn signs(&self) -> Vec<SignMark> {
        let from_us = self.look.from_us.max(0.0) as u64;
        let to_us = (self.look.from_us + self.look.span_us) as u64;
        let mut last: Table<(NodeId, u8), f32> = Table::new();
        let mut marks = Vec::new();
        for happening in self.lives.signs(from_us, to_us) {
            let place = Endpoint::Node(happening.node);
            let Some(y) = self.y(place) else { continue };
            let x = self.x(happening.at.us);
            let chosen = self.is_chosen(Target::Event(happening.at.seq));
            // If two symbols would cover each other, draw only one.
            let before = last.insert((happening.node, happening.sign as u8), x);
            if !chosen && before.is_some_and(|before| x - before < 4.0) {
                continue;
            }
            marks.push(SignMark {
                seq: happening.at.seq,
                at: pt(x, y),
                sign: happening.sign,
                hue: self.lives.state(happening.node, happening.at.us).and_then(|state| self.hue(state)),
                chosen,
                dim: self.look.cone.is_some_and(|cone| !cone.has(place, happening.at)),
            });
        }
        marks
    }
}

/// The time at which a message arrived or was lost. A message in flight has no end yet.
fn ended_us(sent: &Sent) -> u64 {
    match sent.end {
        Some(End::Arrived(at) | End::Lost { at, .. }) => at.us,
        None => u64::MAX,
    }
}

/// Divides a time at the end of the past and at the beginning of the future. For each part, the result says
/// whether it is between them, which means outside the cone.
fn in_cone((from, to): (u64, u64), (past, future): (u64, u64)) -> impl Iterator<Item = (u64, u64, bool)> {
    let (past, future) = (past.clamp(from, to), future.clamp(from, to).max(past.clamp(from, to)));
    [(from, past, false), (past, future, true), (future, to, false)].into_iter().filter(|(a, b, _)| a < b)
}

/// The importance of a message with this symbol.
#[must_use]
pub const fn weight(glyph: Glyph) -> Weight {
    match glyph {
        Glyph::Heartbeat
        | Glyph::Ack
        | Glyph::Housekeeping
        | Glyph::Request
        | Glyph::Reply
        | Glyph::ReplyElsewhere => Weight::Routine,
        Glyph::Append | Glyph::AppendRefused => Weight::Entries,
        _ => Weight::Story,
    }
}

/// The smallest step of 1, 2 or 5 times a power of ten that is not less than `least_us`.
fn step(least_us: f64) -> f64 {
    let mut step = 1.0;
    loop {
        for factor in [1.0, 2.0, 5.0] {
            if step * factor >= least_us || step > 1e12 {
                return step * factor;
            }
        }
        step *= 10.0;
    }
}

/// A time on the axis. Smaller steps need more digits.
fn time(us: f64, step_us: f64) -> String {
    if step_us < 1_000.0 {
        format!("{:.3} ms", us / 1_000.0)
    } else if step_us < 1_000_000.0 {
        format!("{:.0} ms", us / 1_000.0)
    } else {
        format!("{:.0} s", us / 1_000_000.0)
    }
}

#[cfg(test)]
mod tests;
