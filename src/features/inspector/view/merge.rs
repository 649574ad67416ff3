//! The editor of a merge: the other clusters, and the nodes of the merged cluster. The stage shows the same draft.

use recraft_explain::words::keys::keys_alone;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::NodeId;
use recraft_session::Action;
use recraft_session::draft::{MergeDraft, Redraft, only_copy};
use recraft_sim::view::ClusterView;
use yew::prelude::*;

use super::parts::{finish, outcome};
use crate::features::inspector::cards::ClusterCard;
use crate::msg::Msg;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{div, el, p, section, span};
use crate::ui::gloss::glossed;

pub fn merge_editor(card: &ClusterCard, draft: &MergeDraft, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let candidates = &card.candidates;
    let change = |change: Redraft| on.reform(move |_: Event| Msg::Act(Action::Redraft(change.clone())));
    let other_cluster = |other: &ClusterView| {
        let cluster = other.cluster;
        checkbox(format!("with-{cluster}"), draft.takes_part(cluster), change(Redraft::With(cluster)))
            .class("pick")
            .key(cluster.0)
            .child(el("strong").child(cluster.to_string()))
            .child(el("small").child(keys_alone(other.ranges())))
    };
    let command = draft.command(candidates);
    let (epoch, merged) = draft.proposed(candidates);
    let warning = command.as_ref().and_then(|_| only_copy(&merged.members, &merged.ranges, names));
    let node = |node: NodeId| {
        checkbox(format!("along-{node}"), !draft.left_out.contains(node), change(Redraft::Keep(node)))
            .key(node.0)
            .child(names.of(node))
    };
    let nodes: Vec<NodeId> =
        draft.participants(candidates).flat_map(|part| part.configuration.members.iter()).collect();
    section("editor")
        .id("merge-editor")
        .label(t!("Merge {cluster} with other clusters", cluster = card.id))
        .child(
            el("fieldset")
                .child(
                    el("legend")
                        .class("label")
                        .child(glossed(&t!("{cluster} is the coordinator. Merge it with", cluster = card.id))),
                )
                .child(div("picks").children(candidates.iter().skip(1).map(other_cluster))),
        )
        .child(command.is_some().then(|| outcome(vec![(t!("Epoch {epoch}", epoch), merged)], names)))
        .children(draft.problems(candidates).iter().map(|problem| p("note").role("status").child(problem)))
        .child(warning.map(|text| p("note warn").role("status").child(text)))
        .child(
            el("details")
                .id("nodes-to-keep")
                .child(el("summary").child(t!("Nodes to keep")))
                .child(span("dim small").child(glossed(t!("The others become spare nodes, which belong to no cluster."))))
                .child(div("row").children(nodes.into_iter().map(node))),
        )
        .child(p("dim small").child(glossed(t!(
            "The coordinator asks the other clusters. Each cluster that is ready commits C_TX in its own log and votes yes. If all vote yes, the coordinator commits C_new, and the merge is final. Then the clusters exchange their data and continue as one."
        ))))
        .child(div("row").child(finish("merge", t!(in "button": "Merge"), command, on)))
        .into()
}
