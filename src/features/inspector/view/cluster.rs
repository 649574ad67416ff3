//! The inspector of a cluster: its members, its current reconfiguration, its origin, and how to change it.

use std::rc::Rc;

use recraft_explain::words::keys::keys_alone;
use recraft_explain::words::{lists, reconfiguration};
use recraft_i18n::punctuation::signs;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::config::Stage;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scene::palette::{Theme, Tone};
use recraft_session::draft::{Draft, Planned};
use recraft_session::{Action, Editor};
use recraft_sim::command::Command;
use yew::prelude::*;

use super::key_form::key_form;
use super::members::{self, MembersEditor};
use super::merge::merge_editor;
use super::parts::{actions, data, data_hint, folded, heading, rare_actions, role_in, titled, waiting};
use super::recovery::recovery_editor;
use super::split::split_editor;
use crate::features::ViewProps;
use crate::features::inspector::cards::{ClusterCard, Member};
use crate::features::quorums::view::counts;
use crate::msg::Msg;
use crate::ui::colour::css;
use crate::ui::element::{Element, SLOT, button, div, el, keyed, p, span};
use crate::ui::fact::fact;
use crate::ui::press::{act, cluster_link, node_link};

pub fn cluster_card(card: &Rc<ClusterCard>, props: &super::Props) -> Html {
    let super::Props { editor, theme, ref on, ref names, .. } = *props;
    let swatch = Some(css(card.hue, 2, Tone::Solid, theme));
    let frame = div("card cluster")
        .key("cluster")
        .attr("data-inspecting", card.id.to_string())
        .child(heading(&card.id.to_string(), &standing(card), swatch, on))
        .child(props.why.clone());
    if card.ended {
        return frame.child(p("dim").child(meaning(card))).child(descendants(card, on)).into();
    }
    let editor = open_editor(card, editor, props.planned.as_ref(), theme, on, names);
    let other_changes = if editor.is_none() { rare_actions(card.acts.iter(), on) } else { None };
    // An editor takes the place of this element, so the keyboard focus moves from an action to the first field.
    let overview = || {
        div("overview")
            .child(member_table(card, on, names))
            .child(facts(card, on))
            .child(actions(card.acts.iter(), on))
    };
    frame
        .child(editor.unwrap_or_else(overview))
        // It comes and goes while the run plays, and must not move the buttons.
        .child(stage(card, names))
        .child(props.variants.clone())
        .child((!props.has_quorums_below).then(|| quorum_section(card, props)))
        .child(data_section(card, on, names))
        .child(learners(card, on, names))
        .child(
            other_changes
                .map(|buttons| folded("more-acts", t!("Recovery and the manager"), None).child(buttons)),
        )
        .into()
}

fn member_table(card: &ClusterCard, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let row = |member: &Member| {
        let role = match member.cluster {
            Some(other) if other != card.id => role_in(member.title, member.is_leader, other),
            _ => member.title.into(),
        };
        let vote = match member.voted_for {
            Some(node) => el("td").child(names.of(node)),
            None => el("td").class("dim").child(t!("none")),
        };
        el("tr")
            .key(member.node.0)
            .id(format!("member-{}", member.node))
            .child(el("th").attr("scope", "row").child(node_link(on, member.node, names)))
            .child(el("td").class_if("leads", card.leader == Some(member.node)).child(role))
            .child(el("td").child(el("b").child(member.term.to_string())))
            .child(vote)
            .child(el("td").child(member.last))
    };
    let columns = [
        t!(in "column": "role"),
        t!(in "column": "term"),
        t!(in "column": "vote"),
        t!(in "column": "last entry"),
    ];
    let head =
        el("tr").child(el("td")).children(columns.map(|name| el("th").attr("scope", "col").child(name)));
    el("table")
        .class("values members")
        .label(t!("Members"))
        .child(el("thead").child(head))
        .child(el("tbody").children(card.members.iter().map(row)))
}

fn quorum_section(card: &ClusterCard, props: &super::Props) -> Element {
    let super::Props { theme, ref on, ref names, .. } = *props;
    let counts = card.quorums.clone().map(|shown| {
        counts(&ViewProps { shown, selection: None, theme, names: names.clone(), on: on.clone() })
    });
    // While no node is in the cluster, there is nothing to count.
    let counts = counts.unwrap_or_else(|| p("").child(quorums(card, names)).into());
    folded("quorum-section", t!("Quorums"), None).child(
        div("")
            .style(format!("--hue:{}", css(card.hue, 2, Tone::Solid, theme)))
            .child(counts)
            .child(p("dim small").child(meaning(card))),
    )
}

/// The data of the cluster, the node from which it was read, and the form for requests.
fn data_section(card: &ClusterCard, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let stored = card.data.as_ref().map(|(from, copy)| {
        let words = if card.leader == Some(*from) {
            t!("According to {node}, the leader.", node = SLOT)
        } else {
            t!("According to {node}, which has applied the most entries.", node = SLOT)
        };
        titled(t!("Stored data"))
            .child(data(copy))
            .child(p("dim small").around(&words, node_link(on, *from, names)))
    });
    let form = titled(t!("Read or write its keys")).child(key_form(card.id.0, &card.asking, on));
    let hint = card.data.as_ref().map(|(_, copy)| data_hint(copy));
    folded("data-section", t!("Data, reads and writes"), hint).child(div("").child(stored).child(form))
}

fn list(items: impl Iterator<Item = Html>) -> Html {
    span("names").children(items).into()
}

