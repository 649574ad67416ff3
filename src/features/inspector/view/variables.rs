//! The state of a node as in Figure 2 of the Raft paper: on disk, in memory, and what belongs to its role.

use std::ops::RangeInclusive;

use recraft_explain::words::lists::time;
use recraft_explain::words::papers::Variable;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::{Index, NodeId};
use recraft_scene::palette::{Theme, Tone};
use recraft_session::{Follower, Variables};
use yew::prelude::*;

use super::parts::titled;
use crate::features::inspector::cards::{LogCell, NodeCard, Vote};
use crate::msg::Msg;
use crate::ui::colour::css;
use crate::ui::element::{Element, Piece, div, el, fragment, p, span};
use crate::ui::fact::fact;
use crate::ui::gloss::variable;
use crate::ui::press::node_link;

/// The part of the role is as high in every role, so that the buttons below it stay in place. It has room for this many peers.
const PEER_ROWS: RangeInclusive<usize> = 3..=6;

pub fn variables(card: &NodeCard, theme: Theme, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let of_role = if !card.variables.followers.is_empty() {
        titled(t!("What it knows about its followers")).child(followers(card, on, names))
    } else if !card.votes.is_empty() {
        titled(t!("Votes and refusals")).child(votes(card, on, names))
    } else {
        other_role(card, on, names)
    };
    let rows = card.peer_count.clamp(*PEER_ROWS.start(), *PEER_ROWS.end());
    div("variables")
        .id("variables")
        .child(on_disk(card, theme, names))
        .child(in_memory(card))
        .child(of_role.class("of-role").style(format!("--peers:{rows}")))
}

fn on_disk(card: &NodeCard, theme: Theme, names: &NodeNames) -> Element {
    let vote = |state: &Variables| state.voted_for.map_or_else(|| t!("none").into(), |node| names.of(node));
    let title = if card.has_empty_disk { t!("On disk: nothing, the disk is empty") } else { t!("On disk") };
    titled(title).child(table(
        fragment()
            .child(card.has_epochs.then(|| row(Variable::Epoch, card, &|state| state.at.epoch.to_string())))
            .child(row(Variable::CurrentTerm, card, &|state| state.at.term.to_string()))
            .child(row(Variable::VotedFor, card, &vote))
            .child(named(Variable::Log).child(log(card, theme))),
    ))
}

fn in_memory(card: &NodeCard) -> Element {
    let index = |name, read: fn(&Variables) -> Option<Index>| {
        let Some(now) = read(&card.variables) else {
            return named(name).child(el("td").class("dim").child(t!("lost in the crash")));
        };
        let before = card.before.as_ref().and_then(read);
        named(name).child(value(now.to_string(), before.map(|index| index.to_string())))
    };
    titled(t!("In memory")).child(table(
        fragment()
            .child(index(Variable::CommitIndex, |state| state.commit))
            .child(index(Variable::LastApplied, |state| state.applied)),
    ))
}

fn table(rows: Element) -> Element {
    el("table").class("values").child(el("tbody").child(rows))
}

fn row_of(name: impl Piece) -> Element {
    el("tr").child(el("th").attr("scope", "row").child(name))
}

fn named(name: Variable) -> Element {
    row_of(variable(name)).id(format!("variable-{}", name.name()))
}

fn row(name: Variable, card: &NodeCard, read: &dyn Fn(&Variables) -> String) -> Element {
    named(name).child(value(read(&card.variables), card.before.as_ref().map(read)))
}

/// A value, with its previous one if that was different.
fn value(now: String, before: Option<String>) -> Element {
    let before = before.filter(|before| *before != now);
    el("td")
        .class_if("changed", before.is_some())
        .child(el("b").child(now))
        .child(before.map(|before| span("before").child(t!(" was {before}", before))))
}

fn log(card: &NodeCard, theme: Theme) -> Element {
    let last = card.variables.last;
    let before = card.before.as_ref().map(|before| before.last).filter(|before| *before != last);
    let extent = match card.cells.first().map(|cell| cell.id.index) {
        _ if before.is_some() => t!("last entry {last}", last),
        None if last == 0 => t!("no entries").into(),
        None => t!("a snapshot up to entry {last}", last),
        Some(first) if first == last => t!("term of entry {last}", last),
        Some(first) => t!("terms of entries {first} to {last}", first, last),
    };
    let cell = |(place, cell): (usize, &LogCell)| {
        let previous = place.checked_sub(1).and_then(|place| card.cells.get(place));
        let begins_epoch = previous.is_some_and(|previous| previous.id.at.epoch != cell.id.at.epoch);
        log_cell(cell, theme).class_if("begins-epoch", begins_epoch)
    };
    el("td")
        .class("log")
        .class_if("changed", before.is_some())
        .child(span("log-cells").children(card.cells.iter().enumerate().map(cell)))
        .child(span("dim small").child(extent))
        .child(before.map(|before| span("before").child(t!(" was {before}", before))))
}

fn log_cell(cell: &LogCell, theme: Theme) -> Element {
    let (index, at) = (cell.id.index, time(cell.id.at));
    let name = if cell.is_committed {
        t!("Entry {index} from {at}, committed", index, at)
    } else {
        t!("Entry {index} from {at}", index, at)
    };
    span("log-cell")
        .class_if("committed", cell.is_committed)
        .role("img")
        .label(name.clone())
        .title(name)
        .style(format!("--hue:{}", css(cell.hue, 2, Tone::Word, theme)))
        .child(cell.id.at.term.to_string())
}

fn followers(card: &NodeCard, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let column = |name| el("th").attr("scope", "col").child(variable(name));
    let row = |now: &Follower| {
        let before = card.before.iter().flat_map(|before| &before.followers).find(|old| old.node == now.node);
        peer(now.node, card, on, names)
            .child(value(now.next.to_string(), before.map(|before| before.next.to_string())))
            .child(value(now.matched.to_string(), before.map(|before| before.matched.to_string())))
    };
    let head =
        el("tr").child(el("td")).child(column(Variable::NextIndex)).child(column(Variable::MatchIndex));
    el("table")
        .class("values followers")
        .child(el("thead").child(head))
        .child(el("tbody").children(card.variables.followers.iter().map(row)))
}

fn votes(card: &NodeCard, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let row = |&(voter, vote): &(NodeId, Vote)| {
        let answer = match vote {
            Vote::Granted => el("b").child(t!("vote granted")),
            Vote::Promised => el("b").child(t!("would grant its vote")),
            Vote::Refused => el("span").child(t!("vote refused")),
            Vote::Missing => span("dim").child(t!("no vote so far")),
        };
        peer(voter, card, on, names).child(el("td").child(answer))
    };
    table(fragment().children(card.votes.iter().map(row)))
}

/// The beginning of the row of another node.
fn peer(node: NodeId, card: &NodeCard, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let down = card.down.contains(node).then(|| span("dim small").child(" ").child(t!("down")));
    row_of(fragment().child(node_link(on, node, names)).child(down)).key(node.0).id(format!("peer-{node}"))
}

/// A role without variables of its own.
fn other_role(card: &NodeCard, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let leader = match card.leader {
        Some(leader) => node_link(on, leader, names),
        None => span("dim").child(t!("unknown")).into(),
    };
    let follows = card.up && card.cluster.is_some() && !card.is_leader;
    titled(t!("Role"))
        .child(follows.then(|| el("dl").class("facts").child(fact(t!("Leader"), leader))))
        .child(p("dim").child(card.meaning))
}
