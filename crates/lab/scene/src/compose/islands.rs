//! Draws an island below each node that does not know where it belongs. It has the colour and the name of the node's old cluster,
//! and its epoch if there is room.

use recraft_i18n::t;
use recraft_protocol::types::ClusterId;

use crate::geometry::{Rect, pt};
use crate::layout::{ISLAND_LABEL, LEAST_LETTERS, Reach};
use crate::motion::Motion;
use crate::palette::{Ink, Tone};
use crate::scene::{Face, Island, Mark, NodeMark, Scene, Words};
use crate::subject::{Node, Subject};
use crate::view::{Target, View};

use super::labels::{Placer, Rank};

/// The distance between an island's edge and what stands on it, in radii.
const SHORE: f32 = 0.26;
/// The least distance between an island and the edge of its room, in pixels.
const CLEAR: f32 = 2.0;
/// Labels hang below so many islands at most. More would crowd the small stage that has no other room for them.
const HANGING_MAX: usize = 6;

/// Returns the islands, which belong behind the lines, and adds their labels to the scene. It must have its nodes and logs.
pub(super) fn islands(
    subject: &Subject,
    view: &View,
    motion: &Motion,
    scene: &mut Scene,
    placer: &mut Placer,
) -> Vec<Mark> {
    let mut islands = Vec::new();
    let mut labels = Vec::new();
    let are_few = subject.nodes.iter().filter_map(Node::island).count() <= HANGING_MAX;
    for node in &subject.nodes {
        let Some((cluster, size)) = motion.island_of(node.id) else { continue };
        let Some(mark) = scene.node(node.id) else { continue };
        let mut frame = Rect::square(mark.at, (1.0 + SHORE) * mark.radius);
        let mut corner = None;
        if let Some(room) = room_of(mark, motion) {
            // A node that has just crossed is no longer in this epoch.
            let is_labelled = node.island().is_some();
            let [full, short] = labels_of(subject, cluster, node, mark, scene);
            frame = with_log(frame, mark, scene);
            let mut inside = placed(&full, mark, frame, room, subject);
            if inside.is_none() && !are_few {
                inside = placed(&short, mark, frame, room, subject);
            }
            if let Some(label) = inside {
                frame = frame.joined(&label.bounds().grown(2.0 * CLEAR));
                if is_labelled {
                    labels.push(Mark::Words(label));
                }
            } else if is_labelled && are_few {
                // The term of a small node hangs over its rim.
                let below_term = if mark.needs_term { mark.at.y + mark.radius + LEAST_LETTERS } else { 0.0 };
                let below = |share: f32| pt(mark.at.x, frame.bottom().max(below_term) + share * ISLAND_LABEL);
                let hanging = |words: Words| {
                    [0.35, 0.5]
                        .map(|share| Mark::Words(Words { at: below(share), ground: true, ..words.clone() }))
                };
                placer.offer(Rank::Status, [full, short].into_iter().flat_map(hanging));
            }
            frame = Rect::around(&frame.corners().map(|at| room.nearest(at)));
            corner = Some(0.5 * mark.radius);
        }
        islands.push(Mark::Island(Island {
            node: node.id,
            cluster,
            frame: shrunk(frame, mark, size),
            corner,
            hue: subject.hue(cluster),
            selected: view.selection == Some(Target::Cluster(cluster)),
        }));
    }
    scene.marks.extend(labels);
    islands
}

/// The name of an island's cluster, with its epoch and without it.
fn labels_of(
    subject: &Subject,
    cluster: ClusterId,
    node: &Node,
    mark: &NodeMark,
    scene: &Scene,
) -> [Words; 2] {
    let ink = if scene.light.node_steps_back(node.id) {
        Ink::Muted
    } else {
        Ink::cluster(subject.hue(cluster), 2, Tone::Word)
    };
    let words = |text: String| Words { bold: true, ..Words::new(text, mark.at, LEAST_LETTERS, ink) };
    let epoch = t!("epoch {epoch}", epoch = subject.epoch(cluster).unwrap_or(node.epoch));
    let name = subject.name(cluster).to_string();
    [words(format!("{name} \u{b7} {epoch}")), words(name)]
}

/// The area that an island may take: the tile of its node, inside the outline and below the title. Only nodes in columns have one.
fn room_of(mark: &NodeMark, motion: &Motion) -> Option<Rect> {
    let places = motion.seen();
    let home = motion.home_of(mark.id)?;
    let outline = places.outlines.iter().find(|outline| outline.nodes.contains(mark.id))?.frame;
    let block = places.blocks.iter().find(|block| block.holds(home))?;
    let tile = places.tiles.iter().find(|tile| tile.holds(home))?;
    let title = if block.y < outline.y + 1.0 { places.title_band - 2.0 * CLEAR } else { 0.0 };
    let field = Rect { y: block.y + title, h: block.h - title, ..*block }.grown(-CLEAR);
    // The island travels with a node that glides.
    let way = mark.at.minus(home);
    Some(Rect::around(&tile.corners().map(|at| field.nearest(at).plus(way))).grown(-CLEAR))
}

fn with_log(mut frame: Rect, node: &NodeMark, scene: &Scene) -> Rect {
    let log = scene.marks.iter().find(|mark| matches!(mark, Mark::Strip(strip) if strip.node == node.id));
    for area in log.map_or_default(Mark::areas) {
        let half = (node.at.x - area.x).max(area.right() - node.at.x) + 3.0 * CLEAR;
        frame = frame.joined(&Rect::new(node.at.x - half, area.y, 2.0 * half, area.h + CLEAR));
    }
    frame
}

/// The label above its node, or else below all that is in `frame`. `None` if it has no room.
fn placed(label: &Words, node: &NodeMark, frame: Rect, room: Rect, subject: &Subject) -> Option<Words> {
    let above = |radii: f32| node.at.y - radii * node.radius - ISLAND_LABEL / 2.0;
    let mut heights = vec![above(Reach::FULL.up)];
    let mut sides = subject.partition.into_iter().flatten();
    let is_cut_off = sides.any(|side| side.contains(node.id) && 2 * side.len() <= subject.nodes.len());
    // A crown, or the ring of a cut, needs the room right above the node.
    if !matches!(node.face, Face::Leader { .. }) && !is_cut_off {
        heights.push(above(1.06));
    }
    heights.push(frame.bottom() + ISLAND_LABEL / 2.0 - CLEAR);
    let mut choices = heights.into_iter().map(|y| Words { at: pt(node.at.x, y), ..label.clone() });
    choices.find(|label| label.bounds().w + 4.0 * CLEAR < room.w && room.contains(&label.bounds(), 0.0))
}

/// The frame of an island of which this share is left. At the end, its node hides it.
fn shrunk(frame: Rect, node: &NodeMark, size: f32) -> Rect {
    let [first, _, last, _] = frame.corners();
    let [hidden_first, _, hidden_last, _] = Rect::square(node.at, 0.7 * node.radius).corners();
    Rect::around(&[hidden_first.towards(first, size), hidden_last.towards(last, size)])
}
