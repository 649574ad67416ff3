//! Draws harm on the board: a lost entry beside the one that replaces it, and a red edge around each copy that survives.

use recraft_protocol::types::Index;

use crate::scene::{HarmMark, Loss, Mark, Scene};
use crate::subject::Harm;

use super::{PlacedBoard, Row};

impl PlacedBoard<'_> {
    /// The committed entry at this index, if a violation is about it, and this row has or had it.
    pub(super) fn harm_at(&self, row: &Row<'_>, index: Index) -> Option<&Harm> {
        self.harm.iter().find(|harm| harm.index == index && harm.concerns(row.node))
    }

    pub(super) fn harm(&self, scene: &mut Scene) {
        for (row, y) in self.placed() {
            for column in self.columns.all.iter().filter(|column| !column.is_fold()) {
                let Some(harm) = self.harm_at(row, column.first) else { continue };
                let is_lost = harm.lost_by.contains(row.node);
                let right = if is_lost { column.x + column.lost } else { column.right() };
                let frame = self.frame_between(column.x, right, y);
                let loss =
                    if is_lost { Some(Loss::within(frame, &harm.face, self.lettering.face)) } else { None };
                scene.marks.push(Mark::Harm(HarmMark { node: row.node, index: harm.index, frame, loss }));
            }
        }
    }
}
