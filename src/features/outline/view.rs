//! The outline: clusters, nodes and messages as a list for the arrow keys. Screen readers use it instead of
//! the stage. It is visible only while it has the focus.
//!
//! # What tests can rely on
//!
//! - a `<section data-cluster="c2" data-epoch data-leader data-members data-quorum data-ended aria-label="c2:
//!   epoch 1, members n1, n2, n3, leader n1">` for each cluster that still has nodes (`data-leader` is empty
//!   if there is no leader; `data-members` is separated by spaces);
//! - in it, a `<button data-node="n1" data-role="leader|follower|candidate|spare|down" data-cluster
//!   data-epoch data-term data-commit data-log>` for each of its nodes; `data-log` is equal for equal logs;
//!   the last two are left out while time passes under load; the text has the same content in words;
//! - a `<section data-spares>` with the spare nodes;
//! - a `<button data-client="k1">` for each client of the user, with what it asked and got;
//! - a `<button data-message="m17">` for each message in flight while time is paused; `data-flights` on the
//!   outline always has their number;
//! - on the outline itself (`#outline`) also `data-now-us` (the simulated time) and `data-playing`.
//!
//! What the outline does not know has no element and no attribute. So a log has only the buttons of its nodes, and texts.

use std::rc::Rc;

use recraft_explain::outline::{ClientItem, ClusterItem, NodeItem, Outline};
use recraft_i18n::NodeNames;
use recraft_i18n::{NUMBERS, t};
use recraft_session::{Action, Selection};
use yew::prelude::*;

use crate::browser::{focus, focused_id};
use crate::msg::Msg;
use crate::ui::element::{Element, div, el, fragment, p};
use crate::ui::memo::memo;
use crate::ui::press::act;
use crate::ui::words::target;

#[derive(PartialEq)]
pub struct Props {
    pub outline: Rc<Outline>,
    pub selection: Option<Selection>,
    pub now_us: u64,
    pub playing: bool,
    /// What Enter does, if it does not select.
    pub advice: Option<&'static str>,
    /// The steps and pins of the run.
    pub lanes: Vec<String>,
    pub names: NodeNames,
    pub on: Callback<Msg>,
}

/// What each item needs, so that it can be chosen.
#[derive(Clone, PartialEq)]
struct Choice {
    /// The id of the item at which the Tab key stops.
    stop: String,
    selection: Option<Selection>,
    on: Callback<Msg>,
}

/// The nodes of a cluster. They change far less often than the time, so they are rendered apart from it.
#[derive(PartialEq)]
struct Nodes {
    nodes: Vec<NodeItem>,
    choice: Choice,
}

pub fn outline(props: &Props) -> Html {
    let outline = &props.outline;
    let order = ids(outline);
    let choice = Choice {
        stop: first_stop(outline, props.selection).unwrap_or_default(),
        selection: props.selection,
        on: props.on.clone(),
    };
    let onkeydown = move |event: KeyboardEvent| walk(&event, &order);
    div("outline")
        .id("outline")
        .role("region")
        .label(t!("Text view of the stage"))
        .attr("data-flights", outline.flights.map(|count| count.to_string()))
        .attr("data-now-us", props.now_us.to_string())
        .attr("data-playing", props.playing.to_string())
        .on_key_down(onkeydown)
        .child(el("h2").child(t!("On the stage")))
        .child(outline.has_inspector.then(|| {
            p("dim small").child(t!(
                "Use the arrow keys to move and Enter to select. Details then shows what you can do with the selected item."
            ))
        }))
        .child(props.advice.map(|advice| p("dim small").child(advice)))
        .children(outline.clusters.iter().map(|cluster| cluster_section(cluster, &choice, &props.names)))
        .child((!outline.spares.is_empty()).then(|| {
            el("section")
                .attr("data-spares", "true")
                .label(t!("Spare nodes"))
                .child(el("h3").child(t!("Spare nodes")))
                .children(outline.spares.iter().map(|node| node_button(node, &choice)))
        }))
        .children(outline.others.iter().map(|node| node_button(node, &choice)))
        .child(outline.manager.map(|text| el("p").id("outline-manager").child(text)))
        .child(clients(&outline.clients, &choice))
        .child(match &outline.alone {
            Some((node, known)) => Some(item(Selection::Node(*node), known.clone(), &choice).into()),
            None => outline.flights.map(|count| messages(count, outline, &choice)),
        })
        .child((!props.lanes.is_empty()).then(|| {
            el("section").id("outline-lanes").child(el("h3").child(t!("Steps and commands"))).child(
                el("ol").children(props.lanes.iter().map(|line| el("li").child(line))))
        }))
        .into()
}

/// Clients that can be selected are a section. The others are only sentences.
fn clients(clients: &[ClientItem], choice: &Choice) -> Html {
    let client = |ClientItem { id, text }: &ClientItem| match *id {
        Some(id) => {
            item(Selection::Client(id), text.clone(), choice).key(id.0).attr("data-client", id.to_string())
        }
        None => el("p").child(text),
    };
    if clients.iter().all(|client| client.id.is_none()) {
        return fragment().children(clients.iter().map(client)).into();
    }
    el("section")
        .label(t!("Clients"))
        .child(el("h3").child(t!("Clients")))
        .children(clients.iter().map(client))
        .into()
}

