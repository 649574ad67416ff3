//! The last row of a lesson's card. The main button always sends [`Intent::Forward`], and its name says what this does now.

use recraft_i18n::t;
use recraft_lesson::with_node_names;
use recraft_scenario::chapters::ChapterWork;
use recraft_scenario::lesson::{step_count, word_for_next};
use recraft_session::input::{Destination, Effect, Intent};
use recraft_session::{LessonCard, ReaderState};
use yew::prelude::*;

use super::card::Around;
use super::course;
use crate::features::moves::card as moves;
use crate::msg::{Chapter, LessonsMsg, Msg};
use crate::page::opening::FORWARD;
use crate::ui::element::{Element, button, span};
use crate::ui::press::{intend, press};
use crate::ui::rows::Ways;

pub fn ways(card: &LessonCard, after: &Destination, has_task: bool, around: Around<'_>) -> Ways {
    let on = around.names.on;
    let is_primary = match around.state {
        ReaderState::GuidedMove { .. } | ReaderState::Challenge { can_show: true, .. } => false,
        // On the path, a task is optional.
        ReaderState::End { .. } => !has_task || after.is_stop(),
        _ => !card.asks() || card.choices().is_empty() || card.chosen.is_some(),
    };
    let main = button("button way").class_if("primary", is_primary).id(FORWARD);
    // “Next question” comes by itself, and a late click on “Skip” in the same place would lose the explanation.
    if around.activity.question().is_some() && around.state == ReaderState::Playing {
        let next = if *after == Destination::Question { t!("Next question") } else { t!("Continue") };
        let skip = forward(button("button quiet").id("lesson-skip"), card, around);
        return Ways { small: vec![skip], main: Some(main.attr("aria-disabled", "true").child(next)) };
    }
    let mut small = Vec::from_iter(review(card, around).or_else(|| back(card, around.state, on)));
    if let Some(open) = around.your_move {
        small.extend(moves::ways_of_lesson(open, on));
    }
    small.extend(count(card, around));
    Ways { small, main: Some(forward(main, card, around)) }
}

/// The step of a figure, which has no heading that could say it. A side road belongs to the step from which it has left.
fn count(card: &LessonCard, around: Around<'_>) -> Option<Element> {
    if !around.is_figure || card.left {
        return None;
    }
    let text = match &card.fork {
        Some(fork) => step_count(&fork.lesson, fork.place),
        None => step_count(&card.lesson, card.place),
    };
    Some(span("step-count").id("step-count").child(text?))
}

/// After a wrong answer in a chapter's quiz, this replaces Back. It leads to the step that teaches the answer.
fn review(card: &LessonCard, around: Around<'_>) -> Option<Element> {
    let question = around.activity.question()?;
    let (chapter, step) = question.teaching_step()?;
    if !card.has_shown_why() || card.chosen == Some(question.right) {
        return None;
    }
    let opens = LessonsMsg::Review(Chapter::of(ChapterWork::story(chapter)), step);
    let review = button("button").id("review").on_click(press(around.names.on, Msg::Lessons(opens)));
    Some(review.child(t!("Review step {step}", step)))
}

fn back(card: &LessonCard, state: ReaderState, on: &Callback<Msg>) -> Option<Element> {
    let button = match state {
        // The main button leads back to the script.
        ReaderState::OffScript => return None,
        ReaderState::GuidedMove { has_begun: true } | ReaderState::Challenge { has_begun: true, .. } => {
            moves::small("move-undo", t!("Undo"))
        }
        _ => moves::small("lesson-back", t!("Back"))
            .title(t!("Go back (B)"))
            .attr("disabled", card.place == 0 && card.fork.is_none()),
    };
    Some(button.on_click(intend(on, Intent::Back)))
}

