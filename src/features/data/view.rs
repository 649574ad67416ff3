//! The keys and data: which cluster owns which keys, their values, and how much of the log each node has
//! applied.

use recraft_explain::words::lists::ranges;
use recraft_i18n::t;
use recraft_protocol::keys::KeyRange;
use recraft_protocol::types::Index;
use recraft_scene::palette::{Theme, Tone};
use yew::prelude::*;

use crate::features::ViewProps;
use crate::msg::{Msg, StageMsg};
use crate::ui::colour::css;
use crate::ui::element::{SLOT, button, div, el, p, section, span};
use crate::ui::press::{cluster_link, node_link, press};

use super::model::{Applied, Data, Holding, Stored};

pub fn data(props: &ViewProps<Data>) -> Html {
    let data = &props.shown;
    div("data-view")
        .role("region")
        .label(t!("Key ranges and data"))
        .child(
            div("keyline")
                .attr("aria-hidden", "true")
                .children(data.clusters.iter().map(|holding| line(holding, data, props.theme)))
                .child(
                    div("borders").child(el("span").style("left:0").child("…")).children(
                        data.borders
                            .iter()
                            .map(|key| el("span").style(format!("left:{}", share(data.at(key)))).child(key)),
                    ),
                ),
        )
        .children(data.clusters.iter().map(|holding| held(holding, props)))
        .child(data.clusters.is_empty().then(|| p("empty").child(t!("There is no running cluster."))))
        .into()
}

fn share(at: f64) -> String {
    format!("{:.1}%", at * 100.0)
}

/// The key ranges of a cluster, with a dot for each of its keys.
fn line(holding: &Holding, data: &Data, theme: Theme) -> Html {
    let stretch = |range: &KeyRange| {
        let (from, to) = (data.at(&range.start), range.end.as_deref().map_or(1.0, |end| data.at(end)));
        span("stretch").style(format!("left:{};width:{}", share(from), share(to - from)))
    };
    let dot = |(key, _): &(String, String)| span("key").style(format!("left:{}", share(data.at(key))));
    div("track")
        .style(hue(holding, theme))
        .child(span("who").child(holding.id.to_string()))
        .children(holding.ranges.ranges().iter().map(stretch))
        .children(holding.pairs().iter().map(dot))
        .into()
}

fn hue(holding: &Holding, theme: Theme) -> String {
    let ink = |tone| css(holding.hue, 2, tone, theme);
    format!("--hue:{};--tint:{};--word:{}", ink(Tone::Solid), ink(Tone::Tint), ink(Tone::Word))
}

fn held(holding: &Holding, props: &ViewProps<Data>) -> Html {
    let last = holding.nodes.iter().map(|node| node.last).max().unwrap_or(0);
    section("holding")
        .style(hue(holding, props.theme))
        .attr("data-holding", holding.id.to_string())
        .child(
            el("h3")
                .child(span("swatch"))
                .child(cluster_link(&props.on, holding.id))
                .child(span("dim").child(ranges(&holding.ranges))),
        )
        .child(
            el("ul")
                .class("applied")
                .label(t!("How far each node has applied the log"))
                .children(holding.nodes.iter().map(|node| applied(node, last, props))),
        )
        .child(match &holding.copy {
            Some((node, Stored { pairs, more })) if !pairs.is_empty() => div("pairs")
                .children(pairs.iter().map(|(key, value)| {
                    button("kv")
                        .key(key.clone())
                        .on_click(press(&props.on, Msg::Stage(StageMsg::Key(key.clone()))))
                        .title(format!("{key} = {value}"))
                        .child(el("b").child(key))
                        .child(" = ")
                        .child(value)
                }))
                .child((*more > 0).then(|| span("dim small").child(t!("and {more} more", more))))
                .child(span("dim small").around(
                    &t!("according to {node}", node = SLOT),
                    node_link(&props.on, *node, &props.names),
                )),
            _ => p("dim small").child(t!("It has no keys yet.")),
        })
        .into()
}

/// `last` is the highest index in any log of the cluster.
fn applied(node: &Applied, last: Index, props: &ViewProps<Data>) -> Html {
    let share = node.applied.unwrap_or(0) * 100 / last.max(1);
    let says = match node.applied {
        Some(applied) => t!("{applied} of {last}", applied, last = node.last),
        None => t!("down").into(),
    };
    el("li")
        .child(node_link(&props.on, node.node, &props.names))
        .child(span("bar").style(format!("--held:{share}%")))
        .child(span("dim small").child(says))
        .into()
}
