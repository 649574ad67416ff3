//! The dialog of the lecture: its items as a list or as text, and the ways to share it.

use recraft_i18n::{NUMBERS, t};
use recraft_slide::Slide;
use yew::prelude::*;

use super::editing::Removal;
use super::formatting::summary;
use super::list::{Content, LectureItem};
use super::target::{Opens, Target};
use super::{Lectures, chooser, message};
use crate::browser::{self, Home, WorkFailure, value_of};
use crate::features::sharing::view::Link;
use crate::features::sharing::{qr, students};
use crate::msg::{LectureMsg, Msg, PresentationMsg};
use crate::page::Page;
use crate::page::library::Library;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::element::{Element, button, component, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::names::styled;
use crate::ui::press::{add_to_lecture, icon_button, press};

pub(super) const TEXT: &str = "lecture-text";
pub(super) const PRESENT: &str = "lecture-present";
pub(super) const PUT_BACK: &str = "lecture-put-back";
/// How many letters of a text or of logs the list shows.
const SHOWN_MAX: usize = 80;

pub(super) fn item_id(index: usize) -> String {
    format!("moment-{index}")
}

pub(super) fn mover_id(index: usize, is_up: bool) -> String {
    format!("moment-{}-{index}", if is_up { "up" } else { "down" })
}

pub(super) fn action(id: &'static str, words: &'static str, msg: LectureMsg, on: &Callback<Msg>) -> Element {
    button("button").id(id).on_click(press(on, message(msg))).child(words)
}

pub fn lecture(lectures: &Lectures, page: &Page) -> Html {
    let on = &page.on;
    let content = if lectures.shows_text { text(lectures, page) } else { list(lectures, page) };
    // The lab would refuse the link to a lecture with a problem.
    let has_link =
        !lectures.text.is_empty() && lectures.problem.is_none() && browser::home() != Home::Package;
    let problem = |why: String| p("refusal").role("alert").child(why);
    div("lecture stack")
        .id("lecture")
        .child(p("dim").child(t!(
            "A lecture is a list of slides. One key steps through all of them: Page Down. To add what is on the stage, press M."
        )))
        .child(chooser::chooser(lectures, page))
        .child(chooser::heading(lectures, on))
        .child(buttons(lectures, page))
        .children(problems(lectures).into_iter().map(problem))
        .child(lectures.lecture.front_matter.as_deref().map(front_matter))
        .child(content)
        .child(chooser::removed(lectures, on))
        .child(has_link.then(|| sharing(lectures)))
        .child(lectures.probes())
        .into()
}

/// Says what the lab hides, because the dashes around it can also be meant to separate slides.
fn front_matter(lines: &str) -> Element {
    el("details")
        .class("lecture-front-matter")
        .id("lecture-front-matter")
        .child(
            el("summary")
                .class("dim")
                .child(t!("The first lines are front matter, which students do not see.")),
        )
        .child(el("pre").child(lines.to_owned()))
}

/// What is wrong with the lecture as a whole.
fn problems(lectures: &Lectures) -> Vec<String> {
    let mut problems = Vec::from_iter(lectures.problem.clone());
    if lectures.saved.unstored().next().is_some() {
        problems.push(t!("Your changes are not saved, because the storage of your browser is full or blocked. Save your lecture as a file.").into());
    }
    if lectures.items().is_empty() {
        problems.extend(lectures.warnings(0).into_iter().map(str::to_owned));
    } else if lectures.formatting.document(0).is_none() && !lectures.formatting.is_loading {
        problems.push(WorkFailure::NotLoaded.words().into());
    }
    problems
}

/// Fills a row with the latest removal, and the button that undoes it.
pub(super) fn just_removed(row: Element, title: &str, on: &Callback<Msg>) -> Element {
    row.class("removed")
        .child(span("dim").child(t!("“{title}” is removed.", title)))
        .child(action(PUT_BACK, t!("Put it back"), LectureMsg::Undo, on).once())
}

fn buttons(lectures: &Lectures, page: &Page) -> Element {
    let on = &page.on;
    let has_run = page.has_run() && !page.is_first_screen();
    let has_slides = !lectures.items().is_empty();
    let mut present = button("button primary").id(PRESENT).child(Icon::Play.draw());
    present = match &lectures.presentation {
        Some(_) => {
            present.on_click(press(on, Msg::Choose(Box::new(Msg::Present(true))))).child(t!("Continue"))
        }
        None => present.on_click(press(on, Msg::Presentation(PresentationMsg::At(0)))).child(t!("Present")),
    };
    let shows_text = lectures.shows_text;
    let has_text = !lectures.text.is_empty();
    div("row")
        .child(has_slides.then_some(present))
        .child(
            has_run.then(|| {
                add_to_lecture("lecture-add", on).class(if has_slides { "quiet" } else { "primary" })
            }),
        )
        .child(
            action("lecture-heading", t!("Add a heading"), LectureMsg::AddHeading, on)
                .class(if has_slides || has_run { "quiet" } else { "primary" }),
        )
        .child(
            action("lecture-as-text", t!("Edit as text"), LectureMsg::ShowText(!shows_text), on)
                .class("quiet")
                .truth("aria-pressed", shows_text),
        )
        .child(
            has_text
                .then(|| action("lecture-save", t!("Save as a file"), LectureMsg::Save, on).class("quiet")),
        )
}

fn text(lectures: &Lectures, page: &Page) -> Element {
    let on = &page.on;
    let field = el("textarea")
        .id(TEXT)
        .label(t!("The lecture as text"))
        .attr("aria-describedby", "lecture-how")
        .attr("rows", "10")
        .attr("wrap", "off")
        .attr("spellcheck", "false")
        .attr("autocapitalize", "off")
        .value(lectures.text.clone())
        .on_input(on.reform(|event: InputEvent| message(LectureMsg::Type(value_of(&event)))));
    let how = p("dim small").id("lecture-how").child(t!(
        "A line that begins with # starts a slide, with its text in Markdown below. A line with a URL of the lab is a slide on the stage."
    ));
    let mut warnings = Vec::new();
    for (index, item) in lectures.items().iter().enumerate() {
        let refusal = about(item, &page.library).err();
        for text in refusal.as_deref().into_iter().chain(lectures.warnings(index)) {
            warnings.push(p("").child(t!("Slide {number}: {text}", number = index + 1, text)));
        }
    }
    fragment().child(field).child(
        div("")
            .child(div("lecture-warnings").id("lecture-warnings").role("status").children(warnings))
            .child(how),
    )
}

fn list(lectures: &Lectures, page: &Page) -> Element {
    let mut rows: Vec<Element> =
        (0..).zip(lectures.items()).map(|(index, item)| row(index, item, lectures, page)).collect();
    if let Some(removed) = lectures.removed_items().last()
        && lectures.removals.last().copied() == lectures.own_id().map(Removal::Item)
    {
        rows.insert(
            removed.index.min(rows.len()),
            just_removed(el("li"), &chooser::name_of(removed), &page.on),
        );
    }
    if rows.is_empty() {
        return p("empty").child(t!("This lecture has no slides yet."));
    }
    el("ol").class("moment-list").label(t!("Slides")).children(rows)
}

fn row(index: usize, item: &LectureItem, lectures: &Lectures, page: &Page) -> Element {
    let on = &page.on;
    let summary = lectures.formatting.document(index).map_or_default(summary);
    let warnings =
        lectures.warnings(index).into_iter().map(|warning| el("small").class("bad").child(warning));
    let about = match about(item, &page.library) {
        Ok(_) if !summary.is_empty() => el("small").child(shortened(&summary)),
        Ok(about) => el("small").child(about),
        Err(problem) => el("small").class("bad").child(problem),
    };
    let is_shown = lectures.presentation.as_ref().is_some_and(|presentation| presentation.index == index);
    let present = button("moment")
        .id(item_id(index))
        .title(t!("Present from this slide"))
        .truth("aria-current", is_shown)
        .on_click(press(on, Msg::Presentation(PresentationMsg::At(index))))
        .child(span("count").child((index + 1).to_string()))
        .child(
            span("word")
                .class_if("has-text", item.address().is_none())
                .child(styled(&lectures.formatting.title(index, item), NUMBERS))
                .child(about)
                .children(warnings),
        );
    let number = index + 1;
    let mover = |icon, label: String, to: Option<usize>, is_up| {
        let made = icon_button(icon, label.clone(), label).id(mover_id(index, is_up));
        match to {
            Some(to) => made.on_click(press(on, message(LectureMsg::Move { from: index, to }))),
            // Unlike a disabled button, it keeps the focus when its item has reached the end.
            None => made.truth("aria-disabled", true),
        }
    };
    let below = if number < lectures.items().len() { Some(index + 1) } else { None };
    let remove = t!("Remove slide {number}", number);
    el("li")
        .child(present)
        .child(mover(Icon::ChevronUp, t!("Move slide {number} up", number), index.checked_sub(1), true))
        .child(mover(Icon::ChevronDown, t!("Move slide {number} down", number), below, false))
        .child(
            icon_button(Icon::Close, remove.clone(), remove)
                .id(format!("moment-remove-{index}"))
                .once()
                .on_click(press(on, message(LectureMsg::Remove(index)))),
        )
}

/// What kind of item it is, or why it cannot open.
pub(super) fn about(item: &LectureItem, library: &Library) -> Result<String, String> {
    let address = match &item.content {
        Content::Address(address) => address,
        Content::Text(markdown) if markdown.is_empty() => return Ok(t!("Heading").into()),
        Content::Text(_) => return Ok(t!("Text").into()),
    };
    let target = Target::read(address)?;
    if let Some(problem) = target.problem(library) {
        return Err(problem);
    }
    let kind = match &target.opens {
        Opens::Logs(logs) => return Ok(about_logs(&logs.text)),
        Opens::Lesson(name) => {
            library.lesson(name).map_or_else(|| t!("Lesson").into(), |entry| entry.title().into())
        }
        Opens::Named(name) if library.experiment(name).is_some() => t!("Experiment").into(),
        Opens::Named(_) => t!("Scenario").to_owned(),
        Opens::Question(_) => t!("Practice").into(),
        Opens::Preset | Opens::Link(_) => t!("A run or an experiment of your own").into(),
    };
    Ok(match (target.start.step.unwrap_or(1), target.start.last) {
        (first, Some(last)) => t!("{kind}, steps {first} to {last}", kind, first, last),
        (1, None) => kind,
        (first, None) => t!("{kind}, from step {first}", kind, first),
    })
}

/// The room does not see the notes of the editor, so the list says which lines are no nodes.
fn about_logs(text: &str) -> String {
    let mut about = shortened(&text.replace('\n', " / "));
    let readings = Slide::read(text).map_or_default(|slide| slide.readings);
    for reading in readings.iter().filter(|reading| reading.leaves_out()) {
        about += " · ";
        about += &reading.words();
    }
    about
}

pub(super) fn shortened(text: &str) -> String {
    let text = text.replace("**", "").replace('`', "");
    match text.char_indices().nth(SHOWN_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

fn sharing(lectures: &Lectures) -> Element {
    let mut part = section("stack").child(el("h3").child(t!("For your students")));
    match &lectures.link {
        Some(link @ Link::Made(text)) => {
            let copied = copy_field::Props {
                on_copy: None,
                id: "lecture-link",
                label: t!("The link for your students"),
                text: text.clone(),
                verb: t!("Copy link"),
                is_primary: false,
                next: qr::warning_for_copy(text),
            };
            part = part
                .child(p("dim").child(t!(
                    "With this link, each student goes through the lecture again, without points."
                )))
                .child(component::<CopyField>(copied))
                .child(students::length_warning(text));
            if let Ok(code) = qr::code(link) {
                let summary = el("summary").id("lecture-qr").child(t!("Show a QR code"));
                part = part.child(el("details").child(summary).child(code));
            }
        }
        Some(Link::TooLong) => {
            part = part.child(
                p("note").child(t!("This lecture is too long for a link. Divide it into two lectures.")),
            );
        }
        Some(Link::Coming | Link::Nowhere) | None => {
            part = part.child(p("dim").child(t!("Creating the link…")));
        }
    }
    part
}
