//! A dialog over the page, with a title. Its button, a click beside it, and Escape close it.

use recraft_words::t;
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::element::{Element, div, el, section};

use super::icon::Icon;
use super::press::{icon_button, press, send};

/// The id of the button that closes the open dialog.
pub const CLOSE: &str = "sheet-close";

/// `beside` stands between the title and the button that closes the dialog.
pub fn dialog(title: &'static str, beside: Option<Element>, on: &Callback<Msg>, body: Html) -> Html {
    let close = press(on, Msg::Open(None));
    let outside =
        send(on, |event: MouseEvent| (event.target() == event.current_target()).then_some(Msg::Open(None)));
    div("curtain")
        .on_click(outside)
        .child(
            section("help")
                .role("dialog")
                .attr("aria-modal", "true")
                .attr("aria-labelledby", "sheet-title")
                .child(el("header").child(el("h2").id("sheet-title").child(title)).child(beside).child(
                    icon_button(Icon::Close, t!("Close"), t!("Close (Esc)")).id(CLOSE).on_click(close),
                ))
                .child(div("body").role("group").label(title).attr("tabindex", "0").child(body)),
        )
        .into()
}
