//! Draws a write that is lost below the logs that once had it.

use recraft_telling::data::written;

use crate::facts::Facts;
use crate::geometry::pt;
use crate::scene::{Loose, Mark, Scene};
use crate::thing::{Presence, Thing};

pub(super) fn lost(facts: &Facts, scene: &mut Scene) {
    let mut marks = Vec::new();
    for strip in scene.strips() {
        for (operation, entry) in
            facts.node(strip.node).map(|node| facts.lost_writes(node)).unwrap_or_default()
        {
            let cell = strip.cells.iter().find(|cell| cell.index == entry.index);
            let (Some(cell), Some(value)) = (cell, written(operation)) else { continue };
            let thing = Thing::new(facts.requests, operation.key(), value, Presence::Lost);
            let at = pt(cell.x + cell.w / 2.0, strip.y + 1.9 * strip.h);
            marks.push(Mark::Loose(Loose { thing, at, size: 1.3 * strip.h, alpha: 1.0 }));
        }
    }
    scene.marks.extend(marks);
}
