//! Draws an outline around each node that is in another cluster than the nodes with which it stands.

use recraft_words::t;

use crate::facts::{Facts, Standing};
use crate::geometry::pt;
use crate::layout::{LEAST_LETTERS, Reach, resident};
use crate::motion::Motion;
use crate::scene::{Mark, Remnant, Scene};
use crate::text::width;

pub(super) fn remnants(facts: &Facts, motion: &Motion, scene: &mut Scene) {
    let epoch = |cluster| facts.lineage.get(cluster).map(|record| record.epoch);
    let reach = if motion.seen().crowded { Reach::COMPACT } else { Reach::FULL };
    for group in motion.groups() {
        let around = resident(facts, group);
        for node in group.nodes().filter_map(|node| facts.node(node)) {
            let own = node.cluster.filter(|own| *own != around);
            let (Some(cluster), Some((at, radius))) = (own, motion.at(node.id)) else { continue };
            let frame = reach.footprint(at, radius).grown(0.12 * radius);
            let text = if epoch(cluster) < epoch(around) {
                t!("still in {cluster}", cluster)
            } else {
                t!("in {cluster}", cluster)
            };
            let text = if width(&text, LEAST_LETTERS) < 1.3 * frame.w { text } else { cluster.to_string() };
            // A crown needs the middle.
            let aside = if node.standing == Standing::Leader {
                0.6 * (radius + width(&text, LEAST_LETTERS))
            } else {
                0.0
            };
            let text_at = pt(at.x - aside, frame.y + 0.1 * radius);
            let hue = facts.hue(cluster);
            scene.marks.push(Mark::Remnant(Remnant { node: node.id, cluster, frame, hue, text, text_at }));
        }
    }
}
