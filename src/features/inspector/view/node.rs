//! The inspector of a node: its role and why, what it waits for, and how to change it.

use recraft_scene::palette::{Theme, Tone, step_of_term};
use recraft_words::{NodeNames, t, tn};
use yew::prelude::*;

use super::key_form::key_form;
use super::links::{self, Links};
use super::parts::{actions, data, heading, recent, titled, waiting};
use crate::features::inspector::cards::{NodeCard, Peer};
use crate::msg::Msg;
use crate::session::{Part, time_fact};
use crate::ui::colour::css;
use crate::ui::element::{button, component, div, el, fragment, p, span, text};
use crate::ui::fact::fact;
use crate::ui::press::{cluster_link, node_link, press};

pub fn node_card(card: &NodeCard, props: &super::Props) -> Html {
    let super::Props { theme, ref on, ref names, .. } = *props;
    let node = card.id;
    let swatch = card.hue.map(|hue| css(hue, step_of_term(card.at.term), Tone::Solid, theme));
    div("card node")
        .key("node")
        .attr("data-inspecting", card.id.to_string())
        .child(heading(&names.of(card.id), &card.role, swatch, on))
        .child(props.why.clone())
        .child(actions(card.acts.iter(), on))
        .child(props.crown_button.clone())
        .child(
            (card.up && card.cluster.is_some()).then(|| {
                titled(t!("Ask this node to write or read")).child(key_form(node.0, &card.asking, on))
            }),
        )
        .child(component::<Links>(links::Props {
            names: names.clone(),
            node,
            links: card.links.clone(),
            no_cut: card.no_cut.clone(),
            on: on.clone(),
        }))
        .child(p("dim").child(card.meaning))
        .child(waiting(None, &card.waits, names))
        .child(facts(card, on, names))
        .child(
            (!card.peers.is_empty())
                .then(|| titled(t!("Replication progress")).child(peers(card, on, names))),
        )
        .child(card.data.as_ref().map(|copy| titled(t!("Its copy of the data")).child(data(copy))))
        .child(whole(card))
        .child(recent(&card.recent, on))
        .into()
}

/// In a story, the card has no forms. It leads to the Sandbox, where time runs.
pub fn node_of_story(card: &NodeCard, theme: Theme, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let swatch = card.hue.map(|hue| css(hue, step_of_term(card.at.term), Tone::Solid, theme));
    let to_sandbox = button("button to-sandbox").id("to-sandbox").on_click(press(on, Msg::PlayInSandbox));
    let card = div("card node")
        .attr("data-inspecting", card.id.to_string())
        .child(heading(&names.of(card.id), &card.role, swatch, on))
        .child(to_sandbox.child(t!("Change it in the Sandbox")))
        .child(p("dim").child(card.meaning))
        .child(waiting(None, &card.waits, names))
        .child(facts(card, on, names))
        .child(card.data.as_ref().map(|copy| titled(t!("Its copy of the data")).child(data(copy))));
    div("inspector").child(card).into()
}

fn facts(card: &NodeCard, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let none = || span("dim").child(t!("none")).into();
    let named = |node| if node == card.id { text(t!("itself")) } else { node_link(on, node, names) };
    let leader = card.leader.map_or_else(|| span("dim").child(t!("unknown")).into(), named);
    let (name, value) = time_fact(card.at);
    let time = fact(name, text(value));
    let vote = fact(t!("Voted for"), card.voted_for.map_or_else(none, named));
    let log = fact(t!("Log"), tn!(card.last, "{count} entry", "{count} entries"));
    let cluster = (!card.plain)
        .then(|| fact(t!("Cluster"), card.cluster.map_or_else(none, |cluster| cluster_link(on, cluster))));
    let Some(commit) = card.commit else {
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
    el("details")
        .class("whole")
        .child(el("summary").id("whole-state").child(t!("Full state")))
        .child(el("dl").class("facts").children(card.state.parts().map(part)))
        .into()
}

fn peers(card: &NodeCard, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let last = card.last.max(1);
    let share = |index: u64| index.min(last) * 100 / last;
    let row = |peer: &Peer| {
        el("li")
            .key(peer.node.0)
            .child(node_link(on, peer.node, names))
            .child(span("bar").style(format!("--held:{}%", share(peer.matched))))
            .child(span("dim small").child(known(peer, card.last)))
    };
    el("ul").class("peers").children(card.peers.iter().map(row)).into()
}

/// How much of another node's log the leader knows. Also says if that node is down, which the leader does not
/// know.
fn known(peer: &Peer, last: u64) -> String {
    let held = match peer.matched {
        0 => t!("not known yet").to_owned(),
        matched => t!("{matched} of {last}", matched, last),
    };
    if peer.up { held } else { t!("{held}; down", held) }
}
