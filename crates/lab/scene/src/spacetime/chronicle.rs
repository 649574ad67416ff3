//! What happened in the time that a diagram shows.
//!
//! A [`Chronicle`] is plain data, so a run (`of_run`) and the log of another cluster (`recraft-trace-scene`) can both fill it. It has no
//! pixels. Times are in microseconds, and can be before the beginning.

use recraft_explain::glyph::Glyph;
use recraft_protocol::types::{ClusterId, NodeId, Term};
use recraft_sim::flight::{Endpoint, FlightId};

use super::lives::Sign;

pub struct Chronicle<'a> {
    pub now_us: f64,
    pub axis: Axis,
    /// From top to bottom.
    pub nodes: Vec<Life>,
    /// Whether there are more nodes, which share one lane.
    pub has_others: bool,
    pub has_clients: bool,
    /// Whether the first node of each cluster has the name of the cluster beside it.
    pub labels_clusters: bool,
    /// In the order of their times.
    pub events: Vec<Event>,
    /// The messages that are on their way at some moment of this time.
    pub messages: Vec<(FlightId, Glyph)>,
    /// The way of one of them. It is a function, because only a few of very many messages are drawn.
    pub way: Box<dyn Fn(FlightId) -> Option<Way> + 'a>,
}

pub enum Axis {
    Time,
    /// The times are not real, so the axis shows where each new term begins, with its name.
    Terms(Vec<(f64, String)>),
}

/// The colour of a cluster, and a term that decides about its shade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Colour {
    pub hue: u16,
    pub term: Term,
}

pub struct Life {
    pub node: NodeId,
    pub name: String,
    /// Its present cluster, if the nodes are in the order of their clusters.
    pub cluster: Option<ClusterId>,
    /// Its colour at the end of the time.
    pub colour: Option<Colour>,
    pub periods: Vec<Period>,
}

/// A time in which the state of a node does not change.
#[derive(Clone, Copy, Debug)]
pub struct Period {
    pub from_us: f64,
    pub to_us: f64,
    pub state: Standing,
    pub is_outside_cone: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// `None` if its cluster or its term is unknown, or if it has no cluster.
    pub colour: Option<Colour>,
    pub leads: bool,
    pub is_up: bool,
}

pub struct Event {
    pub seq: u64,
    pub node: NodeId,
    pub at_us: f64,
    pub sign: Sign,
    pub colour: Option<Colour>,
    /// Whether the stage is about this event.
    pub is_in_focus: bool,
    pub is_outside_cone: bool,
}

pub struct Way {
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent_us: f64,
    /// How far the message is known to have come.
    pub reached: Waypoint,
    /// Where it goes from there, if it can still arrive.
    pub onward: Option<Waypoint>,
    pub is_lost: bool,
    /// The colour of the sender at that time.
    pub colour: Option<Colour>,
    pub is_outside_cone: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct Waypoint {
    pub at_us: f64,
    /// From 0 at the sender to 1 at the receiver.
    pub share: f32,
}
