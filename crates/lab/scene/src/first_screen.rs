//! The picture of the first screen. The page draws it, and the build draws the picture that stands there while the page loads.

use recraft_lesson::{Cue, SymbolKind, SymbolKinds};

use crate::view::{Covered, Labels, View};

/// About the size of the stage of the first screen, on a computer and on a phone. `assets/boot.js` shows
/// pictures with these names while the program loads.
pub const STAGES: [(&str, (f32, f32)); 2] = [("first-wide", (700.0, 640.0)), ("first-tall", (366.0, 400.0))];

/// Only the marks that need no explanation.
#[must_use]
pub fn cue() -> Cue {
    let shown = SymbolKinds::NONE.with(SymbolKind::Messages).with(SymbolKind::Followers);
    Cue { shown, used: shown, is_sparing: true, ..Cue::default() }
}

/// The same view without labels, and without the details of a node under the pointer.
#[must_use]
pub fn view(view: &View) -> View {
    View {
        hover: None,
        labels: Labels::Few,
        covered: Covered::default(),
        captions: false,
        board: None,
        ..*view
    }
}
