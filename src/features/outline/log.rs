//! The nodes of a log in words. As for a run, the keyboard, screen readers and the browser tests use them instead of
//! the stage.

use recraft_protocol::types::NodeId;
use recraft_trace::event::Node;
use recraft_trace::state::NodeState;
use recraft_trace::wire::{Exchange, exchanges};
use recraft_trace::words::messages::{names, said};
use recraft_words::t;
use yew::prelude::*;

use crate::msg::Msg;
use crate::session::log::role_words;
use crate::session::{Action, LogSession, Selection};
use crate::ui::element::{div, el};
use crate::ui::press::act;

use super::view::{id_of, walk};

pub fn outline(shown: &LogSession, on: &Callback<Msg>) -> Html {
    let (trace, state) = (&shown.log.trace, shown.log.trace.state(shown.event()));
    let target = |place: usize| Selection::Node(NodeId(place as u32));
    let order: Vec<String> = (0..state.nodes.len()).map(|place| id_of(target(place))).collect();
    let stop = shown.node().map_or(0, Node::place);
    let node = |(place, node): (usize, &NodeState)| {
        let (name, role) = (trace.nodes()[place].to_string(), role_words(node));
        let line = match node.term {
            Some(term) => t!("{node}, {role}, term {term}", node = name, role, term),
            None => format!("{name}, {role}"),
        };
        let last = node.log.last().filter(|last| *last > 0 && trace.only_messages);
        let last = last.map(|last| t!("last index {index}", index = trace.own_index(last)));
        let cut = (!node.cut.is_empty())
            .then(|| t!("{node} cannot reach {others}", node = name, others = names(trace, node.cut)));
        let line = [Some(line), last, cut].into_iter().flatten().collect::<Vec<_>>().join(", ");
        el("button")
            .key(place.to_string())
            .id(id_of(target(place)))
            .attr("tabindex", if place == stop { "0" } else { "-1" })
            .attr("data-roving", "true")
            .attr("data-node", name)
            .attr("aria-current", (shown.node().map(Node::place) == Some(place)).to_string())
            .on_click(act(on, Action::Select(Some(target(place)))))
            .child(line)
    };
    let client = |exchange: &Exchange<'_>| {
        let response = exchange.response.map(|(event, _)| format!("; {}", said(trace, event)));
        el("p").child(said(trace, exchange.asked) + &response.unwrap_or_default())
    };
    div("outline")
        .id("outline")
        .role("region")
        .label(t!("Outline of the stage"))
        .on_key_down(move |event: KeyboardEvent| walk(&event, &order))
        .child(el("h2").child(t!("On the stage")))
        .children(state.nodes.iter().enumerate().map(node))
        .children(exchanges(trace, shown.event()).iter().map(client))
        .into()
}
