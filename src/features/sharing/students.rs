//! The link with which a teacher gives out the task, the lesson or the quiz on the stage, and its QR code for the lecture room.

use recraft_i18n::t;
use recraft_lesson::Part;
use recraft_session::link::{Asks, parse};
use yew::prelude::*;

use super::address::OnStage;
use super::model::NewLink;
use super::qr;
use super::view::{Form, Link};
use crate::activity::Handout;
use crate::browser::{self, Home};
use crate::msg::{Dialog, Msg, SharingMsg};
use crate::page::Page;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::element::{Element, button, component, div, el, p};
use crate::ui::press::press;

/// Makes the link, if there is something for students on the stage. `number` is that of the link to the run.
pub(super) fn make_link(page: &Page, number: u32) {
    let on = page.on.clone();
    let address = browser::address();
    let asks = option_that_asks(page);
    let made = move |link| on.emit(Msg::Sharing(SharingMsg::ForStudents(number, link)));
    match page.activity().handout(&page.session) {
        Some(Handout::Option(option)) => {
            made(format!("{address}?{option}{}", asks.map_or_default(|asks| format!("&{asks}"))));
        }
        Some(Handout::Scenario { text, edition }) => {
            let address = address + &asks.map_or_default(|asks| format!("?{asks}"));
            NewLink::scenario(text, edition).pack(move |link| made(format!("{address}#{link}")));
        }
        None => {}
    }
}

/// The option `ask=…`, without which a link is no homework. `None` if there is nothing to hand in and the URL does not ask.
fn option_that_asks(page: &Page) -> Option<String> {
    let (in_url, _) = parse(&browser::query());
    if in_url.asks.is_none() && page.name_in_hand_ins().is_none() {
        return None;
    }
    let asks = in_url.asks.or(page.asks).unwrap_or(Asks::Name);
    Some(format!("ask={}", asks.name()))
}

/// Whether a quiz is on the stage, or a task without an attempt. The link to the run would then leave out what matters.
pub(super) fn is_main(page: &Page) -> bool {
    let is_quiz = page.activity().question().is_some_and(|question| question.in_quiz.is_some());
    let is_fresh_task = page.session.has_task() && !page.session.is_changed();
    (is_quiz || is_fresh_task) && page.activity().handout(&page.session).is_some()
}

/// The link for students does not open this moment. This says what it opens.
pub fn what_they_get(stage: OnStage<'_>) -> &'static str {
    let is_level = stage.session.lesson().is_some_and(|card| card.lesson.part == Some(Part::Levels));
    if is_level {
        t!("With this link, each student plays another game of this level, from its start.")
    } else if stage.activity.question().is_some_and(|question| question.in_quiz.is_some()) {
        t!(
            "With this link, each student begins this quiz. They get the same kinds of questions, about other runs."
        )
    } else {
        t!("With this link, each student begins at the start.")
    }
}

/// A file is no way out here, as it is for a run: the teacher's file has the solution or the comments.
pub fn length_warning(link: &str) -> Option<Element> {
    if link.len() <= recraft_share::GOOD_TEXT_MAX {
        return None;
    }
    Some(p("note warn").child(t!(
        "This link has {count} characters. Chat tools can cut off long links, so put it on a course page.",
        count = link.len()
    )))
}

pub(super) fn link(link: &AttrValue, form: &Form, on: &Callback<Msg>) -> Element {
    let copied = copy_field::Props {
        on_copy: None,
        id: "students-link",
        label: t!("The link for your students"),
        text: link.clone(),
        verb: t!("Copy link"),
        is_primary: form.is_for_students,
        next: qr::warning_for_copy(link),
    };
    let code = qr::code(&Link::Made(link.clone()))
        .ok()
        .map(|code| el("details").child(el("summary").id("show-qr").child(t!("Show a QR code"))).child(code));
    div("")
        .id("for-students")
        .child(p("dim").child(form.students_get))
        .child((browser::home() != Home::Package).then(|| component::<CopyField>(copied)))
        .child(length_warning(link))
        .child(code)
        .child(
            div("row").child(
                button("button quiet")
                    .id("share-marks")
                    .on_click(press(on, Msg::Open(Some(Dialog::Marks))))
                    .child(t!("Mark hand-ins…")),
            ),
        )
}
