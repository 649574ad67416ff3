//! The logs of all nodes, side by side. Each cluster has a table, each node has a row, and each index has a
//! column. Only the visible columns are created.

use std::rc::Rc;

use recraft_protocol::types::{Index, NodeId};
use recraft_scene::palette::{Theme, Tone, step_of_term};
use recraft_telling::words::lists::time;
use recraft_words::t;
use yew::prelude::*;

use crate::browser::{focus, focused_id, value_of};
use crate::features::ViewProps;
use crate::msg::Msg;
use crate::session::{Action, Selection};
use crate::ui::colour::{CellLook, cell_style, css};
use crate::ui::element::{button, div, el, p, span};
use crate::ui::icon::Icon;
use crate::ui::memo::memo_of;
use crate::ui::press::{act, icon_button, send};
use crate::ui::words::time_signs;

use super::model::{COLUMNS_MAX, Cell, EntryCell, Logs, Row, Table};

pub fn logs(props: &ViewProps<Logs>) -> Html {
    let logs = &props.shown;
    div("logs-view")
        .child((logs.last > COLUMNS_MAX).then(|| window(logs, &props.on)))
        .child(
            div("logs")
                .attr("tabindex", "0")
                .role("region")
                .label(t!("Logs side by side"))
                .children(logs.tables.iter().filter(|table| table.last >= table.first).map(|table| {
                    log_table(table, props)
                }))
                .child((logs.last == 0).then(|| {
                    p("empty").child(t!("These are the logs of the nodes on the stage. They are empty, because no leader has appended anything yet. To see the log file of your own cluster, use “Open…”."))
                })),
        )
        .into()
}

/// The controls that choose the visible part of long logs.
fn window(logs: &Logs, on: &Callback<Msg>) -> Html {
    let to = logs.to;
    let step = |id: &'static str, name: &'static str, icon: Icon, to: Index, is_last: bool| {
        icon_button(icon, name, name)
            .id(id)
            .attr("disabled", is_last)
            .on_click(act(on, Action::LogTo(Some(to))))
    };
    let earlier = to.saturating_sub(COLUMNS_MAX - 4).max(COLUMNS_MAX);
    let oninput =
        send(on, |event: InputEvent| Some(Msg::Act(Action::LogTo(Some(value_of(&event).parse().ok()?)))));
    div("viewbar")
        .role("toolbar")
        .label(t!("Entries shown"))
        .child(step("log-earlier", t!("Earlier entries"), Icon::Backward, earlier, logs.first == 1))
        .child(
            el("input")
                .attr("type", "range")
                .id("log-to")
                .label(t!("Last entry shown"))
                .attr("min", COLUMNS_MAX.to_string())
                .attr("max", logs.last.to_string())
                .value(to.to_string())
                .on_input(oninput),
        )
        .child(step("log-later", t!("Later entries"), Icon::Forward, to + COLUMNS_MAX - 4, logs.follows))
        .child(span("span").child(t!("{first} to {to} of {last}", first = logs.first, to, last = logs.last)))
        .child(
            button("button quiet")
                .id("log-newest")
                .truth("aria-pressed", logs.follows)
                .on_click(act(on, Action::LogTo(None)))
                .child(t!("Latest")),
        )
        .into()
}

fn log_table(table: &Table, props: &ViewProps<Logs>) -> Html {
    let cluster = table.cluster;
    let select = act(&props.on, Action::Select(Some(Selection::Cluster(cluster))));
    el("table")
        .key(cluster.0)
        .class("log")
        .attr("data-cluster", cluster.to_string())
        .style(format!("--hue:{}", css(table.hue, 2, Tone::Solid, props.theme)))
        .on_key_down(|event: KeyboardEvent| keys(&event))
        .child(
            el("thead").child(
                el("tr")
                    .child(el("th").key("name").attr("scope", "col").class("name").child(
                        button("link").on_click(select).child(span("swatch")).child(cluster.to_string()),
                    ))
                    .child(
                        el("td")
                            .key("earlier")
                            .class("earlier")
                            .attr("hidden", table.first == 1)
                            .title(t!("Earlier entries are not shown"))
                            .child("…"),
                    )
                    .children(
                        (table.first..=table.last)
                            .map(|index| el("th").key(index).attr("scope", "col").child(index)),
                    ),
            ),
        )
        .child(el("tbody").children(table.rows.iter().enumerate().map(|(place, row)| {
            memo_of(
                row.node.0,
                log_row,
                RowProps { row: row.clone(), stop: place == 0, theme: props.theme, on: props.on.clone() },
            )
        })))
        .into()
}

