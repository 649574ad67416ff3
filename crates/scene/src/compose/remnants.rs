//! Draws an outline around each node that is in another cluster than the nodes with which it stands.

use recraft_words::t;

use crate::geometry::pt;
use crate::layout::{LEAST_LETTERS, Reach};
use crate::motion::Motion;
use crate::scene::{Mark, Remnant, Scene};
use crate::subject::{Role, Subject};
use crate::text::width;

pub(super) fn remnants(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    let reach = if motion.seen().crowded { Reach::COMPACT } else { Reach::FULL };
    for group in subject.groups(motion.have_parted()) {
        for node in group.nodes.nodes().filter_map(|node| subject.node(node)) {
            let Some(cluster) = node.cluster.filter(|own| *own != group.resident) else { continue };
            let Some((at, radius)) = motion.at(node.id) else { continue };
            let name = subject.name(cluster);
            let frame = reach.footprint(at, radius).grown(0.12 * radius);
            let text = if subject.epoch(cluster) < subject.epoch(group.resident) {
                t!("still in {cluster}", cluster = name)
            } else {
                t!("in {cluster}", cluster = name)
            };
            let text = if width(&text, LEAST_LETTERS) < 1.3 * frame.w { text } else { name };
            // A crown needs the middle.
            let aside =
                if node.role == Role::Leader { 0.6 * (radius + width(&text, LEAST_LETTERS)) } else { 0.0 };
            let text_at = pt(at.x - aside, frame.y + 0.1 * radius);
            let hue = subject.hue(cluster);
            scene.marks.push(Mark::Remnant(Remnant { node: node.id, cluster, frame, hue, text, text_at }));
        }
    }
}
