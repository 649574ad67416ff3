//! Writes a word at a cell with a letter that the caption names, such as "promise" at P.

use recraft_i18n::t;
use recraft_lesson::Shown;
use recraft_sim::order::Order;

use super::labels::{Placer, Rank};
use crate::face::CellFace;
use crate::geometry::{Point, pt};
use crate::hit::inside;
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{Align, Cell, Face, Mark, Pointer, Scene, Strip, Words};
use crate::subject::Subject;

/// The length of the line between a cell and a word beside it, in pixels.
const BESIDE: f32 = 9.0;

pub(super) fn pointers(subject: &Subject, scene: &Scene, placer: &mut Placer) {
    if !scene.light.dims() {
        return;
    }
    // One word is enough: at a node that the caption names, or else at a leader.
    let is_leader =
        |strip: &Strip| scene.node(strip.node).is_some_and(|it| matches!(it.face, Face::Leader { .. }));
    let mut strips: Vec<&Strip> = scene.strips().collect();
    strips.order_by_key(|strip| (!scene.cue.names(Shown::Node(strip.node)), !is_leader(strip)));
    for letter in ['J', 'P', 'N', 'A'] {
        let mut choices = Vec::new();
        let mut first_look = None;
        for strip in &strips {
            let is_meant = |cell: &&Cell| {
                cell.face == Some(CellFace::Letter(letter)) && scene.is_cell_named(strip.node, cell)
            };
            if let Some(cell) = strip.cells.iter().rfind(is_meant) {
                // The caption may say that the entry is committed. Then the word must not move to a hollow cell.
                if *first_look.get_or_insert(cell.look) != cell.look {
                    continue;
                }
                let word = word(subject, strip, cell, letter);
                let free = around(strip, cell, word).into_iter().filter(|it| !crosses_outline(it, scene));
                choices.extend(free.map(Mark::Pointer));
            }
        }
        // The caption says the same, so a title is more important.
        placer.offer(Rank::Status, choices);
    }
}

fn word(subject: &Subject, strip: &Strip, cell: &Cell, letter: char) -> &'static str {
    let log = subject.node(strip.node).and_then(|node| node.log.as_ref());
    let decides_merge = log.and_then(|log| (log.entry)(cell.index)).is_some_and(|entry| entry.decides_merge);
    match letter {
        'N' if !decides_merge => t!(in "entry": "end"),
        'N' => t!("decision"),
        'J' => t!("plan"),
        'P' => t!("promise"),
        _ => t!(in "entry": "cancel"),
    }
}

fn crosses_outline(pointer: &Pointer, scene: &Scene) -> bool {
    let corners = pointer.words.bounds().corners();
    scene.hulls().any(|hull| {
        let is_cell_inside = inside(&hull.outline, pointer.from);
        corners.iter().any(|corner| inside(&hull.outline, *corner) != is_cell_inside)
    })
}

/// The places below a cell, and then the one to its right.
fn around(strip: &Strip, cell: &Cell, word: &str) -> [Pointer; 4] {
    let size = (0.55 * strip.h).clamp(LEAST_LETTERS, 15.0);
    let pointer = |from: Point, at: Point, align: Align| Pointer {
        from,
        words: Words { align, bold: true, ..Words::new(word, at, size, Ink::Text) },
    };
    let bottom = pt(cell.x + cell.w / 2.0, strip.y + strip.h + 2.0);
    let right = pt(cell.x + cell.w + 2.0, strip.y + strip.h / 2.0);
    let y = strip.y + 1.2 * strip.h + 4.0 + 0.6 * size;
    [
        pointer(bottom, pt(bottom.x, y), Align::Middle),
        pointer(bottom, pt(cell.x + cell.w, y), Align::End),
        pointer(bottom, pt(cell.x, y), Align::Start),
        pointer(right, right.plus(pt(BESIDE, 0.0)), Align::Start),
    ]
}
