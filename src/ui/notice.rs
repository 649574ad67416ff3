//! A notice: what failed, why, and what to do. It stays until the user closes it or another action succeeds.

use recraft_i18n::t;
use recraft_session::Action;
use yew::prelude::*;

use super::icon::Icon;
use super::press::{act, icon_button, press};
use crate::msg::Msg;
use crate::ui::element::{button, div, el};

/// The id of the button that opens the user's own run again.
pub const HOME: &str = "come-home";
/// The id of Undo or Redo in a notice.
pub const REVERSAL: &str = "reversal";

/// `way_out` is a button that deals with the matter.
pub fn notice(text: &AttrValue, way_out: Option<Html>, on: &Callback<Msg>) -> Html {
    div("notice")
        .id("notice")
        .role("alert")
        .child(el("p").child(text))
        .child(way_out)
        .child(icon_button(Icon::Close, t!("Dismiss"), t!("Dismiss")).on_click(press(on, Msg::Dismiss)))
        .into()
}

/// The button that opens the user's own run again.
pub fn way_home(on: &Callback<Msg>) -> Html {
    button("button").id(HOME).on_click(act(on, Action::OpenOwnRun)).child(t!("Back to your run")).into()
}
