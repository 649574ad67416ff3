//! Draws a bridge between clusters that merge. It shows the question of the coordinator, the answer of the other
//! cluster, and the decision.

use recraft_words::t;

use crate::geometry::{Point, Rect, pt};
use crate::layout::{Home, LEAST_LETTERS, Reach};
use crate::motion::Motion;
use crate::scene::{Bridge, ClientMark, KeyThing, Mark, Scene, Voice};
use crate::subject::{Merge, MergePhase, Subject};
use crate::text::width;

/// The number of places that are tried along a border.
const PLACES: u32 = 40;

pub(super) fn bridges(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    for &Merge { coordinator, other, phase } in &subject.merges {
        let places = motion.seen();
        let (Some(one), Some(two)) = (places.home(coordinator), places.home(other)) else { continue };
        let (text, detail) = match phase {
            MergePhase::Planned => (t!("Merge?"), String::new()),
            MergePhase::Asked => {
                (t!("Merge?"), t!("{coordinator} asks {cluster}", coordinator, cluster = other))
            }
            MergePhase::Agreed => (t!("Yes … ?"), t!("not decided yet").to_owned()),
            MergePhase::Decided => (t!("Merge!"), t!("decided by {coordinator}", coordinator)),
        };
        // Without names, a label between clusters that are not neighbours would seem to be about the one in the middle.
        let beside = next_to(one, two, &places.homes);
        let text = if beside.cluster == other {
            text.to_owned()
        } else {
            t!("{coordinator} and {other}: {text}", coordinator, other, text)
        };
        let size = (0.3 * places.radius).clamp(LEAST_LETTERS, 20.0);
        let full = pt(1.25 * width(&text, size).max(0.8 * width(&detail, size)) + size, 3.4 * size);
        let short = pt(1.25 * width(&text, size) + size, 2.0 * size);
        let nodes = places.spots.iter().map(|spot| Reach::FULL.footprint(spot.at, spot.radius));
        let spots: Vec<Rect> = nodes.chain(scene.marks.iter().flat_map(words_of)).collect();
        let place = |size| place(one, beside, size, &spots, scene);
        let (frame, is_full) = match place(full) {
            (frame, covered) if covered <= 0.0 => (frame, true),
            _ => (place(short).0, false),
        };
        scene.marks.push(Mark::Bridge(Bridge {
            ends: (coordinator, other),
            frame,
            text,
            detail: if is_full { detail } else { String::new() },
            decided: phase == MergePhase::Decided,
            size,
        }));
    }
}

/// Where a mark above the clusters has something to read.
pub(super) fn words_of(mark: &Mark) -> Vec<Rect> {
    match mark {
        Mark::Title(title) => vec![title.room()],
        Mark::Client(client @ ClientMark { at, size, room, .. }) => {
            // A client that waits says more and more.
            let wide = if client.voice == Voice::Waits { *room } else { client.area().w };
            vec![Rect::new(at.x - size, at.y - size, wide, 2.0 * size)]
        }
        Mark::Keys(keys) => {
            let area = |(place, key): (usize, &KeyThing)| {
                let room = keys.room_of(place);
                let w = width(&key.key, keys.size) + 2.0 * keys.frame.h;
                Rect { x: room.centre().x - w / 2.0, w, ..room }
            };
            keys.things.iter().enumerate().map(area).collect()
        }
        _ => Vec::new(),
    }
}

/// The first cluster on the way from one cluster to another. Clusters are side by side, or below each other.
fn next_to<'a>(one: &Home, two: &'a Home, homes: &'a [Home]) -> &'a Home {
    let middle = |home: &Home| home.contour.frame.centre();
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

/// The place for a box between two hulls that covers the nodes least, and the area that it covers.
fn place(one: &Home, two: &Home, size: Point, nodes: &[Rect], scene: &Scene) -> (Rect, f32) {
    let (a, b) = (one.contour.frame, two.contour.frame);
    let beside = a.y < b.bottom() && b.y < a.bottom();
    // The ends of the border between the hulls.
    let (from, to) = if beside {
        let x = if a.x < b.x { f32::midpoint(a.right(), b.x) } else { f32::midpoint(b.right(), a.x) };
        (pt(x, a.y.max(b.y) + size.y), pt(x, a.bottom().min(b.bottom()) - size.y))
    } else {
        let (top, bottom) = if a.y < b.y { (a.bottom(), b.y) } else { (b.bottom(), a.y) };
        let y = scene.keys().map(|keys| keys.frame.centre().y).find(|y| (top..bottom).contains(y));
        let y = y.unwrap_or(f32::midpoint(top, bottom));
        (pt(a.x.max(b.x) + size.x, y), pt(a.right().min(b.right()) - size.x / 2.0, y))
    };
    let at = |step: u32| {
        let middle = from.towards(
            to,
            if !beside {
                // The title of the lower cluster is in the middle.
                1.0 - step as f32 / PLACES as f32
            } else if step.is_multiple_of(2) {
                // Begin in the middle, and try both sides in turn.
                0.5 + step.div_ceil(2) as f32 / PLACES as f32
            } else {
                0.5 - step.div_ceil(2) as f32 / PLACES as f32
            },
        );
        Rect::new(middle.x - size.x / 2.0, middle.y - size.y / 2.0, size.x, size.y)
    };
    let covered = |frame: Rect| nodes.iter().map(|node| common(&frame, node)).sum::<f32>();
    let mut best = (at(0), covered(at(0)));
    for frame in (1..=PLACES).map(at) {
        if covered(frame) < best.1 {
            best = (frame, covered(frame));
        }
    }
    best
}

/// The area that is in both boxes.
pub(super) fn common(a: &Rect, b: &Rect) -> f32 {
    let wide = a.right().min(b.right()) - a.x.max(b.x);
    let high = a.bottom().min(b.bottom()) - a.y.max(b.y);
    wide.max(0.0) * high.max(0.0)
}
