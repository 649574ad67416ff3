//! The editor of a forced recovery: the survivors, and the writes that they would lose.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::ClusterId;
use recraft_session::Action;
use recraft_session::recovery::RecoveryPlan;
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, div, el, p, section};
use crate::ui::press::{act, send};

pub fn recovery_editor(
    cluster: ClusterId,
    plan: &RecoveryPlan,
    on: &Callback<Msg>,
    names: &NodeNames,
) -> Element {
    let choices = div("row").children(plan.candidates.iter().map(|node| {
        let toggle = send(on, move |_: Event| Some(Msg::Act(Action::ToggleSurvivor(node))));
        checkbox(format!("survivor-{node}"), plan.survivors.contains(node), toggle)
            .key(node.0)
            .child(names.of(node))
    }));
    let status = el("div").id("recovery-forecast").role("status");
    let forecast = match &plan.forecast {
        Err(why_not) => status.child(p("note bad").child(why_not)),
        Ok(forecast) => status.child(p("note").class_if("bad", !forecast.is_lossless).child(&forecast.loss)),
    };
    let warnings = plan.forecast.iter().flat_map(|forecast| &forecast.warnings);
    let recover = button("button primary grow")
        .id("recover")
        .once()
        .attr("disabled", plan.forecast.is_err())
        .on_click(act(on, Action::Recover(cluster, plan.survivors.clone())))
        .child(t!("Force recovery"));
    let cancel = button("button").on_click(act(on, Action::Edit(None))).child(t!("Cancel"));
    section("editor")
        .id("recovery-editor")
        .label(t!("Forced recovery"))
        // On a phone, only the beginning is in sight above the button.
        .child(forecast)
        .child(el("fieldset").child(el("legend").class("label").child(t!("Survivors"))).child(choices))
        .children(warnings.map(|warning| p("dim small").child(warning)))
        .child(p("dim small").child(t!(
            "The lab stops the survivors, and restarts them as the only members. They keep the most up-to-date of their logs."
        )))
        .child(div("row").child(recover).child(cancel))
}
