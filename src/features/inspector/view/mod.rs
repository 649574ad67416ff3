//! The inspector. It has a component for each kind of item, and one for when nothing is selected.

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
mod split;
mod start;

use std::rc::Rc;

use recraft_scene::palette::Theme;
use recraft_words::NodeNames;
use recraft_words::t;
use yew::prelude::*;

use crate::browser;
use crate::msg::Msg;
use crate::session::Editor;
use crate::session::acts::Act;
use crate::session::draft::Planned;
use crate::ui::element::{div, el};

use super::cards::Inspected;

use client::client_card;
use cluster::cluster_card;
use event::{entry_card, event_card};
use message::message_card;
use node::node_card;
use start::{start_card, suggestion_list};

#[derive(PartialEq)]
pub struct Props {
    pub inspected: Inspected,
    /// Whether closing it hides the panel.
    pub closes: bool,
    /// What to try next. These suggestions are always available.
    pub suggestions: Rc<Vec<Act>>,
    pub editor: Option<Editor>,
    /// The split or merge that the user is planning.
    pub planned: Option<Planned>,
    pub names: NodeNames,
    pub theme: Theme,
    pub on: Callback<Msg>,
}

pub fn inspector(props: &Props) -> Html {
    let selected = !matches!(props.inspected, Inspected::Nothing(_));
    div("inspector")
        .child(card(props))
        // A user who is working in an editor gets no other suggestions.
        .child((selected && props.editor.is_none() && !props.suggestions.is_empty()).then(|| {
            el("details")
                .class("trying")
                .id("trying")
                // The content may be below the visible part.
                .on_toggle(|_| {
                    browser::show("trying");
                })
                .child(el("summary").id("try-this").child(t!("Try this")))
                .child(suggestion_list(&props.suggestions, &props.on))
        }))
        .into()
}

/// The card of the selected item. Each kind has its own key, so that text from one form does not appear in
/// another.
fn card(props: &Props) -> Html {
    let names = &props.names;
    let on = &props.on;
    let theme = props.theme;
    match &props.inspected {
        Inspected::Nothing(card) => start_card(card, &props.suggestions, props.closes, on, names),
        Inspected::Node(card) => node_card(card, theme, on, names),
        Inspected::Cluster(card) => {
            cluster_card(card, props.editor, props.planned.as_ref(), theme, on, names)
        }
        Inspected::Client(card) => client_card(card, on, names),
        Inspected::Event(card) => event_card(card, on, names),
        Inspected::Entry(card) => entry_card(card, on, names),
        Inspected::Message(card) => message_card(card, on, names),
    }
}
