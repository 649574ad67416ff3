//! The two short scenarios for a first visit. One is for people who are new to Raft, the other for people who know it.

use recraft_words::t;
use yew::prelude::*;

use crate::activity::Activity;
use crate::features::you::level;
use crate::msg::Msg;
use crate::session::LessonCard;
use crate::ui::element::{Element, button, el, span};
use crate::ui::press::press;

/// The scenario with all of Raft.
pub const RAFT: &str = "raft-in-five-minutes";
/// The scenario with a split. It ends with the times that clients waited.
pub const SPLIT: &str = "watch-a-split";

/// Whether the scenario with this name is on the stage.
pub fn is(activity: &Activity, name: &str) -> bool {
    matches!(activity, Activity::Library(own) if own == name)
}

/// Whether one of the two is on the stage.
pub fn has(activity: &Activity) -> bool {
    is(activity, RAFT) || is(activity, SPLIT)
}

/// Whether the scenario with a split is at its last caption, so that the stage compares how long clients waited.
pub fn shows_waits(card: &LessonCard, activity: &Activity) -> bool {
    let stands = !card.left && !card.moving && card.fork.is_none();
    is(activity, SPLIT) && stands && card.place + 1 == card.lesson.script.beats.len()
}

/// The links to both and to the first level, for the first screen.
pub fn links(on: &Callback<Msg>) -> [Element; 3] {
    let link = |id: &'static str, name: &str, long: &'static str, short: &'static str| {
        button("link")
            .id(id)
            .on_click(press(on, Msg::OpenScenario(name.into())))
            .child(span("long").child(long))
            .child(span("short").child(short))
    };
    let raft = link("start-raft", RAFT, t!("All of Raft in five minutes"), t!("Raft in 5 minutes"));
    let split = link("start-split", SPLIT, t!("Watch a cluster split, 2 minutes"), t!("Watch a split"));
    let begin = on.reform(|event: MouseEvent| {
        event.prevent_default();
        level::begin()
    });
    let levels = el("a")
        .class("link")
        .id("start-you")
        .attr("href", format!("?lesson={}", level::FIRST))
        .on_click(begin);
    [
        span("start").child(span("dim").child(t!("New to Raft?"))).child(raft),
        span("start").child(span("dim").child(t!("Know Raft?"))).child(split),
        span("start").child(span("dim").child(t!("Want to play?"))).child(levels.child(t!("You are n3"))),
    ]
}
