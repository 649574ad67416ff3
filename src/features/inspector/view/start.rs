//! The inspector when nothing is selected: more things to try, and the settings of the network and the load.

use recraft_words::t;
use yew::prelude::*;

use super::key_form::key_form;
use super::network::{Partition, PartitionProps, network};
use super::parts::{action_grid, titled};
use crate::features::inspector::cards::StartCard;
use crate::msg::{Dialog, LanesMsg, Msg};
use crate::session::Action;
use crate::session::acts::LOAD_CLIENTS;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, component, div, el, fragment};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press, send};

pub fn start_card(card: &StartCard, props: &super::Props) -> Html {
    let super::Props { closes, has_own_run, on, names, .. } = props;
    let way_back = || {
        button("button")
            .id("own-run")
            .on_click(press(on, Msg::Act(Action::OpenOwnRun)))
            .child(t!("Back to your run"))
    };
    let open = |id: &'static str, title: &'static str, dialog: Dialog, name: &'static str| {
        button("button").id(id).title(title).on_click(press(on, Msg::Open(Some(dialog)))).child(name)
    };
    div("card start")
        .key("start")
        .child(has_own_run.then(way_back))
        .child(
            el("section")
                .child(el("header").child(el("h2").child(t!("More to try"))).child(closes.then(|| {
                    icon_button(Icon::Close, t!("Close"), t!("Close (Esc)"))
                        .id("more-close")
                        .on_click(press(on, Msg::More(false)))
                })))
                .child(
                    div("actions")
                        .child(props.has_pins.then(|| pin_buttons(on)))
                        .child(open(
                            "library",
                            t!("Elections, figures from the papers, splits, merges, deliberate mistakes"),
                            Dialog::Library,
                            t!("Scenarios…"),
                        ))
                        .child(open(
                            "protocol",
                            t!("Timing and Raft extensions"),
                            Dialog::Protocol,
                            t!("Protocol…"),
                        ))
                        .child(
                            open(
                                "mistakes",
                                t!("See how Raft fails if one rule is missing"),
                                Dialog::Mistakes,
                                t!("Break a rule…"),
                            )
                            .class("wide"),
                        ),
                ),
        )
        .child(props.legend.clone())
        .child(titled(t!("Read or write a key")).child(key_form(0, &card.asking, on)).child(load(card, on)))
        .child(
            titled(t!("Network"))
                .child(network(card.network, on))
                .child(
                    open(
                        "environment",
                        t!("Regions, single links, disks that take time, and clients"),
                        Dialog::Environment,
                        t!("Regions, links and disks…"),
                    )
                    .class("wide"),
                )
                .child(action_grid(card.acts.iter().filter(|act| act.id != "load"), on))
                .child((!card.cut).then(|| {
                    component::<Partition>(PartitionProps {
                        nodes: card.nodes.clone(),
                        names: names.clone(),
                        on: on.clone(),
                    })
                })),
        )
        .into()
}

fn pin_buttons(on: &Callback<Msg>) -> Element {
    let sends = |id, msg| button("button").id(id).on_click(press(on, Msg::Lanes(msg)));
    fragment()
        .child(sends("more-random", LanesMsg::RandomFaults).child(t!("Random faults")))
        .child(sends("more-note", LanesMsg::AddNote).child(t!("Add a note")))
}

fn load(card: &StartCard, on: &Callback<Msg>) -> Html {
    let running = card.load > 0;
    let toggle = card.acts.iter().find(|act| act.id == "load").and_then(|act| act.does.clone().ok());
    let toggled = send(on, move |_: Event| toggle.clone().map(Msg::Act));
    checkbox("load", running, toggled)
        .child(t!(
            "{count} clients read and write all the time",
            count = if running { card.load } else { LOAD_CLIENTS }
        ))
        .into()
}
