//! Draws an arrow with a word between clusters that merge: the question of the coordinator, the answer of the other
//! cluster, and the decision.

use recraft_i18n::t;

use crate::geometry::{Point, pt};
use crate::layout::{Home, LEAST_LETTERS, Places};
use crate::scene::{BOLD, Bridge, Mark};
use crate::subject::{Merge, MergePhase, Subject};
use crate::text::width;

use super::labels::{Placer, Rank};

/// The places along a border that are tried, as shares of its length.
const SHARES: [f32; 9] = [0.5, 0.65, 0.35, 0.8, 0.2, 0.9, 0.1, 0.96, 0.04];
/// The distance between an arrow and the outlines, and its least length. In a narrow gap, it reaches into them.
const CLEAR: f32 = 9.0;
const SHORTEST: f32 = 22.0;

pub(super) fn bridges(subject: &Subject, places: &Places, placer: &mut Placer) {
    for merge in &subject.merges {
        placer.offer(Rank::Status, choices(subject, merge, places).into_iter().map(Mark::Bridge));
    }
}

/// The forms and places of the arrow, the best first. There are none once the merged cluster has an outline.
fn choices(subject: &Subject, &Merge { coordinator, other, phase }: &Merge, places: &Places) -> Vec<Bridge> {
    let (Some(one), Some(two)) = (places.home(coordinator), places.home(other)) else { return Vec::new() };
    let text = match phase {
        MergePhase::Asked => t!("Merge?"),
        MergePhase::Agreed => t!("Yes"),
        MergePhase::Decided => t!("Merge!"),
    };
    // Without names, an arrow between clusters that are not neighbours would seem to be about the one in the middle.
    let beside = next_to(one, two, &places.homes);
    let text = if beside.cluster == other {
        text.to_owned()
    } else {
        t!("{coordinator} and {other}: {text}", coordinator, other, text)
    };
    let is_answer = phase == MergePhase::Agreed;
    let hue = subject.hue(if is_answer { other } else { coordinator });
    let mut bridges = Vec::new();
    for size in [places.title_size.clamp(17.0, 20.0), LEAST_LETTERS] {
        for (from, to) in arrows(one, beside, places.head.key) {
            let is_upright = from.x == to.x;
            let aside = if is_upright {
                pt(BOLD * width(&text, size) / 2.0 + size, 0.0)
            } else {
                pt(0.0, -1.2 * size)
            };
            bridges.push(Bridge {
                ends: (coordinator, other),
                arrow: if is_answer { (to, from) } else { (from, to) },
                text: text.clone(),
                at: from.towards(to, 0.5).plus(aside),
                hue,
                size,
            });
        }
    }
    bridges
}

/// The arrows across the gap from one group to another, the best first.
fn arrows(one: &Home, two: &Home, key_line: f32) -> Vec<(Point, Point)> {
    let (a, b) = (one.frame, two.frame);
    let across = |low: f32, high: f32, is_forward: bool| {
        let half = (high - low - 2.0 * CLEAR).max(SHORTEST) / if is_forward { 2.0 } else { -2.0 };
        (f32::midpoint(low, high) - half, f32::midpoint(low, high) + half)
    };
    let along = |low: f32, high: f32| SHARES.map(|share| low + share * (high - low));
    if a.y < b.bottom() && b.y < a.bottom() {
        let (from, to) = across(a.right().min(b.right()), a.x.max(b.x), a.x < b.x);
        return along(a.y.max(b.y), a.bottom().min(b.bottom())).map(|y| (pt(from, y), pt(to, y))).to_vec();
    }
    // The key line and the clients of the lower group are in the gap, too.
    let (upper, lower) = if a.y < b.y { (one, two) } else { (two, one) };
    let (top, bottom) = (upper.frame.bottom(), lower.frame.y);
    let mut gaps = vec![(top, bottom)];
    if lower.cell.y < bottom {
        gaps.extend([
            (top, lower.cell.y),
            (lower.cell.y + key_line, bottom),
            (bottom - 4.0, bottom + SHORTEST),
        ]);
    }
    let mut arrows = Vec::new();
    for (low, high) in gaps {
        let (from, to) = across(low, high, a.y < b.y);
        arrows.extend(
            along(a.x.max(b.x), a.right().min(b.right()))[..5].iter().map(|&x| (pt(x, from), pt(x, to))),
        );
    }
    arrows
}

/// The first cluster on the way from one cluster to another. Clusters are side by side, or below each other.
fn next_to<'a>(one: &Home, two: &'a Home, homes: &'a [Home]) -> &'a Home {
    let middle = |home: &Home| home.frame.centre();
    let (from, to) = (middle(one), middle(two));
    let is_between = |home: &&Home| {
        let at = middle(home);
        home.cluster != one.cluster
            && at.minus(from).dot(to.minus(at)) > 0.0
            && at.distance(to) + at.distance(from) < 1.05 * from.distance(to)
    };
    let between = homes.iter().filter(is_between);
    between.min_by(|a, b| middle(a).distance(from).total_cmp(&middle(b).distance(from))).unwrap_or(two)
}
