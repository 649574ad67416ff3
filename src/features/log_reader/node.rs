//! The selected node of a log: the facts that the log has shown about it so far. While a node is selected,
//! single steps go through its events only.

use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_session::{Action, Selection};
use recraft_trace::event::{Node, Vote};
use yew::prelude::*;

use crate::browser::value_of;
use crate::log_session::{LogSession, role_words};
use crate::msg::Msg;
use crate::ui::element::{Element, el};
use crate::ui::fact::fact;

pub fn choose_node(shown: &LogSession, on: &Callback<Msg>) -> Element {
    let chosen = on.reform(|event: Event| {
        let node = value_of(&event).parse().ok().map(|node| Selection::Node(NodeId(node)));
        Msg::Act(Action::Select(node))
    });
    let one = |node: Node| {
        let name = shown.log.trace.name(node).to_owned();
        el("option").value(node.0.to_string()).attr("selected", shown.node() == Some(node)).child(name)
    };
    let all = el("option").value("").attr("selected", shown.node().is_none()).child(t!("All nodes"));
    el("select")
        .class("select")
        .id("trace-node")
        .label(t!("Node"))
        .on_change(chosen)
        .child(all)
        .children(shown.log.nodes().map(one))
}

/// What the log has shown about the selected node up to this moment.
pub fn node_facts(shown: &LogSession) -> Option<Element> {
    let node = shown.node()?;
    let log = &shown.log;
    let cluster = log.trace.state(shown.event());
    let state = cluster.nodes.get(node.place())?;
    let unknown = || t!("unknown").to_owned();
    let term = state.term.map_or_else(unknown, |term| term.to_string());
    let index =
        |index: Option<u64>| index.map_or_else(unknown, |index| log.trace.own_index(index).to_string());
    let vote = match state.vote {
        Some(Vote::For(other)) => log.trace.name(other).to_owned(),
        Some(Vote::NotYet) => t!("none").to_owned(),
        None => unknown(),
    };
    let facts = el("dl").class("facts").id("trace-facts");
    let facts = facts.child(fact(t!("Node"), log.trace.name(node).to_owned()));
    let facts = facts.child(fact(t!("Role"), role_words(state).to_owned()));
    let facts = facts.child(fact(t!("Term"), term)).child(fact(t!("Voted for"), vote));
    if !log.trace.format.shows_entries() {
        return Some(facts);
    }
    let facts = facts.child(fact(t!("Last entry"), index(state.log.last())));
    Some(facts.child(fact(t!("Committed"), index(state.commit))))
}
