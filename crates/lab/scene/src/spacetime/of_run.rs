//! Fills the chronicle with the past of a run.

use std::ops::Range;

use recraft_explain::glyph::Glyph;
use recraft_explain::words::messages;
use recraft_i18n::punctuation::with_colon;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::flight::{Endpoint, Fate, FlightId};
use recraft_sim::order::Order;
use recraft_sim::traffic::{End, Sent};
use recraft_sim::world::World;

use crate::kin::Kin;
use crate::short_names::ShortNames;
use crate::view::Target;

use super::chronicle::{Axis, Chronicle, Colour, Event, Life, Period, Standing, Way, Waypoint};
use super::diagram::{Annotations, Diagram, DiagramSettings, NAMES, Verdict};
use super::lives::{Lives, State};

/// The time that `look` shows, with its cone.
pub(super) fn chronicle<'a>(
    world: &'a World,
    lives: &'a Lives,
    look: &'a DiagramSettings<'a>,
) -> Chronicle<'a> {
    // The name of a cluster stands on the left of its first node. A single cluster leaves this room to the names.
    let labels_clusters = world.names().is_empty() || world.lineage().iter().count() > 1;
    let names = ShortNames::fitting(NAMES - if labels_clusters { 31.0 } else { 12.0 }, 12.0, world.names());
    let past = Past { world, lives, look, names, kin: Kin::of_all(world.lineage()) };
    let mut nodes: Vec<Life> = world
        .servers()
        .filter(|server| past.has_lane(server.id()))
        .map(|server| past.life(server.id(), server.node_or_disk().cluster()))
        .collect();
    // Spare nodes are last.
    nodes.order_by_key(|life| (life.cluster.is_none(), life.cluster, life.node));
    Chronicle {
        now_us: world.now_us() as f64,
        axis: Axis::Time,
        has_others: nodes.len() < world.servers().count(),
        nodes,
        labels_clusters,
        has_clients: world.clients().next().is_some(),
        events: past.events(),
        messages: past.messages(),
        way: Box::new(move |id| Some(past.way(world.traffic().get(id)?))),
    }
}

/// Whether one of these nodes sends or receives a message.
#[must_use]
pub fn involves(sent: &Sent, nodes: &NodeSet) -> bool {
    [sent.from, sent.to].into_iter().any(|end| matches!(end, Endpoint::Node(node) if nodes.contains(node)))
}

/// The words for the message under the pointer, or else for the selected one. Only the selected one has its fate.
pub(super) fn note(
    diagram: &Diagram,
    annotations: &Annotations,
    selection: Option<Target>,
    world: &World,
) -> Option<(FlightId, Verdict)> {
    let is_selected = |id| selection == Some(Target::Flight(id));
    let line = diagram.lines.iter().filter(|line| line.chosen).min_by_key(|line| is_selected(line.id))?;
    let name = messages::name(&world.traffic().get(line.id)?.cargo);
    let verdict = match &annotations.verdict {
        Some(verdict) if is_selected(line.id) => {
            Verdict { words: with_colon(name, &verdict.words), is_negative: verdict.is_negative }
        }
        _ => Verdict { words: name, is_negative: false },
    };
    Some((line.id, verdict))
}

struct Past<'a> {
    world: &'a World,
    lives: &'a Lives,
    look: &'a DiagramSettings<'a>,
    names: ShortNames,
    kin: Table<ClusterId, Kin>,
}

