//! The inspector of a node: its state, what it waits for, and how to change it.

use recraft_i18n::{NodeNames, t, tn};
use recraft_scene::palette::{Theme, Tone, step_of_term};
use recraft_session::{Part, time_fact};
use yew::prelude::*;

use super::key_form::key_form;
use super::links::{self, Links};
use super::parts::{
    actions, data, data_hint, folded, heading, heading_with, rare_actions, recent, role_in, titled, waiting,
};
use super::variables::variables;
use crate::features::inspector::cards::NodeCard;
use crate::msg::Msg;
use crate::ui::colour::css;
use crate::ui::element::{Element, SLOT, component, div, el, fragment, p, span, text};
use crate::ui::fact::fact;
use crate::ui::press::{change_in_sandbox, cluster_link, node_link};

pub fn node_card(card: &NodeCard, props: &super::Props) -> Html {
    let super::Props { theme, ref on, ref names, .. } = *props;
    let node = card.id;
    let links = component::<Links>(links::Props {
        names: names.clone(),
        node,
        links: card.links.clone(),
        no_cut: card.no_cut.clone(),
        on: on.clone(),
    });
    let linked_role = match card.cluster {
        Some(cluster) if !card.plain => {
            fragment().around(&role_in(card.title, card.is_leader, SLOT), cluster_link(on, cluster))
        }
        _ => fragment().child(card.title),
    };
    div("card node")
        .key("node")
        .attr("data-inspecting", card.id.to_string())
        .child(heading_with(&names.of(node), Some(linked_role), swatch(card, theme), on))
        .child(p("subtitle").id("next-timer").child(next_timer(card)))
        .child(card.caution.as_ref().map(|warning| p("note warn").id("node-caution").child(warning)))
        .child(variables(card, theme, on, names))
        .child(actions(card.acts.iter(), on))
        // It comes and goes while the run plays, and must not move the buttons.
        .child(waiting(None, &card.waits, names))
        .child(props.crown.clone())
        .child(requests(card, on))
        .child(
            folded("more-acts", t!("Links, disk and clock"), None)
                .child(div("").child(links).child(rare_actions(card.acts.iter(), on))),
        )
        .child(
            folded("whole-state", t!("Full state and latest events"), None)
                .child(div("").child(whole(card)).child(recent(&card.recent, on))),
        )
        .into()
}

fn swatch(card: &NodeCard, theme: Theme) -> Option<String> {
    card.hue.map(|hue| css(hue, step_of_term(card.variables.at.term), Tone::Solid, theme))
}

fn next_timer(card: &NodeCard) -> String {
    match card.timer {
        Some((timer, left_us)) => t!("{timer} in {left} ms", timer, left = left_us / 1000),
        None => t!("No timer is running").into(),
    }
}

/// Its copy of the data, and the form that asks it. `None` while it is down.
fn requests(card: &NodeCard, on: &Callback<Msg>) -> Option<Element> {
    let copy = card.data.as_ref()?;
    let form = card
        .cluster
        .map(|_| titled(t!("Ask this node to write or read")).child(key_form(card.id.0, &card.asking, on)));
    Some(
        folded("data-section", t!("Data, reads and writes"), Some(data_hint(copy)))
            .child(div("").child(titled(t!("Its copy of the data")).child(data(copy))).child(form)),
    )
}

/// In a story, the card has no forms. It leads to the Sandbox, where time runs.
pub fn node_of_story(card: &NodeCard, theme: Theme, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let role = match card.cluster {
        Some(cluster) if !card.plain => role_in(card.title, card.is_leader, cluster),
        _ => card.title.into(),
    };
    let card = div("card node of-story")
        .attr("data-inspecting", card.id.to_string())
        .child(heading(&names.of(card.id), &role, swatch(card, theme), on))
        .child(change_in_sandbox(on).class("to-sandbox"))
        .child(p("dim").child(card.meaning))
        .child(waiting(None, &card.waits, names))
        .child(facts(card, on, names))
        .child(card.data.as_ref().map(|copy| titled(t!("Its copy of the data")).child(data(copy))));
    div("inspector").child(card).into()
}

/// The state in plain words, without the names of the papers.
fn facts(card: &NodeCard, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let none = || span("dim").child(t!("none")).into();
    let named = |node| if node == card.id { text(t!("itself")) } else { node_link(on, node, names) };
    let leader = card.leader.map_or_else(|| span("dim").child(t!("unknown")).into(), named);
    let (name, value) = time_fact(card.variables.at);
    let time = fact(name, text(value));
    let vote = fact(t!("Voted for"), card.variables.voted_for.map_or_else(none, named));
    let log = fact(t!("Log"), tn!(card.variables.last, "{count} entry", "{count} entries"));
    let cluster = (!card.plain)
        .then(|| fact(t!("Cluster"), card.cluster.map_or_else(none, |cluster| cluster_link(on, cluster))));
    let Some(commit) = card.variables.commit else {
        return fragment()
            .child(
                titled(t!("On disk"))
                    .child(el("dl").class("facts").child(cluster).child(time).child(vote).child(log)),
            )
            .child(
                titled(t!("Was in memory, now lost")).child(
                    el("dl")
                        .class("facts")
                        .child(fact(t!("Committed"), span("dim").child(t!("unknown while it is down"))))
                        .child(fact(t!("Data"), span("dim").child(t!("rebuilt from the log")))),
                ),
            )
            .into();
    };
    el("dl")
        .class("facts")
        .child(cluster)
        .child(time)
        .child(fact(t!("Leader"), leader))
        .child(vote)
        .child(log)
        .child(fact(t!("Committed"), t!("up to {commit}", commit)))
        .child(
            card.timer.as_ref().map(|(name, left_us)| fact(name, t!("in {left} ms", left = left_us / 1000))),
        )
        .into()
}

/// The whole state of the node, with the changes of its last event.
fn whole(card: &NodeCard) -> Html {
    let part = |((name, value), before): (&Part, Option<&str>)| {
        el("div").class_if("changed", before.is_some()).child(el("dt").child(*name)).child(
            el("dd")
                .child(value)
                .child(before.map(|before| span("before").child(t!(" was {before}", before)))),
        )
    };
    el("dl").class("facts whole").children(card.state.parts().map(part)).into()
}
