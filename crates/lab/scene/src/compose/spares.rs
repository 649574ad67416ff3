//! Labels the nodes that belong to no cluster.

use recraft_i18n::t;
use recraft_sim::order::Order;

use crate::geometry::pt;
use crate::layout::spares::{LABEL_LINE, label};
use crate::layout::{SMALL, is_wide};
use crate::motion::Motion;
use crate::palette::Ink;
use crate::scene::{Mark, Scene, Words};
use crate::subject::{Role, Subject};
use crate::view::View;

use super::labels::{Placer, Rank};

pub(super) fn spares(subject: &Subject, view: &View, motion: &Motion, scene: &Scene, placer: &mut Placer) {
    let places = motion.seen();
    let size = places.word_size;
    let mut unlabelled = Vec::new();
    for node in subject.nodes.iter().filter(|node| node.member_of.is_none()) {
        let Some(spot) = places.spot(node.id) else { continue };
        let mut lines = label(node, subject);
        // On a large stage, the ring has room for the whole name.
        if scene.nodes().any(|mark| mark.id == node.id && mark.name == node.name) {
            lines.retain(|line| *line != node.name);
        }
        if lines.is_empty() {
            if node.role == Role::Spare {
                unlabelled.push(spot);
            }
            continue;
        }
        let line = |(row, text): (usize, &String)| {
            let below = spot.radius + size * (1.0 + LABEL_LINE * row as f32);
            Mark::Words(Words::new(text, pt(spot.at.x, spot.at.y + below), size, Ink::Muted))
        };
        // If room is scarce, only the first line stays.
        let forms =
            (1..=lines.len()).rev().map(|count| lines[..count].iter().enumerate().map(line).collect());
        placer.offer_groups(Rank::Status, forms);
    }

    // The other spare nodes share one label: above the first, or else below the last.
    if !is_wide((view.width, view.height)) || view.width < SMALL {
        return;
    }
    unlabelled.order_by(|a, b| a.at.y.total_cmp(&b.at.y));
    let (Some(first), Some(last)) = (unlabelled.first(), unlabelled.last()) else { return };
    let above = pt(first.at.x, first.at.y - first.radius - size * 1.2);
    let below = pt(last.at.x, last.at.y + last.radius + size * 1.2);
    placer.offer(
        Rank::Status,
        [above, below].map(|at| Mark::Words(Words::new(t!("spare"), at, size, Ink::Muted))),
    );
}