impl Past<'_> {
    /// The nodes with their own lanes, unless all have one.
    fn chosen_nodes(&self) -> Option<&NodeSet> {
        self.look.annotations.as_ref()?.nodes.as_ref()
    }

    fn has_lane(&self, node: NodeId) -> bool {
        self.chosen_nodes().is_none_or(|nodes| nodes.contains(node))
    }

    fn first_us(&self) -> u64 {
        self.look.from_us.max(0.0) as u64
    }

    fn last_us(&self) -> u64 {
        (self.look.from_us + self.look.span_us) as u64
    }

    fn colour(&self, state: State) -> Option<Colour> {
        Some(Colour { hue: self.kin.get(&state.cluster?)?.hue(), term: state.at.term })
    }

    fn colour_at(&self, node: NodeId, us: u64) -> Option<Colour> {
        self.colour(self.lives.state(node, us)?)
    }

    fn life(&self, node: NodeId, cluster: Option<ClusterId>) -> Life {
        let now_us = self.world.now_us();
        let mut periods = Vec::new();
        let mut stretches = self.lives.of(node).peekable();
        while let Some(stretch) = stretches.next() {
            let until_us = stretches.peek().map_or(now_us, |next| next.from_us);
            let is_before = (until_us as f64) < self.look.from_us;
            let is_after = stretch.from_us as f64 > self.look.from_us + self.look.span_us;
            if !is_before && !is_after {
                periods.extend(self.periods(node, stretch.from_us..until_us, stretch.state));
            }
        }
        let colour = self.colour_at(node, self.last_us().min(now_us));
        Life { node, name: self.names.of(node), cluster, colour, periods }
    }

    /// Divides a time at the end of the cone's past, and at the beginning of its future.
    fn periods(&self, node: NodeId, time: Range<u64>, state: State) -> Vec<Period> {
        let state = Standing { colour: self.colour(state), leads: state.leads, is_up: state.up };
        let period = |from_us: u64, to_us: u64, is_outside_cone| Period {
            from_us: from_us as f64,
            to_us: to_us as f64,
            state,
            is_outside_cone,
        };
        let Some(cone) = self.look.cone else { return vec![period(time.start, time.end, false)] };
        let (past, future) = cone.at(Endpoint::Node(node));
        let past = past.unwrap_or(0).clamp(time.start, time.end);
        let future = future.unwrap_or(u64::MAX).clamp(past, time.end);
        let mut parts = vec![
            period(time.start, past, false),
            period(past, future, true),
            period(future, time.end, false),
        ];
        parts.retain(|part| part.from_us < part.to_us);
        parts
    }

    fn events(&self) -> Vec<Event> {
        let mut events = Vec::new();
        for happening in self.lives.signs(self.first_us(), self.last_us()) {
            let node = happening.node;
            let at = happening.at;
            events.push(Event {
                seq: at.seq,
                node,
                at_us: at.us as f64,
                sign: happening.sign,
                colour: self.colour_at(node, at.us),
                is_in_focus: false,
                is_outside_cone: self.look.cone.is_some_and(|cone| !cone.has(Endpoint::Node(node), at)),
            });
        }
        events
    }

    fn messages(&self) -> Vec<(FlightId, Glyph)> {
        let traffic = self.world.traffic();
        let has_ended_before = |sent: &Sent| match sent.end {
            Some(End::Arrived(at) | End::Lost { at, .. }) => at.us < self.first_us(),
            None => false,
        };
        traffic
            .since(self.first_us().saturating_sub(traffic.longest_us()))
            .take_while(|sent| sent.at.us <= self.last_us())
            .filter(|sent| {
                !has_ended_before(sent) && self.chosen_nodes().is_none_or(|nodes| involves(sent, nodes))
            })
            .map(|sent| (sent.id, Glyph::of(&sent.cargo)))
            .collect()
    }

    fn way(&self, sent: &Sent) -> Way {
        let point = |us: u64, share: f32| Waypoint { at_us: us as f64, share };
        let mut way = Way {
            from: sent.from,
            to: sent.to,
            sent_us: sent.at.us as f64,
            reached: point(sent.at.us, 0.0),
            onward: None,
            is_lost: false,
            colour: if let Endpoint::Node(node) = sent.from {
                self.colour_at(node, sent.at.us)
            } else {
                None
            },
            is_outside_cone: self.look.cone.is_some_and(|cone| !cone.carries(sent)),
        };
        match sent.end {
            Some(End::Arrived(at)) => way.reached = point(at.us, 1.0),
            Some(End::Lost { at, way_permille, .. }) => {
                way.reached = point(at.us, f32::from(way_permille) / 1000.0);
                way.is_lost = true;
            }
            None => {
                let Some(flight) = self.world.flight(sent.id) else { return way };
                let now_us = self.world.now_us();
                way.reached =
                    point(now_us, flight.travelled_us(now_us) as f32 / flight.way_us().max(1) as f32);
                way.is_lost = matches!(flight.fate, Fate::Lost { at_us, .. } if at_us <= now_us);
                if !way.is_lost && !flight.is_held() {
                    way.onward = Some(point(flight.due_us, 1.0));
                }
            }
        }
        way
    }
}
