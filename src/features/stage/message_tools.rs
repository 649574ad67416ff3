//! The buttons beside a message: hold, release, delay, drop, duplicate or deliver it.

use recraft_i18n::t;
use recraft_session::acts::Act;
use recraft_sim::flight::Flight;
use yew::prelude::*;

use super::pointer::within_reach;
use crate::msg::Msg;
use crate::page::Page;
use crate::ui::element::{button, div};
use crate::ui::icon::Icon;
use crate::ui::press::acting;

/// The message that has buttons beside it. Only the presenter view and embedded labs need them: elsewhere, the message's card
/// has the same buttons, and these would cover the picture.
pub(super) fn message_with_tools(page: &Page) -> Option<&Flight> {
    if page.is_whole_page() { None } else { within_reach(page) }
}

/// `tools` is the reference with which the page moves the buttons beside the message.
pub fn message_tools(tools: &NodeRef, flight: &Flight, acts: &[Act], on: &Callback<Msg>) -> Html {
    div("tools message-tools")
        .node_ref(tools.clone())
        .role("toolbar")
        .label(t!("Message {flight}", flight = flight.id))
        .children(acts.iter().map(|act| {
            let made = button("button quiet icon").key(act.id).id(format!("tool-{}", act.id));
            acting(made.label(act.name.clone()).child(icon(act.id, flight.is_held()).draw()), act, on)
        }))
        .into()
}

fn icon(id: &str, is_held: bool) -> Icon {
    match id {
        "hold" if is_held => Icon::Play,
        "hold" => Icon::Pause,
        "arrive" => Icon::Skip,
        "delay" => Icon::Clock,
        "duplicate" => Icon::Twice,
        _ => Icon::Close,
    }
}
