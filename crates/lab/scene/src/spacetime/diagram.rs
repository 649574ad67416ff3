//! Computes the places of everything in a space-time diagram.

use std::ops::Range;

use recraft_explain::glyph::Glyph;
use recraft_i18n::t;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_sim::order::Order;

use super::chronicle::{Axis, Chronicle, Colour, Period, Waypoint};
use super::cone::Cone;
use super::lives::Sign;
use crate::geometry::{Point, pt};
use crate::palette::{Theme, step_of_term};
use crate::view::Target;

/// The settings of a diagram.
#[derive(Clone)]
pub struct DiagramSettings<'a> {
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
    /// `None` draws the plain diagram.
    pub annotations: Option<Annotations>,
}

/// What the timeline of the Sandbox adds to a diagram. It also gets large arrowheads, and a cross at each refusal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Annotations {
    /// The fate of the selected message.
    pub verdict: Option<Verdict>,
    /// The nodes that have their own lanes. The others share one. `None` means all nodes.
    pub nodes: Option<NodeSet>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub words: String,
    /// Whether the message does not get what it asks for.
    pub is_negative: bool,
}

/// The width of the area with the names of the lanes.
pub const NAMES: f32 = 58.0;
/// The height of the time axis.
pub const AXIS: f32 = 20.0;
/// The largest number of messages that are drawn.
pub const LINES_MAX: usize = 1_200;
/// The smallest distance between the labels of two terms.
const TERM_PX: f32 = 64.0;
/// The smallest distance between two symbols on the same lane.
const SIGN_PX: f32 = 4.0;
/// No name or symbol reaches farther above or below its lane.
const REACH_PX: f32 = 12.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The node, or `None` for the lane of all clients and for that of the other nodes.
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
pub struct MessageLine {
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
    pub lines: Vec<MessageLine>,
    pub signs: Vec<SignMark>,
    /// The place of the present, if it is visible.
    pub now_x: Option<f32>,
    /// The number of messages that are not drawn, because there are too many.
    pub left_out: usize,
    pub is_annotated: bool,
    /// In an annotated diagram, the name and the fate of a chosen message.
    pub note: Option<(FlightId, Verdict)>,
}

impl Diagram {
    /// The same diagram, with only what can be seen between these distances from its top. If it is annotated, its time axis
    /// moves up to stay in view.
    #[must_use]
    pub fn part(&self, heights: Range<f32>) -> Self {
        let near = heights.start - REACH_PX..heights.end + REACH_PX;
        let mut part = self.clone();
        if self.is_annotated {
            part.height = part.height.min(heights.end);
        }
        part.lanes.retain(|lane| near.contains(&lane.y));
        part.bands.retain(|band| near.contains(&band.from.y));
        part.signs.retain(|sign| near.contains(&sign.at.y));
        part.lines.retain(|line| {
            let end = line.onward.unwrap_or(line.to);
            line.from.y.min(end.y) < near.end && line.from.y.max(end.y) >= near.start
        });
        part
    }

    /// Gives everything in a chronicle its place, and leaves out what has no room.
    pub fn draw(chronicle: &Chronicle<'_>, look: &DiagramSettings<'_>) -> Self {
        let plan = Plan::new(chronicle, look);
        let now_x = plan.x(chronicle.now_us);
        let lines = plan.lines();
        Self {
            width: look.width,
            height: look.height,
            theme: look.theme,
            ticks: plan.ticks(),
            lanes: plan.lanes(),
            bands: plan.bands(),
            left_out: chronicle.messages.len().saturating_sub(lines.len()),
            lines,
            signs: plan.signs(),
            now_x: (now_x <= look.width).then_some(now_x),
            is_annotated: look.annotations.is_some(),
            note: None,
        }
    }
}

/// The hue and the shade.
fn hue(colour: Option<Colour>) -> Option<(u16, u8)> {
    colour.map(|colour| (colour.hue, step_of_term(colour.term)))
}

