//! The frame of the side column: its tabs or its title, its sections, and the button that keeps it open.

use recraft_i18n::t;
use yew::prelude::*;

use crate::browser::focus;
use crate::features::inspector::view::parts::folded_by;
use crate::msg::{Column, ColumnTab, Msg, Section};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press, send, word_button};

/// The id of the part that scrolls.
pub const PANEL: &str = "panel";
pub const CLOSE: &str = "column-close";

/// The button that keeps the column open, or closes it.
pub fn details_button(is_kept_open: bool, on: &Callback<Msg>) -> Element {
    let title = t!("The state of the run, its events, the rules and the settings (V)");
    word_button("button quiet details-button", Icon::Column, t!("Details"), title)
        .id("details")
        .truth("aria-pressed", is_kept_open)
        .on_click(press(on, Msg::Details(!is_kept_open)))
}

/// The column around its content. Without tabs, it has a title, unless it shows a card, which has its own.
pub fn column(content: Html, has_card: bool, page: &Page) -> Element {
    let tab = page.places.column_tab();
    let mut panel = div("pane").key(tab.id()).id(PANEL).attr("tabindex", "0").child(content);
    let mut side = el("section").class("side").id("side").label(t!("Details"));
    if page.column_has_tabs() {
        side = side.class("tabbed").child(head(tabs(tab, &page.on), &page.on));
        panel = panel.role("tabpanel").attr("aria-labelledby", tab.id());
    } else {
        let title = page.places.column.map_or_else(|| tab.title(), Column::title);
        side = side.child((!has_card).then(|| head(el("h2").child(title), &page.on)));
        panel = panel.role("group").label(title);
    }
    side.class_if("passing", !page.places.is_kept_open).class_if("wide", page.shows_editor()).child(panel)
}

fn head(title: Element, on: &Callback<Msg>) -> Element {
    let close = icon_button(Icon::Close, t!("Close the details"), t!("Close the details"));
    div("tabs").key("head").child(title).child(close.id(CLOSE).on_click(press(on, Msg::CloseColumn)))
}

fn tabs(open: ColumnTab, on: &Callback<Msg>) -> Element {
    let all = ColumnTab::ALL;
    let index = all.iter().position(|&tab| tab == open).unwrap_or(0);
    let keys = send(on, move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => (index + 1) % all.len(),
            "ArrowLeft" => (index + all.len() - 1) % all.len(),
            "Home" => 0,
            "End" => all.len() - 1,
            _ => return None,
        };
        event.prevent_default();
        focus(all[next].id());
        Some(Msg::ShowColumn(Column::Tab(all[next])))
    });
    let one = |tab: ColumnTab| {
        button("tab")
            .role("tab")
            .id(tab.id())
            .truth("aria-selected", tab == open)
            .attr("aria-controls", PANEL)
            .attr("tabindex", if tab == open { "0" } else { "-1" })
            .on_click(press(on, Msg::ShowColumn(Column::Tab(tab))))
            .child(tab.title())
    };
    div("strip").role("tablist").label(t!("Details")).on_key_down(keys).children(all.map(one))
}

/// A section, which is open while it has content. The hint stands at the end of its title.
pub fn section(
    section: Section,
    hint: Option<Element>,
    content: Option<Html>,
    on: &Callback<Msg>,
) -> Element {
    folded_by(section.id(), section.title(), hint, content, Msg::ToggleSection(section), on)
}
