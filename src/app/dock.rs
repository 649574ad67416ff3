//! The panel below the stage, with the views of the run in tabs. On wide pages, the events are beside the
//! other views. On narrow pages, the panel is a sheet that also contains the inspector.

use recraft_words::t;
use yew::prelude::*;

use crate::app::Width;
use crate::browser::{capture, focus, height_below};
use crate::msg::{Msg, Tab};
use crate::page::places::DOCK_PX;
use crate::ui::element::{button, div, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press, send};

fn tabs_of(width: Width) -> &'static [Tab] {
    match width {
        Width::Narrow => Tab::IN_DOCK,
        // The inspector is beside the stage.
        Width::Medium => &Tab::IN_DOCK[1..],
        // The events are beside the other tabs.
        Width::Wide => &Tab::IN_DOCK[2..],
    }
}

/// This tab, or the first one if a page of this width does not have it.
pub fn tab_on(tab: Tab, width: Width) -> Tab {
    let all = tabs_of(width);
    if all.contains(&tab) { tab } else { all[0] }
}

#[derive(PartialEq)]
pub struct Props {
    pub width: Width,
    pub tab: Tab,
    pub collapsed: bool,
    /// Whether the other panels are hidden. Then it also has a button for closing on narrow pages.
    pub calm: bool,
    /// The height that the user has chosen, in CSS pixels.
    pub height_px: Option<f64>,
    pub violations: usize,
    pub panel: Html,
    /// The events beside it, on wide pages.
    pub beside: Option<Html>,
    pub on: Callback<Msg>,
}

pub fn dock(props: &Props) -> Html {
    let height = match (props.width, props.collapsed, props.height_px) {
        (Width::Narrow, ..) | (_, true, _) => String::new(),
        (_, false, Some(px)) => format!("height:{px:.0}px"),
        (_, false, None) => "height:clamp(180px, 29vh, 340px)".into(),
    };
    let collapsed = props.collapsed && props.width != Width::Narrow;
    section("dock")
        .class_if("collapsed", collapsed)
        .class_if("inspecting", props.tab == Tab::Inspector)
        .style(height)
        .label(t!("Views of the run"))
        .child((props.width != Width::Narrow).then(|| grip(&props.on, props.height_px.unwrap_or(DOCK_PX))))
        .child(tabs(props, collapsed))
        .child((!collapsed).then(|| {
            div("panes")
                .class_if("two", props.beside.is_some())
                .child(
                    div("pane")
                        .key(props.tab.id())
                        .role("tabpanel")
                        .id("panel")
                        .attr("tabindex", "0")
                        .attr("aria-labelledby", props.tab.id())
                        .child(props.panel.clone()),
                )
                .child(
                    props.beside.clone().map(|beside| {
                        div("pane").key("beside").role("region").label(t!("Events")).child(beside)
                    }),
                )
        }))
        .into()
}

fn tabs(props: &Props, collapsed: bool) -> Html {
    let all = tabs_of(props.width);
    let on = &props.on;
    let two = props.beside.is_some() && !collapsed;
    let place = all.iter().position(|&tab| tab == props.tab).unwrap_or(0);
    let onkeydown = send(on, move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => (place + 1) % all.len(),
            "ArrowLeft" => (place + all.len() - 1) % all.len(),
            "Home" => 0,
            "End" => all.len() - 1,
            _ => return None,
        };
        event.prevent_default();
        focus(all[next].id());
        Some(Msg::Show(all[next]))
    });
    div("tabs")
        .class_if("two", two)
        .child(
            div("strip")
                .role("tablist")
                .label(t!("Views of the run"))
                .on_key_down(onkeydown)
                .children(all.iter().map(|&tab| one_tab(tab, props, collapsed))),
        )
        .child(if two { span("beside-title").child(t!("Events")) } else { span("gap") })
        .child((props.calm || props.width != Width::Narrow).then(|| {
            let collapse = if collapsed {
                icon_button(Icon::ChevronUp, t!("Show the views"), t!("Show the views"))
            } else {
                let title = t!("Hide the views: more room for the stage");
                icon_button(Icon::ChevronDown, t!("Hide the views"), title)
            };
            collapse
                .id("collapse")
                .truth("aria-expanded", !collapsed)
                .on_click(press(on, Msg::Collapse(!collapsed)))
        }))
        .into()
}

fn one_tab(tab: Tab, props: &Props, collapsed: bool) -> Html {
    let selected = tab == props.tab && !collapsed;
    button("tab")
        .role("tab")
        .id(tab.id())
        .truth("aria-selected", selected)
        .attr("aria-controls", "panel")
        .attr("tabindex", if tab == props.tab { "0" } else { "-1" })
        .on_click(press(&props.on, Msg::Show(tab)))
        .child(tab.name())
        .child(
            (tab == Tab::Checks && props.violations > 0).then(|| span("count bad").child(props.violations)),
        )
        .into()
}

/// The upper edge, which the user drags to change the height.
fn grip(on: &Callback<Msg>, height_px: f64) -> Html {
    let drag = send(on, |event: PointerEvent| {
        let drags = event.buttons() & 1 == 1;
        drags.then(|| Msg::ResizeDock(height_below(f64::from(event.client_y()))))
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
