//! The figures below the charts: for the whole run, after each fault, and for a range that the user chooses.

use recraft_history::measure::Figures;
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_session::{Action, Travel};
use yew::prelude::*;

use super::model::Charts;
use crate::browser::value_of;
use crate::features::examples::Topic;
use crate::msg::{Msg, WhatIfMsg};
use crate::ui::element::{Element, SLOT, button, div, el, fragment, p};
use crate::ui::figures::{names, values};
use crate::ui::press::{act, press, send};

pub fn figures(charts: &Charts, on: &Callback<Msg>) -> Element {
    let row = |title: Element, figures: &Figures| {
        el("tr")
            .child(el("th").attr("scope", "row").child(title))
            .children(values(figures).map(|value| el("td").child(value)))
    };
    let after = |(what, figures): &(String, Figures)| {
        let words = t!("After “{what}” at {time} ms", what, time = figures.from_us / 1_000);
        row(
            button("link").on_click(act(on, Action::Travel(Travel::To(figures.from_us)))).child(words),
            figures,
        )
    };
    let head = names().map(|name| el("th").attr("scope", "col").child(name));
    let table = el("table")
        .class("schemes measured")
        .id("chart-figures")
        .child(el("thead").child(el("tr").child(el("td")).children(head)))
        .child(
            el("tbody")
                .child(row(fragment().child(t!("Whole run")), &charts.whole))
                .children(charts.faults.iter().map(after))
                .child(row(range(&charts.range, on), &charts.range)),
        );
    div("told-words")
        .child(
            div("wide-table")
                .role("group")
                .label(t!("Figures of the run"))
                .attr("tabindex", "0")
                .child(table),
        )
        .child(
            p("dim small")
                .child(t!("A gap is a time in which clients wait for some keys, and get no response."))
                .child(signs().space)
                .child(t!("The start of the run does not count."))
                .child(signs().space)
                .child(&charts.simulated),
        )
}

/// The way from one run to many.
pub fn more(on: &Callback<Msg>) -> Element {
    let open = |id: &'static str, msg, name: &'static str| {
        button("button").id(id).on_click(press(on, msg)).child(name)
    };
    div("row many-runs")
        .child(open("charts-what-if", Msg::WhatIf(WhatIfMsg::OfRun), t!("Measure hundreds of runs")))
        .child(open("charts-shelf", Topic::Experiments.opens(), t!("Ready-made experiments…")))
}

fn range(figures: &Figures, on: &Callback<Msg>) -> Element {
    let ends = [figures.from_us, figures.until_us];
    let field = |id: &'static str, label: &'static str, nth: usize| {
        let changed = send(on, move |event: Event| {
            let mut ends = ends;
            ends[nth] = value_of(&event).parse::<u64>().ok()?.saturating_mul(1_000);
            Some(Msg::Act(Action::SumUp { from_us: ends[0].min(ends[1]), until_us: ends[0].max(ends[1]) }))
        });
        let ms = ends[nth] / 1_000;
        el("input")
            .class("input")
            .id(id)
            .key(ms)
            .label(label)
            .attr("type", "number")
            .attr("min", "0")
            .first_value(ms)
            .on_change(changed)
    };
    let words = t!("From {a} to {b} ms", a = SLOT, b = SLOT);
    let (first, second) = words.split_at(words.rfind(SLOT).unwrap_or(0));
    fragment()
        .around(first, field("range-from", t!("Start of the range, in ms"), 0))
        .around(second, field("range-until", t!("End of the range, in ms"), 1))
}
