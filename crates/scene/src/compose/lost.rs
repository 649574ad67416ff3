//! Draws a write that is lost below the logs that once had it.

use crate::geometry::pt;
use crate::scene::{Loose, Mark, Scene};
use crate::subject::Subject;

pub(super) fn lost(subject: &Subject, scene: &mut Scene) {
    let mut marks = Vec::new();
    for strip in scene.strips() {
        let Some(log) = subject.node(strip.node).and_then(|node| node.log.as_ref()) else { continue };
        for (index, thing) in &log.lost {
            let Some(cell) = strip.cells.iter().find(|cell| cell.index == *index) else { continue };
            let at = pt(cell.x + cell.w / 2.0, strip.y + 1.9 * strip.h);
            marks.push(Mark::Loose(Loose { thing: thing.clone(), at, size: 1.3 * strip.h, alpha: 1.0 }));
        }
    }
    scene.marks.extend(marks);
}
