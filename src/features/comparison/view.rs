//! Compares ReCraft with stop-and-coordinate: two charts with the same axes, a table, and a sentence.

use recraft_history::MarkKind;
use recraft_scene::kin::hue_at;
use recraft_scene::palette::{Theme, Tone};
use recraft_search::compare::{CHANGE_US, COLUMN_US, Change, Means, Played, Trial};
use recraft_words::{t, tn};
use yew::prelude::*;

use crate::features::charts::view::{Decades, chart, latency_curves, marks, rate_layers, time_axis};
use crate::msg::{ComparisonMsg, Msg};
use crate::ui::colour::css;
use crate::ui::draw::{percent, round_up};
use crate::ui::element::{button, div, el, p, span};
use crate::ui::menu::menu;
use crate::ui::press::press;

use super::model::{CLIENTS, DATA, SHOWN_US, Trials, data_title, rows, shown, words};

/// The hues of the two halves of the keys. They are as different as those of two clusters after a split.
const HUES: [f32; 2] = [96.0, 180.0];
/// How much time a curve shows.
const SPAN_US: u64 = SHOWN_US.0 + SHOWN_US.1;

pub fn trial(trials: &Trials, theme: Theme, on: &Callback<Msg>) -> Html {
    div("trial")
    .child(form(trials, on))
    .child(el("p").id("trial-state").role("status").child(says(trials)))
    .child(div("ways").children(Means::ALL.map(|means| way(means, trials, theme, on))))
    .children(trials.both().map(|both| el("table")
        .class("schemes numbers")
        .child(el("thead")
            .child(el("tr")
                .child(el("th").attr("scope", "col").child(t!("Measurement")))
                .children(Means::ALL.map(|means| el("th").attr("scope", "col").child(name(means))))))
        .child(el("tbody")
            .children(rows(both).into_iter().map(|(what, values)| el("tr")
                .child(el("th").attr("scope", "row").child(what))
                .children(values.into_iter().map(|value| el("td").child(value))))))))
    .child(p("dim small")
        .child(t!("Both runs have six nodes and are identical up to the change. Each client waits 10 ms between a response and its next request. A link transfers 10 MB of data per second, and the manager needs 100 ms to start a node. The two colours show the two halves of the keys: before i, and from i on. A gap is the longest time without any response for these keys. Crown: an election. Cross: the manager stops the nodes. Circle: the manager tells the clients about the new clusters."))).into()
}

const fn name(means: Means) -> &'static str {
    match means {
        Means::Recraft => "ReCraft",
        Means::StopAndCoordinate => "Stop-and-coordinate",
    }
}

fn says(trials: &Trials) -> String {
    match (&trials.failure, trials.both()) {
        (Some(why), _) => why.clone(),
        (_, Some(both)) => {
            t!("{result} Seed {seed}.", result = words(trials.trial.change, both), seed = trials.trial.seed)
        }
        _ => t!("Both runs are being simulated in the background.").into(),
    }
}

/// The settings of the comparison. After each change, the runs are played again.
fn form(trials: &Trials, on: &Callback<Msg>) -> Html {
    let trial = trials.trial;
    let choice =
        |name: String, other: Trial| (name, other == trial, Msg::Comparison(ComparisonMsg::Play(other)));
    let changes = [(t!("Split one cluster"), Change::Split), (t!("Merge two clusters"), Change::Merge)];
    let changes = changes.map(|(name, change)| choice(name.into(), Trial { change, ..trial }));
    let loads = CLIENTS
        .map(|clients| choice(tn!(clients, "{count} client", "{count} clients"), Trial { clients, ..trial }));
    let data = DATA.map(|data_bytes| choice(data_title(data_bytes), Trial { data_bytes, ..trial }));
    let next = Trial { seed: trial.seed.wrapping_add(1), ..trial };
    div("row")
        .child(menu("trial-change", on, vec![("", changes.into())]).label(t!("Change")))
        .child(menu("trial-clients", on, vec![("", loads.into())]).label(t!("Load")))
        .child(menu("trial-data", on, vec![("", data.into())]).label(t!("Data")))
        .child(
            button("button")
                .id("trial-next")
                .on_click(press(on, Msg::Comparison(ComparisonMsg::Play(next))))
                .child(t!("Next seed")),
        )
        .into()
}

/// One of the two ways: its curves, and a button that opens its run.
fn way(means: Means, trials: &Trials, theme: Theme, on: &Callback<Msg>) -> Html {
    let played = trials.of(means);
    el("section")
        .attr("data-means", name(means))
        .child(
            el("h3").child(name(means)).child(
                button("button quiet")
                    .attr("disabled", played.is_none())
                    .on_click(press(on, Msg::Comparison(ComparisonMsg::Load(means))))
                    .child(t!("Watch this run")),
            ),
        )
        .child(match played {
            Some(played) => curves(played, trials, theme),
            None => div("plots waiting").attr("aria-hidden", "true").into(),
        })
        .into()
}

fn curves(played: &Played, trials: &Trials, theme: Theme) -> Html {
    let columns = shown(played);
    let span = SPAN_US / 1_000;
    let top = round_up(trials.peak());
    let colours = HUES.map(|hue| css(hue_at(hue), 2, Tone::Solid, theme));
    let axis = Decades::of(trials.columns());
    let label = |what: &str| {
        t!(
            "{what} with {means}, from 1 s before the change to 3 s after it",
            what,
            means = name(played.outcome.means)
        )
    };
    div("plots")
        .child(over(played))
        .child(marks(shown_marks(played), SPAN_US))
        .child(chart(
            t!("Responses per second"),
            Html::default(),
            label(t!("Responses per second")),
            &["0".into(), top.to_string()],
            span,
            rate_layers(columns, COLUMN_US, top, colours),
        ))
        .child(chart(
            t!("Latency"),
            Html::default(),
            label(t!("Latency")),
            &axis.ends(),
            span,
            latency_curves(columns, COLUMN_US, axis),
        ))
        .child(time_axis(["−1 s", "0", "1 s", "2 s", "3 s"].map(String::from).into()))
        .into()
}

/// The visible marks, with their times from the start of the time axis.
fn shown_marks(played: &Played) -> impl Iterator<Item = (u64, MarkKind)> {
    let marks = played.marks.iter();
    let shown = marks.filter_map(|&(at_us, kind)| Some((at_us.checked_sub(CHANGE_US - SHOWN_US.0)?, kind)));
    shown.filter(|&(at_us, _)| at_us <= SPAN_US)
}

fn over(played: &Played) -> Html {
    let lines = shown_marks(played).map(|(at_us, _)| percent(at_us, SPAN_US));
    div("over still")
        .style(format!("--at:{}", percent(SHOWN_US.0, SPAN_US)))
        .children(lines.map(|at| el("i").style(format!("left:{at}"))))
        .child(span("cursor").title(t!("The change is requested")))
        .into()
}
