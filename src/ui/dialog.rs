//! A dialog over the page, with a title. Its button, a click beside it, and Escape close it.

use recraft_words::t;
use yew::prelude::*;

use crate::msg::{Dialog, Msg};
use crate::ui::element::{button, div, el, p, section};

use super::icon::Icon;
use super::press::{icon_button, press, send};

/// The id of the button that closes the open dialog.
pub const CLOSE: &str = "sheet-close";

pub fn dialog(title: &'static str, on: &Callback<Msg>, body: Html) -> Html {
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
                .child(el("header").child(el("h2").id("sheet-title").child(title)).child(
                    icon_button(Icon::Close, t!("Close"), t!("Close (Esc)")).id(CLOSE).on_click(close),
                ))
                .child(div("body").role("group").label(title).attr("tabindex", "0").child(body)),
        )
        .into()
}

/// Asks whether to discard a run that is too long to be kept.
pub fn give_up(on: &Callback<Msg>) -> Html {
    div("giving-up")
        .child(p("lead").child(t!(
            "This run is too long to keep in memory while you open another one. If you continue, it will be lost. To keep it, share it first as a link or a file."
        )))
        .child(
            div("row")
                .child(
                    button("button primary")
                        .id("keep-run")
                        .on_click(press(on, Msg::Open(None)))
                        .child(t!("Keep this run")),
                )
                .child(
                    button("button")
                        .on_click(press(on, Msg::Open(Some(Dialog::Share))))
                        .child(t!("Share it first…")),
                )
                .child(
                    button("button")
                        .id("give-up-run")
                        .on_click(press(on, Msg::DiscardRun))
                        .child(t!("Discard it")),
                ),
        )
        .into()
}
