//! The button that starts to practise, and what the card of a question has in addition to that of a lesson.

use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::{t, tn};
use recraft_session::{Action, LessonCard, LessonStep};
use yew::prelude::*;

use super::{Practice, names};
use crate::activity::Question;
use crate::msg::{Dialog, LessonsMsg, Msg};
use crate::page::Page;
use crate::ui::caption::Addition;
use crate::ui::element::{button, div, fragment, p, text};
use crate::ui::press::{act, press};

/// At the end of the map.
pub fn start(practice: &Practice, page: &Page) -> Html {
    let names = names(&page.library);
    if names.is_empty() {
        return Html::default();
    }
    let about = match practice.boxes.known(&names) {
        0 => t!("Endless questions, each about a new run.").to_owned(),
        count => tn!(
            count,
            "Endless questions, each about a new run. You can do {count} of {all} kinds.",
            "Endless questions, each about a new run. You can do {count} of {all} kinds.",
            all = names.len()
        ),
    };
    div("practise")
        .child(
            button("button")
                .id("practise")
                .on_click(press(&page.on, Msg::Lessons(LessonsMsg::PractiseEverything)))
                .child(t!("Practise everything")),
        )
        .child(p("dim small").child(about))
        .into()
}

/// Below the text of the card: a way to see the run again, the score, and questions after a lesson.
pub fn below(practice: &Practice, card: &LessonCard, page: &Page) -> Option<Addition> {
    let activity = page.activity();
    let on = &page.on;
    if let Some(question) = activity.question() {
        let again = card.has_shown_why().then(|| {
            button("button")
                .id("watch-again")
                .on_click(act(on, Action::Lesson(LessonStep::Replay)))
                .child(t!("Watch it again"))
        });
        let names = practice.chosen_names(&page.library);
        let is_practice = practice.quiz.is_none() && question.teaching_step().is_none();
        let score = (!card.asks() && is_practice).then(|| {
            let count = practice.boxes.known(&names);
            let all = names.len();
            p("aside").child(tn!(
                count,
                "You can do {count} of {all} kinds.",
                "You can do {count} of {all} kinds.",
                all
            ))
        });
        card.says()?;
        let quiz = quiz(practice, question, card, on).unwrap_or_default();
        return Some(Addition {
            text: fragment().child(score).child(quiz.text).into(),
            buttons: fragment().child(again).child(quiz.buttons).into(),
        });
    }
    if !card.is_over() {
        return None;
    }
    let kind = practice.kind_after(activity.name_in_course()?, &page.library)?;
    let practise = button("button")
        .id("practise-this")
        .on_click(press(on, Msg::Lessons(LessonsMsg::Practise(Some(kind.into())))))
        .child(t!("Practise this"));
    Some(Addition { text: Html::default(), buttons: practise.into() })
}

/// How far the quiz has come. After its last question, it can be handed in. In a chapter, the main button leads on.
fn quiz(practice: &Practice, question: &Question, card: &LessonCard, on: &Callback<Msg>) -> Option<Addition> {
    let quiz = practice.quiz.as_ref().filter(|quiz| quiz.has(question))?;
    let all = quiz.questions();
    // The result of the last answer is a secret until the run has shown it.
    let is_told = quiz.is_over() && !card.asks();
    let index = question.in_quiz?;
    let number = t!("Question {number} of {all} in your quiz.", number = index + 1, all);
    let score = t!("You have finished the quiz. Right answers: {right} of {all}.", right = quiz.right(), all);
    let says = if !is_told {
        number
    } else if index + 1 < all {
        two_sentences(score, number)
    } else {
        score
    };
    let hand_in = (is_told && quiz.quiz.chapter.is_none()).then(|| {
        button("button primary")
            .id("quiz-hand-in")
            .on_click(press(on, Msg::Open(Some(Dialog::HandIn))))
            .child(t!("Hand in…"))
    });
    Some(Addition {
        text: p("aside").class_if("score", is_told).id("quiz").child(says).into(),
        buttons: text(hand_in),
    })
}
