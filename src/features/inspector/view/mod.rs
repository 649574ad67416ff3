//! The inspector. It has a component for each kind of item.
//!
//! Every card has the same order: title, state, one row of actions, folded sections.

mod client;
mod cluster;
mod event;
pub mod key_form;
mod links;
mod members;
mod merge;
mod message;
pub mod network;
pub mod node;
pub mod parts;
mod recovery;
mod split;
mod variables;

use recraft_i18n::{NodeNames, t};
use recraft_scene::palette::Theme;
use recraft_session::Editor;
use recraft_session::draft::Planned;
use yew::prelude::*;

use super::cards::Inspected;
use crate::msg::Msg;
use crate::ui::element::div;
use crate::ui::words::target;
use client::client_card;
use cluster::cluster_card;
use event::{entry_card, event_card};
use message::message_card;
use node::node_card;

#[derive(PartialEq)]
pub struct Props {
    pub inspected: Inspected,
    /// The question of the card, with its answer.
    pub why: Option<Html>,
    /// The buttons that open the fault map of that answer.
    pub map_offer: Option<Html>,
    /// The section that answers the question for other runs.
    pub variants: Option<Html>,
    /// The section that says why the selected node is the leader.
    pub crown: Option<Html>,
    /// Whether the section Quorums follows the card, so that a cluster needs none of its own.
    pub has_quorums_below: bool,
    pub editor: Option<Editor>,
    /// The split or merge that the user is planning.
    pub planned: Option<Planned>,
    pub names: NodeNames,
    pub theme: Theme,
    pub on: Callback<Msg>,
}

pub fn inspector(props: &Props) -> Html {
    div("inspector").child(card(props)).into()
}

/// The card of the selected item. Each kind has its own key, so that text from one form does not appear in
/// another.
fn card(props: &Props) -> Html {
    let names = &props.names;
    let on = &props.on;

    match &props.inspected {
        Inspected::Nothing(_) => Html::default(),
        Inspected::Node(card) => node_card(card, props),
        Inspected::Cluster(card) => cluster_card(card, props),
        Inspected::Client(card) => client_card(card, props),
        Inspected::Event(card) => event_card(card, on, names),
        Inspected::Entry(card) => entry_card(card, props),
        Inspected::Link(link, acts) => div("card")
            .key("link")
            .child(parts::heading(&target(link, names), t!(in "between nodes": "link"), None, on))
            .child(parts::actions(acts.iter(), on))
            .into(),
        Inspected::Message(card) => message_card(card, on, names),
    }
}