fn facts(card: &ClusterCard, on: &Callback<Msg>) -> Html {
    let ranges = &card.config.ranges;
    el("dl")
        .class("facts")
        // Before the first split or merge, there is only one epoch, and the cluster owns all keys.
        .child((card.epoch > 0).then(|| fact(t!("Epoch"), card.epoch)))
        .child((card.epoch > 0 || card.candidates.len() > 1).then(|| fact(t!("Keys"), keys_alone(ranges))))
        .child((!card.parents.is_empty()).then(|| {
            fact(t!("Created from"), list(card.parents.iter().map(|&parent| cluster_link(on, parent))))
        }))
        .into()
}

/// During a split, elections and commits have different quorums.
fn quorums(card: &ClusterCard, names: &NodeNames) -> String {
    let to_elect = lists::quorum(&card.config.election_quorum(), names);
    if !matches!(card.config.stage, Stage::SplitEntering(_) | Stage::SplitLeaving(_)) {
        return to_elect;
    }
    let mut lines = vec![t!("to elect: {quorum}", quorum = to_elect)];
    if let Some(leader) = card.leader {
        lines.push(t!(
            "to commit: {quorum}",
            quorum = lists::quorum(&card.config.commit_quorum(leader), names)
        ));
    }
    lines.join(signs().semicolon)
}

fn descendants(card: &ClusterCard, on: &Callback<Msg>) -> Html {
    p("note")
        .around(
            &t!("This cluster has ended. Its nodes continue in {clusters}", clusters = SLOT),
            list(card.children.iter().map(|&child| cluster_link(on, child))),
        )
        .into()
}

/// The title of the card, for example "cluster of 5 nodes".
fn standing(card: &ClusterCard) -> String {
    match card.ended {
        true => t!("ended cluster").into(),
        false => tn!(card.config.members.len(), "cluster of {count} node", "cluster of {count} nodes"),
    }
}

/// The title explained in a sentence.
fn meaning(card: &ClusterCard) -> &'static str {
    match (card.ended, &card.config.stage) {
        (true, _) => t!("Its epoch has ended."),
        (false, Stage::Stable) => {
            t!(
                "Its nodes share one replicated log. The leader commits an entry of its own term when a quorum has it, and with it all earlier entries."
            )
        }
        (false, Stage::MergeLeaving(_)) => {
            t!("It no longer accepts commands. Its data moves into the merged cluster.")
        }
        (false, _) => t!("It is being reconfigured. It keeps serving clients as long as a quorum responds."),
    }
}

fn stage(card: &ClusterCard, names: &NodeNames) -> Html {
    let words = reconfiguration::stage(&card.config.stage, names);
    let words = words.map(|stage| t!("{cluster} is {stage}.", cluster = card.id, stage));
    waiting(words.as_deref(), &card.waits, names)
}

/// The editor that the user has opened with an action.
fn open_editor(
    card: &Rc<ClusterCard>,
    editor: Option<Editor>,
    planned: Option<&Planned>,
    theme: Theme,
    on: &Callback<Msg>,
    names: &NodeNames,
) -> Option<Element> {
    if let Some(plan) = &card.recovery {
        return Some(titled(t!("Forced recovery")).child(recovery_editor(card.id, plan, on, names)));
    }
    // Without an editor, a draft has its buttons on the stage.
    let editor = editor?;
    match planned.map(|planned| (&planned.draft, &planned.hues)) {
        Some((Draft::Split(draft), hues)) => {
            Some(titled(t!(in "button": "Split")).child(split_editor(card, draft, hues, theme, on, names)))
        }
        Some((Draft::Merge(draft), _)) => {
            Some(titled(t!(in "button": "Merge")).child(merge_editor(card, draft, on, names)))
        }
        None if editor == Editor::Members => {
            Some(titled(t!("Change members")).child(keyed::<MembersEditor>(
                card.id.0,
                members::Props { card: card.clone(), names: names.clone(), on: on.clone() },
            )))
        }
        None => None,
    }
}

/// The learners of a cluster, and the spare nodes that can become learners.
fn learners(card: &ClusterCard, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let Some(learners) = &card.learners else { return Html::default() };
    let change = |add: Option<NodeId>, remove: Option<NodeId>| {
        let command = Command::ChangeLearners {
            cluster: card.id,
            add: NodeSet::from_iter(add),
            remove: NodeSet::from_iter(remove),
        };
        act(on, Action::Do(command))
    };
    let content = div("")
        .child(p("dim small").child(t!("They receive the log, but they cannot vote.")))
        .children(learners.iter().map(|node| {
            div("row").key(node.0).child(span("grow").child(node_link(on, node, names))).child(
                button("button")
                    .id(format!("unlearn-{node}"))
                    .on_click(change(None, Some(node)))
                    .child(t!("Remove {node}", node = names.of(node))),
            )
        }))
        .child(
            div("row")
                .children(card.spares.iter().filter(|&node| !learners.contains(node)).map(|node| {
                    button("button")
                        .key(node.0)
                        .id(format!("learn-{node}"))
                        .on_click(change(Some(node), None))
                        .child(t!("Add {node}", node = names.of(node)))
                }))
                .child(
                    button("button")
                        .id("new-learner")
                        .on_click(act(on, Action::Do(Command::AddSpare { node: card.next_node })))
                        .child(t!("New node")),
                ),
        );
    folded("learner-section", t!("Learners"), Some(learners.len().to_string())).child(content).into()
}
