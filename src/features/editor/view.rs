//! The scenario editor: the text with line numbers, its errors, and suggestions for the next word.

use std::rc::Rc;

use recraft_i18n::t;
use recraft_lesson::Part;
use recraft_scenario::library::Entry;
use recraft_worker::Flaw;
use yew::prelude::*;

use super::model::{BYTES_MAX, Diagnosis, Writing, blank, blank_task};
use crate::browser::{take_choice, take_files, value_of};
use crate::msg::{EditorMsg, Msg};
use crate::page::library::{Library, scenarios};
use crate::ui::earlier::earlier_text;
use crate::ui::element::{button, div, el, p, span};
use crate::ui::icon::Icon;
use crate::ui::press::{press, send};

pub const WRITING: &str = "writing";
/// The value of a new task in the menu. No scenario has this name.
const TASK: &str = "task:";

pub fn writing(writing: &Writing, library: &Library, on: &Callback<Msg>) -> Html {
    div("writing")
        .child(
            div("row")
                .child(beginnings(library, on))
                .child(
                    button("button")
                        .id("record")
                        .title(t!("Turn what you did on the stage into a lesson"))
                        .on_click(press(on, Msg::Editor(EditorMsg::Record)))
                        .child(t!("Record what I did")),
                )
                .child(open(on))
                .child(
                    button("button")
                        .id("writing-save")
                        .on_click(press(on, Msg::Editor(EditorMsg::Save)))
                        .child(t!("Save")),
                )
                .child(
                    button("button")
                        .id("writing-link")
                        .title(t!("Copy a link that contains the lesson"))
                        .attr("disabled", matches!(&writing.diagnosis, Diagnosis::Flawed(_)))
                        .on_click(press(on, Msg::Editor(EditorMsg::Link)))
                        .child(if writing.is_copied { t!("Copied ✓") } else { t!("Copy link") }),
                )
                .child(span("grow"))
                .child(
                    button("button primary")
                        .id("writing-play")
                        .attr("disabled", matches!(&writing.diagnosis, Diagnosis::Flawed(_)))
                        .on_click(press(on, Msg::Editor(EditorMsg::Play)))
                        .child(Icon::Play.draw())
                        .child(t!("Play this")),
                ),
        )
        .child(
            writing
                .text
                .has_earlier()
                .then(|| earlier_text("writing-back", Msg::Editor(EditorMsg::BringBack), on)),
        )
        .child(text(writing, on))
        .child(offers(writing, on))
        .child(div("flaws").id("writing-verdict").role("status").child(diagnosis(&writing.diagnosis, on)))
        .into()
}

/// The menu of texts to start from: an empty lesson, a simple task, the lessons and tasks of the course, and the
/// scenarios of the library.
fn beginnings(library: &Library, on: &Callback<Msg>) -> Html {
    let (tasks, lessons): (Vec<_>, Vec<_>) =
        library.lessons().iter().cloned().partition(|entry| entry.part() == Some(Part::Tasks));
    let groups = [(t!("Lessons"), lessons), (t!("Tasks"), tasks), (t!("Scenarios"), scenarios())];
    let all: Vec<Rc<Entry>> = groups.iter().flat_map(|(_, entries)| entries).cloned().collect();
    let onchange = on.reform(move |event: Event| {
        let choice = take_choice(&event);
        let entry = all.iter().find(|entry| entry.name() == choice);
        Msg::Editor(EditorMsg::Begin(match entry {
            Some(entry) => entry.text(),
            None if choice == TASK => blank_task(),
            None => blank(),
        }))
    });
    el("select")
        .class("select")
        .id("writing-begin")
        .label(t!("Start from"))
        .on_change(onchange)
        .child(el("option").attr("selected", true).child(t!("Start from …")))
        .child(el("option").value("").child(t!("Empty lesson")))
        .child(el("option").value(TASK).child(t!("Simple task")))
        .children(groups.into_iter().map(|(title, entries)| {
            let one = |entry: &Rc<Entry>| {
                el("option").value(entry.name().to_owned()).child(entry.title().to_owned())
            };
            el("optgroup").attr("label", title).children(entries.iter().map(one))
        }))
        .into()
}

