//! Draws a write that is lost below the logs that once had it.

use recraft_telling::data::{Held, written};

use crate::facts::Facts;
use crate::geometry::pt;
use crate::scene::{Loose, Mark, Scene};
use crate::thing::{Presence, Thing};

pub(super) fn lost(facts: &Facts, scene: &mut Scene) {
    let mut marks = Vec::new();
    for (client, request) in facts.requests.iter() {
        let (Some(entry), Some(value)) = (facts.lost_entry(client, request), written(&request.operation))
        else {
            continue;
        };
        let key = request.operation.key();
        for strip in scene.strips() {
            // A node that has carried it out must have had it.
            let held = facts.node(strip.node).map(|node| facts.held(node, &[key])).unwrap_or_default();
            let had =
                held.iter().any(|(_, held)| matches!(held, Held::Kept(kept) if **kept == *value.as_str()));
            if let Some(cell) = strip.cells.iter().find(|cell| had && cell.index == entry.index) {
                let thing = Thing::new(facts.requests, key, value, Presence::Lost);
                let at = pt(cell.x + cell.w / 2.0, strip.y + 1.9 * strip.h);
                marks.push(Mark::Loose(Loose { thing, at, size: 1.3 * strip.h, alpha: 1.0 }));
            }
        }
    }
    scene.marks.extend(marks);
}
