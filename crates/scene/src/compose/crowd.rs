//! Draws very many messages together. Messages of the same kind and colour become dots with trails. If one
//! node has sent the same message to many nodes, their number is written once. Selected, held and lost
//! messages are still drawn separately. So are those for configuration changes, elections, splits, merges and
//! pulls.

use recraft_sim::flight::{Endpoint, Flight};
use recraft_telling::order::Order as _;

use crate::facts::Facts;
use crate::geometry::{Bow, Point};
use crate::motion::Motion;
use crate::palette::Ink;
use crate::scene::{Fare, Mark, Scene, Speck, Swarm, Words};
use crate::view::{Grip, Target, View};
use recraft_telling::glyph::Glyph;
use recraft_telling::words::messages::carried_change;

use super::flights::{ink, progress};

/// If a node has sent at least this many messages at once, their number is written.
const FAN: usize = 8;
const FANS_MOST: usize = 3;
/// The length of a trail, as a share of the way.
const TRAIL: f32 = 0.08;

/// Entries that a node has sent to many nodes at once.
struct Fan {
    /// The node and the time.
    sent: (Endpoint, u64),
    from: Point,
    middle: Point,
    count: usize,
    ink: Ink,
}

/// Messages that are drawn together.
#[derive(Default)]
pub(super) struct Crowd {
    swarms: Vec<Swarm>,
    fans: Vec<Fan>,
}

impl Crowd {
    /// Adds a message if it can be drawn together with others. Returns whether it was added.
    pub(super) fn takes(
        &mut self,
        facts: &Facts,
        (view, motion): (&View, &Motion),
        flight: &Flight,
        path: &Bow,
        size: f32,
    ) -> bool {
        let glyph = Glyph::of(&flight.cargo);
        let usual =
            matches!(glyph, Glyph::Append | Glyph::Heartbeat | Glyph::Ack | Glyph::Request | Glyph::Reply);
        let own = Some(Target::Flight(flight.id));
        let carried = matches!(view.grip, Grip::Flight(held, _) if held == flight.id);
        let looked_at = view.selection == own || view.hover == own || carried;
        let (share, fare) = progress(flight, facts.now_us, motion);
        if !usual
            || looked_at
            || fare != Fare::Flying
            || flight.is_held()
            || carried_change(&flight.cargo).is_some()
        {
            return false;
        }
        let share = if view.reduced_motion { 0.5 } else { share };
        let (ink, at) = (ink(facts, &flight.cargo), path.at(share));
        let tail = if glyph == Glyph::Heartbeat { at } else { path.at((share - TRAIL).max(0.0)) };
        let alike = self.swarms.iter().position(|swarm| (swarm.glyph, swarm.ink) == (glyph, ink));
        let place = alike.unwrap_or_else(|| {
            self.swarms.push(Swarm { glyph, ink, size: size * 0.8, specks: Vec::new() });
            self.swarms.len() - 1
        });
        self.swarms[place].specks.push(Speck { id: flight.id, at, tail });
        if glyph == Glyph::Append {
            self.count((flight.from, flight.sent_us), (path.from, at), ink);
        }
        true
    }

    fn count(&mut self, sent: (Endpoint, u64), (from, at): (Point, Point), ink: Ink) {
        match self.fans.iter_mut().rev().find(|fan| fan.sent == sent) {
            Some(fan) => (fan.middle, fan.count) = (fan.middle.plus(at), fan.count + 1),
            None => self.fans.push(Fan { sent, from, middle: at, count: 1, ink }),
        }
    }

    /// Adds the messages to the picture. Heartbeats are at the back. All messages are behind the nodes, so
    /// that they do not cover the names.
    pub(super) fn settle(mut self, scene: &mut Scene, word: f32) {
        self.swarms.order_by_key(|swarm| swarm.glyph != Glyph::Heartbeat);
        let nodes = scene.marks.iter().position(|mark| matches!(mark, Mark::Strip(_) | Mark::Node(_)));
        let nodes = nodes.unwrap_or(scene.marks.len());
        scene.marks.splice(nodes..nodes, self.swarms.into_iter().map(Mark::Swarm));
        // Write a number only where its messages have already spread, and where it does not cover another
        // number.
        let mut written: Vec<Point> = Vec::new();
        for fan in self.fans.into_iter().rev().filter(|fan| fan.count >= FAN) {
            let at = fan.middle.times(1.0 / fan.count as f32);
            let clear = written.iter().all(|other| other.distance(at) > 4.0 * word);
            if written.len() == FANS_MOST || !clear || fan.from.distance(at) < 4.0 * scene.unit {
                continue;
            }
            written.push(at);
            let count = Words::new(format!("\u{d7}{}", fan.count), at, word, fan.ink);
            scene.marks.push(Mark::Words(Words { bold: true, ground: true, ..count }));
        }
    }
}
