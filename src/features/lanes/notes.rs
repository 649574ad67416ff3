//! The card of a note, and the keys that move and remove it.

use recraft_history::Note;
use recraft_i18n::t;
use recraft_scene::lanes::Picture;
use recraft_session::notes::NOTE_MAX;
use yew::{Callback, InputEvent, KeyboardEvent, SubmitEvent};

use super::cards::frame;
use crate::browser::value_of;
use crate::features::inspector::view::parts::action_row;
use crate::msg::{LanesMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, el, p};
use crate::ui::press::{press, send};
use crate::ui::words::milliseconds;

pub(super) const TEXT: &str = "note-text";

pub(super) fn card(note: &Note, picture: &Picture, page: &Page) -> Element {
    let id = note.id;
    let on = &page.on;
    let field = el("input")
        .class("input")
        .id(TEXT)
        .key(format!("{id} {}", page.session.restored_notes()))
        .attr("maxlength", NOTE_MAX.to_string())
        .attr("autocomplete", "off")
        .first_value(note.text.clone())
        .on_input(on.reform(move |event: InputEvent| Msg::Lanes(LanesMsg::WriteNote(id, value_of(&event)))));
    let close = on.reform(|event: SubmitEvent| {
        event.prevent_default();
        Msg::Lanes(LanesMsg::Close)
    });
    let sends = |id, msg| button("button").id(id).on_click(press(on, Msg::Lanes(msg)));
    let [earlier_us, later_us] = neighbours_us(note, picture);
    let label = el("label").class("field").child(el("span").child(t!("What happens here?"))).child(field);
    frame(t!(in "lane": "Note"), t!("at {at} ms", at = milliseconds(note.at_us)), page)
        .child(el("form").on_submit(close).child(label))
        .child(
            action_row()
                .child(
                    sends("pin-earlier", LanesMsg::MoveNote(id, earlier_us)).child(t!(in "pin": "Earlier")),
                )
                .child(sends("pin-later", LanesMsg::MoveNote(id, later_us)).child(t!(in "pin": "Later")))
                .child(sends("note-remove", LanesMsg::RemoveNote(id)).child(t!("Remove"))),
        )
        .child(p("dim small").child(t!(
            "Share turns your notes into captions. A note can have {limit} characters.",
            limit = NOTE_MAX
        )))
}

/// Where the previous step and the next one begin. Without such a step, it is the time of the note.
fn neighbours_us(note: &Note, picture: &Picture) -> [u64; 2] {
    let starts_us = || picture.steps().map(|step| step.from_us);
    let earlier_us = starts_us().filter(|&us| us < note.at_us).max();
    let later_us = starts_us().filter(|&us| us > note.at_us).min();
    [earlier_us, later_us].map(|us| us.unwrap_or(note.at_us))
}

pub(super) fn keys(note: &Note, picture: &Picture, page: &Page) -> Callback<KeyboardEvent> {
    let id = note.id;
    let [earlier_us, later_us] = neighbours_us(note, picture);
    send(&page.on, move |event: KeyboardEvent| {
        let msg = match event.key().as_str() {
            "ArrowLeft" => LanesMsg::MoveNote(id, earlier_us),
            "ArrowRight" => LanesMsg::MoveNote(id, later_us),
            "Delete" | "Backspace" => LanesMsg::RemoveNote(id),
            _ => return None,
        };
        event.prevent_default();
        Some(Msg::Lanes(msg))
    })
}

pub(super) fn note_words(note: &Note) -> String {
    t!("Note at {at} ms: {text}", at = milliseconds(note.at_us), text = note.text)
}
