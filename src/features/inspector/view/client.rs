//! The inspector of a client.

use recraft_explain::words::placement::beside;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::NodeId;
use recraft_session::Action;
use recraft_sim::command::Command;
use yew::prelude::*;

use super::key_form::key_form;
use super::parts::{action_row, event_list, folded, heading, waiting};
use crate::browser::value_of;
use crate::features::inspector::cards::ClientCard;
use crate::msg::Msg;
use crate::ui::element::{Element, div, el, p};
use crate::ui::press::send;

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
    let has_actions = card.asking.is_some() || props.map_offer.is_some();
    div("card client")
        .key("client")
        .attr("data-inspecting", name.clone())
        .child(heading(&name, "", None, on))
        .child(p("subtitle").child(count))
        .child(p("dim").child(standing))
        .child(placement(card, names, on))
        .child(waiting(None, &card.waits, names))
        .child(props.why.clone())
        .child(has_actions.then(|| {
            action_row()
                .child(card.asking.as_ref().map(|asking| key_form(client.client.0, asking, on)))
                .child(props.map_offer.clone())
        }))
        .child(props.variants.clone())
        .child(folded("latest-events", t!("Latest events"), None).child(event_list(&card.recent, on)))
        .into()
}

/// The menu that places the client beside a node, and what that means.
fn placement(card: &ClientCard, names: &NodeNames, on: &Callback<Msg>) -> Element {
    let clients = card.group;
    let change = send(on, move |event: Event| {
        let beside = value_of(&event).parse().ok().map(NodeId);
        Some(Msg::Act(Action::Do(Command::PlaceClients { clients, beside })))
    });
    let option = |node: Option<NodeId>| {
        let name = match node {
            Some(node) => t!("beside {node}", node = names.of(node)),
            None => t!(in "pin": "anywhere").into(),
        };
        let value = node.map_or_default(|node| node.0.to_string());
        let is_selected = node == card.beside;
        // A browser ignores the attribute of an option that the user has chosen, so a change needs a new element.
        el("option")
            .key(format!("{value} {is_selected}"))
            .value(value)
            .attr("selected", is_selected)
            .child(name)
    };
    let menu = el("select")
        .class("select")
        .id("client-location")
        .attr("disabled", card.no_placement.is_some())
        .on_change(change)
        .child(option(None))
        .children(card.nodes.iter().map(Some).map(option));
    let meaning = match (&card.no_placement, card.beside) {
        (_, Some(node)) => beside(clients, node, names),
        (Some(why_not), None) => why_not.clone(),
        (None, None) => t!("It reaches every node, even across a partition.").into(),
    };
    el("section")
        .child(el("label").class("field").child(el("span").child(t!("Location"))).child(menu))
        .child(p("dim small").child(meaning))
}
