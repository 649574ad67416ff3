//! The timeline, with which the user can go to any moment.
//!
//! Bands show the clusters, and their shades show the terms. Marks show events by shape and colour. This
//! component does not move the thumb: `crate::app` moves it with the pointer and the clock.

use std::rc::Rc;

use recraft_history::{MarkKind, Stop};
use recraft_scene::palette::{Theme, Tone};
use recraft_words::punctuation::{with_brackets, with_colon};
use recraft_words::{NodeNames, t, tn};
use yew::prelude::*;

use crate::browser::{capture, part_of_width};
use crate::msg::Msg;
use crate::session::log::EVENT_US;
use crate::session::{Action, Travel};
use crate::ui::colour::css;
use crate::ui::element::{div, el, fragment, span};
use crate::ui::memo::memo;
use crate::ui::press::send;
use crate::ui::words::milliseconds;

use super::model::{Band, Dot, Timeline};
use super::river::view::{RiverProps, river};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub timeline: Rc<Timeline>,
    pub theme: Theme,
    pub on: Callback<Msg>,
}

/// How near the pointer must be to a mark to select it, as a fraction of the timeline.
const REACH: f64 = 0.005;
/// More pale stretches would take too long to read out.
const PALE_MAX: usize = 8;

#[component]
pub fn Scrubber(props: &Props) -> Html {
    let line = &props.timeline;
    let hover = use_state_eq(|| None::<f64>);
    let pointed = line.clone();
    let down = props.on.reform(move |event: PointerEvent| {
        capture(&event);
        Msg::Scrub(time_or_dot(&pointed, part_of_width(&event)).0)
    });
    let dragged = line.clone();
    let moving = hover.clone();
    let moved = send(&props.on, move |event: PointerEvent| {
        let part = part_of_width(&event);
        moving.set(Some(part));
        (event.buttons() & 1 == 1).then(|| Msg::Scrub(dragged.time_at(part)))
    });
    let leaving = hover.clone();
    let left = move |_: PointerEvent| leaving.set(None);
    let focused = line.clone();
    let keys = send(&props.on, move |event: KeyboardEvent| {
        let travel = by_key(&event.key(), &focused)?;
        event.prevent_default();
        Some(Msg::Act(Action::Travel(travel)))
    });
    let unit_us = if line.log.is_some() { EVENT_US } else { 1000 };
    div("scrubber")
        .class_if("past", line.past)
        .class_if("has-river", line.river.is_some())
        .class_if("broad", line.river.iter().flat_map(|river| &river.lives).any(|life| life.place.of > 2))
        .child(
            div("line time-line")
                .id("scrubber")
                .role("slider")
                .attr("tabindex", "0")
                .label(if line.log.is_some() { t!("Event") } else { t!("Simulated time") })
                .attr("aria-orientation", "horizontal")
                .attr("aria-valuemin", "0")
                .attr("aria-valuemax", (line.head_us / unit_us).to_string())
                .attr("aria-valuenow", (line.now_us / unit_us).to_string())
                .attr("aria-valuetext", value_text(line))
                .on_pointer_down(down)
                .on_pointer_move(moved)
                .on_pointer_leave(left)
                .on_key_down(keys)
                .child(memo(track, TrackProps { timeline: line.clone(), theme: props.theme }))
                .child(span("thumb").id("thumb").child(el("i")))
                .child(hover.map(|part| tip(line, part))),
        )
        .child(pale_in_words(line))
        .child(memo(
            river,
            RiverProps {
                river: line.river.clone(),
                span_us: line.span_us,
                theme: props.theme,
                on: props.on.clone(),
            },
        ))
        .into()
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

/// The latest pale stretches, for screen readers.
fn pale_in_words(line: &Timeline) -> Option<Html> {
    let mut pale = line.pale_bands();
    pale.sort_by_key(|band| band.from_us);
    let latest = &pale[pale.len().saturating_sub(PALE_MAX)..];
    let said = |band: &Band| {
        let from = milliseconds(band.from_us);
        // The end of a stretch that lasts would change in each frame.
        let words = if band.until_us >= line.head_us {
            t!("{cluster}: since {from} ms", cluster = band.cluster?, from)
        } else {
            let until = milliseconds(band.until_us);
            t!("{cluster}: from {from} to {until} ms", cluster = band.cluster?, from, until)
        };
        Some(el("li").child(words))
    };
    if latest.is_empty() {
        return None;
    }
    let list =
        el("ul").class("hidden-visually").id("pale").label(t!("Times without a leader that has a majority"));
    Some(list.children(latest.iter().filter_map(said)).into())
}

/// The parts of the timeline that do not move with the pointer or the thumb.
#[derive(PartialEq)]
pub struct TrackProps {
    pub timeline: Rc<Timeline>,
    pub theme: Theme,
}

pub fn track(props: &TrackProps) -> Html {
    let line = &*props.timeline;
    fragment()
        .child(span("rail"))
        .child(span("bands").children(line.bands.iter().map(|band| draw_band(line, band, props.theme))))
        .child(span("marks").children(line.dots.iter().map(|dot| {
            el("i").class(class_of(dot.kind)).style(format!("left:{:.2}%", line.percent(dot.at_us)))
        })))
        .child(span("ahead").style(format!(
            "left:{:.2}%;right:{:.2}%",
            line.percent(line.now_us),
            100.0 - line.percent(line.head_us)
        )))
        .into()
}

fn draw_band(line: &Timeline, band: &Band, theme: Theme) -> Html {
    let colour = match band.step {
        Some(step) => css(band.hue, step, Tone::Solid, theme),
        None => css(band.hue, 2, Tone::Tint, theme),
    };
    let (left, width) = (line.percent(band.from_us), line.percent(band.until_us - band.from_us));
    let place = band.place.style();
    el("i").style(format!("left:{left:.2}%;width:{width:.2}%;{place};background:{colour}")).into()
}

/// The CSS class of a mark, which gives its shape.
pub const fn class_of(kind: MarkKind) -> &'static str {
    match kind {
        MarkKind::Candidacy | MarkKind::Election => "election",
        MarkKind::SplitVote => "split-vote",
        MarkKind::Commit => "commit",
        MarkKind::Members => "members",
        MarkKind::Split => "split",
        MarkKind::Merge => "merge",
        MarkKind::Epoch => "epoch",
        MarkKind::Fault => "fault",
        MarkKind::Mend => "mend",
        MarkKind::Command => "command",
        MarkKind::Violation => "violation",
    }
}

