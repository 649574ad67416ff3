//! Writes a word below a cell whose letter the caption names, such as "promise" below P.

use recraft_history::lesson::{Shown, Sign};
use recraft_words::t;

use crate::geometry::pt;
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{Align, Cell, Face, Mark, Pointer, Scene, Strip, Words};

use super::labels::{Placer, Rank};

pub(super) fn pointers(scene: &Scene, placer: &mut Placer) {
    if !scene.light.dims() {
        return;
    }
    for (sign, word) in [(Sign::Joint, t!("plan")), (Sign::Promise, t!("promise"))] {
        if !scene.cue.names(Shown::Sign(sign)) {
            continue;
        }
        // One word is enough: at a node that the caption names, or else at a leader.
        let is_leader =
            |strip: &Strip| scene.node(strip.node).is_some_and(|it| matches!(it.face, Face::Leader { .. }));
        let mut strips: Vec<&Strip> = scene.strips().collect();
        strips.sort_by_key(|strip| (!scene.cue.names(Shown::Node(strip.node)), !is_leader(strip)));
        let mut choices = Vec::new();
        for strip in strips {
            let is_meant =
                |cell: &&Cell| cell.is_meant_by(Shown::Sign(sign)) && scene.is_cell_named(strip.node, cell);
            if let Some(cell) = strip.cells.iter().rfind(is_meant) {
                choices.extend(below(strip, cell, word));
            }
        }
        // The caption says the same, so a title is more important.
        placer.offer(Rank::Status, choices);
    }
}

fn below(strip: &Strip, cell: &Cell, word: &str) -> [Mark; 3] {
    let size = (0.55 * strip.h).clamp(LEAST_LETTERS, 15.0);
    let from = pt(cell.x + cell.w / 2.0, strip.y + strip.h + 2.0);
    let y = strip.y + 1.2 * strip.h + 4.0 + 0.6 * size;
    let pointer = |(align, x)| {
        let words = Words { align, bold: true, ..Words::new(word, pt(x, y), size, Ink::Text) };
        Mark::Pointer(Pointer { from, words })
    };
    [(Align::Middle, from.x), (Align::End, cell.x + cell.w), (Align::Start, cell.x)].map(pointer)
}