struct Plan<'a> {
    chronicle: &'a Chronicle<'a>,
    look: &'a DiagramSettings<'a>,
    /// The middle of the lane of each node.
    heights: Table<NodeId, f32>,
    others_y: Option<f32>,
    clients_y: Option<f32>,
    /// The pixels for one microsecond.
    scale: f64,
}

impl<'a> Plan<'a> {
    fn new(chronicle: &'a Chronicle<'a>, look: &'a DiagramSettings<'a>) -> Self {
        let nodes = &chronicle.nodes;
        let node_lanes = nodes.len() + usize::from(chronicle.has_others);
        let count = (node_lanes + usize::from(chronicle.has_clients)).max(1);
        let step = (look.height - AXIS) / count as f32;
        let y = |place: usize| (place as f32 + 0.5) * step;
        Self {
            chronicle,
            look,
            heights: nodes.iter().enumerate().map(|(place, life)| (life.node, y(place))).collect(),
            others_y: chronicle.has_others.then(|| y(nodes.len())),
            clients_y: chronicle.has_clients.then(|| y(node_lanes)),
            scale: f64::from(look.width - NAMES) / look.span_us.max(1.0),
        }
    }

    fn x(&self, us: f64) -> f32 {
        let x = (us - self.look.from_us) * self.scale;
        // Limit places far outside the diagram, but keep the direction of lines.
        NAMES + x.clamp(-1e6, 1e6) as f32
    }

    fn y(&self, end: Endpoint) -> Option<f32> {
        match end {
            Endpoint::Node(node) => self.heights.get(&node).copied().or(self.others_y),
            Endpoint::Client(_) => self.clients_y,
            Endpoint::Manager => None,
        }
    }

    fn is_chosen(&self, target: Target) -> bool {
        self.look.selection == Some(target) || self.look.hover == Some(target)
    }

    fn ticks(&self) -> Vec<Tick> {
        let Axis::Terms(terms) = &self.chronicle.axis else { return self.ticks_of_time() };
        let mut ticks: Vec<Tick> = Vec::new();
        for (us, term) in terms {
            let x = self.x(*us);
            if ticks.last().is_none_or(|last| x - last.x >= TERM_PX) {
                ticks.push(Tick { x, label: t!("term {term}", term) });
            }
        }
        ticks
    }

    fn ticks_of_time(&self) -> Vec<Tick> {
        let room = f64::from((self.look.width - NAMES).max(1.0));
        let step_us = step(self.look.span_us * 90.0 / room);
        let first = (self.look.from_us.max(0.0) / step_us).ceil() as u64;
        let last = ((self.look.from_us + self.look.span_us) / step_us).floor().max(0.0) as u64;
        (first..=last.min(first + 60))
            .map(|tick| {
                let us = tick as f64 * step_us;
                Tick { x: self.x(us), label: time(us, step_us) }
            })
            .collect()
    }

    fn lanes(&self) -> Vec<Lane> {
        let mut lanes = Vec::new();
        let mut cluster_above = None;
        for life in &self.chronicle.nodes {
            lanes.push(Lane {
                node: Some(life.node),
                name: life.name.clone(),
                y: self.heights[&life.node],
                selected: self.is_chosen(Target::Node(life.node))
                    || life.cluster.is_some_and(|cluster| self.is_chosen(Target::Cluster(cluster))),
                hue: hue(life.colour),
                group: if life.cluster == cluster_above || !self.chronicle.labels_clusters {
                    None
                } else {
                    life.cluster
                },
            });
            cluster_above = life.cluster;
        }
        for (y, name) in [(self.others_y, t!(in "lane": "others")), (self.clients_y, t!("clients"))] {
            lanes.extend(y.map(|y| Lane {
                node: None,
                name: name.into(),
                y,
                selected: false,
                hue: None,
                group: None,
            }));
        }
        lanes
    }

