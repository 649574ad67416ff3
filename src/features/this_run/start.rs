//! How a run starts: its nodes and its seed.

use recraft_i18n::full_width::narrowed;
use recraft_i18n::t;
use recraft_session::Preset;
use recraft_session::preset::{named, title};
use yew::prelude::*;

use crate::browser::{close_popup, show_choice, value_of};
use crate::msg::{Dialog, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, span};
use crate::ui::press::press;

#[derive(PartialEq)]
pub struct Props {
    preset: Preset,
    /// The title of the run, if it did not start with a preset.
    loaded: Option<AttrValue>,
    seed: u64,
    on: Callback<Msg>,
}

impl Props {
    pub fn of(page: &Page) -> Self {
        Self {
            preset: page.session.preset(),
            loaded: page.session.origin.title.clone().map(AttrValue::from),
            seed: page.session.seed(),
            on: page.on.clone(),
        }
    }
}

pub fn start(props: &Props) -> Html {
    div("run-start").child(presets(props)).child(seed(props)).into()
}

pub fn new_run_button(preset: Preset, on: &Callback<Msg>) -> Element {
    button("button")
        .id("new-run")
        .title(t!("Start again with a new random seed"))
        .on_click(press(on, Msg::Start { preset, seed: None }))
        .child(t!("New run"))
}

/// New run in the header, where the choice of nodes is not beside it.
pub fn new_run_menu(present: Preset, on: &Callback<Msg>) -> Element {
    let entry = |preset: Preset| {
        button("entry")
            .id(format!("new-{}", preset.name()))
            .attr("aria-current", (preset == present).then_some("true"))
            .on_click(press(on, Msg::Start { preset, seed: None }))
            .child(title(preset))
    };
    let summary =
        el("summary").class("button quiet").id("new-run").title(t!("Start again with a new random seed"));
    let entries =
        div("popup-menu").on_click(|_: MouseEvent| _ = close_popup(None)).children(Preset::ALL.map(entry));
    el("details").class("popup new-run").child(summary.child(t!("New run"))).child(entries)
}

fn presets(props: &Props) -> Element {
    let on = props.on.clone();
    let index = Preset::ALL.iter().position(|&preset| preset == props.preset).unwrap_or(0);
    let index = if props.loaded.is_some() { 0 } else { index };
    let onchange = move |event: Event| match named(&value_of(&event)) {
        Some(preset) => on.emit(Msg::Start { preset, seed: None }),
        None => {
            // The user has not chosen a scenario yet, so the menu shows the old choice again.
            show_choice(&event, index);
            on.emit(Msg::Open(Some(Dialog::Examples)));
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
}

fn seed(props: &Props) -> Element {
    let preset = props.preset;
    let onchange = props.on.reform(move |event: Event| match narrowed(&value_of(&event)).trim().parse() {
        Ok(seed) => Msg::Start { preset, seed: Some(seed) },
        Err(_) => Msg::Complain(
            t!("A seed must be a whole number, for example 42. The run has not changed.").into(),
        ),
    });
    el("label").class("seed").child(span("").child(t!("Seed "))).child(
        el("input")
            .class("input")
            .id("seed")
            .attr("inputmode", "numeric")
            .label(t!("Seed: the same seed gives the same run"))
            .title(t!("The same seed and the same commands give the same run"))
            .value(props.seed.to_string())
            .on_change(onchange),
    )
}
