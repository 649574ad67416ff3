//! The menu: commands for the page and the whole run that are not always needed.

use recraft_telling::words::lists::duration;
use recraft_words::{t, tn};
use yew::prelude::*;

use crate::activity::{Activities, Kept};
use crate::app::header::{self, presets, seed, theme_button, verdict};
use crate::features::introductions;
use crate::features::timeline::model::Timeline;
use crate::features::timeline::transport::speed_menu;
use crate::features::timeline::travel::{menu as go_to, redoing, undoing};
use crate::msg::{Dialog, Msg, StartLogsMsg, TourMsg, WhatIfMsg};
use crate::session::{Action, Playback};
use crate::ui::element::{Element, button, div, el, section, span};
use crate::ui::icon::Icon;
use crate::ui::memo::memo;
use crate::ui::press::{act, press};

/// Also contains the controls of time that are hidden while not all panels are shown.
pub fn menu(
    header: &header::Props,
    playback: &Playback,
    timeline: &Timeline,
    activities: &Activities,
) -> Html {
    let on = &header.on;
    let open = |dialog| Msg::Open(Some(dialog));
    let choose = |msg| Msg::Choose(Box::new(msg));
    let panels = if header.panels { t!("Show less") } else { t!("Show all panels") };
    let entries = [
        ("menu-search", Icon::Search, t!("Search for any action…"), "Ctrl K", open(Dialog::Search)),
        ("menu-trace", Icon::Legend, t!("Open a Raft log…"), "", open(Dialog::Trace)),
        ("menu-panels", Icon::Compare, panels, "V", choose(Msg::Panels(!header.panels))),
        ("menu-library", Icon::NodeLog, t!("Scenarios…"), "", open(Dialog::Library)),
        ("menu-what-if", Icon::Dice, t!("What if?"), "", Msg::WhatIf(WhatIfMsg::OfRun)),
        ("menu-layout", Icon::Rows, t!("Logs or ring"), "L", choose(Msg::OtherLayout)),
        ("menu-legend", Icon::Legend, t!("What am I looking at?"), "K", choose(Msg::Legend)),
        ("menu-logs", Icon::Pen, t!("Start from logs…"), "S", Msg::StartLogs(StartLogsMsg::Open)),
        ("menu-code", Icon::Code, t!("QR code of this moment"), "Q", open(Dialog::Code)),
        ("menu-print", Icon::Print, t!("Print a worksheet…"), "", open(Dialog::Worksheet)),
        ("menu-share", Icon::Share, t!("Share…"), "", open(Dialog::Share)),
        ("menu-present", Icon::Whole, t!("Present"), "P", choose(Msg::Present(true))),
        (
            "menu-recraft",
            Icon::Compare,
            t!("Split and merge clusters"),
            "",
            Msg::OpenScenario(introductions::SPLIT.into()),
        ),
        ("menu-teachers", Icon::Pen, t!("For teachers…"), "", open(Dialog::Teachers)),
        ("menu-tour", Icon::Forward, t!("Take the tour"), "", Msg::Tour(TourMsg::Start)),
        ("menu-help", Icon::Help, t!("Help and shortcuts"), "?", open(Dialog::Help)),
    ];
    // These are about the run.
    let of_run = [
        "menu-panels",
        "menu-what-if",
        "menu-legend",
        "menu-share",
        "menu-present",
        "menu-logs",
        "menu-code",
        "menu-print",
    ];
    let find_and_show = entries
        .into_iter()
        .filter(|(id, ..)| !header.log || !of_run.contains(id))
        .map(|(id, icon, title, keys, msg)| entry(id, icon, title, keys).on_click(press(on, msg)));
    div("menu")
        .child(part(t!("Find and show")).children(find_and_show))
        .child((!header.panels && !header.log).then(|| this_run(header, playback, timeline)))
        .child(
            part(t!("Page")).child(
                div("row")
                    .child(theme_button("menu-theme", header))
                    .child(crate::features::help::language_menu(on)),
            ),
        )
        .child(earlier_runs(activities, on))
        .into()
}

/// All runs that the user has made in this tab, besides the one on the stage.
fn earlier_runs(activities: &Activities, on: &Callback<Msg>) -> Option<Element> {
    let one = |kept: &Kept| {
        button("entry")
            .on_click(press(on, Msg::GoBack(kept.visit.number)))
            .child(Icon::Backward.draw())
            .child(
                span("word")
                    .child(kept.run.title().to_owned())
                    .child(" ")
                    .child(span("dim small").child(about(kept))),
            )
    };
    activities.runs().next()?;
    Some(part(t!("Your earlier runs")).id("earlier-runs").children(activities.runs().map(one)))
}

/// What tells a kept run from others with the same title.
pub fn about(kept: &Kept) -> String {
    let run = kept.run.history().run();
    let at = kept.run.history().at;
    tn!(
        run.commands.len(),
        "Seed {seed}, {count} command, at {time}",
        "Seed {seed}, {count} commands, at {time}",
        seed = run.setup.seed,
        time = duration(at.at_us)
    )
}

/// The controls that are in the header and below the stage while all panels are shown.
fn this_run(header: &header::Props, playback: &Playback, timeline: &Timeline) -> Element {
    let on = &header.on;
    part(t!("This run"))
        .child(div("row").child(presets(header)).child(verdict(header)))
        // While the run plays, the menu is rendered often. The field must keep what the user types.
        .child(memo(seed, header.clone()))
        .child(undoing(entry("menu-undo", Icon::Undo, t!("Undo"), "Ctrl Z"), timeline, on))
        .child(redoing(entry("menu-redo", Icon::Redo, t!("Redo"), "Ctrl ⇧ Z"), timeline, on))
        .child(entry("menu-skip", Icon::Skip, t!("Skip ahead"), "N").on_click(act(on, Action::SkipAhead)))
        .child(
            div("row")
                .child(
                    el("label")
                        .class("field")
                        .child(el("span").child(t!("Speed")))
                        .child(speed_menu(playback, None, on)),
                )
                .child(go_to(timeline, on)),
        )
}

fn part(title: &'static str) -> Element {
    section("part").child(el("h3").child(title))
}

fn entry(id: &'static str, icon: Icon, title: &'static str, keys: &'static str) -> Element {
    button("entry")
        .id(id)
        .child(icon.draw())
        .child(span("word").child(title))
        .child((!keys.is_empty()).then(|| el("kbd").child(keys)))
}
