//! The canvas of the lanes. Invisible buttons lie on its pins and names, for the keyboard and screen readers.

use std::rc::Rc;

use recraft_explain::words::lists::duration;
use recraft_history::Stop;
use recraft_history::edit::{Edit, Pin};
use recraft_i18n::punctuation::with_colon;
use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::hand::Phase;
use recraft_scene::lanes::{Lane, Picture, PinKey};
use recraft_session::{Action, PinAction, Travel};
use recraft_sim::order::Order;
use yew::prelude::*;

use super::bar::bar;
use super::letters::{self, letters};
use super::overview::overview;
use super::pointer::toggle_before;
use super::words::pin_words;
use super::{Lanes, is_editable, model, notes};
use crate::browser::{capture, pressed};
use crate::features::timeline::branches::branches_menu;
use crate::features::timeline::frame::{fold_button, open_button};
use crate::features::timeline::model::Timeline;
use crate::log_session::EVENT_US;
use crate::msg::{LaneItem, LanesMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, icon_button, press, send};
use crate::ui::words::milliseconds;

pub(super) const WINDOW: &str = "lanes-window";
pub const SLIDER: &str = "lanes";
/// With Shift, an arrow key moves a pin this far.
const FINE_US: u64 = 1_000;

pub fn lanes(lanes: &Lanes, timeline: &Rc<Timeline>, page: &Page) -> Html {
    let picture = &lanes.picture;
    let height = model::space(page, picture.width).height;
    let is_above_diagram = page.level().is_some();
    let scrolls = picture.height > height;
    let has_letters = page.has_run()
        && !is_above_diagram
        && picture.is_slim
        && page.session.lanes().now().tracks.lineage().iter().nth(1).is_some();
    let sheet = div("lanes-sheet")
        .style(format!("height:{:.0}px", picture.height))
        .child(slider(lanes, timeline, page))
        .child(is_above_diagram.then(|| overview(picture, page)))
        .child(before_button(picture, page))
        .child(is_editable(page).then(|| lane_buttons(picture, page)))
        .child(has_letters.then(|| letters::buttons(&letters(&page.session), picture, &page.on)));
    div("run-lanes")
        .class_if("open", !picture.is_slim)
        .class_if("past", timeline.past || picture.drag.is_some())
        .child(if page.is_whole_page() { None } else { bar(lanes, timeline, page) })
        .child(
            div("lanes-body")
                .child(
                    div("lanes-window")
                        .id(WINDOW)
                        .class_if("scrolls", scrolls)
                        .style(format!("--window:{height:.0}px"))
                        .child(sheet.child(scrolls.then(|| times(picture)))),
                )
                .child(side_buttons(lanes, timeline, page))
                .child(lanes.hover.and_then(|at| tip(lanes, at, page))),
        )
        .into()
}

fn slider(lanes: &Lanes, timeline: &Rc<Timeline>, page: &Page) -> Element {
    let on = &page.on;
    let picture = &lanes.picture;
    let point =
        |phase| on.reform(move |event: PointerEvent| Msg::Lanes(LanesMsg::Point(phase, pressed(&event))));
    let down = send(on, |event: PointerEvent| {
        capture(&event);
        if event.button() != 0 {
            return None;
        }
        Some(Msg::Lanes(LanesMsg::Point(Phase::Down, pressed(&event))))
    });
    let wheel = send(on, |event: WheelEvent| {
        let by = if event.shift_key() { event.delta_x() + event.delta_y() } else { event.delta_x() };
        if by == 0.0 { None } else { Some(Msg::Lanes(LanesMsg::Scroll(by as f32))) }
    });
    let now_us = timeline.now_us;
    let steps = picture.steps().filter(|step| (step.from_us..=step.until_us).contains(&now_us));
    let step = if is_editable(page) { steps.max_by_key(|step| step.from_us).cloned() } else { None };
    let line = timeline.clone();
    let keys = send(on, move |event: KeyboardEvent| {
        let msg = match event.key().as_str() {
            "Enter" => Msg::Lanes(LanesMsg::Open(LaneItem::Step(step.clone()?))),
            key => Msg::Act(Action::Travel(by_key(key, &line)?)),
        };
        event.prevent_default();
        Some(msg)
    });
    let view = picture.time_in_view();
    let bottom = picture.rows.last().map_or(0.0, |(_, frame)| frame.bottom());
    let cursor = span("thumb")
        .attr("hidden", !(view.start..=view.end + 1).contains(&now_us))
        .style(format!("height:{bottom:.0}px;transform:translateX({:.1}px)", picture.axis.x(now_us)));
    let unit_us = if timeline.log.is_some() { EVENT_US } else { 1000 };
    div("time-line")
        .class_if("over-pin", lanes.hover.is_some_and(|at| picture.pin_at(at, 0.0).is_some()))
        .class_if("holding", picture.drag.is_some())
        .id(SLIDER)
        .role("slider")
        .attr("tabindex", "0")
        .label(if timeline.log.is_some() { t!("Event") } else { t!("Simulated time") })
        .attr("aria-orientation", "horizontal")
        .attr("aria-valuemin", "0")
        .attr("aria-valuemax", (timeline.head_us / unit_us).to_string())
        .attr("aria-valuenow", (now_us / unit_us).to_string())
        .attr("aria-valuetext", value_text(timeline))
        .on_pointer_down(down)
        .on_pointer_move(point(Phase::Move))
        .on_pointer_up(point(Phase::Up))
        .on_pointer_cancel(point(Phase::Gone))
        .on_pointer_leave(point(Phase::Gone))
        .on_wheel(wheel)
        .on_key_down(keys)
        .child(el("canvas").node_ref(lanes.canvas.clone()).attr("aria-hidden", "true"))
        .child(cursor)
}

