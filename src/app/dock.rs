//! The panel below the row of steps, with the diagram and the charts.

use recraft_words::t;
use yew::prelude::*;

use crate::browser::{capture, height_below};
use crate::msg::{Level, Msg, Tab};
use crate::page::Page;
use crate::page::places::DOCK_PX;
use crate::ui::element::{Element, button, div, section};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press, send};

pub fn dock(level: Level, content: Html, page: &Page) -> Element {
    let on = &page.on;
    let tab = |tab: Tab, is_open: bool| {
        button("tab")
            .id(format!("tab-{}", tab.keyword()))
            .truth("aria-pressed", is_open)
            .on_click(press(on, Msg::Show(tab)))
            .child(tab.name())
    };
    let tabs = div("strip")
        .child(tab(Tab::SpaceTime, level == Level::Messages))
        .child(tab(Tab::Charts, level == Level::Charts));
    let close =
        icon_button(Icon::ChevronDown, t!("Hide the views"), t!("Hide the views: more room for the stage"));
    let height_px = page.places.dock_px.unwrap_or(DOCK_PX);
    section("dock")
        .style(format!("height:min({height_px:.0}px,40dvh)"))
        .label(t!("Views of the run"))
        .child(grip(on, height_px))
        .child(div("tabs").child(tabs).child(close.id("collapse").on_click(press(on, Msg::Collapse))))
        .child(div("pane").id("level").attr("tabindex", "0").child(content))
}

/// The upper edge, which the user drags to change the height.
fn grip(on: &Callback<Msg>, height_px: f64) -> Html {
    let drag = send(on, |event: PointerEvent| {
        let drags = event.buttons() & 1 == 1;
        drags.then(|| Msg::ResizeDock(height_below(f64::from(event.client_y())) - 56.0))
    });
    let keys = send(on, move |event: KeyboardEvent| match event.key().as_str() {
        "ArrowUp" => Some(Msg::ResizeDock(height_px + 32.0)),
        "ArrowDown" => Some(Msg::ResizeDock(height_px - 32.0)),
        _ => None,
    });
    div("grip")
        .role("separator")
        .attr("tabindex", "0")
        .attr("aria-orientation", "horizontal")
        .label(t!("Height of the views"))
        .attr("aria-valuenow", format!("{height_px:.0}"))
        .attr("aria-valuemin", "120")
        .attr("aria-valuemax", "640")
        .on_pointer_down(|event: PointerEvent| capture(&event))
        .on_pointer_move(drag)
        .on_key_down(keys)
        .into()
}
