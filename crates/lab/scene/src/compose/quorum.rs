//! Writes the size of each cluster's quorum at its outline, if the caption asks for it.

use crate::geometry::{Point, Rect, pt};
use crate::layout::{CAPTION, LEAST_LETTERS};
use crate::motion::Motion;
use crate::palette::{Ink, Tone};
use crate::scene::{Align, Mark, Scene, Words};
use crate::subject::{Cluster, Subject};

use super::labels::{Placer, Rank, from_the_middle};

/// The height of a line with its background, relative to the text size.
const LINE: f32 = 1.6;

pub(super) fn quorums(subject: &Subject, motion: &Motion, scene: &Scene, placer: &mut Placer) {
    for cluster in subject.clusters.iter().filter(|cluster| !cluster.quorum.is_empty()) {
        let Some(frame) = frame_of(cluster, scene) else { continue };
        let mut choices = Vec::new();
        for size in [motion.seen().title_size.max(LEAST_LETTERS), LEAST_LETTERS] {
            let height = LINE * size * cluster.quorum.len() as f32;
            if subject.board.is_some() {
                // The names of the bands begin at the left of the last line.
                let end = pt(frame.right() - size, frame.bottom() - height / 2.0 - 3.0);
                choices.push(label(cluster, end, Align::End, size));
            }
            choices
                .extend(places(frame, height).into_iter().map(|at| label(cluster, at, Align::Middle, size)));
        }
        let half = LINE * LEAST_LETTERS * cluster.quorum.len() as f32 / 2.0;
        let below_caption = pt(frame.centre().x, frame.bottom() + CAPTION * motion.seen().word_size + half);
        choices.push(label(cluster, below_caption, Align::Middle, LEAST_LETTERS));
        placer.offer_groups(Rank::Title, choices);
    }
}

/// The box around the first outline of a cluster.
fn frame_of(cluster: &Cluster, scene: &Scene) -> Option<Rect> {
    scene.marks.iter().find_map(|mark| match mark {
        Mark::Hull(hull) if hull.cluster == cluster.id => Some(Rect::around(&hull.outline)),
        _ => None,
    })
}

/// The places for the middle of a label of this height, the best first. No crown reaches the lower edge, so there the label
/// stays in its place when the leader changes.
fn places(frame: Rect, height: f32) -> Vec<Point> {
    let half = height / 2.0;
    let rows = [
        frame.bottom(),
        frame.bottom() - half,
        frame.bottom() + half,
        frame.y,
        frame.y - half,
        frame.y + half,
    ];
    let mut places: Vec<Point> = rows.iter().map(|&y| pt(frame.centre().x, y)).collect();
    for y in rows {
        places.extend(from_the_middle(pt(frame.x, y), pt(frame.right(), y)));
    }
    places.push(frame.centre());
    places
}

fn label(cluster: &Cluster, at: Point, align: Align, size: f32) -> Vec<Mark> {
    let ink = Ink::cluster(cluster.hue, 2, Tone::Word);
    let first = at.y - LINE * size * (cluster.quorum.len() - 1) as f32 / 2.0;
    let line = |(nth, text): (usize, &String)| {
        let words = Words::new(text, pt(at.x, first + LINE * size * nth as f32), size, ink);
        Mark::Words(Words { align, bold: true, ground: true, about: Some(cluster.id), ..words })
    };
    cluster.quorum.iter().enumerate().map(line).collect()
}
