//! The link from an embedded lab to the whole lab.

use recraft_i18n::t;
use yew::prelude::*;

use crate::browser;
use crate::msg::Msg;

use super::element::{el, span};

const ID: &str = "open-in-lab";

/// Opens the link with this address.
pub fn open(address: &str) {
    browser::click_link(ID, address);
}

/// The link to the whole lab. Its address gets the run and the moment when the user presses it. The page is not drawn
/// again before the browser follows the link, so the application [opens](open) it instead.
pub fn open_in_lab(address: &AttrValue, on: &Callback<Msg>) -> Html {
    let opens = on.clone();
    el("a")
        .class("button quiet")
        .id(ID)
        .on_click(move |event: MouseEvent| {
            if event.is_trusted() {
                event.prevent_default();
                opens.emit(Msg::OpenWhole);
            }
        })
        .attr("target", "_blank")
        .attr("rel", "noopener")
        .attr("href", address.clone())
        .on_pointer_down(on.reform(|_: PointerEvent| Msg::LeaveFrame))
        .on_key_down(on.reform(|_: KeyboardEvent| Msg::LeaveFrame))
        .title(t!("Open in ReCraft Lab, in a new tab"))
        .child(span("word").child(t!("Open in ReCraft Lab")))
        .child(el("span").attr("aria-hidden", "true").child("↗"))
        .into()
}
