//! The safety checks: what each property means, whether it is true so far, and the evidence of each
//! violation.

use recraft_explain::words::checks::{meaning, title};
use recraft_explain::words::violations;
use recraft_i18n::{t, tn};
use recraft_session::Selection;
use yew::prelude::*;

use super::model::{CheckedProperty, Proof};
use crate::features::ViewProps;
use crate::features::events::told;
use crate::ui::element::{div, el, span};
use crate::ui::icon::Icon;
use crate::ui::press::node_link;
use crate::ui::words::milliseconds;

/// A violation folds the properties that still hold, so that its evidence and the search stay in view.
pub fn checks(props: &ViewProps<Vec<CheckedProperty>>) -> Html {
    let (holding, violated): (Vec<_>, Vec<_>) =
        props.shown.iter().partition(|check| check.violations.is_empty());
    let list = |checks: &[&CheckedProperty]| {
        el("ul")
            .class("checks")
            .label(t!("Safety properties, checked after every event"))
            .children(checks.iter().map(|check| row(check, props)))
    };
    if violated.is_empty() {
        return list(&holding).into();
    }
    let title = tn!(holding.len(), "{count} other property holds", "{count} other properties hold");
    let others = el("details")
        .class("fold")
        .child(el("summary").id("other-checks").child(title))
        .child(list(&holding));
    el("div").child(list(&violated)).child(others).into()
}

fn row(check: &CheckedProperty, props: &ViewProps<Vec<CheckedProperty>>) -> Html {
    let (icon, class, word) = match (check.violations.is_empty(), check.checked) {
        (true, 0) => (Icon::Check, "idle", t!("nothing to check yet")),
        (true, _) => (Icon::Check, "holds", t!("holds")),
        (false, _) => (Icon::Alarm, "violated", t!("violated")),
    };
    el("li")
        .class(class)
        .attr("data-property", format!("{:?}", check.property))
        .attr("data-state", if class == "violated" { "violated" } else { "holds" })
        .child(icon.draw())
        .child(
            el("div")
                .child(el("h3").child(title(check.property)).child(span("state").child(word)))
                .child(el("p").child(meaning(check.property)))
                .children(check.violations.iter().map(|proof| violation(proof, props))),
        )
        .into()
}

fn violation(proof: &Proof, props: &ViewProps<Vec<CheckedProperty>>) -> Html {
    let violation = &proof.violation;
    div("detail")
        .child(
            el("p")
                .child(el("time").child(milliseconds(violation.at_us)).child(" ms"))
                .child(" ")
                .child(el("strong").child(violations::with_cause(violation, &props.names)))
                .child(" ")
                .child(
                    span("names").children(
                        violation.nodes.iter().map(|&node| node_link(&props.on, node, &props.names)),
                    ),
                ),
        )
        .child(el("ol").class("evidence").label(t!("The events that prove it")).children(
            proof.evidence.iter().map(|line| {
                let target = Selection::Event(line.event.seq);
                let selected = props.selection == Some(target);
                el("li").child(told(target, line.event.at_us, &line.sentence().text, selected, &props.on))
            }),
        ))
        .into()
}