/// What the keys do while the timeline has the focus.
fn by_key(key: &str, line: &Timeline) -> Option<Travel> {
    let page = line.head_us / 10;
    Some(match key {
        "ArrowLeft" => Travel::Back(Stop::Anything),
        "ArrowRight" => Travel::On(Stop::Anything),
        "ArrowDown" => Travel::To(line.now_us.saturating_sub(page / 10)),
        "ArrowUp" => Travel::To(line.now_us + page / 10),
        "PageDown" => Travel::To(line.now_us.saturating_sub(page)),
        "PageUp" => Travel::To(line.now_us + page),
        "Home" => Travel::Start,
        "End" => Travel::Head,
        _ => return None,
    })
}

fn value_text(line: &Timeline) -> String {
    if let Some(log) = &line.log {
        return log.said((line.now_us / EVENT_US) as usize);
    }
    let now = milliseconds(line.now_us);
    let head = milliseconds(line.head_us);
    if line.past {
        t!("{now} of {head} ms, in the past", now, head)
    } else {
        t!("{now} ms, the latest moment", now)
    }
}

/// The id of the control that opens the card of an item.
pub(super) fn id_of(item: &LaneItem) -> String {
    match item {
        LaneItem::Pin(id) => format!("pin-{}", id.0),
        LaneItem::Lane(Lane::Node(node)) => format!("lane-{node}"),
        LaneItem::Lane(Lane::Cluster(cluster)) => format!("lane-{cluster}"),
        LaneItem::Lane(Lane::Client(client)) => format!("lane-{client}"),
        LaneItem::Lane(Lane::Network) => "lane-network".into(),
        LaneItem::Lane(Lane::Settings) => "lane-settings".into(),
        LaneItem::Lane(Lane::Downtime) | LaneItem::Downtime(_) => "lane-downtime".into(),
        LaneItem::Note(id) => format!("note-{id}"),
        LaneItem::Lane(Lane::Steps | Lane::Notes) | LaneItem::Step(_) => SLIDER.into(),
    }
}

fn overlay(frame: Rect) -> Element {
    button("overlay").style(format!(
        "left:{:.0}px;top:{:.0}px;width:{:.0}px;height:{:.0}px",
        frame.x, frame.y, frame.w, frame.h
    ))
}

/// The frame of the name to the left of a row.
fn name_frame(row: Rect) -> Rect {
    Rect { x: 0.0, w: row.x - 2.0, ..row }
}

fn before_button(picture: &Picture, page: &Page) -> Option<Element> {
    let (_, frame) = picture.rows.iter().find(|(row, _)| row.is_before)?;
    Some(
        overlay(name_frame(*frame))
            .id("lanes-before")
            .label(t!("Show the lanes of both runs"))
            .truth("aria-expanded", page.session.lanes().compared_branch().is_some())
            .on_click(act(&page.on, toggle_before(page))),
    )
}

fn lane_buttons(picture: &Picture, page: &Page) -> Element {
    let opening = |item: LaneItem, frame| {
        overlay(frame)
            .key(id_of(&item))
            .id(id_of(&item))
            .on_click(press(&page.on, Msg::Lanes(LanesMsg::Open(item))))
    };
    // The order of the buttons must not change while a key moves a pin, or the pin would lose the focus.
    let mut pins: Vec<(PinKey, Rect)> =
        picture.present_pins().map(|(mark, frame)| (mark.id, frame)).collect();
    pins.order_by_key(|(key, _)| *key);
    let pins = pins.into_iter().filter_map(|(key, frame)| {
        let made = opening(key.into(), frame).attr("data-roving", "true");
        Some(match key {
            PinKey::Command(id) => {
                let named = page.session.lanes().pin(id)?;
                made.label(pin_words(named, page.session.names()))
                    .attr("aria-describedby", "pin-keys")
                    .on_key_down(pin_keys(&named.pin, page))
            }
            PinKey::Note(id) => {
                let note = page.session.note(id)?;
                made.label(notes::note_words(note)).on_key_down(notes::keys(note, picture, page))
            }
        })
    });
    let lanes = picture
        .rows
        .iter()
        .filter(|(row, _)| !row.is_before && !matches!(row.lane, Lane::Steps | Lane::Notes));
    let lanes = lanes.map(|(row, frame)| {
        let label = if row.lane == Lane::Downtime {
            t!("List the downtimes").into()
        } else {
            t!("Add a pin to the lane “{name}”", name = row.name)
        };
        opening(LaneItem::Lane(row.lane), name_frame(*frame)).label(label)
    });
    fragment().child(div("pins").children(pins)).child(div("lane-names").children(lanes)).child(
        span("")
            .id("pin-keys")
            .attr("hidden", true)
            .child(t!("The arrow keys move this pin. Delete switches it off or on.")),
    )
}

