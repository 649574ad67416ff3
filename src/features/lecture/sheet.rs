//! What the room sees of a lecture besides the stage: an item with text, and the bar that leads through the items.
//!
//! # What tests can rely on
//!
//! The bar is `#lecture-bar`. `data-place` has the index of the item, from 0, and `data-moments` their number. `data-shows` is
//! `text`, `opening`, `stage`, `chart`, `logs` or `refused`.

use recraft_i18n::{NUMBERS, t};
use recraft_session::input::{Intent, Source};

use super::Lectures;
use super::formatting::draw;
use super::list::{Content, LectureItem};
use super::presentation::Shows;
use crate::browser;
use crate::features::sharing::qr;
use crate::features::sharing::view::Link;
use crate::msg::{Dialog, LectureMsg, LessonsMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::names::styled;
use crate::ui::press::{icon_button, press};

pub const BAR: &str = "lecture-bar";
pub const SHEET: &str = "lecture-sheet";
pub const BLANK: &str = "blank-screen";
pub const NEXT: &str = "lecture-next";
pub const BACK: &str = "lecture-back";
const NO_POINTS: &str = "no-points";

/// A heading with its lines. Without the parser, the room sees them as they were typed.
pub fn text(item: &LectureItem, lectures: &Lectures) -> Element {
    let formatting = &lectures.formatting;
    if let Some(presentation) = &lectures.presentation
        && let Some(document) = formatting.document(presentation.index)
    {
        return empty_sheet(&formatting.title(presentation.index, item))
            .child(draw(&document.nodes))
            .child(codes(item));
    }
    let Content::Text(markdown) = &item.content else { return sheet(lectures) };
    sheet(lectures)
        .class_if("opening", formatting.is_loading)
        .child(p("as-typed").child(styled(markdown, NUMBERS)))
        .child(codes(item))
}

/// The links that the room opens on its phones. If others cannot open this lab, there is only the URL.
fn codes(item: &LectureItem) -> Option<Element> {
    if item.codes.is_empty() {
        return None;
    }
    let one = |place: &String| {
        let url = browser::address() + place;
        let code = qr::code(&Link::Made(url.clone().into())).unwrap_or_else(|why| p("dim small").child(why));
        let link = el("a").attr("href", url.clone()).attr("target", "_blank").attr("rel", "noopener");
        el("figure").child(code).child(el("figcaption").child(link.child(url)))
    };
    Some(div("slide-codes").id("slide-codes").children(item.codes.iter().map(one)))
}

pub fn opening(lectures: &Lectures) -> Element {
    sheet(lectures).class("opening").child(p("dim").child(t!("Opening…")))
}

pub fn refused(lectures: &Lectures, why: &str) -> Element {
    sheet(lectures).child(
        div("refusal")
            .role("alert")
            .child(p("").child(el("strong").child(t!("This slide cannot open."))))
            .child(p("").child(why.to_owned())),
    )
}

fn empty_sheet(title: &str) -> Element {
    let label = if title.is_empty() { t!("Text") } else { title };
    section("lecture-sheet").id(SHEET).attr("tabindex", "0").label(label.to_owned())
}

fn sheet(lectures: &Lectures) -> Element {
    let title = lectures.item().map_or_default(|item| lectures.formatting.plain(&item.title));
    empty_sheet(&title).child(heading(lectures))
}

/// The title of the shown item, if it has one.
fn heading(lectures: &Lectures) -> Option<Element> {
    let item = lectures.item()?;
    if item.title.is_empty() {
        return None;
    }
    let formatted = lectures.formatting.formatted_title(lectures.presentation.as_ref()?.index);
    Some(el("h2").child(formatted.unwrap_or_else(|| styled(&item.title, NUMBERS))))
}

/// The title of an item above its logs. It is the lecturer's question.
pub fn question(lectures: &Lectures) -> Option<Element> {
    Some(heading(lectures)?.class("lecture-question").id("lecture-question"))
}

pub fn bar(lectures: &Lectures, page: &Page) -> Option<Element> {
    let shows = lectures.shows(page)?;
    let index = lectures.presentation.as_ref()?.index;
    let title = &lectures.formatting.title(index, lectures.item()?);
    let count = lectures.items().len();
    let on = &page.on;
    let mut no_points = None;
    if *shows == Shows::Stage && withholds_points(page) {
        no_points = Some(span("no-points").id(NO_POINTS).child(t!("No points")));
    }
    let shows = match shows {
        Shows::Text if lectures.formatting.is_loading => "opening",
        Shows::Text => "text",
        Shows::Opening(_) | Shows::Interrupted => "opening",
        Shows::Stage => "stage",
        Shows::Chart => "chart",
        Shows::ImpossibleLogs => "logs",
        Shows::Refused(_) => "refused",
    };
    let list = button("button quiet moments")
        .id("lecture-list")
        .title(t!("Show all slides of the lecture"))
        .on_click(press(on, Msg::Open(Some(Dialog::Lecture))))
        .child(span("count").child(t!("{number} of {count}", number = index + 1, count)))
        .child(span("word").child(styled(title, NUMBERS)));
    let way = |id: &'static str, tip: &'static str, intent| {
        button("button").id(id).title(tip).on_click(press(on, Msg::Input(intent, Source::Clicker)))
    };
    let back =
        way(BACK, t!("Go back (Page Up)"), Intent::Back).child(Icon::Backward.draw()).child(t!("Back"));
    let next = way(NEXT, t!("Continue (Page Down)"), Intent::Forward)
        .once()
        .child(t!("Next"))
        .child(Icon::Forward.draw());
    let leave = icon_button(Icon::Shrink, t!("End presenter view"), t!("End presenter view"))
        .id("lecture-leave")
        .on_click(press(on, Msg::Present(false)));
    let heard = t!("Slide {number} of {count}: {title}", number = index + 1, count, title);
    Some(
        el("nav")
            .class("lecture-bar")
            .id(BAR)
            .label(t!("Lecture"))
            .attr("tabindex", "-1")
            .attr("data-place", index.to_string())
            .attr("data-moments", count.to_string())
            .attr("data-shows", shows)
            .child(leave)
            .child(list)
            .child(span("hidden-visually").role("status").child(heard))
            .child(no_points)
            .child(back)
            .child(next),
    )
}

/// Whether the stage has a lesson, a question or a task that a lecture has opened.
fn withholds_points(page: &Page) -> bool {
    !page.activities.counts() && (page.session.has_lesson() || page.session.has_task())
}

/// What replaces the bar outside the presenter view, where a lesson of a lecture looks like homework.
pub fn banner(lectures: &Lectures, page: &Page) -> Option<Element> {
    if lectures.is_presented(page) {
        return None;
    }
    let link = |id: &'static str, words: &'static str, msg| {
        button("link").id(id).on_click(press(&page.on, msg)).child(words)
    };
    let mut banner = div("lecture-banner").role("region").label(t!("Lecture"));
    if withholds_points(page) {
        banner =
            banner.child(p("").id(NO_POINTS).child(t!("This is part of a lecture, so it gives no points.")));
        if let Some(name) = page.activity().name_in_course() {
            let begin = Msg::Lessons(LessonsMsg::Begin(name.into()));
            banner = banner.child(link("lecture-for-points", t!("Open for points"), begin));
        }
    } else if lectures.presentation.is_some() {
        banner = banner.child(p("").child(t!("The lecture is paused."))).child(link(
            "lecture-end",
            t!("End lecture"),
            Msg::Lecture(LectureMsg::End),
        ));
    } else {
        return None;
    }
    if lectures.presentation.is_some() {
        banner = banner.child(link("lecture-continue", t!("Continue lecture"), Msg::Present(true)));
    }
    Some(banner)
}

/// The black screen, with which the lecturer turns the room's attention away from the picture.
pub fn blank(lectures: &Lectures, page: &Page) -> Option<Element> {
    if !lectures.is_blank(page) {
        return None;
    }
    let show_again = press(&page.on, Msg::Input(Intent::Blank, Source::Button));
    Some(
        button("blank-screen")
            .id(BLANK)
            .label(t!("The screen is black. Show the lecture again"))
            .on_click(show_again),
    )
}

/// Says what the last button has done. It lies above everything, because an item can be added in dialogs and editors, too.
pub fn note(lectures: &Lectures) -> Option<Element> {
    lectures.note.as_ref().map(|note| p("lecture-note").id("lecture-note").role("alert").child(&note.text))
}
