//! The rulebook in the side column. A switch changes the run from this moment on, and one Undo takes it back.

use recraft_explain::words::rulebook::source_file;
use recraft_i18n::t;
use recraft_rules::book::{Line, LineSet};
use recraft_session::{Beside, RulebookPage};
use yew::prelude::*;

use super::list::{List, parts};
use super::page::opening;
use super::{LineList, LiveLines};
use crate::features::help::source_url;
use crate::features::rules::view::decision;
use crate::msg::{ExplorerMsg, Msg, RulebookMsg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment};
use crate::ui::press::press;

pub fn lines(state: &LineList, live: &LiveLines, page: &Page) -> Element {
    let Page { session, on, .. } = page;
    let list = List {
        live,
        unfolded: state.unfolded,
        current: state.seen(),
        text_unfolds: true,
        on_switch: &|line, is_on| press(on, Msg::Rulebook(RulebookMsg::Switch(line, is_on))),
        more: &|line| more(line, state, on).into(),
        names: session.names(),
        on,
    };
    let full_page = button("link small")
        .id("rules-page")
        .on_click(press(
            on,
            opening(RulebookPage { off: LineSet::EMPTY, beside: Beside::of_part(state.part) }),
        ))
        .child(t!("Full page"));
    let has_changes = !live.book.off.is_empty() || session.world().changed_rules().is_some();
    div("live-lines")
        .id("live-lines")
        .attr("data-part", (state.part as usize + 1).to_string())
        .child(div("live-head").child(parts(state.part, live.book, on)).child(full_page))
        .children(state.part.groups().map(|group| list.group(group)))
        .child(has_changes.then(|| foot(on)))
}

/// It stays in view at the bottom. Above the list, it would move the switches under the pointer.
fn foot(on: &Callback<Msg>) -> Element {
    let find = button("button primary")
        .id("find-broken")
        .on_click(press(on, Msg::Explorer(ExplorerMsg::Wrong)))
        .child(t!("Find a failure"));
    let all_on = button("button")
        .id("all-on")
        .on_click(press(on, Msg::Rulebook(RulebookMsg::AllOn)))
        .child(t!("Switch all on"));
    div("row live-foot").child(find).child(all_on)
}

fn more(line: Line, state: &LineList, on: &Callback<Msg>) -> Element {
    let values = match &state.seen {
        Some((seen, Some(decided))) if *seen == line => Some(decision(decided)),
        _ => None,
    };
    let why = button("button")
        .id(format!("needed-{}", line.name()))
        .on_click(press(on, opening(RulebookPage::without(line))))
        .child(t!("Why is it needed?"));
    fragment().child(values).child(
        div("row")
            .child(if line.has_switch() { Some(why) } else { None })
            .child(code_button(line, on).map(|code| code.id(format!("code-{}", line.name())))),
    )
}

/// Opens the editor. A line without a function leads to its Rust code instead, if that is published.
pub(super) fn code_button(line: Line, on: &Callback<Msg>) -> Option<Element> {
    if line.function().is_some() {
        let edit = press(on, Msg::Rulebook(RulebookMsg::Edit(line)));
        return Some(button("button").on_click(edit).child(t!("Edit the code")));
    }
    let link = el("a").class("button").attr("href", source_url(source_file(line))?);
    Some(link.attr("target", "_blank").attr("rel", "noopener noreferrer").child(t!("Read the source")))
}
