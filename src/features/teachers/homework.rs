//! The form that makes the link for students, and an exam.

use recraft_i18n::t;
use recraft_lesson::Part;
use recraft_scenario::practice::quiz::QUESTIONS_MAX;
use recraft_worker::Exam;
use yew::prelude::*;

use super::{CHAPTERS, OWN, QUIZ, Teachers};
use crate::browser::{self, Home, value_of};
use crate::features::inspector::view::parts::folded;
use crate::features::lessons::course;
use crate::features::sharing::{qr, students};
use crate::msg::{Chapter, Msg, TeachersMsg};
use crate::page::library::Library;
use crate::ui::checkbox::checkbox;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::element::{Element, button, component, div, el, fragment, p, span};
use crate::ui::press::press;

/// The kinds and the number of the questions.
fn questions(state: &Teachers, library: &Library, on: &Callback<Msg>) -> Element {
    let kinds = library.kinds();
    let asked = kinds.iter().enumerate().map(|(place, kind)| {
        let change = on.reform(move |_: Event| Msg::Teachers(TeachersMsg::Kind(place)));
        checkbox(format!("teachers-kind-{place}"), !state.left_out.contains(&place), change)
            .child(kind.title().to_owned())
    });
    let summary = t!(
        "Kinds of questions: {count} of {all}",
        count = kinds.len().saturating_sub(state.left_out.len()),
        all = kinds.len()
    );
    let switch = on.reform(|_: Event| Msg::Teachers(TeachersMsg::OnlyRaft));
    let only_raft = checkbox("teachers-only-raft", state.is_only_raft(kinds), switch).child(t!("Only Raft"));
    let questions = Number {
        id: "teachers-questions",
        value: state.questions,
        most: QUESTIONS_MAX,
        msg: TeachersMsg::Questions,
    };
    let kinds = div("kinds").child(only_raft).children(asked);
    let how = p("dim small")
        .child(t!("Each student or variant gets the same kinds of questions, about other runs."));
    div("stack questions-form")
        .child(questions.field(t!(in "how many": "Questions"), on))
        .child(folded("teachers-kinds", summary, None).child(how).child(kinds))
}

/// An exam has the questions of the quiz. While students get something else, the form for these questions is here.
pub(super) fn exam(state: &Teachers, library: &Library, on: &Callback<Msg>) -> Element {
    let variants = Number {
        id: "teachers-variants",
        value: state.variants,
        most: Exam::VARIANTS_MAX,
        msg: TeachersMsg::Variants,
    };
    let save = button("button")
        .id("teachers-exam")
        .attr("disabled", state.left_out.len() >= library.kinds().len())
        .on_click(press(on, Msg::Teachers(TeachersMsg::MakeExam)))
        .child(t!("Save an exam"));
    let said = if state.job.is_some() { t!("Making the exam…") } else { state.said };
    div("stack")
        .child((state.work != QUIZ).then(|| questions(state, library, on)))
        .child(div("row").child(variants.field(t!("Variants of the exam"), on)).child(save))
        .child(p("dim").id("teachers-said").role("status").child(said))
}

/// What the students get, and its link.
pub(super) fn work(state: &Teachers, library: &Library, on: &Callback<Msg>) -> Element {
    let select = |id: &'static str, msg: fn(String) -> TeachersMsg| {
        let change = on.reform(move |event: Event| Msg::Teachers(msg(value_of(&event))));
        el("select").class("select").id(id).on_change(change)
    };
    let mut works = select("teachers-work", TeachersMsg::Work)
        .child(option(CHAPTERS, t!("Chapters, with their quizzes"), &state.work))
        .child(option(QUIZ, t!("A quiz"), &state.work))
        .child(state.own.as_ref().map(|own| option(OWN, &own.title, &state.work)));
    for chapter in Chapter::ALL {
        let material = course::material(chapter).filter_map(|name| library.lesson(name));
        let options = material.map(|entry| option(entry.name(), entry.title(), &state.work));
        works = works.child(el("optgroup").attr("label", numbered(chapter)).children(options));
    }
    let asks = [
        ("number", t!("Name and student number")),
        ("mail", t!("Name and email address")),
        ("name", t!("Only the name")),
    ];
    let asks = select("teachers-ask", TeachersMsg::Ask)
        .children(asks.map(|(value, words)| option(value, words, &state.ask)));
    let has_address = browser::home() != Home::Package;
    let link = if has_address { state.link(library.kinds().len()) } else { None };
    let link = link.map(|link| {
        let link = browser::address() + &link;
        let warning = students::length_warning(&link);
        let field = component::<CopyField>(copy_field::Props {
            on_copy: None,
            id: "teachers-link",
            label: t!("The link for your students"),
            next: qr::warning_for_copy(&link),
            text: link.into(),
            verb: t!("Copy link"),
            is_primary: true,
        });
        fragment().child(field).child(warning)
    });
    let lack = match &*state.work {
        _ if !has_address || link.is_some() => None,
        CHAPTERS => Some(t!("Tick at least one chapter to get a link.")),
        QUIZ => Some(t!("Tick at least one kind of question to get a link.")),
        _ => None,
    };
    let is_level = library
        .lessons()
        .iter()
        .any(|entry| entry.name() == state.work && entry.part() == Some(Part::Levels));
    div("stack homework")
        .child(field(t!("Your students get"), works))
        .child((state.work == CHAPTERS).then(|| chapters(state, on)))
        .child(field(t!("They hand in with"), asks))
        .child((state.work == QUIZ).then(|| questions(state, library, on)))
        .child(link)
        .child(lack.map(|why| p("note warn").id("teachers-no-link").role("alert").child(why)))
        .child(is_level.then(|| p("dim").child(t!("With this link, each student plays another game of this level, from its start."))))
        .child(p("dim small").child(t!(
            "Students can read the answers and hints in a link, but not the solution of your own task. So use links for homework, not for exams."
        )))
}

fn option(value: &str, words: &str, chosen: &str) -> Element {
    el("option").value(value.to_owned()).attr("selected", value == chosen).child(words.to_owned())
}

fn numbered(chapter: Chapter) -> String {
    format!("{} {}", chapter.number(), course::title(chapter))
}

fn chapters(state: &Teachers, on: &Callback<Msg>) -> Element {
    let one = |chapter: Chapter| {
        let change = on.reform(move |_: Event| Msg::Teachers(TeachersMsg::Chapter(chapter)));
        let is_set = state.chapters.contains(chapter.story().chapter);
        checkbox(format!("teachers-chapter-{}", chapter.number()), is_set, change).child(numbered(chapter))
    };
    div("set-chapters").role("group").label(t!("Chapters")).children(Chapter::ALL.map(one))
}

fn field(words: &'static str, control: Element) -> Element {
    el("label").class("field").child(span("").child(words)).child(control)
}

/// A field for a number from 1 to `most`.
struct Number {
    id: &'static str,
    value: u32,
    most: u32,
    msg: fn(u32) -> TeachersMsg,
}

impl Number {
    fn field(self, words: &'static str, on: &Callback<Msg>) -> Element {
        let Self { id, value, most, msg } = self;
        let input = el("input")
            .class("input")
            .id(id)
            .attr("type", "number")
            .attr("min", "1")
            .attr("max", most.to_string());
        let change =
            on.reform(move |event: Event| Msg::Teachers(msg(value_of(&event).parse().unwrap_or(value))));
        field(words, input.value(value.to_string()).on_change(change))
    }
}
