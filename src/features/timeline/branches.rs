//! The menu of branches. Each branch has a bar for the time in which it was played.

use std::rc::Rc;

use recraft_words::{t, tn};
use yew::prelude::*;

use crate::browser::{focus, value_of};
use crate::msg::Msg;
use crate::session::branches::BranchItem;
use crate::session::compare::{Compared, Side};
use crate::session::later::Later;
use crate::session::{Action, Travel};
use crate::ui::element::{SLOT, button, div, el, fragment, p, section, span, text};
use crate::ui::figures;
use crate::ui::icon::Icon;
use crate::ui::press::{act, icon_button};
use crate::ui::words::milliseconds;

use super::model::Timeline;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub timeline: Rc<Timeline>,
    pub on: Callback<Msg>,
}

#[component]
pub fn Branches(props: &Props) -> Html {
    let line = &props.timeline;
    // The branch that the user is renaming.
    let writing = use_state_eq(|| None);
    use_effect_with(*writing, |writing| {
        if writing.is_some() {
            focus("branch-name");
        }
    });
    if line.branches.len() < 2 {
        return Html::default();
    }
    let lanes = el("ul").class("branches").label(t!("Branches")).children(line.branches.iter().map(|item| {
        el("li").key(item.id.0.to_string()).class_if("current", item.is_current).child(
            if *writing == Some(item.id) {
                name_field(item, &writing, &props.on)
            } else {
                fragment().child(lane(line, item, &props.on)).child(deeds(item, &writing, &props.on)).into()
            },
        )
    }));
    // The menu opens over the stage, which keeps its size.
    el("details")
        .class("branches-menu popup")
        .id("branches")
        .child(el("summary").class("button quiet").child(tn!(
            line.branches.len(),
            "{count} branch",
            "{count} branches"
        )))
        .child(lanes)
        .into()
}

fn lane(line: &Timeline, item: &BranchItem, on: &Callback<Msg>) -> Html {
    let (from, until) = (line.percent(item.from_us).min(97.0), line.percent(item.until_us).min(100.0));
    let bar = format!("left:{from:.2}%;width:{:.2}%", (until - from).max(1.0));
    // The name is where there is room: after the start of the bar, or before it.
    let label = if from < 60.0 { format!("left:{from:.2}%") } else { format!("right:{:.2}%", 100.0 - from) };
    let ends = milliseconds(item.until_us);
    button("lane")
        .id(format!("branch-{}", item.id.0))
        .truth("aria-pressed", item.is_current)
        .title(t!(
            "{name}: from {begins} to {ends} ms",
            name = item.name,
            begins = milliseconds(item.from_us),
            ends
        ))
        .on_click(act(on, Action::Travel(Travel::Switch(item.id))))
        .child(span("bar").style(bar))
        .child(span("name").style(label).child(&item.name))
        .into()
}

fn deeds(
    item: &BranchItem,
    writing: &UseStateHandle<Option<recraft_history::BranchId>>,
    on: &Callback<Msg>,
) -> Html {
    let id = item.id;
    let name = &item.name;
    let rename = {
        let writing = writing.clone();
        move |_: MouseEvent| writing.set(Some(id))
    };
    span("deeds")
        .child((!item.is_current).then(|| {
            icon_button(Icon::Compare, t!("Compare with {name}", name), t!("Compare with “{name}”", name))
                .on_click(act(on, Action::Travel(Travel::Compare(Some(id)))))
        }))
        .child(
            icon_button(Icon::Pen, t!("Rename {name}", name), t!("Rename “{name}”", name)).on_click(rename),
        )
        .child(
            icon_button(Icon::Close, t!("Delete {name}", name), t!("Delete “{name}”", name))
                .on_click(act(on, Action::Travel(Travel::Remove(id)))),
        )
        .into()
}

/// A field for the name of a branch. Enter or leaving the field saves the name, and Escape cancels.
fn name_field(
    item: &BranchItem,
    writing: &UseStateHandle<Option<recraft_history::BranchId>>,
    on: &Callback<Msg>,
) -> Html {
    let id = item.id;
    let keep = {
        let writing = writing.clone();
        let on = on.clone();
        move |event: &Event| {
            on.emit(Msg::Act(Action::Travel(Travel::Rename(id, value_of(event)))));
            writing.set(None);
        }
    };
    let onkeydown = {
        let writing = writing.clone();
        let keep = keep.clone();
        move |event: KeyboardEvent| match event.key().as_str() {
            "Enter" => keep(&event),
            "Escape" => {
                event.prevent_default();
                writing.set(None);
            }
            _ => {}
        }
    };
    let onchange = move |event: Event| keep(&event);
    el("label")
        .class("naming")
        .child(el("span").child(t!("Branch name")))
        .child(
            el("input")
                .class("input")
                .id("branch-name")
                .first_value(item.name.clone())
                .attr("maxlength", "60")
                .on_change(onchange)
                .on_key_down(onkeydown),
        )
        .into()
}

