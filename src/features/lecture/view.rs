//! The dialog of the lecture: its items as a list or as text, the ways to share it, and the ready lectures.

use recraft_script::slide::Slide;
use recraft_words::{NUMBERS, t};
use yew::prelude::*;

use crate::browser::{self, Home, take_files, value_of};
use crate::features::sharing::qr;
use crate::features::sharing::view::Link;
use crate::keep::TypedText;
use crate::msg::{LectureMsg, Msg, PresentationMsg};
use crate::page::Page;
use crate::page::library::Library;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::earlier::earlier_text;
use crate::ui::element::{Element, button, component, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::names::styled;
use crate::ui::press::{add_to_lecture, grey, icon_button, press};

use super::list::{Block, Content, Lecture, LectureItem, TEXT_MAX};
use super::target::{Opens, Target};
use super::{Lectures, message};

pub(super) const TEXT: &str = "lecture-text";
pub(super) const PUT_BACK: &str = "lecture-put-back";
/// How many letters of a text or of logs the list shows.
const SHOWN_MAX: usize = 80;

pub(super) fn item_id(place: usize) -> String {
    format!("moment-{place}")
}

pub(super) fn mover_id(place: usize, is_up: bool) -> String {
    format!("moment-{}-{place}", if is_up { "up" } else { "down" })
}

fn action(id: &'static str, words: &'static str, msg: LectureMsg, on: &Callback<Msg>) -> Element {
    button("button").id(id).on_click(press(on, message(msg))).child(words)
}

pub fn lecture(lectures: &Lectures, page: &Page) -> Html {
    let on = &page.on;
    let is_empty = lectures.items().is_empty();
    let has_earlier = lectures.typed.as_ref().is_some_and(TypedText::has_earlier);
    let mut dialog = div("lecture stack")
        .id("lecture")
        .child(p("dim").child(t!(
            "A lecture is a list of moments. One key leads through all of them: Page Down. To add what is on the stage, press M."
        )))
        .child(buttons(lectures, on))
        .child(lectures.problem.as_ref().map(|why| p("refusal").role("alert").child(why)));
    if lectures.shows_text {
        dialog = dialog.child(text(lectures, on));
    } else {
        dialog = dialog.child(list(lectures, page));
    }
    if has_earlier {
        dialog = dialog.child(earlier_text("lecture-earlier", message(LectureMsg::BringBack), on));
    }
    if !is_empty {
        dialog = dialog.child(sharing(lectures, on));
    }
    dialog.child(others(is_empty, page)).into()
}

fn buttons(lectures: &Lectures, on: &Callback<Msg>) -> Element {
    let why_not = if lectures.items().is_empty() { Some(t!("Add a moment first.")) } else { None };
    let mut present = grey(button("button primary").id("lecture-present"), why_not).child(Icon::Play.draw());
    present = match &lectures.presentation {
        Some(_) => present.on_click(press(on, Msg::Choose(Box::new(Msg::Present(true))))).child(t!("Go on")),
        None => present.on_click(press(on, Msg::Presentation(PresentationMsg::At(0)))).child(t!("Present")),
    };
    let shows_text = lectures.shows_text;
    div("row")
        .child(present)
        .child(add_to_lecture("lecture-add", on))
        .child(action("lecture-heading", t!("Add a heading"), LectureMsg::AddHeading, on))
        .child(
            action("lecture-as-text", t!("Edit as text"), LectureMsg::ShowText(!shows_text), on)
                .truth("aria-pressed", shows_text),
        )
}

fn text(lectures: &Lectures, on: &Callback<Msg>) -> Element {
    let field = el("textarea")
        .id(TEXT)
        .label(t!("The lecture as text"))
        .attr("aria-describedby", "lecture-how")
        .attr("rows", "14")
        .attr("wrap", "off")
        .attr("spellcheck", "false")
        .attr("autocapitalize", "off")
        .value(lectures.text().to_owned())
        .on_input(on.reform(|event: InputEvent| message(LectureMsg::Type(value_of(&event)))));
    fragment().child(field).child(p("dim small").id("lecture-how").child(t!(
        "A line that begins with # is a heading. The lines below it are its text. A line with an address of the lab is a moment on the stage."
    )))
}

fn list(lectures: &Lectures, page: &Page) -> Element {
    let mut rows: Vec<Element> =
        (0..).zip(lectures.items()).map(|(place, item)| row(place, item, lectures, page)).collect();
    if let Some(removed) = &lectures.removed {
        let said = t!("“{title}” is removed.", title = &removed.item.title);
        let undo = action(PUT_BACK, t!("Put it back"), LectureMsg::PutBack, &page.on);
        rows.insert(removed.place, el("li").class("removed").child(span("dim").child(said)).child(undo));
    }
    if rows.is_empty() {
        return p("empty").child(t!("This lecture has no moments yet."));
    }
    el("ol").class("moment-list").label(t!("Moments")).children(rows)
}

fn row(place: usize, item: &LectureItem, lectures: &Lectures, page: &Page) -> Element {
    let on = &page.on;
    let about = match about(item, &page.library) {
        Ok(about) => el("small").child(about),
        Err(problem) => el("small").class("bad").child(problem),
    };
    let is_shown = lectures.presentation.as_ref().is_some_and(|presentation| presentation.place == place);
    let present = button("moment")
        .id(item_id(place))
        .title(t!("Present from this moment"))
        .truth("aria-current", is_shown)
        .on_click(press(on, Msg::Presentation(PresentationMsg::At(place))))
        .child(span("count").child((place + 1).to_string()))
        .child(
            span("word")
                .class_if("has-text", item.address().is_none())
                .child(styled(&item.title, NUMBERS))
                .child(about),
        );
    let number = place + 1;
    let mover = |icon, label: String, to: Option<usize>, is_up| {
        let made = icon_button(icon, label.clone(), label).id(mover_id(place, is_up));
        match to {
            Some(to) => made.on_click(press(on, message(LectureMsg::Move { from: place, to }))),
            // Unlike a disabled button, it keeps the focus when its item has reached the end.
            None => made.truth("aria-disabled", true),
        }
    };
    let below = if number < lectures.items().len() { Some(place + 1) } else { None };
    let remove = t!("Remove moment {number}", number);
    el("li")
        .child(present)
        .child(mover(Icon::ChevronUp, t!("Move moment {number} up", number), place.checked_sub(1), true))
        .child(mover(Icon::ChevronDown, t!("Move moment {number} down", number), below, false))
        .child(
            icon_button(Icon::Close, remove.clone(), remove)
                .id(format!("moment-remove-{place}"))
                .once()
                .on_click(press(on, message(LectureMsg::Remove(place)))),
        )
}

/// What kind of item it is, or why it cannot open.
pub(super) fn about(item: &LectureItem, library: &Library) -> Result<String, String> {
    let address = match &item.content {
        Content::Address(address) => address,
        Content::Text(blocks) => {
            return Ok(match blocks.first() {
                Some(Block::Line(line)) => shortened(line),
                Some(Block::Bullets(bullets)) => shortened(&bullets.join(" · ")),
                None => t!("Heading").into(),
            });
        }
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
    let readings = Slide::read(text).map(|slide| slide.readings).unwrap_or_default();
    for reading in readings.iter().filter(|reading| reading.leaves_out()) {
        about += " · ";
        about += &reading.words();
    }
    about
}

fn shortened(text: &str) -> String {
    let text = text.replace("**", "").replace('`', "");
    match text.char_indices().nth(SHOWN_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

fn sharing(lectures: &Lectures, on: &Callback<Msg>) -> Element {
    let mut part = section("stack").child(el("h3").child(t!("For your students")));
    match &lectures.link {
        _ if browser::home() == Home::Package => {}
        Some(link @ Link::Made(text)) => {
            let copied = copy_field::Props {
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
                .child(component::<CopyField>(copied));
            if let Ok(code) = qr::code(link) {
                let summary = el("summary").id("lecture-qr").child(t!("Show a QR code"));
                part = part.child(el("details").child(summary).child(code));
            }
        }
        Some(Link::TooLong) => {
            part = part
                .child(p("note").child(t!("This lecture is too long for a link. Share its file instead.")));
        }
        Some(Link::Coming | Link::Nowhere) | None => {
            part = part.child(p("dim").child(t!("Creating the link…")));
        }
    }
    part.child(div("row").child(action("lecture-save", t!("Save as a file"), LectureMsg::Save, on)))
}

fn others(is_empty: bool, page: &Page) -> Element {
    let on = &page.on;
    let ready = page.library.lectures().iter().map(|entry| {
        let lecture = Lecture::read(entry.source()).unwrap_or_default();
        button("button")
            .id(format!("lecture-of-{}", entry.name()))
            .on_click(press(on, message(LectureMsg::Open(Some(entry.source().into())))))
            .child(lecture.title().to_owned())
    });
    let opener = on.clone();
    let open = move |event: Event| {
        let on = opener.clone();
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
    let mut buttons = div("row")
        .children(ready)
        .child(el("label").class("button file").child(t!("Open a file…")).child(file));
    if !is_empty {
        buttons = buttons.child(action(
            "lecture-new",
            t!("Start an empty one"),
            LectureMsg::Open(Some(String::new())),
            on,
        ));
    }
    section("stack")
        .child(el("h3").child(t!("Take another lecture")))
        .child(p("dim").child(t!("You can change each of them. A lecture that you have written is kept.")))
        .child(buttons)
}
