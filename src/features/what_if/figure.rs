//! An experiment as a figure in another page, or as a moment of a lecture: the chart comes first, and the reader cannot change or close it.

use recraft_experiment::export::heading;
use recraft_i18n::t;
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::element::{Element, div, el, fragment, p};
use crate::ui::whole_lab::open_in_lab;

use super::model::OpenExperiment;
use super::{WhatIf, view};

/// `lab` is the address of the whole lab, in which the reader can change the experiment.
pub fn figure(state: &WhatIf, lab: &AttrValue, on: &Callback<Msg>) -> Html {
    let content = match &state.played {
        Some(played) => findings(state, played, lab, on),
        None => view::waiting(state),
    };
    // The shortcuts of the stage would keep keys such as Page Down from scrolling the page.
    el("main")
        .class("chart-figure")
        .attr("tabindex", "-1")
        .on_key_down(|event: KeyboardEvent| event.stop_propagation())
        .child(view::problems(state))
        .child(content)
        .into()
}

/// The chart for a lecture hall. It has few words, because the lecturer explains the experiment.
pub fn for_the_room(state: &WhatIf, on: &Callback<Msg>) -> Element {
    let sheet = div("chart-figure").child(view::problems(state));
    let Some(played) = &state.played else { return sheet.child(view::waiting(state)) };
    let design = &played.form.design;
    sheet
        .child(el("h2").child(&design.title))
        .child(p("dim").id("what-if-progress").child(heading(design, &played.chart)))
        .child(view::dots(played, on))
        .child(view::selection(played, true, on))
        .child(p("dim").child(played.chart.brief_legend()))
        .child(view::verdict(state, played))
}

fn findings(state: &WhatIf, played: &OpenExperiment, lab: &AttrValue, on: &Callback<Msg>) -> Element {
    let design = &played.form.design;
    let title = div("grow")
        .child(el("h1").child(&design.title))
        .child(p("dim small").id("what-if-progress").child(heading(design, &played.chart)));
    let details = el("details")
        .child(el("summary").child(t!("Details")))
        .child(el("p").child(&played.chart.caption))
        .children(design.about.iter().map(|paragraph| el("p").child(paragraph)));
    fragment()
        .child(div("chart-title").child(title).child(open_in_lab(lab, on)))
        .child(view::dots(played, on))
        .child(view::selection(played, true, on))
        .child(view::verdict(state, played))
        .child(p("dim small").child(played.chart.legend()))
        .child(details)
}
