//! The ways in for a first visit: a short scenario about Raft, one about a split, the levels and the essay.

use recraft_words::t;
use yew::prelude::*;

use crate::activity::Activity;
use crate::browser::{self, Home};
use crate::msg::{LessonsMsg, Msg};
use crate::session::LessonCard;
use crate::ui::element::{Element, button, el, span};
use crate::ui::press::press;

/// The scenario with all of Raft.
pub const RAFT: &str = "raft-in-five-minutes";
/// The scenario with a split. It ends with the times that clients waited.
pub const SPLIT: &str = "watch-a-split";

pub const FIRST_LEVEL: &str = "level-1-one-vote";
/// `xtask/src/essay.rs` writes this page.
const ESSAY: &str = "how-a-cluster-splits.html";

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

fn begin_levels() -> Msg {
    Msg::Lessons(LessonsMsg::Begin(FIRST_LEVEL.into()))
}

pub fn way_to_levels(id: &'static str, text: &'static str, on: &Callback<Msg>) -> Element {
    button("button").id(id).on_click(press(on, begin_levels())).child(text)
}

/// The links to both, to the first level and to the essay, for the first screen.
pub fn links(on: &Callback<Msg>) -> impl Iterator<Item = Element> {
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
        begin_levels()
    });
    let levels =
        el("a").class("link").id("start-you").attr("href", format!("?lesson={FIRST_LEVEL}")).on_click(begin);
    // The lab as one file has no other page beside it.
    let essay = (browser::home() == Home::Folder).then(|| {
        let link = el("a").class("link").id("start-essay").attr("href", ESSAY).attr("hreflang", "en");
        span("start").child(
            link.child(span("long").child(t!("Read how a cluster splits")))
                .child(span("short").child(t!("Essay"))),
        )
    });
    [
        span("start").child(span("dim").child(t!("New to Raft?"))).child(raft),
        span("start").child(span("dim").child(t!("Know Raft?"))).child(split),
        span("start").child(span("dim").child(t!("Want to play?"))).child(levels.child(t!("You are n3"))),
    ]
    .into_iter()
    .chain(essay)
}
