//! The header: the name of the lab and the three doors. With all panels, it also has the start of the run, its seed, the
//! result of the safety checks, the theme and help.

use recraft_words::full_width::narrowed;
use recraft_words::t;
use yew::prelude::*;

use crate::browser::{show_choice, value_of};
use crate::features::help::help_button;
use crate::msg::{Dialog, Msg, Tab};
use crate::session::Preset;
use crate::session::link::Theme;
use crate::session::preset::{named, title};
use crate::ui::element::{button, div, el, span};
use crate::ui::icon::{Icon, mark};
use crate::ui::press::{add_to_lecture_icon, icon_button, press, word_button};

use super::doors::{Room, doors};

#[derive(Clone, PartialEq)]
pub struct Props {
    pub preset: Preset,
    /// The title of the run, if it did not start with a preset.
    pub loaded: Option<AttrValue>,
    pub seed: u64,
    pub violations: usize,
    pub has_lost: bool,
    pub theme: Option<Theme>,
    /// Whether the system uses a dark theme.
    pub dark: bool,
    /// Whether all panels are shown.
    pub panels: bool,
    pub room: Room,
    /// Whether a log is on the stage in place of the run.
    pub log: bool,
    /// Whether a story, a lesson or a level is on the stage.
    pub story: bool,
    /// Whether the card says what has gone wrong, for a reader who does not know the words of the checks.
    pub is_harm_told: bool,
    /// Whether the user works on a lecture, and needs the button that adds a slide.
    pub collects: bool,
    /// The title and the progress of the caption below the stage.
    pub heading: Option<Html>,
    pub on: Callback<Msg>,
}

pub fn header(props: &Props) -> Html {
    let on = &props.on;
    let name = el("h1").class("brand").child(mark()).child(span("brand-name").child("ReCraft Lab"));
    let bar = el("header").class("header").child(name);
    let panels = button("button quiet")
        .id("panels")
        .title(t!("Show or hide all panels (V)"))
        .truth("aria-pressed", props.panels)
        .on_click(press(on, Msg::Panels(!props.panels)))
        .child(t!("Panels"));
    let add = if props.collects { Some(add_to_lecture_icon("header-add", on)) } else { None };
    if !props.panels || props.log {
        return bar
            .child(props.heading.clone())
            .child(span("gap"))
            .child(
                ((props.violations > 0 || props.has_lost) && !props.log && !props.is_harm_told)
                    .then(|| verdict(props)),
            )
            .child(add)
            .child((props.room == Room::Sandbox).then_some(panels))
            .child(doors(props.room, on))
            .into();
    }
    let share = word_button(
        "button",
        Icon::Share,
        t!("Share"),
        t!("Share this run as a link, picture, video or file"),
    )
    .id("share-button")
    .on_click(press(on, Msg::Open(Some(Dialog::Share))));
    bar.class("full")
        .child(presets(props))
        .child(seed(props))
        .child(span("gap"))
        .child(verdict(props))
        .child(add)
        .child(share)
        .child(theme_button("theme", props))
        .child(help_button(on))
        .child(panels)
        .child(doors(props.room, on))
        .into()
}

pub fn presets(props: &Props) -> Html {
    let on = props.on.clone();
    let place = Preset::ALL.iter().position(|&preset| preset == props.preset).unwrap_or(0);
    let place = if props.loaded.is_some() { 0 } else { place };
    let onchange = move |event: Event| match named(&value_of(&event)) {
        Some(preset) => on.emit(Msg::Start { preset, seed: None }),
        None => {
            // The user has not chosen a scenario yet, so the menu shows the old choice again.
            show_choice(&event, place);
            on.emit(Msg::Open(Some(Dialog::Library)));
        }
    };
    el("select")
        .class("select")
        .id("preset")
        .label(t!("Start with"))
        .on_change(onchange)
        .child(props.loaded.as_ref().map(|title| el("option").attr("selected", true).child(title)))
        .children(Preset::ALL.map(|preset| {
            el("option")
                .value(preset.name())
                .attr("selected", preset == props.preset && props.loaded.is_none())
                .child(title(preset))
        }))
        .child(el("option").child(t!("More scenarios…")))
        .into()
}

pub fn seed(props: &Props) -> Html {
    let on = props.on.clone();
    let preset = props.preset;
    let onchange = move |event: Event| match narrowed(&value_of(&event)).trim().parse() {
        Ok(seed) => on.emit(Msg::Start { preset, seed: Some(seed) }),
        Err(_) => on.emit(Msg::Complain(
            t!("A seed must be a whole number, for example 42. The run has not changed.").into(),
        )),
    };
    div("seed")
        .child(
            el("label").child(span("word").child(t!("Seed "))).child(
                el("input")
                    .class("input")
                    .id("seed")
                    .attr("inputmode", "numeric")
                    .label(t!("Seed: the same seed gives the same run"))
                    .title(t!("The same seed and the same commands give the same run"))
                    .value(props.seed.to_string())
                    .on_change(onchange),
            ),
        )
        .child(
            word_button("button quiet", Icon::Dice, t!("New run"), t!("Start again with a new random seed"))
                .id("new-run")
                .on_click(press(&props.on, Msg::Start { preset, seed: None })),
        )
        .into()
}

pub fn verdict(props: &Props) -> Html {
    let onclick = press(&props.on, Msg::Show(Tab::Checks));
    match props.violations {
        0 if props.has_lost => button("verdict violated")
            .id("verdict")
            .title(t!("Committed entries are on no disk any more. The checks report a violation as soon as a node acts without them."))
            .on_click(onclick)
            .child(Icon::Alarm.draw())
            .child(el("span").child(t!("Entries lost")))
            .into(),
 0 => button("verdict")
            .id("verdict")
            .label(t!("Safe: show the safety checks"))
            .title(t!("All safety properties have held after every event so far"))
            .on_click(onclick)
            .child(Icon::Check.draw())
            .child(span("word").child(t!("Safe")))
            .into(),
        count => button("verdict violated")
            .id("verdict")
            .on_click(onclick)
            .child(Icon::Alarm.draw())
            .child(el("span").child(if props.story {
 t!("Which rule broke?").to_owned() } else { t!("Violations: {count}", count) }))
            .into(),
    }
}

/// The button that changes the theme. It is in the header and in Tools.
pub fn theme_button(id: &'static str, props: &Props) -> Html {
    // The first press must visibly change the page. So it chooses the opposite of the system's theme.
    let (icon, next, label) = match (props.theme, props.dark) {
        (None, true) => (Icon::System, Some(Theme::Light), t!("Theme: system. Switch to light")),
        (None, false) => (Icon::System, Some(Theme::Dark), t!("Theme: system. Switch to dark")),
        (Some(Theme::Light), true) => (Icon::Sun, Some(Theme::Dark), t!("Theme: light. Switch to dark")),
        (Some(Theme::Light), false) => {
            (Icon::Sun, Some(Theme::Contrast), t!("Theme: light. Switch to high contrast"))
        }
        (Some(Theme::Dark), true) => {
            (Icon::Moon, Some(Theme::Contrast), t!("Theme: dark. Switch to high contrast"))
        }
        (Some(Theme::Dark), false) => (Icon::Moon, Some(Theme::Light), t!("Theme: dark. Switch to light")),
        (Some(Theme::Contrast), _) => (Icon::Contrast, None, t!("Theme: high contrast. Switch to system")),
    };
    icon_button(icon, label, label).id(id).on_click(press(&props.on, Msg::Theme(next))).into()
}
