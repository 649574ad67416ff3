//! The controls of the network: latency, loss and partitions.

use recraft_i18n::NodeNames;
use recraft_i18n::t;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::NodeSet;
use recraft_session::Action;
use recraft_session::draft::toggle;
use recraft_sim::command::Command;
use recraft_sim::setup::NetworkSetup;
use yew::prelude::*;

use super::parts::{edit, folded};
use crate::msg::Msg;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{button, div, el};
use crate::ui::press::unless;
use crate::ui::slider::{self, slider};

const LATENCY_MS_MAX: u64 = 150;
const LOSS_PERCENT_MAX: u64 = 60;

/// A latency between two thirds and four thirds of `ms`. For 15 ms, this is 10 to 20 ms.
fn around(ms: u64) -> Delay {
    Delay { min_us: ms * 2000 / 3, max_us: ms * 4000 / 3 }
}

/// The reverse of [`around`], which has rounded both ends down.
const fn middle_ms(latency: Delay) -> u64 {
    (latency.min_us + latency.max_us + 1000) / 2000
}

pub fn network(network: NetworkSetup, on: &Callback<Msg>) -> Html {
    let set = |network| Msg::Act(Action::Do(Command::SetNetwork { network }));
    let percent = |percent: u64| format!("{percent} %");
    let loss = u64::from(network.loss_ppm) / 10_000;
    div("sliders")
        .child(slider(slider::Props {
            id: "latency",
            name: t!("Latency"),
            value: middle_ms(network.latency),
            range: 1..=LATENCY_MS_MAX,
            words: spread(network.latency),
            words_for: Callback::from(|ms| spread(around(ms))),
            on_change: on.reform(move |ms| set(NetworkSetup { latency: around(ms), ..network })),
        }))
        .child(slider(slider::Props {
            id: "loss",
            name: t!("Loss"),
            value: loss,
            range: 0..=LOSS_PERCENT_MAX,
            words: percent(loss),
            words_for: Callback::from(percent),
            on_change: on.reform(move |percent: u64| {
                set(NetworkSetup { loss_ppm: percent as u32 * 10_000, ..network })
            }),
        }))
        .into()
}

pub fn spread(delay: Delay) -> String {
    format!("{}–{} ms", delay.min_us / 1000, delay.max_us / 1000)
}

#[derive(Properties, PartialEq)]
pub struct PartitionProps {
    pub nodes: NodeSet,
    pub names: NodeNames,
    pub on: Callback<Msg>,
}

/// Separates some nodes from the others.
#[component]
pub fn Partition(props: &PartitionProps) -> Html {
    let side = use_state(NodeSet::new);
    let chosen = side.intersection(&props.nodes);
    let cut = Action::Do(Command::Partition { groups: vec![chosen.clone()] });
    let is_whole = chosen.is_empty() || chosen.len() == props.nodes.len();
    let why_not = is_whole.then(|| t!("Choose some nodes first, but not all."));
    folded("partition-section", t!("Partition"), None)
        .class("partition")
        .child(
            el("fieldset")
                .child(
                    el("legend")
                        .class("label")
                        .child(t!("Nodes on one side (the others are on the other side)")),
                )
                .child(div("row").children(props.nodes.iter().map(|node| {
                    let onchange = edit(&side, move |next, _: Event| toggle(next, node));
                    checkbox(format!("side-{node}"), chosen.contains(node), onchange)
                        .key(node.0)
                        .child(props.names.of(node))
                }))),
        )
        .child(unless(
            button("button wide").id("partition").child(t!("Partition the network")),
            why_not,
            cut,
            &props.on,
        ))
        .into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_slider_stays_at_each_latency_that_it_sets() {
        for ms in 1..=LATENCY_MS_MAX {
            assert_eq!(middle_ms(around(ms)), ms);
        }
    }
}
