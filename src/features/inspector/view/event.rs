//! The inspectors of events and of log entries.

use recraft_i18n::{NodeNames, t};
use recraft_session::{Action, Selection, Travel, time_fact};
use recraft_sim::flight::FlightId;
use yew::prelude::*;

use super::parts::{action_row, folded, heading, titled};
use crate::features::inspector::cards::{EntryCard, EventCard};
use crate::msg::{Msg, RulebookMsg, RulesMsg};
use crate::ui::element::{Element, SLOT, button, div, el, fragment, p, span, text};
use crate::ui::fact::fact;
use crate::ui::icon::Icon;
use crate::ui::press::{act, cluster_link, link, node_link, press};
use crate::ui::words::milliseconds;

pub fn event_card(card: &EventCard, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let event = &card.line.event;
    let sentence = card.line.sentence();
    let role = t!("event {seq}", seq = event.seq);
    let nodes = &sentence.nodes;
    let cluster = sentence.cluster;
    let message = |(flight, text): &(FlightId, String)| link(on, Selection::Flight(*flight), text);
    let go_there = button("button")
        .id("go-there")
        .title(t!("Show everything as it was at this moment"))
        .on_click(act(on, Action::Travel(Travel::ToEvent(event.seq))))
        .child(t!("Go to this moment"));
    let opens_rule = if card.is_of_asked_rule {
        Some(Msg::Rules(RulesMsg::Decided(event.seq)))
    } else {
        card.rule_line.map(|line| Msg::Rulebook(RulebookMsg::See(line, Some(event.seq))))
    };
    let see_rule = opens_rule.map(|msg| {
        button("button")
            .id("see-rule")
            .title(t!("Show the rule that decided this, with its values"))
            .on_click(press(on, msg))
            .child(t!("See the rule"))
    });
    div("card event")
        .key("event")
        .attr("data-event", event.seq.to_string())
        .child(heading(sentence.kind.title(), &role, None, on))
        .child(p("say").child(&sentence.text))
        .child(
            el("dl")
                .class("facts")
                .child(fact(t!("When"), format!("{} ms", milliseconds(event.at_us))))
                .child((!nodes.is_empty()).then(|| {
                    fact(
                        t!("Nodes"),
                        span("names").children(nodes.iter().map(|&node| node_link(on, node, names))),
                    )
                }))
                .child(cluster.map(|cluster| fact(t!("Cluster"), cluster_link(on, cluster))))
                .child(card.cause.as_ref().map(|cause| fact(t!("Caused by"), message(cause)))),
        )
        .child(action_row().child(walk(card.along.as_deref(), on)).child(go_there).child(see_rule))
        .child((!card.sent.is_empty()).then(|| {
            let count = card.sent.len() + card.more;
            folded("messages-sent", t!("Messages sent"), Some(count.to_string())).child(
                el("ul")
                    .class("sent")
                    .children(card.sent.iter().map(|sent| el("li").child(message(sent))))
                    .child(
                        (card.more > 0)
                            .then(|| el("li").class("dim").child(t!("and {more} more", more = card.more))),
                    ),
            )
        }))
        .into()
}

/// The buttons for the previous and the next event.
fn walk(along: Option<&str>, on: &Callback<Msg>) -> Element {
    let label = match along {
        Some(name) => t!("Events of {name}", name),
        None => t!("Events").to_owned(),
    };
    let button = |id: &'static str, onward: bool, title: &'static str, icon: Icon, name: &'static str| {
        button("button")
            .id(id)
            .title(title)
            .on_click(act(on, Action::Walk { onward }))
            .child(icon.draw())
            .child(name)
    };
    div("walk")
        .role("group")
        .label(label)
        .child(button("event-before", false, t!("Previous event ([)"), Icon::Previous, t!("Previous")))
        .child(button("event-after", true, t!("Next event (])"), Icon::Following, t!(in "event": "Next")))
}

pub fn entry_card(card: &EntryCard, props: &super::Props) -> Html {
    let super::Props { on, names, .. } = props;
    let links = |nodes: Vec<_>| {
        if nodes.is_empty() {
            span("dim").child(t!("no nodes"))
        } else {
            span("names").children(nodes.into_iter().map(|node| node_link(on, node, names)))
        }
    };
    let held = |committed: Option<bool>| {
        let those = card.held.iter().filter(|(_, knows)| committed.is_none_or(|wanted| wanted == *knows));
        links(those.map(|&(node, _)| node).collect())
    };
    div("card")
        .key("entry")
        .attr("data-entry-card", card.id.to_string())
        .child(heading(
            &t!("Entry {index}", index = card.id.index),
            &t!("of {cluster}", cluster = card.cluster),
            None,
            on,
        ))
        .child(props.why.clone())
        .child(p("say mono").child(&card.text))
        .child(card.boundary.then(|| {
            p("note").child(t!("This entry ends the epoch. The entries after it belong to another cluster."))
        }))
        .child(
            el("dl")
                .class("facts")
                .child({
                    let (name, value) = time_fact(card.id.at);
                    fact(name, text(value))
                })
                .child(fact(t!("Cluster"), cluster_link(on, card.cluster)))
                .child(fact(t!("In the log of"), held(None)))
                .child(fact(
                    t!("Committed"),
                    if card.held.iter().any(|(_, knows)| *knows) {
                        fragment().around(&t!("according to {nodes}", nodes = SLOT), held(Some(true)))
                    } else {
                        span("dim").child(t!("not as far as these nodes know"))
                    },
                )),
        )
        .child((!card.others.is_empty()).then(|| {
            titled(t!("Other entries at this index")).child(el("ul").class("sent").children(
                card.others.iter().map(|&(node, id)| {
                    el("li")
                        .around(
                            &t!(
                                "{node} has one from {at}",
                                node = SLOT,
                                at = recraft_explain::words::lists::time(id.at)
                            ),
                            node_link(on, node, names),
                        )
                        .child(" ")
                        .child(link(on, Selection::Entry(card.cluster, id), t!("show it")))
                }),
            ))
        }))
        .child(action_row().child(walk(None, on)))
        .child(props.variants.clone())
        .into()
}
