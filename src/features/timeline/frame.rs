//! The frame of the open timeline: its height, its levels, and the button that folds it.

use recraft_i18n::t;
use recraft_scene::lanes::Detail;
use yew::prelude::*;

use crate::browser::{self, capture};
use crate::msg::{LanesMsg, Level, Msg, Tab};
use crate::page::Page;
use crate::page::places::TIMELINE_PX;
use crate::ui::element::{Element, button, div, el};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press, send};

/// The id of the button that opens or folds the timeline.
pub const TOGGLE: &str = "lanes-toggle";

/// Which share of the window's height the content gets. Charts and two unfolded runs get more.
const USUAL_SHARE: f32 = 0.26;
const LARGE_SHARE: f32 = 0.365;
/// What the rest of the page needs at least, and what the user must leave it.
const OTHERS_PX: f32 = 420.0;
const OTHERS_PX_MIN: f32 = 300.0;
const HEIGHT_PX_MIN: f32 = 156.0;
/// The plots need this much to keep their time axis in view.
const CHARTS_PX_MIN: f32 = 184.0;
const HEIGHT_PX_MAX: f32 = 420.0;
/// How far a key moves the grip.
const KEY_PX: f32 = 32.0;

/// The height of the content. It does not depend on the run, so that a new lane does not move the stage.
pub fn height_px(page: &Page) -> f32 {
    // The height of a figure follows from its content.
    let window_px = if page.embedded.is_some() { 0.0 } else { browser::height_below(0.0) as f32 };
    if let Some(chosen) = page.places.timeline_px
        && !page.device.is_narrow()
    {
        return chosen.min(window_px - OTHERS_PX_MIN).max(*TIMELINE_PX.start()).round();
    }
    let is_large = match page.level() {
        Some(level) => level == Level::Charts,
        None => page.session.lanes().compared_branch().is_some(),
    };
    let share = if is_large { LARGE_SHARE } else { USUAL_SHARE };
    let least = if page.level() == Some(Level::Charts) { CHARTS_PX_MIN } else { HEIGHT_PX_MIN };
    (share * window_px).min(window_px - OTHERS_PX).clamp(least, HEIGHT_PX_MAX).round()
}

/// The button of the closed timeline. A run without pins has no lanes to offer.
pub fn open_button(page: &Page) -> Element {
    let opens = if page.session.has_pins() {
        Msg::Lanes(LanesMsg::Show(Detail::Nodes))
    } else {
        Msg::Show(Tab::SpaceTime)
    };
    button("button quiet")
        .id(TOGGLE)
        .title(t!("Show the nodes, the messages or the charts over time"))
        .truth("aria-expanded", false)
        .on_click(press(&page.on, opens))
        .child(Icon::ChevronUp.draw())
        .child(t!("Timeline"))
}

pub fn fold_button(on: &Callback<Msg>) -> Element {
    icon_button(Icon::ChevronDown, t!("Timeline"), t!("Fold the timeline"))
        .id(TOGGLE)
        .truth("aria-expanded", true)
        .on_click(press(on, Msg::Lanes(LanesMsg::Show(Detail::Steps))))
}

fn name(level: Option<Level>) -> &'static str {
    match level {
        None => t!("Nodes"),
        Some(Level::Messages) => t!(in "level": "Messages"),
        Some(Level::Charts) => t!("Charts"),
    }
}

/// The buttons that change the level.
pub fn levels(page: &Page) -> Element {
    let open = page.level();
    let one = |id: &'static str, level: Option<Level>, msg| {
        button("")
            .id(id)
            .truth("aria-pressed", level == open)
            .on_click(press(&page.on, msg))
            .child(name(level))
    };
    let has_nodes = page.session.has_pins() || open.is_none();
    let detail = if page.session.has_pins() { Detail::Nodes } else { Detail::Clusters };
    div("levels")
        .role("group")
        .label(t!("What the timeline shows"))
        .child(has_nodes.then(|| one("level-nodes", None, Msg::Lanes(LanesMsg::Show(detail)))))
        .child(one("level-messages", Some(Level::Messages), Msg::Show(Tab::SpaceTime)))
        .child(one("level-charts", Some(Level::Charts), Msg::Show(Tab::Charts)))
}

/// What takes the place of the levels while a caption shows one view.
pub fn title(page: &Page) -> Element {
    el("h2").child(if page.level().is_some() { name(page.level()) } else { Tab::Lineage.name() })
}

/// The upper edge, which the user drags to change the height.
pub fn grip(page: &Page) -> Element {
    let height_px = height_px(page);
    let drag = send(&page.on, move |event: PointerEvent| {
        let is_dragging = event.buttons() & 1 == 1;
        // The edge is in the middle of the grip, which is ten pixels high.
        is_dragging.then(|| Msg::ResizeTimeline(height_px + 5.0 - event.offset_y() as f32))
    });
    let keys = send(&page.on, move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowUp" => KEY_PX,
            "ArrowDown" => -KEY_PX,
            _ => return None,
        };
        event.prevent_default();
        Some(Msg::ResizeTimeline(height_px + by))
    });
    div("grip")
        .id("timeline-grip")
        .role("separator")
        .attr("tabindex", "0")
        .attr("aria-orientation", "horizontal")
        .label(t!("Height of the timeline"))
        .attr("aria-valuenow", height_px.to_string())
        .attr("aria-valuemin", TIMELINE_PX.start().to_string())
        .attr("aria-valuemax", TIMELINE_PX.end().to_string())
        .on_pointer_down(|event: PointerEvent| capture(&event))
        .on_pointer_move(drag)
        .on_key_down(keys)
}
