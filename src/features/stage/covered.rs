//! Where buttons and notes lie on top of the picture, so that it puts no node there.
//!
//! The sizes are those of the style sheets, in CSS pixels, with the distance to the edge. Change both together.

use recraft_scene::layout::is_wide;
use recraft_scene::view::Covered;

use crate::page::Page;

/// The style sheets hide some buttons on a stage that is narrower than this.
const NARROW_PX: f32 = 640.0;
/// On a narrower stage than this, a column of buttons has no words, and above a sheet there are no buttons.
const WORDLESS_PX: f32 = 500.0;
/// The style sheets also hide some buttons on a stage that is lower than this.
const LOW_PX: f32 = 300.0;

/// The sizes of the controls, which are larger for a finger than for a mouse.
struct Sizes {
    /// The short side of the toolbar.
    toolbar_across: f32,
    /// Its long side with few buttons, and with all.
    few_buttons: f32,
    all_buttons: f32,
    /// What **Heal** adds to its long side. This room is always kept, so that a cut moves no node.
    heal_button: f32,
    /// The width and height of the toolbar where its buttons have words. They include a button that comes and goes, so that
    /// the stage does not move.
    column_with_words: (f32, f32),
    row_with_words: (f32, f32),
    /// The height of the note about held messages, and of the buttons for a planned change.
    note: f32,
}

const FOR_MOUSE: Sizes = Sizes {
    toolbar_across: 46.0,
    few_buttons: 106.0,
    all_buttons: 166.0,
    heal_button: 40.0,
    column_with_words: (116.0, 110.0),
    row_with_words: (230.0, 46.0),
    note: 42.0,
};

const FOR_FINGER: Sizes = Sizes {
    toolbar_across: 62.0,
    few_buttons: 156.0,
    all_buttons: 248.0,
    heal_button: 48.0,
    column_with_words: (120.0, 156.0),
    row_with_words: (240.0, 62.0),
    note: 58.0,
};

/// What is covered of a stage of this size.
pub(super) fn covered(width: f32, height: f32, page: &Page) -> Covered {
    if page.is_rulebook() {
        return Covered::default();
    }
    let sizes = if page.device.has_touch() { &FOR_FINGER } else { &FOR_MOUSE };
    let has_note = page.session.draft_by_hand().is_some() || page.session.hold_to_explain().is_some();
    Covered { corner: toolbar(width, height, sizes, page), top: if has_note { sizes.note } else { 0.0 } }
}

/// The width and height of the toolbar in the lower right corner. On a wide stage, it is a column, otherwise a row. The
/// style sheet uses the same proportion.
fn toolbar(width: f32, height: f32, sizes: &Sizes, page: &Page) -> (f32, f32) {
    const HIDDEN: (f32, f32) = (0.0, 0.0);
    let editor_shows_plan = page.session.draft().is_some() && page.session.editor().is_some();
    let is_left_out =
        page.has_few_controls() || page.embedded.as_ref().is_some_and(|embedded| !embedded.shows("tools"));
    if editor_shows_plan || is_left_out || page.places.presenting || page.has_caption_below() {
        return HIDDEN;
    }
    if !page.has_run() {
        return if page.embedded.is_some() { HIDDEN } else { (sizes.toolbar_across, sizes.few_buttons) };
    }
    if width < WORDLESS_PX && page.device.is_narrow() && (page.shows_column() || page.shows_open_timeline()) {
        return HIDDEN;
    }
    let is_column = is_wide((width, height));
    if !page.places.is_kept_open && !page.session.has_lesson() {
        if is_column && width < WORDLESS_PX {
            return (sizes.toolbar_across, sizes.column_with_words.1);
        }
        return if is_column { sizes.column_with_words } else { sizes.row_with_words };
    }
    let buttons = if width < NARROW_PX || height < LOW_PX { sizes.few_buttons } else { sizes.all_buttons };
    let along = buttons + sizes.heal_button;
    if is_column { (sizes.toolbar_across, along) } else { (along, sizes.toolbar_across) }
}
