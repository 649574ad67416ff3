//! The way back to a text that another one has replaced in an editor.

use recraft_i18n::t;
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::element::{Element, button, div, span};

use super::press::press;

/// `id` is that of the button.
pub fn earlier_text(id: &'static str, brings_back: Msg, on: &Callback<Msg>) -> Element {
    div("row")
        .role("status")
        .child(span("dim").child(t!("Your earlier text is kept.")))
        .child(button("button").id(id).on_click(press(on, brings_back)).child(t!("Bring it back")))
}