fn pin_keys(pin: &Pin, page: &Page) -> Callback<KeyboardEvent> {
    let Pin { id, at_us, is_on, .. } = *pin;
    let nodes = || page.session.lanes().now().tracks.nodes();
    let above: Option<NodeId> = pin.node().and_then(|own| nodes().take_while(|node| *node < own).last());
    let below = pin.node().and_then(|own| nodes().find(|node| *node > own));
    send(&page.on, move |event: KeyboardEvent| {
        let adjust = |at_us, node| PinAction::Adjust { pin: id, at_us, node };
        let action = match (event.key().as_str(), event.shift_key()) {
            ("ArrowLeft", false) => PinAction::Nudge { pin: id, later: false },
            ("ArrowRight", false) => PinAction::Nudge { pin: id, later: true },
            ("ArrowLeft", true) => adjust(at_us.saturating_sub(FINE_US), None),
            ("ArrowRight", true) => adjust(at_us + FINE_US, None),
            ("ArrowUp", _) => adjust(at_us, above),
            ("ArrowDown", _) => adjust(at_us, below),
            ("Delete" | "Backspace", _) => PinAction::Edit(Edit::Switch { pin: id, on: !is_on }),
            _ => return None,
        };
        event.prevent_default();
        Some(Msg::Act(Action::Pin(action)))
    })
}

/// The times of the canvas once more. They stay in view while the lanes scroll.
fn times(picture: &Picture) -> Element {
    let time = |(x, text)| span("").style(format!("left:{x:.0}px")).child(text);
    div("lanes-times")
        .id("lanes-times")
        .attr("aria-hidden", "true")
        .children(picture.times().into_iter().map(time))
        .child(span("end").child(duration(picture.time_in_view().end)))
}

/// The button that opens the timeline, or those that move through a long run.
fn side_buttons(lanes: &Lanes, timeline: &Rc<Timeline>, page: &Page) -> Option<Element> {
    let picture = &lanes.picture;
    let on = &page.on;
    let side = div("lanes-side");
    if picture.is_slim {
        if !page.has_run() || !page.is_whole_page() || page.level().is_some() {
            return None;
        }
        let branches = (!page.device.is_narrow()).then(|| branches_menu(timeline, None, on));
        return Some(side.child(branches).child(open_button(page)));
    }
    // The timeline of the whole page has this button in its own row.
    let side = side.child((!page.is_whole_page()).then(|| fold_button(on)));
    let [hides_earlier, hides_later] = picture.hides();
    if !hides_earlier && !hides_later && !lanes.fits_whole_run {
        return Some(side);
    }
    let tool = |id: &'static str, icon, name: &'static str, msg| {
        icon_button(icon, name, name).id(id).on_click(press(on, Msg::Lanes(msg)))
    };
    let fit = tool("lanes-fit", Icon::Whole, t!("Fit the whole run"), LanesMsg::Fit(!lanes.fits_whole_run));
    let earlier = tool(
        "lanes-earlier",
        Icon::Previous,
        t!("Show earlier steps"),
        LanesMsg::Scroll(-0.5 * picture.width),
    );
    let later =
        tool("lanes-later", Icon::Following, t!("Show later steps"), LanesMsg::Scroll(0.5 * picture.width));
    Some(
        side.child(page.is_whole_page().then(|| fit.truth("aria-pressed", lanes.fits_whole_run)))
            .child(earlier.truth("aria-disabled", !hides_earlier))
            .child(later.truth("aria-disabled", !hides_later)),
    )
}

/// Says what is under the pointer.
fn tip(lanes: &Lanes, at: Point, page: &Page) -> Option<Element> {
    let picture = &lanes.picture;
    let us = lanes.time_of_click(at);
    let text = if let Some(log) = page.log() {
        log.log.said((us / EVENT_US) as usize)
    } else if let Some((pin, _)) = picture.pin_at(at, 0.0) {
        match pin.id {
            PinKey::Command(id) => pin_words(page.session.lanes().pin(id)?, page.session.names()),
            PinKey::Note(id) => notes::note_words(page.session.note(id)?),
        }
    } else if picture.row_at(at.y)?.is_before && page.session.lanes().compared_branch().is_none() {
        t!("Show the lanes of both runs").into()
    } else if at.x < picture.plot().start || picture.lane_at(at.y) == Some(Lane::Settings) {
        return None;
    } else {
        let time = format!("{} ms", milliseconds(us));
        match picture.words_at(at) {
            Some(label) => with_colon(time, label),
            None => time,
        }
    };
    // Near an edge, the tip shifts to the other side of the pointer.
    let style = format!("left:{:.0}px;transform:translateX(-{:.0}%)", at.x, 100.0 * at.x / picture.width);
    Some(span("tip").style(style).child(text))
}
