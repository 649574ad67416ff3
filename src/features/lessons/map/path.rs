//! One chapter on the map: its story and its quiz, the card of its ending, what adds something to them, and the rest as revision.

use recraft_i18n::t;
use recraft_lesson::Part;
use recraft_scenario::library::Entry;
use recraft_share::hand_in::Work;
use yew::prelude::*;

use crate::browser::{self, Home};
use crate::features::lessons::ending::{self, Ending};
use crate::features::lessons::homework::open_questions;
use crate::features::lessons::progress::Reached;
use crate::features::lessons::{Course, course};
use crate::msg::{Chapter, LessonsMsg, Msg};
use crate::page::Page;
use crate::page::library::scenario;
use crate::ui::element::{Element, button, div, el, p, section, span, text};
use crate::ui::icon::Icon;
use crate::ui::press::press;

/// `xtask/src/essay.rs` writes this page.
const ESSAY: &str = "how-a-cluster-splits.html";

pub fn id(chapter: Chapter) -> String {
    format!("path-{}", chapter.number())
}

pub fn path(chapter: Chapter, course: &Course, works: &[Work], page: &Page) -> Element {
    let story = item(course::story(chapter), course, page);
    let mut main =
        div("path-main").child(div("path-stops").child(story).child(quiz(chapter, works, &page.on)));
    if let Some(ending) = &course.ending_on_map
        && ending.chapter == chapter
    {
        main = main.child(kept(ending, page));
    }
    // The lab as one file has no other page beside it.
    let has_essay = chapter == Chapter::Split && browser::home() == Home::Folder;
    let fresh = course::fresh(chapter);
    let more = el("ul")
        .class("stops")
        .children(fresh.iter().map(|name| stop(name, course, page)))
        .child(course::famous_failure(chapter).and_then(|name| famous(name, &page.on)));
    let others = course::material(chapter).filter(|name| !fresh.contains(name));
    let revision = el("details")
        .class("path-revision")
        .child(el("summary").id(format!("revision-{}", chapter.number())).child(t!("Revision")))
        .child(
            el("ul")
                .class("stops")
                .children(others.map(|name| stop(name, course, page)))
                .child(practice(chapter, &page.on)),
        )
        .child(has_essay.then(essay));
    section("path")
        .id(id(chapter))
        .label(course::title(chapter))
        .attr("hidden", chapter != course.open_chapter)
        .child(main)
        .child(el("h4").class("path-more").child(t!("Want more?")))
        .child(more)
        .child(revision)
}

fn quiz(chapter: Chapter, works: &[Work], on: &Callback<Msg>) -> Element {
    let is_done = open_questions(chapter.quiz(), works) == 0;
    let about =
        el("small").class("stop-about").child(t!("Predict what happens in runs that you have not seen."));
    let state = is_done.then(|| span("reached hidden-visually").child(t!("Done")));
    let words = words(t!("Quiz").to_owned(), t!("Three new cases")).child(about).child(state);
    stop_button(if is_done { Icon::Check.draw() } else { text("?") }, words)
        .id(format!("quiz-{}", chapter.number()))
        .class_if("done", is_done)
        .on_click(press(on, Msg::Lessons(LessonsMsg::DoWork(chapter.quiz()))))
}

fn famous(name: &str, on: &Callback<Msg>) -> Option<Element> {
    let entry = scenario(name)?;
    let about = el("small").class("stop-about").child(entry.about());
    let opens = stop_button(text("!"), words(t!("Famous failure").to_owned(), entry.title()).child(about))
        .id(format!("lesson-{name}"))
        .title(entry.about())
        .on_click(press(on, Msg::OpenScenario(name.to_owned())));
    Some(el("li").child(opens))
}

fn kept(ending: &Ending, page: &Page) -> Element {
    div("path-card")
        .child(ending::view::card(ending, page))
        .child(ending::view::buttons(ending, "map", None, &page.on))
}

fn stop(name: &str, course: &Course, page: &Page) -> Element {
    el("li").class_if("done", course.progress.is_done(name)).child(item(name, course, page))
}

/// The button of a stop or a task.
fn item(name: &str, course: &Course, page: &Page) -> Option<Element> {
    let entry = course::entry(name, &page.library)?;
    let is_done = course.progress.is_done(name);
    let is_next = course.next_stop() == Some(name);
    let sign = match entry.part() {
        _ if is_done => Icon::Check.draw(),
        _ if is_next => Icon::Play.draw(),
        None => Icon::Ring.draw(),
        Some(Part::Levels) => el("b").child("n3").into(),
        Some(Part::Puzzles) => text("?"),
        Some(Part::Tasks) => Icon::Pen.draw(),
        Some(Part::Raft | Part::Recraft) => Icon::Rows.draw(),
    };
    let about = el("small").class("stop-about").child(entry.about());
    let state = course
        .progress
        .of(name)
        .map(|reached| span("reached").class_if("hidden-visually", is_done).child(state(&entry, reached)));
    Some(
        stop_button(sign, words(kind(&entry), entry.title()).child(about).child(state))
            .id(format!("lesson-{name}"))
            .class_if("done", is_done)
            .attr("aria-current", is_next.then_some("step"))
            .title(entry.about())
            .on_click(press(&page.on, Msg::Lessons(LessonsMsg::Begin(name.to_owned())))),
    )
}

fn kind(entry: &Entry) -> String {
    let minutes = entry.minutes();
    match entry.part() {
        None => t!("Story").to_owned(),
        Some(Part::Levels) => t!("You are n3").to_owned(),
        Some(Part::Tasks) => t!("Task").to_owned(),
        Some(Part::Raft | Part::Recraft | Part::Puzzles) => {
            t!("Lesson, {minutes} min", minutes)
        }
    }
}

fn state(entry: &Entry, reached: Reached) -> String {
    match (reached, entry.part()) {
        (Reached::End, Some(Part::Tasks)) => t!("Solved").to_owned(),
        (Reached::End, _) => t!("Done").to_owned(),
        (Reached::Beat(_), None | Some(Part::Tasks | Part::Levels)) => t!("Started").to_owned(),
        (Reached::Beat(beat), _) => t!("Step {beat} of {beats}", beat = beat + 1, beats = entry.beats()),
    }
}

fn practice(chapter: Chapter, on: &Callback<Msg>) -> Element {
    let begin = stop_button(Icon::Redo.draw(), words(t!("Practice").to_owned(), t!("Questions")))
        .id(format!("practise-{}", chapter.number()))
        .on_click(press(on, Msg::Lessons(LessonsMsg::PractiseChapter(chapter))));
    el("li").child(begin)
}

fn stop_button(sign: Html, words: Element) -> Element {
    button("stop").child(span("stop-sign").attr("aria-hidden", "true").child(sign)).child(words)
}

fn words(kind: String, title: &str) -> Element {
    span("stop-words").child(el("small").child(kind)).child(span("").child(title.to_owned()))
}

fn essay() -> Element {
    let link = el("a").class("link").id("start-essay").attr("href", ESSAY).attr("hreflang", "en");
    p("path-essay").child(link.child(t!("Read how a cluster splits")))
}
