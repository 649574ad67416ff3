//! Marks the node that the reader is: with a ring, and with the word “you”.

use recraft_i18n::t;
use recraft_sim::order::Order;

use crate::geometry::{Bow, Point, pt};
use crate::hit::inside;
use crate::layout::{LEAST_LETTERS, Reach};
use crate::palette::Ink;
use crate::scene::{Align, Mark, NodeMark, Scene, Trace, Words, YouMark};
use crate::subject::Subject;

use super::labels::{Placer, Rank};
use super::space::CLEAR_OF_LINE;

/// If it can, the word keeps clear of these arrows, of the lines to clients, and of outlines.
pub(super) fn mark(subject: &Subject, arrows: &[Bow], scene: &mut Scene, placer: &mut Placer) {
    let Some(node) = subject.reader.as_ref().and_then(|reader| scene.node(reader.node)) else { return };
    let at = node.at;
    let radius = ring_radius(node);
    let size = (0.44 * node.radius).clamp(LEAST_LETTERS, 22.0);
    let aside = radius + 0.4 * size;
    let above = radius + 0.8 * size;
    let above_crown = Reach::FULL.up * node.radius + 0.8 * size;
    let mut choices = vec![
        words(t!("you"), at.plus(pt(-aside, -0.3 * radius)), size, Align::End),
        words(t!("you"), at.plus(pt(aside, -0.3 * radius)), size, Align::Start),
        words(t!("you"), at.plus(pt(-0.75 * aside, -0.85 * radius)), size, Align::End),
        words(t!("you"), at.plus(pt(0.75 * aside, -0.85 * radius)), size, Align::Start),
        words(t!("you"), at.minus(pt(0.0, above)), size, Align::Middle),
        words(t!("you"), at.minus(pt(0.0, above_crown)), size, Align::Middle),
        words(t!("you"), at.plus(pt(0.0, above)), size, Align::Middle),
    ];
    let mut lines = arrows.to_vec();
    for mark in &scene.marks {
        if let Mark::Trace(Trace::Answer(line)) = mark {
            lines.push(*line);
        }
    }
    let is_in_a_hull = |words: &Words| {
        let corners = words.bounds().corners();
        scene.hulls().any(|hull| corners.iter().all(|corner| inside(&hull.outline, *corner)))
    };
    choices.order_by_key(|words| (is_crossed(words, &lines), !is_in_a_hull(words)));
    placer.offer(Rank::Title, choices.into_iter().map(Mark::Words));
    // Behind the nodes, the ring does not cross a crown.
    scene.add_to_ground([Mark::You(YouMark::Ring { at, radius })]);
}

/// A red ring fits between it and the node.
pub(super) fn ring_radius(node: &NodeMark) -> f32 {
    node.radius + (0.16 * node.radius).max(6.0)
}

/// A text in the reader's colour.
pub(super) fn words(text: &str, at: Point, size: f32, align: Align) -> Words {
    Words { align, bold: true, ..Words::new(text, at, size, Ink::You) }
}

pub(super) fn is_crossed(words: &Words, arrows: &[Bow]) -> bool {
    arrows.iter().any(|arrow| arrow.crossing(&[words.bounds().grown(CLEAR_OF_LINE)]).is_some())
}
