//! The one layout of the card below the picture. Stories, lessons, levels, tasks and figures have the same three rows:
//!
//! 1. the words;
//! 2. what the reader can do: the instruction, the answers, or the result;
//! 3. the ways back and on, with the main button at the right.
//!
//! The card is as high as its highest step, so that the picture keeps its size from step to step. For this, it lays out
//! invisible copies of the longest steps in the same place. Only the browser knows where their lines break.

use recraft_i18n::wide::columns;
use recraft_scenario::lesson::is_long_caption;
use recraft_sim::order::Order;

use crate::ui::element::{Element, div, el, fragment, span};

/// So many steps are laid out. The estimate of their heights only has to put the highest one among them.
const COPIES_MAX: usize = 6;
/// About so many letters fill a line on a phone.
const LINE: usize = 40;
/// Answers with at most this many letters are in two columns on a phone.
const SHORT_MAX: usize = 48;

pub struct Rows {
    /// The steps of this stop, without the end.
    pub steps: Vec<Room>,
    /// Row 1. It has the class `says`.
    pub words: Element,
    pub act: Element,
    pub ways: Ways,
}

#[derive(Default)]
pub struct Ways {
    /// Back or Undo, Hint, and Run or Pause.
    pub small: Vec<Element>,
    pub main: Option<Element>,
}

/// What the first two rows hold at one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Room {
    pub words: String,
    /// Whether the words have the smaller size, whatever their length.
    pub is_small: bool,
    /// A goal or a hint below the words.
    pub aside: String,
    pub choices: Vec<String>,
    /// The instruction or the result, and the links.
    pub lines: Vec<String>,
    /// How many buttons a move can have below its instruction.
    pub buttons: usize,
}

impl Rows {
    pub fn draw(self) -> Element {
        let Self { steps, words, act, ways } = self;
        let mut steps: Vec<(usize, Room)> = steps.into_iter().map(|room| (room.estimate(), room)).collect();
        steps.order_by_key(|(estimate, _)| std::cmp::Reverse(*estimate));
        let copies = steps.into_iter().take(COPIES_MAX).map(|(_, room)| room.draw());
        let shown = div("shown").child(words).child(div("act").child(act));
        let small = div("small-ways").children(ways.small);
        fragment()
            .child(div("rows-1-2").child(shown).children(copies))
            .child(div("ways").child(small).child(ways.main))
    }
}

/// Whether these answers fit beside each other.
pub fn are_short<'a>(choices: impl IntoIterator<Item = &'a String>) -> bool {
    choices.into_iter().all(|choice| columns(choice) <= SHORT_MAX)
}

impl Room {
    /// About how many letters would fill its height.
    fn estimate(&self) -> usize {
        let row = |text: &String| columns(text).max(LINE) + LINE / 2;
        columns(&self.words)
            + columns(&self.aside)
            + self.choices.iter().chain(&self.lines).map(row).sum::<usize>()
            + self.buttons * LINE / 2
    }

    /// The texts are only attributes, so no search and no screen reader finds them.
    fn draw(self) -> Element {
        let text = |class: &'static str, text: String| span(class).attr("data-text", text);
        let is_small = self.is_small || is_long_caption(&self.words);
        let words = div("room-says")
            .class_if("small-words", is_small)
            .child(text("", self.words))
            .child((!self.aside.is_empty()).then(|| text("room-aside", self.aside)));
        let choices = div("room-choices")
            .class_if("short", are_short(&self.choices))
            .children(self.choices.into_iter().map(|choice| el("i").attr("data-text", choice)));
        let buttons = div("room-buttons").children((0..self.buttons).map(|_| el("i")));
        let lines = div("room-lines")
            .children(self.lines.into_iter().map(|line| text("", line)))
            .child(if self.buttons > 0 { Some(buttons) } else { None });
        div("room").attr("aria-hidden", "true").child(words).child(choices).child(lines)
    }
}