    fn bands(&self) -> Vec<Band> {
        let mut bands = Vec::new();
        for life in &self.chronicle.nodes {
            let band = |period: &Period| Band {
                from: pt(self.x(period.from_us).max(NAMES), self.heights[&life.node]),
                to: self.x(period.to_us).min(self.look.width),
                hue: hue(period.state.colour),
                leads: period.state.leads,
                up: period.state.is_up,
                dim: period.is_outside_cone,
            };
            bands.extend(life.periods.iter().map(band));
        }
        bands
    }

    /// If there are too many messages, first leaves out routine messages, then entries. If there are still too many, draws
    /// only every second one, every third one, and so on. A chosen message always stays.
    fn lines(&self) -> Vec<MessageLine> {
        let messages = &self.chronicle.messages;
        let count_from = |least: Weight| messages.iter().filter(|(_, glyph)| weight(*glyph) >= least).count();
        let fits = |least: &Weight| count_from(*least) <= LINES_MAX;
        let least = [Weight::Routine, Weight::Entries].into_iter().find(fits).unwrap_or(Weight::Story);
        let every = count_from(least).div_ceil(LINES_MAX).max(1);
        let is_chosen = |id: FlightId| self.is_chosen(Target::Flight(id));
        let mut lines = Vec::new();
        let important = messages.iter().filter(|(id, glyph)| weight(*glyph) >= least || is_chosen(*id));
        for (nth, &(id, glyph)) in important.enumerate() {
            if nth % every == 0 || is_chosen(id) {
                lines.extend(self.line(id, glyph));
            }
        }
        // Sort lines by their look, so that similar ones are drawn together. The selected line is on top.
        lines.order_by_key(|line| (line.chosen, !line.dim, line.weight, line.hue, line.id));
        lines
    }

    fn line(&self, id: FlightId, glyph: Glyph) -> Option<MessageLine> {
        let way = (self.chronicle.way)(id)?;
        let (from_y, to_y) = (self.y(way.from)?, self.y(way.to)?);
        let place = |point: Waypoint| pt(self.x(point.at_us), from_y + (to_y - from_y) * point.share);
        let chosen = self.is_chosen(Target::Flight(id));
        Some(MessageLine {
            id,
            glyph,
            from: pt(self.x(way.sent_us), from_y),
            to: place(way.reached),
            onward: way.onward.map(place),
            lost: way.is_lost,
            hue: hue(way.colour),
            weight: weight(glyph),
            chosen,
            dim: way.is_outside_cone && !chosen,
        })
    }

    /// If two symbols would cover each other, only the first is drawn. A plain dot gives way to any symbol, and the others only
    /// to the same symbol.
    fn signs(&self) -> Vec<SignMark> {
        let mut last_of_its_kind: Table<(NodeId, u8), f32> = Table::new();
        let mut last_drawn: Table<NodeId, f32> = Table::new();
        let mut marks = Vec::new();
        for event in &self.chronicle.events {
            let Some(&y) = self.heights.get(&event.node) else { continue };
            let x = self.x(event.at_us);
            let chosen = event.is_in_focus || self.is_chosen(Target::Event(event.seq));
            let before = match event.sign {
                Sign::Noted => last_drawn.get(&event.node).copied(),
                sign => last_of_its_kind.get(&(event.node, sign as u8)).copied(),
            };
            if !chosen && before.is_some_and(|before| x - before < SIGN_PX) {
                continue;
            }
            // Only a drawn symbol can cover another. Otherwise, a long series would shrink to its first symbol.
            last_of_its_kind.insert((event.node, event.sign as u8), x);
            last_drawn.insert(event.node, x);
            marks.push(SignMark {
                seq: event.seq,
                at: pt(x, y),
                sign: event.sign,
                hue: hue(event.colour),
                chosen,
                dim: event.is_outside_cone,
            });
        }
        marks
    }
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
