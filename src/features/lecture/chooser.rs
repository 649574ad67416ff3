//! The parts of the dialog that are about whole lectures: which one is open, and what was removed.

use std::collections::BTreeMap;

use recraft_i18n::t;
use yew::prelude::*;

use crate::browser::take_files;
use crate::msg::{LectureMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, span};
use crate::ui::press::press;

use super::editing::Removal;
use super::formatting::Formatting;
use super::list::{Lecture, TEXT_MAX};
use super::origin::Origin;
use super::saved::{RemovedItem, SavedLecture};
use super::view::{action, just_removed, shortened};
use super::{Lectures, message};

/// The id of the button of the user's own lecture that is open.
pub(super) const OPEN: &str = "lecture-open";
pub(super) const DELETE: &str = "lecture-delete";
pub(super) const CANCEL_DELETION: &str = "lecture-keep";
const DELETION_QUESTION: &str = "lecture-deletion-question";

fn title_of(lecture: &SavedLecture, formatting: &Formatting) -> String {
    if lecture.title.is_empty() {
        t!("Your lecture").into()
    } else {
        shortened(&formatting.plain(&lecture.title))
    }
}

/// The title of a removed slide, or else the beginning of its text.
pub(super) fn name_of(item: &RemovedItem) -> String {
    if item.title.is_empty() {
        // A text without a heading is stored with an empty one.
        shortened(item.source.trim_start_matches("##").trim())
    } else {
        shortened(&item.title)
    }
}

fn choice(title: String, is_open: bool) -> Element {
    button("button").truth("aria-pressed", is_open).child(span("").child(title))
}

fn group(label: &'static str, buttons: Element) -> Element {
    div("lecture-group").role("group").label(label).child(span("dim").child(label)).child(buttons)
}

pub fn chooser(lectures: &Lectures, page: &Page) -> Element {
    let on = &page.on;
    let ready = page.library.lectures().iter().map(|entry| {
        let name = entry.name().to_owned();
        let title = Lecture::read(entry.source()).unwrap_or_default().title().to_owned();
        choice(title, lectures.origin == Some(Origin::Ready(name.clone())))
            .id(format!("lecture-of-{name}"))
            .on_click(press(on, message(LectureMsg::OpenReady(name))))
    });
    let own = div("row")
        .children(own_choices(lectures, on))
        .child(action("lecture-new", t!("New lecture"), LectureMsg::New, on).class("quiet"))
        .child(file_button(on));
    div("lecture-chooser")
        .child(group(t!("Ready-made lectures"), div("row").children(ready)))
        .child(group(t!("Your lectures"), own))
        .child(removed_lecture(lectures, on))
}

/// Lectures with the same title get a number.
fn own_choices(lectures: &Lectures, on: &Callback<Msg>) -> Vec<Element> {
    let mut counts = BTreeMap::<String, usize>::new();
    let mut choices = Vec::new();
    for (index, lecture) in lectures.saved.listed().enumerate() {
        let mut title = title_of(lecture, &lectures.formatting);
        let count = counts.entry(title.clone()).or_default();
        *count += 1;
        if *count > 1 {
            title = format!("{title} ({count})");
        }
        let is_open = lectures.own_id() == Some(lecture.id);
        let id = if is_open { OPEN.into() } else { format!("lecture-own-{index}") };
        choices.push(
            choice(title, is_open).id(id).on_click(press(on, message(LectureMsg::OpenOwn(lecture.id)))),
        );
    }
    choices
}

fn file_button(on: &Callback<Msg>) -> Element {
    let on = on.clone();
    let open = move |event: Event| {
        let on = on.clone();
        take_files(&event, TEXT_MAX as u32, move |given| {
            if let Some((_, text)) = given.into_iter().next() {
                on.emit(message(LectureMsg::Open(text)));
            }
        });
    };
    let file = el("input")
        .attr("type", "file")
        .id("lecture-file")
        .attr("accept", ".md,.markdown,.txt")
        .on_change(open);
    el("label").class("button quiet file").child(t!("Open a file…")).child(file)
}

fn removed_lecture(lectures: &Lectures, on: &Callback<Msg>) -> Option<Element> {
    let Removal::Lecture(id) = *lectures.removals.last()? else { return None };
    let lecture = lectures.saved.all().iter().find(|lecture| lecture.id == id)?;
    Some(just_removed(div("row"), &title_of(lecture, &lectures.formatting), on))
}

/// The title of the open lecture, and what the user can do with all of it.
pub fn heading(lectures: &Lectures, on: &Callback<Msg>) -> Element {
    let mut copy = None;
    if !lectures.text.is_empty() {
        copy = Some(action("lecture-copy", t!("Make a copy"), LectureMsg::Copy, on).class("quiet").once());
    }
    let mut remove = None;
    if lectures.own_id().is_some_and(|id| lectures.saved.get(id).is_some()) {
        remove = Some(
            action("lecture-remove", t!("Remove lecture"), LectureMsg::RemoveLecture, on)
                .class("quiet")
                .once(),
        );
    }
    div("row lecture-title")
        .child(el("h3").id("lecture-title").child(shortened(&lectures.title())))
        .child(copy)
        .child(remove)
}

/// The removed slides of the open lecture, and the removed lectures. `None` if there are none.
pub fn removed(lectures: &Lectures, on: &Callback<Msg>) -> Option<Element> {
    let mut rows = Vec::new();
    let mut add_row = |words: String, msg| {
        let words_id = format!("lecture-removed-{}", rows.len());
        let restore = button("button")
            .id(format!("lecture-restore-{}", rows.len()))
            .attr("aria-describedby", words_id.clone())
            .once()
            .on_click(press(on, message(msg)))
            .child(t!("Put it back"));
        rows.push(el("li").class("removed").child(span("").id(words_id).child(words)).child(restore));
    };
    for (nth, item) in lectures.removed_items().iter().enumerate().rev() {
        let text = name_of(item);
        add_row(t!("Slide {number}: {text}", number = item.index + 1, text), LectureMsg::RestoreItem(nth));
    }
    for lecture in lectures.saved.all().iter().filter(|lecture| lecture.is_removed) {
        add_row(
            t!("Lecture: {title}", title = title_of(lecture, &lectures.formatting)),
            LectureMsg::RestoreLecture(lecture.id),
        );
    }
    if rows.is_empty() {
        return None;
    }
    Some(
        el("details")
            .child(
                el("summary")
                    .id("lecture-removed")
                    .child(t!("Removed slides and lectures ({count})", count = rows.len())),
            )
            .child(el("ul").class("moment-list").children(rows))
            .child(deletion(lectures, on)),
    )
}

/// The button that deletes everything in the list of removals. It asks first, because this cannot be undone.
fn deletion(lectures: &Lectures, on: &Callback<Msg>) -> Element {
    if !lectures.asks_to_delete {
        return action(DELETE, t!("Delete these permanently"), LectureMsg::AskToDelete, on).once();
    }
    let answer =
        |id, words, msg| action(id, words, msg, on).attr("aria-describedby", DELETION_QUESTION).once();
    div("note warn")
        .child(p("").id(DELETION_QUESTION).child(t!("Delete everything in this list? You cannot undo this.")))
        .child(
            div("row")
                .child(answer("lecture-confirm-deletion", t!("Delete"), LectureMsg::DeleteRemoved))
                .child(answer(CANCEL_DELETION, t!("Cancel"), LectureMsg::CancelDeletion)),
        )
}