/// Moves the focus from cell to cell with the arrow keys.
fn keys(event: &KeyboardEvent) {
    let Some((node, index)) = focused_id().as_deref().and_then(cell_at) else { return };
    match event.key().as_str() {
        "ArrowLeft" => focus(&cell_id(node, index.saturating_sub(1))),
        "ArrowRight" => focus(&cell_id(node, index + 1)),
        // Node numbers can have gaps, so this tries the next numbers in order.
        "ArrowUp" => (1..node.0).rev().any(|other| focus(&cell_id(NodeId(other), index))),
        "ArrowDown" => (node.0 + 1..=node.0 + 100).any(|other| focus(&cell_id(NodeId(other), index))),
        _ => return,
    };
    event.prevent_default();
}

fn cell_id(node: NodeId, index: Index) -> String {
    format!("cell-{}-{index}", node.0)
}

fn cell_at(id: &str) -> Option<(NodeId, Index)> {
    let (node, index) = id.strip_prefix("cell-")?.split_once('-')?;
    Some((NodeId(node.parse().ok()?), index.parse().ok()?))
}

#[derive(PartialEq)]
struct RowProps {
    row: Rc<Row>,
    /// Whether the Tab key stops at the last entry of this row.
    stop: bool,
    theme: Theme,
    on: Callback<Msg>,
}

fn log_row(props: &RowProps) -> Html {
    let row = &props.row;
    let node = row.node;
    let select = act(&props.on, Action::Select(Some(Selection::Node(node))));
    let state = match (row.up, row.leads) {
        (false, _) => t!("down"),
        (true, true) => t!("leader"),
        (true, false) => "",
    };
    let last = (row.first..).zip(&row.cells).filter(|(_, cell)| matches!(cell, Cell::Entry(_))).last();
    let stop = last.map(|(index, _)| index).filter(|_| props.stop);
    el("tr")
        .attr("data-node", node.to_string())
        .attr("data-commit", row.commit.to_string())
        .class_if("down", !row.up)
        .child(
            el("th")
                .key("name")
                .attr("scope", "row")
                .class("name")
                .title(t!(
                    "committed up to {commit}, applied up to {applied}",
                    commit = row.commit,
                    applied = row.applied
                ))
                .child(button("link").on_click(select).child(node.to_string()))
                .child(span("state").child(state)),
        )
        .child(el("td").key("earlier").class("earlier").attr("hidden", row.first == 1).child("…"))
        .children((row.first..).zip(&row.cells).map(|(index, cell)| cell_of(index, cell, stop, props)))
        .into()
}

fn cell_of(index: Index, cell: &Cell, stop: Option<Index>, props: &RowProps) -> Html {
    match cell {
        Cell::Missing => {
            el("td").key(index).class("missing").child(span("hidden-visually").child(t!("missing"))).into()
        }
        Cell::Compacted => el("td")
            .key(index)
            .class("compacted")
            .title(t!("Before the start of this log: replaced by a snapshot"))
            .child("·")
            .into(),
        Cell::Entry(entry) => entry_of(entry, stop == Some(index), props),
    }
}

fn entry_of(entry: &EntryCell, stop: bool, props: &RowProps) -> Html {
    let (id, committed, row) = (entry.id, entry.committed, &props.row);
    let (hue, step) = (entry.hue, step_of_term(id.at.term));
    let style = cell_style(CellLook { hue, step, committed, theme: props.theme });
    let state = match (entry.conflicts, committed) {
        (true, _) => t!("the leader has a different entry here, which will replace this one"),
        (false, true) => "",
        (false, false) => t!("not committed"),
    };
    let onclick = act(&props.on, Action::Select(Some(Selection::Entry(entry.cluster, id))));
    el("td")
        .key(id.index)
        .style(style)
        .class(if committed { "committed" } else { "open" })
        .class_if("boundary", entry.boundary)
        .class_if("commit-line", id.index == row.commit)
        .class_if("applied-line", id.index == row.applied)
        .class_if("conflict", entry.conflicts)
        .class_if("selected", entry.selected)
        .attr("data-entry", id.to_string())
        .child(
            el("button")
                .id(cell_id(row.node, id.index))
                .attr("tabindex", if stop || entry.selected { "0" } else { "-1" })
                .title(if state.is_empty() {
                    entry.text.long.clone()
                } else {
                    format!("{}: {state}", entry.text.long)
                })
                .label(t!(
                    "entry {index}, {time}, {what}, {state}",
                    index = id.index,
                    time = time(id.at),
                    what = &entry.text.long,
                    state = if state.is_empty() { t!("committed") } else { state }
                ))
                .on_click(onclick)
                .child(span("what").child(&entry.text.short))
                .child(span("when").child(time_signs(id.at))),
        )
        .into()
}
