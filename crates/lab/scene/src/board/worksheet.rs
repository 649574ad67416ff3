//! Two pictures for a worksheet: the logs of a moment, and empty rows for what they will be afterwards.

use recraft_lesson::Cue;
use recraft_sim::world::World;

use crate::compose::still_at;
use crate::palette::Ink;
use crate::scene::{BoardCell, BoardMark, CellKind, Face, Mark, Scene};
use crate::view::{BoardView, View};

/// Both pictures have the same columns, with some more for new entries. Neither says which entries differ, unless the
/// question names the band.
#[must_use]
pub fn worksheet(world: &World, view: &View, cue: &Cue) -> [Scene; 2] {
    let board = BoardView { has_room_to_write: true, ..BoardView::default() };
    let mut now = still_at(world, &View { board: Some(board), terms: true, ..*view }, cue);
    now.hide_answers();
    let mut afterwards = now.clone();
    for mark in &mut now.marks {
        if let Mark::Board(BoardMark::Row(row)) = mark {
            row.cells.retain(|cell| cell.kind != CellKind::Missing || !cell.notes.is_empty());
        }
    }
    afterwards.marks.retain_mut(|mark| match mark {
        Mark::Board(BoardMark::Row(row)) => {
            row.texts.clear();
            for cell in &mut row.cells {
                *cell = BoardCell::new(CellKind::Missing, cell.frame, Ink::Muted);
            }
            true
        }
        Mark::Node(node) => {
            node.face = Face::Follower;
            node.ring = None;
            node.idle = false;
            node.alarmed = false;
            true
        }
        Mark::Hull(_) | Mark::Board(BoardMark::Head(..)) => true,
        _ => false,
    });
    [now, afterwards]
}
