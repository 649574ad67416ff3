//! The map of the course: its chapters, the stops of the open one, and the reader's progress.

mod emblem;
mod path;

use recraft_i18n::t;
use recraft_scene::palette::Theme;
use recraft_share::hand_in::Work;
use yew::prelude::*;

use crate::features::practice::{self, Practice};
use crate::msg::{Chapter, HomeworkMsg, LessonsMsg, Msg};
use crate::page::Page;
use crate::page::library::Loading;
use crate::ui::element::{Element, button, div, el, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press};

use super::assignment::Assignment;
use super::{Course, course};

pub use emblem::apple;

/// The map, or a message if the lessons are not loaded.
pub fn map(course: &Course, practice: &Practice, works: &[Work], page: &Page) -> Html {
    let on = &page.on;
    let theme = page.device.palette();
    let map = div("map").child(el("h2").class("hidden-visually").child(t!("Learn")));
    if page.library.loading() != Loading::Done {
        return map.child(until_loaded(page)).into();
    }
    let chapters = Chapter::ALL.map(|chapter| chapter_button(chapter, course, theme, on));
    map.child(head(course, works, page))
        .child(homework(course, on))
        .child(el("ol").class("chapters").label(t!("Chapters")).children(chapters))
        .children(Chapter::ALL.map(|chapter| path::path(chapter, course, works, page)))
        .child(practice::view::start(practice, page))
        .child(p("dim small").child(t!("Your progress is saved only in this browser.")))
        .into()
}

/// What stands in the place of anything that needs the library, until that has loaded.
pub fn until_loaded(page: &Page) -> Element {
    if page.library.loading() == Loading::Failed {
        return missing(&page.on);
    }
    p("empty").role("status").child(t!("Loading the lessons…"))
}

fn missing(on: &Callback<Msg>) -> Element {
    let again = button("button").on_click(press(on, Msg::Lessons(LessonsMsg::Fetch))).child(t!("Try again"));
    div("empty")
        .role("alert")
        .child(el("p").child(t!("The lessons could not be loaded. Check your connection and try again.")))
        .child(el("p").child(again))
}

fn head(course: &Course, works: &[Work], page: &Page) -> Element {
    let done = Chapter::ALL.into_iter().filter(|chapter| course.progress.has_finished(*chapter)).count();
    let done = t!("{done} of {all} chapters done", done, all = Chapter::ALL.len());
    let chapters = course.homework.active().and_then(Assignment::chapters);
    let onward = match chapters.and_then(|chapters| course.first_open(chapters, works)) {
        Some(work) => button("button")
            .on_click(press(&page.on, Msg::Lessons(LessonsMsg::DoWork(work))))
            .child(t!("Homework: {title}", title = course::title_of_work(work)))
            .child(Icon::Forward.draw()),
        None => continue_button(course, works, page),
    };
    div("map-head")
        .child(el("h3").child(t!("From one vote to a merge")))
        .child(span("dim").id("map-done").child(done))
        .child(onward.class("primary").id("continue"))
}

/// The homework that has not been handed in.
fn homework(course: &Course, on: &Callback<Msg>) -> Option<Element> {
    course.homework.pending().next()?;
    let row = |(index, assignment): (usize, &Assignment)| {
        let sends = |msg| press(on, Msg::Lessons(LessonsMsg::Homework(assignment.name.clone(), msg)));
        let title = assignment.title();
        let remove = t!("Remove from this list");
        el("li")
            .class("row")
            .child(
                button("link")
                    .id(format!("homework-{index}"))
                    .on_click(sends(HomeworkMsg::Open))
                    .child(&title),
            )
            .child(
                button("button")
                    .id(format!("homework-hand-in-{index}"))
                    .attr("aria-describedby", format!("homework-{index}"))
                    .on_click(sends(HomeworkMsg::HandIn))
                    .child(t!("Hand in…")),
            )
            .child(
                icon_button(Icon::Close, remove, remove)
                    .id(format!("homework-remove-{index}"))
                    .attr("aria-describedby", format!("homework-{index}"))
                    .on_click(sends(HomeworkMsg::Remove)),
            )
    };
    Some(
        section("map-homework")
            .id("homework")
            .child(el("h4").child(t!("Homework to hand in")))
            .child(el("ul").children(course.homework.pending().enumerate().map(row))),
    )
}

/// The button that leads to what comes next.
pub fn continue_button(course: &Course, works: &[Work], page: &Page) -> Element {
    let named = match course.next_quiz(works) {
        Some(quiz) => button("button")
            .child(t!("Continue: {title}", title = course::title_of_work(quiz)))
            .child(Icon::Forward.draw()),
        None => named_after_next_stop(course, page),
    };
    named.on_click(press(&page.on, Msg::Lessons(LessonsMsg::Continue)))
}

/// A button without a listener, which names the next story.
pub fn named_after_next_stop(course: &Course, page: &Page) -> Element {
    let text = match course.next_stop().and_then(|stop| course::entry(stop, &page.library)) {
        Some(next) if course.progress.has_begun() => t!("Continue: {title}", title = next.title()),
        Some(next) => t!("Start: {title}", title = next.title()),
        None => t!("Practise everything").to_owned(),
    };
    button("button").child(text).child(Icon::Forward.draw())
}

fn chapter_button(chapter: Chapter, course: &Course, theme: Theme, on: &Callback<Msg>) -> Element {
    let progress = &course.progress;
    let opens = button("chapter")
        .id(format!("chapter-{}", chapter.number()))
        .truth("aria-expanded", chapter == course.open_chapter)
        .attr("aria-controls", path::id(chapter))
        .on_click(press(on, Msg::Lessons(LessonsMsg::ShowChapter(chapter))))
        .child(emblem::emblem(chapter, theme))
        .child(span("chapter-title").child(chapter.number()).child(" ").child(course::title(chapter)))
        .child(apple(chapter, progress.has_finished(chapter)))
        .child((chapter == Chapter::Split).then(|| span("chapter-note").child(t!("Know Raft? Start here"))));
    el("li").class_if("done", progress.has_finished(chapter)).child(opens)
}
