//! At a question, the lecturer types how many hands the room has raised for each answer. The room sees bars.

use recraft_i18n::full_width::narrowed;
use recraft_i18n::t;
use recraft_lesson::BeatText;
use recraft_protocol::table::Table;
use recraft_session::LessonCard;
use yew::prelude::*;

use crate::browser::{focus, value_of};
use crate::msg::Msg;
use crate::ui::element::{Element, el, fragment, span};

const HANDS_MAX: u32 = 9_999;

/// The hands for each answer of each question in the lesson on the stage, by the beat of the question and the place of the
/// answer.
#[derive(Debug, Default)]
pub struct Hands(Table<(usize, usize), u32>);

/// The beat of the question that the card shows or answers.
fn question(card: &LessonCard) -> Option<usize> {
    let mut beats = card.lesson.script.beats.iter().take(card.place + 1);
    beats.rposition(|beat| matches!(beat.says, BeatText::Question { .. }))
}

impl Hands {
    pub fn raise(&mut self, card: Option<&LessonCard>, answer: usize, hands: u32) {
        self.0.extend(card.and_then(question).map(|question| ((question, answer), hands.min(HANDS_MAX))));
    }

    fn of(&self, card: &LessonCard, answer: usize) -> u32 {
        question(card).and_then(|question| self.0.get(&(question, answer))).copied().unwrap_or(0)
    }

    /// The share of an answer in all hands, in percent. `None` while there are none.
    fn percent(&self, card: &LessonCard, answer: usize) -> Option<u32> {
        let all: u32 = (0..card.choices().len()).map(|answer| self.of(card, answer)).sum();
        (100 * self.of(card, answer) + all / 2).checked_div(all)
    }

    /// The field and the bar beside an answer.
    pub fn beside(&self, card: &LessonCard, answer: usize, on: &Callback<Msg>) -> Element {
        let typed = on.reform(move |event: InputEvent| {
            Msg::Hands(answer, narrowed(&value_of(&event)).parse().unwrap_or(0))
        });
        let keys = move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                _ = focus(&format!("hands-{}", answer + 1)) || focus("lesson-next") || focus("lecture-next");
                event.prevent_default();
            }
        };
        let hands = Some(self.of(card, answer)).filter(|hands| *hands > 0);
        let field = el("input")
            .class("hands")
            .id(format!("hands-{answer}"))
            .attr("inputmode", "numeric")
            .attr("autocomplete", "off")
            .attr("placeholder", t!("hands"))
            .label(t!("Raised hands for “{answer}”", answer = &card.choices()[answer]))
            .value(hands.map_or_default(|hands| hands.to_string()))
            .on_input(typed)
            .on_key_down(keys);
        let bar = |percent: u32| {
            span("poll").style(format!("--share:{percent}%")).child(el("b").child(t!("{percent} %", percent)))
        };
        fragment().child(field).child(self.percent(card, answer).map(bar))
    }
}
