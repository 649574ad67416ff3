//! The texts and buttons around the cluster. `index.html` has the same elements, so that nothing moves when the program starts.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_session::{Action, MoveStep};
use yew::prelude::*;

use super::model::Phase;
use crate::features::lessons::course;
use crate::features::this_run::earlier::way_to_kept_runs;
use crate::msg::{Chapter, LessonsMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, span};
use crate::ui::icon::Icon;
use crate::ui::names::Names;
use crate::ui::press::{act, icon_button, press};

/// `has_begun` says whether the visitor has read a stop of the course before.
pub fn first_screen(stage: Html, has_begun: bool, page: &Page) -> Element {
    let heading = el("h2")
        .child(span("").child(t!("Raft: five computers,")))
        .child(signs().space)
        .child(span("").child(t!("one apple.")));
    let lead = t!("They keep the same data, even when two of them crash. Could you be one of them?");
    el("main")
        .class("first-screen")
        .id("first-screen")
        .child(div("first-words").child(heading).child(el("p").child(lead)))
        .child(ways_in(has_begun, page))
        .child(div("first-stage").child(stage))
        .child(status(page))
}

fn ways_in(has_begun: bool, page: &Page) -> Element {
    let on = &page.on;
    let begin = button("first-button")
        .id("start")
        .on_click(press(on, Msg::Lessons(LessonsMsg::Continue)))
        .child(if has_begun { t!("Continue") } else { t!("Start") });
    let split = button("link")
        .id("start-split")
        .on_click(press(on, Msg::Lessons(LessonsMsg::Begin(course::story(Chapter::Split).into()))))
        .child(t!("Split a cluster"));
    let recraft = span("")
        .id("first-recraft")
        .child(t!("ReCraft extends Raft, so that a running cluster can split and merge."));
    let (question, link) = match way_to_kept_runs(button("link"), page) {
        Some(kept) => (t!("Back again?"), kept),
        None => (t!("Know Raft?"), split),
    };
    let shortcut = span("").child(question).child(signs().space).child(link);
    div("first-ways").child(begin).child(el("p").child(recraft).child(signs().space).child(shortcut))
}

fn status(page: &Page) -> Element {
    let phase = Phase::of(page.session.world());
    let names = Names { session: &page.session, theme: page.device.palette(), on: &page.on };
    let hint = match phase {
        Phase::NoMajority { .. } => t!("Press “down” to restart that computer."),
        _ => t!("Press a computer to crash it."),
    };
    let clock = if page.playback().is_moving() {
        icon_button(Icon::Pause, t!("Pause"), t!("Pause"))
    } else {
        icon_button(Icon::Play, t!("Play"), t!("Play"))
    };
    div("first-status")
        .child(div("").id("first-says").role("status").child(names.paragraph_with(&phase.sentence(), &[])))
        .child(p("dim").child(hint))
        .child(clock.id("play").on_click(act(&page.on, Action::Move(MoveStep::Run))))
}
