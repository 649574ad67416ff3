//! One chapter on the map: its story, the card of its ending, and its depth with tasks and practice.

use recraft_history::lesson::Part;
use recraft_script::library::Entry;
use recraft_words::t;
use yew::prelude::*;

use crate::browser::{self, Home};
use crate::features::lessons::ending::{self, Ending};
use crate::features::lessons::progress::Reached;
use crate::features::lessons::{Course, course};
use crate::msg::{Chapter, LessonsMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, section, span, text};
use crate::ui::icon::Icon;
use crate::ui::press::press;

/// `xtask/src/essay.rs` writes this page.
const ESSAY: &str = "how-a-cluster-splits.html";

pub fn id(chapter: Chapter) -> String {
    format!("path-{}", chapter.number())
}

pub fn path(chapter: Chapter, course: &Course, page: &Page) -> Element {
    let story = item(course::story(chapter), course, page);
    let depth = course::depth(chapter).iter().map(|name| stop(name, course, page));
    let mut main = div("path-main").child(div("path-stops").child(story));
    if let Some(ending) = &course.ending_on_map
        && ending.chapter == chapter
    {
        main = main.child(kept(ending, page));
    }
    // The lab as one file has no other page beside it.
    let has_essay = chapter == Chapter::Split && browser::home() == Home::Folder;
    section("path")
        .id(id(chapter))
        .label(course::title(chapter))
        .attr("hidden", chapter != course.open_chapter)
        .child(main)
        .child(el("h4").class("path-more").child(t!("Want more?")))
        .child(el("ol").class("stops").children(depth).child(practice(chapter, &page.on)))
        .child(has_essay.then(essay))
}

fn kept(ending: &Ending, page: &Page) -> Element {
    div("path-card")
        .child(ending::view::card(ending, page))
        .child(ending::view::buttons(ending, "map", &page.on))
}

fn stop(name: &str, course: &Course, page: &Page) -> Element {
    let tasks = course::tasks(name);
    let below = tasks.iter().map(|task| el("li").child(item(task, course, page)));
    el("li")
        .class_if("done", course.progress.is_done(name))
        .child(item(name, course, page))
        .child((!tasks.is_empty()).then(|| el("ul").class("stop-tasks").children(below)))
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
        Some(Part::Tasks) => Html::default(),
        Some(Part::Raft | Part::Recraft) => text(number(&entry).to_owned()),
    };
    let about =
        (entry.part() != Some(Part::Tasks)).then(|| el("small").class("stop-about").child(entry.about()));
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

fn number(lesson: &Entry) -> &str {
    lesson.name().split('-').next().unwrap_or_default().trim_start_matches('0')
}

fn kind(entry: &Entry) -> String {
    let minutes = entry.minutes();
    match entry.part() {
        None => t!("Story").to_owned(),
        Some(Part::Levels) => t!("You are n3").to_owned(),
        Some(Part::Tasks) => t!("Task").to_owned(),
        Some(Part::Raft | Part::Recraft | Part::Puzzles) => {
            t!("Lesson {number}, {minutes} min", number = number(entry), minutes)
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
