//! Marks a selected link or log entry in the rings. Nodes, clusters and messages mark themselves.

use crate::geometry::Rect;
use crate::palette::Ink;
use crate::scene::{Halo, HaloShape, Mark, Scene};
use crate::subject::Subject;
use crate::view::{Target, View};

pub(super) fn mark(subject: &Subject, view: &View, scene: &mut Scene) {
    let mut shapes = Vec::new();
    for mark in &scene.marks {
        match (mark, view.selection) {
            (Mark::Link(link), Some(Target::Link(one, other)))
                if [(one, other), (other, one)].contains(&link.ends) =>
            {
                // An outline is closed, so it goes along the link and back.
                let there_and_back = (0..=16_u8).chain((0..16).rev());
                shapes.push(HaloShape::Outline(
                    there_and_back.map(|step| link.path.at(f32::from(step) / 16.0)).collect(),
                ));
            }
            (Mark::Strip(strip), Some(Target::Entry(cluster, id))) => {
                // Other clusters can have the same index and term. A cell has the colour of the cluster that appended it.
                let cell =
                    strip.cells.iter().find(|cell| cell.index == id.index && cell.term == Some(id.at.term));
                if let Some(cell) = cell
                    && matches!(cell.ink, Ink::Cluster { hue, .. } if hue == subject.hue(cluster))
                {
                    shapes.push(HaloShape::Frame(Rect::new(cell.x, strip.y, cell.w, strip.h)));
                }
            }
            _ => {}
        }
    }
    scene.marks.extend(
        shapes.into_iter().map(|shape| Mark::Halo(Halo { shape, ink: Ink::Accent, width: 2.5, alpha: 1.0 })),
    );
}