fn open(on: &Callback<Msg>) -> Html {
    let on = on.clone();
    let onchange = move |event: Event| {
        let on = on.clone();
        take_files(&event, BYTES_MAX as u32, move |mut files| {
            // A file that disappears while it is read has an empty text.
            let text = files.pop().and_then(|(_, text)| text).filter(|text| !text.is_empty());
            on.emit(Msg::Editor(EditorMsg::Opened(text)));
        });
    };
    el("label")
        .class("button file")
        .child(t!("Open…"))
        .child(
            el("input")
                .class("hidden-visually")
                .id("writing-open")
                .attr("type", "file")
                .attr("accept", ".scenario,.txt,text/plain")
                .on_change(onchange),
        )
        .into()
}

fn text(writing: &Writing, on: &Callback<Msg>) -> Html {
    let oninput = on.reform(|event: InputEvent| Msg::Editor(EditorMsg::Typed(value_of(&event))));
    // The caret may have moved, so the suggestions must be updated.
    let moved = on.reform(|_: MouseEvent| Msg::Editor(EditorMsg::Look));
    let onkeydown = send(on, |event: KeyboardEvent| {
        let asks = event.ctrl_key() && event.key() == " ";
        asks.then(|| {
            event.prevent_default();
            Msg::Editor(EditorMsg::Offers)
        })
    });
    let flawed = matches!(&writing.diagnosis, Diagnosis::Flawed(_));
    div("sheet-text")
        .child(
            el("ol").class("numbers").attr("aria-hidden", "true").children(
                (1..=writing.lines())
                    .map(|line| el("li").class_if("flawed", writing.is_flawed(line)).child(line)),
            ),
        )
        .child(
            el("textarea")
                .id(WRITING)
                .class("input mono")
                .label(t!("Text of the lesson"))
                .attr("aria-describedby", "writing-verdict")
                .truth("aria-invalid", flawed)
                .attr("spellcheck", "false")
                .attr("autocapitalize", "off")
                .attr("autocomplete", "off")
                .attr("wrap", "off")
                .attr("rows", writing.lines().to_string())
                .value(writing.text.as_str().to_owned())
                .on_input(oninput)
                .on_click(moved)
                .on_key_down(onkeydown),
        )
        .into()
}

fn offers(writing: &Writing, on: &Callback<Msg>) -> Html {
    let words = writing.offered.words.iter().enumerate();
    div("offers")
        .role("group")
        .label(t!("Suggestions for the next word"))
        .child(
            span("dim small")
                .child(t!(in "word": "Next"))
                .child(span("hidden-visually").child(": "))
                .child(" ")
                .child(el("kbd").child("Ctrl Space")),
        )
        .children(words.map(|(place, word)| {
            button("chip")
                .id(format!("offer-{place}"))
                .on_click(press(on, Msg::Editor(EditorMsg::Put(word.clone()))))
                .child(word)
        }))
        .into()
}

fn diagnosis(diagnosis: &Diagnosis, on: &Callback<Msg>) -> Html {
    match diagnosis {
        Diagnosis::Unknown => Html::default(),
        Diagnosis::Fine => p("good").child(Icon::Check.draw()).child(t!(" No errors.")).into(),
        Diagnosis::Unseen(why) => p("note warn").child(why).into(),
        Diagnosis::Warned(flaws) | Diagnosis::Flawed(flaws) => {
            el("ul").children(flaws.iter().map(|flaw| one(flaw, on))).into()
        }
    }
}

fn one(flaw: &Flaw, on: &Callback<Msg>) -> Html {
    el("li")
        .child(
            el("button")
                .on_click(press(on, Msg::Editor(EditorMsg::GoTo(flaw.clone()))))
                .child(span("bad").child(t!(
                    "Line {line}, column {column}",
                    line = flaw.line,
                    column = flaw.column
                )))
                .child(" ")
                .child(&flaw.what),
        )
        .into()
}
