//! The message that a turn is about: an arrow with a bubble, or with data. If the arrow is too short, the bubble is beside its node.

use std::f32::consts::TAU;

use recraft_i18n::t;
use recraft_sim::order::Order;

use crate::compose::labels::Rank;
use crate::geometry::{Bow, Point, Rect, pt};
use crate::layout::Spot;
use crate::palette::{Ink, Tone};
use crate::scene::{Arrow, BOLD, Bubble, Loose, Mark, YouMark};
use crate::subject::{Exchange, Subject};
use crate::text::width;
use crate::thing::Thing;

use super::arrows::Ways;

/// It is never dropped. It has many places, so it chooses after the words at the reader's node, which must not jump.
pub(super) const RANK: Rank = Rank::Setting;

/// The places along an arrow that are tried, as shares of its length.
const SHARES: [f32; 5] = [0.36, 0.44, 0.5, 0.28, 0.2];
/// So much of the end of an arrow stays visible, in pixels.
const HEAD: f32 = 16.0;
/// The number of places around a node that are tried for its bubble.
const DIRECTIONS: u8 = 24;
/// The length of the tail of a bubble, in pixels.
const TAIL: f32 = 10.0;

/// `is_alone` says that the picture has no other arrow. Then it may bend into the middle, and crosses none.
pub(super) fn arrow(exchange: &Exchange, is_alone: bool, subject: &Subject, ways: &Ways) -> Option<Arrow> {
    match *exchange {
        Exchange::Request { from, .. } | Exchange::Data { from, .. } => {
            let ink = Ink::cluster(subject.hue(subject.node(from)?.cluster?), 0, Tone::Solid);
            if is_alone { ways.long_arrow(from, ways.you, ink) } else { ways.arrow(from, ways.you, 0.0, ink) }
        }
        Exchange::Refusal { to } => ways.arrow(ways.you, to, 0.0, Ink::You),
    }
}

/// What goes with the arrow, at each of its places. The best comes first. It keeps clear of the other arrows if it can.
pub(super) fn choices(
    exchange: &Exchange,
    arrow: &Arrow,
    others: &[Bow],
    subject: &Subject,
    ways: &Ways,
) -> Vec<Vec<Mark>> {
    let size = (0.33 * ways.unit).clamp(14.5, 18.0);
    let bubble = match exchange {
        Exchange::Request { term, .. } => bubble(t!("Vote for me?"), term, size, arrow.ink),
        Exchange::Refusal { .. } => bubble(t!("No"), "", size, Ink::You),
        Exchange::Data { message, .. } => {
            let message = subject.messages.iter().find(|own| own.id == *message);
            let things = message.map_or_default(|message| (message.contents)().things);
            return vec![in_a_row(things, arrow.path.at(0.5), 0.8 * ways.unit)];
        }
    };
    let covers = |bubble: &Bubble, path: &Bow| path.crossing(&[bubble.frame.grown(3.0)]).is_some();
    let mut bubbles: Vec<Bubble> = SHARES.iter().map(|share| moved(&bubble, arrow.path.at(*share))).collect();
    bubbles.retain(|bubble| !bubble.frame.grown(HEAD).holds(arrow.path.to));
    if let Some(speaker) = ways.spot(arrow.from) {
        let mut beside = around(&bubble, speaker);
        for bubble in &mut beside {
            bubble.tail = bubble.tail.filter(|tip| !ways.is_in_tag(arrow.from, *tip));
        }
        // A refusal stays near its arrow, which says for whom it is.
        let best = if arrow.from == ways.you { arrow.path.at(0.5) } else { ways.middle() };
        beside.order_by_key(|bubble| {
            (covers(bubble, &arrow.path), bubble.frame.centre().distance(best) as u32)
        });
        bubbles.extend(beside);
    }
    bubbles.order_by_key(|bubble| others.iter().any(|other| covers(bubble, other)));
    bubbles.into_iter().map(|bubble| vec![Mark::You(YouMark::Bubble(bubble))]).collect()
}

/// A bubble that has no place yet.
fn bubble(text: &str, detail: &str, size: f32, ink: Ink) -> Bubble {
    let wide = (BOLD * width(text, size)).max(width(detail, size)) + 0.8 * size;
    let high = if detail.is_empty() { 1.9 * size } else { 3.0 * size };
    let frame = Rect::new(0.0, 0.0, wide.max(2.6 * size), high);
    Bubble { frame, text: text.to_owned(), detail: detail.to_owned(), tail: None, size, ink }
}

fn moved(bubble: &Bubble, middle: Point) -> Bubble {
    Bubble { frame: Rect::centred(middle, bubble.frame.w, bubble.frame.h), ..bubble.clone() }
}

/// The bubble in each direction from a node, with its tail at the node.
fn around(bubble: &Bubble, node: &Spot) -> Vec<Bubble> {
    let towards = |direction: u8| {
        let way = Point::unit(TAU * f32::from(direction) / f32::from(DIRECTIONS));
        let mut frame = Rect::centred(node.at, bubble.frame.w, bubble.frame.h);
        while frame.nearest(node.at).distance(node.at) < node.radius + TAIL {
            frame.x += 2.0 * way.x;
            frame.y += 2.0 * way.y;
        }
        let foot = frame.grown(-bubble.size).nearest(node.at);
        let tip = node.at.plus(foot.minus(node.at).direction().times(node.radius));
        Bubble { frame, tail: Some(tip), ..bubble.clone() }
    };
    (0..DIRECTIONS).map(towards).collect()
}

fn in_a_row(things: Vec<Thing>, middle: Point, size: f32) -> Vec<Mark> {
    let first = middle.minus(pt(size * (things.len() as f32 - 1.0) / 2.0, 0.0));
    let loose = |(place, thing): (usize, Thing)| {
        Mark::Loose(Loose { thing, at: first.plus(pt(size * place as f32, 0.0)), size, alpha: 1.0 })
    };
    things.into_iter().enumerate().map(loose).collect()
}
