//! The menu of branches. Each branch has a bar for the time in which it was played.

use std::rc::Rc;

use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::{t, tn};
use recraft_session::branches::BranchItem;
use recraft_session::{Action, Travel};
use yew::prelude::*;

use super::model::Timeline;
use crate::browser::{close_popup, focus, value_of};
use crate::msg::Msg;
use crate::ui::element::{button, component, el, fragment, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, icon_button};
use crate::ui::words::milliseconds;

/// The menu. It is empty while the run has only one branch.
pub fn branches_menu(
    timeline: &Rc<Timeline>,
    before: Option<recraft_history::BranchId>,
    on: &Callback<Msg>,
) -> Html {
    component::<Branches>(Props { timeline: timeline.clone(), before, on: on.clone() })
}

#[derive(Properties, PartialEq)]
struct Props {
    timeline: Rc<Timeline>,
    /// The branch that the lanes call Before, if the menu stands there.
    before: Option<recraft_history::BranchId>,
    on: Callback<Msg>,
}

#[component]
fn Branches(props: &Props) -> Html {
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
    let count = tn!(line.branches.len(), "{count} branch", "{count} branches");
    let summary = el("summary").class("button quiet");
    let summary = if let Some(before) = line.branches.iter().find(|item| Some(item.id) == props.before) {
        summary
            .title(count)
            .child(span("word").child(with_brackets(t!(in "run": "Before"), &before.name)))
            .child(Icon::ChevronUp.draw())
    } else {
        summary.child(count)
    };
    // The menu opens over the stage, which keeps its size.
    el("details").class("branches-menu popup").id("branches").child(summary).child(lanes).into()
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
                .on_click(on.reform(move |_: MouseEvent| {
                    close_popup(None);
                    Msg::Act(Action::Travel(Travel::Compare(Some(id))))
                }))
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
            "Enter" => {
                // Otherwise, the key would press the button that gets the focus.
                event.prevent_default();
                keep(&event);
            }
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
