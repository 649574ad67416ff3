//! The links of a node, separately for each direction.

use recraft_i18n::NodeNames;
use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_session::acts::{Act, link};
use yew::prelude::*;

use crate::browser::value_of;
use crate::msg::Msg;
use crate::ui::element::{div, el};
use crate::ui::press::act_button;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub node: NodeId,
    /// The other nodes. The first flag says whether the link to that node is cut, the second whether the link
    /// back is cut.
    pub links: Vec<(NodeId, bool, bool)>,
    pub no_cut: Option<String>,
    pub names: NodeNames,
    pub on: Callback<Msg>,
}

/// Cuts and restores the link to another node, in one direction or in both.
#[component]
pub fn Links(props: &Props) -> Html {
    let names = &props.names;
    let chosen = use_state(|| None::<NodeId>);
    let Some(&first) = props.links.first() else { return Html::default() };
    let (other, out, back) = *props.links.iter().find(|link| Some(link.0) == *chosen).unwrap_or(&first);
    let node = props.node;
    let on = &props.on;
    let onchange = {
        let chosen = chosen.clone();
        move |event: Event| chosen.set(value_of(&event).parse().ok().map(NodeId))
    };
    let way = |id: &'static str, from: NodeId, to: NodeId, cut: bool| {
        let why_not = if cut { None } else { props.no_cut.as_deref() };
        act_button(&Act { id, ..link::toggle(from, to, cut, names).unless(why_not) }, on)
    };
    div("links")
        .child(el("select").class("select").id("link").label(t!("Link to")).on_change(onchange).children(
            props.links.iter().map(|&(to, out, back)| {
                el("option").value(to.0.to_string()).attr("selected", to == other).child(if out || back {
                    t!("Link to {to}: cut", to = names.of(to))
                } else {
                    t!("Link to {to}", to = names.of(to))
                })
            }),
        ))
        .child(way("link-out", node, other, out))
        .child(way("link-back", other, node, back))
        .into()
}