fn cluster_section(cluster: &ClusterItem, choice: &Choice, names: &NodeNames) -> Html {
    let view = &cluster.view;
    let config = &cluster.view.configuration;
    let members: Vec<String> = config.members.iter().map(|node| node.to_string()).collect();
    el("section")
        .key(view.cluster.0)
        .attr("data-cluster", view.cluster.to_string())
        .attr("data-epoch", view.epoch.to_string())
        .attr("data-leader", view.leader.map_or_else(String::new, |leader| leader.to_string()))
        .attr("data-members", members.join(" "))
        .attr("data-quorum", config.quorum.to_string())
        .attr("data-ended", view.ended.to_string())
        .label(cluster.line(names))
        .child(item(Selection::Cluster(view.cluster), cluster.line(names), choice))
        .child(memo(node_buttons, Nodes { nodes: cluster.nodes.clone(), choice: choice.clone() }))
        .into()
}

fn node_buttons(Nodes { nodes, choice }: &Nodes) -> Html {
    fragment().children(nodes.iter().map(|node| node_button(node, choice))).into()
}

fn node_button(node: &NodeItem, choice: &Choice) -> Element {
    // Programs know the nodes of a run by their numbers. Only these have a disk.
    let button = item(Selection::Node(node.id), node.line(), choice)
        .key(node.id.0)
        .attr("data-node", if node.disk.is_some() { node.id.to_string() } else { node.name.clone() })
        .attr("data-role", node.role)
        .attr("data-term", node.term.clone());
    let Some(disk) = &node.disk else { return button };
    let button = button
        .attr("data-cluster", disk.cluster.map_or_else(String::new, |cluster| cluster.to_string()))
        .attr("data-epoch", disk.epoch.to_string());
    let Some(progress) = &disk.progress else { return button };
    button.attr("data-commit", progress.commit.to_string()).attr("data-log", progress.log.clone())
}

fn messages(flights: usize, outline: &Outline, choice: &Choice) -> Html {
    if outline.messages.is_empty() {
        let text = match flights {
            0 => t!("No messages in flight.").to_string(),
            count => t!("Messages in flight: {count}. Pause to see them one by one.", count),
        };
        return p("dim small").child(text).into();
    }
    el("section")
        .label(t!("Messages in flight"))
        .child(el("h3").child(t!("Messages in flight")))
        .children(outline.messages.iter().map(|(flight, text)| {
            el("div").key(flight.0).attr("data-message", flight.to_string()).child(item(
                Selection::Flight(*flight),
                text.clone(),
                choice,
            ))
        }))
        .into()
}

fn item(target: Selection, text: String, choice: &Choice) -> Element {
    let id = id_of(target);
    el("button")
        .attr("tabindex", if id == choice.stop { "0" } else { "-1" })
        .id(id)
        .attr("data-roving", "true")
        .attr("aria-current", (choice.selection == Some(target)).to_string())
        .on_click(act(&choice.on, Action::Select(Some(target))))
        .child(text)
}

fn id_of(item: Selection) -> String {
    match item {
        Selection::Node(node) => format!("outline-{node}"),
        other => format!("outline-{}", target(&other, NUMBERS)),
    }
}

/// The ids of all items in the outline, in the order of the page.
fn ids(outline: &Outline) -> Vec<String> {
    let clusters = outline.clusters.iter().flat_map(|cluster| {
        let nodes = cluster.nodes.iter().map(|node| id_of(Selection::Node(node.id)));
        std::iter::once(id_of(Selection::Cluster(cluster.view.cluster))).chain(nodes)
    });
    let nodes = outline.spares.iter().chain(&outline.others).map(|node| id_of(Selection::Node(node.id)));
    let messages = outline.messages.iter().map(|(flight, _)| id_of(Selection::Flight(*flight)));
    let clients = outline.clients.iter().filter_map(|client| Some(id_of(Selection::Client(client.id?))));
    let alone = outline.alone.iter().map(|(node, _)| id_of(Selection::Node(*node)));
    clusters.chain(nodes).chain(clients).chain(messages).chain(alone).collect()
}

fn walk(event: &KeyboardEvent, order: &[String]) {
    let Some(place) = focused_id().and_then(|id| order.iter().position(|other| *other == id)) else { return };
    let next = match event.key().as_str() {
        "ArrowDown" | "ArrowRight" => (place + 1).min(order.len() - 1),
        "ArrowUp" | "ArrowLeft" => place.saturating_sub(1),
        "Home" => 0,
        "End" => order.len() - 1,
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    focus(&order[next]);
}

/// The id of the item at which the Tab key stops: the selected item, or else the first. A shortcut moves the
/// focus there.
pub fn first_stop(outline: &Outline, selection: Option<Selection>) -> Option<String> {
    let order = ids(outline);
    selection.map(id_of).filter(|id| order.contains(id)).or_else(|| order.first().cloned())
}
