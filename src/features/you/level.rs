//! What a level adds to the card of a lesson.

use recraft_history::lesson::{Beat, Part};
use recraft_words::t;
use yew::prelude::*;

use crate::features::introductions::way_to_levels;
use crate::msg::Msg;
use crate::session::LessonCard;
use crate::ui::element::{div, el, p};

use super::You;
use super::card::other_answer;

pub const LEVELS: usize = 5;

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
    card.lesson.name.split('-').nth(1).filter(|_| card.lesson.part == Some(Part::Levels))
}

/// Below a right answer, the way to the other one. At the end, the score.
pub fn below(you: &You, card: &LessonCard, on: &Callback<Msg>) -> Option<Html> {
    let script = &card.lesson.script;
    script.you_at(card.place).filter(|_| !card.left)?;
    if !card.is_over() {
        let is_answer = script.beats.get(card.place.checked_sub(1)?).and_then(Beat::you).is_some();
        return is_answer.then(|| div("see").child(other_answer(card.choices().len(), on)).into());
    }
    let Score { right, all } = Score::of(card);
    let own = p("came").id("level-score").child(el("strong").child(t!(
        "{right} of {all} right at the first try.",
        right,
        all
    )));
    let is_last = number(card) == Some(&LEVELS.to_string());
    let sum = |sum: Score, one: &Score| Score { right: sum.right + one.right, all: sum.all + one.all };
    let Score { right, all } = you.scores.values().fold(Score::default(), sum);
    let total = (is_last && you.scores.len() == LEVELS)
        .then(|| p("came").id("game-score").child(t!("In all five levels: {right} of {all}.", right, all)));
    let again = is_last.then(|| div("see").child(way_to_levels("level-again", t!("Play another game"), on)));
    Some(div("level-end").child(own).child(total).child(again).into())
}