/// The note about the commands that a change in the past has left out.
pub fn later_note(later: &Later, on: &Callback<Msg>) -> Html {
    let missing = later.missing.iter().map(|line| el("li").child(line));
    let keep = button("button").id("keep-later").on_click(act(on, Action::Travel(Travel::KeepLater)));
    div("notice later")
        .id("later")
        .role("alert")
        .child(
            el("div")
                .child(el("p").child(&later.text))
                .child((!later.missing.is_empty()).then(|| el("ul").children(missing)))
                .child(later.can_keep.then(|| keep.child(t!("Keep later commands")))),
        )
        .child(
            icon_button(Icon::Close, t!("Dismiss"), t!("Dismiss"))
                .id("forget-later")
                .on_click(act(on, Action::Travel(Travel::ForgetLater))),
        )
        .into()
}

#[derive(PartialEq)]
pub struct CompareProps {
    pub compared: Rc<Compared>,
    pub on: Callback<Msg>,
}

pub fn comparison(props: &CompareProps) -> Html {
    let compared = &*props.compared;
    let [one, other] = &compared.sides;
    let measured = [one, other].map(|side| figures::values(&side.figures));
    let row = |title: &'static str, value: fn(&Side) -> Html| {
        el("tr")
            .child(el("th").attr("scope", "row").child(title))
            .child(el("td").child(value(one)))
            .child(el("td").child(value(other)))
    };
    section("comparison")
        .id("comparison")
        .label(t!("Comparison of two branches"))
        .child(
            el("header").child(el("h3").child(t!("Two branches"))).child(
                icon_button(Icon::Close, t!("Close the comparison"), t!("Close"))
                    .id("comparison-close")
                    .on_click(act(&props.on, Action::Travel(Travel::Compare(None)))),
            ),
        )
        .child(
            el("p")
                .child(t!("Identical until {until} ms.", until = milliseconds(compared.same_until_us)))
                .child(" ")
                .child(t!("Gaps, elections and latency count from there.")),
        )
        .child(
            el("table")
                .child(
                    el("thead").child(
                        el("tr")
                            .child(el("td"))
                            .child(el("th").attr("scope", "col").child(&one.name))
                            .child(el("th").attr("scope", "col").child(&other.name)),
                    ),
                )
                .child(
                    el("tbody")
                        .child(row(t!("First different command"), |side| timed(side.command.as_ref())))
                        .child(row(t!("First different event"), |side| timed(side.event.as_ref())))
                        .child(row(t!("Ends at"), |side| {
                            fragment().child(milliseconds(side.until_us)).child(" ms").into()
                        }))
                        .children(figures::names().into_iter().enumerate().map(|(nth, name)| {
                            el("tr")
                                .child(el("th").attr("scope", "row").child(name))
                                .children(measured.iter().map(|side| el("td").child(&side[nth])))
                        }))
                        .child(row(t!("Clusters"), |side| {
                            side.clusters.iter().map(|text| el("p").child(text)).collect()
                        }))
                        .child(row(t!("Keys stored"), |side| text(side.keys)))
                        .child(row(t!("Violations"), |side| text(side.violations)))
                        .children(compared.keys.iter().map(|(key, values)| {
                            el("tr")
                                .child(
                                    el("th")
                                        .attr("scope", "row")
                                        .around(&t!("Key {key}", key = SLOT), el("code").child(key)),
                                )
                                .children(values.iter().map(|value| {
                                    el("td").child(value.as_deref().unwrap_or(t!("not set")).to_owned())
                                }))
                        })),
                ),
        )
        .child((compared.more > 0).then(|| {
            p("dim").child(tn!(compared.more, "{count} more key differs.", "{count} more keys differ."))
        }))
        .into()
}

fn timed(what: Option<&(u64, String)>) -> Html {
    match what {
        Some((at_us, text)) => fragment()
            .child(el("time").child(milliseconds(*at_us)).child(" ms"))
            .child(" ")
            .child(text)
            .into(),
        None => span("dim").child(t!("nothing")).into(),
    }
}
