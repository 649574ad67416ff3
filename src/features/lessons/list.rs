//! The list of lessons in the course, with their length and the reader's progress.

use std::rc::Rc;

use recraft_history::lesson::Part;
use recraft_script::library::Entry;
use recraft_words::t;
use yew::prelude::*;

use crate::features::practice;
use crate::msg::{Dialog, LessonsMsg, Msg};
use crate::ui::element::{button, div, el, fragment, p, span};
use crate::ui::icon::Icon;
use crate::ui::press::press;

use super::course::{Progress, Reached, lessons_of, part_title};
use super::{Lessons, Shelf};

/// The list of lessons, or a message if they are not loaded.
pub fn course(state: &Lessons, on: &Callback<Msg>) -> Html {
    match &state.shelf {
        Shelf::Closed | Shelf::Coming => {
            p("empty").role("status").child(t!("Loading the lessons…")).into()
        }
        Shelf::Missing => div("empty")
    .role("alert")
    .child(el("p")
        .child(t!("The lessons could not be loaded. Check your connection and try again.")))
    .child(el("p")
        .child(button("button")
            .on_click(press(on, Msg::Lessons(LessonsMsg::Fetch)))
            .child(t!("Try again")))).into(),
        Shelf::Open(lessons) => div("course")
    .child(p("lead")
        .child(t!("Each lesson takes a few minutes. It goes through a run step by step and asks you what will happen next. Then the run itself shows the answer. You can leave a lesson at any time, try something, and come back.")))
    .child(practice::view::start(&state.practice, on))
    .children(Part::ALL.map(|part| shelf(part, lessons, &state.progress, on)))
    .child(div("course-more")
        .child(button("button")
            .id("write-lesson")
            .on_click(press(on, Msg::Open(Some(Dialog::Writing))))
            .child(Icon::Pen.draw())
            .child(t!("Write a lesson")))
        .child(button("button")
            .id("course-teachers")
            .on_click(press(on, Msg::Open(Some(Dialog::Teachers))))
            .child(t!("For teachers…"))))
    .child(p("dim small")
        .child(t!("Your progress is saved only in this browser."))).into(),
    }
}

fn shelf(part: Part, lessons: &[Rc<Entry>], progress: &Progress, on: &Callback<Msg>) -> Html {
    let (title, whom) = part_title(part);
    // Tasks and levels have numbers of their own.
    let first =
        if part < Part::Tasks { lessons.iter().position(|lesson| lesson.part() == Some(part)) } else { None };
    let numbered = lessons_of(part, lessons).into_iter().zip(first.unwrap_or(0) + 1..);
    fragment()
        .child(el("h3").child(title).child(span("dim").child(": ").child(whom)))
        .child(
            el("ol").class("lessons").children(
                numbered.map(|(lesson, number)| one(number, lesson, progress.of(lesson.name()), on)),
            ),
        )
        .into()
}

fn one(number: usize, lesson: &Entry, reached: Option<Reached>, on: &Callback<Msg>) -> Html {
    let is_task = lesson.part() == Some(Part::Tasks);
    let state = match reached {
        None => Html::default(),
        Some(Reached::End) if is_task => {
            span("reached good").child(Icon::Check.draw()).child(t!("Solved")).into()
        }
        Some(Reached::Beat(_)) if lesson.part() >= Some(Part::Tasks) => {
            span("reached").child(t!("Started")).into()
        }
        Some(Reached::End) => span("reached good").child(Icon::Check.draw()).child(t!("Done")).into(),
        Some(Reached::Beat(beat)) => span("reached")
            .child(t!("Step {beat} of {beats}", beat = beat + 1, beats = lesson.beats()))
            .into(),
    };
    el("li")
        .key(lesson.name().to_owned())
        .child(
            el("button")
                .id(format!("lesson-{}", lesson.name()))
                .on_click(press(on, Msg::Lessons(LessonsMsg::Begin(lesson.name().to_owned()))))
                .child(span("number").attr("aria-hidden", "true").child(number))
                .child(
                    span("what")
                        .child(el("strong").child(lesson.title().to_owned()))
                        .child(el("span").child(lesson.about())),
                )
                .child(
                    span("time")
                        .child((!is_task).then(|| fragment().child(lesson.minutes()).child(t!(" min"))))
                        .child(state),
                ),
        )
        .into()
}
