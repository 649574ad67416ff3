//! The sheet of an experiment: its chart with the verdict, and beside it the sentences or the text.

use recraft_experiment::Quantity;
use recraft_experiment::export::{Format, cells, heading};
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use yew::prelude::*;

use crate::browser::{take_choice, text_and_caret, value_of};
use crate::msg::{Msg, Pane, WhatIfMsg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment, p, span};
use crate::ui::icon::Icon;
use crate::ui::memo::memo;
use crate::ui::press::{add_to_lecture_icon, icon_button, press, send};

use super::model::{OpenExperiment, beside, worst};
use super::{WhatIf, chart, form, message};

/// The id of the part beside the chart.
pub const SIDE: &str = "what-if-side";
const TEXT: &str = "what-if-text";

fn action(id: &'static str, name: &'static str, msg: WhatIfMsg, on: &Callback<Msg>) -> Element {
    button("button").id(id).on_click(press(on, message(msg))).child(name)
}

pub fn what_if(state: &WhatIf, on: &Callback<Msg>) -> Html {
    let content = match &state.played {
        Some(played) => findings(state, played, on),
        None => waiting(state),
    };
    div("what-if").child(div("findings").child(problems(state)).child(content)).child(side(state, on)).into()
}

pub(super) fn problems(state: &WhatIf) -> Element {
    let problems = state.problems.iter().map(|problem| el("p").child(problem));
    div("problems").id("what-if-problems").role("alert").children(problems)
}

pub(super) fn waiting(state: &WhatIf) -> Element {
    p("empty").child(if state.job.is_some() { t!("Preparing the experiment…") } else { "" })
}

/// The note above the stage while it shows a run of the experiment.
pub fn watched(state: &WhatIf, page: &Page) -> Option<Element> {
    let back = button("link").id("what-if-back").on_click(press(&page.on, message(WhatIfMsg::Back)));
    state.watched(page).map(|watched| {
        div("mistaken")
            .id("what-if-run")
            .role("region")
            .label(t!("A run of the experiment"))
            .child(el("p").child(&watched.words))
            .child(back.child(t!("Back to the experiment")))
    })
}

fn findings(state: &WhatIf, played: &OpenExperiment, on: &Callback<Msg>) -> Element {
    let design = &played.form.design;
    let chart = &played.chart;
    // While the user edits the text, the main action is to play it.
    let is_main = state.pane != Pane::Text;
    let quantities = Quantity::ALL.into_iter().filter(|&quantity| design.measures(quantity));
    let tab = |quantity: Quantity| {
        button("button quiet")
            .id(format!("measure-{}", quantity as usize))
            .truth("aria-pressed", quantity == chart.quantity)
            .on_click(press(on, message(WhatIfMsg::Measure(quantity))))
            .child(design.title_of(quantity))
    };
    fragment()
        .child((design.title != t!("What if?")).then(|| el("h3").child(&design.title)))
        .child(verdict(state, played))
        .child(div("row measures").role("group").label(t!("What is measured")).children(quantities.map(tab)))
        .child(if state.as_table { table(played).into() } else { dots(played, on) })
        .child(
            div("notes")
                .child(
                    p("dim small")
                        .child((!state.as_table).then(|| chart.legend() + signs().space))
                        .child(&chart.caption),
                )
                .children(design.about.iter().map(|paragraph| el("p").child(paragraph))),
        )
        .child(
            div("below")
                .child(selection(played, is_main, on).child(worst_run(played, is_main, on)))
                .child(controls(state, played, on)),
        )
}

pub(super) fn verdict(state: &WhatIf, played: &OpenExperiment) -> Element {
    let is_known = played.results.is_complete() || played.form.design.no_verdict.is_some();
    let verdict = match (is_known, state.job.is_some()) {
        (true, _) => played.chart.verdict.clone(),
        (false, true) => t!("The runs are being played. A verdict needs all of them.").into(),
        (false, false) => t!("Stopped. A verdict needs all runs.").into(),
    };
    let reasons = played.chart.reasons.iter().map(|why| el("p").child(why));
    fragment()
        .child(
            p("finding")
                .id("what-if-verdict")
                .role("status")
                .truth("data-complete", played.results.is_complete())
                .child(verdict),
        )
        .child(div("reasons").id("what-if-reasons").children(reasons))
}

pub(super) fn dots(played: &OpenExperiment, on: &Callback<Msg>) -> Html {
    let props = chart::Props {
        chart: played.chart.clone(),
        varied: played.form.design.varied.join(" · "),
        selected: played.selected,
        on: on.clone(),
    };
    memo(chart::chart, props)
}

fn table(played: &OpenExperiment) -> Element {
    let rows = cells(&played.form.design, &played.chart);
    let row = |(place, cells): (usize, &Vec<String>)| {
        el("tr").children(cells.iter().enumerate().map(|(column, cell)| match (place, column) {
            (0, _) if !cell.is_empty() => el("th").attr("scope", "col").child(cell),
            (1.., 0) => el("th").attr("scope", "row").child(cell),
            _ => el("td").child(cell),
        }))
    };
    let caption = heading(&played.form.design, &played.chart);
    div("wide-table").role("group").label(caption.clone()).attr("tabindex", "0").child(
        el("table")
            .class("schemes measured")
            .id("what-if-figures")
            .child(el("caption").child(caption))
            .child(el("thead").children(rows.iter().enumerate().take(1).map(row)))
            .child(el("tbody").children(rows.iter().enumerate().skip(1).map(row))),
    )
}

