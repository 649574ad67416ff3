//! The buttons beside a selected node in a figure. A figure has no inspector, so they are the way to change its run.

use recraft_lesson::Layout;
use recraft_protocol::types::NodeId;
use recraft_session::Selection;
use yew::prelude::*;

use crate::page::Page;
use crate::ui::element::{button, div, fragment, span};
use crate::ui::press::acting;

/// The acts that need no explanation, and that fit beside each other on a phone.
const ACTS: [&str; 2] = ["crash", "isolate"];

/// The node that has the buttons now.
pub(super) fn node_with_tools(page: &Page) -> Option<NodeId> {
    if !page.embedded.as_ref()?.shows("tools") {
        return None;
    }
    // In a move and in a level, a press on a node has a meaning of its own.
    if !page.has_run() || page.takes_presses() || page.session.you().is_some() {
        return None;
    }
    match page.session.selection() {
        Some(Selection::Node(node)) => Some(node),
        _ => None,
    }
}

/// `tools` is the reference with which the page moves the buttons beside the node.
pub(super) fn node_tools(tools: &NodeRef, node: NodeId, page: &Page) -> Html {
    let acts = ACTS.iter().filter_map(|id| page.session.act_on(Some(Selection::Node(node)), id));
    let buttons = acts.map(|act| {
        let made = button("button quiet").key(act.id).id(format!("tool-{}", act.id)).child(act.name.clone());
        acting(made, &act, &page.on).once()
    });
    let name = page.session.names().of(node);
    // On the board, the buttons are not beside their node.
    let title = (page.layout() != Layout::Ring)
        .then(|| span("node-tools-name").attr("aria-hidden", "true").child(name.to_string()));
    div("tools node-tools")
        .node_ref(tools.clone())
        .role("toolbar")
        .label(name)
        .child(title)
        .child(fragment().children(buttons))
        .into()
}