/// The mark under the pointer with its time, or else the time there.
fn time_or_dot(line: &Timeline, part: f64) -> (u64, Option<&Dot>) {
    let dot = line.dot_at(part, REACH);
    (dot.map_or_else(|| line.time_at(part), |dot| dot.at_us), dot)
}

/// The tooltip: the time under the pointer, and the mark there.
fn tip(line: &Timeline, part: f64) -> Html {
    let (us, dot) = time_or_dot(line, part);
    let side = if part > 0.7 { "tip end" } else { "tip" };
    let style = if part > 0.7 {
        format!("right:{:.2}%", 100.0 - part * 100.0)
    } else {
        format!("left:{:.2}%", part * 100.0)
    };
    el("span")
        .class(side)
        .style(style)
        .child(if let Some(log) = &line.log {
            span("said").child(log.said((us / EVENT_US) as usize))
        } else {
            fragment()
                .child(el("b").child(milliseconds(us)).child(" ms"))
                .child(dot.map(|dot| mark_words(dot, &line.names)))
        })
        .into()
}

fn mark_words(dot: &Dot, names: &NodeNames) -> String {
    if dot.count > 1 {
        return many_words(dot.kind, dot.count);
    }
    let one = match dot.kind {
        MarkKind::Candidacy => t!("starts an election"),
        MarkKind::Election => t!("leader"),
        MarkKind::SplitVote => t!("split vote"),
        MarkKind::Commit => t!("commits"),
        MarkKind::Members => t!("membership change"),
        MarkKind::Split => t!(in "a mark in time": "split"),
        MarkKind::Merge => t!(in "a mark in time": "merge"),
        MarkKind::Epoch => t!("enters a new epoch"),
        MarkKind::Fault => t!(in "a mark in time": "fault"),
        MarkKind::Mend => t!("restarted or reconnected"),
        MarkKind::Command => t!("command"),
        MarkKind::Violation => t!("safety property violated"),
    };
    let cluster = dot.cluster.map_or_else(String::new, |cluster| with_brackets("", cluster));
    match dot.node {
        Some(node) => with_colon(names.of(node), format!("{one}{cluster}")),
        None => one.into(),
    }
}

/// The text for several marks of the same kind that are close together.
fn many_words(kind: MarkKind, count: u32) -> String {
    match kind {
        MarkKind::Candidacy => tn!(count, "{count} election started", "{count} elections started"),
        MarkKind::Election => tn!(count, "{count} leader elected", "{count} leaders elected"),
        MarkKind::SplitVote => tn!(count, "{count} split vote", "{count} split votes"),
        MarkKind::Commit => tn!(count, "{count} commit", "{count} commits"),
        MarkKind::Members => {
            tn!(count, "{count} step of a membership change", "{count} steps of membership changes")
        }
        MarkKind::Split => tn!(count, "{count} step of a split", "{count} steps of splits"),
        MarkKind::Merge => tn!(count, "{count} step of a merge", "{count} steps of merges"),
        MarkKind::Epoch => tn!(count, "{count} node enters a new epoch", "{count} nodes enter a new epoch"),
        MarkKind::Fault => tn!(count, "{count} fault", "{count} faults"),
        MarkKind::Mend => tn!(count, "{count} restart or reconnection", "{count} restarts or reconnections"),
        MarkKind::Command => tn!(count, "{count} command", "{count} commands"),
        MarkKind::Violation => tn!(count, "{count} violation", "{count} violations"),
    }
}
