//! A small picture by which a reader recognises a scenario: its clusters, nodes, cuts and harm, without the small print.

use recraft_lesson::{Cue, Lesson, SymbolKinds};

use crate::palette::Theme;
use crate::scene::{Mark, Scene};
use crate::staging::Staging;
use crate::view::View;

/// The stage that is drawn, in CSS pixels. The page shows it at about half this size.
pub const SIZE: (f32, f32) = (440.0, 200.0);

/// The thumbnail of the beat with this index. After the last beat, it shows the end of the run.
#[must_use]
pub fn thumbnail(lesson: &Lesson, index: usize, theme: Theme) -> Scene {
    let staging = Staging {
        cue: Cue { shown: SymbolKinds::NONE, used: SymbolKinds::NONE, is_sparing: true, ..Cue::default() },
        layout: lesson.script.layout_at(index),
        has_text: true,
        // Then no note about a rule takes room from the nodes.
        is_puzzle: true,
        ..Staging::default()
    };
    let view = View { theme, ..View::sized(SIZE.0, SIZE.1) };
    let mut scene = staging.still(&lesson.script.world_at(index), &view);
    scene.marks.retain(is_recognisable);
    for mark in &mut scene.marks {
        if let Mark::Title(title) = mark {
            title.status = None;
        }
    }
    scene
}

const fn is_recognisable(mark: &Mark) -> bool {
    matches!(
        mark,
        Mark::Hull(_)
            | Mark::Island(_)
            | Mark::Board(_)
            | Mark::Seam(_)
            | Mark::Region(..)
            | Mark::Cut(_)
            | Mark::Link(_)
            | Mark::Node(_)
            | Mark::Manager(_)
            | Mark::Title(_)
            | Mark::Broken(_)
            | Mark::Loose(_)
    )
}
