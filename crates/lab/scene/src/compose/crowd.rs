//! Draws very many messages together. Messages of the same kind and colour become dots with trails. If one
//! node has sent the same message to many nodes, their number is written once. Selected, held and lost
//! messages are still drawn separately. So are those for configuration changes, elections, splits, merges and
//! pulls.

use recraft_explain::glyph::Glyph;
use recraft_sim::flight::Endpoint;
use recraft_sim::order::Order;

use crate::geometry::{Bow, Point};
use crate::palette::Ink;
use crate::scene::{Mark, Scene, Speck, Swarm, Words};
use crate::subject::Message;

/// If a node has sent at least this many messages at once, their number is written.
const FAN: usize = 8;
const FANS_MOST: usize = 3;
/// The length of a trail, as a share of the way.
const TRAIL: f32 = 0.08;

/// Entries that a node has sent to many nodes at once.
struct Fan {
    sender: Endpoint,
    sent_us: u64,
    from: Point,
    /// The sum of the places of its messages.
    sum: Point,
    count: usize,
    ink: Ink,
}

/// Messages that are drawn together.
pub(super) struct Crowd {
    /// Half of the size of a single message.
    size: f32,
    swarms: Vec<Swarm>,
    fans: Vec<Fan>,
}

impl Crowd {
    pub(super) const fn new(size: f32) -> Self {
        Self { size, swarms: Vec::new(), fans: Vec::new() }
    }

    /// Adds a message that has come this share of its path.
    pub(super) fn add(&mut self, message: &Message, path: &Bow, share: f32, ink: Ink) {
        let glyph = message.glyph;
        let at = path.at(share);
        let tail = if glyph == Glyph::Heartbeat { at } else { path.at((share - TRAIL).max(0.0)) };
        let speck = Speck { id: message.id, at, tail };
        match self.swarms.iter_mut().find(|swarm| swarm.glyph == glyph && swarm.ink == ink) {
            Some(swarm) => swarm.specks.push(speck),
            None => self.swarms.push(Swarm { glyph, ink, size: self.size * 0.8, specks: vec![speck] }),
        }
        if glyph == Glyph::Append
            && let Some(sent_us) = message.sent_us
        {
            let sender = message.from;
            match self.fans.iter_mut().rev().find(|fan| fan.sender == sender && fan.sent_us == sent_us) {
                Some(fan) => {
                    fan.sum = fan.sum.plus(at);
                    fan.count += 1;
                }
                None => self.fans.push(Fan { sender, sent_us, from: path.from, sum: at, count: 1, ink }),
            }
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
            let at = fan.sum.times(1.0 / fan.count as f32);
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