/// Lets a button go forward, and names it.
fn forward(button: Element, card: &LessonCard, around: Around<'_>) -> Element {
    let button = button.once().on_click(intend(around.names.on, Intent::Forward));
    let Effect::GoTo(destination) = around.forward else {
        let (word, tip) = words_in_lesson(card, around);
        return button.title(tip).child(with_node_names(word, around.names.session.names()));
    };
    match destination {
        Destination::Stop { title, .. } => {
            button.title(t!("Continue (Enter)")).child(t!("Next: {lesson}", lesson = title))
        }
        Destination::Work(work) => button.title(t!("Continue (Enter)")).child(name_of_work(*work)),
        Destination::Path
        | Destination::Finale
        | Destination::Epilogue
        | Destination::Sandbox
        | Destination::Rulebook(_) => button.child(t!("Continue")),
        Destination::Pins => button.child(t!("Try it in the Sandbox")),
        Destination::Map => button.child(t!("Open the map")),
        Destination::Scenarios => button.child(t!("More scenarios…")),
        Destination::Question => button.title(t!("Next question (N)")).child(t!("Next question")),
        Destination::HandIn => named_hand_in(button),
        Destination::FreeRun => try_it(button),
        Destination::Beginning => button.child(t!("Start again")),
    }
}

/// The name of the button that leads to a story or a quiz.
pub(super) fn name_of_work(work: ChapterWork) -> String {
    if work.is_quiz {
        t!("Try three new cases").to_owned()
    } else {
        t!("Next: {lesson}", lesson = course::title_of_work(work))
    }
}

/// Names the button with which the reader goes on with the run, without captions.
pub fn try_it(button: Element) -> Element {
    button
        .id("try-it")
        .title(t!("Close the captions, and continue with this run"))
        .child(t!("Try it yourself"))
}

pub fn named_hand_in(button: Element) -> Element {
    button
        .id("lesson-hand-in")
        .title(t!("Get a code with your answers for your teacher"))
        .child(t!("Hand in…"))
}

/// The word on the main button, and its tip.
fn words_in_lesson<'a>(card: &'a LessonCard, around: Around<'_>) -> (&'a str, &'static str) {
    let skip = (t!("Skip"), t!("Skip to the end of this step (N)"));
    let plays_solution = around.your_move.is_some_and(|open| open.shows_solution && open.runs);
    match around.state {
        ReaderState::OffScript => {
            let is_scenario = around.activity.is_scenario();
            let back = if is_scenario { t!("Back to the scenario") } else { t!("Back to the lesson") };
            (back, t!("Go back to where you stopped (Enter)"))
        }
        ReaderState::Playing => skip,
        ReaderState::GuidedMove { .. } => {
            (own_word(card).unwrap_or(t!("Show me")), t!("Let the lab make this move (N)"))
        }
        ReaderState::Challenge { can_show: true, .. } if plays_solution => skip,
        ReaderState::Challenge { can_show: true, .. } => {
            (t!("Show me"), t!("Let the lab show a solution (N)"))
        }
        // The next command of the script has nothing to do with the attempt.
        ReaderState::Challenge { .. } => (own_word(card).unwrap_or(t!("Continue")), t!("Continue (N)")),
        ReaderState::Question if card.answers_at_once() => {
            (t!("See the answer"), t!("See which answer is right (R)"))
        }
        ReaderState::Question => (t!("See what happens"), t!("Let the run show the answer (R)")),
        _ => (next_word(card, around), t!("Continue (N)")),
    }
}

/// The author's name for the button that goes on.
fn own_word(card: &LessonCard) -> Option<&str> {
    if let Some((_, button)) = card.side_road() {
        return Some(button);
    }
    card.lesson.script.beats.get(card.place)?.button()
}

/// The name of the button that leaves a caption or an answer.
fn next_word<'a>(card: &'a LessonCard, around: Around<'_>) -> &'a str {
    if let Some(word) = own_word(card) {
        return word;
    }
    if !card.ends_side_road() {
        return word_for_next(&card.lesson, card.place);
    }
    let has_gone_wrong = around.names.session.world().checks().first_violation().is_some();
    if has_gone_wrong { t!("Go back, and do it right") } else { t!("Return to the story") }
}
