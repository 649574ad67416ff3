//! A dialog over the run, with a title. Its button, a click beside it, and Escape close it. A *page* is a dialog that covers the
//! whole window.

use recraft_i18n::t;
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::element::{Element, div, el, p, section};

use super::icon::Icon;
use super::press::{icon_button, press, send};

/// The id of the button that closes the open dialog.
pub const CLOSE: &str = "sheet-close";

pub fn dialog(title: &'static str, on: &Callback<Msg>, body: Html) -> Html {
    let outside =
        send(on, |event: MouseEvent| (event.target() == event.current_target()).then_some(Msg::Open(None)));
    let header = el("header").child(el("h2").id("sheet-title").child(title)).child(close_button(on));
    let frame = frame(title, header, body).attr("aria-labelledby", "sheet-title");
    div("curtain").on_click(outside).child(frame).into()
}

/// `is_covered` says whether a dialog is in front of the page.
pub fn page(title: &'static str, header: Element, body: Html, is_covered: bool) -> Html {
    // The key keeps one page from taking over the scroll position of another.
    let frame = frame(title, header, body).label(title).key(title);
    div("curtain page").attr("inert", is_covered).child(frame).into()
}

/// The title of a page, and the sentence below it.
pub fn page_title(title: &'static str, lead: &'static str) -> Element {
    div("page-title").child(el("h2").child(title)).child(p("dim").child(lead))
}

pub fn close_button(on: &Callback<Msg>) -> Element {
    icon_button(Icon::Close, t!("Close"), t!("Close (Esc)")).id(CLOSE).on_click(press(on, Msg::Open(None)))
}

fn frame(title: &'static str, header: Element, body: Html) -> Element {
    section("help")
        .role("dialog")
        .attr("aria-modal", "true")
        .child(header)
        .child(div("body").role("group").label(title).attr("tabindex", "0").child(body))
}
