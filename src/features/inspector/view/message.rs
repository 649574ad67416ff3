//! The inspector of a message: its content, its sender and receiver, and how to change its delivery.

use recraft_sim::flight::Endpoint;
use recraft_telling::glyph::Glyph;
use recraft_telling::words::messages;
use recraft_words::{NodeNames, t};
use yew::prelude::*;

use crate::features::inspector::cards::MessageCard;
use crate::msg::Msg;
use crate::ui::element::{button, div, el, p, text};
use crate::ui::fact::fact;
use crate::ui::press::{acting, node_link};
use crate::ui::words::milliseconds;

use super::parts::heading;

pub fn message_card(card: &MessageCard, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let message = &card.flight;
    let flight = message.id;
    let glyph = Glyph::of(&message.cargo);
    let held = !card.gone && message.is_held();
    let end = |end: Endpoint| match end {
        Endpoint::Node(node) => node_link(on, node, names),
        Endpoint::Client(client) => text(t!("client {client}", client)),
        Endpoint::Manager => text(t!("the manager")),
    };
    div("card message")
        .key("message")
        .attr("data-message", flight.to_string())
        .child(heading(messages::title(glyph), &t!("message {flight}", flight), None, on))
        .child(div("actions").children(card.acts.iter().map(|act| {
            let made = button("button").id(act.id).child(&act.name);
            // Only a held message waits for the user.
            acting(made.class_if("primary", held && act.id == "hold"), act, on)
        })))
        .child(p("dim").child(messages::meaning(glyph)))
        .child(p("say").child(messages::content(&message.cargo, message.from, message.to, names)))
        .child(
            el("dl")
                .class("facts")
                .child(fact(t!(in "message": "From"), end(message.from)))
                .child(fact(t!(in "message": "To"), end(message.to)))
                .child(fact(t!("Sent"), format!("{} ms", milliseconds(message.sent_us))))
                .child((!held).then(|| {
                    fact(
                        if card.gone { t!("Was due") } else { t!("Due") },
                        format!("{} ms", milliseconds(message.due_us)),
                    )
                })),
        )
        .child(p("note").child(&card.fate))
        .into()
}
