//! The bar of the presenter view: what a lecturer needs for a question from the room.

use recraft_i18n::t;
use recraft_lesson::Layout;
use recraft_protocol::types::NodeId;
use recraft_session::acts::client;
use recraft_session::{Action, Selection, Session};
use recraft_sim::command::Command;
use yew::prelude::*;

use crate::browser::text_of_field;
use crate::features::offers::model::running;
use crate::msg::{Dialog, Msg, PresenterPanel, StartLogsMsg};
use crate::page::Page;
use crate::page::public_url::is_lab_public;
use crate::ui::element::{Element, button, div, el};
use crate::ui::icon::Icon;
use crate::ui::press::{act, acting, add_to_lecture_icon, icon_button, layout_button, press, send, unless};

pub const BAR: &str = "hall";
/// The id of the field for a write.
pub const WRITE: &str = "hall-text";
/// The bar has this many acts of a node. Their keys and the search have the others.
const ACTS_MAX: usize = 3;

pub fn bar(page: &Page) -> Element {
    let session = &page.session;
    let on = &page.on;
    let selected = if let Some(Selection::Node(node)) = session.selection() { Some(node) } else { None };
    let acts = selected.map_or_default(|node| session.acts(Some(Selection::Node(node))));
    let play = if page.is_running() { (Icon::Pause, t!("Pause")) } else { (Icon::Play, t!("Play")) };
    let open = |id: &'static str, icon, name: &'static str, msg| {
        icon_button(icon, name, name).id(id).on_click(press(on, msg))
    };
    let view = |id, icon, name, view| {
        let is_open = page.places.presenter_panel == Some(view);
        open(id, icon, name, Msg::PresenterPanel(if is_open { None } else { Some(view) }))
            .truth("aria-pressed", is_open)
    };
    div("hall")
        .id(BAR)
        .role("group")
        .attr("data-remote", true)
        .label(t!("Controls for the lecture"))
        .child(open("hall-play", play.0, play.1, Msg::Act(Action::TogglePlay)))
        .child(
            button("button")
                .id("hall-node")
                .title(t!("Select the next node"))
                .on_click(act(on, Action::Select(node_after(selected, session).map(Selection::Node))))
                .child(selected.map_or_else(|| t!("Node").into(), |node| page.session.names().of(node)))
                .child(Icon::Forward.draw()),
        )
        .child(div("acts").children(acts.iter().take(ACTS_MAX).enumerate().map(|(nth, own)| {
            acting(button("button").id(format!("hall-act-{nth}")).child(&own.name), own, on)
        })))
        .child(election(selected, session, on))
        .child(write(session, on))
        .child(layout_button("hall-layout", page.layout() != Layout::Ring, on))
        .child(view("hall-diagram", Icon::Zigzag, t!("Diagram"), PresenterPanel::Diagram))
        .child(view("hall-terms", Icon::Clock, t!("Terms along a time line"), PresenterPanel::Terms))
        .child(open("hall-start", Icon::Pen, t!("Start from logs…"), Msg::StartLogs(StartLogsMsg::Open)))
        .child(add_to_lecture_icon("hall-add", on))
        .child(is_lab_public().then(|| {
            open("hall-code", Icon::Code, t!("QR code of this moment (Q)"), Msg::Open(Some(Dialog::Code)))
        }))
        .child(open("hall-print", Icon::Print, t!("Print a worksheet…"), Msg::Open(Some(Dialog::Worksheet))))
}

fn election(selected: Option<NodeId>, session: &Session, on: &Callback<Msg>) -> Element {
    let start = button("button").id("hall-election").child(t!("Start election"));
    let act = selected.and_then(|node| session.act_on(Some(Selection::Node(node)), "timeout"));
    match act {
        // For a leader, the same act sends heartbeats.
        Some(act) if !matches!(act.does, Ok(Action::Do(Command::FireTimer { .. }))) => {
            acting(start, &act, on)
        }
        _ => unless(start, Some(t!("Select a node that is not the leader first.")), Action::Select(None), on),
    }
}

/// After the last node, none is selected.
fn node_after(selected: Option<NodeId>, session: &Session) -> Option<NodeId> {
    session.world().everyone().iter().find(|&node| Some(node) > selected)
}

/// A field for `x = 3`. If it is empty, the button writes an example.
fn write(session: &Session, on: &Callback<Msg>) -> Element {
    let example = client::write(session, running(session).first(), false);
    let hint = match &example.does {
        Ok(Action::Write { key, value, .. }) => format!("{key} = {value}"),
        _ => String::new(),
    };
    let placeholder = hint.clone();
    let submit = send(on, move |event: SubmitEvent| {
        event.prevent_default();
        let typed = text_of_field(WRITE).filter(|typed| !typed.trim().is_empty());
        Some(write_of(typed.as_deref().unwrap_or(&hint)))
    });
    let field = el("input").id(WRITE).label(t!("Key and value")).attr("placeholder", placeholder);
    el("form")
        .on_submit(submit)
        .child(field.attr("autocomplete", "off").attr("autocapitalize", "off"))
        .child(button("button").id("hall-write").attr("type", "submit").child(t!("Write")))
}

fn write_of(typed: &str) -> Msg {
    let parts = ["←", "<-", "=", "＝"].iter().find_map(|sign| typed.split_once(sign));
    match parts.map(|(key, value)| (key.trim(), value.trim())).filter(|(key, _)| !key.is_empty()) {
        Some((key, value)) => Msg::Act(Action::Write { key: key.into(), value: value.into(), at: None }),
        None => Msg::Complain(t!("Write a key and a value, such as x = 3.").into()),
    }
}
