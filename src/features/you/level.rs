//! What a level adds to the card of a lesson.

use recraft_i18n::t;
use recraft_lesson::{BeatText, Part};
use recraft_session::LessonCard;
use yew::prelude::*;

use super::You;
use super::card::other_answer;
use crate::features::moves::card::good;
use crate::msg::{LessonsMsg, Msg};
use crate::ui::caption::Addition;
use crate::ui::element::{Element, button, div, el, fragment, p};
use crate::ui::press::press;

pub const LEVELS: usize = 6;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Score {
    right: usize,
    all: usize,
}

impl Score {
    pub fn of(card: &LessonCard) -> Self {
        Self { right: card.right, all: card.questions() }
    }
}

/// The number in the name of a level of the course.
pub fn number(card: &LessonCard) -> Option<&str> {
    if card.lesson.part != Some(Part::Levels) {
        return None;
    }
    card.lesson.name.split('-').nth(1)
}

/// Below a right answer, the way to the other one. At the end, the score.
pub fn below(you: &You, card: &LessonCard, on: &Callback<Msg>) -> Option<Addition> {
    let script = &card.lesson.script;
    if card.left || script.you_at(card.place).is_none() {
        return None;
    }
    if card.is_over() {
        return Some(end(you, card, on));
    }
    if !follows_turn(card) || card.moving {
        return None;
    }
    let correct = is_right_answer(card).then(|| div("result").role("status").child(good(t!("Correct"))));
    let buttons = fragment().child(correct).child(other_answer(card.choices().len(), on));
    Some(Addition { text: Html::default(), buttons: buttons.into() })
}

fn follows_turn(card: &LessonCard) -> bool {
    let before = card.place.checked_sub(1).and_then(|place| card.lesson.script.beats.get(place));
    before.is_some_and(|beat| beat.you().is_some())
}

/// Whether the card shows the answer to a turn, and the reader has given it.
pub fn is_right_answer(card: &LessonCard) -> bool {
    let chosen = card.chosen.and_then(|place| card.choices().get(place));
    follows_turn(card) && matches!(card.says(), Some(BeatText::Answer { text, .. }) if chosen == Some(text))
}

fn score(card: &LessonCard) -> Element {
    let Score { right, all } = Score::of(card);
    let words = t!("{right} of {all} right at the first try.", right, all);
    p("came").id("level-score").child(el("strong").child(words))
}

fn end(you: &You, card: &LessonCard, on: &Callback<Msg>) -> Addition {
    let mut end = div("level-end").child(score(card));
    let Some(number) = number(card) else { return Addition::of_text(end.into()) };
    let again = button("button")
        .id("level-again")
        .on_click(press(on, Msg::Lessons(LessonsMsg::Begin(card.lesson.name.clone()))))
        .child(t!("Play another game"));
    if number == LEVELS.to_string() && you.scores.len() == LEVELS {
        let right: usize = you.scores.values().map(|score| score.right).sum();
        let all: usize = you.scores.values().map(|score| score.all).sum();
        end = end.child(p("came").id("game-score").child(t!(
            "In all six levels: {right} of {all}.",
            right,
            all
        )));
    }
    Addition { text: end.into(), buttons: again.into() }
}
