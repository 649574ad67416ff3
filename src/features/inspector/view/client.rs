//! The inspector of a client.

use recraft_words::t;
use yew::prelude::*;

use super::parts::{heading, recent, waiting};
use crate::features::inspector::cards::ClientCard;
use crate::ui::element::{div, p};

pub fn client_card(card: &ClientCard, props: &super::Props) -> Html {
    let super::Props { on, names, .. } = props;
    let client = &card.client;
    let name = t!("client {client}", client = client.client);
    let standing = if client.under_load {
        t!("Sends random reads and writes, one request at a time.")
    } else {
        t!("Sends the requests that you make.")
    };
    let count =
        t!("{answered} of {asked} requests answered", answered = client.answered, asked = client.asked);
    div("card client")
        .key("client")
        .attr("data-inspecting", name.clone())
        .child(heading(&name, "", None, on))
        .child(props.why.clone())
        .child(p("dim").child(standing))
        .child(waiting(None, &card.waits, names))
        .child(p("dim").child(count))
        .child(recent(&card.recent, on))
        .into()
}
