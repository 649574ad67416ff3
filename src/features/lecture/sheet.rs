//! What the room sees of a lecture besides the stage: an item with text, and the bar that leads through the items.
//!
//! # What tests can rely on
//!
//! The bar is `#lecture-bar`. `data-place` has the place of the item, from 0, and `data-moments` their number. `data-shows` is
//! `text`, `opening`, `stage`, `chart`, `logs` or `refused`.

use recraft_words::{NUMBERS, t};

use crate::input::{Intent, Source};
use crate::msg::{Dialog, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::names::styled;
use crate::ui::press::{icon_button, press};

use super::Lectures;
use super::list::{Block, Content, LectureItem};
use super::presentation::Shows;

pub const BAR: &str = "lecture-bar";
pub const SHEET: &str = "lecture-sheet";
pub const BLANK: &str = "blank-screen";
pub const NEXT: &str = "lecture-next";
pub const BACK: &str = "lecture-back";

/// A heading with its lines.
pub fn text(item: &LectureItem) -> Element {
    let Content::Text(blocks) = &item.content else { return sheet(item) };
    let block = |block: &Block| match block {
        Block::Line(line) => p("").child(styled(line, NUMBERS)),
        Block::Bullets(bullets) => {
            el("ul").children(bullets.iter().map(|bullet| el("li").child(styled(bullet, NUMBERS))))
        }
    };
    sheet(item).children(blocks.iter().map(block))
}

pub fn opening(item: &LectureItem) -> Element {
    sheet(item).class("opening").child(p("dim").child(t!("Opening…")))
}

pub fn refused(item: &LectureItem, why: &str) -> Element {
    sheet(item).child(
        div("refusal")
            .role("alert")
            .child(p("").child(el("strong").child(t!("This moment cannot open."))))
            .child(p("").child(why.to_owned())),
    )
}

fn sheet(item: &LectureItem) -> Element {
    let sheet = section("lecture-sheet").id(SHEET).attr("tabindex", "0");
    if item.title.is_empty() {
        return sheet.label(t!("Text"));
    }
    sheet.label(item.title.clone()).child(el("h2").child(styled(&item.title, NUMBERS)))
}

/// The title of an item above its logs. It is the lecturer's question.
pub fn question(item: &LectureItem) -> Option<Element> {
    if item.title.is_empty() {
        return None;
    }
    Some(el("h2").class("lecture-question").child(styled(&item.title, NUMBERS)))
}

pub fn bar(lectures: &Lectures, page: &Page) -> Option<Element> {
    let shows = lectures.shows(page)?;
    let place = lectures.presentation.as_ref()?.place;
    let title = &lectures.item()?.title;
    let count = lectures.items().len();
    let on = &page.on;
    let shows = match shows {
        Shows::Text => "text",
        Shows::Opening(_) | Shows::Interrupted => "opening",
        Shows::Stage => "stage",
        Shows::Chart => "chart",
        Shows::ImpossibleLogs => "logs",
        Shows::Refused(_) => "refused",
    };
    let list = button("button quiet moments")
        .id("lecture-list")
        .title(t!("Show all moments of the lecture"))
        .on_click(press(on, Msg::Open(Some(Dialog::Lecture))))
        .child(span("count").child(t!("{number} of {count}", number = place + 1, count)))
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
    let heard = t!("Moment {number} of {count}: {title}", number = place + 1, count, title);
    Some(
        el("nav")
            .class("lecture-bar")
            .id(BAR)
            .label(t!("Lecture"))
            .attr("tabindex", "-1")
            .attr("data-place", place.to_string())
            .attr("data-moments", count.to_string())
            .attr("data-shows", shows)
            .child(leave)
            .child(list)
            .child(span("hidden-visually").role("status").child(heard))
            .child(back)
            .child(next),
    )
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