/// The way to a run while none is selected.
fn worst_run(played: &OpenExperiment, is_main: bool, on: &Callback<Msg>) -> Option<Element> {
    if played.selected.is_some() {
        return None;
    }
    let watch = WhatIfMsg::Watch(worst(&played.chart)?);
    Some(action("what-if-watch", t!("Open the worst run"), watch, on).class_if("primary", is_main))
}

/// The selected run, with buttons for a finger. `is_main` says whether opening it is the main action.
pub(super) fn selection(played: &OpenExperiment, is_main: bool, on: &Callback<Msg>) -> Element {
    let Some(run) = played.selected else {
        return div("selection").child(span("grow dim").child(t!("Choose a dot to see its run.")));
    };
    let step = |icon, title: &'static str, steps| {
        let next = beside(&played.chart, run.case, Some(run), steps).unwrap_or(run);
        icon_button(icon, title, title).on_click(press(on, message(WhatIfMsg::Select(next))))
    };
    div("selection")
        .child(span("grow").id("what-if-selected").child(played.words_of(run)))
        .child(step(Icon::Previous, t!("A better run"), -1))
        .child(step(Icon::Following, t!("A worse run"), 1))
        .child(
            action("what-if-watch", t!("Open this run"), WhatIfMsg::Watch(run), on)
                .class_if("primary", is_main),
        )
}

fn controls(state: &WhatIf, played: &OpenExperiment, on: &Callback<Msg>) -> Element {
    let done = played.chart.seeds;
    let all = played.form.design.seeds;
    let files = [
        (None, t!("The experiment")),
        (Some(Format::Svg), "SVG"),
        (Some(Format::Csv), "CSV"),
        (Some(Format::Json), "JSON"),
    ];
    let save = send(on, move |event: Event| {
        Some(message(WhatIfMsg::Save(files.get(take_choice(&event).parse::<usize>().ok()?)?.0)))
    });
    let options = files
        .into_iter()
        .enumerate()
        .map(|(place, (_, name))| el("option").value(place.to_string()).child(name));
    let safety = match played.chart.violations() {
        0 => span("verdict").child(Icon::Check.draw()).child(t!("All safe")),
        count => span("verdict violated").child(Icon::Alarm.draw()).child(t!("Violations: {count}", count)),
    };
    let status = div("row")
        .child(
            el("progress").label(t!("Runs in each row")).attr("max", u64::from(all)).value(done.to_string()),
        )
        .child(span("dim small").id("what-if-progress").child(t!(
            "{done} of {all} runs in each row",
            done,
            all
        )))
        .child((done > 0).then_some(safety))
        .child(span("grow small").role("status").child(state.said));
    // A press on a button leaves a field, which starts the runs again. The button must not move before it is released.
    let buttons = div("row steady")
        .child(
            action("what-if-table", t!("As a table"), WhatIfMsg::Table(!state.as_table), on)
                .class("quiet")
                .truth("aria-pressed", state.as_table),
        )
        .child(action("what-if-link", t!("Copy link"), WhatIfMsg::Link, on).class("quiet"))
        .child(add_to_lecture_icon("what-if-moment", on))
        .child(
            el("select")
                .class("select")
                .id("what-if-save")
                .label(t!("Save…"))
                .on_change(save)
                .child(el("option").value("").attr("selected", true).child(t!("Save…")))
                .children(options),
        )
        .child(if state.job.is_some() {
            action("what-if-play", t!("Stop"), WhatIfMsg::Stop, on)
                .class("quiet")
                .attr("data-as-wide-as", t!("Play again"))
        } else {
            action("what-if-play", t!("Play again"), WhatIfMsg::Play, on).class("quiet")
        });
    status.child(buttons)
}

fn side(state: &WhatIf, on: &Callback<Msg>) -> Element {
    let pane = |id, name, pane| {
        action(id, name, WhatIfMsg::Pane(pane), on).class("quiet").truth("aria-pressed", state.pane == pane)
    };
    let undo = icon_button(Icon::Undo, t!("Undo"), t!("Back to the experiment before this one"));
    let content = match (state.pane, &state.played) {
        (Pane::Sentences, Some(played)) => memo(
            form::form,
            form::Props { form: played.form.clone(), refused_texts: played.refused_texts, on: on.clone() },
        ),
        (Pane::Sentences, None) => Html::default(),
        (Pane::Text, _) => memo(text, TextProps { text: state.texts.present().to_owned(), on: on.clone() }),
    };
    div("questions")
        .child(
            div("row")
                .child(pane("what-if-sentences", t!("Change"), Pane::Sentences))
                .child(pane("what-if-edit", t!("As text"), Pane::Text))
                .child(span("grow"))
                .child(
                    undo.id("what-if-undo")
                        .attr("disabled", !state.texts.can_undo())
                        .on_click(press(on, message(WhatIfMsg::Undo))),
                ),
        )
        .child(div("pane-of").id(SIDE).attr("tabindex", "-1").child(content))
}

#[derive(PartialEq)]
struct TextProps {
    text: String,
    on: Callback<Msg>,
}

/// It is rendered only when the text changes, so what the user types stays.
fn text(props: &TextProps) -> Html {
    let typed = || Some(message(WhatIfMsg::Change(text_and_caret(TEXT)?.0)));
    let area = el("textarea")
        .class("input mono")
        .id(TEXT)
        .label(t!("The experiment"))
        .attr("spellcheck", "false")
        .attr("wrap", "off")
        .on_input(props.on.reform(|event: InputEvent| message(WhatIfMsg::Type(value_of(&event)))));
    fragment()
        .child(area.value(props.text.clone()).on_change(send(&props.on, move |_: Event| typed())))
        .child(
            button("button primary")
                .id("what-if-apply")
                .on_click(send(&props.on, move |_: MouseEvent| typed()))
                .child(t!("Play this")),
        )
        .into()
}
