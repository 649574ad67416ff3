//! The map of the course: its chapters, the path through the open one, and the reader's progress.

mod emblem;
mod path;

use recraft_scene::palette::Theme;
use recraft_words::t;
use yew::prelude::*;

use crate::features::practice::{self, Practice};
use crate::msg::{Chapter, LessonsMsg, Msg};
use crate::page::Page;
use crate::page::library::Loading;
use crate::ui::caption::Addition;
use crate::ui::element::{Element, button, div, el, p, span};
use crate::ui::icon::Icon;
use crate::ui::press::press;

use super::{Course, course};

/// The map, or a message if the lessons are not loaded.
pub fn map(course: &Course, practice: &Practice, page: &Page) -> Html {
    let on = &page.on;
    let theme = page.device.palette();
    let map = div("map");
    match page.library.loading() {
        Loading::NotBegun | Loading::Begun => {
            map.child(p("empty").role("status").child(t!("Loading the lessons…")))
        }
        Loading::Failed => map.child(missing(on)),
        Loading::Done => {
            let chapters = Chapter::ALL.map(|chapter| chapter_button(chapter, course, theme, on));
            map.child(head(course, page))
                .child(el("ol").class("chapters").label(t!("Chapters")).children(chapters))
                .children(Chapter::ALL.map(|chapter| path::path(chapter, course, page)))
                .child(practice::view::start(practice, page))
                .child(p("dim small").child(t!("Your progress is saved only in this browser.")))
        }
    }
    .into()
}

fn missing(on: &Callback<Msg>) -> Element {
    let again = button("button").on_click(press(on, Msg::Lessons(LessonsMsg::Fetch))).child(t!("Try again"));
    div("empty")
        .role("alert")
        .child(el("p").child(t!("The lessons could not be loaded. Check your connection and try again.")))
        .child(el("p").child(again))
}

fn head(course: &Course, page: &Page) -> Element {
    let items = Chapter::ALL.into_iter().flat_map(course::items);
    div("map-head")
        .child(el("h3").child(t!("From one vote to a merge")))
        .child(span("dim").id("map-done").child(count_done(items, course)))
        .child(continue_button(course, page).class("primary").id("continue"))
}

/// The button that leads to what comes next.
pub fn continue_button(course: &Course, page: &Page) -> Element {
    let text = match course.next_stop().and_then(|stop| course::entry(stop, &page.library)) {
        Some(next) if course.progress.has_begun() => t!("Continue: {title}", title = next.title()),
        Some(next) => t!("Start: {title}", title = next.title()),
        None => t!("Practise everything").to_owned(),
    };
    button("button")
        .on_click(press(&page.on, Msg::Lessons(LessonsMsg::Continue)))
        .child(text)
        .child(Icon::Forward.draw())
}

fn count_done(items: impl Iterator<Item = &'static str>, course: &Course) -> String {
    let items: Vec<&str> = items.collect();
    let done = items.iter().filter(|item| course.progress.is_done(item)).count();
    t!("{done} of {all} done", done, all = items.len())
}

fn chapter_button(chapter: Chapter, course: &Course, theme: Theme, on: &Callback<Msg>) -> Element {
    let progress = &course.progress;
    let dots = course::items(chapter).map(|item| el("i").class_if("done", progress.is_done(item)));
    let opens = button("chapter")
        .id(format!("chapter-{}", chapter.number()))
        .truth("aria-expanded", chapter == course.open_chapter)
        .attr("aria-controls", path::id(chapter))
        .on_click(press(on, Msg::Lessons(LessonsMsg::ShowChapter(chapter))))
        .child(emblem::emblem(chapter, theme))
        .child(span("chapter-title").child(chapter.number()).child(" ").child(course::title(chapter)))
        .child(
            span("chapter-dots").role("img").label(count_done(course::items(chapter), course)).children(dots),
        )
        .child((chapter == Chapter::Split).then(|| span("chapter-note").child(t!("Know Raft? Start here"))));
    el("li").class_if("done", progress.has_finished(chapter)).child(opens)
}

/// What the card of a chapter's last stop adds, when the reader has done all its stops.
pub fn end_of_chapter(chapter: Chapter, on: &Callback<Msg>) -> Addition {
    let done =
        t!("Chapter {number} is done: {title}.", number = chapter.number(), title = course::title(chapter));
    let practise = button("button")
        .id("practise-chapter")
        .on_click(press(on, Msg::Lessons(LessonsMsg::PractiseChapter(chapter))))
        .child(t!("Practise this chapter"));
    Addition {
        text: p("came good").id("chapter-done").child(Icon::Check.draw()).child(done).into(),
        buttons: practise.into(),
    }
}
