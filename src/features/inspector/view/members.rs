//! The editor of a membership change: which nodes join, which leave, and the quorums of each step.

use std::rc::Rc;

use recraft_explain::words::refusals::refusal;
use recraft_i18n::NodeNames;
use recraft_i18n::t;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::NodeSet;
use recraft_session::Action;
use recraft_session::draft::{only_copy, toggle};
use recraft_session::extensions::membership_schemes;
use recraft_sim::command::Command;
use yew::prelude::*;

use super::parts::{edit, finish};
use crate::browser::{show_choice, value_of};
use crate::features::inspector::cards::ClusterCard;
use crate::features::inspector::members::MembersDraft;
use crate::msg::Msg;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, div, el, p, section, span};
use crate::ui::press::send;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub card: Rc<ClusterCard>,
    pub names: NodeNames,
    pub on: Callback<Msg>,
}

#[component]
pub fn MembersEditor(props: &Props) -> Html {
    let names = &props.names;
    let card = &props.card;
    let draft = use_state(|| MembersDraft::new(card.id));
    let mut current = (*draft).clone();
    current.keep(&card.config.members, &card.spares);
    // A node that is created here is also chosen to join.
    let new_node = {
        let on = props.on.clone();
        let node = card.next_node;
        edit(&draft, move |next, _: MouseEvent| {
            on.emit(Msg::Act(Action::Do(Command::AddSpare { node })));
            next.add.insert(node);
        })
    };
    // A checkbox for each node, which adds it to a set of the draft.
    let choices =
        |name: &str, nodes: &NodeSet, chosen: &NodeSet, set: fn(&mut MembersDraft) -> &mut NodeSet| {
            div("row").children(nodes.iter().map(|node| {
                let onchange = edit(&draft, move |next, _: Event| toggle(set(next), node));
                checkbox(format!("{name}-{node}"), chosen.contains(node), onchange)
                    .key(node.0)
                    .child(names.of(node))
            }))
        };
    let members = card.config.members.union(&current.add).without(&current.remove);
    let warning = (!current.is_empty()).then(|| only_copy(&members, &card.config.ranges, names)).flatten();
    let is_possible = current.plan(&card.config, card.settings.extensions.membership).is_ok();
    section("editor")
        .id("members-editor")
        .label(t!("Change the members of {cluster}", cluster = card.id))
        .child(el("fieldset").child(el("legend").class("label").child(t!("Remove"))).child(choices(
            "leave",
            &card.config.members,
            &current.remove,
            |draft| &mut draft.remove,
        )))
        .child(
            el("fieldset").child(el("legend").class("label").child(t!("Add"))).child(
                // The button comes first, so that a new checkbox does not push it away.
                div("row")
                    .child(button("button").id("add-spare").on_click(new_node).child(t!("New node")))
                    .child(choices("join", &card.spares, &current.add, |draft| &mut draft.add)),
            ),
        )
        .child(method(card.settings, &props.on))
        .child(steps(&current, card, names))
        .child(warning.map(|text| p("note warn").role("status").child(text)))
        .child(div("row").child(finish(
            "change-members",
            t!("Change members"),
            if is_possible { current.command() } else { None },
            &props.on,
        )))
        .into()
}

/// The method is a setting of the whole run, so choosing one gives a command.
fn method(settings: Settings, on: &Callback<Msg>) -> Element {
    let choose = send(on, move |event: Event| {
        let mut settings = settings;
        let chosen = membership_schemes().get(value_of(&event).parse::<usize>().ok()?)?.1;
        // A task can refuse the command. Only the run decides what the menu shows.
        show_choice(
            &event,
            membership_schemes().iter().position(|(_, scheme)| *scheme == settings.extensions.membership)?,
        );
        settings.extensions.membership = chosen;
        Some(Msg::Act(Action::Do(Command::SetSettings { settings })))
    });
    let options = membership_schemes().into_iter().enumerate().map(|(index, (name, scheme))| {
        el("option")
            .value(index.to_string())
            .attr("selected", scheme == settings.extensions.membership)
            .child(name)
    });
    let menu = el("select").class("select").id("members-method").key(settings.extensions.membership as usize);
    el("label")
        .class("field")
        .child(el("span").child(t!("Method")))
        .child(menu.on_change(choose).children(options))
}

fn steps(draft: &MembersDraft, card: &ClusterCard, names: &NodeNames) -> Html {
    if draft.is_empty() {
        return p("dim small")
            .child(t!("You can add any number of nodes at once, but you can only remove fewer than a quorum at once."))
            .into();
    }
    match draft.plan(&card.config, card.settings.extensions.membership) {
        Err(reason) => p("note bad").role("status").child(refusal(&reason, names)).into(),
        Ok(steps) => el("ol")
            .class("outcome")
            .label(t!("Steps"))
            .children(steps.iter().map(|step| {
                el("li")
                    .child(el("strong").child(step.name))
                    .child(el("span").child(t!(
                        "{quorum} of {members}",
                        quorum = step.quorum,
                        members = step.members
                    )))
                    .child(span("dim").child(if step.larger {
                        t!("more than a majority, so that it overlaps every earlier quorum")
                    } else {
                        t!("a majority")
                    }))
            }))
            .into(),
    }
}
