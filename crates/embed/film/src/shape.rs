//! The sizes of a figure, in CSS pixels. The card below the stage is as high as its longest caption needs, and the stage gets
//! the rest. `assets/element/film-styles.js` lays out the card with the same numbers.
//!
//! # Change a figure's card
//!
//! Films show the same caption card as the embedded lab, so update `assets/element/film-styles.js` and this file along
//! with the style sheets. The `films::` browser tests compare the pixels.

use recraft_lesson::Spot;
use recraft_scene::text::wrap;

use crate::stop;
use crate::story::Story;

/// The values of the attribute `size` that have a fixed height. A film is drawn before its page is known, so it cannot fill one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Size {
    Small,
    #[default]
    Medium,
    Large,
}

impl Size {
    /// The height of the element with its border. It is that of a lab with captions on a wide page. A film keeps it on a narrow
    /// one, so that the page can reserve it without a style sheet.
    pub(crate) const fn height(self) -> u16 {
        match self {
            Self::Small => 415,
            Self::Medium => 535,
            Self::Large => 695,
        }
    }
}

/// Each film is drawn twice, because the nodes stand differently on a phone. A reader loads only one of the two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Width {
    Wide,
    Narrow,
}

/// Below this height, a long caption scrolls instead of taking more room from the stage.
const STAGE_MIN: f32 = 160.0;
/// The border of the element above and below.
const BORDERS: f32 = 2.0;
const PADDING: f32 = 12.0;
/// The line above the card, and its buttons.
const LINE_AND_BUTTONS: f32 = 1.0 + 48.0;
/// The title above the first caption.
const TITLE: f32 = 21.0;
/// The list of what the reader has learned.
const LIST_GAP: f32 = 8.0;
const LIST_INDENT: f32 = 18.0;
/// Only the end has this list. There, the picture may become smaller by so much, as in `styles/embed.css`.
const STAGE_GIVES: f32 = 100.0;

/// The sizes inside the card.
struct Card {
    /// The width of a line. On a phone, most pages have margins.
    width: f32,
    letters: f32,
    line: f32,
    /// The gap above the buttons.
    gap: f32,
    /// The instruction of a move, or a row of its buttons, with the gap above.
    row_of_move: f32,
}

impl Width {
    /// The width of the stage. In a narrower element, the picture is made smaller. The wide one fits into the text of most
    /// documentation sites. The narrow one is as wide as a phone, because less has no room for two clients.
    const fn pixels(self) -> f32 {
        match self {
            Self::Wide => 686.0,
            Self::Narrow => 388.0,
        }
    }

    const fn card(self) -> Card {
        match self {
            Self::Wide => Card { width: 662.0, letters: 16.0, line: 23.2, gap: 4.0, row_of_move: 52.0 },
            Self::Narrow => Card { width: 316.0, letters: 15.0, line: 20.25, gap: 8.0, row_of_move: 52.0 },
        }
    }

    /// The width and the height of the stage for this story.
    pub(crate) fn stage(self, story: &Story) -> (f32, f32) {
        let card = story.places().map(|place| self.height_of_card(story, place)).fold(0.0, f32::max);
        let rest = f32::from(story.options.size.height()) - BORDERS - card.ceil();
        (self.pixels(), rest.max(STAGE_MIN))
    }

    fn height_of_card(self, story: &Story, place: usize) -> f32 {
        const LINES_MAX: usize = 40;
        let card = self.card();
        let height_of =
            |text: &str, width: f32| card.line * wrap(text, card.letters, width, LINES_MAX).len() as f32;
        let mut height = 2.0 * PADDING
            + LINE_AND_BUTTONS
            + card.gap
            + height_of(&story.plain(story.caption(place)), card.width);
        if !story.learned_at(place).is_empty() {
            height += card.line + LIST_GAP - STAGE_GIVES;
        }
        for what in story.learned_at(place) {
            height += LIST_GAP + height_of(&story.plain(what), card.width - LIST_INDENT);
        }
        if stop::title(story, place).is_some() {
            height += TITLE;
        }
        let presses = story.presses(place);
        if presses.iter().any(|press| press.spot != Spot::Button) {
            height += card.row_of_move;
        }
        if presses.iter().any(|press| press.spot == Spot::Button) {
            height += card.row_of_move;
        }
        height
    }
}
