//! The offer to load a newer build of the lab.
//!
//! It is no notice: a notice answers an action and goes with the next one, but the offer stays until the user decides.

use recraft_i18n::t;
use yew::{Callback, Html};

use crate::msg::{Msg, UpdateMsg};
use crate::ui::element::{Element, button, div, el};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Update {
    Offered,
    Loading,
    /// The build could not be fetched.
    Failed,
    /// The browser does not store the user's work, so a reload would lose it.
    Refused,
}

/// The region is there before the offer, because screen readers announce only changes of a region that they know.
pub fn offer(update: Option<Update>, on: &Callback<Msg>) -> Element {
    el("div").role("status").child(update.map(|update| bar(update, on)))
}

fn bar(update: Update, on: &Callback<Msg>) -> Html {
    let text = match update {
        Update::Offered => t!("A new version of the lab is available."),
        Update::Loading => t!("Loading the new version…"),
        Update::Failed => t!("The new version could not be loaded. Check your connection, then try again."),
        Update::Refused => {
            t!(
                "Updating would lose your work, because your browser cannot store it. Save your work, close the lab, and open it again."
            )
        }
    };
    let accept = button("button")
        .id("update-accept")
        .truth("aria-disabled", update == Update::Loading)
        .on_click(press(on, Msg::Update(UpdateMsg::Accept)))
        .child(t!("Reload to update"));
    let dismiss = icon_button(Icon::Close, t!("Dismiss"), t!("Dismiss"))
        .id("update-dismiss")
        .on_click(press(on, Msg::Update(UpdateMsg::Dismiss)));
    div("update").id("update").child(el("p").child(text)).child(accept).child(dismiss).into()
}
